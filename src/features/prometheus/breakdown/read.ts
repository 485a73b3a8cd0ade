// Breaks an SLO's errors down by the labels of its series, for an answer such as "Only route /cart failed, and version 2.3 first appeared then."
//
// count.ts counts each series, and locate.ts finds the label values that hold the errors.

import type {
  Breakdown,
  BreakdownSpan,
  Counts,
  Finding,
  Indicator,
  LabelCounts,
  SeriesChange,
} from '../../../core/services/prometheus.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS, MINUTE_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Client, type Labels, NoData, type Series } from '../client.ts'
import { floorTo, sumOf } from '../counts.ts'
import { inEverySpelling } from '../indicator.ts'
import { nodesOf, parse } from '../promql.ts'
import { labelText } from '../series.ts'
import { type Counted, countSeries, type SeriesCounts } from './count.ts'
import { type Cell, locate } from './locate.ts'

/** A value has vanished if it has no sample for this long. */
const MISSED_MS = 3 * MINUTE_MS
const LISTED = { beforeMs: 30 * MINUTE_MS, afterMs: 2 * MINUTE_MS, longestMs: 2 * HOUR_MS }
/** Prometheus returns a point a minute for each label value, so this limits the size of its answer. */
export const MOST_VALUES = 1000
const MOST_CHANGES = 60
/** The labels that name a process, the most readable first. */
export const PROCESS_LABELS = ['pod', 'instance']

/** The labels that describe a process, such as its version. Routes and users come and go all day. */
function labelsToWatch(all: readonly Labels[], names: readonly string[]): string[] {
  const process = PROCESS_LABELS.find((label) => names.includes(label))
  const countOf = (label: string, among: readonly Labels[]): number => new Set(among.map((each) => each[label])).size
  const processes = [...Map.groupBy(all, (labels) => labels[process ?? '']).values()]
  // A host keeps its name through a release and a rollback.
  const described = names.filter(
    (label) => !PROCESS_LABELS.includes(label) && processes.every((own) => countOf(label, own) <= 2),
  )
  let room = MOST_VALUES
  return [...described.filter((label) => /^\w+$/.test(label)), ...(process ? [process] : [])].filter((label) => {
    const fits = countOf(label, all) <= room
    if (fits) room -= countOf(label, all)
    return fits
  })
}

/** @param isScraped whether any series has a point at that time. A gap in all of them is no change. */
function changesOf({ labels, points }: Series, isScraped: (at: Ms) => boolean): SeriesChange[] {
  const [label, value] = Object.entries(labels)[0] ?? []
  if (label === undefined || value === undefined) return []
  const resets = new Map(points)
  const change = (kind: SeriesChange['kind'], at: Ms): SeriesChange => ({ at, kind, label, value: labelText(value) })
  return points.flatMap(([at, count], nth) => {
    const before = at - MINUTE_MS
    const after = at + MINUTE_MS
    const found: SeriesChange[] = []
    if (nth === 0 && isScraped(before)) found.push(change('appeared', before))
    if (count > 0 && !resets.get(before) && PROCESS_LABELS.includes(label)) found.push(change('restarted', before))
    // With scrapes that are further apart, every value would vanish after each.
    const wasSteady = resets.has(at - MISSED_MS)
    if (wasSteady && !resets.has(after) && isScraped(after + MINUTE_MS))
      found.push(change('vanished', after - MISSED_MS))
    return found
  })
}

/**
 * Finds the pods, versions and the like that appeared, vanished or restarted, from half an hour before a span until
 * just after it, or for its first two hours.
 */
async function readChanges(
  client: Client,
  selector: string,
  labels: readonly string[],
  span: TimeSpan,
  now: Ms,
): Promise<SeriesChange[]> {
  if (labels.length === 0) return []
  const from = span.from - LISTED.beforeMs
  const to = Math.min(span.to, span.from + LISTED.longestMs) + LISTED.afterMs
  // `resets` has a point wherever a series has a sample in its range, so it also shows which values are there.
  const resets = `resets(${inEverySpelling(selector)}[${MISSED_MS / 1000}s])`
  const query = labels.map((label) => `sum by (${label}) (${resets})`).join(' or ')
  const last = floorTo(Math.min(now, to + MISSED_MS + MINUTE_MS), MINUTE_MS)
  const found = await client.range(query, floorTo(span.from - HOUR_MS, MINUTE_MS), last, MINUTE_MS)
  const scraped = new Set(found.flatMap(({ points }) => points.map(([at]) => at)))
  const isOfProcess = ({ label }: SeriesChange): number => Number(PROCESS_LABELS.includes(label))
  return found
    .flatMap((series) => changesOf(series, (at) => scraped.has(at)))
    .filter(({ at }) => at >= from && at <= to)
    .sort((a, b) => isOfProcess(a) - isOfProcess(b) || a.at - b.at)
    .slice(0, MOST_CHANGES)
    .sort((a, b) => a.at - b.at)
}

