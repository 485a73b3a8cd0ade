// The answer comes first, and nothing that changes it is lost on the way to a short reply.

import { globSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { render as renderConsole } from '../../adapters/console/render.ts'
import { render as renderDiscord } from '../../adapters/discord/render.ts'
import { render as renderSlack } from '../../adapters/slack/render/render.ts'
import { budgetCall } from '../../src/core/call.ts'
import { buttonsOf, layOut } from '../../src/core/replies/layout.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import {
  type Block,
  buttons,
  link,
  list,
  note,
  type Part,
  type Reply,
  ranked,
  text,
  withParts,
} from '../../src/core/reply.ts'
import { brief, withoutWorking } from '../../src/core/run/brief.ts'

const button = (label: string) => ({ label, token: `1:${label}` })
const WORKING: Block = { kind: 'formula', text: 'working' }
const ANSWER: Reply = {
  blocks: [text('answer'), text('detail'), text('more'), WORKING, ...buttons(['a', 'b', 'c'].map(button))],
  answer: { type: 'error-budget' },
}
const ROLES = ['caveat', 'change', 'question', 'note'] as const
const PARTS: Part[] = [
  ...ROLES.map((role) => ({ role, blocks: [text(role)] })),
  ranked('answer', button('Yes')),
  ranked('usual', button('Undo')),
  ranked('first', button('first')),
  ranked('last', button('last')),
  ranked('spare', button('spare')),
]

test('whatever is added, and in whatever order, shortening keeps the answer first and every part', async () => {
  const shorten = fc.constantFrom(brief, withoutWorking)
  await fc.assert(
    fc.property(fc.shuffledSubarray(PARTS), shorten, (parts, short) => {
      const reply = layOut(short(withParts(ANSWER, ...parts), budgetCall('left'), button))
      const lines = plainReply(reply).split('\n\n')
      const labels = buttonsOf(reply).map(({ label }) => label)
      const added = ROLES.filter((role) => parts.some((part) => 'role' in part && part.role === role))
      const fixed = buttonsOf({ blocks: [], parts: parts.filter((part) => PARTS.slice(4, 6).includes(part)) })

      expect(lines.filter((line) => line !== 'detail')).toEqual(['answer', ...added])
      expect(labels).toHaveLength(3)
      expect(labels).toEqual(expect.arrayContaining(fixed.map(({ label }) => label)))
      expect(layOut(reply)).toEqual(reply)
    }),
  )
})

test("a question's answers and a list's items are never cut", () => {
  const five = ['a', 'b', 'c', 'd', 'e'].map(button)
  const question: Reply = { blocks: [text('Which?'), ...buttons(five)], answer: { type: 'refusal' } }

  expect(buttonsOf(layOut(withParts(question, ranked('first', button('other')))))).toMatchObject(five)
  const items: Reply = { blocks: [list([]), ...buttons(five)], answer: { type: 'documents' } }
  expect(buttonsOf(withParts(items, ranked('answer', button('Yes'))))).toMatchObject([button('Yes'), ...five])
})

test("what has no room among a reply's own buttons goes into one menu, however often it's laid out", () => {
  const parts = [ranked('answer', button('Yes')), ranked('usual', button('Undo')), ranked('extra', button('Share'))]
  const reply = layOut(withParts(ANSWER, ...parts))

  expect(reply.blocks.slice(-2)).toMatchObject([
    { buttons: ['Yes', 'a', 'Undo'].map(button) },
    { menu: 'More', buttons: ['b', 'c', 'Share'].map(button) },
  ])
  expect(layOut(reply)).toEqual(reply)
})

test("a button isn't lost because a twin of it is cut", () => {
  const reply = withParts(ANSWER, ranked('first', button('first')), ranked('last', button('c')))

  expect(buttonsOf(reply).map(({ label }) => label)).toEqual(['first', 'a', 'c'])
})

test('only the layout takes rows of buttons apart, or puts a line into a reply', () => {
  const edits = /\bisRow\b|blocks\.toSpliced\(|blocks\.(?:filter|findLastIndex|findIndex)\([^\n]*'buttons'/
  const files = globSync('src/**/*.ts').filter((file) => edits.test(readFileSync(file, 'utf8')))

  expect(files).toEqual(['src/core/replies/layout.ts'])
})

describe('small print', () => {
  const source = link('Runbook <!here>', 'https://wiki.example/a|b')
  const reply = layOut(withParts(ANSWER, note('From *earlier*.'), note('Source:\n', source)))

  test('is one context block on Slack, in which only a link is markup', () => {
    expect(renderSlack(reply)[0]?.blocks.filter(({ type }) => type === 'context')).toEqual([
      {
        type: 'context',
        elements: [
          { type: 'plain_text', text: 'From *earlier*. Source:\n', emoji: false },
          { type: 'mrkdwn', text: '<https://wiki.example/a%7Cb|Runbook &lt;!here&gt;>', verbatim: true },
        ],
      },
    ])
  })

  test("is rich text on Slack if a link's label would be formatted", () => {
    const [message] = renderSlack(layOut(withParts(ANSWER, note(link('*a*', 'https://wiki.example')))))

    const blocks = JSON.stringify(message?.blocks)
    expect(blocks).toContain('rich_text')
    expect(blocks).not.toContain('mrkdwn')
  })

  test('is one line of subtext on Discord, and dim in a terminal', () => {
    const texts = renderDiscord(reply)[0]?.components.flatMap((each) => ('content' in each ? each.content : []))

    expect(texts?.at(-1)).toMatch(/^-# From \\\*earlier\\\*[^\n]*Runbook[^\n]*$/)
    expect(renderConsole(reply, { colour: true, width: 100 }).text).toContain('\u001b[2mFrom')
  })
})
