// Measures that need an outage's impacts: its burn rate, whether an alert would have paged, what each phase cost, and an SLA's credit.

import { budgetCall, calcCall } from '../../../core/call.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { bold, type Reply, text } from '../../../core/reply.ts'
import { numberText, shareText } from '../../../lib/format/numbers.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import {
  compare,
  div,
  floor,
  most,
  mul,
  ONE,
  ratio,
  sign,
  sub,
  toFixed,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { DAY_MS, lengthAsTyped as typedLength } from '../../../values/time.ts'
import { lengthText, phaseText } from '../../record/describe.ts'
import { impactRatio, type Spell, sizeOf } from '../../record/size.ts'
import type { Budget } from '../../slos/budget.ts'
import { isSettled, objectiveText } from '../../slos/budget-text.ts'
import { isCurrent } from '../../slos/figures.ts'
import { spentBy } from '../../slos/ledger.ts'
import { targetAsRatio, windowDays } from '../../slos/objective.ts'
import { failingSpells, firstPage } from '../budget.ts'
import type { Cost } from '../cost.ts'
import { partText } from '../cost-text.ts'
import { measured } from './answer.ts'
import { haveExactSizes, runningOutText, type Spending } from './spending.ts'
import { loadCostsOf, type Subject, withTerms } from './subject.ts'

export const sizeUnknown = (): Refusal =>
  new Refusal(
    'missing',
    "I can't tell without the outage's exact length and impact. Tell me those first.",
    '/slo edit 14:02-14:49 30%',
  )

function exactSpells(incident: Incident, budget: Budget): Spell[] {
  if (!haveExactSizes([incident], budget.now)) throw sizeUnknown()
  return failingSpells(incident, budget)
}

const ownBudget = ({ costs }: Spending): Budget => (costs[0] as Cost).budget

export function burnReply(spending: Spending): Reply {
  const budget = ownBudget(spending)
  const allowed = sub(ONE, targetAsRatio(budget.target))
  if (sign(allowed) === 0) return measured({ what: 'burn' }, 'A target of 100% has no budget to burn.')
  const spells = spending.incidents.flatMap((each) => exactSpells(each, budget))
  const shares = [...new Set(spells.map(({ share }) => share))].map((share) => impactRatio(share))
  const rates = shares.map((share) => div(share, allowed))
  const runsOut = runningOutText(spending)
  return measured(
    { what: 'burn', burnRate: Math.max(...rates.map(toNumber)) },
    bold(`The burn rate was ${rates.map((rate) => numberText(rate)).join(', then ')}`),
    `, because ${listText(shares.map(shareText))} failed and ${budget.target}% allows ${shareText(allowed)}.`,
    runsOut && ` ${runsOut}`,
  )
}

export async function pagedReply(spending: Spending): Promise<Reply> {
  const budget = ownBudget(spending)
  const { target, slo } = budget
  const spells = spending.incidents.flatMap((each) => exactSpells(each, budget))
  const [first] = spells as [Spell]
  const days = windowDays(slo.window)
  if (spells.length === 1) {
    const errors = `${exact(toNumber(impactRatio(first.share)) * 100)}%`
    const lasts = typedLength(Math.round((first.to - first.from) / 1000))
    return delegateTo(budgetCall('paged', { target, window: `${days}d`, errors, lasts }), spending.turn.context)
  }
  // The calculator only takes one error rate.
  const after = firstPage(spells, budget)
  return measured(
    { what: 'paged', ...(after !== null && { seconds: after / 1000 }) },
    bold(after === null ? "It wouldn't have paged" : `It would have paged after ${lengthText(after)}`),
    `, by the SRE Workbook's burn rate alerts over all its phases (${objectiveText(budget)}).`,
  )
}

/** What each phase would cost by itself, the costliest first. */
export function compareReply(spending: Spending): Reply {
  const { incidents, costs, turn } = spending
  if (!haveExactSizes(incidents, turn.now)) throw sizeUnknown()
  if (ownBudget(spending).traffic && incidents.some(({ failed, phases }) => failed !== null && phases.length > 1))
    return measured(
      { what: 'compare' },
      "I can't tell, because its failed events were counted for all phases together.",
    )
  const parts = incidents.flatMap(({ phases, failed, number, counts, isLogged }) =>
    phases.flatMap((phase) => {
      const account = { spells: sizeOf({ phases: [phase], isLogged }, turn.now), failed }
      const name = `#${number}, ${phaseText(phase, turn.clock)}`
      return costs.map(({ budget }) => ({ name, budget, spent: counts === 'yes' ? spentBy([account], budget) : ZERO }))
    }),
  )
  const rows = parts
    .sort((a, b) => compare(b.spent, a.spent))
    .map(({ name, budget, spent }) => `${name}, took ${partText(budget, spent, incidents)}.`)
  return measured({ what: 'compare' }, rows.join('\n'))
}

const availabilityOf = ({ spent, whole }: Budget) => most(ZERO, sub(ONE, div(spent.seen, whole)))

function creditFor(budget: Budget, tiers: string | undefined, { turn }: Subject): Promise<Reply> {
  const { period, spent, traffic, whole } = budget
  // It's rounded down, so that a missed tier never becomes a met one.
  const percent = ratio(floor(mul(availabilityOf(budget), ratio(10n ** 10n))), 10n ** 8n)
  const raw = {
    tiers,
    month: `${Math.round((period.to - period.from) / DAY_MS)}d`,
    counted: period.schedule && `${exact(toNumber(whole) / 3600)}h`,
    availability: traffic && `${toFixed(percent, 8)}%`,
    downtime: traffic ? undefined : typedLength(toNumber(spent.seen)),
  }
  return delegateTo(calcCall('sla-credit', raw), turn.context)
}

/** A credit is for all the downtime of a month. Each month of the incident gets a line, and the worst comes first. */
export async function creditReply(tiers: string | undefined, subject: Subject): Promise<Reply> {
  const months = (await loadCostsOf(withTerms(subject, { window: 'month' })))
    .map(({ budget }) => budget)
    .sort((a, b) => compare(availabilityOf(a), availabilityOf(b)))
  if (!months.every(isSettled)) throw sizeUnknown()
  const replies = await Promise.all(months.map((month) => creditFor(month, tiers, subject)))
  const lines = months.flatMap((month, at) => {
    const [lead] = replies[at]?.blocks ?? []
    const label = `${at > 0 ? '\n' : ''}${capitalized(month.period.text)}${isCurrent(month) ? ' so far' : ''}: `
    return [label, ...(lead?.kind === 'text' ? lead.text : [])]
  })
  const [worst] = replies as [Reply]
  return { ...worst, blocks: [text(...lines), ...worst.blocks.slice(1)] }
}
