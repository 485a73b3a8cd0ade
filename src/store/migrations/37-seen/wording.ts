// Words the notes that keep the stated figures for which an outage has no place. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import type { Fraction } from '../../record.ts'
import type { Ms } from '../../schema.ts'
import { shareAsNumber } from '../30-record/phases.ts'
import type * as Old from '../ranges.ts'
import type { Figures, Phase, TimedPhase } from '../ranges.ts'
import { lacksLength, seenEnd, seenLength, seenShare, type Told, toSeen } from './figures.ts'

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

// Works out what a Yes to a suggestion would have made of an incident. It only changed the values that differ from its basis.

type Phases = readonly Phase[]

const pick = <T>(basis: T, said: T, now: T): T => (isDeepStrictEqual(basis, said) ? now : said)

const endIn = ({ end, isRunning }: TimedPhase): Pick<TimedPhase, 'end' | 'isRunning'> => ({ end, isRunning })

function mergedPhase(basis: Phase, said: Phase, now: Phase): Phase {
  const share = pick(basis.share, said.share, now.share)
  if (basis.kind !== 'timed' || said.kind !== 'timed' || now.kind !== 'timed')
    return { ...pick<Phase>({ ...basis, share }, { ...said, share }, now), share }
  const begun = isDeepStrictEqual(basis.start, said.start) ? now : said
  return { ...begun, ...pick(endIn(basis), endIn(said), endIn(now)), share }
}

const withoutShares = (phases: Phases): unknown => phases.map(({ share: _, ...times }) => times)

/** If `one` only gives the whole outage another impact or adds a relapse, that's `other` with the same change. */
function withChangeOf(one: Phases, basis: Phases, other: Phases): Phases | undefined {
  const added = one.filter((phase) => !basis.some((old) => isDeepStrictEqual(old, phase)))
  if (one.length - added.length === basis.length) return [...other, ...added]
  const [{ share }] = one as [Phase]
  const hasOneShare = one.every((phase) => isDeepStrictEqual(phase.share, share))
  if (!hasOneShare || !isDeepStrictEqual(withoutShares(one), withoutShares(basis))) return undefined
  const hasOldShare = (phase: Phase): boolean => basis.some((old) => isDeepStrictEqual(old.share, phase.share))
  return other.map((phase) => (hasOldShare(phase) ? { ...phase, share } : phase))
}

/** Undefined unless they can be one outage. */
function inOrder(phases: Phases): Phases | undefined {
  if (!phases.every((phase) => phase.kind === 'timed')) return phases.length === 1 ? phases : undefined
  const sorted = phases.toSorted((a, b) => a.start.high - b.start.high)
  const fits = ({ start, end, isRunning }: TimedPhase, at: number): boolean =>
    start.low < (end.high ?? Infinity) && (isRunning ? Infinity : end.low) <= (sorted[at + 1]?.start.high ?? Infinity)
  return sorted.every(fits) ? sorted : undefined
}

/** The suggestion's own phases if the two changes don't fit together. */
function mergedPhases(basis: Phases, said: Phases, now: Phases): Phases {
  if (isDeepStrictEqual(basis, now)) return said
  if (isDeepStrictEqual(basis, said) || isDeepStrictEqual(said, now)) return now
  const merged =
    basis.length === said.length && basis.length === now.length
      ? basis.map((phase, at) => mergedPhase(phase, said[at] as Phase, now[at] as Phase))
      : (withChangeOf(said, basis, now) ?? withChangeOf(now, basis, said))
  return (merged && inOrder(merged)) ?? said
}

/** A plan or an exclusion only covers what its incident had, so the result counts unless the suggestion says otherwise. */
export const applied = (said: Figures, basis: Figures, now: Figures): Figures => ({
  phases: mergedPhases(basis.phases, said.phases, now.phases),
  failed: pick(basis.failed, said.failed, now.failed),
  counts: said.counts === basis.counts ? 'yes' : said.counts,
  counted: now.counted,
})

/** The values that Nines had asked back about, as they were typed. Undefined unless it's a doubt, which had no figures of its own. */
export function doubtsIn({ phases }: Figures): string[] | undefined {
  const ranges = phases.flatMap((it) => (it.kind === 'timed' ? [it.start, it.end, it.share] : [it.length, it.share]))
  const doubted = ranges.filter(({ doubt }) => doubt)
  return doubted.length > 0 ? [...new Set(doubted.flatMap(({ doubt = [] }) => doubt))] : undefined
}
