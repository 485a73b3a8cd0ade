// Free words that ask to log an incident: "can you put those 47 minutes on the books?"

import { sloCall } from '../../../core/call.ts'
import type { Clause, Message, OutageReport } from '../../../core/read/message.ts'
import { Refusal, unlessRefused } from '../../../core/refusal.ts'
import { withStore } from '../../../core/with-store.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { chanceOf } from '../../../sentences/models/ledger.ts'
import { threadSlo } from '../../../sentences/thread.ts'
import { logCall } from '../../../slo-command/log-call.ts'
import { applyChange } from '../../../values/outage/change.ts'
import { otherServiceIn } from '../../../values/outage/extent.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { foreignWords, isPlainReport } from '../../../values/outage/vocabulary.ts'
import { periodIn } from '../../../values/period.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { stampsIn } from '../../../values/timeline/stamps.ts'
import { hasTime, isTimed } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { timedLine } from '../../features/review/calls.ts'
import { outagesInWords } from '../../features/slo/calls.ts'
import { isLeftRunning } from '../../features/slo/gained-time.ts'
import type { Incident } from '../../store/slos.ts'
import type { Intent } from '../intent.ts'
import { reviewFor } from '../topic/incident.ts'
import { inZoneOf, isSameSlo, threadIncident, toldOutages } from '../topic/subject.ts'

const LOGS = /\b(?:log|logging|record|register|book|books|track|note|add|enter|file|save|charge|put|write|ledger)\b/i
export const ORDERS_LOG =
  /^\W*(?:(?!we |i |the )\w+,? ){0,2}(?:log|record)\b|\b(?:log|record|book) (?:it|that|this|them)\b|\b(?:books|ledger)\b/i
/** The order may follow a lead-in. */
export const ordersLog = (text: string): boolean => text.split(/[.:] /).some((each) => ORDERS_LOG.test(each))
/** "Back, but slow" and "not back yet" aren't over. */
export const NOT_OVER = /\b(?:part(?:ial)?ly|still|not|but|should|for now|down again|back in|errors are)\b|n't\b/i

/** A what-if or a long story never asks for a change. */
export const mayAskToWrite = ({ mood, text }: Message): boolean =>
  mood !== 'hypothetical' && text.length <= LONGEST_SENTENCE

/** The SLO of a report. One that is only named in its note doesn't count. Throws a Refusal if it names two. */
function sloReported({ clauses }: Message, { slos, thread }: ReaderContext): string | undefined {
  const reporting = clauses.filter(({ masked, values }) => foreignWords(masked).length === 0 || values.some(isTimed))
  const names = reporting.flatMap((each) => each.names)
  if (new Set(names.map((each) => findName(each, slos))).size > 1)
    throw new Refusal('several', 'Tell me one SLO at a time, please.', '/slo log checkout 14:02-14:49')
  const stranger = clauses[0] && otherServiceIn(clauses[0].masked, slos)
  return names[0] ?? clauses.flatMap((each) => each.names)[0] ?? stranger ?? threadSlo(thread)
}

/** The outages that the last answer worked with, if they aren't the thread's own. */
function outagesAside({ thread: { scenario, question, subject, answered }, thread }: ReaderContext) {
  const calculated = !isReview(thread) && !question?.isSaved && question?.facts.outages
  const shown = calculated || (answered === 'error-budget' && scenario?.outages) || undefined
  return shown && printOutages(shown) !== printOutages(subject?.told ?? []) ? shown : undefined
}

/** Whether "it" can only be the thread's own outage. */
export const isCertainOutage = (readerContext: ReaderContext): boolean => outagesAside(readerContext) === undefined

/** Logs what the thread has told, perhaps with a share, a day or a note. */
export function logTold(name: string | undefined, report: OutageReport, readerContext: ReaderContext): Candidate {
  const { thread, clock } = readerContext
  // The review itself knows the times of each of its services.
  if (thread.subject?.hasOthers) return { call: sloCall('log', { name, note: report.note }) }
  const threadOutages = thread.subject?.told ?? []
  // An SLO that has just taken the name of the thread's own doesn't get its outage.
  const tookName =
    findName(thread.subject?.slo ?? '', readerContext.slos)?.plainKey === nameKey(thread.about?.raw.name ?? '')
  const isOther = !tookName && !isSameSlo(thread.about?.raw.name, thread.subject?.slo, readerContext)
  // After a what-if, it's still what really happened.
  const told =
    (threadOutages[0] && !isOther && !thread.scenario?.isGuess ? threadOutages : outagesAside(readerContext)) ??
    threadOutages
  const slo = name ?? (isOther ? thread.about?.raw.name : threadSlo(thread))
  if (!told[0] && threadIncident(thread)) return { call: sloCall('show', { name: slo }) }
  const outages = told.map((each) => applyChange(each, report.change, clock))
  return { call: logCall(slo, { ...report, outages }, clock, outagesInWords), next: inZoneOf(outages, thread) }
}

