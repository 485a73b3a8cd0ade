// Tries an indicator's selectors on the server before they're saved.
//
// A histogram's buckets are cumulative, so a selector that also matches a wider one counts slow requests as fast.

import type { Counts, Indicator } from '../../core/services/prometheus.ts'
import { countText } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { TimeSpan } from '../../values/types.ts'
import type { Client } from './client.ts'
import { inEverySpelling, isBucket, metricOf } from './indicator.ts'
import { badSelector } from './promql.ts'

const LE_MATCHER = /(?<=[{,])(?:le|"le")(=~?|![=~])("(?:\\.|[^"\\])*"|'[^']*'|`[^`]*`)/g
const MOST_LISTED = 20

/** Replaces what a selector says about `le`: x{job="a",le=~"1.*"} with le="1" gives x{job="a",le="1"}. */
function withMatcher(selector: string, matcher: string): string {
  const [metric, labels = ''] = selector.replace(LE_MATCHER, '').split(/\{(.*)\}/s)
  const others = labels.match(/(?:"(?:\\.|[^"\\])*"|[^,])+/g) ?? []
  return `${metric}{${[...others, matcher].join(',')}}`
}

const boundText = (bound: number): string => (Number.isFinite(bound) ? String(bound) : '+Inf')
const boundsText = (bounds: readonly number[], joiner: 'and' | 'or'): string =>
  listText(bounds.slice(0, MOST_LISTED).map(boundText), joiner)

/** The bounds that a selector matches, the smallest first. */
async function matchedBounds(client: Client, selector: string, { from, to }: TimeSpan): Promise<readonly number[]> {
  const bounds = (await client.values('le', selector, from, to)).map((le) => (le === '+Inf' ? Infinity : Number(le)))
  return [...new Set(bounds)].filter((bound) => !Number.isNaN(bound)).sort((a, b) => a - b)
}

const allBounds = async (client: Client, selector: string, span: TimeSpan): Promise<readonly number[]> =>
  (await matchedBounds(client, withMatcher(selector, 'le!=""'), span)).filter(Number.isFinite)

