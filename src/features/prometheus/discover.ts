// Finds the SLOs that Sloth and Pyrra record, and takes the counters out of their rules.

import type { DiscoveredSlos, Indicator, Origin } from '../../core/services/prometheus.ts'
import type { Ms } from '../../store/schema.ts'
import { type Client, type Labels, NoData, type Rule } from './client.ts'
import { callOf, type Node, parse, selectorOf, withoutBrackets } from './promql.ts'

/** A rule, or a series that one has recorded. */
interface Recorded {
  readonly name: string
  readonly labels?: Labels | null | undefined
  readonly query?: string
  readonly value?: number
}

const DAYS: Readonly<Record<string, number>> = { s: 1 / 86_400, m: 1 / 1440, h: 1 / 24, d: 1, w: 7, y: 365 }
/** 28 for "http_requests:increase4w". */
const daysIn = (name: string): number =>
  [...name.replace(/.*:/, '').matchAll(/(\d+)([smhdwy])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (DAYS[unit] ?? 0),
    0,
  )

/** The first number above 0 that `read` finds in these rules, or else 0. */
const firstPositive = (rules: readonly Recorded[], read: (rule: Recorded) => unknown): number =>
  rules.map((rule) => Number(read(rule))).find((number) => number > 0) ?? 0
/** The number that a rule of this name records, such as 0.999 for `vector(0.999)`. Zero if there's none. */
const recordedConstant = (rules: readonly Recorded[], ruleName: string): number =>
  firstPositive(
    rules,
    ({ name, query, value }) => name === ruleName && (value ?? query?.replace(/^vector\((.*)\)$/, '$1')),
  )

interface Tool {
  readonly tool: Origin['tool']
  /** The label that names an SLO. */
  readonly label: string
  /** Patterns for the names of its error ratios, and of what else is needed. */
  readonly ratios: string
  readonly others: string
  targetIn(sloRules: readonly Recorded[]): number
  /** In days. */
  windowIn(sloRules: readonly Recorded[]): number
}

const TOOLS: readonly Tool[] = [
  {
    tool: 'Sloth',
    label: 'sloth_id',
    ratios: 'slo:sli_error:ratio_rate[0-9smh]+',
    others: 'slo:objective:ratio|slo:time_period:days',
    targetIn: (sloRules) => recordedConstant(sloRules, 'slo:objective:ratio'),
    windowIn: (sloRules) => recordedConstant(sloRules, 'slo:time_period:days'),
  },
  {
    tool: 'Pyrra',
    label: 'slo',
    ratios: '[a-zA-Z0-9_:]+:burnrate[0-9smh]+',
    others: 'pyrra_objective|pyrra_window',
    // Without --generic-rules, the target is only in the alerts and the window only in a rule's name.
    targetIn: (sloRules) =>
      recordedConstant(sloRules, 'pyrra_objective') ||
      firstPositive(sloRules, ({ query = '' }) => /:burnrate.*\(1 ?- ?([\d.]+)\)/s.exec(query)?.[1]),
    windowIn: (sloRules) =>
      recordedConstant(sloRules, 'pyrra_window') / 86_400 ||
      firstPositive(sloRules, ({ name }) => /:(?:increase|count)\d+[dw]$/.test(name) && daysIn(name)),
  },
]

/** Both sides of an operator, such as 'Div'. */
function sidesOf(node: Node | undefined, operator: string): readonly (Node | undefined)[] {
  const { type, children = [] } = node ? withoutBrackets(node) : {}
  return type === 'BinaryExpr' && children[1]?.type === operator && children[2]?.type !== 'BoolModifier'
    ? [children[0], children.at(-1)]
    : []
}

/** The selector in `sum(rate(selector[5m]))`, which may have the usual guards `or vector(0)` and `> 0`. */
function counterIn(node: Node | undefined): string | undefined {
  const [guarded, guard] = [...sidesOf(node, 'Or'), ...sidesOf(node, 'Gtr')]
  if (guard) return /^(?:0|vector\([01]\))$/.test(guard.text) ? counterIn(guarded) : undefined
  const sum = node && callOf(withoutBrackets(node))
  const rate = sum?.name === 'sum' && sum.args[0] ? callOf(sum.args[0]) : undefined
  const [range] = rate?.name === 'rate' || rate?.name === 'increase' ? rate.args : []
  return range?.type === 'MatrixSelector' ? selectorOf(range.children[0]) : undefined
}

/** Reads errors / total, (total − good) / total and 1 − good / total. Undefined for any other query. */
export async function countersIn(query: string): Promise<Indicator | undefined> {
  const node = await parse(query)
  const [minuend, subtrahend] = sidesOf(node, 'Sub')
  const [numerator, denominator] = sidesOf(minuend?.text === '1' ? subtrahend : node, 'Div')
  const total = counterIn(denominator)
  const part = counterIn(numerator)
  if (total === undefined) return undefined
  if (part) return { kind: minuend ? 'good' : 'errors', selector: part, total }
  const [all, good] = sidesOf(numerator, 'Sub').map(counterIn)
  return !minuend && good && all === total ? { kind: 'good', selector: good, total } : undefined
}

/** Takes a refusal to list rules for an empty list. Some servers keep them elsewhere, and some tokens may only read metrics. */
function noRulesIfRefused(error: unknown): readonly Rule[] {
  if (error instanceof NoData && [400, 401, 403, 404, 405, 501].includes(error.status ?? 0)) return []
  throw error
}

/** The SLO that one name's rules describe. Undefined if they lack its target or its window. */
async function sloOf(
  { tool, label, targetIn, windowIn }: Tool,
  name: string,
  ratio: Recorded,
  sloRules: readonly Recorded[],
) {
  // Sloth records 99.9 as 0.9990000000000001.
  const target = Number((targetIn(sloRules) * 100).toPrecision(12))
  const days = windowIn(sloRules)
  if (!(target > 0 && target < 100 && Number.isInteger(days) && days > 0)) return undefined
  const recorded = { kind: 'ratio', selector: `${ratio.name}{${label}=${JSON.stringify(name)}}` } as const
  const indicator = (await countersIn(ratio.query ?? '')) ?? recorded
  return { ...indicator, origin: { tool, name, target: String(target), days } }
}

/** Lists the SLOs in the rules of Sloth and Pyrra, and names those that lack a target or a window. Rejects with NoData. */
export async function discover(client: Client, now: Ms): Promise<DiscoveredSlos> {
  const rules = await client.rules().catch(noRulesIfRefused)
  const slos: DiscoveredSlos['slos'][number][] = []
  const incomplete: string[] = []
  for (const tool of TOOLS) {
    const { label, ratios, others } = tool
    const answers = await Promise.all([
      client.instant(`count by (__name__, ${label}) ({__name__=~"${ratios}",${label}!=""})`, now),
      client.instant(`max by (__name__, ${label}) ({__name__=~"${others}"})`, now),
    ])
    const recorded = answers.flat().map((series) => ({ ...series, name: series.labels.__name__ ?? '' }))
    const isRatio = new RegExp(`^${ratios}$`)
    for (const [name, sloRules] of Map.groupBy([...rules, ...recorded], ({ labels }) => labels?.[label])) {
      const ratioRules = sloRules.filter((rule) => isRatio.test(rule.name))
      const [shortest] = ratioRules.sort((a, b) => daysIn(a.name) - daysIn(b.name))
      if (!name || !shortest) continue
      const slo = await sloOf(tool, name, shortest, sloRules)
      if (slo) slos.push(slo)
      else incomplete.push(name)
    }
  }
  return { slos: slos.sort((a, b) => a.origin.name.localeCompare(b.origin.name, 'en')), incomplete }
}
