// Outages whose size the chat doesn't state. checkout's budget is 43.2 minutes.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { buttonsOf } from '../../../src/core/replies/layout.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { formOf } from '../../../src/core/reply.ts'
import { printResult } from '../../../src/old/llm/write/results.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { type FoundOutage, finds } from '../support/readings.ts'
import { GUEST, labelsOf, openTeam, textOf } from './team.ts'

type Team = Awaited<ReturnType<typeof openTeam>>

const HOME = { thread: 't1' }
const THERE = { place: 'incidents', thread: 't1' }
/** 100 to 600 minutes at 2 to 15%, which costs 2 to 90 minutes. */
const OVERNIGHT = { phases: '00:00..08:00-09:40..10:00 2%..15%', title: 'Stuck uploads' }
const SEEN_OVERNIGHT = 'some uploads were stuck overnight, the first at 08:00 and the last at 09:40'
const QUESTION = 'From when to when was it, and roughly what share failed?'

async function withVague(
  outage: FoundOutage = OVERNIGHT,
  where: object = THERE,
  words = 'some uploads were stuck overnight',
) {
  const team = await openTeam()
  await team.say('05-03 10:00', words, where)
  team.model.reads(finds({ outages: [outage] }), '{}')
  const [card] = await team.tickAt('05-03 10:16', '05-03 10:31')
  const below = { thread: card?.thread || `${team.posts.indexOf(card as never)}` }
  return { ...team, card, below }
}

/** The least, the likely and the most minutes spent, by the gate. */
async function spent(team: Pick<Team, 'gate'>) {
  const { unconfirmed: range } = await team.gate()
  const all = [range?.bestRemainingSeconds, range?.remainingSeconds, range?.worstRemainingSeconds]
  return all.map((left) => (left === null ? Infinity : Math.round(432 - (left ?? 2592) / 6) / 10 + 0))
}

async function reread(team: Team, time: string, words: string, phases: string, where: object = THERE) {
  await team.say(time, words, where)
  team.model.reads(finds({ day: '2027-05-03', outages: [{ id: 'o1', phases }] }), '{}')
  await team.gate()
}

