// Works out what incidents cost: what they spent in each window of each SLO, and the balance at their start and at their end.
//
// Every view of an incident's cost comes from here, and a list's row from `spentBeside`. Costs use the SLO's own zone, and the target
// and window that applied at the time.

import type { Clock } from '../../../core/read/values.ts'
import { fromNumber, type Ratio, sub } from '../../../math/rational.ts'
import type { Burn } from '../../../prometheus/burns.ts'
import { SCRAPE_MS } from '../../../prometheus/gaps.ts'
import {
  exclusiveEnd,
  isCalendar,
  objectiveUntil,
  periodAt,
  periodTraffic,
  withSchedule,
} from '../../../slos/objective.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import type { Period } from '../../../values/budget-period.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Incident } from '../../store/slos.ts'
import { loadBudgetStatusForPeriod, loadIncidents } from './budget-status.ts'
import {
  type BudgetStatus,
  computeSpending,
  inOrder,
  isLogged,
  isUnlogged,
  type SloPeriod,
  type SloStatus,
  type UnmeasuredStatus,
} from './ledger.ts'
import {
  isMeasured,
  type MeasuredStatus,
  measuredAt,
  measuredStatus,
  notableBurns,
  secondsSpentBy,
  withIncidents,
} from './measured.ts'
import type { AssessOptions } from './pending/groups.ts'
import type { PendingImpact } from './pending/impact.ts'
import { likelyStatus } from './pending/load.ts'
import { isShareOpen, sortedPhases } from './phases.ts'
import { RELAPSE_MS, sharesTimeWith } from './same-outage.ts'
import { restsOnChat } from './seen.ts'
import { vagueSizeOf, withSize } from './size.ts'
import { hasVagueTimes } from './size-text.ts'

/** What some incidents cost in one window of one SLO. `incidents` are only those that were asked about. */
export interface Cost extends SloPeriod {
  /** In seconds of budget, beyond what `chargedFirst` have spent at the same time. */
  readonly spent: Ratio
  /** The balances when the incidents started and ended, including whatever else had been spent by then. */
  readonly start: SloStatus
  readonly end: SloStatus
  /**
   * The whole window as it's known today. A rolling window ends with the incidents, and a calendar window also includes
   * what came later.
   */
  readonly window: SloStatus
  /** That window as it's stored, without any incident that isn't logged. A what-if starts from it. */
  readonly stored: SloStatus
  /** The whole burns around incidents whose times members have set. A rolling window ends with those times, and would cut them off. */
  readonly burns?: readonly Burn[]
  /** Its figures without the channel's other unconfirmed outages, if it counts any. A typed command's JSON has these. */
  readonly asLogged?: Pick<Cost, 'spent' | 'start' | 'end' | 'window'>
}

/** What else has spent the budget without being logged. */
export interface Unconfirmed extends Pick<AssessOptions, 'isApart'>, Pick<Context, 'isInWords'> {
  readonly pending: readonly PendingImpact[]
  /** If a question picks one of a review's outages, those of that review before it. */
  readonly earlier?: readonly Incident[] | undefined
}

/**
 * A target or window to use instead of the SLO's own. `window` is either in the SLO's format, such as "30d", or one
 * fixed period.
 */
export interface OtherObjective {
  readonly target?: string | undefined
  readonly window?: string | Period | undefined
}

type Sources = Pick<Context, 'store' | 'prometheus'>

/** An incident that was left running for months touches many windows, and each may need a query to Prometheus, so only the latest count. */
const MOST_WINDOWS = 12

/** When the last of these incidents was over, at the latest. One without a time of day counts at its start. */
export const overAt = (incidents: readonly Incident[], now: Ms): Ms =>
  Math.min(
    now,
    Math.max(
      0,
      ...incidents.map(({ startsAt, endsAt, clocked, size }) =>
        clocked ? (size?.most.endsAt ?? endsAt ?? now) : startsAt,
      ),
    ),
  )

