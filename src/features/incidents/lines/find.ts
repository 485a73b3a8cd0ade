// Finds the lines that a command names: by a button's id, or by their kind and number, their time or their words.

import type { Call } from '../../../core/call.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Line } from '../../../store/record.ts'
import { keywords } from '../../../values/keywords.ts'
import { clockText } from '../../../values/time-text.ts'
import { FIELDS } from '../../record/line-kinds.ts'
import { findLines, type SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { findActions, hasWords, whichLine } from '../actions/find.ts'
import { loadOwnActions } from '../actions/own.ts'
import { readActionName } from '../actions/parse/name.ts'
import { findReview, type Which } from '../find.ts'
import { clockIn } from './drafts.ts'
import { BY_ID, namesNoIncident } from './names.ts'
import { limitsNumbers, readLineName } from './parse/line-name.ts'

export const NO_LINE = 'no-line'

/** The time of day that a text ends with, if it has no words besides a label. */
export const timeOfDayIn = (text: string): string | undefined =>
  /^(?:timeline )?(\d\d?:\d\d)$/i.exec(text)?.[1]?.padStart(5, '0')

/** @param id may be several, with blanks between them */
async function byId(id: string, turn: Turn): Promise<readonly Line[]> {
  const ids = id.split(' ')
  const readable = await findLines(turn, { id: ids })
  const own = readable.length > 0 ? undefined : await loadOwnActions(turn, { id })
  if (own?.isUnchecked)
    throw new Refusal('unchecked', "I can't check which channels you're in right now. Ask again in a minute.")
  const found = own?.actions ?? readable
  if (found.length < ids.length || new Set(found.map(({ review }) => review)).size > 1)
    throw new Refusal('changed-since', "I can't find that entry here any more.")
  return found
}

interface Fit {
  readonly lines: readonly Line[]
  /** The name means each of them, and not just one. */
  readonly isEach: boolean
}

function fitIn(seen: SeenReview, phrase: string, turn: Turn): Fit {
  const all = seen.lines.filter(({ kind }) => !FIELDS.includes(kind))
  const time = timeOfDayIn(phrase)
  if (time) {
    const { zone } = clockIn(seen, turn)
    const isThen = ({ kind, happenedAt }: Line): boolean =>
      kind === 'timeline' && happenedAt !== null && clockText(happenedAt, zone) === time
    return { lines: all.filter(isThen), isEach: false }
  }
  const { kind, numbers, words, which } = readLineName(phrase)
  const ofKind = kind ? seen.lines.filter((line) => line.kind === kind) : all
  if (limitsNumbers(words) && keywords(words).every(Number)) return { lines: [], isEach: false }
  if (words) {
    // In "fix the probe", the label may be one of the line's own words.
    const literal = all.filter(({ text }) => hasWords(text, keywords(phrase)))
    return {
      lines: literal.length > 0 ? literal : ofKind.filter(({ text }) => hasWords(text, keywords(words))),
      isEach: false,
    }
  }
  if (which === 'last') return { lines: ofKind.toSorted((a, b) => a.addedAt - b.addedAt).slice(-1), isEach: false }
  if (numbers.length === 0) return { lines: kind ? ofKind : [], isEach: which === 'all' }
  const numbered = ofKind.filter(({ number }) => numbers.includes(number))
  const hasAll = numbers.every((wanted) => numbered.some(({ number }) => number === wanted))
  return { lines: hasAll ? numbered : [], isEach: kind !== undefined }
}

async function inReview(phrase: string, which: Which, call: Call, turn: Turn): Promise<readonly Line[]> {
  const seen = await findReview(which, call, turn, { isChange: true })
  const { lines, isEach } = fitIn(seen, phrase, turn)
  if (lines.length > 1 && !isEach) throw whichLine(lines, new Map([[seen.review.id, seen.incidents]]), call, turn)
  return lines
}

async function byName(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  { isAction }: Expected,
): Promise<readonly Line[]> {
  const name = readActionName(phrase)
  if (name.isByPlace || timeOfDayIn(phrase))
    return inReview(phrase, name.incident ? { ...which, incident: `${name.incident}` } : which, call, turn)
  if (isAction || name.numbers.length > 0 || namesNoIncident(which)) return findActions(name, which, call, turn)
  const actions = name.isLabelled ? await findActions(name, which, call, turn) : []
  if (actions.length > 0) return actions
  if (name.keywords.length === 0 || readLineName(phrase).kind) return inReview(phrase, which, call, turn)
  const lines = await inReview(phrase, which, call, turn).catch(async (error: unknown) => {
    // Its words may tell an action even if it's unclear which review is meant.
    const isUnclear = error instanceof Refusal && error.code === 'which-outage'
    const byWords = isUnclear ? await findActions(name, which, call, turn) : []
    return byWords.length > 0 ? byWords : Promise.reject(error)
  })
  return lines.length > 0 ? lines : findActions(name, which, call, turn)
}

interface Expected {
  /** Only an action can be meant. */
  readonly isAction: boolean
}

/** At least one line, and all of one review. Throws a Refusal if none fits, or if it's unclear which. */
export async function findLinesNamed(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  expected: Expected,
): Promise<readonly [Line, ...Line[]]> {
  const [first, ...others] = phrase.startsWith(BY_ID)
    ? await byId(phrase.slice(BY_ID.length), turn)
    : await byName(phrase, which, call, turn, expected)
  if (first) return [first, ...others]
  const isAction = expected.isAction || readActionName(phrase).isLabelled
  throw new Refusal(
    NO_LINE,
    `I can't find ${quoted(phrase)}, so I've changed nothing.`,
    isAction ? '/slo actions' : '/slo review',
  )
}
