// The HTTP client for Prometheus's read API. Anything but a complete answer becomes a one-line refusal.
//
// Its refusals never repeat what the server wrote, because a proxy's error page can hold addresses and secrets.

import { LRUCache } from 'lru-cache'
import pLimit from 'p-limit'
import { z } from 'zod'
import type { QueryRange } from '../../core/services/prometheus.ts'
import { countText } from '../../lib/format/numbers.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import type { PrometheusConfig } from './config.ts'

export const LIMITS = {
  /** Includes the wait for a turn, so the queue can't grow while the server is silent. */
  requestMs: 20_000,
  /** For all the requests behind one answer. */
  answerMs: 23_000,
  atOnce: 4,
  responseBytes: 32_000_000,
  /** In one response. A sample takes 16 bytes there, and over ten times that in memory. */
  samples: 300_000,
  cacheBytes: 32_000_000,
  /** A day of differences holds about 900 samples for each series, and Prometheus allows a query 50 million. */
  series: 10_000,
}
export type Limits = typeof LIMITS

/** There's no number to give. `status` is the HTTP status, if that's the reason. */
export class NoData extends Refusal {
  readonly status: number | undefined

  constructor(message: string, status?: number, code = 'no-data') {
    super(code, message, '/slo')
    this.status = status
  }
}

const NATIVE_HISTOGRAM =
  "That metric is a native histogram, which I can't read. Record its histogram_count() as a counter, or keep its classic buckets too."

/** Thanos, and Prometheus before 2.54, list hints about a query's style among the warnings. */
const isHint = (warning: unknown): boolean => typeof warning === 'string' && warning.startsWith('PromQL info:')
/** The engine's remark on a query, such as a sort without effect. It has read all its data. */
const isAboutQuery = (warning: unknown): warning is string =>
  typeof warning === 'string' && warning.startsWith('PromQL warning:')
/** Only a request with a `limit` gets this, and the length of its answer says the same. */
const isAtLimit = (warning: unknown, fields: Fields): boolean =>
  'limit' in fields && warning === 'results truncated due to limit'

const labels = z.record(z.string(), z.string())
const isPoint = (sent: unknown): boolean =>
  Array.isArray(sent) && typeof sent[0] === 'number' && typeof sent[1] === 'string'
const isText = (sent: unknown): boolean => typeof sent === 'string'

type SentPoint = readonly [seconds: number, value: string]

interface SentSeries {
  readonly metric: Labels
  /** A range has `values` or `histograms`, and an instant `value` or `histogram`. */
  readonly values?: readonly SentPoint[]
  readonly value?: SentPoint
  readonly histograms?: unknown
  readonly histogram?: unknown
}

const hasHistograms = ({ histograms, histogram }: Partial<SentSeries>): boolean =>
  Array.isArray(histogram) || (Array.isArray(histograms) && histograms.length > 0)

function isSeries(sent: unknown): boolean {
  const series: Partial<SentSeries> = sent ?? {}
  if (hasHistograms(series)) return true
  const { metric, value, values = [value] } = series
  return (
    metric instanceof Object && Object.values(metric).every(isText) && Array.isArray(values) && values.every(isPoint)
  )
}

/** A schema for each series and sample would take twice as long as parsing the JSON. */
const seriesList = z.array(z.custom<SentSeries>(isSeries))
const scalar = z.custom<SentPoint>(isPoint).transform((value): SentSeries[] => [{ metric: {}, value }])
const queryData = z.object({ result: z.union([seriesList, scalar]) })
const rule = z.object({ name: z.string(), query: z.string(), labels: labels.nullish() })
const groups = z.object({ groups: z.array(z.object({ rules: z.array(rule) })) })
const envelope = z.object({
  status: z.literal('success'),
  data: z.unknown(),
  warnings: z.array(z.unknown()).nullish(),
  isPartial: z.boolean().optional(),
})

export type Labels = Readonly<Record<string, string>>
type Fields = Readonly<Record<string, string | readonly string[]>>
export type Rule = z.infer<typeof rule>
export interface Series {
  readonly labels: Labels
  /** Only finite values. */
  readonly points: readonly (readonly [at: Ms, value: number])[]
}

/** Every method rejects with NoData. */
export type Client = ReturnType<typeof createClient>

function httpProblemText(status: number): string {
  if (status < 400) return "Prometheus redirects me, and I don't follow redirects"
  if (status === 401 || status === 403) return "Prometheus doesn't accept my credentials"
  if (status === 400) return 'Prometheus rejects the query'
  if (status === 404) return "There's no Prometheus API at the address I was given"
  if (status === 422) return "Prometheus couldn't run the query, which may match too many series"
  return status === 429 ? 'Prometheus is rate limiting me' : "Prometheus isn't working right now"
}

