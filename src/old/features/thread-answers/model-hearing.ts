// Answers a call in a team's thread from what the language model has read there.

import { POSTMORTEM } from '../../../assistant/drafts/readers.ts'
import type { Wanted } from '../../../assistant/talk/reading/request.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { note, ranked, withParts } from '../../../core/parts.ts'
import { Refusal } from '../../../core/refusal.ts'
import { compact, text } from '../../../core/reply.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { findSubcommand, type Hearing } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { asNotKept, hasNewTalk, lastChange, loadTalk } from '../../declarations/team-thread.ts'
import { writerOf } from '../../replies/writer.ts'
import { findMeantOutage, findOutageBeforeReading } from '../drafts/meant-outage.ts'
import { isVerdict } from '../review/channel/budgets.ts'
import { hasOwnReview, NEW } from '../review/record/find.ts'
import { threadReview } from '../review/record/load.ts'
import { byService, hasSeveralServices, loggedIncidents } from '../review/record/review.ts'
import { loadSlos } from '../slo/command-context.ts'
import { isWatchedForOthers } from '../watching/asked.ts'
import { withOutageTalk } from '../watching/outage-talk.ts'
import { afterModel, ownVerdict, withButtonsUnder } from './after-model.ts'
import { contextOf, withoutChanges, withoutHeard } from './copy.ts'
import { listUnread } from './list-heard.ts'
import { findLoggable, logChoices } from './log-buttons.ts'
import { readThread, type ThreadReading } from './thread-reading.ts'
import { withoutOutage } from './unseen.ts'
import {
  concerns,
  forReview,
  isOfIncident,
  needsFigures,
  needsKeeping,
  showsLines,
  withoutOwnName,
} from './which-calls.ts'

/** These add to a review or correct it, so the thread has to know which one that is. */
const EDITS = ['note', 'line', 'edit', 'end', 'facts']

/** Whether a call is for the model's own words. */
const isForWriter = ({ command, form }: Call, context: Context): boolean =>
  command === 'slo' && (form === 'ask' || form === 'write') && writerOf(context) !== undefined

/** @param isPressed the button of a typed command's answer stays with the ledger, as that answer did */
function needsReading(call: Call, isPressed: boolean, context: Context): boolean {
  const { thread, commands } = context
  if (concerns(call, context)) return !isPressed || thread.wasHeard === true || isOfIncident(call, context)
  if (isPressed || call.command !== 'slo' || Number.parseInt(call.raw.incident ?? '', 10)) return false
  const { changes, waits, hidden } = findSubcommand(commands, call) ?? {}
  return changes ? EDITS.includes(call.form) && !thread.subject?.review : !waits && hidden !== 'fixed'
}

/** A writer reads the thread's words by itself. Any other reply that shows lines needs them picked. */
async function wantedFor(call: Call, model: Model, context: Context): Promise<Wanted> {
  const isWorded = isForWriter(call, context) || (model.mayWrite && context.exchange?.message)
  const needsLines = !isWorded && concerns(call, context) && !needsKeeping(call, context) && showsLines(call)
  const hasNews = needsLines && lastChange(await loadTalk(context)) > (context.thread.caughtUp ?? 0)
  return hasNews ? (model.mayWrite ? 'worded' : 'quoted') : 'figures'
}

/** "Log that" shows what it would log, since nobody may have seen the reading yet. Undefined if the call can be made as it is. */
async function askFirst(
  { form, raw }: Call,
  { record, review }: ThreadReading,
  context: Context,
): Promise<Reply | undefined> {
  const asking = (words: string, call: Call): Reply => ({
    blocks: [text(words)],
    parts: compact([ranked('answer', context.answerButton('Yes', call))]),
    answer: { type: 'review-offer' },
    awaits: { kind: 'confirm', call },
  })
  if (form === 'line')
    return record.lines[0]
      ? undefined
      : asking(
          "This thread's lines aren't in the record yet, so I can't change them. Should I add them? Then tell me again.",
          sloCall('add-lines'),
        )
  // A call that names its review comes from a press of Log.
  if (review === record && (raw.review ?? raw.share ?? raw.note ?? raw.planned)) return undefined
  const slo =
    !hasSeveralServices(review) && !loggedIncidents(review)[0] && findName(raw.name ?? '', await loadSlos(context))
  const meant = slo ? { ...review, slo, subject: { ...review.subject, slo: slo.name } } : review
  const loggable = findLoggable(meant, record)
  const [log, change] = await logChoices(loggable, meant, context)
  if (!log) return undefined
  const changing = ranked('answer', context.button((change ?? log).label, (change ?? log).call))
  if (!loggable.some(({ isOpen }) => isOpen))
    return withParts(
      asking(`Should I ${log.label.replace(/^\w/, (it) => it.toLowerCase())}?`, log.call),
      change && changing,
    )
  const lead = "I can't find its end or how many it hit, so check its values first."
  return withParts({ blocks: [text(lead)], answer: { type: 'review-offer' } } as Reply, changing)
}