/**
 * Returns the latest windows that these incidents touch, the earliest first. The incidents must be sorted by their
 * starts.
 */
function windowsTouched(
  slo: SloRow,
  incidents: readonly Incident[],
  clock: Clock,
  other: OtherObjective = {},
): SloPeriod[] {
  const now = clock.now.epochMilliseconds
  const windowOver = (period: Period, { target }: Pick<SloRow, 'target'>): SloPeriod => ({
    slo,
    target: other.target ?? target,
    period: withSchedule(slo, period, now),
    traffic: periodTraffic(slo, period, now),
    incidents,
    clock,
  })
  if (typeof other.window === 'object') return [windowOver(other.window, objectiveUntil(slo, other.window.to, now))]
  const windows: SloPeriod[] = []
  let [rest, until] = [sortedPhases(incidents), now]
  while (rest.length > 0 && windows.length < MOST_WINDOWS) {
    const end = overAt(rest, until)
    const objective = objectiveUntil(slo, end, now)
    const window = other.window ?? objective.window
    // An outage that ends at midnight doesn't touch the next month.
    const endsJustBefore = isCalendar(window) && !rest.some(({ startsAt }) => startsAt >= end)
    const period = periodAt(
      { window, zone: objective.zone },
      Temporal.Instant.fromEpochMilliseconds(endsJustBefore ? end - 1 : end),
    )
    // A new target holds for all of the calendar window that it was set in.
    const atClose = objectiveUntil(slo, period.to, now)
    windows.unshift(windowOver(period, atClose.window === objective.window ? atClose : objective))
    rest = rest.filter(({ startsAt }) => startsAt < period.from)
    until = period.from
  }
  return windows
}

/** Where an SLO stands once these incidents count too, whether they're logged or not. They replace logged ones with the same number. */
export function statusWithIncidents(
  status: SloStatus,
  incidents: readonly Incident[],
  target = status.target,
): SloStatus {
  const others = status.incidents.filter(({ number }) => !incidents.some((each) => each.number === number))
  return withIncidents(status, inOrder([...others, ...incidents]), target)
}

/** The better an incident is known, the sooner it's charged, so that no guess lowers a known cost. */
function chargeRank(incident: Incident): number {
  if (isLogged(incident)) return 0
  return isShareOpen(incident) || restsOnChat(incident) ? 2 : 1
}

const byStart = (a: Incident, b: Incident): number =>
  a.startsAt - b.startsAt || a.number - b.number || (a.endsAt ?? Infinity) - (b.endsAt ?? Infinity)

/**
 * The others that overlap these incidents, and are charged for that time first: a logged one before an unconfirmed one, and then the
 * earlier one. So the costs of a period's incidents add up to its total.
 */
export function chargedFirst(incidents: readonly Incident[], all: readonly Incident[]): Incident[] {
  const timed = incidents.filter(({ clocked }) => clocked)
  const last = timed.toSorted(byStart).at(-1)
  if (!last) return []
  const rank = Math.min(...incidents.map(chargeRank))
  return all
    .filter((other) => other.clocked && !incidents.includes(other) && timed.some((each) => sharesTimeWith(each, other)))
    .filter((other) => (chargeRank(other) - rank || byStart(other, last)) < 0)
}

/** The seconds of a budget that these incidents have spent, beyond those of its own incidents that are charged first. */
export function spentBeside(incidents: readonly Incident[], budget: SloPeriod, until?: Ms): Ratio {
  const first = chargedFirst(incidents, budget.incidents)
  const spentBy = (some: readonly Incident[]): Ratio =>
    computeSpending({ ...budget, incidents: inOrder(some) }, until).spent
  return first[0] ? sub(spentBy([...first, ...incidents]), spentBy(first)) : spentBy(incidents)
}

