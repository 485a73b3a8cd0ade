// Finds the few sentences of the library that answer a query, given what the thread has already been told.
//
// In this folder "what's the downside of retries?" becomes the aspect `downside` and the subject "retry" (question.ts). The passages
// (passages.ts) of the entries that it may be about (candidates.ts) are ranked, and wording.ts chooses how to say the best one.

import type { Context } from '../../../core/context.ts'
import { compact } from '../../../core/reply.ts'
import type { Library, LibraryEntry, Topic } from '../../../core/services/library.ts'
import { words } from '../../../lib/search/words.ts'
import { wordCount } from '../content/entry.ts'
import { type RankedPassage, rankPassages } from '../ranking/rank-passages.ts'
import { isAskedOfUnknown, isOnOtherSystem, systemsMeant } from '../systems/names.ts'
import { type Inquiry, nameStems, type ShownEntries } from './candidates.ts'
import { type Passage, passageKey, questionAndAnswer, type Section, sentenceKeys } from './passages.ts'
import { parseQuestion, stemsOf, type TermQuestion } from './question.ts'

/** What the asker's thread was last shown of the library. */
export const shownIn = ({ thread: { term }, library }: Context): ShownEntries | undefined =>
  term && { ...term, entries: term.ids.flatMap((id) => library.entry(id) ?? []) }

export interface TermAnswer {
  /** Undefined unless a passage is likely enough to be shown. */
  readonly best: RankedPassage | undefined
  /** Another passage, if it fits about as well. */
  readonly second: Passage | undefined
  /** A product that was asked about, and that the passages say nothing of. */
  readonly missing: string | undefined
  /** The entries that are worth a button if there's no passage to show, or it's a guess. */
  readonly nearest: readonly LibraryEntry[]
  /** The topic, if the query is about it as a whole. There's no passage then. */
  readonly topic?: Topic
  /** The best passage is the written answer to this question, in nearly the same words. */
  readonly isWritten?: boolean
  /** Of a diagnosis: the next likeliest entry. */
  readonly runnerUp?: RankedPassage | undefined
}

/** The scores that a passage needs: most for a symptom, or if only shared words speak for a short entry. */
export const LEAST = { thread: -1, name: -1, word: 0, kin: 0, search: 0, short: 1, symptom: 1, certain: 2.5 }
/** A second passage is added if its score is this close to the best, and both together have at most so many words. */
const CLOSE = 1.6
const MOST_WORDS = 85
/** The share from which the search's first hit, if it's a topic or a comparison, goes before a passage that only shares words. */
const SURE_HIT = 0.75
/** The share of a written question's words from which a query asks the same. */
const SAME_QUESTION = 0.7
const LEAST_TERM = 0.4
const TEAM_SCORE = 5
const SURELY_FOREIGN = 0.995

/** Numbers beside a term of these topics are there to be calculated with. */
const CALCULATED = ['availability', 'service-levels']

const STEPS: readonly Section[] = ['prevent', 'doNow']

const LOWEST = Math.min(...Object.values(LEAST))

/** Whether the query has numbers that are there to be calculated with. */
const isCalculation = ({ evidence, passage }: RankedPassage): boolean =>
  Boolean(evidence.figures) &&
  passage.entries.some((entry) => entry.type === 'concept' && CALCULATED.includes(entry.topic))

/** The score that a passage needs to be shown, which depends on how its entry was found. */
function leastScoreFor({ by, evidence }: RankedPassage): number {
  if (evidence.symptom) return LEAST.symptom
  return evidence.short ? LEAST.short : LEAST[by]
}

/**
 * Whether a passage scores enough to be shown. A bare query, which has only a name and an aspect ("quorum example"), needs less: it's
 * enough that the passage is of the kind that was asked for.
 */
function isSure(ranked: RankedPassage): boolean {
  const { score, isBare } = ranked
  // The evidence is worked out when it's first read, so a low score is turned away before that.
  if ((!isBare && score < LOWEST) || isCalculation(ranked)) return false
  if (isBare) return score >= 0 || Boolean(ranked.evidence.section || ranked.evidence.akinAspect)
  return score >= leastScoreFor(ranked)
}

/** Whether a passage fits this question in particular. A definition fits nearly any, and so does "how it works" unless that was asked. */
export const isSpecific = ({ passage: { section } }: RankedPassage, { aspect }: TermQuestion): boolean =>
  section !== 'definition' && (section !== 'how' || aspect === 'how')

/**
 * For a question such as "how do I add a guard?", drops answers to "What is a guard?" unless nothing else is left. The asker knows
 * that.
 */
