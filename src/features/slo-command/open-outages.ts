// Finishes the upgrade with what only the platform knows: whether the channel of a converted outage is public.

import type { Poster } from '../../core/platform/adapter.ts'
import type { ChannelSource } from '../../core/platform/watching.ts'
import { ifAnswered, within } from '../../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../../store/lazy-store.ts'
import { unopenedOutages } from '../../store/migrations/30-record/leftovers.ts'
import type { InPlace } from '../../store/schema.ts'
import type { OpenStore, Store } from '../../store/store.ts'
import { HOUR_MS } from '../../values/time.ts'

async function openIfPublic(channel: InPlace, channels: ChannelSource, store: Store): Promise<void> {
  const described = await ifAnswered(channels.describe(channel.workspace, channel.place))
  if (described?.isPrivate === false) await store.use(unopenedOutages).open(channel)
}

export async function openPublicOutages(
  { store, poster }: { readonly store: Store; readonly poster: Poster },
  { epochMilliseconds: now }: Temporal.Instant,
): Promise<void> {
  for (const channel of await store.use(unopenedOutages).places()) {
    const { workspace, place } = channel
    const channels = poster.channels?.(workspace)
    // A private channel stays on the list, so each is only asked about once an hour.
    if (channels && (await store.claims.claim(workspace, `opening/${place}/${Math.floor(now / HOUR_MS)}`, now)))
      await openIfPublic(channel, channels, store)
  }
}

/** Returns what to wait for before a workspace's first reply, which may come before the first tick and mustn't miss an outage. */
export function createOpening(open: OpenStore, channelsOf: Poster['channels']): (workspace: string) => Promise<void> {
  const begun = new Map<string, Promise<void>>()
  async function openAll(workspace: string): Promise<void> {
    const channels = channelsOf?.(workspace)
    if (!channels || open.isEmpty?.()) return
    const store = await open()
    const places = await store.use(unopenedOutages).places(workspace)
    await Promise.all(places.map((channel) => openIfPublic(channel, channels, store)))
  }
  // If this fails, the job does it later.
  return (workspace) =>
    begun.getOrInsertComputed(workspace, () => within(STORE_TIMEOUT_MS, openAll(workspace)).catch(() => {}))
}
