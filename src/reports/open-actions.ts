// Loads the open actions that a report or a post tells of.

import { loadHistory } from '../incidents/actions/history.ts'
import { isOverdue, lineText } from '../incidents/lines/json.ts'
import { isOnRecord, loadIncidentsOf } from '../incidents/lines/names.ts'
import { incidentName } from '../record/describe.ts'
import { findLines, isLineFromHere, type Reader } from '../record/reader.ts'
import type { Line } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'

export interface OpenActions {
  readonly count: number
  /** Each in words, the longest overdue first. */
  readonly overdue: readonly string[]
}

/** Those of the reviews of these SLOs. With `withOwn`, also any other that this channel wrote. */
export async function loadOpenActions(
  reader: Reader,
  slos: readonly SloRow[],
  { withOwn }: { readonly withOwn: boolean },
): Promise<OpenActions> {
  const all = await findLines(reader, { kind: 'action', isDone: false })
  const [incidents, history] = await Promise.all([loadIncidentsOf(all, reader), loadHistory(all, reader)])
  const ids = new Set<string | null>(slos.map(({ id }) => id))
  const incidentOf = ({ review }: Line) => incidents.get(review)?.find(({ slo }) => ids.has(slo))
  const open = all.filter(
    (action) => isOnRecord(action, incidents) && (incidentOf(action) || (withOwn && isLineFromHere(action, reader))),
  )
  const overdue = open
    .filter((action) => isOverdue(action, reader))
    .sort((a, b) => (a.due ?? '').localeCompare(b.due ?? ''))
    .map((action) => {
      const incident = incidentOf(action)
      return `${incident ? `${incidentName(incident, reader)}, action ${action.number}: ` : ''}${lineText(action, reader, history)}`
    })
  return { count: open.length, overdue }
}
