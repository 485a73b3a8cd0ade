// Decides which calls are answered from what people wrote to each other in a thread, and what the others have to say about it.

import { type Call, sloCall, withArguments } from '../../../declarations/call.ts'
import {
  findSubcommand,
  type Hearing,
  hasTrait,
  type Overhearing,
  type Subcommand,
} from '../../../declarations/command.ts'
import type { Asker, Context } from '../../../declarations/context.ts'
import { isAtTopLevel, isJoinedLate } from '../../../declarations/history.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { cachePerObject } from '../../../runtime/recent.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { chatValuesIn, pastDayOf } from '../../../values/scan/chat.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import { RUNNING } from '../facts/slots.ts'
import { isUnderReview, toldOutageOf } from '../facts/told-outage.ts'
import type { Item } from '../imports/message-quotes.ts'
import { mayBeOutage } from '../imports/picked.ts'
import { isGeneralMeasure } from '../questions/measure.ts'
import { dateOf, placeSpells } from '../record/facts.ts'
import { NEW } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { isRunning, joinedCauses, type Review } from '../record/review.ts'
import { answerFromCopy, askToKeepFirst } from './conditional-answer.ts'
import { type Copy, contextOf, copyOf, openEnd, withButtonsFor, withoutHeard } from './copy.ts'
import { findLaterTalk, updateLaterTalk, withLaterTalk } from './later-talk.ts'
import { listGuess, listUnread } from './list-heard.ts'
import { type Findings, listen, withModelReading } from './listen.ts'
import { hearForModel } from './model-hearing.ts'
import { findRetro } from './retro.ts'
import { type Unseen, unseenIncident, withUnreadNews, withUnseen } from './unseen.ts'

const inThread = (call: Call, { commands }: Context): Subcommand['inThread'] => findSubcommand(commands, call)?.inThread

function isOfIncident(call: Call, context: Context): boolean {
  const { what, part, another } = call.raw
  return inThread(call, context) === 'assumes-outage' && !isGeneralMeasure(what) && part !== 'actions' && !another
}

const needsKeeping = (call: Call, context: Context): boolean =>
  inThread(call, context) === 'needs-review' && !(call.raw.when ?? call.raw.phases)

function concerns(call: Call, context: Context): boolean {
  const own = context.thread.subject?.incidents.join()
  const { incident = own, part, unsure, count } = call.raw
  const isOwn = [NEW, own].includes(incident) && part !== 'card' && !unsure && !count
  const use = inThread(call, context)
  return isOwn && (use === 'needs-review' ? needsKeeping(call, context) : use !== undefined)
}

/** The ledger's own calls would leave out an outage that isn't logged. */
function forReview(call: Call, { subject }: Review): Call {
  const { form, raw } = call
  if (form === 'would' && !raw.outages && !raw.as && subject.told[0])
    return withArguments(call, { outages: printOutages(subject.told) })
  if (form === 'show') return sloCall('measure', { what: 'left', period: raw.period })
  return form === 'deploy' || form === 'freeze' ? sloCall('measure', { what: form }) : call
}

const wasKept = ({ incidents }: Review, { thread }: Context): boolean =>
  incidents[0] !== undefined && (thread.settledAt ?? thread.caughtUp) !== undefined

/** "Yesterday's outage" is the thread's own if that was yesterday. */
function withoutOwnDay(call: Call, { incidents: [first], clock }: Review): Call {
  const { incident, ...raw } = call.raw
  return first && incident && pastDayOf(incident, clock)?.equals(dateOf(first.startsAt, clock.zone))
    ? { ...call, raw }
    : call
}

/** A start without a day means the last 24 hours. But within an hour of when an older thread's outage began, it corrects that start. */
function dayOfThread({ raw }: Call, { review: { incidents, clock } }: Copy): { day?: string; assumed?: string } {
  const [told, other] = chatValuesIn(raw.start ?? '')
  const heardAt = incidents[0]?.startsAt
  const mayBeOtherDay = raw.day || raw.doubts || raw.end === RUNNING || other
  if (mayBeOtherDay || told?.kind !== 'time' || !heardAt || heardAt > clock.now.epochMilliseconds - DAY_MS) return {}
  const heard = localOf(heardAt, clock.zone)
  if (Math.abs(told.minutes - heard.hour * 60 - heard.minute) > 60) return {}
  return { day: heard.toPlainDate().toString(), assumed: `${raw.assumed ?? ''} day`.trim() }
}

