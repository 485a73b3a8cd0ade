// Takes the periods out of a question: "October vs last month", "from 1 to 10 Dec".

import { MONTHS } from '../day.ts'
import { findMentions } from '../stated-values.ts'
import type { TextRange } from '../types.ts'
import { blankOut, valuesIn } from '../values.ts'
import { qualifiedPeriodIn } from './part.ts'
import { periodIn } from './period.ts'
import { AND, splitSpan, UNTIL } from './span.ts'

export interface NamedPeriod {
  readonly period: string
  /** It's what another period is compared with: "than last month". */
  readonly isOther: boolean
}

export const COMPARES =
  /\bcompar\w+(?: to| with)?|\b(?:vs\.?|versus|trend\w*|improv\w+|getting (?:better|worse|faster|slower))|\bthan(?! \d)/i

const BEFORE_OTHER = /\b(?:than|to|with|vs\.?|versus)(?: in| the)* $/i

/** The periods of a sentence, and the sentence without them. */
export function splitPeriods(text: string): { periods: NamedPeriod[]; rest: string } {
  const periods: NamedPeriod[] = []
  // "Compare October and November" names two periods, and not one that is made of both.
  const nextSpan = COMPARES.test(text) ? qualifiedPeriodIn : spanIn
  let rest = text
  function take(range: TextRange, period: string | undefined): void {
    if (period) periods.push({ period, isOther: BEFORE_OTHER.test(rest.slice(0, range.from)) })
    rest = blankOut(rest, [range])
  }
  for (let found = nextSpan(rest); found; found = qualifiedPeriodIn(rest)) take(found, found.period)
  for (let found = periodIn(rest); found; found = periodIn(rest)) take(found, found.period)
  const [day, otherDay] = valuesIn(rest).filter(({ kind }) => kind === 'day')
  if (day && !otherDay && periods.length === 0) {
    const isSince = /\bsince (?:the )?$/i.test(rest.slice(0, day.from))
    take(day, isSince ? `since ${day.text}` : day.text)
  }
  return { periods, rest: rest.replace(/(?: (?:in|over|for|during|since|of|the|from|between))* {2,}/g, ' ') }
}

type Found = TextRange & { readonly period: string }

/** The first range or list of days or periods in a sentence: "1 to 10 Dec", "October and November". */
function runIn(text: string): Found | undefined {
  const found = findMentions(text).filter(({ kind }) => kind === 'date' || kind === 'period')
  for (const [at, { from, to: valueEnd, value }] of found.entries()) {
    // The scanner only sees the first month of "Oct-Dec".
    const [hyphenated = ''] = /^[-–]\p{L}{3,9}/u.exec(text.slice(valueEnd)) ?? []
    const isMonth = MONTHS.some((month) => month.toLowerCase() === hyphenated.slice(1, 4).toLowerCase())
    let to = isMonth ? valueEnd + hyphenated.length : valueEnd
    for (const next of found.slice(at + 1)) {
      if (![...UNTIL, ...AND].includes(text.slice(to, next.from).trim().toLowerCase())) break
      to = next.to
    }
    const between = text.slice(0, from).toLowerCase().endsWith('between ') ? 'between ' : ''
    if (to > valueEnd || splitSpan(value?.text ?? '')) return { from, to, period: between + text.slice(from, to) }
  }
  return undefined
}

/** A run, or else a part of a period such as "the first week of March", as `readPeriod` takes it. */
export const spanIn = (text: string): Found | undefined => runIn(text) ?? qualifiedPeriodIn(text)
