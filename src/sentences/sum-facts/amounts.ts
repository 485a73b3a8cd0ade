// The other facts of a question: counts of requests, what was spent before, and the tiers of an agreement.

import type { Facts } from '../../core/question.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { exact } from '../../values/scan/numbers.ts'
import type { ScannedValue } from '../../values/types.ts'
import {
  countOf,
  impossible,
  isPercent,
  type LabelledMessage,
  percentOf,
  type QuantityRole,
  targetOf,
} from './parts.ts'
import { tellsCase } from './thread.ts'

const FAILED_AFTER =
  /^ (?:\p{L}+ ){0,2}(?:failed|failing|errored|errors?|lost|dropped|rejected|broken|timed out)(?!\p{L})/iu

/** How many requests failed, how many there were, and how many come a second. */
export function countsOf(message: LabelledMessage): Pick<Facts, 'failed' | 'total' | 'rate'> {
  const rate = perSecond(message, 'rate')
  const isPerTime = ({ kind }: ScannedValue, at: number): boolean => kind === 'rate' || (kind === 'length' && at > 0)
  const areFailuresPerTime = message.of('failed').some(isPerTime)
  if (areFailuresPerTime) {
    // In "9 errors a second of 3000 requests a second", only the ratio matters.
    const failureRate = perSecond(message, 'failed')
    if (failureRate === undefined || rate === undefined || failureRate > rate)
      return impossible('failures per time alone')
    return { failed: Math.round((failureRate / rate) * 1e9), total: 1e9 }
  }
  const { failed, total } = failedAndTotal(message)
  if (total !== undefined && failed !== undefined && (failed > total || failed < 0))
    return impossible('more failed than there were')
  // "10 requests an hour, one failed" is one of that hour's ten.
  const [count, per] = message.of('rate')
  const isShort = count && per && per.value <= 3600 && /^(?:burn|page)$/.test(message.wanted)
  if (isShort && total === undefined && failed !== undefined && failed <= count.value)
    return { failed, total: count.value }
  return omitUndefined({ failed, total, rate })
}

/** How many requests failed, and of how many. If one of the two is missing, it's worked out from the count of good ones. */
function failedAndTotal(message: LabelledMessage): { failed: number | undefined; total: number | undefined } {
  const good = message.one('good', countOf)
  const failed = failedCount(message)
  const total = message.one('total', countOf)
  if (good === undefined) {
    // "1500 requests failed" says nothing of how many there were.
    const [all] = message.of('total')
    if (failed === undefined && all && !message.has('bad') && FAILED_AFTER.test(message.text.slice(all.to)))
      impossible('a total that failed')
    return { failed, total }
  }
  if (failed === undefined) {
    const all = total ?? message.known.total ?? impossible('good ones alone')
    return { failed: all - good, total: all }
  }
  if (total !== undefined && good + failed !== total) impossible('counts that do not add up')
  return { failed, total: good + failed }
}

/** The count of failed requests. Several are added up in "1,100 errors on Monday and 700 on Tuesday" and "1,500 errors and 800 timeouts". */
function failedCount(message: LabelledMessage): number | undefined {
  const failures = message.of('failed')
  const [first, second, third] = failures
  if (!first || !second) return message.one('failed', countOf)
  const isPerDay = message.of('when').length === failures.length && message.of('total').length === 1
  const isListed = !third && /^ ?[\w ]{0,16}(?:and|plus|\+) $/.test(message.text.slice(first.to, second.from))
  return isPerDay || isListed ? failures.map(countOf).reduce((a, b) => a + b) : message.one('failed', countOf)
}

/** How many a second the numbers of this role come to, from "1,200 requests a day" or "40 rps". */
function perSecond(message: LabelledMessage, role: QuantityRole): number | undefined {
  const [count, per, other] = message.of(role)
  if (!count) return undefined
  if (count.kind === 'rate' && !per) return count.value
  const isCount = count.kind === 'number' || count.kind === 'times'
  return isCount && per?.kind === 'length' && per.value > 0 && !other
    ? count.value / per.value
    : impossible('no rate')
}

/** How many seconds of the window have passed, from "on day 12", "9 days in" or "after 13 days". */
export function elapsedSecondsOf(message: LabelledMessage): number | undefined {
  for (const { kind, text, value, from, to } of message.of('when')) {
    const day = /^(?:the )?day (\d{1,2})$/i.exec(text)?.[1]
    if (day !== undefined) return Number(day) * 86_400
    const after = message.text.slice(to, to + 12)
    const before = message.text.slice(Math.max(0, from - 12), from)
    const hasPassed = /^ (?:in\b|into|gone|passed|of\b)/i.test(after) || /(?:after|first)(?: the)? $/i.test(before)
    if (kind === 'length' && value > 0 && hasPassed) return value
  }
  return undefined
}

const OF_THE_BUDGET = /\b(?:of|the|our|error|budget|is|was|already|still)\b/gi