describe('a vague outage', () => {
  test('has a tipping share in the verdict, an estimate in the totals, and no cost of its own', async () => {
    const team = await withVague(OVERNIGHT, THERE, SEEN_OVERNIGHT)
    const verdict = await team.send('/slo deploy', { thread: 't9' })

    expect(await spent(team)).toEqual([2, 18, 90])
    expect(plainReply(verdict)).toMatch(
      /^That depends on U1, “Stuck uploads” \(3 May\).*checkout is within budget if under 7% of requests failed for 10 hours, the longest that I'd guess\. Do you know the share\? Reply here\./,
    )
    expect(buttonsOf(verdict).map(({ label }) => label)).toEqual([
      'Log U1…',
      'Go ahead despite U1',
      "Don't count U1",
      'Show the working',
    ])
    expect(await team.gate()).toMatchObject({
      verdict: 'depends',
      reason: 'unconfirmed',
      message: expect.not.stringContaining('Stuck'),
    })
    expect(await team.ask('/slo deploy', { place: 'random' })).toMatch(/^That depends on U1 \(3 May\)\. People saw/)
    expect(textOf(team.card)).toMatch(
      /U1 · checkout.*Seen from 08:00 to 10:00.*Nobody has said what share failed.*Reply here/s,
    )
    expect(textOf(team.card)).not.toMatch(/00:00|15%|estimate/)
    expect(textOf(team.card)).not.toContain('Still missing')
    expect(await team.ask('/slo incidents')).toContain(
      'U1 on checkout: 120 minutes, share unknown, today 08:00 UTC · Stuck uploads',
    )
    const { markdown } = (await team.send('/slo report')).answer as { markdown?: string }
    expect(markdown?.match(/^\| checkout .*/gm)).toEqual([expect.stringContaining('about 10 (2 to 90)')])
    expect(await team.ask('/slo report')).toContain(QUESTION)
    expect(markdown).not.toMatch(/April|to repair/)
  })

  test('gets a yes if its most fits, and no question if an answer would change little', async () => {
    const wide = await withVague({ phases: '09:00..09:20-09:40..10:00 10%..25%' })
    const narrow = await withVague({ phases: '09:00..09:20-09:40..10:00 1%..3%' })

    expect(await wide.ask('/slo deploy')).toMatch(
      /^Yes\. checkout has at least 28 of 43 minutes left over 30 days, after one outage that I read in chat/,
    )
    expect(await narrow.ask('/slo checkout')).toMatch(/^An estimated 42 minutes left/)
    expect(textOf(narrow.card)).not.toContain('?')
  })

  test.each([
    ['an estimated share', '60%..90%', 'lots of errors', 'depends'],
    ['a single share that nobody gave', '70%', 'lots of errors', 'depends'],
    ['a stated share', '70%', '70% failed', 'no'],
    ['a service that was down', '100%', 'it was down', 'no'],
  ])('whose least is too much by %s', async (_, share, words, verdict) => {
    const team = await withVague({ phases: `00:00..08:00-09:40..10:00 ${share}` }, THERE, words)

    expect(await team.gate()).toMatchObject({ verdict, reason: 'unconfirmed', allowed: false })
  })

  test.each([
    ['09:00..09:20-09:40..10:00 10%..30%', 8],
    ['06:00-06:10..? 50%', 5],
    ['06:00-06:10..09:00 50%', 20],
    ['06:00-06:00..? 50%', null],
    ['00:00..08:00-20m..30m 100%', 30],
    ['09:00..09:20-09:40..10:00 ?', null],
    ['09:00-09:30 ?', null],
  ])('of %s is estimated at %s minutes', async (phases, minutes) => {
    const { unconfirmed } = await (await withVague({ phases })).gate()

    expect(unconfirmed?.estimatedRemainingSeconds).toBe(minutes && 2592 - 60 * minutes)
  })

  test.each([
    ['09:00..09:10-10:00..10:00 ?', /People saw it for 50 minutes\. So .* under 71% /],
    ['00:00..09:00-09:40..10:00 20%..50%', /could be more than checkout can afford\. From when to when was it\?/],
    ['08:00-08:10 100%; 09:00-10:00 ?', /under 55% of requests failed for the 60 minutes whose share I don't know/],
  ])('of %s gets the question that would settle it', async (phases, words) => {
    expect(await (await withVague({ phases }, THERE, 'errors since 09:10')).ask('/slo deploy')).toMatch(words)
  })

  test("tips at the policy's minimum", async () => {
    const team = await withVague()
    await team.send('/slo policy min=50')

    expect(await team.ask('/slo deploy')).toContain('has enough budget to deploy if under 3%')
  })

  test.each(['go ahead', "don't count it", 'Go ahead despite U1'])('has a button that “%s” presses', async (words) => {
    const team = await withVague()
    await team.send('/slo deploy', { thread: 't9' })
    await team.send(words, { thread: 't9' })

    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  })

  test.each([{}, { thread: 't9' }])('keeps the working of a No within reach: %o', async (where) => {
    const team = await withVague({ phases: '00:00..08:00-09:40..10:00 100%' }, THERE, 'it was down')
    const verdict = await team.send('/slo deploy', where)

    expect(labelsOf(verdict)[0]).toBe('Override…')
    expect(plainReply(await team.press(verdict, 'Show the working', where))).toMatch(/budget = .*100 to 600 minutes/s)
  })

  test('keeps a stated length, whenever it began', async () => {
    expect(await spent(await withVague({ phases: '00:00..08:00-20m..30m 100%' }))).toEqual([20, 30, 30])
  })

  test("counts in a later card's balance", async () => {
    const team = await withVague({ phases: '09:00..09:20-09:40..10:00 10%..25%' })
    await team.say('05-04 10:00', 'checkout was down 09:00-09:10', { thread: 't2' })
    team.model.reads(finds({ outages: ['09:00-09:10 100%'] }))

    expect(textOf((await team.tickAt('05-04 10:16', '05-04 10:31'))[0])).toContain('At most 33.2 minutes left after it')
  })

  test('keeps its vague start if a person only gives its share', async () => {
    const team = await withVague(OVERNIGHT, HOME)
    await team.fill(await team.press(team.card?.reply, 'Change', HOME), { share: '10%' }, HOME)

    expect(await spent(team)).toEqual([10, 12, 60])
  })

  test.each([HOME, THERE])('reaches the writer without a cost: %o', async (where) => {
    const team = await withVague(OVERNIGHT, where, SEEN_OVERNIGHT)
    team.model.says(calls('slo measure what=cost'), wrote('Each 10% costs 12 minutes.'))
    const reply = await team.send('what did that cost us?', where)
    const material = team.model.requests.at(-1)?.[1] ?? ''

    expect(material).toContain('Nobody has said what share failed. Each 10% costs 12 minutes')
    expect(material).not.toMatch(/18 minutes|estimate|Exactly|no incident/)
    expect(material).toContain('title "Stuck uploads"')
    const form = await team.press(reply, 'Log…', where)
    await team.fill(form, { start: '02:00', end: '10:00', share: '5' }, where)
    expect(await team.ask('/slo checkout')).toMatch(/^19 minutes left(?!.*nconfirmed)/s)
  })
})

describe('an outage without an end', () => {
  test('is a no, then a question, and never lapses', async () => {
    const team = await withVague({ phases: '09:50-running 100%' }, THERE, 'still completely down, since 09:50')
    expect(await team.ask('/slo deploy')).toMatch(
      /^No, unless it's the fix\. Chat says that checkout has been failing since 09:50/,
    )
    expect(textOf(team.card)).not.toContain('?')

    await team.tickAt('05-03 12:01')
    expect(textOf(team.card)).toContain('From when to when was it?')
    expect(await team.ask('/slo deploy')).toMatch(/^That depends: is checkout back\? .* 10:00/)
    expect(await spent(team)).toEqual([10, 10, Infinity])
    expect((await team.tickAt('05-03 12:02')).map(textOf)).toEqual([expect.stringContaining('A deploy is waiting')])

    team.setClock('05-20 12:00')
    expect(await spent(team)).toEqual([10, 10, 1450])
    expect(await team.tickAt('05-20 12:01')).toEqual([])
  })

  test('counts all the time up to a late "still down"', async () => {
    const team = await withVague({ phases: '06:00-running 100%' }, THERE, 'still completely down, since 06:00')
    team.setClock('05-05 12:00')

    expect(await team.ask('/slo deploy')).toMatch(/^No\. checkout is at least 197 minutes over budget, going by chat/)
  })

  test.each(['running', '?'])("ends somewhere before the press of It's back: %s", async (end) => {
    const team = await withVague({ phases: `09:50-10:00..${end} 100%` })
    await team.press(await team.send('/slo deploy'), "It's back")

    expect(await spent(team)).toEqual([10, 41, 41])
    expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  })
})

test('Go ahead frees deploys until the outage grows, and leaves its range', async () => {
  const team = await withVague()
  const verdict = await team.send('/slo deploy')
  await team.press(verdict, 'Go ahead', { by: GUEST })
  expect(await team.gate()).toMatchObject({ verdict: 'depends' })

  const pressed = await team.press(verdict, 'Go ahead')
  expect(plainReply(pressed)).toContain('@Ada')
  expect(await team.gate()).toMatchObject({ verdict: 'yes', message: expect.stringContaining('go-ahead') })
  expect(await spent(team)).toEqual([2, 18, 90])
  expect(await team.ask('/slo report')).toContain('may have missed its target')
  await team.press(pressed, 'Undo')
  expect(await team.gate()).toMatchObject({ verdict: 'depends' })
  await team.press(verdict, 'Go ahead')

  await reread(team, '05-03 11:00', 'fewer than I feared', '00:00..08:00-09:40..10:00 2%..12%')
  expect(await team.gate()).toMatchObject({ verdict: 'yes' })
  await reread(team, '05-03 12:00', 'no, far more', '00:00..08:00-09:40..10:00 2%..40%')
  expect(plainReply(await team.press(verdict, 'Go ahead'))).toContain('has changed since')
  expect(await team.gate()).toMatchObject({ verdict: 'depends' })
})

describe('an answer', () => {
  test.each(['card', 'verdict'])('below the %s is read within a minute, as the answer', async (asker) => {
    const team = await withVague()
    const where = asker === 'card' ? team.below : { thread: 't9' }
    if (asker === 'verdict') await team.send('/slo deploy', where)
    await team.say('05-03 11:00', 'quarter to 5 till just before 10, 8%ish', where)
    team.model.reads(finds({ outages: [{ id: 'o1', phases: '04:45-09:55..10:00 8%' }] }))
    await team.tickAt('05-03 11:01')

    expect(team.sent()).toMatch(/question on the times and share of o1\): quarter to 5/)
    expect(await spent(team)).toEqual([24.8, 25.2, 25.2])
    expect(labelsOf(team.card?.reply)[0]).toBe('Log')
    expect(team.cards().slice(1).map(textOf)).toEqual([expect.stringContaining('U1')])
  })

  test.each([
    ["an app's", 'only 3% failed', { ...THERE, isApp: true }],
    ['a pasted', 'look: `only 3% failed`', THERE],
  ])("in %s words doesn't lower the most", async (_, words, where) => {
    const team = await withVague()
    await reread(team, '05-03 11:00', words, '00:00..08:00-09:40..10:00 3%', where)

    expect((await spent(team))[2]).toBe(90)
  })
})

