// Makes a write wait for a Yes. Whatever waits is a call, and the Yes is a button that makes it:
//
//   throw askToConfirm('Should I remove #3?', sloCall('remove', { incident: '3' }))
//
// A change to the record is stored as its edits, and its call is "/slo approve" with their id. The assistant previews each of its
// writes, and its call is "/nines several" with the list of them.

import { quoted, Refusal } from '../lib/refusal.ts'
import { isGuest, isRoleUnknown } from './access/viewer.ts'
import type { Call, Choice } from './call.ts'
import { findSubcommand, isWrite } from './command.ts'
import type { Context, ScreenedChange } from './context.ts'
import type { Candidate } from './grammar/candidate.ts'
import { writeLine } from './grammar/command-line.ts'
import { nameOf } from './people.ts'
import { planText } from './replies/plan-text.ts'
import type { Reply } from './reply.ts'
import { pinRaw } from './subcommand.ts'

export const askToConfirm = (question: string, call: Call, others: readonly Choice[] = []): Refusal =>
  new Refusal('confirm', question, `/${call.command}`).offering([{ label: 'Yes', call }, ...others], { call })

/** Makes a write that was only guessed wait for a Yes. If it can't be made, or not by this person, it says so instead. */
export async function confirmingWrite<C extends Candidate>(
  candidate: C,
  context: Context,
  others: readonly Choice[] = [],
  question?: string,
): Promise<C> {
  const { call } = candidate
  const subcommand = findSubcommand(context.commands, call)
  if (candidate.ask || !subcommand || !isWrite(context.commands, call)) return candidate
  try {
    const raw = await pinRaw(subcommand.options, call.raw, context, subcommand.example)
    const effect = await subcommand.effect?.(raw, context)
    const words = question ?? effect?.question ?? `Should I ${planText(call, subcommand)}?`
    const yes = effect?.call ?? { ...call, raw }
    return { ...candidate, call: yes, ask: askToConfirm(words, yes, others) }
  } catch (error) {
    if (error instanceof Refusal) return { ...candidate, ask: error }
    throw error
  }
}

/** Throws a Refusal that the whole channel sees, with a Yes for a member, if a guest asks for what only a member may do. */
export async function askMembers(call: Call, { asker, commands, typed }: Context): Promise<void> {
  const subcommand = findSubcommand(commands, call)
  if (!subcommand?.isForMembers?.(call.raw) || subcommand.hidden === 'plumbing') return
  // A direct chat has no members to ask.
  if (asker.direct || asker.readOnly) return
  if (!(await isGuest(asker)) || (await isRoleUnknown(asker))) return
  const line = quoted(typed(writeLine(call, commands)), 300)
  const question = `${await nameOf(asker)} asks for ${line}. Only a member of this workspace can do that. Does one of you agree?`
  throw new Refusal('not-yours', question).offering([{ label: 'Yes', call }]).forEverybody()
}

/** Stops a command at the change that it was about to save. A context's `screen` throws it. */
export class Stopped extends Error {
  readonly change: ScreenedChange
  constructor(change: ScreenedChange) {
    super('a change waits for a yes')
    this.change = change
  }
}

/**
 * Runs a command up to the change that it would save to the record, and resolves to that change, or to undefined if it has none.
 * It saves nothing, and throws the Refusal that the command would.
 */
export async function previewChange(
  run: (context: Context) => Promise<Reply>,
  context: Context,
): Promise<ScreenedChange | undefined> {
  try {
    await run({ ...context, screen: (change) => Promise.reject(new Stopped(change)) })
    return undefined
  } catch (error) {
    if (error instanceof Stopped) return error.change
    throw error
  }
}
