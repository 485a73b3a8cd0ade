// Parses pasted incidents: their durations ("12m 30m 2h") or their times.

import { type Call, calcCall } from '../../../core/call.ts'
import { compare, div, type Ratio, ratio } from '../../../lib/math/rational.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { HUNDRED_YEARS } from '../../../values/amount.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import type { Spot, ValueKind } from '../../../values/kind.ts'
import { exactSeconds, type ListedOutage, listIn, timesOf, WORDS } from '../../../values/outage/list.ts'
import { JOINS } from '../../../values/outage/placed.ts'
import { outageQuantitiesIn } from '../../../values/outage/quantities.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { takesOff } from '../../../values/outage/roles.ts'
import { unclearTimeIn } from '../../../values/outage/unclear-word.ts'
import { absoluteOutageText } from '../../../values/outages.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { replaceRange } from '../../../values/spots.ts'
import { strayWord } from '../../../values/stray-words.ts'
import { readZone } from '../../../values/time-zones.ts'
import type { Clock, Quantity } from '../../../values/types.ts'
import { isUsed } from '../../../values/unused.ts'
import { valuesIn } from '../../../values/values.ts'
import { isHeader } from './incident-table.ts'
import { hasMilestones, linesWithTimes, pastedTimeline, timelines } from './incident-times.ts'
import type { Timeline } from './milestones.ts'

type Metric = 'mttd' | 'mtta' | 'mttm' | 'mttr'

export type Incidents =
  | { readonly basis: 'lengths'; readonly metric: Metric | undefined; readonly list: readonly Ratio[] }
  | { readonly basis: 'times'; readonly list: readonly Timeline[] }

/** Pinned behind the times, as it is behind a calendar window. */
const ASKERS_ZONE = / @(\w+\/[\w+/-]+)$/

/** It has nothing but lengths and clock ranges, and so no milestones. */
function isOnlyOutages(text: string): boolean {
  const outages = outageQuantitiesIn(text).filter(({ kind }) => kind === 'clock' || kind === 'duration')
  const days = valuesIn(text).filter(({ kind }) => kind === 'day')
  return (
    !hasMilestones(text) &&
    !isHeader(text.split('\n', 1)[0] ?? '') &&
    strayWord(text, [...outages, ...days], `${WORDS} start mttr`) === undefined
  )
}

function timesIn(given: string, clock: Clock): readonly Timeline[] | undefined {
  const text = given.replaceAll('`', ' ')
  if (isOnlyOutages(text)) return undefined
  return pastedTimeline(text, clock) ?? timelines(text, clock, EXAMPLE)
}

export const EXAMPLE = '/calc incidents MTTR of 12m 30m 2h'
const EXPECTS =
  'durations such as 12m 30m 2h, or a line for each incident with its times, such as "detected 14:02 acknowledged 14:05 resolved 14:49"'
const MOST = 200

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

/** The lengths of a text; a bare number has the unit of the one that it is listed with: "12, 30 and 120 min". */
function lengths(text: string, quantities = quantitiesIn(text)): readonly Spot[] {
  const out: Spot[] = []
  let next: Quantity | undefined
  for (const quantity of quantities.toReversed()) {
    const listed = next !== undefined && BETWEEN.test(text.slice(quantity.to, next.from))
    const unit = UNIT.exec(out[0]?.text ?? '')?.[1]
    const isBare = quantity.kind === 'number' && listed && unit !== undefined
    next = quantity.kind === 'duration' || isBare ? quantity : undefined
    if (next) out.unshift({ ...next, text: isBare ? next.text + unit : next.text.replace(/\s+/g, ' ').trim() })
  }
  return out
}

/** In a list that only spaces separate, "42m 3h 7m 9m" may be three lengths or four. It's left out, and so asked about. */
const bySpaces = (length: Spot, text: string): Spot[] =>
  /\p{L} \d/u.test(length.text) &&
  (/\d\p{L}+ $/u.test(text.slice(Math.max(0, length.from - 16), length.from)) || /^ \d/.test(text.slice(length.to)))
    ? []
    : [length]

