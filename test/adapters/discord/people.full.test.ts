// Discord as people use it: they mention the role of the bot, reply to its answers, and ask where it may not speak.

import { describe, expect, test } from 'vitest'
import type { Json } from './check.ts'
import type { Held } from './messages.ts'
import * as people from './people.ts'
import { after, type Running, running } from './run-bot.ts'
import { buttonsOf, textOf } from './seen.ts'
import { openTiny, tinyCommands } from './tiny-bot.ts'
import { ADA, BOT_ROLE, CHANNEL, directId, GUILD, member, THREAD, user, written } from './world.ts'

const say = (program: Running, d: Json) => after(program, 'MESSAGE_CREATE', d)
const interact = (program: Running, d: Json) => after(program, 'INTERACTION_CREATE', d)
const shown = (messages: readonly Held[]): string => messages.map(({ data }) => textOf(data)).join('\n')
const DOWN = 'we were down 47 minutes, SLO 99.9 over 30 days'

describe('speaking to the bot', () => {
  test('works by its role too, which people pick instead of it', { tags: 'guessing' }, async () => {
    await using program = await running()

    const asked = written(ADA, `<@&${BOT_ROLE}> what is a quorum?`, CHANNEL, { mention_roles: [BOT_ROLE] })

    expect(shown(await say(program, asked))).toContain('Quorum')
  })

  test('by its role is answered with what to do, if Discord keeps the text', async () => {
    await using program = await running()

    const said = shown(await say(program, written(ADA, '', CHANNEL, { mention_roles: [BOT_ROLE] })))

    expect(said).toContain('mentions my role')
  })

  test('goes on in a reply to its answer, however many messages lie between', { tags: 'guessing' }, async () => {
    await using program = await running()

    for (const between of [0, 1, 2]) {
      const [answer] = await say(program, people.mention(DOWN))
      for (let at = 0; at < between; at++) await say(program, written(ADA, '', CHANNEL))

      expect(shown(await say(program, people.reply('and for 99.95?', answer as Held)))).toMatch(/47.*99\.95/s)
    }
  })

  test('goes on in a thread that is started from the question', { tags: 'guessing' }, async () => {
    await using program = await running()
    await say(program, people.mention(DOWN, ADA, CHANNEL, { id: THREAD }))

    expect(shown(await say(program, people.mention('and for 99.95?', ADA, THREAD)))).toMatch(/47.*99\.95/s)
  })

  test('works by an edit that adds the mention, but not by pinning an old one', { tags: 'guessing' }, async () => {
    await using program = await running()
    const updated = (edited_timestamp: string | null) =>
      after(program, 'MESSAGE_UPDATE', people.mention('quorum', ADA, CHANNEL, { edited_timestamp }))

    expect(shown(await updated(new Date().toISOString()))).toContain('Quorum')
    expect(await updated(null)).toEqual([])
    expect(await updated('2025-01-05T10:00:00Z')).toEqual([])
  })

  test('is answered where it was asked, a question back and a refusal too', async () => {
    await using program = await running()

    for (const question of [
      'how much error budget do we have left?',
      'what is our burn rate at 2% errors?',
      '/budget left target:banana',
    ])
      for (const place of [CHANNEL, THREAD])
        expect((await say(program, people.mention(question, ADA, place))).map(({ channelId }) => channelId)).toEqual([
          place,
        ])
  })

  test('in a channel where it may not write is answered in direct messages', { tags: 'guessing' }, async () => {
    await using program = await running()
    const path = new RegExp(`^/channels/${CHANNEL}/messages$`)
    program.discord.fail({
      method: 'POST',
      path,
      answer: { status: 403, body: { code: 50013, message: 'Missing Permissions' } },
    })

    const [answer] = await say(program, people.mention('quorum'))

    expect(answer?.channelId).toBe(directId(ADA))
    expect(textOf(answer?.data ?? {})).toMatch(/not allowed to post[\s\S]*Quorum/)
  })

  test('by a command in direct messages leaves an answer that stays', async () => {
    await using program = await running()

    const [answer] = await interact(program, people.command('/concept cap', ADA, directId(ADA)))

    expect(answer?.ephemeral).toBe(false)
  })
})

