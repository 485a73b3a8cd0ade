// Where the built-in reader gives up on a message in a review, or leaves a part of it out, this puts up the buttons that it may have meant.
//
// It knows no patterns, and never writes or calculates: whatever it finds waits for a press.

import { parseQuestion } from '../concepts/question.ts'
import type { Call, Choice } from '../declarations/call.ts'
import { type Candidate, findForm } from '../declarations/command.ts'
import type { Scene } from '../declarations/context.ts'
import type { Message } from '../declarations/message.ts'
import { isReview } from '../declarations/thread.ts'
import { ANSWER } from '../english/thread/pending.ts'
import type { Decision } from '../english/understand.ts'
import { answerCall } from '../replies/calls.ts'
import { REQUESTS } from '../review/cannot.ts'
import { ofParts } from '../review/offer-lines.ts'
import { MOMENTS } from '../review/offer-values.ts'
import { hasOutage, threadReview } from '../review/review.ts'
import { sloCall } from '../slo/command-context.ts'
import { keywords } from '../values/review/keywords.ts'
import { kindOfLabel } from '../values/review/kinds.ts'
import type { Layout } from '../values/timeline/layout.ts'
import { roleOf } from '../values/timeline/roles.ts'
import { stampsIn } from '../values/timeline/stamps.ts'
import { findTimeline } from '../values/timeline/timeline.ts'
import { isShare } from '../values/values.ts'
import { assigned } from './actions.ts'
import { answers, areKept, gaveUp, isFact, isKnown } from './coverage.ts'
import { isOf, LIKELY, type PartKind, partsOf, SURE } from './parts.ts'
import { askAll, askAlso, askOne } from './questions.ts'
import { serviceIn } from './service.ts'
import type { Assigned, Setting, Step } from './setting.ts'
import { betweenCall, offered, stepFor } from './steps.ts'

/** In characters. */
const LONGEST = 1200
const MOST_STEPS = 8
/** The built-in reader often takes these for something else. */
const OFTEN_MISREAD: readonly PartKind[] = [
  'whatif',
  'between',
  'prevent',
  'history',
  'deploy',
  'log',
  'action',
  'task',
]

/** These forms only ask or guess themselves, and say so. */
const mayAsk = ({ call }: Step): boolean => ['prevent', 'remark'].includes(call.form)

async function stepsFor(parts: readonly Assigned[], setting: Setting): Promise<Step[]> {
  const steps = await Promise.all(parts.slice(0, MOST_STEPS).map((part) => stepFor(part, setting)))
  // Only the last step can ask back.
  return steps
    .filter((step) => step !== undefined)
    .filter(({ said }, at, all) => all.findIndex((each) => each.said === said) === at)
    .sort((a, b) => Number(mayAsk(a)) - Number(mayAsk(b)))
}

/** @param instead what the reader would have done */
async function offer(
  parts: readonly Assigned[],
  instead: readonly Choice[],
  setting: Setting,
): Promise<Call | undefined> {
  const steps = await stepsFor(parts, setting)
  const [step, second] = steps
  if (!step || parts.length > MOST_STEPS) return undefined
  const isLookUp =
    step.call.command === 'concept' && instead.length === 0 && parts.every(({ chance }) => chance >= SURE)
  return second ? askAll(steps, instead) : mayAsk(step) || isLookUp ? step.call : askOne(step, instead, setting)
}

/** The parts that are worth a step. */
function likelyOf({ parts, message }: Setting): readonly Assigned[] {
  const hasOther = parts.some((part) => !isOf('statement', part) && part.chance >= SURE)
  const isImagined = message.mood === 'hypothetical' && parts.some(({ kind }) => kind === 'whatif')
  return parts.filter(
    (part, at) =>
      // Beside a value or a request, words that only may be a statement are mostly its reason: "I checked the graphs".
      (!parts[1] || part.chance >= (hasOther && isOf('statement', part) ? SURE : LIKELY)) &&
      part.kind !== 'other' &&
      (part.kind !== 'change' || parts.some(({ kind }) => kind === 'postmortem' || kind === 'log')) &&
      (part.kind !== 'action' || keywords(part.text).some((word) => !kindOfLabel(word))) &&
      !(isFact(part) && (isImagined || parts.slice(at + 1).some(({ kind }) => kind === part.kind))),
  )
}

