// A text for customers only calls a service unavailable if all of it was.

import { afterAll, expect, test } from 'vitest'
import { serveDrafts } from './drafting.ts'

const { model, withFullReview } = await serveDrafts()
afterAll(model.close)

test.each([
  ['27%', 'checkout was not working properly for some requests'],
  ['100%', 'checkout was unavailable'],
])('at %s, with and without a model', async (share, said) => {
  const chat = await withFullReview()
  await chat.say(`/slo line impact 1 drop || /slo edit share=${share}`)
  expect((await chat.say('/slo review customers')).text).toContain(said)

  model.says({ text: 'We are sorry.' })
  await chat.say('/slo write customers')
  expect(model.requests.at(-1)?.join()).toContain(`${share} failing`)
})