describe('Log…', () => {
  test('fills in what is known to ten minutes, and needs the rest', async () => {
    const team = await withVague({ phases: '00:00..08:00-09:52..10:00 2%..15%' })
    const form = await team.press(team.card?.reply, 'Log…')
    expect(formOf(form)?.fields).toMatchObject([
      { value: '', placeholder: expect.stringMatching(/00:00.*08:00/) },
      { value: '2027-05-03 10:00' },
      { value: '', placeholder: expect.stringContaining('2 to 15%') },
    ])
    for (const values of [
      {},
      { start: '02:00' },
      { start: '2027-05-03 10:20', share: '5%' },
      { start: 'early', share: '5%' },
    ])
      await team.fill(form, values)
    expect(await team.gate()).toMatchObject({ spentSeconds: 0 })

    await team.fill(form, { start: '23:00', share: '5%' })
    expect(await team.ask('/slo checkout')).toMatch(/^10 minutes left(?!.*nconfirmed)/s)
  })

  test('takes several phases', async () => {
    const talk = 'uploads were down from 08:00 to 08:10, and then some were stuck'
    const team = await withVague({ phases: '08:00-08:10 100%; 08:30..09:00-10:00 ?' }, THERE, talk)
    const form = await team.press(team.card?.reply, 'Log…')
    await team.fill(form, {})
    expect(await team.gate()).toMatchObject({ spentSeconds: 0 })

    await team.fill(form, { phases: formOf(form)?.fields[0]?.value?.replace('?', '08:40').replace('?', '10%') ?? '' })
    expect(await team.gate()).toMatchObject({ spentSeconds: 18 * 60, verdict: 'yes' })
  })
})

