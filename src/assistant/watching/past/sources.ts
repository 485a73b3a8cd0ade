// Decides whose past a team may read: it lists the channels, tells each, and checks them again before every request.

import { code } from '../../../core/reply.ts'
import { mention } from '../../../format/mentions.ts'
import { listText } from '../../../format/text.ts'
import type { PastChannel, PastObstacle, PastReadingRow, WatchRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { audienceText } from '../begin-watch.ts'
import { startCheck, type WatchCheck } from '../check-watch.ts'
import { firstUnreadAt } from '../end-watch.ts'
import { BECAUSE } from '../reasons.ts'
import { fitsPattern, isPattern, isReading, type Team, tell } from '../team.ts'

const MOST_NAMED = 12

/** The watch that covers a channel. A quiet channel goes by its pattern's. Undefined if a member has stopped it. */
export async function watchFor({ source, name }: PastChannel, team: Team): Promise<WatchRow | undefined> {
  const { workspace, place, store } = team
  const ofSource = await store.watches.ofSource(workspace, source)
  const own = ofSource.find((each) => each.place === place)
  if (own?.state === 'off' || ofSource.some(({ state }) => state === 'barred')) return undefined
  if (own && isReading(own)) return own
  const stops = await store.watchGaps.stops(workspace, source)
  if (stops.some((stop) => stop.source === source && stop.endsAt === null)) return undefined
  const pattern = (await store.watches.ofTeam(team)).find((each) => isPattern(each) && fitsPattern(name, each.source))
  return pattern && { ...pattern, source, name, pattern: pattern.source, state: 'idle' }
}

/** The team's watched channels, and all that fit one of its patterns. It reads no message. */
export async function listChannels(team: Team): Promise<PastChannel[]> {
  const { workspace, store, channels, now } = team
  const rows = await store.watches.ofTeam(team)
  const unread = await store.watches.unread(team)
  const found = new Map<string, Pick<PastChannel, 'name' | 'obstacle'>>()
  for (const { source, name } of rows.filter(isReading)) found.set(source, { name })
  for (const pattern of rows.filter(isPattern))
    for (const { place, name, isArchived } of await channels.find(workspace, pattern.source.slice(0, -1), true))
      if (place !== team.place) found.set(place, { name, obstacle: isArchived ? 'archived' : undefined })

  const listed: PastChannel[] = []
  for (const [source, facts] of found) {
    const waiting = unread.filter((each) => each.source === source)
    const channel = { ...facts, source, until: firstUnreadAt(waiting, now) }
    const isStopped = !channel.obstacle && !(await watchFor(channel, team))
    listed.push(isStopped ? { ...channel, obstacle: 'stopped' } : channel)
  }
  return listed
}

/** Rejects if the platform doesn't answer. */
export async function obstacleTo(
  channel: PastChannel,
  { setBy }: PastReadingRow,
  team: Team,
  check: WatchCheck,
): Promise<PastObstacle | undefined> {
  const watch = await watchFor(channel, team)
  const obstacle = watch && (await check.obstacleTo(watch, setBy))
  // Somebody may have stopped it while the platform answered.
  return obstacle ?? ((await watchFor(channel, team)) ? undefined : 'stopped')
}

/** Posts a channel's notice, and resolves to the channel as told or with its obstacle. Rejects if it's worth another try. */
export async function tellChannel(channel: PastChannel, reading: PastReadingRow, team: Team): Promise<PastChannel> {
  const { workspace, place, store, channels, context, watcher } = team
  const { source } = channel
  const watch = await watchFor(channel, team)
  if (!watch) return { ...channel, obstacle: 'stopped' }
  if (watch.pattern && !(await channels.describe(workspace, source))) await channels.join?.(workspace, source)
  const check = startCheck(team)
  const obstacle = (await check.isArchived(watch)) ? 'archived' : await check.obstacleTo(watch, reading.setBy)
  if (obstacle) return { ...channel, obstacle }
  // Deletions and edits are only heard of in a channel that has a row.
  if (await store.watches.add({ ...watch, state: 'idle' })) await watcher.refresh()

  const { outcome } = await tell(
    watcher.poster,
    { workspace, place: source },
    `past-notice-${place}-${reading.orderedAt}`,
    `${reading.setBy ? mention(reading.setBy) : 'A member'} has asked me to read what was written here and in public threads since ${dateText(reading.askedFrom, reading.zone)}. `,
    await audienceText(source, team),
    code(context.typed('/slo watch off')),
  )
  if (outcome === 'later') throw new Error("a notice can't be posted yet")
  if (outcome !== 'posted') return { ...channel, obstacle: 'untold' }
  return { ...channel, isTold: true }
}

export function namesText(channels: readonly PastChannel[]): string {
  const names = channels.slice(0, MOST_NAMED).map(({ name }) => `#${name}`)
  return listText(channels.length > MOST_NAMED ? [...names, `${channels.length - MOST_NAMED} more`] : names)
}

/** Names the channels that can't be read. Undefined if there's none. */
export function obstaclesText(channels: readonly PastChannel[], { context }: Team): string | undefined {
  const groups = [...Map.groupBy(channels, ({ obstacle }) => obstacle)].flatMap(([obstacle, group]) => {
    if (!obstacle) return []
    return `${namesText(group)} (${obstacle === 'archived' ? obstacle : BECAUSE[obstacle]})`
  })
  if (groups.length === 0) return undefined
  return `I can't read ${listText(groups)}. You can add outages from there with ${context.typed('/slo import')}.`
}
