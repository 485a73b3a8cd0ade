// Writes a budget as the JSON of an answer. Its plain fields are those of the logged incidents, and `unconfirmed` has what the other outages add.

import { z } from 'zod'
import { div, most, mul, ONE, type Ratio, ratio, sign, sub, toNumber, ZERO } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Period } from '../../values/periods/period.ts'
import { isoText } from '../../values/time-text.ts'
import { incidentFields, incidentJson } from '../record/describe.ts'
import { isRunning, sizeOf } from '../record/size.ts'
import {
  type Budget,
  incidentCosts,
  isMet,
  isUntracked,
  leftAfter,
  loggedIn,
  overWholePeriod,
  uptimeOf,
} from './budget.ts'
import { hasEstimatedEvents } from './budget-text.ts'
import { withData } from './load-budget.ts'
import { countsRequests } from './measured/measure.ts'
import { countedSeconds, targetAsRatio } from './objective.ts'

const orNull = z.number().nullable()

export const balanceFields = z.strictObject({
  budgetSeconds: orNull,
  spentSeconds: orNull,
  remainingSeconds: orNull,
  upperBound: z.literal(true).optional(),
  unconfirmed: z
    .strictObject({
      count: z.number(),
      remainingSeconds: z.number(),
      worstRemainingSeconds: orNull,
    })
    .optional(),
  basis: z.literal('events').optional(),
  budgetEvents: z.number().optional(),
  badEvents: z.number().optional(),
  remainingEvents: z.number().optional(),
  totalEvents: z.number().optional(),
  estimated: z.literal(true).optional(),
})
export type BalanceJson = z.infer<typeof balanceFields>

export const listedFields = incidentFields.extend({ spentSeconds: z.number(), leaves: z.string().optional() })

export const budgetAnswer = z.strictObject({
  type: z.literal('error-budget'),
  name: z.string(),
  service: z.string().optional(),
  target: z.number(),
  targetText: z.string(),
  windowSeconds: z.number(),
  countedSeconds: z.number().optional(),
  windowKind: z.enum(['rolling', 'calendar']),
  from: z.string().nullable(),
  to: z.string().nullable(),
  source: z.enum(['ledger', 'prometheus']),
  ...balanceFields.shape,
  basis: z.enum(['time', 'events']),
  coveredRatio: z.number().optional(),
  spentRatio: orNull,
  remainingRatio: orNull,
  availability: orNull,
  /** Like `availability`, but only over the time that has passed. */
  uptime: orNull,
  /** Null if it's uncertain. It's also null for a period from before the SLO, of which there's no record, and so are those two. */
  met: z.boolean().nullable(),
  hypothetical: z.literal(true).optional(),
  without: z.strictObject({ spentSeconds: z.number(), remainingSeconds: z.number() }).optional(),
  /** Only in the answer to "can we deploy?". */
  verdict: z.enum(['yes', 'no', 'depends']).optional(),
  /** The numbers of the excluded incidents, if the verdict would be worse with them. */
  excluded: z.array(z.number()).optional(),
  incidents: z.array(listedFields),
})
export type BudgetJson = z.infer<typeof budgetAnswer>

export const budgetsAnswer = z.strictObject({
  type: z.literal('slos'),
  verdict: budgetAnswer.shape.verdict,
  slos: z.array(
    z.strictObject({
      name: z.string(),
      service: z.string().optional(),
      target: z.number(),
      windowSeconds: z.number(),
      spentRatio: orNull,
      uptime: orNull,
      source: budgetAnswer.shape.source,
      coveredRatio: z.number().optional(),
      count: z.number(),
      verdict: budgetAnswer.shape.verdict,
      excluded: budgetAnswer.shape.excluded,
      ...balanceFields.shape,
    }),
  ),
})
type BudgetsJson = z.infer<typeof budgetsAnswer>

/** The JSON only lists this many of the latest incidents. Its totals cover all. */
export const MOST_LISTED = 200

/** The budget and its balance as counts of events. Empty unless the SLO counts events. */
function eventFields(budget: Budget, spent: Ratio): Partial<BalanceJson> {
  const { traffic, period, allowed } = budget
  if (!traffic) return {}
  const events = (seconds: Ratio): number => toNumber(mul(seconds, traffic))
  return {
    basis: 'events',
    budgetEvents: events(allowed),
    badEvents: events(spent),
    remainingEvents: events(leftAfter(budget, spent)),
    totalEvents: events(ratio(period.to - period.from, 1000)),
    ...(hasEstimatedEvents(budget) && { estimated: true }),
  }
}

export function balanceJson(budget: Budget, spent = budget.spent.logged): BalanceJson {
  if (budget.problem) return { budgetSeconds: null, spentSeconds: null, remainingSeconds: null }
  const { seen, withUnconfirmed } = budget.spent
  const left = (after: Ratio): number => toNumber(leftAfter(budget, after))
  const count = budget.unconfirmed.length + budget.badNews.length + budget.unseen.length
  return {
    budgetSeconds: toNumber(budget.allowed),
    spentSeconds: toNumber(spent),
    remainingSeconds: left(spent),
    ...eventFields(budget, spent),
    ...(count > 0 && {
      unconfirmed: {
        count,
        remainingSeconds: left(seen),
        worstRemainingSeconds: withUnconfirmed ? left(withUnconfirmed) : null,
      },
    }),
  }
}

