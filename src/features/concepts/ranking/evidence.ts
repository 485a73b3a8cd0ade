// The evidence that a query is about an entry at all, and then that one of its passages answers it.

import type { Library, LibraryEntry } from '../../../core/services/library.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import type { Passage, Section } from '../answers/passages.ts'
import { parseQuestion, stemsOf } from '../answers/question.ts'
import { isShort, unmarkedText } from '../content/entry.ts'
import { DEFINING, type Match, type Query, stemsOfPassage } from './query.ts'
import type { Evidence } from './weights.ts'

type Some = Partial<Evidence>

/** In groups. */
export const entryEvidence = (query: Query, match: Match): readonly Some[] => [
  { always: true },
  otherField(query, match),
  ownSystem(query, match),
  howFound(query, match),
  match.isShort ? shortEntry(query, match) : {},
  query.isSymptom ? symptom(query, match) : {},
]

/** Signs that the query isn't about our field: "my kitchen circuit breaker". */
function otherField({ library, text, words: said }: Query, match: Match): Some {
  const { by, entries, isNamed, mentions, beyondName, point } = match
  const asides = Math.sqrt(beyondName.length - point.length)
  if (by === 'thread') return { asides, threadAsides: asides }

  const { elsewhere, strange } = library.search.hits(text)
  // The search is sure of any query with a name in it, so the other words are judged alone.
  const setting = said.filter((_, at) => !mentions.some(({ from, to }) => from <= at && at < to)).join(' ')
  const hasSetting = isNamed && !match.isJargon && match.pointWithoutProducts.length + asides > 0
  return {
    asides,
    wordAsides: by === 'word' ? asides : 0,
    strange,
    // The search has no lines for a short entry, so it takes its very name for another field's.
    foreign: isNamed && match.isShort ? 0 : elsewhere,
    foreignSetting: hasSetting ? library.search.hits(setting).elsewhere : 0,
    rejected: point.length > 0 && !entries.some(isShort) && library.look(text).type === 'unknown',
  }
}

/** Without one of these, a query asks how some system is, and not how it ought to be. */
const GENERAL = ['should', 'can', 'could', 'would', 'need', 'i', 'you', 'to', 'good']

/** Signs that the query is about the team's own system, which the library can't know: "is the queue full?". */
function ownSystem(query: Query, { by, isNamed, mentions, point, products }: Match): Some {
  const { words: said, isSymptom, isAboutIdea } = query
  const remark = query.tellsState && !query.asks && !query.aspect && !isSymptom
  const isFactual = !isSymptom && point.length > 0 && !said.some((word) => GENERAL.includes(word))
  if (!isFactual) return { remark }

  const lastSentence = words(query.text.split('. ').at(-1) ?? '')
  // "The" points to one particular thing: "the queue" is the asker's own, and "a queue" is the idea.
  const isAfterThe = mentions.some(({ from }) => said[from - 1] === 'the')
  return {
    remark,
    particular: isAboutIdea ? isAfterThe : isNamed && lastSentence.includes('the'),
    factual: query.isQuestion && !isAboutIdea && by !== 'thread' && products.length === 0,
  }
}

function howFound(query: Query, match: Match): Some {
  const { by, isMeant, leavesThread } = match
  const isPair = match.entries.length === 2
  const asksOfBoth = query.aspect !== undefined && match.sections.length > 0
  return {
    named: by === 'name',
    namedByWord: by === 'word',
    inThread: by === 'thread',
    referredTo: by === 'thread' && query.refersBack,
    kin: by === 'kin',
    threadKin: by === 'kin' && !match.isShort && leavesThread && query.refersBack,
    leavesThread,
    unnamed: !isMeant && match.hasRival && !query.isSymptom,
    searchShare: Math.sqrt(match.share),
    match: match.match,
    comparedPair: isPair && isMeant && (asksOfBoth || query.library.look(query.text).type === 'pair'),
    searchedPair: isPair && !isMeant,
  }
}

/** The learned search can't vote for a short entry, so its votes for the nearest entry and for others count. */
function shortEntry({ library, text }: Query, { entries, isMeant, match }: Match): Some {
  const hits = library.search.hits(text).entries
  const nearest = entries.flatMap((entry) => (entry.type === 'concept' ? `concept:${entry.related[0]}` : []))
  return {
    short: !isMeant,
    shortMatch: match,
    nearestShare: Math.sqrt(hits.find(({ key }) => nearest.includes(key))?.share ?? 0),
    outvoted: isMeant ? 0 : (hits.find(({ key }) => !nearest.includes(key))?.share ?? 0),
  }
}

