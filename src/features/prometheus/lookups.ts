// Runs a language model's queries within their scope, after estimating from the syntax tree how much Prometheus would have to read.
//
// They have a client of their own, so that no number of them can take the connections that a budget or the gate needs.

import type { Catalogue, Claim, Indicator, Lookups, QueryRange, QueryResult } from '../../core/services/prometheus.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { createBuckets } from '../../lib/runtime/throttles.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import { cacheAnswers, createClient, type Labels, type Limits, NoData } from './client.ts'
import type { PrometheusConfig } from './config.ts'
import { floorTo } from './counts.ts'
import { badQuery, callOf, type Node, nodesOf, parse, readDuration, selectorsIn } from './promql.ts'
import { checkClaims, confine, scopesOf, scopeText } from './scope.ts'

const MOST = { characters: 1500, selectors: 12, days: 100, evaluations: 11_000, copies: 16 }
/** A short interval, so that the estimate is high. It also stands in for the server's own step of a subquery. */
const SCRAPE_MS = 15_000
/** How far Prometheus looks back for a selector without a range. */
const LOOKBACK_MS = 300_000

const STRINGS = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`/g
/** Servers don't all end a comment where our grammar does, so one could hide a selector. */
const FORBIDDEN_SIGN = /[^\w \t\n(){}[\],:.+\-*/%^=!~<>]/

/** How many times longer a query can make a label. No limit on samples covers that, and nested calls multiply it. */
function labelCopiesIn(node: Node): number {
  const { name, args = [] } = callOf(node) ?? {}
  // An escape may spell a dollar sign.
  const references = name === 'label_replace' ? [...(args[2]?.text ?? '')].filter((sign) => '$\\'.includes(sign)) : []
  const copies = name === 'label_join' ? args.length - 3 : references.length
  return Math.max(1, copies) * Math.max(1, ...node.children.map(labelCopiesIn))
}

/** Throws a Refusal for what isn't PromQL, or could read anything that its selectors and ranges don't show. */
export async function parseQuery(text: string): Promise<Node> {
  if (text.length > MOST.characters) throw badQuery(`A query has ${countText(MOST.characters)} characters at most.`)
  const sign = FORBIDDEN_SIGN.exec(text.replace(STRINGS, ''))?.[0]
  if (sign) throw badQuery(`A query can't have ${JSON.stringify(sign)} outside its strings.`)
  const query = await parse(text)
  if (!query) throw badQuery("That isn't valid PromQL. Check its brackets, quotes and functions.")
  // It reads target_info without a selector for that.
  if (nodesOf(query).some((node) => callOf(node)?.name === 'info')) throw badQuery("A query can't use info().")
  if (labelCopiesIn(query) > MOST.copies) throw badQuery(`A query makes ${MOST.copies} copies of a label at most.`)
  const { length } = selectorsIn(query)
  if (length === 0 || length > MOST.selectors) throw badQuery(`A query needs 1 to ${MOST.selectors} selectors.`)
  return query
}

/** How often a part of a query is evaluated, over how long a time, and how far before the query's start that begins. */
interface Evaluations {
  readonly count: number
  readonly span: Ms
  readonly reach: Ms
}

interface QueryCost {
  /** For each series that its selectors match. */
  readonly samples: number
  /** How far before its start it reads. */
  readonly reach: Ms
}

function durationOf({ text }: Node): Ms {
  const length = readDuration(text)
  if (!length) throw badQuery('A range or an offset has to be a plain length above 0, such as 5m.')
  return length
}

function selectorCost({ count, span, reach }: Evaluations, range: Ms): QueryCost {
  // Prometheus decodes the samples between two steps too.
  return { samples: Math.max(count * range, span) / SCRAPE_MS, reach: reach + range }
}

function evaluationsInSubquery({ count, span, reach }: Evaluations, [range, step]: readonly Ms[]): Evaluations {
  const length = range ?? 0
  const inner = Math.max(count * length, span + length) / (step ?? SCRAPE_MS)
  if (inner > MOST.evaluations)
    throw badQuery('That subquery has too many steps. Shorten it, or give it a longer step.')
  return { count: Math.max(1, inner), span: span + length, reach: reach + length }
}

/** The cost of each selector below a node, which is evaluated as `outer` says. */
function selectorCosts(node: Node, outer: Evaluations): QueryCost[] {
  const lengths = node.children.filter(({ type }) => type.endsWith('DurationExpr')).map(durationOf)
  const [length = 0] = lengths
  if (node.type === 'VectorSelector') return [selectorCost(outer, LOOKBACK_MS)]
  if (node.type === 'MatrixSelector') {
    // VictoriaMetrics would take it for a subquery.
    if (node.children[0]?.type !== 'VectorSelector') throw badQuery('A range such as [5m] only follows a selector.')
    return [selectorCost(outer, length)]
  }
  const inner =
    node.type === 'SubqueryExpr' ? evaluationsInSubquery(outer, lengths) : { ...outer, reach: outer.reach + length }
  return node.children
    .filter(({ type }) => !type.endsWith('DurationExpr'))
    .flatMap((each) => selectorCosts(each, inner))
}

