// /budget rate and /budget runway: how long a budget lasts at a burn rate, or at so many minutes a day.
// Neither needs a target, since a burn rate of 1 spends any budget in exactly its window.

import { z } from 'zod'
import { budgetCall, type Raw } from '../../../core/call.ts'
import { needed, optional, otherwise } from '../../../core/option.ts'
import { type Block, bold, type Maybe, text } from '../../../core/reply.ts'
import { aboutShare, aboutText, durationText, numberText, shareText, spanText } from '../../../lib/format/numbers.ts'
import { compare, complement, div, mul, ONE, type Ratio, ratio, sign, sub, ZERO } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { duration } from '../../../values/amount.ts'
import { byName } from '../../../values/phrases.ts'
import { burnRateKind } from '../../../values/rates.ts'
import type { Window } from '../../../values/window.ts'
import { burnForShare, exhaustion, shareSpent } from '../math/error-budget.ts'
import { calculation, outOfRange, type ResultOf, refusal } from '../replies/calculation.ts'
import { overText, windowClause } from '../replies/window.ts'
import { otherWindows } from './options.ts'
import { budgetLeft, budgetPart, windowOfBudget } from './spent.ts'

const answer = z.strictObject({
  type: z.literal('burn'),
  burnRate: z.number(),
  windowSeconds: z.number(),
  remainingRatio: z.number(),
  exhaustsInSeconds: z.number(),
  lastsSeconds: z.number().nullable(),
  spentRatio: z.number().nullable(),
})

export const rate = calculation({
  about: 'How long a budget lasts at a burn rate, and how much it uses in a given time',
  explains: 'burn-rate',
  example: '/budget rate 14.4x 30d for 1h',
  options: {
    rate: optional(burnRateKind, 'The burn rate: 14.4x'),
    window: otherwise(windowOfBudget, '30d', 'The window: 30d, 28d'),
    lasts: optional(
      duration({
        name: 'length',
        usual: () => true,
        sample: '1h',
        before: 'for|lasts?|lasted|lasting|during|after|in|over',
      }),
      'How long it burns: for 1h',
    ),
    left: optional(budgetLeft, 'What is left of the budget: 50% left'),
    spends: optional(budgetPart, 'Share of the budget used in that time, to find the burn rate: 2%'),
  },
  lacks: ({ rate: burn, lasts, left, spends }) => (burn || (lasts && (spends || left)) ? [] : ['burn rate']),
  answers: [answer],
  run({ rate: burn, window, lasts, left, spends }, context, raw): ResultOf<typeof answer> {
    if (left?.basis === 'time')
      throw refusal('mixed', `I can't use minutes without an SLO. Give me a share instead, such as "50% left".`)
    const request = { window, raw, lasts, used: left?.used }
    const isAtRate = burn && !spends
    const anHour = budgetCall('rate', { ...raw, lasts: '1h' })
    return {
      ...(isAtRate ? atRate(burn, request) : toSpend(spends, burn, request)),
      assumes: [windowClause(window, raw), 'the burn rate stays the same', 'the SLO is below 100%'],
      sources: ['workbook-alerts'],
      buttons: [
        ...otherWindows({ context, raw, window }, 'rate'),
        isAtRate && !lasts && context.button('How much in an hour?', anHour),
      ],
    }
  },
})

interface RateRequest {
  readonly window: Window
  readonly raw: Raw
  readonly lasts: Ratio | undefined
  /** The share of the budget that was used. */
  readonly used: Ratio | undefined
}

type RateResult = Pick<ResultOf<typeof answer>, 'blocks' | 'formula' | 'answer'>

/** The seconds until the budget is gone. A burn rate is above 0 here, so it always ends. */
const untilGone = (burn: Ratio, window: Window, remaining: Ratio): Ratio =>
  exhaustion({ window: window.seconds, burn, remaining }) ?? window.seconds

