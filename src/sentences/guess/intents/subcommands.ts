// Finds the subcommand that a sentence asks for, by the subcommand's own sentences or by the learned router, and checks the numbers left over.

import { asCall, type Call, conceptCall, type Raw } from '../../../core/call.ts'
import { type Commands, findSubcommand, type Subcommand } from '../../../core/command.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { lineMended, writeLine } from '../../../core/grammar/command-line.ts'
import { missingOf, takeSpots } from '../../../core/grammar/spotted-values.ts'
import { findMistypedValue, refuseMistyped } from '../../../core/grammar/typos.ts'
import type { Options } from '../../../core/option.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { terms, words } from '../../../lib/search/words.ts'
import { UNSAID } from '../../../values/kind.ts'
import { isOne, isVague } from '../../../values/labelled-values.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import type { Quantity } from '../../../values/types.ts'
import { hasDigits, unusedTexts } from '../../../values/unused.ts'
import { type RefinedCall, refineQuiz } from '../quiz/call.ts'
import { verdictCall } from '../sums/question.ts'
import { type RoutedSubcommand, route } from './route.ts'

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
const exampleIndexOf = cachePerObject((commands: Commands): ReadonlyMap<string, Call> => {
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
  const known = exampleIndexOf(commands)
  return known.get(wordForWord(text)) ?? known.get(meaningKey(text))
}

/**
 * Whether a sentence may change something: it's no question, and doesn't forbid it. `left` lacks the values, with the "not" of "but
 * not Friday".
 */
const mayWrite = (text: string, left = text): boolean => !QUESTION.test(text) && !FORBIDDING.test(left)

const refineCall = (call: Call, left: string, { library }: Context): RefinedCall =>
  call.command === 'quiz' ? refineQuiz(call, left, library) : { call, left }

/** The call for a text that matches one of a subcommand's example sentences, such as "when is the next quiz?". That needs no model. */
export function ownSentence(text: string, { context }: ReaderContext): Candidate | undefined {
  const example = callOfExampleSentence(text, context.commands)
  const subcommand = example && findSubcommand(context.commands, example)
  if (!subcommand || (subcommand.changes && !(mayWrite(text) && NAMES_QUIZ.test(text)))) return undefined
  const takesValues = subcommand.changes || quantitiesIn(text).length > 0
  const { raw, left } = takeSpots(takesValues ? subcommand.options : {}, text, 'sentence')
  if (!subcommand.changes) return { call: { ...example, raw } }
  const { call, limit } = refineCall({ ...example, raw }, left, context)
  return limit ? undefined : { call }
}

type Routes = readonly (ReturnType<typeof route>[number] & RefinedCall)[]

/** Several intents ask for the routes of one message. */
const recent = new WeakMap<ReaderContext, { readonly text: string; readonly routes: Routes }>()

/** The subcommands that the router finds for a text, likeliest first. The result is cached for the message. */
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
export function withAllNumbers(routed: RoutedSubcommand, text: string, readerContext: ReaderContext): Candidate {
  const { call, left, over } = routed
  const { commands } = readerContext.context
  const mistyped = findMistypedValue(text, left, false)
  const read = (corrected: string): Call | undefined =>
    verdictCall(corrected, readerContext.clock) ?? routeSentence(corrected, readerContext).call
  try {
    if (mistyped) throw refuseMistyped(mistyped, lineMended(text, mistyped, call, commands, read))
    if (over.length === 0) return { call, unread: [] }
    const options = (call.command === 'calc' && findSubcommand(commands, call)?.options) || {}
    return {
      call,
      unread: checkUnusedNumbers({ said: text, raw: call.raw, over, options }, writeLine(call, commands)),
    }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const subcommand = findSubcommand(commands, call)
    const isWhole = subcommand && !subcommand.changes && missingOf(subcommand, call.raw).length === 0
    // Leaving numbers out is only offered if the call is complete without them, and changes nothing.
    const mayLeaveOut = error.code === 'unplaced-number' && isWhole && over.length <= 2
    const label = `Leave out ${listText(over.map((each) => quoted(each.text, 20)))}`
    throw error.offering(mayLeaveOut ? [{ label, call }] : [], { call })
  }
}

/** The call of the likeliest subcommand, leaving out those that `except` rejects. If none is likely enough, the library looks the text up. */
export function routeSentence(
  text: string,
  readerContext: ReaderContext,
  except: (call: Call) => boolean = () => false,
): Candidate {
  const { commands } = readerContext.context
  const writes = (call: Call) => findSubcommand(commands, call)?.changes
  const routes = routesIn(text, readerContext).filter(
    ({ call, left }) => !except(call) && (!writes(call) || mayWrite(text, left)),
  )
  const verbatim = routes.find(
    ({ call, left }) => !writes(call) && callOfExampleSentence(left, commands)?.form === call.form,
  )
  if (verbatim && verbatim.over.length === 0) return withAllNumbers(verbatim, text, readerContext)
  const [best] = routes
  const subcommand = best && findSubcommand(commands, best.call)
  if (!subcommand) return lookUp(text)
  if (!isLikelyEnough(best, subcommand, text)) return lookUp(text)
  if (subcommand.changes) return { call: best.call, unread: compact([best.limit]) }
  return withAllNumbers(best, text, readerContext)
}

/** Whether a route beats the library's search. One that lacks values has to be likelier, and can't answer a "why?". */
function isLikelyEnough({ call, left, probability }: Routes[number], subcommand: Subcommand, text: string): boolean {
  const hasValues = left !== text || (subcommand.regardless && /\d/.test(text))
  const hasAllValues = hasValues && missingOf(subcommand, call.raw).length === 0
  const changesQuiz = subcommand.changes && NAMES_QUIZ.test(text)
  if (hasAllValues || changesQuiz) return probability >= SURE.whole
  const asksForReason = !subcommand.regardless && ASKS_WHY.test(text)
  return !asksForReason && probability >= SURE.partial
}

/** Days of a month, hours of a day and what is counted on fingers: mostly dates, and counts of what is listed anyway. */
const LARGEST_SMALL = 31
const YEAR_OR_STATUS = /^(?:19|20)\d\d$|^[45]\d\d$/

/** "p99 1s": how slow the slowest are says nothing of how many they are. */
const PERCENTILE = /\bp\d{2,4}\W*(?:of|is)?\s*$/i

const NAMED = /\b(?:tier|sev|http|status) $/i
/** Any distance is between two places. */
const APART = /^(?:two|2) \w+ [^,.]{0,20}\bapart\b/i
/** "Odds that two are the same" */
const PAIR =
  /\b(?:two|twice)\b.*\b(?:same|collid\w*|clash|overlap|share|match|equal|identical)\b|\bsame\b.*\btwice\b/i

/** A sentence, and the call that it was read as. */
interface Reading {
  readonly said: string
  readonly raw: Raw
  /** The numbers that the reader had no place for. */
  readonly over: readonly Quantity[]
  /** A calculator's, where a small count matters too. */
  readonly options: Options
}

/** Throws a Refusal if a number that the call has no place for may change the answer. Otherwise it returns those to name under it. */
export function checkUnusedNumbers(reading: Reading, example: string): readonly string[] {
  const refusal = (message: string): Refusal => new Refusal('unplaced-number', message, example)
  const unclear = reading.over.find((each) => !isFigureOfSpeech(each, reading.said) && mayBeOption(each, reading))
  const open = unclear ? optionsTaking(unclear, reading).filter(({ value }) => value === undefined) : []
  if (unclear && open.length === 2) {
    const meanings = open.map(({ name }) => `the ${name}`)
    throw refusal(`Is ${quoted(unclear.text)} ${listText(meanings, 'or')}? Ask again with that beside the number.`)
  }
  const leftOver = reading.over.map(({ text }) => text)
  const texts = unusedTexts(leftOver, reading.raw)
  const unused = reading.over.filter((each) => texts.includes(each.text) && isWorthNaming(each, reading.said))
  const asked = unclear ?? unused.find((each) => mayChangeAnswer(each) || sharesUnit(each, reading.said))
  if (asked) throw refusal(`I don't know what ${quoted(asked.text)} means here. Say it another way, or leave it out.`)
  return unused.map(({ text }) => text)
}

/** Whether a number is only a way to put something, as in "two are the same", or a part of a name such as "tier 2". */
function isFigureOfSpeech(number: Quantity, sentence: string): boolean {
  const isOfPair = /^tw(?:o|ice)$/i.test(number.text) && PAIR.test(sentence)
  return (
    isOne(number) || isOfPair || NAMED.test(sentence.slice(0, number.from)) || APART.test(sentence.slice(number.from))
  )
}

/** The options that a number would fit, each with the value that the call gives it. */
function optionsTaking(number: Quantity, { said: sentence, raw, over, options }: Reading) {
  const passage = { text: sentence, whole: sentence, origin: 'sentence', sure: true, quantities: over } as const
  return Object.entries(options)
    .filter(([, { kind }]) => kind.wants?.takes(number, passage))
    .map(([option, { kind }]) => ({ name: kind.name, value: raw[option] }))
}

/** Whether a number that the call left over may have been meant for one of the calculator's options. */
function mayBeOption(number: Quantity, reading: Reading): boolean {
  const { kind, text } = number
  // "Keep a quarter free" is scanned as three months.
  if (/quarter|third/i.test(text)) return Object.keys(reading.options).length > 0
  // A timeline without one of its moments has other lengths.
  if ('list' in reading.options && (kind === 'time' || kind === 'clock')) return true
  const fitting = optionsTaking(number, reading)
  // An option's own question comes next, and is the clearer one.
  if (fitting.some(({ value }) => value === UNSAID)) return false
  if (fitting.length > 0 && !isVague(number)) return true
  // A bare number may have the unit of the value before it: "every 20 min, copied in 15".
  const asLength = kind === 'number' ? quantitiesIn('1m').flatMap((length) => optionsTaking(length, reading)) : []
  return [...fitting, ...asLength].some(({ value }) => value === undefined)
}

/** Whether an unused number is worth a mention under the answer. Numbers in words, a plain 1 and the value of a percentile aren't. */
const isWorthNaming = (number: Quantity, sentence: string): boolean =>
  hasDigits(number) && number.text !== '1' && !PERCENTILE.test(sentence.slice(0, number.from))

/** Whether a bare number borrows the unit of another, as the 15 does in "8 min to detect, 15 to decide". */
const sharesUnit = ({ kind, to }: Quantity, sentence: string): boolean =>
  kind === 'number' && /^ (?:to|for) \p{L}/u.test(sentence.slice(to))

/** Whether an unused number could matter to the answer. Times of day, small counts, years and HTTP status codes don't. */
function mayChangeAnswer({ kind, text }: Quantity): boolean {
  if (kind === 'time' || kind === 'clock') return false
  const isSmall = Number.isInteger(Number(text)) && Number(text) <= LARGEST_SMALL
  return kind !== 'number' || !(isSmall || YEAR_OR_STATUS.test(text))
}
