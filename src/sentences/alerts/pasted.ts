// Turns a pasted alert, or a question under one, into a search. "[FIRING] DiskFull, what do I do?" looks for that alert's runbook.
//
// An alert is a stranger's text. So is anything forwarded. It mostly becomes a search, and never writes without a Yes.

import type { Asker } from '../../core/asker.ts'
import { homeCall, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { withReadingNotes } from '../../core/run/answer.ts'
import { tellingLines } from '../../features/documents/query.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { readAlert, searchableText } from '../../values/alert-names.ts'
import { targetsIn } from '../../values/values.ts'
import { asksForSteps, asksToCount, asksToLog, asksWhatToDo, pointsAtMessage } from './questions.ts'

const LONGEST_REQUEST = 60
const LONGEST_BULLET = 4
/** No alert knows its cause, so these are somebody's notes. */
const CAUSE_LABELS = ['cause', 'root cause']
const CLOCK_TIME = /(?<![\w.])\d\d?:\d\d(?!\d)/

interface PastedAlert {
  readonly alert: string
  /** What the person wrote above or below it. */
  readonly words: string
}

/** What somebody wrote above the message that they forward. */
function ownWords(message: string, forwarded: string): string {
  const lines = message.trim().split('\n')
  return lines.slice(0, -forwarded.trim().split('\n').length).join('\n').trim()
}

/**
 * Whether a message may hold a stranger's words. The platform says so of a forward. A paste has no such mark, so it counts if it has
 * an alert's title or name, or if its sender asks what to do about it.
 */
export function quotesStranger(message: string, { forwarded }: Asker): boolean {
  if (forwarded) return true
  if (message.startsWith('/')) return false
  const { head: titleAt = -1, names = [] } = readAlert(message) ?? {}
  return titleAt >= 0 || names.length > 0 || asksAboutPaste(message)
}

/** Whether a message of several lines opens or ends with a question about the rest, such as "what do I do?". */
export function asksAboutPaste(message: string): boolean {
  const [first, ...others] = message.split('\n')
  const asks = (line = ''): boolean => line.endsWith('?') && asksWhatToDo(line) && pointsAtMessage(line)
  return others.length > 0 && (asks(first) || asks(others.at(-1)))
}

/** Cuts off the header of a copied message: the app's name, its "APP" badge and the time, on one line or several. */
function withoutHeader(lines: readonly string[]): readonly string[] {
  const badgeAt = lines.findLastIndex((line) => line.split(' ').includes('APP'))
  if (badgeAt < 0) return lines
  const nameAt = lines[badgeAt]?.startsWith('APP') ? badgeAt - 1 : badgeAt
  return lines.slice(0, Math.max(0, nameAt))
}

/** Whether the lines are a timeline or a review's notes, which may mention an alert too. `titleAt` is its title's line, or -1. */
function isForReview(lines: readonly string[], titleAt: number): boolean {
  const lacksTitle = titleAt < 0
  const hasCauseLabel = lines.some((line) => CAUSE_LABELS.includes(line.toLowerCase().split(':')[0] ?? ''))
  if (lacksTitle && hasCauseLabel) return true
  const timedLines = lines.filter((line) => CLOCK_TIME.test(line))
  const startsWithTime = lines.slice(0, Math.max(titleAt, 0) + 1).some((line) => CLOCK_TIME.test(line))
  const hasLeadingTime = timedLines.some((line) => line.search(CLOCK_TIME) <= LONGEST_BULLET)
  return timedLines.length > 1 && (startsWithTime || (lacksTitle && hasLeadingTime))
}

/** The request that ends a paste, such as "what do I do?", or '' without one. It may follow the title on the same line. */
function requestBelow(lines: readonly string[], titleAt: number): string {
  const lastLine = lines.at(-1) ?? ''
  const isBelowTitle = lines.length > titleAt + 1
  const ending = isBelowTitle ? lastLine : (lastLine.split(/[).] /).slice(1).at(-1) ?? '')
  const isShortProse = ending.length <= LONGEST_REQUEST && !/[\d=:]/.test(ending)
  const isRequest = isShortProse && (asksToCount(ending) || pointsAtMessage(ending))
  return ending.endsWith('?') || isRequest ? ending : ''
}

/** Splits a message into its alert and its sender's own words. Undefined if it has no alert, or is a timeline that starts with one. */
function pastedAlert(message: string, forwarded = ''): PastedAlert | undefined {
  const words = ownWords(message, forwarded)
  if (forwarded && pointsAtMessage(words)) return { alert: searchableText(forwarded), words }
  const { head: titleAt = -1, names = [] } = readAlert(message) ?? {}
  if (message.startsWith('/') || (titleAt < 0 && names.length === 0)) return undefined
  const lines = message.split('\n')
  // No alert asks a question about a target, so that's somebody's own sum.
  if (message.endsWith('?') && targetsIn(lines.at(-1) ?? '').length > 0) return undefined
  const above = withoutHeader(lines.slice(0, Math.max(titleAt, 0)))
    .join(' ')
    .trim()
  // The sender's own words stand above the alert, or else below it.
  const request = above === '' ? requestBelow(lines, titleAt) : ''
  const below = request.trim()
  if (isForReview(lines, titleAt) && !pointsAtMessage(above || below)) return undefined
  const alert = lines.slice(Math.max(titleAt, 0)).join('\n')
  return { alert: alert.slice(0, alert.length - request.length).trim(), words: above || below }
}

/** Whether the words beside an alert ask to count it or give its time, and don't ask how to fix it. */
const wantsItCounted = ({ words }: PastedAlert): boolean =>
  (asksToCount(words) || CLOCK_TIME.test(words)) && !asksForSteps(words)

/** Makes a search of a pasted alert or an attached log. If the alert may have been an outage, it also offers to log that. */
export function readAlertQuestion(text: string, context: Context): Candidate | undefined {
  const { asker, files } = context
  const [log] = files
  // A log's lines have times too, but it's no timeline.
  if (log && pointsAtMessage(text))
    return { call: homeCall('search', { words: searchableText(tellingLines(log.text)) }) }
  const pasted = pastedAlert(text, asker.forwarded)
  if (!pasted) return undefined
  const call = homeCall('search', { words: pasted.alert })
  // An alert that is over may just as well have been pasted to log it.
  const mayBeOutage = (stateOfAlert(pasted.alert) === 'resolved' || wantsItCounted(pasted)) && !asker.readOnly
  if (!mayBeOutage) return { call }
  const form = sloCall('log-form', { text: pasted.alert })
  if (asksToLog(pasted.words)) return { call: form }
  const question = "I haven't counted it. Was it an outage?"
  return withReadingNotes({ call, also: { question, label: 'Log as incident', call: form } }, context)
}
