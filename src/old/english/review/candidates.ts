// Puts the calls for a message's parts in order: its facts, its lines, its requests, and last any question back.

import { isDeepStrictEqual } from 'node:util'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { confirmation, unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../format/text.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { mayLog } from '../../../slos/choose.ts'
import type { SloRow } from '../../../store/schema.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { findName } from '../../../values/slo-names.ts'
import { isTimed } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import {
  byService,
  isUnderReview,
  loggedIncidents,
  otherService,
  placeFacts,
  serviceNamed,
  toldOutageOf,
  unloggedIncidents,
} from '../../features/review/reading.ts'
import { isShareOpen } from '../../features/slo/phases.ts'
import { askBeforeAll, askIfGuest, offerWrite } from '../offer.ts'
import { supposes } from '../slo/what-if.ts'
import { isOf } from '../tagger/kinds.ts'
import { LIKELY, type MessagePart, SURE } from '../tagger/parts.ts'
import { OPENS } from './begin.ts'
import { lineCalls } from './lines.ts'
import { namedInsteadCall } from './named-instead.ts'
import { answerOrOfferReadings, isUnsure } from './readings.ts'
import { OF_THE_BUDGET, requestCall } from './requests.ts'
import { type FactCalls, factCalls } from './statements.ts'
import type { Tagged } from './tagged.ts'

/** A wrong guess at a question costs less than one at a fact, since it changes nothing. */
const ASKED = 0.4

export function inOrder(all: readonly Candidate[]): Candidate | undefined {
  const [first, ...following] = all.filter(
    ({ call }, at) => all.findIndex((each) => isDeepStrictEqual(each.call, call)) === at,
  )
  return first && { ...first, ...(following[0] && { following }) }
}

/** "What's left on billing?" names a service that neither the channel nor the review has. */
function asksOfUnsavedService({ text, kind }: MessagePart, { message, review }: Tagged): boolean {
  const { name, names } = message
  if (!name || names[0] || !review.slo || kind === 'whatif' || !OF_THE_BUDGET.includes(kind)) return false
  const doubts = toldOutageOf(review).facts.doubts ?? []
  const isTold = doubts.some(({ service }) => service === name) || review.lines.some((line) => line.text.includes(name))
  return !isTold && !serviceNamed(name, review) && ['on', 'for'].some((word) => text.includes(` ${word} ${name}`))
}

/** A request for another service's budget, or for the budget before any outage is known, is the ledger's. */
function isForLedger(part: MessagePart, tagged: Tagged): boolean {
  const { review, slos, message } = tagged
  const isOfOther =
    message.names.some((name) => otherService(name, review, slos) && !serviceNamed(name, review)) ||
    asksOfUnsavedService(part, tagged)
  return (
    (OF_THE_BUDGET.includes(part.kind) || (isOfOther && part.chance < OPENS)) &&
    (isOfOther || !(review.facts ?? review.incidents[0] ?? tagged.parts.find((each) => isOf('fact', each))))
  )
}

async function requestCandidates(tagged: Tagged, hasStatements: boolean, readAlone: ReadAlone): Promise<Candidate[]> {
  const { review, message } = tagged
  // In "did we breach, and if so by how much?", nothing is imagined.
  const isPlain = !message.values[0] && tagged.parts.some((part) => part.kind === 'cost' && part.chance >= SURE)
  const parts = tagged.parts.filter((part) => !(isPlain && part.kind === 'whatif' && isUnsure(part)))
  const isImagined = parts.some(({ kind }) => kind === 'whatif')
  const asked = parts.filter(
    (part) =>
      isOf('request', part) &&
      part.chance >= ASKED &&
      !(isImagined && part.kind !== 'whatif' && OF_THE_BUDGET.includes(part.kind)),
  )
  const named = asked.map((part) => (review.incidents[0] ? namedInsteadCall(part, tagged) : undefined))
  const calls = asked.map(
    (part, at) => named[at] ?? (isForLedger(part, tagged) ? undefined : requestCall(part, tagged)),
  )
  if (!hasStatements && calls.every((call) => !call) && !asked.some(({ kind }) => kind === 'log')) return []
  const candidates = asked.map(async (part, at): Promise<Candidate | undefined> => {
    const call = calls[at]
    // The cost says what's left too.
    if (call?.raw.what === 'left' && calls.some((each) => each?.raw.what === 'cost')) return undefined
    if (call) return named[at] ? { call } : answerOrOfferReadings(call, part, tagged)
    if (part.kind !== 'log') return part.chance >= LIKELY ? readAlone(part.text) : undefined
    return loggedIncidents(review)[0] && !unloggedIncidents(review)[0]
      ? undefined
      : offerToLog(
          namesToLog(tagged),
          review.incidents.some(isShareOpen) && !parts.some(({ kind }) => kind === 'share'),
        )
  })
  // Nothing else has to wait for a question.
  return compact(await Promise.all(candidates)).sort((a, b) => Number(!!a.ask) - Number(!!b.ask))
}

/** The SLO that a request to log names, or else those of the review that it would be logged on. */
function namesToLog({ message, review, context }: Tagged): string[] {
  const open = byService(review).flatMap((each) =>
    each.slo && unloggedIncidents(each)[0] && mayLog(each.slo, context.asker) ? each.slo.name : [],
  )
  const [named, alsoNamed] = message.names
  const meansAll = !named || (alsoNamed && open.every((name) => message.names.includes(name)))
  return open[1] && meansAll ? open : compact([named ?? review.slo?.name])
}

/** A call without a name logs all the review's services. */
function offerToLog(names: readonly string[], lacksShare: boolean): Candidate {
  const call = sloCall('log', { name: names[1] ? undefined : names[0] })
  const where = names[0] ? ` on ${listText(names)}` : ''
  return { call, ask: confirmation(`Should I log this${where}${lacksShare ? ', as a full outage' : ''}?`, call) }
}

/** The offer under a first report. It covers the other services if each has its times, and can be logged from here. */
function offerToLogReport(slo: SloRow, told: FactCalls, { slos, context }: Tagged): Candidate {
  const others = told.calls.slice(1).map(({ raw }) => raw)
  const open = compact([slo, ...others.map(({ name = '' }) => findName(name, slos))])
  const names = new Set(open.filter((each) => mayLog(each, context.asker)).map(({ name }) => name))
  const areTimed = others.every(({ start, end, length, doubts }) => start && (end ?? length) && !doubts)
  if (names.size < 2 || !areTimed) return offerToLog([slo.name], !told.facts.share)
  return offerToLog([...names], !told.facts.share || others.some(({ share }) => !share))
}

/** A guest's words wait for a yes, and so does a change to a logged incident. `slo facts` asks about that itself. */
export async function asWrites(calls: readonly Call[], tagged: Tagged): Promise<Candidate[]> {
  const { context, review, message } = tagged
  const asked = await askIfGuest(calls, context)
  if (asked) return [asked]
  // The line of a page would set a logged incident's detection before the yes, so it waits too.
  const detection =
    loggedIncidents(review)[0] &&
    calls.find(
      ({ form, raw }) => form === 'facts' && raw.detected && !(raw.start ?? raw.end ?? raw.length ?? raw.share),
    )
  if (detection && calls.some(({ raw }) => raw.kind === 'timeline'))
    return [await askBeforeAll([...calls.filter((call) => call !== detection), detection], context)]
  const isOnLedger = ({ form }: Call): boolean => form === 'edit' && loggedIncidents(review).length > 0
  return Promise.all(
    calls.map((call) =>
      isOnLedger(call) ? offerWrite({ call }, message, tagged) : { call, isCommand: true as const },
    ),
  )
}

/** The tagger takes "we had 55 minutes of downtime, how much is left?" for a what-if, although nothing in it is supposed. */
function offerIfStated([request]: readonly Candidate[], tagged: Tagged): Candidate | undefined {
  const { message, review, context } = tagged
  const { masked, clauses, names, report } = message
  const name = names[0] ?? review.slo?.name
  if (!name || request?.call.form !== 'what-if' || !request.call.raw.another || request.ask) return undefined
  const isSupposed = supposes(message) || ANOTHER.test(masked)
  const isStated = clauses.some((clause) => clause.values.some(isTimed) && TROUBLE.test(clause.masked))
  if (isSupposed || !isStated || !report.outages[0] || context.asker.readOnly) return undefined
  const call = sloCall('tell', { name, when: printOutages(report.outages) })
  return { call, ask: confirmation(`If that really happened, should I count it on ${name}?`, call) }
}

/** Reads a request that the table leaves to the other intents. */
export type ReadAlone = (text: string) => Promise<Candidate | undefined>

export async function readParts(tagged: Tagged, readAlone: ReadAlone, isCorrection = false): Promise<Candidate[]> {
  const { parts, review, slos } = tagged
  // Whatever stands beside a what-if or a sum may be a part of it.
  const isImagined = parts.some(({ kind, chance }) => (kind === 'whatif' || kind === 'sum') && chance >= LIKELY)
  const told = factCalls(tagged, isCorrection)
  const ofFacts = isImagined && !parts.some((part) => isOf('fact', part) && part.chance >= SURE) ? [] : told.calls
  const lines = lineCalls(told, tagged)
  const writes = await asWrites([...ofFacts, ...lines], tagged)
  const requests = await requestCandidates(tagged, writes.length > 0, readAlone)
  const stated = writes[0] ? undefined : offerIfStated(requests, tagged)
  if (stated) return [...requests, stated]
  const slo = findName(ofFacts[0]?.raw.name ?? '', slos) ?? review.slo
  const [first, ...rest] = writes
  const isFirstReport = ofFacts[0] && !isUnderReview(review, tagged.thread) && !review.incidents[0]
  const isLoggable = slo && isFirstReport && !requests[0] && unlessRefused(() => placeFacts(told.facts))?.clocked
  if (!isLoggable || !first || first.ask || first.call.raw.doubts) return [...writes, ...requests]
  // A reply asks one question, so that a "yes" can only mean one thing.
  return [{ ...first, call: withArguments(first.call, { ask: 'no' }) }, ...rest, offerToLogReport(slo, told, tagged)]
}
