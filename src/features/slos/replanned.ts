// Finds the outages that somebody has marked as planned afterwards. That gives budget back, as an exclusion does.

import type { AuditEntry, Edit, Incident } from '../../store/record.ts'
import type { Reader } from '../record/reader.ts'
import type { Budget } from './budget.ts'

export const isReplanning = ({ kind, before, after }: Edit): boolean =>
  kind === 'incident' && before !== null && before.counts !== 'planned' && after?.counts === 'planned'

/** A part that is marked as planned becomes a new incident. */
const isAfterwards = (entry: AuditEntry): boolean => isReplanning(entry as Edit) || entry.purpose === 'planned-part'

/** Takes one query, or none without a planned incident, and returns what picks them for a budget. */
export async function loadReplanned(
  budgets: readonly Budget[],
  { queries, workspace }: Reader,
): Promise<(budget: Budget) => Incident[]> {
  const plannedIn = ({ incidents }: Budget): Incident[] => incidents.filter(({ counts }) => counts === 'planned')
  const incident = budgets.flatMap(plannedIn).map(({ id }) => id)
  const entries = incident.length > 0 ? await queries.find('entry', { workspace, incident, isWaiting: false }) : []
  const ids = new Set(entries.flatMap((entry) => (!entry.undoes && isAfterwards(entry) ? entry.incident : [])))
  return (budget) => plannedIn(budget).filter(({ id }) => ids.has(id))
}