const refusal = (why: string): Refusal => new Refusal('bad-list', why, EXAMPLE)
const tooMany = (): Refusal => refusal(`I can only count ${MOST} incidents at once.`)

const BEFORE_PERIOD = ['in', 'over', 'during', 'within', 'per', 'last', 'past']

/** Throws a Refusal if the list ends with what may be the period that it covers: "10m 20m in 30d". */
function askAboutPeriod(given: string, items: readonly Spot[]): void {
  const [before, last] = items.slice(-2)
  if (!before || !last) return
  const [link = ''] = words(given.slice(before.to, last.from))
  const isDays = valuesIn(last.text).some(({ kind, value }) => kind === 'length' && value >= 86_400)
  if (!isDays || !BEFORE_PERIOD.includes(link)) return
  const endingWith = (end: string): Call =>
    calcCall('incidents', { list: `${given.slice(0, before.to)}${end}${given.slice(last.to)}` })
  throw refusal(`${doubtText([last.text])} Should I leave it out, or count it as an incident?`).offering([
    { label: 'Leave it out', call: endingWith('') },
    { label: 'Count it', call: endingWith(`, ${last.text}`) },
  ])
}

/** Throws a Refusal for "1.5h 30m". The scanner adds them up, but a length with a fraction hardly goes on in a smaller unit. */
function askAboutFraction(given: string, items: readonly Spot[]): void {
  for (const item of items) {
    const [, first, rest] = /^(\d+\.\d+ ?\p{L}+) (\d.*)$/u.exec(item.text) ?? []
    if (!first || unclearTimeIn(first)) continue
    const likely = [replaceRange(given, item, `${first}, ${rest}`)]
    throw new Refusal('bad-list', `Is ${quoted(item.text)} two incidents?`, EXAMPLE, likely)
  }
}

