// Somebody outside a private thread gets none of its lines. Ada is in the thread, and Eve isn't.

import { copyFileSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { describe, expect, onTestFinished, test } from 'vitest'
import { lookOf } from '../../../../adapters/discord/render.ts'
import type { ModelConfig } from '../../../../src/assistant/config.ts'
import { readEnvironment } from '../../../../src/cli/config.ts'
import { createPoster, type Route } from '../../../../src/core/platform/adapter.ts'
import { commands } from '../../../../src/features.ts'
import type { WithModel } from '../../../../src/old/declarations/model.ts'
import { openModel } from '../../../../src/old/llm/model.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import type { Json } from '../../../adapters/discord/check.ts'
import type { Held } from '../../../adapters/discord/messages.ts'
import { buttonsOf, textOf } from '../../../adapters/discord/seen.ts'
import { type Discord, startDiscord } from '../../../adapters/discord/server.ts'
import {
  ADA,
  CHANNEL,
  EVE,
  GUILD,
  guild,
  type Person,
  PRIVATE_THREAD,
  THREAD,
  written,
} from '../../../adapters/discord/world.ts'
import { calls, serveModel } from '../../../support/model-server.ts'
import { freshSqlite } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'
import * as people from '../../../adapters/discord/people.ts'
import { after, makeProgram, unfailing } from '../../../adapters/discord/run-bot.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]

const wholeText = (messages: readonly Held[]): string =>
  messages
    .map(({ data, uploads }) =>
      [textOf(data), ...uploads.map((file) => (file.name.endsWith('.png') ? '' : String(file.data)))].join('\n'),
    )
    .join('\n')

async function open(store?: StoreConfig, prepare: (discord: Discord) => void = () => {}, withModel?: WithModel) {
  const routes: Record<string, Route> = {}
  const poster = createPoster(routes)
  const parts = remembering({ poster, ...(store && { store }) })
  await parts.store()
  const discord = await startDiscord()
  prepare(discord)
  const bot = await openBot({ ...parts, withModel, cards: { poster, settleMs: 0 } })
  const program = await makeProgram(discord, { bot, store: parts.store })
  const { adapter } = program
  routes.discord = adapter
  await adapter.start()
  await adapter.idle()
  const send = (event: string, data: Json) => after({ discord, adapter }, event, data)
  const command = (line: string, by = ADA, place = CHANNEL) =>
    send('INTERACTION_CREATE', people.command(line, by, place))
  return {
    discord,
    parts,
    send,
    command,
    say: (text: string, by = ADA, place = PRIVATE_THREAD) => send('MESSAGE_CREATE', people.mention(text, by, place)),
    press(messages: readonly Held[], label: string) {
      const tokenOf = ({ data }: Held) => buttonsOf(data).find((each) => each.label === label)?.token
      const message = messages.findLast(tokenOf) as Held
      return send('INTERACTION_CREATE', people.press(message, tokenOf(message) ?? ''))
    },
    /** Every message that was posted or edited. */
    all: (): Held[] => discord.effects.flatMap((effect) => ('message' in effect ? effect.message : [])),
    async [Symbol.asyncDispose]() {
      await adapter.stop()
      await discord.stop()
      await parts.close()
      unfailing(program)
    },
  }
}
type World = Awaited<ReturnType<typeof open>>

/** Every line has the word "zebra". Resolves to the reply to **Log it**. */
async function reviewInPrivate({ say, press }: World): Promise<readonly Held[]> {
  await say('/nines zone UTC')
  await say('/slo set checkout 99.9 30d', ADA, CHANNEL)
  const first = await say(`${YESTERDAY} UTC\n14:02 checkout goes down\n14:10 zebra paged\n14:49 checkout recovered`)
  await say('cause: a leaked zebra key')
  await say(`action: rotate the zebra key, <@${ADA.id}>, by ${DUE}`)
  const logged = await press(first, 'Log it')
  await say(`action: audit the zebra logs, <@${EVE.id}>, by ${DUE}`)
  await say('/slo edit title="The zebra breach"')
  await say('the root cause was that zebra keys never expire')
  await say('guess: a zebra did it')
  return logged
}

test('no command, search, export, card or reminder shows its lines outside', async () => {
  await using world = await open()
  const { say, command, send, parts } = world
  expect(wholeText(await reviewInPrivate(world))).toMatch(
    /Logged #1.*outside this thread can see the incident's times/s,
  )

  for (const place of [CHANNEL, THREAD]) {
    for (const text of [
      'action: page the team sooner',
      'write the postmortem for #1',
      'show the review',
      'catch me up',
      'has a leaked key happened before?',
      '/slo similar leaked key',
      '/slo review timeline',
      '/slo actions',
      '/slo actions all csv',
      '/slo actions checklist',
      '/slo incidents',
      '/slo incidents about=leaked',
      '/slo incidents missing=cause',
      '/slo report',
      '/slo report last month',
      '/slo ask what was the cause?',
      '/slo export',
      '/slo',
      'action 1 is done',
      'drop action 2',
    ])
      expect(await say(text, EVE, place), text).not.toEqual([])
    for (const line of ['/slo actions', '/slo review', '/slo similar leaked key']) await command(line, EVE, place)
  }
  // Line ids can be guessed.
  for (let id = 1; id <= 8; id++)
    for (const token of [`1:slo.line?incident=1&line=id${id}&to=done`, `1:slo.undo-lines?review=x&lines=${id}.1`])
      await send(
        'INTERACTION_CREATE',
        people.press(world.all().findLast(({ channelId }) => channelId === CHANNEL) as Held, token, EVE),
      )
  await say(`/slo weekly ${DUE.toLocaleString('en', { weekday: 'long' })} 10:00`, ADA, CHANNEL)
  const before = world.all().length
  await parts.tick(DUE.toZonedDateTime({ timeZone: 'UTC', plainTime: '10:01' }).toInstant())

  const outside = wholeText(world.all().filter(({ channelId }) => channelId !== PRIVATE_THREAD))
  expect(outside).not.toMatch(/zebra/i)
  expect(outside).toContain('page the team sooner')
  expect(outside).toContain('Error budgets this week')
  // Mentioning Eve would add her to the thread.
  const reminders = world
    .all()
    .slice(before)
    .filter((each) => /is due today/.test(textOf(each.data)))
  expect(reminders.map(({ channelId, data }) => [channelId, textOf(data)])).toEqual([
    [PRIVATE_THREAD, expect.stringContaining('rotate the zebra key')],
    [PRIVATE_THREAD, expect.stringMatching(/^@eve, action 2.*can't read this/s)],
  ])
})

test('a language model is sent none of its lines from outside', async () => {
  const model = await serveModel()
  onTestFinished(model.close)
  const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['discord:*'] }
  const { store } = remembering()
  await store()
  let withModel: WithModel = (_, use) => use(undefined)
  await using world = await open(undefined, undefined, (asker, use) => withModel(asker, use))
  await reviewInPrivate(world)
  withModel = await openModel({ config, commands, store })
  async function sentFrom(place: string): Promise<string> {
    await world.say('/slo review #1 card', EVE, place)
    model.says(calls('slo ask question="what went wrong?" lines="cause 1; action 1; timeline 2"'))
    for (const text of [
      'so, what went wrong there?',
      '/slo write for=postmortem incident=1',
      '/slo write for=managers incident=1',
    ])
      await world.say(text, EVE, place)
    expect(model.requests.length).toBeGreaterThanOrEqual(3)
    return model.requests.flat().join('\n')
  }

  for (const place of [CHANNEL, THREAD]) expect(await sentFrom(place)).not.toMatch(/zebra/i)
  expect(wholeText(world.all().filter(({ channelId }) => channelId !== PRIVATE_THREAD))).not.toMatch(/zebra/i)
  expect(await sentFrom(PRIVATE_THREAD)).toContain('leaked zebra key')
})

test('none of its buttons shows or changes a line outside, and no mention joins its review', async () => {
  await using world = await open()
  const { say, send, all } = world
  await reviewInPrivate(world)
  for (const text of ['/slo review', '/slo actions', '/slo postmortem', '/slo report', 'drop action 2']) await say(text)
  const before = wholeText(await say('/slo review timeline'))
  const [outside] = (await say('cause: nobody knows', EVE, CHANNEL)) as [Held]
  expect(textOf(outside.data)).not.toContain('for the review')

  // The buttons of a question carry the words that it's about, so whoever has those has read them.
  const answers = all().filter(({ data }) => lookOf(data.components as never) !== 'question')
  const tokens = new Set(answers.flatMap(({ data }) => buttonsOf(data).map(({ token }) => token)))
  const [seen, forms] = [all().length, world.discord.effects.length]
  for (const token of tokens) await send('INTERACTION_CREATE', people.press(outside, token, EVE))
  const shown = all()
    .slice(seen)
    .filter(({ channelId }) => channelId !== PRIVATE_THREAD)
  const opened = world.discord.effects.slice(forms).filter(({ how }) => how === 'form')
  expect(`${wholeText(shown)}${JSON.stringify(opened)}`).not.toMatch(/zebra/i)
  expect(before).toContain('zebra paged')
  expect(wholeText(await say('/slo review timeline'))).toContain('zebra paged')
})

test('whoever changes what the channel can see is told so', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  for (const text of ['/slo edit severity=SEV1', '/slo edit lead=Mia', '/slo edit note="a leak"'])
    expect(wholeText(await world.say(text)), text).toContain('outside this thread can see')
  const csv = `service,start,minutes,note\ncheckout,${TODAY.subtract({ days: 9 })}T10:00:00Z,5,another leak`
  expect(wholeText(await world.press(await world.say(`/slo import ${csv}`), 'Import'))).toContain(
    'outside this thread can see',
  )
})

test('the thread keeps its whole review, and a member sees their own action anywhere', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  const [inChannel] = (await world.say('write the postmortem for #1', EVE, CHANNEL)) as [Held]
  const postmortem = wholeText(await world.say('write the postmortem'))
  for (const part of ['zebra breach', 'zebra paged', 'leaked zebra key', 'rotate the zebra', 'audit the zebra'])
    expect(postmortem).toContain(part)
  const cards = world.all().filter(({ data }) => buttonsOf(data).some(({ label }) => label === 'Edit'))
  expect(wholeText(cards.filter(({ channelId }) => channelId === PRIVATE_THREAD).slice(-1))).toMatch(
    /zebra breach.*2 actions open/s,
  )
  const own = (by: Person) => world.send('INTERACTION_CREATE', people.press(inChannel, '1:slo.my-actions', by))
  expect(wholeText(await own(ADA))).toContain('rotate the zebra key')
  expect(wholeText(await own(EVE))).toBe("You have no open actions in the channels that you're in.")
})

