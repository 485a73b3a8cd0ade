// A conversation works the same wherever it's held: Slack threads, Discord threads, reply chains and direct messages, through the real SDKs.

import { describe, expect, test } from 'vitest'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { after, running } from './discord/run-bot.ts'
import { buttonsOf, textOf } from './discord/seen.ts'
import { ADA, CHANNEL, EVE, THREAD } from './discord/world.ts'
import { stamp } from './slack/payloads.ts'
import { mentioned, run } from './slack/run-bot.ts'

/** Each action resolves to the text that it brings, or '' if the bot stays quiet. */
interface Chat extends AsyncDisposable {
  say(text: string): Promise<string>
  /** Edits the last message. */
  edit(text: string): Promise<string>
  /** Presses the first button of the last answer. */
  press(): Promise<string>
  /** Mentions the bot in the channel, outside of this conversation. */
  elsewhere(text: string): Promise<string>
  /** Whether only the asker saw the last answer. */
  wasEphemeral(): boolean
}

async function onSlack(direct: boolean): Promise<Chat> {
  const slack = await run('socket')
  const { api } = slack.slack
  const thread = direct ? undefined : stamp()
  let message = { text: '', ts: '' }
  let last: Seen | undefined
  const read = (seen: Seen[]): string => {
    for (const each of seen) expect(each.thread).toBe(thread)
    last = seen[0] ?? last
    return seen.map(({ text }) => text).join('\n')
  }
  const mention = (text: string, more: object = {}) =>
    slack.event('app-mention', { text: mentioned(text), channel: api.channel, ...more })
  return {
    say(text) {
      message = { text, ts: stamp() }
      return (
        direct
          ? slack.event('message-im', { ...message, channel: api.direct })
          : mention(text, { ts: message.ts, thread_ts: thread })
      ).then(read)
    },
    edit(text) {
      const edit = {
        ts: message.ts,
        edited: { ts: String(Number(message.ts) + slack.slack.sent.length + text.length) },
      }
      const changed = {
        channel: api.direct,
        message: { ...edit, text, user: api.people.ada },
        previous_message: message,
      }
      return (direct ? slack.event('message-changed', changed) : mention(text, { ...edit, thread_ts: thread })).then(
        read,
      )
    },
    press: () => slack.press(last as Seen, last?.buttons[0]?.label ?? '', api.people.ada).then(read),
    elsewhere: async (text) => (await mention(text))[0]?.text ?? '',
    wasEphemeral: () => !direct && last?.to === 'asker',
    async [Symbol.asyncDispose]() {
      await slack.stop()
      expect(slack.problems).toEqual([])
    },
  }
}

async function onDiscord(write: (text: string, lastAnswer?: Held) => Json): Promise<Chat> {
  const program = await running()
  let message: Json = {}
  let last: Held | undefined
  let repliedTo: Held | undefined
  async function tell(event: string, data: Json): Promise<string> {
    const seen = await after(program, event, data)
    for (const each of seen) expect(each.channelId).toBe(message.channel_id)
    last = seen.find(({ ephemeral }) => !ephemeral) ?? last
    return seen.map((each) => textOf(each.data)).join('\n')
  }
  return {
    say(text) {
      repliedTo = last
      message = write(text, repliedTo)
      return tell('MESSAGE_CREATE', message)
    },
    edit: (text) =>
      tell('MESSAGE_UPDATE', {
        ...write(text, repliedTo),
        id: message.id,
        edited_timestamp: new Date().toISOString(),
      }),
    async press() {
      const pressed = last as Held
      const text = await tell('INTERACTION_CREATE', people.press(pressed, buttonsOf(pressed.data)[0]?.token ?? ''))
      // Discord says on the response to a button which message that button was on.
      const interaction_metadata = {
        id: '1',
        type: 3,
        user: message.author,
        authorizing_integration_owners: {},
        interacted_message_id: pressed.id,
      }
      if (last && last !== pressed) last = { ...last, data: { ...last.data, interaction_metadata } }
      return text
    },
    elsewhere: async (text) =>
      textOf((await after(program, 'MESSAGE_CREATE', people.mention(text, EVE, CHANNEL)))[0]?.data ?? {}),
    wasEphemeral: () => program.discord.effects.some((each) => 'message' in each && each.message.ephemeral),
    [Symbol.asyncDispose]: program[Symbol.asyncDispose],
  }
}

const DOWN = 'we were down 47 minutes, SLO 99.9 over 30 days'

describe.each([
  ['a Slack thread', () => onSlack(false)],
  ['direct messages on Slack', () => onSlack(true)],
  ['a Discord thread', () => onDiscord((text) => people.mention(text, ADA, THREAD))],
  [
    'a reply chain on Discord',
    () => onDiscord((text, last) => (last ? people.reply(text, last) : people.mention(text))),
  ],
  ['a Discord channel, by mentions', () => onDiscord((text) => people.mention(text))],
  ['direct messages on Discord', () => onDiscord((text) => people.direct(text))],
])('in %s', (where, open) => {
  test('follow-ups build on the outage, past a term, thanks and a refusal', { tags: 'guessing' }, async () => {
    await using chat = await open()
    await chat.say(DOWN)

    expect(await chat.say('no, it was 57 minutes')).toMatch(/Over budget.*57/s)
    expect(await chat.say('what is a quorum?')).toContain('Quorum')
    expect(await chat.say('thanks, that helps :pray:')).toBe('')
    expect(await chat.say("what's for lunch?")).toMatch(
      where.startsWith('direct') ? /^Sorry.*You can ask/s : /^Sorry.*$/,
    )
    expect(chat.wasEphemeral()).toBe(where === 'a Slack thread')
    expect(await chat.say('and for 99.95?')).toMatch(/Over budget.*57.*99\.95/s)
    expect(await chat.elsewhere('and for 99.99?')).not.toContain('Over budget')
  })

  test('a missing value is asked for in the open, and the button that gives it is remembered', {
    tags: 'guessing',
  }, async () => {
    await using chat = await open()

    expect(await chat.say('we were down 47 minutes, are we within SLO?')).toContain("What's your SLO?")
    expect(chat.wasEphemeral()).toBe(false)
    expect(await chat.press()).toContain('Over budget')
    expect(chat.wasEphemeral()).toBe(false)
    expect(await chat.say('and over 28 days?')).toMatch(/Over budget.*47.*28 days/s)
  })

  test('an edit is answered if it changes the answer, and never counts twice', { tags: 'guessing' }, async () => {
    await using chat = await open()
    await chat.say(DOWN)

    expect(await chat.edit(`${DOWN}.`)).toBe('')
    expect(await chat.edit(DOWN.replace('47', '57'))).toMatch(/Over budget.*57/s)
    const added = await chat.say('and another 10 minutes yesterday')
    expect(await chat.edit('and another 15 minutes yesterday')).toContain("haven't used your edit")
    expect(await chat.say('and over 30 days?')).toContain(added?.split('From earlier')[0])
  })

  test("an SLO belongs to the channel, and an edit doesn't log an incident again", { tags: 'guessing' }, async () => {
    await using chat = await open()
    await chat.say('/slo set checkout 99.9 30d')

    expect(await chat.say('/slo log checkout 12m')).toContain('31 minutes')
    expect(await chat.edit('/slo log checkout 13m')).toContain("haven't used your edit")
    expect(await chat.say('how is checkout doing?')).toContain('31 minutes')
    expect((await chat.elsewhere('how is checkout doing?')).includes('31 minutes')).toBe(!where.includes('direct'))
  })
})
