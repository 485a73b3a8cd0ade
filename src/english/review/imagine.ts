// What-ifs on the incident under review: "if we'd been done 10 minutes quicker?", "and with 10%?".

import { defined, type Raw, sloCall } from '../../declarations/call.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { OutageChange } from '../../declarations/outage.ts'
import { omitUndefined } from '../../declarations/question.ts'
import { isReview, type Scenario, type Thread } from '../../declarations/thread.ts'
import { hasOutage } from '../../features/review/record/review.ts'
import { readReport } from '../../values/outage/report.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { foreignWords, isCommonWord } from '../../values/outage/vocabulary.ts'
import { periodIn } from '../../values/period.ts'
import { pointerIn } from '../../values/pointer.ts'
import { namedEventIn } from '../../values/review/named-event.ts'
import { inMinutes } from '../../values/slo-answers.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { targetsIn, typedTarget, withoutDenied } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { asksForMore } from '../readers/outage-budget.ts'
import { ANOTHER, CORRECTS, ENDED } from '../slo/subject.ts'
import { deployOf } from '../slo/what-if.ts'
import { SUPPOSES_ANEW } from '../thread/question.ts'
import { BY_DAYTIME } from './asked.ts'
import { changeOptions, isAfterWhatIf, whichIncident } from './revise.ts'

/** "And with 10%" tries a value, and doesn't say what happened. */
const TRIES = /^\W*(?:or|(?:and|what|how) (?:with|at|about)|(?:and )?(?:without|w\/o))\b/i
const AT_ONCE = /\b(?:right away|straight ?away|immediately|instantly|at once|from the start)\b/i
const REFERS_BACK = /\b(?:it|that|thing|outage)(?:'d| had| was| were| is| only| lasted| took)|\binstead\b/i

/** What a what-if changes. A time counts only if its words say that it's the start or the end. */
function imaginedChange(message: Message, { clock, thread }: ReaderContext): OutageChange | undefined {
  const { rest, ordinal, incident } = pointerIn(message.masked.replace(BY_DAYTIME, 'it'))
  if ((ordinal ?? incident) !== undefined && /\b(?:without|w\/o) it\b/i.test(rest)) return { factor: 0 }
  const text = inMinutes(withoutDenied(rest), thread)
  const { change, doubts, outages } = readReport(text, clock, [...targetsIn(text), ...[periodIn(text) ?? []].flat()])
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
  const role = namedEventIn(rest.split(/[,?]/).find((part) => part.includes(time)) ?? '').role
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
  async propose(message, readerContext) {
    const { masked, mood, targets, period } = message
    const { thread, slos } = readerContext
    const isPointed = slos.length > 0 && pointerIn(masked).incident !== undefined
    if (masked.length > LONGEST_SENTENCE || !(isPointed || (isReview(thread) && hasOutage(thread.subject))))
      return undefined
    const kept = SUPPOSES_ANEW.test(masked) ? {} : (thread.scenario ?? {})
    const goesOn = continuesWhatIf(masked, kept, thread)
    if (!(mood === 'hypothetical' || TRIES.test(masked) || goesOn) || targets[1]) return undefined
    const objective = {
      target: targets[0] ? typedTarget(targets[0]) : kept.target,
      period: period ?? kept.period,
      ...deployOf(message),
    }
    const detected = imaginedDetection(masked)
    if (detected) return { call: sloCall('what-if', { ...objective, detected }) }
    if (asksForMore(masked, message.report)) return undefined
    const change = imaginedChange(message, readerContext)
    // If the last what-if added an outage, the change may be for that one or for the real one.
    const hasImaginedOutage = !isPointed && kept.outages?.[thread.subject?.told.length ?? 0] !== undefined
    if ((goesOn && isUnclearNumber(message, change)) || (change && hasImaginedOutage))
      return { call: sloCall('remark', { text: inMinutes(message.unquotedText, thread), kind: 'what-if' }) }
    const options = change && (await whatIfOptions(message, change, kept, readerContext))
    return options && { call: sloCall('what-if', { ...options.which, ...objective, ...options.values }) }
  },
}

/** Whether a few words without a verb, such as "and 30?", try another value in the last what-if. */
function continuesWhatIf(text: string, kept: Scenario, thread: Thread): boolean {
  const isOpen = (kept.change ?? kept.outages) !== undefined && (isAfterWhatIf(thread) || !CORRECTS.test(text))
  return (
    isOpen &&
    foreignWords(text).every(isCommonWord) &&
    !/\b(?:was|were|ended|started|began|lasted|took|ran|hit|down|log)\b/i.test(text)
  )
}

/** When the incident is imagined to have been detected: at a clock time, or at its "start". */
function imaginedDetection(text: string): string | undefined {
  const [stamp, other] = stampsIn(text)
  if (!(stamp || AT_ONCE.test(text)) || other || ENDED.test(text) || namedEventIn(text).role !== 'detected')
    return undefined
  return stamp ? text.slice(stamp.from, stamp.to) : 'start'
}

/** After "20 minutes sooner", "and 30?" may be a difference or the whole length. */
function isUnclearNumber({ masked, targets, period }: Message, change: OutageChange | undefined): boolean {
  const isBare = !targets[0] && !period && /\d|half/.test(pointerIn(masked).rest) && !ANOTHER.test(masked)
  return isBare && (change?.endBy ?? change?.percent) === undefined
}

/** The options that say which incident is imagined differently, and how. Undefined if there's no such incident. */
async function whatIfOptions(
  message: Message,
  change: OutageChange,
  kept: Scenario,
  readerContext: ReaderContext,
): Promise<{ which: Raw; values: Raw } | undefined> {
  const { masked } = message
  const isSameIncident =
    kept.change !== undefined && pointerIn(masked).rest === masked && (kept.incident ?? kept.nth) !== undefined
  const lastIncident = defined(kept.incident ? { incident: String(kept.incident) } : { nth: kept.nth })
  const which = isSameIncident ? lastIncident : await whichIncident(message, change, readerContext)
  // A new time keeps the share that was imagined before, and a new share keeps the time.
  const { percent, of, ...time } = (isSameIncident && kept.change) || {}
  const { factor, ...whole } = { ...(change.percent === undefined ? omitUndefined({ percent, of }) : time), ...change }
  const values = factor === 0 ? { times: '0' } : changeOptions(omitUndefined({ ...whole, factor }), 'length')
  return which && { which, values }
}
