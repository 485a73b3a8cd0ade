// Loads a thread for the language model: the messages to Nines with their replies, its own posts, and what people said to each other.
//
// So "why?" under an answer reaches the model with that answer, the question before it, and the alert that began the thread.

import { mayRead } from '../../core/access/rules.ts'
import type { Context } from '../../core/context.ts'
import { LONGEST_WAIT_MS, mergeMessages, type OwnMessage, type ThreadMessage } from '../../core/platform/history.ts'
import { compact } from '../../core/reply.ts'
import type { Corpus } from '../../features/documents/readable.ts'
import { hasSeries, markedAsSeries } from '../../features/prometheus/series.ts'
import type { Reader } from '../../features/record/reader.ts'
import { mention, personOf } from '../../lib/format/mentions.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { Review } from '../../store/record.ts'
import type { KeptMessage } from '../../store/schema.ts'
import { loadOutageThread } from '../messages/channel.ts'
import { MARKS } from '../model-words.ts'
import { readableIn } from '../watching/fetch.ts'
import { openScope } from '../watching/scope.ts'
import { loadKept, MOST_KEPT, mayBePasted, PRIVATE_REPLY } from './kept.ts'
import { storedMessages } from './queries.ts'
import type { Conversation, ConversationMessage } from './text.ts'
import { AFTER_OUTSIDE_TEXT, FOR_OUTSIDERS, ifStillReadable, ifUnchangedFor } from './ties.ts'

/** How the words end that are stored in place of a reply. */
const NOT_KEPT = "which isn't kept.)"

const isDraft = ({ text }: Pick<OwnMessage, 'text'>): boolean => text.includes(MARKS.draft)

/** Whether a post of Nines answers a kept message, so that the model gets it as that one's reply already. */
function isKeptReply({ at }: OwnMessage, kept: readonly KeptMessage[]): boolean {
  const question = kept.findLast((message) => message.reply !== '' && message.at <= at)
  return question !== undefined && at - question.at < LONGEST_WAIT_MS && !question.reply.endsWith(NOT_KEPT)
}

/**
 * Nines' own posts that the model sees: its notices, cards and reminders, its public drafts, and whatever the thread or the message stands
 * under. A reply only reaches the model as it's kept, because that copy goes with a deleted message, a removed document or "start over".
 */
function postsToShow(own: readonly OwnMessage[], kept: readonly KeptMessage[]): OwnMessage[] {
  // The message that is replied to may be among the thread's too.
  const distinct = new Map(own.map((post) => [`${post.at} ${post.text}`, post]))
  return [...distinct.values()].filter((post) => {
    if (post.text === '' || post.text.includes(MARKS.answer)) return false
    if (post.answers === undefined) return true
    const isWanted = isDraft(post) || (post.isAbove === true && post.answers === 'control')
    return isWanted && !isKeptReply(post, kept)
  })
}

/** Masks a message's secrets now. Each request is masked too, but by then a long message may have been cut inside a secret. */
const withoutSecrets = ({ text, forwarded, ...message }: ThreadMessage): ThreadMessage => ({
  ...message,
  text: maskSecrets(text),
  forwarded: forwarded && maskSecrets(forwarded),
})

const asPost = (own: OwnMessage, { asker }: Context): ConversationMessage => ({
  author: 'Nines',
  text: '',
  reply: maskSecrets(own.text),
  at: own.at,
  hasSeries: hasSeries(own.text),
  post: isDraft(own) ? 'draft' : 'other',
  ...(own === asker.repliedToOwn && { isRepliedTo: true }),
})

const OF_SERIES = "(An answer from Prometheus' labels, which is left out.)"

interface Origin {
  /** The messages to Nines, with their replies. */
  readonly kept: readonly KeptMessage[]
  /** What people said to each other there, as far as the model may have it. */
  readonly written: readonly ThreadMessage[]
  /** All of that, to tell whether a kept reply still holds. */
  readonly wholeConversation: readonly ThreadMessage[]
}

const NO_ORIGIN: Origin = { kept: [], written: [], wholeConversation: [] }
const MOST_FROM_ORIGIN = 40
const READ_MS = 10_000

/** Reads what people said in another thread. Nobody has asked there, so it has to be watched, and is only read as its watch would. */
async function loadWatched(place: string, thread: string, context: Context): Promise<Omit<Origin, 'kept'>> {
  const watcher = context.messageReader?.watcher
  const scope = watcher?.isOn ? await openScope(context, watcher) : undefined
  const watch = await scope?.watches.find({ workspace: scope.workspace, place })
  if (!scope || watch?.state !== 'on') return NO_ORIGIN
  const history = await ifAnswered(scope.channels.read(scope.workspace, place, thread, 0), READ_MS)
  const wholeConversation = history?.messages ?? []
  const readable = await readableIn(wholeConversation, thread, 1, { ...scope, place, watch })
  return {
    wholeConversation,
    written: readable.map(({ text, body = text, ...message }) => ({ ...message, text: body })),
  }
}

