// No message is answered from its first part alone.

import { expect, test } from 'vitest'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const samples = `${'120 '.repeat(1000)}${'900 '.repeat(100)}`

test.each([
  { say: `/calc latency-slo under 300ms target 99%: ${samples}` },
  { command: `/calc percentiles ${'120\r\n'.repeat(2500)}` },
  { call: { command: 'calc', form: 'percentiles', raw: { samples } } },
  { fill: '1:calc.percentiles', values: { samples } },
  { explain: samples },
])('input past the limit is refused (%#)', async (input) => {
  expect((await bot.answer(input, asker())).reply.answer).toMatchObject({ code: 'over-limit' })
})
