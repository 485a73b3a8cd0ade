// The model's answers through the real SDKs: how they look, what they rest on, and what an edit or a deletion does.

import { describe, expect, test } from 'vitest'
import * as people from './discord/people.ts'
import { ADA, GUILD, THREAD } from './discord/world.ts'
import type { Handle } from './slack/seen.ts'
import { onDiscord, onSlack, PLATFORMS, READS_THREADS, type Team } from './team.ts'
import { type Model, startModel } from './whole-bot.ts'

let model: Model

async function withOutage<T extends Team>(open: (env: NodeJS.ProcessEnv) => Promise<T>): Promise<T> {
  model = await startModel()
  const team = await open({ ...READS_THREADS, ...model.env })
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9', '/slo log checkout yesterday 14:02-14:49'])
    await team.say(line)
  return team
}

/** It never words an answer the same way twice. */
const answering = (words = 'No'): void => model.says(() => ({ text: `${words}${'!'.repeat(model.requests.length)}` }))
const lastRequest = (): string => model.requests.at(-1)?.join() ?? ''

const MARKDOWN =
  '**No.** ASP.NET kept `max_pool` full, @1 @everyone:\n\n- cap it\n- alert on it\n\n```\nkill -HUP\n```\n\nThat is all'

test('on Slack, an answer has its bold, code and list, and mentions nobody', async () => {
  await using team = await withOutage(onSlack)
  answering(MARKDOWN)
  const seen = (await team.say('would retries have helped?')).at(-1)
  const blocks = JSON.stringify((seen?.handle as Handle | undefined)?.blocks)

  for (const part of [
    '"text":"No.","style":{"bold":true}',
    '"text":"max_pool","style":{"code":true}',
    'rich_text_list',
    'rich_text_preformatted',
  ])
    expect(blocks).toContain(part)
  expect(seen?.text).toMatch(/ASP\.NET.*A language model wrote this answer/s)
  expect(blocks).not.toMatch(/"type":"(?:user|broadcast)"|\*\*|`/)
})

test('on Discord, an answer has its bold, code and list, and mentions nobody', async () => {
  await using team = await withOutage(onDiscord)
  answering(MARKDOWN)
  const sent = JSON.stringify((await team.say('would retries have helped?')).at(-1)?.handle)

  for (const part of [
    '**No.** ASP.NET kept `max_pool` full',
    '- cap it\\n- alert on it',
    '```\\nkill -HUP\\n```',
    'wrote this answer',
  ])
    expect(sent).toContain(part)
  expect(sent).not.toContain('@everyone')
})

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('the model gets what people said to each other, which is read once and not kept', async () => {
    await using team = await withOutage<Team>(open)
    await team.talk([['colleague', 'I make it Zanzibar']])
    answering()
    await team.say('is she right?')

    expect(lastRequest()).toContain('Zanzibar')
    team.failReading('not allowed')
    const seen = await team.say('and now?')
    expect(lastRequest()).toContain('is she right?')
    expect(lastRequest()).not.toContain('Zanzibar')
    expect(seen.at(-1)?.text).toContain("I couldn't read what you said to each other here.")
  })

  test('a proposed change is made by a press, and the answer stays', async () => {
    await using team = await withOutage<Team>(open)
    model.says({ commands: ['/slo remove incident=1'] }, { text: 'Good idea!' })
    await team.press(
      (await team.say('that was a false alarm, I think')).find(({ text }) => text.includes('Good idea')),
      'Yes',
    )
    const screen = team.screen().map(({ text }) => text)

    expect(screen.join('\n')).toMatch(/Removed #1/)
    expect(screen.join('\n')).toMatch(/Good idea!.*A language model wrote this answer/s)
  })
})

test('on Slack, an edit that adds a "?" gets no second answer, and a deleted direct message is forgotten', async () => {
  await using team = await withOutage(onSlack)
  const { running } = team
  const {
    direct: channel,
    people: { ada: user },
  } = running.slack.api
  const first = { text: 'was it Zanzibar', ts: (Date.now() / 1000).toFixed(6) }
  const edit = (text: string, after: number) =>
    running.event('message-changed', {
      channel,
      message: { ts: first.ts, text, user, edited: { ts: String(Number(first.ts) + after) } },
      previous_message: first,
    })
  answering()

  expect(await running.event('message-im', { ...first, channel })).toHaveLength(1)
  expect([await edit('was it Zanzibar?', 1), model.requests.length]).toEqual([[], 1])
  expect(await edit('was it Timbuktu?', 2)).toHaveLength(1)
  await running.event('message-im', { text: 'why?', channel, ts: (Number(first.ts) + 5).toFixed(6) })
  expect(lastRequest()).toContain('was it Timbuktu?')
  expect(lastRequest()).not.toContain('Zanzibar')

  const deleted = {
    subtype: 'message_deleted',
    deleted_ts: first.ts,
    message: undefined,
    previous_message: { ...first, user },
  }
  await running.event('message-changed', { channel, ...deleted })
  await running.event('message-im', { text: 'how so?', channel, ts: (Number(first.ts) + 9).toFixed(6) })
  expect(lastRequest()).toContain('how so?')
  expect(lastRequest()).not.toContain('Timbuktu')

  // One that has replies leaves a tombstone.
  const ts = (Number(first.ts) + 9).toFixed(6)
  const message = {
    ts,
    subtype: 'tombstone',
    text: 'This message was deleted.',
    user: 'USLACKBOT',
    edited: undefined,
  }
  await running.event('message-changed', { channel, message, previous_message: { ts, text: 'how so?', user } })
  await running.event('message-im', { text: 'and why then?', channel, ts: (Number(ts) + 5).toFixed(6) })
  expect(lastRequest()).toContain('and why then?')
  expect(lastRequest()).not.toContain('how so?')
})

describe('on Discord', () => {
  const edited = (message: object, more: object = {}) => ({
    ...message,
    ...more,
    edited_timestamp: new Date().toISOString(),
  })

  test.each([
    ['MESSAGE_DELETE', ({ id }) => ({ id, channel_id: THREAD, guild_id: GUILD })],
    ['MESSAGE_DELETE_BULK', ({ id }) => ({ ids: [id], channel_id: THREAD, guild_id: GUILD })],
    ['MESSAGE_UPDATE', (message) => edited(message, { content: 'never mind', mentions: [] })],
  ] as [string, (message: Record<string, unknown>) => Record<string, unknown>][])(
    'a message is forgotten after %s',
    async (event, data) => {
      await using team = await withOutage(onDiscord)
      answering()
      const message = people.mention('was it Zanzibar?', ADA, THREAD)
      await team.send('MESSAGE_CREATE', message)
      await team.say('why?')
      expect(lastRequest()).toContain('Zanzibar')
      await team.send(event, data(message))
      await team.say('how so?')

      expect(lastRequest()).not.toContain('Zanzibar')
    },
  )
})
