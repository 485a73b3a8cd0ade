// An outage that was told before its service had an SLO counts wherever that SLO's unconfirmed outages do.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

test.each([
  ['an open SLO', ['/slo set search 99.9 30d shared=open']],
  ['a team that shares its reviews', ['/slo set search 99.9 30d shared=yes', '/slo share reviews']],
])('another channel gets no yes for %s', async (_, lines) => {
  const team = await openTeam()
  await team.say('/slo tell service=search when=14:00-16:00 share=100%', { thread: 'T' })
  for (const line of lines) {
    const got = await team.say(line)
    if (got.buttons.some(({ label }) => label === 'Yes')) await team.press(got, 'Yes')
  }

  expect((await team.say('/slo deploy search')).answer.verdict).toBe('depends')
  expect((await team.say('/slo deploy search', { place: 'other' })).answer.verdict).toBe('depends')
})
