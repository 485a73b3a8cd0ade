// The calls for questions about a review's figures: its cost, a verdict, and the time between two steps.

import type { Call, Raw } from '../../../core/call.ts'
import { defined, homeCall, sloCall } from '../../../core/call.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { OF_BUDGET } from '../../../sentences/cues.ts'
import { ASKS_WHEN, RECOVERS, SERVICE_RETURNS, turnedForFreeze } from '../../../sentences/record/topic.ts'
import { verdictMeasure } from '../../../sentences/yes-or-no/holds.ts'
import { claimAsked } from '../../../sentences/yes-or-no/question.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { periodIn } from '../../../values/period.ts'
import { namedEventIn } from '../../../values/review/named-event.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { type ChatValue, wordSet } from '../../../values/scan/chat-words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { words } from '../../../values/scan/words.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { COMPONENT, REMEDY } from '../../../values/timeline/words.ts'
import { blankOut, targetsIn, typedTarget } from '../../../values/values.ts'
import { eventsFor, matchingLines } from '../../features/review/calls.ts'
import {
  affectedService,
  budgetLeftCall,
  hasSeveralServices,
  isRunning,
  linesOfKind,
  totalDowntime,
  utcText,
} from '../../features/review/reading.ts'
import { analyse } from '../analyse.ts'
import { type MessagePart, SURE } from '../tagger/parts.ts'
import { pointedAt } from '../topic/incident.ts'
import { isAboutSomethingElse } from './asked.ts'
import { lengthOption } from './slot-options.ts'
import type { Tagged } from './tagged.ts'
import { todaysBalance } from './unsaved-target.ts'

/** The target and the period that a question names. */
export function objectiveAsked(part: MessagePart, tagged: Tagged): Raw {
  // In "did we break the SLA? It's 99.95 monthly", they stand beside the question.
  const isBeside =
    tagged.message.targets[0] && tagged.parts.every((each) => each.from === part.from || each.kind === 'slo')
  const text = isBeside ? tagged.message.text : part.text
  const { targets, period, values } = analyse(text, tagged)
  const said = words(text)
  const calendar = said.includes('calendar') && !said.includes('last') ? said[said.indexOf('calendar') + 1] : undefined
  const named = values.find(({ kind }) => kind === 'period')?.text
  return defined({ target: targets[0] && typedTarget(targets[0]), period: calendar ?? period ?? named })
}

export function measureCall(what: string, { review, message }: Tagged, raw: Raw = {}): Call {
  const pointed = review.incidents[1] && pointedAt(message.masked, review)
  return sloCall('measure', { what, nth: pointed ? `${review.incidents.indexOf(pointed) + 1}` : undefined, ...raw })
}

/** Whether a question has a length, a time or a share, which a plain figure would ignore. */
function hasOwnValue({ text }: MessagePart, { review }: Tagged): boolean {
  const rest = blankOut(text, compact([...targetsIn(text), periodIn(text)]))
  const isKnown = (value: ChatValue): boolean =>
    value.kind === 'length' && 1000 * value.seconds === totalDowntime(review)
  return chatValuesIn(rest).some((value) => ['time', 'length', 'share'].includes(value.kind) && !isKnown(value))
}

export function figureCall(what: string, part: MessagePart, tagged: Tagged): Call | undefined {
  const isFarFetched = part.chance < SURE && hasOtherTopic(part.text) && !OF_BUDGET.test(part.text.replace('cost', ''))
  if (isFarFetched || hasOwnValue(part, tagged) || isAboutSomethingElse(part.text, tagged)) return undefined
  return measureCall(what, tagged, objectiveAsked(part, tagged))
}

/** "When is checkout back?" is about the service, and neither about its budget nor about an outage that is over. */
export const asksForecast = ({ message: { masked } }: Tagged): boolean =>
  ASKS_WHEN.test(masked) && SERVICE_RETURNS.test(masked)

function leftCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const { review, message } = tagged
  const call = figureCall('left', part, tagged)
  if (!call || review.slo) return call
  // Without a saved SLO, a period would be taken as the kind of window around the incident. The calculator takes it as it's named.
  if (call.raw.period && !call.raw.target && review.subject.target) return undefined
  return todaysBalance(call, message, review.subject) ?? call
}

/** In "it could take an hour. Where would that put us?", the length is imagined, and the real balance would ignore it. */
function supposesValue(part: MessagePart, tagged: Tagged): boolean {
  const { message, parts } = tagged
  const rest = blankOut(
    message.text,
    parts.filter(({ kind }) => kind !== 'planned' && kind !== 'note'),
  )
  return words(part.text).includes('would') && hasOwnValue({ ...part, text: rest }, tagged)
}

/** What's left answers neither when it comes back, nor how many outages of some length fit. */
function costDetail({ detail, text }: MessagePart): string {
  if (detail !== 'left') return detail
  if (text.search(ASKS_WHEN) === 0 && RECOVERS.test(text)) return 'back'
  const [how, many] = words(text)
  return how === 'how' && many === 'many' && chatValuesIn(text)[0]?.kind === 'length' && !periodIn(text)
    ? 'again'
    : detail
}

export function costCall(part: MessagePart, tagged: Tagged): Call | undefined {
  if (supposesValue(part, tagged)) return sloCall('remark', { text: tagged.message.unquotedText, kind: 'what-if' })
  // With one outage, "which of the two?" goes on with the terms that were just explained.
  if (part.detail === 'compare' && tagged.thread.term && !tagged.review.incidents[1]) return undefined
  switch (costDetail(part)) {
    case 'met':
      return figureCall(verdictMeasure(analyse(`${part.text}?`, tagged)), part, tagged)
    case 'left':
      return leftCall(part, tagged)
    case 'before':
      return tagged.message.period ? leftCall(part, tagged) : figureCall('before', part, tagged)
    case 'back':
      if (asksForecast(tagged)) return homeCall('no-forecast')
      // "How long until we blow it?" looks ahead too, and the balance of a running outage says that.
      if (isRunning(tagged.review) && !RECOVERS.test(part.text)) return leftCall(part, tagged)
      // The other intents go on from the last what-if.
      return tagged.thread.scenario?.outages ? undefined : figureCall('recovery', part, tagged)
    case 'again': {
      const [each, other] = chatValuesIn(part.text)
      return each?.kind === 'length' && !other && !periodIn(part.text)
        ? measureCall('fits', tagged, { ...objectiveAsked(part, tagged), length: lengthOption(each.seconds) })
        : figureCall('again', part, tagged)
    }
    default:
      return figureCall(part.detail || 'cost', part, tagged)
  }
}

export function creditCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const { targets, values } = tagged.message
  const asksVerdict = targets[0] && ['met', 'missed'].includes(claimAsked(analyse(`${part.text}?`, tagged)) ?? '')
  if (asksVerdict) return costCall({ ...part, detail: 'met' }, tagged)
  return values[0] ? undefined : measureCall('credit', tagged)
}

export function deployCall(part: MessagePart, tagged: Tagged): Call {
  const [{ text }, { review }] = [part, tagged]
  // "Can we still do the 10 minute upgrade?" spends that much more.
  const values = chatValuesIn(text)
  const [length, day] = [values.find((each) => each.kind === 'length'), values.find((each) => each.kind === 'day')]
  if (
    length &&
    !length.relation &&
    length.seconds < 86_400 &&
    hasOwnValue(part, tagged) &&
    !text.slice(0, length.from).endsWith(' in ')
  )
    return sloCall('what-if', { another: lengthOption(length.seconds), on: day?.day })
  if (text.search(ASKS_WHEN) === 0) {
    const ofOneService = !hasSeveralServices(review) && budgetLeftCall(review, { recovery: 'yes', deploy: 'yes' })
    return ofOneService || measureCall('recovery', tagged)
  }
  const call = measureCall('deploy', tagged)
  return turnedForFreeze(call, text) ?? call
}

