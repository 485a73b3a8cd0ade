// What verdicts, budgets and reports say of unconfirmed outages. checkout's budget is 43.2 minutes, and it's 17:00 on 6 May.

import { expect, test } from 'vitest'
import { finding, openTalkingTeam, phase } from '../../assistant/talking.ts'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openTeam()
  for (const line of ['/slo set checkout 99.9 30d', ...lines]) await team.say(line, { thread: line })
  return team
}

/** People have seen errors, and nobody has said how many. */
async function withErrors(from: string, to: string) {
  const team = await openTalkingTeam('questions')
  await team.say('/slo set checkout 99.9 30d')
  team.model.reads(finding('errors', { phases: [phase(from, to, '?')] }))
  await team.talk(`checkout had errors from ${from} to ${to}`)
  await team.askThere('what happened?')
  return team
}

const tell = (when: string): string => `/slo tell name=checkout when="${when}"`

test('a verdict names the outage, the impact that would close the gate, and three ways on', async () => {
  const team = await withErrors('14:00', '15:48')
  const asked = await team.say('/slo deploy')

  expect(asked.text).toMatch(
    /^That depends on #1\. .*14:00.* to 15:48\. If over 40% of requests failed, the budget is gone/,
  )
  expect(asked.buttons.map(({ label }) => label)).toEqual(['Log it…', "Don't count it", 'Override…', 'Share'])
  expect(await team.gate()).toMatchObject({
    verdict: 'depends',
    reason: 'unconfirmed',
    unconfirmed: { count: 1, remainingSeconds: 2592, worstRemainingSeconds: 2592 - 108 * 60 },
  })
})

test.each([
  ['15:48', "Can't tell", null],
  ['14:20', 'Met so far', true],
])('a report names an outage without an impact that lasted until %s: %s', async (end, result, met) => {
  const { text, answer } = await (await withErrors('14:00', end)).say('/slo report')

  expect(text).toContain(`${result}: checkout`)
  expect(text).toContain('leave out the unconfirmed #1 (impact unknown)')
  expect(answer.slos[0].met).toBe(met)
})

test('a yes names the outages that its figure counts, and those that it leaves out', async () => {
  const team = await withErrors('14:00', '14:20')
  await team.say(tell('10:00-10:10'), { thread: 'other' })

  expect((await team.gate()).message).toMatch(
    /^Yes.*about 10 spent.*counts the unconfirmed #2.*leaves out the unconfirmed #1/,
  )
})

test('an unconfirmed cost has two digits in a budget, a list and a report', async () => {
  const team = await teamAfter(`${tell('08:00-12:06')} share=70%`)
  const report = await team.say('/slo report')

  expect((await team.say('/slo checkout')).text).toMatch(/about (170|2 hours 50 minutes) spent/)
  expect((await team.say('/slo incidents')).text).toContain('about 4 hours 10 minutes down')
  expect(report.text).toMatch(/Missed: checkout.*about 2 hours 50 minutes fully down.*count the unconfirmed #1/s)
  expect(report.answer.markdown).toContain('| about 170 min |')
  expect(report.answer.markdown).not.toContain('172')
})

test("a guest's outage holds deploys, but misses no target", async () => {
  const team = await teamAfter()
  await team.say(tell('10:00-12:00'), { ...GUEST, thread: 'guest' })
  const { text, answer } = await team.say('/slo report')

  expect(await team.gate()).toMatchObject({ verdict: 'depends' })
  expect(text).toMatch(/Can't tell: checkout.*leave out the unconfirmed #1 \(a guest's report\)/s)
  expect(answer.markdown).toContain('| not counted |')
})

test('a verdict depends on the outage that adds most to the logged ones', async () => {
  const team = await teamAfter('/slo log checkout 10:00-10:30', tell('10:10-10:35'), tell('12:00-12:15'))
  const { unconfirmed } = (await team.say('/slo incidents')).answer

  expect(unconfirmed.at(-1)).toMatchObject({ seconds: 900 })
  expect((await team.gate()).message).toContain(`That depends on #${unconfirmed.at(-1).id}.`)
})

test.each([
  [tell('16:00-16:30'), 'depends'],
  [tell('since 17:05'), 'depends'],
  ['/slo edit 1 end=13:00', 'depends'],
  ['/slo confirm 1', 'yes'],
])('after an override of an unconfirmed outage, “%s” gives %s', async (line, verdict) => {
  const team = await teamAfter(tell('10:00-12:00'), '/slo override checkout 2h the launch')
  await team.wait(10)
  expect(await team.gate()).toMatchObject({ reason: 'override' })
  await team.say(line, { thread: 'later' })

  expect(await team.gate()).toMatchObject({ verdict })
})
