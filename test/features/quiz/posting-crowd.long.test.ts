// Ten thousand people press a button of one post within a minute.

import pLimit from 'p-limit'
import { expect, test } from 'vitest'
import { createBot } from '../../../src/cli/bot.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { BlockOf } from '../../../src/core/reply.ts'
import { createTicker } from '../../../src/lib/runtime/jobs.ts'
import { library } from '../../support/library.ts'
import { asker, remembering } from '../../support/world.ts'
import { NINE, openPlatform, PLACE, plus, SECOND, WORKSPACE } from './fake-platform.ts'

const PEOPLE = 10_000
/** With a whole second's presses at once, the last would time out on a slow machine. */
const AT_ONCE = 16

test('ten thousand answers in a minute are stored once each, counted right, and shown within what platforms allow', async () => {
  const platform = openPlatform()
  const parts = remembering({ poster: platform })
  const bot = createBot({ prefix: '', allowsOverrides: true, library: () => library, ...parts })
  const { scheduler, store } = await parts.quiz()
  await scheduler.postNow({ workspace: WORKSPACE, place: PLACE }, {}, 'U1', NINE)
  const buttons = platform.messages[0]?.reply.blocks.find(
    (block): block is BlockOf<'buttons'> => block.kind === 'buttons',
  )
  const tokens = (buttons?.buttons ?? []).slice(0, 4).map(({ token }) => token)
  const edits: number[] = []
  const replies: string[] = []
  let ranked = 0
  const press = async (n: number, second: number): Promise<void> => {
    const { reply, to } = await bot.answer(
      { press: tokens[n % 4] ?? '', on: 'public' },
      asker({ workspace: WORKSPACE, place: PLACE, person: `U${n}`, name: `U${n}`, now: plus(second * SECOND) }),
    )
    replies.push(`${reply.answer.type} ${to}`)
    if (plainReply(reply).includes('over the last 7 days')) ranked++
  }

  for (let second = 1; second <= 90; second++) {
    const due = second <= 60 ? Array.from({ length: PEOPLE }, (_, n) => n).filter((n) => n % 60 === second - 1) : []
    // One in ten presses twice, or the press is delivered twice.
    const presses = due.flatMap((n) => (n % 10 === 0 ? [n, n] : n))
    await pLimit(AT_ONCE).map(presses, (n) => press(n, second))
    const before = platform.edits.length
    await scheduler.tick(plus(second * SECOND))
    edits.push(...Array(platform.edits.length - before).fill(second))
  }

  const id = (await store.posts.ofPlace(WORKSPACE, PLACE))[0]?.id ?? ''
  const counts = await store.answers.counts(WORKSPACE, id)
  expect(counts).toEqual([0, 1, 2, 3].map((option) => ({ option, count: PEOPLE / 4 })))
  expect(new Set(replies)).toEqual(new Set(['quiz-mark asker']))
  // Only the first thousand answers are ranked, and a quarter of them are right.
  expect(ranked).toBeGreaterThan(0)
  expect(ranked).toBeLessThan(500)
  expect(platform.messages[0]?.text).toMatch(/10[,. ]?000 people have answered/)
  const within = (seconds: number): number =>
    Math.max(...edits.map((from) => edits.filter((at) => at >= from && at < from + seconds).length))
  expect(edits.length).toBeGreaterThan(5)
  expect([within(5), within(60)].map((most, at) => most <= ([1, 50][at] ?? 0))).toEqual([true, true])
  await parts.close()
})

test('a ticker and a bot on one store do not keep each other', async () => {
  const platform = openPlatform()
  const parts = remembering({ poster: platform })
  const { scheduler, store } = await parts.quiz()
  await scheduler.postNow({ workspace: WORKSPACE, place: PLACE }, {}, 'U1', NINE)
  const id = (await store.posts.ofPlace(WORKSPACE, PLACE))[0]?.id ?? ''
  let now = NINE
  const errors: unknown[] = []
  const ticker = createTicker({
    tick: () => scheduler.tick(now),
    onError: (error) => errors.push(error),
    every: 2,
  })
  ticker.start()
  for (let n = 0; n < 500; n++) {
    now = plus(n * 100)
    const at = now.epochMilliseconds
    await store.answers.add({
      workspace: WORKSPACE,
      post: id,
      person: `U${n}`,
      option: n % 4,
      correct: n % 4 === 0,
      at,
      editAt: at + 3 * SECOND,
    })
  }
  now = plus(120 * SECOND)
  while (!platform.messages[0]?.text.includes('500 people')) await new Promise((resolve) => setTimeout(resolve, 5))
  await ticker.stop()

  expect(errors).toEqual([])
  expect(platform.edits.length).toBeLessThanOrEqual(12)
  await parts.close()
})