function withoutKnownDefinitions(
  sure: readonly RankedPassage[],
  { aspect, text }: TermQuestion,
): readonly RankedPassage[] {
  if (aspect !== 'how') return sure
  const textWords = words(text)
  const howAt = textWords.indexOf('how')
  const asksForSteps = textWords.slice(howAt, howAt + 3).some((word) => ['i', 'we', 'to'].includes(word))
  if (!asksForSteps) return sure
  const others = sure.filter(({ passage: { question = '' } }) => !question.startsWith('What is a'))
  return others.length > 0 ? others : sure
}

/** Corrects each long word of a question that the library doesn't know, if it's one typo away from a word that it does. */
export function correctSpelling({ question }: Inquiry, { search, answers }: Library): TermQuestion {
  const isKnown = (word: string): boolean => stemsOf(word).every(answers().knows) || search.knows(word)
  const correct = (word: string): string => (isKnown(word) ? word : (answers().respell(word) ?? word))
  const text = question.text.replace(/\b[a-z]{6,}\b/g, correct)
  return text === question.text ? question : { ...parseQuestion(text), aspect: question.aspect }
}

/** Whether a word belongs only to fields that the library doesn't cover, as "kitchen" does. */
export const isForeignWord = (word: string, { search, answers }: Library): boolean =>
  !stemsOf(word).some(answers().knows) && search.hits(word).elsewhere > SURELY_FOREIGN

/**
 * Whether a text uses an entry's name in its everyday sense, shown by "my" before a word of another field: "my kitchen circuit
 * breaker".
 */
const isEverydaySense = (text: string, library: Library): boolean =>
  library.namesIn(text).length > 0 &&
  words(text).some((word, at, all) => all[at - 1] === 'my' && isForeignWord(word, library))

/** Whether the thread hasn't been told a passage yet. Only a follow-up, or a request for more, minds a repeat. */
function isNewToThread({ passage, by }: RankedPassage, { question, lastShown }: Inquiry): boolean {
  const shown = lastShown?.shown ?? []
  const wantsMore = question.aspect === 'more'
  if (by !== 'thread' && !wantsMore) return true
  // A diagnosis has named some steps in passing, and whoever asks for the steps still wants those.
  if (!wantsMore && STEPS.includes(passage.section)) return !shown.includes(passageKey(passage))
  const sentences = sentenceKeys(passage.text)
  const repeated = sentences.filter((key) => shown.includes(key))
  return repeated.length < sentences.length / 3
}

/** Whether a question is about a product that no entry speaks of. A symptom never is, since there the product is only the setting. */
const isOnUnknownProduct = ({ isSymptom, text }: TermQuestion, library: Library): boolean =>
  !isSymptom && library.answers().unknownNamesIn(text).length > 0

/** The passages that are likely enough to be shown, and are about the right system. The best comes first. */
function surePassages(
  ranked: readonly RankedPassage[],
  inquiry: Inquiry,
  library: Library,
): readonly RankedPassage[] {
  const { question } = inquiry
  // The weights were fitted to our own entries, and a team's term has only its one sentence.
  const isTeams = ({ by, passage }: RankedPassage): boolean =>
    by === 'name' && passage.entries.every(({ id }) => library.teamTerm(id))
  const systems = systemsMeant(inquiry, library)
  const isOfUnknown = isOnUnknownProduct(question, library)
  const sure = ranked
    .map((option) => (isTeams(option) ? option.withScore(TEAM_SCORE) : option))
    .filter((option) => isSure(option) && !isOnOtherSystem(option.passage, systems, library, isOfUnknown))
    .filter(({ passage }) => !isAskedOfUnknown(passage, question.text, library))
  if (sure[0]?.evidence.symptom) return failuresFirst(sure, FAILURE_LEAD.best)
  return withoutKnownDefinitions(sure, question)
}

/** The passage on the difference between these entries, with a score that is sure to be shown. */
function findComparison(
  ranked: readonly RankedPassage[],
  entries: readonly LibraryEntry[],
): RankedPassage | undefined {
  const comparison = ranked.find(
    ({ passage }) => passage.section === 'difference' && passage.entries.every((entry) => entries.includes(entry)),
  )
  return comparison?.withScore(Math.max(comparison.score, LEAST.certain))
}

const NO_PASSAGE = { best: undefined, second: undefined, missing: undefined }

