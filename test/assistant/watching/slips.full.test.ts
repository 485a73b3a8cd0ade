// A model's slips lose no outage, and what it said is kept. checkout's budget is 43.2 minutes.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openWatchingTeam, spent, textOf } from './team.ts'

type Team = Awaited<ReturnType<typeof openWatchingTeam>>
type Reading = (request: string) => string

const DAY = '2027-05-03'
const HOME = { thread: 't1' }
const SPENT = 'the checkout page lost 50% of requests between 09:10 and 11:10'
const BOTH = `${SPENT}, and again from 12:40 to 12:44`
const phase = (start: string, end: string, share = '50%') => ({
  start: `${DAY} ${start}`,
  end: `${DAY} ${end}`,
  share,
})
const RIGHT = phase('09:10', '11:10')
const BLIP = { phases: [phase('12:40', '12:44')] }
const withPhase = (values: object) => ({ phases: [{ ...RIGHT, ...values }] })

/** Each outage is the right one, from the last message, unless it says otherwise. */
const reading =
  (outages: readonly object[], lines: readonly object[] = []): Reading =>
  (request) => {
    const from = [Number(request.match(/(?<=^\[)\d+(?=\](?!.*the question))/gm)?.at(-1))]
    const usual = { id: 'o1', slo: 'checkout', state: 'real', phases: [RIGHT], from }
    return JSON.stringify({ outages: outages.map((each) => ({ ...usual, ...each })), lines })
  }

/** Resolves to the new card. By default the model repeats itself if it's asked again. */
async function tell(team: Team, hour: number, words: string, first: Reading, second = first) {
  await team.say(`05-03 ${hour}:00`, words, HOME)
  team.model.reads(first, second)
  return (await team.tickAt(`05-03 ${hour}:16`, `05-03 ${hour}:31`))[0]
}

async function openTold(outage: object, words = SPENT, second?: Reading) {
  const team = await openWatchingTeam({
    orders: ['/slo set checkout 99.9 30d', '/slo set search 99.9 30d', '/slo watch'],
  })
  return { ...team, card: await tell(team, 12, words, reading([outage]), second) }
}

async function expectHeldForDays(team: Team): Promise<void> {
  expect((await team.gate()).allowed).toBe(false)
  await team.tickAt('05-06 15:00')
  expect((await team.gate()).allowed).toBe(false)
}

const postmortem = async (team: Team): Promise<string> => JSON.stringify(await team.send('/slo postmortem', HOME))

describe('a value with only one meaning needs no second request', () => {
  test.each([
    [{ slo: 'the Checkout API' }, [60, 60]],
    [{ from: '[1]', phases: RIGHT }, [60, 60]],
    [withPhase({ share: '30-50%' }), [60, 60]],
    [withPhase({ start: `${DAY} 9:10`, end: '11:10' }), [60, 60]],
  ])('%j', async (outage, minutes) => {
    const team = await openTold(outage)
    expect([await spent(team), team.model.readings.length]).toEqual([minutes, 1])
  })

  test('JSON after a sentence', async () => {
    const team = await openWatchingTeam()
    await tell(
      team,
      12,
      SPENT,
      (request) => `Message [1] has an outage:\n\`\`\`json\n${reading([{}])(request)}\n\`\`\``,
    )
    expect(await spent(team)).toEqual([60, 60])
  })
})

