import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { token } from '../../../src/features/calculators/secrets.ts'
import { answerOf } from './answer-of.ts'

test('a token of an hour that nobody revokes is of use for an hour at worst and half on average', async () => {
  expect(await answerOf(token, { lifetime: '1h' })).toMatchObject({
    worstSeconds: 3600,
    expectedSeconds: 1800,
    endedBy: 'expiry',
  })
})

test('noticed in 10 min and revoked everywhere 5 later it is of use for 15', async () => {
  const found = await answerOf(token, { lifetime: '1h', detect: '10m', revoke: '5m' })
  // 15 - 15^2 / 120 minutes
  expect(found).toMatchObject({ worstSeconds: 900, expectedSeconds: 787.5, endedBy: 'revocation' })
})

test('revocation later than expiry changes nothing', async () => {
  expect(await answerOf(token, { lifetime: '5m', detect: '1h' })).toMatchObject({
    worstSeconds: 300,
    expectedSeconds: 150,
    endedBy: 'expiry',
  })
})

test('the mean agrees with leaks at every moment of a life', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 500 }), fc.integer({ min: 0, max: 800 }), async (lifetime, detect) => {
      const parts = 2000
      let total = 0
      for (let i = 0; i < parts; i++) total += Math.min(lifetime * (1 - (i + 0.5) / parts), detect)
      const { expectedSeconds } = await answerOf(token, { lifetime: `${lifetime}s`, detect: `${detect}s` })
      expect(Math.abs(Number(expectedSeconds) - total / parts)).toBeLessThan(lifetime / parts)
    }),
  )
})
