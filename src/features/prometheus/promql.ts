// Parses PromQL with Prometheus's own grammar, and reads the selectors and lengths of time that people type.

import { quoted, Refusal } from '../../lib/refusal.ts'

/** A node of the syntax tree. `type` is its name in the grammar. */
export interface Node {
  readonly type: string
  readonly text: string
  readonly from: number
  readonly children: readonly Node[]
}

export const nodesOf = (node: Node): readonly Node[] => [node, ...node.children.flatMap(nodesOf)]
export const withoutBrackets = (node: Node): Node =>
  node.type === 'ParenExpr' && node.children[0] ? withoutBrackets(node.children[0]) : node

/** The name and arguments of a function or an aggregation. */
export function callOf({ type, children }: Node): { name: string; args: readonly Node[] } | undefined {
  if (type !== 'FunctionCall' && type !== 'AggregateExpr') return undefined
  const body = children.find((child) => child.type === 'FunctionCallBody')
  return { name: children[0]?.text.toLowerCase() ?? '', args: body?.children.map(withoutBrackets) ?? [] }
}

/** The grammar is made for editors, so it lets through strings that aren't closed or have an unknown escape such as \d. */
const STRING = /^(?:(["'])(?:(?!\1)[^\\\n]|\\(?:\1|[abfnrtv\\0-7xuU]))*\1|`[^`]*`)$/

/** Whether a node is a syntax error, a bad string, or a matcher whose pattern Prometheus wouldn't compile. */
function isBroken({ type, text, children: [, operator, value] }: Node): boolean {
  if (type === 'StringLiteral') return !STRING.test(text)
  if (!type.endsWith('LabelMatcher') || !operator?.text.endsWith('~') || !value) return type === '⚠'
  // RE2 has flags in brackets, and no lookaround.
  const pattern = value.text
    .slice(1, -1)
    .replaceAll('\\\\', '\\')
    .replace(/\(\?[imsU]+\)|(?<=\()\?(?:[imsU]+:|P<\w+>)/g, '')
  try {
    return /\(\?<?[=!]/.test(new RegExp(pattern).source)
  } catch {
    return true
  }
}

/** Parses a query into its syntax tree. Undefined if it isn't one valid expression. Types aren't checked. */
export async function parse(query: string): Promise<Node | undefined> {
  const { parser } = await import('@prometheus-io/lezer-promql')
  const cursor = parser.parse(query).cursor()
  const readNode = (): Node => {
    const { name: type, from, to } = cursor
    const children: Node[] = []
    if (cursor.firstChild()) {
      do if (cursor.name !== 'LineComment') children.push(readNode())
      while (cursor.nextSibling())
      cursor.parent()
    }
    return { type, from, text: query.slice(from, to), children }
  }
  const root = readNode()
  return root.children.length === 1 && !nodesOf(root).some(isBroken) ? root.children[0] : undefined
}

/** Without the backticks, code block or quotes that it was pasted in. */
export const stripCodeMarks = (text: string): string =>
  text
    .trim()
    .replace(/^```(?:promql\b)?([\s\S]*)```$/i, '$1')
    .replace(/^([`'"])([\s\S]*)\1$/, '$2')
    .trim()

/** A selector that names one metric, rebuilt from its parts, so that nothing else gets into a query. */
export function selectorOf(node: Node | undefined): string | undefined {
  if (node?.type !== 'VectorSelector') return undefined
  const metric = identifierOf(node)
  const matchers = (node.children.find(({ type }) => type === 'LabelMatchers')?.children ?? []).map(({ children }) =>
    children.map(({ text }) => text.replace(/^['`]([^"\\\n]*)['`]$/, '"$1"')).join(''),
  )
  // A name with dots stands in the braces.
  if (metric === '' && !/^(?:__name__=)?"[\w.:/-]+"$/.test(matchers[0] ?? '')) return undefined
  return matchers.length > 0 ? `${metric}{${matchers.join(',')}}` : metric
}

/** A dashboard's variable, such as $job. */
export const variableIn = (query: string): string | undefined => /\$(?:[a-z_]\w*|\{[\w:]+\})/i.exec(query)?.[0]

export const CONNECT_EXAMPLE =
  '/slo connect name:checkout errors:http_requests_total{code=~"5.."} total:http_requests_total'
export const badSelector = (option: string, message: string, likely: readonly string[] = []): Refusal =>
  new Refusal('bad-selector', message, CONNECT_EXAMPLE, likely, option)

/** A refusal for a language model, which may put its query right. */
export const badQuery = (message: string): Refusal => new Refusal('bad-selector', message)

const LONGEST_SELECTOR = 500

/** Throws a Refusal for anything but one selector with a metric's name. */
export async function readSelector(typed: string, option: string): Promise<string> {
  const text = stripCodeMarks(typed)
  if (text.length > LONGEST_SELECTOR)
    throw badSelector(option, `A selector can have ${LONGEST_SELECTOR} characters at most.`)
  const variable = variableIn(text)
  if (variable)
    throw badSelector(option, `${quoted(variable)} is a dashboard's variable. Put its value there instead.`)
  const node = await parse(text)
  if (!node)
    throw badSelector(option, `${quoted(text)} isn't a valid selector. Check its braces, quotes and patterns.`)
  const selector = selectorOf(node)
  if (selector) return selector
  if (node.type === 'VectorSelector')
    throw badSelector(option, `${quoted(text)} needs the name of a metric in front.`)
  const innerSelectors = nodesOf(node).flatMap((each) => selectorOf(each) ?? [])
  throw badSelector(
    option,
    'I need only the metric and its labels, without functions or ranges.',
    innerSelectors.length === 1 ? innerSelectors : [],
  )
}

const UNITS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000, y: 31_536_000_000 }
const PART = /(\d+)(ms|[smhdwy])/g

/** A length such as 1h30m, in milliseconds. A bare number is seconds. Undefined for anything else, such as a sum or a sign. */
export function readDuration(text: string): number | undefined {
  if (/^(?:0|[1-9]\d*)$/.test(text)) return Number(text) * UNITS.s
  if (text === '' || text.replace(PART, '') !== '') return undefined
  return [...text.matchAll(PART)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * UNITS[unit as keyof typeof UNITS],
    0,
  )
}

export interface Matcher {
  readonly label: string
  readonly operator: string
  /** As it's written between its quotes. */
  readonly value: string
  readonly text: string
}

const unquoted = (text: string): string => text.replace(/^(["'`])([\s\S]*)\1$/, '$2')

function matcherOf({ text, children: [label, operator, value] }: Node): Matcher {
  // A name with dots stands alone in the braces.
  if (!operator || !value) return { label: '__name__', operator: '=', value: unquoted(text), text }
  return { label: unquoted(label?.text ?? ''), operator: operator.text, value: unquoted(value.text), text }
}

export const matchersOf = ({ children }: Node): Matcher[] =>
  (children.find(({ type }) => type === 'LabelMatchers')?.children ?? []).map(matcherOf)

export const identifierOf = ({ children }: Node): string =>
  children.find(({ type }) => type === 'Identifier')?.text ?? ''

export const isName = ({ label, operator }: Matcher): boolean => label === '__name__' && operator === '='

export const nameOf = (selector: Node): string =>
  identifierOf(selector) || (matchersOf(selector).find(isName)?.value ?? '')

export const selectorsIn = (query: Node): Node[] => nodesOf(query).filter(({ type }) => type === 'VectorSelector')
