import { expect, test } from 'vitest'
import { collisions } from '../../../src/features/calculators/collisions.ts'
import { answerOf } from './answer-of.ts'

const contention = async (rate: number, time: number) =>
  (await answerOf(collisions, { rate: `${rate}/s`, time: `${time}s` })) as { collision: number; attempts: number }

test('10 writes a second and 100 ms between read and write collide in 63 % of tries', async () => {
  const { collision, attempts } = await contention(10, 0.1)
  expect(collision).toBeCloseTo(1 - 1 / Math.E, 12)
  expect(attempts).toBeCloseTo(Math.E, 12)
})

test('a writer among others that come at random collides and retries as often as found', async () => {
  let state = 42
  const random = () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0
    return (state + 0.5) / 2 ** 32
  }
  const [rate, time, runs] = [4, 0.2, 40_000]
  let [tries, collided] = [0, 0]
  for (let i = 0; i < runs; i++) {
    for (;;) {
      tries++
      if (-Math.log(random()) / rate >= time) break
      collided++
    }
  }
  const found = await contention(rate, time)
  expect(collided / tries).toBeCloseTo(found.collision, 1.7)
  expect(Math.abs(tries / runs - found.attempts)).toBeLessThan(0.04)
})

test('small chances keep their digits, and tries beyond a float are null', async () => {
  expect((await contention(1e-6, 1e-6)).collision).toBeCloseTo(1e-12, 22)
  expect(await contention(1000, 1000)).toMatchObject({ collision: 1, attempts: null })
  expect(await contention(0, 5)).toMatchObject({ collision: 0, attempts: 1 })
})
