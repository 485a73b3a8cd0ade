// A team hears from an outage's receipt that its gate has closed, and the audit log keeps why a target changed.

import { expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { openThreadedCompany } from '../record/teams/company.ts'

const CLOSED = 'That leaves too little budget for a deploy'

test('the outage that spends the budget says that it closed the gate', async () => {
  const company = await openThreadedCompany()
  await company.say('red', '/slo policy Only fixes ship until the budget is back')

  expect(await company.ask('red/a', '/slo log checkout today 09:00-09:30')).not.toContain(CLOSED)
  expect(await company.ask('red/b', '/slo log checkout today 10:00-10:30')).toContain(
    `${CLOSED}. Your policy: Only fixes ship`,
  )
})

test("an outage of an earlier window hasn't closed today's gate", async () => {
  const company = await openThreadedCompany()

  expect(await company.ask('red/a', '/slo log checkout 2027-04-20 09:00-11:00')).not.toContain(CLOSED)
  expect(plainReply(await company.send('red/a', { call: sloCall('review') }))).not.toContain(CLOSED)
})

test.each(['', ' from=2027-06-01'])('the audit log keeps the reason for a new target%s', async (from) => {
  const company = await openThreadedCompany()
  await company.say('red', `/slo set checkout 99.5${from} reason="the contract changed"`)

  expect(await company.ask('red', '/slo audit')).toMatch(/99.5%.*Reason: the contract changed/)
})

test.each([
  ['14:00', []],
  ['14:20', ['red']],
])(
  'an outage from %s that overlaps a logged one with a smaller share holds deploys if its card is over budget',
  async (start, cleared) => {
    const company = await openThreadedCompany()
    await company.say('red/a', '/slo log checkout today 14:40-15:00 share=10%')
    await company.say('red/b', `/slo tell name=checkout when="today ${start}-15:00"`)

    expect(await company.mayDeploy('red')).toEqual(cleared)
  },
)

test.each([
  ['with another share', ['14:10-14:30 share=50%'], 'when="today 14:00-14:30"', '14.6'],
  [
    'that two logged ones cover',
    ['14:00-14:15 share=10%', '14:15-14:30 share=10%'],
    'when="today 14:00-14:30"',
    '14.6',
  ],
  ['beside planned work', ['14:10-14:30 planned'], 'when="today 14:00-14:30"', '14.6'],
])(
  'an overlap %s leaves the same on its card, in the budget and once it is logged',
  async (_, logged, told, left) => {
    const company = await openThreadedCompany()
    for (const each of logged) await company.say('red', `/slo log checkout today ${each}`)
    await company.say('red/b', `/slo tell name=checkout ${told}`)

    expect(await company.ask('red/b', '/slo review part=card')).toContain(`with ${left} minutes left after it`)
    expect(await company.ask('red', '/slo checkout')).toContain(`${left} minutes left: about 30 spent`)
    await company.say('red/b', '/slo log')
    expect(await company.ask('red', '/slo checkout')).toContain(`${left} minutes left`)
  },
)

test.each([['50%', false]])(
  "a command that tells a logged incident again at %s says if that share isn't used",
  async (share, isUnused) => {
    const company = await openThreadedCompany()
    await company.say('red/a', '/slo log checkout today 14:10-14:30 share=50%')
    const said = await company.ask('red/b', `/slo tell name=checkout when="today 14:10-14:30" share=${share}`)

    expect(said.includes('I kept its share'), said).toBe(isUnused)
  },
)

test.each([
  ['a private channel', 'secret/a'],
  ['a direct chat', 'dm'],
])("%s is told that its report doesn't close the gate until it's logged", async (_, place) => {
  const company = await openThreadedCompany()
  company.team.states.set('secret', 'private')
  const told = await company.ask(place, '/slo tell name=checkout when="today 09:00-10:00" share=100%')

  expect(told).toContain("only counts here until it's logged")
  expect(told).not.toContain(CLOSED)
  expect(await company.ask(place, '/slo deploy checkout')).toMatch(/^That depends on #1.*gate leaves out #1/s)
  expect(await company.mayDeploy('red')).toEqual(['red'])
  const logged = await company.ask(place, '/slo confirm 1')
  expect(logged).toContain(CLOSED)
  expect(await company.mayDeploy('red')).toEqual([])
})

test("a logged outage isn't said to wait for its logging, if another one does", async () => {
  const company = await openThreadedCompany()
  company.team.states.set('secret', 'private')
  await company.say('secret/a', '/slo tell name=checkout when="today 09:00-09:25" share=100%')

  expect(await company.ask('secret/b', '/slo log checkout today 12:00-12:25')).toContain('gate leaves out #1,')
})

test("a report in a public channel holds the team's deploys, and isn't said to count only there", async () => {
  const company = await openThreadedCompany()
  const told = await company.ask('green/a', '/slo tell name=checkout when="today 09:00-10:00" share=100%')

  expect(told).toContain('Over budget by 15.4 minutes: about 60 spent')
  expect(told).not.toContain('only counts here')
  expect(await company.mayDeploy('red')).toEqual([])
})
