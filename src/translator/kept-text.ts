// Checks a text that a model's call would keep. It has to come from the message, a stored line, the open offer or an earlier message.

import { UNSAID } from '../declarations/form.ts'
import { quoted } from '../declarations/refusal.ts'
import type { Purpose } from '../values/review/excerpt.ts'
import { stampsIn } from '../values/timeline/stamps.ts'
import { findFigures } from './numbers.ts'
import { type Checked, isVerified, type Proposal, type Sources } from './sources.ts'
import { copyFrom, findExactly, stemsIn } from './words.ts'

/** The text as the message has it. A line of the timeline starts with its time, which may stand anywhere in the message. */
function textFromMessage(value: string, purpose: Purpose, sources: Sources): string | undefined {
  const { message } = sources
  const [stamp] = stampsIn(value)
  if (stamp?.from !== 0 || message.includes(value)) return copyFrom(message, value, purpose)
  const time = value.slice(0, stamp.to).trim()
  const text = copyFrom(message, value.slice(stamp.to).replace(/^[\s:–-]+/, ''), purpose)
  if (!text || !findFigures(time, sources.clock).every((each) => isVerified(each, '', sources))) return undefined
  return text.includes(time) ? text : `${time} ${text}`
}

const NUMBER = /\d+(?:[.,:]\d+)*/g

/** Whether a text is a stored line in which only numbers differ, and the message has the new ones. */
function hasOtherNumber(text: string, line: string, message: string): boolean {
  const [old, inMessage] = [line, message].map((each): string[] => each.match(NUMBER) ?? [])
  const isWritten = (number: string, at: number): boolean =>
    number === old?.[at] || inMessage?.includes(number) === true
  return text.replace(NUMBER, '0') === line.replace(NUMBER, '0') && (text.match(NUMBER) ?? []).every(isWritten)
}

/** Pieces that didn't stand together keep a sign between them, so that they don't read as one clause. */
const joinedClauses = (pieces: readonly string[]): string =>
  [...new Set(pieces)]
    .filter((piece) => !pieces.some((other) => other !== piece && findExactly(piece, other)))
    .reduce((all, piece) => `${all}${/[.!?]$/.test(all) ? '' : ';'} ${piece}`)

/** A text in the words of the latest earlier message that has it, letter for letter if any does. */
function textFromEarlier(part: string, purpose: Purpose, { messages }: Sources): string | undefined {
  const exact = messages.findLast((message) => findExactly(part, message))
  for (const message of exact ? [exact] : messages.toReversed()) {
    const text = copyFrom(message, part, purpose)
    if (text) return text
  }
  return undefined
}

/** Kept text is cut out of the message, the line that is changed or the open offer. "|" stands between pieces of one line. */
export function checkText(name: string, { raw, quotedWords }: Proposal, sources: Sources): Checked {
  const value = raw[name] ?? ''
  // "? the disk | the pool" lists alternatives. They mustn't all be kept as one text, so Nines asks for the text.
  if (value.startsWith(`${UNSAID} `) && !sources.message.includes(value)) return { value: UNSAID }
  const line = raw.line?.toLowerCase() ?? ''
  const changed = sources.lines.get(`#${raw.incident?.replace('#', '')} ${line}`) ?? sources.lines.get(line)
  if (changed && hasOtherNumber(value, changed, sources.message)) return { value }
  const others = Object.keys(raw).flatMap((other) => (other === name ? [] : [raw[other], quotedWords[other]]))
  const purpose = { kind: raw.kind ?? line.split(' ')[0], otherValues: others.join(' ') }
  const kept = [changed ?? [], sources.offered].flat()
  const parts = value.split('\n').flatMap((part) => part.trim() || [])
  const isStored = (part: string): boolean => !sources.message.includes(part) && changed?.includes(part) === true
  const cut = (part: string): string | undefined =>
    // A stored line's own words come first, or a message that repeats some of them would replace them.
    (isStored(part) ? undefined : textFromMessage(part, purpose, sources)) ??
    kept.map((text) => copyFrom(text, part, purpose)).find(Boolean)
  const cutAll = (part: string): string | undefined => {
    const isWhole = [sources.message, ...kept].some((text) => text.includes(part))
    const clauses = (isWhole ? [part] : part.split(' | ')).map(cut)
    return clauses.every(Boolean) ? joinedClauses(clauses as string[]) : undefined
  }
  const pieces = sources.message.includes(value) ? [cut(value)] : parts.map(cutAll)
  if (pieces.every(Boolean)) return { value: pieces.join('\n') }
  const recalled = parts.map((part) =>
    part.split(' | ').map((piece) => cut(piece) ?? textFromEarlier(piece, purpose, sources)),
  )
  if (recalled.flat().every(Boolean)) {
    const text = recalled.map((clauses) => joinedClauses(clauses as string[])).join('\n')
    return { value: text, doubt: `I took ${quoted(text, text.length)} from an earlier message.` }
  }
  // "Say Redis, not Memcached" gives a text that nobody wrote, although people wrote each of its words.
  const writtenWords = new Set(stemsIn([sources.message, ...kept].join(' ')))
  const isReworded = kept.length > 0 && stemsIn(value).every((word) => writtenWords.has(word))
  const hasInventedSigns = [...value].some(
    (sign) => !/[\w\s,.]/.test(sign) && ![sources.message, ...kept].join().includes(sign),
  )
  // The question before a change quotes a short text itself.
  const doubt = value.length > 200 ? `That would make it ${quoted(value, value.length)}.` : 'I had to reword that.'
  return isReworded && !hasInventedSigns
    ? { value, doubt }
    : { fault: `${name} must be copied word for word from the message, or from the line that it changes` }
}
