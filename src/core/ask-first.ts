// Makes a write wait for a Yes. Whatever waits is a call, and the Yes is a button that makes it:
//
//   throw askToConfirm('Should I remove #3?', sloCall('remove', { incident: '3' }))
//
// A change to the record is stored as its edits, and its call is "/slo approve" with their id. The assistant previews each of its
// writes, and its call is "/nines several" with the list of them.
//
// `askToConfirm` builds the question. Throw it if it's the whole reply, or else show it with `questionParts` or `buttonsToAnswer`.
// `guestRequest` words it for the members if a guest asks.

import { quoted, Refusal } from '../lib/refusal.ts'
import { isGuest, isRoleUnknown } from './access/viewer.ts'
import type { Asker } from './asker.ts'
import type { Call, Choice } from './call.ts'
import { findSubcommand, isWrite } from './command.ts'
import type { Context, ScreenedChange } from './context.ts'
import type { Candidate } from './grammar/candidate.ts'
import { writeLine } from './grammar/command-line.ts'
import { nameOf } from './people.ts'
import { offersOf } from './refusals.ts'
import { plainText } from './replies/plain-text.ts'
import { planText } from './replies/plan-text.ts'
import { type Button, type Maybe, type Part, question, type Reply, ranked, spans, type Text } from './reply.ts'
import { pinRaw } from './subcommand.ts'

/** A question whose Yes makes this call. `code` and `example` are for its JSON. */
export const askToConfirm = (
  words: string,
  call: Call,
  others: readonly Choice[] = [],
  { code = 'confirm', example = `/${call.command}` } = {},
): Refusal => new Refusal(code, words, example).offering([{ label: 'Yes', call }, ...others], { call })

/** A button for each answer that a question offers, such as **Yes** and **No**. */
export const buttonsToAnswer = (asking: Refusal, toButton: Context['button']): Maybe<Button>[] =>
  offersOf(asking).choices.map(({ label, call }) => toButton(label, call))

/** The question and its answers, to go below a reply. */
export const questionParts = (asking: Refusal, { button }: Pick<Context, 'button'>): Maybe<Part>[] => [
  question(asking.message),
  ranked('answer', ...buttonsToAnswer(asking, button)),
]

/** How the members hear of a guest's request, by what waits for their Yes. A draft stands right below its question. */
const GUEST_REQUESTS = {
  command: (name, what) =>
    spans(`${name} asks for `, ...what, '. Only a member of this workspace can do that. Does one of you agree?'),
  change: (name, what) =>
    spans(`${name} wants to `, ...what, ". That needs a member's Yes, so I haven't changed anything yet."),
  list: (name, what) => spans(`${name} asks me to `, ...what, ". That needs a member's Yes."),
  draft: () => spans("That needs a member's Yes."),
} satisfies Record<string, (name: string, what: Text) => Text>

/**
 * Words a request that has to wait for a member, such as "Gus wants to remove #3. That needs a member's Yes, …". Everybody there has
 * to see it. Undefined if the asker is a member, and so needs nobody.
 */
export async function guestRequest(
  asker: Asker,
  kind: keyof typeof GUEST_REQUESTS,
  describe = (): Text => [],
): Promise<Text | undefined> {
  return (await isGuest(asker)) ? GUEST_REQUESTS[kind](await nameOf(asker), describe()) : undefined
}

/** For a guest who presses the Yes that waits for a member. */
export const onlyMembersAgree = (): Refusal =>
  new Refusal('not-yours', 'Only a member of this workspace can agree to that.')

/** Makes a write that was only guessed wait for a Yes. If it can't be made, or not by this person, it says so instead. */
export async function confirmingWrite<C extends Candidate>(
  candidate: C,
  context: Context,
  others: readonly Choice[] = [],
  ownQuestion?: string,
): Promise<C> {
  const { call } = candidate
  const subcommand = findSubcommand(context.commands, call)
  if (candidate.ask || !subcommand || !isWrite(context.commands, call)) return candidate
  try {
    const raw = await pinRaw(subcommand.options, call.raw, context, subcommand.example)
    const effect = await subcommand.effect?.(raw, context)
    const words = ownQuestion ?? effect?.question ?? `Should I ${planText(call, subcommand)}?`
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
  if (await isRoleUnknown(asker)) return
  const request = await guestRequest(asker, 'command', () => spans(quoted(typed(writeLine(call, commands)), 300)))
  if (request)
    throw askToConfirm(plainText(request), call, [], { code: 'not-yours', example: '/nines help' }).forEverybody()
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
