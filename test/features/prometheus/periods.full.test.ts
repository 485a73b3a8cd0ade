// What reports and lists say of a period that a real Prometheus measures.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { openMeasuredTeam, samples } from './measured-team.ts'

describe.skipIf(!hasPrometheus)('a measured period', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  // By noon on 3 May, 6,000 of 3.6 million requests have failed, and May will have 44.6 million.
  test.each([
    ['one', '99 30d', 'Met so far', 'Met so far .* 1.3% of the budget'],
    ['one', '99.9 30d', 'Off track', 'Off track .* 13% of the budget'],
    ['one', '99.988 30d', 'Off track', 'Off track .* 112% '],
    ['one', '99.99 30d', 'Missed', 'Missed .* 134% '],
    ['probe', '99.9 30d', 'Off track', 'Off track .* 6.67 min \\| 44.64 min'],
    ['probe', '99.99 30d', 'Missed', 'Missed .* 6.67 min \\| 4.46 min'],
  ])('is only missed once its whole budget is spent: %s at %s', async (job, slo, headline, row) => {
    const team = await openMeasuredTeam(server, job, slo)
    await team.setClock('05-03 12:00')
    const page = await team.page('/slo report')

    expect(page).toContain(`| checkout | ${headline} |`)
    expect(page).toMatch(new RegExp(row))
  })

  test("a burn's JSON keeps its share of a whole window's budget", async () => {
    const team = await openMeasuredTeam(server, 'one', '99 30d')
    await team.setClock('05-03 09:40')

    expect((await team.say('/slo burns')).answer).toMatchObject({
      burns: [{ spentRatio: expect.closeTo(6000 / 432_000, 3), coveredSpentRatio: expect.closeTo(6000 / 48_900, 3) }],
    })
  })

  test('says how fast a running burn is, and when the budget runs out', async () => {
    // 4,000 of 43,200 are gone, and 200 fail in each minute. The burn began 20 minutes ago.
    const team = await openMeasuredTeam(server, 'lasting', '99 3d')
    await team.setClock('05-03 10:00')

    expect(await team.ask('/slo checkout')).toMatch(
      /20% of requests are failing now, against 20% on average since 09:40 UTC. At this rate, the budget runs out in about 3 hours 1\d minutes, at 13:1\d/,
    )
    await team.setClock('05-03 12:10')
    expect(await team.ask('/slo checkout')).not.toMatch(/failing now|runs out/)
  })

  test('a yes says how little is left', async () => {
    const team = await openMeasuredTeam(server, 'one', '99.857 3d')
    await team.setClock('05-03 12:00')

    expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes.* 2.9% of the budget left/)
    expect(await team.gate()).toMatchObject({
      allowed: true,
      message: expect.stringMatching(/2.9% of the budget/),
    })
  })

  test('names an outage from chat that counts in a gap', async () => {
    const team = await openMeasuredTeam(server, 'dies')
    await team.setClock('05-03 10:31')
    await team.say('/slo tell when=09:00-09:55')

    expect(await team.ask('/slo report')).toMatch(/1 unconfirmed incident.*goes by Prometheus/s)
  })
})
