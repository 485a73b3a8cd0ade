// Outages and what-ifs on a saved SLO: "down 12 minutes, what's left?", "and for 99.95?", "if we'd fixed it 15 minutes sooner?".
//
// The thread keeps what was told and not logged, and the ledger what was logged, so nothing counts twice.

import { type Call, type defined, type Raw, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { IMAGINED, LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { ANOTHER, OF_BUDGET } from '../../../sentences/cues.ts'
import { SUPPOSES_ANEW, standsAlone } from '../../../sentences/last-sum.ts'
import { isWholeQuestion } from '../../../sentences/readers/in-thread.ts'
import { asksForMore, unplacedIn } from '../../../sentences/sums/budget-line.ts'
import { hasOwnTarget, threadSlo } from '../../../sentences/thread.ts'
import { hasDoubts } from '../../../values/outage/extent.ts'
import { printChange, printImpact, printOutages } from '../../../values/outage/print.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { foreignWords, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { ASKS_DEPLOY } from '../../../values/review/words.ts'
import { words } from '../../../values/scan/words.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { PARTIAL } from '../../../values/timeline/words.ts'
import { isTimed, namesDay, typedTarget } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import { isOnLedger, isReview, type Scenario } from '../../declarations/thread.ts'
import { hasOutage } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { inZoneOf, isSameSlo, tellsFurther, threadIncident, toldOutages } from '../topic/subject.ts'

const RECURRED =
  /(?<!(?:\bnot|n['’]?t|never) )\b(?:(?:happened|(?:was|were) down|broke|failed|crashed) (?:again|once more|a second time)|(?:had|there was) (?:another|a second) (?:one|outage|incident))\b|\b(?:what if|imagine|suppose) (?:it|that|this) happens (?:again|(?:once|twice) more)\b/i

/** "Can we still do the 10 minute upgrade?" */
const PLANS = /\b(?:can|could) (?:we|theservice) (?:still )?(?:do|take|run|fit|afford)\b|\broom for\b/i

/** The budget with the thread's unlogged outages and a scenario on top. */
export function wouldCall(
  name: string | undefined,
  scenario: Scenario,
  readerContext: ReaderContext,
  more: Parameters<typeof defined>[0] = {},
): Call {
  const { target, period, incident, change, instead, outages } = scenario
  return sloCall('would', {
    name,
    outages: printOutages(outages ?? toldOutages(name, readerContext)),
    target,
    period,
    incident: incident?.toString(),
    instead,
    as: change && printChange(change),
    imagined: outages && !scenario.isGuess ? 'yes' : undefined,
    apart: outages || readerContext.thread.subject?.isApart ? 'yes' : undefined,
    ...more,
  })
}

/** The SLO that a message is about, and the what-if values that it keeps or sets. */
interface Start {
  readonly name: string | undefined
  readonly scenario: Scenario
}

/** Undefined if the message is for a calculator, or has nothing to do with a saved SLO. */
function startOf(message: Message, readerContext: ReaderContext): Start | undefined {
  const { thread, slos } = readerContext
  const { text, targets, period } = message
  const isDetour = isOnLedger(thread.subject) && message.mood === 'hypothetical' && !thread.question?.facts.outages
  if (slos.length === 0 || text.length > LONGEST_SENTENCE || (hasOwnTarget(message, thread) && !isDetour))
    return undefined
  if (asksForMore(text, message.report) || targets[1] || standsAlone(message)) return undefined
  const isAnew = SUPPOSES_ANEW.test(text) || PLANS.test(message.masked)
  const name =
    (message.names[0] || !isOnLedger(thread.subject) ? message.name : undefined) ??
    (isAnew || thread.answered !== 'error-budget' ? undefined : thread.about?.raw.name) ??
    threadSlo(thread)
  const kept = !isAnew && isSameSlo(name, thread.about?.raw.name, readerContext) ? thread.scenario : undefined
  // "Down 12 minutes this week" says when it was, and not which window is meant.
  const isWindow =
    period !== undefined &&
    (message.report.outages.length === 0 || /^\d+h$|^calendar|^this (?:quarter|year)/i.test(period))
  return {
    name,
    scenario: { ...kept, ...(targets[0] && { target: typedTarget(targets[0]) }), ...(isWindow && { period }) },
  }
}

const isPlain = ({ masked }: Message): boolean =>
  foreignWords(masked).every((word) => isCommonWord(word) || IMAGINED.test(word) || ANOTHER.test(word))

export const deployOf = ({ text }: Message): Raw => (ASKS_DEPLOY.test(text) ? { deploy: 'yes' } : {})

/** Whether its outage comes on top of those before it. */
const adds = ({ masked, mood, report }: Message): boolean =>
  report.outages.length > 0 &&
  (ANOTHER.test(masked) ||
    (mood !== 'hypothetical' &&
      !/\b(?:no|sorry|actually|only|it was|that was|make)\b/i.test(masked) &&
      (/^\W*and\b[^?]*$/i.test(masked) || report.outages.some(({ day }) => day))))

export const TELL_OUTAGE: Intent = {
  name: "an outage that isn't logged",
  stage: 'ledger',
  catches: '/slo set api 99.9 || we lost 12 minutes, how bad is that?',
  leaves: '/slo set api 99.9 || pull the error logs from 08:30 to 08:40',
  propose(message, readerContext) {
    const start = startOf(message, readerContext)
    if (!start) return undefined
    const { report } = message
    const repeat = repeatCall(start.name, message, readerContext)
    if (repeat) return { call: repeat }
    const maintenance = maintenanceCall(start.name, message, readerContext)
    if (maintenance) return { call: maintenance }
    if (!givesOutage(message, readerContext)) return undefined
    const isPlan = PLANS.test(message.masked)
    // What is planned for a day is charged to today's budget.
    const outages = isPlan
      ? report.outages.map(({ seconds, percent }) => omitUndefined({ seconds, percent }))
      : report.outages
    const call = wouldCall(start.name, scenarioWith(outages, start, message, readerContext), readerContext, {
      ...(isPlan ? { deploy: 'yes' } : deployOf(message)),
      imagined: supposes(message) ? 'yes' : '',
      apart: ANOTHER.test(message.masked) || supposes(message) ? 'yes' : '',
    })
    if (report.problem) return { call, ask: report.problem.offering([], { call }) }
    // Without a share the cost is an upper bound, so a vague one needs no question.
    if (!hasDoubts(message) || isPlan) return { call, unread: report.aside }
    return questionCandidate(unplacedIn(report.doubts, outages, call))
  },
}

/** Maintenance that lies ahead is a what-if, so nobody has to confirm that it happened. */
function maintenanceCall(named: string | undefined, message: Message, { slos }: ReaderContext): Call | undefined {
  const { text, asks, values } = message
  const name = named ?? (slos[1] ? undefined : slos[0]?.name)
  const [length, other] = values.filter(({ kind }) => kind !== 'day')
  if (!name || !asks || length?.kind !== 'length' || other || !words(text).includes('maintenance')) return undefined
  const isAhead = partsOf(text).some(({ detail, chance }) => detail === 'extra' && chance >= LIKELY)
  const [outage, second] = message.report.outages
  const isOnce = outage?.seconds === length.value && !outage.times && !second && !outage.percent
  return isAhead && isOnce ? sloCall('what-if', { name, another: `${length.value}s` }) : undefined
}

/** A what-if, or planned work. */
export const supposes = ({ mood, masked }: Message): boolean => mood === 'hypothetical' || PLANS.test(masked)

/** For "it happened again" without a time or a length. */
function repeatCall(name: string | undefined, message: Message, readerContext: ReaderContext): Call | undefined {
  const { masked, mood, values } = message
  const { subject, about } = readerContext.thread
  if (values.some(isTimed) || !RECURRED.test(masked)) return undefined
  if (mood === 'hypothetical' && hasOutage(subject))
    return sloCall('what-if', { times: /twice/i.test(masked) ? '3' : '2' })
  return (
    about &&
    wouldCall(name, {}, readerContext, { again: 'yes', apart: 'yes', imagined: supposes(message) ? 'yes' : '' })
  )
}

/** Whether the lengths in the message are downtime of a saved SLO. */
function givesOutage(message: Message, { thread }: ReaderContext): boolean {
  const { masked, names, report, mood } = message
  if (report.outages.length === 0 || (mood === 'order' && !/^\W*add\b/i.test(masked))) return false
  // A question that brings its own target is only about a saved SLO if it names it, or imagines it.
  if (message.targets[0] && names.length === 0 && !(thread.about && supposes(message))) return false
  // These lengths lie ahead, or are a part of the budget.
  if (/\b(?:in|me|us|wait) \d|\d ?\w+ left|\balready (?:used|spent)/i.test(masked)) return false
  if (names[0] || PLANS.test(masked) || OF_BUDGET.test(masked.replace(/minutes/i, ''))) return true
  if (!message.asks && PARTIAL.test(masked) && cuesOf(masked).start >= START.fault) return true
  if (supposes(message) && (!hasOutage(thread.subject) || TROUBLE.test(masked))) return true
  return isPlain(message) && (thread.about !== undefined || TROUBLE.test(masked))
}

/** The scenario with the message's outages, after the earlier ones that still count. */
function scenarioWith(
  outages: readonly Outage[],
  { name, scenario }: Start,
  message: Message,
  readerContext: ReaderContext,
): Scenario {
  const isWhatIf = supposes(message)
  const before = (scenario.isGuess && scenario.outages) || toldOutages(name, readerContext)
  const isOnTop = adds(message) || (!isWhatIf && tellsFurther(message, before))
  const ofScenario = isOnTop && (isWhatIf || scenario.isGuess) && scenario.outages
  const earlier = ofScenario || (isOnTop || isWhatIf ? toldOutages(name, readerContext) : [])
  // A new fact ends a what-if on a logged incident.
  const { target, period } = scenario
  return { ...(isWhatIf ? scenario : { target, period }), outages: [...earlier, ...outages] }
}

export const OTHER_TARGET: Intent = {
  name: 'another target for a saved SLO',
  stage: 'ledger',
  catches: "/slo set api 99.9 || what's left? || and for 99.95?",
  leaves: '/slo set api 99.9 || ^what does 99.95 allow?',
  propose(message, readerContext) {
    const start = startOf(message, readerContext)
    if (!start || !message.targets[0]) return undefined
    const { report, names, asks, text } = message
    const isWhatIf = message.mood === 'hypothetical'
    const goesOn = readerContext.thread.about !== undefined || isOnLedger(readerContext.thread.subject)
    if (report.when !== '' || report.doubts[0] || report.aside[0] || report.change.percent !== undefined)
      return undefined
    if (names.length === 0 && !goesOn && !(isWhatIf && /\bour\b/i.test(text))) return undefined
    // "How many minutes a month is four nines?" is whole by itself, and the ledger has no part in it.
    const { question } = readerContext.thread
    if (!isWhatIf && !names[0] && asks && question && isWholeQuestion(text, readerContext.clock, question))
      return undefined
    // Under review, any other reader would leave out what the ledger has.
    const isReviewed =
      isOnLedger(readerContext.thread.subject) &&
      report.outages.length === 0 &&
      message.speech.term + message.speech.talk < 0.7
    return isWhatIf || isReviewed || (isPlain(message) && (asks || goesOn))
      ? { call: wouldCall(start.name, start.scenario, readerContext, deployOf(message)) }
      : undefined
  },
}

/** An outage in a plain form is a fact. Undefined if it may as well correct the thread's, or go on with a what-if. */
export function toldOutage(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { thread, slos } = readerContext
  const { report, masked, names, values } = message
  const [outage] = report.outages
  const isFurther = ANOTHER.test(masked)
  if (!outage || report.doubts[0] || report.problem || (isFurther && thread.scenario)) return undefined
  if (slos.length === 0 || hasOwnTarget(message, thread) || (isReview(thread) && !isOnLedger(thread.subject)))
    return isFurther && isReview(thread)
      ? { call: sloCall('tell', { when: report.when, share: printImpact(outage) }) }
      : undefined
  const name = names[0] ?? threadSlo(thread)
  // The thread's subject has no place for another SLO's outage, but a proposal has.
  if (isOnLedger(thread.subject) && !thread.subject?.hasOthers && !isSameSlo(name, thread.subject?.slo, readerContext))
    return undefined
  // A report with its own service and day takes nothing from an earlier sum.
  const isWhole = names[0] && values.some(namesDay) && !isFurther
  const told = isWhole && !isOnLedger(thread.subject) ? [] : toldOutages(name, readerContext)
  const hasLogged = threadIncident(thread) !== undefined && isSameSlo(name, threadSlo(thread), readerContext)
  const isNew = isFurther ? !thread.calculation : values.some(namesDay) || !(told[0] || (hasLogged && !message.asks))
  const raw = { outages: printOutages([...told, ...report.outages]), ...(isFurther && { apart: 'yes' }) }
  return isNew ? { call: wouldCall(name, {}, readerContext, raw), next: inZoneOf(report.outages, thread) } : undefined
}
