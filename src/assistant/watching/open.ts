// Puts the reading of messages together for the bot: what the operator allows, the watcher, and what a command reads first.

import { viewerOf } from '../../core/access/viewer.ts'
import type { Asker } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import type { MessageReader } from '../../core/services/message-reader.ts'
import { recordQueries } from '../../features/record/queries.ts'
import { within } from '../../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../../store/lazy-store.ts'
import type { OpenStore } from '../../store/store.ts'
import { withChannelMessages } from '../messages/channel.ts'
import { readBefore } from '../messages/read-before.ts'
import { createWatcher, type RunningWatcher, type WatcherOptions } from './watcher.ts'

const VERDICT_WAITS_MS = 20_000

interface Allowed extends Pick<MessageReader<Context>, 'readsThreads' | 'overhears' | 'readsChannels'> {
  readonly watches: boolean
  readonly pastDays: number
}

export function openMessageReader(
  { readsThreads, overhears, readsChannels, watches, pastDays }: Allowed,
  options: Omit<WatcherOptions, 'isOn' | 'pastDays'> &
    Pick<MessageReader<Context>, 'readExport'> & { readonly verdictWaitsMs?: number | undefined },
): { readonly messageReader: MessageReader<Context>; readonly watcher: RunningWatcher } {
  const { readExport, verdictWaitsMs = VERDICT_WAITS_MS } = options
  const watcher = createWatcher({ ...options, isOn: watches, pastDays })
  const messageReader: MessageReader<Context> = {
    readsThreads,
    overhears,
    readsChannels,
    readExport,
    watcher,
    verdictWaitsMs,
    readBefore,
  }
  return { messageReader, watcher }
}

/** The asker, with a way to read their channel. If the platform or the store fails, only their thread is read. */
export function readingChannel(asker: Asker, store: OpenStore): Promise<Asker> {
  const { workspace, place, thread } = viewerOf(asker)
  async function hasReview(): Promise<boolean> {
    if (thread === undefined) return false
    return (await (await store()).use(recordQueries).find('review', { workspace, place, thread })).length > 0
  }
  return withChannelMessages(asker, () => within(STORE_TIMEOUT_MS, hasReview())).catch(() => asker)
}
