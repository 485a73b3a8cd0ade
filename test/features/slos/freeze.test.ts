import { describe, expect, test } from 'vitest'
import { ADMIN } from '../../support/company.ts'
import { GUEST } from '../../support/team.ts'
import { BEN, HELEN, heardIn, insist, NAME_HELEN, openWithPolicy, SECRET } from './company.ts'

const FOR_ALL = '/slo freeze until Monday 09:00 the holidays teams=all'
const DAY = 24 * 60
const textsIn = (...args: Parameters<typeof heardIn>) => heardIn(...args).map(({ text }) => text)

test('a freeze is a no until its end, wherever the budget is shown, and its channel hears of the end once', async () => {
  const team = await openWithPolicy()
  await team.say('/slo set search 99.9', { place: 'find' })
  await team.say('/slo weekly fri 09:00 UTC')
  await team.say('/slo freeze checkout until Monday 09:00 the launch')

  expect(await team.gate()).toMatchObject({ verdict: 'no', reason: 'freeze', frozenUntil: '2027-05-10T09:00:00Z' })
  expect(await team.gate('search')).toMatchObject({ allowed: true })
  for (const line of ['/slo deploy', '/slo', '/slo checkout', '/slo freeze checkout'])
    expect((await team.say(line)).text, line).toContain('frozen for checkout until Mon 10 May 09:00 UTC (the launch)')
  expect((await team.say('/slo audit only=decisions')).text).toMatch(/Mia froze deploys for checkout .* the launch/)
  await team.wait(15 * 60)
  expect(textsIn(team, 'team')).toEqual([expect.stringContaining('frozen for checkout')])

  await team.wait(3 * DAY)
  await team.wait(1)
  expect(await team.gate()).toMatchObject({ allowed: true })
  expect(textsIn(team, 'team')).toEqual(['The freeze for checkout has ended (the launch).'])
})

test('a later freeze begins by the clock, is announced once, and a verdict warns of it a day ahead', async () => {
  const team = await openWithPolicy()
  await team.say('/slo freeze from Saturday 00:00 for 2 days the move')

  expect((await team.say('/slo deploy')).text).not.toContain('frozen')
  expect((await team.say('/slo freeze')).text).toContain('will be frozen for checkout from Sat 8 May 00:00')
  await team.wait(12 * 60)
  expect((await team.say('/slo deploy')).text).toMatch(/^Yes, you can deploy.*will be frozen/s)
  expect(await team.gate('checkout', { now: Temporal.Instant.from('2027-05-08T00:00Z') })).toMatchObject({
    reason: 'freeze',
  })
  await team.wait(DAY)
  await team.wait(1)
  expect(textsIn(team, 'team')).toEqual([expect.stringMatching(/^The freeze has begun/)])
})

