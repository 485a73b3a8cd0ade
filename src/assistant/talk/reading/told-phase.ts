// A phase as a reading has it, and which of its values people really gave.

import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS, MINUTE_MS } from '../../../values/time.ts'

/** A phase as people have told it. `earliest`, `lastSign`, `shortest` and `shares` are only there if a value is a range. */
export interface ToldPhase {
  /** When it may have begun, and the first sign of trouble. */
  readonly earliest?: Ms | undefined
  readonly from?: Ms | undefined
  /** The last sign of trouble, and the first that it's over. `to` is null if it's still down, and undefined if nobody has told of an end. */
  readonly lastSign?: Ms | undefined
  readonly to?: Ms | null | undefined
  /** Its end was still to come when it was read, since nobody had seen the remedy work. It counts as running until then. */
  readonly settlesAt?: Ms | undefined
  /** Bounds a guessed end: when a fix has had its time, or the bound that the record has. */
  readonly latest?: Ms | undefined
  /** Its length in seconds, if it has no times. */
  readonly shortest?: number | undefined
  readonly seconds?: number | undefined
  /** The range of its start, if that was told with a length. Any `from` and `to` then only place that length as early as it can be. */
  readonly began?: readonly [earliest: Ms, latest: Ms] | undefined
  /** With neither, anything from 0 to 100% may have failed. */
  readonly percent?: number | undefined
  readonly shares?: readonly [low: number, high: number] | undefined
  /** Its share is a language model's estimate, which nobody has stated. */
  readonly isEstimate?: true | undefined
  /** The values that no message states or was written at. `seconds` is also here if its times are guessed and nobody has stated its length. */
  readonly guessed?: readonly ('from' | 'lastSign' | 'to' | 'shortest' | 'seconds' | 'percent')[] | undefined
  /** The guesses that a member has put into words which only the model can read. They're shown and priced, but no verdict goes by them. */
  readonly said?: readonly ('from' | 'to' | 'seconds' | 'percent')[] | undefined
  /** In place of a guessed start or end: the first message that told of trouble, and the first that was written after it. */
  readonly reportedAt?: Ms | undefined
  readonly overBy?: Ms | undefined
}

export interface DatedPhase extends ToldPhase {
  /** 'YYYY-MM-DD'. It's all that is known of the start if there's no `from`. */
  readonly day: string
}

/** An outage without an end counts as running for this long after its last sign of trouble. */
export const RUNNING_MS = 2 * HOUR_MS
/** A time that is known this closely counts as known. */
export const CLOSE_ENOUGH_MS = 10 * MINUTE_MS
/** A sign that it's over says little about the end if it comes more than this long after the last sign of trouble. */
export const WIDE_END_MS = HOUR_MS

export const lacksEnd = ({ to, seconds }: ToldPhase): boolean => !to && seconds === undefined

/** Whether only a model has given a phase its end: nobody has stated that or its length, or has spoken of it afterwards. */
function lacksAllClear({ guessed = [], said = [], overBy }: ToldPhase): boolean {
  const isOnlyGuessed = (value: 'to' | 'seconds'): boolean => guessed.includes(value) && !said.includes(value)
  return isOnlyGuessed('to') && isOnlyGuessed('seconds') && overBy === undefined
}

/**
 * A phase whose remedy nobody has seen work is running until that has had its time, and may have lasted until then. Without an all-clear,
 * it first runs for as long as one that has no end.
 */
export function settledBy(phase: ToldPhase, now: Ms): ToldPhase {
  const { settlesAt, ...rest } = phase
  if (!phase.to) return phase
  if (settlesAt && now < settlesAt) return { ...rest, lastSign: phase.to, to: null }
  const lastSign = phase.lastSign ?? phase.to
  if (lacksAllClear(phase) && now < lastSign + RUNNING_MS) return { ...rest, lastSign, to: null }
  return settlesAt ? { ...rest, lastSign, to: settlesAt } : phase
}

/** An outage whose end nobody has told mustn't swallow the next one, so it only covers this long. */
export const WITHOUT_END_MS = 30 * 60_000

/** In seconds. NaN if it's unknown. */
export const lengthOf = ({ from, to, seconds }: DatedPhase): number =>
  seconds ?? (from && to ? (to - from) / 1000 : Number.NaN)

/** From the earliest that a phase may have begun to the latest that anything shows of it. Undefined if it's only a length on a day. */
export function reachOf({
  began,
  earliest,
  from,
  lastSign,
  to,
  seconds = 0,
}: DatedPhase): readonly [Ms, Ms] | undefined {
  if (began) return [began[0], began[1] + (to ? to - began[0] : 1000 * seconds)]
  const start = earliest ?? from
  return start === undefined ? undefined : [start, to ?? (lastSign ?? start) + WITHOUT_END_MS]
}

/** For taking a finding as a correction: two phases meet anywhere in their ranges. */
export function mayTouch(one: DatedPhase, other: DatedPhase): boolean {
  const first = reachOf(one)
  const second = reachOf(other)
  if (!first || !second) return one.day === other.day
  return first[0] <= second[1] && second[0] <= first[1]
}

/** An incident counts as the same outage as others if they cover at least this share of its time. */
export const SAME_OUTAGE = 0.8

/** An unknown length, NaN, differs from none. */
const differInLength = (one: number, other: number): boolean =>
  Math.min(one, other) < SAME_OUTAGE * Math.max(one, other)

/** The time in which trouble was seen. What begins after the last sign is another outage, even before the sign that it's over. */
function seenTime({ from, to, lastSign }: DatedPhase): { startsAt: Ms; endsAt: Ms } | undefined {
  if (from === undefined) return undefined
  return { startsAt: from, endsAt: Math.min(to ?? Infinity, Math.max(lastSign ?? to ?? 0, from + WITHOUT_END_MS)) }
}

/** For what a reading keeps of a phase: both were seen at once. Without a time of day, that's the same day and much the same length. */
export function isSamePhase(one: DatedPhase, other: DatedPhase): boolean {
  const first = seenTime(one)
  const second = seenTime(other)
  if (first && second) return first.startsAt < second.endsAt && second.startsAt < first.endsAt
  const isOutOfRange = (one.began ?? other.began) !== undefined && !mayTouch(one, other)
  return one.day === other.day && !differInLength(lengthOf(one), lengthOf(other)) && !isOutOfRange
}

/** For a finding and an outage of the record: one phase in common makes them the same. */
export const sharePhase = (ones: readonly DatedPhase[], others: readonly DatedPhase[]): boolean =>
  ones.some((one) => others.some((other) => isSamePhase(one, other)))
