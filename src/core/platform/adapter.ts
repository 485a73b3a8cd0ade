// The interface between an adapter and the rest of the program.
//
// platform/ has what adapters share, and everything else about a platform stays inside its own folder. For example, the quiz calls
// `poster.post(workspace, channel, reply, key)`. The workspace's prefix picks the adapter, whose outcome says whether a retry is safe.

import type { LogProblem } from '../../lib/log.ts'
import type { InPlace } from '../../store/schema.ts'
import type { Asker } from '../asker.ts'
import { withNames } from '../people.ts'
import type { Reply } from '../reply.ts'
import type { ChannelSource } from './watching.ts'

/** Where the person at the terminal asks. */
export const TERMINAL = { workspace: 'console', place: 'console', direct: true }

/** Every run of the terminal goes on in the same thread. */
export const PROMPT_THREAD = 'prompt'

/** How the key of a post begins if it's a review's card. */
export const CARD_KEY = 'card-'

export type PostOutcome =
  /** `reference` locates the message well enough to edit it later, from any replica. */
  | { readonly outcome: 'posted'; readonly reference: string }
  /**
   * The message wasn't posted, and retrying won't help. A flag may say why:
   * - `place`: the channel is gone, archived or closed to us, so any message would be refused.
   * - `form`: the platform refused the message's layout, so a plainer one may work.
   * - `gone`: the message to edit has been deleted, or can't be edited any more.
   */
  | {
      readonly outcome: 'refused'
      readonly reason: string
      readonly place?: true
      readonly form?: true
      readonly gone?: true
    }
  /** The message may have been posted, so a retry could post it twice. */
  | { readonly outcome: 'unknown'; readonly reason: string }
  /** The message wasn't posted, but a retry may work after this many seconds. */
  | { readonly outcome: 'later'; readonly seconds: number }

/** Why a message didn't go out. */
export type Failure = Exclude<PostOutcome, { readonly outcome: 'posted' }>

/** The result of an edit. Repeating an edit is harmless, so `unknown` can be retried just like `later`. */
export type EditOutcome = PostOutcome

/** The platform can't be reached, or fails: no setting can fix that. */
export class Unreachable extends Error {
  override readonly name = 'Unreachable'

  /** @param platform as people call it  @param url where it was looked for  @param reason what came back */
  constructor(platform: string, url: string, reason: string) {
    super(`${platform} can't be reached at ${url} (${reason}). Check its status page and your network`)
  }
}

/** The thread and the conversation that a post goes to. Each is empty if there's none. */
export interface Within {
  /** The platform's id of a thread. */
  readonly thread: string
  /** The conversation that the post's buttons belong to. */
  readonly conversation: string
}

/** A manager is a member who manages the workspace. `other` is a guest, somebody of another company, or somebody who has left. */
export type Role = 'manager' | 'member' | 'other'

/** Sends scheduled posts and cards through whichever platform the workspace is on. */
export interface Poster {
  /** `key` is unique within the place. */
  post(workspace: string, place: string, reply: Reply, key: string, within?: Within): Promise<PostOutcome>
  edit(workspace: string, reference: string, reply: Reply): Promise<EditOutcome>
  /**
   * For how many milliseconds the platform drops a second post with the same key. If it's 0 or missing, the platform
   * doesn't deduplicate posts.
   */
  repeatable?(workspace: string): number
  /** Whether direct messages are stored apart from the workspace, so that no button there can change its record. */
  keepsDirectApart?(workspace: string): boolean
  /** Like `Asker.names`, `Asker.isIn` and `Asker.canOpen`, for posts that nobody asked for. */
  names?(workspace: string, people: readonly string[]): Promise<ReadonlyMap<string, string>>
  isIn?(workspace: string, place: string, person: string): Promise<boolean | undefined>
  canOpen?(workspace: string, place: string, person: string): Promise<boolean | undefined>
  /** Whether people of another company can read the place. Undefined if the platform doesn't answer. It's missing where none ever can. */
  hasOutsiders?(workspace: string, place: string): Promise<boolean | undefined>
  /** Like `Asker.hasGuests`. */
  hasGuests?(workspace: string, place: string): Promise<boolean>
  /** What somebody is right now, without any cache. Rejects if the platform doesn't say. It's missing where everybody is a manager. */
  roleOf?(workspace: string, person: string): Promise<Role>
  /** Undefined if the workspace's adapter isn't running, or can't read channels. */
  channels?(workspace: string): ChannelSource | undefined
}

/** Whether people of another company may read a post there. It's also true if the platform doesn't answer. */
export const mayHaveOutsiders = async (poster: Poster, { workspace, place }: InPlace): Promise<boolean> =>
  poster.hasOutsiders !== undefined && (await poster.hasOutsiders(workspace, place)) !== false

