// The option for outages: durations or clock ranges, full or partial ("30%", "1 of 3 regions"), or counted in requests.

import { equal, ONE, type Ratio, sum } from '../lib/math/rational.ts'
import { amendingRefusal, quoted, Refusal } from '../lib/refusal.ts'
import { clockOf } from './asker-zone.ts'
import { overlap, type Spot, spotsOfOneValue, TAKEN, type ValueKind, type ValueSource } from './kind.ts'
import { wordsAround } from './labelled-values.ts'
import { buildOutages } from './outage/build.ts'
import { type EventCounts, inRequests, readCounted } from './outage/counts.ts'
import {
  areRivals,
  asLength,
  bothOf,
  EXAMPLE,
  exactSeconds,
  impactsIn,
  type ListedImpact,
  type ListedOutage,
  listIn,
  strayIn,
  withImpact,
  wordBetween,
} from './outage/list.ts'
import { hasOwnSpelling, outageQuantitiesIn } from './outage/quantities.ts'
import { MOST_OUTAGES, tooMany } from './outage/report.ts'
import { textBetween } from './outage/types.ts'
import { gaugeAround } from './outage/unclear-number.ts'
import { onlyQuantity, quantitiesIn } from './quantity.ts'
import { SPENT } from './scan/patterns.ts'
import { ANY_TIME, pinRange } from './time.ts'
import type { Clock, Quantity } from './types.ts'
import { valuesIn } from './values.ts'

export interface ParsedOutage {
  readonly seconds: Ratio
  /** Share of users or requests that it hit, above 0 and at most 1. */
  readonly impact: Ratio
  /** Epoch milliseconds, where it is known when it was. */
  readonly from?: number
  readonly to?: number
  /** "2026-11-22", if only its day is known. */
  readonly day?: string
}

export type Outages = { readonly basis: 'time'; readonly list: readonly ParsedOutage[] } | EventCounts

const EXPECTS = 'outages such as 47m, 14:02-14:49, "30% for 20m", or requests: "8300 of 12M"'

const isTime = ({ kind }: Quantity): boolean => kind === 'duration' || kind === 'clock' || kind === 'colon'

/** What says that a share is of something else than of users or requests. */
const NOT_IMPACT = new RegExp(
  String.raw`^\s*(?:of (?:the |our )?(?:error )?budget|used|left|remaining|${SPENT}|slo|sla|target)(?![\p{L}])`,
  'iu',
)
const NOT_IMPACT_BEFORE =
  /(?:used|burned|burnt|spent|consumed|slo|sla|target)(?:\s+(?:up|of|is|about|already|was))*\s*$/iu

/** Whether two neighbours may not simply add up. They're then taken as one, to be asked about. */
function areUnclear({ text, origin }: ValueSource, one: ListedOutage, next: ListedOutage): boolean {
  if (areRivals(text, one, next)) return true
  const isOneList = origin === 'line' && ![TAKEN, ';'].some((sign) => textBetween(text, one, next).includes(sign))
  return isOneList && wordBetween(text, one, next) !== undefined
}

/** Takes neighbouring outages as one value, with the impacts that stand before and behind them. */
function spotRun(text: string, run: readonly ListedOutage[]): Spot[] {
  const first = run[0] as ListedOutage
  const last = run.at(-1) as ListedOutage
  const times = first === last ? first : bothOf(text, first, last)
  // The word of a gauge stays with its percentage, which is then asked about.
  const shareBeside = ({ share }: ListedOutage): ListedImpact | undefined => {
    if (!share || overlap(share, times)) return undefined
    const gauge = gaugeAround(text, share)
    return gauge ? { ...share, ...gauge, text: text.slice(gauge.from, gauge.to) } : share
  }
  const ahead = shareBeside(first)
  const behind = first === last ? undefined : shareBeside(last)
  const written = `${withImpact(ahead, text.slice(times.from, times.to))} ${behind?.text ?? ''}`
  return spotsOfOneValue([times, ahead ?? [], behind ?? []].flat(), written.trim())
}

/** Each outage with its impact. A length that only repeats a range is taken without a text. */
function spotTimes(passage: ValueSource): Spot[] {
  const { text, quantities } = passage
  const times = quantities.filter(isTime).map((each) => {
    const range = each.kind === 'clock' && valuesIn(each.text).find(({ kind }) => kind === 'range')
    return range ? { ...range, from: each.from, to: each.to } : asLength(each)
  })
  const ofOutages = quantities.filter((each) => {
    const { before, after } = wordsAround(passage, each)
    return !NOT_IMPACT.test(after) && !NOT_IMPACT_BEFORE.test(before)
  })
  const shares = impactsIn(text, ofOutages, times)
  const { placed } = buildOutages({ text, times, shares, days: [], isList: true }, ANY_TIME)
  const runs: ListedOutage[][] = []
  for (const [at, each] of placed.entries()) {
    const last = placed[at - 1]
    if (last && areUnclear(passage, last, each)) runs.at(-1)?.push(each)
    else runs.push([each])
  }
  const spots = runs.flatMap((run) => spotRun(text, run))
  // A count of requests beside outages is taken too, so that the refusal can say why they don't go together.
  const counts = ofOutages.filter(({ kind, from }) => kind === 'of' && !spots.some((spot) => spot.from === from))
  return [...spots, ...counts, ...spotsOfOneValue(times, '')]
}

