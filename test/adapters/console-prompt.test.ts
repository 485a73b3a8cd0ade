// The terminal's chat takes a paste as one message, asks for a form's fields and wraps its lines.

import { PassThrough } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { expect, test } from 'vitest'
import { runPrompt } from '../../adapters/console/app.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import { CARD_KEY } from '../../src/core/platform/adapter.ts'
import { text } from '../../src/core/reply.ts'
import { openTeam } from '../support/team.ts'

const TIMELINE = ['2024-11-13 UTC', '14:02\tcheckout goes down', '14:49 recovered']
const pasted = (end: string): string => `\u001b[200~${TIMELINE.join(end)}${end}\u001b[201~`

/** Types into a terminal, and gives all that it has shown and how many messages it has read. */
async function type(keys: string, columns = 100, outbox = createOutbox()): Promise<{ count: number; shown: string }> {
  const terminal = () => Object.assign(new PassThrough(), { isTTY: true, columns, hasColors: () => false })
  const input = terminal()
  const output = terminal()
  let shown = ''
  output.on('data', (chunk) => {
    shown += chunk
  })
  const read = runPrompt((await openTeam()).bot, input as never, output as never, outbox)
  input.end(keys)
  return { count: await read, shown }
}

test.each(['\r', '\n', '\r\n'])('a paste with %j between its lines is one message, and exit leaves', async (end) => {
  const { count, shown } = await type(`${pasted(end)}\rexit\r/concept cap\r`)

  expect(count).toBe(2)
  expect(shown).toContain('47 minutes, 13 Nov 2024 14:02 UTC')
  expect(shown).not.toContain('CAP theorem')
  // Otherwise the shell would go on getting the marks of a paste.
  expect(shown.match(/\?2004[hl]/g)?.at(-1)).toBe('?2004l')
})

test("a form's bad field is asked for again, and loses none of the others", async () => {
  const { shown } = await type('start a review\rshop\r2024-11-13 14:02-14:49 UTC\r\r120\r99.9\r')

  expect(shown).toMatch(/over 100%.*#1 on shop.*about 110% of the budget/s)
})

test('the greeting and a postmortem fit a narrow terminal', async () => {
  const { shown } = await type(`${pasted('\r')}\r/slo postmortem\r`, 60)
  const lines = stripVTControlCharacters(shown).split(/[\r\n]/)

  expect(shown).toContain('## Summary')
  expect(lines.filter((line) => line.length > 60)).toEqual([])
})

test("a reminder is shown when it's posted, but a review's card doesn't take the numbers of the buttons", async () => {
  const outbox = createOutbox()
  const post = (words: string, key: string) =>
    outbox.poster.post('console', 'console', { blocks: [text(words)], answer: { type: 'help' } }, key)
  await post('A reminder', 'reminder-1')
  await post('A card', `${CARD_KEY}1`)
  const { shown } = await type('/budget 99.9\r', 100, outbox)

  expect(shown).toContain('A reminder')
  expect(shown).not.toContain('A card')
})
