// Reading Discord's messages and commands, and rendering replies for it, without a connection.

import { ModalInteractionCallbackRequestSchema } from 'discord-api-spec/zod'
import { describe, expect, test } from 'vitest'
import { renderForm } from '../../../adapters/discord/forms.ts'
import { decode, escapeMarkdown } from '../../../adapters/discord/markup.ts'
import {
  type CommandOption,
  type MessageFields,
  readAsker,
  readCall,
  readFocused,
  readMessage,
} from '../../../adapters/discord/receive.ts'
import { choices, render } from '../../../adapters/discord/render.ts'
import { INSIDER } from '../../../src/core/asker.ts'
import { findSubcommand } from '../../../src/core/command.ts'
import { chartSvg } from '../../../src/core/pictures/chart-svg.ts'
import { type Block, bold, buttons, code, link, person, plain, text } from '../../../src/core/reply.ts'
import { commands } from '../../../src/features/index.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { checkMessage, checkSchema } from './check.ts'
import { payload } from './payloads.ts'
import { buttonsOf, textOf, unmarked } from './seen.ts'
import { BOT } from './world.ts'

describe('a command', () => {
  const call = (name: string, prefix = '') => {
    const { name: command, options = [] } = payload(name).d.data as { name: string; options?: CommandOption[] }
    return readCall(`${prefix}${command}`, options, commands, prefix)
  }

  test.each([
    ['command-with-options', { command: 'concept', form: 'show', raw: { term: 'quorum', part: 'sources' } }],
    ['command-bare', { command: 'concept', form: 'show', raw: {} }],
    ['subcommand-zone', { command: 'nines', form: 'zone', raw: { zone: 'Europe/Berlin' } }],
    ['subcommand-concept', { command: 'concept', form: 'show', raw: { term: 'rto vs rpo' } }],
    ['subcommand-help', { command: 'nines', form: 'help', raw: {} }],
    ['autocomplete', { command: 'concept', form: 'show', raw: { term: 'split br' } }],
  ])('is read by its options, renamed or not: %s', (name, expected) => {
    expect(call(name)).toEqual(expected)
    expect(call(name, 'ops-')).toEqual(expected)
  })

  test('of another version has no form, which the bot explains', () => {
    expect(findSubcommand(commands, readCall('gone', [], commands, ''))).toBeUndefined()
  })

  test('carries text only, whatever the kind of option', () => {
    const options = [{ name: 'count', value: 3 }, { name: 'open', value: true }, { name: 'none' }]

    expect(readCall('concept', options, commands, '').raw).toEqual({ count: '3', open: 'true', none: '' })
  })

  test('that is being typed names the option, however deep', () => {
    expect(readFocused((payload('autocomplete').d.data as { options: CommandOption[] }).options)).toEqual({
      name: 'term',
      typed: 'split br',
    })
    expect(readFocused([{ name: 'term', value: 'x' }])).toBeUndefined()
  })
})

