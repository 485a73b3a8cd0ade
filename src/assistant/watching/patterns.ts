// Finds the channels that fit a pattern such as inc-*, and begins to watch them.

import type { FoundChannel } from '../../core/platform/watching.ts'
import type { Ms, WatchRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { begin } from './begin-watch.ts'
import { readerIn, type Scope } from './scope.ts'
import { audit } from './tell.ts'
import { isForIncidents, isReading, MOST_CHANNELS, QUIET_DAYS } from './watch.ts'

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

export const fittingChannels = ({ workspace, place }: WatchRow, { channels }: Scope, withArchived = false) =>
  channels.find(workspace, place.slice(0, -1), withArchived)

/** Has a pattern take a channel, unless somebody has turned that one off. The channel's last day is read too. */
export async function adopt(pattern: WatchRow, channel: Named, scope: Scope): Promise<void> {
  const { workspace, watches, now } = scope
  const rows = await watches.all(workspace)
  // The caller may have the pattern from memory, and somebody may have turned it off since.
  const stored = rows.find((each) => each.place === pattern.place && each.state === 'on')
  if (!stored || rows.filter(isReading).length >= MOST_CHANNELS) return
  const known = rows.find(({ place }) => place === channel.place)
  if (known && known.state !== 'idle' && known.state !== 'found') return
  const row = rowFor(stored, channel, 'new')
  const isForAll = isForIncidents(row.name, await readerIn(row, scope)) ? 1 : 0
  const watch: WatchRow = { ...row, isForAll, since: now - DAY_MS, sweptAt: 0 }
  const isFirst = await (known ? watches.change(known, watch) : watches.add(watch))
  if (isFirst) await begin(watch, scope)
}

/** Takes the new channels whose events were lost. */
export async function adoptNewChannels(pattern: WatchRow, scope: Scope): Promise<void> {
  const known = new Set((await scope.watches.all(scope.workspace)).map(({ place }) => place))
  for (const channel of await fittingChannels(pattern, scope))
    if (!known.has(channel.place)) await adopt(pattern, channel, scope)
}

export const needsProbe = ({ state, sweptAt }: WatchRow, now: Ms): boolean =>
  state === 'found' && now - sweptAt >= PROBES.everyMs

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
  if (await watches.add({ ...pattern, state: 'on' })) await audit(pattern, 'watch', scope)
  await probeFound(scope)
}
