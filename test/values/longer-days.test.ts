// A day of several words is read whole, and "planned" behind an outage's times is never lost.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** It's Thursday, 6 May. */
async function open() {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  return team
}

test.each([
  ['next wednesday 14:00-15:00 planned', '12 May 14:00 UTC, planned.'],
  ['wednesday next week 14:00-15:00 planned', '12 May 14:00 UTC, planned.'],
  ['14:00-15:00 next friday planned', '14 May 14:00 UTC, planned.'],
  ['when="next wednesday 14:00-15:00" planned=yes', '12 May 14:00 UTC, planned.'],
  ['the day after tomorrow 14:00-15:00 planned', '8 May 14:00 UTC, planned.'],
  ['day before yesterday 14:00-15:00', '4 May 14:00 UTC.'],
  ['wednesday last week 14:00-15:00', '28 Apr 14:00 UTC.'],
  ['db upgrade yesterday 14:00-15:00 planned', 'yesterday 14:00 UTC, planned. Note: “db upgrade”.'],
  ['yesterday 14:00-15:00 postmortem scheduled', 'yesterday 14:00 UTC. Note: “postmortem scheduled”.'],
])('/slo log checkout %s', async (values, logged) => {
  const { text } = await (await open()).say(`/slo log checkout ${values}`)

  expect(text.split('\n')[0]).toBe(`Logged #1 on checkout: 1 hour, ${logged}`)
})

test("an outage that wasn't planned can't be next week", async () => {
  const team = await open()

  expect((await team.say('/slo log checkout next wednesday 14:00-15:00')).answer.type).toBe('refusal')
})

test("a day to come doesn't correct an outage's day", async () => {
  const team = await open()
  for (const say of ['/slo log checkout 10:00-10:20', 'action: Tom adds an alert by friday'])
    await team.send({ say }, { thread: 'T' })
  const { text } = await team.send({ say: 'actually make that next wednesday' }, { thread: 'T' })

  expect(text).not.toContain('5 May')
  expect((await team.say('/slo')).text).not.toContain('suggested')
})

test('a target can begin on such a day', async () => {
  const { text } = await (await open()).say('/slo set checkout 99.95 from next monday')

  expect(text).toContain('changes to 99.95% on 10 May')
})
