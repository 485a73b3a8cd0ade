// What becomes of a message in a review that the table has no call for. The other intents may answer it, but not with just anything.

import { homeCall, sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import { isCalculation } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { matchingLines } from '../../features/review/questions/recall.ts'
import type { Review } from '../../features/review/record/review.ts'
import { answerCall } from '../../replies/calls.ts'
import { words } from '../../values/scan/words.ts'
import { isUnanswered } from '../readers/ask-back.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'

const hasKind = (message: Message, ...kinds: readonly PartKind[]): boolean =>
  partsOf(message.text).some(({ ranked }) => ranked.some(({ kind, chance }) => kinds.includes(kind) && chance >= 0.3))

/** Only a sum goes to the reader of sums and only a question about Nines to help, and nothing else may guess at the outage. */
function isWelcome({ call, ask }: Candidate, message: Message, { context, thread }: ReaderContext): boolean {
  const { commands, library } = context
  const asks = message.asks || partsOf(message.text).some((part) => isOf('request', part))
  if (isCalculation(commands, call) || ['would', 'balance'].includes(call.form)) {
    const isFollowUp = asks && (message.targets[0] ?? message.period ?? thread.calculation) !== undefined
    return (
      isFollowUp ||
      hasKind(message, 'sum', 'cost', 'whatif', 'availability', 'credit', 'deploy', 'ledger') ||
      (asks && call.command === 'calc')
    )
  }
  if (call.command === 'concept')
    return (
      asks ||
      thread.answered === 'concept' ||
      library.isNearName(message.unquotedText) ||
      library.isName(message.unquotedText) ||
      call.form.startsWith('term-')
    )
  if (call.form === 'edit') return hasKind(message, 'change') || call.raw.move !== undefined
  if (call.form === 'help' || call.form === 'help-entry')
    return hasKind(message, 'nines') || words(message.text).length < 3
  return (
    !isUnanswered({ call, ...(ask && { ask }) }) ||
    (asks && (call.form.startsWith('no-') || call.raw.name !== undefined))
  )
}

/** A question that nothing answers goes to the review's lines, an order is told that it can't be met, and talk gets no reply. */
export function asLeftover(read: Candidate, message: Message, readerContext: ReaderContext, review: Review): Candidate {
  const { unquotedText: text, asks, mood } = message
  if (isWelcome(read, message, readerContext)) {
    // A sum's numbers never enter the review.
    const isOwnSum = hasKind(message, 'sum') && isCalculation(readerContext.context.commands, read.call)
    return isOwnSum ? { ...read, next: { ...read.next, subject: readerContext.thread.subject } } : read
  }
  // "Iker says that it's idempotent. What does that mean?" has its term outside the question.
  const [term, other] = hasKind(message, 'term') ? readerContext.context.library.mentioned(text) : []
  if (term && !other) return { call: answerCall({ term }) }
  if (asks && matchingLines(text, review)[0] && !hasKind(message, 'howto', 'nines'))
    return { call: sloCall('recall', { question: text }) }
  const isRequest = partsOf(message.text).some((part) => isOf('request', part) && part.chance >= LIKELY)
  if (asks || isRequest || mood === 'order')
    return { call: sloCall('cannot', { what: asks && !hasKind(message, 'change') ? 'know' : 'do', text }) }
  return { call: homeCall('quiet') }
}