/** A number that nothing else has claimed is asked for its unit. */
function spotBare(passage: ValueSource): Spot[] {
  const numbers = passage.quantities.filter((quantity) => quantity.kind === 'number')
  if (passage.origin === 'line') return numbers.slice(0, 1)
  const followsOutage = (number: Quantity): boolean =>
    /(?:down|outage|lasted|for|after|of|by)\s*$/.test(wordsAround(passage, number).before)
  // What looks like a target is one that has no place here.
  return numbers.filter((number) => !/^9\d[.,]\d/.test(number.digits) && followsOutage(number)).slice(0, 1)
}

/** Each number is read in the context of the others, so thousands would stall the bot. */
const MOST_NUMBERS = 8 * MOST_OUTAGES

/** Undefined if the text has no times. What is asked back of one outage is offered with all the others. */
export function parseListedOutages(text: string, clock: Clock): readonly ListedOutage[] | undefined {
  const quantities = quantitiesIn(text)
  const count = quantities.filter(isTime).length
  if (count > MOST_OUTAGES) throw tooMany(count)
  if (quantities.length > MOST_NUMBERS)
    throw new Refusal('over-limit', `That's too many numbers. I can read ${MOST_OUTAGES} outages at once.`)
  const parts = text.split(';').filter((part) => part.trim() !== '')
  const lists = parts.map((part, at) =>
    amendingRefusal(
      () => listIn(part, clock),
      (refusal) => refusal.suggesting((likely) => parts.with(at, likely).join(';')),
    ),
  )
  const all = lists.flat()
  const timeless = parts.find((_, at) => lists[at]?.length === 0)
  if (all.length === 0) return undefined
  if (timeless !== undefined) throw strayIn(timeless)
  refuseSum(parts, lists)
  return all
}

/** In "14:02-14:49;15:00-15:10;57m" the length may be the total or a third outage. With an impact it's surely an outage. */
function refuseSum(parts: readonly string[], lists: readonly (readonly ListedOutage[])[]): void {
  const ranges = lists.flat().filter(({ length }) => !length)
  const total = sum(ranges.map(exactSeconds))
  const at = lists.findIndex(([one, other]) => one?.length && !other && !one.share && equal(exactSeconds(one), total))
  const part = parts[at]?.trim()
  if (part === undefined || ranges.length < 2) return
  const likely = [parts.toSpliced(at, 1), parts.with(at, `100% ${part}`)].map((each) => each.join(';'))
  throw new Refusal('mixed', `Is ${quoted(part)} the total of the others, or one more outage?`, EXAMPLE, likely)
}

function toParsedOutage(each: ListedOutage): ParsedOutage {
  const { from, seconds, day } = each.outage
  const when = from === undefined ? day && { day } : { from, to: from + Math.round(seconds * 1000) }
  return { seconds: exactSeconds(each), impact: each.share?.impact ?? ONE, ...when }
}

export function absoluteOutageText(each: ListedOutage): string {
  const { from, to, day } = toParsedOutage(each)
  const length = `${each.length?.text}${day ? ` on ${day}` : ''}`
  return withImpact(each.share, from === undefined || to === undefined ? length : pinRange({ from, to }))
}

/**
 * The same outages in spellings that the plain scanner knows, for whoever reads a call back. Throws a Refusal if the option would ask
 * about them.
 */
export function inPlainSpelling(text: string, clock: Clock): string {
  const list = parseListedOutages(text, clock)
  return list && hasOwnSpelling(text) ? list.map(absoluteOutageText).join(';') : text
}

export const outages: ValueKind<Outages> = {
  name: 'outages',
  expects: EXPECTS,
  example: EXAMPLE,
  likely: ['47m', '5m', '1h'],
  quantities: outageQuantitiesIn,
  spot(passage): Spot[] {
    if (passage.quantities.some(isTime)) return spotTimes(passage)
    const counted = inRequests(passage)
    return counted.length > 0 || passage.sure ? counted : spotBare(passage)
  },
  async pin(text, context) {
    if (!valuesIn(text).some(({ kind }) => kind === 'day' || kind === 'time' || kind === 'range')) return text
    const list = parseListedOutages(text, await clockOf(context))
    return list?.map(absoluteOutageText).join(';') ?? text
  },
  read(given, { asker }) {
    // In a sentence "95 of 20000" may be a target and a total. As the value of this option it can't.
    const text = given.replace(/^9\d of \S+$/, '$& failed')
    const list = parseListedOutages(text, { ...ANY_TIME, now: asker.now })
    if (!list) return readCounted(text, quantitiesIn(text)) ?? readNone(text)
    const unpinned = list.find(({ outage }) => outage.written)?.outage.written
    if (unpinned) throw new Refusal('bad-range', `I can't read ${quoted(unpinned)}.`, EXAMPLE)
    return { basis: 'time', list: list.map(toParsedOutage) }
  },
}

/** "none" is no outage; a number is one without its unit. */
function readNone(text: string): Outages {
  if (/^(?:none|no outages?|0)$/i.test(text.trim())) return { basis: 'time', list: [] }
  const number = onlyQuantity(text)
  if (number?.kind !== 'number' || number.value.n <= 0n)
    throw new Refusal('bad-outages', `I can't read ${quoted(text)}. I need ${EXPECTS}.`, EXAMPLE)
  const likely = ['m', 'h', 's'].map((unit) => number.digits + unit)
  throw new Refusal('no-unit', `What unit is ${quoted(text)} in?`, EXAMPLE, likely)
}
