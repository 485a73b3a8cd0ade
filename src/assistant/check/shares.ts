// Lists the shares that a text may stand for, in any spelling, to see whether somebody's figure comes from it, or rounds it.

import { ONE, type Ratio, sub, toNumber } from '../../lib/math/rational.ts'
import { lowerEndsIn, valuesInMessage } from '../../values/messages.ts'
import { scan } from '../../values/scan/scan.ts'
import { isShare } from '../../values/values.ts'

/** A text with more counts than this is a table or a log, in which some quotient fits any share. */
const MOST_COUNTS = 6

/** As parts of 1: "58%", "0.58", "a third" and the quotients of its counts, each with its rest. */
export function sharesIn(text: string): number[] {
  const values = scan(text)
  const counts = values.flatMap(({ kind, value }) => (kind === 'number' || kind === 'rate' ? value : []))
  const quotients = counts.length > MOST_COUNTS ? [] : counts.flatMap((part) => counts.map((whole) => part / whole))
  const stated = [...values, ...valuesInMessage(text), ...lowerEndsIn(text)].filter(isShare).map(({ value }) => value)
  return [...stated, ...counts, ...quotients].filter((each) => each > 0 && each < 1).flatMap((each) => [each, 1 - each])
}

/** People give no finer fraction in words. */
const FINEST_FRACTION = 12n

/** The shares that a text states, each with its rest. */
export const statedShares = (text: string): Ratio[] =>
  valuesInMessage(text).flatMap((value) =>
    isShare(value) && value.amount ? [value.amount, sub(ONE, value.amount)] : [],
  )

/**
 * Puts the stated fraction in place of each percentage that only rounds it. A model writes "a third" as 33%, which would make 9.9
 * minutes of 10. A percentage that was stated itself stays.
 */
export function withExactFractions(
  written: string,
  stated: readonly Ratio[],
  print: (fraction: Ratio) => string,
): string {
  return written.replace(/(?<![\d.])\d+(?:\.(\d+))?%/g, (percentage, places = '') => {
    const gapTo = (share: Ratio): number => Math.abs(100 * toNumber(share) - Number.parseFloat(percentage))
    if (stated.some((share) => gapTo(share) < 1e-12)) return percentage
    // Two thirds may have been cut off, as in 66%.
    const isRounded = (share: Ratio): boolean => gapTo(share) < 0.9 * 10 ** -places.length
    const fraction = stated.find((share) => share.d <= FINEST_FRACTION && isRounded(share))
    return fraction ? print(fraction) : percentage
  })
}
