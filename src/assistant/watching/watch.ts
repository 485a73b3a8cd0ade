// The kinds of watches, and their limits.

import type { Reader } from '../../features/record/reader.ts'
import { isIncidentChannel } from '../../store/incident-channel.ts'
import type { InPlace, Ms, WatchRow } from '../../store/schema.ts'
import { ACTIVE_STATES } from '../../store/watches.ts'

export const READ_AFTER_MS = 15 * 60_000
export const QUIET_DAYS = 14
export const MOST_CHANNELS = 1000

export const keyOf = ({ workspace, place }: InPlace): string => `${workspace} ${place}`

export const isPattern = ({ place }: Pick<InPlace, 'place'>): boolean => place.endsWith('*')
export const isReading = (watch: WatchRow): boolean => watch.state === 'on' && !isPattern(watch)
export const isActive = ({ state }: WatchRow): boolean => ACTIVE_STATES.includes(state)
export const fitsPattern = (name: string, { place }: Pick<InPlace, 'place'>): boolean =>
  name.toLowerCase().startsWith(place.slice(0, -1))

/** A private channel is only watched from inside, and for itself. */
export const mayBePrivate = ({ place, orderedIn, pattern, isForAll }: WatchRow): boolean =>
  orderedIn === place && !pattern && !isForAll

/** Whether people in a channel are told of a watch unasked. One of another team's channel is no business of theirs. */
export const concerns = (watch: WatchRow, here: string): boolean =>
  watch.isForAll === 1 || watch.place === here || watch.orderedIn === here

export const hasOwnSlo = ({ slos, viewer }: Reader): boolean => slos.some(({ place }) => place === viewer.place)

/** Whether a public channel whose watch begins now is an incident channel. */
export const isForIncidents = (name: string, reader: Reader): boolean =>
  isIncidentChannel({ name, isForIncidents: hasOwnSlo(reader) ? 0 : 1 })

/** Other channels' messages point to these, so they're read first. */
export const isReadFirst = ({ name }: WatchRow): boolean => isIncidentChannel({ name, isForIncidents: 0 })

export const inReadingOrder = (watches: readonly WatchRow[]): WatchRow[] =>
  watches.toSorted((a, b) => Number(isReadFirst(b)) - Number(isReadFirst(a)))

/** A row from now on, without a name or anybody who has ordered it. */
export function bareWatch({ workspace, place }: InPlace, state: WatchRow['state'], now: Ms): WatchRow {
  const order = { setBy: '', orderedIn: '', orderedAt: now, zone: 'UTC' }
  return { workspace, place, state, name: '', pattern: null, isForAll: 0, ...order, since: now, sweptAt: now }
}

/** What a watch is called in a channel. */
export function watchText(watch: WatchRow, here: string): string {
  if (watch.place === here) return 'this channel'
  if (isPattern(watch)) return watch.place
  return watch.name ? `#${watch.name}` : 'a deleted channel'
}