describe("it's 18:01 on Thursday 6 May", () => {
  const NOW = expect.stringMatching(/^2027-05-06T18:01/)
  test.each([
    ['checkout until Monday 09:00 the launch', NOW, '2027-05-10T09:00:00Z', 'the launch'],
    ['the launch until monday 9am', NOW, '2027-05-10T09:00:00Z', 'the launch'],
    ['deploys on checkout till 9am Monday', NOW, '2027-05-10T09:00:00Z', ''],
    ['checkout until Thursday 20:00', NOW, '2027-05-06T20:00:00Z', ''],
    ['checkout until 09:00', NOW, '2027-05-07T09:00:00Z', ''],
    ['checkout until Monday 09:00 Berlin time', NOW, '2027-05-10T07:00:00Z', ''],
    ['checkout until Monday for the launch', NOW, '2027-05-10T00:00:00Z', 'for the launch'],
    ['checkout through Monday', NOW, '2027-05-11T00:00:00Z', ''],
    ['checkout until the end of the month', NOW, '2027-06-01T00:00:00Z', ''],
    ['checkout until Friday midnight', NOW, '2027-05-08T00:00:00Z', ''],
    ['checkout 2h because the disk moves', NOW, expect.stringMatching(/T20:01/), 'the disk moves'],
    ['checkout for 2 days the move', NOW, expect.stringMatching(/-08T18:01/), 'the move'],
    ['checkout until 15 May the move', NOW, '2027-05-15T00:00:00Z', 'the move'],
    ['checkout the audit', NOW, null, 'the audit'],
    ['checkout now', NOW, null, ''],
    ['checkout Friday 17:00 to Monday 09:00', '2027-05-07T17:00:00Z', '2027-05-10T09:00:00Z', ''],
    ['from 20 Dec until 3 Jan', '2027-12-20T00:00:00Z', '2028-01-03T00:00:00Z', ''],
    ['from 20 May until Monday', '2027-05-20T00:00:00Z', '2027-05-24T00:00:00Z', ''],
    ['checkout from=tomorrow until=2h reason=x', '2027-05-07T00:00:00Z', '2027-05-07T02:00:00Z', 'x'],
  ])('/slo freeze %s', async (line, from, until, reason) => {
    const { answer } = await insist(await openWithPolicy(), `/slo freeze ${line}`)
    expect(answer.freezes).toEqual([{ name: 'checkout', from, until, reason }])
  })

  test.each([
    'checkout until Mondya',
    'checkout tomorrow the launch',
    'checkout until Monday 9 the launch',
    'checkout until 3/4',
    'checkout until Friday 5:00',
    'checkout until Monday evening',
    'checkout until=2027-05-01',
    'checkout from=2027-04-01',
    'checkout from Monday until tomorrow',
    'checkout for 2 years',
    'billing until Monday',
    'order service until Monday',
    'order service',
    'checkout and search until Monday',
    'checkout off tomorrow',
    'checkout of',
    'checkout teams=all until=2h',
  ])('/slo freeze %s changes nothing, and asks or says why', async (line) => {
    const team = await openWithPolicy()
    await team.say('/slo set search 99.9')
    expect((await team.say(`/slo freeze ${line}`, { manager: true })).answer.type).toBe('refusal')
    expect((await team.say('/slo freeze teams=all')).answer.freezes).toEqual([])
  })
})

test('“until Monday” can take in that day with a press, and Undo goes back', async () => {
  const team = await openWithPolicy()
  const longer = await team.press(await team.say('/slo freeze until Monday'), 'Include Mon 10 May')

  expect(longer.answer.freezes).toMatchObject([{ until: '2027-05-11T00:00:00Z' }])
  expect((await team.press(longer, 'Undo')).answer.freezes).toMatchObject([{ until: '2027-05-10T00:00:00Z' }])
})

