// What becomes of a message in a review that no intent was sure of. A value gets the offer of what it could be, and a request is told
// that it can't be met.

import { HOME, homeCall, sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { isOnLedger, isReview, type Subject } from '../../declarations/thread.ts'
import type { ScannedValue } from '../../declarations/values.ts'
import { parseQuestion } from '../../features/concepts/question.ts'
import { hasOutage, NO_SUBJECT } from '../../features/review/record/review.ts'
import { printOutages } from '../../values/outage/print.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { LABEL } from '../../values/review/kinds.ts'
import { namedEventIn } from '../../values/review/named-event.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { zonesIn } from '../../values/timeline/stamps.ts'
import { isShare, isTimed, namesDay } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Rule } from '../intent.ts'
import { isWrite } from '../is-write.ts'
import { isUnanswered, UNSURE } from '../readers/ask-back.ts'
import { isOurs } from '../readers/budget-question.ts'
import { EXPLAIN } from '../readers/guesses.ts'
import { CORRECTS, inZoneOf, OF_BUDGET } from '../slo/subject.ts'
import { isAboutOther, reviewFor, strangeIn } from './asked.ts'
import { asksOutright, asksToDo } from './wants.ts'

/** Nothing answered it, or only a card that it didn't ask for. */
const isOpen = (candidate: Candidate, message: Message, readerContext: ReaderContext): boolean =>
  isUnanswered(candidate) || isStrayCard(candidate, message, readerContext)

const isOfNumbers = ({ call }: Candidate): boolean => isOurs(call) || call.form === 'would'

/** A card that the search found for words that asked for none. */
const isStrayCard = (
  { call }: Candidate,
  { unquotedText }: Message,
  { context: { library } }: ReaderContext,
): boolean =>
  call.command === 'concept' &&
  !EXPLAIN.test(unquotedText) &&
  !library.isName(unquotedText) &&
  !library.isNearName(unquotedText)

/** It may lack its colon. */
const isClockTime = ({ kind, text }: ScannedValue): boolean =>
  /^(?:time|range)$/.test(kind) || /^(?:[01]\d|2[0-3])[0-5]\d$/.test(text)

/** The field that the words around a time speak for. */
function hintOf({ masked, values }: Message): string {
  const named = /\b(?:the|as) (start|end)\b/i.exec(masked)?.[1]?.toLowerCase()
  const timed = masked.split(/[,.] /).findLast((part) => /\d/.test(part))
  const role = named ?? namedEventIn(timed ?? '').role ?? namedEventIn(masked).role
  return (role === 'start' || role === 'end' || role === 'detected') && values.some(isClockTime) ? role : 'note'
}

