// A question in a long thread costs in step with its length, and lets other commands go on meanwhile.

import { expect, test } from 'vitest'
import { median } from '../../../bench/rows.ts'
import { askInThread, LIMITS, measure, openThreads, QUESTIONS, SIZES } from '../../../bench/threads.ts'
import { effort } from '../../support/effort.ts'

test.each(QUESTIONS)('"%s" stays within its limits', { tags: 'timed' }, async (question) => {
  const bot = await openThreads()
  const ask = (size: number) => () => askInThread(bot, question, size)
  const long = await effort(ask(SIZES.long), 4)
  const stalls: number[] = []
  for (let run = 0; run < 5; run++) stalls.push((await measure(ask(SIZES.long))).stall)

  expect(long / (await effort(ask(SIZES.short), 4))).toBeLessThan(LIMITS.ratio)
  expect(median(stalls)).toBeLessThan(LIMITS.stallMs)
})