describe('off', () => {
  test("ends all of a team's freezes if they're in force", async () => {
    const team = await openWithPolicy()
    for (const length of ['2h', '3h']) await team.say(`/slo freeze checkout for ${length} the audit`)

    expect((await team.say('/slo freeze off')).text.trim()).toBe(
      '@Mia has ended the freeze for checkout (the audit).',
    )
    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  test('can cancel one to come while another is in force', async () => {
    const team = await openWithPolicy()
    for (const line of ['for 2h', 'from 10 May for 2h']) await team.say(`/slo freeze ${line}`)
    await team.press(await team.say('/slo freeze off'), 'From Mon 10 May 00:00 UTC')

    expect((await team.say('/slo freeze teams=all')).answer.freezes).toHaveLength(1)
    expect(await team.gate()).toMatchObject({ reason: 'freeze' })
    expect((await team.say('/slo audit')).text).toContain('cancelled the freeze for checkout (from Mon 10 May')
  })

  test("doesn't take the holidays' freeze with it if it's sent twice", async () => {
    const team = await openWithPolicy([FOR_ALL, '/slo freeze from="20 Dec" until="3 Jan" teams=all'])
    for (const _ of [1, 2]) await team.say('/slo freeze off', ADMIN)
    await team.press(await team.say('/slo freeze off', ADMIN), 'Until Mon 10 May 09:00 UTC', ADMIN)
    await team.say('/slo freeze off', ADMIN)

    expect((await team.say('/slo freeze teams=all')).answer.freezes).toMatchObject([{ from: '2027-12-20T00:00:00Z' }])
  })

  test('asks which of two freezes for all teams it should end', async () => {
    const team = await openWithPolicy([FOR_ALL, '/slo freeze for 5h the breach teams=all'])

    expect((await team.say('/slo freeze off teams=all', ADMIN)).answer.code).toBe('which')
  })
})

test('a Yes or an Undo brings no freeze that is over by then', async () => {
  const team = await openWithPolicy()
  await team.say('/slo freeze for 2h')
  const ended = await team.say('/slo freeze off')
  const asked = await team.send({ say: 'freeze deploys for 2 hours' }, { thread: 'a' })
  await team.wait(180)

  expect((await team.press(asked, 'Yes')).answer.code).toBe('changed-since')
  expect((await team.press(ended, 'Undo')).answer.code).toBe('changed-since')
})

test('the same freeze is only planned once', async () => {
  const team = await openWithPolicy()
  for (const _ of [1, 2]) await team.say('/slo freeze from 20 May until 25 May the move')

  expect((await team.say('/slo freeze teams=all')).answer.freezes).toHaveLength(1)
})

test.each([
  ['from Saturday until Monday', 'can we deploy on Saturday?'],
  ['from Saturday until Monday', 'when does the freeze start?'],
  ['until Monday', 'when does the freeze end?'],
  ['until Monday', 'is the freeze over?'],
  ['until Monday', 'when can we deploy again?'],
  ['until Monday', 'why are deploys blocked?'],
])('a freeze %s is in the answer to “%s”', async (span, say) => {
  const team = await openWithPolicy()
  await team.say(`/slo freeze ${span}`)

  expect((await team.send({ say }, { thread: 'a' })).text).toMatch(/frozen for checkout .*until Mon 10 May/)
})

test("a freeze to come doesn't take over the question of when the budget is back", async () => {
  const team = await openWithPolicy(['/slo freeze from="20 Dec" until="3 Jan" teams=all'])
  await team.say('/slo log checkout 09:00-11:00')

  expect((await team.send({ say: 'when can we deploy again?' }, { thread: 'a' })).text).toContain('5 Jun')
})

test("only a team's members freeze its SLOs, and only an admin or an approver all teams", async () => {
  const team = await openWithPolicy([NAME_HELEN])
  const refused = [
    await team.say('/slo freeze checkout for 2h', GUEST),
    await team.say('/slo freeze checkout for 2h', { place: 'find' }),
    await team.say(FOR_ALL),
  ]
  expect(refused.map(({ answer }) => answer.code)).toEqual(['not-yours', 'not-here', 'not-yours'])

  const set = await team.say(FOR_ALL, HELEN)
  for (const line of ['/slo freeze off', '/slo freeze off teams=all', '/slo freeze checkout off'])
    await insist(team, line)
  await team.press(set, 'Undo', BEN)
  expect(await team.gate()).toMatchObject({ reason: 'freeze' })

  await insist(team, '/slo freeze off', { ...HELEN, place: 'team' })
  expect(await team.gate()).toMatchObject({ allowed: true })
  expect(textsIn(team, 'leads')).toEqual([expect.stringMatching(/Helen has ended the freeze for all teams/)])
})

test("an override passes the freezes in force, one for all teams for an hour unless it's an approver's", async () => {
  const team = await openWithPolicy([NAME_HELEN, FOR_ALL])
  expect((await team.say('/slo override checkout 5h the fix')).text).toContain('is back at 19:01')
  expect(await team.gate()).toMatchObject({ reason: 'override' })
  await team.wait(61)
  expect(await team.gate()).toMatchObject({ reason: 'freeze' })

  await team.say('/slo override checkout 5h the fix', { ...HELEN, place: 'team' })
  await team.wait(120)
  expect(await team.gate()).toMatchObject({ reason: 'override' })
  await team.say('/slo freeze checkout for 1h')
  expect(await team.gate()).toMatchObject({ reason: 'freeze' })
  expect(textsIn(team, 'leads')).toEqual([
    expect.stringContaining('despite a freeze'),
    expect.stringContaining('despite a freeze'),
  ])
})

test("only an approver brings back an approver's override of a freeze for all teams", async () => {
  const team = await openWithPolicy([NAME_HELEN, FOR_ALL])
  const helen = { ...HELEN, place: 'team' }
  await team.say('/slo override checkout 5h the fix', helen)
  const ended = await team.say('/slo override off', helen)

  expect(ended.text).not.toContain('goes by its budget')
  expect((await team.press(ended, 'Undo', BEN)).answer.code).toBe('not-yours')
  await team.press(ended, 'Undo', helen)
  expect(await team.gate()).toMatchObject({ reason: 'override' })
})

test('new trouble ends an override of a freeze too', async () => {
  const team = await openWithPolicy([FOR_ALL])
  await team.say('/slo override checkout 1h the fix')
  await team.wait(10)
  await team.say('/slo log checkout 18:05-18:06')

  expect(await team.gate()).toMatchObject({ reason: 'freeze' })
})

test("a freeze's channel hears of a private SLO's override without its name, and a closed channel keeps its reason", async () => {
  const team = await openWithPolicy([FOR_ALL])
  await team.say('/slo set okapi 99.9', SECRET)
  expect(await team.gate('okapi', SECRET)).toMatchObject({ reason: 'freeze' })
  await team.say('/slo override okapi 1h the zebra', SECRET)

  expect(textsIn(team, 'leads')).toEqual([
    expect.stringMatching(/^A member has opened the gate for an SLO that I can't/),
  ])

  await team.say('/slo freeze for 20 days the quokka teams=all', { ...SECRET, manager: true })
  const lines = ['/slo deploy', '/slo', '/slo freeze', '/slo freeze teams=all', '/slo audit']
  const seen = [await team.gate(), ...(await Promise.all(lines.map((line) => team.say(line))))]
  expect(JSON.stringify(seen)).toContain('26 May')
  expect(JSON.stringify(seen)).not.toMatch(/quokka|okapi|zebra/)
})

test.each([
  ['freeze deploys until Monday', 'Should I freeze deploys for checkout until Mon 10 May 00:00'],
  ['we have a code freeze on checkout until 15 May', 'Should I freeze deploys for checkout until Sat 15 May'],
  ['no deploys until tomorrow 9am please', 'Should I freeze deploys for checkout until tomorrow 09:00'],
  ['block deploys below 25%', 'Should I say no to a deploy if less than 25% of a budget is left?'],
])('“%s” waits for a Yes', async (say, question) => {
  const team = await openWithPolicy()
  await team.say('/slo log checkout 10:00-10:40')
  const asked = await team.send({ say }, { thread: 'a' })

  expect(asked.text).toContain(question)
  expect(await team.gate()).toMatchObject({ allowed: true })
  await team.press(asked, 'Yes')
  expect(await team.gate()).toMatchObject({ verdict: 'no' })
})

test('a yes is only for now if a freeze is planned, and /slo unfreeze ends one', async () => {
  const team = await openWithPolicy()
  await team.say('/slo freeze from Saturday for 2 days')
  expect((await team.send({ say: 'can we deploy on Saturday?' }, { thread: 'a' })).text).toMatch(/^[^.]* for now\./)

  await team.wait(2 * DAY)
  expect((await team.say('/slo unfreeze checkout')).text).toContain('has ended the freeze for checkout')
})

test('an outage that is only its reason leaves the order as it is', async () => {
  const team = await openWithPolicy()
  const { text } = await team.send({ say: 'freeze deploys until Monday because of the outage' }, { thread: 'a' })

  expect(text).toContain('until Mon 10 May 00:00 UTC (the outage)')
})

test('“a code freeze” is no symptom', { tags: 'guessing' }, async () => {
  const team = await openWithPolicy()
  const { text } = await team.send({ say: 'There is a code freeze until Monday, right?' }, { thread: 'a' })

  expect(text).not.toContain('failing')
})
