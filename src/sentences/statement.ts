// Tells a statement that belongs on the record from a request, so that no sum or search takes it from the small reader.

import { isCalculation } from '../core/command.ts'
import type { Message } from '../core/read/message.ts'
import type { Candidate } from '../core/typed/candidate.ts'
import { TROUBLE } from '../values/outage/roles.ts'
import { wordSet } from '../values/scan/chat-words.ts'
import { words } from '../values/scan/words.ts'
import type { Scene } from './message.ts'
import { hasOwnTarget } from './thread.ts'

const POLITE = wordSet('ok okay so and now then also please pls thanks can could would you u just quickly hey')
const REQUESTS = wordSet(
  'show list give gimme tell write draft summarize summarise recap explain define compare export generate print remind find search quiz teach help',
)
const FEW_WORDS = 3

/** Whether it asks for something, with or without a question mark. */
export function isRequest({ asks, mood, unquotedText, isCommand }: Message): boolean {
  const said = words(unquotedText)
  const verb = said.find((word) => !POLITE.has(word)) ?? ''
  const isPolite = unquotedText.endsWith('?') || said.includes('please') || said.includes('pls')
  return asks || isCommand || mood === 'hypothetical' || REQUESTS.has(verb) || (isPolite && mood !== 'order')
}

/** "Timeline" or "open actions" only names what somebody wants to see. */
export const isFragment = ({ unquotedText, values }: Message): boolean =>
  values.length === 0 && words(unquotedText).length <= FEW_WORDS && !TROUBLE.test(unquotedText)

/** Whether it says that something went wrong, and doesn't only imagine that. */
export function tellsOfOutage({ mood, clauses, report }: Message): boolean {
  if (mood === 'hypothetical') return false
  return clauses.some(({ masked, values }) => TROUBLE.test(masked) || (values.length > 0 && report.outages.length > 0))
}

export function isForSmallReader(read: Candidate, message: Message, scene: Scene): boolean {
  const { review, slos, thread, context } = scene
  const { call } = read
  const isSum = isCalculation(context.commands, call)
  // A sum with its own target stays a sum, and so do its follow-ups.
  if (isSum && !review && (message.targets.length > 0 || hasOwnTarget(message, thread))) return false
  // The receipt of a report says what's left, and a what-if would lose the outage.
  if (call.raw.another && read.also?.call.form === 'tell') return true
  if (isRequest(message) || (read.ask?.code === 'confirm' && !tellsOfOutage(message))) return false
  if (review) return !isFragment(message) || call.command === 'concept'
  if (!tellsOfOutage(message)) return false
  const hasTimeOfDay = message.values.some(({ kind }) => kind === 'time' || kind === 'range')
  if (slos.length > 0) return call.command !== 'calc' && !(call.form === 'what-if' && call.raw.on)
  // Without a saved SLO, a bare length is a sum that asks for its target.
  return isSum ? hasTimeOfDay && !thread.question && call.command === 'budget' : true
}