/** The stems of each phrase in which people describe an entry without knowing its name. */
const phrasesOf = cachePerObject((entry: LibraryEntry): string[][] => {
  const { looksLike = [], questions = [] } = entry.type === 'concept' ? entry : {}
  return [...entry.asked, ...looksLike.map(unmarkedText), ...questions.map(({ question }) => question)].map(stemsOf)
})

function symptom({ library, text, stems, weigh, overlap }: Query, match: Match): Some {
  // An entry has a hundred phrases, and most of them share no word with the query.
  const said = new Set(stems)
  const whole = weigh(stems)
  const phrases = match.entries.flatMap((entry) =>
    phrasesOf(entry).filter((each) => each.some((stem) => said.has(stem))),
  )
  const [closest = 0, next = 0] = phrases
    .map((phrase) => weigh(phrase.filter((stem) => said.has(stem))) / Math.sqrt(whole * weigh(phrase)))
    .sort((a, b) => b - a)
  return {
    symptom: true,
    symptomForeign: library.search.hits(text).elsewhere,
    symptomNamed: match.isNamed,
    symptomNamedFailure: match.isNamed && match.isFailure,
    symptomShort: match.isShort,
    closestPhrases: closest + next,
    inPhrases: match.isShort ? overlap(stems, phrases.flat()) : 0,
  }
}

/** These can answer any query. The other sections make little sense unless they're asked for. */
const UNASKED: readonly Section[] = [
  ...DEFINING,
  'written',
  'trap',
  'how',
  'examples',
  'prevent',
  'choose',
  'tradeoffs',
]

interface Fit {
  readonly passage: Passage
  /** Its place among the sections that were asked for, or -1. */
  readonly rank: number
  /** The query's stems that it has too. Most passages have few, so this spares going through their own. */
  readonly shared: readonly string[]
  /** The share of the query's point that it speaks of. */
  readonly covered: number
  /** What its written question asks about, besides the entry. */
  readonly itsPoint: readonly string[]
  /** Its written question has the query's aspect, or a similar one. */
  readonly isSameAspect: boolean
  readonly isAkinAspect: boolean
}

/** In groups. Undefined if the passage is no answer to such a query, whatever it scores. */
export function passageEvidence(query: Query, match: Match, passage: Passage): readonly Some[] | undefined {
  const rank = match.sections.indexOf(passage.section)
  if (rank < 0 && !UNASKED.includes(passage.section)) return undefined
  const { all, written } = stemsOfPassage(passage)
  const shared = query.stems.filter((stem) => all.has(stem))
  const isSameAspect = written !== undefined && written.aspect === query.aspect
  const fit: Fit = {
    passage,
    rank,
    shared,
    covered: query.overlap(match.point, shared),
    itsPoint: writtenPoint(passage, match, query.library),
    isSameAspect,
    isAkinAspect: !isSameAspect && query.akin.has(written?.aspect),
  }
  if (isBesideThePoint(query, match, fit) || isTooGeneral(query, match, fit)) return undefined
  return [sharedWords, products, writtenQuestion, askedSection, diagnosis].map((group) => group(query, match, fit))
}

/** The entries and products that a passage's written question names. */
const namedIn = cachePerObject((library: Library) =>
  cachePerObject(({ question = '' }: Passage) => ({
    mentions: library.namesIn(question && parseQuestion(question).text),
    products: library.answers().productsIn(question).flatMap(stemsOf),
  })),
)

function writtenPoint(passage: Passage, { entries, isMeant, names }: Match, library: Library): readonly string[] {
  const { written } = stemsOfPassage(passage)
  if (!written || !isMeant) return written?.subject ?? []
  // Aliases that a written question compares are its very point.
  const mentions = written.aspect === 'difference' ? [] : namedIn(library)(passage).mentions
  const aliases = mentions.flatMap(({ entry, name }) => (entries.includes(entry) ? stemsOf(name) : []))
  return written.subject.filter((stem) => !names.includes(stem) && !aliases.includes(stem))
}

function isBesideThePoint({ aspect, subject }: Query, { by, beyondName }: Match, { passage, covered }: Fit): boolean {
  // It compares the entry with other terms than the one that was asked about.
  if (passage.section === 'confusedWith')
    return beyondName.length === 0 ? subject.length > 0 && by === 'thread' : covered < 0.5
  // Any query that starts with "why" would fit the section of that name.
  return passage.section === 'why' && aspect === 'why' && beyondName.length > 0 && covered < 0.7
}

/** A topic's name fits very many queries, so one of its written questions needs this share of its other words in the query too. */
const LEAST_ECHO_OF_TOPIC = 0.3

