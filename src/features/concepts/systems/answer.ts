// Finds what answers a question about a real system: a point of its entry, or a written question that names it, in any entry.
//
// For example, "can Kafka lose an acknowledged write?" gets the point on writes of the entry on Kafka.
// Only passages on that system compete, so weighing the shared words is enough, and nothing is learned.

import type { Library, LibraryEntry, Point, System } from '../../../core/services/library.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { byScore, totalWeight } from '../../../lib/search/scores.ts'
import type { AspectName } from '../answers/aspects.ts'
import type { Inquiry } from '../answers/candidates.ts'
import { type Passage, passagesOf } from '../answers/passages.ts'
import { stemsOf } from '../answers/question.ts'
import { isSystem, unmarkedText, wordCount } from '../content/entry.ts'
import { readSystemQuestion, type SystemQuestion, settingsIn, termsOf } from './question.ts'

/** For each point, the words that ask for it, and those in which people describe its situation. */
const VOCABULARY: Record<Point, { readonly cues: string; readonly situation: string }> = {
  partition: {
    cues: 'cap cp ap minority majority isolated unreachable',
    situation:
      'partition network consistency availability node leader side stop keep serve take accept write read quorum lose zone region link small',
  },
  writes: {
    cues: 'lose durable survive fsync persist ack rollback',
    situation:
      'flush disk power write commit data message transaction crash fail failover restart safe guarantee return succeed success confirm drop gone leader node replica replicated zone az region outage request copy store',
  },
  reads: {
    cues: 'stale read consistent linearizable serializable eventually lag isolation order duplicate visible',
    situation:
      'write commit see latest old value version return miss strong level guarantee replica update data message delivery query send sent immediately find',
  },
}

/** A point doesn't say how to do something, so these need one of its cues. */
const OF_TASKS: readonly (AspectName | undefined)[] = [
  'how',
  'how-many',
  'how-long',
  'how-much',
  'how-often',
  'choice',
  'check',
  'fix',
  'prevent',
  'do-now',
]
/** Without a cue, so many of a question's terms have to fit a point. */
const LEAST_IN_SITUATION = 3
/** A term counts for half if only the answer has it. */
const IN_ANSWER = 0.5
/** A point scores like a written question of which this share was asked. */
const POINT_SHARE = 0.7
/** One that was asked whole scores more than its share. */
const WHOLE_QUESTION = 1.25
/** The share of a written question that has to be asked. */
const LEAST_ASKED = 0.5
/** Another entry's question and the query have to share this much, each of its own terms. */
const LEAST_ELSEWHERE = 0.65
/** The share of a question that the reply has to speak of. A repeated question has words that only fit its first system. */
const LEAST_COVERED = { asked: 0.55, repeated: 0.3 }
/** All passages of a reply together, with their questions. */
const MOST_WORDS = 90

interface Candidate {
  readonly passage: Passage
  /** The terms that ask for it: a point's cues, or a written question's own. */
  readonly cues: readonly string[]
  readonly body: ReadonlySet<string>
}

const termsOfText = cachePerObject((passage: Passage) => new Set(termsOf(unmarkedText(passage.text), [])))

/** A system's passages on partitions, writes and reads (its points), each with the terms that ask for it and those that it speaks of. */
const pointsOf = (system: System): Candidate[] =>
  passagesOf(system).flatMap((passage) => {
    if (!(passage.section in VOCABULARY)) return []
    const { cues, situation } = VOCABULARY[passage.section as Point]
    const text = unmarkedText(passage.text)
    return {
      passage,
      cues: stemsOf(cues),
      body: new Set([...stemsOf(`${situation} ${text}`), ...termsOfText(passage)]),
    }
  })

/** An entry's written answers, once for each system that they're about. */
function writtenOf(entry: LibraryEntry, library: Library): (Candidate & { readonly system: System })[] {
  const systemsOf = (question: string): readonly System[] => (isSystem(entry) ? [entry] : library.systemsIn(question))
  if (!entry.questions.some(({ question }) => systemsOf(question).length > 0)) return []
  return passagesOf(entry).flatMap((passage) => {
    if (passage.question === undefined) return []
    const systems = systemsOf(passage.question)
    const cues = termsOf(passage.question, systems)
    return systems.map((system) => ({ system, passage, cues, body: termsOfText(passage) }))
  })
}

