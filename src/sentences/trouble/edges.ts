// Finds which of a statement's times of day are an outage's start and its end, by the words of each one's clause.

import { readInstant } from '../../features/incidents/options.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import type { Ms } from '../../store/schema.ts'
import { foreignWords, hasOtherTopic, withoutValues } from '../../values/outage/vocabulary.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { hasTime, hasValueOfKind, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { DEPLOYS, ENDED, GOES_ON, NOT_UNTIL, STARTED } from './cues.ts'

/** The values of these kinds in a text, in their order. */
export const valuesOfKind = (text: string, ...kinds: ScannedValue['kind'][]): ScannedValue[] =>
  valuesIn(text).filter(({ kind }) => kinds.includes(kind))

/** A time of day, on the day that puts it nearest to `near`. Undefined if it can't be read. */
export const instantNear = (time: string, near: Ms, clock: Clock): Ms | undefined =>
  unlessRefused(() => readInstant(time, 'when', near, clock))

export interface Edge {
  readonly time: ScannedValue
  /** Its clause says that the outage began or ended then. Otherwise it only tells of trouble then, or of something that worked. */
  readonly isNamed: boolean
}

interface Edges {
  readonly start?: Edge | undefined
  readonly end?: Edge | undefined
}

type Role = { readonly edge: keyof Edges; readonly isNamed: boolean }

/** What the learned weights make of a clause, if they're sure. */
const learnedEdge = (clause: string): keyof Edges | undefined =>
  (['start', 'end'] as const).find((edge) => surelyMeans(clause, edge))

/** Whether a clause's time is the outage's start or its end, and whether the clause says so outright. Cue words go before the weights. */
function roleOf(clause: string): Role | undefined {
  const learned = learnedEdge(clause)
  // "No errors until 9:05" is a start, and "not fixed until 9:35" an end.
  if (NOT_UNTIL.test(clause)) return learned && { edge: learned, isNamed: true }
  const starts = STARTED.test(clause) || (words(clause)[0] === 'since' && isTerse(clause))
  const ends = ENDED.test(clause)
  if (starts && ends) return undefined
  if (starts || ends) return { edge: starts ? 'start' : 'end', isNamed: true }
  // "Rolled back at 9:15" has the words of "back at 9:15".
  if (surelyMeans(clause, 'event', 'fix', 'action')) return undefined
  const { start, end, noticed } = cuesOf(clause)
  if (end >= END.works) return { edge: 'end', isNamed: end >= END.service }
  if (start >= START.symptom && !noticed) return { edge: 'start', isNamed: false }
  // A time with a word or two beside it could be either.
  const saysEnough = !isTerse(clause) || hasOtherTopic(clause)
  return learned && !noticed && saysEnough ? { edge: learned, isNamed: false } : undefined
}

export const isTerse = (text: string): boolean => words(withoutValues(text)).length <= 2

/** Each clause has to be scanned alone, since the scanner joins "restarted at 9:30, and back at 9:41" into a range. */
export const clausesOf = (stated: string): string[] => stated.split(/[,;.!] | (?:and|but|then) /)

/** The clauses, each with what its time belongs to. In "it broke after lunch, 13:10 to be exact", that's the clause before it. */
function timedClauses(stated: string): string[] {
  return clausesOf(stated).map((clause, at, clauses) => {
    const previous = clauses[at - 1]
    const leadsWithTime = valuesIn(clause.trim()).some(({ kind, from }) => kind === 'time' && from === 0)
    const continues = previous !== undefined && leadsWithTime && !hasTime(previous) && !hasOtherTopic(clause)
    return continues ? `${previous} ${clause}` : clause
  })
}

/** A time that may be an edge, and whether the learned weights agree with that. */
type PossibleEdge = Edge & Role & { readonly isLearned: boolean }

/** The one time of day in a clause, if that may be the outage's start or end. */
function edgeOfClause(clause: string): PossibleEdge | undefined {
  const [time, other] = valuesOfKind(clause, 'time', 'range')
  if (time?.kind !== 'time' || other) return undefined
  const role = roleOf(clause.trim())
  // "A total outage to 06:45" tells of trouble, but not of its start.
  if (!role || (role.edge === 'start' && words(clause.slice(0, time.from)).at(-1) === 'to')) return undefined
  return { ...role, time, isLearned: learnedEdge(clause.trim()) === role.edge }
}

