// Corrections ("it ended at 14:55", "my bad, 57 minutes") and what-ifs. Any other value is offered, in `fallback.ts`.

import { type Call, defined, type Raw, sloCall, withArguments } from '../../declarations/call.ts'
import type { Context, Scene } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { Change, Outage } from '../../declarations/outage.ts'
import { drop } from '../../declarations/question.ts'
import { openQuestion } from '../../declarations/question-back.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { isOnLedger, isReview, type Thread } from '../../declarations/thread.ts'
import { timedLine } from '../../features/review/editing/timed-line.ts'
import { namingOf } from '../../features/review/record/find.ts'
import { hasOutage, loggedOf, nearest, unloggedOf } from '../../features/review/record/review.ts'
import { editValues } from '../../features/slo/calls.ts'
import { applyChange } from '../../values/outage/change.ts'
import { noteStart } from '../../values/outage/clauses.ts'
import { readOutages } from '../../values/outage/options.ts'
import { printChange, printOutages } from '../../values/outage/print.ts'
import { BEGAN, readReport } from '../../values/outage/report.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { foreignWords, isCommonWord } from '../../values/outage/vocabulary.ts'
import { periodIn } from '../../values/period.ts'
import { pointerIn } from '../../values/pointer.ts'
import { momentIn } from '../../values/review/moments.ts'
import { inMinutes } from '../../values/slo-answers.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { hasTime, targetsIn, typedTarget, valuesIn, withoutDenied } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { asksForMore } from '../readers/outage-budget.ts'
import { mayAskToWrite, NOT_OVER, ORDERS_LOG } from '../slo/report.ts'
import { ANOTHER, CORRECTS, ENDED, hasOwnTarget, isSameSlo, threadIncident, threadSlo } from '../slo/subject.ts'
import { deployOf, wouldCall } from '../slo/what-if.ts'
import { SUPPOSES_ANEW } from '../thread/question.ts'
import { BY_DAYTIME, pointedAt, reviewFor } from './asked.ts'

/** The options of /slo edit or what-if. */
function optionsOf({ start, end, percent, of, planned, ...rest }: Change, option: 'when' | 'length'): Raw {
  const isWhole = rest.day !== undefined || valuesIn(start ?? '')[0]?.kind === 'range'
  const { share, planned: isPlanned } = editValues(drop({ percent, of, planned }))
  const time = isWhole
    ? { [option]: printChange(drop({ start, end, ...rest })) }
    : { start, end, [option]: printChange(rest) }
  return defined({ ...time, share, planned: option === 'when' ? isPlanned : undefined })
}

/** The options that say which incident. They're empty if the form has to ask, and undefined if there's none. */
async function whichOne(message: Message, change: Change, scene: Scene): Promise<Raw | undefined> {
  const { incident: named, ordinal, isPlural } = pointerIn(message.masked)
  const [name] = message.names
  const review = await reviewFor(message, scene)
  const pointed = review && pointedAt(message.masked, review)
  if (review && pointed) return namingOf(pointed, review)
  // The nearest time says nothing about which service is meant.
  if (review?.subject.hasOthers && !/^\d/.test(named ?? '')) return defined({ name })
  const isTold = review && loggedOf(review).length === 0 && !/^\d/.test(named ?? '')
  if (named !== undefined && !isTold) return defined({ incident: named, name })
  const last = threadIncident(scene.thread)
  if (ordinal !== undefined && !isTold) return undefined
  if (!review || (last && !review.subject.incidents.includes(last)))
    return last && isSameSlo(name, threadSlo(scene.thread), scene) ? { incident: String(last) } : undefined
  const { incidents, lines } = review
  const time = change.end ?? change.start
  if (isPlural && incidents.length > 1) return {}
  const latest = lines.length === 0 && (unloggedOf(review).at(-1) ?? incidents.find(({ number }) => number === last))
  const isTimed = time && incidents.every(({ clocked }) => clocked)
  const near = isTimed ? nearest(incidents, timedLine(time, review, scene.clock.zone).at) : latest
  const incident = incidents.length > 1 ? near : incidents[0]
  return incident ? namingOf(incident, review) : {}
}

