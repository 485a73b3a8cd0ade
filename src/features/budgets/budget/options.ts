// What the subcommands of /budget share: their target, buttons for one another, Google's example policy, and JSON fields.

import { z } from 'zod'
import { budgetCall, type Call, defined, type Raw, type SubcommandName } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed } from '../../../core/option.ts'
import type { Button } from '../../../core/reply.ts'
import { shareText } from '../../../lib/format/numbers.ts'
import { compare, mul, type Ratio, ratio, ZERO } from '../../../lib/math/rational.ts'
import type { Refusal } from '../../../lib/refusal.ts'
import { type Target, target } from '../../../values/target.ts'
import type { Window } from '../../../values/window.ts'
import type { TimeBudget } from '../math/error-budget.ts'
import { type Exact, type ResultOf, refusal } from '../replies/calculation.ts'
import { sloText, windowButtons } from '../replies/window.ts'

export const targetOption = needed(target, 'The SLO: 99.9', "What's your SLO?")

/** A call of /budget, with its target and its window read. */
export interface BudgetRequest {
  readonly target: Target
  readonly window: Window
  readonly context: Context
  readonly raw: Raw
}

export const sloSchema = z.strictObject({ target: z.number(), targetText: z.string(), windowSeconds: z.number() })

export const sloAnswer = ({ target, window }: BudgetRequest): Exact<z.infer<typeof sloSchema>> => ({
  target: target.ratio,
  targetText: target.text,
  windowSeconds: window.seconds,
})

/** A button for a subcommand of /budget, with the same target over the same window. */
export const sameBudget = ({ context, raw }: BudgetRequest, label: string, call: Call): Button | undefined =>
  context.button(label, { ...call, raw: defined({ target: raw.target, window: raw.window, ...call.raw }) })

export const alertsToSet = (request: BudgetRequest): Button | undefined =>
  sameBudget(request, 'Alerts to set', budgetCall('alerts'))

/** Buttons that repeat a call of /budget over 28 days, 30 days or this month. */
export const otherWindows = (
  { context, raw, window }: Omit<BudgetRequest, 'target'>,
  form: SubcommandName<'budget'>,
): (Button | undefined)[] => windowButtons(context, budgetCall(form, raw), window)

export const noBudget = (): Refusal => refusal('no-budget', 'An SLO of 100% has no error budget. Try one below 100%.')

/** The SLO of a request in words: "99.9% over 30 days". */
export const sloOf = ({ target, window, raw }: BudgetRequest): string => sloText(target.ratio, window, raw)

/** The Workbook's example policy: one incident that takes more than this calls for a postmortem. */
const POSTMORTEM = ratio(1, 5)

/** " (42%)", or nothing where there's no budget to take a percentage of. */
export const percentInBrackets = (part: Ratio | null): string => (part === null ? '' : ` (${shareText(part)})`)

/** Says what the SRE Workbook's example policy would do next. `largestIncident` is in the unit of `budget`. */
export function policyAdvice(budget: Ratio, met: boolean, largestIncident = ZERO): string {
  if (budget.n === 0n) return '100% is rarely the right SLO, because it leaves no room for changes.'
  const releases = met
    ? 'you can keep releasing'
    : "to freeze releases, except urgent and security fixes, until you're back within the SLO"
  const advice = `Google's example policy says ${releases}.`
  if (compare(largestIncident, mul(budget, POSTMORTEM)) <= 0) return advice
  return `${advice} It asks for a postmortem, because one incident used over 20% of the budget.`
}

const shared = {
  type: z.literal('error-budget'),
  ...sloSchema.shape,
  windowKind: z.enum(['rolling', 'calendar']),
  from: z.string().nullable(),
  to: z.string().nullable(),
  spentRatio: z.number().nullable(),
  remainingRatio: z.number().nullable(),
  met: z.boolean().nullable(),
  availability: z.number().nullable(),
  hypothetical: z.literal(true).optional(),
}

export const leftAnswers = [
  z.strictObject({
    ...shared,
    basis: z.literal('time'),
    budgetSeconds: z.number(),
    spentSeconds: z.number(),
    remainingSeconds: z.number(),
  }),
  z.strictObject({
    ...shared,
    basis: z.literal('events'),
    budgetEvents: z.number(),
    badEvents: z.number(),
    remainingEvents: z.number(),
    totalEvents: z.number(),
  }),
]

export type Left = ResultOf<(typeof leftAnswers)[number]>

const isoTime = (ms: number): string => Temporal.Instant.fromEpochMilliseconds(ms).toString()

/** The JSON fields that a budget in time and a budget in requests both have. */
export function commonAnswer(request: BudgetRequest, balance: Pick<TimeBudget, 'spentRatio' | 'remainingRatio'>) {
  const { window } = request
  return {
    type: 'error-budget',
    ...sloAnswer(request),
    windowKind: window.kind,
    from: window.kind === 'calendar' ? isoTime(window.from) : null,
    to: window.kind === 'calendar' ? isoTime(window.to) : null,
    spentRatio: balance.spentRatio,
    remainingRatio: balance.remainingRatio,
  } as const
}

export const answerInTime = (request: BudgetRequest, balance: TimeBudget): Left['answer'] => ({
  ...commonAnswer(request, balance),
  basis: 'time',
  budgetSeconds: balance.budget,
  spentSeconds: balance.spent,
  remainingSeconds: balance.remaining,
  availability: balance.availability,
  met: balance.met,
})
