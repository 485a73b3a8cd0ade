import type { Strangers } from './access/viewer.ts'
import type { Input } from './input.ts'
import type { AnswerType } from './known-names.ts'
import type { Reply } from './reply.ts'

/** A reply and where it goes. */
export interface Outcome {
  /** `asker` means that only the asker sees the reply. `place` posts it in the channel or thread where they asked. */
  readonly to: 'asker' | 'place'
  /**
   * `replace` and `retract` replace or remove the message whose button was pressed. `share` posts the reply for everybody, and removes
   * the private copy.
   */
  readonly act: 'post' | 'replace' | 'share' | 'retract'
  readonly reply: Reply
  /** The field of a submitted form whose value can't be used, and why. Some platforms show that beside the field. */
  readonly wrong?: { readonly field: string; readonly message: string }
  /**
   * The adapter calls this once the reply is sent. It resolves to whether the review's card was sent, and never
   * rejects.
   */
  readonly updateCards?: () => Promise<boolean>
  /** The reply is itself the review's card, so it's only sent if `updateCards` didn't send the card. */
  readonly isCard?: true
  /** Whether the input has changed stored data. */
  readonly writes?: boolean
  /** Who changed something by a button or a form, which a chat doesn't show by itself. */
  readonly by?: string
  /** The input has undone a change, so the other buttons of the pressed message no longer apply. */
  readonly isUndo?: boolean
  /** Only the asker gets it, because these read along. */
  readonly keptFrom?: Strangers
  /** Its buttons are for other people, so the asker's own copy of it goes without them. */
  readonly isForOthers?: true
}

/** Private replies of these types hold nothing personal, so they can be shown in public. */
export const NOT_PERSONAL: ReadonlySet<AnswerType> = new Set(['refusal', 'bug', 'quiet', 'cannot', 'help'])

/** Sends a reply only to the asker. */
export const privateOutcome = (input: Input, reply: Reply): Outcome => ({
  to: 'asker',
  act: 'press' in input && input.on === 'private' ? 'replace' : 'post',
  reply,
})
