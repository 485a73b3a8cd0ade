// Finds which of a statement's times of day are an outage's start and its end, by the words of each one's clause.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { isStop, words } from '../../lib/search/words.ts'
import type { Ms } from '../../store/schema.ts'
import { foreignWords, hasOtherTopic, withoutValues } from '../../values/outage/vocabulary.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import type { ScannedValue } from '../../values/types.ts'
import { hasTime, valuesIn, withoutDenied } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import { DEPLOYS, ENDED, GOES_ON, NOT_UNTIL, STARTED } from './cues.ts'

export interface Edge {
  readonly time: ScannedValue
  /** Its clause says that the outage began or ended then. Otherwise it only tells of trouble then, or of something that worked. */
  readonly isNamed: boolean
}

export interface Edges {
  readonly start?: Edge | undefined
  readonly end?: Edge | undefined
}

type Role = { readonly edge: keyof Edges; readonly isNamed: boolean }

/** What the learned weights make of a clause, if they're sure. */
const learnedEdge = (clause: string): keyof Edges | undefined =>
  (['start', 'end'] as const).find((edge) => surelyMeans(clause, edge))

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
  return learned && !noticed && (!isTerse(clause) || hasOtherTopic(clause))
    ? { edge: learned, isNamed: false }
    : undefined
}

const isTerse = (text: string): boolean => words(withoutValues(text)).length <= 2

/** Each clause has to be scanned alone, since the scanner joins "restarted at 9:30, and back at 9:41" into a range. */
export const clausesOf = (stated: string): string[] => stated.split(/[,;.!] | (?:and|but|then) /)

/** In "it broke after lunch, 13:10 to be exact", the time belongs to the clause before it. */
function timedClauses(stated: string): string[] {
  return clausesOf(stated).map((clause, at, all) => {
    const before = all[at - 1]
    const leadsWithTime = valuesIn(clause.trim()).some(({ kind, from }) => kind === 'time' && from === 0)
    return before !== undefined && leadsWithTime && !hasTime(before) && !hasOtherTopic(clause)
      ? `${before} ${clause}`
      : clause
  })
}

/** An edge is left out if two times have the same claim to it. */
export function edgesIn(stated: string): Edges {
  const found = timedClauses(withoutDenied(stated)).flatMap((clause) => {
    const times = valuesIn(clause).filter(({ kind }) => kind === 'time' || kind === 'range')
    const [time] = times
    const role = times.length === 1 && time?.kind === 'time' ? roleOf(clause.trim()) : undefined
    // "A total outage to 06:45" tells of trouble, but not of its start.
    if (role?.edge === 'start' && words(clause.slice(0, time?.from)).at(-1) === 'to') return []
    return role && time ? { ...role, time, isLearned: learnedEdge(clause.trim()) === role.edge } : []
  })
  const only = (edge: keyof Edges): Edge | undefined => {
    const all = found.filter((each) => each.edge === edge)
    const best = all.some(({ isNamed }) => isNamed) ? all.filter(({ isNamed }) => isNamed) : all
    const [edgeTime, rival] = best.length > 1 ? best.filter(({ isLearned, isNamed }) => isLearned && !isNamed) : best
    return rival ? undefined : edgeTime
  }
  return { start: only('start'), end: only('end') }
}

const saysHowLong = hasAnyOf('lasted, lasting, for')

/** The length in "it began at 22:40 and lasted 45 minutes", if its clause is about nothing else. */
export function lastedIn(stated: string): Ms | undefined {
  const lengthsIn = (text: string): ScannedValue[] => valuesIn(text).filter(({ kind }) => kind === 'length')
  const [clause = '', other] = clausesOf(withoutDenied(stated)).filter((each) => lengthsIn(each).length > 0)
  const [length, second] = lengthsIn(clause)
  if (!length || other || second || GOES_ON.test(stated) || words(clause).includes('first')) return undefined
  return saysHowLong(clause) && !hasOtherTopic(clause) ? 1000 * length.value : undefined
}

/** The length in "down for 20 minutes between 9 and 10", where the range only says roughly when that was. */
export function lengthWithinRange(stated: string): ScannedValue | undefined {
  const [first, second, third] = valuesIn(stated).filter(({ kind }) => ['length', 'range', 'time'].includes(kind))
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

/** Such as "we deployed yesterday", whose day and hour aren't the outage's. */
export const isOfOtherEvent = (clause: string): boolean =>
  DEPLOYS.test(clause) || (hasOtherTopic(clause) && chanceOfMeaning(clause, OF_OTHER_EVENTS) >= 0.5)

/** What leads up to the times sets their scene. After them, only a clause such as "I mean in the evening" does. */
function aboutTimes(stated: string): string {
  const clauses = clausesOf(stated).flatMap((clause) => clause.split(' because '))
  const first = clauses.findIndex(hasTime)
  const isBare = (clause: string): boolean => foreignWords(clause.toLowerCase()).every(isStop)
  return clauses.filter((each, at) => hasTime(each) || isBare(each) || (at < first && !isOfOtherEvent(each))).join(', ')
}

/** Whether "9:40" is 21:40, because "last night" goes with it. */
export function isAfterNoon(written: string, stated: string): boolean {
  const hour = Number(/^([1-9]|1[01])(?:[:.]\d\d)?$/.exec(written)?.[1])
  const told = stated.replace(/\bgood (?:morning|afternoon|evening)/gi, '')
  const first = FIRST_HOURS.find(([isNamed]) => isNamed(aboutTimes(told)))?.[1]
  if (first === undefined || isEarly(told)) return false
  return hour >= first && (first > 1 || hour <= LAST_AFTERNOON_HOUR)
}

export function inPartOfDay(time: ScannedValue, stated: string): ScannedValue {
  const written = time.parts?.time ?? ''
  return isAfterNoon(written, stated) ? { ...time, parts: { ...time.parts, time: `${written}pm` } } : time
}
