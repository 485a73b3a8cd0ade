// Turns the rows of a pasted timeline into lines: without markup, joined where an editor wrapped them, and apart from any request.

import { matchesInAnyScript } from '../../lib/format/text.ts'
import { words } from '../../lib/search/words.ts'
import { WITHOUT_COLON } from '../clock-time.ts'
import { DAY_AFTER } from '../scan/patterns.ts'
import { dayIn, type Stamp, stampsIn } from '../stamps.ts'

export interface Line {
  readonly text: string
  readonly stamps: readonly Stamp[]
  readonly isIndented: boolean
  /** It has no bullet and starts in lower case, as the rest of a sentence does. */
  readonly goesOn?: boolean
  readonly isHeading?: boolean
  /** It's all in bold, ends in a colon or is a short paragraph without a full stop, as a heading without its marks does. */
  readonly isCaption?: boolean
}

const BULLET = /^(?:[\s>#|•◦▪●·*–—-]|\+(?!\d)|\d{1,3}[.)] |:[a-z_]+: |\p{Extended_Pictographic}\ufe0f?)+/u
const MARKUP = /```|<\/?(?:b|br|strong|em)\/?>/g
const EMPHASIS = /(?<![\p{L}\d*_`])(\*\*|__|[*_`])(?=\S)(.{1,200}?)(?<=\S)\1(?![\p{L}\d*_`]|\.\w)/gu
/** "14.02", "14h02" and "1402" are times only at the start of a line. */
const LEADING_TIME = new RegExp(
  String.raw`^(?:${WITHOUT_COLON}|(?:[01]\d|2[0-3])[0-5]\d)(?=Z?(?::?\s|\|)|[ap]m\b)(?! ?(?:%|req|min|sec|hours|ms\b))`,
  'i',
)

/** Drops the emphasis around a time, a name or a heading. Anywhere else it's what somebody wrote, as in `rm *.tmp *.bak`. */
function withoutLayout(whole: string, mark: string, inner: string, at: number, line: string): string {
  const isFirst = !/[\p{L}\d]/u.test(line.slice(0, at).replace(/^\s*\d{1,3}[.)] /, ''))
  const isName = inner.endsWith(':') || line[at + whole.length] === ':'
  const isTime = LEADING_TIME.test(`${inner} `) || (stampsIn(inner).length > 0 && (isFirst || mark !== '`'))
  return isTime || (mark !== '`' && (isFirst || isName)) ? inner : whole
}

/** Strips a pasted row of its markup and its bullet, and finds its times. `isApart` says that the rows around it are empty. */
function parseLine(pasted: string, isApart = false): Line {
  const text = pasted
    .replace(/[\u2010\u2011]/g, '-')
    .replace(MARKUP, '')
    .replace(EMPHASIS, withoutLayout)
    .replace(BULLET, '')
    .replace(LEADING_TIME, (time) => time.replace(/[.h]?(?=\d\d$)/i, ':'))
    .trim()
  return {
    text,
    stamps: stampsIn(text),
    isIndented: /^\s/.test(pasted),
    goesOn: /^\s*\p{Ll}/u.test(pasted),
    isHeading: /^#{1,6} /.test(pasted),
    isCaption:
      (isApart && /^\p{Lu}.{0,78}[^.!?\s]\s*$/u.test(pasted)) ||
      /^(?:(\*\*?|__?)\p{L}[^*_]{1,80}\1:?|\p{L}.{1,80}:)\s*$/u.test(pasted),
  }
}

