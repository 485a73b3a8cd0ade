// Says what a review was offered and nobody has pressed. None of that is in the record, so no figure or text has it.

import type { CallOutline, Waiting } from '../../../declarations/question-back.ts'
import { quoted } from '../../../declarations/refusal.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { listText } from '../../../format/text.ts'
import { changeText, outline } from '../../../replies/change-text.ts'

const SPENDING = ['when', 'start', 'end', 'length', 'share', 'phase', 'phases']

/** The writes that a question holds up. */
const heldWrites = ({ question }: Waiting): CallOutline[] =>
  (question?.heldUp ?? [])
    .filter(({ writes, call }) => writes && call.command === 'slo')
    .map(({ call }) => outline(call))

/** ["“14:55”", "the cause"] */
export const waitingIn = ({ waiting = [] }: Thread): readonly string[] => [
  ...new Set(
    waiting.flatMap((entry) => [
      ...(entry.value ? [quoted(entry.value)] : entry.calls.map(changeText)),
      ...heldWrites(entry).map(changeText),
    ]),
  ),
]

/** Lists a value that a timeline mentions and that wasn't counted, in place of an earlier one. */
export function withUncounted(value: string | undefined, { waiting = [] }: Thread): Thread {
  const others = waiting.filter(({ question, keys }) => question || keys.length > 0)
  return { waiting: value ? [...others, { calls: [], keys: [], value }] : others }
}

/** For under a figure. Empty unless something waits that would change it. */
export function unconfirmedText({ waiting = [] }: Thread): string {
  const spends = ({ form, options }: CallOutline): boolean =>
    form === 'end' || (form === 'edit' && options.some((option) => SPENDING.includes(option)))
  const changes = waiting.flatMap((entry) => [...entry.calls, ...heldWrites(entry)])
  const names = new Set(changes.filter(spends).map(changeText))
  return names.size > 0 ? `That's without ${listText([...names])}, which nobody has confirmed.` : ''
}