describe('a message', () => {
  /** What discord.js makes of the fields that are read. */
  const written = (name: string): MessageFields => {
    const { content, guild_id: guildId = null, author, webhook_id: webhookId = null, type, ...more } = payload(name).d
    const { bot = false, system = false } = author as { bot?: boolean; system?: boolean }
    return {
      content,
      guildId,
      author: { bot, system },
      webhookId,
      system: ![0, 19, 20, 23].includes(Number(type)),
      mentions: { roles: new Set(more.mention_roles as string[]) },
    } as MessageFields
  }

  test.each([
    ['mention', `what is a quorum, ${mention('1180000000000000402')}? :think:`],
    ['mention-in-a-thread', 'what is a split brain'],
    ['mention-with-a-command', '/concept rto vs rpo'],
    ['direct-message', 'what is a split brain?'],
    ['direct-message-with-mention', 'quorum'],
  ])('to the bot is what is said without the markup: %s', (name, say) => {
    expect(readMessage(written(name), { user: BOT.id })).toEqual({ say })
  })

  test.each([
    'reply-ping',
    'everyone',
    'role-mention',
    'someone-else',
    'webhook',
    'other-bot',
    'itself',
    'system-message',
    'automatic-moderation',
  ])('that is not for the bot, or not from a person, is nothing: %s', (name) => {
    expect(readMessage(written(name), { user: BOT.id })).toBeUndefined()
  })

  test('that mentions the role of the bot is for the bot', () => {
    const to = { user: BOT.id, role: '1180000000000000300' }

    expect(readMessage(written('role-mention'), to)).toEqual({ say: 'what is a quorum?' })
    expect(readMessage({ ...written('role-mention'), content: '' }, to)).toBe('unreadable')
  })

  test('that replies to the bot is for the bot, unless its text is missing', () => {
    const reply = { user: BOT.id, isReplyToBot: true }

    expect(readMessage({ ...written('someone-else'), content: 'and for 99.95?' }, reply)).toEqual({
      say: 'and for 99.95?',
    })
    expect(readMessage({ ...written('someone-else'), content: '' }, reply)).toBeUndefined()
  })

  test('from a webhook or from Discord itself is nothing, though nobody calls them bots', () => {
    const said = written('direct-message')

    expect(readMessage({ ...said, webhookId: '1180000000000000500' }, { user: BOT.id })).toBeUndefined()
    expect(readMessage({ ...said, author: { bot: false, system: true } }, { user: BOT.id })).toBeUndefined()
  })

  test.each([
    ['<:sob:1180000000000000777> <a:party:1180000000000000778>', ':sob: :party:'],
    ['<@1> <@!2> <@&3> <#4> <id:customize> cap', 'cap'],
    ['</nines zone:1180000000000000902> UTC', '/nines zone UTC'],
    ['a <b> c < d > e', 'a <b> c < d > e'],
  ])('keeps the words of its markup: %s', (given, words) => {
    expect(decode(given)).toBe(words)
  })
})

describe('an asker', () => {
  const from = { user: { id: '7', displayName: 'Ada' }, guildId: '1', channelId: '2', direct: false, manager: false }
  const now = Temporal.Instant.from('2026-11-22T09:00:00Z')

  test('belongs to a server, and manages it if Discord says so', () => {
    expect(readAsker(from, now)).toEqual({
      ...INSIDER,
      workspace: 'discord:1',
      person: '7',
      name: 'Ada',
      place: '2',
      direct: false,
      isAlone: false,
      notation: 'named',
      mostFields: 5,
      manager: false,
      now,
    })
    expect(readAsker({ ...from, manager: true }, now).manager).toBe(true)
  })

  test('without a server has one of their own', () => {
    expect(readAsker({ ...from, guildId: null, channelId: null, direct: true }, now)).toMatchObject({
      workspace: 'discord:user:7',
      place: '7',
      direct: true,
      manager: true,
    })
  })
})

