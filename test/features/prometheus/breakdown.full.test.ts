// /slo breakdown against a real Prometheus: what it finds, its limits, and who gets label values.

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import type { GraphStretch, OutageGraph } from '../../../src/core/pictures/outage-graph.ts'
import type { Block } from '../../../src/core/reply.ts'
import { LIMITS, type Limits } from '../../../src/features/prometheus/client.ts'
import type { PrometheusConfig } from '../../../src/features/prometheus/config.ts'
import { openPrometheus } from '../../../src/features/prometheus/prometheus.ts'
import { callTool, openApi } from '../../adapters/mcp/run-api.ts'
import {
  hasPrometheus,
  hasVictoriaMetrics,
  type PrometheusServer,
  startPrometheus,
  startVictoriaMetrics,
} from '../../support/prometheus.ts'
import { openBot, remembering } from '../../support/world.ts'
import { openChannel } from './channel.ts'
import { connectingTo, failedIn, labelledSamples, MARKER, ROLLOUT_REVIEW } from './labelled.ts'
import { NOW } from './outages.ts'

const LOG = '/slo log checkout 14:00-14:30'
const at = (time: string): number => Date.parse(`2026-06-18T${time}Z`)
const OUTAGE = { from: at('14:00'), to: at('14:30'), isWholeBurn: true }
const totalOf = (job: string): string => `http_requests_total{job="${job}"}`
const errorsOf = (job: string) =>
  ({ kind: 'errors', selector: `http_requests_total{job="${job}",code=~"5.."}`, total: totalOf(job) }) as const

