// A text for customers only calls a service unavailable if all of it was.

import { afterAll, expect, test } from 'vitest'
import { wrote } from '../../support/model-server.ts'
import { serveDrafts } from './drafting.ts'

const { model, openReview } = await serveDrafts()
afterAll(model.close)

test.each([
  ['27%', /some requests to checkout \(27%\) failed from 14:02/, true],
  ['100%', /checkout was unavailable from 14:02/, false],
])('at %s, with and without a model', async (share, said, isPartial) => {
  const chat = await openReview()
  await chat.say(`/slo line impact 1 drop || /slo edit share=${share}`)
  expect((await chat.say('/slo review customers')).text).toMatch(said)

  model.says(wrote('We are sorry.'))
  await chat.say('/slo write customers')
  expect(model.requests.at(-1)?.join().includes('only hit some requests')).toBe(isPartial)
})
