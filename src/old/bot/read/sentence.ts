// Reads a message in plain words, and has the answer chosen among the sources.

import { HOME, sloCall } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import { type Message, NAME } from '../../../core/read/message.ts'
import { quoted } from '../../../core/refusal.ts'
import { confirmingWrite } from '../../../core/run/typed-command.ts'
import type { CommandLine } from '../../../core/typed/aliases.ts'
import { isWholeSentence } from '../../../core/typed/subcommand-names.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { isUnanswered } from '../../../sentences/readers/ask-back.ts'
import { helpOnCommand } from '../../../sentences/sources/help.ts'
import type { Candidate } from '../../declarations/command.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import { askAboutAction } from '../../english/about-action.ts'
import { analyse } from '../../english/analyse.ts'
import { askIfGuessedOutage } from '../../english/guessed-outage.ts'
import { askAgain } from '../../english/late-yes.ts'
import { askIfMissedOutage } from '../../english/missed-outage.ts'
import { readMessage } from '../../english/read.ts'
import { findReportBeside } from '../../english/report-beside.ts'
import { FIGURE } from '../../english/slo/figure.ts'
import { threadForNamedSlo } from '../../english/topic/question.ts'
import { check, type Decision } from '../../english/understand.ts'
import { askIfUnstatedOutage } from '../../english/unstated-outage.ts'
import { readWithoutAside } from '../../english/without-aside.ts'
import { type Chosen, withChosenSource } from '../choose/answerer.ts'
import type { Lookups } from '../turn/lookups.ts'
import { loadReaderContext, wholeReaderContext } from './reader-context.ts'
import { readAsReply } from './replied-to.ts'
import { understand } from './translation.ts'

type Understood = Chosen & { readonly message?: Message; readonly readerContext?: ReaderContext }

/** How the words reached the bot. */
interface Origin {
  readonly hasGaps: boolean
  readonly isCommand: boolean
  readonly isPasted: boolean
}

/** Applies the reader's rules to a typed command that lacks a value. */
export async function fillIn(typed: Candidate, context: Context, lookups: Lookups): Promise<Decision> {
  const readerContext = await loadReaderContext('', context, lookups)
  return check({ ...typed, steps: [] }, 'typed', analyse('', readerContext), readerContext)
}

/** Only a whole sentence may mean another command. A calculation may go by a saved SLO, though. */
function isFarFetched(
  { command, rest }: CommandLine,
  { call, steps }: Chosen,
  message: Message,
  { commands }: Context,
): boolean {
  if (isWholeSentence(rest) || steps?.[0]?.name === FIGURE.name) return false
  if (message.names[0] && isCalculation(commands, call)) return false
  // The reader takes any word beside an SLO's name for a question about its budget.
  if (command.reads && hasTrait(commands, call, 'isOverview')) return true
  return call.command !== command.name && !(command.calculates && call.command !== HOME)
}

/** Unknown words beside the name of one SLO get its status, which says that it ignored them. */
function statusInstead({ names: [name, other], masked, values }: Message): Understood | undefined {
  const unknown = masked.replace(NAME, '').trim()
  if (!name || other || values[0]) return undefined
  return {
    call: sloCall('show', { name }),
    readings: [`I don't know ${quoted(unknown)}, so I've changed nothing. /slo help has what you can type.`],
  }
}

/**
 * Reads a guessed command as plain words, without the model, which gets no commands. Undefined if that leads nowhere.
 * @param line is missing if the command doesn't exist either
 */