/** The words on each side of a question such as "how long from the page to the rollback?". */
function sidesOf(text: string): [from: string, to: string] {
  const said = text.replace('?', '').split(' ')
  const lead = said.findIndex((word) => ['from', 'between', 'after'].includes(word))
  const joint = said.findIndex(
    (word, at) => at > lead && ['to', 'and', 'until', 'till', 'before', 'did'].includes(word),
  )
  // "How long was it down after the rollback?" only names where to count from.
  const opening = namedEventIn(said.slice(0, lead).join(' ')).role === 'start' ? ['end'] : said.slice(0, lead)
  const to = joint < 0 && lead > 0 ? opening : said.slice(joint + 1)
  // In "how long did it take us to take the node out?", the step only begins after the first "to".
  const step = (lead < 0 && ownStep(text)) || to.filter((word) => word !== 'take').join(' ')
  return [said.slice(lead + 1, joint < 0 ? undefined : joint).join(' '), step]
}

/** Whether a phrase names something else than this milestone, be it in the timeline or not. */
function namesOtherEvent(said: string, milestone: string, { review }: Tagged): boolean {
  const { role, rest } = namedEventIn(said)
  if (role) return role !== milestone && (hasOtherTopic(rest) || COMPONENT.test(rest))
  const [event] = unlessRefused(() => eventsFor(said, review)) ?? []
  const { start, noticed } = cuesOf(said)
  const fits = milestone === 'start' ? start >= START.fault || (start === START.none && !hasOtherTopic(said)) : noticed
  return event?.line !== undefined || !fits
}

/** A line with one of these may only talk about its step. */
const NOT_TAKEN = wordSet('suggested suggests proposed proposes considered discussed should not')

/**
 * "How long did it take to roll back?" sounds like the recovery or the detection, but a line other than the recovery may have all of
 * those words. The service's name doesn't count.
 */
function stepCall(from: string | false, step: string, tagged: Tagged): Call | undefined {
  const { review } = tagged
  if (namedEventIn(step).role) return undefined
  const lines = matchingLines(step.replace(affectedService(review).name, ''), review, 1)
  // A fix may be kept twice, and only its line in the timeline has the time.
  const line = lines.find(({ happenedAt }) => happenedAt) ?? lines[0]
  // The time of the recovery, or of another restart, would pass for that of a step which nobody has told of.
  const isUntold = line ? words(line.text).some((word) => NOT_TAKEN.has(word)) : REMEDY.test(step)
  if (isUntold) return sloCall('recall', { question: step })
  return from && (line?.kind === 'fix' || (line?.happenedAt && (line.role !== 'end' || REMEDY.test(step))))
    ? measureCall('between', tagged, { from, to: step })
    : undefined
}

/** These open the words that a question counts from. */
const ORIGINS = wordSet('after once since from when following')

/** "roll back" of "how long did it take us to roll back after the alert?". */
function ownStep(text: string): string {
  const said = text.replace('?', '').split(' ')
  const verb = said.findIndex((word, at) => word === 'take' && said[at - 1] === 'it')
  const to = verb > 0 ? said.slice(verb, verb + 3).indexOf('to') : -1
  const step = to > 0 ? said.slice(verb + to + 1) : []
  const lead = step.findIndex((word) => ORIGINS.has(word))
  return step.slice(0, lead < 0 ? undefined : lead).join(' ')
}

/** "the alert" of "…to roll back after the alert?", or of "after the alert, how long…?". */
function countedFrom(question: string): string | undefined {
  const said = question.toLowerCase().split(' ')
  const lead = said.findIndex((word) => ORIGINS.has(word))
  const [clause = ''] = said
    .slice(lead + 1)
    .join(' ')
    .split(/[,?]/)
  return lead < 0 ? undefined : clause.split(' did ')[0]?.split(' to ')[0]
}

