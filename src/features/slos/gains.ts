// Finds the changes that give budget back, which may need an approver.

import { FOLLOWS_CHANNEL, sharingOf } from '../../core/access/rules.ts'
import { listText } from '../../lib/format/text.ts'
import { compare } from '../../lib/math/rational.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { BadNews, Edit, Incident } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { countedBetween, countedSpans } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import { formerKeysOf } from '../../values/slo-names.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import { onlyEnlarges } from '../record/approvers.ts'
import { editsOf } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { endingAt, LEEWAY_MS } from '../record/phases.ts'
import { inOrder, type Reader, sloOf } from '../record/reader.ts'
import { actOf } from '../record/saving/writes.ts'
import { isOpen, startOf } from '../record/size.ts'
import { type Budget, computeBudget, isMet } from './budget.ts'
import { parseSchedule } from './hours/schedule.ts'
import type { Spent } from './ledger.ts'
import { tryBudgets } from './load-budget.ts'
import { BRIEF_WAIT_MS } from './measured/series.ts'
import { eventsPerSecond, periodAt } from './objective.ts'
import { loadPolicies, NO_POLICY, type Policies } from './policies.ts'
import { leavesEnough, stricter } from './verdict.ts'

interface Gain {
  readonly slo: SloRow
  /** The first way of counting by which too little becomes enough. */
  readonly enoughBy: keyof Spent | undefined
  /** The budget of a period that is no longer missed, today's before any other. */
  readonly met: Budget | undefined
}

type Side = 'before' | 'after'

/** An SLO in a period, or else in its window. */
interface Case {
  readonly slo: SloRow
  readonly period?: Period
}

/** A budget before and after a change. */
type Pair = Readonly<Record<Side, Budget>>
type Minimums = Readonly<Record<Side, number | null>>

/** A change that reaches into more periods of an SLO, such as the Undo of an import, counts unchecked. */
const MOST_PERIODS = 6

/** Whether an edit could give any budget back. It's a cheap check that spares most changes the comparison of budgets. */
export function mayLower(edit: Edit, now: Ms): boolean {
  const { kind, before, after } = edit
  if (kind === 'incident') return (before ?? after) !== null && before !== after && !onlyEnlarges(edit, now)
  if (kind === 'news') return before !== null && after === null
  if (kind === 'policy') return (after?.minimum ?? 0) < (before?.minimum ?? 0)
  // Any change to a saved SLO might give budget back, such as a lower target or a shorter window.
  return kind === 'slo' && before?.removed === 0 && after?.removed === 0
}

/** The period that a report judges a time in: its SLO's calendar window, or else its month. */
function reportPeriod(slo: SloRow, at: Ms): Period {
  const then = Temporal.Instant.fromEpochMilliseconds(at)
  const window = periodAt(slo, then)
  return window.kind === 'calendar' ? window : periodAt({ ...slo, window: 'month' }, then)
}

/** The periods in which these outages began, the latest first, and at most one more than can be checked. */
function periodsOf(outages: readonly Incident[], slo: SloRow): Period[] {
  const periods: Period[] = []
  for (const start of outages.map(startOf).sort((a, b) => b - a))
    if (periods.length <= MOST_PERIODS && start < (periods.at(-1)?.from ?? Infinity))
      periods.push(reportPeriod(slo, start))
  return periods
}

/** The incidents that these edits change, or whose reports of being worse they dismiss. */
async function loadLowered(edits: readonly Edit[], { queries, workspace }: Reader): Promise<Incident[]> {
  const id = editsOf('news', { edits }).flatMap(({ before }) => before?.incident ?? [])
  const disputed = id.length > 0 ? await queries.find('incident', { workspace, id }) : []
  return [...editsOf('incident', { edits }).flatMap(({ before, after }) => before ?? after ?? []), ...disputed]
}

/** The rows as they are before or after some edits. */
function rowsOnSide<R extends Incident | BadNews>(rows: readonly R[], edits: readonly Edit[], side: Side): R[] {
  const edited = new Set(edits.map(({ before, after }) => ((before ?? after) as R | null)?.id))
  return [...rows.filter(({ id }) => !edited.has(id)), ...edits.flatMap((edit) => (edit[side] as R | null) ?? [])]
}

/** Works out each case's budget as it is before or after the edits, whether or not those are saved yet. */
async function budgetsOn(
  side: Side,
  cases: readonly Case[],
  edits: readonly Edit[],
  reader: Reader,
): Promise<Budget[]> {
  const slos = cases.map(({ slo }): SloRow => {
    const version = editsOf('slo', { edits }).find(({ before }) => before?.id === slo.id)?.[side]
    // A reader's SLO has the sharing that applies now.
    return { ...(version ? withDueTarget(version, reader.now) : slo), shared: slo.shared }
  })
  const periodOf = (slo: SloRow): Period => cases[slos.indexOf(slo)]?.period ?? periodAt(slo, reader.clock.now)
  return (await tryBudgets(reader, slos, { periodOf, waitMs: BRIEF_WAIT_MS })).map((budget) => {
    const all = rowsOnSide(budget.incidents, editsOf('incident', { edits }), side)
    const incidents = inOrder(all.filter((each) => !each.isRemoved && countsOn(each, budget.slo, reader)))
    return computeBudget({
      ...budget,
      incidents,
      badNews: rowsOnSide(budget.badNews, editsOf('news', { edits }), side),
    })
  })
}

