// In a review without a saved SLO, a sentence about the budget is read as a calculation. The calculator only knows today's
// window and the first service, so this hands the question to the review.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { triesTarget } from '../../../sentences/last-sum.ts'
import { outagesText, printOutages } from '../../../values/outage/print.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isOnLedger, isReview, type Subject } from '../../declarations/thread.ts'
import { hasOutage } from '../../features/review/reading.ts'

const asksAboutToday = ({ asks, text }: Message): boolean => asks && /\b(?:right now|today)\b/i.test(text)

/** The call for a review of several services, which answers for each or asks which is meant. Undefined for a statement. */
function callForServices(message: Message, { raw: { target, show } }: Call): Call | undefined {
  const { report, mood, targets, period, unquotedText } = message
  if (report.outages[0])
    return mood === 'hypothetical' ? sloCall('remark', { text: unquotedText, kind: 'what-if' }) : undefined
  if (!triesTarget(message)) return undefined
  if (targets[0] ?? period) return sloCall('what-if', { target: targets[0] && target, period })
  return sloCall('measure', { what: show ? 'recovery' : 'left' })
}

/** "What's left?" is about the incident's own window, but "what's left right now?" is about today's. */
export function todaysBalance({ form, raw }: Call, message: Message, subject: Subject): Call | undefined {
  const { target, window, told, hasOthers } = subject
  const isPlainBalance = form === 'measure' && raw.what === 'left' && Object.keys(raw).length === 1
  return isPlainBalance && target !== undefined && !hasOthers && asksAboutToday(message)
    ? sloCall('balance', { target: `${target}%`, window, outages: printOutages(told), today: 'yes' })
    : undefined
}

export function answeredByReview(read: Candidate, message: Message, { thread }: ReaderContext): Candidate {
  const { call, ask, next } = read
  const { subject } = thread
  if (ask || !subject || !isReview(thread) || !hasOutage(subject) || isOnLedger(subject)) return read
  const { target, window, outages: listed, show, ...others } = call.raw
  const isBalance = call.command === 'budget' && call.form === 'left' && target && Object.keys(others).length === 0
  if (!isBalance) return { ...read, call: todaysBalance(call, message, subject) ?? call }
  const forServices = subject.hasOthers && callForServices(message, call)
  if (forServices) return { call: forServices }
  const { outages = [], window: period = '30d' } = next?.question?.facts ?? {}
  const hasPlainOutages = listed === outagesText(outages) && outages.every(({ written, times }) => !written && !times)
  // "Last month" in a question is that month wherever the incident lies, and the calculator says what it leaves out.
  const asksAboutPeriod = period !== subject.window && !/^\d+[hd]$/.test(period) && triesTarget(message)
  if (!hasPlainOutages || asksAboutPeriod) return read
  // A further outage is one of today, as it is for a saved SLO.
  const today = outages.length > subject.told.length || asksAboutToday(message) ? 'yes' : undefined
  const raw = { target, window, outages: printOutages(outages), today, recovery: show && 'yes' }
  return { ...read, call: sloCall('balance', raw) }
}
