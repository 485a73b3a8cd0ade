// Writes incidents as CSV. What people wrote stays text: a cell that a spreadsheet would take for a formula begins with an apostrophe.

import { crc32 } from 'node:zlib'
import { type Raw, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Block, buttons, text } from '../../../core/reply.ts'
import { FORMULA, rowsToCsv } from '../../../lib/format/text.ts'
import { toPrecision } from '../../../lib/math/rational.ts'
import { FIELD_NAMES, mapFields } from '../../../store/incident-fields.ts'
import { printPhases } from '../../../values/outage/options.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { dateOf } from '../../../values/time.ts'
import { isoText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { countedInText } from '../../record/describe.ts'
import { type FlatIncident, incidentLength, meanImpact, ROW_KIND } from '../flat-incident.ts'

/** `part_of` is the same for the incidents of one outage that hit several services. */
export const COLUMNS = [
  'slo',
  'from',
  'to',
  'seconds',
  'share',
  'planned',
  'note',
  'share_of',
  'phases',
  ...FIELD_NAMES,
  'part_of',
  'failed',
  'excluded',
  'counted_in',
] as const
export type Cells = { readonly [Name in (typeof COLUMNS)[number]]?: string }

const ONLY_IF_USED: readonly string[] = ['excluded', 'share_of', 'part_of', 'counted_in']

/** The text of a cell without the apostrophe that kept it from being a formula. */
export const stripFormulaGuard = (text: string): string =>
  text.startsWith("'") && FORMULA.test(text.slice(1)) ? text.slice(1) : text

export function writeCsv(rows: readonly Cells[]): string {
  const names = COLUMNS.filter((name) => !ONLY_IF_USED.includes(name) || rows.some((row) => row[name]))
  return rowsToCsv([names, ...rows.map((row) => names.map((name) => row[name] ?? ''))])
}

/** Converts one phase of an incident to the outage that `printPhases` takes. */
function phaseToOutage(
  { startsAt, endsAt, clocked, share, shareOf, planned }: FlatIncident,
  continues: boolean,
  clock: Clock,
): Outage {
  const [part = 1, whole = 1] = share.split('/').map(Number)
  return {
    seconds: ((endsAt ?? clock.now.epochMilliseconds) - startsAt) / 1000,
    day: dateOf(startsAt, clock.zone).toString(),
    ...(clocked === 1 && { from: startsAt }),
    ...(part !== whole && { percent: exact((100 * part) / whole) }),
    ...(part !== whole && shareOf && { of: shareOf }),
    ...(endsAt === null && { running: true }),
    ...(planned > 0 && { planned: true }),
    ...(continues && { continues }),
  }
}

/** The cells of an incident's row, on the SLO called `name`. `named` replaces a mention with the person's name. */
export const csvCells = (row: FlatIncident, name: string, clock: Clock, named: (text: string) => string): Cells => ({
  slo: name,
  // An incident without a time of day gets " day" in place of the zone, which tells the import that only its date counts.
  from: row.clocked === 1 ? isoText(row.startsAt) : isoText(row.startsAt).replace('Z', ' day'),
  to: row.clocked === 1 && row.endsAt !== null ? isoText(row.endsAt) : '',
  seconds: row.endsAt === null ? '' : String(incidentLength(row, row.endsAt) / 1000),
  share: toPrecision(meanImpact(row, clock.now.epochMilliseconds), 12),
  planned: row.planned === ROW_KIND.planned ? 'yes' : 'no',
  ...(row.planned === ROW_KIND.excluded && { excluded: 'yes' }),
  note: row.note,
  ...(row.shareOf && { share_of: row.shareOf }),
  ...(row.counted && { counted_in: countedInText(row.counted) }),
  ...(row.outage && { part_of: `o${crc32(row.outage).toString(36)}` }),
  phases: row.phases
    ? printPhases(row.phases.map((phase, at) => phaseToOutage({ ...row, ...phase }, at > 0, clock)))
    : '',
  ...mapFields((field) => named(row[field] ?? '').replace(/^@/, '')),
  failed: row.failed ?? '',
})

/** The most characters of CSV on one page, so that it fits both a message and the form of /slo import. */
const PAGE = 2800

/** Shows as many rows as fit a page, from `skip` on, with a button for the next page. */
export function csvPage(rows: readonly Cells[], skip: number, raw: Raw, context: Pick<Context, 'button'>): Block[] {
  let end = skip
  while (end < rows.length && writeCsv(rows.slice(skip, end + 1)).length <= PAGE) end++
  const which =
    skip === 0 && end === rows.length ? 'Your incidents' : `Incidents ${skip + 1} to ${end} of ${rows.length}`
  const nextPage = sloCall('export', { ...raw, as: 'csv', skip: String(end) })
  return [
    text(`${which} as CSV, the latest first.`),
    { kind: 'code', text: writeCsv(rows.slice(skip, end)) },
    ...buttons([end < rows.length && context.button('Earlier ones', nextPage)]),
  ]
}
