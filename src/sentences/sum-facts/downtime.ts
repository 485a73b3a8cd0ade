// Reads a question's outages: lengths and clock ranges, each with its impact, and planned work.

import { unlessRefused } from '../../lib/refusal.ts'
import { dayOf } from '../../values/day.ts'
import { buildOutages } from '../../values/outage/build.ts'
import { applyChange } from '../../values/outage/change.ts'
import { INSIDE } from '../../values/outage/roles.ts'
import type { Impact, Outage } from '../../values/outage/types.ts'
import { exact, numberOf } from '../../values/scan/numbers.ts'
import { isAbsolute, readRange } from '../../values/time.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import type { ScannedValue } from '../../values/types.ts'
import {
  COUNTED,
  impossible,
  isCount,
  isPercent,
  isQuarter,
  type LabelledMessage,
  percentOf,
  secondsOf,
  wantsPace,
} from './parts.ts'

/** In seconds. */
const MINUTE = 60
const HOUR = 3600

interface Downtime {
  readonly outages: Outage[]
  /** A share in percent that belongs to none of the outages. */
  readonly errorRate: number | undefined
  /** The 12 of "we were down for 12", whose unit has to be asked for. */
  readonly unitless?: number
}

/** "30% for 47 minutes, and 12 minutes yesterday" gives two outages. A lone time of day moves an edge of the thread's last one. */
export function outagesOf(message: LabelledMessage): Downtime {
  const [first] = message.of('outage')
  if (first && lacksUnit(message, first))
    return { outages: [], errorRate: impactsOf(message)[0]?.percent, unitless: first.value }
  // "Outages of 5, 7 and 12 minutes": none of the list may be left out.
  if (first?.kind === 'length' && /(?:^|[:,] |of |for )\d{1,2} and $/.test(message.text.slice(0, first.from)))
    impossible('half a list')

  const times = timesOf(message)
  const impacts = impactsOf(message)
  const hasUnpairedTime = times.filter(({ kind }) => kind === 'time').length % 2 === 1
  if (hasUnpairedTime && times.length > 1) impossible('half a range')
  // A lone time of day either corrects the thread's outage, or starts one that is still running.
  if (hasUnpairedTime && first) {
    const corrected = moveOutageEdge(message, first)
    const [impact] = impacts
    if (corrected)
      return { outages: [impact ? { ...corrected, percent: impact.percent } : corrected], errorRate: undefined }
    if (!isRunning(message, first)) impossible('half a range')
  }
  return pairWithImpacts(message, times, impacts)
}

/** Whether the only outage is a bare number, and neither the message nor its thread gives it a unit. */
function lacksUnit(message: LabelledMessage, length: ScannedValue): boolean {
  const isBare = length.kind === 'number' && length.value > 0 && !COUNTED.test(message.after(length))
  const isOnlyOutage = message.of('outage').length === 1 && !message.known.outages
  return isBare && isOnlyOutage && unitOf(message, length) === undefined
}

/** Gives each outage its impact. One impact may be left over, if it's the error rate. */
function pairWithImpacts(message: LabelledMessage, times: ScannedValue[], impacts: Impact[]): Downtime {
  const { text, clock } = message
  const rateNow = currentErrorRate(message, times, impacts)
  const days = message.of('when').filter((when) => when.kind === 'day' && dayOf(when.text, clock) !== undefined)
  const { placed, loose } = buildOutages({ text, times, days, shares: rateNow ? [] : impacts }, clock)
  const outages = placed.map(({ outage }) => outage)
  if (rateNow) return { outages, errorRate: rateNow.percent }
  const leftOver = [...new Set(loose.map(({ percent }) => percent))]
  if (leftOver.length > (outages.length > 0 ? 0 : 1)) impossible('a share without an outage')
  return { outages, errorRate: leftOver[0] }
}

/** The error rate in "15 minutes down, and now 0.6% errors". It isn't the outage's impact, but burns what that has left. */
function currentErrorRate(message: LabelledMessage, times: ScannedValue[], impacts: Impact[]): Impact | undefined {
  const [impact] = impacts
  if (!impact || impacts.length > 1 || !wantsPace(message.wanted)) return undefined
  const isNowAfter = ({ to }: ScannedValue): boolean =>
    /(?:[,.;]|\band|\bbut) .*\b(?:now|currently)\b/i.test(message.text.slice(to, impact.from))
  return times.every(isNowAfter) ? impact : undefined
}

