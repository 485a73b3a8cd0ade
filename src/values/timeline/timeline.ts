// Reads a pasted timeline: first its layout, then when each line happened, then what each line is in the incident.

import { cut } from '../../lib/format/text.ts'
import { withIanaName, zoneFor } from '../time-zones.ts'
import { placeInTime, type TimedLine, type TimelineContext } from './instants.ts'
import type { Layout } from './layout.ts'
import { pickedRoles } from './picked.ts'
import { findRoles, type Roles } from './roles.ts'

export { findTimeline } from './find.ts'

export interface Timeline extends Roles {
  /** The zone that its times are in. */
  readonly zone: string
  /** How many lines have a time or a date that doesn't exist. */
  readonly unread: number
}

/** The zone that a timeline names for its times, as it's written. */
export const zoneNameOf = ({ zoneName, entries }: Layout): string | undefined =>
  zoneName ?? entries.find(({ stamp }) => stamp.zoneName)?.stamp.zoneName

/** Undefined if no line has a real time. */
export function readTimeline(layout: Layout, setting: TimelineContext): Timeline | undefined {
  const zoneName = zoneNameOf(layout)
  const zone = withIanaName(zoneFor(zoneName, setting.zone))
  const timed = placeInTime(layout, { ...setting, zoneName })
  if (timed.length === 0) return undefined
  const found = findRoles(timed, layout.isProse)
  const roles = layout.picks ? pickedRoles(layout.picks, found) : found
  return { ...roles, zone, unread: layout.entries.length - timed.length }
}

const LONGEST_LABEL = 60

/** "14:02 errors start", short enough for a button. */
export function lineLabel({ at, text }: TimedLine, zone: string): string {
  const local = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone)
  const time = local.toPlainTime().toString({ smallestUnit: 'minute' })
  // A step that was only tried keeps its time in its words.
  const label = `${text.includes(`at ${time}`) ? '' : `${time} `}${text.replace(/\.$/, '')}`
  return label.length > LONGEST_LABEL ? `${cut(label, LONGEST_LABEL - 1)}…` : label
}