/** Ranks all passages, and keeps the best that is sure enough and new to the thread. Without one, it only has the nearest entries. */
export function findAnswer(typed: Inquiry, library: Library): TermAnswer {
  const question = correctSpelling(typed, library)
  if (isEverydaySense(question.text, library)) return { ...NO_PASSAGE, nearest: [] }
  const inquiry = { ...typed, question }
  const all = rankPassages(inquiry, library)
  const ranked = all.filter((option) => isNewToThread(option, inquiry))
  const nearest = suggestEntries(question.text, all, library)
  const [best, ...others] = surePassages(ranked, inquiry, library)

  const isOpenQuestion = question.asks && !inquiry.terms
  const subjects = isOpenQuestion ? widerSubject(question.text, best, library) : []
  const topic = subjects.length === 1 && subjects[0]?.type === 'topic' ? subjects[0] : undefined
  if (topic && !isOnUnknownProduct(question, library)) return { ...NO_PASSAGE, nearest, topic }
  const comparison = findComparison(ranked, subjects)
  if (comparison) return { ...NO_PASSAGE, nearest, best: comparison }
  if (!best) return { ...NO_PASSAGE, nearest }

  const second = others.find((option) => addsTo(best, option))?.passage
  const answer = { best, second, nearest, isWritten: isWrittenFor(best) }
  if (best.evidence.symptom) return { ...answer, missing: undefined, runnerUp: findRunnerUp(best, all) }
  return { ...answer, missing: missingProduct(question, compact([best.passage, second]), library) }
}

/** Whether a passage is the written answer to this question: it's certain, and its question shares most words with the query, both ways. */
const isWrittenFor = ({ score, evidence }: RankedPassage): boolean =>
  score >= LEAST.certain && Number(evidence.echo) >= SAME_QUESTION && Number(evidence.inQuestion) > 0.5

/** The first product in the question that the passages say nothing of. */
function missingProduct(
  { text, stems }: TermQuestion,
  passages: readonly Passage[],
  library: Library,
): string | undefined {
  const products = library.answers().productsIn(text)
  if (products.length === 0) return undefined
  const covered = passages.flatMap((passage) => [
    ...stemsOf(questionAndAnswer(passage)),
    ...nameStems(passage.entries, stems),
  ])
  return products.find((name) => stemsOf(name).some((stem) => !covered.includes(stem)))
}

/**
 * The topic, or the two compared entries, that the search is sure of: "how do I design for high availability?". Nothing if a passage
 * answers this very question, or is about them already.
 */
function widerSubject(text: string, best: RankedPassage | undefined, library: Library): readonly LibraryEntry[] {
  const hits = library.search.hits(text).entries
  // One term's definition doesn't say whether "high throughput means low latency".
  if (best?.passage.section === 'definition' && !best.isBare) {
    const named = library.namesIn(text).map(({ entry }): LibraryEntry => entry)
    const pairs = hits.slice(0, 3).map(library.entriesOfHit)
    const pair = pairs.find((hit) => hit.length === 2 && hit.every((entry) => named.includes(entry)))
    if (pair) return pair
  }
  const [hit] = hits
  if (!hit || hit.share < SURE_HIT || hit.key.startsWith('concept:')) return []
  const entries = library.entriesOfHit(hit)
  if (!best) return entries
  const { echo, inQuestion, generalAnswer } = best.evidence
  const isSameQuestion = generalAnswer || Math.min(Number(echo), Number(inQuestion)) >= SAME_QUESTION
  const isAboutThem = best.passage.entries.every((entry) => entries.includes(entry))
  const keepsPassage = isSameQuestion || isAboutThem || best.isBare || best.by === 'thread'
  return keepsPassage ? [] : entries
}

/**
 * The entries to offer for a message that gets no passage, best first. None for a text from another field.
 * @param termLikelihood how likely the message is after a term. If it hardly is, it has to compare things or tell a known symptom.
 */
export function likelyEntries(text: string, termLikelihood: number, library: Library): LibraryEntry[] {
  const question = parseQuestion(text)
  const { best, nearest } = findAnswer({ question }, library)
  const isSymptom = best?.evidence.symptom && best.score >= LEAST.certain
  const isAfterTerm = termLikelihood > LEAST_TERM || isSymptom || question.aspect === 'difference'
  if (!isAfterTerm || library.search.hits(text).elsewhere >= FOREIGN) return []
  return withDistinctTitles([...(best?.passage.entries ?? []), ...nearest]).slice(0, MOST_OFFERED)
}

/** Whether a text names an entry that goes by a number, such as an HTTP status. That number is nothing to calculate with. */
export const namesNumber = (text: string, library: Library): boolean =>
  library.namesIn(text).some(({ entry }) => /^\d+ /.test(entry.title))

