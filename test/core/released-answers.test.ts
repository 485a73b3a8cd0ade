// Fields of `answer` that scripts already read. They must not follow changes of wording or menus.

import { expect, test } from 'vitest'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const answerTo = async (say: string) => (await bot.answer({ say }, asker())).reply.answer

test.each([
  ['99.9 > 99.95', 'part 1, 99.9 %'],
  ['99.5 > db 99.9', '99.5 %'],
  ['api 99.5 > 99.9', 'api'],
])('the weakest part of %s is "%s"', async (system, weakest) => {
  expect(await answerTo(`/availability compose ${system}`)).toMatchObject({ weakest })
})

test('calculators keep their order', async () => {
  expect(JSON.stringify(await answerTo('/calc'))).toContain('"names":["littles-law","amdahl","backoff",')
})

test.each([
  ['switchover', 'failover'],
  ['power of two choices', 'load-balancing'],
])('"%s" still finds %s', async (term, id) => {
  expect(await answerTo(`/concept ${term}`)).toMatchObject({ type: 'concept', id })
})

test('a term that got an entry of its own still leads to its old one', async () => {
  expect(await answerTo('/concept elasticity')).toMatchObject({ id: 'elasticity', others: ['auto-scaling'] })
})

test('what a review is missing keeps its names', async () => {
  const who = asker({ workspace: 'missing', conversation: { id: 'T' }, zone: async () => 'UTC' })
  const missingAfter = async (say: string) => {
    await bot.answer({ say }, who)
    const { answer } = (await bot.answer({ say: '/slo review' }, who)).reply
    return 'missing' in answer && answer.missing
  }
  await bot.answer({ say: '/slo set checkout 99.9 30d' }, who)
  const rest = ['when it was detected', 'the root cause', 'the fix', 'actions']

  expect(await missingAfter('/slo log checkout 20m')).toEqual(['when it started and ended', ...rest])
  expect(await missingAfter('/slo log checkout since 08:00')).toContain('when it ended')
})
