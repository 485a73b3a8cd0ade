// Parses calendar windows in a time zone: "this month", "November", "Q3", "2026-11", a week or a year.
// Their length includes clock changes. The name is pinned with its zone first, so that it means the same for everybody.

import type { Context } from '../declarations/context.ts'
import { type Ratio, ratio } from '../math/rational.ts'
import { absoluteWindowName, daysOf, periodOf } from './calendar-names.ts'
import { refuseLeftOver } from './left-over.ts'
import { compile } from './scan/patterns.ts'
import { MONTH } from './scan/times.ts'
import { zoneNamed } from './time-zones.ts'

/** `from` and `to` in epoch milliseconds; `name` as it is called: "November 2026". */
export interface CalendarWindow {
  readonly kind: 'calendar'
  readonly seconds: Ratio
  readonly from: number
  readonly to: number
  readonly name: string
  readonly zone: string
  /** Nobody has told the zone, so that it is UTC for want of another. */
  readonly assumed?: true
  readonly text: string
}

/** Calendar windows as they are written. "may" and "march" are months only where they can't be verbs. */
export const CALENDAR = new RegExp(
  [
    String.raw`(?<![\p{L}\d-])(?<which>this|current|last|previous|past|calendar)(?: calendar)? (?<unit>week|month|quarter|year)(?! of)(?:['’]s)?(?![\p{L}])`,
    String.raw`(?<![\p{L}\d])(?<todate>week|month|quarter|year)[ -]to[ -]date`,
    String.raw`(?<![\p{L}\d])(?<td>[mqy]td)(?![\p{L}])`,
    String.raw`(?<![\p{L}\d/-])(?:(?<qy>\d{4})[ -]?)?[Qq](?<quarter>[1-4])(?:[ /-]?(?<qy2>\d{4}))?(?![\p{L}\d@])`,
    String.raw`(?<![\p{L}\d/-])(?<ym>\d{4}-(?:0[1-9]|1[0-2]))(?:@(?<zone>[\w+/-]+\??))?(?![\d-])`,
    String.raw`(?<![\p{L}\d/-])(?<pin>\d{4}(?:-Q[1-4]|-W\d{2})?)@(?<pinzone>[\w+/-]+\??)`,
    String.raw`(?<![\p{L}\d/-])(?<yw>\d{4}-W(?:0[1-9]|[1-4]\d|5[0-3]))(?![\p{L}\d@-])`,
    String.raw`(?<![\p{L}\d-])(?<month>(?!may\b|march\b|mar\b)(?:${MONTH})|(?<=(?:in|for|during|of|over|all) )(?:may|march)|(?<=^|\d[%hm]? )(?:may|march)(?= \d|$))(?![\p{L}])(?: (?<my>\d{4})(?![\d.,%])|(?! \d{1,2}(?:st|nd|rd|th|(?![\p{L}\d.,:%]))))`,
    String.raw`(?<![\p{L}\d])(?<month2>may|march|mar) (?<my2>\d{4})(?!\d)`,
  ].join('|'),
  'giu',
)

/** What a zone is called that nobody has told. */
const ASSUMED = 'UTC?'

/** "this month" -> "2026-11@Europe/Berlin": the same window whenever and by whomever it is read. Other windows stay as they are. */
export async function pinCalendar(text: string, context: Context): Promise<string> {
  if (PINNED.test(text.trim()) || !compile(CALENDAR.source, 'iu').test(text)) return text
  const zone = /@/.test(text) ? 'UTC' : ((await context.zones.get()) ?? ASSUMED)
  const { 0: said, index: from, groups: found = {} } = compile(CALENDAR.source, 'iu').exec(text) as RegExpExecArray
  refuseLeftOver(text, [{ from, to: from + said.length }], 'in for during over all whole calendar month so far')
  const clock = { now: context.asker.now, zone: zone.replace('?', '') }
  const parts = {
    ...found,
    which: found.which?.replace(/past/i, 'last'),
    period: found.ym ?? found.yw,
    month: found.month ?? found.month2,
    year: found.qy ?? found.qy2 ?? found.my ?? found.my2,
  }
  const period = periodOf(parts, clock)
  return period === undefined ? text : `${absoluteWindowName(period, clock)}@${found.zone ?? zone}`
}

const PINNED = /^(\d{4}(?:-(?:Q[1-4]|W\d\d|\d\d(?:-\d\d)?))?)@([\w+:/-]+)(\?)?$/

/** The window of what `pinCalendar` wrote; undefined for what no calendar has. */
export function readCalendar(text: string): CalendarWindow | undefined {
  const [, period = '', zoneText = '', assumed] = PINNED.exec(text) ?? []
  const days = daysOf(period)
  const zone = days && (/^[+-](?:[01]\d|2[0-3]):[0-5]\d$/.test(zoneText) ? zoneText : zoneNamed(zoneText))
  if (!days || zone === undefined) return undefined
  const from = days.first.toZonedDateTime(zone).epochMilliseconds
  const to = days.next.toZonedDateTime(zone).epochMilliseconds
  const seconds = ratio(to - from, 1000)
  return { kind: 'calendar', seconds, from, to, name: days.name, zone, ...(assumed && { assumed: true }), text }
}