/** For each system, the passages that may answer a question on it: its points, and the written answers that name it in any entry. */
const candidatesOf = cachePerObject((library: Library) => {
  const written = [...library.systems, ...library.concepts, ...library.topics].flatMap((entry) =>
    writtenOf(entry, library),
  )
  const bySystem = Map.groupBy(written, ({ system }) => system)
  const candidates = new Map<System, Candidate[]>()
  for (const system of library.systems) {
    const answers = bySystem.get(system) ?? []
    candidates.set(system, [...pointsOf(system), ...answers])
  }
  return candidates
})

interface Query {
  readonly terms: readonly string[]
  readonly aspect: AspectName | undefined
  weigh(terms: readonly string[]): number
  /** How much of the query these terms of it are, from 0 to 1. */
  shareOf(terms: readonly string[]): number
}

/** Prepares a question's terms for matching, with functions that weigh some of them by their rarity. */
function toQuery(terms: readonly string[], aspect: AspectName | undefined, library: Library): Query {
  const { weigh: weighOne, isTopical } = library.answers()
  const weigh = (some: readonly string[]): number => totalWeight(some, weighOne)
  // A word that no name or question of the library has is mostly chat, and a number is the size of somebody's cluster.
  const needed = terms.filter((term) => isTopical(term) && !/^\d+$/.test(term))
  return {
    terms,
    aspect,
    weigh,
    shareOf: (some) => weigh(some) / weigh([...new Set([...some, ...needed])]),
  }
}

/** The query's terms that a candidate speaks of. */
interface Overlap {
  /** Those among its cues. */
  readonly asked: readonly string[]
  /** Those that only its text has. */
  readonly answered: readonly string[]
}

interface Match extends Overlap {
  readonly passage: Passage
  readonly score: number
}

/**
 * Scores how well a system's passage on partitions, writes or reads fits a query. It fits if the query has one of its cues, or enough
 * of the terms in its text. That counts like a written question of which 70% was asked, and otherwise it's 0.
 */
function fitOfPoint({ passage }: Candidate, { asked, answered }: Overlap, { terms, aspect }: Query): number {
  if (asked.length > 0) return POINT_SHARE
  if (OF_TASKS.includes(aspect)) return 0
  // A text with all of its terms settles a question of yes or no.
  const isSaidWhole = !aspect && terms.length > 1 && terms.every((term) => termsOfText(passage).has(term))
  return isSaidWhole || answered.length >= LEAST_IN_SITUATION ? POINT_SHARE : 0
}

/** The share of a written question that was asked, raised for an exact fit. 0 if it's another question. */
function fitOfWritten({ passage, cues }: Candidate, { asked }: Overlap, { terms, weigh, shareOf }: Query): number {
  const share = weigh(asked) / weigh(cues)
  const isAskedWhole = asked.length > 1 && asked.length === cues.length
  const isOwn = isSystem(passage.entries[0])
  if (isAskedWhole) return isOwn || shareOf(asked) >= LEAST_ASKED ? WHOLE_QUESTION : 0
  // A question that has all of the query's terms goes before a point.
  const hasAllTerms = asked.length === terms.length
  if (hasAllTerms) return share >= LEAST_ASKED ? Math.max(share, POINT_SHARE + 0.01) : 0
  // The search of the whole library is the better judge of a loose fit in another entry.
  const isClose = isOwn ? share >= LEAST_ASKED : Math.min(share, shareOf(asked)) >= LEAST_ELSEWHERE
  return isClose ? share : 0
}

/** Scores a passage by the query's terms that it shares, where its cues count in full and its text half. Undefined if it doesn't fit. */
function matchCandidate(candidate: Candidate, query: Query): Match | undefined {
  const { passage, cues, body } = candidate
  const asked = query.terms.filter((term) => cues.includes(term))
  const answered = query.terms.filter((term) => body.has(term) && !asked.includes(term))
  const overlap = { asked, answered }
  const fitOf = passage.question === undefined ? fitOfPoint : fitOfWritten
  const fit = fitOf(candidate, overlap, query)
  if (fit === 0) return undefined
  return { ...overlap, passage, score: fit * (query.weigh(asked) + IN_ANSWER * query.weigh(answered)) }
}

const coveredBy = ({ asked, answered }: Overlap): string[] => [...asked, ...answered]

