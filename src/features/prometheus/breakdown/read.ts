// Breaks an SLO's errors down by the labels of its series, for an answer such as "Only route /cart failed, and version 2.3 first appeared then."
//
// count.ts counts each series, and locate.ts finds the label values that hold the errors.

import { compact } from '../../../core/reply.ts'
import type {
  Breakdown,
  BreakdownSpan,
  Counts,
  Finding,
  Indicator,
  LabelCounts,
  SeriesChange,
} from '../../../core/services/prometheus.ts'
import { addUp } from '../../../lib/lists.ts'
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

/** The labels that describe a process, such as its version, and the one that names it. Routes and users come and go all day. */
function labelsToWatch(series: readonly Labels[], names: readonly string[]): string[] {
  const processLabel = PROCESS_LABELS.find((label) => names.includes(label))
  const countValues = (label: string, among: readonly Labels[]) => new Set(among.map((labels) => labels[label])).size
  const processes = [...Map.groupBy(series, (labels) => labels[processLabel ?? '']).values()]
  // A host keeps its name through a release and a rollback.
  const isSteady = (label: string): boolean => processes.every((process) => countValues(label, process) <= 2)
  const describing = names.filter(
    (label) => !PROCESS_LABELS.includes(label) && isSteady(label) && /^\w+$/.test(label),
  )
  let room = MOST_VALUES
  return compact([...describing, processLabel]).filter((label) => {
    const fits = countValues(label, series) <= room
    if (fits) room -= countValues(label, series)
    return fits
  })
}

/** When a label value appeared, restarted or vanished. `isScraped` says if any series has a point then, as a gap in all is no change. */
function changesOf({ labels, points }: Series, isScraped: (at: Ms) => boolean): SeriesChange[] {
  const [label, value] = Object.entries(labels)[0] ?? []
  if (label === undefined || value === undefined) return []
  const resets = new Map(points)
  const change = (kind: SeriesChange['kind'], at: Ms): SeriesChange => ({ at, kind, label, value: labelText(value) })
  return points.flatMap(([at, resetCount], nth) => {
    const before = at - MINUTE_MS
    const after = at + MINUTE_MS
    const changes: SeriesChange[] = []
    if (nth === 0 && isScraped(before)) changes.push(change('appeared', before))
    // Resets in consecutive minutes count as one restart, and only a label that names a process can restart.
    if (resetCount > 0 && !resets.get(before) && PROCESS_LABELS.includes(label))
      changes.push(change('restarted', before))
    // With scrapes that are further apart, every value would vanish after each.
    const wasSteady = resets.has(at - MISSED_MS)
    if (wasSteady && !resets.has(after) && isScraped(after + MINUTE_MS))
      changes.push(change('vanished', after - MISSED_MS))
    return changes
  })
}

/** Finds the pods and versions that came, went or restarted, from half an hour before a span until just after it, or two hours into it. */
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
  const series = await client.range(query, floorTo(span.from - HOUR_MS, MINUTE_MS), last, MINUTE_MS)
  const scraped = new Set(series.flatMap(({ points }) => points.map(([at]) => at)))
  const processesLast = ({ label }: SeriesChange): number => Number(PROCESS_LABELS.includes(label))
  return series
    .flatMap((series) => changesOf(series, (at) => scraped.has(at)))
    .filter(({ at }) => at >= from && at <= to)
    .sort((a, b) => processesLast(a) - processesLast(b) || a.at - b.at)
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

async function labelsByMatcher(selector: string): Promise<Map<string, string>> {
  const top = await parse(selector)
  const matchers = (top ? nodesOf(top) : []).filter(({ type }) => type.endsWith('LabelMatcher'))
  return new Map(matchers.map(({ text, children }) => [text, children[0]?.text.replaceAll('"', '') ?? '']))
}

/** The labels by which a selector picks its part of all requests: `code` for x{job="a",code="500"} out of x{job="a"}. */
async function pickingLabels(selector: string, total: string): Promise<string[]> {
  const [ofSelector, ofTotal] = await Promise.all([labelsByMatcher(selector), labelsByMatcher(total)])
  return [...ofSelector].flatMap(([matcher, label]) => (ofTotal.has(matcher) ? [] : label))
}

const labelNamesIn = (all: readonly SeriesCounts[]): Set<string> =>
  new Set(all.flatMap(({ labels }) => Object.keys(labels)))

/** Adds up the errors and requests of the series that have the same values for these labels. */
function cellsOf({ selected, all }: Counted, names: readonly string[], { kind }: Indicator): Cell[] {
  const keyOf = ({ labels }: SeriesCounts): string => JSON.stringify(names.map((name) => labels[name] ?? ''))
  const selectedByKey = Map.groupBy(selected, keyOf)
  const allByKey = Map.groupBy(all, keyOf)
  return [...new Set([...allByKey.keys(), ...selectedByKey.keys()])].map((key) => {
    const part = selectedByKey.get(key) ?? []
    const whole = allByKey.get(key) ?? []
    const sum = (series: readonly SeriesCounts[], when: 'before' | 'during' | 'withEdges'): number =>
      addUp(series.map((counts) => counts[when]))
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

function withSafeValues(finding: Finding): Finding {
  if (finding.kind !== 'slice') return finding
  const slice = Object.entries(finding.slice).map(([label, values]) => [label, values.map(labelText)])
  return { ...finding, ...rounded(finding), slice: Object.fromEntries(slice) }
}

/** Counts a span's errors by each label, finds where they were, and lists what changed then. Rejects with NoData. */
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
  const selectedLabels = labelNamesIn(counted.selected)
  const totalLabels = labelNamesIn(counted.all)
  const picking = await pickingLabels(selector, total)
  // A label that only one of two metrics has can't pair their series.
  const isShared = (label: string): boolean =>
    totalLabels.has(label) && (selectedLabels.has(label) || selectedLabels.size === 0)
  const names = [...totalLabels.union(selectedLabels)].sort()
  const locating = names.filter((label) => isShared(label) && !picking.includes(label) && !isOutcome(label))
  const cells = cellsOf(counted, locating, indicator)
  const listed = names.filter((label) => isShared(label) || (kind === 'errors' && selectedLabels.has(label)))
  const watched = labelsToWatch(
    counted.all.map(({ labels }) => labels),
    locating,
  )
  return {
    from: span.from,
    to: span.to,
    ...rounded(sumOf(cellsOf(counted, [], indicator))),
    finding: withSafeValues(locate(cells, locating)),
    labels: listed
      .slice(0, MOST_LABELS)
      .map((label) => labelCounts(label, cellsOf(counted, [label], indicator), !locating.includes(label))),
    changes: await readChanges(client, total, watched, span, now),
  }
}
