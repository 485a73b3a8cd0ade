// Answers from the copy of a review. The reading of the thread comes first, as a question, and without an end there's no figure.

import { percentText } from '../../../assistant/talk/reading/phases.ts'
import { placeOf } from '../../../core/asker.ts'
import { allOf, type Call, type Choice, sloCall } from '../../../core/call.ts'
import { caveat, note, premise, ranked, withParts } from '../../../core/parts.ts'
import { talkText } from '../../../core/platform/history.ts'
import { compact, text } from '../../../core/reply.ts'
import { usualSlos } from '../../../slos/choose.ts'
import type { Context } from '../../declarations/context.ts'
import type { HeardTime } from '../../declarations/domain/heard.ts'
import type { Reply } from '../../declarations/reply.ts'
import type { Thread } from '../../declarations/thread.ts'
import { isVerdict } from '../review/channel/budgets.ts'
import { missingSloParts } from '../review/channel/other-channels.ts'
import { withLedgerFigures } from '../review/cost/ledger-figures.ts'
import { doubtOfValue } from '../review/facts/doubts.ts'
import { RUNNING } from '../review/facts/slots.ts'
import { toldOutageOf } from '../review/facts/told-outage.ts'
import type { Item } from '../review/imports/message-quotes.ts'
import { instantText } from '../review/imports/picked.ts'
import { OF_TIMES, opened } from '../review/offers/conditions.ts'
import { isDismissedHere } from '../review/outages/rows.ts'
import { placeSpells } from '../review/record/facts.ts'
import { loggedIncidents, unloggedIncidents } from '../review/record/review.ts'
import { loadSlos } from '../slo/command-context.ts'
import { isShareOpen } from '../slo/phases.ts'
import { type Copy, type HeardSlot, openEnd } from './copy.ts'
import { keepingCalls } from './keep.ts'
import { findLoggable } from './log-buttons.ts'
import {
  beginningText,
  quoteLines,
  readingText,
  reverseShare,
  shareDoubtText,
  sourceItems,
  timeText,
} from './quotes.ts'
import { ADD_LINES } from './thread-lines.ts'
import { showsLines } from './which-calls.ts'

/** What `answer.doubts` has for a figure that rests on the thread. */
const CONDITION = "That's if I've read this thread right."
/** An end with less of a chance isn't worth a button. */
const MAY_BE_END = 0.04
/** Beside **Still down** and **Change**, a row has room for this many times. */
const MOST_TIMES = 2

/** The answer to a question back is stored like any told value. The question is then answered again. */
const tellAndAsk = (label: string, told: Record<string, string>, call: Call): Choice => ({
  label,
  call: allOf([sloCall('facts', { ...told, ask: 'no' }), call]),
})

/** A question back, with the messages and the buttons that go with it. */
interface Question {
  readonly sentence: string
  readonly quotes: Copy['items']
  readonly choices: readonly Choice[]
}

/** That nobody has told of an end doesn't say that it's still down. Most threads just fall silent, and many alerts never resolve. */
function lacksEnd({ review }: Copy): boolean {
  const { facts } = toldOutageOf(review)
  const { from, to } = placeSpells(facts).at(-1) ?? {}
  return from !== undefined && to === undefined && !facts.isRunning
}

const withoutEnd = (copy: Copy, call: Call): Choice[] => [
  tellAndAsk('Still down', { end: RUNNING }, call),
  ...runnerUp(copy, call),
]

function endQuestion(copy: Copy, call: Call): Question {
  const { heard, review } = copy
  const { from = 0 } = placeSpells(toldOutageOf(review).facts).at(-1) ?? {}
  const room = MOST_TIMES - runnerUp(copy, call).length
  const likely = heard.ends.filter(({ at, chance }) => at > from && chance >= MAY_BE_END).slice(0, room)
  const ends = likely.map(({ at }) =>
    tellAndAsk(`Back at ${timeText(at, review)}`, { end: instantText(at, review) }, call),
  )
  return {
    sentence: "I can't find its end. When was it back?",
    quotes: [...heard.relapses.slice(-1), ...likely].map(({ source }) => source),
    choices: [...ends, ...withoutEnd(copy, call)],
  }
}

