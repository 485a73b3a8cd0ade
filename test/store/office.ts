// The channels and people of the random workspaces that earlier releases fill. It only imports types, so it fits any version.

import type { Asker } from '../../src/core/asker.ts'
import type { Poster } from '../../src/core/platform/adapter.ts'

/** A name that begins with "x-" is private. */
export const TEAMS = { checkout: 'pay', search: 'find', mail: 'post', vault: 'x-safe' }
export type SloName = keyof typeof TEAMS
export const SLOS = Object.keys(TEAMS) as SloName[]
export const PUBLIC = ['pay', 'find', 'post', 'incidents', 'reviews', 'inc-mail']
export const PLACES = [...PUBLIC, 'x-safe', 'x-board', 'dm', 'thread-of-pay']

const isChannel = (place: string) => place !== 'dm' && !place.startsWith('thread-')
const describe = async (_: string, name: string) =>
  isChannel(name) ? { name, isPrivate: name.startsWith('x-') } : undefined
const visibilityOf = (name: string) => (!isChannel(name) ? 'missing' : PUBLIC.includes(name) ? 'public' : 'private')
const locate = async (_: string, places: string[]) =>
  new Map(places.map((name) => [name, { name, visibility: visibilityOf(name) }]))

/** @param history what else the platform can tell of its channels */
export function posterWith(history: object = {}): Poster {
  let posts = 0
  const posted = async () => ({ outcome: 'posted', reference: `${++posts}` })
  return { post: posted, edit: posted, channels: () => ({ describe, locate, ...history }) } as unknown as Poster
}

export interface Seat {
  readonly workspace: string
  readonly place: string
  readonly thread: string
  readonly isGuest?: boolean
}

export function askerAt({ workspace, place, thread, isGuest = false }: Seat, now: number): Asker {
  const isPrivateThread = place.startsWith('thread-')
  const channel = isPrivateThread ? 'pay' : place
  return {
    workspace,
    place,
    person: isGuest ? 'gus' : 'mia',
    name: 'Mia',
    manager: true,
    cannotPost: false,
    ...(isPrivateThread ? { channel, conversation: { id: place } } : { thread, conversation: { id: thread } }),
    isPrivateThread,
    isOutsider: false,
    direct: place === 'dm',
    hasOutsiders: async () => false,
    isRestricted: async () => isGuest,
    zone: async () => 'UTC',
    channelReader: { describe: (id = channel) => describe('', id) } as never,
    now: Temporal.Instant.fromEpochMilliseconds(now),
  }
}