test("the channel of a shared SLO isn't sent its lines", async () => {
  await using world = await open()
  const other = '1180000000000000250'
  const server = guild(GUILD, other)
  await world.send('THREAD_CREATE', { ...(server.channels as Json[])[0] })
  await world.send('CHANNEL_CREATE', { ...(server.channels as Json[])[0] })
  for (const text of ['/nines zone UTC', '/slo set checkout 99.9 30d', 'let other channels log on checkout'])
    await world.say(text, ADA, other)
  await world.say(`/slo log checkout ${YESTERDAY} 14:02-14:49`)
  await world.say('cause: a leaked zebra key')
  await world.discord.settle()
  const told = wholeText(world.all().filter(({ channelId }) => channelId === other))
  expect(told).toContain('from a private thread')
  expect(told).not.toContain('zebra')
})

test("neither a channel that shares the SLO nor another server gets a channel's lines", async () => {
  await using world = await open()
  const [other, server, far] = ['1180000000000000250', '1180000000000000150', '1180000000000000251']
  await world.send('CHANNEL_CREATE', { ...(guild(GUILD, other).channels as Json[])[0] })
  await world.send('GUILD_CREATE', guild(server, far))
  for (const text of [
    '/nines zone UTC',
    '/slo set checkout 99.9 30d',
    'let other channels log on checkout',
    `/slo log checkout ${YESTERDAY} 14:02-14:49`,
    'cause: a leaked zebra key',
    `action: rotate the zebra key, <@${ADA.id}>, by ${TODAY.subtract({ days: 1 })}`,
    '/slo edit title="The zebra breach"',
  ])
    await world.say(text, ADA, CHANNEL)
  async function answersIn(place: string, guild_id: string): Promise<string> {
    const answers: Held[] = []
    for (const line of [
      'review name=checkout incident=1',
      'postmortem name=checkout incident=1',
      'incidents name=checkout about=leaked',
      'incidents name=checkout missing=cause',
      'report name=checkout',
      `report name=checkout period=${YESTERDAY.toPlainYearMonth()}`,
      'actions name=checkout',
      'actions name=checkout overdue=yes',
      'similar leaked key',
      'export',
    ])
      answers.push(...(await world.send('MESSAGE_CREATE', people.mention(`/slo ${line}`, EVE, place, { guild_id }))))
    expect(answers.length).toBeGreaterThanOrEqual(10)
    return wholeText(answers)
  }

  const shared = await answersIn(other, GUILD)
  expect(shared).toContain('47 minutes')
  expect(shared).not.toMatch(/zebra/i)
  expect(await answersIn(far, server)).not.toMatch(/zebra|47 minutes/i)
  expect(await answersIn(CHANNEL, GUILD)).toContain('zebra')
})

