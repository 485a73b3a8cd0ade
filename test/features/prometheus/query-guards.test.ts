// What a language model's query has to pass before Prometheus gets it: its scope, its cost and its times.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { printTable, readRange } from '../../../src/assistant/metrics/table.ts'
import type { Indicator } from '../../../src/core/services/prometheus.ts'
import { costOf, parseQuery } from '../../../src/features/prometheus/lookups.ts'
import { selectorsIn } from '../../../src/features/prometheus/promql.ts'
import { confine, scopesOf, scopeText } from '../../../src/features/prometheus/scope.ts'
import { labelText } from '../../../src/features/prometheus/series.ts'
import { hasMention, mention } from '../../../src/lib/format/mentions.ts'
import { DAY_MS, HOUR_MS } from '../../../src/values/time.ts'

const counting = (labels: string): Indicator => ({
  kind: 'errors',
  selector: `requests_total{${labels},code=~"5.."}`,
  total: `requests_total{${labels}}`,
})
const SHOP = counting('job="shop",route!="/health",namespace=~"prod.*"')
const OF_SHOP = 'job="shop",namespace=~"prod.*"'

const confined = async (query: string, ...indicators: Indicator[]): Promise<string> =>
  confine(await parseQuery(query), await scopesOf(indicators)).query

describe('the scope', () => {
  test.each([
    ['up', `up{${OF_SHOP}}`],
    [' up{job=~".+",}', `up{job=~".+",${OF_SHOP}}`],
    [`up{job='shop'}`, `up{job='shop',namespace=~"prod.*"}`],
    ['{"http.requests"}', `{"http.requests",${OF_SHOP}}`],
    ['a{b="}#@"} offset 1d / c[1h:5m]', `a{b="}#@",${OF_SHOP}} offset 1d / c{${OF_SHOP}}[1h:5m]`],
  ])('is added to %s', async (query, sent) => {
    expect(await confined(query, SHOP)).toBe(sent)
  })

  test('is in every selector, however deep', async () => {
    const { query } = fc.letrec<{ query: string }>((tie) => ({
      query: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom('up', '{job!="shop"}', 'rate(a{b="ü😀"}[5m])', '{__name__=~".+"} offset 1h'),
        fc
          .tuple(tie('query'), fc.constantFrom('or', '/ on(a) group_left(b)', '> bool'), tie('query'))
          .map((all) => all.join(' ')),
        tie('query').map((inner) => `topk(3, ${inner}) by (job)`),
        tie('query').map((inner) => `max_over_time((${inner})[5m:1m])`),
      ),
    }))
    await fc.assert(
      fc.property(query, async (written) => {
        const selectors = selectorsIn(await parseQuery(await confined(written, SHOP)))
        expect(selectors).toHaveLength(selectorsIn(await parseQuery(written)).length)
        for (const { text } of selectors) expect(text).toContain(`${OF_SHOP}}`)
      }),
      { seed: 1, numRuns: 60 },
    )
  })

  test("another job is refused, since an empty result would look like a service that's fine", async () => {
    await expect(confined('up or up{job="billing"}', SHOP)).rejects.toThrow(`Only {${OF_SHOP}} may be read`)
  })

  test.each(['namespace="prod"', 'job=~"shop|cart"', 'job=""', 'job!="billing"'])(
    "with %s, it's only the SLO's own series",
    async (labels) => {
      expect(await confined('requests_total{code="500"}', counting(labels))).toBe(
        `requests_total{code="500",${labels}}`,
      )
      for (const query of ['up', '{__name__=~"requests_total|up"}'])
        await expect(confined(query, counting(labels))).rejects.toThrow('Only requests_total{')
    },
  )

  test("errors without the total's job don't widen it", async () => {
    const scopes = await scopesOf([{ ...SHOP, selector: 'requests_total{code="500"}' }])
    expect(scopes.map(scopeText)).toEqual([`{${OF_SHOP}}`])
  })

  test('with two services, a selector has to say which', async () => {
    const both = [SHOP, counting('job="cart"'), counting('job="cart",route="/add"')]
    expect(await confined('up{job="shop"} or up{job="cart"}', ...both)).toBe(`up{${OF_SHOP}} or up{job="cart"}`)
    await expect(confined('up', ...both)).rejects.toThrow('Give each selector the labels')
  })
})

