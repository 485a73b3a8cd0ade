// How fast errors burn a budget, when it is gone, and where the errors so far lead by the end of the window.

import { z } from 'zod'
import { budgetCall } from '../../../core/call.ts'
import { needed, optional, otherwise } from '../../../core/option.ts'
import { type Button, bold, text } from '../../../core/reply.ts'
import { aboutShare, aboutText, durationText, numberText, shareText, spanText } from '../../../lib/format/numbers.ts'
import {
  compare,
  complement,
  div,
  floor,
  least,
  magnitude,
  mul,
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { share } from '../../../values/amount.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { orGood } from '../../../values/target.ts'
import type { Quantity } from '../../../values/types.ts'
import { mayBeOutage, windowOfRate } from '../../../values/window.ts'
import { budgetOf, burnRate, exhaustion, maximumBurn, shareSpent } from '../math/error-budget.ts'
import { calculation, type ResultOf } from '../replies/calculation.ts'
import { windowClause } from '../replies/window.ts'
import { burnChart } from './chart.ts'
import {
  alertsToSet,
  type BudgetRequest,
  noBudget,
  otherWindows,
  sameBudget,
  sloAnswer,
  sloOf,
  sloSchema,
  targetOption,
} from './options.ts'
import { budgetLeft, gone, type Prior } from './spent.ts'

const SO_FAR = '/budget burn 99.5 30d 0.4% errors, 15d gone'

const ERRORS = share({
  name: 'error rate',
  usual: () => true,
  sample: '1.4%',
  expects: 'a share of requests that fail, such as "1.4% errors" or "3 of 200 requests"',
  before: 'error rate|errors?|failure rate|failing|fails?|5xx(?: rate)?|burning',
  after:
    '(?:of )?(?:(?:the|our|all) )?(?:errors?|error rate|failing|failed|failures?|fails?|5xx|bad|requests|traffic)',
  // "8300 of 12M" is what failed in all, rather than a rate at which it goes on.
  unsure: ({ kind, text }) => kind === 'of' && !/ in /i.test(text),
  likely: ['1% errors', '0.5% errors', '5% errors'],
  not: {
    after: 'used|left|remaining|spent|burned|burnt|consumed|gone|of (?:the |our )?(?:error )?budget',
    before: 'used|left|remaining|spent',
  },
})

const SPEAKS = /error(?! budget)|fail|5xx|burn/i
/** Whether a quantity is from 90% to just under 100%. That's only an error rate if the text speaks of errors. */
const isTargetLike = (quantity: Quantity): boolean =>
  quantity.kind === 'percent' && compare(quantity.share, ratio(9, 10)) >= 0 && compare(quantity.share, ONE) < 0

export const errorShare: ValueKind<Ratio> = {
  ...ERRORS,
  spot: (passage) =>
    ERRORS.spot?.({
      ...passage,
      quantities: passage.quantities.filter((each) => !isTargetLike(each) || SPEAKS.test(passage.whole)),
    }) ?? [],
}

/** "98.7% good" says the same as "1.3% errors". */
const errorsOrGood = orGood(errorShare)

const answer = z.strictObject({
  type: z.literal('burn-rate'),
  ...sloSchema.shape,
  errorRatio: z.number(),
  burnRate: z.number(),
  remainingRatio: z.number(),
  exhaustsInSeconds: z.number().nullable(),
  /** How much of the window has passed, and the share of the budget that is used at its end if it goes on like this. */
  goneSeconds: z.number().optional(),
  endsAtRatio: z.number().optional(),
})

export const burn = calculation({
  about: 'How fast an error rate burns the budget, and when it runs out',
  explains: 'burn-rate',
  example: '/budget 99.9 30d 1.4% errors',
  options: {
    target: targetOption,
    errors: needed(errorsOrGood, 'Share of requests that fail: 1.4% errors', 'What share of requests failed?'),
    window: otherwise(windowOfRate, '30d', 'The window: 30d, 28d, this month'),
    left: optional(budgetLeft, 'What is left of the budget: 50% left'),
    gone: optional(gone, 'How much of the window has passed with these errors: 15d, half'),
  },
  answers: [answer],
  run({ target, errors, window, left, gone: passed }, context, raw) {
    const rate = burnRate(errors, target.ratio)
    if (rate === null) throw noBudget()
    const burning = { target, window, context, raw, errors, rate }
    if (passed && left)
      throw new Refusal('mixed', 'The errors so far already say how much is used. Leave one of the two out.', SO_FAR)
    return passed ? forecastWindow(burning, passed(window.seconds)) : forecastFromNow(burning, left)
  },
})

interface Burning extends BudgetRequest {
  /** The share of requests that fail. */
  readonly errors: Ratio
  readonly rate: Ratio
}

/** The seconds until the `remaining` share of the budget is gone at this burn rate. Null if nothing burns. */
const secondsLeft = ({ rate, window }: Burning, remaining: Ratio): Ratio | null =>
  rate.n === 0n ? null : exhaustion({ window: window.seconds, burn: rate, remaining })

const answerOf = (burning: Burning, remaining: Ratio): ResultOf<typeof answer>['answer'] => ({
  type: 'burn-rate',
  ...sloAnswer(burning),
  errorRatio: burning.errors,
  burnRate: burning.rate,
  remainingRatio: remaining,
  exhaustsInSeconds: secondsLeft(burning, remaining),
})

const wouldPage = (request: BudgetRequest): Button | undefined =>
  sameBudget(request, 'Would it page?', budgetCall('paged', { errors: request.raw.errors ?? '', lasts: '10m' }))

/** The share of the budget that's left, from "50% left" or "10m left". It's all of it if nothing was said. */
function remainingShare({ target, window }: BudgetRequest, left: Prior | undefined): Ratio {
  if (!left) return ONE
  return left.basis === 'share' ? complement(left.used) : div(left.left, budgetOf(target.ratio, window.seconds))
}

function remainingText(left: Prior | undefined, remaining: Ratio): string {
  if (!left) return 'a full budget'
  return `the remaining ${left.basis === 'time' ? spanText(left.left) : shareText(remaining)}`
}

/** Says how long the budget lasts if the errors go on from now. */
function forecastFromNow(burning: Burning, left: Prior | undefined): ResultOf<typeof answer> {
  const { target, window, context, raw, errors, rate } = burning
  const remaining = remainingShare(burning, left)
  const lasts = secondsLeft(burning, remaining)
  // `lasts` is null if nothing burns, and zero if the budget is gone already.
  const runsOut = lasts !== null && lasts.n > 0n
  const withoutCountdown = lasts ? "you're burning budget you no longer have" : 'the budget never runs out'
  const outages = `${toNumber(mul(errors, ratio(100)))}% for ${toNumber(window.seconds)}s`
  return {
    blocks: [
      text(
        bold(`Burn rate ${numberText(rate)}`),
        `: at ${shareText(errors)} errors, `,
        runsOut ? `${remainingText(left, remaining)} lasts about ` : withoutCountdown,
        runsOut && bold(aboutText(lasts)),
        ` (${sloOf(burning)}).`,
        lasts && compare(rate, ONE) <= 0 && `\nA whole window at that rate uses ${aboutShare(rate)} of the budget.`,
      ),
      text(
        `Each hour uses ${aboutShare(shareSpent(rate, ratio(3600), window.seconds))} of the budget. A full outage would have a burn rate of ${numberText(maximumBurn(target.ratio) ?? ZERO)}.`,
      ),
      runsOut && burnChart(rate, remaining, window.seconds, lasts),
    ],
    formula: [
      `burn rate = error rate / (1 − target) = ${shareText(errors)} / ${shareText(complement(target.ratio))} = ${numberText(rate, 6)}`,
      runsOut &&
        `time left = ${shareText(remaining)} × ${spanText(window.seconds)} / ${numberText(rate, 6)} = ${durationText(lasts)}`,
    ],
    assumes: [windowClause(window, raw), 'errors continue at this rate', 'traffic stays even'],
    sources: ['workbook-alerts'],
    buttons: [
      mayBeOutage(window) &&
        !left &&
        context.button(
          `It lasted ${spanText(window.seconds)}`,
          budgetCall('left', { target: raw.target ?? '', outages }),
        ),
      wouldPage(burning),
      sameBudget(
        burning,
        'Half the budget left?',
        budgetCall('burn', { errors: raw.errors ?? '', left: '50% left' }),
      ),
      ...otherWindows(burning, 'burn'),
      alertsToSet(burning),
    ],
    answer: answerOf(burning, remaining),
  }
}

/** Rounds down to three digits, since an error rate that is said to keep the SLO has to keep it. */
function roundedDown(share: Ratio): Ratio {
  const scale = 10n ** BigInt(Math.max(0, 2 - (magnitude(share) ?? 0)))
  return ratio(floor(mul(share, ratio(scale))), scale)
}

/** Answers whether the SLO will be met, if the first `passed` seconds of the window had these errors and they go on. */
function forecastWindow(burning: Burning, passed: Ratio): ResultOf<typeof answer> {
  const { target, window, raw, errors, rate } = burning
  const length = spanText(window.seconds)
  if (compare(passed, window.seconds) >= 0) {
    const message = `${spanText(passed)} is the whole window of ${length}. Give me the part that has passed.`
    throw new Refusal('out-of-range', message, SO_FAR)
  }
  const used = shareSpent(rate, passed, window.seconds)
  const remaining = complement(used)
  const lasts = secondsLeft(burning, remaining)
  const makesIt = compare(rate, ONE) <= 0
  const isGone = sign(remaining) < 0
  const forecast = `${makesIt ? "You'll" : "You won't"} make it at this rate`
  // The error rate that the rest of the window may have.
  const allowed = div(mul(remaining, budgetOf(target.ratio, window.seconds)), sub(window.seconds, passed))
  return {
    blocks: [
      text(
        bold(isGone ? 'The budget is already gone' : forecast),
        `: ${shareText(errors)} errors for ${spanText(passed)} used ${aboutShare(used)} of the budget (${sloOf(burning)}).`,
        !isGone &&
          `\nYou're heading for ${aboutShare(rate)}${lasts && !makesIt ? ` and run out in ${aboutText(lasts)}` : ''}.`,
      ),
      text(
        `Your burn rate is ${numberText(rate)}.`,
        !isGone &&
          ` You'll meet the SLO with up to ${shareText(roundedDown(least(allowed, ONE)))} errors from now on.`,
      ),
    ],
    formula: [
      `burn rate = ${shareText(errors)} / ${shareText(complement(target.ratio))} = ${numberText(rate, 6)}`,
      `used = ${numberText(rate, 6)} × ${spanText(passed)} / ${length} = ${shareText(used)}`,
    ],
    assumes: [
      windowClause(window, raw),
      'the window began when you started counting, as a calendar month does',
      'errors and traffic stay as they are',
    ],
    sources: ['workbook-alerts'],
    buttons: [...otherWindows(burning, 'burn'), wouldPage(burning)],
    answer: { ...answerOf(burning, remaining), goneSeconds: passed, endsAtRatio: rate },
  }
}