/** Whether a part is reason enough to put up buttons in place of the reader's reply. */
function outweighs({ form, raw }: Call, part: Assigned): boolean {
  if (form === 'remark') return true
  // "I can't do that" and "I can't see that" are answers of a kind.
  if (raw.what === 'do' || form.startsWith('no-'))
    return part.chance >= SURE && (isOf('statement', part) || OFTEN_MISREAD.includes(part.kind))
  return part.chance >= (isOf('request', part) ? SURE : LIKELY)
}

/** The reader's offer of what a value could be, with a better guess if it has none of its own. */
function ofOneValue(call: Call, part: Assigned, { message }: Setting): Call {
  if (part.kind === 'outage' && part.chance >= SURE && stampsIn(part.text)[0]?.until?.day)
    return sloCall('remark', { text: part.text })
  const isOfMoment = (kind?: string): boolean => MOMENTS.some((each) => each === kind)
  if (call.form === 'remark' && isOfMoment(call.raw.kind)) return call
  const kind = isOfMoment(part.kind) ? part.kind : part.kind === 'event' ? 'timeline' : undefined
  return sloCall('remark', { text: message.own, kind })
}

async function inPlaceOfNothing({ call }: Candidate, setting: Setting): Promise<Call | undefined> {
  const { message } = setting
  const isOffer = call.form === 'remark'
  const all = likelyOf(setting)
  const likely = all.some((part) => outweighs(call, part)) ? all : []
  const [only, other] = likely
  if (call.raw.kind === 'what-if' && !other && !(only && isOf('statement', only) && only.chance >= SURE)) return call
  // A review's first time is mostly when it began, whatever else its sentence tells.
  const isFirstTime = setting.review.incidents.length === 0 && stampsIn(message.own)[0] && !likely.some(isFact)
  if (isFirstTime && setting.parts[0] && likely.every(({ chance }) => chance < SURE))
    return ofOneValue(call, { ...setting.parts[0], kind: 'start' }, setting)
  const [guess] = all
  if (!only && guess && call.form === 'cannot' && guess.kind in REQUESTS)
    return sloCall('cannot', { ...call.raw, first: guess.kind })
  if (!only || (isOffer && !other && ofParts(message.own, setting.review)[0])) return undefined
  if (only && !other && (isFact(only) || only.kind === 'event') && only.kind !== 'day' && message.values[0])
    return ofOneValue(call, only, setting)
  // A value that no part has taken may be the incident's after all.
  const [field] = isOffer && !likely.some(isFact) ? offered(message.own, 'note', setting) : []
  const isOfValue = ['note', 'title', ...(message.values.some(isShare) ? ['impact'] : [])]
  if (field && only && !other && (only.chance < LIKELY || isOfValue.includes(only.kind))) return call
  return offer(likely, field && field.call.form !== 'note' ? [field] : [], setting)
}

/** The reader has taken a statement or a request for something else. What it would write is left to the guard for writes. */
function isMisread(call: Call, left: readonly Assigned[], { message, context }: Setting): boolean {
  if (call.form === 'what-if') return left.some(({ kind }) => kind === 'whatif')
  if (findForm(context.commands, call)?.changes) return false
  const isSearch = call.command === 'concept' || ['similar', 'prevent'].includes(call.form)
  return isSearch || !message.own.includes('?') || left.some(({ kind }) => OFTEN_MISREAD.includes(kind))
}

/** The reader's call, without the words around a question about a term, and without "go ahead" as the cause of what's logged. */
function withoutTalk(call: Call, { parts, message }: Setting): Call {
  const { note, query, ...values } = call.raw
  if (call.form === 'log' && note && !message.text.includes(`: ${note}`) && parts.every(({ kind }) => kind === 'log'))
    return { ...call, raw: values }
  const [term, between] = ['term', 'between'].map((each) =>
    parts.find(({ kind, chance }) => kind === each && chance >= SURE),
  )
  const own = between && call.raw.what === 'between' ? betweenCall(between.text) : undefined
  if (own?.raw.from && own.raw.to) return { ...call, raw: { ...call.raw, ...own.raw } }
  const isAmidTalk = term && query?.includes('?') && /[.?!] /.test(query.replace(term.text, ''))
  return isAmidTalk && parseQuestion(term.text).asks && parseQuestion(term.text).subject[0]
    ? answerCall({ query: term.text })
    : call
}

