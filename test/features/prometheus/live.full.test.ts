// Budgets, burns and discovery against a real Prometheus. At 99% over three days, 43,200 of 4,320,000 requests may fail.

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import { checkPrometheus } from '../../../src/cli/doctor.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { sloCall } from '../../../src/core/call.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { commands } from '../../../src/features/index.ts'
import { createClient, LIMITS } from '../../../src/features/prometheus/client.ts'
import type { PrometheusConfig } from '../../../src/features/prometheus/config.ts'
import { openPrometheus } from '../../../src/features/prometheus/prometheus.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../../support/prometheus.ts'
import { openBot, remembering } from '../../support/world.ts'
import { openChannel } from './channel.ts'
import { storeIndicator } from './stored-indicator.ts'
import { ago, NOW, RULES, SAMPLES, selectorsOf } from './traffic.ts'

const LATENCY = 'good:http_request_duration_seconds_bucket{le="1"} total:http_request_duration_seconds_count'
const jobs = (le: string) => `good:job_micros_bucket{${le}} total:job_micros_count`
const spending = (failed: number) => ({ spentRatio: expect.closeTo(failed / 43_200, 2) })

describe.skipIf(!hasPrometheus)('with a real Prometheus', () => {
  let server: PrometheusServer
  let config: PrometheusConfig
  let parts: ReturnType<typeof remembering>
  let bot: Bot
  const posts: string[] = []

  beforeAll(async () => {
    server = await startPrometheus([SAMPLES], RULES)
    config = { url: server.url, headers: {}, workspaces: ['W1'] }
    parts = remembering({
      prometheus: config,
      poster: {
        post: async (_, __, reply) => ({ outcome: 'posted', reference: String(posts.push(plainReply(reply))) }),
        edit: async (_, reference) => ({ outcome: 'posted', reference }),
      },
    })
    await parts.store()
    bot = await openBot(parts)
  })
  afterAll(() => server?.stop())

  async function connected(job: string, selectors = selectorsOf(job)) {
    const channel = openChannel(bot, { now: NOW, conversation: { id: 'thread' } })
    await channel.say('/slo set checkout 99 3d')
    const reply = await channel.say(`/slo connect name:checkout ${selectors}`)
    return { ...channel, reply, left: async () => (await channel.say('/slo checkout')).answer }
  }

  test.each([
    ['shop', '14:02-14:32', false],
    ['dead', '10:02-10:42', true],
  ])('on %s, an unlogged review of %s only counts if Prometheus has no data for it', async (job, times, counts) => {
    const { say } = await connected(job)
    const left = Number((await say('/slo checkout')).answer.remainingSeconds)
    await say(`/slo tell name=checkout when="yesterday ${times}" share=100%`)
    const next = { conversation: { id: 'next' } }
    const { answer } = await say('/slo checkout', next)
    const { remainingSeconds = left } = (answer.unconfirmed ?? {}) as { remainingSeconds?: number }
    expect(remainingSeconds < left).toBe(counts)
    expect((await say('/slo incidents', next)).text).toContain('1 unconfirmed incident')
  })

  test.each([
    ['a restart', 'shop', 7000],
    ['errors that are the first of their series', 'churn', 12],
    ['a gap in the scrapes', 'unscraped', 5000],
    ['a renamed label', 'renamed', 0],
  ])('every error counts once despite %s', async (_, job, badEvents) => {
    const answer = await (await connected(job)).left()
    expect(answer).toMatchObject({ source: 'prometheus', basis: 'events', badEvents, ...spending(badEvents) })
    expect(Number(answer.totalEvents) / 4_320_000).toBeCloseTo(1, 2)
  })

  test('the report has the measured budget, with a picture, and says how little data the month has', async () => {
    const { answer, blocks } = await (await connected('shop')).say('/slo report')
    expect(answer).toMatchObject({ slos: [{ source: 'prometheus', met: true }] })
    expect(answer.markdown).toMatch(/Prometheus, with only \d days of data/)
    // Its pace is 12%, for four days of data, and the month has 12.5 days to go.
    expect(answer.markdown).toContain('| 99% | 2.9%')
    expect(JSON.stringify(blocks[0])).toContain('only 4 days of data')
    expect(blocks.map(({ kind }) => kind)).toContain('picture')
  })

  test('what was counted before the data begins is left out, and the answer says how little there is', async () => {
    const { answer, text } = await (await connected('young')).say('/slo checkout')
    expect(answer).toMatchObject({ badEvents: 0, coveredRatio: expect.closeTo(1 / 3, 2) })
    expect(text).toContain('only 1 day of data')
  })

  test.each([
    ['a bucket whose label changed its spelling', LATENCY, spending(21_600)],
    ['a bound that became 1e+06', jobs('le="1000000"'), { spentRatio: expect.closeTo(1, 2) }],
    ['a bound that was 1000000', jobs('le="1e6"'), { spentRatio: expect.closeTo(1, 2) }],
    ['a pattern for one bound', jobs('le=~"1|1[.]0"'), { spentRatio: expect.closeTo(5, 2) }],
    [
      'a bucket that was dropped',
      LATENCY.replace('"1"', '"2.5"'),
      { badEvents: 0, coveredRatio: expect.closeTo(2 / 3, 2) },
    ],
    [
      'good requests',
      'good:`http_requests_total{job=“shop”, code="200"}` total: http_requests_total{job=\'shop\'}',
      { badEvents: 7000 },
    ],
    ['a gauge', 'up:probe_success', { basis: 'time', spentSeconds: 1800 }],
  ])('it reads %s', async (_, selectors, expected) => {
    expect(await (await connected('', selectors)).left()).toMatchObject(expected)
  })

  test('the lines in the manual connect', async () => {
    const page = readFileSync(new URL('../../../docs/prometheus.md', import.meta.url), 'utf8')
    const lines = page.match(/(?<=`\/slo connect name:checkout )[^`]+/g) ?? []
    expect(lines).toHaveLength(3)
    for (const line of lines) expect((await connected('', line)).reply.answer).toMatchObject({ connected: true })
  })

  test('a calendar window starts in its zone, and queries use the time of the message', async () => {
    const { say } = await connected('shop')
    await say('/slo set checkout 99 calendar week', { zone: async () => 'Asia/Tokyo' })
    const { answer, text } = await say('/slo checkout', { now: NOW.subtract({ minutes: ago(17, '14:14') }) })
    expect(answer).toMatchObject({ badEvents: 1000 + 11 * 200 })
    expect(Number(answer.totalEvents) / 1000 / (ago(14, '15:00') - ago(17, '14:14'))).toBeCloseTo(1, 2)
    expect(text).toContain('so far')
  })

  test('the working has the queries and a chart that ends at what is left', async () => {
    const { press } = await connected('shop')
    const { text, blocks } = await press('Show the working')
    expect(text).toContain('sum(increase(http_requests_total{job="shop"}[5m]))')
    expect(blocks.find((block) => block.kind === 'chart')?.chart.series[0]?.values.at(-1)).toBe(84)
  })

  test('answers have the declared fields', async () => {
    const { say } = await connected('shop')
    for (const line of ['', 'checkout', 'burns', 'discover', 'log yesterday 14:00-15:00', 'disconnect'])
      expect(
        commands.find(({ name }) => name === 'slo')?.answer.safeParse((await say(`/slo ${line}`)).answer).error,
      ).toBeUndefined()
  })

  test.each([
    ['shop', /^Yes.*from Prometheus/],
    ['stopped', /^That depends\. .* no data since today 11:00/],
    ['deserted', /^That depends\. .* no requests since today 11:00/],
    ['burning', /^No, hold releases.* burning/],
    ['idle', /^I can't tell.*no requests/],
  ])('"can we deploy?" on %s', { tags: 'guessing' }, async (job, expected) => {
    expect((await (await connected(job)).say('can we deploy?')).text).toMatch(expected)
  })

  test('an override covers the burn that was going on, and none that began later', async () => {
    const { say, who } = await connected('burning')
    await say('/slo override 3d shipping the fix', { now: who.now.subtract({ hours: 24 }) })
    expect((await say('/slo deploy')).text).toMatch(/^No.*The override doesn't cover/s)
    await say('/slo override 1h shipping the next fix')
    expect((await say('/slo deploy')).text).toMatch(/^Yes.*has opened the gate/)
  })

  test.each([
    [83, /^Yes.* 84% of the budget left/, true],
    [84, /^No.* you have 83\.8%/, false],
  ])('the measured budget has to reach a minimum of %i', { tags: 'guessing' }, async (min, verdict, allowed) => {
    const { say, who } = await connected('shop')
    await say(`/slo policy min=${min}`)

    expect((await say('can we deploy?')).text).toMatch(verdict)
    expect((await bot.answer({ call: sloCall('gate') }, who)).reply.answer).toMatchObject({ allowed })
  })

  test("a running month's pace is the share that it has used", async () => {
    const { say } = await connected('shop')
    const { text } = await say('/slo show checkout figure=burn period="this month"')

    expect(text).toMatch(/burn rate is 0\.12\. 88% of the budget left/)
  })

  test.each([
    [selectorsOf('shpo'), 'No series matches'],
    ['errors:erors_total total:http_requests_total', 'no metric called'],
    [LATENCY.replace('"1"', '"0.3"'), '1 or 2.5'],
    [LATENCY.replace('{le="1"}', ''), 'Which bucket'],
    [jobs('le=~"1|1.0"'), 'the buckets 1 and 120'],
    [jobs('le!="120"'), 'Which bucket'],
    ['good:{__name__="job_micros_bucket"} total:job_micros_count', 'the buckets 1, 120 and 1000000'],
    ['good:job_micros_bucket{le="1"} total:job_micros_bucket{le=~"1.+"}', 'for total: matches'],
    [LATENCY.replace('good', 'errors'), 'fast enough'],
    ['errors:http_requests_total total:http_requests_total{code="500"}', 'more errors'],
    ['good:http_requests_total{job="shop"} total:http_requests_total{job="shop",code="200"}', 'more good'],
    ['good:http_requests_total total:http_requests_total', 'the same'],
    ['errors:queue_length total:http_requests_total', 'up and down'],
    ['up:queue_length', '0 or 1'],
    ['up:{job="shop"}', 'name of a metric'],
    ['up:{__name__=~".+"}', 'name of a metric'],
    ['up:probe_success{job="shop"', 'valid selector'],
    ['up:probe_success or queue_length', 'only the metric'],
    ['up:probe_success{job="$job"}', 'variable'],
    ['errors:http_requests_total', 'Which series'],
    ['from:nothing', 'no SLO of Sloth'],
  ])('connecting refuses %s and changes nothing', async (selectors, why) => {
    const { reply, left } = await connected('', selectors)
    expect(reply.answer).toMatchObject({ type: 'refusal', message: expect.stringContaining(why) })
    expect(await left()).toMatchObject({ source: 'ledger' })
  })

  test('a selector that matches several buckets is refused with a line that works', async () => {
    const { reply, say, left } = await connected('', jobs('le=~"1|1.0",job!="a,b"'))
    const line = `/slo connect ${jobs('job!="a,b",le="1"')}`
    expect(reply.text).toContain(line)
    await say(line)
    expect(await left()).toMatchObject({ spentRatio: expect.closeTo(5, 2) })
  })

  test('a stored selector that matches several buckets gives no figure and no yes', {
    tags: 'guessing',
  }, async () => {
    const { say, who, left } = await connected('', jobs('le="1"'))
    const selector = 'job_micros_bucket{le=~"1|1.0"}'
    await storeIndicator(await parts.store(), who, { kind: 'good', selector, total: 'job_micros_count' })
    expect(await left()).toMatchObject({ type: 'refusal' })
    for (const line of ['can we deploy?', '/slo burns checkout'])
      expect((await say(line)).text).toContain(`Connect it again with ${jobs('le="1"')}`)
  })

  test("connecting warns if the errors lack one of the total's labels", async () => {
    const total = 'total:http_requests_total{job="shop"}'
    const said = async (labels: string) =>
      (await connected('', `errors:http_requests_total{${labels}} ${total}`)).reply.text
    expect(await said('code="500"')).toContain('Only total: has the label “job”')
    expect(await said('code="500",job=~"shop"')).not.toContain('Only total:')
  })

  test('the channel sees connecting and disconnecting, and can undo both', async () => {
    const { reply, press, say, left } = await connected('dead')
    expect(reply).toMatchObject({ to: 'place', text: expect.stringContaining('none so far') })
    await press('Undo')
    expect((await say('can we deploy?')).text).not.toContain('Prometheus')
    await say(`/slo connect ${selectorsOf('shop')}`)
    expect((await say('/slo disconnect')).answer).not.toHaveProperty('connected')
    await press('Undo')
    expect(await left()).toMatchObject({ badEvents: 7000 })
  })

  test('a burn is found to the minute, and logging it adds nothing', async () => {
    const { say, press, left } = await connected('shop')
    const times = { from: '2026-06-17T14:02:00Z', to: '2026-06-17T14:32:00Z' }
    expect((await say('/slo burns yesterday afternoon')).answer.burns).toMatchObject([
      { ...times, badEvents: 6000, ...spending(6000) },
    ])
    expect((await press('Log it')).answer).toMatchObject({ ...times, share: 0.2 })
    expect(await left()).toMatchObject(spending(7000))
    await say('/slo log 2026-06-16 02:55-03:20 bad deploy')
    expect((await say('/slo burns')).text).toMatch(/1,000 requests failed.*#\d+: bad deploy/)
  })

  test.each([
    ['yesterday 08:00-08:30', 7000, 'in front of the service'],
    ['yesterday 30m', 7000, 'no time of day'],
    ['yesterday 14:02-14:32 planned', 1000, '1,000 of 4.28 million'],
  ])('logging %s leaves %d errors', async (when, badEvents, says) => {
    const { say, left } = await connected('shop')
    expect((await say(`/slo log ${when}`)).text).toContain(says)
    expect(await left()).toMatchObject({ badEvents, ...spending(badEvents) })
  })

  test.each(['/slo log yesterday 14:02-14:32', 'checkout was completely down yesterday from 14:02 to 14:32'])(
    'excluding “%s” leaves out the errors of that time',
    { tags: 'guessing' },
    async (told) => {
      const { say, left } = await connected('shop')
      const [, number] = /#(\d+)/.exec((await say(told)).text) ?? []
      await say(`/slo exclude ${number} the CDN`)
      expect(await left()).toMatchObject(spending(1000))
      await say(`/slo include ${number}`)
      expect(await left()).toMatchObject(spending(7000))
    },
  )

  test('"log it" means the burn that was found last', { tags: 'guessing' }, async () => {
    const { say } = await connected('shop')
    await say('what happened yesterday?')
    await say('and on Tuesday?')
    expect((await say('log it')).answer).toMatchObject({ from: '2026-06-16T03:00:00Z', seconds: 600, share: 0.1 })
  })

  test.each(['discover', 'connect up:probe_success'])("somebody from another company can't %s", async (line) => {
    const { say } = await connected('shop')
    expect((await say(`/slo ${line}`, { isOutsider: true })).answer).toMatchObject({ code: 'not-yours' })
  })

  test('a gap is offered for logging, and then counts as an estimate', async () => {
    const { say, press, who } = await connected('dead')
    const gate = await bot.read(sloCall('gate'), who)
    expect(plainReply(gate)).toContain('Nothing was counted for 41 minutes')
    expect((await say('/slo checkout')).text).toContain('Nothing was counted for 41 minutes')
    await press('Log the gap')
    await say('/slo edit last yesterday 10:02-10:42')
    expect(await say('/slo checkout')).toMatchObject({
      answer: { badEvents: 0, ...spending(40_000) },
      text: expect.stringContaining('estimated'),
    })
  })

  test('if the counters ran on through a gap, a burn has no known time and logging adds nothing', async () => {
    const { say, left } = await connected('unscraped')
    expect((await say('/slo burns')).answer.burns).toMatchObject([{ badEvents: 5000, timeUnknown: true }])
    await say('/slo log 2026-06-16 23:00-23:05')
    expect(await left()).toMatchObject(spending(5000))
  })

  test.each([
    ["what if we're down another 10 minutes?", 17_000],
    ["we were down yesterday 14:02-14:32, what's left?", 7000],
    ["we were down 30 minutes yesterday, what's left?", 7000],
    ["we were down 20 minutes, what's left?", 7000],
    ["we were down 10 minutes, what's left? || what if we're down another 10 minutes?", 17_000],
    ["we were down yesterday 14:02-14:32, what's left? || what if we'd fixed it 15 minutes sooner?", 4000],
    ["/slo log yesterday 14:02-14:32 || what if we'd fixed it 15 minutes sooner?", 4000],
    ['/slo log yesterday 14:02-14:32 || what if it had hit 50% of users?', 16_000],
    ['can we afford 10 minutes of downtime?', 17_000],
  ])('"%s" comes to %d errors', { tags: 'guessing' }, async (turns, failed) => {
    const { say } = await connected('shop')
    let last: unknown
    for (const words of turns.split(' || ')) last = (await say(words)).answer
    expect(last).toMatchObject(spending(failed))
  })

  test.each([
    ['what happened yesterday afternoon?', 1],
    ['did anything go wrong this morning?', 0],
    ['were we down yesterday around 14:30?', 1],
    ['any errors on checkout yesterday between 9:00 and 11:00?', 0],
    ['what ate our error budget?', 2],
    ['why is the budget so low?', 2],
    ['what happened?', 2],
    ['what happened over the weekend?', 0],
    ['is checkout down right now?', 0],
    ['how many requests failed yesterday?', 1],
    ['any spikes in the last hour?', 0],
    ['what happened to the office party yesterday?', undefined],
  ])('"%s" finds %s burns', { tags: 'guessing' }, async (words, count) => {
    const { answer } = await (await connected('shop')).say(words)
    expect((answer.burns as unknown[] | undefined)?.length).toBe(count)
  })

  test('the list and the weekly post have what is measured beside what is unknown', async () => {
    const { say } = await connected('shop')
    for (const line of ['set cart 99 3d', `connect cart ${selectorsOf('idle')}`]) await say(`/slo ${line}`)
    expect((await say('/slo')).answer.slos).toMatchObject([
      { spentRatio: null, remainingSeconds: null },
      spending(7000),
    ])
    await say('/slo weekly thu 12:00', { now: NOW.subtract({ hours: 1 }) })
    await parts.tick(NOW)
    expect(posts).toEqual([
      expect.stringMatching(/checkout: 84% of the budget left.*cart.*(unknown|can't tell|no requests)/s),
    ])
  })

  test.each([
    ['shop-errors', { badEvents: 7000 }, /Sloth says 50% is spent and I say 16%, because/],
    ['latency', { spentRatio: expect.closeTo(0.25, 2) }, /too slow/],
    ['odd', { basis: 'time', spentRatio: expect.closeTo(0.4, 2) }, /Sloth says 40%/],
  ])('the discovered SLO %s connects with a press', async (name, answer, says) => {
    const { say, press } = openChannel(bot, { now: NOW })
    expect((await say('/slo discover')).answer.slos).toMatchObject([
      { name: 'latency', target: 0.98, windowSeconds: 172_800 },
      { name: 'odd', hasCounts: false },
      { name: 'shop-errors', target: 0.99, windowSeconds: 259_200 },
    ])
    await press(`Connect ${name}`)
    expect(await say(`/slo ${name}`)).toMatchObject({ answer, text: expect.stringMatching(says) })
  })

  test.each([
    [selectorsOf('shop'), 'bad', 0.2],
    ['good:http_requests_total{job="shop",code="200"} total:http_requests_total{job="shop"}', 'good', 0.8],
    ['up:probe_success', 'raw', 0],
  ])('the exports of %s see the outage, and nothing after it', async (selectors, part, share) => {
    const { say } = await connected('', selectors)
    const evaluate = async (query: string, time = '14:30') =>
      (await createClient(config).instant(query, Date.parse(`2026-06-17T${time}Z`)))[0]?.value
    const { expr } = parse(String((await say('/slo export prometheus')).answer.text)).groups[0].rules[0]
    expect([await evaluate(expr), await evaluate(expr, '14:45')]).toEqual([expect.any(Number), undefined])
    const metric = parse(String((await say('/slo export openslo')).answer.text)).spec.indicator.spec.ratioMetric
    expect(
      await evaluate(`(${metric[part].metricSource.spec.query}) / ${metric.total?.metricSource.spec.query ?? 1}`),
    ).toBeCloseTo(share)
  })

  test('twenty people at once cause the requests of one, and asking again reads only the last hour', async () => {
    const { who } = await connected('shop')
    const sent = vi.spyOn(globalThis, 'fetch')
    onTestFinished(() => sent.mockRestore())
    const restarted = async () =>
      openChannel(await openBot({ ...parts, prometheus: openPrometheus(config).forWorkspace }), who)
    await (await restarted()).say('/slo checkout')
    const forOne = sent.mock.calls.length
    const { say } = await restarted()
    const all = await Promise.all(Array.from({ length: 20 }, () => say('/slo checkout')))
    expect(all.map(({ answer }) => answer.badEvents)).toEqual(Array(20).fill(7000))
    expect(sent.mock.calls.length).toBe(2 * forOne)
    sent.mockClear()
    await say('/slo checkout', { now: NOW.add({ minutes: 1 }) })
    const starts = sent.mock.calls.map(([, request]) =>
      Number(new URLSearchParams(String(request?.body)).get('start')),
    )
    expect(NOW.epochMilliseconds / 1000 - Math.min(...starts)).toBe(3600)
  })

  test('Prometheus gets no names, notes or messages', async () => {
    using requests = vi.spyOn(globalThis, 'fetch')
    const { say } = openChannel(bot, { now: NOW.add({ minutes: 1 }), person: 'zebra', name: 'Zebra' })
    for (const line of ['set zebra 99 3d', `connect zebra ${selectorsOf('shop')}`, 'log yesterday 14:02-14:32 zebra'])
      await say(`/slo ${line}`)
    await say('what happened to zebra yesterday?')

    const sent = requests.mock.calls
      .map(([url, init]) => `${url} ${init?.body} ${JSON.stringify(init?.headers)}`)
      .join()
    expect(sent).toContain('shop')
    expect(sent).not.toMatch(/zebra|W1/i)
  })

  test('the cache and the matched series stay within their limits', async () => {
    const small = openPrometheus(config, { ...LIMITS, cacheBytes: 8000, series: 5 })
    const { say } = openChannel(
      await openBot({ ...parts, prometheus: small.forWorkspace }),
      (await connected('shop')).who,
    )
    expect((await say('/slo checkout')).answer).toMatchObject({ badEvents: 7000 })
    expect(small.cachedBytes()).toSatisfy((bytes: number) => bytes > 0 && bytes <= 8000)
    expect(
      (await say('/slo connect errors:http_requests_total{code="500"} total:http_requests_total')).text,
    ).toContain('5 at most')
  })

  test('doctor checks the address and the list of workspaces', async () => {
    expect(await checkPrometheus(config, true)).toMatchObject([{ ok: true }, { ok: true }])
    expect(await checkPrometheus({ ...config, url: `${config.url}/wrong`, workspaces: [] }, true)).toMatchObject([
      { ok: false, says: expect.stringContaining('404') },
      { ok: false, fix: expect.stringContaining('PROMETHEUS_WORKSPACES') },
    ])
  })
})
