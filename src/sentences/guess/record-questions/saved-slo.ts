// Lets a calculation without a target use the channel's SLO: its target, its window, and what its incidents have spent.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { canUseRecord } from '../../../features/budgets/missing-values.ts'
import { calculationOn, withRecord } from '../../../features/slos/calculations/from-record.ts'
import { windowAsTyped } from '../../../features/slos/objective.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import type { SloRow } from '../../../store/schema.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { findName } from '../../../values/slo-names.ts'
import { ANOTHER, LONGEST_SENTENCE, OF_BUDGET } from '../../analyse.ts'
import type { Scene } from '../../message.ts'
import { hasOwnTarget, threadSlo } from '../../thread.ts'
import type { Rule } from '../intent.ts'
import { isBudgetCall } from '../intents/budget-question.ts'
import { saysAny, standsAlone } from '../last-sum.ts'
import { offerToCount } from './what-if.ts'

/** Goes with a calculation from a message's own numbers, in a channel that has saved SLOs. */
const APART_FROM_LEDGER: Pick<Candidate, 'also'> = {
  also: {
    question: "That's from your numbers alone, without what's logged here.",
    label: "What's logged",
    call: sloCall('show'),
  },
}

const asksWhatIsLeft = hasAnyOf('left, remain, remains, remaining')
const isAboutUs = hasAnyOf('we, us, our, left, remain, remains, remaining')

interface SavedSlo {
  readonly name: string | undefined
  /** Undefined if there are several, or the name is that of another service. */
  readonly slo: SloRow | undefined
}

/**
 * The saved SLO that a message is about: the one that it names, the thread's, or the only one. Undefined if there's none, or the
 * thread has its own target.
 */
function savedSloFor(message: Message, { thread, slos }: Scene): SavedSlo | undefined {
  if (slos.length === 0 || message.text.length > LONGEST_SENTENCE || hasOwnTarget(message, thread)) return undefined
  const only = slos.length === 1 ? slos[0]?.name : undefined
  const name = message.names[0] ?? thread.subject?.slo ?? message.name ?? threadSlo(thread) ?? only
  return { name, slo: findName(name ?? '', slos) }
}

/** A message's outages on top of what the record has. Unless they're only imagined, a button counts them. */
function withOutages(name: string | undefined, outages: string, { mood, period }: Message): Candidate {
  const call = sloCall('what-if', { name, another: outages, period })
  return mood === 'hypothetical' ? { call } : { call, also: offerToCount(name, outages) }
}

/** Whether a message tries another target on the record, as "what would be left at 99.8?" does. "What would 99.99 allow per year?" doesn't. */
function triesOwnTarget({ masked, mood, period }: Message, slo: SloRow | undefined): boolean {
  // With "no downtime", the message has its own.
  if (saysAny(masked, ['no', 'not', 'zero'])) return false
  const supposes = mood === 'hypothetical' && period === undefined && (isAboutUs(masked) || saysAny(masked, ['if']))
  return (supposes && slo !== undefined) || asksWhatIsLeft(masked)
}

/**
 * Turns a calculation with its own target into a what-if on the record, if that's the SLO's target or the SLO is named. Otherwise its
 * outages get a note that the record is left out.
 */
function answerWithOwnTarget(candidate: Candidate, { slo, name }: SavedSlo, message: Message): Candidate | undefined {
  const { target, window, outages } = candidate.next?.question?.facts ?? {}
  // "How much would be left at 99.8?" has no downtime but the record's.
  if (!outages && target && triesOwnTarget(message, slo))
    return { call: sloCall('what-if', { name, target: `${target}`, period: message.period }) }
  // The SLO's own window needn't be named, so `period` is only set for another one.
  const period = window === (slo && windowAsTyped(slo)) ? undefined : window
  const isSavedObjective = slo && Number(slo.target) === target && period === undefined
  const isAboutSlo = slo && (isSavedObjective || message.names.length > 0)
  if (!isAboutSlo) return outages && { ...candidate, ...APART_FROM_LEDGER }
  if (!outages && message.names.length === 0) return undefined
  const raw = { name: slo.name, another: outages && printOutages(outages), period }
  const also = { question: "That's on top of what's on record.", label: 'Only my numbers', call: candidate.call }
  return { call: sloCall('what-if', { ...raw, target: isSavedObjective && outages ? undefined : `${target}` }), also }
}

