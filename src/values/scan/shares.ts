// Lists the shares that a text may stand for, in any spelling, to see whether somebody's figure comes from it.

import { toNumber } from '../../math/rational.ts'
import { chatValuesIn, endsOf } from './chat.ts'
import { scan } from './scan.ts'

/** A text with more counts than this is a table or a log, in which some quotient fits any share. */
const MOST_COUNTS = 6

/** As parts of 1: "58%", "0.58", "a third" and the quotients of its counts, each with its rest. */
export function sharesIn(text: string): number[] {
  const values = scan(text)
  const counts = values.flatMap(({ kind, value }) => (kind === 'number' || kind === 'rate' ? value : []))
  const quotients = counts.length > MOST_COUNTS ? [] : counts.flatMap((part) => counts.map((whole) => part / whole))
  const stated = [
    ...values.flatMap(({ kind, value }) => (kind === 'percent' || kind === 'part' ? value : [])),
    ...chatValuesIn(text).flatMap((value) => (value.kind === 'share' ? endsOf(value, toNumber(value.share)) : [])),
  ]
  return [...stated, ...counts, ...quotients].filter((each) => each > 0 && each < 1).flatMap((each) => [each, 1 - each])
}
