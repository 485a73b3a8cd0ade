// A workspace of public channels with replicas of a watching bot. The team's channel is #team, and a channel's id is its name.

import { onTestFinished } from 'vitest'
import type { RunningWatcher } from '../../../src/assistant/watching/watcher.ts'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { type Call, sloCall } from '../../../src/core/call.ts'
import type { Poster } from '../../../src/core/platform/adapter.ts'
import type { ThreadMessage } from '../../../src/core/platform/history.ts'
import {
  type ChannelSource,
  isWanted,
  type PlaceFacts,
  type WatchedChannel,
} from '../../../src/core/platform/watching.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { buttonsIn, type Reply } from '../../../src/core/reply.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import type { Event } from '../../../src/lib/log.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import { emptyStore } from '../../support/empty-store.ts'
import { serveModel } from '../../support/model-server.ts'
import { direct, freshSqlite } from '../../support/stores.ts'
import { ADA_IN_W1, openTeam } from '../../support/team.ts'

/** @param time such as "05-03 14:10", in UTC */
export const at = (time: string): number => Date.parse(`2027-${time.replace(' ', 'T')}Z`)
export const GUEST = 'UGUEST'
const SETTINGS = { NINES_READ_THREADS: 'watch', NINES_MODEL_WORKSPACES: 'W1', NINES_MODEL_CONTEXT: '32000' }

export type Message = ThreadMessage & { readonly place: string; readonly thread: string }
interface Where extends Partial<ThreadMessage> {
  readonly place?: string
  readonly thread?: string
  readonly by?: string
}
export interface Post {
  readonly place: string
  readonly thread: string
  reply: Reply
}

/** Runs before each call of a replica to its store, its platform or its poster. */
type Step = <T>(work: () => T) => T

/** It only joins two ids, and returns no promise that a step could reject. */
const isPure = (name: string): boolean => name === 'conversationOf'

function stepping<T extends object>(target: T, step: Step): T {
  function wrap(value: unknown): unknown {
    if (typeof value === 'function') return (...given: unknown[]) => step(() => value(...given))
    return typeof value === 'object' && value ? stepping(value, step) : value
  }
  return Object.fromEntries(
    Object.entries(target).map(([name, value]) => [name, isPure(name) ? value : wrap(value)]),
  ) as T
}

interface Options {
  readonly store?: StoreConfig
  readonly env?: Record<string, string>
  /** By default the SLO checkout is saved, and #team and #incidents are watched. */
  readonly orders?: readonly string[]
  /** When it first ticks. Empty for no tick. */
  readonly start?: string
}

