// Which call answers a question with given facts: one row for each way of asking. A fact that a row neither needs nor takes rules it out,
// so that no number is dropped in silence.

import type { Call } from '../../../core/call.ts'
import { type FactName, type Facts, factsIn, type Question, without } from '../../../core/question.ts'
import { AVAILABILITY_CALLS } from './availability-calls.ts'
import { BUDGET_CALLS, BURN_CALLS } from './budget-calls.ts'

const ROWS = [...BUDGET_CALLS, ...BURN_CALLS, ...AVAILABILITY_CALLS]

export interface MatchedCall {
  readonly call: Call
  /** What has to be asked for first, by its name. */
  readonly missing: readonly FactName[]
  /** What was said and has no part in the answer. */
  readonly spare: readonly FactName[]
  /** What was carried over from other questions and has no part in this one. */
  readonly unneeded: readonly FactName[]
}

/** What may be asked back, since people often leave it out. */
const ASKED: readonly FactName[] = ['target', 'outages', 'errors', 'parts', 'copies']

/** A fact's name as the rows have it. They only know `used`, since what is left of a budget says what was used of it. */
const asInRows = (name: FactName): FactName => (name === 'unspent' ? 'used' : name)

/**
 * Finds the row of ROWS that fits a question best, and makes its call. A budget with a target and outages gives `/budget 99.9 47m`.
 * Undefined if each row would leave a fact over, or lacks too much.
 * @param carried facts from earlier in a thread, which may be left over
 */
export function matchCall({ wanted, facts }: Question, carried: readonly FactName[] = []): MatchedCall | undefined {
  const statedFacts = factsIn(facts)
  let best: { matched: MatchedCall; rank: number } | undefined
  for (const [at, row] of ROWS.entries()) {
    if (!row.for.includes(wanted)) continue
    const leftOver = statedFacts.filter(
      (name) => !row.needs.includes(asInRows(name)) && !row.takes?.includes(asInRows(name)),
    )
    const unneeded = leftOver.filter((name) => carried.includes(name))
    const spare = leftOver.filter((name) => !carried.includes(name))
    if (!spare.every((name) => row.spares?.includes(asInRows(name)))) continue
    const missing = row.needs.filter((name) => !statedFacts.map(asInRows).includes(name))
    const mostMissing = statedFacts.length === 0 ? 2 : 1
    if (missing.length > mostMissing || missing.some((name) => !ASKED.includes(name))) continue
    // A row for this question comes before one that answers it too, and one with nothing missing before both.
    const lacks = 1000 * missing.length + 500 * spare.length + 450 * unneeded.length
    const rank = lacks + 100 * row.for.indexOf(wanted) + at - 10 * row.needs.length
    if (best && best.rank <= rank) continue
    const call = row.call(withDefaults(without(facts, leftOver)))
    if (call) best = { rank, matched: { call: withoutMissing(call), missing, spare, unneeded } }
  }
  return best?.matched
}

/** The value that a question still waits for. */
export const awaitedIn = (question: Question): FactName | undefined =>
  question.awaits ?? matchCall(question)?.missing[0]

/** The facts as a row reads them: with a list of outages, and with `used` worked out from `unspent`. Any other may still be missing. */
const withDefaults = (facts: Facts): Required<Facts> =>
  ({ outages: [], ...(facts.unspent !== undefined && { used: 100 - facts.unspent }), ...facts }) as Required<Facts>

/** Drops the options that were written from a missing fact, and so read "NaN" or "undefined". */
function withoutMissing(call: Call): Call {
  const options = Object.entries(call.raw).filter(([, text]) => !/NaN|undefined/.test(text))
  return { ...call, raw: Object.fromEntries(options) }
}
