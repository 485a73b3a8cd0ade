// A message to Nines stops reaching the model once Nines gets the event of its deletion.

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Bot } from '../../src/core/bot.ts'
import type { LazyStore } from '../../src/store/lazy-store.ts'
import * as people from './discord/people.ts'
import { after, running } from './discord/run-bot.ts'
import { ADA, CHANNEL, GUILD, THREAD } from './discord/world.ts'
import { mentioned, type Running, run } from './slack/run-bot.ts'
import { openWatchedTeam } from './watched-team.ts'
import { allStored, openWholeBot, startModel } from './whole-bot.ts'

/** One thread, in which somebody mentions Nines. Its messages are numbered from 0. */
interface Chat {
  ask(text: string): Promise<unknown>
  remove(nth: number): Promise<unknown>
}

async function onSlack(bot: Bot, store: LazyStore, channel_type = 'channel', leavesTombstone = false): Promise<Chat> {
  const { slack, event, stop } = await run('http', async () => bot, store)
  onTestFinished(() => stop())
  const { channel } = slack.api
  const user = slack.api.people.ada
  const start = Math.floor(Date.now() / 1000)
  const tsOf = (nth: number): string => `${start}.00010${nth}`
  let count = 0
  return {
    ask(text) {
      const ts = tsOf(count++)
      return event('app-mention', { text: mentioned(text), channel, user, ts, thread_ts: tsOf(0) })
    },
    remove(nth) {
      const ts = tsOf(nth)
      const how = leavesTombstone
        ? { message: { ts, subtype: 'tombstone', text: 'This message was deleted.', user: 'USLACKBOT' } }
        : { subtype: 'message_deleted', deleted_ts: ts, message: undefined }
      const body = { ...how, channel, channel_type, previous_message: { ts, user, text: mentioned('…') } }
      return event('message-changed', body)
    },
  }
}

async function onDiscord(bot: Bot, store: LazyStore, channel_id = THREAD) {
  const program = await running({ bot, store })
  onTestFinished(() => program[Symbol.asyncDispose]() as Promise<void>)
  const ids: unknown[] = []
  return {
    ask(text: string) {
      const message = people.mention(text, ADA, channel_id)
      ids.push(message.id)
      return after(program, 'MESSAGE_CREATE', message)
    },
    remove: (nth: number) => after(program, 'MESSAGE_DELETE', { id: ids[nth], channel_id, guild_id: GUILD }),
    send: (event: string, data: Record<string, unknown>) => after(program, event, data),
  }
}

async function openWith<C extends Chat>(platform: (bot: Bot, store: LazyStore) => Promise<C>) {
  const model = await startModel()
  const { bot, parts } = await openWholeBot(model.env)
  const chat = await platform(bot, parts.store)
  // Like a real one, this model repeats what it has read.
  model.says((messages) => ({ text: messages.join().includes('Zanzibar') ? 'Zanzibar is unlikely.' : 'I doubt it.' }))
  return {
    chat,
    model,
    /** All that the model gets for one more question. */
    async nextRequests(): Promise<string> {
      model.requests.length = 0
      await chat.ask('how so?')
      return model.requests.join()
    },
    stored: async () => allStored(await parts.store()),
  }
}

describe.each<[string, (bot: Bot, store: LazyStore) => Promise<Chat>]>([
  ['a Slack channel', onSlack],
  ['a private Slack channel, with a tombstone', (bot, store) => onSlack(bot, store, 'group', true)],
  ['a Discord thread', onDiscord],
  ['a Discord channel', (bot, store) => onDiscord(bot, store, CHANNEL)],
])('in %s', (_, platform) => {
  test('a deleted message goes with the answers that may repeat it, and the others stay', async () => {
    const { chat, nextRequests, stored } = await openWith(platform)
    for (const text of ['was it Timbuktu?', 'or was it Zanzibar?', 'and what about Samarkand?']) await chat.ask(text)
    expect(await nextRequests()).toContain('Zanzibar')
    await chat.remove(1)

    expect(await stored()).not.toContain('Zanzibar')
    const requests = await nextRequests()
    expect(requests).not.toContain('Zanzibar')
    for (const kept of ['Timbuktu', 'I doubt it.', 'Samarkand']) expect(requests).toContain(kept)
  })

  test("one whose deletion overtakes it isn't kept", async () => {
    const { chat, stored } = await openWith(platform)
    await chat.ask('was it Timbuktu?')
    const answered = chat.ask('or was it Zanzibar?')
    await Promise.all([chat.remove(1), answered])

    expect(await stored()).not.toContain('Zanzibar')
  })
})

test.each([
  ['answers', { text: 'I doubt it.' }],
  ['fails on', 400],
])("a message that is deleted before the model %s it isn't kept", async (_, said) => {
  const { chat, model, stored, nextRequests } = await openWith(onSlack)
  const deleteFirst = async () => {
    void chat.remove(0)
    await vi.waitUntil(async () => (await stored()).includes('deleted'), 5000).catch(() => {})
    return said
  }
  model.says(deleteFirst, said)
  await chat.ask('was it Zanzibar?')

  expect(await stored()).not.toContain('Zanzibar')
  expect(await nextRequests()).toMatch(/^(?!.*Zanzibar).*how so/s)
})

test('the messages of a Discord thread go with it, also if it was archived before', async () => {
  const { chat, stored } = await openWith(onDiscord)
  const thread = { id: THREAD, guild_id: GUILD, parent_id: CHANNEL, type: 11 }
  await chat.ask('was it Zanzibar?')
  expect(await stored()).toContain('Zanzibar')
  // With this, the SDK drops the channel's threads from its cache.
  await chat.send('THREAD_LIST_SYNC', { guild_id: GUILD, threads: [], members: [] })
  await chat.send('THREAD_DELETE', thread)

  expect(await stored()).not.toContain('Zanzibar')
})

test.each([true, false])(
  'on Slack, a bot that may watch forgets a mention (channel watched: %s)',
  async (isWatched) => {
    await using team = await openWatchedTeam('Slack')
    await team.command('/slo set checkout 99.9')
    if (isWatched) await team.command('/slo watch')
    team.model.says({ text: 'I doubt it.' })
    const thread = await team.write('team', Date.now() - 2000, 'good morning')
    const ts = await team.write('team', Date.now() - 1000, '@Nines was it Zanzibar?', thread)
    const mention = { text: mentioned('was it Zanzibar?'), channel: team.ids.team, ts, thread_ts: thread }
    await (team.standIn as Running).event('app-mention', mention)
    await team.ask('team', 'why?', thread)
    expect(team.model.requests.at(-1)?.join()).toContain('Zanzibar')
    await team.remove(ts)
    await team.ask('team', 'how so?', thread)

    expect(team.model.requests.at(-1)?.join()).toContain('how so?')
    expect(team.model.requests.at(-1)?.join()).not.toContain('Zanzibar')
  },
)
