// Reads what is unread in the asker's thread, with their message if that may add to the record, and saves the findings.

import { isGuest, seesWorkspace, strangersIn } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { isAtTopLevel, isBlank } from '../../core/platform/history.ts'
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
import { isOpen } from '../../features/record/size.ts'
import { mention } from '../../lib/format/mentions.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { isStop, words } from '../../lib/search/words.ts'
import type { Change, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { valuesInMessage } from '../../values/messages.ts'
import { scan } from '../../values/scan/scan.ts'
import { mentionsIn } from '../../values/slo-names.ts'
import { isMembersOwn, loadKept } from '../thread/kept.ts'
import { speaksOfDeploying } from '../verdict.ts'
import type { Link } from './outage-findings.ts'
import { type Findings, lastEditedAt, type MessageItem, type Messages, type ReadOutage } from './reading/items.ts'
import { toMessageItems } from './reading/message-items.ts'
import { claimJoinQuestion, goodNewsIn, JOIN_LABEL, joinLinked } from './save.ts'
import {
  findInMessages,
  keepsMembersWords,
  type MessagesToRead,
  openThreadReader,
  type Rules,
  saveThreadFindings,
  toOverheard,
  visiblePartOf,
} from './thread-setting.ts'
import { holdForUnread, liftUnread } from './unread-hold.ts'

const ONE_QUESTION = /^[^,;:.!?\n]+\?+$/
/** It takes the outage as known, as "the 2 April outage" and "Monday's incident" do. */
const REFERENCE = /\b(?:the|that|our|\w+['’]s)(?: [\w-]+){0,4}? (?:outage|incident|downtime)s?\b/gi

/** Whether a text is one question without a time, a length, an impact or a count, as "is it back?" is. That has nothing to keep. */
const isBareQuestion = (text: string): boolean =>
  /^(?:[^.!\n]|\.\d)*\?$/.test(text) && valuesInMessage(text).length === 0

/** Whether a text only offers a choice of two numbers, as "500s or 503s?" does. Its status codes then report no new trouble. */
function onlyAsksWhich(text: string): boolean {
  const all = words(text)
  const [one = '', joint, other = ''] = all.slice(-3)
  const isChoice = joint === 'or' && [one, other].every((word) => /\d/.test(word))
  return isChoice && isBareQuestion(text) && all.slice(0, -3).every(isStop)
}

/** Whether a message only asks about an outage, and says no more of it than its day. Before a deploy, even that counts. */
function onlyAsksAboutOutage(text: string, tellsOfTrouble: (text: string) => boolean): boolean {
  const rest = text.replace(REFERENCE, ' ')
  if (!ONE_QUESTION.test(text.trim()) || rest === text || tellsOfTrouble(rest) || speaksOfDeploying(text))
    return false
  return scan(text).every(({ kind }) => kind === 'day' || kind === 'period')
}

/** Whether the model has found that an outage is still going on, or has quoted words for its size. */
const isOngoingOrSized = ({ phases, inWords = [] }: ReadOutage): boolean => phases.some(isOpen) || inWords.length > 0

/** Leaves out the outages that only rest on a question to Nines, which a model may take for a report. */
function withoutAskedAbout(
  read: Findings,
  isDirect: (message: MessageItem) => boolean,
  tellsOfTrouble: (text: string) => boolean,
): Findings {
  const isQuestion = (message: MessageItem): boolean =>
    (message.isToNines === true || isDirect(message)) && onlyAsksAboutOutage(message.text, tellsOfTrouble)
  return {
    ...read,
    outages: read.outages.filter((outage) => isOngoingOrSized(outage) || !outage.sources.every(isQuestion)),
  }
}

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

export interface Question {
  /** Undefined if it's an edit, which is never read again. */
  readonly text: string | undefined
  readonly model: Model
  tellsOfTrouble(text: string): boolean
  /** It's one question or request, even without a question mark. */
  onlyAsks(text: string): boolean
}

const NOTHING_READ: ThreadReading = { confirmation: undefined, thread: {}, found: 'nothing', isOfMessage: false }

const NO_ENTRIES: Reply = {
  blocks: [],
  answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'],
}
/** All that a guest hears of an outage on an SLO that they can't see. */
const NOTED = "I've noted that outage."

/** Whether a message is worth reading: about an outage, all but a bare question is. Otherwise it's a statement that names an SLO, in any language. */
function mayAddToRecord(text: string, isAboutOutage: boolean, { slos }: Turn): boolean {
  if (isAboutOutage) return !isBareQuestion(text)
  return !text.includes('?') && mentionsIn(text, slos).length > 0
}

/** The asker's message as the items of a reading, with any forwarded text apart from their own words. */
async function askersMessage(text: string, { context, now }: Turn): Promise<MessageItem[]> {
  const { asker } = context
  const { forwarded } = asker
  const link = asker.direct ? undefined : await ifAnswered(asker.link?.())
  const words = forwarded === undefined ? text : text.replace(forwarded, '').trim()
  const message = { author: mention(asker.person), text: words, forwarded, at: now, link }
  return toMessageItems([{ ...message, isOutsider: !seesWorkspace(asker) }], context)
}

/** Returns a test of whether the channel's watch reads a message, so that this reading needn't. */
function createIsWatched(
  messages: readonly MessageItem[],
  { context, viewer }: Turn,
): (message: MessageItem) => boolean {
  const since = context.messageReader?.watcher.watchedSince(viewer)
  if (since === undefined || viewer.isPrivate) return () => false
  // A watch reads a thread from its start, once somebody writes there.
  const isWhole = !isAtTopLevel(context.asker) && messages.some(({ at }) => at > since)
  return ({ at, isForeign }) => !isForeign && (isWhole || at > since)
}

interface ThreadMessages extends Messages {
  /** When the last message was written or edited. */
  readonly until: Ms
  readonly isWhole: boolean
  /** The thread's own, if it has one. */
  readonly ownReview: SeenReview | undefined
}

/** Loads the asker's thread, and divides it into the `fresh` messages, which no reading has had, and the `earlier` ones. */
async function loadThreadMessages(turn: Turn, context: Context): Promise<Omit<ThreadMessages, 'ownReview'>> {
  const { asker, overhears, thread } = context
  const recent = overhears ? await asker.recent?.() : undefined
  const { messages = [], missing } = recent ?? {}
  const written = messages.filter((message) => !isBlank(message))
  // While the platform doesn't say who the authors are, the thread stays unread.
  const overheard = await toOverheard(written, context).catch(unlessBug)
  const items = overheard ?? []
  const isWatched = createIsWatched(items, turn)
  const { fresh = [], earlier = [] } = Object.groupBy(items, (item) =>
    lastEditedAt(item) > (thread.readUntil ?? 0) && !isWatched(item) ? 'fresh' : 'earlier',
  )
  return {
    fresh,
    earlier,
    until: Math.max(0, ...items.map(lastEditedAt)),
    isWhole: overheard !== undefined && missing === undefined,
  }
}

const MOST_KEPT = 10

/** Adds what members have said to Nines before, which a short answer may go on from. */
async function withEarlierTurns(earlier: readonly MessageItem[], context: Context): Promise<MessageItem[]> {
  const kept = (await loadKept(context)).filter(({ isTrusted, text }) => isTrusted && text).slice(-MOST_KEPT)
  const toNines = kept.map(({ person, text, at }) => ({ author: mention(person), text, at, isToNines: true }))
  return [...earlier, ...toNines].sort((a, b) => a.at - b.at)
}

/** The rules for saving a thread's findings. Words from `direct`, the asker's message to Nines, are only stored if the member typed it all. */
function rulesFor(messages: Messages, direct: readonly MessageItem[], isTyped: boolean): Rules {
  const isDirect = (message: MessageItem): boolean =>
    direct.some(({ at, text, isForeign }) => !isForeign && at === message.at && text === message.text)
  const keepsWords = keepsMembersWords(messages)
  return {
    isFresh: (message) => messages.fresh.some(({ at }) => at === message.at),
    isDirect,
    keepsWords: (words, sources) => (isTyped || !sources.some(isDirect)) && keepsWords(words, sources),
  }
}

/** Words the confirmation of what was saved, and returns the thread's review: a new one, or that of the `known` incident if it seems to be its retro. */
async function confirmAndNameReview(change: Change | undefined, known: Incident | undefined, askerContext: Context) {
  const turn = await openReader(askerContext)
  const visible = visiblePartOf(change, turn)
  const isBrief = askerContext.model?.mayWrite === true
  const confirmation = visible
    ? await findingsConfirmation(visible, turn, { isBrief })
    : change && withParts(NO_ENTRIES, note(NOTED))
  const about = known && seesIncident(known, turn) ? known : undefined
  const { thread, asker } = askerContext
  const mayTakeReview = thread.review !== '' && !isAtTopLevel(asker) && !asker.direct
  const review = confirmation?.thread?.review
  if (review || !about || !mayTakeReview) return { confirmation, review }
  const words = bookkeeping(`This thread seems to be about ${incidentName(about, turn)}.`)
  return { confirmation: withParts(confirmation ?? NO_ENTRIES, words), review: about.review }
}

/** Joins the outages that the messages have linked, or asks. Only a member is told of other teams' outages. */
async function linkParts(links: readonly Link[], context: Context): Promise<Maybe<Part>[]> {
  if (links.length === 0 || context.asker.readOnly) return []
  if ((await isGuest(context.asker)) || (await strangersIn(context))) return []
  const turn = await openReader(context)
  const { joins, waiting } = await joinLinked(links, turn)
  const confirmations = await Promise.all(joins.map((change) => joinedReviewsConfirmation(change, turn)))
  const join = waiting[0] && (await claimJoinQuestion(waiting[0], turn))
  return [
    ...confirmations.map((confirmation): Part => ({ role: 'change', blocks: withoutButtons(confirmation).blocks })),
    ...joins.map((change) => ranked('first', context.button('Keep their reviews apart', undoCall(change)))),
    ...(join ? [asking(join.words), ranked('answer', context.button(JOIN_LABEL, join.call))] : []),
  ]
}

/** Saves the findings, and words the confirmation with any question about good news or a join. */
async function saveAndConfirm(read: Findings, messages: MessagesToRead, turn: Turn, askerContext: Context) {
  const { change, about, links, findings } = await saveThreadFindings(read, messages, turn)
  const hasNewReview = change !== undefined && editsOf('review', change).length > 0
  const context = withFreshReach(askerContext)
  const { confirmation: kept, review } = await confirmAndNameReview(change, hasNewReview ? undefined : about, context)
  const offer = goodNewsIn({ read, findings, change }, await openReader(context)).at(-1)
  const parts = [...(offer ? partsOfReply(offer.reply, 'change', 'usual') : []), ...(await linkParts(links, context))]
  const confirmation = parts.length > 0 ? withParts(kept ?? NO_ENTRIES, ...parts) : kept
  return { confirmation: confirmation && (await checkedReply(confirmation, {}, context)), review }
}

/** Whether messages report trouble, and on which SLOs. In a review's thread, its own outage counts as trouble. */
function troubleIn(
  messages: readonly MessageItem[],
  ownReview: SeenReview | undefined,
  { tellsOfTrouble }: Question,
  { slos }: Turn,
) {
  const reports = messages.filter((message) => !message.isForeign && (message.isApp || tellsOfTrouble(message.text)))
  const troubled = slos.filter(
    (slo) =>
      ownReview?.incidents.some((incident) => incident.slo === slo.id) ||
      reports.some(({ text }) => mentionsIn(text, [slo]).length > 0),
  )
  return { hasTrouble: ownReview !== undefined || reports.length > 0, troubled }
}

/** Holds up deploys if a thread could only be fetched in part, and lifts that hold once nothing is left to read. */
async function holdIfPartlyRead(conversation: ThreadMessages, question: Question, turn: Turn): Promise<void> {
  const { isWhole, earlier, fresh, until, ownReview } = conversation
  if (isWhole) return fresh.length === 0 && until > 0 ? liftUnread(turn) : undefined
  const { hasTrouble, troubled } = troubleIn([...earlier, ...fresh], ownReview, question, turn)
  await holdForUnread({ until, troubled, hasTrouble, isOnDeploy: speaksOfDeploying(question.text ?? '') }, turn)
}

/** Holds up deploys for the messages that the model failed on. The asker's own needs no hold, since it goes on to be read without a model. */
async function holdAfterFailure({ fresh, until, ownReview }: ThreadMessages, question: Question, turn: Turn) {
  // A thread that was also cut short has had a Hold for that same message, which may only hold there.
  if (fresh.length > 0)
    await holdForUnread({ until: until + 1, ...troubleIn(fresh, ownReview, question, turn) }, turn)
}

/**
 * Puts together what the model gets: the thread, what members said to Nines before, and the asker's message.
 * @param isRead the asker's message may add to the record. Otherwise the model only gets it as the question.
 */
async function loadMessagesToRead(
  conversation: ThreadMessages,
  text: string | undefined,
  isRead: boolean,
  turn: Turn,
): Promise<MessagesToRead> {
  const { context } = turn
  const message = text === undefined ? [] : await askersMessage(text, turn)
  const latest = isRead ? message : message.map((each) => ({ ...each, isToNines: true }))
  const messages = {
    earlier: await withEarlierTurns(conversation.earlier, context),
    fresh: [...conversation.fresh, ...latest],
  }
  const rules = rulesFor(messages, isRead ? message : [], await isMembersOwn(text ?? '', context))
  return { ...messages, rules }
}

/** Whether the asker's own message may add to the record: it reports trouble, or states something about an outage or an SLO. */
function readsMessage({ text, tellsOfTrouble, onlyAsks }: Question, isAboutOutage: boolean, turn: Turn): boolean {
  if (text === undefined || turn.context.asker.readOnly) return false
  if (isAboutOutage && onlyAsksWhich(text)) return false
  return tellsOfTrouble(text) || (mayAddToRecord(text, isAboutOutage, turn) && !onlyAsks(text))
}

/** Whether a thread has new messages that can't wait. In an outage's thread, bare questions wait for their answers, unless a deploy depends on them. */
function isWorthReading({ fresh, ownReview }: ThreadMessages, { text = '', tellsOfTrouble }: Question): boolean {
  const mayWait = ({ text: said, isApp, hasPicture }: MessageItem): boolean =>
    !isApp && !hasPicture && isBareQuestion(said) && (onlyAsksWhich(said) || !tellsOfTrouble(said))
  if (fresh.length === 0) return false
  const isOutageThread = ownReview?.incidents[0] !== undefined
  return !isOutageThread || speaksOfDeploying(text) || !fresh.every(mayWait)
}

/** Has the model read the thread if anything there is worth it, and saves what it finds. What stays unread holds deploys. */
export async function readThread(question: Question, askerContext: Context): Promise<ThreadReading> {
  const turn = await openThreadReader(askerContext)
  const askerTurn = { ...turn, context: askerContext }
  const [loaded, ownReview] = await Promise.all([loadThreadMessages(turn, askerContext), threadReview(turn)])
  const conversation = { ...loaded, ownReview }
  const hasNews = conversation.fresh.length > 0
  const isRead = readsMessage(question, hasNews || Boolean(ownReview?.incidents[0]), askerTurn)
  await holdIfPartlyRead(conversation, question, turn)
  if (!isRead && !isWorthReading(conversation, question)) return NOTHING_READ

  const messages = await loadMessagesToRead(conversation, question.text, isRead, askerTurn)
  const found = await findInMessages(messages, question.model, turn)
  if (!found) {
    await holdAfterFailure(conversation, question, turn)
    return { ...NOTHING_READ, found: 'failed' }
  }
  const read = withoutAskedAbout(found, messages.rules.isDirect, question.tellsOfTrouble)
  const { confirmation, review } = await saveAndConfirm(read, messages, turn, askerContext)
  const isAllRead = conversation.isWhole && hasNews
  if (isAllRead) await liftUnread(turn)
  const thread = { ...(review && { review }), ...(isAllRead && { readUntil: conversation.until }) }
  const isInMessage = ({ sources }: { readonly sources: readonly MessageItem[] }): boolean =>
    sources.some(({ at }) => at === turn.now)
  const hasOutage = read.outages.some(isInMessage)
  return {
    confirmation,
    thread,
    found: hasOutage ? 'outage' : 'nothing',
    isOfMessage: hasOutage || read.entries.some(isInMessage),
  }
}
