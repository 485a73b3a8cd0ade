// Answers with the budget as it's known, and then with "If you mean ..." for an outage that was only guessed from a sentence.

import { type Call, callSchema, parseJsonAs, type Raw, sloCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { buttons, type Reply, text } from '../../declarations/reply.ts'
import type { Subject } from '../../declarations/thread.ts'
import { achievedText } from '../../format/numbers.ts'
import { listText } from '../../format/text.ts'
import { sign, sub } from '../../math/rational.ts'
import type { Incident } from '../../store/slos.ts'
import { readOutages } from '../../values/outage/options.ts'
import { printOutages } from '../../values/outage/print.ts'
import { outagesFingerprint } from '../../values/review/unlogged.ts'
import { DAY_MS } from '../../values/time.ts'
import { gapText } from './amounts.ts'
import { incidentWords } from './incident.ts'
import { prepositionFor } from './incident-time.ts'
import { incidentLength, type SloStatus, targetAsRatio } from './ledger.ts'
import { balanceInSeconds, statusLine, statusReply } from './status.ts'

export interface Condition {
  /** Where the SLO stands without the guessed outages. `status` includes them. */
  readonly known: SloStatus
  readonly status: SloStatus
  readonly guessed: readonly Incident[]
  /** The guess would replace an outage that the thread already has. */
  readonly isInstead: boolean
  /** The answer to the rest of the question, such as whether to deploy, if the guess is right. */
  readonly ifSo: string
  readonly log: Call | undefined
}

function guessText({ guessed, isInstead, status }: Condition, isImagined: boolean): string {
  const listed = guessed.map((each) => {
    const { length, start, details } = incidentWords(each, status.clock)
    // Leave out the day if the outage is only imagined, or if it's longer than a day.
    const isUndated = !each.clocked && (isImagined || incidentLength(each, 0) > DAY_MS)
    if (isUndated || each.endsAt === null) return [length, ...details].join(', ')
    return [`${length} ${prepositionFor(each.startsAt, status.clock)}${start}`, ...details].join(', ')
  })
  const isRunning = guessed.some(({ endsAt }) => endsAt === null)
  const lead = isRunning ? "it's been" : guessed.length > 1 ? 'outages of' : 'an outage of'
  return `${lead} ${listText(listed)}${isInstead ? ' instead' : ''}`
}

function outcomeText({ known, status }: Condition, wantsUptime: boolean): string {
  const uptime = wantsUptime ? `, at ${achievedText(status.availability, targetAsRatio(status.target))}` : ''
  if (sign(sub(status.spent, known.spent)) === 0)
    return status.measured ? 'Prometheus has counted it already' : 'that spends nothing more in this window'
  return `${status.met ? 'that leaves' : "you're over budget by"} ${gapText(status)}${uptime}`
}

/** The call that puts `outages` in place of a review's unlogged ones, unless those change before it's made. */
export const replaceCall = (name: string, outages: string, { told }: Subject): Call =>
  sloCall('replace-outages', { name, outages, before: outagesFingerprint(told) })

/** The call that counts the guessed outages in a stored review. It's an edit, so it has an Undo. */
function editCall({ known, guessed, isInstead, log }: Condition, { outages = '' }: Raw, subject: Subject): Call {
  const { name } = known.slo
  // The call that would log them has only the outages that aren't logged yet.
  if (isInstead) return replaceCall(name, log?.raw.when ?? outages, subject)
  // The review may be corrected before the button is pressed. So the button adds only the guessed outages, and doesn't restate the others.
  return sloCall('tell', { name, when: printOutages(readOutages(outages, known.clock).slice(-guessed.length)) })
}

/**
 * Answers with the known budget, and then with what would be left if the guessed outages are right.
 * @param raw the arguments of `slo would`
 */
export function conditionalReply(condition: Condition, raw: Raw, context: Context): Reply {
  const { known, status, guessed, ifSo, log } = condition
  const { unsure, alone, ...sure } = raw
  const { name, target } = known.slo
  const { subject } = context.thread
  const isImagined = raw.imagined !== undefined
  const { answer } = statusReply(status, context, [])
  const { spentSeconds, remainingSeconds } = balanceInSeconds(known)
  const isInReviewOfSlo = subject?.review && subject.slo === name
  const count = isInReviewOfSlo && log ? editCall(condition, raw, subject) : sloCall('would', { ...sure, name })
  const aloneCall = parseJsonAs(callSchema, alone ?? '')
  const choices = [
    ...(isImagined ? [] : [{ label: 'Count it', call: count }]),
    ...(aloneCall
      ? [{ label: 'Only my numbers', call: aloneCall }]
      : log
        ? [{ label: guessed.length > 1 ? 'Log them' : 'Log it', call: log }]
        : []),
  ]
  const uptime = raw.uptime
    ? `${achievedText(known.availability, targetAsRatio(known.target))} ${known.period.text}. `
    : ''
  const other = known.target === target ? '' : ` The saved target is still ${target}%.`
  return {
    blocks: [
      text(
        uptime,
        ...statusLine(known),
        other,
        `\nIf you mean ${guessText(condition, isImagined)}, ${outcomeText(condition, uptime !== '')}.`,
        ifSo && ` ${ifSo}`,
      ),
      ...buttons([
        isImagined ? context.button('Show the working', count) : undefined,
        ...choices.map(({ label, call }) => context.answerButton(label, call)),
      ]),
    ],
    answer: { ...answer, hypothetical: true, without: { spentSeconds, remainingSeconds } } as Reply['answer'],
    ...(choices[0] && { awaits: { kind: 'choose', choices } }),
  }
}