/** A thread that can't be read, or has no outage. It takes the questions about its incident, only to say so. */
function withoutOutage(why: Unseen, record: Review, isWorthSaying: boolean, context: Context): Hearing {
  const isKnown = isUnderReview(record, context.thread) || record.incidents.length > 0
  const takes = (call: Call): boolean => !isKnown && concerns(call, context) && isOfIncident(call, context)
  const facts = [{ ...toldOutageOf(record).facts, service: '' }]
  // At the top level, "the outage" may be the channel's latest, as it is where nothing is read.
  const isLastResort = isAtTopLevel(context.asker) && (why === 'none' || why === 'top')
  return {
    isLastResort,
    context: isKnown ? context : contextOf({ ...record, facts }, record, context),
    meant: (call) => (takes(call) ? call : undefined),
    async answer(call, known, run) {
      if ((why === 'slow' || why === 'refused') && concerns(call, context))
        await listUnread(record, undefined, isOfIncident(call, context), context)
      if (takes(call) && !isLastResort) throw await unseenIncident(why, call, record, context)
      const reply = await run(known, false).catch(async (error: unknown) => {
        const isUnknown = takes(call) && error instanceof Refusal && ['no-incident', 'no-slo'].includes(error.code)
        throw isUnknown ? await unseenIncident(why, call, record, context) : error
      })
      if ((why === 'slow' || why === 'refused') && wasKept(record, context) && !isRunning(record))
        return withUnreadNews(reply, why, context)
      const hasEnded = reply.receipts?.some(({ before, after }) => isRunning(before) && !isRunning(after))
      const mayDiffer = isWorthSaying && !hasEnded && (isRunning(record) || !isKnown)
      return mayDiffer ? withUnseen(reply, why, call, isRunning(record), context) : reply
    },
  }
}

/** Whether a call's reply has one of the outage's figures, and not only lines. */
const needsFigures = ({ form, raw }: Call): boolean =>
  ['deploy', 'freeze', 'measure', 'what-if', 'would', 'balance', 'why', 'postmortem', 'write'].includes(form) ||
  raw.part === 'summary'

/** Once the outage has its end in the record, the later talk is quoted in place of a question about phases. */
const withoutRelapses = (copy: Copy): Copy =>
  copy.record.incidents.at(-1)?.endsAt
    ? { ...copy, heard: { ...copy.heard, phases: undefined, report: undefined } }
    : copy

/** Adds what the record may lack. */
function withNews(reply: Reply, later: readonly Item[], copy: Copy, context: Context): Reply {
  const { record, isPart } = copy
  if (later[0] && record.incidents[0]) return withLaterTalk(reply, later, copy, context)
  if (isPart && wasKept(record, context) && !isRunning(record)) return withUnreadNews(reply, 'part', context)
  return reply
}

/** Once the whole thread has been read, what it shows now takes the place of what it showed before. */
function doubtFrom(
  [first]: readonly Item[],
  { review, isPart }: Copy,
  { thread }: Context,
): Pick<Context, 'talkDoubt'> {
  if (!first) return isPart || thread.countedAt ? {} : { talkDoubt: false }
  return {
    talkDoubt: { kind: 'talk', slo: review.slo, startsAt: review.incidents[0]?.startsAt ?? first.at, seenAt: first.at },
  }
}