describe('an answer that Discord turns away', () => {
  test.each([
    ['with an error', 'a mention', { status: 500 }, 2],
    ['with an error', 'a command', { status: 500 }, 2],
    [
      'for a moment',
      'a mention',
      {
        status: 429,
        headers: { 'retry-after': '0.2' },
        body: { message: 'limited', retry_after: 0.2, global: false },
      },
      1,
    ],
    [
      'for a moment',
      'a command',
      {
        status: 429,
        headers: { 'retry-after': '0.2' },
        body: { message: 'limited', retry_after: 0.2, global: false },
      },
      1,
    ],
  ])('%s comes a moment later, to %s', { tags: 'guessing' }, async (_, by, answer, times) => {
    await using program = await running()
    program.discord.fail({ method: 'POST', path: /messages$|callback$/, answer, times })

    const seen = await (by === 'a mention'
      ? say(program, people.mention('quorum'))
      : interact(program, people.command('/concept quorum')))

    expect(seen).toHaveLength(1)
    expect(shown(seen)).toContain('Quorum')
  })

  test('after taking it stands there once, and its next parts follow', async () => {
    await using program = await running({ bot: await openTiny() })
    program.discord.fail({ method: 'POST', path: /callback$/, answer: { status: 502 }, done: true })

    expect(await interact(program, people.command('/tiny long', ADA, CHANNEL, tinyCommands))).toHaveLength(3)
  })

  test.each(['a mention', 'a command'])('because of its picture comes without, to %s', async (by) => {
    await using program = await running({ bot: await openTiny() })
    program.discord.fail({
      method: 'POST',
      path: /messages$|callback$/,
      answer: { status: 400, body: { code: 50046, message: 'Invalid Asset' } },
    })

    const [seen] = await (by === 'a mention'
      ? say(program, people.mention('/tiny'))
      : interact(program, people.command('/tiny chart', ADA, CHANNEL, tinyCommands)))

    expect(seen?.uploads).toEqual([])
    expect(textOf(seen?.data ?? {})).toContain('Half of the budget')
  })
})

describe('sharing', () => {
  /** Presses Share on a private card. `more` changes the press. */
  async function shares(program: Running, more: Json = {}): Promise<readonly Held[]> {
    const [card] = await interact(program, people.command('/concept quorum'))
    const share = buttonsOf(card?.data ?? {}).find(({ label }) => label === 'Share')
    return interact(program, { ...people.press(card as Held, share?.token ?? ''), ...more })
  }

  test('is not for those who may not write there', async () => {
    await using program = await running()
    const reader = { ...member(), permissions: String(1n << 10n), user: user(ADA) }

    const seen = await shares(program, { member: reader })

    expect(seen.map(({ ephemeral }) => ephemeral)).toEqual([true])
    expect(shown(seen)).toContain('not allowed to write here')
  })

  test('of a change is not for them either', async () => {
    await using program = await running()
    const [saved] = await interact(program, people.command('/slo set name:checkout target:99.9'))
    const undo = people.press(saved as Held, buttonsOf(saved?.data ?? {})[0]?.token ?? '')
    const reader = { ...member(), permissions: String(1n << 10n), user: user(ADA) }

    expect(await interact(program, { ...undo, member: reader })).toMatchObject([{ ephemeral: true }])
  })

  test('says so when Discord refuses it', async () => {
    await using program = await running()
    program.discord.fail({
      method: 'POST',
      path: /^\/webhooks/,
      answer: { status: 403, body: { code: 50013, message: 'Missing Permissions' } },
    })

    const seen = await shares(program)

    expect(seen.map(({ ephemeral }) => ephemeral)).toEqual([true])
    expect(shown(seen)).toContain('nothing was shared')
  })

  test.each([/callback$/, /^\/webhooks/])('goes through when %s fails twice', async (path) => {
    await using program = await running()
    const [card] = await interact(program, people.command('/concept quorum'))
    const share = buttonsOf(card?.data ?? {}).find(({ label }) => label === 'Share')
    program.discord.fail({ method: 'POST', path, answer: { status: 500 }, times: 2 })

    const [shared] = await interact(program, people.press(card as Held, share?.token ?? ''))

    expect(shared?.ephemeral).toBe(false)
  })

  test('says so when nobody else would see it', async () => {
    await using program = await running()

    const seen = await shares(program, { authorizing_integration_owners: { '1': ADA.id } })

    expect(seen.every(({ ephemeral }) => ephemeral)).toBe(true)
    expect(shown(seen.slice(-1))).toContain('nothing was shared')
  })
})

