// Made-up traffic for a team whose SLO a real Prometheus measures. Each job has 1,000 requests a minute, so 99% over 3 days allows 43,200.

import type { PrometheusServer } from './prometheus.ts'
import { openTeam, type Team } from './team.ts'

const TODAY = '2027-05-06'
const at = (time: string): number => Date.parse(`${TODAY}T${time}Z`)

/** Each job's troubles today, with the percentage that fails. Without one, it's dead. The team's clock says 17:00. */
const JOBS = {
  calm: [],
  burnt: [['09:00', '09:30', 20]],
  full: [['15:00', '16:00', 100]],
  high: [['16:30', '19:00', 7.8]],
  six: [['16:30', '19:00', 6]],
  young: [['16:57', '19:00', 7.8]],
  low: [['16:00', '19:00', 3]],
  later: [['17:20', '19:00', 7.8]],
  ending: [['16:40', '17:05', 20]],
  eases: [
    ['16:40', '17:00', 20],
    ['17:00', '17:30', 10],
  ],
  twice: [
    ['09:00', '09:10', 20],
    ['17:20', '18:10', 100],
  ],
  worsens: [
    ['16:30', '17:30', 16],
    ['17:30', '19:00', 100],
  ],
  vanishes: [['08:20', '09:06']],
  silent: [['16:30', '19:00']],
} as const satisfies Record<string, readonly (readonly [from: string, to: string, percent?: number])[]>
export type Job = keyof typeof JOBS

export function samples(): string {
  const minutes = Array.from({ length: 4 * 1440 }, (_, nth) => at('19:00') - (4 * 1440 - nth) * 60_000)
  const series = (name: string, job: Job, perMinute: (percent: number) => number): string[] => {
    let count = 0
    return minutes.flatMap((time) => {
      const troubles: readonly (readonly [string, string, number?])[] = JOBS[job]
      const trouble = troubles.find(([from, to]) => at(from) < time && time <= at(to))
      const isDead = trouble && trouble[2] === undefined
      count = isDead ? 0 : count + perMinute(trouble?.[2] ?? 0)
      return isDead ? [] : `${name}{job="${job}"} ${Math.round(count)} ${time / 1000}`
    })
  }
  const jobs = Object.keys(JOBS) as Job[]
  return [
    ...jobs.flatMap((job) => series('errors_total', job, (percent) => 10 * percent)),
    ...jobs.flatMap((job) => series('requests_total', job, () => 1000)),
  ].join('\n')
}

export async function openMeasuredTeam(
  { url }: Pick<PrometheusServer, 'url'>,
  job: Job,
  slo = '99 3d',
): Promise<Team> {
  const team = await openTeam({ PROMETHEUS_URL: url, PROMETHEUS_WORKSPACES: 'acme' })
  await team.say(`/slo set checkout ${slo}`)
  await team.say(`/slo connect name:checkout errors:errors_total{job="${job}"} total:requests_total{job="${job}"}`)
  return team
}
