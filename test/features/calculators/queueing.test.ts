import { expect, test } from 'vitest'
import { littlesLaw } from '../../../src/features/calculators/queues.ts'
import { answerOf } from './answer-of.ts'

test('2,000 requests a second at 250 ms are 500 in flight, and each of the three follows from the other two', async () => {
  const given = { inside: 500, rate: '2000/s', time: '250ms' }
  for (const solved of ['inside', 'rate', 'time'])
    expect(await answerOf(littlesLaw, { ...given, [solved]: '' })).toMatchObject({
      inside: 500,
      perSecond: 2000,
      seconds: 0.25,
      solved,
    })
  await expect(answerOf(littlesLaw, given)).rejects.toMatchObject({ code: 'too-many' })
  await expect(answerOf(littlesLaw, { inside: 500 })).rejects.toMatchObject({ code: 'missing', option: 'rate' })
})

test('the law agrees with a queue that is watched customer by customer', async () => {
  // One server, 100 arrivals each second apart by a repeating pattern, service times that vary: L by area, W by mean stay.
  let [clock, free, stayed] = [0, 0, 0]
  const stays: [number, number][] = []
  for (let i = 0; i < 1000; i++) {
    clock += 1 + (i % 3)
    free = Math.max(free, clock) + ((i * 7) % 4)
    stays.push([clock, free])
    stayed += free - clock
  }
  const end = Math.max(...stays.map(([, out]) => out))
  let area = 0
  for (let t = 0; t < end; t++) area += stays.filter(([from, to]) => from <= t && t < to).length
  const { inside } = await answerOf(littlesLaw, { rate: `${(1000 / end).toFixed(12)}/s`, time: `${stayed}ms` })
  expect(inside).toBeCloseTo(area / end, 9)
})