/**
 * Whether it was all written in the open. Opening a channel passes on its record, and not its messages. One earlier message rules out the
 * whole thread, since any later answer may repeat it.
 */
async function wasInPublic({ kept, wholeConversation }: Origin, place: string, reader: Reader): Promise<boolean> {
  const { store, queries, workspace } = reader
  const [state, openings] = await Promise.all([
    store.use(placeStates).find({ workspace, place }),
    queries.find('entry', { workspace, place, kind: 'sharing', act: 'share', isWaiting: false }),
  ])
  const openedAt = Math.max(0, ...openings.map(({ at }) => at))
  return state?.visibility === 'public' && [...kept, ...wholeConversation].every(({ at }) => at > openedAt)
}

/**
 * Loads the thread in which a review began, for a postmortem that is asked for somewhere else. Empty unless that thread is of this channel
 * or the workspace's, and the reader may have that.
 * @param hasMessages the asker's own channel has given that thread's messages already
 */
async function loadOrigin(
  review: Review | undefined,
  hasMessages: boolean,
  reader: Reader<Context>,
): Promise<Origin> {
  const { viewer, context, store, workspace, now } = reader
  if (!review?.thread || review.isPrivate) return NO_ORIGIN
  const { place, thread } = review
  const isReachable = place === viewer.place ? thread !== viewer.thread : viewer.open.has(place)
  if (!isReachable || !mayRead(viewer, { place })) return NO_ORIGIN
  // On some platforms, a thread is a room of its own.
  const rooms = context.model?.keepsMessages ? [...new Set([place, thread])] : []
  const [watched, ...kept] = await Promise.all([
    hasMessages ? NO_ORIGIN : loadWatched(place, thread, context),
    ...rooms.map((room) =>
      store.use(storedMessages).latest({ workspace, place, room, thread }, MOST_FROM_ORIGIN, now),
    ),
  ])
  const origin = { ...watched, kept: kept.flat() }
  return place === viewer.place || (await wasInPublic(origin, place, reader)) ? origin : NO_ORIGIN
}

export interface LoadedThread extends Conversation {
  /** What people said to each other, as the platform has it. */
  readonly written: readonly ThreadMessage[]
  /** The versions of the documents behind earlier answers, which a new one may repeat. */
  readonly versions: readonly string[]
  /** The ids of those who wrote its messages. */
  readonly authors: readonly string[]
  /** It has a paste, a forward, a document's words, a label's value, or the words of an app or of another company. */
  readonly hasOutsideText: boolean
  /** Its review began in another thread, of which it has nothing. */
  readonly lacksOrigin: boolean
}

export interface ThreadOptions {
  readonly corpus: Corpus
  /** The model may have label values from Prometheus. */
  readonly withSeries: boolean
  /** What it gets of all that Nines has said there. */
  readonly replies: 'all' | 'answers' | 'for-outsiders' | 'none'
  /** It also gets the messages to Nines where the review began, and that thread even from another channel. */
  readonly withOrigin: boolean
  /** What tells the card of the review that the model gets anyway. The card may be stale, and rounds in its own way. */
  readonly cardHeads: readonly string[]
  /** The model also gets the thread in which this began. */
  readonly review?: Review | undefined
}

/** Such as "(Nines made the changes.)". */
const ONLY_REMARKS = /^(?:\([^()\n]*\)\s*)*$/

function isFromOutside({
  author,
  text,
  forwarded,
  isApp,
  isOutsider,
  post,
  hasSeries,
}: ConversationMessage): boolean {
  if (post) return post === 'draft' || hasSeries === true
  return Boolean(isApp || isOutsider || forwarded || hasSeries) || personOf(author) === undefined || mayBePasted(text)
}

/** Whether a review began in another thread than this. An incident's channel counts as one thread. */
const isElsewhere = (review: Review | undefined, { viewer, context }: Reader<Context>): boolean =>
  Boolean(review?.thread) &&
  (review?.place !== viewer.place || (review.thread !== viewer.thread && !context.asker.incidentChannel))

/** What people have said in the thread, to Nines and to each other. */
export async function loadWords(context: Context): Promise<string> {
  const { asker, overhears } = context
  const [kept, recent] = await Promise.all([loadKept(context), overhears ? asker.recent?.() : undefined])
  const messages = [...kept, ...(recent?.messages ?? []), ...compact([asker.repliedTo])].sort((a, b) => a.at - b.at)
  return messages.map(({ text }) => text).join('\n')
}

