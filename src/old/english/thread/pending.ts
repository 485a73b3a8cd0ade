// Which message answers the open question of a thread.
//
// Anybody may answer a question about numbers. A write can only be confirmed by the person who was asked, within ten minutes.

import { type Call, type Choice, homeCall, isSeveral, type Raw, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { withoutGuess } from '../../../sentences/last-sum.ts'
import { windowText } from '../../../sentences/record/save.ts'
import { matchCall } from '../../../sentences/sums/match-call.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { words } from '../../../values/scan/words.ts'
import { typedTarget } from '../../../values/values.ts'
import { type Candidate, findSubcommand } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import { isExpired, type OpenQuestion, openQuestion } from '../../declarations/question-back.ts'
import type { Thread } from '../../declarations/thread.ts'
import type { Intent } from '../intent.ts'
import { agreesThatItFails } from '../plain-forms/failing-answer.ts'

/** A button's label, "the second one", or only words of one button: "no, a different one". */
function findPickedChoice({ text, asks, agrees, values }: Message, choices: readonly Choice[]): Choice | undefined {
  const named = choices.find(({ label }) => label !== '' && label.toLowerCase() === text.trim().toLowerCase())
  if (named) return named
  if (/^(?:the )?(?:second|other|latter)(?: one)?\W*$/i.test(text)) return choices[1]
  const [first, ...all] = words(text).filter((word) => !['the', 'one', 'it', 'a', 'an', 'as', 'please'].includes(word))
  // "Yes, only the cause" is no yes to several steps.
  const after =
    first === 'yes' && all[0] && choices.find(({ label }) => all.every((word) => words(label).includes(word)))
  if (after && !asks) return after
  const isWhole = first === 'no' || (first === 'yes' && !choices.some(({ call }) => isSeveral(call)))
  const said = isWhole ? [first] : [first, ...all]
  const fitting = choices.filter(({ label }) => said.every((word) => word && words(label).includes(word)))
  if (!asks && values.length === 0 && all.length < 3 && fitting.length === 1) return fitting[0]
  return agrees ? choices[0] : undefined
}

/** Reads "99.9 over 7 days" as the answer to "What's your SLO?", which asks for the target alone. */
function targetWithWindow(message: Message, readerContext: ReaderContext): Raw | undefined {
  const [target] = message.targets
  if (!target || !matchWhole(OBJECTIVE_TEMPLATE, message, readerContext)) return undefined
  const value = message.values.find(({ kind }) => kind === 'length' || kind === 'period')
  // "Per quarter" and "quarterly" are no values, but `/slo set` reads their last word.
  const window = value ? windowText(value, message.text) : words(message.text).findLast((word) => UNITS.includes(word))
  return { target: typedTarget(target), window: window ?? '' }
}

const UNITS = ['week', 'month', 'quarter', 'year'].flatMap((unit) => [unit, `${unit}ly`])
const OBJECTIVE_TEMPLATE = `[it's|it is] {target} [,] [over|per|in|for|each|every] [a] [rolling] ({window}|[calendar] (${UNITS.join('|')})) [rolling]`

/** A choice between periods also takes a range of days that it didn't offer. */
function withOtherDays(message: Message, choices: readonly Choice[], readerContext: ReaderContext): Call | undefined {
  const [first] = choices
  if (!first || !choices.every(({ call }) => call.raw.period)) return undefined
  const { span } = matchWhole('[from] {span}', message, readerContext) ?? {}
  return span ? withArguments(first.call, { period: span }) : undefined
}

function callFromAnswer(asked: OpenQuestion, message: Message, readerContext: ReaderContext): Call | undefined {
  if (asked.kind === 'confirm')
    return message.agrees || (asked.call.form === 'once' && /^(?:just )?log it\W*$/i.test(message.text))
      ? asked.call
      : undefined
  if (asked.kind === 'choose')
    return findPickedChoice(message, asked.choices)?.call ?? withOtherDays(message, asked.choices, readerContext)
  const { call, option } = asked
  const { options = {} } = findSubcommand(readerContext.context.commands, call) ?? {}
  const objective =
    option === 'target' && options.target?.kind.answer && options.window && targetWithWindow(message, readerContext)
  if (objective) return withArguments(call, objective)
  const value = options[option]?.kind.answer?.(message, call.raw[option] ?? '', readerContext)
  return value === undefined ? undefined : { ...call, raw: { ...call.raw, [option]: value } }
}

/** A no to a reading takes the thread back to what it knew, and says what that is. */
function declineReading({ question }: Thread): Candidate {
  const known = question && withoutGuess(question)
  const again = known && known !== question && !known.isSaved ? matchCall(known)?.call : undefined
  return { call: again ?? homeCall('dropped'), ...(known !== question && { next: { question: known } }) }
}

/** A yes to a reading makes it what the thread knows. */
function acceptReading(call: Call, { agrees }: Message, { question }: Thread): Candidate {
  const { unsure, open, ...settled } = question ?? { wanted: 'other', facts: {} }
  const isSettled = open === 'which' && agrees && !settled.isSaved
  return { call, isAnswer: true, ...(isSettled && { next: { question: settled } }) }
}

/** "Ok, log it" agrees, but it also gives an order that makes sense without any question. */
const isBareYes = ({ agrees, mood, text }: Message, { commands }: Context): boolean =>
  agrees === true &&
  mood !== 'order' &&
  !words(text).some((word) => commands.some(({ subcommands }) => Object.hasOwn(subcommands, word)))

/** What becomes of an answer that would write, but comes too late or from somebody else. Undefined if it may have been no answer at all. */
function notAllowed(
  asked: OpenQuestion,
  { raw: { name } }: Call,
  message: Message,
  context: Context,
): Candidate | undefined {
  const { asker } = context
  const isLate = isExpired(asked, asker.now)
  // Anybody may know the service's name, and gets a button for it.
  if (!isLate && name && asked.kind === 'value' && asked.call.form === 'log-first' && asked.option === 'name') {
    const ask = new Refusal('missing', `Should I call the service ${name}, and log this?`, '/slo', [name], 'name')
    return { call: asked.call, ask }
  }
  // The id is empty once that person's data has been deleted.
  const mayBeTheirs = asked.waitsFor === asker.person || asked.waitsFor === ''
  const isAnswer = mayBeTheirs ? isLate || message.agrees : isBareYes(message, context)
  if (!isAnswer) return undefined
  const why = isLate ? 'That question has expired' : 'I asked somebody else'
  throw new Refusal('not-yours', `${why}, so I've changed nothing. Use its buttons, or tell me again.`, '/nines help')
}

/** "It is" only stands for a yes after "Is checkout failing right now?". */
function asAnswerTo({ mayBeFailing }: OpenQuestion, message: Message, readerContext: ReaderContext): Message {
  const agrees =
    mayBeFailing && !mayBeFailing.day ? agreesThatItFails(mayBeFailing.slo, message, readerContext) : undefined
  return agrees === undefined ? message : { ...message, agrees, text: agrees ? 'yes' : 'no' }
}

export const ANSWER: Intent = {
  name: 'the answer to a question back',
  stage: 'plain',
  catches: 'our SLO for checkout is 99.9 || sure',
  leaves: 'our SLO for checkout is 99.9 || no || sure',
  propose(said, readerContext) {
    const { asker, commands } = readerContext.context
    const asked = openQuestion(readerContext.context)
    if (!asked) return undefined
    const message = asAnswerTo(asked, said, readerContext)
    const isTheirs = asked.waitsFor === asker.person
    const call = callFromAnswer(asked, message, readerContext)
    if (!call) return message.agrees === false && isTheirs ? declineReading(readerContext.thread) : undefined
    const mayWrite = isTheirs && !isExpired(asked, asker.now)
    return findSubcommand(commands, call)?.changes && !mayWrite
      ? notAllowed(asked, call, message, readerContext.context)
      : acceptReading(call, message, readerContext.thread)
  },
}
