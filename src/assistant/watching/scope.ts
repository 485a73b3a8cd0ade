// What all parts of watching work with, whether a member has given an order or nobody has asked, and how they post and log.

import { takesIncidents } from '../../core/access/rules.ts'
import { asAnyReader, strangersIn } from '../../core/access/viewer.ts'
import { type Asker, nobodyIn, placeOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import { mayHaveOutsiders } from '../../core/platform/adapter.ts'
import type { ChannelSource } from '../../core/platform/watching.ts'
import { type Block, compact, type Reply, type Span, text } from '../../core/reply.ts'
import type { Watcher } from '../../core/services/message-reader.ts'
import { openReader, type ReadContext, type Reader } from '../../features/record/reader.ts'
import { newId } from '../../features/record/rows.ts'
import { recordWrites } from '../../features/record/saving/writes.ts'
import { storedPastReadings } from '../../store/queries/past-readings.ts'
import { watchQueries } from '../../store/queries/watches.ts'
import type { InPlace, Ms, SloRow } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import type { Store } from '../../store/store.ts'
import { isPattern } from './watch.ts'

type WatchContext = ReadContext & Pick<Context, 'typed' | 'model' | 'button'>

/** Its `place` is where the order was given, or else the channel that the work is for. */
export interface Scope<C extends WatchContext = WatchContext> extends InPlace {
  readonly context: C
  readonly watcher: Pick<Watcher, 'poster' | 'pastDays' | 'refresh'>
  readonly channels: ChannelSource
  readonly store: Store
  readonly watches: ReturnType<typeof watchQueries>
  readonly pastReadings: ReturnType<typeof storedPastReadings>
  readonly now: Ms
}

/** The scope of a reading, in the watched channel. */
export type Watched = Scope & { readonly watch: WatchRow }

/** Does work that nobody has asked for. Resolves to undefined if this process doesn't have the channel's platform. */
export type AsChannel = <T>(
  channel: InPlace & { readonly zone?: string; readonly canWait?: true },
  now: Ms,
  work: (scope: Scope) => Promise<T>,
) => Promise<T | undefined>

/** Puts together what watching works with in the asker's channel. Undefined unless this process can read the workspace's channels. */
export async function openScope<C extends WatchContext>(
  context: C,
  watcher: Scope['watcher'],
): Promise<Scope<C> | undefined> {
  const { asker } = context
  const { workspace } = asker
  const channels = watcher.poster.channels?.(workspace)
  if (!channels) return undefined
  const store = await context.store()
  const queries = { watches: store.use(watchQueries), pastReadings: store.use(storedPastReadings) }
  const now = asker.now.epochMilliseconds
  return { workspace, place: placeOf(asker), context, watcher, channels, store, ...queries, now }
}

/** The asker for work that nobody has asked for: no person, in that channel, with the platform's answers on its guests and names. */
export function watchAsker({ workspace, place }: InPlace, { poster }: Scope['watcher'], now: Ms): Asker {
  const channels = poster.channels?.(workspace)
  return {
    ...nobodyIn({ workspace, place }, Temporal.Instant.fromEpochMilliseconds(now)),
    isUnasked: true,
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
    isRestricted: async (person) => person !== undefined && ((await channels?.isGuest(workspace, person)) ?? true),
    hasOutsiders: () => mayHaveOutsiders(poster, { workspace, place }),
    hasGuests: async () => (await poster.hasGuests?.(workspace, place)) ?? false,
  }
}

/** The record as a channel's members read it, whoever has given the order. */
export function readerIn(channel: InPlace, { context, watcher, channels, now }: Scope): Promise<Reader> {
  const { store, prometheus, zones } = context
  return openReader({ asker: watchAsker(channel, watcher, now), store, prometheus, channels, zones, thread: {} })
}

/** The record as far as it may be posted in the context's channel. */
export const openPosting = async <C extends ReadContext>(context: C): Promise<Reader<C>> =>
  openReader({ ...context, asker: await asAnyReader(context) })

/** The SLOs whose outages a channel's watch looks for: its own, and the open ones. */
export const watchedSlos = ({ slos, viewer }: Reader): SloRow[] => slos.filter((slo) => takesIncidents(viewer, slo))

export const asNotice = (blocks: readonly Block[]): Reply => ({ blocks, answer: { type: 'watch-notice' } })

export const post = ({ watcher }: Scope, { workspace, place }: InPlace, key: string, blocks: readonly Block[]) =>
  watcher.poster.post(workspace, place, asNotice(blocks), key)

export const tell = (scope: Scope, channel: InPlace, key: string, ...words: (string | Span)[]) =>
  post(scope, channel, key, [text(...words)])

/** Where to post news of a watch: in the channel that ordered it, or in the watched one if guests or another company read along in the first. */
export async function ordererOf(watch: WatchRow, { context, watcher, now }: Scope): Promise<InPlace> {
  const orderer = { workspace: watch.workspace, place: watch.orderedIn || watch.place }
  if (orderer.place === watch.place) return watch
  return (await strangersIn({ ...context, asker: watchAsker(orderer, watcher, now) })) ? watch : orderer
}

/** Logs that a watch has begun or ended, for the watched channel and for a channel that has given the order. */
export async function logWatchChange(watch: WatchRow, act: 'watch' | 'unwatch', scope: Scope): Promise<void> {
  const { workspace, context, store, now } = scope
  const { person, direct, isUnasked } = context.asker
  const isOrderedInChannel = !direct && !isUnasked
  for (const place of new Set(compact([!isPattern(watch) && watch.place, isOrderedInChannel && scope.place]))) {
    const purpose = place === watch.place ? 'own-channel' : 'other-channel'
    await store.use(recordWrites).logWatch({ workspace, place, change: newId(), at: now, person, act, purpose })
  }
}
