// A follow-up never counts no downtime because its thread has lost the sum before it.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

const IN_THREAD = { thread: 'old' }

/** The row is what schema 30 leaves of a thread of 1.x. */
async function upgradedWith(told: readonly object[]) {
  const team = await openTeam()
  const { workspace, place, now } = team.askerOf(IN_THREAD)
  const row = JSON.stringify({ version: 3, subject: { told } })
  await (await team.parts.store()).threads.keep({ workspace, place, ...IN_THREAD }, row, now.epochMilliseconds)
  return team
}

test('the outages that the upgrade has kept are offered, since their window is gone', async () => {
  const team = await upgradedWith([{ seconds: 2820 }])
  const asked = await team.say('and for 99.95?', IN_THREAD)

  expect(asked.answer.type).toBe('refusal')
  expect((await team.press(asked, '47 minutes down, SLO 99.95%')).answer).toMatchObject({ spentSeconds: 2820 })
})

test('if nothing is left of the sum, it asks for the downtime', async () => {
  const team = await upgradedWith([])

  expect((await team.say('and for 99.95?', IN_THREAD)).text).toContain('How long was it down?')
  expect((await team.say('20m', IN_THREAD)).answer).toMatchObject({ target: 0.9995, spentSeconds: 1200 })
})
