// Vague outages beside Prometheus, the ledger, other services and unwatched threads. checkout's budget is 43.2 minutes.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { formOf } from '../../../src/core/reply.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { at, openWatchingTeam, textOf } from './team.ts'

type Team = Awaited<ReturnType<typeof openWatchingTeam>>

const HOME = { thread: 't1' }
const ASKING = { thread: 't9' }
/** 120 minutes with an unknown impact. */
const OVERNIGHT = '..08:00-09:40..10:00 ?'
const STUCK = 'some uploads were stuck overnight, the first at 08:00 and the last at 09:40'
const CHECKOUT = '/slo set checkout 99.9 30d open'
const TWO_SLOS = { orders: [CHECKOUT, '/slo set search 99.9 30d open', '/slo watch'] }

/** Has the watch find these outages in a message of 10:00, and resolves to the card. */
async function tell(team: Team, outages: (FoundOutage | string)[], words = STUCK, where: object = HOME) {
  await team.say('05-03 10:00', words, where)
  team.model.reads(finds({ outages }), '{}')
  return (await team.tickAt('05-03 10:16', '05-03 10:31'))[0]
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
    openWatchingTeam({
      env: { PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'W1' },
      orders: [
        '/slo set checkout 99 3d',
        '/slo connect name:checkout errors:errors_total total:requests_total',
        '/slo watch',
      ],
    })

  test.each(['100%', '?'])('Log stores the measured share in place of %s', async (share) => {
    const team = await connected()
    const card = await tell(team, [`09:00-09:30 ${share}`], 'checkout was broken 09:00-09:30')
    const pressed = await team.press(card?.reply, /^Log/, HOME)
    if (formOf(pressed)) await team.fill(pressed, {}, HOME)

    expect(await ledgerOf(team)).toEqual([{ share: 0.05, minutes: 30 }])
  })

  test('nobody is asked about a vague outage, and no cost is guessed', async () => {
    const team = await connected()
    const card = await tell(team, ['..09:20-09:25..10:00 ?'], 'errors at 09:20 and 09:25, fine now')

    expect(await verdictOf(team)).toMatch(/^Yes/)
    expect(textOf(card)).not.toContain('?')
    expect(textOf(card)).not.toContain('Took 1.2%')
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
    ['planned work inside it', '08:30-08:45 planned', OVERNIGHT, STUCK],
    ['a small incident after its first sign', '08:30-08:35', OVERNIGHT, STUCK],
    ['an incident that ended before "still down"', '09:50-09:57', '09:50-running 100%', 'still down, since 09:50'],
  ])('%s gives no yes', async (_, logged, phases, words) => {
    const team = await openWatchingTeam()
    team.setClock('05-03 09:58')
    await team.send(`/slo log checkout ${logged}`, ASKING)
    await tell(team, [phases], words)

    expect(await verdictOf(team)).not.toMatch(/^Yes/)
  })

  test("a typed log doesn't store a share that the model has made up", async () => {
    const team = await openWatchingTeam()
    await tell(team, ['08:00-10:00 10%..60%'], 'lots of errors 08:00-10:00')
    team.model.says({ text: 'It cost 12 to 72 minutes.' })
    await team.send('what did that cost us?', HOME)
    await team.send('/slo log', HOME)

    expect(await verdictOf(team)).toMatch(/^That depends/)
    expect(await ledgerOf(team)).toEqual([])
  })
})

