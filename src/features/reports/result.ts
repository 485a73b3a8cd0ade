// Says whether an SLO met its target in a period, and which decisions and late changes that rests on. No deploy's verdict goes by it.

import { compact } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { capitalized, withStop } from '../../lib/format/text.ts'
import { compare, mul, type Ratio, ratio, sign, ZERO } from '../../lib/math/rational.ts'
import type { AuditEntry, Edit, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { dayText, HOUR_MS } from '../../values/time.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { figuresText } from '../record/describe.ts'
import { inOrder, type Reader, seesIncident, withReadableAuthor } from '../record/reader.ts'
import { hasSize, isRunning } from '../record/size.ts'
import { accountOf, type Budget, computeBudget, isMet, isUntracked, leftAfter } from '../slos/budget.ts'
import { goesByShare } from '../slos/budget-text.ts'
import { asCounted, type Lowered } from '../slos/exclusions.ts'
import { spentBy } from '../slos/ledger.ts'
import { objectiveAt, targetAsRatio } from '../slos/objective.ts'
import { isReplanning } from '../slos/standing.ts'
import { auditEntryText } from './audit-text.ts'

/** The worst comes first. */
export const LABELS = {
  missed: 'Missed',
  'off-track': 'Off track',
  open: "Can't tell",
  met: 'Met',
  unmeasured: 'No data',
  untracked: 'No record',
} as const
export type Result = keyof typeof LABELS

export const rankOf = (result: Result): number => Object.keys(LABELS).indexOf(result)

export const mayBeMissed = (result: Result): boolean => rankOf(result) < rankOf('met')

const isOver = (budget: Pick<Budget, 'allowed'>, spent: Ratio): boolean => sign(leftAfter(budget, spent)) < 0

/** More traffic than so far may make a budget of requests this much larger. */
const MOST_GROWTH = ratio(5, 4)

/** Whether a running period is only overspent by what Prometheus has measured so far. The rest of it may make up for that. */
function isOffTrack(budget: Budget): boolean {
  if (!budget.measured || budget.period.to <= budget.now) return false
  const soFar = computeBudget({ ...budget, withTimeToCome: false })
  const whole = computeBudget({ ...budget, withTimeToCome: true })
  const most = goesByShare(whole) ? mul(whole.allowed, MOST_GROWTH) : whole.allowed
  return isMet(soFar) === false && compare(whole.spent.seen, most) <= 0
}

export function resultOf(budget: Budget): Result {
  if (budget.problem) return 'unmeasured'
  if (isUntracked(budget)) return 'untracked'
  if (isOffTrack(budget)) return 'off-track'
  const met = isMet(budget)
  if (met === false) return 'missed'
  // A lapsed finding no longer holds deploys, but it may have been this SLO's.
  return met && !budget.lapsed.some(({ counts }) => counts === 'yes') ? 'met' : 'open'
}

export interface Decisions {
  readonly lines: readonly string[]
  /** Whether the target would have been missed without them. */
  readonly effect: 'changed' | 'may-have-changed' | undefined
  /** Those that the result may rest on, such as "@Mia's change to #3". */
  readonly grounds: readonly string[]
}

function costOf(incident: Incident | null | undefined, budget: Budget): Ratio {
  if (!incident || incident.isRemoved || incident.counts !== 'yes' || incident.slo !== budget.slo.id) return ZERO
  return spentBy([accountOf(incident, budget.now)], { ...budget, measured: undefined })
}

/** Whether a change to an incident is no late decision: it came from an alert, within the first hour, or to end a running outage. */
function isRoutineChange(entry: AuditEntry, before: Incident, after: Incident | null): boolean {
  const isEnding = isRunning(before, entry.at) && after?.counts === 'yes' && !after.isRemoved
  const isPrompt = entry.at - before.toldAt <= HOUR_MS && !isReplanning(entry as Edit)
  return entry.purpose === 'alert' || isPrompt || isEnding
}

/** The first late change of each incident that lowered its cost, if that's still lower. Exclusions in force are listed apart. */
function lateReductions(entries: readonly AuditEntry[], budget: Budget, reader: Reader) {
  const current = new Map(budget.incidents.map((incident) => [incident.id, incident]))
  const firstChanges = new Map<string, { entry: AuditEntry; before: Incident }>()
  for (const entry of entries) {
    const { kind, before, after } = entry as Edit
    if (kind !== 'incident' || !before || firstChanges.has(before.id) || !seesIncident(before, reader)) continue
    const isListedApart = entry.act === 'exclude' && current.get(before.id)?.counts === 'excluded'
    if (isRoutineChange(entry, before, after) || isListedApart || !hasSize(before)) continue
    // A running outage had only lasted until the change.
    const costBefore = costOf(before, { ...budget, now: entry.at })
    const isLower = (version: Incident | null | undefined): boolean =>
      compare(costOf(version, budget), costBefore) < 0
    if (isLower(after) && isLower(current.get(before.id))) firstChanges.set(before.id, { entry, before })
  }
  return [...firstChanges.values()]
}

/** The exclusions that have ended since, each with the entry that ended it. Deploys may have got a yes meanwhile. */
function endedExclusions(
  entries: readonly AuditEntry[],
  { slo, period, incidents }: Budget,
  reader: Reader,
): AuditEntry[][] {
  const ofPeriod = new Set<string | null>(incidents.map(({ id }) => id))
  const inForce = new Map<string, AuditEntry>()
  const ended: AuditEntry[][] = []
  for (const entry of entries) {
    const { kind, before, after } = entry as Edit
    if (kind !== 'incident' || entry.slo !== slo.id || !before || !after || !seesIncident(after, reader)) continue
    const bearsOnPeriod = entry.at < period.to || ofPeriod.has(after.id)
    if (before.counts === 'yes' && after.counts !== 'yes' && bearsOnPeriod) inForce.set(after.id, entry)
    const exclusion = after.counts === 'yes' ? inForce.get(after.id) : undefined
    if (!exclusion) continue
    ended.push([exclusion, entry])
    inForce.delete(after.id)
  }
  return ended
}

function hasChanged(entry: AuditEntry, field: 'target' | 'traffic' | 'schedule'): boolean {
  const { kind, before, after } = entry as Edit
  return kind === 'slo' && !!before && !!after && (before[field] ?? null) !== (after[field] ?? null)
}

const changesTarget = (entry: AuditEntry): boolean => hasChanged(entry, 'target')
const changesCounting = (entry: AuditEntry): boolean => hasChanged(entry, 'traffic') || hasChanged(entry, 'schedule')

/** The changes of hours or traffic that came over an hour after an outage was reported, and so may have made it cheaper. */
function lateRecounts(entries: readonly AuditEntry[], { incidents }: Budget): AuditEntry[] {
  const firstReportedAt = Math.min(...incidents.map(({ toldAt }) => toldAt))
  return entries.filter((entry) => changesCounting(entry) && entry.at - firstReportedAt > HOUR_MS)
}

/** The SLO with the hours and the traffic that it had before such a change. */
function countingBefore(entry: AuditEntry, slo: SloRow): SloRow {
  const { traffic = null, schedule = null } = (entry as Edit<'slo'>).before ?? slo
  return { ...slo, traffic, schedule, history: '[]' }
}

/** Whether a budget would have been missed with its first `target`, its `earlier` incidents, and its counting before `recounts`. */
function effectOf(
  budget: Budget,
  target: string,
  earlier: readonly Incident[],
  recounts: readonly AuditEntry[],
): Decisions['effect'] {
  const result = resultOf(budget)
  // Only a result that is or may be met can be owed to a decision.
  if (['missed', 'off-track', 'unmeasured', 'untracked'].includes(result)) return undefined
  const restored = new Map(budget.incidents.map((each) => [each.id, each]))
  for (const each of budget.incidents) if (each.counts === 'excluded') restored.set(each.id, asCounted(each))
  // The earlier version of an incident that was still running would count up to now, so today's version stays.
  for (const before of earlier) if (!isRunning(before, budget.now)) restored.set(before.id, before)
  const isUnchanged =
    earlier.length === 0 && target === budget.target && budget.incidents.every(({ counts }) => counts !== 'excluded')
  if (isUnchanged && recounts.length === 0) return undefined
  const incidents = inOrder([...restored.values()])
  const effects = [budget.slo, ...recounts.map((entry) => countingBefore(entry, budget.slo))].map((slo) => {
    const { spent, whole } = computeBudget({ ...budget, slo, incidents })
    const without = { allowed: budgetOf(targetAsRatio(target), whole) }
    if (isOver(without, spent.seen)) return 'changed'
    return !spent.withUnconfirmed || isOver(without, spent.withUnconfirmed) ? 'may-have-changed' : undefined
  })
  if (effects.includes('changed')) return 'changed'
  return mayBeMissed(result) ? undefined : effects.find(Boolean)
}

/** Whether a budget would have been missed without its exclusions, and without what was marked as planned afterwards. */
export function exclusionsEffect({ budget, replanned = [] }: Lowered): Decisions['effect'] {
  return effectOf(budget, budget.target, replanned.map(asCounted), [])
}

/** Such as "Yesterday: @Mia excluded #3 on checkout. Reason: a load test." */
function decisionText(entry: AuditEntry, reader: Reader): string {
  const who = entry.person ? mention(entry.person) : 'Somebody'
  const why = entry.reason ? ` Reason: ${withStop(entry.reason)}` : ''
  return `${capitalized(dayText(entry.at, reader.clock))}: ${who} ${auditEntryText(entry, reader)}.${why}`
}

/** Such as "@Mia's exclusion of #3". */
const groundOf = (what: string, entry: AuditEntry | undefined): string =>
  `${entry?.person ? `${mention(entry.person)}'s` : 'the'} ${what}`

/** The decisions that bear on a budget, from the log of its SLO's channel since the period began. */
export function decisionsOn(budget: Budget, logged: readonly AuditEntry[], reader: Reader): Decisions {
  const { slo, period, incidents, target } = budget
  const entries = logged.map((entry) => withReadableAuthor(entry, reader))
  const lineOf = (entry: AuditEntry): string => decisionText(entry, reader)
  const exclusionOf = ({ id }: Incident): AuditEntry | undefined =>
    entries.findLast(({ incident, act }) => incident === id && act === 'exclude')
  function uncountedLine(incident: Incident): string {
    const entry = exclusionOf(incident)
    if (entry && incident.counts === 'excluded') return lineOf(entry)
    return `#${incident.number} on ${slo.name} isn't counted (${figuresText(incident, reader.clock)}).`
  }
  const late = lateReductions(entries, budget, reader)
  const lateIds = new Set(late.map(({ before }) => before.id))
  // One that stopped counting by a late change gets its line from `late`, unless it's excluded.
  const uncounted = incidents.filter(
    ({ id, counts }) => counts === 'excluded' || (counts !== 'yes' && !lateIds.has(id)),
  )
  const ofPeriod = entries.filter((entry) => entry.slo === slo.id && entry.at < period.to)
  const recounts = lateRecounts(ofPeriod, budget)
  const firstTarget = objectiveAt(slo, period.from).target
  const lines = compact([
    ...uncounted.map(uncountedLine),
    ...endedExclusions(entries, budget, reader).map((both) => both.map(lineOf).join(' ')),
    ...late.map(({ entry }) => `${lineOf(entry)} That gave budget back.`),
    ...ofPeriod
      .filter((entry) => entry.act === 'override' || changesTarget(entry) || changesCounting(entry))
      .map(lineOf),
    firstTarget !== target &&
      `${slo.name} began the period with a target of ${firstTarget}%, and is judged by ${target}%.`,
  ])
  const excluded = incidents.filter(({ counts }) => counts === 'excluded')
  const grounds = compact([
    ...excluded.map((each) => groundOf(`exclusion of #${each.number}`, exclusionOf(each))),
    ...late.map(({ entry, before }) => groundOf(`change to #${before.number}`, entry)),
    firstTarget !== target && groundOf('change of its target', ofPeriod.findLast(changesTarget)),
    ...recounts.map((entry) =>
      groundOf(`change of its ${hasChanged(entry, 'traffic') ? 'traffic' : 'hours'}`, entry),
    ),
  ])
  const beforeExclusions = excluded.flatMap(
    (each) => (exclusionOf(each) as Edit<'incident'> | undefined)?.before ?? [],
  )
  const earlier = [...beforeExclusions.filter(({ counts }) => counts === 'yes'), ...late.map(({ before }) => before)]
  return { lines, effect: effectOf(budget, firstTarget, earlier, recounts), grounds: [...new Set(grounds)] }
}
