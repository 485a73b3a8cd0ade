// A team whose monitoring sends alerts to the bot's port, and the bodies that its senders write.

import { recordQueries } from '../../src/features/record/queries.ts'
import type { Incident, TimedPhase } from '../../src/store/record.ts'
import { openPort } from './port.ts'
import { openTeam, type Team, type Who } from './team.ts'

/** A time such as "17:05" on the day on which a team's clock begins. */
export const at = (time: string): string => `2027-05-06T${time.padEnd(8, ':00')}Z`

interface Given {
  readonly id?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
}

/** One alert as Alertmanager and Grafana write it. It's on checkout unless it has other labels. */
export const alert = (from: string, to?: string, { id = 'a1', labels, annotations = {} }: Given = {}) => ({
  status: to ? 'resolved' : 'firing',
  labels: { alertname: 'HighErrorRate', ...(labels ?? { slo: 'checkout' }) },
  annotations,
  startsAt: from.includes('T') ? from : at(from),
  endsAt: to ? at(to) : '0001-01-01T00:00:00Z',
  generatorURL: 'http://prometheus.example.org/graph',
  fingerprint: id,
})

export const group = (...alerts: readonly object[]) => ({
  version: '4',
  receiver: 'nines',
  truncatedAlerts: 0,
  alerts,
})

export const pagerDuty = (event: string, time: string, { created = time, urgency = 'high' } = {}) => ({
  event: {
    id: `${event}-${time}`,
    event_type: `incident.${event}`,
    resource_type: 'incident',
    occurred_at: at(time),
    data: {
      id: 'Q1',
      type: 'incident',
      title: 'Errors',
      urgency,
      created_at: at(created),
      service: { summary: 'Checkout' },
    },
  },
})

const clock = (time: number): string => new Date(time).toISOString().slice(11, 16)
const ENDS = { known: '', unknown: '?', none: '…' }

/** Such as "16:00-16:10 3/10, 16:20-17:00…". An unknown end has "?", and one that is still to come "…". */
export const phasesText = ({ phases }: Pick<Incident, 'phases'>): string =>
  (phases as TimedPhase[])
    .map(
      ({ start, end, ending, share }) =>
        `${clock(start)}-${clock(end)}${ENDS[ending]}${share ? ` ${share.value}` : ''}`,
    )
    .join(', ')

export async function incidentsOf({ parts }: Pick<Team, 'parts'>): Promise<Incident[]> {
  const all = await (await parts.store()).use(recordQueries).find('incident', { workspace: 'acme', isRemoved: false })
  return all.sort((a, b) => a.startsAt - b.startsAt)
}

/** Opens the team's port. `token` is for alerts, and the port's own only reads. */
export async function withAlerts(team: Team, who: Who = {}) {
  const owner = { workspace: 'acme', place: who.place ?? 'team', person: 'mia' }
  const port = await openPort(team, { owner, now: () => team.askerOf({}).now })
  const token: string = (await team.say('/nines token alerts', who)).answer.token
  const post = (body: unknown, query = '', bearer = token): Promise<Response> =>
    fetch(`${port.url}/v1/alerts${query}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${bearer}` },
      body: typeof body === 'string' ? body : JSON.stringify(body),
    })
  /** Throws unless the bot takes it. */
  async function deliver(body: unknown, query = ''): Promise<void> {
    const response = await post(body, query)
    if (!response.ok) throw new Error(`${response.status} ${await response.text()}`)
  }
  return {
    ...team,
    port,
    token,
    post,
    deliver,
    fire: (...alerts: readonly object[]) => deliver(group(...alerts)),
    outages: async () => (await incidentsOf(team)).map(phasesText),
    /** The latest version of the last card that was posted. */
    card() {
      const card = team.edits.findLast(({ reference }) => reference === `${team.posts.length}`) ?? team.posts.at(-1)
      if (!card) throw new Error("There's no card")
      return card
    },
  }
}

/** It has the SLO checkout, with 43 minutes of budget. */
export async function openAlerted(...options: Parameters<typeof openTeam>) {
  const team = await openTeam(...options)
  await team.say('/slo set checkout 99.9 30d')
  return withAlerts(team)
}
