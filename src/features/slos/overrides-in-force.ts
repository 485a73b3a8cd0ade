// Loads the overrides that are in force. The log tells which of their outages have ended since, so that none is covered if it comes back.

import type { AuditEntry, Edit, Known, Override } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Reader } from '../record/reader.ts'
import { isOpen, isRunning, lacksLength } from '../record/size.ts'

/** Whether a change has ended an outage, or taken it off its SLO. */
function endsTrouble(entry: AuditEntry): boolean {
  const { before, after } = entry as Edit<'incident'>
  if (!before || !after) return false
  if (after.isRemoved || after.slo !== (before.slo ?? after.slo)) return true
  const hadNoEnd = before.phases.some(isOpen) || lacksLength(before)
  return hadNoEnd && !isRunning(after, entry.at)
}

const wasGoingOn = ({ to, overBy }: Known): boolean => to === null && overBy === undefined

function withEnding(known: Known, since: Ms, endings: readonly AuditEntry[]): Known {
  const times = endings.filter(({ incident, at }) => incident === known.incident && at >= since).map(({ at }) => at)
  return wasGoingOn(known) && times.length > 0 ? { ...known, overBy: Math.min(...times) } : known
}

/** Takes one query, and a second if an override was made during an outage. */
export async function loadOverrides({ queries, workspace, now }: Reader): Promise<Override[]> {
  const overrides = await queries.overrides(workspace, now)
  const incident = overrides.flatMap(({ known }) => known.filter(wasGoingOn).map((each) => each.incident))
  if (incident.length === 0) return overrides
  const entries = await queries.find('entry', { workspace, incident, kind: 'incident', isWaiting: false })
  const endings = entries.filter(endsTrouble)
  return overrides.map((override) => ({
    ...override,
    known: override.known.map((each) => withEnding(each, override.since, endings)),
  }))
}
