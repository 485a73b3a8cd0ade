// Loads the incidents of a list or a report, each with its SLO, its review's entries and its cost.

import { mayRead } from '../../core/access/rules.ts'
import { distinctRows } from '../../lib/lists.ts'
import { type Ratio, ratio, ZERO } from '../../lib/math/rational.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import type { Entry, EntryKind, Incident, Review } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { countedLength } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import type { TimeSpan } from '../../values/types.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { serviceOf } from '../record/describe.ts'
import { type Elsewhere, findElsewhere } from '../record/gaps.ts'
import { inParts } from '../record/queries.ts'
import { findEntries, findIncidents, incidentsOn, inOrder, type Reader, sloOf } from '../record/reader.ts'
import { incidentCosts, mayTouch } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import { objectiveUntil, periodAt, periodTraffic, targetAsRatio, withSchedule } from '../slos/objective.ts'
import type { Measurements } from './measured-rows.ts'

export interface Listed {
  readonly incident: Incident
  /** Only an unconfirmed one may have none. */
  readonly slo: SloRow | undefined
  readonly name: string
  readonly entries: readonly Entry[]
  /** Its review may have entries that can't be read here, so it isn't known to lack any. */
  readonly isHidden: boolean
  /** What other public channels have for its review. */
  readonly elsewhere: readonly Elsewhere[]
}

const isReadable = ({ place, isPrivate, thread }: Review, { viewer }: Reader): boolean =>
  mayRead(viewer, { place, privateTo: isPrivate ? thread : null })

function hasClosedTeam(incident: Incident, reader: Reader): boolean {
  const place = sloOf(incident, reader)?.place ?? reader.viewer.place
  return place !== reader.viewer.place && !mayRead(reader.viewer, { place })
}

/** Those of these reviews whose entries can all be read here. Most are the channel's own, which needn't be loaded. */
async function readableAmong(ids: readonly string[], reader: Reader): Promise<ReadonlySet<string>> {
  const { workspace, viewer, queries } = reader
  const readable = new Set(viewer.isPrivate ? [] : await queries.reviewsOf(workspace, viewer.place))
  const others = await queries.find('review', { workspace, id: ids.filter((id) => !readable.has(id)) })
  for (const review of others) if (isReadable(review, reader)) readable.add(review.id)
  return readable
}

/** Loads the incidents that may lie in a span, in order. `withoutSlo` adds other services' outages: this channel's, or all readable. */
export async function loadListed(
  reader: Reader,
  slos: readonly SloRow[],
  { from, to }: TimeSpan,
  withoutSlo: 'none' | 'own' | 'all',
  kinds?: readonly EntryKind[],
): Promise<Listed[]> {
  const where = withoutSlo === 'own' && { toldIn: reader.viewer.place }
  const [onSlos, others] = await Promise.all([
    incidentsOn(reader, slos, from, to),
    withoutSlo === 'none' ? [] : findIncidents(reader, { slo: null, ...where }),
  ])
  return asListed(inOrder(distinctRows([...onSlos, ...others])), reader, kinds)
}

/** Adds each incident's SLO and its review's entries. `kinds` limits those, since loading all takes as long as the incidents do. */
export async function asListed(
  incidents: readonly Incident[],
  reader: Reader,
  kinds?: readonly EntryKind[],
): Promise<Listed[]> {
  if (incidents.length === 0) return []
  const reviewIds = [...new Set(incidents.map(({ review }) => review))]
  const [readable, elsewhere, entries] = await Promise.all([
    readableAmong(reviewIds, reader),
    findElsewhere(reviewIds, reader),
    inParts(reviewIds, (review) => findEntries(reader, { review, ...(kinds && { kind: kinds }) })),
  ])
  const entriesByReview = Map.groupBy(entries, ({ review }) => review)
  const elsewhereByReview = Map.groupBy(elsewhere, ({ review }) => review)
  return incidents.map((incident) => ({
    incident,
    slo: sloOf(incident, reader),
    name: serviceOf(incident, reader),
    entries: entriesByReview.get(incident.review) ?? [],
    elsewhere: elsewhereByReview.get(incident.review) ?? [],
    isHidden: !readable.has(incident.review) || hasClosedTeam(incident, reader),
  }))
}

export const incidentsOf = (rows: readonly Listed[]): Incident[] => rows.map(({ incident }) => incident)

export const inPeriod = (rows: readonly Listed[], period: Period, now: Ms): Listed[] =>
  rows.filter(({ incident }) => mayTouch(incident, period, now))

export const isLogged = ({ incident }: Listed): boolean => incident.isLogged

export const isCounted = ({ incident }: Listed): boolean => incident.counts === 'yes'

export const textsOf = ({ entries }: Listed, kinds: readonly EntryKind[]): string[] =>
  kinds.flatMap((kind) => entries.filter((entry) => entry.kind === kind).map(({ text }) => text))

/** What each row spends in a period, in seconds. Give it all rows before any filter, so that an overlap is charged the same in every list. */
export function costsIn(rows: readonly Listed[], period: Period, now: Ms): (row: Listed) => Ratio {
  const costs = new Map<string | undefined, (id: string) => Ratio>()
  for (const [slo, ofSlo] of Map.groupBy(rows, (row) => row.slo)) {
    if (!slo) continue
    const scheduled = withSchedule(slo, period, now)
    const ledger = { period: scheduled, traffic: periodTraffic(slo, scheduled, now) }
    costs.set(slo.id, incidentCosts(incidentsOf(ofSlo), ledger, now))
  }
  return ({ incident, slo }) => costs.get(slo?.id)?.(incident.id) ?? ZERO
}

/** Thousands of rows have only a few budgets between them, and exact arithmetic is slow. */
const allowedFor = cacheRecent((key: string): Ratio => {
  const [target = '', length] = key.split(' ')
  return budgetOf(targetAsRatio(target), ratio(Number(length), 1000))
})

/** The budget of the window that ends at a time, or that holds it. */
function allowedAt(slo: SloRow, end: Ms, now: Ms): Ratio {
  const objective = objectiveUntil(slo, end, now)
  const window = withSchedule(slo, periodAt(objective, Temporal.Instant.fromEpochMilliseconds(end)), now)
  return allowedFor(`${objectiveUntil(slo, window.to, now).target} ${countedLength(window)}`)
}

/** What all of each row cost, as a share of the budget at its end. Undefined if there's no such budget. */
export function budgetShares(
  rows: readonly Listed[],
  measurements: Measurements,
  now: Ms,
): (row: Listed) => number | undefined {
  const from = rows.reduce((first, { incident }) => Math.min(first, incident.startsAt), now)
  const costOf = costsIn(rows, { from, to: now, kind: 'rolling', text: '' }, now)
  return (row) => {
    const { slo, incident } = row
    if (!slo || slo.indicator) return measurements.costOf(incident)?.share
    const allowed = allowedAt(slo, Math.min(now, incident.endsAt ?? now), now)
    return shareOfBudget({ allowed }, costOf(row)) ?? undefined
  }
}