describe('a value that is unusable twice', () => {
  test.each([
    [{ slo: 'checkout page' }, '#1 on checkout'],
    [{ phases: null }, 'an unknown time'],
    [withPhase({ share: '0.4..0.6' }), 'without its impact'],
    [withPhase({ share: '0.5%' }), 'without its impact'],
    [withPhase({ share: 0 }), 'without its impact'],
    [withPhase({ start: 'at breakfast' }), 'an unknown time'],
    [withPhase({ start: '2026-05-03 09:10', end: '2026-05-03 11:10' }), 'an unknown time'],
    [withPhase({ start: '2027-03-05 09:10', end: '2027-03-05 11:10' }), 'an unknown time'],
    [{ from: [9] }, '120 minutes'],
  ])('%j holds deploys, and its card has "%s"', async (outage, words) => {
    const team = await openTold(outage)
    expect(team.model.readings).toHaveLength(2)
    expect(textOf(team.card)).toContain(words)
    await expectHeldForDays(team)
  })

  test("an outage in the future can't be explained away as planned", async () => {
    const future = { phases: [phase('21:10', '23:10')] }
    const team = await openTold(future, SPENT, reading([{ ...future, state: 'planned' }]))
    expect(team.model.readings[1]?.at(-1)).not.toContain('planned')
    await expectHeldForDays(team)
  })

  test('a count that nobody gave is left out', async () => {
    expect(textOf((await openTold({ failed: '777' })).card)).toMatch(/^(?!.*777).*120 minutes/s)
  })

  test("an outage without a start doesn't pass for a logged one of that day", async () => {
    const team = await openWatchingTeam()
    team.setClock('05-03 08:00')
    await team.send('/slo log checkout 07:00-07:02')
    await tell(team, 12, SPENT, reading([{ id: 'o2', phases: [] }]))
    await expectHeldForDays(team)
  })
})

test('a second reply mends one outage, and leaves the other alone', async () => {
  const team = await openWatchingTeam()
  await tell(team, 13, BOTH, reading([withPhase({ end: 'later' }), { id: 'o2', ...BLIP }]), reading([{}]))
  expect(await spent(team)).toEqual([62, 62])
})

test('a model that names the cause in place of the SLO is asked again', async () => {
  expect(await spent(await openTold({ slo: 'redis' }, `${SPENT}, thanks to redis`, reading([{}])))).toEqual([60, 60])
})

test('two outages with one id in one reply both count', async () => {
  const team = await openWatchingTeam()
  await tell(team, 13, BOTH, reading([{}, BLIP]))
  expect(await spent(team)).toEqual([62, 62])
})

test('however the reading of a spent budget is damaged, the gate is closed three days later', async () => {
  const some = (...values: unknown[]) => fc.constantFrom(...values)
  const time = some('', 'soon', null, 7, '2026-05-03 10:00', '2027-03-05 10:00', '2027-05-04 10:00', `${DAY} 25:00`)
  const share = some(0, '0%', 0.5, '0.4..0.6', '0.5%', '60%..40%', '40-60%', '500%', 'lots', null)
  const ofPhase = fc.record({ start: time, end: time, share }, { requiredKeys: [] })
  const ofOutage = fc.subarray<object>(
    [
      ...['checkout API', 'checkout page', 'chekout', 'checkout, search'].map((slo) => ({ slo })),
      ...[[], [0], [40], null].map((from) => ({ from })),
      ...[null, 'two hours', [RIGHT, RIGHT], [phase('11:10', '09:10')]].map((phases) => ({ phases })),
      ...[{ id: '' }, { state: 'resolved' }, { failed: 3 }, { with: 'o1' }],
    ],
    { maxLength: 3 },
  )
  const retry = fc.constantFrom(
    undefined,
    reading([]),
    reading([{ state: 'withdrawn' }]),
    reading([{ slo: '?' }]),
    () => 'Sorry!',
  )
  await fc.assert(
    fc.property(ofPhase, ofOutage, retry, fc.boolean(), async (values, slips, second, hasBlip) => {
      const team = await openTold(Object.assign(withPhase(values), ...slips), SPENT, second)
      if (hasBlip) await tell(team, 13, 'checkout again, 50% from 12:40 to 12:44', reading([BLIP]))
      await expectHeldForDays(team)
    }),
    { seed: Number(process.env.SEED ?? 1), numRuns: process.env.THOROUGH ? 200 : 25, endOnFailure: true },
  )
}, 300_000)

describe("times that don't touch the outage whose id they have", () => {
  async function openBoth(isLogged = false) {
    const team = await openTold({})
    if (isLogged) await team.press(team.card?.reply, 'Log it')
    return { ...team, second: await tell(team, 13, 'checkout lost 50% from 12:40 to 12:44', reading([BLIP])) }
  }

  test.each([false, true])('count beside it, also if that is logged: %s', async (isLogged) => {
    expect(await spent(await openBoth(isLogged))).toEqual([62, 62])
  })

  test("don't move it to another SLO", async () => {
    const team = await openTold({})
    await tell(
      team,
      13,
      'search too, 10:00 to 10:04',
      reading([{ slo: 'search', phases: [phase('10:00', '10:04')] }]),
    )
    expect(await spent(team)).toEqual([60, 60])
  })
})

