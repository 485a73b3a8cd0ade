// No message may stall the bot for everybody, whichever option it reaches.

import { expect, test } from 'vitest'
import { longMessages, SHAPES } from '../../bench/long-messages.ts'
import type { Input } from '../../src/core/input.ts'
import { LONGEST_PASTE, LONGEST_TEXT } from '../../src/lib/format/text.ts'
import { effort, IS_TIMED } from '../support/effort.ts'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
/** About 250 ms. */
const MOST = 500

test.each(SHAPES)('no option is slow to read %j over and over', { tags: 'timed', skip: false }, async (shape) => {
  const who = asker({ workspace: `long ${shape}`, conversation: { id: 'T1' }, zone: async () => 'UTC' })
  await bot.answer({ say: '/slo set checkout 99.9 30d' }, who)
  const slow: string[] = []
  const longest = shape.includes('\n') ? LONGEST_PASTE : LONGEST_TEXT
  // The first try may have to compile. The second is a little shorter, so that it isn't cached.
  const shorter = new Map(longMessages(shape, longest - shape.length))
  for (const [name, input] of longMessages(shape, longest)) {
    const answer = async (each: Input) =>
      expect((await bot.answer(each, who)).reply.answer.type, name).not.toBe('bug')
    const isSlow = async (each: Input) => (await effort(() => answer(each), 1)) > MOST
    if (!IS_TIMED) await answer(input)
    else if ((await isSlow(input)) && (await isSlow(shorter.get(name) ?? input))) slow.push(name)
  }
  expect(slow).toEqual([])
})