async function loadBurnsAround(
  { slo, incidents, clock }: SloPeriod,
  window: MeasuredStatus,
  sources: Sources,
): Promise<readonly Burn[]> {
  const set = incidents.filter(({ read, planned, clocked, endsAt }) => !read && !planned && clocked && endsAt)
  if (!set[0]) return []
  const now = clock.now.epochMilliseconds
  const span = { from: set[0].startsAt - RELAPSE_MS, to: Math.min(now, overAt(set, now) + RELAPSE_MS) }
  const around = await loadBudgetStatusForPeriod(slo, sources, clock, { ...window.period, ...span })
  return isMeasured(around) ? notableBurns(window, around.measured.counted) : []
}

/** A burn's last errors only show at the next scrape, which may be in the step after a rolling window that ends with it. */
async function withLastScrape(
  status: BudgetStatus,
  load: (over: Period) => Promise<BudgetStatus>,
): Promise<BudgetStatus> {
  const { period, clock } = status
  const to = Math.min(clock.now.epochMilliseconds, period.to + SCRAPE_MS)
  const last = isMeasured(status) ? status.measured.steps.at(-1) : undefined
  if (period.kind !== 'rolling' || !last?.minutes || last.rateNow || last.to >= to) return status
  const longer = await load({ ...period, to })
  if (!isMeasured(longer) || longer.measured.steps.at(-1)?.from !== last.to) return status
  return measuredStatus(status, longer.measured)
}

/** A rolling window that ends in a gap can't show that the counters ran on through it. If they did, it ends with that gap instead. */
async function loadWindow({ slo, period, clock }: SloPeriod, sources: Sources): Promise<BudgetStatus> {
  const now = clock.now.epochMilliseconds
  const load = (over: Period) => loadBudgetStatusForPeriod(slo, sources, clock, over)
  const status = await withLastScrape(await load(period), load)
  const gap = isMeasured(status) && status.measured.blind.find(({ to }) => to === period.to)
  if (!gap || period.kind !== 'rolling' || period.to >= now) return status
  const later = await load({ ...period, from: gap.from - HOUR_MS, to: Math.min(now, period.to + DAY_MS) })
  const next = isMeasured(later) ? later.measured.steps.find(({ to }) => to > period.to) : undefined
  if (next?.since === undefined) return status
  return load({ ...period, from: period.from + next.to - period.to, to: next.to })
}

async function costInWindow(asked: SloPeriod, sources: Sources): Promise<Cost | UnmeasuredStatus> {
  const stored = await loadWindow(asked, sources)
  const of = isMeasured(stored) ? { ...asked, period: stored.period } : asked
  const { slo, target, period, incidents, clock } = of
  const now = clock.now.epochMilliseconds
  if ('problem' in stored) return { ...of, problem: stored.problem }
  const window = statusWithIncidents(stored, incidents, target)
  const inside = sortedPhases(incidents).filter(
    (phase) => phase.startsAt < exclusiveEnd(period) && overAt([phase], now) >= period.from,
  )
  const startsAt = Math.max(period.from, inside[0]?.startsAt ?? period.from)
  const endsAt = Math.max(startsAt, Math.min(period.to, overAt(inside, now)))
  const isAskedAbout = (incident: Incident): boolean => incidents.includes(incident)
  const all = window.incidents

  if (isMeasured(window)) {
    const [start, end] = [measuredAt(window, startsAt, 'start'), measuredAt(window, endsAt, 'end')]
    const burns = await loadBurnsAround(of, window, sources)
    return { ...of, spent: fromNumber(secondsSpentBy(window, ...incidents)), start, end, window, stored, burns }
  }

  const balance = (counted: readonly Incident[], until: Ms, over = period): SloStatus => ({
    ...window,
    period: over,
    incidents: counted,
    ...computeSpending({ ...window, period: over, incidents: counted }, until),
  })
  const throughLast = all.slice(0, all.findLastIndex(isAskedAbout) + 1)
  // A rolling window moves while the incidents last, so the balance at their start includes older incidents that have left it since.
  const moved = period.kind === 'rolling' ? period.to - startsAt : 0
  const atStart = { ...period, from: period.from - moved, to: period.to - moved }
  const older = moved > 0 ? await loadIncidents(slo, { ...atStart, to: period.from }, sources) : []
  const gone = older.filter(({ number }) => !all.some((each) => each.number === number))
  const hasBegunBy = (at: Ms, index: number) => (each: Incident, nth: number) => each.startsAt < at || nth < index
  return {
    ...of,
    spent: spentBeside(incidents, window, endsAt),
    start: balance(
      inOrder([...gone, ...all.filter(hasBegunBy(startsAt, all.findIndex(isAskedAbout)))]),
      startsAt,
      atStart,
    ),
    end: balance(all.filter(hasBegunBy(endsAt, throughLast.length)), endsAt),
    window,
    stored,
  }
}