const IS_ABOUT_IT =
  /\b(?:(?:it|that|this|one|outage|incident|duration)(?:'s| (?:\w+ly )?(?:was|is|lasted|took|hit|went|ran))|start(?:ed)?|began|end(?:ed)?|only|until)\b/i
const IS_ANOTHER = /\b(?:once more|again|another|too|as well|been|now|in \d+)\b|^(?:\d+\/\d+|100 ?%)\W*$/i

/** The change that a message makes, unless its value may belong to something else. */
function changeIn({ clauses }: Message, { thread, clock }: Scene): Change | undefined {
  const { rest } = pointerIn(
    clauses
      .map(({ masked }) => masked)
      .join(' ')
      .replace(BY_DAYTIME, 'it'),
  )
  const said = withoutDenied(rest).replace(/ +/g, ' ')
  const isForeign = foreignWords(said.replace(CORRECTS, '')).some(
    (word) => !isCommonWord(word) && !word.endsWith("n't"),
  )
  if (isForeign || IS_ANOTHER.test(said)) return undefined
  const corrects = CORRECTS.test(rest)
  const { change, doubts, aside, problem, outages, when } = readReport(corrects ? inMinutes(said, thread) : said, clock)
  // "It didn't start until 14:05" gives no end, and "no, 10:15" may correct any time.
  const isOpen = BEGAN.test(said) ? change.end && !change.start : change.start && !outages[0] && !IS_ABOUT_IT.test(said)
  const isWhole = !isOpen && !doubts[0] && !(aside[0] && !change.factor) && !outages[1] && !(problem && when === '')
  const isCorrection =
    corrects ||
    IS_ABOUT_IT.test(said) ||
    (ENDED.test(said) && !change.start) ||
    (!hasTime(said) && /\d|planned|count/.test(said))
  const isUsable = Object.keys(change).length > 0 && change.factor !== 0 && !(change.planned && change.seconds)
  return isWhole && isCorrection && isUsable ? change : undefined
}

const STATES_FACT = /\b(?:correction|actually|really|in (?:fact|truth|reality))\b/i

/** Undefined if the thread has no incident, or the value may be for something else that it has. */
export async function correction(message: Message, scene: Scene): Promise<Call | undefined> {
  const { thread, slos } = scene
  const { masked, names, text } = message
  const isPointed = slos.length > 0 && pointerIn(masked).incident !== undefined
  // A thread that only calculates has its own follow-ups.
  const hasIncident = isReview(thread)
    ? !hasOwnTarget(message, thread) || !isOnLedger(thread.subject)
    : threadIncident(thread) !== undefined
  if (!(isPointed || hasIncident) || proposedOutages(scene)) return undefined
  // Right after a what-if, a value may be for either.
  if (!isPointed && isAfterWhatIf(thread) && !STATES_FACT.test(text)) return undefined
  const other = names.find((name) => !isSameSlo(name, thread.undo?.raw.name ?? threadSlo(thread), scene))
  if (!isPointed && other !== undefined) {
    const incident = threadIncident(thread)?.toString()
    const moves = incident && message.values.length === 0 && CORRECTS.test(masked) && !message.asks
    return moves ? sloCall('edit', { incident, move: other }) : undefined
  }
  const change = !hasTime(text.slice(noteStart(text))) && changeIn(message, scene)
  const which = change && (await whichOne(message, change, scene))
  return change && which ? sloCall('edit', { ...which, ...optionsOf(change, 'when') }) : undefined
}

/** The incident that waits for a Yes. */
function offeredLog(context: Context): Call | undefined {
  const asked = openQuestion(context)
  const first = asked?.kind === 'choose' ? asked.choices.find(({ label }) => label === 'Yes') : asked
  return asked?.kind !== 'value' && first?.call.form === 'once' ? first.call : undefined
}

/** The outages of an offer to log them, or of the last answer's condition. */
function proposedOutages({ thread, clock, context }: Scene): readonly Outage[] | undefined {
  const { scenario } = thread
  const offered = offeredLog(context)
  if (offered) return unlessRefused(() => readOutages(offered.raw.when ?? '', clock))
  return scenario?.isGuess && isAfterWhatIf(thread) ? scenario.outages : undefined
}

export const AMEND: Intent = {
  name: 'correct an outage that is only proposed',
  stage: 'label',
  catches: '/slo set api 99.9 || we lost 12 minutes this morning, how bad is that? || no, it was 15',
  leaves: '/slo set api 99.9 || down 12 minutes || no, it was 15',
  propose(message, scene) {
    const { scenario, about } = scene.thread
    const offered = offeredLog(scene.context)
    const { masked } = message
    const proposed = mayAskToWrite(message) && !ORDERS_LOG.test(masked) && proposedOutages(scene)
    const last = proposed && !pointerIn(masked).incident && proposed.at(-1)
    if (!last) return undefined
    const isOver = last.running && !message.asks && ENDED.test(masked) && !NOT_OVER.test(masked)
    const end = message.values.find(({ kind }) => kind === 'time')?.text ?? 'now'
    const change = isOver ? { end } : changeIn(message, scene)
    if (!change) return undefined
    const outage = applyChange(last, change, scene.clock)
    const outages = proposed.with(-1, outage)
    if (!offered) return { call: wouldCall(about?.raw.name, { ...scenario, outages }, scene) }
    const { share, planned } = editValues(change)
    return { call: withArguments(offered, { when: printOutages(outages), ...defined({ share, planned }) }) }
  },
}

export const CORRECT: Intent = {
  name: 'correct an incident',
  stage: 'write',
  catches: '/slo set api 99.9 || log 20 minutes || my bad, make it 25 minutes',
  leaves: '/slo set api 99.9 || log 20 minutes || the meeting was 25 minutes',
  async propose(message, scene) {
    const call = mayAskToWrite(message) && !message.targets[0] && (await correction(message, scene))
    return call ? { call } : undefined
  },
}

const isAfterWhatIf = ({ scenario, answered = '' }: Thread): boolean =>
  (scenario?.change ?? scenario?.outages ?? scenario?.target) !== undefined &&
  /^(?:error-budget|review-offer|review-measure)$/.test(answered)

/** "And with 10%" tries a value, and doesn't say what happened. */
const TRIES = /^\W*(?:or|(?:and|what|how) (?:with|at|about)|(?:and )?(?:without|w\/o))\b/i
const AT_ONCE = /\b(?:right away|straight ?away|immediately|instantly|at once|from the start)\b/i
const REFERS_BACK = /\b(?:it|that|thing|outage)(?:'d| had| was| were| is| only| lasted| took)|\binstead\b/i

/** What a what-if changes. A time counts only if its words say that it's the start or the end. */
function imagined(message: Message, { clock, thread }: Scene): Change | undefined {
  const { rest, ordinal, incident } = pointerIn(message.masked.replace(BY_DAYTIME, 'it'))
  if ((ordinal ?? incident) !== undefined && /\b(?:without|w\/o) it\b/i.test(rest)) return { factor: 0 }
  const said = inMinutes(withoutDenied(rest), thread)
  const { change, doubts, outages } = readReport(said, clock, [...targetsIn(said), ...[periodIn(said) ?? []].flat()])
  const { day, ...values } = change
  if (Object.keys(values).length === 0 || doubts[0] || outages[1] || outages[0]?.running) return undefined
  if (
    outages[0] &&
    (ANOTHER.test(rest) || (!REFERS_BACK.test(rest) && (TROUBLE.test(rest) || !thread.scenario?.change)))
  )
    return undefined
  if (message.values.length === 0 && change.percent === 100 && !/\b(?:was|been|hit)\b/i.test(rest)) return undefined
  const time = outages[0] ? undefined : (change.end ?? change.start ?? change.at)
  if (time === undefined) return values
  const role = momentIn(rest.split(/[,?]/).find((part) => part.includes(time)) ?? '').role
  return role === 'end' || ENDED.test(rest.replace(/roll\w* back/i, '')) || /\bup (?:at|by)\b/i.test(rest)
    ? { end: time }
    : /\bit (?:had )?(?:started|beg[au]n)/i.test(rest)
      ? { start: time }
      : undefined
}

export const IMAGINE: Intent = {
  name: 'imagine an incident differently',
  stage: 'label',
  catches:
    "/slo set api 99.9 || log 14:02-14:49 || if we'd skipped the restart and been done 10 minutes quicker? || 20?",
  leaves: '/slo set api 99.9 || log 14:02-14:49 || what if we are down another 20 minutes?',
  async propose(message, scene) {
    const { masked, mood, targets, period } = message
    const { thread, slos } = scene
    const { incident: named } = pointerIn(masked)
    const isPointed = slos.length > 0 && named !== undefined
    if (masked.length > LONGEST_SENTENCE || !(isPointed || (isReview(thread) && hasOutage(thread.subject))))
      return undefined
    const kept = SUPPOSES_ANEW.test(masked) ? {} : (thread.scenario ?? {})
    const isOpen = (kept.change ?? kept.outages) !== undefined && (isAfterWhatIf(thread) || !CORRECTS.test(masked))
    const isFragment =
      foreignWords(masked).every(isCommonWord) &&
      !/\b(?:was|were|ended|started|began|lasted|took|ran|hit|down|log)\b/i.test(masked)
    if ((mood !== 'hypothetical' && !TRIES.test(masked) && !(isOpen && isFragment)) || targets[1]) return undefined
    const terms = {
      target: targets[0] ? typedTarget(targets[0]) : kept.target,
      period: period ?? kept.period,
      ...deployOf(message),
    }
    const [stamp, other] = stampsIn(masked)
    if ((AT_ONCE.test(masked) || stamp) && !other && !ENDED.test(masked) && momentIn(masked).role === 'detected')
      return { call: sloCall('what-if', { ...terms, detected: stamp ? masked.slice(stamp.from, stamp.to) : 'start' }) }
    if (asksForMore(masked, message.report)) return undefined
    const change = imagined(message, scene)
    // After "20 minutes sooner", "and 30?" may be a difference or the whole length.
    const isBare =
      isOpen && isFragment && !targets[0] && !period && /\d|half/.test(pointerIn(masked).rest) && !ANOTHER.test(masked)
    const hasOwnOutage = !isPointed && kept.outages?.[thread.subject?.told.length ?? 0] !== undefined
    if ((isBare && (change?.endBy ?? change?.percent) === undefined) || (change && hasOwnOutage))
      return { call: sloCall('remark', { text: inMinutes(message.own, thread), kind: 'what-if' }) }
    if (!change) return undefined
    const isSame =
      kept.change !== undefined && pointerIn(masked).rest === masked && (kept.incident ?? kept.nth) !== undefined
    const which = isSame
      ? defined(kept.incident ? { incident: String(kept.incident) } : { nth: kept.nth })
      : await whichOne(message, change, scene)
    // A new time takes the place of the one that was imagined before, and a new share leaves it.
    const { percent, of, ...time } = (isSame && kept.change) || {}
    const { factor, ...whole } = { ...(change.percent === undefined ? drop({ percent, of }) : time), ...change }
    const values = factor === 0 ? { times: '0' } : optionsOf(drop({ ...whole, factor }), 'length')
    return which && { call: sloCall('what-if', { ...which, ...terms, ...values }) }
  },
}
