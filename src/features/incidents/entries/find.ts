// Finds the entries that a command names: by a button's id, or by their kind and number, their time or their words.

import type { Call } from '../../../core/call.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import type { Entry } from '../../../store/record.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Turn } from '../../record/confirmation.ts'
import { FIELDS } from '../../record/entry-kinds.ts'
import { findEntries, type SeenReview } from '../../record/reader.ts'
import { findActions, hasWords, whichEntry } from '../actions/find.ts'
import { loadOwnActions } from '../actions/own.ts'
import { readActionName } from '../actions/parse/name.ts'
import { findReview, type Which } from '../find.ts'
import { clockIn } from './drafts.ts'
import { BY_ID, namesNoIncident } from './names.ts'
import { limitsNumbers, readEntryName } from './parse/entry-name.ts'

export const NO_ENTRY = 'no-line'

/** The time of day that a text ends with, if it has no words besides a label. */
export const timeOfDayIn = (text: string): string | undefined =>
  /^(?:timeline )?(\d\d?:\d\d)$/i.exec(text)?.[1]?.padStart(5, '0')

/** @param id may be several, with blanks between them */
async function byId(id: string, turn: Turn): Promise<readonly Entry[]> {
  const ids = id.split(' ')
  const readable = await findEntries(turn, { id: ids })
  const own = readable.length > 0 ? undefined : await loadOwnActions(turn, { id })
  if (own?.isUnchecked)
    throw new Refusal('unchecked', "I can't check which channels you're in right now. Ask again in a minute.")
  const found = own?.actions ?? readable
  if (found.length < ids.length || new Set(found.map(({ review }) => review)).size > 1)
    throw new Refusal('changed-since', "I can't find that entry here any more.")
  return found
}

interface Fit {
  readonly entries: readonly Entry[]
  /** The name means each of them, and not just one. */
  readonly isEach: boolean
}

function fitIn(seen: SeenReview, phrase: string, turn: Turn): Fit {
  const all = seen.entries.filter(({ kind }) => !FIELDS.includes(kind))
  const time = timeOfDayIn(phrase)
  if (time) {
    const { zone } = clockIn(seen, turn)
    const isThen = ({ kind, happenedAt }: Entry): boolean =>
      kind === 'timeline' && happenedAt !== null && clockText(happenedAt, zone) === time
    return { entries: all.filter(isThen), isEach: false }
  }
  const { kind, numbers, words, which } = readEntryName(phrase)
  const ofKind = kind ? seen.entries.filter((entry) => entry.kind === kind) : all
  if (limitsNumbers(words) && keywords(words).every(Number)) return { entries: [], isEach: false }
  if (words) {
    // In "fix the probe", the label may be one of the entry's own words.
    const literal = all.filter(({ text }) => hasWords(text, keywords(phrase)))
    return {
      entries: literal.length > 0 ? literal : ofKind.filter(({ text }) => hasWords(text, keywords(words))),
      isEach: false,
    }
  }
  if (which === 'last') return { entries: ofKind.toSorted((a, b) => a.addedAt - b.addedAt).slice(-1), isEach: false }
  if (numbers.length === 0) return { entries: kind ? ofKind : [], isEach: which === 'all' }
  const numbered = ofKind.filter(({ number }) => numbers.includes(number))
  const hasAll = numbers.every((wanted) => numbered.some(({ number }) => number === wanted))
  return { entries: hasAll ? numbered : [], isEach: kind !== undefined }
}

async function inReview(phrase: string, which: Which, call: Call, turn: Turn): Promise<readonly Entry[]> {
  const seen = await findReview(which, call, turn, { isChange: true })
  const { entries, isEach } = fitIn(seen, phrase, turn)
  if (entries.length > 1 && !isEach) throw whichEntry(entries, new Map([[seen.review.id, seen.incidents]]), call, turn)
  return entries
}

async function byName(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  { isAction }: Expected,
): Promise<readonly Entry[]> {
  const name = readActionName(phrase)
  if (name.isByPlace || timeOfDayIn(phrase))
    return inReview(phrase, name.incident ? { ...which, incident: `${name.incident}` } : which, call, turn)
  if (isAction || name.numbers.length > 0 || namesNoIncident(which)) return findActions(name, which, call, turn)
  const actions = name.isLabelled ? await findActions(name, which, call, turn) : []
  if (actions.length > 0) return actions
  if (name.keywords.length === 0 || readEntryName(phrase).kind) return inReview(phrase, which, call, turn)
  const entries = await inReview(phrase, which, call, turn).catch(async (error: unknown) => {
    // Its words may tell an action even if it's unclear which review is meant.
    const isUnclear = error instanceof Refusal && error.code === 'which-outage'
    const byWords = isUnclear ? await findActions(name, which, call, turn) : []
    return byWords.length > 0 ? byWords : Promise.reject(error)
  })
  return entries.length > 0 ? entries : findActions(name, which, call, turn)
}

interface Expected {
  /** Only an action can be meant. */
  readonly isAction: boolean
}

/** At least one entry, and all of one review. Throws a Refusal if none fits, or if it's unclear which. */
export async function findEntriesNamed(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  expected: Expected,
): Promise<readonly [Entry, ...Entry[]]> {
  const [first, ...others] = phrase.startsWith(BY_ID)
    ? await byId(phrase.slice(BY_ID.length), turn)
    : await byName(phrase, which, call, turn, expected)
  if (first) return [first, ...others]
  const isAction = expected.isAction || readActionName(phrase).isLabelled
  throw new Refusal(
    NO_ENTRY,
    `I can't find ${quoted(phrase)}, so I've changed nothing.`,
    isAction ? '/slo actions' : '/slo review',
  )
}