const MOST_ROWS = 20
const MOST_LABELS = 30
/** Libraries add these beside the status code, as Micrometer's `outcome` and Istio's `response_flags`. */
const OUTCOMES = ['code', 'status', 'outcome', 'exception', 'error', 'result', 'reason', 'success', 'flags']
const isOutcome = (label: string): boolean =>
  label
    .toLowerCase()
    .split(/[_.]/)
    .some((part) => OUTCOMES.includes(part))

async function matchersOf(selector: string): Promise<Map<string, string>> {
  const top = await parse(selector)
  const matchers = (top ? nodesOf(top) : []).filter(({ type }) => type.endsWith('LabelMatcher'))
  return new Map(matchers.map(({ text, children }) => [text, children[0]?.text.replaceAll('"', '') ?? '']))
}

/** The labels by which the first selector picks its part of all requests. */
async function pickingLabels(selector: string, total: string): Promise<string[]> {
  const [own, shared] = await Promise.all([matchersOf(selector), matchersOf(total)])
  return [...own].flatMap(([matcher, label]) => (shared.has(matcher) ? [] : label))
}

const namesIn = (all: readonly SeriesCounts[]): Set<string> => new Set(all.flatMap(({ labels }) => Object.keys(labels)))

/** Adds the series up by these labels. */
function cellsOf({ selected, all }: Counted, names: readonly string[], { kind }: Indicator): Cell[] {
  const keyOf = ({ labels }: SeriesCounts): string => JSON.stringify(names.map((name) => labels[name] ?? ''))
  const picked = Map.groupBy(selected, keyOf)
  const every = Map.groupBy(all, keyOf)
  return [...new Set([...every.keys(), ...picked.keys()])].map((key) => {
    const part = picked.get(key) ?? []
    const whole = every.get(key) ?? []
    const sum = (series: readonly SeriesCounts[], when: 'before' | 'during' | 'withEdges'): number =>
      series.reduce((total, each) => total + each[when], 0)
    const bad = (when: 'before' | 'withEdges'): number =>
      kind === 'good' ? Math.max(0, sum(whole, when) - sum(part, when)) : sum(part, when)
    return {
      labels: (whole[0] ?? part[0])?.labels as Labels,
      bad: bad('withEdges'),
      total: Math.max(bad('withEdges'), sum(whole, 'during')),
      before: { bad: bad('before'), total: sum(whole, 'before') },
    }
  })
}

const rounded = ({ bad, total }: Counts): Counts => ({ bad: Math.round(bad), total: Math.round(total) })

function labelCounts(label: string, cells: readonly Cell[], isOutcome: boolean): LabelCounts {
  const rows = cells
    .filter(({ total }) => total >= 0.5)
    .sort((a, b) => b.bad - a.bad || b.total - a.total)
    .map((cell) => ({ value: cell.labels[label] ?? '', ...rounded(cell) }))
  const shown = rows.slice(0, MOST_ROWS).map((row) => ({ ...row, value: labelText(row.value) }))
  return { label, isOutcome, values: rows.length, rows: shown }
}

function printable(finding: Finding): Finding {
  if (finding.kind !== 'slice') return finding
  const slice = Object.entries(finding.slice).map(([label, values]) => [label, values.map(labelText)])
  return { ...finding, ...rounded(finding), slice: Object.fromEntries(slice) }
}

/** Rejects with NoData. */
export async function readBreakdown(
  client: Client,
  indicator: Indicator,
  span: BreakdownSpan,
  now: Ms,
): Promise<Breakdown> {
  const { kind, selector, total } = indicator
  if (total === undefined)
    throw new NoData('I can only break down an SLO that counts requests, and this one has a gauge.')
  const counted = await countSeries(client, selector, total, span, now)
  const ofSelected = namesIn(counted.selected)
  const ofAll = namesIn(counted.all)
  const picking = await pickingLabels(selector, total)
  // A label that only one of two metrics has can't pair their series.
  const isShared = (label: string): boolean => ofAll.has(label) && (ofSelected.has(label) || ofSelected.size === 0)
  const names = [...ofAll.union(ofSelected)].sort()
  const places = names.filter((label) => isShared(label) && !picking.includes(label) && !isOutcome(label))
  const cells = cellsOf(counted, places, indicator)
  const listed = names.filter((label) => isShared(label) || (kind === 'errors' && ofSelected.has(label)))
  const watched = labelsToWatch(
    counted.all.map(({ labels }) => labels),
    places,
  )
  return {
    from: span.from,
    to: span.to,
    ...rounded(sumOf(cellsOf(counted, [], indicator))),
    finding: printable(locate(cells, places)),
    labels: listed
      .slice(0, MOST_LABELS)
      .map((label) => labelCounts(label, cellsOf(counted, [label], indicator), !places.includes(label))),
    changes: await readChanges(client, total, watched, span, now),
  }
}
