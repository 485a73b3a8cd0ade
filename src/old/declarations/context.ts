// What the half that keeps the record adds to the context of a command.

import type { Item } from '../../assistant/talk/reading/message-items.ts'
import type { Call } from '../../core/call.ts'
import type * as core from '../../core/context.ts'
import type { TextFile } from '../../core/context.ts'
import type * as generic from '../../core/generic/option.ts'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { ExportReader } from '../../core/platform/transcript.ts'
import type { Clock } from '../../core/read/values.ts'
import type { Block, Button } from '../../core/reply.ts'
import type { Ms } from '../../store/schema.ts'
import type { ThreadWrite } from '../../store/threads.ts'
import type { StoreBreaker } from '../store/lazy-store.ts'
import type { OpenStore } from '../store/store.ts'
import type { Asker } from './asker.ts'
import type { Heard, Statement } from './domain/heard.ts'
import type { PendingImpact } from './domain/pending.ts'
import type { Review } from './domain/review.ts'
import type { Command } from './generic/command.ts'
import type { Model, Result } from './generic/model.ts'
import type { Subject, Thread } from './thread.ts'
import type { Watcher } from './watcher.ts'

/** What outlives a message. The features implement these, and src/old/cli/open.ts passes them in. */
export interface Services extends core.Services {
  /** The database. */
  readonly store: OpenStore
  /** Undefined unless the operator allows watching. */
  readonly watcher?: Watcher<Context> | undefined
  /** The team's runbooks, postmortems and other documents. */
  readonly documents?:
    | (core.Documents & {
        /** Whether these versions of documents may still be read by the asker. */
        areReadable(versions: readonly string[], context: Context): Promise<boolean>
        /** The id and version of the stored document that has this file's text. */
        keptVersion(file: TextFile, asker: Asker, breaker: StoreBreaker): Promise<string | undefined>
      })
    | undefined
}

interface Exchange {
  readonly message: string | undefined
  readonly results: readonly Result[]
  /** Nines' own verdict on a deploy, which opens the model's answer. A warning may close it, and only the model is told what's `open`. */
  readonly verdict?: Readonly<Partial<Record<'lead' | 'closing' | 'open', Block | undefined>>> | undefined
}

/** What a command may use besides its arguments. */
export interface Context extends Services, Omit<core.Context, keyof Services> {
  // The input

  /** Who asks, where and when. */
  readonly asker: Asker
  /** The message asks whether to deploy, whichever call answers it. */
  readonly asksDeploy?: boolean | undefined
  /** A verdict on releases leaves out its "Yes" or "No", because either could be misread as an answer to this question. */
  readonly omitsYesOrNo?: boolean | undefined
  /** The question may be about a service without an SLO here, so a go-ahead says which services it's for. */
  readonly mayMeanOtherService?: boolean | undefined
  /** The message says more than its question, and no language model has read it. It may tell of trouble, so it gets no plain yes. */
  readonly mayTellMore?: boolean | undefined
  /** The saved SLOs that the message names, as they were typed. */
  readonly namedSlos?: readonly string[] | undefined
  /** The input may be the first to give the thread's outage its times. It's matched with the channel's incidents afterwards, as a whole. */
  readonly mayReport?: boolean | undefined

  // The thread and its review

  /** What the thread knows, with the changes of this message. Empty outside a thread. */
  readonly thread: Thread
  /** Returns the write that changes the thread's subject, to be stored in one transaction with the rows that it depends on. */
  subjectWrite(subject: Subject): ThreadWrite | undefined
  /** A copy of the review with what people said to each other. It takes the stored one's place while one question is answered. */
  readonly heardReview?: Review
  /** The doubt that the thread's later messages cast on a verdict, such as a relapse. False if they've just been read and cast none. */
  readonly talkDoubt?: PendingImpact | false
  /** A call without a name means the SLOs of all teams, and not just the channel's own. */
  readonly meansAllTeams?: boolean | undefined
  /** Leaves out the channel's other reviews, because a draft for outsiders may only use the one that it's about. */
  readonly hidesOtherReviews?: boolean | undefined

  // The language model

  /** Translates messages and writes answers. Undefined if this workspace has none. */
  readonly model?: Model<Context> | undefined
  /** The message that is being answered, and what its earlier calls replied. Only there with a model. */
  readonly exchange?: Exchange | undefined
  /** For the model's lookups: the thread's messages that it has read, with the new one. */
  readonly talk?: readonly ThreadMessage[]

  // Readers, which the bot passes in because no feature may import them

  /** Finds an outage's times, share and lines in people's messages. `start` is when it began, if that's known. */
  readonly pick: (items: readonly Item[], clock: Clock, start?: Ms) => Promise<Heard>
  /** Finds statements such as a cause or a fix in one line of a paste. */
  readonly statementsIn?: (line: string) => readonly Statement[]
  /** Parses a chat platform's export of messages. */
  readonly readExport?: ExportReader | undefined

  // Settings and caches

  /** All commands, to look up the declaration behind a call. */
  readonly commands: readonly Command<Context>[]
  /** Whether the operator lets people ask for their thread to be read. */
  readonly readsThreads: boolean
  /** The same object in all copies of one turn's context. A feature keys a WeakMap with it to cache something for that turn. */
  readonly turnKey: object

  // Building a reply

  /** A button that shows this call's reply to everybody, for a private reply that may be shared. */
  shareButton(call: Call): Button | undefined
}

/** The background for reading a sentence. */
export type ReaderContext = generic.ReaderContext<Context>
