// An outage is only a full one if somebody said so. Until then it has no cost.

import { expect, test } from 'vitest'
import { saysAllFailed } from '../../../../src/features/incidents/log/extent.ts'
import { played } from '../../../support/channel.ts'

const SAVED = '/slo set shop 99.9 30d'
const timeline = (start: string, end = '14:00'): string => `${SAVED} || 13:00 ${start}\n13:10 paged\n${end} recovered`

test.each([
  ['site is down', true],
  ['db CPU at 95%, checkout is down', true],
  ['every request fails', true],
  ['complete outage', true],
  ['elevated error rates', false],
  ['requests time out', false],
  ['partial outage', false],
  ['checkout down for some users', false],
  ['checkout is down for android users', false],
  ['down for a handful of customers for an hour', false],
  ['checkout is down in eu-west-1', false],
  ['host 3 is down', false],
])('whether "%s" says that all failed: %s', (line, isFull) => {
  expect(saysAllFailed([line])).toBe(isFull)
})

test.each(['what did that cost us?', 'can we deploy?', 'write the postmortem'])(
  'a plain outage gets no hedge: %s',
  { tags: 'guessing' },
  async (question) => {
    const { reply } = await played(`${timeline('site is down')} || ${question}`)
    expect(reply.text).toMatch(/over budget by 1[67]/i)
    expect(reply.text).not.toMatch(/at most|up to|at least|had an incident|how many/i)
  },
)
