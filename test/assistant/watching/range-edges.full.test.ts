// Vague outages beside Prometheus, the ledger, other services and unwatched threads. checkout's budget is 43.2 minutes.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { formOf } from '../../../src/core/reply.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { at, GUEST, openTeam, textOf } from './team.ts'

type Team = Awaited<ReturnType<typeof openTeam>>

const HOME = { thread: 't1' }
const ASKING = { thread: 't9' }
/** Costs 2 to 90 minutes. */
const OVERNIGHT = '00:00..08:00-09:40..10:00 2%..15%'
const STUCK = 'some uploads were stuck overnight'
const CHECKOUT = '/slo set checkout 99.9 30d open'
const TWO_SLOS = { orders: [CHECKOUT, '/slo set search 99.9 30d open', '/slo watch'] }

/** Has the watch find these outages in a message of 10:00, and resolves to the card. */
async function tell(team: Team, outages: (FoundOutage | string)[], words = STUCK, where: object = HOME) {
  await team.say('05-03 10:00', words, where)
  team.model.reads(finds({ outages }), '{}')
  return (await team.tickAt('05-03 10:16', '05-03 10:31'))[0]
}

function readsAs(team: Team, phases: string): void {
  team.model.reads(finds({ day: '2027-05-03', outages: [{ id: 'o1', phases }] }), '{}')
}

const verdictOf = (team: Team): Promise<string> => team.ask('/slo deploy checkout')
/** The logged incidents. */
async function ledgerOf(team: Team) {
  const { incidents } = (await team.send('/slo incidents')).answer as {
    incidents?: { share: number; seconds: number }[]
  }
  return (incidents ?? []).map(({ share, seconds }) => ({ share, minutes: seconds / 60 }))
}

async function documentOf(team: Team, command: string, where = {}): Promise<string> {
  const reply = await team.send(command, where)
  return (reply.answer as { markdown?: string }).markdown ?? plainReply(reply)
}

