// Tells which channels are for incidents. Whatever is told there and fits no SLO may be on any team's.

import type { PlaceRow } from './schema.ts'

const INCIDENT_WORDS = new Set(['inc', 'incident', 'incidents', 'outage', 'outages', 'sev', 'warroom'])

/** Such as #inc-42, #inc42 or #payments-outages, or a channel that had no SLO when its watch began. It may be private. */
export function isIncidentChannel({ name, isForIncidents }: Pick<PlaceRow, 'name' | 'isForIncidents'>): boolean {
  const words = name.toLowerCase().split(/\P{L}+/u)
  return isForIncidents === 1 || words.some((word) => INCIDENT_WORDS.has(word))
}
