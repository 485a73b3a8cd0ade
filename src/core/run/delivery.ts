// Decides who sees a reply, in the same way on every platform.

import { Refusal } from '../../lib/refusal.ts'
import { isGuest } from '../access/viewer.ts'
import type { Asker } from '../asker.ts'
import type { Press } from '../buttons.ts'
import type { Call } from '../call.ts'
import { findSubcommand } from '../command.ts'
import type { Input } from '../input.ts'
import { NOT_PERSONAL, type Outcome, privateOutcome } from '../outcome.ts'
import { note, ranked, withParts } from '../parts.ts'
import { offeredButtons, withoutButtons } from '../replies/layout.ts'
import { type Button, buttons, formOf, person, type Reply, text } from '../reply.ts'
import type { MakeButton } from './stored-calls.ts'
import type { Turn } from './turn.ts'

/** The reply without what only the runner needs of it. */
export const visibleOf = ({ private: isPrivate, look, blocks, parts, answer }: Reply): Reply => ({
  ...(isPrivate && { private: isPrivate }),
  ...(look === 'card' && { look }),
  blocks,
  parts,
  answer,
})

/** **Share** for a reply that only its asker gets. Undefined if there's nothing to post, or nobody to post it for. */
export function shareButtonFor(reply: Reply, call: Call, asker: Asker, toButton: MakeButton): Button | undefined {
  const isSeenAnyway = asker.direct || asker.canWhisper === false
  const isShareable = !reply.private && !reply.public && reply.answer.type !== 'unknown' && !formOf(reply)
  if (isSeenAnyway || !isShareable || asker.canShare === false) return undefined
  return toButton('Share', { act: 'share', call: reply.again ?? call })
}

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
  const visible = visibleOf(reply)
  if (act === 'share' && !reply.private) {
    const back = toButton('Take back', { act: 'take-back', person: asker.person })
    const shared = withParts(visible, note('Shared by ', person(asker.name), '.'), ranked('extra', back))
    return { to: 'place', act: 'share', reply: shared }
  }
  const getsNewMessage = 'say' in input || 'isPublic' in input || act === 'answer' || reply.public
  if (getsNewMessage) return { to: reply.private ? 'asker' : 'place', act: 'post', reply: visible }
  return privateOutcome(input, withParts(visible, ranked('extra', shareButtonFor(reply, call, asker, toButton))))
}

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

/** Tells the asker that the bot may not post here. The notice includes the answer, unless they have it already. */
export function notAllowedToPost(answer?: Reply): Reply {
  const rest = answer ? 'so only you can see this.' : 'so nothing was shared.'
  return {
    private: true,
    blocks: [text(`I'm not allowed to post here, ${rest}`), ...(answer?.blocks ?? [])],
    answer: answer?.answer ?? { type: 'refusal' },
  }
}

export function takeBack(sharer: string, asker: Asker): Outcome {
  if (sharer !== asker.person) throw new Refusal('not-yours', 'Only the person who shared this can take it back.')
  const reply: Reply = { blocks: [], answer: { type: 'retracted' } }
  return { to: 'place', act: 'retract', reply }
}

/** In public they stay, since a member may press them. */
export async function withoutMembersButtons(outcome: Outcome, { context, buttons }: Turn): Promise<Outcome> {
  const { reply, to } = outcome
  function isForMembers({ token }: Button): boolean {
    const call = buttons.pressOf(token)?.call
    return call !== undefined && findSubcommand(context.commands, call)?.isForMembers?.(call.raw) === true
  }
  if (to !== 'asker' && !context.asker.direct) return outcome
  if (!offeredButtons(reply).some(isForMembers) || !(await isGuest(context.asker))) return outcome
  return { ...outcome, reply: withoutButtons(reply, isForMembers) }
}
