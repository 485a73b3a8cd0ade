// Loads the incidents that /slo incidents asks for, and picks the one that stands out.

import type { Context } from '../../core/context.ts'
import { type Args, optional } from '../../core/option.ts'
import type { Entry } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { readPeriod } from '../../values/asked-period.ts'
import { yesOrNo } from '../../values/choice.ts'
import { periodBefore } from '../../values/period-before.ts'
import { findName, nameKey } from '../../values/slo-names.ts'
import { othersFor } from '../incidents/actions/load.ts'
import { mayBeOwed, type PostmortemState, type PostmortemStates } from '../incidents/postmortem/state.ts'
import { findEntries, type Reader } from '../record/reader.ts'
import { isExact, lacksEnd } from '../record/size.ts'
import { MOST_LISTED } from '../slos/budget-json.ts'
import { keepsZone } from '../slos/hours/change.ts'
import { isCalendar, windowAsTyped } from '../slos/objective.ts'
import { period as periodKind, sloName, TEAMS } from '../slos/options.ts'
import { figure, type Standout } from './asked-figure.ts'
import { figuresIn, lengthSeen, type PeriodFigures } from './figures.ts'
import { FILTERS, type Filter, passes } from './filter.ts'
import { POSTMORTEM } from './gaps.ts'
import { loadMeasurements, type Measurements } from './measured-rows.ts'
import { loadStatesOf, MOST_OWED, owedAmong } from './owed.ts'
import { budgetShares, inPeriod, isCounted, isLogged, type Listed, type LoadOptions, loadListed } from './rows.ts'
import { type Scope, slosIn } from './scope.ts'

export const LIST_OPTIONS = {
  name: optional(sloName, 'Which SLO'),
  period: optional(periodKind, 'Such as October, 90d or all'),
  ...FILTERS,
  ...TEAMS,
  compare: optional(yesOrNo, 'Whether to set it beside the period before'),
  figure: optional(
    figure,
    'What leads: detect (MTTD), repair (MTTR), worst, longest, shortest, latest, earliest, by-service',
  ),
}
export type ListArgs = Args<typeof LIST_OPTIONS>

export const MOST_SHOWN = 20

export interface Listing {
  readonly slos: readonly SloRow[]
  /** The SLO, if there's just one. */
  readonly only: SloRow | undefined
  /** The period as the `period` option takes it. */
  readonly periodName: string
  readonly filter: Filter
  /** The period's incidents, and those of them that pass the filter. Both include unconfirmed and planned ones. */
  readonly all: readonly Listed[]
  readonly rows: readonly Listed[]
  /** The titles and causes of the rows that are shown. */
  readonly headings: readonly Entry[]
  readonly figures: PeriodFigures
  readonly before: PeriodFigures | undefined
  readonly measurements: Measurements
  /** Of the rows that the JSON has, at least. */
  readonly postmortems: PostmortemStates
  /** Only for a list of the postmortems that are owed. */
  readonly owed: readonly PostmortemState[] | undefined
}

/** None for a channel or a service without an SLO, which may still have outages. */
export function slosOrNone(scope: Scope, reader: Reader): readonly SloRow[] {
  const hasSlo = scope.name === undefined ? reader.slos.length > 0 : findName(scope.name, reader.slos) !== undefined
  return hasSlo ? slosIn(scope, reader) : []
}

/** Throws a Refusal if the scope has neither an SLO nor an outage. */
export async function loadInScope(
  scope: Scope,
  span: { from: Ms; to: Ms },
  reader: Reader,
  { mayBeEmpty = false, kinds }: Pick<LoadOptions, 'kinds'> & { readonly mayBeEmpty?: boolean } = {},
): Promise<Listed[]> {
  const { name } = scope
  const slos = slosOrNone(scope, reader)
  const isOfWorkspace =
    name === undefined ? scope.teams === 'all' || othersFor(slos, reader) === 'all' : slos.length === 0
  const withServices = isOfWorkspace ? 'all' : name === undefined
  const all = await loadListed(reader, slos, span, { kinds, withServices })
  if (slos.length > 0) return all
  const named = all.filter((row) => name === undefined || nameKey(row.name) === nameKey(name))
  if (named.length === 0 && !mayBeEmpty) slosIn(scope, reader)
  return named
}

