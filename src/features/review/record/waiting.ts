// Describes the changes that the bot offered for a review and nobody has confirmed. They aren't in the record, so no
// figure or text includes them.

import type { CallOutline, WaitingEntry } from '../../../declarations/question-back.ts'
import { quoted } from '../../../declarations/refusal.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { listText } from '../../../format/text.ts'
import { changeText, outline } from '../../../replies/change-text.ts'
import type { LineKind } from '../../../values/review/kinds.ts'
import type { Review } from './review.ts'

const SPENDING = ['when', 'start', 'end', 'length', 'share', 'phase', 'phases']

/** Lists the `slo` calls that will write something once this entry's question is answered. */
const heldWrites = ({ question }: WaitingEntry): CallOutline[] =>
  (question?.heldUp ?? [])
    .filter(({ writes, call }) => writes && call.command === 'slo')
    .map(({ call }) => outline(call))

/** Returns a short label for each unconfirmed value or change in the thread, such as “14:55” or "the cause". */
export const unconfirmedLabels = ({ waiting = [] }: Thread): readonly string[] => [
  ...new Set(
    waiting.flatMap((entry) => [
      ...(entry.value ? [quoted(entry.value)] : entry.calls.map(changeText)),
      ...heldWrites(entry).map(changeText),
    ]),
  ),
]

/** Remembers a value that a timeline mentions but that wasn't counted. It replaces any earlier such value. */
export function withUncounted(value: string | undefined, { waiting = [] }: Thread): Thread {
  const others = waiting.filter(({ question, keys }) => question || keys.length > 0)
  return { waiting: value ? [...others, { calls: [], keys: [], value }] : others }
}

/** Builds the caveat that is shown under a figure when unconfirmed edits would change it. Returns '' if none would. */
export const unconfirmedText = (thread: Thread): string =>
  caveatText(
    thread,
    ({ form, options }) => form === 'end' || (form === 'edit' && options.some((option) => SPENDING.includes(option))),
  )

/** The same for a list of the review's lines of these kinds. A waiting change to a line doesn't say which kind it has. */
export const unconfirmedLinesText = (review: Review, kinds: readonly LineKind[], thread: Thread): string =>
  review.waiting.length > 0 && kinds.length > 0
    ? caveatText(
        thread,
        ({ form, kind }) => form === 'line' || (form === 'note' && kinds.some((each) => each === kind)),
      )
    : ''

function caveatText({ waiting = [] }: Thread, matters: (change: CallOutline) => boolean): string {
  const changes = waiting.flatMap((entry) => [...entry.calls, ...heldWrites(entry)])
  const names = new Set(changes.filter(matters).map(changeText))
  return names.size > 0 ? `That's without ${listText([...names])}, which nobody has confirmed.` : ''
}