describe('a daily question', () => {
  const GUEST = { authorizing_integration_owners: { '1': ADA.id } }

  test('is not set where the bot is no member, since nobody could stop it', async () => {
    await using program = await running()

    const seen = await interact(program, { ...people.command('/quiz daily time:09:00 zone:Europe/Berlin'), ...GUEST })

    expect(shown(seen)).toContain('not a member here')
    expect(shown(await interact(program, { ...people.command('/quiz show'), ...GUEST }))).toContain(
      'no daily question',
    )
  })

  test('in a thread names the permission that threads need', async () => {
    await using program = await running()
    const daily = people.command('/quiz daily time:09:00 zone:Europe/Berlin', ADA, THREAD)

    const seen = await interact(program, { ...daily, app_permissions: String((1n << 10n) | (1n << 11n)) })

    expect(shown(seen)).toContain('Send Messages in Threads')
  })

  test('that a guest has set before is not posted once the bot is a member', async () => {
    await using program = await running()
    const note = {
      blocks: [{ kind: 'text', text: [{ kind: 'plain', text: 'Question' }] }],
      answer: { type: 'help' },
    } as const

    const outcomes = [
      await program.adapter.post(CHANNEL, note, 'k', `discord:user:${ADA.id}`),
      await program.adapter.post(directId(ADA), note, 'k', `discord:user:${ADA.id}`),
      await program.adapter.post(CHANNEL, note, 'k', `discord:${GUILD}`),
    ]

    expect(outcomes).toMatchObject([
      { outcome: 'refused', place: true },
      { outcome: 'posted' },
      { outcome: 'posted' },
    ])
  })
})

test('"Explain terms" reads alerts, which are embeds, and the messages of bots like this one', async () => {
  await using program = await running()
  const asked = people.explain('')
  const data = asked.data as { resolved: { messages: Record<string, Json> } }
  const [[id, message] = ['', {}]] = Object.entries(data.resolved.messages)
  const alert = {
    type: 'rich',
    title: '[FIRING] HighErrorRate',
    description: 'circuit breaker open',
    fields: [{ name: 'Next', value: 'failover started', inline: true }],
  }
  const components = [{ type: 17, components: [{ type: 10, id: 2, content: 'the quorum is lost' }], id: 1 }]
  const target = { ...message, embeds: [alert], components, flags: 1 << 15 }

  const [seen] = await interact(program, { ...asked, data: { ...data, resolved: { messages: { [id]: target } } } })

  expect(buttonsOf(seen?.data ?? {}).map(({ label }) => label)).toEqual(
    expect.arrayContaining(['Circuit breaker', 'Failover', 'Quorum']),
  )
})

const alert = people.explain('down 14:02-14:49')
test.each([
  ['zone', people.command('/nines zone')],
  ['when', { ...alert, data: { ...(alert.data as Json), name: 'Log as incident' } }],
])('a form with a wrong %s says why, and opens again with what was typed', async (field, opener) => {
  await using program = await running()
  const lastForm = (): Json => program.discord.effects.findLast((effect) => effect.how === 'form')?.form ?? {}
  await interact(program, people.command('/slo set name:checkout target:99.9'))
  await interact(program, opener)

  const [refusal] = await interact(program, people.fill(lastForm(), { [field]: 'Berlinn' }, undefined))
  await interact(program, people.press(refusal as Held, buttonsOf(refusal?.data ?? {})[0]?.token ?? ''))

  expect(textOf(refusal?.data ?? {})).toContain('Berlinn')
  expect((lastForm().components as Json[]).map(({ component }) => component)).toContainEqual(
    expect.objectContaining({ custom_id: field, value: 'Berlinn' }),
  )
})

test('/slo in a thread saves for its channel', async () => {
  await using program = await running()

  await interact(program, people.command('/slo set name:checkout target:99.9', ADA, THREAD))

  expect(shown(await interact(program, people.command('/slo show')))).toMatch(
    /checkout.*43 minutes|43 minutes.*checkout/,
  )
})

test('a report can be sent without a correction', async () => {
  await using program = await running()
  const press = ([on]: readonly Held[], wanted: string) =>
    interact(
      program,
      people.press(on as Held, buttonsOf(on?.data ?? {}).find(({ label }) => label === wanted)?.token ?? ''),
    )

  await press(await press(await interact(program, people.command('/concept quorum')), 'Sources'), 'Report')

  expect(program.discord.effects.at(-1)).toMatchObject({
    form: {
      components: [
        { content: expect.stringContaining('who sent it') },
        { component: { required: true } },
        { component: { required: false } },
      ],
    },
  })
})