/** The unit of a bare number, in seconds. */
function unitOf(message: LabelledMessage, number: ScannedValue): number | undefined {
  const lengths = [...message.of('used'), ...message.of('outage')].filter(({ kind }) => kind === 'length')
  const neighbour = lengths.find((length) => length.from > number.from) ?? lengths.at(-1)
  return neighbour ? unitFromNeighbour(message.text, number, neighbour) : unitFromThread(message, number.value)
}

/** The unit in seconds that a bare number takes from a length beside it, as the 20 does in "20, 25 and 30 minutes". */
function unitFromNeighbour(text: string, number: ScannedValue, neighbour: ScannedValue): number | undefined {
  const amount = /^(?:[\d.]+(?=\D+$)|[a-z -]+(?= (?:min|hours)\w*$))/i.exec(neighbour.text)?.[0] ?? ''
  const unit = neighbour.value / numberOf(amount)
  const masked = `${text.slice(0, number.from)}#${text.slice(number.to)}`
  const isPartOfNeighbour = /of which #|# of (?:those|them)/i.test(masked) && number.value * unit < neighbour.value
  // "2 hours, then another 30" are hardly hours.
  const sharesUnit = neighbour.from > number.from || unit === MINUTE || isPartOfNeighbour
  return unit > 0 && sharesUnit ? exact(unit) : undefined
}

/** "No, 57" takes the unit of the thread's last outage, if the length that this gives is plausible. */
function unitFromThread({ known, wanted }: LabelledMessage, amount: number): number | undefined {
  const last = known.outages?.at(-1)
  if (!last) return undefined
  const lastSeconds = last.seconds / (last.times ?? 1)
  const wasInSeconds = lastSeconds % MINUTE !== 0
  if (wasInSeconds) return lastSeconds < 2 * MINUTE && amount >= 10 ? 1 : undefined
  if (lastSeconds < HOUR) return MINUTE

  // The last outage may have been said in minutes or in hours.
  const looksLikeMinutes = lastSeconds < 2 * HOUR && lastSeconds % (30 * MINUTE) !== 0
  const mostHours = wanted === 'add' && looksLikeMinutes ? 4 : 24
  // After "2 hours", "no, 90" is too many for hours and means minutes, while "no, 3" means hours.
  if (amount > mostHours && lastSeconds < 6 * HOUR) return MINUTE
  const isUnderThreeTimesAsLong = amount < lastSeconds / (HOUR / 3)
  return wanted !== 'add' && lastSeconds < 24 * HOUR && isUnderThreeTimesAsLong ? HOUR : undefined
}

const FINE = '(?:fine|ok|up|back|good|healthy|normal|again)'
const STARTS = new RegExp(
  String.raw`\b(?:start(?!ed working)|beg[aiu]n|(?<!${FINE} )(?:from|since)|went down|broke|stopped working|onset|first (?:error|fail|5))`,
  'i',
)
const ENDS = new RegExp(
  String.raw`\b(?:(?<!${FINE} )(?:until|till?)\b|(?<!start (?:time )?|according )to\b|end|back|recover|resol|fixed|over\b|restor|up\b|finish|cleared|mitigated|resumed|working again|${FINE} (?:from|since)|last (?:error|fail|5))`,
  'i',
)

/** The thread's last outage with its start or end moved, after "it began at 14:05" or "no, until 00:25". */
function moveOutageEdge(message: LabelledMessage, time: ScannedValue): Outage | undefined {
  const last = message.known.outages?.at(-1)
  const around = `${message.before(time)} ${message.after(time)}`
  const words = STARTS.test(around) || ENDS.test(around) ? around : message.text
  const starts = STARTS.test(words)
  if (last?.from === undefined || starts === ENDS.test(words) || message.wanted === 'add') return undefined
  const change = starts ? { start: time.text } : { end: time.text }
  const moved = unlessRefused(() => applyChange(last, change, message.clock))
  // If that moves it by half a day, "3:40" probably stood for 15:40.
  return moved && moved.seconds > 0 && Math.abs(moved.seconds - last.seconds) < 8 * HOUR ? moved : undefined
}

/** "Down since 08:35 and still down". Its length depends on the zone, so that has to be known. */
const isRunning = (message: LabelledMessage, time: ScannedValue): boolean =>
  (isAbsolute(time) || !message.clock.isAssumed) &&
  !time.parts?.day &&
  /since $/i.test(message.before(time)) &&
  /still|so far|ongoing|now/i.test(message.text)

const WAS_UP =
  /(?:(?:^(?! )\W*|\b(?:was|were|been|stayed) )(?:up|ok|healthy|available|online|fine) for|\buptime(?: of| was)?:?) $/i

