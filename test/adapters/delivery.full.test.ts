// Files, slow answers and forms reach the right people in the right thread, through the real SDKs.

import { describe, expect, test, vi } from 'vitest'
import type { Bot, Outcome } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import { type Block, text } from '../../src/core/reply.ts'
import { mention as mentionOf } from '../../src/lib/format/mentions.ts'
import { openBot } from '../support/world.ts'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import type { Held } from './discord/messages.ts'
import * as people from './discord/people.ts'
import { after as deliver, running } from './discord/run-bot.ts'
import { buttonsOf, textOf } from './discord/seen.ts'
import { ADA, CHANNEL, GUILD, THREAD } from './discord/world.ts'
import { mentioned, onSlack, type Running } from './slack/run-bot.ts'
import { BOT_TOKEN } from './slack/web-api.ts'

const CSV = 'slo,note\ncafé,<!here>'
const FILE: Block = { kind: 'file', name: 'incidents.csv', text: CSV }
const PICTURE: Block = {
  kind: 'picture',
  name: 'graph.png',
  alt: 'A peak of 20%.',
  overview: {
    ...{ title: 'checkout', unit: 'Share', steps: [{ from: 0, to: 1, share: 0.2 }], gaps: [], spells: [], marks: [] },
    edges: [
      { at: 0.2, text: 'start' },
      { at: 0.8, text: 'end' },
    ],
    limits: [
      { at: 0, text: '09:00' },
      { at: 1, text: '10:00' },
    ],
    peak: undefined,
  },
}
const FORM: Block = {
  kind: 'form',
  title: 'Fill it in',
  about: 'When?',
  fields: [{ name: 'when', label: 'When' }],
  submit: '1:slo.log',
  open: '1:slo.log-form',
}
const TS = '1795337000.000100'

const outcome = (to: Outcome['to'], ...blocks: Block[]): Outcome => ({
  to,
  act: 'post',
  reply: { blocks, answer: { type: 'help' } },
})
const botThat = (answer: Bot['answer']) => async (): Promise<Bot> => ({ ...(await openBot()), answer })
const withFile = botThat(async (input) => outcome('say' in input ? 'place' : 'asker', text('Here.'), FILE))

let lastInput: Input | undefined
const withForm = botThat(async (input, { conversation }) => {
  lastInput = input
  return 'fill' in input ? outcome('place', text(`in ${conversation?.id}`)) : outcome('asker', FORM)
})

/** A bot that answers only once `isAcknowledged`. */
const slow = (to: Outcome['to'], isAcknowledged: () => boolean) =>
  botThat(async () => {
    await vi.waitUntil(isAcknowledged, { timeout: 15_000 })
    return outcome(to, text('Late.'))
  })

