// Finds where a change turns too little budget into enough for a deploy, or a missed period into a met one.
//
// It only compares budgets with their minimum, so overrides and freezes play no part. The change may be saved already.

import { listText } from '../../lib/format/text.ts'
import type { BadNews, Edit, Incident } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { HOUR_MS } from '../../values/time.ts'
import { onlyEnlarges } from '../record/approvers.ts'
import { editsOf } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { endingAt, LEEWAY_MS } from '../record/phases.ts'
import { inOrder, type Reader } from '../record/reader.ts'
import { isOpen, startOf } from '../record/size.ts'
import { type Budget, computeBudget, isMet, tryBudgets } from './budget.ts'
import type { Spent } from './ledger.ts'
import { BRIEF_WAIT_MS } from './measured/series.ts'
import { periodAt } from './objective.ts'
import { loadPolicies, NO_POLICY, type Policies, stricter } from './policies.ts'
import { leavesEnough } from './verdict.ts'

export interface Gain {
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

/** False if no budget can gain by it, which spares most changes the work. */
export function mayLower(edit: Edit, now: Ms): boolean {
  const { kind, before, after } = edit
  if (kind === 'incident') return (before ?? after) !== null && before !== after && !onlyEnlarges(edit, now)
  if (kind === 'news') return before !== null && after === null
  if (kind === 'policy') return (after?.minimum ?? 0) < (before?.minimum ?? 0)
  return kind === 'slo' && before?.removed === 0 && after?.removed === 0
}

/** The period that a report judges a time in: its SLO's calendar window, or else its month. */
function reportPeriod(slo: SloRow, at: Ms): Period {
  const then = Temporal.Instant.fromEpochMilliseconds(at)
  const own = periodAt(slo, then)
  return own.kind === 'calendar' ? own : periodAt({ ...slo, window: 'month' }, then)
}

/** The latest first, and at most one too many. */
function periodsOf(outages: readonly Incident[], slo: SloRow): Period[] {
  const periods: Period[] = []
  for (const start of outages.map(startOf).sort((a, b) => b - a))
    if (periods.length <= MOST_PERIODS && start < (periods.at(-1)?.from ?? Infinity))
      periods.push(reportPeriod(slo, start))
  return periods
}

async function loadLowered(edits: readonly Edit[], { queries, workspace }: Reader): Promise<Incident[]> {
  const id = editsOf('news', { edits }).flatMap(({ before }) => before?.incident ?? [])
  const disputed = id.length > 0 ? await queries.find('incident', { workspace, id }) : []
  return [...editsOf('incident', { edits }).flatMap(({ before, after }) => before ?? after ?? []), ...disputed]
}

/** The rows with those that the edits have on one side. */
function replaced<R extends Incident | BadNews>(rows: readonly R[], edits: readonly Edit[], side: Side): R[] {
  const edited = new Set(edits.map(({ before, after }) => ((before ?? after) as R | null)?.id))
  return [...rows.filter(({ id }) => !edited.has(id)), ...edits.flatMap((edit) => (edit[side] as R | null) ?? [])]
}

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
    const all = replaced(budget.incidents, editsOf('incident', { edits }), side)
    const incidents = inOrder(all.filter((each) => !each.isRemoved && countsOn(each, budget.slo, reader)))
    return computeBudget({ ...budget, incidents, badNews: replaced(budget.badNews, editsOf('news', { edits }), side) })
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

const WAYS: readonly (keyof Spent)[] = ['logged', 'seen', 'feared']

/** An outage without a length has no cost that could be too much. */
const wayOfEnough = ({ before, after }: Pair, minimums: Minimums): keyof Spent | undefined =>
  WAYS.find(
    (way) =>
      before.spent[way] !== undefined &&
      !leavesEnough(before, before.spent[way], minimums.before) &&
      leavesEnough(after, after.spent[way], minimums.after),
  )

/** Ending an outage never waits, so one that is running mustn't hide the turn from the change that makes it. */
const turnsOnceEnded = ({ before, after }: Pair, minimums: Minimums): boolean =>
  wayOfEnough({ before: withRunningEnded(before), after: withRunningEnded(after) }, minimums) !== undefined

/** If Prometheus has no figures, anything may have turned. Such a gain says nothing more, and nor does one that is yet to show. */
function gainOf(slo: SloRow, pairs: readonly Pair[], minimums: Minimums): Gain | undefined {
  const known = pairs.filter(({ before, after }) => !before.problem && !after.problem)
  const today = known[0] === pairs[0] ? known[0] : undefined
  const enoughBy = today && wayOfEnough(today, minimums)
  const met = known.find(({ before, after }) => isMet(before) === false && isMet(after) !== false)?.after
  const isUnchecked = (!today && Boolean(slo.indicator)) || pairs.length > 1 + MOST_PERIODS
  const isGain = enoughBy || met || isUnchecked || (today && turnsOnceEnded(today, minimums))
  return isGain ? { slo, enoughBy, met } : undefined
}

const teamPolicyEdit = ({ place }: SloRow, edits: readonly Edit[]): Edit<'policy'> | undefined =>
  editsOf('policy', { edits }).find(({ before, after }) => (before ?? after)?.place === place)

function minimumsOf(policies: Policies, edit: Edit<'policy'> | undefined): Minimums {
  const on = (side: Side) => stricter(edit ? { ...policies, policy: edit[side] ?? NO_POLICY } : policies).minimum
  return { before: on('before'), after: on('after') }
}

/** Among the reader's SLOs. */
export async function findGains(edits: readonly Edit[], reader: Reader): Promise<Gain[]> {
  const lowering = edits.filter((edit) => mayLower(edit, reader.now))
  const lowered = await loadLowered(lowering, reader)
  const cases = reader.slos.flatMap((slo): Case[] => {
    const outages = lowered.filter((each) => countsOn(each, slo, reader))
    const isEdited = editsOf('slo', { edits: lowering }).some(({ before }) => before?.id === slo.id)
    return outages.length > 0 || isEdited || teamPolicyEdit(slo, lowering)
      ? [{ slo }, ...periodsOf(outages, slo).map((period) => ({ slo, period }))]
      : []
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
