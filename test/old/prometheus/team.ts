// A watching team whose SLO a real Prometheus measures. It has 1,000 requests a minute, and the budget is 43,200 of them.

import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { onTestFinished } from 'vitest'
import type { Call } from '../../../src/core/call.ts'
import type { PrometheusServer } from '../../support/prometheus.ts'
import { finds } from '../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'
import { at, openTeam } from '../watching/team.ts'

/** Each job's troubles on 3 May, with the percentage that fails. Without one, it's dead. Its data begins on 30 April. */
const JOBS: Record<string, readonly (readonly [string, string, number?])[]> = {
  one: [['09:00', '09:30', 20]],
  two: [
    ['03:00', '03:20', 10],
    ['09:00', '09:30', 20],
  ],
  dies: [
    ['09:00', '09:05', 20],
    ['09:06', '09:55'],
  ],
  vanishes: [['08:20', '09:06']],
  unscraped: [['08:54', '09:06', 24]],
  quieter: [['09:00', '09:30', 20]],
  noisy: [['09:00', '09:30', 80]],
  lasting: [['09:40', '12:00', 20]],
}
/** The minutes of 3 May in which a probe fails. They fill no step. */
const PROBE_FAILS = ['09:02', '09:09'] as const
/** The hours of 3 May in which one job isn't scraped, while its counters run on. */
const UNSCRAPED = [at('05-03 07:00'), at('05-03 09:45')] as const
const SELECTORS: Record<string, string> = {
  probe: 'up:probe_success',
  good: 'good:good_total{job="one"} total:requests_total{job="one"}',
}
export const HOME = { thread: 't1' }
export const VAGUE = '08:00..09:10-09:15..09:50 1%..5%'

/** One job had three times its traffic in April, and the noisy one always has 0.5% errors. */
const trafficOf = (job: string, time: number): number => (job === 'quieter' && time <= at('05-01 00:00') ? 3000 : 1000)

export function samples(): string {
  const minutes = Array.from({ length: 4 * 1440 }, (_, nth) => at('04-30 00:00') + nth * 60_000)
  const series = (name: string, job: string, perMinute: (percent: number, time: number) => number): string[] => {
    let count = 0
    return minutes.flatMap((time) => {
      const trouble = JOBS[job]?.find(([from, to]) => at(`05-03 ${from}`) < time && time <= at(`05-03 ${to}`))
      const isDead = trouble && trouble[2] === undefined
      count = isDead ? 0 : count + perMinute(trouble?.[2] ?? 0, time)
      const isUnscraped = job === 'unscraped' && UNSCRAPED[0] < time && time < UNSCRAPED[1]
      return isDead || isUnscraped ? [] : `${name}{job="${job}"} ${count} ${time / 1000}`
    })
  }
  const [fails, recovers] = PROBE_FAILS.map((time) => at(`05-03 ${time}`)) as [number, number]
  return [
    ...minutes.map((time) => `probe_success ${fails < time && time <= recovers ? 0 : 1} ${time / 1000}`),
    ...Object.keys(JOBS).flatMap((job) =>
      series('errors_total', job, (percent) => 10 * percent || (job === 'noisy' ? 5 : 0)),
    ),
    ...series('good_total', 'one', (percent) => 1000 - 10 * percent),
    ...Object.keys(JOBS).flatMap((job) => series('requests_total', job, (_, time) => trafficOf(job, time))),
  ].join('\n')
}

export async function openMeasuredTeam(server: PrometheusServer, job = 'one', slo = '99 3d') {
  const state = { fault: '', requests: 0 }
  const front = createServer((asked, reply) => {
    const path = asked.url?.replace('/counted', '')
    if (path !== asked.url) state.requests++
    if (state.fault === 'down') return asked.socket.destroy()
    if (state.fault === 'slow') return undefined
    if (state.fault === 'partial')
      return reply.end('{"status":"success","warnings":["a store is down"],"data":{"result":[]}}')
    const options = { method: asked.method, headers: asked.headers }
    const passed = request(`${server.url}${path}`, options, (got) =>
      got.pipe(reply.writeHead(got.statusCode ?? 500, got.headers)),
    )
    return asked.pipe(passed.on('error', () => reply.destroy()))
  })
  await once(front.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void front.close().closeAllConnections())
  const url = `http://127.0.0.1:${(front.address() as AddressInfo).port}`
  const prometheus = { url, headers: {}, workspaces: ['W1'] }
  const team = await openTeam({
    prometheus,
    orders: [
      `/slo set checkout ${slo}`,
      `/slo connect name:checkout ${SELECTORS[job] ?? `errors:errors_total{job="${job}"} total:requests_total{job="${job}"}`}`,
      '/slo watch',
    ],
  })
  /** Has the watch find this outage in a message of 10:00, and resolves to its card. */
  async function tell(phases = VAGUE) {
    await team.say('05-03 10:00', 'checkout had errors, because the cache filled up', HOME)
    team.model.reads(finds({ outages: [phases], lines: [{ kind: 'cause', text: 'The cache filled up' }] }), '{}')
    return (await team.tickAt('05-03 10:16', '05-03 10:31'))[0]
  }
  const ledger = () =>
    direct(team.config, 'select share, (ends_at - starts_at) / 60000 as minutes from incidents where removed = 0')
  const page = async (command: string): Promise<string> =>
    ((await team.send(command)).answer as { markdown?: string }).markdown ?? ''
  /** A second replica, which has nothing cached. */
  function openWithoutModel(path = '') {
    const parts = remembering({ store: team.config, prometheus: { ...prometheus, url: url + path } })
    onTestFinished(parts.close)
    return openBot({ ...parts, readsThreads: true, overhears: true })
  }
  /** A call that only a sentence or a button makes. */
  async function run(call: Call) {
    const { reply, updateCards } = await team.main.bot.answer({ call }, team.askerIn(HOME))
    await updateCards?.()
    return reply
  }
  return { ...team, run, front: state, openWithoutModel, tell, ledger, page }
}
