// Decides whether an SLO allows a deploy. Chat and the gate both go by `decide`, whose rules are in docs/reference/counting.md.

import { listText } from '../../lib/format/text.ts'
import { compare, mul, type Ratio, ratio, sign, sub } from '../../lib/math/rational.ts'
import type { Freeze, Hold, Incident, Override } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { countsAtHome, countsOn } from '../record/counts-on.ts'
import type { Reader } from '../record/reader.ts'
import { isRunning, mayOverlap } from '../record/size.ts'
import {
  accountOf,
  type Budget,
  isUnbounded,
  leftAfter,
  newsAsOutages,
  staysInMaintenance,
  tryBudgets,
} from './budget.ts'
import { freezesOn, holdingFreeze } from './freeze/freezes.ts'
import { asMeasured, spentBy, spentByTime } from './ledger.ts'
import { spellsWithUnconfirmed } from './measured/spent.ts'
import { type Trouble, troubleOf } from './measured/trouble.ts'
import { hasNewTrouble } from './override-cover.ts'
import { loadOverrides } from './overrides-in-force.ts'
import { loadPolicies, onlyInWords, type Policies, stricter } from './policies.ts'
import { loadReplanned } from './replanned.ts'
import { loadUnended, type Unended } from './unended.ts'
import { loadHolds } from './unread-note.ts'
import { loadUnsettled } from './unsettled.ts'

/** All that a verdict depends on. */
export interface Standing extends Policies {
  readonly budget: Budget
  /** Those that haven't lapsed. */
  readonly holds: readonly Hold[]
  readonly override: Override | undefined
  /** Those in force and to come. */
  readonly freezes?: readonly Freeze[]
  readonly unended?: Unended | undefined
  /** The outages that were marked as planned afterwards. They decide nothing, but a verdict names them. */
  readonly replanned?: readonly Incident[]
}

/** What decides a verdict. The first that fits does, unless an override covers it. */
export type Ground =
  | { readonly kind: 'frozen'; readonly freeze: Freeze }
  /** A logged incident is running. */
  | { readonly kind: 'failing'; readonly incident: Incident }
  /** Prometheus shows a burn rate of 6 or more, or has gone silent. */
  | Trouble
  /** Prometheus gave no figures, which no override covers. */
  | { readonly kind: 'unmeasured' }
  /** The logged incidents, or what Prometheus has measured, leave too little. */
  | { readonly kind: 'spent' }
  | { readonly kind: 'held'; readonly hold: Hold }
  /** Planned work or an excluded outage has been left running for a day. */
  | { readonly kind: 'unended'; readonly incident: Incident }
  /** Counting the unconfirmed outages would close the gate, and this one most of all. */
  | { readonly kind: 'unsure'; readonly outage: Incident }
  | { readonly kind: 'override'; readonly override: Override }
  /** Enough is left for the budget, but only people can say what the words of a policy allow. */
  | { readonly kind: 'words' }
  | { readonly kind: 'enough' }

export interface Verdict extends Standing {
  readonly ground: Ground
  readonly answer: 'yes' | 'no' | 'depends'
}

const ANSWERS: Readonly<Record<Ground['kind'], Verdict['answer']>> = {
  frozen: 'no',
  failing: 'no',
  burning: 'no',
  spent: 'no',
  silent: 'depends',
  unmeasured: 'depends',
  held: 'depends',
  unended: 'depends',
  unsure: 'depends',
  words: 'depends',
  override: 'yes',
  enough: 'yes',
}

/** @param minimum in percent of the budget. Without one, anything above 0 is enough. */
export function leavesEnough(budget: Budget, spent: Ratio | undefined, minimum: number | null): boolean {
  if (spent === undefined) return false
  const left = leftAfter(budget, spent)
  return minimum === null ? sign(left) > 0 : sign(sub(left, mul(budget.allowed, ratio(minimum, 100)))) >= 0
}

/** An outage holds deploys outside the service hours too, but not while it has stayed in one maintenance window. */
function isFailingNow(incident: Incident, budget: Budget): boolean {
  const { now } = budget
  if (incident.counts !== 'yes' || !isRunning(incident, now)) return false
  return !staysInMaintenance(incident, budget.period, now)
}

/** What an outage or a piece of bad news would add to the logged incidents. */
function addedBy(outage: Incident, budget: Budget): Ratio {
  const { incidents, measured, period, now } = budget
  if (measured) {
    const incident = incidents.find(({ id }) => id === outage.id) ?? outage
    const version = outage === incident ? asMeasured(incident, budget) : outage
    return spentByTime(spellsWithUnconfirmed(version, incident, { ...budget, measured }), period)
  }
  const costOf = (some: readonly Incident[]): Ratio =>
    spentBy(
      some.map((each) => accountOf(each, now)),
      budget,
    )
  const near = incidents.filter(
    (each) => each.isLogged && each.counts === 'yes' && (each.id === outage.id || mayOverlap(each, outage)),
  )
  return sub(costOf([...near.filter(({ id }) => id !== outage.id), outage]), costOf(near))
}