/** An answer is past one of the limits on its size. A coarser query may still work. */
export class TooLarge extends NoData {
  constructor(limit: string) {
    super(`Prometheus's answer is too large for me to read, with over ${limit}. Add labels to narrow it down.`)
  }
}

/** For `.catch`: turns one class of errors into undefined, and throws all others again. */
export const ignoring =
  (kind: typeof NoData) =>
  (error: unknown): undefined => {
    if (!(error instanceof kind)) throw error
  }

async function readBody({ body }: Response, { responseBytes, samples }: Limits): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of body ?? []) {
    bytes += chunk.length
    if (bytes > responseBytes) throw new TooLarge(`${responseBytes / 1e6} MB`)
    chunks.push(chunk)
  }
  const text = Buffer.concat(chunks).toString()
  // A sample is [time,"value"], and takes eight bytes at least.
  if (bytes > 8 * samples && text.split('"]', samples + 2).length > samples + 1)
    throw new TooLarge(`${countText(samples)} samples`)
  return text
}

const mayBeIncomplete = (): NoData => new NoData('Prometheus warns that its answer may be incomplete.')

/** Parses a response's body. Throws NoData if the server warns that a part may be missing. */
function parseCompleteAnswer(body: string, fields: Fields): { data: unknown; warnings: string[] } {
  const { data, warnings, isPartial } = envelope.parse(JSON.parse(body))
  const serious = (warnings ?? []).filter((warning) => !isHint(warning) && !isAtLimit(warning, fields))
  if (isPartial || !serious.every(isAboutQuery)) throw mayBeIncomplete()
  return { data, warnings: serious }
}

function refusalFor(error: unknown, { aborted }: AbortSignal): NoData {
  if (error instanceof NoData) return error
  if (error instanceof SyntaxError || error instanceof z.ZodError)
    return new NoData("I got an answer that isn't from Prometheus, maybe a login page.")
  return new NoData(aborted ? "Prometheus didn't answer in time." : "I can't reach Prometheus.")
}

/** Thanos and VictoriaMetrics answer with what they have unless they're told not to. Prometheus ignores both. */
const COMPLETE_ONLY = { partial_response: 'false', deny_partial_response: '1' }
/** Google's API refuses parameters that it doesn't know: https://github.com/pyrra-dev/pyrra/issues/1063 */
const UNKNOWN_PARAMETER = 'Cannot bind query parameter'
/** VictoriaMetrics lists the series of whole days, ignores `limit`, and by default refuses over 30,000. */
const TOO_MANY_SERIES = 'timeseries exceeds'
const seconds = (ms: Ms): string => String(ms / 1000)

const rangeFields = (query: string, first: Ms, last: Ms, step: Ms): Labels => ({
  query,
  start: seconds(first),
  end: seconds(last),
  step: seconds(step),
})

function readSeries(sent: SentSeries): Series {
  if (hasHistograms(sent)) throw new NoData(NATIVE_HISTOGRAM)
  const all = sent.value ? [sent.value] : (sent.values ?? [])
  const points = all.map(([at, value]) => [Math.round(at * 1000), Number(value)] as const)
  return { labels: sent.metric, points: points.filter(([, value]) => Number.isFinite(value)) }
}

