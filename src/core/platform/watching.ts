// What adapters and `/slo watch` need from each other: events that say where people have talked, and a way to read it later.

import { replaceMentions } from '../../lib/format/mentions.ts'
import { type ChannelFacts, type History, MOST_MESSAGES } from './history.ts'
import type { Person, Readers } from './people.ts'

export interface FoundChannel {
  readonly place: string
  readonly name: string
  /** The bot is a member, or can see it if channels have no members. */
  readonly isIn: boolean
  readonly isArchived?: true
}

export interface WatchedChannel extends ChannelFacts {
  /** Nobody can post there, and the platform may refuse its history. */
  readonly isArchived?: true
}

/** What a platform says of a channel. One that is `missing` is gone, is hidden from the bot, or is no channel. */
export interface PlaceFacts {
  readonly visibility: 'public' | 'private' | 'missing'
  /** Empty if it's missing. */
  readonly name: string
}

/** What was last known of each channel, by its id. */
export type StoredVisibility = ReadonlyMap<string, PlaceFacts['visibility'] | 'unknown'>

export interface ThreadActivity {
  /** Empty for the top level. */
  readonly thread: string
  /** When its last message was written, in epoch milliseconds. */
  readonly lastAt: number
}

export interface ChannelHistory extends History {
  /** The threads that begin in this stretch of a top level. If it's missing, only `activity` lists them. */
  readonly threads?: readonly ThreadActivity[]
  /** The platform no longer shows all that was written in the channel before this time. */
  readonly hiddenUntil?: number | undefined
}

/**
 * Reads a workspace's channels without an event. Every method rejects if the platform fails, refuses or is rate limited, because a
 * failure must never look like an empty channel. Times are in epoch milliseconds.
 */
export interface ChannelSource {
  /**
   * Says who can read these channels now, never from a cache, and whether or not the bot is a member. A channel is public if every full
   * member can read its history. One that the platform didn't answer about is left out. Many channels take few requests.
   * @param stored with it, some of those that were missing may be left out too, to save requests
   */
  locate?(
    workspace: string,
    places: readonly string[],
    stored?: StoredVisibility,
  ): Promise<ReadonlyMap<string, PlaceFacts>>
  /**
   * Describes a channel as it is now, never from a cache. Undefined if it's gone, if it's a direct chat or a thread, or if
   * the bot can't read its history and it isn't shared. It's private if some members of the workspace can't read it.
   */
  describe(workspace: string, place: string): Promise<WatchedChannel | undefined>
  /** Describes the public channels that the bot is in, by their ids. It takes fewer requests than asking about each. */
  describeAll?(workspace: string): Promise<ReadonlyMap<string, WatchedChannel>>
  /** How many channels may be checked and given a notice in a minute, if the platform limits that. */
  readonly noticesAMinute?: number
  /** Whether the platform has turned out to allow just one read a minute, of about 15 messages. */
  hasFewReads?(workspace: string): boolean
  /** The channel that somebody has given in a command, as "#incidents", a mention or an id. A name only finds a public channel. */
  lookUp(workspace: string, given: string): Promise<FoundChannel | undefined>
  /** The public channels whose name begins with this, by default without the archived ones. */
  find(workspace: string, prefix: string, withArchived?: boolean): Promise<readonly FoundChannel[]>
  /** All public channels as they were last listed, or undefined if that takes too long. It's missing where `find` is quick. */
  lastListed?(workspace: string): Promise<readonly FoundChannel[] | undefined>
  /** Joins a public channel, unless another company can read it. It's missing if the platform needs no joining. */
  join?(workspace: string, place: string): Promise<void>
  /**
   * The messages written at or after `from` in a public thread, counting its first one, or at the top level if `thread` is empty.
   * If there are more than it takes at once, it gives the oldest and `cutAt`. A deleted thread has none, and a private one rejects.
   * @param canWait leaves a part of the platform's rate limit to other reads
   */
  read(workspace: string, place: string, thread: string, from: number, canWait?: boolean): Promise<ChannelHistory>
  /**
   * The top level and the public threads that have messages at or after `from`, to find messages whose events were lost. A platform may only list the
   * threads that also began since then.
   */
  activity(workspace: string, place: string, from: number): Promise<readonly ThreadActivity[]>
  /** Whether somebody is only a guest of the workspace. True if the platform doesn't know the person. */
  isGuest(workspace: string, person: string): Promise<boolean>
  /** Those readers who go by a name, without bots and deactivated people. It rejects unless it knows them all, and may use a cache. */
  peopleNamed?(workspace: string, name: string, readers: Readers): Promise<readonly Person[]>
  /** The `conversation.id` of an asker in this thread, so that a card posted there belongs to it. */
  conversationOf(place: string, thread: string): string
  /** The thread below a message that the bot has posted. It's missing if a message only has one once somebody opens it. */
  threadBelow?(reference: string): string
}

/** A request for each of more channels would overrun a rate limit, so those come from a list. */
export const MOST_ASKED_ALONE = 3

/** Says where somebody has talked, but not what they said. */
export interface MessageActivity {
  readonly workspace: string
  /** The channel, even if the thread is a channel of its own. */
  readonly place: string
  /** Like `Within.thread`. Empty at the top level. */
  readonly thread: string
  /** When the message was first written, exactly as `ChannelSource.read` gives it. */
  readonly at: number
  readonly change: 'new' | 'edited' | 'deleted'
  /** The thread was deleted with all its messages. */
  readonly isWholeThread?: boolean
}

/** Takes the adapters' events. */
export interface Watching {
  /** Answers from memory. Adapters ask before any query or request, and drop the event if it's false. */
  isWatched(workspace: string, place: string): boolean
  /** The same for edits and deletions, which still erase lines after a watch has ended. */
  wasWatched(workspace: string, place: string): boolean
  /**
   * Never rejects. It isn't called for direct chats, private threads, system messages, the bot's own messages and those addressed to
   * it, or changes that only add a link preview or a reply count.
   */
  noteActivity(event: MessageActivity, now: Temporal.Instant): Promise<void>
  /** A public channel was created or renamed, or the bot was added to it. Never rejects. */
  noteChannel(workspace: string, channel: FoundChannel, now: Temporal.Instant): Promise<void>
}

/** Whether an adapter has to pass on an event: a new message in a watched channel, or an edit or deletion in one that was ever watched. */
export const isWanted = (watching: Watching, workspace: string, place: string, isNew: boolean): boolean =>
  isNew ? watching.isWatched(workspace, place) : watching.wasWatched(workspace, place)

/**
 * Finds a channel by its mention, its id or its name.
 * @param byId gives undefined for a text that isn't an id
 */
export async function lookUpChannel(
  given: string,
  byId: (id: string) => Promise<FoundChannel | undefined>,
  byPrefix: (prefix: string) => Promise<readonly FoundChannel[]>,
): Promise<FoundChannel | undefined> {
  const text = replaceMentions(given, (id) => `<${id}>`).trim()
  const mentioned = /^<#(\w+)(?:\|[^<>]*)?>$/.exec(text)?.[1]
  if (mentioned) return byId(mentioned)
  const name = text.replace(/^#/, '').toLowerCase()
  return (await byId(text)) ?? (await byPrefix(name)).find((each) => each.name.toLowerCase() === name)
}

/** Keeps as many of the oldest messages as one read may give. */
export function withinLimit(history: History): History {
  const messages = history.messages.slice(0, MOST_MESSAGES)
  return messages.length < history.messages.length ? { messages, cutAt: messages.at(-1)?.at } : history
}