type Run = Parameters<Hearing['answer']>[2]

/** Makes a call on the thread's review with what waits for a press, of which the thread keeps nothing. */
async function runOnReading(
  { record, review }: ThreadReading,
  known: Context,
  run: Run,
  bare: boolean,
): Promise<Reply> {
  const isStored = review === record && record.key.review === known.thread.subject?.review
  // A change that waits for a yes outranks the talk.
  if (isStored || known.thread.waiting?.some(({ proposal }) => proposal)) return run(known, bare)
  const reply = await run({ ...withoutChanges(contextOf(review, record, known)), isInWords: true }, bare)
  return { ...reply, thread: withoutHeard(reply.thread ?? {}, { review, record }, known.thread) }
}

function inOwnWords(
  reading: ThreadReading | undefined,
  hasTalk: boolean,
  hearAlone: HearAlone,
  context: Context,
): Hearing {
  const model = context.model as Model
  return {
    context,
    meant(given) {
      const call = reading ? withoutOwnName(given, reading.review) : given
      // Whoever chose the call hasn't seen the thread, and would point it at some logged incident.
      const isOwn = call.raw.incident === undefined || (reading?.hasOutage && call.raw.incident === 'last')
      return hasTalk && isOwn ? withArguments(call, { incident: NEW, name: '' }) : call
    },
    async answer(call, given, run) {
      const isOwn = reading?.hasOutage && (call.raw.incident ?? NEW) === NEW
      const asked = { ...given, asker: reading?.context.asker ?? given.asker }
      const verdict = await ownVerdict(isOwn ? reading : undefined, asked)
      const known = { ...asked, exchange: asked.exchange && { ...asked.exchange, verdict } }
      const isPostmortem = call.form === 'write' && (call.raw.for ?? known.thread.drafted?.reader) === POSTMORTEM
      const bare = !isPostmortem || (await hasNewTalk(known)) || reading?.review !== reading?.record
      const reply = await (isOwn ? runOnReading(reading, known, run, bare) : run(known, bare)).catch((error) => {
        if (!(error instanceof Refusal && hasTalk && model.failure())) throw error
      })
      if (reply && !(hasTalk && model.failure())) return afterModel(reply, isOwn ? reading : undefined, verdict, known)
      // The figures are known, so only the words are missing.
      const alone = await hearAlone({ ...known, model: undefined })
      return alone ? alone.answer(call, known, run) : run(known, false)
    },
  }
}

function withReading(reading: ThreadReading): Hearing {
  const { record, review, context } = reading
  function takes(call: Call): boolean {
    const { name = review.slo?.name } = call.raw
    const services = byService(review).map((each) => ({ name: each.name, key: nameKey(each.name) }))
    const isOnIt = !review.slo || findName(name ?? '', services) !== undefined
    return concerns(call, context) && (isOnIt || needsKeeping(call, context) || !review.incidents[0])
  }
  return {
    context,
    meant(given) {
      const dated = withoutOwnName(given, review)
      const call =
        dated.raw.incident === 'last' && record.key.review === context.thread.subject?.review
          ? withArguments(dated, { incident: '' })
          : dated
      if (!takes(call)) return undefined
      return reading.isListed ? call : forReview(call, review)
    },
    async answer(call, known, run) {
      if (!takes(call)) return run(known, false)
      if (needsKeeping(call, known)) return (await askFirst(call, reading, known)) ?? run(known, false)
      // A verdict also weighs the figures that an update would replace.
      const isOfList = reading.isListed && (isVerdict(call) || call.form === 'show')
      const reply = await (isOfList ? run(known, false) : runOnReading(reading, known, run, false))
      const hasLines = showsLines(call) && review.lines.length > record.lines.length
      const marked = withParts(reply, hasLines && note("That's from this thread, and isn't in the record yet."))
      return needsFigures(call) || hasLines ? withButtonsUnder(marked, reading, known) : marked
    },
  }
}

const withoutWriter = (reading: ThreadReading): Hearing =>
  reading.hasOutage ? withReading(reading) : withoutOutage('none', reading.record, false, reading.context)

type HearAlone = (context: Context) => Promise<Hearing | undefined>

