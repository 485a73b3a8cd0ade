// Loads the incidents that /slo incidents asks for, and sums them up: what was asked comes first, then the figures, then what they leave out.

import type { Context } from '../../core/context.ts'
import { type Args, optional } from '../../core/option.ts'
import { type Block, bold, compact, text } from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { listText, withStop } from '../../lib/format/text.ts'
import type { Entry, EntryKind } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { periodBefore, readPeriod, soFarText } from '../../values/periods/read.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { nameKey } from '../../values/slo-names.ts'
import { othersFor } from '../incidents/actions/load.ts'
import { mayBeOwed, type PostmortemState, type PostmortemStates } from '../incidents/postmortem/state.ts'
import { incidentLine, lengthText } from '../record/describe.ts'
import { findEntries, type Reader } from '../record/reader.ts'
import { isExact, lacksEnd } from '../record/size.ts'
import { MOST_LISTED } from '../slos/budget-json.ts'
import { correctedNameText } from '../slos/choose.ts'
import { windowAsTyped } from '../slos/objective.ts'
import { period as periodKind, sloName, TEAMS } from '../slos/options.ts'
import {
  comparedText,
  countAndDowntimeText,
  countedDowntime,
  downText,
  downtimeText,
  figuresIn,
  lengthSeen,
  outagesText,
  type PeriodFigures,
  type ResponseMetric,
  spreadText,
  TIMES,
} from './figures.ts'
import { FILTERS, type Filter, filterText, passesFilter, unjudgedTexts } from './filter.ts'
import { figure, isStandout, POSTMORTEM, type Standout } from './filter-options.ts'
import { loadMeasurements, type Measurements } from './measured-rows.ts'
import { loadStatesOf, MOST_OWED, owedAmong } from './owed.ts'
import { budgetShares, incidentsOf, inPeriod, isCounted, isLogged, type Listed, loadListed } from './rows.ts'
import { namesText, type Scope, slosIn, slosOrNone, unseenText, zoneFor } from './scope.ts'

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

/** Which outages of services without an SLO a list has. */
function servicesToAdd({ name, teams }: Scope, slos: readonly SloRow[], reader: Reader): 'none' | 'own' | 'all' {
  if (name !== undefined) return slos.length === 0 ? 'all' : 'none'
  return teams === 'all' || othersFor(slos, reader) === 'all' ? 'all' : 'own'
}

/** Loads the incidents of the SLOs or the service that's asked for. Throws a Refusal if there's neither an SLO nor an outage. */
export async function loadInScope(
  scope: Scope,
  span: { from: Ms; to: Ms },
  reader: Reader,
  { mayBeEmpty = false, kinds }: { mayBeEmpty?: boolean; kinds?: readonly EntryKind[] | undefined } = {},
): Promise<Listed[]> {
  const { name } = scope
  const slos = slosOrNone(scope, reader)
  const all = await loadListed(reader, slos, span, servicesToAdd(scope, slos, reader), kinds)
  if (slos.length > 0) return all
  const named = all.filter((row) => name === undefined || nameKey(row.name) === nameKey(name))
  // This throws the usual refusal for a missing SLO.
  if (named.length === 0 && !mayBeEmpty) slosIn(scope, reader)
  return named
}

function usualPeriod({ missing, running, compare }: ListArgs, slos: readonly SloRow[]): string {
  const [first] = slos
  // A missing review or a running incident may be older than the window.
  if (compare !== 'yes' && (!first || missing || running === 'yes')) return 'all'
  return first && slos.every(({ window }) => window === first.window) ? windowAsTyped(first) : '30d'
}

/** The latest logged rows and the latest unconfirmed ones, as many as a list's JSON may have. */
const rowsForJson = (rows: readonly Listed[]): Listed[] =>
  [...Map.groupBy(rows, isLogged).values()].flatMap((each) => each.slice(-MOST_LISTED))

