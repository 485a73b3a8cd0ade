// Finds the subcommand that a sentence asks for: by one of the subcommand's own sentences, or else by the learned router.

import { asCall, type Call, conceptCall } from '../../../core/call.ts'
import { type Commands, findSubcommand } from '../../../core/command.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { lineMended, writeLine } from '../../../core/grammar/command-line.ts'
import { missingOf, takeSpots } from '../../../core/grammar/take-values.ts'
import { findMistypedValue, refuseMistyped } from '../../../core/grammar/typos.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { terms, words } from '../../../lib/search/words.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { type RefinedCall, refineQuiz } from '../quiz/call.ts'
import { verdictCall } from '../sums/question.ts'
import { type RoutedSubcommand, route } from './route.ts'
import { checkUnusedNumbers } from './unused-numbers.ts'

/** No figure is a reason, so it isn't worth asking for more numbers. */
export const ASKS_WHY = /\b(?:why|how come)\b(?!.*\b(?:page|alert|fire))/i

/** "Was the quiz stopped?" stops nothing. */
const QUESTION =
  /^[\s\p{P}]*(?:is|isn't|was|wasn't|are|were|did|do|does|has|have|had|why|when|what|who|which|how|where|should|will(?! you))\b/iu

/** "Don't stop the quiz" stops nothing either. */
const FORBIDDING = /\b(?:not|never|cannot|(?:do|does|did|ca|wo|should|would|must)n['’]?t)\b/iu

/** All subcommands that change something are the quiz's, and "pause" alone could mean anything. "No questions" is about the meeting. */
const NAMES_QUIZ = /quiz|(?<!\b(?:no|any|my|your|that) (?:more |other )?)question|questions? tomorrow/i
/** How likely a subcommand must be. If it has no values or lacks one, a card from the library is usually the better guess. */
const SURE = { whole: 0.55, partial: 0.8 }

/** What a sentence says: its words that carry meaning, or all of them where none does ("who are you"). */
const meaningKey = (text: string): string => terms(text).join(' ') || wordForWord(text)

const wordForWord = (text: string): string => words(text).join(' ')

export const lookUp = (term: string): Candidate => ({ call: conceptCall('show', { term }) })

/** The calls of the subcommands' own sentences, by their words and by what they say. */
const indexOf = cachePerObject((commands: Commands): ReadonlyMap<string, Call> => {
  const all = commands.flatMap(({ name: command, asked }) =>
    Object.entries(asked).flatMap(([form, texts]) =>
      texts.map((text) => ({ text, call: asCall({ command, form, raw: {} }) })),
    ),
  )
  const plain = all
    .filter(({ text }) => quantitiesIn(text).length === 0)
    .map(({ text, call }) => [meaningKey(text), call] as const)
  return new Map([...plain, ...all.map(({ text, call }) => [wordForWord(text), call] as const)])
})

/** Word for word goes first, since "when is the next question" and "give us a question" differ only in stop words. */
function callOfExampleSentence(text: string, commands: Commands): Call | undefined {
  const known = indexOf(commands)
  return known.get(wordForWord(text)) ?? known.get(meaningKey(text))
}

/** The "not" of "but not Friday" belongs to a value, so it isn't in what's `left`. */
const mayWrite = (text: string, left = text): boolean => !QUESTION.test(text) && !FORBIDDING.test(left)

const refineCall = (call: Call, left: string, { library }: Context): RefinedCall =>
  call.command === 'quiz' ? refineQuiz(call, left, library) : { call, left }

/** A subcommand's own sentence needs no model. */
export function ownSentence(text: string, { context }: ReaderContext): Candidate | undefined {
  const same = callOfExampleSentence(text, context.commands)
  const subcommand = same && findSubcommand(context.commands, same)
  if (!subcommand || (subcommand.changes && !(mayWrite(text) && NAMES_QUIZ.test(text)))) return undefined
  const options = quantitiesIn(text).length === 0 && !subcommand.changes ? {} : subcommand.options
  const { raw, left } = takeSpots(options, text, 'sentence')
  const { call, limit } = subcommand.changes ? refineCall({ ...same, raw }, left, context) : { call: { ...same, raw } }
  return limit ? undefined : { call }
}

type Routes = readonly (ReturnType<typeof route>[number] & RefinedCall)[]

/** Several intents ask for the routes of one message. */
const recent = new WeakMap<ReaderContext, { readonly text: string; readonly routes: Routes }>()

export function routesIn(text: string, readerContext: ReaderContext): Routes {
  const known = recent.get(readerContext)
  if (known?.text === text) return known.routes
  const routes = route(text, readerContext.context.commands).map((each) => ({
    ...each,
    ...refineCall(each.call, each.left, readerContext.context),
  }))
  recent.set(readerContext, { text, routes })
  return routes
}

/** The call of a route. Throws a Refusal if a number that should have been one of its values isn't. */
export function withAllNumbers(
  { call, left, over }: RoutedSubcommand,
  text: string,
  readerContext: ReaderContext,
): Candidate {
  const { commands } = readerContext.context
  const wrong = findMistypedValue(text, left, false)
  const read = (corrected: string): Call | undefined =>
    verdictCall(corrected, readerContext.clock) ?? routeSentence(corrected, readerContext).call
  try {
    if (wrong) throw refuseMistyped(wrong, lineMended(text, wrong, call, commands, read))
    if (over.length === 0) return { call, unread: [] }
    const options = (call.command === 'calc' && findSubcommand(commands, call)?.options) || {}
    return { call, unread: checkUnusedNumbers({ said: text, raw: call.raw, over, options }, writeLine(call, commands)) }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const subcommand = findSubcommand(commands, call)
    const isWhole =
      error.code === 'unplaced-number' &&
      subcommand &&
      !subcommand.changes &&
      missingOf(subcommand, call.raw).length === 0
    const label = `Leave out ${listText(over.map((each) => quoted(each.text, 20)))}`
    throw error.offering(isWhole && over.length <= 2 ? [{ label, call }] : [], { call })
  }
}

/** The likeliest subcommand. The library looks up what asks for none. */
export function routeSentence(
  text: string,
  readerContext: ReaderContext,
  except: (call: Call) => boolean = () => false,
): Candidate {
  const { commands } = readerContext.context
  const routes = routesIn(text, readerContext).filter(
    ({ call, left }) => !except(call) && (!findSubcommand(commands, call)?.changes || mayWrite(text, left)),
  )
  const verbatim = routes.find(
    ({ call, left }) =>
      !findSubcommand(commands, call)?.changes && callOfExampleSentence(left, commands)?.form === call.form,
  )
  if (verbatim && verbatim.over.length === 0) return withAllNumbers(verbatim, text, readerContext)
  const [best] = routes
  const subcommand = best && findSubcommand(commands, best.call)
  if (!subcommand) return lookUp(text)
  const { call } = best
  const hasValues = best.left !== text || (subcommand.regardless && /\d/.test(text))
  const isWhole =
    (subcommand.changes && NAMES_QUIZ.test(text)) || (hasValues && missingOf(subcommand, call.raw).length === 0)
  if (
    (!isWhole && !subcommand.regardless && ASKS_WHY.test(text)) ||
    best.probability < (isWhole ? SURE.whole : SURE.partial)
  )
    return lookUp(text)
  return subcommand.changes
    ? { call, unread: best.limit ? [best.limit] : [] }
    : withAllNumbers(best, text, readerContext)
}