function withOutage(copy: Copy, isInsisted: boolean, context: Context): Hearing {
  const { review, record, heard, isOutage } = copy
  const there = contextOf(review, record, context)
  const otherwise = withoutOutage('none', record, heard.report !== undefined, context)
  const isOnRecord = wasKept(record, context) || context.thread.subject?.isContinued
  const isNews = (call: Call): boolean =>
    copy.hasNews && (isOutage || isInsisted || (heard.report !== undefined && needsFigures(call)))
  function takes(call: Call): boolean {
    const { name = record.slo?.name } = call.raw
    if (!concerns(call, context) || (record.slo && nameKey(name ?? '') !== nameKey(record.slo.name))) return false
    if (needsKeeping(call, context))
      return isOutage && copy.hasNews && (call.form === 'line' ? !record.lines[0] : copy.filled.length > 0)
    // A cause is worth searching for, even if the thread may not be about an outage.
    if (hasTrait(context.commands, call, 'findsSimilar') && joinedCauses(review) !== joinedCauses(record)) return true
    return isOutage || (isOfIncident(call, context) && (isInsisted || mayBeOutage(heard)))
  }
  /** A button that changes the review or opens its form would find none of this in the record. */
  const isOffered = (call: Call): boolean =>
    !findSubcommand(context.commands, call)?.changes && !['record', 'add', 'publish', 'share-lines'].includes(call.form)
  return {
    context: there,
    meant(given) {
      const call = withoutOwnDay(given, record)
      if (takes(call)) return copy.filled[0] || !record.incidents[0] ? forReview(call, review) : call
      // What somebody tells Nines after an answer is stored, and Nines has no need to ask for the rest.
      if (call.form === 'facts' && isOutage && copy.filled[0])
        return withArguments(call, {
          ...(call.raw.start && !call.raw.end && !call.raw.length && openEnd(copy)),
          ...dayOfThread(call, copy),
          ask: 'no',
        })
      return isOutage ? undefined : otherwise.meant(call)
    },
    async answer(call, known, run) {
      if (!takes(call)) return isOutage ? run(known, false) : otherwise.answer(call, known, run)
      if (needsKeeping(call, context)) return askToKeepFirst(call, copy, context)
      const isPlain = !copy.hasNews
      // Before the answer, which may only be a question back.
      if (isNews(call)) await listGuess(copy, context)
      const later = needsFigures(call) ? await findLaterTalk(copy, context) : []
      const doubt = needsFigures(call) && doubtFrom(later, copy, context)
      const inCopy = {
        ...known,
        ...withButtonsFor(there, isOffered),
        omitsYesOrNo: known.omitsYesOrNo,
        mayMeanOtherService: known.mayMeanOtherService,
        isInWords: true,
      }
      const within = isPlain && record.incidents[0] && context.thread.subject?.review ? known : inCopy
      const isSettled = later[0] || isOnRecord
      const answered = await answerFromCopy(call, isSettled ? withoutRelapses(copy) : copy, context, (bare) =>
        run({ ...within, ...doubt }, bare),
      )
      const reply = withNews(answered, later, copy, context)
      if (isPlain && context.thread.subject?.review) return reply
      if (!isOutage && reply.restsOn?.status) await listGuess(copy, context)
      return { ...reply, thread: withoutHeard(reply.thread ?? {}, copy, context.thread) }
    },
  }
}

/** One message may make several calls, and each would read the thread again. A told start changes what the picker finds. */
const findingsOf = cachePerObject((_: Asker) => new Map<string, Promise<Findings>>())

async function hear(context: Context, isInsisted: boolean, named?: string): Promise<Hearing | undefined> {
  const { asker, overhears, thread } = context
  if (overhears && !asker.recent && isAtTopLevel(asker))
    return withoutOutage('top', await threadReview(context), false, context)
  if (!asker.recent || asker.direct || !(asker.conversation || (overhears && isAtTopLevel(asker)))) return undefined
  if (!overhears) {
    const mayRun = thread.subject?.told.some(({ running }) => running) || thread.subject?.incidents[0] !== undefined
    if (!mayRun && !isJoinedLate(context)) return undefined
    const record = await threadReview(context)
    return isRunning(record) || isJoinedLate(context) ? withoutOutage('off', record, true, context) : undefined
  }
  const recent = await asker.recent()
  const isEmpty = !recent.messages[0] && !recent.missing
  if (isEmpty && !isAtTopLevel(asker) && !asker.incidentChannel) return undefined
  // Without a conversation, as after a slash command, there would be nothing to keep a review in.
  if (!isEmpty && !asker.conversation) return undefined
  const record = await threadReview(context)
  if (isEmpty) return withoutOutage('none', record, false, context)
  if (!recent.messages[0])
    return withoutOutage(recent.missing === 'refused' ? 'refused' : 'slow', record, true, context)
  async function find(): Promise<Findings> {
    const found = await listen(recent, record, context, named)
    return found.isOutage || mayBeOutage(found.heard) ? withModelReading(found, record, context) : found
  }
  const start = context.model ? undefined : placeSpells(toldOutageOf(record).facts)[0].from
  const key = `${start} ${named} ${!context.model}`
  const found = findingsOf(asker).get(key) ?? find()
  findingsOf(asker).set(key, found)
  const copy = await copyOf(await found, record, context)
  const hearing = withOutage(copy, isInsisted, context)
  return {
    ...hearing,
    async answer(call, known, run) {
      if (concerns(call, context)) await listUnread(copy.record, copy, isOfIncident(call, context), context)
      const reply = await hearing.answer(call, known, run)
      // A change is stored by now, so a failure here mustn't hide its reply.
      await updateLaterTalk(reply, copy, context).catch((error: unknown) => {
        if (!(error instanceof Refusal)) throw error
      })
      return reply
    },
  }
}

export const overhearing: Overhearing = {
  concerns,
  isOfIncident,
  hear,
  findRetro,
  hearForModel: (call, context) => hearForModel(call, context, () => hear({ ...context, model: undefined }, false)),
}
