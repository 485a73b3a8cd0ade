// Makes a change ask first if its calls leave out a date, a time or an option word of its message.
//
// It compares the message with the calls, so it holds for commands and sentences alike, whoever has read them.

import { z } from 'zod'
import { type Call, parseJsonAs, partsOf, printJson, type Raw, withArguments } from '../../../core/call.ts'
import type { Input } from '../../../core/input.ts'
import type { ScannedValue } from '../../../core/read/values.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { confirmingWrite } from '../../../core/run/typed-command.ts'
import { UNSAID } from '../../../core/subcommand.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { doubtText, readReport } from '../../../values/outage/report.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { ANY_TIME } from '../../../values/time.ts'
import { namesDay, valuesIn, withoutDenied } from '../../../values/values.ts'
import { type Candidate, hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { isAnswerTo } from '../thread/answered-question.ts'
import { type CallRequest, candidatesOf } from '../turn/turn.ts'

/** Words that set an option. */
interface OptionWords {
  readonly said: ReadonlySet<string>
  isUsed(raws: readonly Raw[], text: string): boolean
}

const hasOption = (raws: readonly Raw[], ...options: readonly string[]): boolean =>
  raws.some((raw) => options.some((option) => option in raw))

/** Of an outage that was partly planned, a call only has the rest, and maybe only its length. A command's own words come before its values. */
const isPartlyPlanned = (text: string): boolean =>
  [text, text.slice(valuesIn(text)[0]?.from)].some((each) => 'plannedSeconds' in readReport(each, ANY_TIME))

const PLANNED = wordSet('planned scheduled maintenance')

const OF_ANY_CHANGE: readonly OptionWords[] = [
  {
    said: PLANNED,
    isUsed: (raws, text) =>
      hasOption(raws, 'planned', 'excluded', 'maintenance') || isQuoted('planned', raws) || isPartlyPlanned(text),
  },
  { said: wordSet('private shared'), isUsed: (raws) => hasOption(raws, 'shared', 'sharing') },
]

/** No option repeats an outage. Elsewhere these words only name something, such as the weekly post. */
const OF_OUTAGE: OptionWords = {
  said: wordSet('daily nightly weekly monthly'),
  isUsed: (raws) => hasOption(raws, 'window'),
}

/** After one of these, an option word only says what holds anyway. */
const DENIALS = wordSet('not no wasn isn outside')
/** So it does before one of these, as in "planned: no". */
const NO = wordSet('no false')
const REPEATS = wordSet('every each')
/** After one of these, a date or a time limits the change. Otherwise it may only say which incident is meant. */
const LIMITS = wordSet('from until till starting after before')
const POINTERS = ['incident', 'line', 'nth']
/** A change applies now unless it says otherwise, so a value of only these words needs no option. */
const PRESENT = wordSet('just now earlier today this morning afternoon evening week month quarter year')

const hasClock = ({ kind }: ScannedValue): boolean => kind === 'time' || kind === 'range'
const hasDate = (value: ScannedValue): boolean => value.kind === 'period' || namesDay(value)

/** Readers drop the "at" of "Monday at 9". */
const phraseOf = (text: string): string =>
  ` ${words(text)
    .filter((word) => word !== 'at')
    .join(' ')} `

/** Whether an option has these words as they were said, as a note, a reason or a line does. */
const isQuoted = (said: string, raws: readonly Raw[]): boolean =>
  raws.flatMap(Object.values).some((value) => phraseOf(value).includes(phraseOf(said)))

/** In "override 2h from 18:00 the fix", the time has only slipped into the reason. */
const opensReason = (said: string, raws: readonly Raw[]): boolean =>
  raws.some(({ reason = '' }) => phraseOf(reason).startsWith(phraseOf(said)))

/** Readers respell dates and times, so any of the same kind counts. Their own checks tell two such values apart. */
function isValueUsed(value: ScannedValue, cue: string, raws: readonly Raw[]): boolean {
  // A start that was only assumed isn't the one that follows "since".
  const told = raws.map((raw) => (cue === 'since' && raw.assumed?.includes('start') ? { ...raw, start: '' } : raw))
  const held = told.flatMap(Object.values).flatMap((text) => valuesIn(text))
  const mayPoint = !LIMITS.has(cue) && hasOption(raws, ...POINTERS)
  const isPresent = words(value.text).every((word) => PRESENT.has(word))
  return mayPoint || isPresent || held.some(hasClock(value) ? hasClock : hasDate)
}

/** @param isOutage it has one day, so "every Sunday" isn't used by a Sunday */
function unusedValues(text: string, raws: readonly Raw[], isOutage: boolean): string[] {
  return valuesIn(text)
    .filter((value) => hasDate(value) || (hasClock(value) && !(isOutage && isPartlyPlanned(text))))
    .flatMap((value) => {
      const cue = words(text.slice(0, value.from)).at(-1) ?? ''
      const isName = raws.some(({ name = '' }) => words(name).at(-1) === cue)
      const repeated = isOutage && REPEATS.has(cue) && !isName && `${cue} ${value.text.split(' ')[0]}`
      if (repeated && !isQuoted(repeated, raws)) return repeated
      const said = text.slice(value.from, value.to)
      if (LIMITS.has(cue) && opensReason(`${cue} ${said}`, raws)) return said
      return isQuoted(said, raws) || isValueUsed(value, cue, raws) ? [] : said
    })
}

function unusedOptionWords(text: string, raws: readonly Raw[], known: readonly OptionWords[]): string[] {
  const all = words(text)
  return all.filter((word, at) => {
    const option = known.find(({ said }) => said.has(word))
    if (!option || all.slice(Math.max(0, at - 2), at).some((each) => DENIALS.has(each))) return false
    if (NO.has(all[at + 1] ?? '')) return false
    return !option.isUsed(raws, text) && !isQuoted(word, raws)
  })
}

/** What a message states. Pastes and files have checks of their own, and a question's words belong to its answer. */
function statedIn(input: Input, { message }: CallRequest): string {
  if (!('say' in input || 'command' in input)) return ''
  const text = 'say' in input ? input.say : input.command
  if (text.includes('\n') || input.files?.[0]) return ''
  return withoutDenied(message?.asks ? message.clauses.map((clause) => clause.text).join(' ') : text)
}

/** A review takes an outage bit by bit, and a question would hold all of it back. So the words stay with it as doubts. */
function withDoubts(call: Call, unused: readonly string[]): Call {
  const doubts = [
    ...(parseJsonAs(z.array(z.unknown()), call.raw.doubts ?? '') ?? []),
    ...unused.filter((value) => !PLANNED.has(value)).map((value) => ({ unplaced: 'words', value })),
    ...(unused.some((value) => PLANNED.has(value)) ? [{ unplaced: 'planned' }] : []),
  ]
  return withArguments(call, { doubts: printJson(doubts) })
}

async function askingAbout<C extends Candidate>(unused: readonly string[], change: C, context: Context): Promise<C> {
  if (hasTrait(context.commands, change.call, 'setsFacts')) return { ...change, call: withDoubts(change.call, unused) }
  const asking = await confirmingWrite(change, context)
  const { ask } = asking
  // The reader may have asked about those words already.
  if (!ask || unused.some((said) => ask.message.includes(quoted(said)))) return asking
  const amended = new Refusal(ask.code, `${doubtText(unused)} ${ask.message}`, ask.example, ask.likely, ask.option)
  return { ...asking, ask: amended.offering(ask.choices, ask.understood) }
}

/** The request, whose first change asks about any words that no call has used. */
export async function askIfWordsUnused(request: CallRequest, input: Input, context: Context): Promise<CallRequest> {
  const candidates = candidatesOf(request)
  const change = candidates.find(({ call }) => isWrite(call, context))
  // Going back to a review changes nothing in it, and a day only says which one is meant.
  if (!change || hasTrait(context.commands, change.call, 'returnsToReview')) return request
  const text = statedIn(input, request)
  const raws = candidates.flatMap(({ call }) => partsOf(call)).map(({ raw }) => raw)
  // A call that lacks a value asks for it anyway.
  if (raws.flatMap(Object.values).some((value) => value.startsWith(UNSAID))) return request
  const isOutage = hasTrait(context.commands, change.call, 'addsOutage')
  const known = isOutage ? [...OF_ANY_CHANGE, OF_OUTAGE] : OF_ANY_CHANGE
  const unused = [...new Set([...unusedValues(text, raws, isOutage), ...unusedOptionWords(text, raws, known)])]
  // "3 Nov" may be the label of a choice, whose value is something else.
  const isBareAnswer =
    unused[0] === text.trim() &&
    context.thread.waiting?.some(({ question }) => question && isAnswerTo(question, change.call))
  if (unused.length === 0 || isBareAnswer) return request
  const asking = await askingAbout(unused, change, context)
  if (change === candidates[0]) return { ...request, ...asking }
  return { ...request, following: candidates.slice(1).map((each) => (each === change ? asking : each)) }
}
