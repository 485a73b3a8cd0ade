// A plain form: sentences that mean one thing only, and so may write without a press.

import { askToConfirm } from '../../core/ask-first.ts'
import type { Call } from '../../core/call.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import type { Scene } from '../message.ts'
import type { SlotValues } from './templates/template.ts'

export interface PlainForm {
  /** Such as "Logs an incident". The manual shows it in its table of changes. */
  readonly does: string
  /** In the notation of `template.ts`. */
  readonly templates: readonly string[]
  /** The manual shows them, and a test says each one after the messages in `after`, which stand apart by " || ". */
  readonly examples: readonly string[]
  readonly after?: string | undefined
  /** Undefined if the sentence could mean something else in this thread. Then the other readers get it. */
  read(slots: SlotValues, message: Message, scene: Scene): Reading | Promise<Reading>
}

type Reading = Candidate | Call | undefined

/** Forms whose examples follow the same messages, unless one names its own. */
export const formsAfter = (after: string, forms: readonly PlainForm[]): PlainForm[] =>
  forms.map((form) => ({ after, ...form }))

/** A call that waits for a Yes to this question. */
export const afterYes = (question: string, call: Call): Candidate => ({ call, ask: askToConfirm(question, call) })

/** For a documented sentence that no template can make a call of: the small reader makes a finding of it, or it's a sum. */
export const leftToGuessing = (): undefined => undefined

export const SAVED = '/slo set checkout 99.9'
export const LOGGED = `${SAVED} || /slo log checkout 14:02-14:49`
