// A list's rows keep their buttons beside them on every platform, and any number of them stays within its limits.

import { describe, expect, test } from 'vitest'
import { render as renderConsole } from '../../adapters/console/render.ts'
import { withoutSpentButtons as editDiscord, render as renderDiscord } from '../../adapters/discord/render.ts'
import {
  withoutSpentButtons as editSlack,
  renderHome,
  render as renderSlack,
} from '../../adapters/slack/render/render.ts'
import { buttonsOf, layOut, withoutButtons } from '../../src/core/replies/layout.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import {
  type Block,
  bold,
  buttons,
  divider,
  link,
  main,
  type Reply,
  type Row,
  rows,
  spans,
  text,
} from '../../src/core/reply.ts'
import { checkMessage, walk } from './discord/check.ts'
import { overLimits } from './slack/check.ts'
import type { Sent } from './slack/server.ts'

const rowOf = (at: number, labels: readonly string[] = ['Done']): Row => ({
  text: spans(bold(`Action ${at}`), ' Alert on the depth of the queue'),
  note: spans(`Due in ${at} days.`),
  buttons: labels.map((label) => ({ label, token: `1:${label}.${at}` })),
})

const OWN = buttons([main({ label: 'Add', token: '1:add' }), { label: 'Export', token: '1:export' }])
const replyOf = (...blocks: Block[]): Reply => ({ blocks, answer: { type: 'help' } })
const listOf = (count: number, labels?: readonly string[]): Reply =>
  replyOf(
    text('Open actions'),
    rows(Array.from({ length: count }, (_, at) => rowOf(at + 1, labels))),
    divider,
    ...OWN,
  )

const tokensIn = (value: unknown): string[] =>
  walk(value)
    .map((part) => String(part.value ?? part.custom_id))
    .filter((token) => token.startsWith('1:'))

const slackFaults = (body: object): string[] => overLimits({ via: 'api', method: 'chat.postMessage', body } as Sent)
const discordFaults = (components: unknown): string[] =>
  checkMessage({ body: { components, flags: 1 << 15, allowed_mentions: { parse: [] } }, uploads: [], edit: false })

describe.each([[['Done']], [['Done', 'Later', 'Drop']]])('rows with the buttons %j', (labels) => {
  test.each([1, 25, 500])('%i stay within the limits, with every text and the first 100 buttons', (count) => {
    const reply = listOf(count, labels)
    const [slack, discord, home] = [renderSlack(reply), renderDiscord(reply), renderHome(reply)]

    expect(slack.flatMap(slackFaults)).toEqual([])
    expect(slackFaults({ view: home })).toEqual([])
    expect(discord.flatMap(({ components }) => discordFaults(components))).toEqual([])
    for (const drawn of [slack, discord]) {
      expect(JSON.stringify(drawn).match(/Due in \d+ days/g)).toContain(`Due in ${count} days`)
      expect(new Set(tokensIn(drawn)).size).toBe(Math.min(100, count * labels.length) + 2)
      if (count <= 25) expect(drawn).toHaveLength(1)
    }
    expect(renderConsole(reply, { colour: false, width: 80 }).buttons).toEqual(buttonsOf(reply))
    expect(buttonsOf(layOut(reply))).toHaveLength(count * labels.length + 2)
  })

  test('need no menu as long as the declaration says', () => {
    const reply = listOf(labels.length === 1 ? 10 : 6, labels)

    expect(JSON.stringify([renderSlack(reply), renderDiscord(reply)])).not.toContain('Pick one')
  })

  test('lose only the pressed button', () => {
    const reply = replyOf(rows([rowOf(1, labels), rowOf(2, labels)]), ...OWN)
    const isSpent = (token: string): boolean => token === '1:Done.1'
    const [slack] = renderSlack(reply)
    const edited = [
      slack && editSlack(slack, isSpent).blocks,
      editDiscord(renderDiscord(reply)[0]?.components ?? [], isSpent)?.components,
    ]

    for (const each of edited) {
      expect(tokensIn(each)).toEqual(tokensIn(slack).slice(1))
      expect(JSON.stringify(each)).toMatch(/Action 1.*Action 2.*1:Done\.2.*1:add/)
    }
  })
})

test('one button stands beside its row, and the main button stands out', () => {
  const [slack] = renderSlack(listOf(1))

  expect(slack?.blocks.slice(1)).toMatchObject([
    { text: { text: '*Action 1* Alert on the depth of the queue' }, accessory: { value: '1:Done.1' } },
    { type: 'context' },
    { type: 'divider' },
    { elements: [{ style: 'primary' }, expect.not.objectContaining({ style: 'primary' })] },
  ])
  expect(slack?.text).toBe(plainReply(listOf(1)).replace('\n\n- ', '\n'))
  expect(renderDiscord(listOf(1))[0]?.components.slice(1)).toMatchObject([
    { components: [{ content: expect.stringContaining('queue\n-# Due') }], accessory: { custom_id: '1:Done.1' } },
    { type: 14 },
    { components: [{ style: 1 }, { style: 2 }] },
  ])
})

test.each(['*all*', '_all_', '~all~', '`all`', ':fire:', '> all'])(
  '%s in a row is not formatted by Slack',
  (words) => {
    const drawn = (...more: Row['text']) =>
      walk(renderSlack(replyOf(rows([{ ...rowOf(1), text: spans(words, ' ', ...more) }]))))

    for (const parts of [drawn(), drawn(link('ticket', 'https://example.org/1'))]) {
      expect(parts.filter(({ type }) => type === 'mrkdwn')).toEqual([])
      expect(parts.map((part) => part.text)).toContainEqual(expect.stringContaining(words))
      expect(parts.map((part) => part.value)).toContain('1:Done.1')
    }
  },
)

test('a row mentions nobody on Slack', () => {
  const [slack] = renderSlack(replyOf(rows([{ ...rowOf(1), text: spans('<!channel> @here') }])))

  expect(slack?.blocks[0]).toMatchObject({ text: { text: '&lt;!channel&gt; @here', verbatim: true } })
})

test('a reply without its buttons keeps its rows', () => {
  const bare = withoutButtons(listOf(2))

  expect([buttonsOf(bare), plainReply(bare)]).toEqual([[], plainReply(listOf(2))])
})

test.each([
  [['Done'], 0],
  [['Done', 'Assign'], 1],
])("a divider keeps the last row's buttons %j from the reply's own if they stand under it", (labels, count) => {
  const reply = replyOf(rows([rowOf(1), rowOf(2, labels)]), ...OWN)
  const dividers = (drawn: unknown) => walk(drawn).filter(({ type }) => type === 'divider' || type === 14)

  expect([renderSlack(reply), renderDiscord(reply)].map((drawn) => dividers(drawn).length)).toEqual([count, count])
})
