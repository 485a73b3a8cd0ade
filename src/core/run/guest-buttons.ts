// What a guest gets of the calls that are for members: no buttons in a private reply, and a question to the members for a typed one.

import { quoted, Refusal } from '../../lib/refusal.ts'
import { isGuest, isRoleUnknown } from '../access/viewer.ts'
import { findSubcommand } from '../command.ts'
import { writeLine } from '../grammar/command-line.ts'
import type { Outcome } from '../outcome.ts'
import { nameOf } from '../people.ts'
import { offeredButtons, withoutButtons } from '../replies/layout.ts'
import type { Button } from '../reply.ts'
import type { CallRequest } from './request.ts'
import type { Turn } from './turn.ts'

/** Throws a Refusal that the whole channel sees, with a button for a member, if a guest asks for what only a member may do. */
export async function askMembers({ call, isPress }: CallRequest, { input, context }: Turn): Promise<void> {
  const { asker, commands, typed } = context
  const subcommand = findSubcommand(commands, call)
  if (!subcommand?.isForMembers?.(call.raw) || subcommand.hidden === 'plumbing') return
  // A button is in front of the members already, and a direct chat has none.
  if (isPress || 'fill' in input || asker.direct || asker.readOnly) return
  if (!(await isGuest(asker)) || (await isRoleUnknown(asker))) return
  const words = `${await nameOf(asker)} asks for ${quoted(typed(writeLine(call, commands)), 300)}. Only a member of this workspace can do that. Does one of you agree?`
  throw new Refusal('not-yours', words).offering([{ label: 'Yes', call }]).forEverybody()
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