test('its lines are deleted with it', async () => {
  await using world = await open()
  await reviewInPrivate(world)
  await world.send('THREAD_DELETE', { id: PRIVATE_THREAD, guild_id: GUILD, parent_id: CHANNEL, type: 12 })
  const { reviews } = await world.parts.store()
  const key = { workspace: `discord:${GUILD}`, place: CHANNEL, review: '' }
  expect(await reviews.lines(key, [{ place: CHANNEL, number: 1 }])).toEqual([])
})

describe('a review that version 1.1 stored', () => {
  /** The stored review with the action "add a disk alert", as if it had been in this conversation. */
  async function storedIn(thread: string): Promise<StoreConfig> {
    const config = await freshSqlite()
    mkdirSync(dirname(config.file), { recursive: true })
    copyFileSync(join(import.meta.dirname, '../../../stored/schema-9.db'), config.file)
    using db = new DatabaseSync(config.file)
    const where = "where workspace = 'discord:1001' and place = '3020'"
    db.exec(`update review_cards set room = '${thread}', thread = '${thread}' ${where};
      update threads set thread = '${thread}' ${where};
      update review_lines set incident_place = '${CHANNEL}' ${where}`)
    for (const table of ['slos', 'incidents', 'threads', 'review_lines', 'review_cards'])
      db.exec(`update ${table} set workspace = 'discord:${GUILD}', place = '${CHANNEL}' ${where}`)
    return config
  }
  const actionsIn = async ({ command }: World, place: string) => wholeText(await command('/slo actions', ADA, place))
  const asking = (thread: string) => new RegExp(`^/channels/${thread}$`)
  const GONE = '1180000000000000299'
  const refusal = (status: number, code: number) => ({ status, body: { message: 'No', code } })

  test.each([
    ['private', PRIVATE_THREAD, false],
    ['public', THREAD, true],
  ])('in a %s thread is asked about once', async (_, thread, isShown) => {
    const store = await storedIn(thread)
    for (const asked of [1, 0]) {
      await using world = await open(store)
      expect(world.discord.requests.filter(({ path }) => asking(thread).test(path))).toHaveLength(asked)
      expect(/disk alert/.test(await actionsIn(world, CHANNEL))).toBe(isShown)
      expect(await actionsIn(world, thread)).toContain('disk alert')
    }
  })

  test('stays in its thread until Discord answers', async () => {
    const store = await storedIn(THREAD)
    {
      await using world = await open(store, ({ fail }) =>
        fail({ method: 'GET', path: asking(THREAD), answer: refusal(403, 50001) }),
      )
      expect(await actionsIn(world, CHANNEL)).not.toContain('disk alert')
      expect(await actionsIn(world, THREAD)).toContain('disk alert')
    }
    await using world = await open(store)
    expect(await actionsIn(world, CHANNEL)).toContain('disk alert')
  })

  test.each([true, false])(
    'without a thread goes back to the channel if its first message is there (%s)',
    async (isThere) => {
      await using world = await open(await storedIn(GONE), ({ fail, history }) => {
        fail({ method: 'GET', path: asking(GONE), answer: refusal(404, 10003) })
        if (isThere) history.push(written(ADA, 'checkout is down', CHANNEL, { id: GONE }))
      })
      expect(/disk alert/.test(await actionsIn(world, CHANNEL))).toBe(isThere)
    },
  )
})
