// What an answer turns on shows with it, also in a conversation and in a leads' channel.

import { expect, test } from 'vitest'
import { GUEST, openTeam } from '../../support/team.ts'

const THREAD = { thread: 'T' }
const LEADS = { place: 'leads', thread: 'L' }

test("a team's unconfirmed outages count for the leads too, also on an SLO that's only shared", {
  tags: 'guessing',
}, async () => {
  const team = await openTeam()
  await team.say('/slo share off')
  await team.say('/slo set checkout 99.9 30d shared')
  await team.say('/slo tell name=checkout when=14:00-16:00')

  expect((await team.send({ say: 'can we deploy?' }, LEADS)).text).toMatch(/^That depends on #1/)
  expect((await team.say('/slo', LEADS)).text).toContain('Over budget')
  expect((await team.say('/slo deploy', { ...LEADS, ...GUEST })).text).not.toContain('#1')
})

test('"that depends" comes with the policy that it depends on', { tags: 'guessing' }, async () => {
  const team = await openTeam()
  for (const line of ['/slo set checkout 99.9 30d', '/slo policy Ask the quokka first']) await team.say(line)
  expect((await team.send({ say: 'can we deploy?' }, THREAD)).text).toMatch(/^That depends.*quokka/s)
})

test('an uptime of 100% says if its record is young', { tags: 'guessing' }, async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  for (const say of ['/slo', "what's our uptime?"])
    expect((await team.send({ say }, THREAD)).text).toContain('My record begins on 6 May')
  await team.wait(31 * 24 * 60)
  expect((await team.say('/slo')).text).not.toContain('record')
})

test('a new list of holidays names those that it drops', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d holidays=2027-05-20,2027-05-21')
  expect((await team.say('/slo set checkout holidays=2027-05-21,2027-12-25')).text).toContain(
    'That drops the holiday on 20 May.',
  )
})

test("a what-if across a month's edge gives both months", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 calendar month')
  await team.say('/slo log 2027-04-30 23:00 - 2027-05-01 00:30')
  expect((await team.say('/slo what-if incident=1 share=50%')).text).toMatch(/15 spent.*May.*30 spent.*April/s)
})