/** An outage as cheap as anybody can make it without an approver, by ending it an hour ago. */
export function endedEarliest(outage: Incident, now: Ms): Incident {
  const earliest = now - HOUR_MS - LEEWAY_MS
  const phases = outage.phases.map((phase) =>
    phase.kind === 'timed' && isOpen(phase) ? endingAt(phase, Math.max(phase.start, earliest)) : phase,
  )
  return { ...outage, phases }
}

function withRunningEnded(budget: Budget): Budget {
  if (!budget.incidents.some(({ phases }) => phases.some(isOpen))) return budget
  return computeBudget({ ...budget, incidents: budget.incidents.map((each) => endedEarliest(each, budget.now)) })
}

const WAYS: readonly (keyof Spent)[] = ['logged', 'seen', 'withUnconfirmed']

/** The first figure of `Spent` that leaves too little for a deploy before a change, and enough after it. One without a bound doesn't count. */
const figureTurningEnough = ({ before, after }: Pair, minimums: Minimums): keyof Spent | undefined =>
  WAYS.find(
    (way) =>
      before.spent[way] !== undefined &&
      !leavesEnough(before, before.spent[way], minimums.before) &&
      leavesEnough(after, after.spent[way], minimums.after),
  )

/** Whether a change would leave enough once the running outages are ended. Ending one needs no approval, so it mustn't hide that gain. */
const turnsOnceEnded = ({ before, after }: Pair, minimums: Minimums): boolean =>
  figureTurningEnough({ before: withRunningEnded(before), after: withRunningEnded(after) }, minimums) !== undefined

/** What an SLO gains by a change, given its budgets before and after, today's first. If they can't all be checked, it counts as a gain without details. */
function gainOf(slo: SloRow, pairs: readonly Pair[], minimums: Minimums): Gain | undefined {
  const known = pairs.filter(({ before, after }) => !before.problem && !after.problem)
  // The first pair is today's. It's missing from `known` if one of its budgets has no figures.
  const today = known[0] === pairs[0] ? known[0] : undefined
  const enoughBy = today && figureTurningEnough(today, minimums)
  const met = known.find(({ before, after }) => isMet(before) === false && isMet(after) !== false)?.after
  const isUnchecked = (!today && Boolean(slo.indicator)) || pairs.length > 1 + MOST_PERIODS
  const isGain = enoughBy || met || isUnchecked || (today && turnsOnceEnded(today, minimums))
  return isGain ? { slo, enoughBy, met } : undefined
}

const teamPolicyEdit = ({ place }: SloRow, edits: readonly Edit[]): Edit<'policy'> | undefined =>
  editsOf('policy', { edits }).find(({ before, after }) => (before ?? after)?.place === place)

/** The percentage of a budget that a deploy needs, before and after an edit of the team's policy. */
function minimumsOf(policies: Policies, edit: Edit<'policy'> | undefined): Minimums {
  const on = (side: Side) => stricter(edit ? { ...policies, policy: edit[side] ?? NO_POLICY } : policies).minimum
  return { before: on('before'), after: on('after') }
}

/**
 * Finds the reader's SLOs on which a change turns too little budget into enough for a deploy, or a missed period into a met one.
 * It only compares budgets with their minimum, so overrides and freezes play no part. The change may be saved already.
 */
export async function findGains(edits: readonly Edit[], reader: Reader): Promise<Gain[]> {
  const lowering = edits.filter((edit) => mayLower(edit, reader.now))
  const lowered = await loadLowered(lowering, reader)
  const cases = reader.slos.flatMap((slo): Case[] => {
    const outages = lowered.filter((each) => countsOn(each, slo, reader))
    const isEdited = editsOf('slo', { edits: lowering }).some(({ before }) => before?.id === slo.id)
    if (outages.length === 0 && !isEdited && !teamPolicyEdit(slo, lowering)) return []
    return [{ slo }, ...periodsOf(outages, slo).map((period) => ({ slo, period }))]
  })
  if (cases.length === 0) return []
  const slos = [...new Set(cases.map(({ slo }) => slo))]
  const [before, after, policiesOf] = await Promise.all([
    budgetsOn('before', cases, edits, reader),
    budgetsOn('after', cases, edits, reader),
    loadPolicies(slos, reader),
  ])
  return slos.flatMap((slo) => {
    const pairs = cases.flatMap((each, at) =>
      each.slo === slo ? ({ before: before[at], after: after[at] } as Pair) : [],
    )
    return gainOf(slo, pairs, minimumsOf(policiesOf(slo), teamPolicyEdit(slo, edits))) ?? []
  })
}

