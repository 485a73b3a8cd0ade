// Keeps each channel's stored state current: at its first use, and by a sweep. Events come through `Bot.notePlace`.

import { cachePerObject } from '../../lib/runtime/recent.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { type PlaceState, placeStates } from '../../store/queries/place-states.ts'
import type { InPlace, Ms, PlaceRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import type { ChannelSource } from '../platform/watching.ts'
import { UNCHECKED } from '../refusals.ts'

const MINUTE_MS = 60_000
/** With a tick's delay and one retry, a channel that has turned private is closed within five minutes. */
const SWEEP_MS = 3 * MINUTE_MS
const SWEEP_WAITS_MS = 20_000
const SWEEPS_AT_ONCE = 20

interface Visit {
  readonly asker: { readonly now: Temporal.Instant; readonly direct: boolean; readonly readOnly?: string | undefined }
  readonly channels?: ChannelSource | undefined
}

/** One input opens several readers, and shouldn't wait for a silent platform in each. */
const askedAt = cachePerObject((_now: Temporal.Instant) => new Set<string>())

/** The channel's state, for which the platform is only asked if it has never answered. Undefined for a direct chat. */
export async function loadPlace(
  where: InPlace,
  { asker, channels }: Visit,
  store: Store,
): Promise<PlaceState | undefined> {
  if (asker.direct) return undefined
  const { workspace, place } = where
  const states = store.use(placeStates)
  const stored = await states.find(where)
  const isKnown = stored !== undefined && stored.visibility !== 'unknown'
  // A place that couldn't be checked may be a direct chat, which has no state.
  if (isKnown || asker.readOnly === UNCHECKED || !channels?.locate) return stored
  const alreadyAsked = askedAt(asker.now)
  const key = `${workspace} ${place}`
  if (alreadyAsked.has(key)) return stored
  const facts = (await ifAnswered(channels.locate(workspace, [place])))?.get(place)
  alreadyAsked.add(key)
  const now = asker.now.epochMilliseconds
  const noting = facts ? states.note(where, facts, now) : states.note(where, { visibility: 'unknown', name: '' }, 0)
  // A database that can't save still answers questions, and takes the channel for closed.
  await noting.catch(() => {})
  return states.find(where)
}

/** Asks the platform about one workspace's channels, and stores what has changed. If one gets no answer, it retries in a minute. */
async function refreshChannels(
  rows: readonly PlaceRow[],
  channels: ChannelSource | undefined,
  store: Store,
  now: Ms,
): Promise<void> {
  const states = store.use(placeStates)
  const [first] = rows
  if (!first || !channels?.locate) return
  const stored = new Map(rows.map(({ place, visibility }) => [place, visibility]))
  const answers = await ifAnswered(channels.locate(first.workspace, [...stored.keys()], stored), SWEEP_WAITS_MS)
  for (const row of rows) {
    const facts = answers?.get(row.place)
    const isSame = facts?.visibility === row.visibility && [row.name, ''].includes(facts.name)
    if (facts && !isSame) await states.note(row, facts, now)
  }
  // One channel that is due brings all of its workspace along.
  const unanswered = rows.find(({ place, visibility }) => !answers?.has(place) && visibility !== 'missing')
  if (unanswered) await states.retry(unanswered, now, now - SWEEP_MS + MINUTE_MS)
}

/** Asks the platform about all stored channels. A workspace that is silent or fails doesn't keep the others waiting. */
export async function sweepPlaces(
  store: Store,
  channelsOf: (workspace: string) => ChannelSource | undefined,
  now: Ms,
): Promise<void> {
  const states = store.use(placeStates)
  const due = (await states.due(now - SWEEP_MS)).values()
  const failures: unknown[] = []
  async function work(): Promise<void> {
    for (const workspace of due) {
      const claiming = states.claim(workspace, now - SWEEP_MS, now)
      await claiming
        .then((rows) => refreshChannels(rows, channelsOf(workspace), store, now))
        .catch((error) => failures.push(error))
    }
  }
  await Promise.all(Array.from({ length: SWEEPS_AT_ONCE }, work))
  if (failures.length > 0) throw failures[0]
}