/** Whether somebody has told or kept an end that is later than this message, or has corrected the phases since it was written. */
function isDealtWith({ at }: Item, { record, items }: Copy, { caughtUp = 0 }: Thread): boolean {
  const { to } = placeSpells(toldOutageOf(record).facts).at(-1) ?? {}
  const [incident] = record.incidents
  if (!incident || to === undefined) return false
  const isLookingBack = (items[0]?.at ?? 0) > to
  return at <= Math.max(to, caughtUp) || (isLookingBack && Boolean(incident.phases))
}

/** What the thread leaves open of the outage's times. */
function openQuestion(copy: Copy, call: Call, { thread }: Context): Question | undefined {
  const { heard, review, record, isPart } = copy
  const { to } = placeSpells(toldOutageOf(review).facts).at(-1) ?? {}
  if (isPart)
    return record.incidents[0] && to !== undefined
      ? undefined
      : {
          sentence: "I could only read some of the messages, so I can't tell how long it was.",
          quotes: [],
          choices: [{ label: 'Catch up', call: sloCall('catch-up') }],
        }
  if (heard.phases && !isDealtWith(heard.phases, copy, thread))
    return {
      sentence: 'Did it come back or change along the way? If so, give me its phases in the form.',
      quotes: [heard.phases],
      choices: lacksEnd(copy) ? withoutEnd(copy, call) : [],
    }
  const onsets = [...heard.starts.slice(0, 1), ...heard.relapses]
  const later = onsets.findLast(({ at }) => at > (to ?? Number.NaN) && heard.report)
  if (later && !isDealtWith(later.source, copy, thread))
    return {
      sentence: `This thread also tells of trouble at ${timeText(later.at, review)}, which I haven't counted.`,
      quotes: [later.source],
      choices: [],
    }
  return lacksEnd(copy) ? endQuestion(copy, call) : undefined
}

/** A second best value with this chance gets a button. */
const CLOSE_SECOND = 0.12

/** The share, the start or the end that was nearly picked instead. */
function runnerUp(copy: Copy, call: Call): Choice[] {
  const { heard, review, filled } = copy
  const reverse = reverseShare(copy)
  if (reverse && !lacksEnd(copy) && !OF_TIMES.includes(call.raw.what ?? ''))
    return [tellAndAsk(`It hit ${percentText(reverse)}`, { ...openEnd(copy), share: `${reverse}%` }, call)]
  const rivals = [
    { slot: 'start', label: 'Started at', time: heard.starts[1] },
    { slot: 'end', label: 'Back at', time: heard.ends[1] },
  ] as const
  const [best] = rivals
    .filter(({ slot, time }) => filled.includes(slot) && (time?.chance ?? 0) >= CLOSE_SECOND)
    .sort((a, b) => (b.time?.chance ?? 0) - (a.time?.chance ?? 0))
  const at = best?.time?.at
  if (!best || !at) return []
  const told = { ...openEnd(copy), [best.slot]: instantText(at, review) }
  return [tellAndAsk(`${best.label} ${timeText(at, review)}`, told, call)]
}

async function serviceQuestion({ review }: Copy, call: Call, context: Context): Promise<Question | undefined> {
  const isOpen = !review.slo && !review.target && !review.service && !call.raw.target
  const slos = isOpen ? usualSlos(await loadSlos(context), placeOf(context.asker)) : []
  const choices = slos.slice(0, 5).map(({ name }) => tellAndAsk(name, { name }, call))
  return choices[0] && { sentence: 'Which service was it?', quotes: [], choices }
}

const needsBudget = ({ form, raw }: Call): boolean =>
  ['what-if', 'would', 'balance'].includes(form) || (form === 'measure' && !OF_TIMES.includes(raw.what ?? ''))

/** Whether a call can't be answered without the outage's times. */
const needsOutage = ({ form, raw }: Call): boolean =>
  ['what-if', 'would', 'balance', 'postmortem', 'write'].includes(form) ||
  (form === 'measure' && !['between', 'step', 'when'].includes(raw.what ?? '')) ||
  raw.part === 'customers'

const OF_FIGURES = ['start', 'end', 'detected', 'day', 'share', 'state', 'summary', 'timeline']

