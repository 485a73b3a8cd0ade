// Parses pasted incidents: their durations ("12m 30m 2h") or their times.

import { type Call, calcCall } from '../../../core/call.ts'
import { compare, div, type Ratio, ratio } from '../../../lib/math/rational.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { HUNDRED_YEARS } from '../../../values/amount.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { replaceRange, type Spot, type ValueKind, type ValueSource } from '../../../values/kind.ts'
import { exactSeconds, type ListedOutage, listIn, timesOf, WORDS } from '../../../values/outage/list.ts'
import { outageQuantitiesIn } from '../../../values/outage/quantities.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { takesOff } from '../../../values/outage/roles.ts'
import { JOINS } from '../../../values/outage/types.ts'
import { unclearTimeIn } from '../../../values/outage/unclear-word.ts'
import { absoluteOutageText } from '../../../values/outages.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { readZone } from '../../../values/time-zones.ts'
import type { Clock, Quantity } from '../../../values/types.ts'
import { isUsed, strayWord } from '../../../values/unused.ts'
import { valuesIn } from '../../../values/values.ts'
import { isHeader, type MilestoneTimes } from './milestones.ts'
import { hasMilestones, linesWithTimes, readPastedTimeline, readTimelines } from './times.ts'

type Metric = 'mttd' | 'mtta' | 'mttm' | 'mttr'

type Incidents =
  | { readonly basis: 'lengths'; readonly metric: Metric | undefined; readonly list: readonly Ratio[] }
  | { readonly basis: 'times'; readonly list: readonly MilestoneTimes[] }

/** Pinned behind the times, as it is behind a calendar window. */
const ASKERS_ZONE = / @(\w+\/[\w+/-]+)$/

/** Whether a text has nothing but lengths and clock ranges, as in "12m, 14:02-14:49", and so no milestones or table. */
function isOnlyOutages(text: string): boolean {
  const outages = outageQuantitiesIn(text).filter(({ kind }) => kind === 'clock' || kind === 'duration')
  const days = valuesIn(text).filter(({ kind }) => kind === 'day')
  return (
    !hasMilestones(text) &&
    !isHeader(text.split('\n', 1)[0] ?? '') &&
    strayWord(text, [...outages, ...days], `${WORDS} start mttr`) === undefined
  )
}

/** The milestones of each incident, or undefined if the text is a plain list. */
function timesIn(pasted: string, clock: Clock): readonly MilestoneTimes[] | undefined {
  const text = pasted.replaceAll('`', ' ')
  if (isOnlyOutages(text)) return undefined
  return readPastedTimeline(text, clock) ?? readTimelines(text, clock, EXAMPLE)
}

export const EXAMPLE = '/calc incidents MTTR of 12m 30m 2h'
const EXPECTS =
  'durations such as 12m 30m 2h, or a line for each incident with its times, such as "detected 14:02 acknowledged 14:05 resolved 14:49"'
const MOST_INCIDENTS = 200

const NAMED: readonly (readonly [Metric, RegExp])[] = [
  ['mttd', /mttd|to detect|detection/i],
  ['mtta', /mtta|to ack|\backed|acknowledg/i],
  ['mttm', /mttm|to mitigat|mitigation/i],
  ['mttr', /mttr|to (?:re(?:cover|pair|store|solve|spond)|fix)|recovery|repair|resol|restor/i],
]
const metricIn = (text: string): Metric | undefined => NAMED.find(([, pattern]) => pattern.test(text))?.[0]

/** Between a number and the next in a list. */
const BETWEEN = /^[\s,;/|]*(?:and|&)?[\s,;/|]*$/i
const UNIT = /^[\d.,]+\s*(\p{L}+)$/u

/** Finds the lengths of a text. It goes backwards, since a bare number takes the unit of the length after it: "12, 30 and 120 min". */
function lengthsIn(text: string, quantities = quantitiesIn(text)): readonly Spot[] {
  const lengths: Spot[] = []
  let next: Quantity | undefined
  for (const quantity of quantities.toReversed()) {
    const listed = next !== undefined && BETWEEN.test(text.slice(quantity.to, next.from))
    const unit = UNIT.exec(lengths[0]?.text ?? '')?.[1]
    const isBare = quantity.kind === 'number' && listed && unit !== undefined
    next = quantity.kind === 'duration' || isBare ? quantity : undefined
    if (next) lengths.unshift({ ...next, text: isBare ? next.text + unit : next.text.replace(/\s+/g, ' ').trim() })
  }
  return lengths
}

/** Whether a length of two words touches other lengths, as "3h 7m" in "42m 3h 7m 9m". It may be one incident or two. */
const isUnclear = (length: Spot, text: string): boolean =>
  /\p{L} \d/u.test(length.text) &&
  (/\d\p{L}+ $/u.test(text.slice(Math.max(0, length.from - 16), length.from)) || /^ \d/.test(text.slice(length.to)))

