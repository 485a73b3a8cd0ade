// A question shows its answer when it closes, and a player hears where they stand.

import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { HOUR, plus } from './fake-platform.ts'
import { at, openQuizWorld, type QuizWorld } from './world.ts'

const EARLY = { now: at('2026-11-23T06:00:00Z') }

async function withQuestion(players: number) {
  const world = await openQuizWorld()
  const set = await world.say('/quiz daily 09:00 Europe/Berlin weekdays', EARLY)
  await world.press(set.reply, 'Reveal at 16:00', EARLY)
  await world.tick('2026-11-23T08:00:00Z')
  const { reply } = world.posts[0] ?? set
  const results = []
  for (const [nth, letter] of [...'ABCDA'].slice(0, players).entries())
    results.push(await world.press(reply, letter, { person: `P${nth}`, name: 'Quokka', now: plus(HOUR) }))
  return { world, results }
}

const shown = ({ posts }: QuizWorld): string[] => posts.map(({ reply }) => plainReply(reply))

test('a question closes on its own day by an edit, and only the next question posts its answer', async () => {
  const { world } = await withQuestion(5)
  await world.tick('2026-11-23T14:59:00Z')
  expect(shown(world).join()).not.toContain('The answer is')
  for (const time of ['15:00', '15:01']) await world.tick(`2026-11-23T${time}:00Z`)
  expect(shown(world)).toEqual([expect.stringMatching(/The answer is [A-D]: .*of 5 got it right/s)])
  expect(JSON.stringify(world.posts)).not.toMatch(/Quokka/)

  for (const time of ['08:00', '08:01']) await world.tick(`2026-11-24T${time}:00Z`)
  expect(shown(world).slice(1)).toEqual([expect.stringContaining("Yesterday's answer")])
})

test('with two players it shows no votes, and nobody gets a place', async () => {
  const { world, results } = await withQuestion(2)
  await world.tick('2026-11-23T15:00:00Z')

  expect(shown(world).join()).toMatch(/2 people answered\. I show results from 3/)
  for (const { text } of results) expect(text).toMatch(/Your streak is 1 day\.$/m)
})

test('a player who was right hears their place', async () => {
  const { world, results } = await withQuestion(4)
  const right = results.findIndex(({ text }) => text.startsWith('Right'))
  const again = await world.press(world.posts[0]?.reply ?? { blocks: [] }, 'A', {
    person: `P${right}`,
    now: plus(HOUR),
  })

  expect(again.text).toContain("Your streak is 1 day, and you're in place 1 of 4 over the last 7 days.")
})

test('a closing time goes for the open question, can be undone, and has to be after the question', async () => {
  const { world } = await withQuestion(0)
  const now = plus(HOUR)
  expect((await world.say('/quiz reveal 08:00', { now })).text).toMatch(/comes at 09:00, so it has to close later/)
  const moved = await world.say('/quiz reveal next', { now })
  await world.tick('2026-11-23T15:30:00Z')
  expect(shown(world).join()).not.toContain('The answer is')

  expect((await world.press(moved.reply, 'Undo', { now })).text).toContain('It closes at 16:00')
  expect((await world.say('/quiz reveal at 5pm', { now })).text).toContain('It closes at 17:00')
  await world.tick('2026-11-23T16:00:00Z')
  expect(shown(world).join()).toContain('The answer is')
  expect((await world.say('/quiz time 18:00', { now })).text).toMatch(/Before: .*closing at 17:00/)
})
