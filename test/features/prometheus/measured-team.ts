// A team whose SLO a real Prometheus measures. It has 1,000 requests a minute, and the budget is 43,200 of them.

import type { PrometheusServer } from '../../support/prometheus.ts'
import { openTeam } from '../../support/team.ts'

/** "05-03 09:00" is that time in 2027, in UTC. */
const at = (time: string): number => Date.parse(`2027-${time.replace(' ', 'T')}Z`)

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
  quieter: [['09:00', '09:30', 20]],
  lasting: [['09:40', '12:00', 20]],
}
/** The minutes of 3 May in which a probe fails. They fill no step. */
const PROBE_FAILS = ['09:02', '09:09'] as const
const SELECTORS: Record<string, string> = {
  probe: 'up:probe_success',
}

/** One job had three times its traffic in April. */
const trafficOf = (job: string, time: number): number =>
  job === 'quieter' && time <= at('05-01 00:00') ? 3000 : 1000

export function samples(): string {
  const minutes = Array.from({ length: 4 * 1440 }, (_, nth) => at('04-30 00:00') + nth * 60_000)
  const series = (name: string, job: string, perMinute: (percent: number, time: number) => number): string[] => {
    let count = 0
    return minutes.flatMap((time) => {
      const trouble = JOBS[job]?.find(([from, to]) => at(`05-03 ${from}`) < time && time <= at(`05-03 ${to}`))
      const isDead = trouble && trouble[2] === undefined
      count = isDead ? 0 : count + perMinute(trouble?.[2] ?? 0, time)
      return isDead ? [] : `${name}{job="${job}"} ${count} ${time / 1000}`
    })
  }
  const [fails, recovers] = PROBE_FAILS.map((time) => at(`05-03 ${time}`)) as [number, number]
  return [
    ...minutes.map((time) => `probe_success ${fails < time && time <= recovers ? 0 : 1} ${time / 1000}`),
    ...Object.keys(JOBS).flatMap((job) => series('errors_total', job, (percent) => 10 * percent)),
    ...Object.keys(JOBS).flatMap((job) => series('requests_total', job, (_, time) => trafficOf(job, time))),
  ].join('\n')
}

export async function openMeasuredTeam(server: PrometheusServer, job = 'one', slo = '99 3d') {
  const team = await openTeam({ PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: 'acme' })
  const setClock = (time: string): Promise<void> =>
    team.wait((at(time) - team.askerOf({}).now.epochMilliseconds) / 60_000)
  const selectors = SELECTORS[job] ?? `errors:errors_total{job="${job}"} total:requests_total{job="${job}"}`
  await setClock('05-02 10:00')
  await team.say(`/slo set checkout ${slo}`)
  await team.say(`/slo connect name:checkout ${selectors}`)
  return {
    ...team,
    setClock,
    ask: async (command: string): Promise<string> => (await team.say(command)).text,
    page: async (command: string): Promise<string> => (await team.say(command)).answer.markdown,
  }
}
