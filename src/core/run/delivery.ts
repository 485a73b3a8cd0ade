// Decides who sees a reply, in the same way on every platform.
//
// A message is answered where it was said. The reply to a command or a shortcut is private until it's shared. A button replaces its
// message if that's private, and otherwise only whoever pressed it gets the reply.

import { isGuest, type Strangers, WHO_READS_ALONG } from '../access/viewer.ts'
import { NOT_PERSONAL, type Outcome, privateOutcome } from '../bot.ts'
import type { Call } from '../call.ts'
import { findSubcommand, isCalculation } from '../command.ts'
import { isDirectMessage, nameOf } from '../people.ts'
import { offeredButtons, withoutButtons } from '../replies/layout.ts'
import { type Button, buttons, formOf, note, person, type Reply, ranked, text, withParts } from '../reply.ts'
import type { Thread } from '../thread.ts'
import { alwaysButton } from './outsiders.ts'
import type { Answered, CallRequest, Turn } from './turn.ts'

/** Decides where a call's reply goes. */
export async function address(reply: Reply, request: CallRequest, writes: boolean, turn: Turn): Promise<Outcome> {
  const outcome = restrictedOutcome(reply, request, turn) ?? (await openOutcome(reply, request, writes, turn))
  return withoutMembersButtons(outcome, turn)
}

/** Addresses a reply that has nothing to hide from guests. For a public change, it also notes who has made it. */
async function openOutcome(reply: Reply, request: CallRequest, writes: boolean, turn: Turn): Promise<Outcome> {
  const { input, context } = turn
  const { asker } = context
  const { call } = request
  const lacksPrivateReplies = asker.canWhisper === false && !asker.direct
  const shown = lacksPrivateReplies && !writes ? withoutPersonalData(reply, call, turn) : reply
  const outcome = await deliver(shown, request, turn)
  if (outcome.to === 'asker' || !writes) return outcome

  // A chat doesn't show who pressed a button or sent a form.
  const isSigned = ('press' in input || 'fill' in input) && !(await isDirectMessage(asker))
  const written = { ...outcome, writes, isUndo: call.form.startsWith('undo') }
  return isSigned ? { ...written, by: await nameOf(asker) } : written
}

/** Picks who gets a reply. **Share** posts it for everybody, a message is answered where it was said, and any other input privately. */
async function deliver(reply: Reply, { act, call }: CallRequest, turn: Turn): Promise<Outcome> {
  const { input, context } = turn
  const { asker } = context
  const visible = visibleOf(reply)
  const sharer = act === 'share' ? await nameOf(asker) : undefined
  if (sharer !== undefined && !reply.private) {
    const takeBack = turn.buttons.button('Take back', { act: 'take-back', person: asker.person })
    const shared = withParts(visible, note('Shared by ', person(sharer), '.'), ranked('extra', takeBack))
    return { to: 'place', act: 'share', reply: shared }
  }
  const getsNewMessage = 'say' in input || 'isPublic' in input || act === 'answer' || reply.public
  if (getsNewMessage) return { to: reply.private ? 'asker' : 'place', act: 'post', reply: visible }
  return privateOutcome(input, withParts(visible, ranked('extra', shareButtonFor(reply, call, turn))))
}

/** The reply without what only the runner needs of it. */
const visibleOf = ({ private: isPrivate, look, blocks, parts, answer }: Reply): Reply => ({
  ...(isPrivate && { private: isPrivate }),
  ...(look === 'card' && { look }),
  blocks,
  parts,
  answer,
})

/** **Share** for a reply that only its asker gets. Undefined if there's nothing to post, or nobody to post it for. */
function shareButtonFor(reply: Reply, call: Call, turn: Turn): Button | undefined {
  const { asker } = turn.context
  const isSeenAnyway = asker.direct || asker.canWhisper === false
  const isShareable = !reply.private && !reply.public && reply.answer.type !== 'unknown' && !formOf(reply)
  if (isSeenAnyway || !isShareable || asker.canShare === false) return undefined
  return turn.buttons.button('Share', { act: 'share', call: reply.again ?? call })
}