/** Thanks, jokes, and people coming and going. */
const TALK =
  /\b(?:lol|ha(?:ha)+|thanks?|thx|brb|afk|always|coffee|lunch|(?:be|right) back|i'?m back)\b|\p{Extended_Pictographic}/iu

export const DOUBTFUL_VALUE: Rule = {
  name: 'a doubtful value is offered as each field that it could be',
  after: ['write', 'ledger', 'guess'],
  catches: '/slo set api 99.9 || down 14:02-14:49 || standup ended at 15:00',
  leaves: '/slo set api 99.9 || down 14:02-14:49 || it ended at 15:00',
  async apply(candidate, message, readerContext) {
    const { call } = candidate
    const { masked, unquotedText, mood, targets } = message
    const isUnread = isOpen(candidate, message, readerContext)
    const isOnlyValue = message.values.length === 1 && !message.asks
    const value = message.values.find(
      (each) => isTimed(each) || isShare(each) || (isClockTime(each) && (isOnlyValue || isUnread)),
    )
    const review =
      (value ?? targets[0]) && !isWrite(call, readerContext.context) && (await reviewFor(message, readerContext))
    if (!review || mood === 'hypothetical') return undefined
    const { subject } = review
    if (!value || targets[0])
      return takesOthersTarget(candidate, message, subject, readerContext) ? { call: homeCall('quiet') } : undefined
    // A further outage of a saved SLO is stated as a condition.
    const isFurther = call.form === 'would' && (call.raw.outages ?? '') !== printOutages(subject.told)
    if (isFurther && (message.asks || message.values.some(namesDay))) return undefined
    const isGuessed = isOfNumbers(candidate) && !call.raw.imagined && (call.raw.name ?? subject.slo) === subject.slo
    const isInDoubt = isUnread || isGuessed || value.kind === 'number' || candidate.unread?.includes(value.text)
    if (!isInDoubt) return undefined
    if (CORRECTS.test(masked) || statesFact(message))
      return { call: sloCall('remark', { text: unquotedText, kind: hintOf(message) }) }
    return isGuessed && !isRealQuestion(message) ? { call: homeCall('quiet') } : undefined
  },
}

/** "Their SLO is 99.5" would change the review's target to somebody else's. */
function takesOthersTarget(
  { next }: Candidate,
  { masked }: Message,
  { target }: Subject,
  { thread }: ReaderContext,
): boolean {
  const isTheirs = /\b(?:their|his|her|its)\b/i.test(masked) && !isOnLedger(thread.subject)
  return isTheirs && next?.question !== undefined && next.question.facts.target !== target
}

/** In "it was detected at 17:25, when we declared", nothing is asked. */
const isRealQuestion = (message: Message): boolean =>
  message.unquotedText.includes('?') || (/\b(?:how|what)\b/i.test(message.unquotedText) && asksOutright(message))

/** It's no question, no small talk, and no order about something else than the incident. */
function statesFact(message: Message): boolean {
  const { masked, unquotedText, mood } = message
  const isOrder = mood === 'order' && !/\b(?:it|that)\b/i.test(masked) && !namedEventIn(masked).role
  return !isRealQuestion(message) && !TALK.test(unquotedText) && !isOrder
}

export const OPENER: Rule = {
  name: 'an outage with clock times starts a review, also without an SLO',
  after: ['guess'],
  catches: 'the site was down yesterday 8:20 to 9:05, we need to do a retro on it',
  leaves: 'the site was down yesterday 8:20 to 9:05, what is left of the budget?',
  apply(candidate, message, readerContext) {
    const { call, ask, next } = candidate
    const { unquotedText, asks, values, mood } = message
    const lacksTarget = call.form === 'left' && !call.raw.target
    const outages = !ask && lacksTarget ? next?.question?.facts.outages : undefined
    const isTold = outages?.every(({ from, running, written }) => from !== undefined && !running && !written)
    const wantsLength = (!asks || /\bhow long\b/i.test(unquotedText)) && !OF_BUDGET.test(unquotedText)
    // "It fell over at 2am, paged 2:07, back by 3:15"
    const [first] = values
    const lacksStart = first?.kind === 'time' && candidate.unread?.includes(first.text)
    if (
      next &&
      outages &&
      isTold &&
      !readerContext.slos[0] &&
      !isReview(readerContext.thread) &&
      wantsLength &&
      !lacksStart
    ) {
      const { subject = NO_SUBJECT } = {
        ...readerContext.thread,
        ...inZoneOf(message.report.outages, readerContext.thread),
      }
      return { call: sloCall('measure', { what: 'length' }), next: { ...next, subject: { ...subject, told: outages } } }
    }
    // A story that no reader could follow still has its times.
    const isStory =
      !asks &&
      mood === 'statement' &&
      readerContext.context.asker.conversation &&
      !hasOutage(readerContext.thread.subject) &&
      unquotedText.length <= LONGEST_SENTENCE
    const hasTimes =
      values.some(({ kind }) => kind === 'time') &&
      (cuesOf(unquotedText).broken.length > 0 || TROUBLE.test(unquotedText))
    const isUnsureOfTimes = ask?.message === UNSURE && lacksTarget && first?.kind === 'time' && wantsLength
    return isStory &&
      hasTimes &&
      (isOpen(candidate, message, readerContext) || (isTold && lacksStart) || isUnsureOfTimes)
      ? { call: sloCall('remark', { text: unquotedText, kind: hintOf(message) }) }
      : undefined
  },
}

export const AFTER_DETOUR: Rule = {
  name: 'after a term that is no failure, "this" is the incident again',
  after: ['follow-up', 'question', 'guess'],
  catches: '/slo set api 99.9 || log 20 minutes || what is an error budget? || how do we prevent that?',
  leaves: '/slo set api 99.9 || log 20 minutes || what is a split brain? || how do we prevent that?',
  apply({ call }, message, { thread, context: { library } }) {
    const { unquotedText } = message
    if (call.command !== 'concept' || !isReview(thread) || library.namesIn(unquotedText).length > 0) return undefined
    const isDetour = (library.concept(thread.term?.ids[0] ?? '')?.kind ?? 'failure') !== 'failure'
    return isDetour && parseQuestion(unquotedText).aspect === 'prevent' && strangeIn(unquotedText).length < 3
      ? { call: sloCall('prevent') }
      : undefined
  },
}

export const OF_ANOTHER: Rule = {
  name: "the review's budget is no answer about something else",
  after: ['question', 'ledger', 'guess'],
  catches: '/slo set api 99.9 || log 20 minutes || was there a data breach?',
  leaves: '/slo set api 99.9 || log 20 minutes || was there a breach of the SLO?',
  apply({ call, ask }, message, { thread }) {
    const { asks, names, values } = message
    if (!isReview(thread) || !asks) return undefined
    const isBudget = !ask && (call.form === 'would' || call.form === 'show') && call.command === 'slo'
    return isBudget && !names[0] && !values[0] && isAboutOther(message)
      ? { call: sloCall('cannot', { what: 'know' }) }
      : undefined
  },
}

const OBJECTION = new RegExp(String.raw`\b(?:${LABEL}|wrong)\b`, 'gi')

export const UNANSWERED: Rule = {
  name: "a request that a review can't meet",
  after: ['guess'],
  catches: '/slo set api 99.9 || log 20 minutes || how many couriers had no orders?',
  leaves: '/slo set api 99.9 || log 20 minutes || what is a courier?',
  apply(candidate, message, readerContext) {
    const { call, ask } = candidate
    const { unquotedText, mood, values } = message
    if (!isReview(readerContext.thread) || unquotedText.length > LONGEST_SENTENCE) return undefined
    // The real budget is no answer to a what-if that no intent could read.
    const isReal = call.form === 'would' && !call.raw.imagined && !call.raw.target
    const isUnread = isUnanswered(candidate) || (values.some(isTimed) && isStrayCard(candidate, message, readerContext))
    if (mood === 'hypothetical' && hasOutage(readerContext.thread.subject) && (isReal || isUnread))
      return { call: sloCall('remark', { text: unquotedText, kind: 'what-if' }) }
    const isTask = asksToDo(message)
    // These already say what's in the way, ask about a number, or offer to define a term.
    const isTold = ask ? values[0] : call.form.startsWith('no-') || (call.command === HOME && call.raw.name)
    const isBeside =
      isOfNumbers(candidate) && !values[0] && strangeIn(message.masked)[1] && !OF_BUDGET.test(unquotedText)
    if (isTold || !(isUnanswered(candidate) || isBeside || (isTask && isStrayCard(candidate, message, readerContext))))
      return undefined
    if (isTask) return { call: sloCall('cannot', { what: 'do', text: unquotedText }) }
    if (
      !message.asks &&
      /\b(?:wrong|right)\b/i.test(unquotedText) &&
      !strangeIn(unquotedText.replace(OBJECTION, ''))[0]
    )
      return { call: sloCall('cannot', { what: 'guess' }) }
    // The suggestions say what kind of line it is.
    const isFact =
      !TALK.test(unquotedText) && (readerContext.context.library.namesIn(unquotedText)[0] ?? zonesIn(unquotedText)[0])
    if (!message.asks) return { call: isFact ? sloCall('remark', { text: unquotedText }) : homeCall('quiet') }
    return { call: sloCall('cannot', { what: 'know', text: unquotedText }) }
  },
}