/** "How long did it take to restart it?" counts from the start, whatever the tagger supposes. But a sentence before it may name an origin. */
function originOf(question: string, isFromStart: boolean, { message, parts }: Tagged): string | false {
  return countedFrom(message.text) ?? ((isFromStart || (ownStep(question) !== '' && !parts[1])) && 'start')
}

/** In "to roll back from v42", the "from" is the step's own if its line has those words too. */
function hasOwnFrom(question: string, { review }: Tagged): boolean {
  const origin = `from ${countedFrom(question)}`
  const step = ownStep(question)
  if (step === '' || namedEventIn(origin).role) return false
  return matchingLines(step, review, 1).some(({ text }) => text.toLowerCase().includes(origin))
}

export function betweenCall({ text, detail }: MessagePart, tagged: Tagged): Call | undefined {
  // A length that follows from rates is a calculator's.
  if (scan(tagged.message.text).some(({ kind }) => kind === 'rate')) return undefined
  // Two days are the ends of a period in the ledger.
  if (chatValuesIn(text).filter(({ kind }) => kind === 'day')[1]) return undefined
  const [first, second] = chatValuesIn(text).filter((value) => value.kind === 'time')
  if (first && second) return measureCall('between', tagged, { from: first.text, to: second.text })
  if (tagged.review.incidents[1] && words(text).includes('between') && !words(text).includes('and'))
    return sloCall('measure', { what: 'between', from: 'the end of the first one', to: 'the start of the second one' })
  const namesMetrics = detail === 'start-end' && tagged.context.library.namesIn(text)[1] && words(text).includes('and')
  if (detail === '' || namesMetrics) return measureCall('metrics', tagged)
  const sides = sidesOf(text)
  // "From the vendor's call" names its own event, whichever end the tagger takes it for.
  const isNamed = (end: string, said: string): boolean =>
    !text.startsWith(sides[0]) && namesOtherEvent(said, end, tagged)
  const isFromStart = detail.startsWith('start') && !isNamed('start', sides[0])
  const hasOwnVerb = text.includes('it take')
  const since = originOf(text, isFromStart, tagged)
  const toStep = hasOwnVerb && stepCall(hasOwnFrom(text, tagged) ? 'start' : since, ownStep(text) || sides[1], tagged)
  if (toStep) return toStep
  if (isFromStart) {
    const { role } = namedEventIn(sides[1])
    if (detail === 'start-end' || sides[1] === 'it') return measureCall('length', tagged)
    // The tagger takes any such question for one about the detection, unless it knows the verb.
    if (hasOwnVerb && detail === 'start-detected' && role !== 'detected' && !cuesOf(sides[1]).noticed) return undefined
  }
  if (sides[1] === 'end') return measureCall('between', tagged, { from: sides[0], to: 'end' })
  // "How long did the rollback take?" names one step, and asks for both of its ends.
  if (!detail.startsWith('start') && !detail.startsWith('detected') && words(sides[0]).at(-1) === 'long')
    return measureCall('step', tagged, { to: sides[1] })
  const fixedAt = linesOfKind(tagged.review, 'fix').findLast(({ happenedAt }) => happenedAt)?.happenedAt
  const [from = '', to = ''] = detail.split('-').map((end, side) => {
    const said = sides[side] ?? ''
    const [event] = unlessRefused(() => eventsFor(said, tagged.review)) ?? []
    if (end === 'fix' && fixedAt && (!event?.line || event.role === 'end')) return utcText(fixedAt)
    // The page may have come after the detection.
    const isOwnLine = end === 'detected' && side === 0 && event?.line?.role === 'detected'
    return end === 'fix' || end === 'step' || (side === 0 && isNamed(end, said)) || isOwnLine ? said : end
  })
  return measureCall('between', tagged, { from, to })
}