describe.skipIf(!hasPrometheus)('where Prometheus has counted 5% from 09:00 to 09:30', () => {
  let server: PrometheusServer

  beforeAll(async () => {
    const minutes = Array.from({ length: 4 * 1440 }, (_, nth) => nth)
    const start = at('04-30 00:00') / 1000
    const failed = (minute: number): number => 50 * Math.min(30, Math.max(0, minute - (3 * 24 + 9) * 60))
    const samples = [
      ...minutes.map((minute) => `errors_total ${failed(minute)} ${start + 60 * minute}`),
      ...minutes.map((minute) => `requests_total ${1000 * minute} ${start + 60 * minute}`),
    ]
    server = await startPrometheus([samples.join('\n')])
  })
  afterAll(() => server?.stop())

  const connected = () =>
    openTeam({
      env: { PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'W1' },
      orders: [
        '/slo set checkout 99 3d',
        '/slo connect name:checkout errors:errors_total total:requests_total',
        '/slo watch',
      ],
    })

  test.each(['100%', '?', '20%..60%'])('Log stores the measured share in place of %s', async (share) => {
    const team = await connected()
    const card = await tell(team, [`09:00-09:30 ${share}`], 'checkout was broken 09:00-09:30')
    const pressed = await team.press(card?.reply, /^Log/, HOME)
    if (formOf(pressed)) await team.fill(pressed, {}, HOME)

    expect(await ledgerOf(team)).toEqual([{ share: 0.05, minutes: 30 }])
  })

  test('nobody is asked about a vague outage, and no cost is guessed', async () => {
    const team = await connected()
    const card = await tell(team, ['00:00..09:20-09:25..10:00 20%..60%'])

    expect(await verdictOf(team)).toMatch(/^Yes/)
    expect(textOf(card)).not.toContain('?')
    expect(textOf(card)).not.toContain('Took 1.2%')
    expect(await documentOf(team, '/slo report')).not.toMatch(/^\|.*20 to 60%/m)
  })

  test.each(['running', '10:00..?'])('chat disputes clean counters for two hours: %s', async (end) => {
    const team = await connected()
    await tell(team, [`09:50-${end} 100%`], 'still down, since 09:50')
    expect(await verdictOf(team)).toMatch(/^That depends.*unconfirmed #1.*Prometheus/)

    team.setClock('05-03 12:01')
    expect(await verdictOf(team)).toMatch(/^Yes/)
  })
})

describe('beside the ledger', () => {
  test.each([
    ['planned work inside the range of its start', '02:00-02:15 planned', '00:00..09:50-09:55..10:00 20%..50%', STUCK],
    ['a small incident inside the range of its start', '02:00-02:05', '00:00..09:50-09:55..10:00 20%..50%', STUCK],
    ['a small incident after its first sign', '08:30-08:35', OVERNIGHT, STUCK],
    ['an incident that ended before "still down"', '09:50-09:57', '09:50-running 100%', 'still down'],
  ])('%s gives no yes', async (_, logged, phases, words) => {
    const team = await openTeam()
    team.setClock('05-03 09:58')
    await team.send(`/slo log checkout ${logged}`, ASKING)
    await tell(team, [phases], words)

    expect(await verdictOf(team)).not.toMatch(/^Yes/)
  })

  test("five logged minutes don't give their share to a whole vague night", async () => {
    const team = await openTeam()
    team.setClock('05-03 09:58')
    await team.send('/slo log checkout 08:30-08:35', ASKING)
    await tell(team, [OVERNIGHT])

    expect(await verdictOf(team)).not.toContain('70 to 90 minutes')
  })

  test("a typed log doesn't store an estimate", async () => {
    const team = await openTeam()
    await tell(team, ['08:00-10:00 10%..60%'], 'lots of errors 08:00-10:00')
    team.model.says({ text: 'It cost 12 to 72 minutes.' })
    await team.send('what did that cost us?', HOME)
    await team.send('/slo log', HOME)

    expect(await verdictOf(team)).toMatch(/^That depends/)
    expect(await ledgerOf(team)).toEqual([])
  })
})

describe('the most', () => {
  test("isn't lowered by an app's words beside a member's thanks", async () => {
    const team = await openTeam()
    await tell(team, [OVERNIGHT])
    await team.say('05-03 11:00', 'Summary: only a handful were hit', { ...HOME, isApp: true })
    await team.say('05-03 11:01', 'thanks all, lunch?', HOME)
    readsAs(team, '00:00..08:00-09:40..10:00 1%..3%')

    expect(await verdictOf(team)).toMatch(/^That depends/)
  })

  test("isn't lowered by a guest", async () => {
    const team = await openTeam()
    await tell(team, [OVERNIGHT])
    await team.say('05-03 11:00', 'only 3% failed', { ...HOME, by: GUEST })
    readsAs(team, '00:00..08:00-09:40..10:00 3%')

    expect(await verdictOf(team)).toMatch(/^That depends/)
  })

  test("of an outage with only a day isn't lowered by an app", async () => {
    const team = await openTeam()
    await tell(team, ['-09:40..10:00 2%..15%'])
    await team.say('05-03 11:00', 'only 3% failed', { ...HOME, isApp: true })
    readsAs(team, '-09:40..10:00 3%')

    expect(await verdictOf(team)).toMatch(/^That depends/)
  })

  test('keeps a stated length that is one of two phases', async () => {
    const team = await openTeam()
    await tell(team, ['02:00-02:30 100%; 02:00..08:00-30m 100%'], 'down 02:00-02:30, and again for 30 minutes later')

    expect(await verdictOf(team)).not.toMatch(/^Yes/)
  })

  test('adds up two lengths of one day', async () => {
    const team = await openTeam()
    await tell(team, ['-20m..30m 100%; -20m..30m 100%'], 'down twice tonight, 20 to 30 minutes each')

    expect(await verdictOf(team)).not.toMatch(/^Yes/)
  })

  test("counts a running outage that is read along with a vague one's end", async () => {
    const team = await openTeam()
    await tell(team, ['08:00..09:00-09:10..10:00 1%..2%', '09:50-running 100%'], 'slow earlier, and down since 09:50')

    expect(await verdictOf(team)).toMatch(/^No.*only deploy the fix/)
  })
})

describe('a later outage', () => {
  test("with only a day doesn't replace that day's stated one", async () => {
    const team = await openTeam()
    await tell(team, ['07:05-07:55 100%'], 'down 07:05-07:55')
    await team.say('05-03 10:40', 'something else was off today', ASKING)
    team.model.reads(finds({ outages: ['-10:20..10:40 1%..2%'] }), '{}')

    expect(await verdictOf(team)).toMatch(/^No, hold/)
  })

  test.each([
    ['that is running', '08:00..09:00-09:10..10:00 1%..2%', '09:50-running 100%'],
    ['inside the range of a start', '00:00..08:00-09:40..10:00 1%..2%', '02:00-03:00 100%'],
  ])('%s counts beside a small vague one', async (_, vague, later) => {
    const team = await openTeam()
    await tell(team, [vague])
    await team.say('05-03 10:40', `something else: checkout down ${later}`, ASKING)
    team.model.reads(finds({ outages: [later] }), '{}')

    expect(await verdictOf(team)).toMatch(/^No.*Over budget by at least.*#1/s)
  })
})

describe('a No', () => {
  test("doesn't rest on an estimate once a person has changed the times", async () => {
    const team = await openTeam()
    await tell(team, ['08:00-10:00 70%'], 'lots of errors 08:00-10:00')
    await team.send('/slo edit 1 start=08:10', HOME)

    expect(await verdictOf(team)).toMatch(/^That depends/)
  })

  test("doesn't rest on a figure that was said of something else", async () => {
    const team = await openTeam()
    await tell(team, ['08:00-10:00 50%..100%'], 'lots of errors 08:00-10:00, the disk was at 50%')

    expect(await verdictOf(team)).toMatch(/^That depends/)
  })

  test.each([
    ['the disk was at 40%', /^That depends/],
    ['the alarm is of 03/05/27', /^That depends/],
    ['40% to 60% failed', /^No, hold/],
  ])('only rests on a range if somebody has typed both of its ends: %s', async (words, verdict) => {
    const team = await openTeam()
    await tell(team, ['08:00-10:00 40%..60%'], `lots of errors 08:00-10:00, ${words}`)

    expect(await verdictOf(team)).toMatch(verdict)
  })

  test('comes back with "still down" after Go ahead', async () => {
    const team = await openTeam()
    await tell(team, ['09:50-running 5%..20%'])
    team.setClock('05-03 13:00')
    await team.press(await team.send('/slo deploy'), 'Go ahead')
    expect(await verdictOf(team)).toMatch(/^Yes/)
    await team.say('05-03 14:00', 'still failing', HOME)
    readsAs(team, '09:50-running 5%..20%')

    expect(await verdictOf(team)).toMatch(/^No.*only deploy the fix/)
  })
})

test('Go ahead on ten minutes without an end does not cover nine hours', async () => {
  const team = await openTeam()
  await tell(team, ['09:50-running 50%..90%'])
  team.setClock('05-03 13:00')
  await team.press(await team.send('/slo deploy'), 'Go ahead')
  expect(await verdictOf(team)).toMatch(/^Yes/)
  await team.say('05-03 19:00', 'most requests kept failing until 19:00', HOME)
  readsAs(team, '09:50-19:00 50%..90%')

  expect(await verdictOf(team)).not.toMatch(/^Yes/)
})

describe('an outage on two services', () => {
  const onBoth = (first: string, second = first) => [
    { phases: first, slo: 'checkout' },
    { phases: second, slo: 'search', with: 'o90' },
  ]

  test('is logged for one service at a time', async () => {
    const team = await openTeam(TWO_SLOS)
    const card = await tell(team, onBoth(OVERNIGHT))
    const logged = await team.fill(await team.press(card?.reply, 'Log #1…'), { when: '02:00-10:00', share: '5%' })
    expect(plainReply(logged)).toContain('Logged')
    expect(await verdictOf(team)).toMatch(/^Yes.*19 minutes/s)
    expect(await team.ask('/slo deploy search')).toMatch(/^That depends/)

    await team.fill(await team.press(card?.reply, /^Log.*…/), { when: '08:00-10:00', share: '10%' })
    expect(await team.ask('/slo search')).toMatch(/^31 minutes left(?!.*nconfirmed)/s)
    expect(await ledgerOf(team)).toHaveLength(2)
  })

  test("doesn't log the vague one along with the exact one", async () => {
    const team = await openTeam(TWO_SLOS)
    await tell(team, onBoth('09:00-10:00 100%', OVERNIGHT), 'checkout was down 09:00-10:00, search flaky overnight')
    await team.send('/slo confirm 1')

    expect(await team.ask('/slo deploy search')).toMatch(/^That depends/)
    expect(await ledgerOf(team)).toEqual([{ share: 1, minutes: 60 }])
  })

  test('keeps holding the other after Go ahead', async () => {
    const team = await openTeam(TWO_SLOS)
    await tell(team, onBoth('09:50-running 5%..10%'))
    team.setClock('05-03 12:30')
    await team.press(await team.send('/slo deploy search'), 'Go ahead')

    expect(await team.ask('/slo deploy search')).toMatch(/^Yes/)
    expect(await verdictOf(team)).toMatch(/^That depends/)
  })
})

describe('a document', () => {
  test.each([OVERNIGHT, '08:00-running 2%..15%'])(
    'has no length or cost for %s, which only the model has guessed',
    async (phases) => {
      const team = await openTeam()
      await tell(team, [phases])
      team.setClock('05-05 12:00')
      const postmortem = await documentOf(team, '/slo postmortem', HOME)

      expect(await documentOf(team, '/slo report')).not.toMatch(/\| 100%|no incidents/i)
      expect(postmortem).toContain("I can't tell its cost")
      expect(postmortem).not.toMatch(/(?<!least )\b(18|120) minutes|ongoing|still down|so far/i)
    },
  )

  test('calls no target met beside an outage of an unknown SLO', async () => {
    const team = await openTeam(TWO_SLOS)
    await tell(team, [{ phases: OVERNIGHT, slo: '?' }])
    expect(await verdictOf(team)).toMatch(/^That depends/)
    team.setClock('05-05 12:00')

    expect(await verdictOf(team)).toMatch(/^Yes.*leaves out #1/s)
    expect(await documentOf(team, '/slo report')).toContain("| checkout | Can't tell |")
  })
})

describe('an answer', () => {
  test('by mention settles the outage without a watch', async () => {
    const team = await openTeam({ orders: [CHECKOUT] })
    team.write('05-03 10:00', STUCK, HOME)
    team.setClock('05-03 10:05')
    team.model.reads(finds({ outages: [OVERNIGHT] }))
    team.model.says({ text: 'It cost 2 to 90 minutes.' })
    await team.send('what did that cost us?', HOME)
    expect(await team.ask('/slo deploy', HOME)).toMatch(/^That depends/)

    team.setClock('05-03 10:10')
    team.model.reads(finds({ outages: [{ id: 'o1', phases: '04:45-10:00 8%' }] }))
    team.model.says({ text: 'Noted.' })
    await team.send('04:45 to 10:00, about 8%', HOME)
    expect(await verdictOf(team)).toMatch(/^Yes.* 1[89] /)
  })
})

test('a report gives no time to repair if half of the lengths are vague', async () => {
  const team = await openTeam()
  await tell(team, ['01:00-01:10 100%', '02:00..03:00-04:00..05:00 1%..2%'])

  expect(await documentOf(team, '/slo report')).toMatch(/^(?!.*to repair).*2 unconfirmed incidents/is)
})

test("a report doesn't call a target probably met if an outage may have begun hours before anybody saw it", async () => {
  const team = await openTeam()
  await tell(team, ['01:00-01:10 100%', '02:00..09:00-09:05 100%'], 'down 01:00-01:10, and again at night until 09:05')

  expect(await documentOf(team, '/slo report')).toContain("| checkout | Can't tell |")
})

describe("a later reading's correction", () => {
  const detectedAt = (time: string) => ({ id: 'o1', phases: '08:00-10:00 100%', detected: `2027-05-03 ${time}` })

  async function reviewAfter(team: Team, found: Parameters<typeof finds>[0]): Promise<string> {
    await team.say('05-03 11:00', 'we only saw it at 09:10, and deleting the queue fixed it', HOME)
    team.model.reads(finds(found), '{}')
    await team.tickAt('05-03 11:16')
    return documentOf(team, '/slo postmortem', HOME)
  }

  test.each([
    [false, '09:10'],
    [true, '08:30'],
  ])('moves the detection, unless a person has set it (%s)', async (isSet, time) => {
    const team = await openTeam()
    await tell(team, [detectedAt('08:05')], 'down 08:00-10:00, first complaint at 08:05')
    if (isSet) await team.send('/slo edit 1 detected=08:30', HOME)

    expect(await reviewAfter(team, { outages: [detectedAt('09:10')] })).toMatch(`detected at ${time}`)
  })

  test('shortens a line', async () => {
    const team = await openTeam()
    await team.say('05-03 10:00', 'down 08:00-10:00. I deleted the queue but we still have errors', HOME)
    const tried = { kind: 'tried', text: 'Queue deleted; errors continued' }
    team.model.reads(finds({ outages: ['08:00-10:00 100%'], lines: [tried] }), '{}')
    await team.tickAt('05-03 10:16')
    const postmortem = await reviewAfter(team, { lines: [{ kind: 'fix', text: 'Queue deleted', was: tried.text }] })

    expect(postmortem).toContain('Queue deleted')
    expect(postmortem).not.toContain('errors continued')
  })
})