export async function loadListing(args: ListArgs, reader: Reader<Context>): Promise<Listing> {
  const { now, clock, context } = reader
  const slos = slosOrNone(args, reader)
  const periodName = args.period ?? usualPeriod(args, slos)
  // "Today" and "last night" go by the asker's zone, and other periods by the SLOs' if they share one.
  const zone = /day|night/i.test(periodName) ? clock.zone : zoneFor(slos, reader)
  const period = await readPeriod(periodName, context, zone)
  const earlier = args.compare === 'yes' ? periodBefore(period, zone) : undefined
  const isOfOwed = args.missing === POSTMORTEM
  // The time to detect only needs these.
  const kinds = args.about || (args.missing && !isOfOwed) ? undefined : (['detected', 'timeline'] as const)
  const loaded = await loadInScope(args, { from: (earlier ?? period).from, to: period.to }, reader, { kinds })
  const measurements = await loadMeasurements(slos, period, reader)
  const filtered = loaded.filter((row) => passesFilter(row, args, now))
  const postmortems = await loadStatesOf(
    incidentsOf(isOfOwed ? filtered : rowsForJson(filtered)),
    measurements,
    reader,
  )
  const stateOf = ({ incident }: Listed): PostmortemState | undefined => postmortems.get(incident.review)
  const passing = isOfOwed ? filtered.filter((row) => mayBeOwed(stateOf(row))) : filtered
  const all = inPeriod(loaded, period, now)
  const rows = passing.length < loaded.length ? inPeriod(passing, period, now) : all
  const owed = isOfOwed ? owedAmong(rows.map(stateOf)) : undefined
  const shown = owed?.slice(0, MOST_OWED).flatMap(({ incidents }) => incidents)
  const review = (shown ?? incidentsOf(rows.slice(-MOST_SHOWN))).map((each) => each.review)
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

/** Whether an outage has the exact figures that ranking it as the worst or longest takes. */
const hasRank = ({ incident }: Listed, now: Ms): boolean => incident.phases.every(isExact) && !lacksEnd(incident, now)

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

export const unconfirmedIn = (rows: readonly Listed[]): Listed[] =>
  rows.filter((row) => !isLogged(row) && isCounted(row))

/** Such as "3 incidents logged for api in November 2026". An unconfirmed outage is in it, so that it never reads as an all-clear. */
function headline({ figures, before, filter, only }: Listing, now: Ms): string {
  return compact([
    outagesText(figures),
    filterText(filter),
    only && `for ${only.name}`,
    before ? soFarText(figures.period, now) : figures.period.text,
  ]).join(' ')
}

/** Such as "60 minutes of it in the hours that count". Empty unless an SLO's hours leave some of the total out. */
function countedText({ rows, figures }: Listing, now: Ms): string {
  const counted = countedDowntime(rows, figures.period, now)
  if (counted === undefined || counted >= figures.downtime) return ''
  return `${counted === 0 ? 'none' : lengthText(counted)} of it in the hours that count`
}

/** The rest of the headline's sentence, such as ", 47 minutes down in total." */
function totalsText(listing: Listing, now: Ms): string {
  const { figures, before, filter, rows, all } = listing
  const leftOut = Map.groupBy(
    rows.filter((row) => !isCounted(row)),
    ({ incident }) => incident.counts,
  )
  const kinds = [...leftOut].map(([counts, { length }]) => `${countText(length)} ${counts}`)
  const down = downtimeText(figures)
  const clauses = compact([
    filterText(filter) && `of ${countText(figuresIn(all, figures.period, now).outages.length)}`,
    down && `${down} down in total`,
    down && countedText(listing, now),
    kinds.length > 0 && `not counting ${listText(kinds)}`,
    before && `against ${countAndDowntimeText(before)}`,
  ])
  return `${clauses.map((clause) => `, ${clause}`).join('')}.`
}

/** Such as "checkout had 3 (66 minutes down) and search had 2 (40 minutes down)." */
function servicesText({ rows, figures: { period } }: Listing, now: Ms): string {
  const counts = [...Map.groupBy(rows.filter(isCounted), ({ name }) => name || 'an unnamed service')]
    .map(([name, ofService]) => ({ name, ...figuresIn(ofService, period, now) }))
    .sort((a, b) => b.outages.length - a.outages.length)
    .map((each) => `${each.name} had ${countText(each.outages.length)}${downText(each)}`)
  return counts.length > 0 ? `${namesText(counts)}.` : ''
}

const timeLine = (time: ResponseMetric, { figures, before }: Listing): string =>
  before ? comparedText(time, figures, before) : spreadText(time, figures)

/** The first line, if the call asks for one figure and there's an incident to give it. */
function askedLine(asked: ListArgs['figure'], listing: Listing, reader: Reader): string {
  if (asked === undefined) return ''
  if (asked === 'by-service') return servicesText(listing, reader.now)
  if (!isStandout(asked)) return listing.rows.length > 0 || listing.before ? timeLine(asked, listing) : ''
  const row = standoutOf(asked, listing, reader.now)
  return row ? withStop(`The ${asked} was ${incidentLine(row.incident, reader)}`) : ''
}

export function summaryBlock({ figure: asked, name }: ListArgs, listing: Listing, reader: Reader): Block {
  const { figures, before, only } = listing
  const lead = askedLine(asked, listing, reader)
  const isWorthSaying = (time: ResponseMetric): boolean =>
    before ? Boolean(figures[time] ?? before[time]) : Boolean(figures[time]) && figures.outages.length > 1
  const times = lead ? [] : TIMES.filter(isWorthSaying).map((time) => timeLine(time, listing))
  const worst = !asked && !before && figures.outages.length > 1 && askedLine('worst', listing, reader)
  const head = headline(listing, reader.now)
  return text(
    bold(lead || head),
    lead && `\n${head}`,
    totalsText(listing, reader.now),
    only && correctedNameText(name, only),
    ...compact([times.join(' '), worst]).map((line) => `\n${line}`),
  )
}

/** What the figures leave out, for the small print. */
export function limitsText({ slos, filter, all, rows, figures, measurements }: Listing, reader: Reader): string {
  const vague = unconfirmedIn(rows).filter((row) => !hasRank(row, reader.now))
  const hidden = [...new Set(all.flatMap(({ isHidden, name }) => (isHidden && name ? name : [])))]
  const needsReviews = Boolean(filter.about ?? filter.missing) && hidden.length > 0
  return compact([
    slos.some(({ indicator }) => indicator) &&
      'These totals are of the outages on record. The budget counts all that Prometheus measured.',
    measurements.limits,
    figures.outages.some((outage) => outage.length > 1) && 'An incident that hit several services counts once.',
    vague.length > 0 &&
      rows.length > 1 &&
      `I can't rank ${plural(vague.length, 'unconfirmed outage')} without exact figures.`,
    ...unjudgedTexts(all.filter(isCounted), filter, reader.now),
    needsReviews
      ? `I can't read all reviews of ${namesText(hidden)} from here, so ask where they were written.`
      : unseenText(slos, reader),
  ]).join(' ')
}
