// Teams in channels that a test turns public or private. One whose name begins with "x-" is private at first.

import type { PlaceFacts } from '../../src/core/platform/watching.ts'
import { openTeam } from './team.ts'

type Visibility = PlaceFacts['visibility']

export async function openOffice(env: NodeJS.ProcessEnv = {}) {
  /** What the platform says if it's asked. */
  const states = new Map<string, Visibility | 'silent'>()
  const stateOf = (name: string) => states.get(name) ?? (name.startsWith('x-') ? 'private' : 'public')
  async function locate(_: string, places: readonly string[]): Promise<Map<string, PlaceFacts>> {
    const answered = places.filter((name) => stateOf(name) !== 'silent')
    return new Map(answered.map((name) => [name, { name, visibility: stateOf(name) as Visibility }]))
  }
  const describe = async (_: string, id: string) => ({ id, name: id, isPrivate: stateOf(id) !== 'public' })
  const team = await openTeam(env, { channels: { locate, describe } })

  /** With the platform's event. */
  async function turn(place: string, visibility: Visibility): Promise<void> {
    states.set(place, visibility)
    await team.bot.notePlace?.({ workspace: 'acme', place }, { name: place, visibility }, team.askerOf({}).now)
  }
  return { ...team, states, turn }
}
