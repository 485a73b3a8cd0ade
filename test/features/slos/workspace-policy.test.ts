import { expect, test } from 'vitest'
import { CHECKOUT_TEAM, type CompanyPlan, openCompany } from '../../support/company.ts'
import { GUEST } from '../../support/team.ts'

const ADMIN = { place: 'leads', manager: true }
const SECRET = { place: 'x-secret' }

/** Checkout has 77% of its budget left. */
const ONE_OUTAGE: CompanyPlan = { ...CHECKOUT_TEAM, history: [['/slo log checkout 14:00-14:10']] }

test("the worse of the workspace's verdict and the team's applies, and the reply says whose it was", async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy min=90 teams=all', ADMIN)
  await team.say('/slo policy min=10')
  for (const who of [{}, GUEST, { place: 'random' }])
    expect((await team.say('/slo deploy checkout', who)).text).toContain(
      "No, hold releases. The workspace's policy needs 90%",
    )
  await team.say('/slo policy min=95')
  expect((await team.say('/slo deploy')).text).toContain('Your policy needs 95%')
  expect((await team.say('/slo deploy checkout', ADMIN)).text).toContain("Its team's policy needs 95%")
})

test("a pipeline's min doesn't undercut it", async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy min=90 teams=all', ADMIN)
  const { answer } = await team.bot.read({ command: 'slo', form: 'gate', raw: { min: '0' } }, team.askerOf({}))
  expect(answer).toMatchObject({ allowed: false, reason: 'budget', minRatio: 0.9 })
})

test('the audit log of the channel that set it says who did', async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy min=90 teams=all', ADMIN)
  expect((await team.say('/slo audit', ADMIN)).text).toMatch(/Mia .*the workspace's policy/)
})

test('a what-if goes by it too', async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy min=70 teams=all', ADMIN)
  const { text } = await team.say('/slo what-if another=10m deploy=yes')
  expect(text).toContain('less than 70%')
})

test('only an admin sets it, or takes that back', async () => {
  const team = await openCompany(ONE_OUTAGE)
  expect((await team.say('/slo policy min=90 teams=all', { place: 'leads' })).answer.code).toBe('not-yours')
  const saved = await team.say('/slo policy min=90 teams=all', ADMIN)
  expect((await team.press(saved, 'Undo', { manager: false })).answer.code).toBe('not-yours')
  expect((await team.gate()).verdict).toBe('no')
  await team.press(saved, 'Undo')
  expect((await team.gate()).verdict).toBe('yes')
})

test('a channel without SLOs saves no policy, and offers to set it for all teams', async () => {
  const team = await openCompany(ONE_OUTAGE)
  const offer = await team.say('/slo policy Below 80% of the budget left, only fixes ship.', ADMIN)
  expect((await team.say('/slo policy', ADMIN)).text).not.toContain('80%')
  await team.press(offer, 'Set it for all teams')
  expect((await team.gate()).verdict).toBe('no')
})

test('words are quoted wherever their channel can be read, and bind elsewhere too', async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy Ask the zebra first. teams=all', ADMIN)
  expect((await team.say('/slo deploy')).text).toContain("The workspace's policy: Ask the zebra first.")
  const everywhere = async (who: object): Promise<string> => {
    const replies = []
    for (const line of ['/slo deploy', '/slo policy', '/slo policy teams=all', '/slo audit'])
      replies.push(await team.say(line, who))
    expect(replies[0]?.answer.verdict).toBe('depends')
    return JSON.stringify([replies, await team.gate('checkout', who)])
  }
  expect(await everywhere(GUEST)).not.toContain('zebra')
  await team.say('/slo policy Ask the okapi first. teams=all', { ...ADMIN, ...SECRET })
  expect(await everywhere({})).not.toContain('okapi')
  const changed = await team.say('/slo policy min=5 teams=all', ADMIN)
  const undone = await team.press(changed, 'Undo')
  expect(JSON.stringify([changed, undone]) + (await everywhere(ADMIN))).not.toContain('okapi')
})

test("the channel that set it hears of overrides, but not of a closed channel's reason or private SLO", async () => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo policy min=90 teams=all', ADMIN)
  await team.say('/slo override checkout 2h the hotfix')
  await team.say('/slo set vault 99.9 30d open', SECRET)
  await team.say('/slo set okapi 99.9 30d', SECRET)
  for (const name of ['vault', 'okapi']) await team.say(`/slo override ${name} 2h the zebra`, SECRET)
  await team.wait(1)
  const [first, second, ...others] = team.posts.filter(({ place }) => place === 'leads').map(({ text }) => text)
  expect(first).toMatch(/opened the gate for checkout until .* Reason: the hotfix/)
  expect(second).toMatch(/^Somebody opened the gate for vault until [^.]*\.\s*$/)
  expect(others).toEqual([])
})
