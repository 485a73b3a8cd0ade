// Keeps what's from outside a channel out of it, if another company reads along. A member gets the same answer there, but alone.

import { hasOtherCompany } from '../access/viewer.ts'
import type { Call } from '../call.ts'
import type { Context } from '../context.ts'
import type { Input } from '../input.ts'
import { type Outcome, privateOutcome } from '../outcome.ts'
import { note, withParts } from '../parts.ts'
import { layOut } from '../replies/layout.ts'
import { type Reply, text } from '../reply.ts'

const WHY = "it's from outside this channel, and another company may be reading along"
/** With room for a term's id. Looking up longer texts would only cost time. */
const LONGEST_NAME = 80

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : typeof value === 'object' && value ? Object.values(value).flatMap(textsIn) : []

export function toMember({ act, reply }: Outcome, input: Input): Outcome {
  if (act !== 'share')
    return privateOutcome(input, layOut(withParts<Reply>(reply, note(`Only you see this, because ${WHY}.`))))
  const blocks = [text(`I can't share that here, because ${WHY}.`)]
  return { to: 'asker', act: 'post', reply: { private: true, blocks, answer: reply.answer } }
}

/** The texts in a reply or a call that may be a name. A name only counts as a whole value or label, since sentences may have any word. */
export const namesIn = (shown: unknown): string[] => [
  ...new Set(textsIn(shown).filter(({ length }) => length <= LONGEST_NAME)),
]

const hasTeamTerm = (texts: readonly string[], { library }: Context): boolean =>
  library.teamTerms.length > 0 && namesIn(texts).some((name) => library.teamTerm(name))

/** Whether a reply uses something that its command has stored, such as an SLO, and that another company's people can't ask for here. */
async function usesHidden(reply: Reply, texts: readonly string[], call: Call, context: Context): Promise<boolean> {
  const command = context.commands.find(({ name }) => name === call.command)
  // A sum stores nothing, but may take its figures from what another command has stored.
  const keeper = command?.calculates ? context.commands.find(({ names }) => names) : command
  const all = (await keeper?.names?.(context)) ?? []
  if (all.length === 0) return false
  const open = (await keeper?.names?.({ ...context, asker: { ...context.asker, isOutsider: true } })) ?? []
  // In a channel that has none of its own, even an answer without a name is about the others.
  if (open.length === 0 && keeper === command) return true
  const hidden = new Set(all.filter((name) => !open.includes(name)).map((name) => name.toLowerCase()))
  if (hidden.size === 0) return false
  // The longest comes first, so that the channel's own "api-gateway" isn't taken for another's "api".
  const names = all.toSorted((a, b) => b.length - a.length).map(RegExp.escape)
  const anyName = new RegExp(`(?<![\\p{L}\\p{N}])(?:${names.join('|')})(?![\\p{L}\\p{N}])`, 'giu')
  if (texts.some((each) => each.match(anyName)?.some((name) => hidden.has(name.toLowerCase())))) return true
  return (await command?.isAboutOutside?.(reply, call, context)) ?? false
}

/** Whether a sum has taken its figures from an SLO that another company's people can't ask for here. */
export async function borrows(usedSlo: string | undefined, context: Context): Promise<boolean> {
  if (usedSlo === undefined) return false
  const asOutsider = { ...context, asker: { ...context.asker, isOutsider: true } }
  const keeper = context.commands.find(({ names }) => names)
  const open = await keeper?.names?.(asOutsider).catch((): string[] => [])
  return !open?.includes(usedSlo)
}

/** Whether a reply may only go to its asker. If the store can't say what it uses, it may use anything. */
export async function isKeptFromPlace(
  reply: Reply,
  call: Call | undefined,
  context: Context,
  isBorrowed = false,
): Promise<boolean> {
  const texts = textsIn([reply.blocks, reply.parts, reply.answer, call?.raw])
  const isSum = context.commands.some(({ name, calculates }) => calculates && name === call?.command)
  // Sums have to work without the store, so they only ask it where that matters.
  if (isSum && !(await hasOtherCompany(context.asker))) return false
  const isFromOutside =
    isBorrowed ||
    hasTeamTerm(texts, context) ||
    (call !== undefined && (await usesHidden(reply, texts, call, context).catch(() => true)))
  return isFromOutside && hasOtherCompany(context.asker)
}
