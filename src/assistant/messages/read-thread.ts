// Reads what is unread in the asker's thread, with their message if that may add to the record, and saves the findings.

import { seesWorkspace } from '../../core/access/checks.ts'
import { isGuest, strangersIn } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { isAtTopLevel, isBlank, type ThreadMessage } from '../../core/platform/history.ts'
import { unlessBug } from '../../core/refusals.ts'
import { partsOfReply, withoutButtons } from '../../core/replies/layout.ts'
import {
  question as asking,
  bookkeeping,
  type Maybe,
  note,
  type Part,
  type Reply,
  ranked,
  withParts,
} from '../../core/reply.ts'
import { checkedReply, withFreshReach } from '../../core/run/outsiders.ts'
import type { Model } from '../../core/services/model.ts'
import type { Thread } from '../../core/thread.ts'
import { findingsConfirmation } from '../../features/incidents/findings/confirmation.ts'
import { joinedReviewsConfirmation } from '../../features/incidents/join.ts'
import { editsOf, type Turn } from '../../features/record/confirmation.ts'
import { incidentName } from '../../features/record/describe.ts'
import { openReader, type SeenReview, seesIncident, threadReview } from '../../features/record/reader.ts'
import { undoCall } from '../../features/record/refs.ts'
import { mention } from '../../lib/format/mentions.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import type { Change, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { mentionsIn } from '../../values/slo-names.ts'
import { isMembersOwn, loadKept } from '../thread/kept.ts'
import { speaksOfDeploying } from '../verdict.ts'
import { goodNewsIn } from './good-news.ts'
import type { Messages } from './keep-reading.ts'
import { claimJoinQuestion, JOIN_LABEL, joinLinked, type Link } from './links.ts'
import { isBareQuestion, onlyAsksWhich, withoutAskedAbout } from './mere-question.ts'
import type { Findings, Said } from './reading/items.ts'
import { toSaid } from './reading/read.ts'
import {
  findInMessages,
  keepFound,
  keepsMembersWords,
  type MessagesToRead,
  openThreadReader,
  type Rules,
  toOverheard,
  visiblePartOf,
} from './thread-setting.ts'
import { holdForUnread, liftUnread } from './unread-hold.ts'

export interface ThreadReading {
  /** Says what was saved, with the buttons that settle it. */
  readonly confirmation: Reply | undefined
  /** What the thread has to remember. */
  readonly thread: Thread
  /** What the model made of the message itself. `nothing` also if it wasn't asked. */
  readonly found: 'outage' | 'nothing' | 'failed'
  /** The model has found anything in the message itself. */
  readonly isOfMessage: boolean
}

export interface Asked {
  /** Undefined if it's an edit, which is never read again. */
  readonly text: string | undefined
  readonly model: Model
  tellsOfTrouble(text: string): boolean
  /** It's one question or request, even without a question mark. */
  onlyAsks(text: string): boolean
}

const NOTHING_READ: ThreadReading = { confirmation: undefined, thread: {}, found: 'nothing', isOfMessage: false }

