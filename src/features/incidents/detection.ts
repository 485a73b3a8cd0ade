// Finds when an outage was detected. Cards, measures and reports all go by this. It's all pure.

import type { Entry, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { startOf } from '../record/size.ts'

/** One outage of a review. */
interface ReviewedOutage {
  /** The earliest first. */
  readonly incidents: readonly Incident[]
  /** All the review's incidents, since an entry belongs to the nearest. */
  readonly all: readonly Incident[]
  readonly entries: readonly Entry[]
}

export type TimedEntry = Entry & { readonly happenedAt: Ms }

const distance = ({ startsAt, endsAt }: Incident, at: Ms): Ms => Math.max(0, startsAt - at, at - (endsAt ?? at))

/** The entries that have a time, the earliest first. Those that lie nearer to another of the review's outages are left out. */
export function timedEntriesOf({ incidents, all, entries }: ReviewedOutage): TimedEntry[] {
  const nearest = (some: readonly Incident[], at: Ms): Ms => Math.min(...some.map((each) => distance(each, at)))
  return entries
    .filter((entry): entry is TimedEntry => entry.happenedAt !== null)
    .filter(({ happenedAt }) => nearest(incidents, happenedAt) <= nearest(all, happenedAt))
    .sort((a, b) => a.happenedAt - b.happenedAt)
}

/** Of several titles or times of detection, a reader gets the latest that they may see. Setting one again renews its `addedAt`. */
export const latestOf = <L extends Entry>(entries: readonly L[]): L | undefined =>
  entries.toSorted((a, b) => a.addedAt - b.addedAt || a.number - b.number).at(-1)

export const titleEntryOf = (entries: readonly Entry[]): Entry | undefined =>
  latestOf(entries.filter(({ kind }) => kind === 'title'))

/** The detection that somebody has set, or else the timeline's first alert or report during the outage, or else in the day before it. */
export function detectionOf(outage: ReviewedOutage): TimedEntry | undefined {
  const [first] = outage.incidents
  const start = first?.phases[0]?.kind === 'timed' ? startOf(first) : undefined
  const entries = timedEntriesOf(outage).filter(
    ({ happenedAt }) => start === undefined || happenedAt >= start - DAY_MS,
  )
  const set = entries.filter(({ kind }) => kind === 'detected')
  if (set.length > 0 || start === undefined) return latestOf(set)
  const end = Math.max(...outage.incidents.map(({ endsAt }) => endsAt ?? Infinity))
  const alerts = entries.filter(
    ({ kind, role, happenedAt }) => kind === 'timeline' && role === 'detected' && happenedAt < end,
  )
  return alerts.find(({ happenedAt }) => happenedAt >= start) ?? alerts[0]
}