/** Whether a selector is of a histogram's buckets without an exact `le`. Only the server knows how many it matches. */
function mayMatchSeveral(selector: string): boolean {
  const operators = [...selector.matchAll(LE_MATCHER)].map(([, operator]) => operator)
  const [metric = ''] = selector.split(/(?<=\w)\{|,/)
  return !operators.includes('=') && (operators.length > 0 || metric.includes('_bucket'))
}

/** Finds a selector that matches several buckets. `corrected` has the options of /slo connect with the likeliest one alone. */
export async function findSeveralBuckets(client: Client, { kind, selector, total }: Indicator, span: TimeSpan) {
  const selectors = { [kind]: selector, ...(total !== undefined && { total }) }
  for (const [option, typed] of Object.entries(selectors)) {
    const bounds = mayMatchSeveral(typed) ? await matchedBounds(client, typed, span) : []
    if (bounds.length < 2) continue
    // A dot that matches any character only adds bounds with more digits, so the smallest is the likeliest.
    const meant = option === 'total' ? Infinity : (bounds[0] ?? 0)
    const corrected = Object.entries({ ...selectors, [option]: withMatcher(typed, `le="${boundText(meant)}"`) })
    return {
      option,
      problem: `The selector for ${option}: matches the buckets ${boundsText(bounds, 'and')}, and I need exactly one.`,
      corrected: corrected.map((pair) => pair.join(':')).join(' '),
    }
  }
  return undefined
}

/** A pod that crashes in a loop resets its counters about 12 times an hour. */
const MOST_RESETS = 15

/** The name that the series of one histogram share. */
const familyOf = (metric: string): string => metric.replace(/_(?:bucket|count)$/, '')

const hasMatches = async (client: Client, selector: string, { from, to }: TimeSpan): Promise<boolean> =>
  (await client.values('__name__', selector, from, to)).length > 0

/** The client refuses native histograms, but a comparison in a query would drop them in silence. So this asks without one. */
const refuseNative = (client: Client, selector: string, { to }: TimeSpan): Promise<unknown> =>
  client.instant(`sum(last_over_time(${selector}[1h]))`, to)

/** Throws a Refusal that says why a selector has no series to read. Only one for errors may have none yet. */
async function checkUnmatched(client: Client, option: string, selector: string, span: TimeSpan): Promise<void> {
  const metric = metricOf(selector)
  if (!(await hasMatches(client, metric, span))) {
    // A native histogram has one series under the bare name, in place of these.
    const bare = familyOf(metric)
    if (bare !== metric && (await hasMatches(client, bare, span))) await refuseNative(client, bare, span)
    throw badSelector(option, `Prometheus has no metric called ${quoted(metric)}.`)
  }
  const bounds = await allBounds(client, selector, span)
  if (bounds.length > 0)
    throw badSelector(option, `Which bucket do you mean? The label le can be ${boundsText(bounds, 'or')}.`)
  if (option !== 'errors') throw badSelector(option, `No series matches ${quoted(selector, 120)}. Check its labels.`)
}

/** Throws a Refusal if a selector doesn't suit its option, such as a gauge for `total`. Resolves to whether it matches any series. */
async function checkSelector(client: Client, option: string, selector: string, span: TimeSpan): Promise<boolean> {
  const askNumber = async (query: string): Promise<number> => (await client.instant(query, span.to))[0]?.value ?? 0
  const refusal = (message: string): Refusal => badSelector(option, message)
  const metric = metricOf(selector)
  const matched = inEverySpelling(selector)
  if (option === 'errors' && isBucket(selector))
    throw refusal('A bucket counts the requests that were fast enough, so give it as good: instead of errors:.')
  // A histogram's `_bucket` series are of no use without an `le` bound, so that's treated like no match.
  const lacksBound = metric.endsWith('_bucket') && !isBucket(selector)
  if (lacksBound || !(await hasMatches(client, matched, span))) {
    await checkUnmatched(client, option, selector, span)
    // `checkUnmatched` has thrown, unless this is a counter of errors, which may have no series until the first error.
    return false
  }
  const series = await askNumber(`count(last_over_time(${matched}[1h]))`)
  if (series > client.limits.series)
    throw refusal(
      `That matches ${countText(series)} series, and I read ${countText(client.limits.series)} at most. Add labels to narrow it down.`,
    )
  await refuseNative(client, matched, span)
  if (option === 'up') {
    // In PromQL, `!= 0 != 1` is two filters in a row, which leave only the series with another value.
    const otherValues = ['min', 'max', 'last'].map((which) => `${which}_over_time(${matched}[1d]) != 0 != 1`)
    if (await askNumber(`count(${otherValues.join(' or ')})`))
      throw refusal(`${quoted(metric)} isn't always 0 or 1. For counters, use errors: and total: instead of up:.`)
  } else if (option !== 'ratio' && (await askNumber(`avg(resets(${matched}[1h]))`)) > MOST_RESETS)
    throw refusal(`${quoted(metric)} goes up and down. I need a counter, not a gauge or a recorded rate.`)
  return true
}

/** Throws a Refusal for selectors that can't be right. Resolves to false if no series of errors exists yet. */
export async function checkSelectors(client: Client, indicator: Indicator, window: TimeSpan): Promise<boolean> {
  const { kind, selector, total } = indicator
  if (selector === total)
    throw badSelector(kind, `${kind}: and total: are the same. Add a label that tells them apart.`)
  if (total !== undefined) await checkSelector(client, 'total', total, window)
  const hasSeries = await checkSelector(client, kind, selector, window)
  const several = await findSeveralBuckets(client, indicator, window)
  if (several)
    throw new Refusal('bad-selector', several.problem, `/slo connect ${several.corrected}`, [], several.option)
  return hasSeries
}

/** The labels that narrow the total but not the errors of the same metric, which may then hold other services' requests. */
export function labelsOnlyOfTotal({ selector, total }: Indicator): readonly string[] {
  const labelsOf = (each: string): string[] => each.replace(/"(?:\\.|[^"\\])*"/g, '').match(/(?<=[{,])\w+/g) ?? []
  if (total === undefined || familyOf(metricOf(selector)) !== familyOf(metricOf(total))) return []
  return labelsOf(total).filter((label) => !labelsOf(selector).includes(label))
}

/** What's wrong if the part is larger than the whole. `increase` estimates the total, so errors get more room than good requests. */
export function impossibleText({ bad, total }: Counts): string | undefined {
  const hasTooManyErrors = bad > total * 1.05 + 5
  const hasTooManyGood = bad < -total * 1e-5 - 5
  if (!hasTooManyErrors && !hasTooManyGood) return undefined
  return `The selectors count more ${hasTooManyErrors ? 'errors' : 'good requests'} than requests in total. Are they the wrong way round?`
}