/** An estimate on the high side. Throws a Refusal for a query that is too heavy however few series it matches. */
export function costOf(query: Node, { from, to, step }: QueryRange): QueryCost {
  const span = to - from
  const readings = selectorCosts(query, { count: span / step + 1, span, reach: 0 })
  const reach = Math.max(...readings.map((each) => each.reach))
  if (span + reach > MOST.days * DAY_MS) throw badQuery(`A query covers ${MOST.days} days at most, with its offsets.`)
  return { samples: readings.reduce((sum, { samples }) => sum + samples, 0), reach }
}

const CLIENT = { atOnce: 2, requestMs: 8000, responseBytes: 8_000_000, samples: 100_000 }
const CATALOGUE_MS = 300_000
const MOST_SAMPLES = 100_000_000
/** For each workspace, on each replica. */
const RATE = { burst: 60, perMinute: 30 }

/** The server's own words are never passed on, so these say what usually causes each status. */
const ADVICE: Readonly<Record<number, string>> = {
  400: 'Prometheus rejects the query. A range such as [5m] belongs in a function such as rate(), which needs one.',
  422: "Prometheus couldn't run the query. Its two sides may not match one to one, or it reads too much.",
}

function rethrowWithAdvice(error: unknown): never {
  const advice = error instanceof NoData && ADVICE[error.status ?? 0]
  throw advice ? badQuery(advice) : error
}

/** The range that was answered. Thanos' frontend rounds it down to its step. Always asking that way would lose the latest data. */
function answeredRange(asked: QueryRange, series: QueryResult['series']): QueryRange {
  const { from, to, step } = asked
  const isRounded = from < to && series.some(({ points }) => points.some(([at]) => at % step === 0))
  return isRounded ? { from: floorTo(from, step), to: floorTo(to, step), step } : asked
}

function labelsByMetric(series: readonly Labels[]): Catalogue['metrics'] {
  return [...Map.groupBy(series, ({ __name__: name = '' }) => name)].map(([name, ofMetric]) => ({
    name,
    labels: [...new Set(ofMetric.flatMap(Object.keys))].filter((label) => label !== '__name__').sort(),
    buckets: [...new Set(ofMetric.flatMap(({ le }) => (le && Number.isFinite(Number(le)) ? le : [])))].sort(
      (a, b) => Number(a) - Number(b),
    ),
  }))
}

export function openLookups(config: PrometheusConfig, limits: Limits) {
  const client = createClient(config, {
    ...limits,
    ...CLIENT,
    requestMs: Math.min(limits.requestMs, CLIENT.requestMs),
  })
  const rateLimit = createBuckets(RATE, () => performance.now())

  /** Lists the last hour's metrics with their labels. A service with too many series for that still gets their names. */
  async function listMetrics(selectors: readonly string[], to: Ms): Promise<Catalogue['metrics']> {
    const from = to - HOUR_MS
    const series = await client.series(selectors, from, to, limits.series)
    if (series) return labelsByMetric(series)
    const names = await Promise.all(selectors.map((each) => client.values('__name__', each, from, to)))
    return [...new Set(names.flat())].map((name) => ({ name, labels: [], buckets: [] }))
  }
  const cachedMetrics = cacheAnswers(100, CATALOGUE_MS, listMetrics)

  async function catalogue(indicators: readonly Indicator[], now: Ms): Promise<Catalogue> {
    const scopes = (await scopesOf(indicators)).map(scopeText)
    return { scopes, metrics: await cachedMetrics(scopes, floorTo(now, CATALOGUE_MS)) }
  }

  async function runQuery(
    workspace: string,
    text: string,
    range: QueryRange,
    scope: readonly Indicator[] | 'all',
    claims: readonly Claim[] = [],
  ): Promise<QueryResult> {
    const parsed = await parseQuery(text)
    const { query, selectors } = confine(parsed, scope === 'all' ? scope : await scopesOf(scope))
    const { samples, reach } = costOf(parsed, range)
    const waitSeconds = rateLimit.take(workspace)
    if (waitSeconds > 0)
      throw new NoData(`This workspace has made too many queries, and has to wait ${plural(waitSeconds, 'second')}.`)
    // This only reads the index.
    const matched = await client.series(selectors, range.from - reach, range.to, limits.series)
    if (!matched)
      throw badQuery(
        `The index has over ${countText(limits.series)} series for that, and may count whole days. Add labels to narrow it down.`,
      )
    if (matched.length * samples > MOST_SAMPLES)
      throw badQuery('That would read too many samples. Shorten its time or its ranges, or add labels.')
    await checkClaims(client, selectors, claims, { from: range.from - reach, to: range.to })
    const { series, warnings } = await client.evaluate(query, range).catch(rethrowWithAdvice)
    const storedValues = new Set(matched.flatMap(Object.values))
    return { query, range: answeredRange(range, series), series, warnings, storedValues }
  }

  return {
    forWorkspace: (workspace: string): Lookups => ({ catalogue, query: (...args) => runQuery(workspace, ...args) }),
    close: client.close,
  }
}
