// Finds the values of a message: what the scanner sees, with neighbours joined ("1 of 4", "2 days ago") and look-alikes left out.

import { div } from '../lib/math/rational.ts'
import { cacheRecent } from '../lib/runtime/recent.ts'
import { replaceRange } from './kind.ts'
import { isOneIn } from './quantity.ts'
import { scanFully, scanRespelled, withLooseZone } from './scan/full-scan.ts'
import { matchesOf } from './scan/patterns.ts'
import { scan } from './scan/scan.ts'
import { sureSpellingsIn } from './scan/spellings.ts'
import { severitiesIn } from './severity.ts'
import type { ScannedValue, TextRange } from './types.ts'

const quotientOf = ({ amount: part }: ScannedValue, { amount: whole }: ScannedValue): Pick<ScannedValue, 'amount'> =>
  part && whole?.n ? { amount: div(part, whole) } : {}

/** Joins two neighbouring values into a part ("1 of 4") or a date ("on 11/17"). Undefined if they stay apart. */
function mergeValues(first: ScannedValue, second: ScannedValue, text: string): ScannedValue | undefined {
  const gap = text.slice(first.to, second.from)
  const both = { from: first.from, to: second.to, text: text.slice(first.from, second.to) }
  // "On 11/17" is a date, and no share. It keeps its "on", because its text is scanned again as the value of an option.
  if (gap === '/' && /\bon $/i.test(text.slice(0, first.from)) && !/^ (?:of|\w+s)\b/.test(text.slice(second.to)))
    return { ...both, kind: 'day', text: `on ${both.text}`, value: Number.NaN }
  if (first.kind !== 'number' || second.kind !== 'number') return undefined
  const isPart =
    /^(?:\/| (?:out of|of|in) (?:our |the |every )?)$/.test(gap) || isOneIn(first.value, gap, text.slice(second.to))
  return isPart
    ? { ...both, kind: 'part', value: first.value / second.value, ...quotientOf(first, second) }
    : undefined
}

/** "10m x 3" and "10 min * 3" say how often. In "10m x 3 replicas", the number counts something else. */
function asRepeats(value: ScannedValue, last: ScannedValue | undefined, text: string): ScannedValue {
  if (last?.kind !== 'length' || value.kind !== 'number') return value
  const words = text.slice(last.to, value.to).trimStart()
  const isRepeats = /^[x×*] ?\d+$/.test(words) && /^(?:$|[,;:] | [\d.]+%)/.test(text.slice(value.to))
  return isRepeats ? { ...value, kind: 'times', from: value.to - words.length, text: words } : value
}

