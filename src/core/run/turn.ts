// A turn is the work on one input. This file has what its steps hand to each other, and the buttons and forms that its reply may have.

import type { Event } from '../../lib/log.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Asker } from '../asker.ts'
import type { Outcome } from '../bot.ts'
import type { CallPress, Press } from '../buttons.ts'
import type { Call } from '../call.ts'
import { type Commands, findSubcommand } from '../command.ts'
import type { Context } from '../context.ts'
import type { Candidate } from '../grammar/candidate.ts'
import type { Input } from '../input.ts'
import type { Reply } from '../reply.ts'
import type { Shown, Thread } from '../thread.ts'
import { shownField, withMentioned } from './forms.ts'
import type { Lookups } from './lookups.ts'
import type { ButtonMaker } from './stored-calls.ts'

/** A turn as the runner hands it to the router. */
export interface Turn {
  readonly input: Input
  readonly context: Context
  readonly buttons: ButtonMaker
  readonly lookups: Lookups
  /** What the operator has put before each command's name. */
  readonly prefix: string
  /** The reply is for a program, so it isn't shortened. */
  readonly isWhole?: boolean
  /** Returns the call that a typed one really means, such as saving a term for "/concept FOO means our service". */
  meantBy(call: Call, context: Context): Call
  /** Posts in the asker's channel. */
  tell(reply: Reply): void
  onStoreProblem(error: Error): void
}

/** A turn as the router hands it on. */
export interface AnswerTurn extends Turn {
  /** What a thread needs of an answer to understand a follow-up. */
  remember(request: CallRequest, reply: Reply, context: Context, refusal?: Refusal): Thread
}

/** What an input asks for: a call, or to take back a shared reply. */
export type Request = CallRequest | Extract<Press, { act: 'take-back' }>

export interface CallRequest extends CallPress, Candidate {
  /** It comes from a button, which may have been shown before its data changed. */
  readonly isPress?: boolean
  /** It was read from plain words. */
  readonly isSentence?: boolean
}

/** The result of a turn: the reply and where it goes, the event for the log, and what the thread keeps. */
export interface Answered {
  readonly outcome: Outcome
  readonly event: Event
  /** What the thread remembers of it. */
  readonly changes?: Thread
  /** What a language model gets of the reply later, if that's not the usual. */
  readonly remembered?: string | undefined
  /** The value that its reply asks for. */
  readonly awaits?: Shown['awaits']
}

/** "Undo" and "it" only mean the last reply, so every reply clears them, even a refusal. */
export const MOVED_ON: Thread = { undo: undefined, document: undefined, isOnOutage: undefined }

/** Makes the thread remember these fields too, unless the answer sets them itself. */
export function remembering(thread: Thread | undefined, answered: Answered): Answered {
  return { ...answered, changes: { ...thread, ...answered.changes } }
}

/** A call's command and subcommand for the log. Undeclared names are left out, since a button's token could hold any text. */
export function callLogFields(
  commands: Commands,
  call?: Pick<Call, 'command' | 'form'>,
): Pick<Event, 'command' | 'form'> {
  return call && findSubcommand(commands, call) ? { command: call.command, form: call.form } : {}
}

/** The functions of a context that make buttons and forms. Nobody is offered a change that they may not make. */
export function controlsFor(
  { readOnly }: Asker,
  commands: Commands,
  buttons: ButtonMaker,
): Pick<Context, 'button' | 'answerButton' | 'shareButton' | 'form'> {
  const isBarred = (call: Call): boolean => readOnly !== undefined && findSubcommand(commands, call)?.changes === true
  return {
    button: (label, call) => (isBarred(call) ? undefined : buttons.button(label, { act: 'call', call })),
    answerButton: (label, call) => (isBarred(call) ? undefined : buttons.button(label, { act: 'answer', call })),
    shareButton: (call) => buttons.button('Share', { act: 'share', call }),
    form(title, about, declaredFields, call, reopen = call) {
      if (isBarred(call)) throw new Refusal('not-yours', readOnly ?? '')
      const fields = declaredFields.map(shownField)
      const submit = buttons.token({ act: 'call', call: withMentioned(call, fields) })
      const open = buttons.token({ act: 'call', call: reopen })
      return { kind: 'form', title, about, fields, submit, open }
    },
  }
}