/** Loads a thread's messages, the oldest first. Throws if the store fails, but a platform that fails only leaves a gap. */
export async function loadThread(reader: Reader<Context>, options: ThreadOptions): Promise<LoadedThread> {
  const { context } = reader
  const { asker, overhears } = context
  const [kept, ofOutage, recent, inThread = recent] = await Promise.all([
    loadKept(context),
    loadOutageThread(options.review, reader),
    overhears ? asker.recent?.() : undefined,
    overhears ? asker.recentInThread?.() : undefined,
  ])
  const origin = options.withOrigin ? await loadOrigin(options.review, ofOutage.length > 0, reader) : NO_ORIGIN
  const written = ofOutage.length > 0 ? mergeMessages(ofOutage, recent?.messages ?? []) : (recent?.messages ?? [])
  const getsAnswers = options.replies === 'all' || options.replies === 'answers'
  const isAllowed = (words: string): boolean => getsAnswers && (options.withSeries || !hasSeries(words))
  const versions: string[] = []
  const ifUnchanged = ifUnchangedFor(reader)

  /** A kept draft for outsiders as the model gets it. Only whoever has ordered it can go on from it. */
  function outsidersDraft({ person, reply }: KeptMessage, around: readonly ThreadMessage[]): string {
    if (options.replies === 'answers' || options.replies === 'none') return ''
    if (person !== asker.person) return PRIVATE_REPLY
    const words = ifUnchanged(reply.slice(FOR_OUTSIDERS.length), around)
    return `${FOR_OUTSIDERS}${words.replace(AFTER_OUTSIDE_TEXT, '')}`
  }

  function asMessage(kept: KeptMessage, around: readonly ThreadMessage[]): ConversationMessage {
    const { person, text, reply, at } = kept
    const message = { author: mention(person), text, at, isToNines: true } as const
    if (reply.startsWith(FOR_OUTSIDERS)) return { ...message, reply: outsidersDraft(kept, around) }
    if (!isAllowed(reply)) return options.replies === 'all' ? { ...message, reply: OF_SERIES } : message
    const readable = ifStillReadable(ifUnchanged(reply, around), options.corpus)
    const words = readable.words.replace(markedAsSeries(''), '').replace(AFTER_OUTSIDE_TEXT, '')
    // What a document says is no finding, and would tie the postmortem to that document's readers.
    if (options.replies === 'answers' && (ONLY_REMARKS.test(words) || readable.versions.length > 0)) return message
    versions.push(...readable.versions)
    return {
      ...message,
      reply: words,
      hasSeries: hasSeries(reply),
      hasCheckedCosts: reply.includes(markedAsSeries('')),
    }
  }

  const posts = (inThread?.own ?? []).filter(({ text }) => !options.cardHeads.some((head) => text.includes(head)))
  const ownPosts = compact([...posts, asker.repliedToOwn]).filter(
    ({ text }) => options.replies === 'all' && isAllowed(text),
  )
  // A replied-to message may come blank, and outside a thread nothing else has its text.
  const parent = asker.repliedTo ?? (overhears && !recent ? await asker.parent?.().catch(() => undefined) : undefined)
  const messages: ConversationMessage[] = [
    ...written.filter(({ author, at }) => author !== parent?.author || at !== parent.at).map(withoutSecrets),
    ...(parent ? [{ ...withoutSecrets(parent), isRepliedTo: true as const }] : []),
    ...postsToShow(ownPosts, kept).map((post) => asPost(post, context)),
    ...kept.map((each) => asMessage(each, written)),
    ...origin.written,
    ...origin.kept.map((each) => asMessage(each, [...origin.wholeConversation, ...ofOutage])),
  ]
  const isAmongPeople = asker.conversation !== undefined && !asker.direct
  const hasOrigin = ofOutage.length + origin.written.length + origin.kept.length > 0
  return {
    messages: messages.sort((a, b) => a.at - b.at),
    others: isAmongPeople && !overhears ? 'off' : (recent?.missing ?? 'all'),
    isCut: kept.length >= MOST_KEPT,
    lacksOrigin: options.withOrigin && overhears && isElsewhere(options.review, reader) && !hasOrigin,
    written,
    versions,
    authors: [...new Set(compact(messages.map(({ author }) => personOf(author))))],
    hasOutsideText:
      messages.some(isFromOutside) ||
      [...kept, ...origin.kept].some(({ isTrusted, reply }) => !isTrusted || reply.includes(AFTER_OUTSIDE_TEXT)),
  }
}
