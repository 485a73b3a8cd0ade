// Finds the channels that fit a pattern such as inc-*, and begins to watch them.

import type { FoundChannel } from '../../core/platform/watching.ts'
import type { Ms, WatchRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { begin } from './begin-watch.ts'
import { isReading, MOST_CHANNELS, QUIET_DAYS, type Team } from './team.ts'

/** A platform may allow only 25 reads of channels a minute, and unread talk needs some of those. */
const PROBES = { channels: 20, everyMs: 60_000 }

const rowFor = (pattern: WatchRow, { place, name }: FoundChannel, state: WatchRow['state']): WatchRow => ({
  ...pattern,
  source: place,
  name,
  pattern: pattern.source,
  state,
})

async function fittingChannels({ source }: WatchRow, { workspace, place, channels }: Team): Promise<FoundChannel[]> {
  return (await channels.find(workspace, source.slice(0, -1))).filter((each) => each.place !== place)
}

/** Has a pattern take a channel, unless its team has turned that one off. The channel's last day is read too. */
export async function adopt(pattern: WatchRow, channel: FoundChannel, team: Team): Promise<void> {
  const { store, now } = team
  const rows = await store.watches.ofTeam(team)
  // The caller may have the pattern from memory, and somebody may have turned it off since.
  const stored = rows.find((each) => each.source === pattern.source && each.state === 'on')
  if (!stored || channel.place === team.place || rows.filter(isReading).length >= MOST_CHANNELS) return
  const known = rows.find(({ source }) => source === channel.place)
  if (known && known.state !== 'idle' && known.state !== 'found') return
  const watch = { ...rowFor(stored, channel, 'new'), since: now - DAY_MS, sweptAt: 0 }
  const isFirst = await (known ? store.watches.change(known, watch) : store.watches.add(watch))
  if (isFirst) await begin(watch, team)
}

/** Takes the new channels whose events were lost. */
export async function adoptNewChannels(pattern: WatchRow, team: Team): Promise<void> {
  const known = new Set((await team.store.watches.ofTeam(team)).map(({ source }) => source))
  for (const channel of await fittingChannels(pattern, team))
    if (!known.has(channel.place)) await adopt(pattern, channel, team)
}

export const needsProbe = ({ state, sweptAt }: WatchRow, now: Ms): boolean =>
  state === 'found' && now - sweptAt >= PROBES.everyMs

async function probe(found: WatchRow, pattern: WatchRow | undefined, team: Team): Promise<void> {
  const { workspace, channels, store, now } = team
  const since = now - QUIET_DAYS * DAY_MS
  const threads = await channels.activity(workspace, found.source, since).catch(async (error) => {
    const channel = await channels.describe(workspace, found.source)
    if (channel && !channel.isShared) throw error
    return []
  })
  const isInUse = threads.some(({ lastAt }) => lastAt > since)
  if (pattern && isInUse) await adopt(pattern, { place: found.source, name: found.name, isIn: true }, team)
  // This leaves a channel alone that has just been taken.
  await store.watches.change(found, { state: 'idle' })
}

/** Looks at some of the channels that a new pattern has found, and takes those in use. Any that fail get another turn in a minute. */
export async function probeFound(team: Team): Promise<void> {
  const { store, watcher, now } = team
  await store.watches.postponeFound(team, now)
  const rows = await store.watches.ofTeam(team)
  for (const found of rows.filter(({ state }) => state === 'found').slice(0, PROBES.channels)) {
    const pattern = rows.find(({ source }) => source === found.pattern)
    await probe(found, pattern, team).catch(() => {})
  }
  await watcher.refresh()
}

/** Turns a pattern on. Of the channels that exist by now, it takes those in use that the bot is in. If they can't be listed, nothing changes. */
export async function beginPattern(pattern: WatchRow, team: Team): Promise<void> {
  const { store, now } = team
  const channels = await fittingChannels(pattern, team)
  for (const channel of channels) {
    const row = rowFor(pattern, channel, channel.isIn ? 'found' : 'idle')
    if (!(await store.watches.add(row))) await store.watches.change({ ...row, state: 'idle' }, row)
  }
  await store.watchGaps.resume(pattern, now)
  await store.watches.put({ ...pattern, state: 'on' })
  await probeFound(team)
}
