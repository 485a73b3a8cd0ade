// Fetches a selector's five-minute steps a day at a time, and caches them with their recounts. Asking again only fetches the latest minutes.

import { hash } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import type { Client, Series } from './client.ts'
import { floorTo } from './counts.ts'
import { averageQuery, differenceQueries, increaseQuery, inEverySpelling, resetsQuery, STEP_MS } from './indicator.ts'
import { type CounterIndicator, type Recount, recount } from './recount.ts'
import { countOf, MARGIN_MS } from './samples.ts'

/** A series that ended or began, with its last or first value. `at` is the end of that step. */
export interface Edge {
  /** A hash of its labels. */
  readonly series: number
  readonly at: Ms
  readonly value: number
}

/** Whole steps, or the one that has only begun. */
export interface Chunk extends TimeSpan {
  /** One for each step, NaN without data. */
  readonly values: Float64Array
  /** Only if the values are differences. They're packed, since a month of deploys can leave a million. */
  readonly edges?: { readonly ended: Float64Array; readonly began: Float64Array }
}

export type Method = 'increase' | 'differences' | 'average' | 'resets'

/** Questions this close together share one answer. */
export const FRESH_MS = 30_000
/** Samples can arrive this late. */
const LATE_MS = 2 * STEP_MS
/** A remote write that has stalled catches up on about two hours, so those are read again now and then. */
const RECENT = { ageMs: 2 * HOUR_MS, keptMs: 15 * 60_000 }
/** An older gap may be backfilled. */
const GAP_KEPT_MS = 6 * HOUR_MS

/** Cuts a span into the chunks that all windows share: finished days, today's hours in threes, the steps since, and the running step. */
export function spansOf({ from, to }: TimeSpan, now: Ms): readonly TimeSpan[] {
  const settled = floorTo(now - LATE_MS, HOUR_MS)
  const boundaries: Ms[] = []
  for (let day = floorTo(Math.min(from - STEP_MS, settled), DAY_MS); day <= settled; day += DAY_MS)
    boundaries.push(day)
  for (let at = floorTo(settled, DAY_MS); at < settled; at += 3 * HOUR_MS) boundaries.push(at)
  boundaries.push(settled, floorTo(now, STEP_MS), floorTo(now, FRESH_MS))
  return boundaries
    .map((boundary, at) => ({ from: boundary, to: boundaries[at + 1] ?? boundary }))
    .filter((span) => span.from < Math.min(span.to, to))
}

const packEdges = (all: readonly Series[]): Float64Array =>
  new Float64Array(
    all.flatMap(({ labels, points }) => {
      const series = hash('sha1', JSON.stringify(Object.entries(labels).sort()), 'buffer').readUIntBE(0, 6)
      return points.flatMap(([at, value]) => [series, at, value])
    }),
  )

export const unpackEdges = (packed: Float64Array = new Float64Array()): Edge[] =>
  Array.from({ length: packed.length / 3 }, (_, nth) => {
    const [series = 0, at = 0, value = 0] = packed.subarray(3 * nth)
    return { series, at, value }
  })

/** Asks Prometheus for a selector's value in each step of a span. */
async function fetchChunk(client: Client, method: Method, selector: string, span: TimeSpan): Promise<Chunk> {
  const { from, to } = span
  const length = Math.min(STEP_MS, to - from)
  // Query frontends may round a range to its step, so the running step is asked with a finer one.
  const ask = (query: string, first = from + length) =>
    client.range(query, first, to, length < STEP_MS ? FRESH_MS : STEP_MS)
  const valuesOf = ([sum]: readonly Series[]): Float64Array => {
    const byTime = new Map(sum?.points)
    return Float64Array.from(
      { length: (to - from) / length },
      (_, step) => byTime.get(from + (step + 1) * length) ?? Number.NaN,
    )
  }
  if (method === 'average') return { ...span, values: valuesOf(await ask(averageQuery(selector, length))) }
  if (method === 'resets') return { ...span, values: valuesOf(await ask(resetsQuery(selector))) }
  if (method === 'increase') {
    // It's cheaper, but misses what was counted during a gap. So it only does if there's none in this span or just before.
    const first = length < STEP_MS ? to : from
    const increases = await ask(increaseQuery(selector), first)
    if (increases[0]?.points.length === (to - first) / length + 1)
      return { ...span, values: valuesOf(increases).map((count) => (count * length) / STEP_MS) }
  }
  const [rising, ending, beginning] = differenceQueries(selector, length)
  const [values, ended, began] = await Promise.all([
    ask(rising).then(valuesOf),
    ask(ending).then(packEdges),
    ask(beginning).then(packEdges),
  ])
  return { ...span, values, edges: { ended, began } }
}

