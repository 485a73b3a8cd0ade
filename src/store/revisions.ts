// The history of a row, which Undo goes back in.

import type { Ms, RevisedRow, SloRow } from './schema.ts'

export const FIRST_REVISION = { removed: 0, revision: 1, history: '[]' } as const

/** How many earlier states of something are kept. */
const KEPT = 50

/** The history of a row, with what it is now added. */
const appendToHistory = (history: string, state: object): string =>
  JSON.stringify([...(JSON.parse(history) as object[]), state].slice(-KEPT))

/** A row's next revision and history. The fields are those that Undo brings back, and `until` is the revision that replaced them. `marks` are kept beside them. */
export function nextRevisionColumns<T extends RevisedRow>(
  row: T,
  fields: readonly (keyof T)[],
  marks: object = {},
): Pick<T, 'revision' | 'history'> {
  const state = Object.fromEntries(fields.map((field) => [field, row[field] ?? null]))
  return {
    revision: row.revision + 1,
    history: appendToHistory(row.history, { ...state, ...marks, until: row.revision + 1 }),
  }
}

/** The columns of an SLO that Undo brings back. */
export const SLO_COLUMNS = [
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

/** An SLO as it stands at this time. A scheduled target whose day has come counts as a change that was made then. */
export function withDueTarget(slo: SloRow, now: Ms): SloRow {
  if (!slo.scheduled) return slo
  const due: Pick<SloRow, 'target' | 'since'> = JSON.parse(slo.scheduled)
  if (due.since > now) return slo
  const until = { ...slo, scheduled: null }
  return { ...until, ...due, history: nextRevisionColumns(until, SLO_COLUMNS).history }
}
