// The evidence that a query is about an entry at all. It's the same for each of the entry's passages.

import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { isShort, type LibraryEntry, unmarkedText } from '../content/entry.ts'
import { stemsOf } from '../question.ts'
import type { Match } from './match.ts'
import type { Query } from './query.ts'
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
  const [said, whole] = [new Set(stems), weigh(stems)]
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
