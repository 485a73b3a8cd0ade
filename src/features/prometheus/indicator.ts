// What measures an SLO, and the PromQL that reads it. docs/decisions/reviews-and-figures.md explains the queries.

import type { Indicator, Origin } from '../../core/services/prometheus.ts'
import type { Ms, SloRow } from '../../store/schema.ts'

export type { Indicator } from '../../core/services/prometheus.ts'

export const STEP_MS = 300_000

export const metricOf = (selector: string): string => /^[^{]+/.exec(selector)?.[0] ?? selector.replace(/,.*/, '}')
export const isBucket = (selector: string): boolean => /[{,]le=/.test(selector)

const rangeText = (length: Ms): string => (length === STEP_MS ? '5m' : `${length / 1000}s`)

export const increaseQuery = (selector: string): string => `sum(increase(${inEverySpelling(selector)}[5m]))`

/** Three queries: what a counter rose by in a step of this length, the series that ended in it, and those that began. */
export function differenceQueries(selector: string, length = STEP_MS): readonly [string, string, string] {
  const last = (offset: string): string => {
    const query = `last_over_time(${inEverySpelling(selector)}[5m]${offset})`
    return isBucket(selector) ? `max without(le) (${query})` : query
  }
  const now = last('')
  const before = last(` offset ${rangeText(length)}`)
  return [
    `sum((${now} - ${before}) >= 0 or (${now} < ${before}))`,
    `${before} unless ${now}`,
    `${now} unless ${before}`,
  ]
}

/** PromQL for how often counters fell in a step. It reaches two minutes further back, for the sample before the step's first. */
export const resetsQuery = (selector: string): string => `sum(resets(${inEverySpelling(selector)}[7m]))`

/** PromQL for a gauge's average in a step, which may be too short for a scrape. `>= 0` drops the NaN of a ratio without traffic. */
export function averageQuery(selector: string, length = STEP_MS): string {
  const orLastValue = length < STEP_MS ? ` or last_over_time(${selector}[5m]) >= 0` : ''
  return `avg(avg_over_time(${selector}[${rangeText(length)}]) >= 0${orLastValue})`
}

/** The queries that give each step's numbers, to show to people. */
export function queriesOf({ kind, selector, total }: Indicator): readonly string[] {
  if (total === undefined)
    return [`# ${kind === 'up' ? 'share of the time up' : 'error ratio'}`, averageQuery(selector)]
  return [
    `# ${kind === 'good' ? 'good requests' : 'errors'}`,
    differenceQueries(selector)[0],
    '# all requests',
    kind === 'good' ? differenceQueries(total)[0] : increaseQuery(total),
  ]
}

/** The share that fails over a range such as "1h", for alert rules. */
export function errorRatioQuery({ kind, selector, total }: Indicator, range: string): string {
  if (total === undefined) return `${kind === 'up' ? '1 - ' : ''}avg(avg_over_time(${selector}[${range}]))`
  const rate = (counter: string): string => `sum(rate(${inEverySpelling(counter)}[${range}]))`
  // In a full outage there may be no series of good requests.
  return kind === 'errors'
    ? `${rate(selector)} / ${rate(total)}`
    : `1 - (${rate(selector)} or vector(0)) / ${rate(total)}`
}

/** The share of the budget that Sloth or Pyrra says is spent. */
export function recordedFigureQuery({ tool, name }: Origin): string {
  const id = JSON.stringify(name)
  return tool === 'Sloth'
    ? `1 - min(slo:period_error_budget_remaining:ratio{sloth_id=${id}})`
    : `(1 - min(pyrra_availability{slo=${id}})) / (1 - min(pyrra_objective{slo=${id}}))`
}

export const parseIndicator = ({ indicator }: SloRow): Indicator | undefined =>
  indicator ? (JSON.parse(indicator) as Indicator) : undefined

const EXACT_BOUND = /(?<=[{,])le="(\d+(?:\.\d*)?(?:e[+-]?\d+)?)"/i

/** A million is 1000000 or 1000000.0 in most client libraries, 1e+06 in Go's and in Prometheus 3, and 1.0E7 is Java's ten million. */
function spellingsOf(bound: number): readonly string[] {
  const [digits = '', power = ''] = bound.toExponential().split('e')
  const exponent = Number(power)
  const go = `${digits}e${power[0]}${power.slice(1).padStart(2, '0')}`
  const java = `${digits.includes('.') ? digits : `${digits}.0`}E${exponent}`
  return [
    String(bound),
    ...(Number.isInteger(bound) ? [`${bound}.0`] : []),
    ...(exponent < -4 || exponent >= 6 ? [go] : []),
    ...(exponent < -3 || exponent >= 7 ? [java] : []),
  ]
}

/** Turns le="1" into le=~"1|1[.]0". Prometheus 3 rewrites bounds as it stores them, so a window can hold several spellings. */
export const inEverySpelling = (selector: string): string =>
  selector.replace(EXACT_BOUND, (matcher, typed: string) => {
    const spellings = [...new Set([...spellingsOf(Number(typed)), typed])]
    return spellings.length === 1 ? matcher : `le=~"${spellings.join('|').replace(/[.+]/g, '[$&]')}"`
  })