test("a running outage counts if it's read along with a small one's end", async () => {
  const team = await openWatchingTeam()
  await tell(team, ['09:00-09:10 2%', '09:50-running 100%'], '2% failed 09:00-09:10, and down since 09:50')

  expect(await verdictOf(team)).toMatch(/^That depends on #2.*Is it over/s)
})

describe('a later outage', () => {
  test("with only a day doesn't replace that day's stated one", async () => {
    const team = await openWatchingTeam()
    await tell(team, ['07:05-07:55 100%'], 'down 07:05-07:55')
    await team.say('05-03 10:40', 'something else was off today', ASKING)
    team.model.reads(finds({ outages: ['-? ?'] }), '{}')

    expect(await team.ask('/slo incidents')).toMatch(/^(?=.*50 minutes)(?=.*unknown length)/s)
  })

  test.each([
    ['that is running', '09:50-running 100%', 'since 09:50'],
    ['that began before it', '02:00-03:00 100%', '02:00-03:00'],
  ])('%s counts beside a small vague one', async (_, later, when) => {
    const team = await openWatchingTeam()
    await tell(team, ['..09:00-09:10..10:00 2%'], '2% failed at 09:00 and 09:10, fine now')
    await team.say('05-03 10:40', `something else: checkout down ${when}`, ASKING)
    team.model.reads(finds({ outages: [later] }), '{}')

    expect(await verdictOf(team)).toMatch(/^That depends on #2/)
  })
})

describe('an outage on two services', () => {
  const onBoth = (first: string, second = first) => [
    { phases: first, slo: 'checkout' },
    { phases: second, slo: 'search', with: 'o90' },
  ]

  test('is logged for one service at a time', async () => {
    const team = await openWatchingTeam(TWO_SLOS)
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
    const team = await openWatchingTeam(TWO_SLOS)
    await tell(
      team,
      onBoth('09:00-10:00 100%', OVERNIGHT),
      'checkout was down 09:00-10:00, search flaky at 08:00 and 09:40',
    )
    await team.send('/slo confirm 1')

    expect(await team.ask('/slo deploy search')).toMatch(/^That depends/)
    expect(await ledgerOf(team)).toEqual([{ share: 1, minutes: 60 }])
  })
})

describe('a document', () => {
  test.each([OVERNIGHT, '08:00-running ?'])('has no cost for %s, whose impact nobody has stated', async (phases) => {
    const team = await openWatchingTeam()
    await tell(team, [phases])
    team.setClock('05-05 12:00')
    const postmortem = await documentOf(team, '/slo postmortem', HOME)

    expect(await documentOf(team, '/slo report')).not.toMatch(/\| 100%|no incidents/i)
    expect(postmortem).toContain("I can't tell what it cost")
    expect(postmortem).not.toMatch(/ongoing|still down|so far/i)
  })

  test('calls no target met beside an outage of an unknown SLO', async () => {
    const team = await openWatchingTeam(TWO_SLOS)
    await tell(team, [{ phases: OVERNIGHT, slo: '?' }])
    expect(await verdictOf(team)).toMatch(/^That depends/)
    team.setClock('05-05 12:00')

    expect(await verdictOf(team)).toMatch(/^Yes.*leaves out #1/s)
    expect(await documentOf(team, '/slo report')).toContain("| checkout | Can't tell |")
  })
})

describe('an answer', () => {
  test('by mention settles the outage without a watch', async () => {
    const team = await openWatchingTeam({ orders: [CHECKOUT] })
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
    const team = await openWatchingTeam()
    await tell(team, [detectedAt('08:05')], 'down 08:00-10:00, first complaint at 08:05')
    if (isSet) await team.send('/slo edit 1 detected=08:30', HOME)

    expect(await reviewAfter(team, { outages: [detectedAt('09:10')] })).toMatch(`detected at ${time}`)
  })

  test('shortens a line', async () => {
    const team = await openWatchingTeam()
    await team.say('05-03 10:00', 'down 08:00-10:00. I deleted the queue but we still have errors', HOME)
    const tried = { kind: 'tried', text: 'Queue deleted; errors continued' }
    team.model.reads(finds({ outages: ['08:00-10:00 100%'], lines: [tried] }), '{}')
    await team.tickAt('05-03 10:16')
    const postmortem = await reviewAfter(team, { lines: [{ kind: 'fix', text: 'Queue deleted', was: tried.text }] })

    expect(postmortem).toContain('Queue deleted')
    expect(postmortem).not.toContain('errors continued')
  })
})

describe('a reading', () => {
  test('sees the details that it has to return, and may give a new title', async () => {
    const team = await openWatchingTeam()
    const outage = {
      phases: '..08:00-10:00 ?',
      title: 'Stuck uploads',
      severity: 'SEV2',
      detected: '2027-05-03 10:00',
    }
    const card = await tell(team, [outage], `SEV2: ${STUCK}`)
    await team.say('05-03 11:00', 'only treadmill runs', HOME)
    team.model.reads(finds({ outages: [{ ...outage, id: 'o1', title: 'Stuck treadmill uploads' }] }))
    await team.tickAt('05-03 11:20')

    expect(team.sent()).toContain('"detected":"2027-05-03 10:00","severity":"SEV2"')
    expect(textOf(card)).toContain('Stuck treadmill uploads')
  })

  test.each([
    ['The ip6 default route was gone', /The ip6 default route was gone/],
    ['The IPv6 route was gone', /^(?!.*route)/s],
  ])('is asked once more for a cause that cannot stand: %s', async (second, shown) => {
    const team = await openWatchingTeam()
    await team.say('05-03 10:00', 'ugh. down 09:00-09:10, ip6 default route', HOME)
    const reply = (text: string) => finds({ outages: ['09:00-09:10 100%'], lines: [{ kind: 'cause', text }] })
    team.model.reads(reply('The IPv6 default route was gone'), reply(second))
    const [card] = await team.tickAt('05-03 10:16', '05-03 10:31')

    expect(team.model.readings).toHaveLength(2)
    expect(textOf(card)).toMatch(shown)
    expect(textOf(card)).toContain('10 minutes')
  })

  test("isn't repeated by a question in a thread that is about no outage", async () => {
    const team = await openWatchingTeam()
    await team.say('05-03 10:00', 'the release is ready', HOME)
    team.model.reads('{}')
    team.model.says({ text: 'Nothing.' })
    await team.ask('anything to watch out for here?', HOME)

    expect(team.model.readings).toHaveLength(1)
  })
})

test('the list of SLOs and incidents only says once that talk is unread', async () => {
  const team = await openWatchingTeam()
  await team.say('05-03 14:04', 'carts are getting lost', HOME)
  team.state.isLimited = true
  await team.tickAt('05-03 14:30', '05-03 15:30')

  expect((await team.ask('/slo list')).match(/messages that I couldn't read/g)).toHaveLength(1)
})

test('a member clears up a lone report that everything is down', async () => {
  const team = await openWatchingTeam(TWO_SLOS)
  await tell(team, ['..10:00-10:00..? 100%'], 'checkout is down, it says that the certificate is not valid yet')
  expect(await verdictOf(team)).toMatch(/^That depends/)

  await team.say('05-03 10:40', 'never mind, my own clock was wrong', HOME)
  team.model.reads(finds({ outages: [{ state: 'withdrawn', phases: '..10:00-10:00..? 100%' }] }), '{}')
  await team.tickAt('05-03 10:56', '05-03 11:11')

  expect(await verdictOf(team)).toMatch(/^Yes/)
})