function bytesOf(entry: Chunk | Recount, key: string): number {
  const overhead = 600 + 2 * key.length
  if ('steps' in entry) return overhead + 1000 * entry.steps.length
  const { values, edges } = entry
  return overhead + values.byteLength + (edges ? edges.ended.byteLength + edges.began.byteLength : 0)
}

const isIncomplete = (entry: Chunk | Recount): boolean =>
  'steps' in entry
    ? !entry.steps[0] || entry.steps.some(({ sampled }) => !sampled)
    : entry.values.includes(Number.NaN)

/** A part of a span's cache key. It changes as the span ages, so that the span is read again while samples may still arrive. */
function versionOf(span: TimeSpan, now: Ms, freshMs: Ms): string {
  const age = now - span.to
  if (age < LATE_MS) return `${floorTo(now, freshMs)}+${freshMs}`
  return age < RECENT.ageMs ? 'recent' : 'final'
}

/** How long to cache an entry. Zero keeps it for as long as there's room. */
function ttlOf(entry: Chunk | Recount, now: Ms, freshMs: Ms): Ms {
  const age = now - entry.to
  if (age < LATE_MS) return freshMs
  if (age < RECENT.ageMs) return RECENT.keptMs
  return isIncomplete(entry) ? GAP_KEPT_MS : 0
}

export type Chunks = ReturnType<typeof createChunks>

export function createChunks(client: Client, mostBytes: number) {
  const cache = new LRUCache<string, Chunk | Recount>({ maxSize: mostBytes, sizeCalculation: bytesOf })
  const fetching = new Map<string, Promise<Chunk | Recount>>()

  /** Fetches an entry once for each span and `subject`, which decides its type. It's kept for `freshMs` while samples may arrive. */
  async function cached<T extends Chunk | Recount>(
    subject: string,
    span: TimeSpan,
    now: Ms,
    fetch: () => Promise<T>,
    freshMs = FRESH_MS,
  ): Promise<T> {
    const key = [span.from, span.to, versionOf(span, now, freshMs), subject].join(' ')
    const known = cache.get(key) ?? fetching.get(key)
    if (known) return known as T | Promise<T>
    const fetched = fetch()
    fetching.set(key, fetched)
    try {
      const entry = await fetched
      cache.set(key, entry, { ttl: ttlOf(entry, now, freshMs) })
      return entry
    } finally {
      fetching.delete(key)
    }
  }

  /** Fetches again only if a late sample has come. Counting samples takes one selector, where differences take eight. */
  async function differencesIfChanged(selector: string, span: TimeSpan, now: Ms): Promise<Chunk> {
    const samples = await countOf(client, 'sum', inEverySpelling(selector), { ...span, from: span.from - STEP_MS })
    const fetch = () => fetchChunk(client, 'differences', selector, span)
    return cached(`${samples} samples ${selector}`, span, now, fetch, STEP_MS)
  }

  return {
    bytes: (): number => cache.calculatedSize,
    /** @param isPolled it will probably be asked for again within minutes, which makes up for one more request now */
    get(method: Method, selector: string, span: TimeSpan, now: Ms, isPolled = false): Promise<Chunk> {
      const countsFirst = isPolled && method === 'differences' && now - span.to < LATE_MS
      return cached(`${method} ${selector}`, span, now, () =>
        countsFirst ? differencesIfChanged(selector, span, now) : fetchChunk(client, method, selector, span),
      )
    },
    recount(indicator: CounterIndicator, span: TimeSpan, now: Ms): Promise<Recount> {
      const subject = `recount ${JSON.stringify([indicator.kind, indicator.selector, indicator.total])}`
      const latest = floorTo(now, FRESH_MS)
      // It's costly, and the steps find late errors meanwhile.
      const freshMs = latest - span.to < MARGIN_MS ? FRESH_MS : STEP_MS
      return cached(subject, span, now, () => recount(client, indicator, span, latest), freshMs)
    },
  }
}