/** A calculation without a target as a call on the record: a what-if if it has outages, and otherwise the SLO's own figure. */
function answerFromRecord({ call, next }: Candidate, { name }: SavedSlo, message: Message): Candidate | undefined {
  const outages = next?.question?.facts.outages
  const { masked, names, period, asks } = message
  const isOfBudget = OF_BUDGET.test(masked.replace('minutes', '')) || period !== undefined
  if (outages && (isOfBudget || TROUBLE.test(masked) || ANOTHER.test(masked)))
    return withOutages(name, printOutages(outages), message)
  // What a target allows is a general question, unless it names an SLO or is about "us".
  if (call.form === 'table' && names.length === 0 && !isAboutUs(masked)) return undefined
  if (!isOfBudget) return { call: homeCall(asks ? 'unsure' : 'quiet') }
  return { call: sloCall('show', { name, period, figure: call.form === 'observed' ? 'uptime' : undefined }) }
}

/** Answers a calculation of a saved SLO's budget or availability from the record, as for "what would 20 minutes offline cost?". */
const FROM_LEDGER: Rule<Scene> = {
  after: ['guess'],
  apply(candidate, message, scene) {
    const { call, next, ask, unread = [], windowNote } = candidate
    const saved = isBudgetCall(call) && !windowNote && !ask && savedSloFor(message, scene)
    const { outages, target, window, ...others } = next?.question?.facts ?? {}
    const hasOtherValues = Object.keys(next?.question ? others : call.raw).length > 0
    if (!saved || hasOtherValues || !['left', 'observed', 'table'].includes(call.form)) return undefined
    const saysTarget = message.targets.length > 0 || (target !== undefined && message.text.includes(`${target}`))
    if (saysTarget) return answerWithOwnTarget(candidate, saved, message)
    // "Down 3 hours in August, what's the uptime?" brings all that it needs.
    if (standsAlone(message) && message.names.length === 0) return { ...candidate, ...APART_FROM_LEDGER }
    // In a review, a length that no word adds may be its incident's, or a part of that.
    if (scene.review?.incidents.length && outages && !ANOTHER.test(message.masked))
      return { call: homeCall('unsure') }
    const answer = answerFromRecord(candidate, saved, message)
    return answer && { ...answer, unread }
  },
}

/** Whether a calculation needs figures from the record: a budget call without a target, or an SLA credit for a named SLO. */
const needsRecord = ({ command, form, raw }: Call, { names }: Message): boolean =>
  // A credit may as well be a vendor's, so only a name makes it ours.
  form === 'sla-credit' ? names.length > 0 : command === 'budget' && !raw.target && !['left', 'rate'].includes(form)

/** Gives a calculation what it lacks from the saved SLO, such as the target for "2% errors, when do we run out?". */
const SAVED_TARGET: Rule<Scene> = {
  after: ['guess'],
  async apply(candidate, message, scene) {
    const { call, next: { question } = {}, ask, also } = candidate
    const saved = !ask && !also && canUseRecord(call) && savedSloFor(message, scene)
    if (!saved || (saved.name && !saved.slo)) return undefined
    const { slo } = saved
    const needsTarget = message.targets.length === 0 && (call.command === 'budget' || call.form === 'table')
    if (!slo || !needsTarget) {
      const filled = needsRecord(call, message) && (await calculationOn(saved.name, call, scene, message.period))
      return filled ? { ...candidate, ...filled } : undefined
    }
    const facts = { window: windowAsTyped(slo), ...question?.facts, target: Number(slo.target) }
    const about = sloCall('show', { name: slo.name })
    // A follow-up on another SLO mustn't keep this one's target.
    const { target: _, ...raw } = call.raw
    return {
      ...candidate,
      ...(await withRecord({ ...call, raw }, slo, scene.context)),
      next: { question: { wanted: 'budget', ...question, facts, isSaved: true }, about },
    }
  },
}

/** Keeps a question on the team's own budget, such as "how far over budget are we?", from becoming a calculation without downtime. */
const OWN_COST: Rule<Scene> = {
  after: ['follow-up', 'guess'],
  apply({ call }, { masked, values }, { review, slos }) {
    const { target = '', outages } = call.raw
    if (call.command !== 'budget' || call.form !== 'left' || outages || !isAboutUs(masked)) return undefined
    const lacksTarget = review?.incidents.some(({ slo, objective }) => slo === null && objective === null)
    if (lacksTarget && target) return { call: sloCall('what-if', { target }) }
    const [slo, other] = slos
    const isSaved = slo && !other && Number(slo.target) === Number.parseFloat(target)
    return isSaved && values.length === 0 ? { call: sloCall('show', { name: slo.name }) } : undefined
  },
}

export const SAVED_SLO_RULES: readonly Rule<Scene>[] = [OWN_COST, FROM_LEDGER, SAVED_TARGET]