const isFromOwnEntry = ({ passage }: Match): boolean => isSystem(passage.entries[0])

const bestFirst = (matches: readonly Match[]): Match[] => matches.toSorted(byScore)

/** The number of words in the matches' passages and their questions. */
function lengthOf(matches: readonly Match[]): number {
  const lengths = matches.map(({ passage }) => wordCount(passage.text) + (passage.question?.split(' ').length ?? 0))
  return lengths.reduce((sum, length) => sum + length, 0)
}

/** The best match, and another if that was asked for too, and speaks of a part of the question that the first doesn't. */
function chooseForOne(matches: readonly Match[]): Match[] {
  const [best, ...rest] = bestFirst(matches)
  if (!best) return []
  const adds = (other: Match): boolean =>
    other.score >= best.score / 2 &&
    other.asked.length > 0 &&
    coveredBy(other).some((term) => !coveredBy(best).includes(term)) &&
    lengthOf([best, other]) <= MOST_WORDS
  return [best, ...rest.filter(adds).slice(0, 1)]
}

/** Shortens a point to what the system does by default, without the setting that changes it. */
function withoutSetting({ passage, ...rest }: Match): Match {
  const [entry] = passage.entries
  const text = isSystem(entry) ? entry.behaviour[passage.section as Point].byDefault : passage.text
  return { ...rest, passage: { ...passage, text } }
}

/**
 * Chooses from each system's matches the best that all of them share: one written answer, or the same point of each, shortened if need
 * be.
 */
function chooseForSeveral(bySystem: readonly (readonly Match[])[]): Match[] {
  const keyOf = ({ passage }: Match): string => passage.question ?? passage.section
  const all = bySystem.flat()
  const best = bestFirst(all).find((one) =>
    bySystem.every((matches) => matches.some((other) => keyOf(other) === keyOf(one))),
  )
  if (!best) return []
  if (best.passage.question) return [best]
  const points = all.filter((other) => keyOf(other) === keyOf(best))
  return lengthOf(points) <= MOST_WORDS ? points : points.map(withoutSetting)
}

/** Whether a passage names one of the settings that were asked about, if any. The mere words of `synchronous_commit` are in many others. */
const speaksOfSettings = ({ question, text }: Passage, settings: readonly string[]): boolean =>
  settings.length === 0 ||
  settingsIn(question ?? unmarkedText(text)).some((name) => settings.some((asked) => name.includes(asked)))

/** The passages that answer a question on these very systems. Empty unless they speak of enough of its terms. */
export function systemPassages(
  { systems, terms, settings = [], isRepeat }: SystemQuestion,
  aspect: AspectName | undefined,
  library: Library,
): Passage[] {
  if (!terms) return systems.flatMap(passagesOf).filter(({ section }) => section === 'definition')
  const query = toQuery(terms, isRepeat ? undefined : aspect, library)
  const bySystem = systems.map((system) =>
    (candidatesOf(library).get(system) ?? [])
      .filter(({ passage }) => speaksOfSettings(passage, settings))
      .flatMap((candidate) => matchCandidate(candidate, query) ?? []),
  )
  const choose = (matches: readonly (readonly Match[])[]): Match[] =>
    systems.length === 1 ? chooseForOne(matches.flat()) : chooseForSeveral(matches)
  const shareOf = (matches: readonly Match[]): number => query.shareOf([...new Set(matches.flatMap(coveredBy))])
  const best = choose(bySystem)
  // Whoever asks the same of another system compares the two, so its own entry goes first, unless that speaks of less of the question.
  const ofOwnEntry = isRepeat ? choose(bySystem.map((matches) => matches.filter(isFromOwnEntry))) : []
  const chosen = ofOwnEntry.length > 0 && shareOf(ofOwnEntry) >= shareOf(best) ? ofOwnEntry : best
  const least = isRepeat ? LEAST_COVERED.repeated : LEAST_COVERED.asked
  return shareOf(chosen) >= least ? chosen.map(({ passage }) => passage) : []
}

/** The passages that answer a message about a real system. Empty if it's about none, or the library has no answer. */
export function findSystemAnswer(inquiry: Inquiry, library: Library): Passage[] {
  const asked = readSystemQuestion(inquiry, library)
  return asked ? systemPassages(asked, inquiry.question.aspect, library) : []
}
