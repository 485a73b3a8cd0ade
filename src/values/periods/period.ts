// The periods that budgets, lists and reports are about: "this month", "October", "the last 30 days", "since Monday".
//
// This file has their type, and spots them among other words. in-sentence.ts takes them out of a question, and read.ts turns one
// into instants: "last month" becomes { from, to, kind: 'calendar', text: 'in October 2026' }.

import { Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { WHOLE_UNITS } from '../calendar.ts'
import type { Schedule } from '../hours/counted.ts'
import { scan } from '../scan/scan.ts'
import type { ScannedValue, TextRange } from '../types.ts'
import { isTimed, valuesIn } from '../values.ts'

export interface Period {
  readonly from: Ms
  readonly to: Ms
  readonly kind: 'rolling' | 'calendar'
  /** "over 30 days", "in November 2026" */
  readonly text: string
  /** "November 2026", if it's one or more named periods of the calendar. */
  readonly name?: string
  /** Which of its time counts, if not all does. `withSchedule` adds it for an SLO. */
  readonly schedule?: Schedule | undefined
}

/** A month has 30 days, but twelve are a year. */
export const daysInMonths = (months: number): number => (months % 12 === 0 ? (months / 12) * 365 : months * 30)

export const isAllTime = (text: string): boolean => /^all(?: time)?$/i.test(text)

export const BEFORE_LAST = ' before last'

/** For "next month" and the like. Undefined for any other text. */
export function refusalOfNext(text: string): Refusal | undefined {
  const unit = WHOLE_UNITS.find((each) => text.toLowerCase() === `next ${each}`)
  return unit ? new Refusal('no-data', `Next ${unit} hasn't begun yet, so I have no record of it.`) : undefined
}

/** The period in a sentence, as `readPeriod` takes it. Days aren't looked for, as they may be an outage's. */
export function periodIn(text: string): (TextRange & { readonly period: string | undefined }) | undefined {
  for (const value of scan(text)) {
    const { kind, from, to } = value
    const isNamed = kind === 'period' || (kind === 'number' && /^20[23]\d$/.test(value.text))
    if (!isNamed && kind !== 'length') continue
    const isInOtherValue = valuesIn(text).some((each) => each.kind !== kind && each.from <= from && to <= each.to)
    if (isInOtherValue) continue
    const before = text.slice(0, from)
    const end = to + BEFORE_LAST.length
    // "The week before last" is a period, but in "the week before last Friday", "last" belongs to the next word.
    const isBeforeLast = text.startsWith(BEFORE_LAST, to) && !/^ \p{L}/u.test(text.slice(end))
    if (isBeforeLast && WHOLE_UNITS.includes(value.text)) return { from, to: end, period: value.text + BEFORE_LAST }
    const start = from - (value.parts?.last?.length ?? 0)
    if (isNamed) return { from: start, to, period: namedPeriod(text.slice(start, to), text.slice(0, start), value) }
    if (isWindow(value, before, text.slice(to))) return { from, to, period: windowPeriod(value) }
  }
  return undefined
}

/** "Last month" is a calendar month, but "the last month" and "past month" are rolling ones. */
function namedPeriod(name: string, before: string, { parts }: ScannedValue): string {
  const since = /\bsince $/i.test(before) ? 'since ' : ''
  if (parts?.last) return since + name.replace(/'s$/, '')
  const rolling = /\bthe $/i.test(before) ? /^(?:past|last) /i : /^past /i
  return since + name.replace(/'s$/, '').replace(rolling, '').replace(' calendar', '')
}

const CALENDAR = /^(?:a )?calendar/i

/** Whether a length of time is the period that a question is about. */
function isWindow({ text, value: seconds }: ScannedValue, before: string, after: string): boolean {
  if (/^ (?:cert|ttl|token|retention)/i.test(after)) return false
  // "Our first in 200 days" isn't a window.
  if (/\b(?:first|worst|longest)(?: \w+)? (?:in|for) $/i.test(before) && valuesIn(before).some(isTimed)) return false
  if (CALENDAR.test(text) || seconds >= 7 * 86_400) return true
  // "Down for the last 2 hours" is an outage, but a list has no length.
  return seconds >= 3600 && /\b(?:in|over|(?:incidents|(?:show|list) outages) for) the (?:last|past) $/i.test(before)
}

function windowPeriod({ text, value: seconds }: ScannedValue): string | undefined {
  if (CALENDAR.test(text)) return text.replace(/^a /i, '')
  // "Our monthly budget" is whatever month the SLO has.
  if (/^(?:the )?month(?:ly)?$/i.test(text)) return undefined
  // In hours, twelve months would be 360 days.
  return seconds % (360 * 86_400) === 0 ? text : `${seconds / 3600}h`
}

export const PERIOD_WORD = /^(?:in|over|for|during|the|last|past|since|all|may|march|month|quarter)(?:\s|$)/i

/** Whether a text begins as a period does. Its option says what's wrong with the rest. */
export const isPeriodLike = (text: string): boolean =>
  PERIOD_WORD.test(text) || isAllTime(text) || startsWithValue(text)

const SAYS_IF_PLANNED = /^(?:(?:not |un)?planned\b|(?:scheduled )?maintenance(?: window)?$|counts$)/i
const LEADS_TO_VALUE =
  /^(?:[\s,~@-]|(?:on|at|from|for|since|lasted|took|share|impact|duration|length|about|around|was|down|hit|the|until|to|end(?:ed)?|start(?:ed)?)\b)*$/i

/** Whether a text begins with a value, as "20m", "down for 20m" and "planned" do. */
export function startsWithValue(text: string): boolean {
  const lead = text.slice(0, valuesIn(text)[0]?.from)
  return SAYS_IF_PLANNED.test(text) || (lead !== text && LEADS_TO_VALUE.test(lead))
}

/** Whether the text is only a period. A length under a day isn't taken for one, as in "timeout after 30s". */
export function isPeriod(text: string): boolean {
  const [only, other] = valuesIn(text)
  if (!only) return isAllTime(text)
  const isAlone = !other && only.to === text.length && (only.from === 0 || PERIOD_WORD.test(text))
  return isAlone && (only.kind === 'length' ? only.value >= 86_400 : only.kind === 'period' || only.kind === 'day')
}