describe('the cost', () => {
  const lastHour = { from: 0, to: HOUR_MS, step: 300_000 }
  const cost = async (query: string, range = lastHour) => costOf(await parseQuery(query), range)

  test.each([
    ['up @ 1', '"@"'],
    ['up #\r or other', '"#"'],
    ['up offset -1h', 'plain length'],
    ['up offset (1h - 2h)', 'plain length'],
    ['rate(up[5m * 100000])', 'plain length'],
    ['max_over_time(up[1h:1e-3])', 'plain length'],
    ['max_over_time(up[1d:1s])', 'too many steps'],
    ['max_over_time(up[7d:])', 'too many steps'],
    ['max_over_time(max_over_time(up[1h:1m])[1h:1m])', 'too many steps'],
    ['up + max_over_time(vector(1)[30d:1s])', 'too many steps'],
    ['rate(sum(up)[5m])', 'only follows a selector'],
    ['increase(up[1y])', '100 days'],
    ['info(up)', 'info()'],
    ['vector(37.7)', 'selectors'],
    ['sum(up', 'valid PromQL'],
    [`${'('.repeat(5000)}up${')'.repeat(5000)}`, 'characters'],
  ])('refusal %#', async (query, words) => {
    await expect(cost(query)).rejects.toThrow(words)
  })

  test.each([
    (inner: string) => `label_replace(${inner}, "a", "$1$1$1", "a", "(.*)")`,
    (inner: string) => `label_replace(sum by (a) (${inner}), "a", ("\\x241\\x241\\x241"), "a", "(.*)")`,
    (inner: string) => `label_join(${inner}, "a", "", "a", "a", "a")`,
  ])('a label may be copied, but not over and over: %#', async (tripled) => {
    await expect(cost(`${tripled(tripled('up'))} or ${tripled(tripled('up'))}`)).resolves.toBeDefined()
    await expect(cost(tripled(tripled(tripled('up'))))).rejects.toThrow('copies')
  })

  test('a short subquery over a long range is evaluated all along it', async () => {
    await expect(cost('max_over_time(up[1m:1s])', { from: 0, to: 29 * DAY_MS, step: DAY_MS })).rejects.toThrow(
      'too many steps',
    )
  })

  test('usual queries pass, with all that they read', async () => {
    expect(await cost('sum(rate(a[5m])) / sum(rate(b[5m] offset 1d))')).toEqual({
      samples: 520,
      reach: DAY_MS + 300_000,
    })
    expect((await cost('max_over_time(sum(rate(a[5m]))[6h:1m])')).reach).toBe(6 * HOUR_MS + 300_000)
  })
})

describe('the times and the table', () => {
  const clock = { now: Temporal.Instant.from('2026-11-20T16:00:00Z'), zone: 'Europe/Berlin' }
  const now = clock.now.epochMilliseconds

  test.each([
    [{}, 0, 0, 1],
    [{ from: '16:30', to: '17:05' }, 30, 0, 2],
    [{ from: '2026-11-20 16:00', to: '2026-11-20T15:20Z', step: '5m' }, 60, 40, 5],
    [{ from: 'now-1h', step: '1s' }, 60, 0, 3],
    [{ from: '23:00', to: '1:00' }, 1080, 960, 5],
    [{ from: 'now-7d', to: '2027-01-01 00:00', step: 'fine' }, 10_080, 0, 360],
  ])('%j', (raw, from, to, step) => {
    expect(readRange(raw, clock)).toEqual({ from: now - from * 60_000, to: now - to * 60_000, step: step * 60_000 })
  })

  test.each([{ from: 'lunch' }, { to: '2026-13-01 10:00' }, { from: 'now-soon' }, { from: 'now', to: 'now-1h' }])(
    '%j is refused',
    (raw) => {
      expect(() => readRange(raw, clock)).toThrow(/isn't a time|before/)
    },
  )

  const range = { from: now - 60_000, to: now, step: 60_000 }
  const pod = (name: string, ...values: number[]) => ({
    labels: { job: 'shop', pod: name },
    points: values.map((value, at) => [range.from + at * range.step, value] as const),
  })

  test('a missing value is no zero, and nothing is rounded up to a whole', () => {
    expect(
      printTable([pod('a', 0.99971), pod('b', 12_345.6, 99.9712)], range, clock.zone, 999).text.split('\n'),
    ).toEqual([
      'All have job="shop".',
      'time | pod="b" | pod="a"',
      '2026-11-20 16:59 | 12346 | 0.99971',
      '17:00 | 99.971 | -',
      expect.stringContaining('no value'),
    ])
  })

  test.each([
    [9999, 20],
    [120, 10],
  ])('with room for %i tokens it keeps the highest series, and says so', (room, most) => {
    const pods = Array.from({ length: 50 }, (_, nth) => pod(`p${nth}`, nth, nth))
    const { text, series } = printTable(pods, range, clock.zone, room)
    expect(series.length).toBeLessThanOrEqual(most)
    expect(text).toContain(`only the ${series.length} highest of 50`)
    expect(text).toContain('17:00 | 49 | 48')
  })
})

test('no label value is a mention, not even one that is hidden by what cleaning removes', () => {
  const value = `pod-${mention('U7')}-${mention('&admins').split('').join('\u200b')}`
  expect(hasMention(labelText(value))).toBe(false)
  expect(labelText(value)).toContain('pod-')
})
