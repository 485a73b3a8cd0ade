// The rules for taking two accounts from chat as one outage. Their times are ranges, of which each rule hands one reading to `relate`.

import { type DatedPhase, lengthOf, mayTouch, WITHOUT_END_MS } from '../../../assistant/talk/reading/told-phase.ts'
import { type Account, relate, SAME_OUTAGE } from './same-outage.ts'

/** An unknown length, NaN, differs from none. */
const differInLength = (one: number, other: number): boolean =>
  Math.min(one, other) < SAME_OUTAGE * Math.max(one, other)

/** The time in which trouble was seen. What begins after the last sign is another outage, even before the sign that it's over. */
function seenTime({ from, to, lastSign }: DatedPhase): Account | undefined {
  if (from === undefined) return undefined
  return { startsAt: from, endsAt: Math.min(to ?? Infinity, Math.max(lastSign ?? to ?? 0, from + WITHOUT_END_MS)) }
}

/** For what a reading keeps of a phase: both were seen at once. Without a time of day, that's the same day and much the same length. */
export function isSamePhase(one: DatedPhase, other: DatedPhase): boolean {
  const first = seenTime(one)
  const second = seenTime(other)
  if (first && second) return relate(first, second).gap < 0
  const isOutOfRange = (one.began ?? other.began) !== undefined && !mayTouch(one, other)
  return one.day === other.day && !differInLength(lengthOf(one), lengthOf(other)) && !isOutOfRange
}

/** For a finding and an outage of the record: one phase in common makes them the same. */
export const sharePhase = (ones: readonly DatedPhase[], others: readonly DatedPhase[]): boolean =>
  ones.some((one) => others.some((other) => isSamePhase(one, other)))
