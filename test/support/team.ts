// Teams that use the bot, on an empty store and with a clock that the test moves.

import { onTestFinished } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { type OpenOptions, open } from '../../src/cli/open.ts'
import type { Asker } from '../../src/core/asker.ts'
import type { Input } from '../../src/core/input.ts'
import type { Poster, Within } from '../../src/core/platform/adapter.ts'
import type { ChannelSource } from '../../src/core/platform/watching.ts'
import { MORE, MOST_BUTTONS, MOST_ON_CARD } from '../../src/core/replies/layout.ts'
import type { Reply } from '../../src/core/reply.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { discardStore, emptyStore } from './empty-store.ts'
import { sendToBot, viewOfReply } from './exchange.ts'
import { watchFaults } from './faults.ts'
import { asker } from './world.ts'

/** By default it's Mia, a member, at the top level of the public channel `team`. */
export interface Who extends Partial<Omit<Asker, 'thread'>> {
  readonly thread?: string
  readonly isGuest?: boolean
  /** Whether the bot can read the channel for this message. By default it can, outside direct messages. */
  readonly isReadable?: boolean
}

/** What the platform says of who reads a channel, for posts that nobody has asked for. */
export type Readers = Pick<Poster, 'hasGuests' | 'hasOutsiders' | 'isIn' | 'roleOf'>

export const ADA_IN_W1: Who = { workspace: 'W1', person: 'U1', name: 'Ada' }
export const GUEST: Who = { person: 'gus', name: 'Gus', isGuest: true }

/** Every reply and post of every test has to keep to the limit on buttons. */
function withFewButtons(reply: Reply): Reply {
  const counted = reply.blocks.flatMap((block) => {
    if (block.kind !== 'buttons') return []
    if (block.menu) return block.menu === MORE ? MORE : []
    return block.buttons.filter(({ isChoice }) => !isChoice).map(({ label }) => label)
  })
  if (counted.length > (reply.look === 'card' ? MOST_ON_CARD : MOST_BUTTONS))
    throw new Error(`A reply has too many buttons: ${counted.join(', ')}`)
  return reply
}

const seen = (reply: Reply) => viewOfReply(withFewButtons(reply))

export interface TeamOptions {
  readonly expectsFaults?: boolean
  readonly channels?: Partial<ChannelSource>
  readonly readers?: Readers
  /** Replaces parts of the poster. `posts` and `edits` only have what the usual one gets. */
  readonly posting?: Partial<Poster>
  /** Who asks, and in which workspace, unless a message says otherwise. */
  readonly usual?: Who
  /** In epoch milliseconds. Replicas share one, and a test may set it. */
  readonly clock?: { now: number }
  readonly secondsPerInput?: number
  /** A store that outlasts the bot, as one that replicas share. */
  readonly store?: StoreConfig
  /** Further options for the bot, such as its log. */
  readonly opening?: OpenOptions & { readonly now?: () => number }
}

export const clockAt = (time: string | Temporal.Instant) => ({ now: Temporal.Instant.from(time).epochMilliseconds })

/** By default it's 17:00 UTC on Thursday 6 May 2027, and each input takes a second. */
export async function openTeam(env: NodeJS.ProcessEnv = {}, options: TeamOptions = {}) {
  const { expectsFaults = false, channels = {}, readers, posting, usual, opening } = options
  const { clock = clockAt('2027-05-06T17:00Z'), secondsPerInput = 1 } = options
  const now = () => Temporal.Instant.fromEpochMilliseconds(clock.now)
  const posts: (ReturnType<typeof seen> & { place: string; thread: string })[] = []
  const edits: ((typeof posts)[number] & { reference: string })[] = []
  const describe = async (_workspace: string, id: string) => ({ id, name: id, isPrivate: false })
  /** A channel is public unless `channels.describe` says otherwise. */
  async function locate(workspace: string, places: readonly string[]) {
    const all = await Promise.all(
      places.map(async (place) => {
        const channel = await (channels.describe ?? describe)(workspace, place)
        const visibility = channel ? (channel.isPrivate ? 'private' : 'public') : 'missing'
        return [place, { visibility, name: channel?.name ?? '' }] as const
      }),
    )
    return new Map(all)
  }
  const poster = {
    post: async (_workspace: string, place: string, reply: Reply, _key: string, within?: Within) => ({
      outcome: 'posted',
      reference: `${posts.push({ place, thread: within?.thread ?? '', ...seen(reply) })}`,
    }),
    async edit(_workspace: string, reference: string, reply: Reply) {
      const { place = '', thread = '' } = posts[Number(reference) - 1] ?? {}
      edits.push({ place, thread, reference, ...seen(reply) })
      return { outcome: 'posted', reference }
    },
    ...readers,
    channels: () => ({ describe, locate, ...channels }),
    ...posting,
  } as unknown as Poster
  const config = readEnvironment(env)
  const store = options.store ?? (env.DATABASE_URL || env.DATA_DIR ? config.store : emptyStore())
  const listeners = expectsFaults ? {} : watchFaults(opening)
  const { bot, parts } = await open({ ...config, store }, { ...opening, poster, ...listeners })
  onTestFinished(async () => {
    await parts.close()
    if (!options.store) discardStore(store)
  })

  function askerOf(given: Who): Asker {
    const { thread, isGuest = false, isReadable, ...who } = { ...usual, ...given }
    const { place = 'team', direct = false } = who
    const channelReader = {
      isTopLevel: !thread,
      describe: (id = place) => describe('', id),
    } as unknown as Asker['channelReader']
    return asker({
      workspace: 'acme',
      place,
      person: 'mia',
      name: 'Mia',
      zone: async () => 'UTC',
      isRestricted: async (person) => (person === undefined ? isGuest : person === GUEST.person),
      ...(thread && { conversation: { id: thread } }),
      ...((isReadable ?? !direct) && channelReader && { channelReader }),
      now: now(),
      ...who,
    })
  }

  async function send(input: Input, who: Who = {}) {
    clock.now += secondsPerInput * 1000
    const { wrong: _, ...view } = await sendToBot(bot, input, askerOf(who))
    withFewButtons(view.reply)
    return { ...view, who }
  }
  type Got = Awaited<ReturnType<typeof send>>

  return {
    bot,
    parts,
    posts,
    edits,
    poster,
    askerOf,
    send,
    say: (command: string, who?: Who) => send({ command }, who),
    /** Presses it where the reply was, unless `who` says otherwise. */
    press({ buttons, text, who: asked }: Pick<Got, 'buttons' | 'text'> & { who?: Who }, label: string, who?: Who) {
      const button = buttons.find((each) => each.label === label)
      if (!button) throw new Error(`There's no "${label}" under "${text}"`)
      const { person: _, name: __, isGuest: ___, ...where } = asked ?? {}
      return send({ press: button.token, on: 'public' }, { ...where, ...who })
    },
    /** The gate's answer to a pipeline. */
    async gate(slo?: string, who: Who = {}) {
      return seen(await bot.read({ command: 'slo', form: 'gate', raw: slo ? { slo } : {} }, askerOf(who))).answer
    },
    /** Moves the clock, and does what's due then. */
    async wait(minutes: number) {
      clock.now += minutes * 60_000
      await parts.tick(now())
    },
  }
}

export type Team = Awaited<ReturnType<typeof openTeam>>
