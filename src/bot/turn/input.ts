// What reached the bot, and what it asks for.

import type { CallPress, Press } from '../../declarations/buttons.ts'
import type { ForeignCall, Raw } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext, TextFile } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { Translation } from '../../declarations/model.ts'
import type { Alternatives, SourceChoice } from '../../declarations/offer.ts'
import type { Decision } from '../../english/understand.ts'
import type { SentFile } from './download.ts'

/** Hashes of a message's words, and of the calls that it made. */
export interface Meaning {
  readonly words: string
  readonly calls: string
}

/** What reached the bot. `command` is a typed command, `say` a message addressed to it, `call` named options. */
export type Input = (
  | {
      readonly say: string
      readonly edited?: true
      /** What the message meant before its edit, if that's still known. */
      readonly answeredAs?: Meaning | undefined
      readonly isPasted?: true
      /** These words came with a paste, which has just been answered. */
      readonly followsPaste?: true
      readonly hasGaps?: true
      /** The id of the model's failure on this message, if it's read again after Try again. */
      readonly retries?: string
    }
  | { readonly command: string }
  | {
      readonly call: ForeignCall
      /** Its answer is for everybody there. */
      readonly isPublic?: true
    }
  | { readonly explain: string }
  | { readonly press: string; readonly on: 'private' | 'public' }
  | { readonly fill: string; readonly values: Raw }
) & { readonly files?: readonly SentFile[] }

/** What an input asks for. `message` is there if it was read from plain words. */
export type Request =
  | Extract<Press, { act: 'take-back' }>
  | (CallPress &
      Candidate & {
        readonly steps?: Decision['steps']
        readonly readerContext?: ReaderContext
        readonly message?: Message
        /** How the source of the answer was chosen, and what the others have. */
        readonly choice?: SourceChoice
        readonly alternatives?: Alternatives
        /** Set if the language model has read the message. */
        readonly translation?: Translation
        /** The call comes from an earlier message, and has waited until the bot's question was answered. */
        readonly wasHeld?: true
      })

export const readableFiles = ({ files = [] }: Input): readonly TextFile[] => files.filter((file) => 'text' in file)
