// Reads the unnamed values of /slo set and /slo rename, such as "order service 99.9 calendar month private".

import { type Call, sloCall } from '../../core/call.ts'
import { quotedName, savedName } from '../../core/grammar/saved-names.ts'
import { noPlaceFor } from '../../core/grammar/subcommand-values.ts'
import { firstWord } from '../../core/grammar/tokenize.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { scanFully } from '../../values/scan/full-scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { readDays } from '../../values/schedule.ts'
import { findName } from '../../values/slo-names.ts'
import { SET_EXAMPLE } from './choose.ts'
import { leadingWindow, readWindow, windowIn } from './definition.ts'
import { businessHoursIn } from './hours/stated.ts'
import { splitName, unquote } from './options.ts'

const TARGET = /^(?:\d{2,3}(?:[.,]\d+)?\s?%?|0[.,]9\d*|(?:two|three|four|five|six|\d(?:\.5)?)[ -]nines)(?=\s|$)/i
const SHARING = /\b(?:private|open|(?:not |un)?shared)$/i
const BEFORE_WINDOW = /^(?:over|per|in)\s+/i
/** A number with a percent sign, or after a "less than" sign. */
const LIMIT = /([<≤]=? ?)?(?<![\w.,])(\d*[.,]?\d+) ?(%)?(?!\S)/g

/** The target that a text begins with. The number in "28 days" is none. */
const targetAt = (text: string): string | undefined => (leadingWindow(text) ? undefined : TARGET.exec(text)?.[0])

/** The name in quotes or the saved one that a line begins with. It may have any words, such as "api errors" or "sync 7d". */
function knownName({ text, given, saved }: UnnamedWords): string {
  const [, rest = text] = (given.name ? undefined : (quotedName(text) ?? savedName(text, saved))) ?? []
  return text.slice(0, text.length - rest.length)
}

/** The values from a position on, with "30d 99.9" turned into "99.9 30d". */
function withTargetFirst(text: string, from: number): string {
  const window = leadingWindow(text.slice(from)) ?? ''
  const after = text.slice(from + window.length).trim()
  const target = window && targetAt(after)
  return target ? `${target} ${window}${after.slice(target.length)}` : text.slice(from)
}

/** Splits "order service 99.9 30d" into "order service" and "99.9 30d". The name is all before the first value, so it may have digits ("api-v2"). */
function splitAtValues(words: UnnamedWords): readonly [name: string, values: string] {
  const { given, isTail } = words
  const text = words.text.replace(/(?<!\S)(?:>=?|≥) ?(?=\d)/, '')
  const known = knownName(words)
  // Where a name is still expected, the first word belongs to it, even if it looks like a value.
  const first = given.name || isTail ? known.length : Math.max(known.length, 1)
  const starts = [...text.matchAll(/(?<!\S)\S/g)].map(({ index }) => index).filter((at) => at >= first)
  const startsValue = (rest: string): boolean =>
    leadingWindow(rest.replace(BEFORE_WINDOW, '')) !== undefined ||
    (given.target ? SHARING.exec(rest)?.index === 0 : TARGET.test(rest))
  // After a saved name, a word such as "monthly" or "private" is enough.
  const window = text.slice(known.length).replace(SHARING, '').trim()
  const hasOnlyTerms = known !== '' && (window === '' || unlessRefused(() => readWindow(window)))
  const from = hasOnlyTerms ? known.length : (starts.find((at) => startsValue(text.slice(at))) ?? text.length)
  if (isTail && given.name && from > 0) throw noPlaceFor(words.text)
  return [unquote(text.slice(0, from)), withTargetFirst(text, from)]
}

