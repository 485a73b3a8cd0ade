// Finds the channel or the pattern that a member has given, and starts its watch.

import { Refusal } from '../../core/refusal.ts'
import type { WatchRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { begin } from './begin-watch.ts'
import { checkWatches, startCheck } from './check-watch.ts'
import { beginPattern } from './patterns.ts'
import { BECAUSE } from './reasons.ts'
import { bareWatch, isPattern, isReading, MOST_CHANNELS, type Team } from './team.ts'

export const EXAMPLE = '/slo watch #incidents'
const PATTERN = /^#?([^\s*#]{3,79})\*$/

export const cannot = (why: string): Refusal => new Refusal('not-here', why, EXAMPLE)

/** The channel or the pattern that somebody has given. Throws a Refusal if it's neither. */
export async function findSource(given: string | undefined, { workspace, place, channels }: Team) {
  if (given?.endsWith('*')) {
    const prefix = PATTERN.exec(given)?.[1]
    if (!prefix) throw cannot('A pattern needs the first three characters of a name or more, such as inc-*.')
    return { source: `${prefix.toLowerCase()}*`, name: '', isIn: true }
  }
  if (!given) return { source: place, name: (await channels.describe(workspace, place))?.name ?? '', isIn: true }
  const found = await channels.lookUp(workspace, given)
  if (!found) throw cannot("I can't find a public channel of that name.")
  return { ...found, source: found.place }
}

/** Lets teams watch this channel again. Resolves to whether a member had barred that. */
export async function liftBar(team: Team): Promise<boolean> {
  const bar = (await team.store.watches.ofTeam(team)).find(({ state }) => state === 'barred')
  return bar !== undefined && team.store.watches.change(bar, { state: 'idle', setBy: '' })
}

/** Throws a Refusal if a member has barred that channel, or the team watches too many. */
export async function checkRoom(source: string, team: Team): Promise<void> {
  const { workspace, store } = team
  if ((await store.watches.ofSource(workspace, source)).some(({ state }) => state === 'barred'))
    throw cannot('Somebody there has stopped watching. A member can allow it again there, with /slo watch on.')
  if ((await store.watches.ofTeam(team)).filter(({ state }) => state === 'on').length >= MOST_CHANNELS)
    throw cannot(`A team can watch ${MOST_CHANNELS} channels.`)
}

/** Throws a Refusal, and reads nothing, if the channel or the pattern can't be watched. */
export async function startWatch(source: string, name: string, team: Team): Promise<void> {
  const { store, context, watcher, now } = team
  const { zone } = await clockOf(context)
  const watch: WatchRow = { ...bareWatch(source, 'new', team), name, setBy: context.asker.person, zone, orderedAt: now }
  const obstacle = await startCheck(team).obstacleTo(watch)
  if (obstacle) throw cannot(`I can't watch that, because ${BECAUSE[obstacle]}.`)
  if (isPattern(watch)) return beginPattern(watch, team)

  await store.watches.put(watch)
  try {
    if (!(await begin(watch, team)))
      throw cannot("I couldn't post my notice there, so I won't read it. Invite me to that channel, and try again.")
  } catch (error) {
    await store.watches.end(watch, 'idle')
    await watcher.refresh()
    throw error
  }
}

/** Whether the team watches that already. The status that follows has to be true, so this first ends the watches that can't go on. */
export async function watchesAlready(source: string, team: Team): Promise<boolean> {
  const rows = await team.store.watches.ofTeam(team)
  const known = rows.find((each) => each.source === source && each.state === 'on')
  if (!known) return false
  await checkWatches(rows.filter(isReading), team)
  // A channel that is ordered by its name no longer ends with its pattern.
  return team.store.watches.change(known, { pattern: null })
}

/** Its name may be all that is left of a channel that somebody turns off. */
export async function findStopped(channel: string | undefined, team: Team): Promise<string | undefined> {
  if (!channel) return undefined
  const named = (await team.store.watches.ofTeam(team)).filter(({ name }) => name && channel === `#${name}`)
  return (named.find(isReading) ?? named[0] ?? (await findSource(channel, team))).source
}
