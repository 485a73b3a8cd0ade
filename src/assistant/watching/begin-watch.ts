// Begins the watch of a channel, or of all that fit a pattern such as inc-*. Nothing is read there before its notice stands.

import { strangersIn } from '../../core/access/viewer.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { type Block, buttons, code, type Span, text } from '../../core/reply.ts'
import { ALWAYS_ANSWER } from '../../core/run/outsiders.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import type { Reader } from '../../features/record/reader.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { Ms } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { DAY_MS } from '../../values/time.ts'
import { startCheck } from './end-watch.ts'
import { logWatchChange, post, readerIn, type Scope } from './scope.ts'
import { hasOwnSlo, isForIncidents, isReading, MOST_CHANNELS, QUIET_DAYS } from './watch.ts'

const NOTICE_LEASE_MS = 60_000

export const askedText = (person: string): string => `${person ? mention(person) : 'A member'} has asked me to`

/** What a notice says of where the words of the reader's channel go, and how to stop that. */
export function audienceText({ viewer }: Reader, { context }: Scope): (string | Span)[] {
  const readers = viewer.open.has(viewer.place)
    ? 'Every member of the workspace can read what it finds.'
    : "What it finds stays in this channel, apart from the figures of outages, which count against their SLOs' budgets."
  return [
    `I send members' and apps' messages to a language model (${context.model?.name}) to find outages, causes and actions. `,
    `${readers} Any member can stop that here with `,
    code(context.typed('/slo watch off')),
  ]
}

/** If guests read along, what a notice adds: why posts are shorter, and a button. Whoever orders a watch from inside gets that in their reply. */
async function guestsOffer({ place, orderedIn, pattern }: WatchRow, { context }: Reader): Promise<Block[]> {
  const isOrderedInside = orderedIn === place && !pattern
  if (isOrderedInside || (await strangersIn(context)) !== 'guests') return []
  const why = "Guests read along here, so my posts leave out what's from other channels. Outages count anyway."
  return [text(why), ...buttons([postButton('Always answer here', ALWAYS_ANSWER)])]
}

/** Tells a channel that it's watched from now on. Resolves to the post's outcome, which is `refused` too if the channel may not be watched. */
async function postNotice(watch: WatchRow, scope: Scope): Promise<string> {
  const { workspace, place, pattern, setBy, orderedIn, since } = watch
  if (pattern) await scope.channels.join?.(workspace, place)
  if (await startCheck(scope).obstacleTo(watch)) return 'refused'
  const reader = await readerIn(watch, scope)
  await scope.watches.setForIncidents(watch, hasOwnSlo(reader) ? 0 : 1)
  const until = pattern ? `, until it has been quiet for ${QUIET_DAYS} days` : ''
  const lead = `${askedText(setBy)} watch this channel and its public threads${until}. `
  const blocks = [text(lead, ...audienceText(reader, scope)), ...(await guestsOffer(watch, reader))]
  return (await post(scope, watch, `watch-${orderedIn}-${since}`, blocks)).outcome
}

/** Posts a new watch's notice, and turns it on. Resolves to whether it's on. If the platform may take the post later, it stays new. */
export async function beginWatch(watch: WatchRow, scope: Scope): Promise<boolean> {
  const { workspace, store, watches, watcher, now } = scope
  const lease = [workspace, `watch-notice/${watch.place}`, crypto.randomUUID()] as const
  if (!(await store.leases.take(...lease, NOTICE_LEASE_MS))) return false
  try {
    if ((await watches.find(watch))?.state !== 'new') return false
    const outcome = await postNotice(watch, scope)
    if (outcome === 'refused') await watches.end(watch, 'idle')
    if (outcome !== 'posted') return false
    await watches.resume(watch, now)
    // The first search for lost events finds the last day of a pattern's channel.
    const isOn = await watches.change(watch, { state: 'on', sweptAt: watch.pattern ? 0 : now })
    if (isOn && !watch.pattern) await logWatchChange(watch, 'watch', scope)
    return isOn
  } finally {
    await store.leases.release(...lease)
    await watcher.refresh()
  }
}

/** A platform may allow only 25 reads of channels a minute, and unread messages need some of those. */
const PROBES = { channels: 20, everyMs: 60_000 }

