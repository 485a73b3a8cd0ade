// Decides who sees a reply, in the same way on every platform.

import type { Press } from '../../declarations/buttons.ts'
import type { Call } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Asker } from '../../declarations/context.ts'
import { quoted } from '../../declarations/refusal.ts'
import {
  type Block,
  type Button,
  buttons,
  formOf,
  person,
  type Reply,
  text,
  withFirstButton,
  withLine,
} from '../../declarations/reply.ts'
import { listText } from '../../format/text.ts'
import { checkClaims } from '../../replies/claims.ts'
import type { Input, Meaning } from '../pipeline/read/input.ts'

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
  /** What the message meant, so that an edit that means the same isn't answered again. */
  readonly meaning?: Meaning
  /** Whether the input has changed stored data. */
  readonly writes?: boolean
  /** Who changed something by a button or a form, which a chat doesn't show by itself. */
  readonly by?: string
  /** The labels of the buttons that the review's card has too. */
  readonly onCard?: readonly string[]
  /** The card shows this change, and the change neither alters the budget spent nor removes anything. */
  readonly isMinor?: boolean
  /** The reply asks something, and has nothing else that is worth keeping. */
  readonly isQuestion?: boolean
  /** The input has undone a change, so the other buttons of the pressed message no longer apply. */
  readonly isUndo?: boolean
  /** The pressed button stays because it can be used again, like the greeting's button that starts a review. */
  readonly keepsButton?: boolean
  /** The asker said no to a question. */
  readonly isDropped?: boolean
  /** `asks` identifies the question that the reply asks, and `answers` the question that the input has answered. */
  readonly asks?: string | undefined
  readonly answers?: string | undefined
}

/** Makes a button. Undefined if the press doesn't fit a token. */
export type MakeButton = (label: string, press: Press) => Button | undefined

/**
 * Decides where a reply goes. A message is answered where it was said. The reply to a command or a shortcut is private until it's shared.
 * A button replaces its message if that's private, and otherwise only whoever pressed it gets the reply.
 */
export function deliver(
  input: Input,
  act: Press['act'],
  call: Call,
  reply: Reply,
  asker: Asker,
  toButton: MakeButton,
): Outcome {
  const again = reply.again ?? call
  const visible: Reply = {
    ...(reply.private && { private: true }),
    blocks: withoutRepeats(reply.blocks),
    answer: reply.answer,
  }
  if (act === 'share' && !reply.private) {
    const back = toButton('Take back', { act: 'take-back', person: asker.person })
    const shared = [...visible.blocks, text('Shared by ', person(asker.name), '.'), ...buttons([back])]
    return { to: 'place', act: 'share', reply: { ...visible, blocks: shared } }
  }
  if ('say' in input || act === 'answer' || reply.public)
    return { to: reply.private ? 'asker' : 'place', act: 'post', reply: visible }
  const isSeenAnyway = asker.direct || asker.canWhisper === false
  const isShareable = !reply.private && reply.answer.type !== 'unknown' && !formOf(visible)
  const share = isShareable && !isSeenAnyway ? toButton('Share', { act: 'share', call: again }) : undefined
  return privateOutcome(input, share ? { ...visible, blocks: withButton(visible.blocks, share) } : visible)
}

/** Private replies of these types hold nothing personal, so they can be shown in public. */
export const NOT_PERSONAL: ReadonlySet<string> = new Set(['refusal', 'bug', 'quiet', 'cannot', 'help'])

/**
 * Adapts a reply to a place that has no private messages. A reply to values that the asker gave in public stays as it is. Stored personal
 * data goes behind a button, which shows everybody their own.
 */
export function aloud(reply: Reply, call: Call, toButton: MakeButton): Reply {
  if (!reply.private || NOT_PERSONAL.has(reply.answer.type) || Object.keys(call.raw).length > 0) return reply
  // A message only shows the button that opens a form.
  if (reply.blocks.every(({ kind }) => kind === 'form')) return reply
  const show = toButton('Show me', { act: 'call', call })
  return show ? { blocks: [text('Only you should see that.'), ...buttons([show])], answer: reply.answer } : reply
}

/** Drops every button whose call an earlier button already makes. */
export function withoutRepeats(blocks: readonly Block[]): readonly Block[] {
  const offered = new Set<string>()
  const first = ({ token }: Button): boolean => {
    if (offered.has(token)) return false
    offered.add(token)
    return true
  }
  return blocks.flatMap((block): readonly Block[] => {
    if (block.kind !== 'buttons') return [block]
    const unique = block.buttons.filter(first)
    return unique.length > 0 ? [{ ...block, buttons: unique }] : []
  })
}

/** Adds a button to the first row of a reply, or a row of its own. */
function withButton(blocks: readonly Block[], button: Button): readonly Block[] {
  const at = blocks.findIndex((block) => block.kind === 'buttons' && block.menu === undefined)
  const row = blocks[at]
  if (row?.kind !== 'buttons') return [...blocks, ...buttons([button])]
  return blocks.with(at, { kind: 'buttons', buttons: [...row.buttons, button] })
}

/**
 * Starts a reply with the verdict on a figure that the asker wanted checked. Also adds a line on which values came from
 * earlier messages, and which were ignored.
 */
export function withCandidateNotes(reply: Reply, { carried = [], unread = [], claims = [] }: Candidate): Reply {
  const verdict = checkClaims(claims, reply.answer)
  const ignored = unread.filter((word) => word !== verdict?.claim.text)
  const note = [
    ...(carried.length > 0 ? [`From earlier: ${carried.join(', ')}.`] : []),
    ...(ignored.length > 0 ? [`I ignored ${listText(ignored.map((word) => quoted(word)))}.`] : []),
  ].join(' ')
  if (note === '' && !verdict) return reply
  const [first, ...rest] = reply.blocks
  const lead = verdict ? `${verdict.sentence} ` : ''
  // A receipt's text is rendered again if the message has more calls, so the note gets a separate line.
  if (reply.receipts?.length) return withLine(reply, `${lead}${note}`.trim())
  const blocks =
    first?.kind === 'text'
      ? [text(lead, ...first.text, note && `\n${note}`), ...rest]
      : [text(`${lead}${note}`.trim()), ...reply.blocks]
  return { ...reply, blocks }
}

/** Adds a question about the part of the message that is still undone, and a button that does that part. */
export function withAlso(reply: Reply, { also }: Candidate, toButton: MakeButton): Reply {
  if (!also) return reply
  const { question, label, call } = also
  const button = toButton(label, { act: 'answer', call })
  // The reply's own question keeps its buttons, and is the one that a yes answers.
  if (reply.awaits) return { ...reply, blocks: [...reply.blocks, text(question), ...buttons([button])] }
  return { ...withFirstButton(withLine(reply, question), button), awaits: { kind: 'confirm', call } }
}

/** Sends a reply only to the asker. */
export const privateOutcome = (input: Input, reply: Reply): Outcome => ({
  to: 'asker',
  act: 'press' in input && input.on === 'private' ? 'replace' : 'post',
  reply,
})

/** Tells the asker that the bot may not post here. The notice includes the answer, unless they have it already. */
export function notAllowedToPost(answer?: Reply): Reply {
  const rest = answer ? 'so only you can see this.' : 'so nothing was shared.'
  return {
    private: true,
    blocks: [text(`I'm not allowed to post here, ${rest}`), ...(answer?.blocks ?? [])],
    answer: answer?.answer ?? { type: 'refusal' },
  }
}
