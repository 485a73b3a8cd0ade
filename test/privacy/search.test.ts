// A search names no incident of another channel where another company reads along.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

test.each([
  ['only the company reads', false, true],
  ['another company reads', true, false],
])("a search where %s, and another channel's incident", async (_, hasOutsiders, isShown) => {
  const team = await openTeam()
  await team.say('/slo set payroll 99.9 30d shared=open', { place: 'hr' })
  await team.say('/slo log payroll yesterday 03:00-03:20 note="the zebra pool ran dry"', { place: 'hr' })
  const found = await team.say('/nines search zebra pool', { hasOutsiders: async () => hasOutsiders })
  expect(JSON.stringify(found.reply).includes('ran dry')).toBe(isShown)
})
