// Decides whether an SLO allows a deploy. Chat and the gate both go by `decide`, whose rules are in docs/reference/counting.md. It's all pure.

import { compare, mul, type Ratio, ratio, sign, sub } from '../../lib/math/rational.ts'
import type { Freeze, Hold, Incident, Override } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { isRunning, mayOverlap } from '../record/size.ts'
import type { Budget } from './budget.ts'
import { isUnbounded, leftAfter, loggedIn, newsAsOutages, spentByOutages, staysInMaintenance } from './budget.ts'
import { asMeasured, spentByTime } from './ledger.ts'
import { spellsWithUnconfirmed } from './measured/spent.ts'
import { type Trouble, troubleOf } from './measured/trouble.ts'
import { hasNewTrouble } from './override-cover.ts'
import type { Policies, Policy } from './policies.ts'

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
type Ground =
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

/** Whether spending this much leaves the minimum, in percent of the budget, or without one anything at all. An unknown amount never does. */
export function leavesEnough(budget: Budget, spent: Ratio | undefined, minimum: number | null): boolean {
  if (spent === undefined) return false
  const left = leftAfter(budget, spent)
  if (minimum === null) return sign(left) > 0
  return compare(left, mul(budget.allowed, ratio(minimum, 100))) >= 0
}

/** Whether an outage that counts is going on. That holds deploys outside the service hours too, but not while it has stayed in one maintenance window. */
function isFailingNow(incident: Incident, budget: Budget): boolean {
  const { now } = budget
  if (incident.counts !== 'yes' || !isRunning(incident, now)) return false
  return !staysInMaintenance(incident, budget.period, now)
}

/** The seconds that an unconfirmed outage, or a report that an incident was worse, would spend beyond the logged incidents. */
function addedBy(outage: Incident, budget: Budget): Ratio {
  const { incidents, measured, period } = budget
  if (measured) {
    const incident = incidents.find(({ id }) => id === outage.id) ?? outage
    const version = outage === incident ? asMeasured(incident, budget) : outage
    return spentByTime(spellsWithUnconfirmed(version, incident, { ...budget, measured }), period)
  }
  const near = loggedIn(budget).filter((each) => each.id === outage.id || mayOverlap(each, outage))
  const others = near.filter(({ id }) => id !== outage.id)
  return sub(spentByOutages([...others, outage], budget), spentByOutages(near, budget))
}

/** The unconfirmed outage that a verdict depends on: a running one, one without a length, or else the costliest. Undefined if enough is left with all of them. */
function findDecidingOutage(budget: Budget, minimum: number | null): Incident | undefined {
  const { unconfirmed, spent, now } = budget
  const news = newsAsOutages(budget)
  const running =
    news.findLast((each) => isFailingNow(each, budget)) ??
    unconfirmed.findLast((each) => isFailingNow(asMeasured(each, budget), budget))
  if (running || leavesEnough(budget, spent.withUnconfirmed, minimum)) return running
  const doubted = [...budget.unseen, ...unconfirmed, ...news]
  if (!spent.withUnconfirmed) return doubted.findLast((each) => isUnbounded(each, budget, now))
  const weighed = doubted.map((outage) => ({ outage, cost: addedBy(outage, budget) }))
  return weighed.sort((a, b) => compare(a.cost, b.cost)).at(-1)?.outage
}

/** The reason for a verdict before freezes and overrides: the first problem that applies, or else that enough is left. */
function groundByRecord(standing: Standing): Ground {
  const { budget, holds, unended } = standing
  const [hold] = holds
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
  const outage = findDecidingOutage(budget, minimum)
  if (outage) return { kind: 'unsure', outage }
  return onlyInWords(standing).length > 0 ? { kind: 'words' } : { kind: 'enough' }
}

/** The reason for a verdict while an override is in force: that override, unless a doubt has come up since it was made. */
function groundUnderOverride(override: Override, { holds, unended }: Standing): Ground {
  const hold = holds.find(({ since }) => since > override.since)
  if (hold) return { kind: 'held', hold }
  if (unended && unended.since > override.since) return { kind: 'unended', incident: unended.incident }
  return { kind: 'override', override }
}

/** The reason for a verdict. A freeze comes first, and an override only counts if nothing new has failed and the gate wouldn't be open anyway. */
function groundWithDecisions(standing: Standing): Ground {
  const { budget, override, freezes = [] } = standing
  const covering = override && !hasNewTrouble(budget, override) ? override : undefined
  const freeze = holdingFreeze(freezes, covering, budget.now)
  if (freeze) return { kind: 'frozen', freeze }
  const ground = groundByRecord(standing)
  const isOpenAnyway = ground.kind === 'enough' && !holdingFreeze(freezes, undefined, budget.now)
  return covering && !isOpenAnyway ? groundUnderOverride(covering, standing) : ground
}

export function decide(standing: Standing): Verdict {
  const ground = groundWithDecisions(standing)
  return { ...standing, ground, answer: ANSWERS[ground.kind] }
}

/** The policy with the higher minimum, or else the team's. */
export const stricter = ({ policy, workspacePolicy }: Policies): Policy =>
  workspacePolicy && (workspacePolicy.minimum ?? -1) > (policy.minimum ?? -1) ? workspacePolicy : policy

/** The policies that only people can apply, because they have words and no minimum. */
export const onlyInWords = ({ policy, workspacePolicy }: Policies): Policy[] =>
  (workspacePolicy ? [policy, workspacePolicy] : [policy]).filter(
    ({ text, minimum }) => text !== null && minimum === null,
  )

export const endOfFreeze = ({ until }: Freeze): Ms => until ?? Number.MAX_SAFE_INTEGER

export const isInForce = (freeze: Freeze, now: Ms): boolean => freeze.since <= now && now < endOfFreeze(freeze)

/** The freeze that lasts longest among those that are in force, and that the override doesn't pass. */
const holdingFreeze = (freezes: readonly Freeze[], override: Override | undefined, now: Ms): Freeze | undefined =>
  freezes
    .filter((each) => isInForce(each, now) && (override?.passes?.[each.id] ?? 0) <= now)
    .sort((a, b) => endOfFreeze(a) - endOfFreeze(b))
    .at(-1)

export interface Unended {
  readonly incident: Incident
  /** When its day was up. */
  readonly since: Ms
}