describe('on Slack', () => {
  const mention = (slack: Running, said: string, thread_ts: unknown = TS) =>
    slack.event('app-mention', { text: mentioned(said), channel: slack.slack.api.channel, thread_ts })

  test(
    'a reply with only a picture has its words as a message, in case that never shows',
    onSlack(
      'http',
      async (slack) => {
        await mention(slack, 'graph')
        await slack.command('/slo graph')

        const said = slack.slack.sent.filter(({ body }) => /"blocks".*A peak of 20%/.test(JSON.stringify(body)))
        expect(said).toHaveLength(2)
        expect(slack.slack.calls('files.completeUploadExternal')).toHaveLength(2)
      },
      botThat(async () => outcome('place', PICTURE)),
    ),
  )

  test(
    'a file goes to the thread, or to the asker alone',
    onSlack(
      'http',
      async (slack) => {
        const { api, calls } = slack.slack
        expect(await mention(slack, 'export')).toMatchObject([{ text: 'Here.' }])
        expect(calls('chat.postMessage')).toHaveLength(1)
        expect(await slack.command('/slo export')).toMatchObject([
          { to: 'asker', text: expect.stringContaining('direct message') },
        ])

        const [inThread, direct] = calls('files.completeUploadExternal')
        expect(inThread?.body).toMatchObject({ channel_id: api.channel, thread_ts: TS })
        expect([direct?.body.channels, direct?.body.channel_id]).toEqual([api.people.ada, undefined])
        const [file] = (inThread?.answer.files ?? []) as { url_private: string }[]
        expect(file?.url_private).toMatch(/^http:\/\/(?:localhost|127\.0\.0\.1):/)
        const stored = await fetch(file?.url_private ?? '', { headers: { authorization: `Bearer ${BOT_TOKEN}` } })
        expect(await stored.text()).toBe(CSV)
      },
      withFile,
    ),
  )

  test(
    'without the scope a file is shown as code',
    onSlack(
      'http',
      async (slack) => {
        slack.slack.api.next('files.getUploadURLExternal', { body: { ok: false, error: 'missing_scope' } })
        expect(await slack.command('/slo export')).toMatchObject([{ to: 'asker', text: `Here.\n${CSV}` }])
      },
      withFile,
    ),
  )

  test(
    'a form carries its thread, even if Slack leaves it out of the press',
    onSlack(
      'http',
      async (slack) => {
        const [asked] = (await mention(slack, 'log it')) as [Seen]
        const handle = asked.handle as { origin: object }
        const bare = { ...asked, handle: { ...handle, origin: { ...handle.origin, thread: undefined } } }
        const [form] = await slack.press(bare, 'Fill it in', slack.slack.api.people.ada)
        expect((await slack.fill(form as Seen, { when: '5m' })).at(-1)).toMatchObject({
          to: 'place',
          thread: TS,
          text: `in ${TS}`,
        })
      },
      withForm,
    ),
  )

  test(
    'Add to review starts the thread of its message',
    onSlack(
      'http',
      async (slack) => {
        const [form] = await slack.explain('rolled back', { callback_id: 'add_to_review', message_ts: TS })
        expect(lastInput).toEqual({
          call: {
            command: 'slo',
            form: 'add',
            raw: {
              text: 'rolled back',
              sent: '1795337000000',
              author: mentionOf('U0GRACE'),
              link: `https://example.slack.com/archives/${slack.slack.api.channel}/p1795337000000100`,
            },
          },
        })
        expect((await slack.fill(form as Seen, { when: '5m' })).at(-1)).toMatchObject({ to: 'place', thread: TS })
      },
      withForm,
    ),
  )

  test('a slow answer follows its acknowledgement', () => {
    let sent: readonly { via: string }[] = []
    return onSlack(
      'http',
      async (slack) => {
        sent = slack.slack.sent
        expect(await slack.command('/slo')).toMatchObject([{ to: 'place', text: 'Late.' }])
      },
      slow('place', () => sent.some(({ via }) => via === 'ack')),
    )()
  })

  test(
    'a thread under a shared answer goes on from it, and its working stays there',
    onSlack('http', async (slack) => {
      const { api, calls } = slack.slack
      const [own] = await slack.command('/budget 99.9 30d 47m')
      await slack.press(own as Seen, 'Share', api.people.ada)
      const ts = calls('chat.postMessage')[0]?.answer.ts
      const [answer] = await mention(slack, 'and for 99.95?', ts)
      expect(answer?.text).toMatch(/47.*99\.95/s)

      await slack.press(answer as Seen, 'Show the working', api.people.ada)
      expect(calls('chat.postEphemeral')).toMatchObject([{ body: { thread_ts: ts }, answer: { ok: true } }])
    }),
  )

  test.each([404, 500])('after a bare %i a chart comes as text, with a label for each bar', (status) =>
    onSlack('http', async (slack) => {
      const [own] = await slack.command('/budget 99.9 30d 12m 12m')
      slack.slack.nextResponse({ status, body: {}, text: '' })
      const [working] = await slack.press(own as Seen, 'Show the working', slack.slack.api.people.ada)
      expect(working?.text).toMatch(/after 12m +│.*after 12m \(2\)/s)
    })(),
  )
})

