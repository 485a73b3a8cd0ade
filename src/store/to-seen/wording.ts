// Words the notes that keep the stated figures for which an outage has no place. It's all pure.

import type * as Old from '../ranges.ts'
import type { Fraction } from '../record.ts'
import type { Ms } from '../schema.ts'
import { shareAsNumber } from '../to-record/phases.ts'
import { lacksLength, seenEnd, seenLength, seenShare, type Told, toSeen } from './figures.ts'
import { doubtsIn } from './suggested.ts'

/** Something that people have stated, such as "an impact of 30%". */
interface Value {
  readonly text: string
  /** The outage doesn't keep all of it, since it's a range or a late all-clear. */
  readonly isLost?: boolean
}

const LIST = new Intl.ListFormat('en-GB')

const percentText = (share: Fraction): string => `${Number((100 * shareAsNumber(share)).toPrecision(6))}%`
const minutesIn = (length: Ms): number => Number((length / 60_000).toFixed(2))
const localOf = (at: Ms, zone: string): Temporal.PlainDateTime =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDateTime()
const timeText = (at: Ms, zone: string): string =>
  `${localOf(at, zone).toString({ smallestUnit: 'minute' }).replace('T', ' ')} ${zone}`

function impactIn({ share }: Old.Phase, told: Told): Value[] {
  if (!seenShare(share, told)) return []
  const isLost = share.low !== share.high
  return [{ text: `an impact of ${isLost ? `${percentText(share.low)} to ` : ''}${percentText(share.high)}`, isLost }]
}

function lengthIn(phase: Old.UntimedPhase, told: Told, zone: string): Value[] {
  const length = seenLength(phase, told)
  if (length === null) return []
  const { low, high } = phase.length
  const least = high === null ? 'at least ' : `${minutesIn(low)} to `
  const isLost = low !== high
  return [
    { text: `a length of ${isLost ? least : ''}${minutesIn(length)} minutes`, isLost },
    { text: `the date ${localOf(phase.day, zone).toPlainDate()}` },
  ]
}

function timesIn(phase: Old.TimedPhase, told: Told, zone: string): Value[] {
  const start = phase.start.isStated ? [{ text: `a start at ${timeText(phase.start.high, zone)}` }] : []
  const { ending } = seenEnd(phase, told)
  if (ending === 'none' || phase.end.high === null) return start
  const isLost = ending === 'unknown'
  return [...start, { text: `an ${isLost ? 'all-clear' : 'end'} at ${timeText(phase.end.high, zone)}`, isLost }]
}

function valuesIn(told: Told, zone: string): Value[] {
  const ofPhases = told.phases.flatMap((phase) => [
    ...(phase.kind === 'timed' ? timesIn(phase, told, zone) : lengthIn(phase, told, zone)),
    ...impactIn(phase, told),
  ])
  return told.failed === null ? ofPhases : [...ofPhases, { text: `${told.failed} failed events` }]
}

const notIn = (others: readonly Value[], values: readonly Value[]): Value[] =>
  values.filter(({ text }) => others.every((other) => other.text !== text))

const noteWith = (values: readonly Value[], name: string): string =>
  values.length > 0 ? `Somebody gave ${LIST.format(new Set(values.map(({ text }) => text)))} for ${name}.` : ''

/** A suggestion beside the figures that it was made for, and those that its incident has now. */
export interface Suggested {
  readonly said: Told
  readonly basis: Told
  readonly own: Told
}

/** A note has other readers than its incident, so it only has what the suggestion itself says. */
const newValuesIn = ({ said, basis, own }: Suggested, zone: string): Value[] =>
  notIn([...valuesIn(basis, zone), ...valuesIn(own, zone)], valuesIn(said, zone))

const isLost = (value: Value): boolean => value.isLost === true

/** Each of these is empty if there's nothing to keep. */
export const noteOnOutage = (told: Told, name: string, zone: string): string =>
  noteWith(valuesIn(told, zone).filter(isLost), name)

export const noteOnBadNews = (suggested: Suggested, name: string, zone: string): string =>
  noteWith(newValuesIn(suggested, zone).filter(isLost), name)

function noteOnCounting({ said, basis, own }: Suggested, name: string): string {
  if (said.counts === basis.counts || said.counts === own.counts) return ''
  if (said.counts === 'yes') return own.counts === 'planned' ? `Somebody suggested that ${name} wasn't planned.` : ''
  return `Somebody suggested that ${name} was ${said.counts === 'planned' ? 'planned' : 'no outage'}.`
}

export function noteOnSuggestion(suggested: Suggested, name: string, zone: string): string {
  const { said, basis } = suggested
  const questioned = `Somebody questioned the figures of ${name}.`
  const doubts = doubtsIn(said)?.map((value) => `“${value}”`)
  if (doubts?.length === 0) return questioned
  if (doubts) return `Somebody mentioned ${LIST.format(doubts)} about ${name}, and nobody said what that changes.`
  const told = `${noteWith(newValuesIn(suggested, zone), name)} ${noteOnCounting(suggested, name)}`.trim()
  // "It was longer than we thought" only took a value away.
  const takesValue = !lacksLength(toSeen(basis)) && valuesIn(said, zone).length < valuesIn(basis, zone).length
  return told || (takesValue ? questioned : '')
}