describe('a reading', () => {
  test.each([false, true])(
    "gets the last day of the team's other channels, unless they're private: %s",
    async (isPrivate) => {
      const team = await openTeam()
      team.facts.team = { isPrivate }
      team.model.reads('{}')
      await team.say('05-02 07:00', 'older news')
      await team.say('05-02 17:00', 'the new parser is out')
      await team.tickAt('05-02 17:20')
      await team.say('05-03 08:00', 'uploads are stuck', THERE)
      team.model.reads('{}')
      await team.tickAt('05-03 08:20')

      expect(team.sent().includes('the new parser is out')).toBe(!isPrivate)
      expect(team.sent()).toMatch(/^(?!.*older news).*uploads are stuck/s)
    },
  )

  test('sees the ranges and the details that it has to return, and may give a new title', async () => {
    const team = await withVague(
      { ...OVERNIGHT, severity: 'SEV2', detected: '2027-05-03 10:00' },
      HOME,
      'SEV2: stuck uploads',
    )
    await team.say('05-03 11:00', 'only treadmill runs', HOME)
    team.model.reads(finds({ outages: [{ ...OVERNIGHT, id: 'o1', title: 'Stuck treadmill uploads' }] }))
    await team.tickAt('05-03 11:20')

    expect(team.sent()).toMatch(
      /"start":"2027-05-03 00:00\.\.2027-05-03 08:00".*"share":"2%\.\.15%".*"detected":"2027-05-03 10:00","severity":"SEV2"/,
    )
    expect(textOf(team.card)).toContain('Stuck treadmill uploads')
  })

  test.each([
    ['The ip6 default route was gone', /The ip6 default route was gone/],
    ['The IPv6 route was gone', /^(?!.*route)/s],
  ])('is asked once more for a cause that cannot stand: %s', async (second, shown) => {
    const team = await openTeam()
    await team.say('05-03 10:00', 'ugh. down 09:00-09:10, ip6 default route', HOME)
    const reply = (text: string) => finds({ outages: ['09:00-09:10 100%'], lines: [{ kind: 'cause', text }] })
    team.model.reads(reply('The IPv6 default route was gone'), reply(second))
    const [card] = await team.tickAt('05-03 10:16', '05-03 10:31')

    expect(team.model.readings).toHaveLength(2)
    expect(textOf(card)).toMatch(shown)
    expect(textOf(card)).toContain('10 minutes')
  })

  test("isn't repeated by a question in a thread that is about no outage", async () => {
    const team = await openTeam()
    await team.say('05-03 10:00', 'the release is ready', HOME)
    team.model.reads('{}')
    team.model.says(calls('slo ask'), wrote('Nothing.'))
    await team.ask('anything to watch out for here?', HOME)

    expect(team.model.readings).toHaveLength(1)
  })
})

test.each([
  [
    '/slo review part=timeline',
    /08:00: the first sign of trouble.*failing for an unknown share.*first sign that checkout was back/s,
  ],
  ['/slo measure what=length', /from 08:00 or earlier to 10:00/],
  ['/slo measure what=metrics', /from 08:00 or earlier to 10:00/],
  ['/slo measure what=between', /from the first sign of trouble on checkout at 08:00 to the first sign/],
])('%s gives no end of a range as a fact', async (command, words) => {
  const team = await withVague(
    { phases: '00:00..08:00-08:30..08:40 33%; 08:30..08:40-09:40..10:00 2%..15%' },
    HOME,
    'a third failed from 08:00, and fewer from 08:40',
  )
  const reply = await team.send(command, HOME)

  expect(plainReply(reply)).toMatch(words)
  expect(printResult({ call: sloCall('review'), reply }, 'UTC').text).not.toMatch(/100%|Exactly.*share/)
})
