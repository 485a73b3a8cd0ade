// /budget left: what's left of an error budget after outages, after failed requests, or at the percentage that was reached.

import { optional, otherwise } from '../../../core/option.ts'
import { bold, text } from '../../../core/reply.ts'
import {
  aboutBalance,
  aboutShare,
  achievedText,
  durationText,
  spanText,
  targetText,
} from '../../../lib/format/numbers.ts'
import { complement, equal, ONE, type Ratio } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { duration } from '../../../values/amount.ts'
import { byName } from '../../../values/phrases.ts'
import { traffic } from '../../../values/rates.ts'
import { choice } from '../../../values/simple-kinds.ts'
import { attained } from '../../../values/target.ts'
import { window } from '../../../values/window.ts'
import { excludedOption, outagesOrFailed } from '../downtime.ts'
import { budgetOf, type TimeBudget, timeBudget } from '../math/error-budget.ts'
import { calculation, outOfRange, refusal } from '../replies/calculation.ts'
import { windowClause } from '../replies/window.ts'
import { targetOrAttained } from '../typed/offers.ts'
import {
  type BudgetExtras,
  countsOf,
  failedRequestsText,
  leftInRequests,
  slice,
  windowOfTraffic,
} from './left-in-requests.ts'
import { leftInTime } from './left-in-time.ts'
import {
  alertsToSet,
  answerInTime,
  type BudgetRequest,
  type Left,
  leftAnswers,
  otherWindows,
  percentInBrackets,
  policyAdvice,
  sloOf,
  targetOption,
} from './options.ts'
import { prior } from './spent.ts'

const EXAMPLE = '/budget 99.9 30d 47m'

export const left = calculation({
  about: "What's left of an error budget after outages or failed requests",
  assistant: { kind: 'read', usage: '99.9 30d 47m' },
  explains: 'error-budget',
  example: EXAMPLE,
  options: {
    target: targetOption,
    window: otherwise(window, '30d', 'Rolling (30d, 4w) or calendar (this month, Q3)'),
    outages: optional(
      outagesOrFailed,
      'Downtime (47m, 12m;20m, 30% 14:02-14:49) or requests (8300 of 12M, 9990 of 10k good)',
    ),
    used: optional(prior, 'Budget used earlier: 60% used, 40% left, 10m left'),
    attained: optional(attained, 'Or the percentage you reached in the window: 99.85%'),
    excluded: excludedOption,
    traffic: optional(traffic, 'How many requests come in: 2M a day'),
    slice: optional(slice, 'Length of a slice, if whole slices are good or bad: 5m'),
    each: optional(
      byName(duration({ name: 'length of each outage', sample: '5m' })),
      'To see how many outages of this length still fit: each=5m',
    ),
    show: optional(
      byName(choice('view', { recovery: 'When the budget comes back' }, EXAMPLE)),
      'To see when the budget comes back: show=recovery',
    ),
  },
  readingsOf: targetOrAttained,
  answers: leftAnswers,
  run({ target, window: namedWindow, outages, used, attained, ...extras }, context, raw) {
    const { traffic, slice, each, show } = extras
    const trafficWindow = raw.window === undefined && traffic && windowOfTraffic(traffic)
    const request = { target, window: trafficWindow || namedWindow, context, raw }
    if (each?.n === 0n) throw outOfRange('Each outage has to be longer than zero.')
    const countsTime = !attained && (outages ? outages.basis === 'time' : !traffic && !slice)
    if ((each || show) && !countsTime) throw refusal('mixed', 'For that I need your outages as lengths of time.')
    if (attained && (outages || used)) {
      const message = `${raw.attained} already includes every outage. Give me either that or the outages.`
      throw new Refusal('mixed', message, '/budget 99.9 30d reached 99.85%')
    }
    if (attained) return leftAtPercentage(request, attained, extras)
    const counts = countsOf(outages, request.window, extras)
    if (counts) return leftInRequests(request, counts, used)
    return leftInTime(request, outages?.basis === 'time' ? outages.list : [], used, extras)
  },
})

/** The budget that's left if only the percentage is known: "we reached 99.85%, and the SLO is 99.9%". */
function leftAtPercentage(request: BudgetRequest, attained: Ratio, { excluded, traffic }: BudgetExtras): Left {
  const { target, window, raw } = request
  const outages = [{ seconds: budgetOf(attained, window.seconds), impact: ONE }]
  const balance = timeBudget({ target: target.ratio, window: window.seconds, outages })
  const { budget, spent, spentRatio, met } = balance
  const percent = achievedText(attained, target.ratio)
  const rounded = aboutBalance(spent, budget)
  return {
    blocks: [
      text(
        bold(verdictOf(balance)),
        `: you reached ${percent} (SLO ${sloOf(request)}).\n`,
        `In downtime that's ${rounded.gap} ${met ? 'to spare' : 'too much'}: ${rounded.spent} down, ${rounded.allowed} allowed.`,
        traffic && failedRequestsText(traffic, window, spent),
        excluded && ` I didn't take the planned work out of ${percent}.`,
      ),
      text(policyAdvice(budget, met)),
    ],
    formula: [
      `budget = (1 − ${targetText(target.ratio)}) × ${spanText(window.seconds)} = ${durationText(budget)}`,
      `used = (1 − ${percent}) × ${spanText(window.seconds)} = ${durationText(spent)}${percentInBrackets(spentRatio)}`,
    ],
    assumes: [windowClause(window, raw), `${percent} is for the whole window, not for the part that has passed`],
    sources: ['workbook-slo', 'workbook-policy'],
    buttons: [...otherWindows(request, 'left'), alertsToSet(request)],
    answer: answerInTime(request, balance),
  }
}

function verdictOf({ spentRatio: used, met }: TimeBudget): string {
  if (!used) return met ? 'SLO met, with no budget to spend' : 'SLO missed'
  if (!met) return `Over budget, with ${aboutShare(used)} used`
  return equal(used, ONE)
    ? 'SLO only just met, with no budget left'
    : `You have ${aboutShare(complement(used))} of the budget left`
}