/** Whether a reply states any of the outage's values, and not only lines. */
const statesFigures = (call: Call): boolean =>
  needsOutage(call) ||
  ['measure', 'why'].includes(call.form) ||
  OF_FIGURES.includes(call.raw.what ?? call.raw.part ?? (call.form === 'review' ? 'summary' : ''))

/** Whether people typed its start and its end, or an alert gave them, and the picker has no second reading. */
function isCertain(copy: Copy, choices: readonly Choice[]): boolean {
  const { heard, filled, review } = copy
  const isGiven = (slot: HeardSlot, time?: HeardTime) => !filled.includes(slot) || time?.isTyped || time?.source.isApp
  const isWhole = review.incidents[0] && !lacksEnd(copy) && !review.incidents.some(isShareOpen) && !heard.phases
  return Boolean(isWhole && !choices[0] && isGiven('start', heard.starts[0]) && isGiven('end', heard.ends[0]))
}

async function withButtons(reply: Reply, choices: readonly Choice[], copy: Copy, context: Context): Promise<Reply> {
  if (context.asker.readOnly) return reply
  const { keep, log, change } = await keepingCalls(copy, context)
  const answers = choices.map(({ label, call }) => context.answerButton(label, call))
  const isLogged = loggedIncidents(copy.record).length > 0
  const isSettled = isLogged ? !findLoggable(copy.review, copy.record)[0] : await isDismissedHere(copy.record, context)
  const changing = context.button(isLogged || isSettled || isCertain(copy, choices) ? 'Change' : 'Log…', change)
  const adding = copy.hasNews && reply.answer.type === 'postmortem' && context.answerButton(ADD_LINES, keep)
  const own = isSettled
    ? [adding, reply.answer.doubts && changing]
    : [isCertain(copy, choices) && context.answerButton(log.label, log.call), changing]
  // The answers to a question back come first.
  const row = reply.answer.type === 'review-offer' ? [...answers, ...own] : [...own, ...answers]
  const parts = compact([ranked('answer', ...row), ...(reply.parts ?? []), ...(await missingSloParts(context))])
  return { ...reply, thread: { ...reply.thread, keep }, parts }
}

const doubted = (reply: Reply, doubts: readonly string[]): Reply => ({
  ...reply,
  answer: {
    ...reply.answer,
    doubts: [...(reply.answer.doubts ?? []), ...doubts.map((text) => ({ slot: 'thread', text }))],
  },
})

/** The reading, or the beginning of an outage that has no figure yet. */
const leadText = (copy: Copy): string =>
  copy.isPart ? '' : (!lacksEnd(copy) && readingText(copy)) || beginningText(copy)

/** The reply if there's no figure to give yet. */
function askBack(question: Question, copy: Copy, context: Context): Promise<Reply> {
  const { sentence, choices, quotes } = question
  const words = compact([leadText(copy), sentence]).join(' ')
  const blocks = [text(words, ...quoteLines([...sourceItems(copy), ...quotes], copy.review))]
  return withButtons(doubted({ blocks, answer: { type: 'review-offer' } }, [sentence]), choices, copy, context)
}

const toldDoubts = ({ review, record }: Copy): string[] =>
  (toldOutageOf(record).facts.doubts ?? []).flatMap((raw) => doubtOfValue(raw, toldOutageOf(review))?.text ?? [])

/** A reply's blocks as what follows from the reading: "Then it took 28% of the budget." */
function asConsequence({ blocks, restsOn, answer }: Reply, { form, raw }: Call): Reply['blocks'] {
  const [first, ...rest] = blocks
  const isDocument = ['write', 'postmortem'].includes(form) || ['timeline', 'customers'].includes(raw.part ?? '')
  if (first?.kind !== 'text' || isDocument) return [text("I've assumed so."), ...blocks]
  return [text(...opened('Then', first.text, restsOn?.status, answer.hypothetical)), ...rest]
}