async function besideAnswer(read: Candidate, setting: Setting): Promise<Candidate | Call | undefined> {
  const { call, ask } = read
  const { parts, context } = setting
  const [sure, likely] = [parts.filter(({ chance }) => chance >= SURE), likelyOf(setting)]
  if (call.form === 'note')
    return areKept(call, sure, setting) ? undefined : offer(likely, [{ label: 'Keep it as I typed it', call }], setting)
  const left = likely.filter((part) => part.chance >= SURE && !answers(call, part, setting))
  if (ask) {
    const isBeside =
      left.some(({ kind }) => OFTEN_MISREAD.includes(kind) && kind !== 'action') ||
      likely.filter((part) => part.chance >= SURE && !isOf('statement', part) && part.kind !== 'action').length > 1
    return isBeside && ask.code !== 'confirm' ? offer(likely, [], setting) : undefined
  }
  const isAnswered = parts.some((part) => answers(call, part, setting))
  if (left[0] && !isAnswered && isMisread(call, left, setting)) return inPlaceOfNothing(read, setting)
  // An answer would be out of date if what comes before it in the message is done afterwards.
  const [first] = likely
  const isStale =
    first &&
    left.includes(first) &&
    ['log', 'start', 'end'].includes(first.kind) &&
    !findForm(context.commands, call)?.changes
  const plan = isAnswered && isStale ? await stepsFor(likely, setting) : []
  if (plan[1] && plan.length === likely.length) return askAll(plan, [])
  const rest = left.filter(
    (part) => (isAnswered || !isOf('request', part)) && !(call.command === 'concept' && part.kind === 'prevent'),
  )
  return { ...read, call: withoutTalk(call, setting), ...askAlso(await stepsFor(rest, setting)) }
}

/** A story's lines are its sentences with a time, and the detection among them may not say so in the usual words. */
const leftOfStory = ({ entries }: Layout, { parts }: Setting): readonly Assigned[] =>
  parts.filter((part, at) => {
    if (part.chance < SURE) return false
    if (part.kind !== 'detected')
      return isOf('statement', part) && !entries.some(({ text }) => text.includes(part.text))
    const isEarly = parts.slice(at).some(({ kind }) => kind === 'start')
    return isEarly || !stampsIn(part.text)[0] || roleOf(part.text) !== 'detected'
  })

/** Outside a review, what the reader couldn't place may begin one: an outage with its times, or a statement about the thread's. */
function opensReview(read: Candidate, message: Message, { thread }: Scene): boolean {
  if (message.asks || !(gaveUp(read) || read.call.command === 'concept' || (read.ask && !hasOutage(thread.subject))))
    return false
  const isTold = hasOutage(thread.subject)
  if (!isTold && !message.values.some(({ kind }) => kind === 'time' || kind === 'range')) return false
  const kinds = isTold ? ['cause', 'fix', 'lesson', 'action'] : ['start', 'outage']
  // The reader asks back only if it has seen an outage too.
  const isSeen = read.ask && gaveUp(read) && !isTold && !message.text.includes('\n')
  return !!isSeen || partsOf(message.text).some(({ chance, kind }) => chance >= SURE && kinds.includes(kind))
}

/** The reader's decision, or a question in its place or beside it. */
export async function withSuggestion(read: Decision, message: Message, scene: Scene): Promise<Decision> {
  const { call, steps } = read
  const isSettled = !gaveUp(read) && (!isKnown(call) || steps[0]?.name === ANSWER.name)
  if (!scene.context.asker.conversation || isSettled || message.text.length > LONGEST) return read
  const paste = call.form === 'note' && call.raw.kind ? findTimeline(message.text) : undefined
  const isOurs = paste
    ? paste.isProse
    : isReview(scene.thread) || call.form === 'remark' || opensReview(read, message, scene)
  const parts = isOurs ? assigned(partsOf(message.text), message.text) : []
  if (parts.length === 0) return read
  const setting = { ...scene, message, parts, review: await threadReview(scene.context) }
  const found = paste
    ? { ...read, ...askAlso(await stepsFor(leftOfStory(paste, setting), setting)) }
    : await (gaveUp(read) ? inPlaceOfNothing : besideAnswer)(read, setting)
  const candidate: Candidate | undefined = found && ('call' in found ? found : { call: found })
  const isSame = !candidate || (candidate.call === call && !candidate.also)
  const decided = isSame
    ? read
    : { ...candidate, steps: [...steps, { name: 'the parts of the message are suggested', candidate }] }
  const service = scene.slos[0] ? undefined : serviceIn(setting)
  return service ? { ...decided, next: { ...decided.next, service } } : decided
}