describe('on Discord', () => {
  function addToReview(said: string): Json {
    const asked = people.explain(said)
    return { ...asked, data: { ...(asked.data as Json), name: 'Add to review' } }
  }

  test.each([
    ['INTERACTION_CREATE', () => people.command('/slo export'), /token-.*callback$/],
    ['MESSAGE_CREATE', () => people.mention('export'), /messages$/],
  ])('after %s a file is attached, or shown as code if that is forbidden', async (event, ask, path) => {
    await using program = await running({ bot: await withFile() })
    const [sent] = await deliver(program, event, ask())
    expect(sent?.uploads.map(({ name, data }) => [name, String(data)])).toEqual([['incidents.csv', CSV]])

    program.discord.fail({
      method: 'POST',
      path,
      answer: { status: 403, body: { code: 50013, message: 'Missing Permissions' } },
    })
    const [plain] = await deliver(program, event, ask())
    expect([plain?.uploads, textOf(plain?.data ?? {})]).toEqual([[], `Here.\n\n${CSV}`])
  })

  test.each([THREAD, CHANNEL])('a form carries its conversation in %s', async (place) => {
    await using program = await running({ bot: await withForm() })
    const question = people.mention('log it', ADA, place)
    const [asked] = await deliver(program, 'MESSAGE_CREATE', question)
    // The same form is opened from elsewhere in the meantime, say on a phone.
    await deliver(program, 'INTERACTION_CREATE', addToReview('rolled back'))
    const [done] = await deliver(
      program,
      'INTERACTION_CREATE',
      people.fill({ custom_id: '1:slo.log' }, { when: '5m' }, asked),
    )
    expect([done?.channelId, done?.ephemeral, textOf(done?.data ?? {})]).toEqual([
      place,
      false,
      `in ${place === THREAD ? THREAD : question.id}`,
    ])
  })

  test('Add to review belongs to the thread of its message', async () => {
    await using program = await running({ bot: await withForm() })
    const asked = addToReview('rolled back')
    await deliver(program, 'INTERACTION_CREATE', asked)
    expect(lastInput).toMatchObject({ call: { form: 'add', raw: { text: 'rolled back' } } })
    const [done] = await deliver(
      program,
      'INTERACTION_CREATE',
      people.fill({ custom_id: '1:slo.log' }, { when: '5m' }, undefined),
    )
    expect(textOf(done?.data ?? {})).toBe(`in ${(asked.data as Json).target_id}`)
  })

  test.each(['asker', 'place'] as const)('a slow answer to the %s follows its acknowledgement', async (to) => {
    const isDeferred = (): boolean => program.discord.effects.length > 0
    await using program = await running({ bot: await slow(to, isDeferred)() })
    await deliver(program, 'INTERACTION_CREATE', people.command('/slo show'))
    const left = new Map<string, Held>()
    for (const effect of program.discord.effects) {
      if (effect.how === 'removed') left.delete(effect.message.id)
      else if ('message' in effect) left.set(effect.message.id, effect.message)
    }
    expect([...left.values()].map(({ ephemeral, data }) => [ephemeral, textOf(data)])).toEqual([
      [to === 'asker', 'Late.'],
    ])
  })

  test("a member who may not write can't undo", async () => {
    await using program = await running()
    await deliver(program, 'MESSAGE_CREATE', people.mention('/slo set checkout 99.9 30d'))
    const [logged] = (await deliver(program, 'MESSAGE_CREATE', people.mention('/slo log 12m'))) as [Held]
    const undo = people.press(logged, buttonsOf(logged.data).find(({ label }) => label === 'Undo')?.token ?? '')
    const [refused] = await deliver(program, 'INTERACTION_CREATE', {
      ...undo,
      member: { ...(undo.member as Json), permissions: '1024' },
    })
    expect(textOf(refused?.data ?? {})).toContain("haven't changed anything")
    const [shown] = await deliver(program, 'INTERACTION_CREATE', people.command('/slo show'))
    expect(textOf(shown?.data ?? {})).toContain('31 minutes')
  })

  test('a reply to a shared answer goes on from it, and so does a thread on an answer', {
    tags: 'guessing',
  }, async () => {
    await using program = await running()
    const first = async (event: string, data: Json) => (await deliver(program, event, data))[0] as Held
    const own = await first('INTERACTION_CREATE', people.command('/budget left target:99.9 window:30d outages:47m'))
    const share = buttonsOf(own.data).find(({ label }) => label === 'Share')?.token ?? ''
    const shared = await first('INTERACTION_CREATE', people.press(own, share))
    expect(textOf((await first('MESSAGE_CREATE', people.reply('', shared))).data)).toContain('Mention me')
    const answer = await first('MESSAGE_CREATE', people.reply('and for 99.95?', shared))
    expect(textOf(answer.data)).toMatch(/47.*99\.95/s)

    await deliver(program, 'THREAD_CREATE', {
      id: answer.id,
      type: 11,
      guild_id: GUILD,
      parent_id: CHANNEL,
      name: 'Review',
    })
    expect(textOf((await first('MESSAGE_CREATE', people.mention('and for 99.99?', ADA, answer.id))).data)).toMatch(
      /47.*99\.99/s,
    )
  })
})
