// Who asks, and what a command may use besides its arguments.

import type { SloRow } from '../store/schema.ts'
import type { Store } from '../store/store.ts'
import type { TermCache } from '../store/terms.ts'
import type { ThreadWrite } from '../store/threads.ts'
import type { Call } from './call.ts'
import type { History, InChannel, Recent, ThreadMessage } from './history.ts'
import type { Button, Field, Reply } from './reply.ts'
import type { Subject, Thread } from './thread.ts'
import type { ExportReader } from './transcript.ts'
import type { Clock } from './values.ts'

/** A thread, a chain of replies, or a direct chat. Its ids are the platform's, and are unique within a channel. */
interface Conversation {
  readonly id: string
  /** The id of the previous message's conversation, if it differs. In a chain of replies, each message has its own id. */
  readonly before?: string
  /** Makes this message a part of the conversation before it, for good. */
  readonly join?: () => Promise<void>
  /** Somebody has just said that it isn't about any review that the channel has. */
  readonly isNewReview?: true
  /** It's in a channel or in one of its open threads, so it may belong to a review that goes on there. */
  readonly inChannel?: {
    /** It's in a thread that was there before, which may be about anything. */
    readonly isInThread?: boolean
    /** The reference of the message that it replies to, or that began its thread, if that may be the bot's. */
    readonly repliesTo?: string | undefined
    /** Makes it a part of another conversation, for good. */
    join(conversation: string): Promise<void>
  }
}

/**
 * How commands are typed on a platform: with `plain` values in any order, or each after its `named` option. With
 * `named`, a command that has several subcommands can't be sent without picking one.
 */
export type Notation = 'plain' | 'named'

/** Who asks, where and when. `zone` gives the IANA name in the person's profile, where there is one; it may have to be fetched. */
export interface Asker extends InChannel {
  readonly workspace: string
  readonly person: string
  readonly name: string
  readonly place: string
  /** The parent channel, if the place is a thread that the platform treats as a channel. */
  readonly channel?: string | undefined
  /** The place is a thread that not everybody in its channel can read. */
  readonly isPrivateThread: boolean
  /** The platform's id of the thread, if the platform doesn't treat threads as channels. */
  readonly thread?: string
  readonly direct: boolean
  /** How many fields a form can have there, if that's few. */
  readonly mostFields?: number
  /** How commands are typed there. */
  readonly notation?: Notation
  /** False for a message that can't be answered to its author alone. */
  readonly canWhisper?: false
  /** The bot isn't a member of the place, so it can answer but can't post on its own. */
  readonly isGuest: boolean
  /** The workspace is the asker's alone, as in direct messages on some platforms. */
  readonly isAlone?: boolean
  readonly conversation?: Conversation
  /** Why the person may not change anything here, if that's so. */
  readonly readOnly?: string | undefined
  /** Another company's user in a shared channel, who may only read what belongs to that channel. */
  readonly isOutsider: boolean
  /** The person is known to have the right to manage the channel. */
  readonly manager: boolean
  readonly zone?: () => Promise<string | undefined>
  /** Asks the platform whether the person manages the workspace. */
  readonly manages?: () => Promise<boolean>
  /** Looks up people's names by their ids. Unknown ones are left out. */
  readonly names?: (people: readonly string[]) => Promise<ReadonlyMap<string, string>>
  /** Whether the asker, or another person, can read a channel or a private thread. Undefined if there's no way to know. Rejects if the platform fails. */
  readonly isIn?: (place: string, person?: string) => Promise<boolean | undefined>
  /**
   * Whether a place that the person has used is their direct messages with the bot. Rejects if the platform fails. It's missing where
   * direct messages are stored apart from the workspace.
   */
  readonly isDirect?: (place: string) => Promise<boolean>
  /** The address of the message that is being answered. */
  readonly link?: () => Promise<string | undefined>
  /** Reads the thread, or what came after a time in epoch milliseconds. Rejects with a Refusal that says why it can't. */
  readonly history?: (after?: number) => Promise<History>
  /** Reads the latest messages of the thread, if there is one. Never rejects, and gives up after two seconds with what it has. */
  readonly recent?: () => Promise<Recent>
  /** The platform's id of the message that is being answered. An edit keeps it. */
  readonly messageId?: string
  /** That message has a picture. */
  readonly hasPicture?: true
  /** The part of its text that it forwards. Somebody else may have written that. */
  readonly forwarded?: string
  /** The message that it replies to, if the platform sent that along and it isn't the bot's. */
  readonly repliedTo?: ThreadMessage
  /** Fetches the message that it replies to, or that began its thread. Undefined if that's the bot's or for the bot. Rejects if it can't be read. */
  readonly parent?: () => Promise<ThreadMessage | undefined>
  /** That message, if the question is about it. Its text is empty if it couldn't be read. */
  readonly above?: { readonly text: string; readonly isApp?: boolean | undefined }
  /** Whether people of another company can read the place. True if that's unknown. */
  readonly hasOutsiders: () => Promise<boolean>
  /** Whether the asker, or another person, is only a guest of the workspace. True if that's unknown. */
  readonly isRestricted: (person?: string) => Promise<boolean>
  /** Says what keeps the bot from posting here, and how to fix it. Undefined if nothing is known to. */
  readonly barred?: () => Promise<string | undefined>
  /** Shows that an answer is on its way, until the function that it returns is called. Never throws. */
  readonly showWorking?: () => () => void
  readonly now: Temporal.Instant
}