/** Throws a Refusal for a limit on failures, as in "api error rate < 1%", and offers the target that it would mean. */
function refuseFailureLimit(words: UnnamedWords): void {
  const known = knownName(words)
  const rest = words.text.slice(known.length)
  const limit = [...rest.matchAll(LIMIT)].find(([, lessThan, , percentSign]) => lessThan ?? percentSign)
  if (!limit || words.given.target) return
  const [whole, lessThan, digits = '', percentSign] = limit
  const percent = Number(digits.replace(',', '.'))
  const lead = `${known}${rest.slice(0, limit.index)}`.trim()
  const name = known ? known.trim() : firstWord(lead)[0]
  // Without "<", 50% or more is meant as a target, and so is a figure such as "40%" right after the name.
  const isPlainTarget = !lessThan && (percent >= 50 || (lead === name && TARGET.test(whole)))
  const followsTarget = lead.split(' ').slice(1).some(targetAt)
  if (isPlainTarget || followsTarget) return
  const message = `A target is the percentage that has to succeed, so I haven't saved ${quoted(whole)}.`
  // "< 300" or "< 99%" is hardly an error rate, so 100 minus that isn't offered.
  if (!percentSign || percent >= 50) throw new Refusal('bad-target', message, SET_EXAMPLE)
  const target = `${Number((100 - percent).toPrecision(12))}`
  const after = rest.slice(limit.index + whole.length)
  const terms = { target, window: windowIn(after), shared: sharedBy(SHARING.exec(after)?.[0] ?? '') }
  const choices = [...new Set([name, lead].map(unquote))].map((each) => ({
    label: `Save ${each || 'it'} at ${target}%`,
    call: sloCall('set', { name: each, ...terms }),
  }))
  throw new Refusal('bad-target', `${message} Do you mean ${target}%?`, SET_EXAMPLE).offering(choices)
}

/** Splits "web business hours" into the name "web" and its hours, unless the name is saved or in quotes. */
function splitHours(name: string, { text, saved }: UnnamedWords): readonly [name: string, hours: string] {
  const hours = findName(name, saved) || text.startsWith('"') ? undefined : businessHoursIn(name)
  return hours?.rest && name.startsWith(hours.rest) ? [hours.rest, hours.words] : [name, '']
}

/** The value of `shared` for a line's last word: "private" gives "no", and no word gives none. */
function sharedBy(word: string): string {
  if (['', 'open'].includes(word.toLowerCase())) return word
  return word.toLowerCase() === 'shared' ? 'yes' : 'no'
}

/** Reads the unnamed words of /slo set, such as "checkout 99.9 calendar month private", as its options. */
export function readSet(words: UnnamedWords): Call {
  refuseFailureLimit(words)
  const [lead, values] = splitAtValues(words)
  const [name, hours] = splitHours(lead, words)
  const target = words.given.target ? '' : (targetAt(values) ?? '')
  const terms = values.slice(target.length).trim()
  const { rest: over = terms, day } = firstDayIn(terms) ?? {}
  // In "calendar week starting Sunday", that's the week's first day and not the target's.
  if (day && readDays(day) && over.toLowerCase().includes('week'))
    throw new Refusal(
      'bad-when',
      "My weeks always run from Monday to Sunday, so I've changed nothing. Leave out the day, or give a date for the change to begin.",
      '/slo set checkout 99.9 calendar week',
    )
  const [sharing = ''] = SHARING.exec(over) ?? []
  const window = over.replace(SHARING, '').replace(BEFORE_WINDOW, '')
  return sloCall('set', {
    name,
    target: target.trim(),
    window: `${window} ${hours}`.trim(),
    shared: sharedBy(sharing),
    from: day,
  })
}

export function readRename(words: UnnamedWords): Call {
  const [known, rest] = splitName(words)
  const [name, to] = known || words.given.name ? [known, rest] : firstWord(rest)
  return sloCall('rename', { name, to: unquote(to.replace(/^to /, '')) })
}

const BEGINS = wordSet('from starting beginning effective as of on in')

/** Splits off the day on which a change is to begin, as in "starting 1 March" or "next quarter". */
export function firstDayIn(text: string): { readonly day: string; readonly rest: string } | undefined {
  for (const value of scanFully(text).filter(({ kind }) => kind === 'day' || kind === 'period')) {
    const before = text.slice(0, value.from).trimEnd().split(' ')
    const cueAt = before.findLastIndex((word) => !BEGINS.has(word.toLowerCase())) + 1
    const cue = before.slice(cueAt).join(' ').toLowerCase()
    // "In March" and "on Friday" may only be about that time, and "until next month" is an end.
    const isStart = cue ? !['of', 'on', 'in'].includes(cue) : isAhead(value.text) && !isLimit(before.at(-1) ?? '')
    if (isStart) return { day: value.text, rest: `${before.slice(0, cueAt).join(' ')}${text.slice(value.to)}`.trim() }
  }
  return undefined
}

const isAhead = (day: string): boolean => ['next', 'tomorrow'].includes(words(day)[0] ?? '')

const isLimit = (word: string): boolean => ['until', 'till', 'for', 'before', 'after'].includes(word.toLowerCase())
