// The terminal chat takes a paste as one message, opens forms and wraps its lines.

import { PassThrough } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { expect, test } from 'vitest'
import { runPrompt, usualGreeting } from '../../../adapters/console/app.ts'
import { createOutbox } from '../../../adapters/console/send.ts'
import { TOLD_REVIEW } from '../support/told-review.ts'
import { openBot } from '../../support/world.ts'

const TIMELINE = ['2024-11-13, SLO 99.9 over 30 days, UTC', '14:02\tcheckout errors start', '14:49 recovered']

/** Types into a terminal, and gives all that it has shown and how many messages it has read. */
async function typed(keys: string, { columns = 200, isResumed = false } = {}) {
  const terminal = () => Object.assign(new PassThrough(), { isTTY: true, columns, hasColors: () => false })
  const [input, output] = [terminal(), terminal()]
  let shown = ''
  output.on('data', (chunk) => {
    shown += chunk
  })
  const bot = await openBot()
  const read = runPrompt(bot, input as never, output as never, createOutbox(), usualGreeting(bot, isResumed))
  input.end(keys)
  return { count: await read, shown }
}

const pasted = (end = '\r'): string => `\u001b[200~${TIMELINE.join(end)}${end}\u001b[201~`

test.each(['\r', '\n', '\r\n'])('a timeline that is pasted with %j between its lines is sent by Enter', async (end) => {
  const { count, shown } = await typed(`${pasted(end)}what did this cost?\r/concept cap\r`)

  expect(count).toBe(2)
  expect(shown).toMatch(/14:02 to 14:49 UTC on 13 Nov 2024 \(47 minutes\).*CAP theorem/is)
  expect(shown.match(/\?2004[hl]/g)).toEqual(['?2004h', '?2004l'])
})

test('a review is told in ordinary words, and /new moves on without deleting it', async () => {
  const lines = [
    '/slo set checkout 99.9 30d',
    ...TOLD_REVIEW.map(([said]) => said),
    '/new',
    '1',
    '/slo review',
    '/new',
    '/slo review',
  ]
  const [told, resumed, fresh] = (await typed(`${lines.join('\r')}\r`)).shown.split('OK, new conversation.')

  for (const [, expected] of TOLD_REVIEW) expect(told).toMatch(expected)
  expect(resumed).toMatch(/Go back to it.*retry loop/s)
  expect(fresh).not.toContain('retry loop')
})

test('the terminal says that it goes on with a thread, and never answers with nothing', async () => {
  expect((await typed('thanks\r', { isResumed: true })).shown).toMatch(/going on with your last thread.*Type "help"/s)
})

test.each([
  ['its fields', 'shop\ryesterday 14:02-14:49\r\r99.9\r'],
  ['a pasted timeline', `${pasted()}\r`],
])('"start a review" starts one from %s, without a press', async (_, keys) => {
  expect((await typed(`start a review\r${keys}/slo postmortem\r`)).shown).toMatch(/Duration: 47 minutes/)
})

test('the greeting and a postmortem fit a narrow terminal', async () => {
  const { shown } = await typed(`${pasted()}\rwrite the postmortem\r`, { columns: 60 })

  expect(shown).toContain('## Summary')
  expect(
    stripVTControlCharacters(shown)
      .split(/[\r\n]/)
      .filter((line) => line.length > 60),
  ).toEqual([])
})

test('a bad field is asked for again, and the promised card is shown', async () => {
  const { shown } = await typed('start a review\rshop\ryesterday 14:02-14:49\r\r120\r99.9\r')

  expect(shown).toMatch(/over 100%.*47 minutes.*Edit/s)
  expect(shown).toMatch(/missing/i)
})

test('Enter gives up on a bad field', async () => {
  expect((await typed('start a review\rshop\rbananas\r\r\r\r/concept cap\r')).shown).toMatch(
    /Enter cancels.*CAP theorem/s,
  )
})

test.each(['exit', 'quit', ' Exit '])('%j leaves, and what follows is not answered', async (word) => {
  const { shown } = await typed(`/concept quorum\r${word}\r/concept cap\r`)

  expect(shown).toMatch(/Quorum/)
  expect(shown).not.toMatch(/CAP theorem/)
  expect(shown.match(/\?2004[hl]/g)?.at(-1)).toBe('?2004l')
})
