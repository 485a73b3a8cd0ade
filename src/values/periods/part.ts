// A period that words in front of it narrow or move: "before April", "after 18 September", "the first week of March".

import { quoted, Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../day.ts'
import { wordSet } from '../scan/words-beside.ts'
import { localOf } from '../time.ts'
import type { TextRange } from '../types.ts'
import { valuesIn } from '../values.ts'
import { type Period, periodIn } from './period.ts'

const COUNTS = 'one two three four five six seven eight nine ten'.split(' ')
const ORDINALS = ['first', 'second', 'third', 'fourth']
const LENGTH = String.raw`(?:(?<count>\d{1,3}|${COUNTS.join('|')}) )?(?<unit>day|week|month|half)s?`
const BOUND = '(?<bound>before|prior to|(?:up )?until|till|up to|after|since)'
const PART = `(?<which>${ORDINALS.join('|')}|last|final) ${LENGTH} (?:of|in)`
const EDGE = '(?:(?<edge>start|beginning|middle|end) of|early|mid|late)'

/** Each is followed by a period. */
const LEAD_INS = [
  `(?:the )?${LENGTH} (?<bound>before|after) `,
  `(?:${BOUND} )?(?:the )?${PART} `,
  `(?:${BOUND} )?(?:the )?(?<vague>${EDGE})[ -]`,
  `${BOUND} `,
].map((source) => new RegExp(String.raw`\b${source}`, 'gi'))

/** The words of a lead-in, by their roles. */
type LeadIn = Partial<Record<'bound' | 'which' | 'count' | 'unit' | 'vague' | 'edge', string>>

/** In "the first week of the month", it's this one. */
const RUNNING = /^the (week|month|quarter|year)(?=[?.!,]|$)/i

/** How many characters the day or period has that a text begins with. "Monday's outage" is an incident, and no day. */
function lengthOfPeriod(text: string): number | undefined {
  const running = RUNNING.exec(text)
  if (running) return running[0].length
  // Alone, "May" would be a verb.
  const named = periodIn(`in ${text}`)
  const day = valuesIn(text).find(
    ({ kind, from }) => kind === 'day' && text.slice(0, from).replace('the ', '') === '',
  )
  const isNamed = named?.from === 'in '.length && !/^\d+h$/.test(named.period ?? '0h')
  const end = day?.to ?? (isNamed ? named.to - 'in '.length : undefined)
  return end === undefined || /['’]s/.test(text.slice(end - 2, end + 2)) ? undefined : end
}

interface Qualified extends TextRange {
  readonly leadIn: LeadIn
  /** The day or period that follows the lead-in. */
  readonly base: string
}

function firstQualified(text: string): Qualified | undefined {
  const found = LEAD_INS.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap(
    ({ 0: said, index, groups = {} }) => {
      const start = index + said.length
      const length = lengthOfPeriod(text.slice(start))
      const isInValue = valuesIn(text).some(({ kind, from, to }) => kind !== 'length' && from <= index && start < to)
      // "Since Monday" is a period of its own kind.
      if (length === undefined || isInValue || said.toLowerCase() === 'since ') return []
      const leadIn = Object.fromEntries(Object.entries(groups).map(([role, word]) => [role, word?.toLowerCase()]))
      return [{ from: index, to: start + length, leadIn, base: text.slice(start, start + length) }]
    },
  )
  return found.toSorted((a, b) => a.from - b.from)[0]
}

const LOOKS_AHEAD = wordSet('will left remain remains remaining enough can could afford last lasts track')
const LOOKS_BACK = wordSet('was were did had')

/** In "will it last until Friday?" and "what's left after today?", the day bounds nothing that is on record. */
function looksAhead(before: string): boolean {
  const said = words(before)
  return said.some((word) => LOOKS_AHEAD.has(word)) && !said.some((word) => LOOKS_BACK.has(word))
}

/** The first such period in a sentence, as `readPeriod` takes it. */
export function qualifiedPeriodIn(text: string): (TextRange & { readonly period: string }) | undefined {
  const found = firstQualified(text)
  if (!found) return undefined
  const { from, to, leadIn } = found
  if (!leadIn.unit && looksAhead(text.slice(0, from))) return undefined
  return { from, to, period: text.slice(from, to) }
}

type Stretch = Pick<Period, 'from' | 'to'>

/** Moves an instant by `times` the length in the lead-in, such as "two weeks". A negative number moves it back. */
function moved(at: Ms, times: number, { count = 'one', unit }: LeadIn, zone: string): Ms {
  const units = Number(count) || COUNTS.indexOf(count) + 1
  return localOf(at, zone).add({ [`${unit}s`]: times * units }).epochMilliseconds
}

/** A year is halved between two months, and a month between two days. */
function middleOf({ from, to }: Stretch, zone: string): Ms {
  const start = localOf(from, zone)
  const { months, days } = start.until(localOf(to, zone), { largestUnit: 'months' })
  if (days === 0 && months > 0 && months % 2 === 0) return start.add({ months: months / 2 }).epochMilliseconds
  return localOf(Math.floor((from + to) / 2), zone).startOfDay().epochMilliseconds
}

/** "The first week" is the first seven days, whichever weekday they begin with. */
function partOf({ from, to }: Stretch, leadIn: LeadIn, zone: string): Stretch {
  const nth = ORDINALS.indexOf(leadIn.which ?? '')
  if (leadIn.unit === 'half') {
    const middle = middleOf({ from, to }, zone)
    return nth === 0 ? { from, to: middle } : { from: middle, to }
  }
  if (nth < 0) return { from: Math.max(from, moved(to, -1, leadIn, zone)), to }
  return { from: moved(from, nth, leadIn, zone), to: Math.min(to, moved(from, nth + 1, leadIn, zone)) }
}

/** Undefined if the words don't say which days they mean, as in "early April". */
function stretchOf(base: Stretch, leadIn: LeadIn, zone: string): Stretch | undefined {
  const { bound, which, unit, vague, edge } = leadIn
  if (which) return partOf(base, leadIn, zone)
  if (unit === 'half') return undefined
  if (unit && bound === 'before') return { from: moved(base.from, -1, leadIn, zone), to: base.from }
  if (unit) return { from: base.to, to: moved(base.to, 1, leadIn, zone) }
  if (!vague) return base
  if (!bound || !edge || edge === 'middle') return undefined
  return edge === 'end' ? { from: base.to, to: base.to } : { from: base.from, to: base.from }
}

function boundedBy(bound: string, { from, to }: Stretch, now: Ms, zone: string): Period {
  if (bound === 'after' || bound === 'since') {
    const start = bound === 'after' ? to : from
    if (start > now) throw new Refusal('no-data', "That time hasn't begun yet, so I have no record of it.")
    return { from: start, to: now, kind: 'rolling', text: `since ${dateText(start, zone)}` }
  }
  const end = bound === 'before' || bound === 'prior to' ? from : to
  return { from: 0, to: end, kind: 'calendar', text: `before ${dateText(end, zone)}` }
}

/** Undefined for any other text. Throws a Refusal if it's vague. @param readBase reads the period after the lead-in */
export async function readQualifiedPeriod(
  text: string,
  { now, zone }: { readonly now: Ms; readonly zone: string },
  readBase: (text: string) => Promise<Period>,
): Promise<Period | undefined> {
  const found = firstQualified(text)
  if (found?.from !== 0 || found.to !== text.length) return undefined
  const { leadIn } = found
  const base = found.base.replace(RUNNING, 'this $1')
  const stretch = stretchOf(await readBase(base), leadIn, zone)
  if (!stretch || stretch.from > stretch.to) {
    const question = `Which days do you mean by ${quoted(text)}? Give me the first and the last, such as 1 Nov to 10 Nov.`
    throw new Refusal('bad-window', question, '/slo', [base], 'period')
  }
  const isBeside = leadIn.unit && !leadIn.which
  if (leadIn.bound && !isBeside) return boundedBy(leadIn.bound, stretch, now, zone)
  return {
    ...stretch,
    kind: 'calendar',
    text: `from ${dateText(stretch.from, zone)} to ${dateText(stretch.to - 1, zone)}`,
  }
}
