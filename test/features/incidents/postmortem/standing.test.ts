import { expect, test } from 'vitest'
import { CHECKOUT_TEAM, type CompanyPlan, openCompany } from '../../../support/company.ts'
import { GUEST, type Team } from '../../../support/team.ts'

const ONE_OUTAGE: CompanyPlan = { ...CHECKOUT_TEAM, history: [['/slo log checkout 10:00-10:30']] }

const owedText = async (team: Team): Promise<string> => (await team.say('/slo incidents missing=postmortem')).text

test.each([
  ['severity=SEV0', {}],
  ['end=14:00', {}],
  ['end=14:00', GUEST],
])('a waiver ends with %s', async (change, who) => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo waive 1 it was small')

  expect((await team.say(`/slo edit 1 ${change}`, who)).text).toContain("isn't waived any more")
  expect(await owedText(team)).toContain('1 postmortem is owed')
})

test.each(['end=10:20', 'severity=SEV4', 'when=09:00-09:30'])('a waiver stays with %s', async (change) => {
  const team = await openCompany(ONE_OUTAGE)
  await team.say('/slo waive 1 it was small')
  await team.say(`/slo edit 1 ${change}`)

  expect(await owedText(team)).toContain('No postmortem is owed')
})

test('Publish is only offered while it would change something', async () => {
  const team = await openCompany(ONE_OUTAGE)
  const offers = async (line: string): Promise<boolean> =>
    (await team.say(line)).buttons.some(({ label }) => label === 'Publish')
  await team.press(await team.say('/slo publish 1'), 'Yes')

  expect(await offers('/slo postmortem 1')).toBe(false)

  await team.say('/slo note cause: the pool ran dry incident=1')

  expect(await offers('/slo postmortem 1')).toBe(true)
})

test.each([true, false])('removing an outage says that its published postmortem stays: %s', async (isPublished) => {
  const team = await openCompany(ONE_OUTAGE)
  if (isPublished) await team.press(await team.say('/slo publish 1'), 'Yes')
  const removed = await team.say('/slo remove 1')

  expect(removed.text).toContain('Removed #1')
  expect(removed.text.includes('published postmortem stays')).toBe(isPublished)
  expect((await team.say('/nines documents')).text.includes('checkout')).toBe(isPublished)
})

test('deleting a review says that its published postmortem stays, before and after the Yes', async () => {
  const team = await openCompany(ONE_OUTAGE)
  const thread = { thread: 'a' }
  await team.say('/slo log checkout 12:00-12:30', thread)
  await team.press(await team.say('/slo publish 2', thread), 'Yes')
  const asked = await team.say('/slo delete-review', thread)

  for (const { text } of [asked, await team.press(asked, 'Yes')]) expect(text).toContain('published postmortem stays')
})

test('undoing the logging in a private channel says that the outage is hidden again', async () => {
  const team = await openCompany(ONE_OUTAGE)
  const secret = { place: 'x-secret', thread: 'a' }
  await team.say('/slo tell name=checkout when="2027-05-04 10:00-10:30" share=100%', secret)
  const published = await team.press(await team.say('/slo publish', secret), 'Yes')

  expect((await team.press(published, 'Undo the logging')).text).toContain("can't see the incident any more")
})