/** Words and names that only look like a value: "the second one", "a daily job", "INC-4711", "503s". */
function isLookAlike({ kind, from, to, text }: ScannedValue, message: string): boolean {
  const before = message.slice(Math.max(0, from - 9), from)
  const after = message.slice(to)
  // With its month, "the November 15th incident" is a day.
  if (kind === 'day')
    return /^(?:on )?(?:the )?\d+(?:st|nd|rd|th)$/i.test(text) && /^ (?:one|time|outage|incident)\b/i.test(after)
  if (kind === 'part') {
    const isOrdinal = /^a (?:third|fourth|fifth)$/i.test(text) && /\b(?:log|had|was) $/i.test(before)
    return /^half as$/i.test(text) || (isOrdinal && /^(?:,| (?:one|outage|incident|time)\b)/i.test(after))
  }
  if (kind === 'length') return onlyLooksLikeLength(text, before)
  if (kind !== 'number') return false
  const isStatusOrVersion = /^(?:one|50[0-4]s?|4(?:29|0[134])s?|\d+\.\d+\.[\d.]+)$/i.test(text)
  return isStatusOrVersion || /(?:\p{L}[-_]?|#|sev |round )$/iu.test(before) || /^xx/i.test(after)
}

/** The "8s" of "microk8s", the "1s" of "SEV 1s", "daily" and "503s" are no lengths. */
function onlyLooksLikeLength(text: string, before: string): boolean {
  const endsName = /^\d+s$/.test(text) && /(?<![\d\p{L}])(?!x$)\p{L}+$/u.test(before)
  const endsSeverity = /^\ds$/.test(text) && severitiesIn(before + text).some(({ to }) => to > before.length)
  const isWord = /^(?:(?:the |every )?[a-z]+|a second|50[0234]s)$/i.test(text) && !/another $/i.test(before)
  return endsName || endsSeverity || isWord
}

/** Turns a length that " ago" follows into a day ("2 days ago") or a time ("20m ago"). */
function asTimeAgo(length: ScannedValue): ScannedValue {
  const to = length.to + ' ago'.length
  if (length.value % 86_400 === 0) return { ...length, kind: 'day', to, text: `${length.value / 86_400} days ago` }
  return { ...length, kind: 'time', to, text: `${length.text} ago`, parts: { ago: `${length.value}` } }
}

/** Joins the neighbours among what the scanner found in a text, and leaves out the look-alikes. */
export function toValues(scanned: readonly ScannedValue[], text: string): readonly ScannedValue[] {
  const found: ScannedValue[] = []
  for (const each of scanned) {
    const last = found.at(-1)
    const both = last && mergeValues(last, each, text)
    if (both) found.splice(-1, 1, both)
    else if (each.kind === 'length' && /^ ago\b/i.test(text.slice(each.to))) found.push(asTimeAgo(each))
    else found.push(asRepeats(each, last, text))
  }
  for (const { index } of matchesOf(text, /(?<=^|\b(?:since|until|till|to|from) (?:just )?)now\b(?!(?<=^now).)/gi))
    found.push({ kind: 'time', from: index, to: index + 3, text: 'now', value: 0, parts: { ago: '0' } })
  const values = found.filter((each) => !isLookAlike(each, text)).sort((a, b) => a.from - b.from)
  return withLooseZone(values, text)
}

/** All values of a text, in order. */
export const valuesIn = cacheRecent(
  (text) => toValues(scanRespelled(text, sureSpellingsIn(text), scanFully), text),
  16,
)

/** A length, a clock range or a time of day. */
export const isTimed = ({ kind }: ScannedValue): boolean => kind === 'length' || kind === 'range' || kind === 'time'
export const isShare = ({ kind }: ScannedValue): boolean => kind === 'percent' || kind === 'part'
export const hasTime = (text: string): boolean => valuesIn(text).some(isTimed)

/** The text with spaces in these places, so that everything else stays where it is. */
export const blankOut = (text: string, ranges: readonly TextRange[], blank = ' '): string =>
  ranges.reduce((rest, range) => replaceRange(rest, range, blank.repeat(range.to - range.from)), text)

/** "The doc says 47 minutes but it was really 58", "it used to be 99.5, now it's 99.9" */
const RETRACTED =
  /(?<=\b(?:says?|said|thought|reported|wrote)\b\D{1,20})\d[^,;]{1,30}?(?=,? but (?:\w+ ){0,3}(?:really|actually)\b\D{1,12}\d)|(?<=\bused to be )9\d[\d.]*%?(?=[,;] .*9\d)/gi
export const withoutRetracted = (text: string): string => text.replace(RETRACTED, 'otherwise')

const DENIED = [
  /\b(?:not|wasn'?t|instead of|rather than|scratch(?= \d))\s+(?:at |on )?(?=\d|every|all\b|half|\w+day\b|theservice).*?(?=[,;]|\. | but | it was |$)/gi,
  /\bfrom (?:[\d.]+ ?(?:%|m|min|minutes)|9\d[\d.]*|\d+(?= to \d+ ?(?:%|m))) (?=to [\d.]+(?![\d:]| ?[ap]m))/gi,
  RETRACTED,
  /\d[\d.]{0,15} ?[a-z]{1,7},? (?:no,? wait|sorry|i mean),? (?=\d)/gi,
]

/** Blanks what no longer holds: "57 minutes, not 47", "from 99.9 to 99.95", "the doc says 47 minutes but it was really 58". */
export const withoutDenied = (text: string): string =>
  DENIED.reduce((rest, pattern) => rest.replace(pattern, (denied) => ' '.repeat(denied.length)), text)

/** Beside these, a percentage measures something, and is no target. */
const BEFORE_MEASURED =
  /\b(?:cpu|disk|memory|rate|dropped|fell|dipped)(?: was| is| hit| spiked| reached)?(?: at| to| of)? $/i
const AFTER_MEASURED =
  /^ (?:of (?!the time|(?:the|each|every) (?:calendar|month|quarter|week|year))|errors?\b(?! budget)|fail|affected|impact|full|cpu)/i

/** Whether a value is an SLO's target: nines, or a percentage from 98 on. If the text speaks of a target, it's from 80 on. */
function isTargetIn(text: string, { kind, value, from, to }: ScannedValue): boolean {
  if (kind !== 'percent' && kind !== 'number') return kind === 'nines'
  const before = text.slice(0, from)
  const isInName = /[\p{L}#_-]$/u.test(before)
  if (isInName || BEFORE_MEASURED.test(before.slice(-24)) || AFTER_MEASURED.test(text.slice(to))) return false
  const percent = kind === 'percent' || value < 1 ? value * 100 : value
  const speaksOfTarget = /\b(?:slo|sla|target|objective|remember)\b/i.test(text)
  if (!speaksOfTarget) return percent >= 98 && percent < 100
  // An impossible one counts then too, so that it can be refused.
  return percent >= 80 && percent < (kind === 'percent' ? 1000 : 101)
}

/** "99.9", "99.95%", "three nines", but not "95% of users". */
export const targetsIn = (text: string): readonly ScannedValue[] =>
  scan(text).filter((value) => isTargetIn(text, value))

export const typedTarget = ({ kind, text, value }: ScannedValue): string =>
  kind === 'nines' ? String(Number((value * 100).toPrecision(12))) : text

/** It's a day, or a time that says on which day it lies. */
export const namesDay = ({ kind, parts }: ScannedValue): boolean =>
  kind === 'day' || (parts?.day ?? parts?.fromDay ?? parts?.onDay ?? parts?.ago) !== undefined

/** Whether the text has a value of one of these kinds. "Down 14:00-14:20" has a `range`. */
export const hasValueOfKind = (text: string, ...kinds: ScannedValue['kind'][]): boolean =>
  valuesIn(text).some(({ kind }) => kinds.includes(kind))
