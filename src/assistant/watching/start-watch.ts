// Finds the channel or the pattern that a member has given, and starts its watch.

import { seesChannel } from '../../core/access/viewer.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { beginPattern, beginWatch } from './begin-watch.ts'
import { startCheck } from './end-watch.ts'
import { readerIn, type Scope } from './scope.ts'
import { loadRelatedWatches } from './status.ts'
import { BECAUSE, bareWatch, isForIncidents, isPattern, isReading, MOST_CHANNELS } from './watch.ts'

export const EXAMPLE = '/slo watch #incidents'
const PATTERN = /^#?([^\s*#]{3,79})\*$/

export const cannot = (why: string): Refusal => new Refusal('not-here', why, EXAMPLE)

/** The channel or the pattern that somebody has given, or else their own. Throws a Refusal if it's none of those. */
export async function findSource(typed: string | undefined, scope: Scope): Promise<FoundChannel> {
  const { workspace, place, channels, context } = scope
  if (typed?.endsWith('*')) {
    const prefix = PATTERN.exec(typed)?.[1]
    if (!prefix) throw cannot('A pattern needs the first three characters of a name or more, such as inc-*.')
    return { place: `${prefix.toLowerCase()}*`, name: '', isIn: true }
  }
  const channel = typed ? await channels.lookUp(workspace, typed) : { place, name: '', isIn: true }
  if (!channel) throw cannot("I can't find a public channel of that name.")
  if (channel.place === place && (context.asker.direct || !seesChannel(context.asker)))
    throw cannot('I never watch direct chats or private threads. Name a public channel, or type that there.')
  // The answer is the same whether or not that channel is watched.
  if (channel.place !== place && (await channels.describe(workspace, channel.place))?.isPrivate)
    throw cannot("That only works from inside the channel, because it's private.")
  return channel
}

/** The id of the channel or pattern to turn off. Stored names come first, since its name may be all that is left of a channel. */
export async function findStopped(typed: string | undefined, scope: Scope): Promise<string> {
  const named = (await loadRelatedWatches(scope)).filter(({ name }) => name && typed === `#${name}`)
  return (named.find(isReading) ?? (await findSource(typed, scope))).place
}

/** Makes the row for a watch that the asker orders, and joins its channel if the bot isn't in it yet. */
async function orderedWatch(source: FoundChannel, scope: Scope): Promise<WatchRow> {
  const { workspace, channels, context, now } = scope
  const { person, direct } = context.asker
  const order = { setBy: person, orderedIn: direct ? '' : scope.place, zone: (await clockOf(context)).zone }
  const watch = { ...bareWatch({ workspace, place: source.place }, 'new', now), ...order }
  if (isPattern(watch)) return { ...watch, isForAll: 1 }
  if (!source.isIn) await channels.join?.(workspace, watch.place)
  const channel = await channels.describe(workspace, watch.place)
  const name = source.name || (channel?.name ?? '')
  const isForAll = channel?.isPrivate === false && isForIncidents(name, await readerIn(watch, scope))
  return { ...watch, name, isForAll: isForAll ? 1 : 0 }
}

/**
 * Stores a watch and posts its notice. Throws a Refusal, and reads nothing, if the channel or the pattern can't be watched.
 * @param isQueued leaves the check and the notice to the next tick, because the platform limits their requests
 */
export async function startWatch(source: FoundChannel, scope: Scope, { isQueued = false } = {}): Promise<void> {
  const { workspace, watches, watcher } = scope
  const rows = await watches.all(workspace)
  const known = rows.find(({ place }) => place === source.place)
  // A channel that has turned watching off can only be turned on again from inside it.
  if (known?.state === 'barred' && source.place !== scope.place)
    throw cannot('Somebody there has stopped watching. A member can turn it on again there, with /slo watch on.')
  if (rows.filter(isReading).length >= MOST_CHANNELS) throw cannot(`I can watch ${MOST_CHANNELS} channels at most.`)
  const watch = await orderedWatch(source, scope)
  if (isPattern(watch)) return beginPattern(watch, scope)
  const obstacle = !isQueued && (await startCheck(scope).obstacleTo(watch))
  if (obstacle) throw cannot(`I can't watch that, because ${BECAUSE[obstacle]}.`)

  // Whoever was faster has posted the notice, or is at it.
  if (known?.state === 'on') return
  const isFirst = await (known ? watches.change(known, watch) : watches.add(watch))
  if (!isFirst || isQueued) return
  try {
    if (!(await beginWatch(watch, scope)))
      throw cannot("I couldn't post my notice there, so I won't read it. Invite me to that channel, and try again.")
  } catch (error) {
    // No channel is read without its notice, so the stored watch is ended again.
    await watches.end(watch, 'idle')
    await watcher.refresh()
    throw error
  }
}

/** Whether that is watched already. The status that follows has to be true, so this first ends the watches that can't go on. */
export async function isWatchedAlready({ place }: FoundChannel, scope: Scope): Promise<boolean> {
  const isOn = async (): Promise<boolean> => (await scope.watches.find({ ...scope, place }))?.state === 'on'
  if (!(await isOn())) return false
  const check = startCheck(scope)
  for (const watch of (await loadRelatedWatches(scope, place)).filter(isReading)) await check.goesOn(watch)
  return isOn()
}