function withEarlier(cost: Cost, earlier: readonly Incident[]): Cost {
  if (!earlier[0] || cost.end.measured) return cost
  const counted = (status: SloStatus): SloStatus => withIncidents(status, inOrder([...earlier, ...status.incidents]))
  return { ...cost, start: counted(cost.start), end: counted(cost.end), window: counted(cost.window) }
}

/** The same cost with figures that count what is unconfirmed. */
function withUnconfirmed(asLogged: Cost, { pending, earlier = [], ...options }: Unconfirmed): Cost {
  const cost = withEarlier(asLogged, earlier)
  const { start, incidents, clock } = cost
  // A calendar window also has the outages that came later.
  const begun = pending.filter(({ startsAt }) => startsAt < overAt(incidents, clock.now.epochMilliseconds))
  const window = likelyStatus(cost.window, pending, options)
  const before = window.incidents.filter(
    (each) => each.proposed?.isOfChannel && each.startsAt < (incidents[0]?.startsAt ?? 0),
  )
  const isOverlapped = !window.measured && chargedFirst(incidents, window.incidents).some(isUnlogged)
  return {
    ...cost,
    spent: isOverlapped ? spentBeside(incidents, window) : cost.spent,
    start: before[0] && !start.measured ? withIncidents(start, inOrder([...start.incidents, ...before])) : start,
    end: likelyStatus(cost.end, begun, options),
    window,
    asLogged,
  }
}

/**
 * Returns one cost for each SLO and each window that its incidents touch, the earliest window first. The incidents of
 * one SLO count together, and nothing is added up across SLOs. If Prometheus has no numbers for a window, that window's
 * entry gives the reason instead.
 */
export async function incidentCosts(
  incidents: readonly { readonly slo: SloRow; readonly incident: Incident }[],
  sources: Sources,
  clock: Clock,
  other: OtherObjective,
  unconfirmed: Unconfirmed | undefined,
): Promise<readonly (Cost | UnmeasuredStatus)[]> {
  const costs: (Cost | UnmeasuredStatus)[] = []
  for (const group of Map.groupBy(incidents, ({ slo }) => JSON.stringify([slo.place, slo.key, slo.name])).values()) {
    const { slo } = group[0] as (typeof group)[number]
    const ofSlo = inOrder(
      group.map(({ incident }) => (slo.indicator ? asMeasurable : withSize)(incident, clock.now.epochMilliseconds)),
    )
    for (const window of windowsTouched(slo, ofSlo, clock, other)) costs.push(await costInWindow(window, sources))
  }
  return costs.map((cost) => (unconfirmed && 'spent' in cost ? withUnconfirmed(cost, unconfirmed) : cost))
}

/** Prometheus is asked about all the time in which a vague outage may have run. */
function asMeasurable(incident: Incident, now: Ms): Incident {
  const size = vagueSizeOf(incident, now)
  return size?.ending === 'over' && hasVagueTimes(size.phases) ? { ...size.most, read: incident.read } : incident
}