/** Puts the reading before a reply's first line, and its quotes after the reply. */
function withReading(reply: Reply, call: Call, question: Question | undefined, copy: Copy, thread: Thread): Reply {
  const { what = '', part } = call.raw
  const told = toldDoubts(copy)
  const sources = [...sourceItems(copy), ...(question?.quotes ?? [])]
  const quoted = sources.map(({ at, editedAt }) => editedAt ?? at)
  const figures = doubted(copy.record.slo ? withLedgerFigures(reply) : reply, [CONDITION, ...told])
  const whole = { ...figures, thread: { ...figures.thread, quoted } }
  // A verdict mostly follows the cost, whose quotes are right above it. Those of several answers to one message are shown once anyway.
  const isRepeat = isVerdict(call) && !question && String(quoted) === String(thread.quoted)
  const quotes = isRepeat ? undefined : caveat(...quoteLines(sources, copy.review).slice(1))
  if (!copy.review.incidents[0] || lacksEnd(copy))
    return withParts(
      whole,
      premise(compact([leadText(copy), question?.sentence]).join(' ')),
      caveat(told.join(' ')),
      quotes,
    )
  // A summary has the times and the share in its own first sentence.
  const isStory = part === 'summary' || what === 'state' || what === 'extent'
  const needsShare = !isStory && !OF_TIMES.includes(what) && call.form !== 'recall'
  return withParts(
    isStory ? whole : { ...whole, blocks: asConsequence(reply, call) },
    premise(isStory ? 'Is this what happened?' : readingText(copy)),
    caveat(needsShare && shareDoubtText(copy)),
    caveat(compact([question?.sentence, ...told]).join(' ')),
    quotes,
  )
}

/** @param run makes the call on the copy. Unless it's `bare`, the reply also gets the record's usual conditions. */
export async function answerFromCopy(
  call: Call,
  copy: Copy,
  context: Context,
  run: (bare: boolean) => Promise<Reply>,
): Promise<Reply> {
  const question = openQuestion(copy, call, context)
  const blocking =
    needsOutage(call) && (!copy.review.incidents[0] || lacksEnd(copy)) && (question ?? endQuestion(copy, call))
  const asked = blocking || (needsBudget(call) && (await serviceQuestion(copy, call, context)))
  if (asked) return askBack(asked, copy, context)
  const isHeard = copy.filled.length > 0 || question !== undefined
  const reply = await run(isHeard)
  const choices = [...(question?.choices ?? []), ...(context.model || question?.choices[0] ? [] : runnerUp(copy, call))]
  if (isHeard && statesFigures(call))
    return withButtons(withReading(reply, call, question, copy, context.thread), choices, copy, context)
  if (copy.hasNews && !showsLines(call) && unloggedIncidents(copy.record)[0])
    return withButtons(reply, [], copy, context)
  if (!copy.hasNews || !showsLines(call) || ['concept', 'review-offer', 'cannot'].includes(reply.answer.type))
    return reply
  const talk = copy.isPart ? `the part of ${talkText(context.asker)} that I could read` : talkText(context.asker)
  return withButtons(withParts(reply, note(sourceText(call, talk, copy))), [], copy, context)
}

/** Says that an answer rests on talk, without suggesting that a logged outage or a search's finds aren't recorded. */
function sourceText({ form }: Call, talk: string, { record }: Copy): string {
  if (form === 'similar') return `I compared with what people wrote in ${talk}.`
  if (loggedIncidents(record)[0]) return `That's from ${talk}, and isn't in the review yet. Say “catch up” to add it.`
  return `That's from ${talk}, and isn't in the record yet.`
}

/** Asks to keep the review before a call that needs it stored, such as logging it. */
export async function askToKeepFirst(call: Call, copy: Copy, context: Context): Promise<Reply> {
  const open = openQuestion(copy, call, context)
  if (open) return askBack(open, copy, context)
  const { keep, log } = await keepingCalls(copy, context)
  const isPlain = call.form !== 'line' && isCertain(copy, []) && !call.raw.share && !call.raw.note && !call.raw.planned
  const choice = { label: 'Yes', call: call.form === 'line' ? keep : isPlain ? log.call : allOf([keep, call]) }
  const sentence =
    call.form === 'line'
      ? "This thread's lines aren't in the record yet, so I can't change them. Should I add them? Then tell me again."
      : `Should I log that${isPlain && log.call.raw.sharing ? ", and share its lines with the SLO's channel" : ''}?`
  const reply = await askBack({ sentence, quotes: [], choices: [choice] }, copy, context)
  return { ...reply, awaits: { kind: 'confirm', call: choice.call } }
}