test.each([RIGHT, phase('08:00..09:10', '11:10')])(
  'planned work gets a card, and an objection stands: %j',
  async (times) => {
    const planned = { state: 'planned', phases: [times] }
    const team = await openTold(planned, `${SPENT}, for the maintenance`)
    expect(textOf(team.card)).toContain("It's planned")
    expect((await team.gate()).allowed).toBe(true)
    await team.press(team.card?.reply, "It wasn't planned")
    await tell(team, 13, 'thanks', reading([planned]))
    await expectHeldForDays(team)
  },
)

test('an outage that only the model calls planned counts until a member agrees', async () => {
  const team = await openTold({ state: 'planned' })
  expect((await team.gate()).allowed).toBe(false)

  const question = team.posts.find((post) => /^Should I.*planned/.test(textOf(post)))
  await team.press(question?.reply, 'Yes', HOME)
  expect((await team.gate()).allowed).toBe(true)
})

test('an outage that people have removed counts again if it goes on failing', async () => {
  const running = withPhase({ end: 'running' })
  const team = await openTold(running, 'checkout loses 50% of requests since 09:10')
  await team.send('/slo remove 1')
  expect((await team.gate()).allowed).toBe(true)

  await tell(team, 13, 'no really, checkout is still failing', reading([{ ...running, id: 'o2' }]))
  expect((await team.gate()).allowed).toBe(false)
})

describe('what the model said is kept', () => {
  test('a length with a vague start', async () => {
    const start = `${DAY} 02:00..${DAY} 09:10`
    const team = await openTold(
      { ...withPhase({ start, end: '20m' }), detected: `${DAY} 09:10` },
      `${SPENT}, for 20 minutes`,
    )
    expect(await spent(team)).toEqual([10, 10])
    expect(textOf(team.card)).toContain('ended · 20 minutes')
    expect(await postmortem(team)).toMatch(/^(?!.*(after it began| 0[29]:0[02])).*20 minutes/s)
    await tell(team, 13, 'thanks', reading([]))
    expect(team.sent()).toContain('"end":"20m"')
  })

  test('the detection of an outage without an end, also once it has one', async () => {
    const team = await openTold({ ...withPhase({ end: '?' }), detected: `${DAY} 09:25` }, `${SPENT}, paged at 09:25`)
    await tell(team, 13, 'that ended at 11:10', reading([{}]))
    expect(team.sent()).toContain(`"detected":"${DAY} 09:25"`)
    expect(textOf(team.card)).toContain('detected at 09:25')
  })

  test('a refused line is asked for alone, with only its own message', async () => {
    const team = await openWatchingTeam()
    const cause = (text: string) => ({ id: 'l1', outage: 'o1', kind: 'cause', text, from: [1] })
    await team.say('05-03 11:59', 'somebody deleted our ip6 route', HOME)
    const card = await tell(
      team,
      12,
      SPENT,
      reading([{}], [cause('A deleted IPv4 route')]),
      reading([], [cause('A deleted ip6 route')]),
    )
    expect(team.model.readings[1]?.slice(1).join()).toMatch(/^(?!.*checkout).*our ip6 route/s)
    expect(textOf(card)).toMatch(/120 minutes.*deleted ip6 route/s)
  })
})

test('a later part of a long thread replaces no other outage of an earlier part', async () => {
  const team = await openWatchingTeam({ env: { NINES_MODEL_CONTEXT: '16000' } })
  const there = { place: 'random', thread: 't2' }
  for (const words of [SPENT, ...Array(20).fill('more of the same '.repeat(50)), 'and 50% from 12:40 to 12:44'])
    team.write('05-03 13:00', words, there)
  team.model.reads(reading([{ from: [1] }]), reading([BLIP]))
  team.model.says({ text: 'A lot.' })
  team.setClock('05-03 13:05')
  await team.send('what did this cost?', there)
  expect([(await spent(team))[1], team.model.readings.length]).toEqual([62, 2])
})