/** A named edge beats the others, and among unnamed ones the learned weights decide. Undefined if two have the same claim. */
function bestEdge(edge: keyof Edges, possible: readonly PossibleEdge[]): Edge | undefined {
  const rivals = possible.filter((time) => time.edge === edge)
  if (rivals.length === 1) return rivals[0]
  const named = rivals.filter(({ isNamed }) => isNamed)
  const best = named.length > 0 ? named : rivals.filter(({ isLearned }) => isLearned)
  return best.length === 1 ? best[0] : undefined
}

/** In "it broke at 9:05, and was back at 9:40", those are the start and the end. */
export function edgesIn(stated: string): Edges {
  const possible = timedClauses(withoutDenied(stated)).flatMap((clause) => edgeOfClause(clause) ?? [])
  return { start: bestEdge('start', possible), end: bestEdge('end', possible) }
}

const saysHowLong = hasAnyOf('lasted, lasting, for')

/** The length in "it began at 22:40 and lasted 45 minutes", if its clause is about nothing else. */
export function lastedIn(stated: string): Ms | undefined {
  const [clause = '', other] = clausesOf(withoutDenied(stated)).filter((each) => hasValueOfKind(each, 'length'))
  const [length, second] = valuesOfKind(clause, 'length')
  if (!length || other || second || GOES_ON.test(stated) || words(clause).includes('first')) return undefined
  return saysHowLong(clause) && !hasOtherTopic(clause) ? 1000 * length.value : undefined
}

/** The length in "down for 20 minutes between 9 and 10", where the range only says roughly when that was. */
export function lengthWithinRange(stated: string): ScannedValue | undefined {
  const [first, second, third] = valuesOfKind(stated, 'length', 'range', 'time')
  if (!first || !second || third) return undefined
  const [length, range] = first.kind === 'length' ? [first, second] : [second, first]
  const gap = words(stated.slice(first.to, second.from)).join(' ')
  const isBetween = range.kind === 'range' && words(stated.slice(0, range.from)).at(-1) === 'between'
  return length.kind === 'length' && isBetween && ['between', 'for'].includes(gap) ? length : undefined
}

const isEarly = hasAnyOf('morning, midnight')
/** The first hour that each part of the day can have. At night, an earlier one lies after midnight. */
const FIRST_HOURS = [
  [hasAnyOf('evening'), 4],
  [hasAnyOf('last night, tonight'), 6],
  [hasAnyOf('afternoon'), 1],
] as const
const LAST_AFTERNOON_HOUR = 6

const OF_OTHER_EVENTS = ['event', 'cause', 'fix', 'action', 'change'] as const

/** Whether a clause is about something else, such as "we deployed yesterday", so that its day and hour aren't the outage's. */
export const isOfOtherEvent = (clause: string): boolean =>
  DEPLOYS.test(clause) || (hasOtherTopic(clause) && chanceOfMeaning(clause, OF_OTHER_EVENTS) >= 0.5)

/** The clauses that may say in which part of the day the times are: those that lead up to them, and one like "I mean in the evening". */
function aboutTimes(stated: string): string {
  const clauses = clausesOf(stated).flatMap((clause) => clause.split(' because '))
  const firstTimed = clauses.findIndex(hasTime)
  const isBare = (clause: string): boolean => foreignWords(clause.toLowerCase()).every(isStop)
  const setsScene = (clause: string, at: number): boolean => at < firstTimed && !isOfOtherEvent(clause)
  return clauses.filter((clause, at) => hasTime(clause) || isBare(clause) || setsScene(clause, at)).join(', ')
}

/** Whether "9:40" is 21:40, because "last night" goes with it. */
export function isAfterNoon(written: string, stated: string): boolean {
  const hour = Number(/^([1-9]|1[01])(?:[:.]\d\d)?$/.exec(written)?.[1])
  const withoutGreeting = stated.replace(/\bgood (?:morning|afternoon|evening)/gi, '')
  const firstHour = FIRST_HOURS.find(([isNamed]) => isNamed(aboutTimes(withoutGreeting)))?.[1]
  if (firstHour === undefined || isEarly(withoutGreeting)) return false
  const isEvening = firstHour > 1
  return hour >= firstHour && (isEvening || hour <= LAST_AFTERNOON_HOUR)
}

/** Turns "9:40" into "9:40pm" if the statement puts it after noon. */
export function inPartOfDay(time: ScannedValue, stated: string): ScannedValue {
  const written = time.parts?.time ?? ''
  return isAfterNoon(written, stated) ? { ...time, parts: { ...time.parts, time: `${written}pm` } } : time
}
