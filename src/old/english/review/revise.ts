// Corrections of an incident: "it ended at 14:55", "my bad, 57 minutes".

import { type Call, defined, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import type { OutageChange } from '../../../core/read/outage.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { hasOwnTarget, threadSlo } from '../../../sentences/thread.ts'
import { editValues } from '../../../slo-command/log-call.ts'
import { applyChange, changeTo } from '../../../values/outage/change.ts'
import { indexOfNoteColon } from '../../../values/outage/clauses.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { divide, partNamed } from '../../../values/outage/partly-planned.ts'
import { placeValues } from '../../../values/outage/place.ts'
import { plannedIn } from '../../../values/outage/planned.ts'
import { printChange, printOutages } from '../../../values/outage/print.ts'
import { BEGAN, readReport } from '../../../values/outage/report.ts'
import { saysFullyDown, sideOf } from '../../../values/outage/share.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { isOutageNumber, pointerIn } from '../../../values/pointer.ts'
import { hasTime, valuesIn, withoutDenied } from '../../../values/values.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import { openQuestion } from '../../declarations/question-back.ts'
import { isOnLedger, isReview, type Thread } from '../../declarations/thread.ts'
import { timedLine } from '../../features/review/calls.ts'
import {
  loggedIncidents,
  nearestIncident,
  optionsToFindOutage,
  type Review,
  unloggedIncidents,
} from '../../features/review/reading.ts'
import type { Incident } from '../../store/slos.ts'
import { inMinutes } from '../../values/slo-answers.ts'
import type { Intent } from '../intent.ts'
import { mayAskToWrite, NOT_OVER, ORDERS_LOG } from '../slo/log.ts'
import { wouldCall } from '../slo/what-if.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { BY_DAYTIME, pointedAt, reviewFor } from '../topic/incident.ts'
import { ENDED, isSameSlo, tellsFurther, threadIncident } from '../topic/subject.ts'

/** The options of /slo edit or what-if. */
export function changeOptions(
  { start, end, percent, of, planned, ...rest }: OutageChange,
  option: 'when' | 'length',
): Raw {
  const isWhole = rest.day !== undefined || valuesIn(start ?? '')[0]?.kind === 'range'
  const { share, planned: isPlanned } = editValues(omitUndefined({ percent, of, planned }))
  const time = isWhole
    ? { [option]: printChange(omitUndefined({ start, end, ...rest })) }
    : { start, end, [option]: printChange(rest) }
  return defined({ ...time, share, planned: option === 'when' ? isPlanned : undefined })
}

/** The options that say which incident. They're empty if the subcommand has to ask, and undefined if there's none. */
async function whichIncident(
  message: Message,
  change: OutageChange,
  readerContext: ReaderContext,
): Promise<Raw | undefined> {
  const { incident: named, ordinal, isPlural } = pointerIn(message.masked)
  const [name] = message.names
  const review = await reviewFor(message, readerContext)
  const pointed = review && pointedAt(message.masked, review)
  if (review && pointed) return optionsToFindOutage(pointed, review)
  const isNumbered = isOutageNumber(named)
  // The nearest time says nothing about which service is meant.
  if (review?.subject.hasOthers && !isNumbered) return defined({ name })
  // If the review has logged nothing, words such as "the last one" mean one of its outages, and not one of the ledger's.
  const staysInReview = review && loggedIncidents(review).length === 0 && !isNumbered
  if (named !== undefined && !staysInReview) return defined({ incident: named, name })
  if (ordinal !== undefined && !staysInReview) return undefined
  const last = threadIncident(readerContext.thread)
  if (!review || (last && !review.subject.incidents.includes(last)))
    return last && isSameSlo(name, threadSlo(readerContext.thread), readerContext)
      ? { incident: String(last) }
      : undefined
  if (isPlural && review.incidents.length > 1) return {}
  const incident = likeliestIncident(review, change, readerContext)
  return incident ? optionsToFindOutage(incident, review) : {}
}

/** The review's only incident, the one nearest to the new time, or else the latest, as long as the review has no lines. */
function likeliestIncident(
  review: Review,
  change: OutageChange,
  { thread, clock }: ReaderContext,
): Incident | undefined {
  const { incidents, lines } = review
  const time = change.end ?? change.start
  const line = time && incidents.every(({ clocked }) => clocked) && timedLine(time, review, clock.zone)
  if (incidents.length <= 1) return incidents[0]
  if (line) return nearestIncident(incidents, line.at)
  if (lines.length > 0) return undefined
  return unloggedIncidents(review).at(-1) ?? incidents.find(({ number }) => number === threadIncident(thread))
}

const IS_ABOUT_IT =
  /\b(?:(?:it|that|this|one|outage|incident|duration)(?:'s| (?:\w+ly )?(?:was|is|lasted|took|hit|went|ran))|start(?:ed)?|began|end(?:ed)?|only|until)\b/i
const IS_ANOTHER = /\b(?:once more|again|another|too|as well|been|now|in \d+)\b|^(?:\d+\/\d+|100 ?%)\W*$/i

/** The change that a message makes, unless its value may belong to something else. */
export function changeIn(
  { clauses }: Message,
  { thread, clock }: ReaderContext,
  proposed?: Outage,
): OutageChange | undefined {
  const { rest } = pointerIn(
    clauses
      .map(({ masked }) => masked)
      .join(' ')
      .replace(BY_DAYTIME, 'it'),
  )
  const text = withoutDenied(rest).replace(/ +/g, ' ')
  if (hasOtherTopic(text.replace(CORRECTS, '')) || IS_ANOTHER.test(text)) return undefined
  const corrects = CORRECTS.test(rest)
  const { change, doubts, aside, problem, outages, when } = readReport(
    corrects ? inMinutes(text, thread, proposed) : text,
    clock,
  )
  // "It didn't start until 14:05" gives no end, and "no, 10:15" may correct any time.
  const isOpen = BEGAN.test(text) ? change.end && !change.start : change.start && !outages[0] && !IS_ABOUT_IT.test(text)
  const isWhole = !isOpen && !doubts[0] && !(aside[0] && !change.factor) && !outages[1] && !(problem && when === '')
  const saysHit = saysFullyDown(text) || sideOf('', text) === 'bad'
  const isCorrection =
    corrects ||
    IS_ABOUT_IT.test(text) ||
    (ENDED.test(text) && !change.start) ||
    (!hasTime(text) && (/\d|planned|count/.test(text) || (change.percent === 100 && saysHit)))
  const isUsable = Object.keys(change).length > 0 && change.factor !== 0 && !(change.planned && change.seconds)
  return isWhole && isCorrection && isUsable ? change : undefined
}

/** "2 hours of that were planned" leaves the rest of the outage. */
function unplannedRest({ masked, asks }: Message, outage: Outage, { clock }: ReaderContext): OutageChange | undefined {
  const [by, other] = placeValues(masked)
  if (!by || other || asks || hasOtherTopic(masked.replace(CORRECTS, ''))) return undefined
  const isWindow = by.value.kind === 'range' && outage.from !== undefined && plannedIn(by.phrase) === true
  const part = isWindow ? 'planned' : partNamed(by)
  const [rest, more] = (part && divide(outage, { by, part }, clock)?.outages) ?? []
  if (!rest || more) return undefined
  // An incident keeps its clock time. Planned work mostly comes first, and the question shows the new start.
  return rest.from === undefined && outage.from !== undefined
    ? { startBy: outage.seconds - rest.seconds }
    : changeTo(rest)
}

/** When the thread's incidents were, logged or not. */
async function reviewedTimes(message: Message, readerContext: ReaderContext): Promise<Outage[]> {
  const review = message.values[0] && (await reviewFor(message, readerContext))
  return (review?.incidents ?? []).map(({ startsAt, endsAt, clocked }) => ({
    seconds: ((endsAt ?? startsAt) - startsAt) / 1000,
    ...(clocked && endsAt !== null && { from: startsAt }),
  }))
}

export const STATES_FACT = /\b(?:correction|actually|really|in (?:fact|truth|reality))\b/i

/** Undefined if the thread has no incident, or the value may be for something else that it has. */
export async function correction(message: Message, readerContext: ReaderContext): Promise<Call | undefined> {
  const { thread, slos } = readerContext
  const { masked, names, text } = message
  const isPointed = slos.length > 0 && pointerIn(masked).incident !== undefined
  // A thread that only calculates has its own follow-ups.
  const hasIncident = isReview(thread)
    ? !hasOwnTarget(message, thread) || !isOnLedger(thread.subject)
    : threadIncident(thread) !== undefined
  if (!(isPointed || hasIncident) || proposedOutages(readerContext)) return undefined
  // Right after a what-if, a value may be for either.
  if (!isPointed && isAfterWhatIf(thread) && !STATES_FACT.test(text)) return undefined
  const other = names.find((name) => !isSameSlo(name, thread.undo?.raw.name ?? threadSlo(thread), readerContext))
  if (!isPointed && other !== undefined) {
    const incident = threadIncident(thread)?.toString()
    const moves = incident && message.values.length === 0 && CORRECTS.test(masked) && !message.asks
    return moves ? sloCall('edit', { incident, move: other }) : undefined
  }
  const reviewed = isPointed ? [] : await reviewedTimes(message, readerContext)
  const rest = reviewed[0] && !reviewed[1] ? unplannedRest(message, reviewed[0], readerContext) : undefined
  if (!isPointed && !rest && tellsFurther(message, reviewed)) return undefined
  const change = rest ?? (!hasTime(text.slice(indexOfNoteColon(text))) && changeIn(message, readerContext))
  const which = change && (await whichIncident(message, change, readerContext))
  return change && which ? sloCall('edit', { ...which, ...changeOptions(change, 'when') }) : undefined
}

/** The incident that waits for a Yes. */
function offeredLog(context: Context): Call | undefined {
  const asked = openQuestion(context)
  const first = asked?.kind === 'choose' ? asked.choices.find(({ label }) => label === 'Yes') : asked
  return asked?.kind !== 'value' && first?.call.form === 'once' ? first.call : undefined
}

/** The outages of an offer to log them, or of the last answer's condition. */
function proposedOutages({ thread, clock, context }: ReaderContext): readonly Outage[] | undefined {
  const { scenario } = thread
  const offered = offeredLog(context)
  if (offered) return unlessRefused(() => readOutages(offered.raw.when ?? '', clock))
  return scenario?.isGuess && isAfterWhatIf(thread) ? scenario.outages : undefined
}

export const AMEND: Intent = {
  name: 'correct an outage that is only proposed',
  stage: 'label',
  catches: '/slo set api 99.9 || please log a 20 minute outage, cert expired || sorry, that was yesterday',
  leaves: '/slo set api 99.9 || down 12 minutes || no, it was 15',
  propose(message, readerContext) {
    const { scenario, about } = readerContext.thread
    const offered = offeredLog(readerContext.context)
    const { masked } = message
    const proposed = mayAskToWrite(message) && !ORDERS_LOG.test(masked) && proposedOutages(readerContext)
    const last = proposed && !pointerIn(masked).incident && proposed.at(-1)
    if (!last) return undefined
    const rest = unplannedRest(message, last, readerContext)
    if (!rest && tellsFurther(message, [last])) return undefined
    const isOver = last.running && !message.asks && ENDED.test(masked) && !NOT_OVER.test(masked)
    const end = message.values.find(({ kind }) => kind === 'time')?.text ?? 'now'
    const change = isOver ? { end } : (rest ?? changeIn(message, readerContext, last))
    if (!change) return undefined
    const outage = applyChange(last, change, readerContext.clock)
    const outages = proposed.with(-1, outage)
    if (!offered) return { call: wouldCall(about?.raw.name, { ...scenario, outages }, readerContext) }
    const { share, planned } = editValues(change)
    return { call: withArguments(offered, { when: printOutages(outages), ...defined({ share, planned }) }) }
  },
}

export const CORRECT: Intent = {
  name: 'correct an incident',
  stage: 'write',
  catches: '/slo set api 99.9 || log 20 minutes || my bad, make it 25 minutes',
  leaves: '/slo set api 99.9 || log 20 minutes || the meeting was 25 minutes',
  async propose(message, readerContext) {
    // "At 2% errors, when do we run out?" brings its value for a calculation.
    const isSum = message.asks && partsOf(message.text).some(({ kind, chance }) => kind === 'sum' && chance >= LIKELY)
    const call = mayAskToWrite(message) && !message.targets[0] && !isSum && (await correction(message, readerContext))
    return call ? { call } : undefined
  },
}

export const isAfterWhatIf = ({ scenario, answered = '' }: Thread): boolean =>
  (scenario?.change ?? scenario?.outages ?? scenario?.target) !== undefined &&
  /^(?:error-budget|review-offer|review-measure)$/.test(answered)
