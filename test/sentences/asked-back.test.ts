// What the bot does with a question that it isn't sure of, or that lacks a value.

import { expect, test } from 'vitest'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const say = async (text: string) => (await bot.answer({ say: text }, asker())).reply
const buttonsOf = ({ blocks }: Awaited<ReturnType<typeof say>>) =>
  blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))

test('a question without a target asks for it, with likely ones to press', async () => {
  const reply = await say('we were down 47 minutes this morning, how much budget is left?')
  expect(reply.answer).toMatchObject({ type: 'refusal', asks: ['target'] })
  expect(buttonsOf(reply).length).toBeGreaterThan(1)
})

test('a question that may mean two things offers them in words, and each can be pressed', async () => {
  const reply = await say('99.95 and 99.9, budget?')
  expect(reply.answer).toMatchObject({ type: 'refusal', code: 'which' })
  const [first] = buttonsOf(reply)
  expect(first?.label).toMatch(/99\.95%.* 99\.9%|99\.9%.* 99\.95%/)
  const pressed = await bot.answer({ press: first?.token ?? '', on: 'public' }, asker())
  expect(pressed.reply.answer).toMatchObject({ type: 'error-budget' })
})

test('a number that has no part in the answer is named under it', async () => {
  const reply = await say(
    'the ticket was open for 15 hours, down for 47m in total, slo 99.9 over 30 days, what is left?',
  )
  expect(JSON.stringify(reply.blocks)).toMatch(/15 hours/)
})

test('a window without its unit is asked for, and no button assumes 30 days', async () => {
  const offered = buttonsOf(await say('the db was offline 2 hours out of 168. availability?'))
  const pressed = await bot.answer({ press: offered[0]?.token ?? '', on: 'public' }, asker())
  expect(pressed.reply.answer).toMatchObject({ windowSeconds: 168 * 3600, downSeconds: 7200 })
})

test('a reading without any number still has a label', async () => {
  const reply = await say('not sure abt this, do 429s count against an sli? if so how much did we lose')
  expect(buttonsOf(reply).map(({ label }) => label)).not.toContain('')
})

test.each([
  ['We signed a 99.9% SLA last year. Is 2 hours a breach?', 'Over 30 days'],
  ['99.9% slo, did we use up half the budget with 30 minutes?', '30 minutes down, SLO 99.9%'],
])('%j may have a value that is no fact of the sum, so it offers %j', async (question, label) => {
  expect(buttonsOf(await say(question)).map((button) => button.label)).toContain(label)
})

test.each([
  'We promised 99.9% for last year. Is 2 hours a breach?',
  'slo 99.9, half the budget is gone and then 30 minutes down, what is left?',
])('%j is answered at once', async (question) => {
  expect((await say(question)).answer.type).toBe('error-budget')
})
