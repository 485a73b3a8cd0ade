// No verdict is a yes while an outage runs, and milder or planned work hides none. checkout's budget is 43.2 minutes.

import { describe, expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

/** Types commands that stand apart by " || " in one thread, and agrees to what they ask. It's 17:00. */
async function type(team: Team, thread: string, lines: string): Promise<void> {
  for (const line of lines.split(' || ')) {
    const got = await team.say(line, { thread })
    const agreement = got.buttons.find(({ label }) => label === 'Yes' || label.startsWith('No, '))
    const { answer } = agreement ? await team.press(got, agreement.label) : got
    expect(answer, line).not.toMatchObject({ type: 'refusal' })
  }
}

async function withCheckout(known: string): Promise<Team> {
  const team = await openTeam()
  await type(team, 'first', `/slo set checkout 99.9 30d || ${known}`)
  return team
}

/** Whether chat and the gate, which have to agree, allow a deploy. */
async function mayDeploy(team: Team): Promise<boolean> {
  const { text } = await team.say('/slo deploy')
  const { allowed } = await team.gate()
  expect(text.startsWith('Yes'), text).toBe(allowed)
  return allowed
}

/** An unconfirmed outage only runs for two hours after its last sign. */
async function expectNoYesForHours(team: Team, { isLogged = false } = {}): Promise<void> {
  for (const minutes of [1, 60, isLogged ? 180 : 55]) {
    await team.wait(minutes)
    expect(await mayDeploy(team)).toBe(false)
  }
}

const milder = (times: string): string[] => [
  `/slo log checkout today ${times} planned=yes share=5%`,
  `/slo log checkout today ${times} share=5%`,
  `/slo log checkout today ${times} share=5% || /slo exclude reason=drill`,
  `/slo tell name=checkout when="today ${times}" share=5%`,
  `/slo tell name=checkout when="today ${times}" share=5% || /slo exclude reason=drill`,
]

const tell = (when: string, share = '100%'): string => `/slo tell name=checkout when="${when}" share=${share}`

describe.each([
  ...milder('16:00-16:55'),
  ...milder('16:30-16:55'),
  '/slo log checkout today 16:00-16:55 planned=yes',
  '/slo log checkout today 16:00-16:55 || /slo exclude reason=drill',
  '/slo log checkout today 16:19-16:55',
])("a running outage doesn't end with %s", (known) => {
  test.each([tell('since 16:20'), tell('since 16:50'), '/slo log checkout since 16:50'])('after %s', async (line) => {
    const team = await withCheckout(known)
    await type(team, 'second', line)

    await expectNoYesForHours(team, { isLogged: line.startsWith('/slo log') })
  })

  test('if it was told first', async () => {
    const team = await withCheckout(tell('since 16:50'))
    await type(team, 'second', known)

    await expectNoYesForHours(team)
  })
})

test.each([
  [tell('since 16:50'), 'yes'],
  [tell('since 16:00'), 'depends'],
  ['/slo log checkout since 16:50 share=1%', 'no'],
])('two quiet hours after %s, the verdict is “%s”', async (line, verdict) => {
  const team = await withCheckout(line)
  await team.wait(119)
  expect(await mayDeploy(team)).toBe(false)
  await team.wait(2)

  expect(await team.gate()).toMatchObject({ verdict })
})

test('a running outage ends once somebody logs it', async () => {
  const team = await withCheckout(`${tell('since 16:50')} || /slo log checkout today 16:50-16:58`)

  expect(await mayDeploy(team)).toBe(true)
})

test.each([...milder('13:00-16:00'), '/slo log checkout since 13:00 planned=yes share=5%'])(
  'a full outage of two hours counts inside %s',
  async (known) => {
    const team = await withCheckout(known)
    await type(team, 'second', tell('today 13:30-15:30'))

    expect(await mayDeploy(team)).toBe(false)
  },
)

test.each([
  ['today 2h planned=yes share=5%', tell('today 2h'), false],
  ['since 16:00 planned=yes share=5%', tell('since 16:50'), false],
  ['today 16:00-18:00 planned=yes share=5%', tell('since 16:50'), false],
  ['today 13:00-16:00 planned=yes share=5%', tell('today 13:30-13:40'), true],
  ['today 13:00-16:00 planned=yes share=50%', tell('today 13:30-15:30', '50%'), true],
  ['today 13:00-16:00 planned=yes', tell('today 13:30-15:30'), true],
])('after /slo log checkout %s, only a larger share is more than that work: %s', async (work, report, isAllowed) => {
  const team = await withCheckout(`/slo log checkout ${work}`)
  await team.say(report, { thread: 'second' })

  expect(await mayDeploy(team)).toBe(isAllowed)
})
