// Reads what is unread in the asker's thread, with their message if that may add to the record, and saves the findings.

import { seesWorkspace } from '../../core/access/checks.ts'
import type { Context } from '../../core/context.ts'
import { caveat, withParts } from '../../core/parts.ts'
import { isAtTopLevel, isBlank, type ThreadMessage } from '../../core/platform/history.ts'
import type { Reply } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import type { Thread } from '../../core/thread.ts'
import { mention } from '../../format/mentions.ts'
import { findingsReceipt } from '../../incidents/findings/receipt.ts'
import type { Change } from '../../record/change.ts'
import { incidentName } from '../../record/describe.ts'
import { openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import { editsOf, type Turn } from '../../record/receipt.ts'
import { ifAnswered } from '../../runtime/timeout.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { mentionsIn } from '../../values/slo-names.ts'
import { isMembersOwn, loadKept } from '../thread/kept.ts'
import { speaksOfDeploying } from '../verdict.ts'
import { askModel, type Messages, saveReading, toFindings } from './keep-reading.ts'
import { shownRecord } from './load-record.ts'
import type { Findings, Said } from './reading/items.ts'
import { toSaid } from './reading/read.ts'
import { loadThreadSetting, openThreadReader, type Rules } from './thread-setting.ts'
import { holdForUnread, liftUnread } from './unread-hold.ts'
import { isWordedFrom } from './wording.ts'

export interface ThreadReading {
  /** Says what was saved, with the buttons that settle it. */
  readonly receipt: Reply | undefined
  /** What the thread has to remember. */
  readonly thread: Thread
  /** The model has read the message itself, and found an outage in it. */
  readonly hasOutage: boolean
}

export interface Asked {
  /** Undefined if it's an edit, which is never read again. */
  readonly text: string | undefined
  readonly model: Model
  tellsOfTrouble(text: string): boolean
}

const NOTHING_READ: ThreadReading = { receipt: undefined, thread: {}, hasOutage: false }

const changedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

/** One question without a figure has nothing to keep. A statement on an SLO may tell of trouble in any language. */
function mayAdd(text: string, isAboutOutage: boolean, { slos }: Turn): boolean {
  if (isAboutOutage) return !/^[^\d.!\n]*\?$/.test(text)
  return !text.includes('?') && mentionsIn(text, slos).length > 0
}

async function ownMessage(text: string, { context, now }: Turn): Promise<Said[]> {
  const { asker } = context
  const { forwarded } = asker
  const link = asker.direct ? undefined : await ifAnswered(asker.link?.())
  const words = forwarded === undefined ? text : text.replace(forwarded, '').trim()
  const message = { author: mention(asker.person), text: words, forwarded, at: now, link }
  return toSaid([{ ...message, isOutsider: !seesWorkspace(asker) }], context)
}

/** Tells which messages the channel's watch reads. */
function watchedTest(talk: readonly Said[], { context, viewer }: Turn): (message: Said) => boolean {
  const since = context.talkReader?.watcher.watchedSince(viewer)
  if (since === undefined || viewer.isPrivate) return () => false
  // A watch reads a thread from its start, once somebody writes there.
  const isWhole = !isAtTopLevel(context.asker) && talk.some(({ at }) => at > since)
  return ({ at, isForeign }) => !isForeign && (isWhole || at > since)
}

interface Heard extends Messages {
  /** When the last message was written or edited. */
  readonly until: Ms
  readonly isWhole: boolean
}

async function loadHeard(turn: Turn, asked: Context): Promise<Heard> {
  const { asker, overhears, thread } = asked
  const { messages = [], missing } = (overhears && (await asker.recent?.())) || {}
  const talk = await toSaid(
    messages.filter((each) => !isBlank(each)),
    asked,
  )
  const isWatched = watchedTest(talk, turn)
  const { fresh = [], earlier = [] } = Object.groupBy(talk, (each) =>
    changedAt(each) > (thread.readUntil ?? 0) && !isWatched(each) ? 'fresh' : 'earlier',
  )
  return { fresh, earlier, until: Math.max(0, ...talk.map(changedAt)), isWhole: missing === undefined }
}

const MOST_KEPT = 10

/** Adds what members have said to Nines before, which a short answer may go on from. */
async function withKept(earlier: readonly Said[], context: Context): Promise<Said[]> {
  const kept = (await loadKept(context)).filter(({ isTrusted, text }) => isTrusted && text).slice(-MOST_KEPT)
  const toNines = kept.map(({ person, text, at }) => ({ author: mention(person), text, at, isToNines: true }))
  return [...earlier, ...toNines].sort((a, b) => a.at - b.at)
}

/** Only what a member says to Nines is kept as words. Beside anybody else's text, all of them have to be the member's own. */
function rulesFor({ earlier, fresh }: Messages, direct: readonly Said[], isTyped: boolean): Rules {
  const members = direct.filter(({ isForeign }) => !isForeign)
  const isTrusted = [...earlier, ...fresh].every(({ isForeign, isApp }) => !isForeign && !isApp)
  const isDirect = (message: Said): boolean =>
    members.some(({ at, text }) => at === message.at && text === message.text)
  return {
    isFresh: (message) => fresh.some(({ at }) => at === message.at),
    isDirect,
    keepsWords: (words, sources) =>
      isTyped && sources.some(isDirect) && ((isTrusted && sources.every(isDirect)) || isWordedFrom(words, members)),
  }
}

/** The receipt names the review if that's new. Otherwise the model may take the thread for the retro of a known one. */
async function conclude(change: Change | undefined, about: Incident | undefined, asked: Context) {
  const turn = await openReader(asked)
  const receipt = change && (await findingsReceipt(change, turn, { isBrief: asked.model?.mayWrite === true }))
  const isFree = asked.thread.review !== '' && !isAtTopLevel(asked.asker) && !asked.asker.direct
  if (!about || !isFree || receipt?.thread?.review) return { receipt, review: receipt?.thread?.review }
  const words = caveat(`This thread seems to be about ${incidentName(about, turn)}.`)
  const empty: Reply = { blocks: [], answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'] }
  return { receipt: withParts(receipt ?? empty, words), review: about.review }
}

async function keep(read: Findings, since: Ms, rules: Rules, turn: Turn, asked: Context) {
  const { change, about } = await saveReading(turn, async () => {
    const setting = await loadThreadSetting(turn, since, rules)
    const { own, record } = setting
    const known = own ? undefined : record.incidents.find(({ id }) => id === read.about)
    return { ...toFindings(read, setting, own && { review: own.review.id }), about: known, reader: turn }
  })
  const hasNewReview = change !== undefined && editsOf('review', change).length > 0
  return conclude(change, hasNewReview ? undefined : about, asked)
}

/** The trouble that some talk may be about. A review's thread is about its own outage. */
function troubleIn(talk: readonly Said[], own: SeenReview | undefined, { tellsOfTrouble }: Asked, { slos }: Turn) {
  const reports = talk.filter((each) => !each.isForeign && (each.isApp || tellsOfTrouble(each.text)))
  const troubled = slos.filter(
    (slo) =>
      own?.incidents.some((each) => each.slo === slo.id) ||
      reports.some(({ text }) => mentionsIn(text, [slo]).length > 0),
  )
  return { hasTrouble: own !== undefined || reports.length > 0, troubled }
}

/** Holds a thread that could only be read in part, and lifts that hold once nothing is left. */
async function checkWhole(heard: Heard, own: SeenReview | undefined, question: Asked, turn: Turn): Promise<void> {
  const { isWhole, earlier, fresh, until } = heard
  if (isWhole) return fresh.length === 0 && until > 0 ? liftUnread(turn) : undefined
  const { hasTrouble, troubled } = troubleIn([...earlier, ...fresh], own, question, turn)
  // The gate mustn't say yes to a pipeline after the chat has said that it depends.
  await holdForUnread({ until, troubled, hasTrouble: hasTrouble || speaksOfDeploying(question.text ?? '') }, turn)
}

/** The asker's own message needs no Hold, since it goes on to the reader that needs no model. */
async function holdAfterFailure({ fresh, until }: Heard, own: SeenReview | undefined, question: Asked, turn: Turn) {
  // A thread that was also cut short has had a Hold for that same message, which may only hold there.
  if (fresh.length > 0) await holdForUnread({ until: until + 1, ...troubleIn(fresh, own, question, turn) }, turn)
}

/** @param isRead the asker's message may add to the record. Otherwise the model only gets it as the question. */
async function loadMessages(heard: Heard, text: string | undefined, isRead: boolean, turn: Turn) {
  const { context } = turn
  const message = text === undefined ? [] : await ownMessage(text, turn)
  const own = isRead ? message : message.map((each) => ({ ...each, isToNines: true }))
  const messages = { earlier: await withKept(heard.earlier, context), fresh: [...heard.fresh, ...own] }
  const rules = rulesFor(messages, isRead ? message : [], await isMembersOwn(text ?? '', context))
  const since = Math.min(...[...messages.earlier, ...messages.fresh].map(({ at }) => at))
  return { messages, rules, since, wantsLines: rules.keepsWords('', message) }
}

function readsMessage({ text, tellsOfTrouble }: Asked, isAboutOutage: boolean, turn: Turn): boolean {
  if (text === undefined || turn.context.asker.readOnly) return false
  return tellsOfTrouble(text) || mayAdd(text, isAboutOutage, turn)
}

export async function readThread(question: Asked, asked: Context): Promise<ThreadReading> {
  const turn = await openThreadReader(asked)
  const asAsked = { ...turn, context: asked }
  const [heard, own] = await Promise.all([loadHeard(turn, asked), threadReview(turn)])
  const hasNews = heard.fresh.length > 0
  const isRead = readsMessage(question, hasNews || Boolean(own?.incidents[0]), asAsked)
  await checkWhole(heard, own, question, turn)
  if (!hasNews && !isRead) return NOTHING_READ

  const { messages, rules, since, wantsLines } = await loadMessages(heard, question.text, isRead, asAsked)
  const { record } = await loadThreadSetting(turn, since, rules)
  const shown = shownRecord(record, turn.clock, own?.review.id)
  const read = await askModel(shown, messages, { model: question.model, wantsLines }, turn)
  if (!read) {
    await holdAfterFailure(heard, own, question, turn)
    return NOTHING_READ
  }
  const { receipt, review } = await keep(read, since, rules, turn, asked)
  const isAllRead = heard.isWhole && hasNews
  if (isAllRead) await liftUnread(turn)
  const thread = { ...(review && { review }), ...(isAllRead && { readUntil: heard.until }) }
  return { receipt, thread, hasOutage: read.outages.some(({ sources }) => sources.some(({ at }) => at === turn.now)) }
}
