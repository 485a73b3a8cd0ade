// Approvers, on an SLO that a real Prometheus measures. All of its requests failed from 15:00 to 16:00, which has spent the budget.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { ADMIN } from '../../support/company.ts'
import { type Job, openMeasuredTeam, samples } from '../../support/measured.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { BEN, insist, NAME_HELEN } from './company.ts'

describe.skipIf(!hasPrometheus)('on a measured SLO', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([samples()])
  })
  afterAll(() => server?.stop())

  async function withApprovers(job: Job) {
    const team = await openMeasuredTeam(server, job)
    await team.say(NAME_HELEN, ADMIN)
    return team
  }

  test.each([
    [['/slo disconnect checkout']],
    [['/slo connect name:checkout errors:errors_total{job="calm"} total:requests_total{job="calm"}']],
    [['/slo log checkout 15:00-16:00 planned']],
    [['/slo log checkout 15:00-16:00', '/slo edit 1 planned=yes']],
    [['/slo tell name=checkout when=15:00-16:00 share=100%', '/slo exclude 1 a false alarm']],
  ])('%j waits', async (lines) => {
    const team = await withApprovers('full')
    const replies: Awaited<ReturnType<typeof insist>>[] = []
    for (const line of lines) replies.push(await insist(team, line, { ...BEN, thread: 'a' }))

    expect(replies.at(-1)?.answer.code, replies.at(-1)?.text).toBe('approval')
    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test("dismissing a report that Prometheus doesn't show never waits", async () => {
    const team = await withApprovers('calm')
    await team.say('/slo tell name=checkout when=15:00-16:00 share=100%', { thread: 'a' })
    expect(await team.gate()).toMatchObject({ verdict: 'depends' })
    await insist(team, '/slo exclude 1 a false alarm', BEN)

    expect(await team.gate()).toMatchObject({ allowed: true })
  })
})
