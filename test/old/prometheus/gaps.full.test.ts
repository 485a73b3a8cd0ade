// Outages in a gap of a real Prometheus' data. One job is dead from 08:20 to 09:06, and its budget is 43 minutes.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { textOf } from '../watching/team.ts'
import { HOME, openMeasuredTeam, samples } from './team.ts'

describe.skipIf(!hasPrometheus)('an outage that may lie in a gap', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  type Team = Awaited<ReturnType<typeof openMeasuredTeam>>
  async function expectNoYes(team: Team) {
    expect(await team.ask('/slo deploy checkout')).toMatch(/^That depends.*(start|beg[ai]n)/s)
    expect(await team.ask('/slo checkout')).toMatch(/^checkout may be over budget, depending on when/)
    expect((await team.run(sloCall('gate'))).answer).toMatchObject({ allowed: false })
  }

  test.each(['-45m 100%', '02:00..08:35-45m 100%'])('gets no yes if chat told of it: %s', async (told) => {
    const team = await openMeasuredTeam(server, 'vanishes')
    await team.tell(told)
    await expectNoYes(team)
  })

  test.each([
    '08:10..08:35-45m 100%',
    '08:11..08:20-45m 100%',
    '08:10..08:35-09:00..09:50 100%',
    '08:20-08:30..running 100%',
  ])("has the gap's times if those agree with chat: %s", async (told) => {
    const team = await openMeasuredTeam(server, 'vanishes', '99.9 30d')
    const card = textOf(await team.tell(told))

    expect(card).toMatch(/08:20 to 09:07.*109% of the budget if.*Prometheus has a gap then/s)
    expect(await team.ask('/slo deploy checkout')).toMatch(/^No, hold releases/)
  })

  test("keeps chat's times if the gap is much longer", async () => {
    const team = await openMeasuredTeam(server, 'vanishes')

    expect(textOf(await team.tell('08:10..08:35-15m 100%'))).toContain("That's going by chat")
  })

  test('that follows a burn ends when the data is back, though chat gave no end', async () => {
    const team = await openMeasuredTeam(server, 'dies', '99 30d')

    expect(textOf(await team.tell('09:00-09:10..running 100%'))).toContain('09:56')
    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes/)
  })

  test('gets no yes if it was logged without a time of day, and its start settles that', async () => {
    const team = await openMeasuredTeam(server, 'vanishes')
    team.setClock('05-03 13:00')
    expect(await team.ask('/slo log checkout 45m today')).toMatch(/At most .* left.*gap.*when it began/s)
    await expectNoYes(team)
    await team.send('/slo edit 1 start=08:20')

    expect(await team.ask('/slo deploy checkout')).toMatch(/^No/)
  })

  test("isn't within budget in a report", async () => {
    const team = await openMeasuredTeam(server, 'vanishes', '99.9 30d')
    await team.tell('02:00..08:35-48m 100%')
    expect(await team.ask('/slo report')).toMatch(/^So far in May 2027, checkout may have missed/)
    await team.send('/slo log checkout 48m today')

    expect(await team.ledger()).toEqual([{ share: '1/1', minutes: 48 }])
    expect(await team.ask('/slo report')).toMatch(/^So far in May 2027, checkout may have missed/)
  })

  test("two of them don't share the gap's minutes", async () => {
    const team = await openMeasuredTeam(server, 'vanishes')
    team.setClock('05-03 13:00')
    await team.send('/slo log checkout 20m today')
    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes.*At most.*up to another 46%/s)
    await team.send('/slo log checkout 25m today')

    expect(await team.ask('/slo deploy checkout')).toMatch(/^That depends/)
  })

  test.each(['2027-05-01 -45m 100%', '03:00..05:00-45m 100%'])('adds nothing far from the gap: %s', async (told) => {
    const team = await openMeasuredTeam(server, 'vanishes')
    await team.tell(told)

    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes, there's budget for it. 100%/)
  })

  test('has one cost if the counters ran on, and logging its times leaves one outage', async () => {
    const team = await openMeasuredTeam(server, 'unscraped', '99.9 30d')
    const card = await team.tell('08:40..09:02-10m..15m ?')
    team.model.says(calls('slo ask'), wrote("I can't tell yet."))
    await team.send('how bad was that?', HOME)
    const reply = await team.ask('/slo log checkout 08:55-09:07', HOME)
    const list = await team.ask('/slo incidents')

    for (const text of [reply, textOf(card), await team.ask('/slo burns'), await team.page('/slo report')])
      expect(text).toContain('59% of the budget')
    expect(textOf(card)).toContain('Took at most 59%')
    expect(list).not.toMatch(/U1|Only in Prometheus/)
  })

  test("isn't called nothing if a long gap has thinned its errors out", async () => {
    const team = await openMeasuredTeam(server, 'unscraped')

    expect(textOf(await team.tell('08:40..09:02-10m..15m ?'))).toContain('Prometheus has a gap then')
  })

  test("says that its cost is a full outage's if nobody gave a share", async () => {
    const team = await openMeasuredTeam(server, 'vanishes')
    const card = await team.tell('08:25-08:45 ?')
    expect(textOf(card)).toContain('46% of the budget if everything failed')

    expect(await team.ask('/slo log checkout 08:25-08:45')).toContain('46% of the budget if everything failed')
  })
})
