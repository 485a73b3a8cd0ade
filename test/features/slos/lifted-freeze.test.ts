import { expect, test } from 'vitest'
import { formOf } from '../../../src/core/reply.ts'
import { openTeam, type Team } from '../../support/team.ts'

const LEADS = { place: 'leads', manager: true }
const SECRET = { place: 'x-secret' }

async function openCompany(): Promise<Team> {
  const describe = async (_: string, id: string) => ({ id, name: id, isPrivate: id.startsWith('x-') })
  const team = await openTeam({}, { channels: { describe } as never })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo policy min=10 teams=all', LEADS)
  return team
}

async function heardByLeads(team: Team): Promise<string[]> {
  await team.wait(1)
  return team.posts.filter(({ place }) => place === 'leads').map(({ text }) => text)
}

test("a press that lifts a freeze needs a reason, and the policy's channel hears of it", async () => {
  const team = await openCompany()
  await team.say('/slo tell name=checkout when=10:00-10:50 share=100%', { thread: 'a' })
  const asked = await team.press(await team.say('/slo deploy'), "Don't count it")

  expect(asked.text).toContain('lifts the freeze on checkout')
  expect(await team.gate()).toMatchObject({ allowed: false })

  await team.send({ fill: formOf(asked.reply)?.submit ?? '', values: { reason: 'it was staging' } })

  expect(await team.gate()).toMatchObject({ allowed: true })
  expect(await heardByLeads(team)).toEqual([
    expect.stringMatching(/Mia has stopped counting #1 on checkout .* freeze on checkout\. Reason: it was staging\.$/),
  ])
})

test('a false alarm that froze nothing takes one press, and nobody hears of it', async () => {
  const team = await openCompany()
  await team.say('/slo tell name=checkout when=10:00-10:05 share=100%', { thread: 'a' })
  await team.press(await team.say('/slo review card', { thread: 'a' }), "Don't count it")

  expect((await team.say('/slo checkout')).answer).toMatchObject({ spentSeconds: 0 })
  expect(await heardByLeads(team)).toEqual([])
})

test.each(['/slo exclude 1', '/slo remove 1', '/slo edit 1 planned=yes'])('%s is announced too', async (line) => {
  const team = await openCompany()
  await team.say('/slo log checkout 10:00-10:40')
  await team.say(line)

  expect(await heardByLeads(team)).toEqual([expect.stringContaining('freeze on checkout. No reason is on record.')])
})

test("the notice has no closed channel's reason, and no private SLO", async () => {
  const team = await openCompany()
  await team.say('/slo set vault 99.9 30d open', SECRET)
  await team.say('/slo set okapi 99.9 30d', SECRET)
  for (const [at, name] of ['vault', 'okapi'].entries()) {
    await team.say(`/slo log ${name} 10:00-10:40`, SECRET)
    await team.say(`/slo exclude ${at + 1} the zebra`, SECRET)
  }

  expect(await heardByLeads(team)).toEqual([expect.stringMatching(/^A member has .* freeze on vault\.$/)])
})
