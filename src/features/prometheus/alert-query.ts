// Reads the query that somebody gives for alert rules. It refuses what Prometheus won't load, and doubts what probably means something else.

import { plural } from '../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { callOf, type Node, nodesOf, parse, stripCodeMarks, variableIn, withoutBrackets } from './promql.ts'

interface AlertQuery {
  /** The query over a range such as "1h". */
  over(range: string): string
  readonly doubt?: Doubt | undefined
}

interface Doubt {
  readonly question: string
  readonly fix?: { readonly label: string; readonly query: string }
}

/** How Grafana and Sloth mark the range. */
const RANGE_VARIABLE = /\[\s*(?:\$\w+|\$\{\w+\}|\{\{\s*\.window\s*\}\})\s*(?=[\]:])/g
const STRING_OR_COMMENT = /("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`)|#.*/g
const TAKES_RANGE =
  /^(?:i?rate|increase|i?delta|deriv|changes|resets|predict_linear|holt_winters|double_exponential_smoothing|\w+_over_time)$/

/** The usual functions that take one, two and three arguments. The grammar doesn't count them. */
const FUNCTIONS_BY_ARITY = [
  /^(?:sum|avg|min|max|count|i?rate|increase|vector|scalar|(?:sum|avg|min|max|count)_over_time)$/,
  /^(?:histogram_quantile|clamp_min|clamp_max|topk)$/,
  /^(?:histogram_fraction|clamp)$/,
]
/** Status codes of success, all but those of errors, or a latency bucket. */
const SUCCESSES = /(?:code|status)\w*\s*(?:=~?\s*"[([]?2|!(?:=|~)\s*"[([]?[45])|\ble\s*=/

const isRange = ({ type }: Node): boolean => type === 'MatrixSelector' || type === 'SubqueryExpr'
const isRangeVector = (node: Node | undefined): boolean =>
  node !== undefined &&
  (isRange(node) || (/^(?:Offset|StepInvariant)Expr$/.test(node.type) && isRangeVector(node.children[0])))
/** The lengths of a query's ranges, such as the 5m of `rate(x[5m])`. Those inside a subquery are left out. */
const outerRangeLengths = (node: Node): readonly Node[] =>
  isRange(node) ? node.children.slice(1, 2) : node.children.flatMap(outerRangeLengths)

/** The first sign that a query isn't the share of requests that fail, such as a percentage or a threshold. */
function doubtOf(query: string, root: Node): Doubt | undefined {
  const nodes = nodesOf(root)
  const uses = (...names: string[]): boolean => nodes.some((node) => names.includes(callOf(node)?.name ?? ''))
  const operandsOf = (operator: string): readonly string[] =>
    nodes.flatMap(({ children }) => (children[1]?.type === operator ? children.map(({ text }) => text) : []))
  const variable = variableIn(query)
  if (variable)
    return {
      question: `Prometheus won't fill in ${quoted(variable)}, so the alerts would never fire. Which value belongs there?`,
    }
  if (uses('irate'))
    return {
      question: 'irate looks only at the last two samples, so it ignores the longer window. Should I use rate?',
      fix: { label: 'Use rate', query: query.replace(/\birate(?=\s*\()/g, 'rate') },
    }
  if (operandsOf('Mul').includes('100') && !operandsOf('Div').includes('100'))
    return {
      question: 'Is that a percentage? The alerts need a share from 0 to 1, or they fire on a healthy service.',
      fix: { label: 'Divide by 100', query: `(${query}) / 100` },
    }
  if (uses('rate', 'increase') && operandsOf('Div').length === 0 && !uses('histogram_fraction'))
    return {
      question: 'That counts errors, but the alerts need their share of all requests. What should it be divided by?',
    }
  const [numerator] = operandsOf('Div')
  if (numerator !== undefined && SUCCESSES.test(numerator) && operandsOf('Sub').length === 0)
    return {
      question:
        'Is that the share that succeeds? The alerts need the share that fails, or they fire on a healthy service.',
      fix: { label: 'Subtract it from 1', query: `1 - (${query})` },
    }
  if (/^(?:Gtr|Gte|Lss|Lte)$/.test(withoutBrackets(root).children[1]?.type ?? ''))
    return { question: 'That already has a threshold, and I add my own. Can you leave it out?' }
  return undefined
}

/** Checks a typed query, whose ranges an alert rule can then replace. Throws a Refusal, with `example` as the line to try. */
export async function readAlertQuery(typed: string, example: string): Promise<AlertQuery> {
  const refusal = (code: string, message: string): Refusal => new Refusal(code, message, example, [], 'query')
  const query = stripCodeMarks(typed.replace(/^query[:=]/i, ''))
    .replace(RANGE_VARIABLE, '[5m')
    .replace(STRING_OR_COMMENT, '$1')
    .trim()
  const root = await parse(query)
  if (!root && query.includes('['))
    throw refusal('bad-query', "That isn't valid PromQL. Check its brackets, quotes and patterns.")
  const ranges = root ? outerRangeLengths(root) : []
  if (!root || ranges.length === 0)
    throw refusal(
      'missing',
      'Which query gives the share of requests that fail? It needs a range such as [5m], which I replace.',
    )
  const calls = nodesOf(root).flatMap((node) => callOf(node) ?? [])
  const rangeCalls = calls.filter(({ name }) => TAKES_RANGE.test(name))
  if (
    rangeCalls.length !== nodesOf(root).filter(isRange).length ||
    !rangeCalls.every(({ args }) => args.some(isRangeVector))
  )
    throw refusal(
      'bad-query',
      "Prometheus won't load that. Each range belongs in a function such as rate(), and each rate() needs a range.",
    )
  for (const { name, args } of calls) {
    const arity = FUNCTIONS_BY_ARITY.findIndex((names) => names.test(name)) + 1
    if (arity > 0 && args.length !== arity)
      throw refusal('bad-query', `Prometheus won't load that, because ${name}() takes ${plural(arity, 'argument')}.`)
  }
  return {
    over: (range) =>
      ranges.reduceRight(
        (result, { from, text }) => result.slice(0, from) + range + result.slice(from + text.length),
        query,
      ),
    doubt: doubtOf(query, root),
  }
}
