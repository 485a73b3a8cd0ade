// Joins the rows of one incident, such as its phases on a status page. Left apart, they'd shorten the time to repair.

import { plural } from '../../../lib/format/numbers.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import type { Row } from '../../../values/table/table.ts'
import { type FlatIncident, withPhases } from '../flat-incident.ts'
import type { Findings } from './details.ts'
import type { Sheet } from './sheet.ts'

export type NewIncident = Omit<FlatIncident, 'number'> & Findings

export interface IncidentPart {
  readonly row: Row
  readonly incident: NewIncident
}

/**
 * Joins the rows that belong to one incident. Rows belong together if they have the same id and their times touch or
 * overlap. Without an id, they need the same note, and one has to end as the next begins.
 */
export function joinIncidentRows(parts: readonly IncidentPart[], sheet: Sheet): readonly NewIncident[] {
  const whole = new Map(parts.map((part) => [part, part.incident]))
  const latest = new Map<string, IncidentPart>()
  for (const part of parts.toSorted((a, b) => a.incident.startsAt - b.incident.startsAt)) {
    const { incident: next, row } = part
    const [id] = sheet.cells(row, 'id')
    const key = [next.slo, next.planned, next.shareOf, id?.text ?? `\t${next.note}`].join('\t')
    const first = latest.get(key)
    const before = first && whole.get(first)
    const both = before && mergeIncidents(before, next, id !== undefined)
    if (before && id) sheet.used.add(id.column)
    if (before && id && !both)
      sheet.assumptions.add(
        `Rows with the same ${quoted(id.column.name)} stay apart if one doesn't go on from the other.`,
      )
    if (!both) latest.set(key, part)
    else whole.set(first, both).delete(part)
  }
  const count = parts.length - whole.size
  if (count > 0) sheet.assumptions.add(`I joined ${plural(count, 'row')} to an earlier row of the same incident.`)
  return [...whole.values()]
}

function mergeIncidents(first: NewIncident, next: NewIncident, mayOverlap: boolean): NewIncident | undefined {
  if (next.phases || !first.clocked || !next.clocked || first.endsAt === null) return undefined
  const gap = next.startsAt - first.endsAt
  // A phase may end at 14:09:59 and the next begin at 14:10:00.
  if (gap > 1000 || (gap < 0 && !mayOverlap)) return undefined
  const note = first.note || next.note
  if (!first.phases && first.share === next.share)
    return { ...first, endsAt: next.endsAt && Math.max(first.endsAt, next.endsAt), note }
  if (gap < 0) return undefined
  // Each row keeps its own impact, because an average would hide the worst minutes from whatever overlaps them.
  const phases = [...(first.phases ?? [first]), { ...next, startsAt: first.endsAt }]
  return unlessRefused(() => {
    const { number: _, ...joined } = withPhases({ ...first, note, number: 0 }, phases)
    return joined
  })
}
