// The kinds of watches, their limits, the reasons why messages stay unread, and the list of watches in memory.

import type { Reader } from '../../features/record/reader.ts'
import { isIncidentChannel } from '../../store/queries/place-states.ts'
import { ACTIVE_STATES, watchQueries } from '../../store/queries/watches.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import type { MissedMessagesRow, PastObstacle, WatchRow } from '../../store/schema-watches.ts'
import type { OpenStore } from '../../store/store.ts'

export const READ_AFTER_MS = 15 * 60_000
export const QUIET_DAYS = 14
export const MOST_CHANNELS = 1000

export const keyOf = ({ workspace, place }: InPlace): string => `${workspace} ${place}`

export const isPattern = ({ place }: Pick<InPlace, 'place'>): boolean => place.endsWith('*')
export const isReading = (watch: WatchRow): boolean => watch.state === 'on' && !isPattern(watch)
export const isActive = ({ state }: WatchRow): boolean => ACTIVE_STATES.includes(state)
export const fitsPattern = (name: string, { place }: Pick<InPlace, 'place'>): boolean =>
  name.toLowerCase().startsWith(place.slice(0, -1))

/** Whether a watch may read a private channel: it was ordered from inside, without a pattern, and isn't for all teams. */
export const mayBePrivate = ({ place, orderedIn, pattern, isForAll }: WatchRow): boolean =>
  orderedIn === place && !pattern && !isForAll

/** Whether people in a channel are told of a watch unasked. One of another team's channel is no business of theirs. */
export const concerns = (watch: WatchRow, here: string): boolean =>
  watch.isForAll === 1 || watch.place === here || watch.orderedIn === here

export const hasOwnSlo = ({ slos, viewer }: Reader): boolean => slos.some(({ place }) => place === viewer.place)

/** Whether a public channel whose watch begins now is an incident channel. */
export const isForIncidents = (name: string, reader: Reader): boolean =>
  isIncidentChannel({ name, isForIncidents: hasOwnSlo(reader) ? 0 : 1 })

export const hasIncidentName = (name: string): boolean => isIncidentChannel({ name, isForIncidents: 0 })

/** Whether a watch is of an incident channel. Other channels' messages point to those, so they're read first. */
export const isReadFirst = ({ name }: WatchRow): boolean => hasIncidentName(name)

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

/** Why messages are unread for now. A later reading may still get them. */
export type Delay = 'slow' | 'limit' | 'model' | 'unusable' | 'no-model' | 'platform' | 'elsewhere'

/** Each follows "because". */
export const BECAUSE: Record<Delay | PastObstacle | MissedMessagesRow['reason'], string> = {
  slow: 'the reading is still under way',
  limit: 'the daily limit is used up',
  model: "the language model isn't answering",
  unusable: "I can't use the language model's replies",
  'no-model': 'I have no language model for watching',
  platform: 'a request to the chat or my database failed',
  elsewhere: "this copy of me doesn't read channels",
  skipped: 'the language model kept failing on a message',
  gone: 'I have no access there',
  archived: "it's archived",
  shared: 'another company can read along',
  private: "it's private",
  renamed: 'its name no longer fits the pattern',
  'no-slo': "there's no SLO to count its outages on",
  quiet: 'it had gone quiet',
  stopped: 'watching was stopped there',
  untold: "I couldn't post my notice there",
}

export type KnownWatches = ReturnType<typeof createKnownWatches>

/**
 * Keeps all workspaces' watches in memory, so that an event from a channel that nobody watches costs no query.
 * @param isOn without it, no channel counts as watched
 */
export function createKnownWatches(store: OpenStore, isOn: boolean) {
  let byWorkspace = new Map<string, WatchRow[]>()
  let reading = new Map<string, WatchRow>()
  let ever = new Set<string>()
  return {
    async refresh(): Promise<void> {
      if (!isOn || store.isEmpty?.()) return
      const watches = (await store()).use(watchQueries)
      const active = await watches.active()
      byWorkspace = Map.groupBy(active, ({ workspace }) => workspace)
      reading = new Map(active.filter(isReading).map((watch) => [keyOf(watch), watch]))
      ever = new Set((await watches.ever()).map(keyOf))
    },
    workspaces: (): string[] => [...byWorkspace.keys()],
    /** The watches that are on, or about to be. */
    ofWorkspace: (workspace: string): readonly WatchRow[] => byWorkspace.get(workspace) ?? [],
    /** The watch that reads this channel. */
    find: (channel: InPlace): WatchRow | undefined => reading.get(keyOf(channel)),
    /** Whether a channel is watched or once was, and so may have entries from its messages. */
    wasWatched: (channel: InPlace): boolean => ever.has(keyOf(channel)),
  }
}
