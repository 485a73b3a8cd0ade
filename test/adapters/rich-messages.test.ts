// The adapters read all that the platforms put into an app's message.

import { expect, test } from 'vitest'
import { readCall, readTarget, readWhole } from '../../adapters/discord/receive.ts'
import { decode, decodeByAuthor, decodeMessage } from '../../adapters/slack/markup.ts'
import { commands } from '../../src/features/index.ts'
import { mention, mentionText } from '../../src/lib/format/mentions.ts'

const rich = (...elements: (string | object)[]) => ({
  type: 'rich_text',
  elements: [
    {
      type: 'rich_text_section',
      elements: elements.map((each) => (typeof each === 'string' ? { type: 'text', text: each } : each)),
    },
  ],
})

test('a Slack user group without a label is a mention', () => {
  expect(decode('ask <!subteam^S1> first', true)).toBe(`ask ${mention('&S1')} first`)
  expect(mentionText('&S1', new Map())).toBe('a group')
})

test("Slack's containers, plans and tasks have their titles, details and output", () => {
  const task = {
    type: 'task_card',
    task_id: '1',
    title: 'Check',
    details: rich('the pool'),
    output: rich('it is full'),
  }
  const blocks = [
    {
      type: 'container',
      title: { type: 'plain_text', text: 'hidden' },
      rich_text_title: rich('Alert'),
      child_blocks: [],
    },
    { type: 'plan', title: 'Plan', tasks: [task] },
  ]

  expect(decodeMessage({ text: '', blocks })).toBe('Alert\nPlan\nCheck\nthe pool\nit is full')
})

test("an app's rich text is read beside its fallback, and nobody's twice", () => {
  expect(decodeMessage({ bot_id: 'B1', text: 'New alert', blocks: [rich('api is down')] })).toBe(
    'New alert\napi is down',
  )
  expect(decodeMessage({ bot_id: 'B1', text: '• *api* is down', blocks: [rich('api is down')] })).toBe(
    '• api is down',
  )
  expect(decodeMessage({ text: 'api is down', blocks: [rich('api is down')] })).toBe('api is down')
})

test("an app's blocks keep their mentions and emoji, and a forward mentions nobody", () => {
  const blocks = [
    rich({ type: 'emoji', name: 'red_circle' }, ' paged ', { type: 'user', user_id: 'U2' }, ' ', {
      type: 'broadcast',
      range: 'here',
    }),
    { type: 'section', text: { type: 'mrkdwn', text: 'lead: <@U3>' } },
  ]

  expect(decodeByAuthor({ bot_id: 'B1', text: '', blocks }, true).text).toBe(
    `:red_circle: paged ${mention('U2')} @here\nlead: ${mention('U3')}`,
  )
  expect(decodeMessage({ text: '', attachments: [{ is_share: true, blocks }] }, true)).toBe(
    ':red_circle: paged  @here\nlead:',
  )
})

const embed = {
  author: { name: 'Grafana' },
  title: 'HighErrorRate',
  description: 'paged <@2>',
  fields: [],
  footer: { text: 'prod' },
  timestamp: '2026-12-29T10:48:00.123000+00:00',
}

test('a Discord embed has its author, footer, time and mentions, and begins with its title', () => {
  const message = { content: '', embeds: [embed], components: [] }

  expect(readWhole(message)).toBe(`HighErrorRate\npaged ${mention('2')}\nGrafana\nprod\n2026-12-29T10:48:00Z`)
  expect(readTarget({ ...message, embeds: [{ ...embed, author: { name: 'Resolved' } }] })).toMatch(/^Resolved\nHigh/)
  expect(readWhole({ ...message, embeds: [], messageSnapshots: new Map([['1', message]]) })).not.toContain(
    mention('2'),
  )
})

test("a Discord timestamp in a command's option is a time", () =>
  expect(
    readCall('slo', [{ name: 'note', options: [{ name: 'text', value: 'by <t:1799409600:D>' }] }], commands, '').raw,
  ).toEqual({
    text: 'by 2027-01-08T12:00:00Z',
  }))

test("an embed's timestamp is no second end for an outage that has a time", () => {
  const text = readTarget({ content: '', components: [], embeds: [{ ...embed, description: 'Resolved at 10:49' }] })

  expect(text).toContain('Resolved at 10:49')
  expect(text).not.toContain('2026')
})