/** Strips a clause of what joined it to the others, so that "and errors stop," becomes "errors stop". */
export const tidy = (text: string): string =>
  text.replace(/^(?:[\s|:,;.)\]=>→·–—-]|and |but |then )+/, '').replace(/(?<![\s|:,;([=→–—-])[\s|:,;([=→–—-]+$/, '')

/** The cells of a table's row. A bar in backticks or after a backslash is text. */
const cellsOf = (row: string): string[] =>
  (row.match(/(?:`[^`]*`|\\\||[^|\t])+/g) ?? []).map((cell) => cell.trim().replaceAll('\\|', '|')).filter(Boolean)

/** A line without its time, so that "14:02 - errors start" becomes "errors start". A table's cells are joined with dashes. */
export function withoutStamp(text: string, { from, to }: Pick<Stamp, 'from' | 'to'>): string {
  const before = text.slice(0, from)
  const after = text.slice(to)
  if (/[|\t] *$/.test(before) || /^ *[|\t]/.test(after)) return cellsOf(`${before}|${after}`).join(' – ')
  const rest = after.replace(/^[:,;.)\]-]*(?:[\s→·–—]|[:,;.)\]=>|-]+(?=\s|$))*/, '').trimEnd()
  return [tidy(before), rest].filter(Boolean).join(/^[,.;] /.test(after) ? after.slice(0, 2) : ' ')
}

export const startsWithTime = ({ text, stamps: [first] }: Line): boolean =>
  first !== undefined &&
  !/\p{L}/u.test(text.slice(0, first.from)) &&
  !/^(?:at|on|by|from|between) [^\t|]*$/i.test(text)

export const sentencesOf = (text: string): string[] =>
  text.split(/(?<=[.?!])(?<!\b(?:[ap]\.m|approx|e\.g)\.) +(?=\D|\d\d?:\d\d)/i)

const REQUEST =
  /\?$|^(?:(?:ok|so|and|now|please|pls),? )*(?:(?:log|record|book) (?:it|this|that|on|against)|how (?:long|much|many)|what(?:'s| did| was| is)|write|draft|summari[sz]e|calculate|work out|give me|tell me|(?:can|could) you)\b|^m?tt[adr]\b\D*$|\b(?:slo|target|budget)\b.*\b9\d|\b9\d(?:\.\d+)?%? (?:slo|over|monthly)/i

/** The headings of a postmortem ask too, but not the bot. */
const TEMPLATE =
  /^(?:what (?:happened|went|could|can we)|how (?:did|are|do) we (?:respond|detect|fix|mak|prevent)|why did)/i

/** Takes the requests out of the lines up to the first time and from the last one on. */
function splitRequest(all: readonly Line[]): { readonly lines: Line[]; readonly request: string } {
  const isTimed = ({ stamps }: Line): boolean => stamps.length > 0
  const first = all.findIndex(isTimed)
  const last = all.findLastIndex(isTimed)
  const asked: string[] = []
  const lines = all.flatMap((line, at) => {
    if (at > first && at < last) return line
    const sentences = sentencesOf(line.text)
    const asks = (sentence: string): boolean => REQUEST.test(sentence) && !TEMPLATE.test(sentence)
    // "About 20% of users were hit. What's left?" gives the question its share.
    const isShare = (sentence: string): boolean => !isTimed(line) && sentence.includes('%') && sentences.some(asks)
    // A line that starts with a time is an event, whatever it asks. Only the last line may have a request after its event.
    const isEvent = (nth: number): boolean => startsWithTime(line) && (nth === 0 || at < all.length - 1)
    const { request = [], rest = [] } = Object.groupBy(sentences, (sentence, nth) =>
      (asks(sentence) || isShare(sentence)) && !isEvent(nth) ? 'request' : 'rest',
    )
    asked.push(...request)
    if (request.length === 0) return line
    return rest.length === 0 ? [] : parseLine(rest.join(' '))
  })
  return { lines, request: asked.join(' ') }
}

export const STATUS = /^(?:resolved|monitoring|identified|investigating|update|completed)\b/i
export const POSTED = /^(?:posted|updated)\b(?:.*\bago\b)?\W*$/i
/** A heading between the lines, which belongs to none of them. */
export const PHASE = new RegExp(
  String.raw`^(?:lead-?up|impact|detection|response|investigation|diagnosis|mitigation|recovery|resolution|aftermath|follow-?up|(?:incident|outage|phase|day) #?\d|(?:the )?${DAY_AFTER})\W*$`,
  'i',
)
export const AUTHOR = /^@?\p{L}[\p{L}\d._-]*(?: \p{Lu}[\p{L}.-]*){0,2}$/u

/** Whether a line is just a time, perhaps with a status or with who wrote the message below it. */
export function isBare(line: Line, hasTextBelow: boolean): boolean {
  const [stamp, second] = line.stamps
  if (!stamp || second) return false
  const rest = withoutStamp(line.text, stamp).replace(/ (?:added a comment|commented|wrote|APP|BOT)$/, '')
  const isLabel = STATUS.test(rest) ? !rest.includes(' ') : AUTHOR.test(rest) && !startsWithTime(line)
  return rest === '' || matchesInAnyScript(POSTED, rest) || (isLabel && hasTextBelow)
}

/** The day that a line stands for: the date of a heading, or any day that stands nearly alone. */
export function headingOf({ text, isHeading, isCaption }: Line): string | undefined {
  const day = dayIn(text)
  if (day === undefined) return undefined
  const isAlone = (text.replace(day, '').match(/\p{L}+/gu) ?? []).length < 3
  return isAlone || ((isHeading || isCaption) && /\d/.test(day)) ? day : undefined
}

const LIST_ITEM = /^\s*(?:[-*•◦▪●+]|\d{1,3}[.)]) /
/** A row that opens something of its own: an item, a heading, a row of a table, a quote or a label. */
const OPENS = /^\s*(?:[-*•◦▪●+] |\d{1,3}[.)] |[#|>`]|\*\*|\p{L}[\p{L} ]{0,24}: )/u
/** No sentence ends on these. */
const DANGLING = /(?:,|\b(?:the|an?|of|to|and|or|but|that|with|for|from|by|at|as|is|are|were|was|their|its|our))$/
/** Editors wrap at 72 or 80 columns, and before a long word a little earlier. */
const WRAPS_FROM = 60

/** Whether an editor broke one line into these two rows. `opening` is the first row of that line. */
function isWrapped(opening: string, above: string, row: string): boolean {
  const isProse = /\p{L}/u.test(above) && !/^\s*[#|`]/.test(opening)
  if (!isProse || !/[\p{L}\d]/u.test(row) || OPENS.test(row)) return false
  const line = parseLine(row)
  // In a list with bullets, a row without one belongs to the item above, even if it has a time.
  const isInItem = LIST_ITEM.test(opening) && parseLine(opening).stamps.length > 0
  if (startsWithTime(line)) return isInItem && DANGLING.test(above.trimEnd())
  if (line.stamps.length > 0 && (isBare(line, true) || !(isInItem || /^\s*\p{Ll}/u.test(row)))) return false
  if (REQUEST.test(line.text) || matchesInAnyScript(PHASE, line.text)) return false
  // A row that ends on a comma or a word such as "the" can't be complete.
  if (DANGLING.test(above.trimEnd())) return isInItem || line.stamps.length === 0
  if (headingOf(line) || /[.!?:]\s*$/.test(above)) return false
  if (isInItem) return true
  // Otherwise only a long row can have been wrapped, and a name below it starts a new chat message.
  return line.stamps.length === 0 && above.length >= WRAPS_FROM && !AUTHOR.test(line.text.replace(/^\p{Ll}.*/u, ''))
}

function joinWrappedRows(rows: readonly string[]): readonly string[] {
  const lines: string[] = []
  let opening = ''
  for (const [at, row] of rows.entries()) {
    if (isWrapped(opening, rows[at - 1] ?? '', row)) lines.push(`${lines.pop()?.trimEnd()} ${row.trim()}`)
    else {
      lines.push(row)
      opening = row
    }
  }
  return lines
}

/** The lines that have any text, and the questions and instructions around them. */
export function readLines(pasted: string): { readonly lines: readonly Line[]; readonly request: string } {
  const all = joinWrappedRows(pasted.split(/\r\n?|\n/)).map((row, at, rows) =>
    parseLine(row, rows[at - 1] === '' && rows[at + 1] === ''),
  )
  return splitRequest(withRelativeTimes(all.filter(({ text }) => /[\p{L}\d]/u.test(text))))
}

const AMOUNT = String.raw`(?:\d+(?:\.\d+)? ?(?:h(?:ours?|rs?)?|m(?:in(?:ute)?s?)?|s(?:ec(?:ond)?s?)?)(?![a-z]) ?){1,3}`
const FROM_ZERO = new RegExp(
  String.raw`^(?:T ?([+−–-]|=?(?=0\b))|(\+)) ?(\d+:\d\d(?::\d\d)?|${AMOUNT}|\d+(?![\d%]))`,
  'i',
)
const LATER = new RegExp(`^(?:about |~)?(${AMOUNT})later\\b`, 'i')
const SECONDS: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1 }

/** The seconds of an amount such as "1h 5m". A bare number is minutes, and "1:05" is hours and minutes. */
function amountInSeconds(amount: string): number {
  if (amount.includes(':')) return amount.split(':').reduce((sum, part, at) => sum + Number(part) * 60 ** (2 - at), 0)
  const parts = [...amount.toLowerCase().matchAll(/([\d.]+) ?([hms])?/g)]
  return parts.reduce((sum, [, count, unit = 'm']) => sum + Number(count) * (SECONDS[unit] ?? 0), 0)
}

/** The seconds from T that a line starts with, and where that text ends: "T+5 paged" gives 300 and 3. */
function offsetIn(text: string): { readonly seconds: number; readonly to: number } | undefined {
  const match = FROM_ZERO.exec(text)
  if (!match) return undefined
  const [written, sign = '', , amount = ''] = match
  return { seconds: amountInSeconds(amount) * (/[−–-]/.test(sign) ? -1 : 1), to: written.length }
}

/** Whether a text's lines count from a T that it doesn't name. */
export const lacksZero = (text: string): boolean =>
  (text.match(/^\W*T ?\+ ?\d/gim) ?? []).length >= 2 && stampsIn(text.replace(/T ?[+-] ?[\d:]+/gi, '')).length === 0

/** Gives each line that starts with a relative time a stamp. T is the first clock time, less the offset that stands beside it. */
function withRelativeTimes(lines: readonly Line[]): readonly Line[] {
  const clockTimesOf = ({ text, stamps }: Line): readonly Stamp[] =>
    stamps.filter(({ from }) => from >= (offsetIn(text)?.to ?? 0))
  const anchor =
    lines.find((line) => clockTimesOf(line).length > 0 && /\bT ?[+=]? ?0\b|\bT ?=/i.test(line.text)) ??
    lines.find((line) => clockTimesOf(line).length > 0)
  const [zero] = anchor ? clockTimesOf(anchor) : []
  if (!anchor || !zero) return lines
  const shift = offsetIn(anchor.text.slice(Math.max(0, anchor.text.search(/\bT ?[+−–-] ?\d/))))?.seconds ?? 0
  let last: Stamp | undefined
  return lines.map((line) => {
    const offset = offsetIn(line.text)
    const later = LATER.exec(line.text)
    const [clock] = clockTimesOf(line)
    // "T+5 (14:07)" needs no sum.
    if (clock && clock.from - (offset?.to ?? 0) < 4) last = { ...clock, from: offset ? 0 : clock.from }
    else if (offset) last = { ...zero, from: 0, to: offset.to, later: offset.seconds - shift }
    // "10 minutes later" counts from the last stamp, and not from T.
    else if (later && last)
      last = { ...last, from: 0, to: later[0].length, later: (last.later ?? 0) + amountInSeconds(later[1] ?? '') }
    else return line
    return offset || later ? { ...line, stamps: [last] } : line
  })
}

const ANYWHERE = /\[\d\d?(?::\d\d){1,2}\]/g
/** A chat's export puts its times in front, and a call's notes end each point with one. */
const AT_END = /(?<=\S )\[\d\d?(?::\d\d){1,2}\](?=[^\w\n]*$)/gm
const RECORDINGS = ['recording', 'huddle', 'video']

/** Blanks the places in a recording that a call's notes cite. "[02:40]" counts from the call's start, and is no time of day. */
export function withoutRecordingOffsets(text: string): string {
  const [heading = ''] = text.split('[', 1)
  const isOfRecording = words(heading).some((word) => RECORDINGS.includes(word))
  return text.replace(isOfRecording ? ANYWHERE : AT_END, '')
}
