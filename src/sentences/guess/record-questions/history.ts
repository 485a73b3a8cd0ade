// Recognises a question across the team's incidents, such as "how often were we down because of DNS?".

import { type Raw, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import type { Thread } from '../../../core/thread.ts'
import { words } from '../../../lib/search/words.ts'
import { placeValues } from '../../../values/outage/place.ts'
import { ABSENCE, TROUBLE } from '../../../values/outage/roles.ts'
import { COMPARES, splitPeriods } from '../../../values/periods/in-sentence.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import { valuesIn } from '../../../values/values.ts'
import { LONGEST_SENTENCE } from '../../analyse.ts'
import { incidentsCall, LEVEL, splitQualifiers } from '../../forms/incident-filters.ts'
import { hasOutage } from '../../thread.ts'
import type { Intent } from '../intent.ts'
import { saysAny } from '../last-sum.ts'

const BY_NUMBER =
  /\bhow (?:often|many (?:incidents|outages|times))\b(?!.*\b(?:afford|can|could|may|fits?)\b).*\b(?:between|from|over|than) (?!the)/i
const OF_MANY = /\b(?:incidents|outages)\b|\b(?:mean|average|median) time to|\bour mtt[dr]\b|\b(?:sev ?|p)\d'?s\b/i
const MEAN = /^(?:what(?:'s| is) the )?(?:mean|average|median) time to \w+\W*$/i
const GOES_ON =
  /^\W*(?:(?:and|ok|so),? )?(?:(?:how many|which)(?: ones| of (?:them|those|these))? (?:were|are|ha[dv]e?)|only|just)\b/i

/** Lists the incidents during somebody's time off, for "I was away for 2 days, any downtime?". */
export const WHILE_AWAY: Intent = {
  stage: 'label',
  propose(message) {
    const { asks, values, names, text } = message
    const [length, other] = values
    if (!asks || length?.kind !== 'length' || other || placeValues(text)[0]?.rule !== ABSENCE) return undefined
    const isOfIncidents = TROUBLE.test(text) || saysAny(text, ['miss', 'break', 'happen', 'happened'])
    const period = lengthAsTyped(Math.ceil(length.value / 3600) * 3600)
    return isOfIncidents ? { call: sloCall('incidents', { name: names[0], period }), isCertain: true } : undefined
  },
}

/** "How many outages lasted over an hour?" picks incidents by a number, and reports none. */
function picksByNumber(question: string): boolean {
  const asksWhich = ['which', 'any', 'list'].includes(words(question)[0] ?? '') && OF_MANY.test(question)
  const picks = (asksWhich && saysAny(question, ['over', 'than'])) || BY_NUMBER.test(question)
  return picks && /\b(?:incidents|outages|down)\b/i.test(question) && valuesIn(question).length > 0
}

/** The parts of a question that may be about many incidents. */
type HistoryQuestion = ReturnType<typeof parseHistoryQuestion>

/**
 * Takes a question apart into its filters, such as a severity or a cause, whether it has a period, and whether it follows up the last
 * list.
 */
function parseHistoryQuestion(text: string, { about }: Thread) {
  const { periods, rest: undated } = splitPeriods(text)
  const { raw: filters, rest } = splitQualifiers(undated)
  // "Only the SEV-1s" goes on from an earlier answer.
  const isFollowUp = GOES_ON.test(text) && !OF_MANY.test(text.replace(new RegExp(LEVEL, 'i'), ''))
  const listBefore = about?.form === 'incidents' ? about.raw : undefined
  const hasPeriod = periods.length > 0
  return { text, hasPeriod, undated, filters, rest, isByNumber: picksByNumber(undated), isFollowUp, listBefore }
}

/** Whether the question is about several incidents: by its words, by a mean or a comparison over a period, or as a follow-up on a list. */
function isAboutMany(question: HistoryQuestion, thread: Thread): boolean {
  const { text, hasPeriod, undated, rest, isByNumber, isFollowUp, listBefore } = question
  if (OF_MANY.test(text) || isByNumber) return true
  // "MTTR last quarter", "compare May with June"
  if (hasPeriod && /\bmtt[dr]\b|^compare\W*$/i.test(undated.replace(/ (?:with|to|and)\b/, ''))) return true
  return isFollowUp && (listBefore !== undefined || !hasOutage(thread.subject) || /^how many \w+\W*$/i.test(rest))
}

/** Whether it asks for more than the plain list: a filter, a figure or a comparison. */
function narrowsList(
  { undated, filters, rest, isByNumber, listBefore }: HistoryQuestion,
  { names }: Message,
): boolean {
  if (Object.keys(filters).length > 0 || isByNumber || COMPARES.test(rest)) return true
  // "Only DNS" after a list
  return listBefore !== undefined && names.length === 0 && /^(?:only|just) (?:the )?\p{L}+\W*$/iu.test(undated)
}

/**
 * Whether the question is about the thread's own outage. A figure alone, such as the time to detect, is, unless something picks other
 * incidents.
 */
function isAboutReview({ hasPeriod, filters, isByNumber, listBefore }: HistoryQuestion, thread: Thread): boolean {
  const picksOthers = hasPeriod || isByNumber || listBefore || Object.keys(filters).some((name) => name !== 'figure')
  return hasOutage(thread.subject) && !picksOthers
}

/** Whether the message brings a target or several lengths, which makes it a calculation. */
const hasOwnNumbers = ({ rest }: HistoryQuestion, { targets }: Message): boolean =>
  targets.length > 0 || valuesIn(rest).filter(({ kind }) => kind === 'length').length > 1

/** "How do we detect outages?" */
const ASKS_ADVICE = /\b(?:should|how (?:do|can|to)\b(?! we compare)|why|what if|^what are (?!our|the))/i

/** A follow-up keeps the options of the list before it, and that list's period unless it names one. */
function optionsKept({ isFollowUp, listBefore, hasPeriod }: HistoryQuestion): Raw {
  if (!isFollowUp || !listBefore) return {}
  const { period, ...filters } = listBefore
  return period && !hasPeriod ? { ...filters, period } : filters
}

/** Reads a question across incidents, such as "how often did we have outages because of DNS?". */
export const ACROSS: Intent = {
  stage: 'label',
  async propose(message, readerContext) {
    const { masked: text, asks } = message
    const { slos, thread, context } = readerContext
    if (text.length > LONGEST_SENTENCE || text.includes('\n')) return undefined
    if (slos.length === 0 && (thread.question || !picksByNumber(text))) return undefined
    // One incident has no mean.
    if (thread.subject?.incidents?.length === 1 && MEAN.test(text))
      return { call: await incidentsCall(message, readerContext, { figure: 'repair' }), isCertain: true }
    const isOrder = /^(?:list|show|count|compare|only|just|incidents|outages)\b/i.test(text)
    if (!(asks || isOrder) || context.library.asksMeaning(message.text)) return undefined

    const question = parseHistoryQuestion(text, thread)
    if (!isAboutMany(question, thread) || !narrowsList(question, message)) return undefined
    if (hasOwnNumbers(question, message) || isAboutReview(question, thread) || ASKS_ADVICE.test(text))
      return undefined
    return { call: await incidentsCall(message, readerContext, optionsKept(question)), isCertain: true }
  },
}
