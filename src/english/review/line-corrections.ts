// Corrections of a line's words, such as "that change was Thursday, not Friday". They never move the outage.

import { type Call, sloCall } from '../../declarations/call.ts'
import type { TextRange } from '../../declarations/values.ts'
import { dateOf, LONGEST_LINE, placeSpells, type Review, toldOutageOf } from '../../features/review/reading.ts'
import { toNumber } from '../../math/rational.ts'
import type { ReviewLine } from '../../store/schema.ts'
import { isCommonWord } from '../../values/outage/vocabulary.ts'
import { keywords } from '../../values/review/keywords.ts'
import { SUSPECTS } from '../../values/review/kinds.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import type { ChatValue } from '../../values/scan/chat-words.ts'
import { isStop } from '../../values/scan/words.ts'
import { tokensOf } from '../tagger/features.ts'
import { gistOf } from '../tagger/gist.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY } from '../tagger/parts.ts'
import { isWithin } from '../tagger/roles.ts'
import { strangeIn } from './asked.ts'
import { sentencesOf } from './sentences.ts'
import type { Tagged } from './tagged.ts'

interface Word extends TextRange {
  readonly text: string
}

const wordsIn = (text: string): Word[] =>
  tokensOf(text).flatMap(({ from, to, isMark }) => (isMark ? [] : { from, to, text: text.slice(from, to) }))

const isSame = (a: Word | undefined, b: Word | undefined): boolean =>
  a !== undefined && a.text.toLowerCase() === b?.text.toLowerCase()

const isName = ({ text, from }: Word): boolean =>
  from > 0 && /^\p{Lu}\p{Ll}+$/u.test(text) && !isStop(text.toLowerCase())

/** The first word that says anything after "not" or "wasn't". */
function deniedIn(text: string): Word | undefined {
  const all = wordsIn(text)
  const at = all.findIndex((word) => ['not', "'t", '’t'].includes(word.text.toLowerCase()))
  return at < 0 ? undefined : all.slice(at + 1, at + 4).find((word) => !isStop(word.text.toLowerCase()))
}

/** Whether the outage itself has this value. */
function isOfOutage(value: ChatValue, review: Review): boolean {
  const { facts } = toldOutageOf(review)
  const [{ from, to }] = placeSpells(facts)
  if (value.kind === 'share') return 100 * toNumber(value.share) === facts.share?.percent
  if (value.kind === 'length') return value.seconds === (from && to ? (to - from) / 1000 : facts.seconds)
  const weekday = from && dateOf(from, facts.zone).toLocaleString('en', { weekday: 'short' }).toLowerCase()
  return value.kind === 'day' && (!weekday || value.text.toLowerCase().includes(weekday))
}

const swapped = ({ text }: ReviewLine, old: TextRange, next: Word): string =>
  text.slice(0, old.from) + next.text + text.slice(old.to)

interface Reworded {
  readonly line: ReviewLine
  /** Undefined if it isn't clear which words change. */
  readonly text: string | undefined
}

/** A new value takes the place of the denied one, or of the only one of its kind in the line that the message is about. */
function withNewValue(text: string, lines: readonly ReviewLine[], review: Review): Reworded | undefined {
  const denied = deniedIn(text)
  const values = chatValuesIn(text)
  const old = values.find((value) => denied && isWithin(denied, value))
  const [next, other] = values.filter((value) => value !== old)
  // A time on the clock is the outage's, or moves its line.
  if (!next || other || next.kind === 'time' || next.kind === 'minute') return undefined
  const subject = keywords(
    text
      .slice(0, Math.min(next.from, old?.from ?? next.from))
      .split(',')
      .at(-1) ?? '',
  )
  for (const line of lines) {
    const isSubject = subject.some((word) => keywords(line.text).includes(word) && !keywords(OUTAGE).includes(word))
    const [found, second] = chatValuesIn(line.text).filter((value) =>
      old ? wordsIn(value.text).some((word) => isSame(word, denied)) : value.kind === next.kind,
    )
    const isMeant = old
      ? isSubject || !(found && isOfOutage(found, review))
      : isSubject && next.kind !== 'share' && next.kind !== 'length'
    if (!found || !isMeant) continue
    const [bare, other] = [wordsIn(next.text), wordsIn(found.text)].map((all) =>
      all.filter((word) => !isStop(word.text.toLowerCase())),
    )
    const word = other?.length === 1 && bare?.length === 1 && other[0]
    const range = word ? { from: found.from + word.from, to: found.from + word.to } : found
    return {
      line,
      text: second || found.kind !== next.kind ? undefined : swapped(line, range, (word && bare?.[0]) || next),
    }
  }
  return undefined
}

/** Words that a line shares with a correction of the outage itself. */
const OUTAGE = 'outage incident started began ended happened lasted'

/** A new word takes the place of the denied one if it stands beside the same word, or if both are names. */
function withNewWord(text: string, lines: readonly ReviewLine[], corrects: boolean): Reworded | undefined {
  const denied = deniedIn(text)
  const line = denied && lines.find((each) => wordsIn(each.text).some((word) => isSame(word, denied)))
  if (!line || isCommonWord(denied.text)) return undefined
  const [own, said] = [wordsIn(line.text), wordsIn(text)]
  const [old, again] = own.filter((word) => isSame(word, denied)) as [Word, Word?]
  const after = own[own.indexOf(old) + 1]
  const [next, other] = said.filter(
    (word, at) =>
      !own.some((each) => isSame(each, word)) &&
      !isStop(word.text.toLowerCase()) &&
      ((isName(denied) && isName(word)) || (isSame(said[at + 1], after) && !isStop(after?.text.toLowerCase() ?? ''))),
  )
  if (next && !other && !again) return { line, text: swapped(line, old, next) }
  return corrects && said.some((word) => strangeIn(word.text)[0] && !own.some((each) => isSame(each, word)))
    ? { line, text: undefined }
    : undefined
}

/** The call that corrects a line, or puts the correction under it. Undefined if the message corrects no line. */
export function lineCorrection({ message: { text, asks }, parts, review }: Tagged): Call | undefined {
  const hasMore = parts.some(
    (part) =>
      part.chance >= LIKELY &&
      (isOf('request', part) ||
        ['action', 'task', 'done'].includes(part.kind) ||
        (part.kind === 'cause' && part.detail === 'corr' && !deniedIn(part.text))),
  )
  if (asks || hasMore || parts.length > 2 || sentencesOf(text, []).length > 2) return undefined
  const lines = review.lines
    .filter(({ kind }) => kind !== 'action' && !SUSPECTS.includes(kind))
    .toSorted((a, b) => b.id - a.id)
  const corrects = gistOf(text).corrects >= LIKELY || parts.some(({ detail }) => detail === 'corr')
  // The "one" of "not the nightly one" is no value.
  const hasValue = chatValuesIn(text).some((value) => value.text !== 'one')
  const found = hasValue ? corrects && withNewValue(text, lines, review) : withNewWord(text, lines, corrects)
  if (!found) return undefined
  const reworded = found.text ?? `${found.line.text} (corrected later: "${text}")`
  const fits = reworded.length <= LONGEST_LINE && !reworded.includes('\n') && reworded !== found.line.text
  return fits ? sloCall('line', { line: `id${found.line.id}`, text: reworded }) : undefined
}
