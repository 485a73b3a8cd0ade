// Decides which series may be read.
//
// A language model's query is confined to an SLO's service, by adding matchers to every selector as prom-label-proxy does. And nobody gets
// the labels of a series that was first measured by an SLO which they may not see.

import type { Claim, Indicator } from '../../core/services/prometheus.ts'
import { listText } from '../../lib/format/text.ts'
import type { TimeSpan } from '../../values/types.ts'
import { type Client, type Labels, NoData } from './client.ts'
import { inEverySpelling, metricOf } from './indicator.ts'
import {
  badQuery,
  identifierOf,
  isName,
  type Matcher,
  matchersOf,
  type Node,
  nameOf,
  parse,
  selectorsIn,
} from './promql.ts'

/** One of these has to be literal, or the scope could hold any service of a cluster. */
const SERVICE_LABELS = ['job', 'service', 'app']
const SCOPE_LABELS = [...SERVICE_LABELS, 'namespace', 'cluster']

/** What may be read: the series with these matchers, of one metric or of any. */
interface Scope {
  readonly metric?: string | undefined
  readonly matchers: readonly Matcher[]
}

const isAmong = ({ label, operator, value }: Matcher, all: readonly Matcher[]): boolean =>
  all.some((each) => each.label === label && each.operator === operator && each.value === value)

/** For x{job="api",code="500"}, the scope is {job="api"} of any metric. One without a service only allows its own series. */
function scopeOf(selector: Node): Scope {
  const all = matchersOf(selector).filter((each) => !isName(each))
  const hasService = all.some(
    ({ label, operator, value }) => SERVICE_LABELS.includes(label) && operator === '=' && value,
  )
  return hasService
    ? { matchers: all.filter(({ label }) => SCOPE_LABELS.includes(label)) }
    : { metric: nameOf(selector), matchers: all }
}

const containsScope = (wide: Scope, narrow: Scope): boolean =>
  (wide.metric ?? narrow.metric) === narrow.metric && wide.matchers.every((each) => isAmong(each, narrow.matchers))

/** The scopes of these indicators' selectors, without any that another one includes. */
export async function scopesOf(indicators: readonly Indicator[]): Promise<Scope[]> {
  // Errors of the total's own metric are a part of it. If they lack its labels, their scope would hold other services.
  const selectors = indicators.flatMap(({ selector, total = selector }) =>
    metricOf(selector) === metricOf(total) ? total : [total, selector],
  )
  const parsed = await Promise.all(selectors.map((each) => parse(inEverySpelling(each))))
  const all = parsed.flatMap((node) => (node ? scopeOf(node) : []))
  const isRedundant = (scope: Scope, at: number): boolean =>
    all.some((other, nth) => containsScope(other, scope) && (nth < at || !containsScope(scope, other)))
  return all.filter((scope, at) => !isRedundant(scope, at))
}

/** A selector for all of a scope's series, such as {job="api"}. */
export function scopeText({ metric = '', matchers }: Scope): string {
  const isPlain = /^[\w:]*$/.test(metric)
  const texts = [...(isPlain ? [] : [`"${metric}"`]), ...matchers.map(({ text }) => text)]
  return `${isPlain ? metric : ''}{${texts.join(',')}}`
}

/** Whether matchers want another value than a scope. Adding it would be safe, but the model would take no result for no errors. */
const contradicts = (typed: readonly Matcher[], { matchers }: Scope): boolean =>
  matchers.some(
    ({ label, operator, value }) =>
      operator === '=' && typed.some((each) => each.label === label && each.operator === '=' && each.value !== value),
  )

/** Adds the matchers of the one scope that a selector fits. With the scope {job="api"}, `up` becomes `up{job="api"}`. */
function confinedSelector(selector: Node, scopes: readonly Scope[]): string {
  const typed = matchersOf(selector)
  const lacking = ({ matchers }: Scope): Matcher[] => matchers.filter((each) => !isAmong(each, typed))
  const fitting = scopes.filter(
    (each) => (each.metric ?? nameOf(selector)) === nameOf(selector) && !contradicts(typed, each),
  )
  const isPartlyNamed = (scope: Scope): boolean => lacking(scope).length < scope.matchers.length
  const partlyNamed = fitting.filter(isPartlyNamed)
  const fullyNamed = fitting.filter((each) => lacking(each).length === 0).slice(0, 1)
  const closestFirst = [fullyNamed, partlyNamed, fitting]
  const [scope, rival] = closestFirst.find(({ length }) => length > 0) ?? []
  if (!scope) throw badQuery(`Only ${listText(scopes.map(scopeText))} may be read here.`)
  if (rival) throw badQuery(`Give each selector the labels of ${listText(fitting.map(scopeText), 'or')}.`)
  return `${identifierOf(selector)}{${[...typed, ...lacking(scope)].map(({ text }) => text).join(',')}}`
}

