// Tells which channels are for incidents. Whatever is reported there and fits no SLO may be on any team's.

import type { PlaceRow } from './schema.ts'

const INCIDENT_WORDS = new Set(['inc', 'incident', 'incidents', 'outage', 'outages', 'sev', 'warroom', 'warrooms'])

/** Such as #inc-42, #inc42, #war-room or #payments-outages, or a channel that had no SLO when its watch began. It may be private. */
export function isIncidentChannel({ name, isForIncidents }: Pick<PlaceRow, 'name' | 'isForIncidents'>): boolean {
  const words = name.toLowerCase().split(/\P{L}+/u)
  const isWarRoom = words.some((word, at) => word === 'war' && words[at + 1]?.startsWith('room'))
  return isForIncidents === 1 || isWarRoom || words.some((word) => INCIDENT_WORDS.has(word))
}
