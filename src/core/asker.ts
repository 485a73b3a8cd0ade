// Who asks, where and when, and what an adapter can look up on its platform.

import { AMONG_MEMBERS, type Standing } from './access/viewer.ts'
import type { History, InChannel, OwnMessage, Recent, ThreadMessage } from './platform/history.ts'

/** A thread, a chain of replies, or a direct chat. Its ids are the platform's, and are unique within a channel. */
interface Conversation {
  readonly id: string
  /** The id of the previous message's conversation, if it differs. In a chain of replies, each message has its own id. */
  readonly before?: string
}

/**
 * How commands are typed on a platform: with `plain` values in any order, or each after its `named` option. With
 * `named`, a command that has several subcommands can't be sent without picking one.
 */
export type Notation = 'plain' | 'named'

/**
 * Who asks, where and when. `Standing` has the workspace, the place and what decides access. An adapter fills in as much of the four
 * groups below as its platform has.
 */
export interface Asker extends Standing, InChannel, Surface, PlatformLookups, AskedMessage, OwnWork {
  readonly person: string
  readonly name: string
  /** The person is known to have the right to manage the channel. */
  readonly manager: boolean
  /** The platform's id of the thread, if the platform doesn't treat threads as channels. */
  readonly thread?: string
  /** The place is a direct chat with the bot. A private reply or a form in a channel isn't. */
  readonly direct: boolean
  /** The workspace is the asker's alone, as in direct messages on some platforms. */
  readonly isAlone?: boolean
  readonly conversation?: Conversation
  readonly now: Temporal.Instant
}

/** What the place can show. */
interface Surface {
  /** The bot isn't a member of the place, so it can answer but can't post on its own. */
  readonly cannotPost: boolean
  /** Says what keeps the bot from posting here, and how to fix it. Undefined if nothing is known to. */
  readonly barred?: () => Promise<string | undefined>
  /** False for a message that can't be answered to its author alone. */
  readonly canWhisper?: false
  /** False if the reply is shown in a window of its own, which has no message to share. */
  readonly canShare?: false
  /** How many fields a form can have there, if that's few. */
  readonly mostFields?: number
  /** How commands are typed there. */
  readonly notation?: Notation
  /** Shows that an answer is on its way, until the function that it returns is called. Never throws. */
  readonly showWorking?: () => () => void
}

/** What the platform can tell of people and channels. Each may cost a request. */
interface PlatformLookups {
  /** The IANA name of the time zone in the person's profile, if there is one. */
  readonly zone?: () => Promise<string | undefined>
  /** Asks the platform whether the person manages the workspace. */
  readonly manages?: () => Promise<boolean>
  /** Looks up people's names by their ids. Unknown ones are left out. */
  readonly names?: (people: readonly string[]) => Promise<ReadonlyMap<string, string>>
  /** Whether the asker, or another person, can read a channel or a private thread. Undefined if there's no way to know. Rejects if the platform fails. */
  readonly isIn?: (place: string, person?: string) => Promise<boolean | undefined>
  /** Like `isIn`, but also true of a public channel that they could open without joining it. It's missing where nobody has to join one. */
  readonly canOpen?: (place: string, person?: string) => Promise<boolean | undefined>
  /** The channels that the asker is in, without any direct or group messages. It's missing where `isIn` is cheap. Rejects if the platform fails. */
  readonly ownChannels?: () => Promise<ReadonlySet<string>>
  /** Those of these channels in which the asker may post. It's missing where the platform doesn't say. Rejects if the platform fails. */
  readonly mayPostIn?: (places: readonly string[]) => Promise<ReadonlySet<string>>
  /**
   * Whether a place that the person has used is their direct messages with the bot. Rejects if the platform fails. It's missing where
   * direct messages are stored apart from the workspace.
   */
  readonly isDirect?: (place: string) => Promise<boolean>
}

/** The message that is being answered, and those around it. */
interface AskedMessage {
  /** The platform's id of the message that is being answered. An edit keeps it. */
  readonly messageId?: string
  /** The address of the message that is being answered. */
  readonly link?: () => Promise<string | undefined>
  /** That message has a picture. */
  readonly hasPicture?: true
  /** The part of its text that it forwards. Somebody else may have written that. */
  readonly forwarded?: string
  /** The message that it replies to, if the platform sent that along and it isn't the bot's. */
  readonly repliedTo?: ThreadMessage
  /** The same if it's the bot's. */
  readonly repliedToOwn?: OwnMessage
  /** Fetches the message that it replies to, or that began its thread. Undefined if that's the bot's or for the bot. Rejects if it can't be read. */
  readonly parent?: () => Promise<ThreadMessage | undefined>
  /** Reads the latest messages of the thread, if there is one. Never rejects, and gives up after two seconds with what it has. */
  readonly recent?: () => Promise<Recent>
  /** The thread alone, where `recent` reads its whole channel. */
  readonly recentInThread?: (() => Promise<Recent>) | undefined
  /** Reads the thread, or what came after a time in epoch milliseconds. Rejects with a Refusal that says why it can't. */
  readonly history?: (after?: number) => Promise<History>
}

/** Marks the work that the bot does by itself. No adapter sets these. */
interface OwnWork {
  /** It's no person, but a watch or an alert. */
  readonly isUnasked?: true
  readonly isAlert?: true
  /** No verdict waits for this work, so it leaves requests to the work that one may wait for. */
  readonly canWait?: true
}

/** SLOs belong to a channel, whichever of its threads they are said in. */
export const placeOf = ({ place, channel }: Asker): string => channel ?? place

/** An asker among members only, in a place where the bot can post. */
export const INSIDER = { ...AMONG_MEMBERS, cannotPost: false } satisfies Partial<Asker>

/** The asker of what the bot does by itself in a channel, such as a card or a scheduled post. */
export const nobodyIn = ({ workspace, place }: Pick<Asker, 'workspace' | 'place'>, now: Temporal.Instant): Asker => ({
  ...INSIDER,
  workspace,
  place,
  now,
  person: '',
  name: '',
  direct: false,
  manager: false,
})

/** The platform's id of the asker's thread. Empty in the channel itself. */
export const roomOf = ({ channel, place, thread = '' }: Pick<Asker, 'channel' | 'place' | 'thread'>): string =>
  channel === undefined ? thread : place