/** Adds a scope's matchers to each selector of a query. Throws a Refusal for a selector that fits no scope, or several. */
export function confine(query: Node, scopes: readonly Scope[] | 'all'): { query: string; selectors: string[] } {
  const selectors: string[] = []
  let { text } = query
  for (const selector of selectorsIn(query).toReversed()) {
    const confined = scopes === 'all' ? selector.text : confinedSelector(selector, scopes)
    const at = selector.from - query.from
    text = text.slice(0, at) + confined + text.slice(at + selector.text.length)
    selectors.push(confined)
  }
  return { query: text, selectors: [...new Set(selectors)] }
}

/** The series that a selector and a claim both match. */
interface Overlap {
  readonly selector: string
  readonly isOpen: boolean
}

/** A histogram's series have the same pods and routes, so whoever measures one of them has them all. */
const HISTOGRAM_ENDINGS = ['_bucket', '_count', '_sum']

function histogramNames(name: string): string[] {
  const ending = HISTOGRAM_ENDINGS.find((each) => name.endsWith(each))
  return ending ? HISTOGRAM_ENDINGS.map((each) => name.slice(0, -ending.length) + each) : [name]
}

/** An escape can spell the same value in another way, so only the server can compare those. */
const isPlain = (value: string): boolean => !value.includes('\\')
const isLiteral = ({ operator, value }: Matcher): boolean => operator === '=' && isPlain(value)

function excludeEachOther(one: Matcher, other: Matcher): boolean {
  return one.label === other.label && isLiteral(one) && isLiteral(other) && one.value !== other.value
}

/** The matchers that narrow a selector to a claim's series. Undefined if the two plainly have none in common. */
function matchersToAdd(selector: Node, claimed: readonly Node[]): string[] | undefined {
  const name = nameOf(selector)
  const ofSelector = matchersOf(selector)
  const families = claimed.map((each) => histogramNames(nameOf(each)))
  const hasName = name !== '' && isPlain(name)
  if (hasName && !families.every((family) => family.includes(name))) return undefined
  const ofClaim = claimed.flatMap(matchersOf).filter(({ label }) => label !== '__name__' && label !== 'le')
  if (ofClaim.some((one) => ofSelector.some((other) => excludeEachOther(one, other)))) return undefined
  const names = hasName ? [] : families.map((family) => `__name__=~"${family.join('|')}"`)
  const lacking = ofClaim.filter((one) => ofSelector.every((other) => other.text !== one.text))
  return [...new Set([...names, ...lacking.map(({ text }) => text)])]
}

async function parseSelector(text: string): Promise<Node> {
  const node = await parse(text)
  if (!node) throw new Error("A selector that has been checked doesn't parse")
  return node
}

/** What a selector has in common with each claim, in their order, up to the first that has all of its series. */
async function overlapsOf(text: string, claims: readonly Claim[]): Promise<Overlap[]> {
  const selector = await parseSelector(text)
  const own = matchersOf(selector).map((each) => each.text)
  const overlaps: Overlap[] = []
  for (const claim of claims) {
    const added = matchersToAdd(selector, await Promise.all(claim.selectors.map(parseSelector)))
    if (!added) continue
    overlaps.push({ selector: `${identifierOf(selector)}{${[...own, ...added]}}`, isOpen: await claim.isOpen() })
    if (added.length === 0) break
  }
  return overlaps
}

const keyOf = (labels: Labels): string => JSON.stringify(Object.entries(labels).sort())

/** Whether a closed claim has series that no earlier open one has, or there are too many to tell. It only reads the index. */
async function hasClosedSeries(
  client: Client,
  overlaps: readonly Overlap[],
  { from, to }: TimeSpan,
): Promise<boolean> {
  async function listSeries(among: readonly Overlap[]): Promise<string[] | undefined> {
    if (among.length === 0) return []
    const selectors = [...new Set(among.map(({ selector }) => selector))]
    return (await client.series(selectors, from, to, client.limits.series))?.map(keyOf)
  }
  const closed = overlaps.filter(({ isOpen }) => !isOpen)
  // Teams mostly have their own series, which one request shows.
  if ((await listSeries(closed))?.length === 0) return false
  for (const overlap of closed) {
    const earlierOpen = overlaps.slice(0, overlaps.indexOf(overlap)).filter(({ isOpen }) => isOpen)
    const [closedSeries, openSeries] = await Promise.all([listSeries([overlap]), listSeries(earlierOpen)])
    if (!closedSeries || !new Set(closedSeries).isSubsetOf(new Set(openSeries))) return true
  }
  return false
}

/** Rejects with NoData if a series' earliest claim is closed to the asker. Its words name no channel, which may be private. */
export async function checkClaims(
  client: Client,
  selectors: readonly string[],
  claims: readonly Claim[],
  span: TimeSpan,
): Promise<void> {
  for (const selector of selectors) {
    if (await hasClosedSeries(client, await overlapsOf(selector, claims), span))
      throw new NoData(
        "An SLO in another channel or chat measured some of these series first, so I can't show their labels here. Ask there, or have that team share its SLO and its reviews.",
        undefined,
        'not-here',
      )
  }
}
