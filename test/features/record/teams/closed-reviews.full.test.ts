// A review that's held in a closed public channel is never taken for empty.

import { expect, test } from 'vitest'
import { openThreadedCompany } from './company.ts'

const HELD = 'reviews/r'
const VIEWS = ['/slo actions', '/slo review card', '/slo postmortem', '/slo report']

async function withReview() {
  const company = await openThreadedCompany()
  await company.close('reviews')
  await company.say('incidents/i', 'checkout and search were down today 11:00 to 11:20')
  await company.say('incidents/i', 'log it')
  await company.say(HELD, '/slo postmortem checkout')
  await company.say(HELD, '/slo note action: drain the heron pool')
  return company
}

test('the teams and the leads learn where the actions are, and none of their words', {
  tags: 'guessing',
}, async () => {
  const company = await withReview()

  for (const place of ['red', 'green', 'leads'])
    for (const view of VIEWS) {
      const said = await company.ask(place, view)
      expect(said, `${view} in ${place}`).toContain('open actions in #reviews')
      expect(said).not.toMatch(/heron|There are no open|missing:[^.]*actions/)
    }
  expect(await company.ask('blue', '/slo actions')).toBe('This team has no open actions.')
})

test.each([
  ['reviews', { isPrivate: true }],
  ['red', { isShared: true }],
])('nothing is told of them if #%s has other readers', async (place, facts) => {
  const company = await withReview()
  await company.alter(place, facts)

  for (const view of VIEWS) expect(await company.ask('red', view)).not.toContain('#reviews')
})