/** The zone of the SLOs' own calendar, or else the asker's. */
export function zoneFor(slos: readonly SloRow[], { clock }: Reader): string {
  const [first] = slos
  const hasZone = first && slos.every((slo) => (isCalendar(slo.window) || keepsZone(slo)) && slo.zone === first.zone)
  return hasZone ? first.zone : clock.zone
}

function usualPeriod({ missing, running, compare }: ListArgs, slos: readonly SloRow[]): string {
  const [first] = slos
  // A missing review or a running incident may be older than the window.
  if (compare !== 'yes' && (!first || missing || running === 'yes')) return 'all'
  return first && slos.every(({ window }) => window === first.window) ? windowAsTyped(first) : '30d'
}

/** Those that a list's JSON may have. */
const latestOf = (rows: readonly Listed[]): Listed[] =>
  [...Map.groupBy(rows, isLogged).values()].flatMap((each) => each.slice(-MOST_LISTED))

export async function loadListing(args: ListArgs, reader: Reader<Context>): Promise<Listing> {
  const { now, clock, context } = reader
  const slos = slosOrNone(args, reader)
  const periodName = args.period ?? usualPeriod(args, slos)
  const zone = /day|night/i.test(periodName) ? clock.zone : zoneFor(slos, reader)
  const period = await readPeriod(periodName, context, zone)
  const earlier = args.compare === 'yes' ? periodBefore(period, zone) : undefined
  // The time to detect only needs these.
  const isOfOwed = args.missing === POSTMORTEM
  const kinds = args.about || (args.missing && !isOfOwed) ? undefined : (['detected', 'timeline'] as const)
  const loaded = await loadInScope(args, { from: (earlier ?? period).from, to: period.to }, reader, { kinds })
  const measurements = await loadMeasurements(slos, period, reader)
  const filtered = loaded.filter((row) => passes(row, args, now))
  const postmortems = await loadStatesOf(isOfOwed ? filtered : latestOf(filtered), measurements, reader)
  const stateOf = ({ incident }: Listed): PostmortemState | undefined => postmortems.get(incident.review)
  const passing = isOfOwed ? filtered.filter((row) => mayBeOwed(stateOf(row))) : filtered
  const all = inPeriod(loaded, period, now)
  const rows = passing.length < loaded.length ? inPeriod(passing, period, now) : all
  const owed = isOfOwed ? owedAmong(rows.map(stateOf)) : undefined
  const shown = owed?.slice(0, MOST_OWED).flatMap(({ incidents }) => incidents)
  const review = (shown ?? rows.slice(-MOST_SHOWN).map(({ incident }) => incident)).map((each) => each.review)
  return {
    slos,
    only: slos.length === 1 ? slos[0] : undefined,
    periodName,
    filter: args,
    all,
    rows,
    headings: await findEntries(reader, { review, kind: ['title', 'cause'] }),
    figures: figuresIn(passing, period, now),
    before: earlier && figuresIn(passing, earlier, now),
    measurements,
    postmortems,
    owed,
  }
}

/** An outage that lacks a figure has its place in time, but no rank. */
export const hasRank = ({ incident }: Listed, now: Ms): boolean =>
  incident.phases.every(isExact) && !lacksEnd(incident, now)

export function standoutOf(standout: Standout, { rows, all, measurements }: Listing, now: Ms): Listed | undefined {
  const counted = rows.filter(isCounted)
  if (standout === 'latest') return counted.at(-1)
  if (standout === 'earliest') return counted[0]
  const shareOf = budgetShares(all, measurements, now)
  const sizeOf = (row: Listed): number => (standout === 'worst' ? (shareOf(row) ?? 0) : lengthSeen(row, now))
  const ranked = counted
    .filter((row) => hasRank(row, now))
    .map((row) => ({ row, size: sizeOf(row), length: lengthSeen(row, now) }))
    .sort((a, b) => b.size - a.size || b.length - a.length)
  return ranked.at(standout === 'shortest' ? -1 : 0)?.row
}
