// The rows of watched channels: their watches, how far they're read, the gaps in that, and readings of their past.

import type { Flag, InPlace, Ms } from './schema.ts'

/** The watch of a channel. Its `place` may also be a pattern for such channels, such as "inc-*". */
export interface WatchRow extends InPlace {
  readonly name: string
  /** The pattern that has found it. */
  readonly pattern: string | null
  /**
   * - `found`: it fitted when its pattern was ordered, and is taken if it turns out to be in use
   * - `new`: its notice hasn't been posted yet
   * - `idle`: it has ended or was silent, and a pattern takes it if the bot is added there
   * - `off`: a pattern mustn't take it
   * - `barred`: a member there has said off, so it can only be turned on from inside
   */
  readonly state: 'found' | 'new' | 'on' | 'idle' | 'off' | 'barred'
  /** It's a pattern or a public incident channel, whose unread messages hold all open SLOs. That outlasts the channel's own row. */
  readonly isForAll: Flag
  readonly setBy: string
  /** The channel that hears of it if the watch fails or ends. It's empty if the order came from a direct chat. */
  readonly orderedIn: string
  /** When a member ordered it, or its pattern. */
  readonly orderedAt: Ms
  readonly zone: string
  /** Nothing older is read at its top level. */
  readonly since: Ms
  /** When it was last searched for messages whose events were lost. */
  readonly sweptAt: Ms
}

/** A time in which the watch of a channel or a pattern was stopped. What people wrote in it is never read. */
export interface WatchStopRow extends InPlace {
  readonly startsAt: Ms
  /** Null until it's watched again. */
  readonly endsAt: Ms | null
}

/** Why a watch ends without anybody turning it off. */
export type EndReason = 'gone' | 'archived' | 'shared' | 'private' | 'renamed' | 'no-slo' | 'quiet'

/** Watched messages that will never be read, from the first to the last. */
export interface MissedMessagesRow extends InPlace, Pick<WatchRow, 'isForAll'> {
  readonly startsAt: Ms
  readonly endsAt: Ms
  readonly reason: EndReason | 'skipped' | 'stopped'
}

export type PastObstacle = EndReason | 'stopped' | 'untold' | 'platform'

/** The last reading of a channel's past. Those of one order have the same `orderedIn` and `orderedAt`, and share a message. */
export interface PastReadingRow extends InPlace {
  readonly name: string
  /** `removed` if a member has had its findings deleted. */
  readonly state: 'running' | 'done' | 'stopped' | 'removed'
  /** Why it was given up, unless a member has stopped the whole order. */
  readonly obstacle: PastObstacle | null
  /** Its notice has been posted. */
  readonly isTold: Flag
  readonly setBy: string
  readonly orderedIn: string
  readonly orderedAt: Ms
  readonly zone: string
  /** The ids of the SLOs whose outages it looks for, between spaces. */
  readonly slos: string
  readonly askedFrom: Ms
  /** Later than `askedFrom` if there were too many messages. */
  readonly startsAt: Ms
  /** The platform no longer showed all messages from before then. 0 if it did. */
  readonly hiddenUntil: Ms
  /** What was written from then on is left to its watch. */
  readonly until: Ms
  /** The time of the last message that it has read. */
  readonly readUntil: Ms
  /** The earliest start of the channel's finished readings. */
  readonly recordFrom: Ms | null
  readonly messages: number
  /** How many messages the model kept failing on. */
  readonly skipped: number
  /** It has left out a time in which watching was stopped. */
  readonly hasStops: Flag
  /** The platform's reference of its order's message. */
  readonly ref: string | null
  /** It's running, or that message is out of date. */
  readonly isDue: Flag
}

/** How far a thread of a watched channel is read. Its times are those of messages, unless they say when something was noted. */
export interface CursorRow extends InPlace {
  /** Empty for the top level. */
  readonly thread: string
  readonly readUntil: Ms
  /** When the first unread message was noted. Null if all is read. */
  readonly unreadSince: Ms | null
  /** When the last message or edit was noted. Version 1.10 didn't store that. */
  readonly notedAt: Ms | null
  /** When the first message was noted that came after the last fetch began. */
  readonly unfetchedSince: Ms | null
  readonly unreadFrom: Ms | null
  /** The oldest message that has been edited since the last reading. */
  readonly editedFrom: Ms | null
  readonly lastAt: Ms
  /** JSON of the outage that the thread has last told of. */
  readonly about: string | null
  /** Counts the events, so that a reading can tell whether it has missed one. */
  readonly revision: number
}
