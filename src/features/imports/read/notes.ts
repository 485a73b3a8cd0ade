// Words for a preview: what a table adds up to, and how it was read.

import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Column } from '../../../values/table/columns.ts'
import { lengthText } from '../../record/describe.ts'
import { incidentLength } from '../flat-incident.ts'
import { firstFew, SHOWN } from './first-few.ts'
import type { ParsedIncidentTable } from './incidents.ts'
import type { NewIncident } from './join.ts'
import type { Match } from './known.ts'

export const MAY_SAY_PLANNED: readonly Column['role'][] = ['planned', 'unplanned', 'kind']

/** Sums up the incidents, as in "1 hour 17 minutes in all, 1 planned, 1 still running". */
export function totalText(incidents: readonly NewIncident[]): string {
  const length = incidents.reduce(
    (sum, each) => sum + (each.endsAt === null ? 0 : incidentLength({ ...each, number: 0 }, 0)),
    0,
  )
  const planned = incidents.filter((each) => each.planned === 1).length
  const excluded = incidents.filter((each) => each.planned === 2).length
  const running = incidents.filter(({ endsAt }) => endsAt === null).length
  return [
    length && `${lengthText(length)} in all`,
    planned && `${planned} planned`,
    excluded && `${excluded} excluded`,
    running && `${running} still running`,
  ]
    .filter(Boolean)
    .join(', ')
}

const columnLabel = ({ name, index }: Column): string => (name ? quoted(name, 40) : `column ${index + 1}`)
const columnLabels = (columns: readonly Column[]): string =>
  listText(firstFew([...new Set(columns.map(columnLabel))], 25))

/** Says what was left out, assumed and used. */
export function readingNotes(
  { used, unused, assumptions, remarks, leftOut }: ParsedIncidentTable,
  outdated: readonly Match[],
): string {
  const kept = listText(firstFew(outdated.map(({ logged }) => `#${logged.number}`)))
  const left = [...leftOut].map(
    ([why, rows]) => `${rows.length === 1 ? rows[0]?.where.toLowerCase() : plural(rows.length, 'row')} (${why})`,
  )
  const notes = [
    left.length > 0 && `I left out ${listText(firstFew(left))}.`,
    outdated.length > 0 &&
      `The file has other times for ${kept}. I kept what's logged, which you can change with /slo edit.`,
    remarks.join(' '),
    assumptions.slice(0, SHOWN).join(' '),
    assumptions.length > SHOWN && `I matched ${plural(assumptions.length - SHOWN, 'more name')} in the same way.`,
    used.length > 0 &&
      `I used ${columnLabels(used)}.${unused.length > 0 ? ` I didn't use ${columnLabels(unused)}.` : ''}`,
  ]
  return notes.filter(Boolean).join('\n')
}
