// How the half that keeps the record reads the plain forms for an incident while it runs, its phases, its severity and lead, and an action's ticket.

import { allOf, type Call, defined, printJson, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { confirmation, unlessBug } from '../../../core/refusal.ts'
import { clausesIn } from '../../../values/outage/clauses.ts'
import { isOutageNumber, pointerIn } from '../../../values/pointer.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { eventsFor } from '../../features/review/calls.ts'
import {
  findExcludedRunning,
  hasOutage,
  isRunning,
  optionsToFindOutage,
  serviceNamed,
  threadReview,
  toldOutageOf,
  utcText,
} from '../../features/review/reading.ts'
import { findIncident } from '../../features/slo/incidents/find.ts'
import { listIncidents, since } from '../../features/slo/incidents/list.ts'
import { isOutage } from '../../features/slo/incidents/record.ts'
import { loadUnloggedOutages } from '../../features/slo/pending/channel-list.ts'
import { askBeforeAll, offerWrite } from '../offer.ts'
import { reviewGoingOn } from '../review/read.ts'
import type { Reads } from './form.ts'

/** After a longer quiet, it's a new incident. */
const RELAPSE_MS = 4 * 3_600_000

/** The options that name the incident which has just ended: the review's, or else that of the SLO. */
async function recentIncident(name: string | undefined, { slos, context, clock }: ReaderContext) {
  const now = clock.now.epochMilliseconds
  const review = await threadReview(context)
  const slo = name === undefined ? undefined : findName(name, slos)
  if (review.subject.hasOthers && (name === undefined || serviceNamed(name, review))) return defined({ name })
  const reviewIncident = review.incidents.findLast(
    ({ endsAt, clocked }) => clocked && now - (endsAt ?? now) < RELAPSE_MS,
  )
  if (reviewIncident && (name === undefined || slo?.name === review.slo?.name))
    return reviewIncident.endsAt || reviewIncident.number === 0
      ? optionsToFindOutage(reviewIncident, review)
      : undefined
  const logged =
    slo &&
    (
      await listIncidents({ statuses: ['logged'], slos: [slo], period: since(now - RELAPSE_MS, context) }, context)
    ).findLast((each) => isOutage(each) && each.incident.clocked)
  return slo && logged?.incident.endsAt ? { name: slo.name, incident: String(logged.incident.number) } : undefined
}

/** The options that name a logged incident which was excluded while it ran. That it's still down is news then. */
async function excludedIncident(name: string | undefined, { slos, context, thread }: ReaderContext) {
  const slo = findName(name ?? thread.subject?.slo ?? '', slos)
  if (!slo) return undefined
  const found = await findExcludedRunning(slo, context)
  return found && { name: slo.name, incident: `${found.number}` }
}

/** Whether the review's only outage has a start and no end, and is of that service if one is named. */
async function lacksEnd(name: string | undefined, { context }: ReaderContext): Promise<boolean> {
  const review = await threadReview(context)
  const isMeant = name === undefined || nameKey(name) === nameKey(review.slo?.name ?? review.subject.service ?? '')
  return isMeant && review.facts?.length === 1 && !review.incidents[0] && !!toldOutageOf(review).facts.start
}

/** Asks first if the message names something that the thread doesn't know as a service: "Mia is back". */
function unlessStranger(
  name: string | undefined,
  call: Call,
  question: string,
  { slos, thread }: ReaderContext,
): Candidate {
  const others = Object.keys(thread.subject?.toldOfOthers ?? {})
  const known = [thread.subject?.service, thread.service, ...others, ...slos.map((slo) => slo.name)]
  const isKnown = name === undefined || known.some((each) => each && nameKey(each) === nameKey(name))
  return isKnown ? { call } : { call, ask: confirmation(question, call) }
}

/** The message's time, so that a later yes means the same. */
const nowText = ({ clock }: ReaderContext): string => utcText(clock.now.epochMilliseconds)

/** A comparison says that a figure is wrong, but not what's right. Undefined unless a review has just one outage, and that's over. */
async function doubtOf(slot: 'length' | 'share', readerContext: ReaderContext): Promise<Call | undefined> {
  const review = await reviewGoingOn(readerContext)
  const isClear = review?.incidents.length === 1 && !isRunning(review)
  return isClear ? sloCall('facts', { doubts: printJson([{ unplaced: slot }]) }) : undefined
}

/** A bare length has no end to take back, so what goes on is counted from now. */
const offerFromNow = (name: string, message: Message, readerContext: ReaderContext): Promise<Candidate> =>
  offerWrite({ call: sloCall('log', { name, when: 'since now' }) }, message, readerContext)

export const RECORD_READS: Reads = {
  'checkout was down from 14:02 to 14:49 because a bad config push broke the pool'(
    { service, range, text = '' },
    _,
    { thread, context },
  ) {
    const isOnlyCause = valuesIn(text).length === 0 && clausesIn(text).length === 1
    return isOnlyCause && context.asker.conversation && !hasOutage(thread.subject)
      ? allOf([sloCall('tell', { name: service, when: range }), sloCall('note', { kind: 'cause', text })])
      : undefined
  },
  "it's back"({ name, time }, _, readerContext) {
    const { told = [], toldOfOthers = {} } = readerContext.thread.subject ?? {}
    if (![told, ...Object.values(toldOfOthers)].flat().some(({ running }) => running)) return undefined
    return unlessStranger(
      name,
      sloCall('end', { name, when: time ?? nowText(readerContext) }),
      'Is the outage over?',
      readerContext,
    )
  },
  async 'checkout is still down'({ name, time }, { text }, readerContext) {
    const excluded = !text.includes('again') && (await excludedIncident(name, readerContext))
    if (excluded) return sloCall('edit', { ...excluded, end: 'running' })
    if (!text.includes('again') && (await lacksEnd(name, readerContext))) return sloCall('facts', { end: 'running' })
    const which = await recentIncident(name, readerContext)
    const values = text.includes('again') ? { phase: `since ${time ?? nowText(readerContext)}` } : { end: 'running' }
    return (
      which &&
      unlessStranger(name, sloCall('edit', { ...which, ...values }), 'Should I reopen the outage?', readerContext)
    )
  },
  'it was longer than we thought': (_, __, readerContext) => doubtOf('length', readerContext),
  'it hit more people than that': (_, __, readerContext) => doubtOf('share', readerContext),
  async '14:20-14:49 was only 30% of requests'({ range, time }, { text, values }, { context }) {
    const review = await threadReview(context)
    const share = text.slice(values.at(-1)?.from).replace(/[.!]$/, '')
    const fits = review.incidents.length === 1 && (range !== undefined || isRunning(review))
    return fits ? sloCall('edit', { phase: range ?? `since ${time}`, share }) : undefined
  },
  async 'what if we had rolled back at 14:20 instead of 14:30?'({ moment: at, time: step = '' }, _, { context }) {
    const review = await threadReview(context)
    const [event] = eventsFor(step, review)
    // The start, the detection and the end are no steps, and each has a what-if of its own.
    const isStep = event?.line && !['start', 'detected', 'end'].includes(event.role ?? '')
    return isStep && review.incidents.length === 1 ? sloCall('what-if', { step, at }) : undefined
  },
  'join the outages'(_, { text }, { thread: { subject }, slos }) {
    // "1 and 2" may be actions too, so the numbers have to be those of the review's incidents.
    const numbers = text.match(/\d+/g) ?? []
    const areIncidents = numbers.every((number) => subject?.incidents.includes(Number(number)))
    const call = sloCall('join', { incident: numbers.join(', ') })
    if (hasOutage(subject) && areIncidents) return call
    // Pull requests have such numbers too.
    return slos[0] && text.includes('#')
      ? { call, ask: confirmation(`Should I join the incidents #${numbers.join(' and #')} into one?`, call) }
      : undefined
  },
  'reopen the incident'({ number }, _, { slos, thread, context }) {
    const call = sloCall('edit', { incident: number, end: 'running' })
    return !number && hasOutage(thread.subject) ? call : slos[0] && askBeforeAll([call], context)
  },
  async 'U1 is still going'(_, message, readerContext) {
    const { context, thread } = readerContext
    const { incident = '' } = pointerIn(message.text)
    if (!isOutageNumber(incident)) return undefined
    const call = sloCall('edit', { incident, end: 'running' })
    // "#1" may also be an action. Deploys wait for the answer.
    if (Number(incident)) {
      const found = await findIncident({ which: incident, statuses: ['logged'] }, context).catch(unlessBug)
      if (found && !found.incident.clocked) return offerFromNow(found.slo.name, message, readerContext)
      const asked = await askBeforeAll([call], context).catch(unlessBug)
      return asked && { ...asked, askedAbout: { leavesOut: false } }
    }
    const unlogged = (await loadUnloggedOutages(context)).find(({ label }) => label === incident.toUpperCase())
    // What can't be reopened is read as a new report.
    if (!unlogged) return undefined
    if (unlogged.incident?.clocked) return call
    if (unlogged.incident) return unlogged.slo && offerFromNow(unlogged.slo.name, message, readerContext)
    // It has no end to take back.
    return unlogged.review === thread.subject?.review ? sloCall('facts', { end: 'running' }) : undefined
  },
}