export function createClient({ url, headers }: PrometheusConfig, limits: Limits = LIMITS) {
  const limitConcurrency = pLimit(limits.atOnce)
  const pending = new Set<AbortController>()
  let isClosed = false
  let acceptsCompleteOnly = true

  async function send(method: 'GET' | 'POST', path: string, fields: Fields, signal: AbortSignal): Promise<string> {
    const all = Object.entries({ ...fields, ...(acceptsCompleteOnly && COMPLETE_ONLY) })
    const form = new URLSearchParams(
      all.flatMap(([name, values]) => [values].flat().map((each): [string, string] => [name, each])),
    )
    const response = await fetch(`${url}/api/v1/${path}${method === 'GET' ? `?${form}` : ''}`, {
      method,
      headers,
      signal,
      redirect: 'manual',
      ...(method === 'POST' && { body: form }),
    })
    if (response.ok) return readBody(response, limits)
    const mayRejectParameter = response.status === 400 && form.has('partial_response')
    // A server that doesn't know `partial_response` is asked again without it, and never gets it again.
    if (mayRejectParameter && (await readBody(response, limits)).includes(UNKNOWN_PARAMETER)) {
      acceptsCompleteOnly = false
      return send(method, path, fields, signal)
    }
    const mayBeTooMany = response.status === 422 && path === 'series'
    if (mayBeTooMany && (await readBody(response, limits)).includes(TOO_MANY_SERIES))
      throw new TooLarge('the series that it lists')
    throw new NoData(`${httpProblemText(response.status)} (HTTP ${response.status}).`, response.status)
  }

  async function askWithWarnings<T>(
    method: 'GET' | 'POST',
    path: string,
    fields: Fields,
    shape: z.ZodType<T>,
  ): Promise<{ data: T; warnings: string[] }> {
    const request = new AbortController()
    const timer = setTimeout(() => request.abort(), limits.requestMs)
    pending.add(request)
    if (isClosed) request.abort()
    try {
      const { data, warnings } = parseCompleteAnswer(
        await limitConcurrency(send, method, path, fields, request.signal),
        fields,
      )
      return { data: shape.parse(data), warnings }
    } catch (error) {
      throw refusalFor(error, request.signal)
    } finally {
      clearTimeout(timer)
      pending.delete(request)
      // Frees the connection if the body wasn't read.
      request.abort()
    }
  }

  /** For our own requests. A warning on one of those means that samples were left out, as with a mix of floats and histograms. */
  async function ask<T>(method: 'GET' | 'POST', path: string, fields: Fields, shape: z.ZodType<T>): Promise<T> {
    const { data, warnings } = await askWithWarnings(method, path, fields, shape)
    if (warnings.length > 0) throw mayBeIncomplete()
    return data
  }

  const askSeries = async (path: 'query' | 'query_range', fields: Labels): Promise<readonly Series[]> =>
    (await ask('POST', path, fields, queryData)).result.map(readSeries)

  return {
    limits,
    range: (query: string, first: Ms, last: Ms, step: Ms): Promise<readonly Series[]> =>
      askSeries('query_range', rangeFields(query, first, last, step)),
    /** For somebody else's query, whose warnings are theirs to judge. Those are the engine's own words. */
    async evaluate(query: string, { from, to, step }: QueryRange) {
      const { data, warnings } =
        from === to
          ? await askWithWarnings('POST', 'query', { query, time: seconds(to) }, queryData)
          : await askWithWarnings('POST', 'query_range', rangeFields(query, from, to, step), queryData)
      // The server only refuses a bare range such as up[5m] in a query over time.
      if (from === to && data.result.some(({ values }) => values)) throw new NoData(`${httpProblemText(400)}.`, 400)
      return { series: data.result.map(readSeries), warnings }
    },
    /** A selector's samples as they were scraped. Servers differ on whether one at exactly `from` is included. */
    samples: (selector: string, from: Ms, to: Ms): Promise<readonly Series[]> =>
      askSeries('query', { query: `${selector}[${Math.ceil((to - from) / 1000)}s]`, time: seconds(to) }),
    /** A range of one point won't do, because VictoriaMetrics has none that begins in the last 30 seconds. */
    instant: async (query: string, at: Ms): Promise<readonly { readonly labels: Labels; readonly value: number }[]> =>
      (await askSeries('query', { query, time: seconds(at) })).flatMap((series) =>
        series.points.map(([, value]) => ({ labels: series.labels, value })),
      ),
    /** The values of a label on the series that match. It reads only the index, so it's cheap over any time. */
    async values(label: '__name__' | 'le', selector: string, from: Ms, to: Ms): Promise<readonly string[]> {
      const fields = { 'match[]': selector, start: seconds(from), end: seconds(to) }
      return (await ask('GET', `label/${label}/values`, fields, z.array(z.string()).nullish())) ?? []
    },
    /** The labels of the series that match any selector, from the index. Undefined if there are more than `most`. */
    async series(
      selectors: readonly string[],
      from: Ms,
      to: Ms,
      most: number,
    ): Promise<readonly Labels[] | undefined> {
      const fields = { 'match[]': selectors, start: seconds(from), end: seconds(to), limit: String(most + 1) }
      const request = ask('POST', 'series', fields, z.array(labels).nullish()).then((listed) => listed ?? [])
      // An older server ignores the limit.
      const listed = await request.catch(ignoring(TooLarge))
      return listed && listed.length <= most ? listed : undefined
    },
    rules: async (): Promise<readonly Rule[]> =>
      (await ask('GET', 'rules', { exclude_alerts: 'true' }, groups)).groups.flatMap((group) => group.rules),
    close() {
      isClosed = true
      for (const request of pending) request.abort()
    },
  }
}

/** Wraps a request so that calls with the same arguments share one answer for `ttl` milliseconds. */
export function cacheAnswers<Args extends unknown[], Answer>(
  max: number,
  ttl: Ms,
  request: (...args: Args) => Promise<Answer>,
) {
  const cache = new LRUCache<string, { answer: Answer }, { args: Args }>({
    max,
    ttl,
    ignoreFetchAbort: true,
    fetchMethod: async (_key, _stale, { context }) => ({ answer: await request(...context.args) }),
  })
  return async (...args: Args): Promise<Answer> =>
    (await cache.forceFetch(JSON.stringify(args), { context: { args } })).answer
}