export async function openWatchingTeam({
  store: given,
  env,
  start = '05-01 09:05',
  orders = ['/slo set checkout 99.9 30d open', '/slo watch', '/slo watch #incidents'],
}: Options = {}) {
  const config = given ?? emptyStore(await freshSqlite())
  const model = await serveModel()
  onTestFinished(model.close)
  const messages: Message[] = []
  const posts: Post[] = []
  const logged: unknown[] = []
  const events: Event[] = []
  const facts: Record<string, Partial<WatchedChannel> & { hasGuests?: boolean }> = {
    team: {},
    incidents: {},
    random: {},
  }
  const state = { now: at('05-01 09:00'), isLimited: false, mayPost: true }
  const now = () => Temporal.Instant.fromEpochMilliseconds(state.now)
  const inChannel = async (place: string, from: number) => {
    if (state.isLimited) throw new Error('ratelimited')
    return messages.filter((each) => each.place === place && each.at >= from)
  }
  function locate(place: string): PlaceFacts {
    if (!facts[place]) return { visibility: 'missing', name: '' }
    return { visibility: facts[place].isPrivate ? 'private' : 'public', name: facts[place].name ?? place }
  }
  const channels: ChannelSource = {
    describe: async (_, place) =>
      facts[place] && ({ name: place, isPrivate: false, ...facts[place] } as WatchedChannel),
    locate: async (_, places) => new Map(places.map((place) => [place, locate(place)])),
    lookUp: async (_, name) => facts[name.slice(1)] && { place: name.slice(1), name: name.slice(1), isIn: true },
    find: async (_, prefix) =>
      Object.keys(facts).flatMap((name) => (name.startsWith(prefix) ? { place: name, name, isIn: true } : [])),
    read: async (_, place, thread, from) => ({
      messages: (await inChannel(place, from)).filter((each) => each.thread === thread),
    }),
    activity: async (_, place, from) =>
      [...Map.groupBy(await inChannel(place, from), ({ thread }) => thread)].map(([thread, all]) => ({
        thread,
        lastAt: all.at(-1)?.at ?? 0,
      })),
    isGuest: async (_, person) => person === GUEST,
    conversationOf: (_, thread) => thread,
    threadBelow: (reference) => reference,
  }

  async function openReplica(whenOpen: Step = (work) => work()) {
    let isOpen = false
    const step: Step = (work) => (isOpen ? whenOpen(work) : work())
    const platform = stepping(
      {
        async post(_: string, place: string, reply: Reply, _key: string, within?: { thread: string }) {
          if (!state.mayPost) return { outcome: 'refused', reason: 'not allowed' } as const
          return {
            outcome: 'posted',
            reference: `${posts.push({ place, reply, thread: within?.thread ?? '' }) - 1}`,
          } as const
        },
        async edit(_: string, reference: string, reply: Reply) {
          Object.assign(posts[Number(reference)] as Post, { reply })
          return { outcome: 'posted', reference } as const
        },
        names: async () => new Map([['U7', 'Yuki']]),
        hasOutsiders: async (_: string, place: string) => facts[place]?.isShared === true,
        hasGuests: async (_: string, place: string) => facts[place]?.hasGuests === true,
        channels,
      },
      step,
    )
    const posting: Poster = { ...platform, channels: () => platform.channels }
    const log = (...line: unknown[]): void => void logged.push(line.map(String))
    const onEvent = (event: Event): void => void events.push(event)
    // The model's pause after failures goes by the test's clock too.
    const opening = { log, onEvent, now: () => state.now }
    const { bot, parts, askerOf } = await openTeam(
      { ...model.env, ...SETTINGS, ...env },
      { store: config, clock: state, usual: ADA_IN_W1, posting, opening },
    )
    const store = await parts.store()
    const use = store.use.bind(store)
    // The parts have their store already, so its methods are replaced where they are.
    Object.assign(store, stepping(store, step), {
      close: store.close,
      use: (queries: Parameters<typeof use>[0]) => stepping(use(queries) as object, step),
    })
    isOpen = true
    return { bot, store, askerOf, watcher: bot.watching as RunningWatcher, tick: () => parts.tick(now()) }
  }

  const main = await openReplica()
  const askerIn = ({ place = 'team', thread = '', by = 'U1' }: Where): Asker => ({
    ...main.askerOf({
      place,
      thread,
      person: by,
      isRestricted: async (person = by) => person === GUEST,
      hasGuests: async () => facts[place]?.hasGuests === true,
      channelReader: {
        describe: (other = place) => channels.describe('W1', other),
        readThread: (id: string) => channels.read('W1', place, id, 0),
        read: async ({ from, to }: { from: number; to: number }) => ({
          messages: (await channels.read('W1', place, '', from)).messages.filter((each) => each.at <= to),
        }),
      } as unknown as NonNullable<Asker['channelReader']>,
    }),
    ...(thread && { thread, recent: () => channels.read('W1', place, thread, 0) }),
  })
  async function answer(input: Parameters<Bot['answer']>[0], where: Where): Promise<Reply> {
    const { reply, updateCards } = await main.bot.answer(input, askerIn(where))
    await updateCards?.()
    return reply
  }
  const note = ({ place, thread, at }: Message, change: 'new' | 'edited' | 'deleted') =>
    isWanted(main.watcher, 'W1', place, change === 'new') &&
    main.watcher.noteActivity({ workspace: 'W1', place, thread, at, change }, now())
  const team = {
    ...{ model, messages, posts, facts, state, logged, events, config, openReplica, main, askerIn },
    setClock: (time: string): void => void Object.assign(state, { now: at(time) }),
    send: (say: string, where: Where = {}) => answer({ say }, where),
    ask: async (say: string, where: Where = {}) => plainReply(await answer({ say }, where)),
    press(reply: Reply | undefined, label: string | RegExp, where: Where = {}): Promise<Reply> {
      const all = reply?.blocks.flatMap(buttonsIn) ?? []
      const button = all.find((each) => (typeof label === 'string' ? each.label === label : label.test(each.label)))
      if (!button) throw new Error(`there is no button ${label} among ${all.map((each) => each.label)}`)
      return answer({ press: button.token, on: 'public' }, where)
    },
    fill(reply: Reply, values: Record<string, string>, where: Where = {}): Promise<Reply> {
      const form = reply.blocks.find((block) => block.kind === 'form')
      const usual = Object.fromEntries(
        form?.fields.flatMap(({ name, value }) => (value ? [[name, value]] : [])) ?? [],
      )
      return answer({ fill: form?.submit ?? '', values: { ...usual, ...values } }, where)
    },
    /** Somebody writes to the others, and the bot gets no event. */
    write(time: string, text: string, { place = 'team', thread = '', by = 'U2', ...more }: Where = {}): Message {
      team.setClock(time)
      messages.push({
        place,
        thread,
        text,
        at: state.now,
        author: mention(by),
        link: `https://chat.example/${place}/${state.now}`,
        ...more,
      })
      return messages.at(-1) as Message
    },
    async say(time: string, text: string, where: Where = {}): Promise<Message> {
      const message = team.write(time, text, where)
      await note(message, 'new')
      return message
    },
    edit: (message: Message, text: string) => note(Object.assign(message, { text, editedAt: state.now }), 'edited'),
    remove: (message: Message) => note(messages.splice(messages.indexOf(message), 1)[0] as Message, 'deleted'),
    /** Runs every job at each of these times, and resolves to the new posts. */
    async tickAt(...times: string[]): Promise<Post[]> {
      const before = posts.length
      for (const time of times) {
        team.setClock(time)
        await main.tick()
      }
      return posts.slice(before)
    },
    /** As a token's holder would. */
    read: (call: Call) => main.bot.read(call, askerIn({})),
    gate: async () =>
      (await main.bot.read(sloCall('gate', { slo: 'checkout' }), askerIn({}))).answer as unknown as {
        allowed: boolean
        message: string
        verdict: string
        unconfirmed?: {
          remainingSeconds: number
          worstRemainingSeconds: number | null
        }
      },
    cards: (): Post[] => posts.filter(({ reply }) => reply.answer.type !== 'watch-notice'),
    /** All that the model was sent. */
    sent: (): string => [...model.readings, ...model.requests].map((turns) => turns.slice(1).join('\n')).join('\n'),
    /** Every row of the database, and the log. */
    async kept(): Promise<string> {
      const tables = await direct(config, "select name from sqlite_master where type = 'table'")
      return JSON.stringify([
        await Promise.all(tables.map(({ name }) => direct(config, `select * from ${name}`))),
        logged,
        events,
      ])
    },
  }
  for (const order of orders) await team.send(order)
  if (start) await team.tickAt(start)
  return team
}

export const textOf = (post: Pick<Post, 'reply'> | undefined): string => (post ? plainReply(post.reply) : '')
export const labelsOf = (reply: Reply | undefined): string[] =>
  reply?.blocks.flatMap(buttonsIn).map(({ label }) => label) ?? []

/** The minutes that checkout's budget counts and those that its verdict goes by, while it has an unconfirmed outage. */
export async function spent(team: Pick<Awaited<ReturnType<typeof openWatchingTeam>>, 'gate'>): Promise<number[]> {
  const { remainingSeconds = 2592, worstRemainingSeconds = 2592 } = (await team.gate()).unconfirmed ?? {}
  return [remainingSeconds, worstRemainingSeconds ?? -Infinity].map((left) => Math.round((2592 - left) / 6) / 10)
}