/** Where each outage of a list stands. Throws a Refusal for any other figure. */
function itemsIn(given: string): Spot[] {
  const text = given.replace(/`|\b\d+ (?:incidents?|outages?|alerts?|pages|tickets?)\b/gi, (found) =>
    ' '.repeat(found.length),
  )
  const all = outageQuantitiesIn(text)
  if (all.length > MOST) throw tooMany()
  const found = [...lengths(text, all), ...all.filter(({ kind }) => kind === 'clock')].sort((a, b) => a.from - b.from)
  // The second half of "10m-20m" is no quantity.
  const joined = valuesIn(text).filter(({ kind, from }) => kind === 'length' && /^[-/]$/.test(text[from - 1] ?? ''))
  const other = [...all, ...joined].find(({ text, from, to }) => !isUsed({ text, from, to }, { covered: found }))
  if (other?.kind === 'number' && found.length === 0) {
    // Only what reads back as lengths is offered.
    const units = all.every((each) => /^\d+(?:\.\d+)?$/.test(each.text)) ? ['m', 'h', 's'] : []
    const likely = units.map((unit) => all.map((each) => `${each.text}${unit}`).join(' '))
    throw new Refusal('no-unit', `What unit is ${quoted(given)} in?`, EXAMPLE, likely)
  }
  if (other?.kind === 'length') throw refusal(`${doubtText([other.text])} Put commas between the incidents.`)
  if (other) throw refusal(`${quoted(other.text)} isn't a length of time.`)
  if (found.length === 0) throw refusal(`I can't read ${quoted(given)}. I need ${EXPECTS}.`)
  askAboutPeriod(given, found)
  askAboutFraction(given, found)
  const items: Spot[] = []
  for (const item of found) {
    const last = items.at(-1)
    const gap = text.slice(last?.to, item.from)
    // Without a sign of a list between them, two are read together: "14:02-14:49 (47m)", "1h minus 10m".
    const isApart =
      !last || BETWEEN.test(gap) || ((/[,\n|]/.test(gap) || JOINS.test(gap)) && !words(gap).some(takesOff))
    if (isApart) items.push(item)
    else items.splice(-1, 1, { from: last.from, to: item.to, text: `${last.text}${gap}${item.text}` })
  }
  return items
}

/** What is asked about one item is offered with all the others. */
function readItem(item: Spot, text: string, clock: Clock): readonly ListedOutage[] {
  try {
    const outages = listIn(item.text, clock)
    if (outages.length === 0) throw refusal(`${quoted(item.text)} isn't a length of time.`)
    if (outages.some((each) => compare(exactSeconds(each), HUNDRED_YEARS) > 0))
      throw refusal(`${quoted(item.text)} is more than a hundred years.`)
    return outages
  } catch (error) {
    throw error instanceof Refusal ? error.suggesting((reading) => replaceRange(text, item, reading)) : error
  }
}

function readList(text: string, clock: Clock): Incidents {
  const outages = itemsIn(text).flatMap((item) => readItem(item, text, clock))
  if (outages.reduce((count, each) => count + timesOf(each), 0) > MOST) throw tooMany()
  if (outages.every(({ length }) => !length))
    return { basis: 'times', list: outages.map(({ outage }) => ({ started: 0, resolved: outage.seconds })) }
  const list = outages.flatMap((each) =>
    Array.from({ length: timesOf(each) }, () => div(exactSeconds(each), ratio(timesOf(each)))),
  )
  return { basis: 'lengths', metric: metricIn(text), list }
}

/** The list with its clock times as instants, since "since 17:00" grows, and a range's length may depend on the zone. */
const withInstants = (text: string, clock: Clock): string =>
  itemsIn(text).reduceRight((rest, item) => {
    const outages = readItem(item, text, clock)
    return outages.some(({ length }) => !length)
      ? replaceRange(rest, item, outages.map(absoluteOutageText).join(';'))
      : rest
  }, text)

export const incidentList: ValueKind<Incidents> = {
  name: 'list of incidents',
  expects: EXPECTS,
  example: EXAMPLE,
  rest: true,
  likely: ['12m 30m 2h'],
  spot({ text, quantities }): Spot[] {
    const pasted = linesWithTimes(text)
    if (pasted) return [{ ...pasted, text: text.slice(pasted.from, pasted.to) }]
    const ends = new Map(quantities.map(({ from, to }) => [from, to]))
    const free = lengths(text)
      .filter(({ from, to }) => ends.get(from) === to)
      .flatMap((each) => bySpaces(each, text))
    // A length that stands apart from a list is something else: "under an hour, with 50m 80m 25m".
    const touch = (a?: Spot, b?: Spot): boolean => !!a && !!b && BETWEEN.test(text.slice(a.to, b.from))
    const listed = free.filter((each, at) => touch(free[at - 1], each) || touch(each, free[at + 1]))
    const [first, ...others] = listed.length > 2 ? listed : free
    if (!first || others.length === 0) return []
    // What is measured goes with the first of them; its words are left for the sentence to be known by.
    const metric = metricIn(text)
    return [{ ...first, text: `${metric === undefined ? '' : `${metric} `}${first.text}` }, ...others]
  },
  // The asker's zone goes with the times only if it changes a length, so that buttons stay short.
  async pin(given, context) {
    const clock = await clockOf(context)
    if (isOnlyOutages(given)) return withInstants(given, clock)
    if (ASKERS_ZONE.test(given) || !clock.zone.includes('/')) return given
    const [inAskerZone, other] = [clock.zone, 'UTC'].map((zone) =>
      unlessRefused(() => timesIn(given, { ...clock, zone }))?.map(({ taken, ...times }) =>
        Object.values(times).map((at, _, [first = 0]) => at - first),
      ),
    )
    return String(inAskerZone) === String(other) ? given : `${given} @${clock.zone}`
  },
  read(text, { asker }) {
    const given = text.replace(ASKERS_ZONE, '')
    const clock = { now: asker.now, zone: readZone(ASKERS_ZONE.exec(text)?.[1]) ?? 'UTC' }
    const times = timesIn(given, clock)
    return times ? { basis: 'times', list: times } : readList(given, clock)
  },
}
