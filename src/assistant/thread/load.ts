// Loads a thread for the language model: the messages to Nines with their replies, its own posts, and what people said to each other.

import type { Context } from '../../core/context.ts'
import { mergeMessages, type ThreadMessage } from '../../core/platform/history.ts'
import { compact } from '../../core/reply.ts'
import type { Corpus } from '../../features/documents/readable.ts'
import { hasSeries, markedAsSeries } from '../../features/prometheus/series.ts'
import type { Reader } from '../../features/record/reader.ts'
import { mention, personOf } from '../../lib/format/mentions.ts'
import type { Review } from '../../store/record.ts'
import type { KeptMessage } from '../../store/schema.ts'
import { ifStillReadable } from '../documents/citations.ts'
import { loadOutageThread } from '../messages/outage-thread.ts'
import { asPost, type Conversation, type ConversationMessage, OF_SERIES, withoutSecrets } from './conversation.ts'
import { loadKept, MOST_KEPT, mayBePasted, PRIVATE_REPLY } from './kept.ts'
import { loadOrigin, NO_ORIGIN } from './origin.ts'
import { postsToShow } from './own-posts.ts'
import { AFTER_OUTSIDE_TEXT, FOR_OUTSIDERS, ifMessagesUnchanged, stillSharedWith } from './ties.ts'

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

function isFromOutside({ author, text, forwarded, isApp, isOutsider, post, hasSeries }: ConversationMessage): boolean {
  if (post) return post === 'draft' || hasSeries === true
  return Boolean(isApp || isOutsider || forwarded || hasSeries) || personOf(author) === undefined || mayBePasted(text)
}

function othersOf({ asker, overhears }: Context, missing: Conversation['others'] | undefined): Conversation['others'] {
  const isAmongPeople = asker.conversation !== undefined && !asker.direct
  return isAmongPeople && !overhears ? 'off' : (missing ?? 'all')
}

/** An incident's channel is read as a whole. */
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

/** Throws if the store fails, but a platform that fails only leaves a gap. */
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
  const ifStillShared = stillSharedWith(reader)

  /** Only whoever has ordered it can go on from it. */
  function outsidersDraft({ person, reply }: KeptMessage, around: readonly ThreadMessage[]): string {
    if (options.replies === 'answers' || options.replies === 'none') return ''
    if (person !== asker.person) return PRIVATE_REPLY
    const words = ifStillShared(ifMessagesUnchanged(reply.slice(FOR_OUTSIDERS.length), around))
    return `${FOR_OUTSIDERS}${words.replace(AFTER_OUTSIDE_TEXT, '')}`
  }

  function asMessage(each: KeptMessage, around: readonly ThreadMessage[]): ConversationMessage {
    const { person, text, reply, at } = each
    const message = { author: mention(person), text, at, isToNines: true } as const
    if (reply.startsWith(FOR_OUTSIDERS)) return { ...message, reply: outsidersDraft(each, around) }
    if (!isAllowed(reply)) return options.replies === 'all' ? { ...message, reply: OF_SERIES } : message
    const readable = ifStillReadable(ifStillShared(ifMessagesUnchanged(reply, around)), options.corpus)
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
  const own = compact([...posts, asker.repliedToOwn]).filter(({ text }) => options.replies === 'all' && isAllowed(text))
  // A replied-to message may come blank, and outside a thread nothing else has its text.
  const parent = asker.repliedTo ?? (overhears && !recent ? await asker.parent?.().catch(() => undefined) : undefined)
  const messages: ConversationMessage[] = [
    ...written.filter(({ author, at }) => author !== parent?.author || at !== parent.at).map(withoutSecrets),
    ...(parent ? [{ ...withoutSecrets(parent), isRepliedTo: true as const }] : []),
    ...postsToShow(own, kept).map((each) => asPost(each, context)),
    ...kept.map((each) => asMessage(each, written)),
    ...origin.written,
    ...origin.kept.map((each) => asMessage(each, [...origin.wholeConversation, ...ofOutage])),
  ]
  const hasOrigin = ofOutage.length + origin.written.length + origin.kept.length > 0
  return {
    messages: messages.sort((a, b) => a.at - b.at),
    others: othersOf(context, recent?.missing),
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
