// Breakdowns and lookups work on Thanos, VictoriaMetrics and Prometheus 3. A front gives a real Prometheus each one's habit.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { at, openTeam } from '../watching/team.ts'

const NOW = at('05-06 17:00:37')
const SORT_WARNING = 'PromQL warning: sort is ineffective for range queries since results are always ordered by labels'

/** One of two pods has failed 40% of its requests since 16:30. */
function samples(): string {
  const series = (labels: string, valueAt: (minute: number) => number): string[] =>
    Array.from(
      { length: 181 },
      (_, nth) => `requests_total{job="shop",${labels}} ${valueAt(nth)} ${at('05-06 14:00') / 1000 + nth * 60}`,
    )
  const failed = (minute: number): number => 400 * Math.max(0, minute - 150)
  return [
    ...series('pod="wombat",code="500"', failed),
    ...series('pod="wombat",code="200"', (minute) => 1000 * minute - failed(minute)),
    ...series('pod="calm",code="200"', (minute) => 1000 * minute),
  ].join('\n')
}

interface Habit {
  /** May change a request's fields, or answer it in place of the server. */
  readonly before?: (path: string, fields: URLSearchParams) => readonly [status: number, body: object] | undefined
  /** Comes with the result of each query that sorts. */
  readonly warning?: string
}

let server: PrometheusServer

async function openTeamBehind({ before, warning }: Habit) {
  const front = createServer(async (asked, reply) => {
    const { pathname, search } = new URL(asked.url ?? '', server.url)
    const fields = new URLSearchParams(search || (await text(asked)))
    const own = before?.(pathname.replace('/api/v1/', ''), fields)
    if (own) return reply.writeHead(own[0]).end(JSON.stringify(own[1]))
    const got = await fetch(`${server.url}${pathname}?${fields}`)
    const warnings = warning && fields.get('query')?.includes('sort') ? [warning] : []
    return reply.writeHead(got.status).end(JSON.stringify({ ...((await got.json()) as object), warnings }))
  })
  await once(front.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void front.close().closeAllConnections())
  const url = `http://127.0.0.1:${(front.address() as AddressInfo).port}`
  const prometheus = { url, headers: {}, workspaces: ['W1'] }
  const team = await openTeam({ prometheus, env: { NINES_MODEL_METRICS: 'slo' }, orders: [] })
  team.state.now = NOW
  await team.ask('/slo set shop 99 1d')
  const connected = await team.ask(
    '/slo connect name=shop errors=requests_total{job="shop",code="500"} total=requests_total{job="shop"}',
  )
  expect(connected).toContain('Connected')
  /** What the model is told of its query. */
  async function lookUp(options: Record<string, string>): Promise<string> {
    const args = Object.entries(options).map(([name, value]) => ({ name, value }))
    team.model.says(calls('slo ask'), JSON.stringify({ calls: [{ call: 'metrics query', args }] }), wrote('Hm.'))
    await team.ask('why do you think it was failing?', { thread: 't' })
    return team.model.requests.at(-1)?.at(-1) ?? ''
  }
  return { ...team, lookUp }
}

describe.skipIf(!hasPrometheus)('behind a server that', () => {
  beforeAll(async () => {
    server = await startPrometheus([samples()])
    return server.stop
  })

  test("rounds a range to its step, as Thanos does, a lookup's table has its values", async () => {
    const team = await openTeamBehind({
      before(path, fields) {
        const step = Number(fields.get('step'))
        for (const name of path === 'query_range' ? ['start', 'end'] : [])
          fields.set(name, String(Math.floor(Number(fields.get(name)) / step) * step))
        return undefined
      },
    })
    const query = 'sum(requests_total{code="500"})'

    const table = await team.lookUp({ query, from: 'now-20m', to: '16:58', step: '5m' })
    expect(table).toMatch(/16:50 \| 8000\n16:55 \| 10000/)
    expect(table).not.toContain('| -')
    expect(await team.lookUp({ query })).toContain('value: 12000')
  })

  test('has no range that begins in the last 30 seconds, as VictoriaMetrics, the present is still found', async () => {
    const team = await openTeamBehind({
      before: (path, fields) =>
        path === 'query_range' && 1000 * Number(fields.get('start')) > NOW - 30_000
          ? [200, { status: 'success', data: { resultType: 'matrix', result: [] } }]
          : undefined,
    })

    expect(await team.lookUp({ query: 'sum(requests_total{code="500"})' })).toContain('value: 12000')
    expect(await team.lookUp({ query: 'scalar(count(requests_total))' })).toContain('value: 3')
    expect(await team.lookUp({ query: 'requests_total[5m]' })).toContain('belongs in a function')
    expect(await team.ask('/slo connect name=shop up=requests_total')).toContain("isn't always 0 or 1")
  })

  test("refuses to list many series, as VictoriaMetrics does, the model is told that and the metrics' names", async () => {
    const team = await openTeamBehind({
      before: (path) =>
        path === 'series' ? [422, { error: 'the number of matching timeseries exceeds 30000' }] : undefined,
    })

    expect(await team.lookUp({ query: 'requests_total' })).toContain('over 10,000 series')
    expect(team.model.requests.join()).toContain('Its metrics:\nrequests_total')
  })

  test('warns about a query, as Prometheus 3.12 does, the model gets the result and the warning', async () => {
    const team = await openTeamBehind({ warning: SORT_WARNING })
    const table = await team.lookUp({ query: 'sort_desc(sum(requests_total{code="500"}))', from: 'now-5m' })

    expect(table).toContain('12000')
    expect(table).toContain('sort is ineffective for range queries')
  })

  test('warns that a store is down, the model gets no result', async () => {
    const team = await openTeamBehind({ warning: 'store 10.0.0.7 is down' })
    const table = await team.lookUp({ query: 'sort_desc(sum(requests_total{code="500"}))', from: 'now-5m' })

    expect(table).toContain('may be incomplete')
    expect(table).not.toMatch(/12000|10\.0\.0\.7/)
  })
})