/** Such as "turns “missed” into “met” for checkout in May 2027". Empty if no missed target turns. */
export function turnsText(gains: readonly Gain[]): string {
  const budgets = gains.flatMap(({ met }) => met ?? [])
  const where = listText(gains.flatMap(({ slo, met }) => (met ? `${slo.name} ${met.period.text}` : [])))
  return where && `${budgets.every(isMet) ? 'turns' : 'may turn'} “missed” into “met” for ${where}`
}

const YEAR_MS = 366 * DAY_MS

/** Whether an edit takes a logged outage out of the count, also by marking it as planned. Dismissing a report doesn't, though that logs it on a measured SLO. */
function excludes({ before, after }: Edit<'incident'>, reader: Reader): boolean {
  const slo = after && sloOf(after, reader)
  if (!slo || !after.isLogged || after.isRemoved || after.counts === 'yes') return false
  if (before?.isLogged) return before.counts === 'yes'
  return after.counts === 'excluded' && !(before && slo.indicator)
}

/** Whether the target becomes lower, today or on the day of a scheduled change. So putting off a higher one counts too. */
function lowersTarget(before: SloRow, after: SloRow): boolean {
  const changeTimes = [before, after].flatMap(({ scheduled }): Ms[] =>
    scheduled ? [JSON.parse(scheduled).since] : [],
  )
  const targetAt = (slo: SloRow, at: Ms): number => Number(withDueTarget(slo, at).target)
  return [0, ...changeTimes].some((at) => targetAt(after, at) < targetAt(before, at))
}

/** Whether some time within a year of now stops counting. */
function dropsHours(before: SloRow, after: SloRow, now: Ms): boolean {
  const schedule = parseSchedule(after.schedule)
  if (!schedule || before.schedule === after.schedule) return false
  const counted = countedSpans({ from: now - YEAR_MS, to: now + YEAR_MS, schedule: parseSchedule(before.schedule) })
  return counted.some(({ from, to }) => countedBetween(from, to, schedule) < to - from)
}

/** Whether the traffic rises, which makes each failed event cheaper. Switching between time and events may do anything, so that counts too. */
function loosensTraffic({ traffic: before }: SloRow, { traffic: after }: SloRow): boolean {
  return before && after ? compare(eventsPerSecond(after), eventsPerSecond(before)) > 0 : Boolean(before || after)
}

/** Whether an SLO is forgotten, turns private or promises less. Another window or source may come out cheaper on some day, so that counts too. */
function isLooser(before: SloRow, after: SloRow, { now, viewer }: Reader): boolean {
  const turnsPrivate = sharingOf(before, viewer.open) > 0 && sharingOf(after, viewer.open) === 0
  if (after.removed || turnsPrivate) return true
  if (before.window !== after.window || (before.indicator ?? null) !== (after.indicator ?? null)) return true
  const earlier = withDueTarget(before, now)
  const later = withDueTarget(after, now)
  return lowersTarget(earlier, later) || dropsHours(earlier, later, now) || loosensTraffic(earlier, later)
}

function loosensSlo({ before, after }: Edit<'slo'>, reader: Reader): boolean {
  if (!after) return false
  if (before?.removed === 0) return reader.slos.some(({ id }) => id === before.id) && isLooser(before, after, reader)
  // A new SLO by a renamed one's old name would give that one's pipelines a fresh budget.
  return (
    !after.removed && reader.slos.some((slo) => slo.place === after.place && formerKeysOf(slo).includes(after.key))
  )
}

function loosensPolicy({ before, after }: Edit<'policy'>, { slos }: Reader): boolean {
  if (!before || !(before.place === WORKSPACE || slos.some(({ place }) => place === before.place))) return false
  const hasOtherApprovers = Boolean(before.approvers) && before.approvers !== after?.approvers
  return hasOtherApprovers || (after?.minimum ?? 0) < (before.minimum ?? 0)
}

/** Whether an edit closes a channel with shared SLOs that follow its setting, and so makes them private. */
function hidesSlos(edit: Edit<'sharing'>, { slos, storedSlos }: Reader): boolean {
  const place = (edit.before ?? edit.after)?.place
  const following = storedSlos.filter((slo) => slo.place === place && slo.shared === FOLLOWS_CHANNEL)
  return actOf(edit) === 'unshare' && following.some(({ id }) => slos.some((slo) => slo.id === id && slo.shared > 0))
}

/** Whether an edit gives budget back whatever today's figures are: an exclusion, or a looser SLO or policy, for the reader's SLOs or for all. */
export function loosens(edit: Edit, reader: Reader): boolean {
  switch (edit.kind) {
    case 'incident':
      return excludes(edit, reader)
    case 'slo':
      return loosensSlo(edit, reader)
    case 'policy':
      return loosensPolicy(edit, reader)
    case 'sharing':
      return hidesSlos(edit, reader)
    default:
      return false
  }
}