/**
 * For a place that has no private replies: puts stored personal data behind **Show me**, which shows everybody their own. A reply to
 * values that the asker gave in public stays as it is.
 */
function withoutPersonalData(reply: Reply, call: Call, turn: Turn): Reply {
  if (!reply.private || NOT_PERSONAL.has(reply.answer.type) || Object.keys(call.raw).length > 0) return reply
  // A message only shows the button that opens a form.
  if (reply.blocks.every(({ kind }) => kind === 'form')) return reply
  const show = turn.buttons.button('Show me', { act: 'call', call })
  if (!show) return reply
  return { blocks: [text('Only you should see that.'), ...buttons([show])], answer: reply.answer }
}

/** Takes the buttons that are for members out of a guest's private reply. In public they stay, since a member may press them. */
async function withoutMembersButtons(outcome: Outcome, turn: Turn): Promise<Outcome> {
  const { asker, commands } = turn.context
  const { reply, to } = outcome
  function isForMembers({ token }: Button): boolean {
    const call = turn.buttons.pressOf(token)?.call
    return call !== undefined && findSubcommand(commands, call)?.isForMembers?.(call.raw) === true
  }
  if (to !== 'asker' && !asker.direct) return outcome
  if (!offeredButtons(reply).some(isForMembers) || !(await isGuest(asker))) return outcome
  return { ...outcome, reply: withoutButtons(reply, isForMembers) }
}

// Replies that outsiders.ts keeps from guests or from another company

/**
 * Sends a reply with other channels' data to its asker alone. Undefined if it's for everybody, or if a member is sharing it with guests.
 * Nobody can share it with another company.
 */
function restrictedOutcome(reply: Reply, { act, call }: CallRequest, turn: Turn): Outcome | undefined {
  const strangers = reply.keptFrom
  const mayShare = strangers === 'guests'
  if (!strangers || (act === 'share' && mayShare)) return undefined
  // A sum's buttons hold its figures.
  const visible = visibleOf(isCalculation(turn.context.commands, call) ? withoutButtons(reply) : reply)
  const shareable = withParts(visible, ranked('extra', mayShare && shareButtonFor(reply, call, turn)))
  return toMember({ act: act === 'share' ? 'share' : 'post', reply: shareable }, strangers, turn)
}

/**
 * Sends an outcome to its asker alone, with a note such as "Only you see this, because it's from outside this channel, and guests read
 * along." If it was to be shared, or the place has no private replies, it refuses.
 */
export function toMember(
  { act, reply }: Pick<Outcome, 'act' | 'reply'>,
  strangers: Strangers,
  { input, context }: Turn,
): Outcome {
  const why = `it's from outside this channel, and ${WHO_READS_ALONG[strangers]}`
  const always = strangers === 'guests' && alwaysButton(context)
  const withheld = (words: string): Outcome => {
    const blocks = [text(words), ...buttons([always])]
    return {
      to: 'asker',
      act: 'post',
      keptFrom: strangers,
      reply: { private: true, blocks, answer: { type: 'refusal' } },
    }
  }
  if (act === 'share') return withheld(`I can't share that here, because ${why}.`)
  if (context.asker.canWhisper === false)
    return withheld(`I can't show that here, because ${why}. Use a slash command.`)
  const explained = withParts<Reply>(reply, note(`Only you see this, because ${why}.`), ranked('extra', always))
  return { ...privateOutcome(input, explained), keptFrom: strangers }
}

/** Keeps an answer from these strangers, since something that was added to it isn't for them. */
export function keepingFrom(strangers: Strangers | undefined, answered: Answered, turn: Turn): Answered {
  const { outcome, changes = {} } = answered
  if (!strangers || outcome.keptFrom) return answered
  const kept = { ...toMember(outcome, strangers, turn), ...(outcome.writes && { writes: true }) }
  return { ...answered, outcome: kept, changes: withoutFigures(changes) }
}

/** What a thread remembers of an answer that only its asker got. Anybody's follow-up would repeat names and figures. */
export function withoutFigures({ subject: _, ...changes }: Thread): Thread {
  return {
    ...changes,
    question: undefined,
    calculation: undefined,
    result: undefined,
    about: undefined,
    listed: undefined,
  }
}