/** The lengths, ranges and times of day that are labelled as outages. A bare number gets the unit that stands beside it. */
function timesOf(message: LabelledMessage): ScannedValue[] {
  // "48 minutes gone so far" is an outage as well.
  const all = message.parts.filter(
    ({ role, quantity }) => role === 'outage' || (role === 'used' && quantity.kind === 'length'),
  )
  return all.map(({ quantity }): ScannedValue => {
    checkIsDowntime(message, quantity)
    const { kind, value, text } = quantity
    if (/^(?:last|past) hour$/i.test(text)) return { ...quantity, kind: 'length', value: 3600 }
    if (kind === 'range' || kind === 'time' || (kind === 'length' && value > 0)) return quantity
    return bareNumberAsLength(message, quantity)
  })
}

/** Rules the reading out if the words around the quantity say that it's something else than downtime. */
function checkIsDowntime(message: LabelledMessage, quantity: ScannedValue): void {
  const { kind, text } = quantity
  const before = message.before(quantity)
  const after = message.after(quantity)
  if (isQuarter(text)) impossible('rather a share than three months')
  // In "it failed again 20 minutes later", the length is the time between two outages.
  const isGap = /^ (?:later|ago|afterwards)\b/i.test(after) && !/\b(?:for|another|plus|of|down|lost) $/i.test(before)
  if (message.wanted === 'add' && isGap) impossible('a gap')
  // "It went down 10 minutes ago" gives a length, but "we recovered 10 minutes ago" only gives a time.
  const isAgo = after.toLowerCase().startsWith(' ago')
  if (isAgo && !saysItBegan(`${before}${text}${after}`)) impossible('the time of another event')
  if (/^(?:one|second)$/i.test(text) || (message.known.outages && text === 'a second')) impossible('a pronoun')
  if (WAS_UP.test(before) && kind === 'length' && !/^ down/.test(after)) impossible('uptime as an outage')
  if (/\b(?:between|leaves(?: us)?) $/i.test(before) && kind !== 'range' && kind !== 'time')
    impossible('a bound or a rest as an outage')
  if (/\bmt[tb]f\W*$/i.test(before)) impossible('the time between failures as an outage')
}

function saysItBegan(words: string): boolean {
  const { start, end, onset } = cuesOf(words)
  return onset || start > end
}

/** Gives a bare number the unit of the lengths around it. Rules the reading out if it's a day or a count, or has no unit. */
function bareNumberAsLength(message: LabelledMessage, number: ScannedValue): ScannedValue {
  if (number.kind !== 'number' || !(number.value > 0)) impossible('no length of an outage')
  const after = message.after(number)
  const last = message.parts.findLast(({ quantity }) => quantity.to <= number.from)?.quantity
  // In "on March 3 and 4", the 4 is a day.
  const isDay = last?.kind === 'day' && /\d$/.test(last.text) && message.text.slice(last.to, number.from) === ' and '
  if (isDay && !/^ (?:on|more)/.test(after)) impossible('another day')
  if (COUNTED.test(after)) impossible('a count')
  const unit = unitOf(message, number) ?? impossible('a length without a unit')
  return { ...number, kind: 'length', value: exact(number.value * unit) }
}

/** Whether a success rate was measured during the outage and not over the window, as in "96.4% of calls were fine for two hours". */
export function isBesideOutage(message: LabelledMessage): boolean {
  const [reached] = message.of('attained')
  const [outage] = message.of('outage')
  if (!reached || !outage) return false
  const between = message.text.slice(Math.min(reached.to, outage.to), Math.max(reached.from, outage.from))
  // "It shows 99.98%, but we were down for an hour" is no hour at 99.98%.
  if (percentOf(reached) >= 99 && /\b(?:so|but|yet|with|though)\b/.test(between)) return false
  return between.length < 70 && !/[;?!]|\.(?!\d)|\b(?:after|because|due)\b/.test(between)
}

