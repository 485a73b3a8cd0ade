// Finds the holidays that have a weekday in their name. "Good Friday" isn't this week's Friday, and there's no calendar to look it up in.

import { quoted } from '../../lib/refusal.ts'
import type { TextRange } from '../types.ts'
import { OTHER_DAY } from './full-scan.ts'
import { matchesOf } from './patterns.ts'
import { DAY, WEEKDAY } from './times.ts'
import { wordSet, wordsAfter, wordsBefore } from './words-beside.ts'

const BEFORE_WEEKDAY = wordSet(
  'good easter whit pentecost maundy holy palm ash shrove black cyber giving thanksgiving',
)
/** "The Friday after Thanksgiving" */
const FEASTS = wordSet('easter thanksgiving christmas xmas')
/** "It was all good Friday morning" */
const BEFORE_STATE = wordSet('all looked looking looks seemed still went')
const WEEKDAYS = new RegExp(String.raw`\b${WEEKDAY}`, 'gi')

interface NamedDay extends TextRange {
  readonly name: string
  readonly weekday: TextRange
}

export function namedDaysIn(text: string): NamedDay[] {
  return matchesOf(text, WEEKDAYS).flatMap(({ 0: word, index }) => {
    const weekday = { from: index, to: index + word.length }
    const [first = '', lead = ''] = wordsBefore(text, weekday.from)
    const [joint = '', feast = ''] = wordsAfter(text, weekday.to)
    const isLed = BEFORE_WEEKDAY.has(first) && !BEFORE_STATE.has(lead)
    if (!isLed && !(['after', 'before'].includes(joint) && FEASTS.has(feast))) return []
    const from = weekday.from - (isLed ? first.length + 1 : 0)
    const to = weekday.to + (isLed ? 0 : ` ${joint} ${feast}`.length)
    return { from, to, name: text.slice(from, to), weekday }
  })
}

export const whichDateText = ({ name }: NamedDay): string =>
  `Which date do you mean by ${quoted(name)}? I have no calendar of holidays, so say it again with the date.`

const DATES = new RegExp(String.raw`(?<![\w/]|\d[.:])(?:the )?(?:${OTHER_DAY}|${DAY}|[0-3]?\d\.[01]\d\.)(?!\w)`, 'gi')
const BESIDE = /^[ ,(]*(?:on )?$/

/** The text with only the date, if one stands beside the name: "Black Friday (27 Nov)", "27 Nov, Black Friday". */
export function withDateForName(text: string, { from, to }: NamedDay): string | undefined {
  const blanked = text.slice(0, from) + ' '.repeat(to - from) + text.slice(to)
  const gapTo = (date: TextRange): string => (date.to <= from ? text.slice(date.to, from) : text.slice(to, date.from))
  const date = matchesOf(blanked, DATES)
    .map(({ 0: written, index }) => ({ from: index, to: index + written.length, written }))
    .find((each) => /\d/.test(each.written) && BESIDE.test(gapTo(each)))
  if (!date) return undefined
  const end = Math.max(to, date.to)
  const closesBracket = gapTo(date).includes('(') && text[end] === ')'
  return text.slice(0, Math.min(from, date.from)) + date.written + text.slice(end + Number(closesBracket))
}
