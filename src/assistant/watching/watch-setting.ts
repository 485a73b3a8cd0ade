// How the findings of a watched channel are saved: its entries are that channel's, and its outages count on the SLOs that they name.

import { isIncidentChannel } from '../../core/platform/history.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { openReader, type Reader } from '../../features/record/reader.ts'
import { originOf } from '../../features/record/rows.ts'
import { sourcesOf } from '../../store/entries.ts'
import type { Entry } from '../../store/record.ts'
import { loadRelevantRecord } from '../messages/load-record.ts'
import { type MessageItem, type Messages, wordsOf } from '../messages/reading/items.ts'
import { reachOn, type Setting } from '../messages/setting.ts'
import { deletedKey, loadLeftOut } from './failures.ts'
import { type Watched, watchedSlos } from './scope.ts'
import { mayBePrivate } from './watch.ts'

/** The id of the conversation that a message belongs to: all of an incident's own channel, or else its thread. Null at the top level. */
export function conversationOf(message: MessageItem | undefined, { watch, channels }: Watched): string | null {
  if (isIncidentChannel(watch.name)) return `channel/${watch.place}`
  return message?.in?.thread ? channels.conversationOf(watch.place, message.in.thread) : null
}

/** The message where an outage's review begins: the first of its own that stands in a thread, or else the first. */
export function homeMessage(sources: readonly MessageItem[]): MessageItem | undefined {
  const withoutContext = sources.filter(({ isContext }) => !isContext)
  return withoutContext.find((each) => each.in?.thread) ?? withoutContext[0] ?? sources[0]
}

export interface WatchSetting extends Setting {
  readonly reader: Reader
}

/** Whether a change to this entry reaches nobody who can't read the channel's messages. */
const staysInside = (entry: Entry, { viewer }: Reader): boolean =>
  viewer.open.has(viewer.place) || (entry.place === viewer.place && entry.sharedWith === null)

/** Whether an entry is another channel's, but comes only from this public channel's messages. Version 2.0 kept those in the team's channel. */
const isFromThisWatch = (entry: Entry, { viewer }: Reader): boolean =>
  viewer.here?.visibility === 'public' &&
  entry.place !== viewer.place &&
  sourcesOf(entry).length > 0 &&
  sourcesOf(entry).every(({ place }) => place === viewer.place)

/** Whether a finding would change, from a closed channel, an entry that others read. That takes a member's Yes. */
export const needsYes = (finding: Finding, reader: Reader): boolean =>
  finding.kind === 'line' &&
  finding.known !== undefined &&
  !staysInside(finding.known, reader) &&
  !isFromThisWatch(finding.known, reader)

/** Loads the record for a watched channel's messages, with the rules for where their findings go and which words are kept. */
export async function loadWatchSetting(
  scope: Watched,
  messages: Messages,
  reviews: readonly string[],
): Promise<WatchSetting> {
  const { fresh } = messages
  const { context, now } = scope
  const since = Math.min(...fresh.map(({ at }) => at))
  const reader = await openReader(context)
  const record = await loadRelevantRecord(reader, { since, reviews, text: wordsOf(messages) }, watchedSlos(reader))
  const leftOut = await loadLeftOut(scope)
  return {
    reader,
    record,
    clock: reader.clock,
    reach: (entry) => (isFromThisWatch(entry, reader) ? 'reword' : reachOn(entry, record, reader)),
    isFresh: (message) => fresh.some(({ at }) => at === message.at),
    isDirect: () => false,
    keepsWords: (_, sources) => !sources.some(({ at }) => leftOut.has(deletedKey(at, scope))),
    originOf(slo, sources) {
      const toldAt = Math.min(now, Math.max(since, ...sources.map(({ at }) => at)))
      const origin = originOf(slo, reader)
      // The channel's stored state may lag behind the check that this reading has just passed.
      const audience = slo && !mayBePrivate(scope.watch) ? 'public' : origin.audience
      return { ...origin, audience, author: '', toldAt, thread: conversationOf(homeMessage(sources), scope) }
    },
    reviewOf({ id, sources }) {
      const first = homeMessage(sources)
      return { review: id, begins: { thread: conversationOf(first, scope), link: first?.link ?? null } }
    },
  }
}
