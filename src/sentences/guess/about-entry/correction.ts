// A message that corrects something in a review, where no other reader can tell what. It gets a question or the form, and writes nothing.

import { askToConfirm } from '../../../core/ask-first.ts'
import { sloCall } from '../../../core/call.ts'
import { entriesRef } from '../../../features/incidents/entries/describe.ts'
import { KINDS } from '../../../features/record/entry-kinds.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { EntryKind } from '../../../store/entry-groups.ts'
import type { Entry } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { asNote, FORM } from './action.ts'
import { hasFigures, partsOf } from './retraction.ts'

/** One of these corrects something wherever it stands. */
const CORRECTING = wordSet('wait wrong correction oops meant bad mistake incorrect typo')
/** These may also answer a question, or only be polite. */
const BESIDE = wordSet('no nope sorry actually oh ah hmm my i that s thats is was the cause fix')

/** Such as "no wait," or "that's wrong.": a clause with nothing but those words. */
const isMark = (part: string): boolean =>
  words(part).length > 0 && words(part).every((word) => CORRECTING.has(word) || BESIDE.has(word))

export const hasOnlyMarks = (text: string): boolean => partsOf(text).every(isMark)

const KIND_NAMES = ['cause', 'fix'] as const
const OPENINGS = wordSet('the root real actual it was is cause fix i meant')

/** "The fix was reverting it" without the words that only lead up to "reverting it". */
function newWords(text: string): string {
  const tokens = text.split(' ')
  const lead = tokens.findIndex((token) => !OPENINGS.has(words(token).join()))
  const verb = tokens.slice(0, lead).findLastIndex((token) => ['was', 'is', 'meant'].includes(token))
  return tokens
    .slice(verb + 1)
    .join(' ')
    .replace(/[.!]$/, '')
}

export const offerReviewForm = (text: string): Refusal =>
  new Refusal(
    'guess',
    "I can't tell what that corrects, so I've changed nothing. The form has all of the review.",
  ).offering([FORM, asNote(text)])

/** "No, that was the fix" is about the entry before it. */
function askAboutKind(entry: Entry, kind: EntryKind, text: string): Refusal {
  const question = `Should I keep ${quoted(entry.text, 200)} as ${KINDS[kind].phrase}?`
  return askToConfirm(question, sloCall('line', { line: entriesRef([entry]), kind }), [FORM, asNote(text)])
}

/** How a message is worded as a correction. */
interface Wording {
  /** It corrects something, whatever came before it. */
  readonly isSure: boolean
  /** It begins with a clause such as "no wait". */
  readonly opens: boolean
  /** The kind of entry that it names. */
  readonly kind: EntryKind | undefined
  /** What follows its last such clause. */
  readonly rest: string
  /** The rest gives an entry's new words. */
  readonly restates: boolean
}

function readWording(text: string): Wording {
  const parts = partsOf(text)
  const marks = parts.filter(isMark).flatMap((part) => words(part))
  const rest = parts.slice(parts.findLastIndex(isMark) + 1).join(' ')
  const isSure =
    text.toLowerCase().includes('i meant') ||
    marks.some((word) => CORRECTING.has(word) && (word !== 'wait' || marks.length > 1))
  const kind = KIND_NAMES.find((each) => [...marks, ...words(rest).slice(0, 3)].includes(each))
  const restates = rest !== '' && (marks.includes(kind ?? '') || newWords(rest) !== rest.replace(/[.!]$/, ''))
  return { isSure, opens: isMark(parts[0] ?? ''), kind, rest, restates }
}

function askAboutWords(entry: Entry, rest: string, text: string): Refusal {
  const corrected = maskSecrets(newWords(rest))
  const call = sloCall('line', { line: entriesRef([entry]), text: corrected })
  const question = `Should I change ${KINDS[entry.kind].phrase} from ${quoted(entry.text)} to ${quoted(corrected, 200)}?`
  return askToConfirm(question, call, [FORM, asNote(text)])
}

/**
 * Undefined unless it's a correction. One with a figure or a day is left to the readers of those.
 * @param justAdded the entry that the last reply has confirmed, which a plain "no" corrects too
 */
export function askAboutCorrection(
  text: string,
  latestFirst: readonly Entry[],
  justAdded: Entry | undefined,
): Refusal | undefined {
  const { isSure, opens, kind, rest, restates } = readWording(text)
  if (text.includes('?') || hasFigures(text) || (opens && valuesIn(rest).some(namesDay))) return undefined
  if (kind && rest === '' && justAdded && justAdded.kind !== kind) return askAboutKind(justAdded, kind, text)
  const rewords = opens && restates
  const meant = kind ? latestFirst.find((entry) => entry.kind === kind) : justAdded
  // "Sorry, the cause was DNS" may be the first that anybody says of it.
  if (!(isSure || (rewords && justAdded)) || (kind && !meant)) return undefined
  if (rewords && meant && KIND_NAMES.some((each) => each === meant.kind)) return askAboutWords(meant, rest, text)
  return isSure ? offerReviewForm(text) : undefined
}