export async function readGuess(
  typed: string,
  line: CommandLine | undefined,
  context: Context,
  lookups: Lookups,
): Promise<Understood | undefined> {
  const text = line?.command.reads ? line.rest : typed
  const readerContext = await loadReaderContext(text, context, lookups)
  const message = analyse(text, readerContext, { isCommand: true })
  const read = await withChosenSource(await readMessage(message, readerContext, false), message, readerContext)
  const isSearch = read.call.command === 'concept' && context.library.namesIn(text).length === 0
  const leadsNowhere = isUnanswered(read) || isSearch || ['help', 'search'].includes(read.call.form)
  // Whoever types "/postmortem" wants one, and not its definition.
  const [name = ''] = text.split(' ')
  const help = !line && (leadsNowhere || read.call.command === 'concept') && (await helpOnCommand(name))
  if (help) return { call: help }
  if (leadsNowhere || (line && isFarFetched(line, read, message, context)))
    return line?.command.reads ? statusInstead(message) : undefined
  return { ...(line ? await confirmingWrite(read, context) : read), message, readerContext }
}

/** Keeps an outage that the reading has left out, and then answers the rest of the message with that outage counted. */
async function withReportFirst(
  whole: Chosen,
  message: Message,
  readerContext: ReaderContext,
): Promise<Chosen | undefined> {
  const { calls: [first, ...others] = [], request } = (await findReportBeside(whole, message, readerContext)) ?? {}
  if (!first || !request) return undefined
  const after = { ...readerContext, thread: { ...readerContext.thread, ...first.next } }
  const alone = await withChosenSource(await readMessage(request, after, false), request, after)
  // The report may say which SLO the request is about, or give its reason.
  const needsReport =
    !request.names[0] && (alone.ask || (alone.call.command !== 'concept' && alone.call.form === whole.call.form))
  const writesUnasked = !alone.ask && isWrite(alone.call, readerContext.context)
  const { steps, next, following = [], ...answer } = needsReport || writesUnasked ? whole : alone
  return { ...first, following: [...others, answer, ...following] }
}

/** A yes has the calls of the question that it answers, which mustn't be asked again. */
const askIfFailing: typeof askIfGuessedOutage = async (read, ...rest) => {
  if (read.isAnswer) return undefined
  for (const ask of [askIfGuessedOutage, askIfMissedOutage, askIfUnstatedOutage, askAgain]) {
    const question = await ask(read, ...rest)
    if (question) return question
  }
  return undefined
}

export async function readSentence(
  line: string,
  { hasGaps, isCommand, isPasted }: Origin,
  context: Context,
  lookups: Lookups,
): Promise<Understood> {
  // A sentence may follow /nines.
  const text = line.replace(/^\/\S+\s+/, '')
  const loaded = await loadReaderContext(text, context, lookups)
  const inThread = analyse(text, loaded, { hasGaps, isCommand })
  const thread = threadForNamedSlo(inThread, loaded)
  const readerContext = thread ? { ...loaded, thread } : loaded
  const message = thread ? analyse(text, readerContext, { hasGaps, isCommand }) : inThread
  const candidate = await understand(message, readerContext, () => wholeReaderContext(context, lookups), isPasted)
  const asReply =
    context.asker.repliedTo &&
    !('translation' in candidate) &&
    (await readAsReply(message, candidate, context, (both) => loadReaderContext(both, context, lookups)))
  const { modelFailure } = candidate
  if (asReply) return { ...asReply, modelFailure }
  const reading = { ...candidate, lacksStore: lookups.failure !== undefined }
  const isMadeAsItIs = isPasted && 'translation' in candidate
  const chosen = isMadeAsItIs ? candidate : await withChosenSource(reading, message, readerContext)
  const isBuiltIn = !('translation' in candidate)
  const both = isBuiltIn && !isPasted && !reading.lacksStore && (await withReportFirst(chosen, message, readerContext))
  const guessed = isBuiltIn && !reading.lacksStore && (await askIfFailing(both || chosen, message, readerContext))
  if (guessed) return { ...guessed, message, readerContext, modelFailure }
  if (both) return { ...both, message, readerContext, modelFailure }
  const alone = isBuiltIn && !modelFailure && (await readWithoutAside(chosen, message, readerContext))
  if (alone) return { ...alone, readerContext }
  const asked = isBuiltIn && !reading.lacksStore && (await askAboutAction(chosen, message, readerContext))
  return { ...(asked || chosen), message, readerContext, modelFailure }
}
