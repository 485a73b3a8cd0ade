// Turns incidents into the rows of Nines' own CSV, and shows a page of them.

import { crc32 } from 'node:zlib'
import { type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Block, buttons, text } from '../../core/reply.ts'
import { toPrecision } from '../../lib/math/rational.ts'
import { mapFields } from '../../store/incident-fields.ts'
import { printPhases } from '../../values/outage/phases.ts'
import { isoText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { countedInText } from '../record/describe.ts'
import { type Cells, writeCsv } from './csv.ts'
import { type FlatIncident, incidentLength, incidentToOutage, meanImpact, splitIntoPhases } from './flat-incident.ts'

export const csvCells = (row: FlatIncident, name: string, clock: Clock, named: (text: string) => string): Cells => ({
  slo: name,
  // An incident without a time of day gets " day" in place of the zone, which tells the import that only its date counts.
  from: row.clocked === 1 ? isoText(row.startsAt) : isoText(row.startsAt).replace('Z', ' day'),
  to: row.clocked === 1 && row.endsAt !== null ? isoText(row.endsAt) : '',
  seconds: row.endsAt === null ? '' : String(incidentLength(row, row.endsAt) / 1000),
  share: toPrecision(meanImpact(row, clock.now.epochMilliseconds), 12),
  planned: row.planned === 1 ? 'yes' : 'no',
  ...(row.planned === 2 && { excluded: 'yes' }),
  note: row.note,
  ...(row.shareOf && { share_of: row.shareOf }),
  ...(row.counted && { counted_in: countedInText(row.counted) }),
  ...(row.outage && { part_of: `o${crc32(row.outage).toString(36)}` }),
  phases: row.phases
    ? printPhases(
        splitIntoPhases(row).map((phase, at) => ({
          ...incidentToOutage(phase, clock),
          ...(at > 0 && { continues: true }),
        })),
      )
    : '',
  ...mapFields((field) => named(row[field] ?? '').replace(/^@/, '')),
  failed: row.failed ?? '',
})

/** The most characters of CSV on one page, so that it fits both a message and the form of /slo import. */
const PAGE = 2800

export function csvPage(rows: readonly Cells[], skip: number, raw: Raw, context: Pick<Context, 'button'>): Block[] {
  let end = skip
  while (end < rows.length && writeCsv(rows.slice(skip, end + 1)).length <= PAGE) end++
  const which =
    skip === 0 && end === rows.length ? 'Your incidents' : `Incidents ${skip + 1} to ${end} of ${rows.length}`
  const more =
    end < rows.length
      ? context.button('Earlier ones', sloCall('export', { ...raw, as: 'csv', skip: String(end) }))
      : undefined
  return [
    text(`${which} as CSV, the latest first.`),
    { kind: 'code', text: writeCsv(rows.slice(skip, end)) },
    ...buttons([more]),
  ]
}
