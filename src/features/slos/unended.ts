// Finds planned work and excluded outages that nobody has ended for a day. They may have turned into an outage that counts.

import { isDeepStrictEqual } from 'node:util'
import type { AuditEntry, Edit, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Reader } from '../record/reader.ts'
import { isRunning, startOf } from '../record/size.ts'
import type { Budget } from './budget.ts'

export interface Unended {
  readonly incident: Incident
  /** When its day was up. */
  readonly since: Ms
}

/** A report that was dismissed is no outage, so nobody has to end it. */
function needsEnd(incident: Incident, now: Ms): boolean {
  const isLeftOut = incident.counts === 'planned' || (incident.counts === 'excluded' && incident.isLogged)
  return isLeftOut && isRunning(incident, now) && now - startOf(incident) > DAY_MS
}

function statesFigures(entry: AuditEntry): boolean {
  const { before, after } = entry as Edit<'incident'>
  return before?.counts !== after?.counts || !isDeepStrictEqual(before?.phases, after?.phases)
}

/** Takes one query, or none without such an incident, and returns what picks a budget's latest. The day runs from its last figures or decision. */
export async function loadUnended(
  budgets: readonly Budget[],
  { queries, workspace, now }: Reader,
): Promise<(budget: Budget) => Unended | undefined> {
  const openIn = ({ incidents }: Budget): Incident[] => incidents.filter((each) => needsEnd(each, now))
  const incident = budgets.flatMap(openIn).map(({ id }) => id)
  const filter = { workspace, incident, kind: 'incident', isWaiting: false } as const
  const entries = incident.length > 0 ? (await queries.find('entry', filter)).filter(statesFigures) : []
  function withDeadline(open: Incident): Unended {
    const times = entries.filter((entry) => entry.incident === open.id).map(({ at }) => at)
    return { incident: open, since: Math.max(open.toldAt, ...times) + DAY_MS }
  }
  return (budget) =>
    openIn(budget)
      .map(withDeadline)
      .sort((a, b) => a.since - b.since)
      .findLast(({ since }) => since <= now)
}
