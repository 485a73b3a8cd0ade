// The context: what a command may use besides its arguments.

import { unlessSlow } from '../store/attempt.ts'
import type { AuditEntry, Change, Edit } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'
import type { OpenStore } from '../store/store.ts'
import type { Clock } from '../values/types.ts'
import type { Asker } from './asker.ts'
import type { Call } from './call.ts'
import type { Command } from './generic/command.ts'
import type { Poster } from './platform/adapter.ts'
import type { ChannelSource } from './platform/watching.ts'
import type { Button, Field, Reply } from './reply.ts'
import type { Folder, IndexOfRows } from './services/documents.ts'
import type { Library, TermCache } from './services/library.ts'
import type { MessageReader } from './services/message-reader.ts'
import type { Model } from './services/model.ts'
import type { Prometheus } from './services/prometheus.ts'
import type { Quiz } from './services/quiz.ts'
import type { Thread } from './thread.ts'

/** What outlives a message. The features implement these, and src/cli/ passes them in. */
export interface Services {
  /** The database. */
  readonly store: OpenStore
  /** Opens the quiz, which asks questions and posts them. */
  quiz(): Promise<Quiz>
  /** The concepts and topics. In a context, it also has the terms that the asker's workspace has defined. */
  readonly library: Library
  /** Measures SLOs, if the operator has named a server. Throws NoData for a workspace that may not query it. */
  readonly prometheus?: ((workspace: string) => Prometheus) | undefined
  /** The team's runbooks, postmortems and other documents. */
  readonly documents?: Documents | undefined
}

export interface Documents {
  /** The operator's folder, if one is set. */
  readonly folder: Folder | undefined
  /** Indexes the documents that people have uploaded. */
  readonly indexOfRows: IndexOfRows
}

export interface Context extends Services {
  /** Who asks, where and when. */
  readonly asker: Asker
  /** What the thread remembers. Empty outside a thread. */
  readonly thread: Thread
  /** All commands, to look up the declaration behind a call. */
  readonly commands: readonly Command<Context>[]
  /** Undefined if this workspace has no language model. */
  readonly model?: Model | undefined
  /** Sees each change to the record before it's saved, and resolves to the edits to save. It rejects to stop the change. */
  readonly screen?: ((change: ScreenedChange) => Promise<readonly Edit[]>) | undefined
  /** Checks each change to the record before it's saved. It resolves to undefined unless the change gives budget back. */
  readonly weigh?: ((entries: readonly AuditEntry[]) => Promise<Weight | undefined>) | undefined
  /** Hears of each change to the record once it's saved, and tells the channels that it concerns. It never rejects. */
  readonly onSaved?: ((change: Change) => Promise<void>) | undefined
  /** Tells what any channel of the workspace is like. Undefined if the platform can't. */
  readonly channels?: ChannelSource | undefined
  /** Posts anywhere in the workspace. Undefined where Nines can only answer. */
  readonly poster?: Poster | undefined
  /** Whether the operator lets members override the gate. */
  readonly allowsOverrides: boolean
  /** Gets and sets the asker's time zone. */
  readonly zones: Zones
  /** The files that came with the input. */
  readonly files: readonly TextFile[]
  /** The message as it was typed. A guest's may name SLOs that they can't see. */
  readonly said?: string
  /** The digest of the call that is being run, for `isAsShown`. */
  readonly digest?: Call['digest']
  /** The call comes from a sentence or a button, and not from a typed command. */
  readonly isInWords?: boolean
  /** The words were typed after a slash command, so they're meant for Nines, and nobody else has seen them. */
  readonly isCommand?: boolean
  /** Reads what people write to each other. Undefined where nothing is ever read, as in a warm-up. */
  readonly messageReader?: MessageReader<Context> | undefined
  /** Whether the operator lets a question read its thread. */
  readonly overhears: boolean
  /** The terms that workspaces have defined in chat, so that a lookup needn't wait for the store. */
  readonly termCache: TermCache
  /** A line such as "/concept cap" as it is typed here, where commands may have been renamed. */
  typed(line: string): string
  /** Lists the calculations for a concept, each with a call that shows an example. */
  worked(concept: string): readonly { readonly name: string; readonly call: Call }[]
  /** A button that makes this call. */
  button(label: string, call: Call): Button | undefined
  /** A button that answers a question back. The whole thread sees its reply. */
  answerButton(label: string, call: Call): Button | undefined
  /** **Share**, which posts this call's reply for everybody. */
  shareButton(call: Call): Button | undefined
  /** A form whose texts are added to the call's arguments. `reopen` shows it again, if `call` without the texts doesn't. */
  form(title: string, about: string, fields: readonly Field[], call: Call, reopen?: Call): Reply['blocks'][number]
}

export interface ScreenedChange {
  readonly edits: readonly Edit[]
  /** What it would do, to follow "Should I". */
  readonly summary: string
  /** Its command would have asked this first. */
  readonly question?: string | undefined
}

/** What follows from a change that gives budget back. */
export interface Weight {
  /** The channel that has set the workspace's policy, unless the change is none of its business. */
  readonly heardIn?: string | undefined
  /** What to tell the asker, if the change has to wait for an approver. */
  readonly request?: string | undefined
}

export interface TextFile {
  readonly name: string
  readonly text: string
}

/** The asker's time zone. */
export interface Zones {
  /** The one they set, or else that of their profile. Undefined if there's none, or the store fails. */
  get(): Promise<string | undefined>
  set(zone: string): Promise<void>
}

/** The background for reading a sentence: the thread so far, the channel's SLOs and the asker's clock. */
export interface ReaderContext {
  readonly context: Context
  readonly thread: Thread
  /** The SLOs that the channel may read. Empty if the store is slow, or the message only names a term. */
  readonly slos: readonly SloRow[]
  readonly clock: Clock
}

/** Platforms wait three seconds for an answer. */
const STORE_TIMEOUT_MS = 1800

/** Runs a query on the store. Throws a TimeoutError if it takes longer than a platform waits, and whatever the store throws. */
export const withStore = <S, T>(
  { store }: { readonly store: OpenStore<S> },
  use: (store: S) => Promise<T>,
): Promise<T> => unlessSlow(STORE_TIMEOUT_MS, store().then(use))