const badList = (why: string): Refusal => new Refusal('bad-list', why, EXAMPLE)
const tooMany = (): Refusal => badList(`I can only count ${MOST_INCIDENTS} incidents at once.`)

const BEFORE_PERIOD = ['in', 'over', 'during', 'within', 'per', 'last', 'past']

/** Throws a Refusal if the list ends with what may be the period that it covers: "10m 20m in 30d". */
function askAboutPeriod(pasted: string, items: readonly Spot[]): void {
  const [before, last] = items.slice(-2)
  if (!before || !last) return
  const [link = ''] = words(pasted.slice(before.to, last.from))
  const isDays = valuesIn(last.text).some(({ kind, value }) => kind === 'length' && value >= 86_400)
  if (!isDays || !BEFORE_PERIOD.includes(link)) return
  const endingWith = (end: string): Call =>
    calcCall('incidents', { list: `${pasted.slice(0, before.to)}${end}${pasted.slice(last.to)}` })
  throw badList(`${doubtText([last.text])} Should I leave it out, or count it as an incident?`).offering([
    { label: 'Leave it out', call: endingWith('') },
    { label: 'Count it', call: endingWith(`, ${last.text}`) },
  ])
}

/** Throws a Refusal for "1.5h 30m". The scanner adds them up, but a length with a fraction hardly goes on in a smaller unit. */
function askAboutFraction(pasted: string, items: readonly Spot[]): void {
  for (const item of items) {
    const [, first, rest] = /^(\d+\.\d+ ?\p{L}+) (\d.*)$/u.exec(item.text) ?? []
    if (!first || unclearTimeIn(first)) continue
    const likely = [replaceRange(pasted, item, `${first}, ${rest}`)]
    throw new Refusal('bad-list', `Is ${quoted(item.text)} two incidents?`, EXAMPLE, likely)
  }
}

/** Asks for the unit of "12 30 45", and only offers what reads back as lengths. */
function unitQuestion(pasted: string, numbers: readonly Spot[]): Refusal {
  const units = numbers.every(({ text }) => /^\d+(?:\.\d+)?$/.test(text)) ? ['m', 'h', 's'] : []
  const likely = units.map((unit) => numbers.map(({ text }) => `${text}${unit}`).join(' '))
  return new Refusal('no-unit', `What unit is ${quoted(pasted)} in?`, EXAMPLE, likely)
}

