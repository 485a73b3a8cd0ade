// No earlier decision covers trouble that came later, or that is larger than what was decided on.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

const THREAD = { thread: 'a' }
const HOURS = 60

async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openTeam()
  for (const line of ['/slo set checkout 99.9 30d', ...lines]) await team.say(line, THREAD)
  return team
}

test.each([
  ['/slo edit 1 end=running', false],
  ['/slo edit 1 end=23:00', false],
  ['/slo log checkout since 16:00', false],
  ['/slo log checkout 16:00-23:00', false],
  ['/slo edit 1 end=17:25', true],
  ['/slo edit 1 severity=SEV1', true],
])('an override from during an outage that has ended covers “%s”: %s', async (line, allowed) => {
  const team = await teamAfter('/slo log checkout since 14:00', '/slo override checkout 2d shipping the fix')
  await team.wait(30)
  await team.say('/slo end checkout 17:20')
  await team.wait(6 * HOURS)
  expect(await team.gate()).toMatchObject({ reason: 'override' })

  expect((await team.say(line)).answer.type).toBe('incident')

  expect(await team.gate()).toMatchObject({ allowed })
  expect((await team.say('/slo checkout')).text.includes("doesn't cover")).toBe(!allowed)
})

test.each([
  [['/slo log checkout since 16:00 planned=yes']],
  [['/slo log checkout since 16:50', '/slo exclude 1 the CDN']],
])('what is left running for a day gives “that depends” until somebody ends it (%s)', async (lines) => {
  const team = await teamAfter(...lines)
  await team.wait(23 * HOURS)
  await team.say('/slo override checkout 1d the launch')
  expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  await team.wait(2 * HOURS)

  expect(await team.gate()).toMatchObject({
    verdict: 'depends',
    message: expect.stringContaining('Nobody has ended'),
  })
  const asked = await team.say('/slo deploy')
  expect((await team.press(asked, "It's over")).answer.type).toBe('review-form')
  await team.say('/slo end checkout')
  expect(await team.gate()).toMatchObject({ verdict: 'yes', reason: 'enough' })
})

test.each(['/slo override checkout 2h the migration', '/slo edit 1 end="2027-05-09 18:00" planned=yes'])(
  'work that really goes on for days has a way out: %s',
  async (line) => {
    const team = await teamAfter('/slo log checkout since 16:00 planned=yes')
    await team.wait(25 * HOURS)
    await team.say(line)

    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  },
)

test.each([
  ['/slo exclude 1 the CDN', 'share=100%', false],
  ['/slo exclude 1 the CDN', 'share=0.5%', true],
  ['/slo edit 1 planned=yes', 'share=100%', false],
  ['/slo edit 1 planned=yes', 'share=100% planned=yes', true],
])('“%s” on a small share covers “%s”: %s', async (decision, values, allowed) => {
  const team = await teamAfter('/slo log checkout 10:00-12:00 1%', decision, `/slo edit 1 ${values}`)

  expect(await team.gate()).toMatchObject({ allowed })
})

test('bad news that an excluded outage was larger holds deploys', { tags: 'guessing' }, async () => {
  const team = await teamAfter('/slo log checkout 10:00-12:00 1%', '/slo exclude 1 the CDN')
  await team.send({ say: 'it was actually 100% of users' }, THREAD)

  expect(await team.gate()).toMatchObject({ verdict: 'depends' })
})

test("an exclusion doesn't cover a higher count", async () => {
  const counted = ['/slo set checkout traffic="1M a day"', '/slo log checkout 10:00-12:00 failed=100']
  const team = await teamAfter(...counted, '/slo exclude 1 the CDN', '/slo edit 1 failed=80000')

  expect(await team.gate()).toMatchObject({ allowed: false })
})

test('nobody has to end a report that was dismissed', async () => {
  const team = await teamAfter('/slo tell name=checkout when="since 16:50"', '/slo exclude 1 a false alarm')
  await team.wait(25 * HOURS)

  expect(await team.gate()).toMatchObject({ verdict: 'yes' })
})

test.each([
  ['when=10:00-12:00', false],
  ['when=10:00-10:10', true],
  ['when=2027-05-05', null],
])('`met` counts the unconfirmed outage %s: %s', async (values, met) => {
  const team = await teamAfter(`/slo tell name=checkout ${values}`)

  expect((await team.say('/slo checkout')).answer.met).toBe(met)
})

test.each([
  ['/slo log checkout since 16:55', false],
  ['/slo edit 1 severity=SEV1', true],
])("an override's form that is sent after “%s” opens the gate at once: %s", async (line, allowed) => {
  const team = await teamAfter('/slo log checkout 10:00-12:00')
  const { reply } = await team.press(await team.say('/slo deploy'), 'Override…')
  const fill = reply.blocks.find((block) => block.kind === 'form')?.submit ?? ''
  await team.say(line)
  const sent = await team.send({ fill, values: { reason: 'shipping the docs', length: '1h' } })

  expect(await team.gate()).toMatchObject({ allowed })
  if (!allowed) await team.press(sent, 'Yes')
  expect(await team.gate()).toMatchObject({ allowed: true })
})
