// Reading what people write to each other, as the runner and commands use it. src/assistant/ implements it.

import type { InPlace, Ms, SloRow } from '../../store/schema.ts'
import type { Call } from '../call.ts'
import type { Poster } from '../platform/adapter.ts'
import type { ExportReader } from '../platform/history.ts'

/** `C` is always `Context`, which has this and so can't be imported here. */
export interface MessageReader<C> {
  /** What NINES_READ_THREADS allows: catching up, reading a question's thread, and reading its channel. */
  readonly readsThreads: boolean
  readonly overhears: boolean
  readonly readsChannels: boolean
  /** Reads a file that a platform has exported, for catching up. */
  readonly readExport: ExportReader
  readonly watcher: Watcher
  /** How long a verdict, a typed command or a button waits for a watch's reading. */
  readonly verdictWaitsMs: number
  /** Reads the messages that a call's outcome may depend on. What it can't read holds up deploys. */
  readBefore(call: Call, context: C): Promise<void>
}

export interface Watcher {
  readonly poster: Poster
  /** Without it, this process reads nothing, but verdicts still wait for what another one has to read. */
  readonly isOn: boolean
  /** How many days back the operator lets channels be read. */
  readonly pastDays: number
  /** Loads the watches again, after a change. */
  refresh(): Promise<void>
  /** Since when a channel is watched, from memory. Undefined if it isn't. */
  watchedSince(channel: InPlace): Ms | undefined
  /** Reads the unread messages of this channel and of those that hold these SLOs, and waits `waitMs` for that at most. Never rejects. */
  catchUp(here: InPlace, slos: readonly SloRow[], now: Ms, waitMs: number): Promise<void>
}