const COUNTS_TOO =
  /\b(?:maintenance|planned(?: \w+)?) (?:also |does |still )?counts?\b(?<!(?:not|n['’]?t|never) counts?)(?! not)|\bcounts? (?:too|as well)\b|(?:not|n['’]?t) exclud/i

/** The length of one piece of planned work, which may be a range, a length or a bare number. */
function plannedSeconds(message: LabelledMessage, work: ScannedValue, isLast: boolean): number {
  const range = work.kind === 'range' && unlessRefused(() => readRange(work.parts ?? {}, message.clock))
  if (range) return (range.to - range.from) / 1000
  if (work.kind !== 'number') return secondsOf(work)
  if (isLast && message.after(work) === ' and ') impossible('one of a list of outages')
  const unit = unitOf(message, work)
  return unit ? unit * work.value : secondsOf(work)
}

/** The length of the planned work, and whether that lies inside the outage, as in "2 hours, of which 30 minutes were planned". */
export function excludedOf(
  message: LabelledMessage,
  outages: readonly Outage[],
): { seconds: number; inside: boolean } {
  const { text, known } = message
  const planned = message.of('excluded')
  const [first] = planned
  if (!first) return { seconds: 0, inside: false }
  if (COUNTS_TOO.test(text)) impossible('planned work that counts')
  const seconds = planned.reduce((sum, work) => sum + plannedSeconds(message, work, work === planned.at(-1)), 0)
  const inside = INSIDE.test(
    `${text.slice(Math.max(0, first.from - 24), first.from)}#${text.slice(first.to, first.to + 24)}`,
  )
  if (!inside || (outages.length === 0 && known.outages)) return { seconds, inside }
  if (outages.length !== 1 || (outages[0]?.seconds ?? 0) < seconds) impossible('planned work of which outage')
  return { seconds, inside }
}

/** "0.00083" is a ratio, and so is any fraction that is called one or stands beside a target like 0.999. "1.4" is a percentage. */
const isRatio = ({ value, text: valueText }: ScannedValue, text: string): boolean =>
  value < 1 &&
  (/^0\.0\d{2}|e-/.test(valueText) ||
    /\b(?:ratio|fraction|proportion|probability)\b|(?<![\d.])0?\.9\d+(?![\d%])/i.test(text))

/** The percentage that failed, from "30%", "a quarter", a bare "0.4", or the share that was fine. */
function percentHit(message: LabelledMessage, value: ScannedValue): number {
  const { outages, errors } = message.known
  // "Half of them were fine" weighs the thread's outage by the others.
  if (message.side(value) === 'good')
    return outages && isPercent(value) ? exact(100 - percentOf(value)) : impossible('a failure rate that succeeded')
  if (isPercent(value) || isQuarter(value.text)) return percentOf(value)
  const isBare = value.kind === 'number' && value.value < 99 && !COUNTED.test(message.after(value))
  // A bare "0.4" may be a first error rate. A whole number only counts as one if the thread has a rate to replace.
  const mayBeErrorRate =
    errors === undefined ? !Number.isInteger(value.value) : !/\b(?:period|window)\b/i.test(message.text)
  if (!isBare || !mayBeErrorRate) return impossible('a share of nothing')
  return exact(isRatio(value, message.text) ? value.value * 100 : value.value)
}

/** Rules out a reading whose share only looks like one: "half of the budget", "two hours and a half", "a third outage". */
function checkIsImpact(message: LabelledMessage, value: ScannedValue): void {
  const { text, from, to } = value
  if (/^(?:[^.?]|\.\d)* of (?:the |our |an? )?(?:\S+ )?budget/i.test(message.text.slice(from, to + 24)))
    impossible('a share of the budget')
  const followsHours = value.kind === 'part' && /hours? and $/i.test(message.text.slice(0, from))
  if (followsHours && !/\bof\b|users/i.test(text + message.after(value))) impossible('a part of an hour')
  if (/^half.?way\b/i.test(message.text.slice(from))) impossible('a point in the window')
  if (/^an? \w+ (?:one|outage|incident|time|blip)$/i.test(text)) impossible('an ordinal')
}

/** "1 of 3 regions" is two numbers that say one share. */
function isPartOf(message: LabelledMessage, part: ScannedValue, whole: ScannedValue): boolean {
  const areNearCounts = isCount(part) && isCount(whole) && whole.from - part.to < 40
  return areNearCounts && part.value <= whole.value && message.side(part) !== 'good'
}

/** The impact that two counts give: "1 of 4 regions" is 25%. */
function impactOfCounts(message: LabelledMessage, part: ScannedValue, whole: ScannedValue): Impact {
  if (message.known.outages && whole.value > 200 * part.value) impossible('rather counts than the share of an outage')
  return { percent: exact((100 * part.value) / whole.value), from: part.from, to: whole.to }
}

/** Each impact in the message, with its place in the text. Two counts in a row, as in "1 of 3", are one impact. */
function impactsOf(message: LabelledMessage): Impact[] {
  const unread = message.of('bad')
  const impacts: Impact[] = []
  for (let value = unread.shift(); value; value = unread.shift()) {
    checkIsImpact(message, value)
    const whole = unread[0] && isPartOf(message, value, unread[0]) ? unread.shift() : undefined
    const impact = whole
      ? impactOfCounts(message, value, whole)
      : { percent: percentHit(message, value), from: value.from, to: value.to }
    if (!(impact.percent > 0 && impact.percent <= 100)) impossible('no such share')
    impacts.push(impact)
  }
  return impacts
}
