// Tells a statement that belongs on the record from a request, so that no sum or search takes it from the small reader.

import type { Call } from '../../core/call.ts'
import { isCalculation } from '../../core/command.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import type { ScannedValue } from '../../values/types.ts'
import { asksOfReview, surelyMeans, tellsOfStory } from '../meanings/review.ts'
import type { Scene } from '../message.ts'
import { hasOwnTarget } from '../thread.ts'
import { isSum } from './call-kinds.ts'

const POLITE = wordSet(
  'ok okay so and now then also please pls plz thanks can could would you u just quickly hey kindly request to',
)
const REQUESTS = wordSet(
  'show list give gimme tell write draft summarize summarise recap explain define compare export generate prepare print remind find search quiz teach help',
  'suppose imagine assume what whats wat how hows who whos which didnt',
)
const wishes = hasAnyOf('i need, i want')
const FEW_WORDS = 3

export const isTimeOfDay = ({ kind }: ScannedValue): boolean => kind === 'time' || kind === 'range'

/** The first word of each clause, skipping polite ones. "Ok, could you please show the timeline" gives "show". */
export const openingWords = ({ unquotedText }: Message): string[] =>
  unquotedText.split(/[,.!?;] /).flatMap((clause) => words(clause).find((word) => !POLITE.has(word)) ?? [])

/** Whether it asks for something, with or without a question mark. */
export function isRequest(message: Message): boolean {
  const { asks, unquotedText, isCommand } = message
  if (asks || isCommand || unquotedText.endsWith('?')) return true
  return openingWords(message).some((word) => REQUESTS.has(word)) || wishes(unquotedText)
}

/** Whether a message is only a few words that name something to see, such as "timeline" or "open actions". */
export const isFragment = ({ unquotedText, values }: Message): boolean =>
  values.length === 0 && words(unquotedText).length <= FEW_WORDS && !TROUBLE.test(unquotedText)

/** Whether it says that something went wrong, and doesn't only imagine that. */
function tellsOfOutage({ mood, clauses, report }: Message): boolean {
  if (mood === 'hypothetical') return false
  return clauses.some(
    ({ masked, values }) => TROUBLE.test(masked) || (values.length > 0 && report.outages.length > 0),
  )
}

/** Whether a message states something for the record, such as "checkout was down at 14:00", whatever call it was read as. */
export function isForSmallReader(candidate: Candidate, message: Message, scene: Scene): boolean {
  const { review, thread, context } = scene
  const { call } = candidate
  // A sum with its own target stays a sum, and so do its follow-ups.
  if (isSum(candidate, context) && !review && (message.targets.length > 0 || hasOwnTarget(message, thread)))
    return false
  // The confirmation of a report says what's left, and a what-if would lose the outage.
  if (call.raw.another && candidate.also?.call.form === 'tell') return true
  if (isRequest(message) || (candidate.ask?.code === 'confirm' && !tellsOfOutage(message))) return false
  if (!review) return tellsOfOutage(message) && isFirstReport(call, message, scene)
  // "ELI5 thundering herd" asks for a term without any word that says so.
  if (call.command === 'concept') return !surelyMeans(message.masked, 'term')
  // In a review, a fragment that tells nothing of what happened only names something, and states nothing.
  const namesPart = isFragment(message) && !tellsOfStory(message.masked)
  return !namesPart && !asksOfReview(message.masked)
}

/** Outside a review: whether a message that tells of an outage reports it, and isn't only a sum. */
function isFirstReport(call: Call, message: Message, { slos, thread, context }: Scene): boolean {
  const hasTimeOfDay = message.values.some(isTimeOfDay)
  if (slos.length > 0) return call.command !== 'calc' && !(call.form === 'what-if' && call.raw.on)
  if (!isCalculation(context.commands, call)) return true
  // Without a saved SLO, a bare length is a sum that asks for its target.
  return hasTimeOfDay && !thread.question && call.command === 'budget'
}