/** Whether a passage is worth showing after the best one: nearly as good, on the same entries, short enough, and no repeat. */
function addsTo(best: RankedPassage, { passage, score }: RankedPassage): boolean {
  const first = best.passage
  if (score < best.score - CLOSE || passage.section === 'definition') return false
  if (best.isBare && first.section !== 'written') return false
  const hasSameEntries = passage.entries[0] === first.entries[0] && passage.entries[1] === first.entries[1]
  if (!hasSameEntries || wordCount(first.text) + wordCount(passage.text) > MOST_WORDS) return false
  return new Set(sentenceKeys(passage.text)).isDisjointFrom(new Set(sentenceKeys(first.text)))
}

/** A failure explains a symptom, and a mechanism only shares its words. So a failure goes first if it's at most this far behind. */
const FAILURE_LEAD = { best: 1, runnerUp: 2 }
const LEAST_RUNNER_UP = -3

const entryOf = ({ passage }: RankedPassage): LibraryEntry => passage.entries[0]

/** Sorts by score, with `lead` added for each passage of a failure. */
function failuresFirst(ranked: readonly RankedPassage[], lead: number): RankedPassage[] {
  const scoreOf = (option: RankedPassage): number => {
    const entry = entryOf(option)
    return option.score + (entry.type === 'concept' && entry.kind === 'failure' ? lead : 0)
  }
  return ranked.toSorted((a, b) => scoreOf(b) - scoreOf(a))
}

/** The best passage of the entry that the symptom points to next. */
function findRunnerUp(best: RankedPassage, ranked: readonly RankedPassage[]): RankedPassage | undefined {
  const others = ranked.filter(
    (option) =>
      option.score >= LEAST_RUNNER_UP && option.passage.entries.length === 1 && entryOf(option) !== entryOf(best),
  )
  return failuresFirst(others, FAILURE_LEAD.runnerUp)[0]
}

/** From this share of other fields on, only an entry with a passage that nearly answers is offered. */
const FOREIGN = 0.4
export const MOST_OFFERED = 3
/** A hit takes its turn from `likely` on. Below that it only gets a spare button. */
const LEAST_SHARE = { likely: 0.1, spare: 0.02 }
/** The scores of a passage that nearly answers, and of one that is only worth a spare button. */
const LEAST_SCORE = { near: -1.5, named: -3, spare: -4 }

/**
 * The entries that get a button when no passage is sure enough, or when the answer is a guess, best first. The search knows how people
 * describe the full entries, and the ranking also finds short ones, so the two take turns.
 */
function suggestEntries(text: string, ranked: readonly RankedPassage[], library: Library): LibraryEntry[] {
  const { entries: hits, elsewhere } = library.search.hits(text)
  const near = ranked.filter(({ score, by }) => score >= (by === 'name' ? LEAST_SCORE.named : LEAST_SCORE.near))
  if (elsewhere >= FOREIGN) return entriesOf(near)
  const searched = (least: number): LibraryEntry[] => [
    ...new Set(hits.flatMap((hit) => (hit.share >= least ? library.entriesOfHit(hit) : []))),
  ]
  const spare = ranked.filter(({ score }) => score >= LEAST_SCORE.spare)
  const all = [
    ...inTurns(searched(LEAST_SHARE.likely), entriesOf(near)),
    ...inTurns(searched(LEAST_SHARE.spare), entriesOf(spare)),
  ]
  // An entry that the query names is worth a button, however badly its passages fit.
  const named = library
    .namesIn(text)
    .flatMap(({ entry, isEveryday }) => (isEveryday || all.includes(entry) ? [] : entry))
  return withDistinctTitles([...all.slice(0, 1), ...named, ...all.slice(1)])
}

const entriesOf = (ranked: readonly RankedPassage[]): LibraryEntry[] => [
  ...new Set(ranked.flatMap(({ passage }) => passage.entries)),
]

/** [a, b, c] and [x] give [a, x, b, c]. */
function inTurns(first: readonly LibraryEntry[], second: readonly LibraryEntry[]): LibraryEntry[] {
  const length = Math.max(first.length, second.length)
  const turns = Array.from({ length }, (_, at) => [first[at], second[at]])
  return compact(turns.flat())
}

/** Keeps the first entry of each title. A topic and a concept may share one, and their buttons would look alike. */
export const withDistinctTitles = (entries: readonly LibraryEntry[]): LibraryEntry[] =>
  entries.filter(({ title }, at) => entries.findIndex((entry) => entry.title === title) === at)