/** The part of a budget that some seconds are, such as 0.5 for half. Null if there's no budget, or it has no figures. */
export const shareOfBudget = (
  { allowed, problem }: Pick<Budget, 'allowed' | 'problem'>,
  seconds: Ratio,
): number | null => (sign(allowed) === 0 || problem ? null : toNumber(div(seconds, allowed)))

function listedJson(budget: Budget, incidents: readonly Incident[]): z.infer<typeof listedFields>[] {
  const { slo, period, now } = budget
  const costOf = incidentCosts(incidents, overWholePeriod(budget), now)
  return incidents.slice(-MOST_LISTED).map((incident) => {
    const leaves = leavesAt(incident, period, now)
    const spentSeconds = toNumber(costOf(incident.id))
    return {
      ...incidentJson(incident, slo.name, now),
      spentSeconds,
      ...(leaves !== undefined && { leaves: isoText(leaves) }),
    }
  })
}

/** Whether the target is met, or null if that's uncertain or the period has no record. */
function metJson(budget: Budget): boolean | null {
  if (isUntracked(budget)) return null
  const met = isMet(budget) ?? null
  // An unconfirmed outage that is running only counts up to its last sign, so it may have spent the rest by now.
  return met && budget.unconfirmed.some((outage) => isRunning(outage, budget.now)) ? null : met
}

/** Where a budget's figures come from. */
export function sourceJson({ slo, measured }: Budget): Pick<BudgetJson, 'source' | 'coveredRatio'> {
  const source = slo.indicator ? 'prometheus' : 'ledger'
  return measured ? { source, coveredRatio: measured.coveredMs / measured.passedMs } : { source }
}

/** One budget's JSON. With `seen`, its plain fields count unconfirmed outages too, as the reply to a report needs. Throws a Refusal without figures. */
export function budgetJson(budget: Budget, taken: 'logged' | 'seen' = 'logged'): BudgetJson {
  const { slo, period, target, whole, traffic, measured } = withData(budget)
  const requests = measured && countsRequests(measured) ? measured : undefined
  const spent = budget.spent[taken]
  const left = leftAfter(budget, spent)
  const listed = budget.incidents.filter(({ isLogged }) => isLogged || taken === 'seen')
  const isCalendar = period.kind === 'calendar'
  return {
    type: 'error-budget',
    name: slo.name,
    ...(slo.service && { service: slo.service }),
    target: toNumber(targetAsRatio(target)),
    // Without a saved SLO it's the answer of /budget, which has the target as a ratio.
    targetText: slo.id === '' ? String(toNumber(targetAsRatio(target))) : target,
    windowSeconds: (period.to - period.from) / 1000,
    ...(period.schedule && { countedSeconds: toNumber(countedSeconds(period)) }),
    windowKind: period.kind,
    from: isCalendar ? isoText(period.from) : null,
    to: isCalendar ? isoText(period.to) : null,
    ...sourceJson(budget),
    ...balanceJson(budget, spent),
    ...(requests && { badEvents: requests.bad, totalEvents: requests.total }),
    basis: traffic || requests ? 'events' : 'time',
    spentRatio: shareOfBudget(budget, spent),
    remainingRatio: shareOfBudget(budget, left),
    availability: isUntracked(budget) ? null : toNumber(most(ZERO, sub(ONE, div(spent, whole)))),
    uptime: isUntracked(budget) ? null : toNumber(uptimeOf(budget, spent)),
    met: metJson(budget),
    incidents: listedJson(budget, listed),
  }
}

export const budgetRowJson = (budget: Budget): BudgetsJson['slos'][number] => ({
  name: budget.slo.name,
  ...(budget.slo.service && { service: budget.slo.service }),
  target: toNumber(targetAsRatio(budget.target)),
  windowSeconds: (budget.period.to - budget.period.from) / 1000,
  ...balanceJson(budget),
  spentRatio: shareOfBudget(budget, budget.spent.logged),
  uptime: isUntracked(budget) || budget.problem ? null : toNumber(uptimeOf(budget, budget.spent.logged)),
  ...sourceJson(budget),
  count: loggedIn(budget).length,
})

/** For `without`, if an answer's plain fields count unconfirmed outages. */
export const loggedJson = (budget: Budget): NonNullable<BudgetJson['without']> => ({
  spentSeconds: toNumber(budget.spent.logged),
  remainingSeconds: toNumber(leftAfter(budget, budget.spent.logged)),
})

/** When an incident is out of a rolling window. Undefined if it's running, or the window doesn't roll. */
export function leavesAt(incident: Incident, { from, to, kind }: Period, now: Ms): Ms | undefined {
  const last = sizeOf(incident, now).at(-1)
  if (!last || kind === 'calendar' || isRunning(incident, now)) return undefined
  return (last.isTimed ? last.to : last.from) + to - from
}
