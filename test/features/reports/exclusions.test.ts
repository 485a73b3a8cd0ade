// Nothing hides an excluded outage that changes a result, and a closed channel's reason stays there.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

const LEADS = { place: 'leads' }
const DAY = 24 * 60
const EXCLUDE = '/slo exclude 1 the quokka CDN'

async function teamAfter(outage: string, window = 'calendar month'): Promise<Team> {
  const team = await openTeam()
  await team.say(`/slo set checkout 99.9 ${window} open`)
  await team.say(outage)
  return team
}

test.each([{}, GUEST])('an exclusion that turns a missed target asks first, and No changes nothing', async (who) => {
  const team = await teamAfter('/slo log 14:00-16:00')
  const asked = await team.say(EXCLUDE, who)
  expect(asked.text).toContain('turns “missed” into “met” for checkout in May 2027')
  expect((await team.press(asked, 'No')).text).toContain("I've changed nothing")
  expect((await team.gate()).allowed).toBe(false)
})

test("it asks about last month's result too", async () => {
  const team = await teamAfter('/slo log 2027-04-20 14:00-16:00')
  expect((await team.say(EXCLUDE)).text).toContain('for checkout in April 2027')
})

test("the verdict, the gate, the leads' weekly post and a report's count name it, without a closed channel's reason", async () => {
  const team = await teamAfter('/slo log 14:00-16:00')
  await team.say('/slo share off')
  await team.say('/slo weekly fri 09:00', LEADS)
  await team.press(await team.say(EXCLUDE), 'Yes')
  await team.wait(16 * 60)
  const gate = await team.gate()
  const texts = [
    gate.message,
    (await team.say('/slo deploy', LEADS)).text,
    (await team.say('/slo report', LEADS)).text,
    team.posts.findLast(({ place }) => place === 'leads')?.text,
  ]
  for (const text of texts) {
    expect(text).toContain('leaves out the excluded #1')
    expect(text).not.toMatch(/quokka|mia|No outage counted in the last/i)
  }
  expect(gate).toMatchObject({ allowed: true, excluded: [1] })
})

test("one that changes no result needs no Yes, and the verdict doesn't name it", async () => {
  const team = await teamAfter('/slo log 14:00-14:05')
  expect((await team.say(EXCLUDE)).answer.type).toBe('decision')
  expect((await team.gate()).message).not.toContain('excluded')
})

test("a report has the excluded minutes in the SLO's own row, without what another outage has spent anyway", async () => {
  const team = await teamAfter('/slo log 14:00-14:30')
  await team.say('/slo set search 99.9 calendar month')
  await team.say(EXCLUDE)
  await team.say('/slo log checkout 14:20-14:35', { thread: 'other' })
  const { text, answer } = await team.say('/slo report', LEADS)

  expect(text).toContain('Met so far: checkout (20 minutes excluded) and search.')
  expect(answer.markdown).toMatch(/\| Excluded \|\n.*\n\| checkout .*\| 15 min \|.*\| 20 min \|\n/)
  expect(text).toContain('checkout: met so far, 34%, 20 minutes excluded. search: met so far, 0%.')
  expect(answer.slos[0]).toMatchObject({ spentSeconds: 900, excludedSeconds: 1200 })
  expect(answer.slos[1]).not.toHaveProperty('excludedSeconds')
})

test("a quarter's report says which month an exclusion has saved", async () => {
  const team = await teamAfter('/slo log 14:00-15:00', '30d')
  await team.press(await team.say(EXCLUDE), 'Yes')
  expect((await team.say('/slo report this quarter')).text).toContain('checkout would have missed in May')
})

test('a dismissed false alarm that nobody has ended is only named for a day', async () => {
  const team = await teamAfter('/slo tell name=checkout when="since 16:55" share=100%')
  await team.say(EXCLUDE)
  expect((await team.gate()).excluded).toEqual([1])
  await team.wait(2 * DAY)
  expect((await team.gate()).excluded).toBeUndefined()
  expect((await team.say('/slo report')).text).not.toContain('have missed')
})

test('marking an outage as planned afterwards asks too, and is named like an exclusion', async () => {
  const team = await teamAfter('/slo log 14:00-16:00')
  await team.say('/slo log 2027-05-06 18:00-20:00 planned', { thread: 'ahead' })
  await team.say('/slo weekly fri 09:00', LEADS)
  await team.wait(61)
  const asked = await team.say('/slo edit 1 planned=yes')
  expect([asked.text, asked.buttons.map(({ label }) => label)]).toEqual([
    expect.stringContaining('“met”'),
    ['Yes', 'No'],
  ])
  await team.press(asked, 'Yes')
  await team.wait(16 * 60)

  const gate = await team.gate()
  for (const text of [gate.message, team.posts.findLast(({ place }) => place === 'leads')?.text])
    expect(text).toContain('leaves out #1, which somebody has marked as planned afterwards')
  expect(gate).toMatchObject({ allowed: true, excluded: [1] })
  expect((await team.say('/slo report')).text).toContain('change to #1, checkout would have missed')
})

test('an excluded outage keeps its repeat, its action and its postmortem, also in later reports', async () => {
  const team = await teamAfter('/slo log 2027-04-12 14:00-14:30')
  await team.say('/slo note #1 cause: the TLS certificate expired')
  await team.say('/slo note #1 action: renew certificates automatically')
  await team.wait(DAY)
  await team.say('/slo log 14:00-14:30', { thread: 'again' })
  await team.say('/slo note #2 cause: an expired TLS certificate on the ingress')
  for (const number of [1, 2]) await team.say(`/slo exclude ${number} the vendor`)
  const { text, answer, buttons } = await team.say('/slo report', LEADS)

  expect(text).toMatch(/^A cause came back.*#2 on checkout.*Finish action 1 of #1/s)
  expect(text).toContain('2 postmortems are owed (1 from the 90 days before).')
  expect(answer).toMatchObject({ count: 0, postmortems: [{ incidents: [2] }], owedBefore: [{ incidents: [1] }] })
  expect((await team.press({ text, buttons }, 'Owed postmortems', LEADS)).text).toMatch(/^2 postmortems are owed/)
})

test('a dismissed false alarm owes no postmortem, and is no earlier outage', async () => {
  const team = await teamAfter('/slo tell name=checkout when=10:00-10:30 share=100%')
  await team.say('/slo note #1 cause: the TLS certificate expired')
  await team.say(EXCLUDE)
  await team.say('/slo log 14:00-14:01', { thread: 'again' })

  expect((await team.say('/slo note #2 cause: the TLS certificate expired')).text).not.toContain('#1')
  expect((await team.say('/slo report')).text).not.toMatch(/postmortem|came back/i)
})