/** For a platform that has no guests and shares no place with another company. Every adapter has to say so, or else look it up. */
export const INSIDER = {
  isPrivateThread: false,
  isGuest: false,
  isOutsider: false,
  hasOutsiders: async () => false,
  isRestricted: async () => false,
} satisfies Partial<Asker>

/**
 * The services that commands use. Each feature adds its own with `declare module`, as in concepts/library.ts and
 * quiz/quiz.ts, so this file and the bot import no feature.
 */
export interface Services {
  /** The database, which is opened when it's first needed. If it `isEmpty`, opening it just to read isn't worth the time. */
  readonly store: { (): Promise<Store>; isEmpty?(): boolean }
}

export interface TextFile {
  readonly name: string
  readonly text: string
  /** It's a part of the message, and wasn't attached. */
  readonly isPasted?: true
}

/** What a command may use besides its arguments. */
export interface Context extends Services {
  readonly asker: Asker
  /** What the thread knows, with the changes of this message. Empty outside a thread. */
  readonly thread: Thread
  /** The call comes from a sentence or a button, and not from a typed command. */
  readonly isInWords?: boolean
  /** A verdict on releases goes without its yes or no, which could be taken either way. */
  readonly omitsYesOrNo?: boolean | undefined
  /** The message asks whether to deploy, whichever call answers it. */
  readonly asksDeploy?: boolean | undefined
  /** For a change after which the thread's old subject would be wrong, so that both are stored or neither. */
  subjectWrite(subject: Subject): ThreadWrite | undefined
  /** The files that came with the input, for a subcommand that has `readsFiles`. */
  readonly files: readonly TextFile[]
  readonly readExport?: ExportReader | undefined
  /** Whether the operator lets people ask for their thread to be read. */
  readonly readsThreads: boolean
  /** Whether the operator also lets a question read its thread. */
  readonly overhears: boolean
  readonly zones: Zones
  readonly termCache: TermCache
  /** A line such as "/concept cap" as it is typed here, where commands may have been renamed. */
  typed(line: string): string
  /** Lists the calculations for a concept, each with a call that shows an example. */
  worked(concept: string): readonly { readonly name: string; readonly call: Call }[]
  /** A button that makes this call. */
  button(label: string, call: Call): Button | undefined
  /** A button that answers a question back. The whole thread sees its reply. */
  answerButton(label: string, call: Call): Button | undefined
  /** A form whose texts are added to the call's arguments. `reopen` shows it again, if `call` without the texts doesn't. */
  form(title: string, about: string, fields: readonly Field[], call: Call, reopen?: Call): Reply['blocks'][number]
}

/** The background for reading a sentence: the thread so far, the channel's SLOs and the asker's clock. */
export interface ReaderContext {
  readonly context: Context
  readonly thread: Thread
  /** The SLOs that the channel may read. Empty if the store is slow, or the message only names a term. */
  readonly slos: readonly SloRow[]
  readonly clock: Clock
}

/** The asker's time zone. */
export interface Zones {
  /** The one they set, or else that of their profile. Undefined if there's none, or the store fails. */
  get(): Promise<string | undefined>
  set(zone: string): Promise<void>
}