/** Rules the reading out if the words say that these aren't the used and the remaining part of a budget. */
function checkIsOfBudget(
  message: LabelledMessage,
  used: readonly ScannedValue[],
  left: readonly ScannedValue[],
): void {
  const both = [...used, ...left]
  if (both.some((part) => /error rate/i.test(message.before(part)))) impossible('no part of a budget')
  // After an outage, "is that half the budget?" only compares.
  const isGuess = (part: ScannedValue): boolean =>
    /^[^.;]*\?/.test(message.text.slice(part.to)) || /^\W*(?:so )?(?:is|was|are|did)\b/i.test(message.text)
  const mayCompare = tellsCase(message.known) && message.known.used === undefined && message.wanted !== 'runout'
  const isPremise = /\b(?:if|already|before|with|only|start\w*|from|had|assum\w+)\b/i.test(message.text)
  if (mayCompare && both.some(isGuess) && !isPremise) impossible('a comparison')
  if (message.introduces('left', /^ \+ $/)) impossible('one of a sum of outages')
  const isFollowedBy = (parts: readonly ScannedValue[], words: RegExp): boolean =>
    parts.some((part) => words.test(message.after(part).replace(OF_THE_BUDGET, '').trim()))
  if (isFollowedBy(used, /^(?:left|remain)\w*(?:$| +before)/i) || isFollowedBy(left, /^(?:used|spent|gone)$/i))
    impossible('the other part of the budget')
}

/** What was spent before: a share of the budget, or the time that is left of it. */
export function spentBeforeOf(message: LabelledMessage): Pick<Facts, 'used' | 'unspent' | 'left'> {
  const used = message.of('used').filter(({ kind }) => kind !== 'length')
  const left = message.of('left')
  checkIsOfBudget(message, used, left)
  const target = message.of('target').map(percentOf)[0]
  // "SLO 95%, so the error budget is 5%" says the target again.
  const repeatsTarget = (part: ScannedValue): boolean =>
    target !== undefined &&
    exact(100 - target) === percentOf(part) &&
    /budget (?:is|of|=|:) ?$/i.test(message.text.slice(0, part.from))
  const shares = [
    ...used.filter((part) => isPercent(part) && !repeatsTarget(part)).map(percentOf),
    ...left.filter((part) => isPercent(part) && !repeatsTarget(part)).map((part) => 100 - percentOf(part)),
  ]
  const distinct = [...new Set(shares.map(exact))]
  if (distinct.length > 1) return impossible('two shares of the budget')
  const lengths = left.filter(({ kind }) => kind === 'length')
  if (lengths[1] || ![...used, ...left].every((part) => isPercent(part) || lengths.includes(part)))
    return impossible('no part of a budget')
  if (lengths.length > 0 && distinct.length > 0) return impossible('two parts of the budget')
  const [share] = distinct
  // If they said what's left, the answer repeats it that way.
  if (share !== undefined && used.length === 0) return { unspent: Number((100 - share).toFixed(9)) }
  return omitUndefined({ used: share, left: lengths[0]?.value })
}

const isTierStep = (message: LabelledMessage, tier: ScannedValue): boolean =>
  tier.kind === 'percent' && /\b(?:every|each|per)(?: full)? $/i.test(message.before(tier))
/** As many as the calculator takes. */
const MOST_TIERS = 10

/** Turns "10% for every 0.1% below 99.9" into tiers. Contracts differ on a step that is only begun, so the steps must come out even. */
function stepsOf(
  message: LabelledMessage,
  [top, otherBorder]: readonly number[],
  [credit]: readonly number[],
): [number, number][] | undefined {
  const step = message.of('tier').find((tier) => isTierStep(message, tier))
  if (!step) return undefined
  const size = percentOf(step)
  const shortfall = (top ?? 0) - (message.one('attained', percentOf) ?? 0)
  const count = Number((shortfall / size).toFixed(6))
  const isEven = Number.isInteger(count) && count >= 1 && count <= MOST_TIERS
  if (!top || otherBorder || !credit || !isEven || count * credit > 100)
    return impossible('steps that do not come out even')
  return Array.from({ length: count }, (_, at) => [exact(top - at * size), exact((at + 1) * credit)])
}

/** An SLA's tiers in the order of the text: "10% back below 99.9, 25% below 99" gives `[[99.9, 10], [99, 25]]`. */
export function tiersOf(message: LabelledMessage): (readonly [number, number])[] | undefined {
  const credits = message.of('credit').map(percentOf)
  const borders = message.of('tier').flatMap((tier) => (isTierStep(message, tier) ? [] : targetOf(tier)))
  if (credits.length === 0 && borders.length === 0) return undefined
  // With one tier in the thread, a credit or a border alone changes that tier.
  const [only, second] = message.known.tiers ?? []
  const isLoneValue = credits.length + borders.length === 1 && !message.has('target')
  if (only && !second && isLoneValue && message.wanted !== 'add')
    return [[borders[0] ?? only[0], credits[0] ?? only[1]]]
  // "They promise 99.9 and pay 10% back"
  const [target, ...others] = new Set(message.of('target').map(targetOf))
  if (borders.length === 0 && credits.length === 1 && target !== undefined && others.length === 0)
    borders.push(target)
  const steps = stepsOf(message, borders, credits)
  if (steps) return steps
  if (credits.length !== borders.length) return impossible('a credit without its border')
  // A table's first row often gives nothing.
  return borders.flatMap((below, at) => (credits[at] ? [[below, credits[at]] as const] : []))
}