const answerOf = (burn: Ratio, window: Window, remaining: Ratio, lasts?: Ratio): RateResult['answer'] => ({
  type: 'burn',
  burnRate: burn,
  windowSeconds: window.seconds,
  remainingRatio: remaining,
  exhaustsInSeconds: untilGone(burn, window, remaining),
  lastsSeconds: lasts,
  spentRatio: lasts && shareSpent(burn, lasts, window.seconds),
})

/** Answers how long the budget lasts at a burn rate. If the request says how long it burns, it first says how much that uses. */
function atRate(burn: Ratio, { window, raw, lasts, used }: RateRequest): RateResult {
  const remaining = complement(used ?? ZERO)
  const until = untilGone(burn, window, remaining)
  const spent = lasts && shareSpent(burn, lasts, window.seconds)
  const rest = used && spent && sub(remaining, spent)
  const from = used ? `The remaining ${shareText(remaining)}` : 'A full budget'
  const at = `at burn rate ${numberText(burn)} (${overText(window, raw)})`
  const outlook = until.n === 0n ? 'The budget is already gone' : `${from} lasts about ${aboutText(until)}`
  return {
    blocks: [
      spent
        ? text(
            bold(`You use ${aboutShare(spent)} of the budget`),
            ` in ${spanText(lasts)} ${at}.\n${outlook} at that rate.`,
            rest && endingText(rest),
          )
        : text(bold(outlook), ` ${at}.`),
    ],
    formula: [
      `time left = ${shareText(remaining)} × ${spanText(window.seconds)} / ${numberText(burn, 6)} = ${durationText(until)}`,
      spent &&
        `spent = ${numberText(burn, 6)} × ${spanText(lasts)} / ${spanText(window.seconds)} = ${shareText(spent)}`,
    ],
    answer: answerOf(burn, window, remaining, lasts),
  }
}

/** Says when the budget runs out if it keeps going as fast as so far, where the share `used` went in `time` seconds. */
function atPaceSoFar(used: Ratio, time: Ratio, burn: Ratio, { window, raw }: RateRequest): Block {
  const pace = `: you used ${shareText(used)} in ${spanText(time)}, which is burn rate ${numberText(burn)} (${overText(window, raw)}).`
  if (compare(used, ONE) >= 0) return text(bold('The budget is already gone'), pace)
  const heading = `\nA whole window would use ${aboutShare(burn)}.`
  if (compare(burn, ONE) <= 0) return text(bold('At this pace the budget lasts the whole window'), pace, heading)
  const until = aboutText(untilGone(burn, window, complement(used)))
  return text(bold(`At this pace the budget runs out in about ${until}`), pace, heading)
}

const endingText = (remaining: Ratio): string =>
  remaining.n > 0n ? ` You'd end up with ${aboutShare(remaining)}.` : " You'd have nothing left."

const SPENDING = '/budget rate 2% of a 30d budget in 1h'
/** From here on a burn rate is one of an alert, which nobody keeps up for a whole window. */
const KEPT_UP = ratio(3)

/** Finds the time in which a burn rate spends a part of the budget, or the burn rate that does so in a time: 2% in an hour is 14.4. */
function toSpend(spends: Ratio | undefined, burn: Ratio | undefined, request: RateRequest): RateResult {
  const { window, raw, lasts, used } = request
  // With only a time and a window, it's the whole budget that goes in that time.
  const spendsAll = lasts && raw.window !== undefined
  const spent = spends ?? used ?? (spendsAll ? ONE : undefined)
  if (!spent) throw new Refusal('missing', "What's the burn rate?", SPENDING, ['14.4x'], 'rate')
  if (burn && lasts)
    throw new Refusal('mixed', 'I only need two of burn rate, time and share of the budget. Leave one out.', SPENDING)
  const time = burn ? div(mul(spent, window.seconds), burn) : lasts
  if (!time) {
    const question = `How long does it take to use ${shareText(spent)} of the budget?`
    throw new Refusal('missing', question, SPENDING, ['1h', '6h', '3d'], 'lasts')
  }
  if (sign(time) <= 0 || sign(spent) <= 0)
    throw new Refusal('out-of-range', 'The time and the share of the budget both have to be above zero.', SPENDING)
  const spending = { spent, time, remaining: complement(used ?? spent) }
  return burn ? timeToSpend(spending, burn, request) : rateToSpend(spending, !spends, request)
}

