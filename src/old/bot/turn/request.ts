// What reached the bot, and what it asks for.

import type { CallPress, Press } from '../../../core/buttons.ts'
import type { Message } from '../../../core/read/message.ts'
import type { Alternatives, SourceChoice } from '../../../sentences/sources/offer.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Translation } from '../../declarations/model.ts'
import type { Decision } from '../../english/understand.ts'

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