describe('a reply', () => {
  const HOSTILE =
    '@everyone <@1> <@&2> <#3> <:x:4> *a* _b_ ~~c~~ ||d|| `e` [f](https://g.example) \\ # h\n# i\n- j\n1. k\n> l'
  const drawn = (...blocks: Block[]) =>
    render({ blocks }).map(({ components }) => ({ components: components as unknown }))

  test('shows what people wrote as they wrote it, and pings nobody', () => {
    const [message = {}] = drawn(
      { kind: 'heading', text: HOSTILE },
      text(HOSTILE, bold(HOSTILE), person(HOSTILE)),
      { kind: 'facts', facts: [{ label: 'l', value: [plain(HOSTILE)] }] },
      { kind: 'list', items: [[plain(HOSTILE)]] },
    )

    const body = { ...message, flags: 1 << 15, allowed_mentions: { parse: [] } }
    expect(checkMessage({ body, uploads: [], edit: false })).toEqual([])
    expect(textOf(message).split(HOSTILE)).toHaveLength(7)
  })

  test('keeps code as it is, fences and ticks included', () => {
    const given = 'a `b` ``c`` ```d``` <@1>'

    const [message = {}] = drawn({ kind: 'code', text: given }, text(code('`<@1>`')))

    expect(textOf(message)).toBe(`${given}\n\n\`<@1>\``)
  })

  test('links by name, whatever stands in the address', () => {
    const [message] = drawn(text(link('a [b]', 'https://example.org/x_(y) z')))

    expect(JSON.stringify(message)).toContain('[a \\\\[b\\\\]](https://example.org/x_%28y%29%20z)')
  })

  test('shows an instant in the zone of whoever reads it', () => {
    const [message] = drawn({ kind: 'text', text: [{ kind: 'time', at: 1_795_338_000_999 }] })

    expect(JSON.stringify(message)).toContain('<t:1795338000:f>')
  })

  test('shows a chart as a picture that says what it finds', () => {
    const chart = {
      title: 'Budget',
      shape: 'bar',
      unit: 'min',
      labels: ['a'],
      series: [{ name: 's', values: [1] }],
    } as const

    const [message] = render({ blocks: [{ kind: 'chart', chart, alt: 'Half is gone.' }] })

    expect(message?.charts).toEqual([{ name: 'chart-1.png', chart }])
    expect(message?.components.at(-1)).toEqual({
      type: 12,
      items: [{ media: { url: 'attachment://chart-1.png' }, description: 'Half is gone.' }],
    })
  })

  test('keeps the order and the tokens of its buttons, five in a row', () => {
    const row = Array.from({ length: 12 }, (_, at) => ({ label: `b${at}`, token: `1:x.y?n=${at}` }))

    const [message = {}] = drawn(text('Which?'), ...buttons(row))

    expect(buttonsOf(message)).toEqual(row)
  })

  test('that is a form asks in a modal which Discord takes', () => {
    const form = {
      kind: 'form',
      title: 'A title that is longer than the forty-five characters of a modal',
      about: 'About',
      fields: [
        { name: 'zone', label: 'Zone', placeholder: 'Europe/Berlin', value: 'UTC' },
        { name: 'text', label: 'Text', long: true },
      ],
      submit: '1:nines.zone',
      open: '1:nines.zone',
    } as const

    const modal = renderForm(form)

    expect(checkSchema(ModalInteractionCallbackRequestSchema, { type: 9, data: modal })).toEqual([])
    expect(modal.custom_id).toBe('1:nines.zone')
    expect(JSON.stringify(modal.components)).toContain('"value":"UTC"')
  })

  test('offers at most twenty-five completions', () => {
    const found = Array.from({ length: 40 }, (_, at) => ({ label: `l${at}`, value: `v${at}` }))

    expect(choices(found)).toEqual(found.slice(0, 25).map(({ label, value }) => ({ name: label, value })))
  })

  test('escapes so that taking the escapes away gives the same again', () => {
    expect(unmarked(escapeMarkdown(HOSTILE))).toBe(HOSTILE)
  })
})

test('a table too wide for a phone takes one line for each row', () => {
  const row = ['page', '1 hour and 5 minutes', 'at least 14.4 times'].map((cell) => [
    { kind: 'plain', text: cell } as const,
  ])
  const [message] = render({
    blocks: [{ kind: 'table', caption: 'Alerts', head: ['alert', 'windows', 'burn rate'], rows: [row] }],
  })

  expect(message?.components).toMatchObject([
    { content: '- alert: **page** · windows: 1 hour and 5 minutes · burn rate: at least 14.4 times' },
  ])
})

test('a table of sentences takes one line for each cell', () => {
  const row = ['Reads', 'A standby lags, so its reads can be stale.', 'A read asks only one of the replicas.'].map(
    (cell) => [{ kind: 'plain', text: cell } as const],
  )
  const [message] = render({
    blocks: [{ kind: 'table', caption: 'Compared', head: ['', 'PostgreSQL', 'Cassandra'], rows: [row] }],
  })

  expect(message?.components).toMatchObject([
    {
      content: [
        '- **Reads**',
        '  - **PostgreSQL**: A standby lags, so its reads can be stale.',
        '  - **Cassandra**: A read asks only one of the replicas.',
      ].join('\n'),
    },
  ])
})

test('the picture of a chart has values on its bars, and counts whole people', () => {
  const numbers = (values: number[]) =>
    chartSvg({
      title: 'Answers',
      shape: 'bar',
      unit: 'people',
      labels: ['A', 'B'],
      series: [{ name: 'people', values }],
    }).match(/(?<=>)[-\d.]+(?=<)/g)

  expect(numbers([43.2, -3.8])).toEqual(expect.arrayContaining(['43.2', '-3.8']))
  expect(new Set(numbers([1, 0]))).toEqual(new Set(['0', '1']))
})