function isTooGeneral({ stems, overlap }: Query, match: Match, { passage, itsPoint, rank }: Fit): boolean {
  if (passage.entries.length > 1 || passage.entries[0].type !== 'topic') return false
  if (passage.section === 'written') return itsPoint.length > 0 && overlap(itsPoint, stems) < LEAST_ECHO_OF_TOPIC
  return rank < 0 || match.beyondName.length > 0 || (match.by !== 'thread' && match.hasRival)
}

function sharedWords(query: Query, match: Match, fit: Fit): Some {
  const { stems, figures, weigh, overlap } = query
  const { shared, covered, itsPoint } = fit
  const { asked, text, all } = stemsOfPassage(fit.passage)
  const endsSharedPair = (stem: string, at: number): boolean =>
    at > 0 && shared.includes(stem) && [asked, text].some((list) => list[list.indexOf(stem) - 1] === stems[at - 1])
  // A product's name alone doesn't make it the question that was asked.
  const point = query.isSpecific && !fit.isSameAspect ? match.pointWithoutProducts : match.point
  const weight = match.pointWeight
  return {
    covered,
    inQuestion: overlap(
      point,
      shared.filter((stem) => asked.includes(stem)),
    ),
    shared: Math.sqrt(covered * weight),
    lacking: match.isJargon && fit.rank >= 0 ? 0 : Math.sqrt((1 - covered) * weight),
    unasked: Math.sqrt(weigh(itsPoint.filter((stem) => !shared.includes(stem)))),
    sharedPairs: shared.length < 2 ? 0 : Math.sqrt(stems.filter(endsSharedPair).length),
    echo: overlap(itsPoint, shared),
    figures: figures.length > 1 && figures.some((figure) => !all.has(figure)),
  }
}

function products({ library, stems, isSpecific, overlap }: Query, match: Match, fit: Fit): Some {
  const { pointWithoutProducts: rest, names } = match
  const otherProduct = namedIn(library)(fit.passage).products.some(
    (stem) => !stems.includes(stem) && !names.includes(stem),
  )
  const isOtherAspect = isSpecific && !fit.isSameAspect && !fit.isAkinAspect && fit.rank < 0
  if (isOtherAspect || match.products.length === 0) return { otherProduct }
  const restCovered = rest.length === 0 ? 1 : overlap(rest, fit.shared)
  return { otherProduct, onProduct: overlap(match.products, [...stemsOfPassage(fit.passage).all]) * restCovered }
}

function writtenQuestion(query: Query, match: Match, { passage, itsPoint, isSameAspect, isAkinAspect }: Fit): Some {
  const { written, opening } = stemsOfPassage(passage)
  const hasAspect = query.aspect !== undefined
  if (!written) return { laterPiece: passage.place > 0 }
  return {
    written: true,
    generalAnswer: hasAspect && !match.hasRival && itsPoint.length === 0 && (isSameAspect || isAkinAspect),
    narrowAnswer: match.point.length === 0 && itsPoint.length > 0,
    sameOpening: query.words[0] === opening,
    sameAspect: isSameAspect && hasAspect,
    sameSpecificAspect: isSameAspect && query.isSpecific,
    akinAspect: isAkinAspect,
    yesOrNo: isSameAspect && !hasAspect && !query.isSymptom,
  }
}

function askedSection({ aspect, isQuestion }: Query, match: Match, { passage: { section }, rank }: Fit): Some {
  const { isMeant } = match
  // This section wasn't asked for. It still counts if it's the definition of a short entry that has none of those that were.
  if (rank < 0)
    return { onlyDefinition: isMeant && match.isShort && section === 'definition' && match.sections.length === 0 }
  // A definition is for whoever only names the term, and not for any question about it.
  const isOnlyName = (isQuestion ? match.beyondName : match.point).length === 0
  const fit = aspect !== undefined || isOnlyName ? 1 / (1 + rank / 2) : 0
  return {
    section: fit,
    meantSection: isMeant ? fit : 0,
    meaning: match.isNamed && aspect !== undefined && rank === 0 && DEFINING.includes(section),
    plainDefinition: isMeant && aspect === undefined && !isQuestion,
  }
}

/** A symptom is answered by the failure's definition, or by a written question on its cause or cure. */
function diagnosis({ isSymptom }: Query, match: Match, { passage }: Fit): Some {
  if (!isSymptom) return {}
  const itsAspect = stemsOfPassage(passage).written?.aspect ?? ''
  if (passage.section !== 'definition')
    return { symptomsCause: ['why', 'cause', 'prevent', 'fix'].includes(itsAspect) }
  const likelihood = match.isShort ? match.match / 2 : match.share
  return {
    symptomsEntry: match.isFailure || !match.isMeant ? Math.sqrt(likelihood) : 0,
    symptomsFailure: match.isFailure,
  }
}