/** A channel that is watched for another has no record of its own. So a question that opens a thread there goes by its last outages. */
async function withTalkToGoOn(call: Call, context: Context): Promise<Context> {
  const mayMeanOutage = isForWriter(call, context) || isOfIncident(call, context)
  const hasNumber = /^[#\d, ]+$/.test(call.raw.incident ?? '')
  if (!mayMeanOutage || hasNumber || hasOwnReview(context) || !(await isWatchedForOthers(context))) return context
  return (await loadTalk(context)).length > 0 ? context : withOutageTalk(undefined, context)
}

/** Borrowed talk may tell of several outages, and each message may mean another. One that means none stays with the last. */
async function readFor(
  call: Call,
  isBorrowed: boolean,
  model: Model,
  context: Context,
): Promise<ThreadReading | undefined> {
  const { read, ...unread } = context.thread
  const wanted = await wantedFor(call, model, context)
  if (isBorrowed && read && context.exchange?.message && !call.raw.wish) {
    const anew = await readThread(model, wanted, { ...context, thread: unread })
    if (!anew || anew.hasOutage) return anew
  }
  return readThread(model, wanted, context)
}

/** Whether a call is about the outage that was read, and doesn't name another. */
function isOfReading(call: Call, { hasOutage, review }: ThreadReading): boolean {
  const { incident = NEW } = withoutOwnName(call, review).raw
  return hasOutage && [NEW, 'last'].includes(incident)
}

/** Few of the team's lines may be shown in such a channel, so a writer gets the talk that they came from. */
async function withTalkOfOutage(reading: ThreadReading): Promise<ThreadReading> {
  const { hasOutage, review, context } = reading
  if (!hasOutage || !(await isWatchedForOthers(context))) return reading
  return { ...reading, context: await withOutageTalk(review, context) }
}

/** @param isBorrowed all of the reading's talk is from other threads */
async function hearingOf(
  call: Call,
  reading: ThreadReading,
  isBorrowed: boolean,
  asked: Context,
  hearAlone: HearAlone,
): Promise<Hearing | undefined> {
  const isOwn = isForWriter(call, asked)
  const meant = isOwn && !reading.hasOutage && (await findMeantOutage(call, 'no outage', asked))
  if (meant) return withoutReading(meant, hearAlone, asked)
  // A question may compare outages, but a draft would mix them up.
  const isOfOne = isBorrowed && call.form !== 'ask'
  if (isOfOne && !isOfReading(call, reading)) return isOwn ? inOwnWords(undefined, false, hearAlone, asked) : undefined
  const narrowed = isOfOne ? { ...reading, context: { ...reading.context, asker: asked.asker } } : reading
  const widened = isOwn ? await withTalkOfOutage(narrowed) : reading
  const hasOtherTalk = isBorrowed || widened.context !== reading.context
  // The built-in reader would take the talk of several threads for one outage.
  const ifUnwritten = hasOtherTalk ? async () => withoutWriter(reading) : hearAlone
  const hearing = isOwn ? inOwnWords(widened, true, ifUnwritten, reading.context) : withoutWriter(reading)
  return {
    ...hearing,
    known: reading.known,
    async answer(...given) {
      const reply = withParts(await hearing.answer(...given), ...reading.parts)
      return hasOtherTalk && reply.remembered ? asNotKept(reply) : reply
    },
  }
}

/** For a draft whose outage is settled, or has to be asked for. A reading would only tie the thread to another. */
function withoutReading(meant: Call | Refusal, hearAlone: HearAlone, context: Context): Hearing {
  const hearing = inOwnWords(undefined, false, hearAlone, context)
  return meant instanceof Refusal
    ? { ...hearing, answer: () => Promise.reject(meant) }
    : { ...hearing, meant: () => meant }
}

/**
 * Undefined unless the model is there, and the call is for its own words or may depend on the thread's talk.
 * @param hearAlone how the thread is read if the model fails
 */
export async function hearForModel(
  call: Call,
  isPressed: boolean,
  asked: Context,
  hearAlone: HearAlone,
): Promise<Hearing | undefined> {
  const { model, asker } = asked
  if (!model || model.failure()) return undefined
  const context = await withTalkToGoOn(call, asked)
  const hasTalk = asker.conversation !== undefined && (await loadTalk(context)).length > 0
  const isOwn = isForWriter(call, context)
  if (!isOwn && !(hasTalk && needsReading(call, isPressed, context))) return undefined
  const settled = isOwn && (await findOutageBeforeReading(call, hasTalk, asked))
  if (settled) return withoutReading(settled, hearAlone, asked)
  const isBorrowed = context !== asked
  const reading = hasTalk ? await readFor(call, isBorrowed, model, context) : undefined
  if (hasTalk && !reading) {
    model.overrule('guards')
    return undefined
  }
  if (context.overhears && (hasTalk ? isOwn || concerns(call, context) : context.asksDeploy || asker.incidentChannel))
    await listUnread(
      reading?.record ?? (await threadReview(context)),
      undefined,
      reading?.hasOutage === true,
      context,
      hasTalk,
    )
  if (!reading) return inOwnWords(undefined, false, hearAlone, context)
  return hearingOf(call, reading, isBorrowed, asked, hearAlone)
}