/** Finds the lengths and clock ranges of a pasted list, one for each outage. Refuses any other figure, and asks about unclear ones. */
function itemsIn(pasted: string): Spot[] {
  const text = pasted.replace(/`|\b\d+ (?:incidents?|outages?|alerts?|pages|tickets?)\b/gi, (count) =>
    ' '.repeat(count.length),
  )
  const quantities = outageQuantitiesIn(text)
  if (quantities.length > MOST_INCIDENTS) throw tooMany()
  const ranges = quantities.filter(({ kind }) => kind === 'clock')
  const items = [...lengthsIn(text, quantities), ...ranges].sort((a, b) => a.from - b.from)
  // The second half of "10m-20m" is no quantity.
  const secondHalves = valuesIn(text).filter(
    ({ kind, from }) => kind === 'length' && /^[-/]$/.test(text[from - 1] ?? ''),
  )
  const stray = [...quantities, ...secondHalves].find(
    ({ text, from, to }) => !isUsed({ text, from, to }, { covered: items }),
  )
  if (stray?.kind === 'number' && items.length === 0) throw unitQuestion(pasted, quantities)
  if (stray?.kind === 'length') throw badList(`${doubtText([stray.text])} Put commas between the incidents.`)
  if (stray) throw badList(`${quoted(stray.text)} isn't a length of time.`)
  if (items.length === 0) throw badList(`I can't read ${quoted(pasted)}. I need ${EXPECTS}.`)
  askAboutPeriod(pasted, items)
  askAboutFraction(pasted, items)
  return joinUnlisted(items, text)
}

/** Whether the text between two lengths makes them two incidents, as a comma or "and" does, but "minus" doesn't. */
const separatesItems = (gap: string): boolean =>
  BETWEEN.test(gap) || ((/[,\n|]/.test(gap) || JOINS.test(gap)) && !words(gap).some(takesOff))

/** Joins neighbours that have no sign of a list between them: "14:02-14:49 (47m)", "1h minus 10m". */
function joinUnlisted(items: readonly Spot[], text: string): Spot[] {
  const joined: Spot[] = []
  for (const item of items) {
    const last = joined.at(-1)
    const gap = text.slice(last?.to, item.from)
    if (!last || separatesItems(gap)) joined.push(item)
    else joined.splice(-1, 1, { from: last.from, to: item.to, text: `${last.text}${gap}${item.text}` })
  }
  return joined
}

/** Reads one item of a pasted list as outages. If it asks back, each suggested answer is the whole list with that item replaced. */
function readItem(item: Spot, text: string, clock: Clock): readonly ListedOutage[] {
  try {
    const outages = listIn(item.text, clock)
    if (outages.length === 0) throw badList(`${quoted(item.text)} isn't a length of time.`)
    if (outages.some((outage) => compare(exactSeconds(outage), HUNDRED_YEARS) > 0))
      throw badList(`${quoted(item.text)} is more than a hundred years.`)
    return outages
  } catch (error) {
    throw error instanceof Refusal ? error.suggesting((reading) => replaceRange(text, item, reading)) : error
  }
}

/** Reads lengths and clock ranges. A list of only ranges counts as times from start to resolution. */
function readList(text: string, clock: Clock): Incidents {
  const outages = itemsIn(text).flatMap((item) => readItem(item, text, clock))
  if (outages.reduce((count, outage) => count + timesOf(outage), 0) > MOST_INCIDENTS) throw tooMany()
  if (outages.every(({ length }) => !length))
    return { basis: 'times', list: outages.map(({ outage }) => ({ started: 0, resolved: outage.seconds })) }
  const list = outages.flatMap((outage) =>
    Array.from({ length: timesOf(outage) }, () => div(exactSeconds(outage), ratio(timesOf(outage)))),
  )
  return { basis: 'lengths', metric: metricIn(text), list }
}

/** The list with its clock times as instants, since "since 17:00" grows, and a range's length may depend on the zone. */
const withInstants = (text: string, clock: Clock): string =>
  itemsIn(text).reduceRight((rewritten, item) => {
    const outages = readItem(item, text, clock)
    return outages.some(({ length }) => !length)
      ? replaceRange(rewritten, item, outages.map(absoluteOutageText).join(';'))
      : rewritten
  }, text)

/** Spots two or more lengths in a sentence. The name of the metric goes with the first: "mttr 12m", "30m". */
function spotLengths({ text, quantities }: ValueSource): Spot[] {
  const ends = new Map(quantities.map(({ from, to }) => [from, to]))
  const untaken = lengthsIn(text).filter((length) => ends.get(length.from) === length.to && !isUnclear(length, text))
  // A length that stands apart from a list is something else: "under an hour, with 50m 80m 25m".
  const touch = (a?: Spot, b?: Spot): boolean => !!a && !!b && BETWEEN.test(text.slice(a.to, b.from))
  const listed = untaken.filter((length, at) => touch(untaken[at - 1], length) || touch(length, untaken[at + 1]))
  const [first, ...others] = listed.length > 2 ? listed : untaken
  if (!first || others.length === 0) return []
  // The metric's own words aren't taken, so that the sentence can still be known by them.
  const metric = metricIn(text)
  return [{ ...first, text: metric ? `${metric} ${first.text}` : first.text }, ...others]
}

/** The seconds from each incident's first milestone to its others, as a text to compare. */
function offsetsText(pasted: string, clock: Clock): string {
  const offsets = unlessRefused(() => timesIn(pasted, clock))?.map(({ taken, ...times }) => {
    const instants = Object.values(times)
    return instants.map((at) => at - (instants[0] ?? 0))
  })
  return String(offsets)
}

export const incidentList: ValueKind<Incidents> = {
  name: 'list of incidents',
  expects: EXPECTS,
  example: EXAMPLE,
  rest: true,
  likely: ['12m 30m 2h'],
  spot(passage): Spot[] {
    const range = linesWithTimes(passage.text)
    return range ? [{ ...range, text: passage.text.slice(range.from, range.to) }] : spotLengths(passage)
  },
  // The asker's zone goes with the times only if it changes a length, so that buttons stay short.
  async pin(pasted, context) {
    const clock = await clockOf(context)
    if (isOnlyOutages(pasted)) return withInstants(pasted, clock)
    if (ASKERS_ZONE.test(pasted) || !clock.zone.includes('/')) return pasted
    const isSameInUtc = offsetsText(pasted, clock) === offsetsText(pasted, { ...clock, zone: 'UTC' })
    return isSameInUtc ? pasted : `${pasted} @${clock.zone}`
  },
  read(text, { asker }) {
    const pasted = text.replace(ASKERS_ZONE, '')
    const clock = { now: asker.now, zone: readZone(ASKERS_ZONE.exec(text)?.[1]) ?? 'UTC' }
    const times = timesIn(pasted, clock)
    return times ? { basis: 'times', list: times } : readList(pasted, clock)
  },
}
