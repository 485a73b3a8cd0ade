// Decides whose past may be read: it lists the channels, tells each, and checks them again before every request.

import { listText } from '../../../lib/format/text.ts'
import type { PastObstacle, PastReadingRow, WatchRow } from '../../../store/schema-watches.ts'
import { dateText } from '../../../values/day.ts'
import { askedText, audienceText, fittingChannels, rowFor } from '../begin-watch.ts'
import { startCheck } from '../end-watch.ts'
import { readerIn, type Scope, tell, type Watched } from '../scope.ts'
import { loadRelatedWatches, namesText } from '../status.ts'
import { BECAUSE, fitsPattern, isPattern, isReading } from '../watch.ts'

export type PastChannel = Pick<PastReadingRow, 'workspace' | 'place' | 'name' | 'obstacle' | 'orderedIn'>

/** The watch that covers a channel. A quiet channel goes by its pattern's. Undefined if a member has stopped it. */
export async function watchFor(channel: PastChannel, { workspace, watches }: Scope): Promise<WatchRow | undefined> {
  const own = await watches.find(channel)
  if (own?.state === 'off' || own?.state === 'barred') return undefined
  // A private channel's past has to be ordered from inside too.
  if (own && isReading(own)) return { ...own, orderedIn: channel.orderedIn }
  if ((await watches.stops(channel)).some((stop) => !isPattern(stop) && stop.endsAt === null)) return undefined
  const pattern = (await watches.patterns(workspace)).find((each) => fitsPattern(channel.name, each))
  return pattern && rowFor(pattern, channel, 'idle')
}

/**
 * The watched channels that concern the asker's, and all that fit a pattern. It reads no message.
 * @param named a channel or a pattern, if it's to be only that one
 */
export async function listChannels(named: string | undefined, scope: Scope): Promise<PastChannel[]> {
  const order = { workspace: scope.workspace, orderedIn: scope.place }
  const rows = (await loadRelatedWatches(scope, named)).filter(({ place }) => place === (named ?? place))
  const found = new Map<string, PastChannel>()
  for (const { place, name } of rows.filter(isReading)) found.set(place, { ...order, place, name, obstacle: null })
  for (const pattern of rows.filter(isPattern))
    for (const { place, name, isArchived } of await fittingChannels(pattern, scope, true))
      found.set(place, { ...order, place, name, obstacle: isArchived ? 'archived' : null })

  const listed: PastChannel[] = []
  for (const channel of found.values()) {
    const isStopped = !channel.obstacle && !(await watchFor(channel, scope))
    listed.push(isStopped ? { ...channel, obstacle: 'stopped' } : channel)
  }
  return listed
}

/** Why a channel's past may not be read right now, if there's a reason. Rejects if the platform doesn't answer. */
export async function obstacleTo(channel: PastChannel, scope: Scope): Promise<PastObstacle | undefined> {
  const watch = await watchFor(channel, scope)
  const obstacle = watch && (await startCheck(scope).obstacleTo(watch))
  // Somebody may have stopped it while the platform answered.
  return obstacle ?? ((await watchFor(channel, scope)) ? undefined : 'stopped')
}

/** Posts a channel's notice, or resolves to what stands in the way. Rejects if it's worth another try. */
export async function tellChannel(reading: PastReadingRow, scope: Watched): Promise<PastObstacle | undefined> {
  const { workspace, place, watch, watches, channels, watcher } = scope
  if (watch.pattern && !(await channels.describe(workspace, place))) await channels.join?.(workspace, place)
  const check = startCheck(scope)
  const obstacle = (await check.isArchived(watch)) ? 'archived' : await check.obstacleTo(watch)
  if (obstacle) return obstacle
  // Deletions and edits are only heard of in a channel that has a row.
  if (await watches.add({ ...watch, state: 'idle' })) await watcher.refresh()

  const { setBy, orderedIn, orderedAt, askedFrom, zone } = reading
  const lead = `${askedText(setBy)} read what was written here and in public threads since ${dateText(askedFrom, zone)}. `
  const audience = audienceText(await readerIn(watch, scope), scope)
  const { outcome } = await tell(scope, watch, `past-notice-${orderedIn}-${orderedAt}`, lead, ...audience)
  if (outcome === 'later') throw new Error("a notice can't be posted yet")
  return outcome === 'posted' ? undefined : 'untold'
}

export const channelsText = (channels: readonly PastChannel[]): string =>
  namesText(channels.map(({ name }) => `#${name}`))

/** Names the channels that can't be read. Undefined if there's none. */
export function obstaclesText(channels: readonly PastChannel[], { context }: Scope): string | undefined {
  const groups = [...Map.groupBy(channels, ({ obstacle }) => obstacle)].flatMap(([obstacle, group]) => {
    if (!obstacle) return []
    return `${channelsText(group)} (${obstacle === 'archived' ? obstacle : BECAUSE[obstacle]})`
  })
  if (groups.length === 0) return undefined
  return `I can't read ${listText(groups)}. You can add outages from there with ${context.typed('/slo import')}.`
}