/** An HTTP endpoint for an operator's tools. An adapter that listens on a port serves these beside its own. */
export interface Page {
  readonly path: string
  read(): Promise<{ readonly status: number; readonly type: string; readonly body: string }>
}

/** What a platform knows of somebody in a channel, when no message of theirs says it. */
export type Member = Pick<Asker, 'zone' | 'names' | 'hasOutsiders' | 'hasGuests'>

export interface Adapter
  extends Pick<Poster, 'names' | 'isIn' | 'canOpen' | 'hasOutsiders' | 'hasGuests' | 'roleOf'> {
  /** Connects. Throws a ConfigError if the platform refuses the credentials, and Unreachable if it doesn't answer. */
  start(): Promise<void>
  /** Stops taking requests, finishes those in flight, and disconnects. */
  stop(): Promise<void>
  /** Whether the platform's events are reaching us right now. */
  connected(): boolean
  /**
   * Posts to a channel, or to a person if `place` begins with "@". If the platform can deduplicate, the same `key` is
   * never posted twice. `workspace` may be missing if the credentials are for a single workspace.
   */
  post(place: string, reply: Reply, key: string, workspace?: string, within?: Within): Promise<PostOutcome>
  edit(reference: string, reply: Reply, workspace?: string): Promise<EditOutcome>
  /** Undefined if they have left the channel, or are only a guest. Rejects if the platform doesn't say. */
  member?(workspace: string, place: string, person: string): Promise<Member | undefined>
  /** See `Poster.repeatable`. It's 0 by default. */
  readonly repeatableMs?: number
  /** See `Poster.keepsDirectApart`. */
  readonly isDirectApart?: true
  readonly channels?: ChannelSource
}

/** The part of an adapter that posts. */
export type Route = Omit<Adapter, 'start' | 'stop' | 'connected' | 'member'>

/** The result for a workspace whose adapter isn't running. */
const ABSENT: PostOutcome = { outcome: 'later', seconds: 600 }

/**
 * Creates the poster that hands each call to the adapter of its workspace. `routes` is keyed by the prefix of a workspace's id, up to its
 * colon. A post for an unknown prefix is retried later, because its adapter may be turned on again.
 * @param log gets each post that may be lost. Most are never sent again, since a platform may not drop a second copy.
 */
export function createPoster(routes: Readonly<Record<string, Route>>, log?: LogProblem): Poster {
  const routeOf = (workspace: string): Route | undefined => {
    const [prefix = ''] = workspace.split(':')
    return Object.hasOwn(routes, prefix) ? routes[prefix] : undefined
  }
  async function names(workspace: string, people: readonly string[]): Promise<ReadonlyMap<string, string>> {
    const lookup = routeOf(workspace)?.names?.(workspace, people)
    return (await lookup?.catch(() => undefined)) ?? new Map()
  }
  const named = (workspace: string, reply: Reply) => withNames(reply, (people) => names(workspace, people))
  return {
    async post(workspace, place, reply, key, within) {
      const sent =
        (await routeOf(workspace)?.post(place, await named(workspace, reply), key, workspace, within)) ?? ABSENT
      if (sent.outcome === 'posted' || sent.outcome === 'later') return sent
      const what = sent.outcome === 'unknown' ? 'may not have arrived' : 'was refused'
      // The further lines of an SDK's error may go through what was sent.
      const [reason] = sent.reason.split('\n')
      log?.('warn', `a post (${reply.answer.type}) to ${workspace} ${place} ${what} (${reason})`)
      return sent
    },
    edit: async (workspace, reference, reply) =>
      (await routeOf(workspace)?.edit(reference, await named(workspace, reply), workspace)) ?? ABSENT,
    names,
    isIn: async (workspace, place, person) => routeOf(workspace)?.isIn?.(workspace, place, person),
    canOpen: async (workspace, place, person) => routeOf(workspace)?.canOpen?.(workspace, place, person),
    async hasOutsiders(workspace, place) {
      const route = routeOf(workspace)
      return route?.hasOutsiders ? route.hasOutsiders(workspace, place).catch(() => undefined) : false
    },
    hasGuests: async (workspace, place) => routeOf(workspace)?.hasGuests?.(workspace, place) ?? false,
    roleOf: async (workspace, person) => routeOf(workspace)?.roleOf?.(workspace, person) ?? 'manager',
    repeatable: (workspace) => routeOf(workspace)?.repeatableMs ?? 0,
    keepsDirectApart: (workspace) => routeOf(workspace)?.isDirectApart ?? false,
    channels: (workspace) => routeOf(workspace)?.channels,
  }
}
