// Decides who sees a reply. The same on every platform.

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
import { checked } from '../../replies/claims.ts'
import type { Input, Meaning } from '../pipeline/read/input.ts'

/**
 * A reply and where it goes. `asker`: seen by nobody else; `place`: where it was asked, in the thread. `replace` puts it in place
 * of the message whose button was pressed; `share` posts it for all and removes the private copy; `retract` removes the
 * message whose button was pressed.
 */
export interface Outcome {
  readonly to: 'asker' | 'place'
  readonly act: 'post' | 'replace' | 'share' | 'retract'
  readonly reply: Reply
  /** Of a form that was filled in: the field whose value can't be used, and why. A platform that can says so beside the field. */
  readonly wrong?: { readonly field: string; readonly message: string }
  /** To be called once the reply is out. Resolves to whether the review's card was sent, and never rejects. */
  readonly updateCards?: () => Promise<boolean>
  /** The reply is the card, so it's only sent if the card isn't. */
  readonly isCard?: true
  /** Of a message, so that an edit that means the same isn't answered twice. */
  readonly meaning?: Meaning
  /** It has changed something. */
  readonly writes?: boolean
  /** Who changed something by a button or a form, which a chat doesn't show by itself. */
  readonly by?: string
  /** The labels of the buttons that the review's card has too. */
  readonly onCard?: readonly string[]
  /** The card shows this change, and it neither alters what was spent nor removes anything. */
  readonly isMinor?: boolean
  /** The reply asks something, and has nothing else that is worth keeping. */
  readonly isQuestion?: boolean
  /** It has taken a change back, which is what the other buttons of its message were about. */
  readonly isUndo?: boolean
  /** Its button works again and again, like the one in the greeting that starts a review. */
  readonly keepsButton?: boolean
  /** It takes a no for an answer. */
  readonly isDropped?: boolean
  /** Keys of the question that the reply asks, and of the one that the message has answered in words. */
  readonly asks?: string | undefined
  readonly answers?: string | undefined
}

/** Makes the button of a press; undefined where it can't be one. */
export type MakeButton = (label: string, press: Press) => Button | undefined

/**
 * Where a reply goes. What was asked by a command or a shortcut is the asker's until they share it; what was said in a
 * place is answered there; a button on a private message replaces it, on a public one it answers the presser alone.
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
  const own: Reply = {
    ...(reply.private && { private: true }),
    blocks: withoutRepeats(reply.blocks),
    answer: reply.answer,
  }
  if (act === 'share' && !reply.private) {
    const back = toButton('Take back', { act: 'take-back', person: asker.person })
    const shared = [...own.blocks, text('Shared by ', person(asker.name), '.'), ...buttons([back])]
    return { to: 'place', act: 'share', reply: { ...own, blocks: shared } }
  }
  if ('say' in input || act === 'answer' || reply.public)
    return { to: reply.private ? 'asker' : 'place', act: 'post', reply: own }
  const isSeenAnyway = asker.direct || asker.canWhisper === false
  const share =
    reply.private || reply.answer.type === 'unknown' || isSeenAnyway || formOf(own)
      ? undefined
      : toButton('Share', { act: 'share', call: again })
  return privately(input, share ? { ...own, blocks: withButton(own.blocks, share) } : own)
}

/** Private replies that hold nothing personal, so they can be shown in public. */
export const NOT_PERSONAL: ReadonlySet<string> = new Set(['refusal', 'bug', 'quiet', 'cannot'])

/**
 * A reply for a place where nobody can be answered alone. What somebody has told there is confirmed there; what is known of them stands
 * behind a button, which shows everybody their own.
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
    const own = block.buttons.filter(first)
    return own.length > 0 ? [{ ...block, buttons: own }] : []
  })
}

/** Adds a button to the first row of a reply, or a row of its own. */
function withButton(blocks: readonly Block[], button: Button): readonly Block[] {
  const at = blocks.findIndex((block) => block.kind === 'buttons' && block.menu === undefined)
  const row = blocks[at]
  if (row?.kind !== 'buttons') return [...blocks, ...buttons([button])]
  return blocks.with(at, { kind: 'buttons', buttons: [...row.buttons, button] })
}

/** Leads with the verdict on a figure to check. Adds a line on what was taken from earlier messages, and on what played no part. */
export function noted(reply: Reply, { carried = [], unread = [], claims = [] }: Candidate): Reply {
  const verdict = checked(claims, reply.answer)
  const ignored = unread.filter((word) => word !== verdict?.claim.text)
  const note = [
    ...(carried.length > 0 ? [`From earlier: ${carried.join(', ')}.`] : []),
    ...(ignored.length > 0 ? [`I ignored ${listText(ignored.map((word) => quoted(word)))}.`] : []),
  ].join(' ')
  if (note === '' && !verdict) return reply
  const [first, ...rest] = reply.blocks
  const lead = verdict ? `${verdict.sentence} ` : ''
  // The text of a receipt is drawn anew if the message has more calls.
  if (reply.receipts?.length) return withLine(reply, `${lead}${note}`.trim())
  const blocks =
    first?.kind === 'text'
      ? [text(lead, ...first.text, note && `\n${note}`), ...rest]
      : [text(`${lead}${note}`.trim()), ...reply.blocks]
  return { ...reply, blocks }
}

/** Says which part of the message is still undone, with its button before all others. */
export function withAlso(reply: Reply, { also }: Candidate, toButton: MakeButton): Reply {
  if (!also) return reply
  const { question, label, call } = also
  const button = toButton(label, { act: 'answer', call })
  // The reply's own question keeps its buttons, and is the one that a yes answers.
  if (reply.awaits) return { ...reply, blocks: [...reply.blocks, text(question), ...buttons([button])] }
  return { ...withFirstButton(withLine(reply, question), button), awaits: { kind: 'confirm', call } }
}

/** To whoever asked alone. */
export const privately = (input: Input, reply: Reply): Outcome => ({
  to: 'asker',
  act: 'press' in input && input.on === 'private' ? 'replace' : 'post',
  reply,
})

/** For whoever asked, if the bot may not post in the place: with the answer, unless they have it already. */
export function notAllowedToPost(answer?: Reply): Reply {
  const rest = answer ? 'so only you can see this.' : 'so nothing was shared.'
  return {
    private: true,
    blocks: [text(`I'm not allowed to post here, ${rest}`), ...(answer?.blocks ?? [])],
    answer: answer?.answer ?? { type: 'refusal' },
  }
}