type Named = Pick<FoundChannel, 'place' | 'name'>

/** The row of a channel that a pattern fits. */
export const rowFor = (pattern: WatchRow, { place, name }: Named, state: WatchRow['state']): WatchRow => ({
  ...pattern,
  place,
  name,
  pattern: pattern.place,
  state,
  isForAll: 0,
})

/** Asks the platform for the channels whose names fit a pattern such as inc-*. */
export const fittingChannels = ({ workspace, place }: WatchRow, { channels }: Scope, withArchived = false) =>
  channels.find(workspace, place.slice(0, -1), withArchived)

/** Begins to watch a channel that a pattern fits, unless somebody has turned that one off. The channel's last day is read too. */
export async function adopt(pattern: WatchRow, channel: Named, scope: Scope): Promise<void> {
  const { workspace, watches, now } = scope
  const rows = await watches.all(workspace)
  // The caller may have the pattern from memory, and somebody may have turned it off since.
  const stored = rows.find((row) => row.place === pattern.place && row.state === 'on')
  if (!stored || rows.filter(isReading).length >= MOST_CHANNELS) return
  const known = rows.find(({ place }) => place === channel.place)
  if (known && known.state !== 'idle' && known.state !== 'found') return
  const row = rowFor(stored, channel, 'new')
  const isForAll = isForIncidents(row.name, await readerIn(row, scope)) ? 1 : 0
  const watch: WatchRow = { ...row, isForAll, since: now - DAY_MS, sweptAt: 0 }
  const isFirst = await (known ? watches.change(known, watch) : watches.add(watch))
  if (isFirst) await beginWatch(watch, scope)
}

/** Begins to watch the channels that fit a pattern and have no row yet, because the event of their creation was lost. */
export async function adoptNewChannels(pattern: WatchRow, scope: Scope): Promise<void> {
  const known = new Set((await scope.watches.all(scope.workspace)).map(({ place }) => place))
  for (const channel of await fittingChannels(pattern, scope))
    if (!known.has(channel.place)) await adopt(pattern, channel, scope)
}

/** Whether a channel that a new pattern has found is due for the check of whether it's in use. */
export const needsProbe = ({ state, sweptAt }: WatchRow, now: Ms): boolean =>
  state === 'found' && now - sweptAt >= PROBES.everyMs

/** Begins to watch a channel that a pattern has found, if people have written there in the last two weeks. Otherwise it becomes idle. */
async function probe(found: WatchRow, pattern: WatchRow | undefined, scope: Scope): Promise<void> {
  const { workspace, channels, watches, now } = scope
  const since = now - QUIET_DAYS * DAY_MS
  const threads = await channels.activity(workspace, found.place, since).catch(async (error) => {
    const channel = await channels.describe(workspace, found.place)
    if (channel && !channel.isShared) throw error
    return []
  })
  const isInUse = threads.some(({ lastAt }) => lastAt > since)
  if (pattern && isInUse) await adopt(pattern, found, scope)
  // This leaves a channel alone that has just been taken.
  await watches.change(found, { state: 'idle' })
}

/** Looks at some of the channels that a new pattern has found, and takes those in use. Any that fail get another turn in a minute. */
export async function probeFound(scope: Scope): Promise<void> {
  const { workspace, watches, watcher, now } = scope
  await watches.postponeFound(workspace, now)
  const rows = await watches.all(workspace)
  for (const found of rows.filter(({ state }) => state === 'found').slice(0, PROBES.channels)) {
    const pattern = rows.find(({ place }) => place === found.pattern)
    await probe(found, pattern, scope).catch(() => {})
  }
  await watcher.refresh()
}

/** Turns a pattern on. Of the channels that exist by now, it takes those in use that the bot is in. If they can't be listed, nothing changes. */
export async function beginPattern(pattern: WatchRow, scope: Scope): Promise<void> {
  const { watches, now } = scope
  for (const channel of await fittingChannels(pattern, scope)) {
    const row = rowFor(pattern, channel, channel.isIn ? 'found' : 'idle')
    if (!(await watches.add(row))) await watches.change({ ...row, state: 'idle' }, row)
  }
  await watches.resume(pattern, now)
  if (await watches.add({ ...pattern, state: 'on' })) await logWatchChange(pattern, 'watch', scope)
  await probeFound(scope)
}
