// Counts and edges against the truth, for pods that are scraped at their own offsets, restart and are replaced.

import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Indicator, Step } from '../../../src/core/services/prometheus.ts'
import { findBurns } from '../../../src/features/prometheus/burns.ts'
import { LIMITS, type Limits } from '../../../src/features/prometheus/client.ts'
import { sumOf } from '../../../src/features/prometheus/counts.ts'
import { openPrometheus } from '../../../src/features/prometheus/prometheus.ts'
import {
  hasPrometheus,
  hasVictoriaMetrics,
  type PrometheusServer,
  startPrometheus,
  startVictoriaMetrics,
} from '../../support/prometheus.ts'
import { at, failedIn, SAMPLES } from './pods.ts'

const OBJECTIVE = { allowed: 0.001, windowMs: 86_400_000 }

/** VictoriaMetrics sends series in any order, which changes the last digit of a sum. */
const rounded = (steps: readonly Step[]): unknown =>
  JSON.parse(JSON.stringify(steps), (_, value) => (typeof value === 'number' ? Number(value.toFixed(6)) : value))

describe.each([
  ['Prometheus', hasPrometheus, () => startPrometheus([SAMPLES])],
  ['VictoriaMetrics', hasVictoriaMetrics, () => startVictoriaMetrics(SAMPLES)],
])('on %s', (_, isInstalled, start) => {
  let server: PrometheusServer
  beforeAll(async () => {
    if (isInstalled) server = await start()
  })
  afterAll(() => server?.stop())

  function open(job: string, limits: Partial<Limits> = {}, kind: 'errors' | 'good' = 'errors') {
    const selector = `requests_total{job="${job}",code="${kind === 'good' ? 200 : 500}"}`
    const indicator: Indicator = { kind, selector, total: `requests_total{job="${job}"}` }
    const config = { url: server.url, headers: {}, workspaces: ['W1'] }
    const prometheus = openPrometheus(config, { ...LIMITS, ...limits }).forWorkspace('W1')
    return (now: number) => prometheus.steps(indicator, OBJECTIVE, { from: at('00:00'), to: now }, now)
  }

  const read = (job: string, now = '12:00', limits: Partial<Limits> = {}, kind: 'errors' | 'good' = 'errors') =>
    open(job, limits, kind)(at(now))

  function expectBurn(steps: readonly Step[], job: string, from: string, to: string, share: number): void {
    const [burn, other] = findBurns(steps, OBJECTIVE.allowed)
    expect(other).toBeUndefined()
    expect(burn).toMatchObject({ from: at(from), to: at(to) })
    expect(sumOf(steps).bad / failedIn(job)).toBeCloseTo(1, 2)
    expect((burn?.bad ?? 0) / (burn?.total ?? 0) / share).toBeCloseTo(1, 1)
  }

  describe.skipIf(!isInstalled)('a burn has its errors, its minutes and its share', () => {
    test.each([
      ['restarts', '09:02', '09:33', 0.4],
      ['replaced', '09:02', '09:33', 0.4],
      ['sharp', '09:04', '09:06', 0.5],
      ['early', '09:00', '09:15', 0.2],
      ['looping', '03:07', '10:41', 0.1],
    ])('%s', async (job, from, to, share) => {
      expectBurn(await read(job), job, from, to, share)
    })

    test('from good requests', async () => {
      expectBurn(await read('restarts', '12:00', {}, 'good'), 'restarts', '09:02', '09:33', 0.4)
    })

    test('within a minute, if the samples are too many', async () => {
      const steps = await read('frequent', '12:00', { samples: 300 })
      const [burn] = findBurns(steps, OBJECTIVE.allowed)

      expect(steps.some(({ isRough }) => isRough)).toBe(false)
      expect(burn).toMatchObject({ from: at('09:02'), to: at('09:33') })
      expect(Math.abs((burn?.bad ?? 0) / failedIn('frequent') - 1)).toBeLessThan(0.01)
    })

    test.each(['09:10:45', '09:11:15', '09:12:20', '09:15:20'])('while it runs, at %s', async (now) => {
      const steps = await read('frequent', now)
      const { bad, total } = steps.at(-1)?.rateNow ?? { bad: 0, total: 0 }
      const [burn] = findBurns(steps, OBJECTIVE.allowed)

      expect([bad, total].map(Math.round)).toEqual([1350, 1800])
      expect(burn?.to).toBe(steps.at(-1)?.to)
      expect((burn?.bad ?? 0) / (burn?.total ?? 0)).toBeCloseTo(0.75, 2)
    })

    test("or says that they're rough, if even a sample in five minutes is too much", async () => {
      expect((await read('wide', '12:00', { samples: 200 })).some(({ isRough }) => isRough)).toBe(true)
    })
  })

  describe.skipIf(!isInstalled)('asking again during a burn', () => {
    test.each<[string, Partial<Limits>, 'errors' | 'good']>([
      ['restarts', {}, 'errors'],
      ['restarts', {}, 'good'],
      ['replaced', {}, 'errors'],
      ['interrupted', {}, 'errors'],
      ['interrupted', {}, 'good'],
      ['patchy', {}, 'errors'],
      ['frequent', { samples: 300 }, 'errors'],
    ])('gives the steps of a first answer: %s %o %s', async (job, limits, kind) => {
      const readAgain = open(job, limits, kind)
      for (let now = at('09:03:15'); now < at('09:42'); now += 150_000) {
        const [again, first] = [await readAgain(now), await open(job, limits, kind)(now)].map(rounded)
        expect(again, new Date(now).toISOString()).toEqual(first)
      }
    })

    test('finds errors that have arrived late for a finished step', async () => {
      const readAgain = open('wide')
      const send = fetch
      const lagging = vi.spyOn(globalThis, 'fetch').mockImplementation((url, request) => {
        const body = new URLSearchParams(String(request?.body))
        body.set('query', body.get('query')?.replaceAll('code="500"', 'code="500",pod!="0-0"') ?? '')
        return send(url, { ...request, body })
      })
      onTestFinished(() => lagging.mockRestore())
      await readAgain(at('09:17:15'))
      await readAgain(at('09:18:15'))
      lagging.mockRestore()

      expect(sumOf(await readAgain(at('09:18:45'))).bad).toBe(sumOf(await read('wide', '09:18:45')).bad)
    })

    test('takes the running step from the raw samples, and reads none once the burn is over', async () => {
      const readAgain = open('frequent')
      const sent = vi.spyOn(globalThis, 'fetch')
      onTestFinished(() => sent.mockRestore())
      async function pathsAt(time: string): Promise<string[]> {
        sent.mockClear()
        await readAgain(at(time))
        return sent.mock.calls.map(([url]) => String(url).split('/').at(-1) ?? '').sort()
      }

      await pathsAt('09:25:15')
      await pathsAt('09:26:15')
      expect(await pathsAt('09:27:15')).toEqual(['query', 'query', 'query', 'query_range'])
      await pathsAt('10:01:15')
      expect(await pathsAt('10:02:15')).toEqual(Array(8).fill('query_range'))
    })
  })

  test.skipIf(!isInstalled)('a gap runs from the last sample to the first', async () => {
    const steps = await read('dead')
    const gaps = steps.flatMap(({ to }, nth) => ((steps[nth + 1]?.from ?? to) > to ? [to, steps[nth + 1]?.from] : []))

    expect(gaps).toEqual([at('09:02'), at('09:43')])
    expect(steps.filter(({ total }) => total === 0).map(({ from }) => from < at('00:05'))).not.toContain(false)
  })
})