describe.skipIf(!hasPrometheus)('with a real Prometheus', () => {
  let server: PrometheusServer
  let config: PrometheusConfig
  let bot: Bot

  beforeAll(async () => {
    server = await startPrometheus([labelledSamples()])
    config = { url: server.url, headers: {}, workspaces: ['W1'] }
  })
  // Each test's first incident is #1.
  beforeEach(async () => {
    const parts = remembering({ prometheus: config })
    await parts.store()
    bot = await openBot(parts)
  })
  afterAll(() => server?.stop())

  async function team(job: string, said: readonly string[] = [LOG], given: Partial<Asker> = {}) {
    const channel = openChannel(bot, { now: NOW, conversation: { id: 'thread' }, ...given })
    for (const line of [...connectingTo(job), ...said]) await channel.say(line)
    // Otherwise its series would be closed to the next test's channel.
    onTestFinished(async () => void (await channel.say('/slo disconnect checkout')))
    return channel
  }
  const limitedTo = (limits: Partial<Limits>) => openPrometheus(config, { ...LIMITS, ...limits }).forWorkspace('W1')

  test.each([
    [
      'pod',
      { pod: [`${MARKER}-2a`] },
      /^Only pod quokka-2a failed: 60% there.*code 503.*Pod quokka-2a restarted 12 min/,
    ],
    ['corner', { region: ['eu-west'], route: ['/cart'] }, /^Only route \/cart in region eu-west failed: 62% there/],
    ['rollout', { version: ['v1.3'] }, /Version v1.3 first appeared 4 minutes before the start/],
    ['pinging', { route: ['<!channel> @everyone'] }, /Traffic was about as on the day before/],
  ])('it names the slice of "%s"', async (job, labels, words) => {
    const { answer, text } = await (await team(job)).say('/slo breakdown')

    expect(answer).toMatchObject({ finding: 'slice', where: [{ labels }] })
    expect(Number(answer.badEvents) / failedIn(job)).toBeCloseTo(1, 1)
    expect(text).toMatch(words)
    expect(text).not.toMatch(/cause/)
  })

  test('the manual shows what it answers', async () => {
    const { text } = await (await team('rollout', ROLLOUT_REVIEW)).say('/slo breakdown')

    expect(readFileSync('docs/prometheus.md', 'utf8').replaceAll('**', '')).toContain(`> ${text.split('\n')[0]}\n`)
  })

  test("an outage's breakdown outlasts Prometheus' data, but not other selectors", async () => {
    const parts = remembering({ prometheus: config })
    await parts.store()
    const who = { now: NOW, place: 'kept' }
    const first = openChannel(await openBot(parts), who)
    for (const line of [...connectingTo('pod'), LOG]) await first.say(line)
    const { answer } = await first.say('/slo breakdown 1 by=route')
    const forgetful = { ...limitedTo({}), steps: async () => [] }
    const later = openChannel(await openBot({ ...parts, prometheus: () => forgetful }), who)

    expect((await later.say('/slo breakdown 1 by=route')).answer).toEqual(answer)
    await first.say('/slo edit 1 14:01-14:30')
    expect((await later.say('/slo breakdown 1 by=route')).answer).toEqual(answer)
    await first.say(connectingTo('even')[1] ?? '')
    expect((await later.say('/slo breakdown 1')).text).toContain('no data for that time')
  })

  test("series with far more errors than the SLO has counted aren't broken down", async () => {
    const parts = remembering({ prometheus: config })
    await parts.store()
    const real = limitedTo({})
    const breakdown: typeof real.breakdown = async (...asked) => {
      const found = await real.breakdown(...asked)
      return { ...found, bad: 2 * found.bad }
    }
    const bot = await openBot({ ...parts, prometheus: () => ({ ...real, breakdown }) })
    const { say } = openChannel(bot, { now: NOW, place: 'doubled' })
    for (const line of [...connectingTo('pod'), LOG]) await say(line)

    const { answer, text } = await say('/slo breakdown 1')

    expect([answer.type, text]).toEqual(['refusal', expect.stringContaining("don't add up to the SLO's errors")])
  })

  test('only an even outage is called even', async () => {
    const [even, twice] = [await team('even'), await team('twice')]

    expect((await even.say('/slo breakdown')).text).toMatch(/failed evenly.*no pod, region or route stands out/)
    const { answer, text } = await twice.say('/slo breakdown')
    expect(answer).toMatchObject({ finding: 'uneven', where: [] })
    expect(text).not.toContain('evenly')
  })

  test("times that people gave too late give way to the burn's", async () => {
    const { answer } = await (await team('corner', ['/slo log checkout 14:20-14:45'])).say('/slo breakdown')

    expect(answer).toMatchObject({ from: '2026-06-18T14:00:00Z', to: '2026-06-18T14:30:00Z', finding: 'slice' })
  })

  test.each(['/slo breakdown', '/slo breakdown checkout by route', '/slo breakdown period="13:00-15:00" by=Routes'])(
    'it needs no incident: %s',
    async (asked) => {
      expect((await (await team('corner', [])).say(asked)).answer).toMatchObject({ finding: 'slice' })
    },
  )

  test("a button lists a label's values", async () => {
    const channel = await team('corner')
    await channel.say('/slo breakdown')

    expect((await channel.press('By route')).text).toMatch(/\/cart \| 11,1\d\d \| 36,\d+ \| 31%/)
  })

  test.each([
    ['/slo breakdown 1 by=colour', 'they have code, job, pod, region, route and version'],
    ['/slo breakdown 1 period=yesterday', 'not both'],
    ['/slo breakdown period=2026-06-01', 'no data for that time'],
    ['/slo breakdown period=90d', '31 days at most'],
    ['/slo breakdown 7', '#7'],
  ])('%s is refused', async (asked, why) => {
    const { answer, text } = await (await team('pod')).say(asked)

    expect([answer.type, text]).toEqual(['refusal', expect.stringContaining(why)])
  })

  test.each(['/slo breakdown', '/slo breakdown checkout'])(
    '%s says that it needs Prometheus before it asks for an incident',
    async (asked) => {
      const { say } = await team('pod', [LOG, '/slo log checkout 10:00-10:05', '/slo disconnect checkout'])

      expect((await say(asked, { conversation: { id: 'other' } })).answer).toMatchObject({ code: 'not-connected' })
    },
  )

  test('good requests give the same slice as errors', async () => {
    const good = {
      kind: 'good',
      selector: 'http_requests_total{job="corner",code="200"}',
      total: totalOf('corner'),
    } as const

    const found = await limitedTo({}).breakdown(good, OUTAGE, NOW.epochMilliseconds)

    expect(found.finding).toMatchObject({ slice: { region: ['eu-west'], route: ['/cart'] } })
    expect(found.bad / failedIn('corner')).toBeCloseTo(1, 1)
  })

  test.each(['pod', 'rollout'])(
    'past the limit on samples, a sum for each series finds the same: %s',
    async (job) => {
      const long = { ...OUTAGE, from: at('02:00') }
      const read = (limits: Partial<Limits>) =>
        limitedTo(limits).breakdown(errorsOf(job), long, NOW.epochMilliseconds)
      const [raw, summed] = [await read({}), await read({ samples: 2500 })]

      expect(summed.finding).toMatchObject({ kind: 'slice', slice: 'slice' in raw.finding && raw.finding.slice })
      expect(summed.bad / raw.bad).toBeCloseTo(1, 1)
      expect(summed.total / raw.total).toBeCloseTo(1, 1)
    },
  )

  test('past the limit on series, it refuses', async () => {
    const read = limitedTo({ series: 20 }).breakdown(errorsOf('pod'), OUTAGE, NOW.epochMilliseconds)

    await expect(read).rejects.toThrow('over 20 series')
  })

  test('an assistant gets it as a tool', async () => {
    const api = await openApi({ prometheus: config })
    api.setClock(NOW)
    for (const command of [...connectingTo('pod'), '/slo log checkout 2026-06-18 14:00-14:30 UTC'])
      await api.chat.send({ command }, { now: NOW })
    const client = await api.connect(await api.token({ now: NOW }))

    const { data } = await callTool(client, 'get_breakdown', { incident: '1', by: 'region' })

    expect(data).toMatchObject({ where: [{ labels: { pod: [`${MARKER}-2a`] } }], by: { label: 'region' } })
  })

  const graphIn = ({ blocks }: { readonly blocks: readonly Block[] }) =>
    blocks.find((block) => block.kind === 'picture')?.overview as OutageGraph

  test.each([
    ['pod', 'pod quokka-2a', 0.6],
    ['rollout', 'version v1.3', 0.4],
  ])('the graph of "%s" has the slice, without a dip, beside a calm rest', async (job, name, share) => {
    const { steps, slice, spells } = graphIn(await (await team(job)).say('/slo graph'))

    const [{ from, to }] = spells as [GraphStretch]
    const during = steps.filter((step) => step.from >= from && step.to <= to)
    expect(slice?.name).toBe(name)
    expect(during.map((step) => step.share)).toEqual(Array(6).fill(expect.closeTo(share, 1)))
    expect(Math.max(...(slice?.rest ?? []).map((step) => step.share))).toBeLessThan(0.002)
  })

  test.each(['/slo graph checkout 24h', '/slo graph period=today', '/slo graph period="this week"'])(
    'a period has its burn marked: %s',
    async (asked) => {
      const reply = await (await team('even')).say(asked)

      expect(reply.answer).toMatchObject({ type: 'outage-graph', peakRatio: expect.closeTo(0.2, 1) })
      expect(graphIn(reply).marks).toMatchObject([{ text: '18 Jun 14:00: 20% for 30 minutes (#1)' }])
    },
  )

  test('its marks prefer the trigger, what was tried and the fix', async () => {
    const others = [1, 2, 3, 4, 5, 6].map((nth) => `timeline: 14:0${nth} remark number ${nth}`)
    const turns = ['trigger: 13:56 a release went out', 'tried: 14:12 restarted the pod', 'fix: rolled back at 14:29']

    const { marks } = graphIn(await (await team('even', [LOG, ...others, ...turns])).say('/slo graph'))

    expect(marks.map(({ text }) => text).join()).toMatch(/^13:56 Trigger.*14:12 Tried.*14:29 Fix/)
  })

  test.each([LOG, 'checkout was down today from 14:00 to 14:30'])(
    'a card has a line and a button, and so has a graph: %s',
    async (said) => {
      const channel = await team('corner', [said])

      for (const asked of ['/slo review part=card', '/slo graph']) {
        expect((await channel.say(asked)).text).toContain('Only route /cart in region eu-west failed: 62% there')
        expect((await channel.press('Where did it fail?')).answer).toMatchObject({ finding: 'slice' })
      }
    },
  )

  test('a postmortem has all of it, but not in its text for customers', async () => {
    const { markdown } = (await (await team('rollout')).say('/slo postmortem')).answer

    expect(markdown).toMatch(/## Where it failed\n\n\*\*Only version v1.3 failed.*first appeared/)
    expect(String(markdown).split('For customers')[1]).not.toContain('v1.3')
  })

  describe('label values', () => {
    const ASKED = [
      '/slo breakdown 1',
      '/slo breakdown 1 by=pod',
      '/slo graph 1',
      '/slo postmortem 1',
      '/slo review 1 card',
      '/slo graph period=today',
    ]

    test('reach a member in each of these', async () => {
      const { say } = await team('pod')

      for (const asked of ASKED) expect(JSON.stringify(await say(asked)), asked).toContain(MARKER)
    })

    test.each<[string, Partial<Asker>]>([
      ['a guest', { isRestricted: async () => true }],
      ["another company's user", { isOutsider: true, hasOutsiders: async () => true }],
      ["another team's channel", { place: 'other' }],
    ])('never reach %s', async (_, who) => {
      const { say } = await team('pod', [LOG, '/slo set checkout 99.9 shared'])

      for (const asked of ASKED) expect(JSON.stringify(await say(asked, who))).not.toContain(MARKER)
    })

    test('only go to the asker where another company reads', async () => {
      const { say } = await team('pod', [LOG], { hasOutsiders: async () => true })

      const replies = []
      for (const asked of ASKED) replies.push(await say(asked))

      expect(replies[0]).toMatchObject({ to: 'asker', text: expect.stringContaining(MARKER) })
      expect(JSON.stringify(replies[0]?.blocks)).not.toContain('"Share"')
      expect(JSON.stringify(replies.slice(2))).not.toContain(MARKER)
    })
  })
})

test.skipIf(!hasVictoriaMetrics)('VictoriaMetrics gives the same, from samples and from sums', async () => {
  const server = await startVictoriaMetrics(labelledSamples(['pod', 'rollout']))
  onTestFinished(server.stop)
  const config = { url: server.url, headers: {}, workspaces: ['W1'] }

  for (const [samples, from] of [
    [LIMITS.samples, '14:00'],
    [2500, '02:00'],
  ] as const) {
    const prometheus = openPrometheus(config, { ...LIMITS, samples }).forWorkspace('W1')
    const read = (job: string) =>
      prometheus.breakdown(errorsOf(job), { ...OUTAGE, from: at(from) }, NOW.epochMilliseconds)
    const [pod, rollout] = [await read('pod'), await read('rollout')]

    expect([pod.finding, rollout.finding]).toMatchObject([
      { slice: { pod: [`${MARKER}-2a`] } },
      { slice: { version: ['v1.3'] } },
    ])
    expect(rollout.finding).toMatchObject({ bad: expect.closeTo(failedIn('rollout'), -2) })
    if (from === '02:00') continue
    expect(pod.changes).toEqual([{ at: at('14:12'), kind: 'restarted', label: 'pod', value: `${MARKER}-2a` }])
    expect(rollout.changes.filter(({ label }) => label === 'version')).toMatchObject([
      { kind: 'appeared', at: at('13:56') },
      { kind: 'vanished', at: expect.closeTo(at('14:30'), -5.5) },
    ])
    const steps = await prometheus.sliceSteps(errorsOf('rollout'), { version: ['v1.3'] }, OUTAGE)
    expect(steps.map(({ inside }) => inside.bad / inside.total)).toEqual(Array(6).fill(expect.closeTo(0.4, 2)))
  }
})
