// Lets /budget use the channel's SLO when no target is given: its target, its window, and what logged incidents have spent.

import { type Call, homeCall, printJson, sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import type { Clock } from '../../../core/read/values.ts'
import { Refusal, unlessRefused } from '../../../core/refusal.ts'
import { orQuestionBack } from '../../../core/typed/candidate.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { ANOTHER, OF_BUDGET } from '../../../sentences/cues.ts'
import { standsAlone } from '../../../sentences/last-sum.ts'
import { isOurs } from '../../../sentences/readers/budget-question.ts'
import { sumOfOwnNumbers, withoutLowTarget } from '../../../sentences/record/own-numbers.ts'
import { windowText } from '../../../sentences/record/save.ts'
import { hasOwnTarget, threadSlo } from '../../../sentences/thread.ts'
import { windowAsTyped } from '../../../slos/objective.ts'
import type { SloRow } from '../../../store/schema.ts'
import { canUseRecord } from '../../../values/asked-figure.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { parseListedOutages } from '../../../values/outages.ts'
import { findName } from '../../../values/slo-names.ts'
import { lengthText, localOf } from '../../../values/time.ts'
import { namesDay, typedTarget } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import { isOnLedger, isReview } from '../../declarations/thread.ts'
import { withRecord } from '../../features/slo/from-record.ts'
import type { Rule } from '../intent.ts'
import { toldOutages } from '../topic/subject.ts'
import { calculationOn } from './figure.ts'
import { wouldCall } from './what-if.ts'

/** A typed /budget as a question to the ledger. Throws a Refusal if its outages have several readings, and offers each in that way. */
function onLedger(call: Call, clock: Clock): Call | undefined {
  const { window: period, outages } = call.raw
  if (outages === undefined) return sloCall('would', { period })
  function counting(text: string): Call | undefined {
    const told = parseListedOutages(text, clock)?.map(({ outage }) => outage)
    return told && sloCall('would', { period, outages: printOutages(told) })
  }
  try {
    return counting(outages)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const choices = error.likely.flatMap((label) =>
      [unlessRefused(() => counting(label)) ?? []].flat().map((each) => ({ label, call: each })),
    )
    throw new Refusal(error.code, error.message, error.example).offering(choices)
  }
}

const TYPED: Rule = {
  name: 'a command takes the saved SLO',
  after: ['typed'],
  catches: '/slo set api 99.9 || /budget 10m',
  leaves: '/slo set api 99.9 || /budget 99.5 10m',
  async apply({ call: typed, unread = [] }, _, readerContext) {
    const call = withoutLowTarget(typed)
    const { target, window, outages, ...others } = call.raw
    if (!readerContext.slos[0] || !canUseRecord(call) || target !== undefined) return undefined
    if (call.form !== 'left') {
      const filled = await orQuestionBack(() => calculationOn(undefined, call, readerContext))
      // If the record has no failures, the calculator asks for its numbers.
      return call.form === 'repair' && filled?.ask?.code === 'no-data' ? undefined : filled && { ...filled, unread }
    }
    if (Object.keys(others).length > 0) return undefined
    const would = onLedger(call, await clockOf(readerContext.context))
    return would && { call: would, unread }
  },
}

/** The name that a question uses, and its SLO if one is saved under it. */
interface SavedSlo {
  readonly name?: string
  readonly slo?: SloRow
}

/** The saved SLO that a question is about, unless its thread has a target of its own. */
function savedSloOf(message: Message, { thread, slos }: ReaderContext): SavedSlo | undefined {
  const isLong = message.text.length > LONGEST_SENTENCE
  if (slos.length === 0 || isLong || hasOwnTarget(message, thread)) return undefined
  const name =
    message.names[0] ??
    (isOnLedger(thread.subject) ? undefined : message.name) ??
    threadSlo(thread) ??
    (slos[1] ? undefined : slos[0]?.name)
  return omitUndefined({ name, slo: name === undefined ? undefined : findName(name, slos) })
}

/** An outage with its own target and window. It only goes to the ledger if those are a saved SLO's. */
export function withOwnSlo(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { slos, thread } = readerContext
  const [window, goal] = [message.values.at(-1), message.targets[0]]
  if (!slos[0] || !window || !goal || isReview(thread)) return undefined
  const [target, outages] = [Number.parseFloat(typedTarget(goal)), message.report.outages.slice(0, 1)]
  const [slo, other] = slos.filter(
    (each) => Number(each.target) === target && windowAsTyped(each) === windowText(window, ''),
  )
  if (slo && !other) return { call: sloCall('would', { name: slo.name, outages: printOutages(outages) }) }
  return sumOfOwnNumbers(message)
}

/** "Three hours in April" were on some day of April. */
async function dayInPastPeriod(
  { period, values }: Message,
  { context, clock }: ReaderContext,
): Promise<string | undefined> {
  const span = period && !values.some(namesDay) && (await readPeriod(period, context, clock.zone))
  return span && span.to < clock.now.epochMilliseconds
    ? localOf(span.from, clock.zone).toPlainDate().toString()
    : undefined
}

/** Answers a message that is a whole sum by itself. For any other, throws a Refusal that asks for the numbers. */
function sumOrAskForNumbers({ name }: SavedSlo, message: Message, readerContext: ReaderContext): Candidate {
  const { values, unquotedText } = message
  const sum =
    values.length === 3 &&
    unquotedText.includes(`${message.targets[0]?.text} over ${values[2]?.text}`) &&
    sumOfOwnNumbers(message)
  if (sum) return sum
  throw new Refusal('not-understood', "I can't tell what to work out. Which numbers should I use?", '/slo').offering(
    [],
    { call: wouldCall(name, {}, readerContext, { imagined: 'yes' }) },
  )
}

const FROM_LEDGER: Rule = {
  name: "a saved SLO's budget or availability comes from the ledger",
  after: ['guess'],
  catches: '/slo set api 99.9 || we were offline for three hours in April. what was our uptime?',
  leaves: '/slo set api 99.9 || what does 99.99 allow per month?',
  async apply(candidate, message, readerContext) {
    const { call, next, ask, unread = [] } = candidate
    const saved = isOurs(call) && !candidate.windowNote && savedSloOf(message, readerContext)
    const { unquotedText, names, targets, asks } = message
    const { outages, target, window, ...others } = next?.question?.facts ?? {}
    if (!saved || (!saved.slo && (targets[0] || standsAlone(message)))) return undefined
    // "How many 5 minute outages fit?" divides what the ledger has left, unless only the review can answer it.
    if (!ask && call.raw.each && others.mttr && needsReview(saved, readerContext))
      return { call: sloCall('measure', { what: 'fits', length: lengthText(others.mttr) }) }
    // A reading to press would count only the outage that the thread remembers, and not the ledger.
    if (ask && readerContext.thread.question?.isSaved && call.form === 'left')
      return sumOrAskForNumbers(saved, message, readerContext)
    const hasOtherValues = Object.keys(next?.question ? others : call.raw).length > 0
    if (ask || hasOtherValues || !['left', 'observed', 'table'].includes(call.form)) return undefined
    const isAboutUs =
      newOutages(candidate, readerContext)[0] || names[0] || /\b(?:we|us|our|left|remain\w*)\b/i.test(unquotedText)
    // What a target of its own allows is the same whatever is logged.
    const isWhole = next?.question?.wanted === 'allowed' && targets[0] && window && !names[0] && !outages
    if (isWhole && !isOnLedger(readerContext.thread.subject) && !readerContext.thread.about) return undefined
    if (!isAboutUs && (targets[0] || call.form === 'table')) return undefined
    if (!mentionsBudgetOrOutage(message, readerContext)) return { call: homeCall(asks ? 'unsure' : 'quiet') }
    return { call: await ledgerCall(saved.name, candidate, message, readerContext), unread }
  },
}

/** The calculator knows neither the thread's unlogged outages nor a budget in events, and a review knows both. */
function needsReview({ name, slo }: SavedSlo, readerContext: ReaderContext): boolean {
  const { subject } = readerContext.thread
  const countsEvents = Boolean(slo?.traffic) && subject?.slo === slo?.name && isOnLedger(subject)
  return countsEvents || toldOutages(name, readerContext).length > 0
}

/** The outages of a reading without those that the thread remembers, which are logged or counted already. */
function newOutages({ next }: Candidate, { thread }: ReaderContext): Outage[] {
  const known = thread.question?.facts.outages ?? []
  return (next?.question?.facts.outages ?? []).filter((each) => !known.some(({ seconds }) => seconds === each.seconds))
}

/** After an answer from the ledger, a value only counts as an outage beside a word for trouble or for "another". */
function mentionsBudgetOrOutage(message: Message, { thread }: ReaderContext): boolean {
  const { masked, unquotedText, targets, values, mood } = message
  if (OF_BUDGET.test(masked.replace(/minutes/i, '')) || targets[0] || message.period) return true
  return (
    values.length > 0 &&
    (TROUBLE.test(unquotedText) || (ANOTHER.test(unquotedText) && mood !== 'hypothetical') || !thread.about)
  )
}

/** The same question as the calculator's, with the reading's new outages on top of the ledger. */
async function ledgerCall(
  name: string | undefined,
  candidate: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Call> {
  const { call, next } = candidate
  const { targets, period, mood } = message
  const added = newOutages(candidate, readerContext)
  const day = added[0] && (await dayInPastPeriod(message, readerContext))
  return wouldCall(name, { target: targets[0] && next?.question?.facts.target?.toString(), period }, readerContext, {
    outages: printOutages([
      ...toldOutages(name, readerContext),
      ...added.map((each) => (day ? { ...each, day } : each)),
    ]),
    imagined: added[0] && (day || mood === 'hypothetical') ? 'yes' : '',
    uptime: call.form === 'observed' ? 'yes' : '',
    alone: added[0] && (targets[0] || standsAlone(message)) ? printJson(call) : '',
  })
}

const SAVED_TARGET: Rule = {
  name: 'a question takes the saved SLO',
  after: ['guess'],
  catches: '/slo set api 99.9 || ^2% errors, when do we run out?',
  leaves: '/slo set api 99.9 || ^2% errors at 99.5, when do we run out?',
  async apply(candidate, message, readerContext) {
    const { call, next, ask } = candidate
    const { thread, context } = readerContext
    const saved = (isOurs(call) || next?.question) && !message.targets[0] && savedSloOf(message, readerContext)
    if (!saved) return undefined
    const { slo } = saved
    const question = next?.question
    if (!slo || ask || !(call.command === 'budget' || call.form === 'table'))
      return question && thread.question?.isSaved
        ? { ...candidate, next: { question: { ...question, isSaved: true } } }
        : undefined
    const isSame = thread.about?.raw.name === slo.name
    const target = (isSame && !call.raw.each && thread.scenario?.target) || slo.target
    const window = call.raw.window ?? windowAsTyped(slo)
    // The thread only remembers a saved SLO's last incident, which is no balance.
    const isOfLastIncident =
      thread.question?.isSaved && question?.facts.outages?.[0] && !newOutages(candidate, readerContext)[0]
    const own = isOfLastIncident && call.raw.left ? withArguments(call, { left: '' }) : call
    const raw = { ...own.raw, ...(call.form !== 'rate' && { target }), window }
    const facts = { ...question?.facts, target: Number.parseFloat(target), window }
    return {
      ...candidate,
      ...(await withRecord({ ...call, raw }, slo, context)),
      ...(own !== call && { carried: [] }),
      next: {
        question: { wanted: 'budget', ...question, facts, isSaved: true },
        ...(!isSame && { about: sloCall('would', { name: slo.name }) }),
      },
    }
  },
}

const UNNAMED: Rule = {
  name: 'a calculation takes what it lacks from the record',
  after: ['guess'],
  catches: '/slo set api 99.9 || /slo set web 99 || ^2% errors, when do we run out?',
  leaves: '/slo set api 99.9 || /slo set web 99 || ^2% errors at 99.5, when do we run out?',
  async apply({ call, ask, unread = [], next }, message, readerContext) {
    const saved = !ask && canUseRecord(call) && savedSloOf(message, readerContext)
    if (!saved || (saved.name && !saved.slo)) return undefined
    // A credit may as well be a vendor's, so only a name makes it ours.
    const lacksValues =
      call.form === 'sla-credit'
        ? message.names[0]
        : call.command === 'budget' && !call.raw.target && !['left', 'rate'].includes(call.form)
    if (!lacksValues) return undefined
    return { ...(await calculationOn(saved.name, call, readerContext, message.period)), unread, ...(next && { next }) }
  },
}

/** Completes a language model's calculation from the one SLO that the message names, unless it's about another target. */
export async function withNamedRecord(
  candidate: Candidate,
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate> {
  const { call, ask } = candidate
  const [name, other] = message.names
  const slo = name && !other && !ask && findName(name, readerContext.slos)
  const isOfIt = slo && Number.parseFloat(call.raw.target ?? slo.target) === Number(slo.target)
  // What's left after outages is the ledger's to say, and the model has its own calls for that.
  if (!isOfIt || call.form === 'left' || call.form === 'table') return candidate
  const filled: Candidate | undefined = await orQuestionBack(() =>
    withRecord(call, slo, readerContext.context, message.period),
  )
  return { ...candidate, ...filled, readings: [...(candidate.readings ?? []), ...(filled?.readings ?? [])] }
}

export const SAVED_SLO_RULES: readonly Rule[] = [TYPED, FROM_LEDGER, SAVED_TARGET, UNNAMED]