const NO_ENTRIES: Reply = { blocks: [], answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'] }
/** All that a guest hears of an outage on an SLO that they can't see. */
const NOTED = "I've noted that outage."

const changedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

/** A statement on an SLO may tell of trouble in any language. */
function mayAdd(text: string, isAboutOutage: boolean, { slos }: Turn): boolean {
  if (isAboutOutage) return !isBareQuestion(text)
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
function watchedTest(messages: readonly Said[], { context, viewer }: Turn): (message: Said) => boolean {
  const since = context.messageReader?.watcher.watchedSince(viewer)
  if (since === undefined || viewer.isPrivate) return () => false
  // A watch reads a thread from its start, once somebody writes there.
  const isWhole = !isAtTopLevel(context.asker) && messages.some(({ at }) => at > since)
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
  const written = messages.filter((each) => !isBlank(each))
  // While the platform doesn't say who the authors are, the thread stays unread.
  const heard = await toOverheard(written, asked).catch(unlessBug)
  const talk = heard ?? []
  const isWatched = watchedTest(talk, turn)
  const { fresh = [], earlier = [] } = Object.groupBy(talk, (each) =>
    changedAt(each) > (thread.readUntil ?? 0) && !isWatched(each) ? 'fresh' : 'earlier',
  )
  return {
    fresh,
    earlier,
    until: Math.max(0, ...talk.map(changedAt)),
    isWhole: heard !== undefined && missing === undefined,
  }
}

const MOST_KEPT = 10

/** Adds what members have said to Nines before, which a short answer may go on from. */
async function withKept(earlier: readonly Said[], context: Context): Promise<Said[]> {
  const kept = (await loadKept(context)).filter(({ isTrusted, text }) => isTrusted && text).slice(-MOST_KEPT)
  const toNines = kept.map(({ person, text, at }) => ({ author: mention(person), text, at, isToNines: true }))
  return [...earlier, ...toNines].sort((a, b) => a.at - b.at)
}

/** What's said to Nines is only kept as words if the member has typed it all. */
function rulesFor(messages: Messages, direct: readonly Said[], isTyped: boolean): Rules {
  const isDirect = (message: Said): boolean =>
    direct.some(({ at, text, isForeign }) => !isForeign && at === message.at && text === message.text)
  const keepsWords = keepsMembersWords(messages)
  return {
    isFresh: (message) => messages.fresh.some(({ at }) => at === message.at),
    isDirect,
    keepsWords: (words, sources) => (isTyped || !sources.some(isDirect)) && keepsWords(words, sources),
  }
}

/** The confirmation names the review if that's new. Otherwise the model may take the thread for the retro of a known one. */
async function conclude(change: Change | undefined, known: Incident | undefined, asked: Context) {
  const turn = await openReader(asked)
  const visible = visiblePartOf(change, turn)
  const isBrief = asked.model?.mayWrite === true
  const confirmation = visible
    ? await findingsConfirmation(visible, turn, { isBrief })
    : change && withParts(NO_ENTRIES, note(NOTED))
  const about = known && seesIncident(known, turn) ? known : undefined
  const isFree = asked.thread.review !== '' && !isAtTopLevel(asked.asker) && !asked.asker.direct
  if (!about || !isFree || confirmation?.thread?.review) return { confirmation, review: confirmation?.thread?.review }
  const words = bookkeeping(`This thread seems to be about ${incidentName(about, turn)}.`)
  return { confirmation: withParts(confirmation ?? NO_ENTRIES, words), review: about.review }
}

/** Joins the outages that the messages have linked, or asks. Only a member is told of other teams' outages. */
async function linkParts(links: readonly Link[], asked: Context): Promise<Maybe<Part>[]> {
  if (links.length === 0 || asked.asker.readOnly) return []
  if ((await isGuest(asked.asker)) || (await strangersIn(asked))) return []
  const turn = await openReader(asked)
  const { joins, waiting } = await joinLinked(links, turn)
  const confirmations = await Promise.all(joins.map((change) => joinedReviewsConfirmation(change, turn)))
  const join = waiting[0] && (await claimJoinQuestion(waiting[0], turn))
  return [
    ...confirmations.map((confirmation): Part => ({ role: 'change', blocks: withoutButtons(confirmation).blocks })),
    ...joins.map((change) => ranked('first', asked.button('Keep their reviews apart', undoCall(change)))),
    ...(join ? [asking(join.words), ranked('answer', asked.button(JOIN_LABEL, join.call))] : []),
  ]
}

async function keep(read: Findings, messages: MessagesToRead, turn: Turn, asked: Context) {
  const { change, about, links, findings } = await keepFound(read, messages, turn)
  const hasNewReview = change !== undefined && editsOf('review', change).length > 0
  const context = withFreshReach(asked)
  const { confirmation: kept, review } = await conclude(change, hasNewReview ? undefined : about, context)
  const offer = goodNewsIn({ read, findings, change }, await openReader(context)).at(-1)
  const parts = [...(offer ? partsOfReply(offer.reply, 'change', 'usual') : []), ...(await linkParts(links, context))]
  const confirmation = parts.length > 0 ? withParts(kept ?? NO_ENTRIES, ...parts) : kept
  return { confirmation: confirmation && (await checkedReply(confirmation, {}, context)), review }
}

/** The trouble that some messages may be about. A review's thread is about its own outage. */
function troubleIn(messages: readonly Said[], own: SeenReview | undefined, { tellsOfTrouble }: Asked, { slos }: Turn) {
  const reports = messages.filter((each) => !each.isForeign && (each.isApp || tellsOfTrouble(each.text)))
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
  await holdForUnread({ until, troubled, hasTrouble, isOnDeploy: speaksOfDeploying(question.text ?? '') }, turn)
}

/** The asker's own message needs no Hold, since it goes on to the reader that needs no model. */
async function holdAfterFailure({ fresh, until }: Heard, own: SeenReview | undefined, question: Asked, turn: Turn) {
  // A thread that was also cut short has had a Hold for that same message, which may only hold there.
  if (fresh.length > 0) await holdForUnread({ until: until + 1, ...troubleIn(fresh, own, question, turn) }, turn)
}

/** @param isRead the asker's message may add to the record. Otherwise the model only gets it as the question. */
async function loadMessagesToRead(
  heard: Heard,
  text: string | undefined,
  isRead: boolean,
  turn: Turn,
): Promise<MessagesToRead> {
  const { context } = turn
  const message = text === undefined ? [] : await ownMessage(text, turn)
  const own = isRead ? message : message.map((each) => ({ ...each, isToNines: true }))
  const messages = { earlier: await withKept(heard.earlier, context), fresh: [...heard.fresh, ...own] }
  const rules = rulesFor(messages, isRead ? message : [], await isMembersOwn(text ?? '', context))
  return { ...messages, rules }
}

function readsMessage({ text, tellsOfTrouble, onlyAsks }: Asked, isAboutOutage: boolean, turn: Turn): boolean {
  if (text === undefined || turn.context.asker.readOnly) return false
  if (isAboutOutage && onlyAsksWhich(text)) return false
  return tellsOfTrouble(text) || (mayAdd(text, isAboutOutage, turn) && !onlyAsks(text))
}

/** In an outage's thread, people's bare questions to each other wait for their answers, unless a deploy may depend on them. */
function isWorthReading({ fresh }: Heard, own: SeenReview | undefined, { text = '', tellsOfTrouble }: Asked): boolean {
  const mayWait = ({ text: said, isApp, hasPicture }: Said): boolean =>
    !isApp && !hasPicture && isBareQuestion(said) && (onlyAsksWhich(said) || !tellsOfTrouble(said))
  return fresh.length > 0 && (!own?.incidents[0] || speaksOfDeploying(text) || !fresh.every(mayWait))
}

export async function readThread(question: Asked, asked: Context): Promise<ThreadReading> {
  const turn = await openThreadReader(asked)
  const asAsked = { ...turn, context: asked }
  const [heard, own] = await Promise.all([loadHeard(turn, asked), threadReview(turn)])
  const hasNews = heard.fresh.length > 0
  const isRead = readsMessage(question, hasNews || Boolean(own?.incidents[0]), asAsked)
  await checkWhole(heard, own, question, turn)
  if (!isRead && !isWorthReading(heard, own, question)) return NOTHING_READ

  const messages = await loadMessagesToRead(heard, question.text, isRead, asAsked)
  const found = await findInMessages(messages, question.model, turn)
  if (!found) {
    await holdAfterFailure(heard, own, question, turn)
    return { ...NOTHING_READ, found: 'failed' }
  }
  const read = withoutAskedAbout(found, messages.rules.isDirect, question.tellsOfTrouble)
  const { confirmation, review } = await keep(read, messages, turn, asked)
  const isAllRead = heard.isWhole && hasNews
  if (isAllRead) await liftUnread(turn)
  const thread = { ...(review && { review }), ...(isAllRead && { readUntil: heard.until }) }
  const isInMessage = ({ sources }: { readonly sources: readonly Said[] }): boolean =>
    sources.some(({ at }) => at === turn.now)
  const hasOutage = read.outages.some(isInMessage)
  return {
    confirmation,
    thread,
    found: hasOutage ? 'outage' : 'nothing',
    isOfMessage: hasOutage || read.entries.some(isInMessage),
  }
}
