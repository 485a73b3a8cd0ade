// The history of an SLO, which Undo goes back in.

import type { Ms, SloRow } from './schema.ts'

export const FIRST_REVISION = { removed: 0, revision: 1, history: '[]' } as const

/** How many earlier states of an SLO are kept. */
const KEPT_STATES = 50

/** The columns of an SLO that Undo brings back. */
const SLO_COLUMNS = [
  'name',
  'target',
  'window',
  'zone',
  'shared',
  'since',
  'removed',
  'indicator',
  'traffic',
  'scheduled',
  'schedule',
] as const

/** An SLO's next revision, and its history with the present state added. A state's `until` is the revision that replaced it. */
export function nextRevisionColumns(slo: SloRow): Pick<SloRow, 'revision' | 'history'> {
  const revision = slo.revision + 1
  const state = Object.fromEntries(SLO_COLUMNS.map((column) => [column, slo[column] ?? null]))
  const states = [...JSON.parse(slo.history), { ...state, until: revision }]
  return { revision, history: JSON.stringify(states.slice(-KEPT_STATES)) }
}

/** An SLO as it stands at this time. A scheduled target whose day has come counts as a change that was made then. */
export function withDueTarget(slo: SloRow, now: Ms): SloRow {
  if (!slo.scheduled) return slo
  const due: Pick<SloRow, 'target' | 'since'> = JSON.parse(slo.scheduled)
  if (due.since > now) return slo
  const unscheduled = { ...slo, scheduled: null }
  return { ...unscheduled, ...due, history: nextRevisionColumns(unscheduled).history }
}