/** The outage that a verdict depends on: a running one, one without a length, or else the costliest. Undefined if it's a yes with all. */
function findDeciding(budget: Budget, minimum: number | null): Incident | undefined {
  const { unconfirmed, spent, now } = budget
  const news = newsAsOutages(budget)
  const running =
    news.findLast((each) => isFailingNow(each, budget)) ??
    unconfirmed.findLast((each) => isFailingNow(asMeasured(each, budget), budget))
  if (running || leavesEnough(budget, spent.feared, minimum)) return running
  const doubted = [...budget.unseen, ...unconfirmed, ...news]
  if (!spent.feared) return doubted.findLast((each) => isUnbounded(each, budget, now))
  const weighed = doubted.map((outage) => ({ outage, cost: addedBy(outage, budget) }))
  return weighed.sort((a, b) => compare(a.cost, b.cost)).at(-1)?.outage
}

function groundOf(standing: Standing): Ground {
  const {
    budget,
    holds: [hold],
    unended,
  } = standing
  const { minimum } = stricter(standing)
  const trouble = troubleOf(budget)
  const incident = budget.incidents.find((each) => each.isLogged && isFailingNow(each, budget))
  if (incident) return { kind: 'failing', incident }
  if (budget.problem) return { kind: 'unmeasured' }
  if (trouble?.kind === 'burning') return trouble
  if (!leavesEnough(budget, budget.spent.logged, minimum)) return { kind: 'spent' }
  if (trouble) return trouble
  if (hold) return { kind: 'held', hold }
  if (unended) return { kind: 'unended', incident: unended.incident }
  const outage = findDeciding(budget, minimum)
  if (outage) return { kind: 'unsure', outage }
  return onlyInWords(standing).length > 0 ? { kind: 'words' } : { kind: 'enough' }
}

/** An override doesn't cover the doubts that have come up since. */
function groundUnder(override: Override, { holds, unended }: Standing): Ground {
  const hold = holds.find(({ since }) => since > override.since)
  if (hold) return { kind: 'held', hold }
  if (unended && unended.since > override.since) return { kind: 'unended', incident: unended.incident }
  return { kind: 'override', override }
}

function groundWithDecisions(standing: Standing): Ground {
  const { budget, override, freezes = [] } = standing
  const covering = override && !hasNewTrouble(budget, override) ? override : undefined
  const freeze = holdingFreeze(freezes, covering, budget.now)
  if (freeze) return { kind: 'frozen', freeze }
  const ground = groundOf(standing)
  const isOpenAnyway = ground.kind === 'enough' && !holdingFreeze(freezes, undefined, budget.now)
  return covering && !isOpenAnyway ? groundUnder(covering, standing) : ground
}

/** Pure. */
export function decide(standing: Standing): Verdict {
  const ground = groundWithDecisions(standing)
  return { ...standing, ground, answer: ANSWERS[ground.kind] }
}

/** Each SLO goes by the workspace's policy, and the policy and the decisions of its own channel, wherever somebody asks. It takes a fixed number of queries. */
export async function loadStandings(
  reader: Reader,
  slos: readonly SloRow[],
  allowsOverrides: boolean,
  known?: readonly Budget[],
): Promise<Standing[]> {
  const [budgets, holds, overrides, freezes, policiesOf] = await Promise.all([
    known ?? tryBudgets(reader, slos),
    loadHolds(reader),
    allowsOverrides ? loadOverrides(reader) : [],
    reader.queries.freezes(reader.workspace, reader.now),
    loadPolicies(slos, reader),
  ])
  const [replannedIn, unendedIn, unsettledOn] = await Promise.all([
    loadReplanned(budgets, reader),
    loadUnended(budgets, reader),
    loadUnsettled(holds, reader),
  ])
  const holdsOn = (slo: SloRow): Hold[] => [...holds.filter((hold) => countsOn(hold, slo, reader)), ...unsettledOn(slo)]
  return budgets.map((budget) => ({
    budget,
    holds: holdsOn(budget.slo),
    override: overrides.find(({ id }) => id === budget.slo.id),
    freezes: freezesOn([budget.slo], freezes),
    ...policiesOf(budget.slo),
    unended: unendedIn(budget),
    replanned: replannedIn(budget),
  }))
}

/** A verdict mustn't look as if it had closed the gate, if that doesn't know of an outage. Empty if it knows of all. */
export function onlyHereText(budgets: readonly Budget[], reader: Reader): string {
  const outages = budgets.flatMap(({ unconfirmed, slo }) =>
    unconfirmed.filter((each) => !countsAtHome(each, slo, reader)),
  )
  const names = listText([...new Set(outages.map(({ number }) => `#${number}`))])
  return names && `The team's gate leaves out ${names}, since a report from here only counts here until it's logged.`
}