/**
 * How likely the learned weights must find it that the message asks to log an incident.
 * @param main the clause with the word for logging
 * @param isOrder it says "log" or "record" outright, and not just "add" or "put"
 */
function leastChanceToLog(message: Message, main: Clause, isOrder: boolean, readerContext: ReaderContext): number {
  if (!isOrder) return main.names[0] && isPlainReport(main.masked) && message.mood === 'order' ? 0 : 0.7
  const { subject } = readerContext.thread
  const meansKnownOutage =
    !hasTime(message.report.when) && (subject?.told[0] ?? subject?.hasOthers ?? outagesAside(readerContext))
  return meansKnownOutage || message.names[0] || isPlainReport(main.masked) ? 0 : 0.2
}

export const LOG: Intent = {
  name: 'log an incident',
  stage: 'write',
  catches: '/slo set api 99.9 || please log a 10 minute outage',
  leaves: '/slo set api 99.9 || did you log the 10 minutes on api?',
  propose(message, readerContext) {
    const { clauses, report, period } = message
    const { thread, slos, clock } = readerContext
    const main = mayAskToWrite(message) && clauses.find(({ masked }) => LOGS.test(masked))
    // In "we never logged this: log 4 minutes", the "never" belongs to the lead-in.
    const order = main && (main.text.split(': ').find(ordersLog) ?? main.text)
    if (!main || !order || /\b(?:don'?t|do not|never|later)\b|'ll\b/i.test(order)) return undefined
    const isOrder = clauses.some(({ masked }) => ordersLog(masked))
    // "Add 10 minutes" goes on with a calculation.
    if (!isOrder && (!slos[0] || (thread.question && !main.names[0]))) return undefined
    if (chanceOf(message, 'log') < leastChanceToLog(message, main, isOrder, readerContext)) return undefined
    const name = sloReported(message, readerContext)
    // In "Thanks. Please record this incident", the second sentence is the order, and no note.
    const note = report.note.includes(main.text.replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu, '')) ? '' : report.note
    if (!hasTime(report.when) && period === undefined && !report.problem)
      return isOrder ? logTold(message.names[0], { ...report, note }, readerContext) : undefined
    // "Last week" and "99.5%" have no place in an incident.
    const { from = 0, to = 0 } = (period && periodIn(message.text)) || {}
    const targets = /\bsl[oa]\b/i.test(message.text) ? [] : message.targets.map(({ text }) => text)
    const doubts = [...report.doubts, message.text.slice(from, to), ...targets].filter(Boolean)
    const call = logCall(name, { ...report, doubts }, clock, outagesInWords)
    const joins = /\b(?:same (?:review|incident|outage)|part of|belongs)\b/i.test(message.text)
    return { call: joins ? sloCall('once', { ...call.raw, joins: 'yes' }) : call }
  },
}

/**
 * Whether that SLO has an incident without an end, in the ledger or in the thread. Without a name, any SLO may.
 * With `mustCover`, an excluded or long planned one is left out, since new trouble counts beside it.
 */
export async function hasRunningIncident(
  name: string | undefined,
  readerContext: ReaderContext,
  { mustCover = false } = {},
): Promise<boolean> {
  const { slos, context, clock } = readerContext
  if (toldOutages(name, readerContext).some(({ running }) => running)) return true
  const now = clock.now.epochMilliseconds
  const meant = name === undefined ? slos : [findName(name, slos) ?? []].flat()
  const rows = await withStore(context, (store) =>
    Promise.all(meant.map(({ workspace, place, id }) => store.slos.incidents(workspace, place, id, now, now + 1))),
  )
  return rows.flat().some((row) => row.endsAt === null && !(mustCover && isLeftRunning(row, now)))
}

/** "It went down at 13:55" is about the review's outage if that began around then, on whichever day. */
export async function isDuringReviewed(message: Message, readerContext: ReaderContext): Promise<boolean> {
  const review = stampsIn(message.unquotedText)[0] && (await reviewFor(message, readerContext))
  const at = review && unlessRefused(() => timedLine(message.unquotedText, review, readerContext.clock.zone).at)
  const isNear = ({ startsAt, endsAt, clocked }: Incident) =>
    at && clocked && at < (endsAt ?? Number.POSITIVE_INFINITY) && startsAt - at < DAY_MS / 24
  return review?.incidents.some(isNear) === true
}