/** A share of the budget that goes in some seconds, and the share that's left. */
type Spending = Readonly<Record<'spent' | 'time' | 'remaining', Ratio>>

/** Answers how long a share of the budget lasts at a burn rate: over 30 days, 2% lasts an hour at 14.4. */
function timeToSpend({ spent, time, remaining }: Spending, burn: Ratio, request: RateRequest): RateResult {
  const { window } = request
  const part = shareText(spent)
  const lead = bold(`${part} of the budget lasts ${aboutText(time)}`)
  return {
    blocks: [text(lead, ` at burn rate ${numberText(burn)}`, ...outlookAt(burn, remaining, request))],
    formula: [`time = ${part} × ${spanText(window.seconds)} / ${numberText(burn, 6)} = ${durationText(time)}`],
    answer: answerOf(burn, window, remaining, time),
  }
}

/** Answers which burn rate spends a share of the budget in a time. With `isSoFar`, that share is used already and not just planned. */
function rateToSpend({ spent, time, remaining }: Spending, isSoFar: boolean, request: RateRequest): RateResult {
  const { window, used } = request
  const length = spanText(window.seconds)
  if (compare(time, window.seconds) > 0)
    throw new Refusal('out-of-range', `${spanText(time)} is longer than the window of ${length}.`, SPENDING)
  const burn = burnForShare(spent, time, window.seconds)
  const uses = ` uses ${shareText(spent)} of the budget in ${spanText(time)}`
  return {
    blocks: [
      isSoFar && used
        ? atPaceSoFar(used, time, burn, request)
        : text(bold(`Burn rate ${numberText(burn)}`), uses, ...outlookAt(burn, remaining, request)),
    ],
    formula: [`burn rate = ${shareText(spent)} × ${length} / ${spanText(time)} = ${numberText(burn, 6)}`],
    answer: answerOf(burn, window, remaining, time),
  }
}

/** Ends a reply with the window, and with how long the rest of the budget lasts at this burn rate. */
const outlookAt = (burn: Ratio, remaining: Ratio, { window, raw }: RateRequest): Maybe<string>[] => [
  ` (${overText(window, raw)}).`,
  sign(remaining) > 0 &&
    `\nAt that rate the remaining ${shareText(remaining)} lasts ${aboutText(untilGone(burn, window, remaining))}.`,
  compare(burn, KEPT_UP) < 0 && ` A whole window would use ${aboutShare(burn)}.`,
]

const length = (name: string, sample: string) => byName(duration({ name, sample }))

export const runway = calculation({
  about: 'When the budget runs out, from the minutes that are left and what you lose each day',
  explains: 'error-budget',
  example: '/budget runway left=20m losing=4m',
  hidden: 'askable',
  options: {
    left: needed(length('budget left', '20m'), 'The budget that is left: 20m', 'How much budget is left?'),
    losing: needed(length('time lost', '4m'), 'The downtime in each period: 4m', 'How much do you lose each day?'),
    per: otherwise(length('period', '1d'), '1d', 'That period: 1d, 1w'),
  },
  answers: [z.strictObject({ type: z.literal('runway'), exhaustsInSeconds: z.number() })],
  run({ left, losing, per }) {
    if (losing.n === 0n || compare(losing, per) > 0)
      throw outOfRange(`What you lose has to be above zero and at most ${spanText(per)}.`)
    const lasts = mul(div(left, losing), per)
    return {
      blocks: [
        text(
          bold(`The budget runs out in about ${aboutText(lasts)}`),
          ` with ${spanText(left)} left, if you lose ${spanText(losing)} in every ${spanText(per)}.`,
        ),
      ],
      formula: [`time left = ${spanText(left)} / ${spanText(losing)} × ${spanText(per)} = ${durationText(lasts)}`],
      assumes: ['you keep losing the same', 'no old outage leaves the window before then'],
      sources: ['workbook-alerts'],
      answer: { type: 'runway' as const, exhaustsInSeconds: lasts },
    }
  },
})
