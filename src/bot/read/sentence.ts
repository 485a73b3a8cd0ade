// Reads a message in plain words, and has the answer chosen among the sources.

import { type Call, HOME, sloCall, withArguments } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { analyse } from '../../english/analyse.ts'
import { readMessage } from '../../english/read.ts'
import { isUnanswered } from '../../english/readers/ask-back.ts'
import { withObjective } from '../../english/slo/saved-target.ts'
import { helpOnCommand } from '../../english/sources/help.ts'
import { check, type Decision } from '../../english/understand.ts'
import type { CommandLine } from '../../typed/aliases.ts'
import { isWholeSentence } from '../../typed/subcommand-names.ts'
import { findName, mentionsIn } from '../../values/slo-names.ts'
import { replaceRange } from '../../values/spots.ts'
import { type Chosen, withChosenSource } from '../choose/answerer.ts'
import type { Lookups } from '../turn/lookups.ts'
import { loadReaderContext, wholeReaderContext } from './reader-context.ts'
import { readAsReply } from './replied-to.ts'
import { understand } from './translation.ts'
import { confirmingWrite, parseLine } from './typed-command.ts'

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

/** Reads a calculation that names a saved SLO in place of its target. Undefined if it doesn't. */
export async function readWithSavedSlo(
  { command, rest }: CommandLine,
  context: Context,
  lookups: Lookups,
): Promise<Candidate | undefined> {
  const all = await loadReaderContext('', context, lookups)
  const [mention, other] = mentionsIn(rest, all.slos)
  const slo = mention && !other && findName(rest.slice(mention.from, mention.to), all.slos)
  if (!slo) return undefined
  const target = `${slo.target}%`
  const typed = await parseLine(`/${command.name} ${replaceRange(rest, mention, `target=${target}`)}`, context)
  if (!typed || typed.ask || typed.call.raw.target !== target) return undefined
  // "/availability checkout this month" asks how it went, and not what its target allows.
  if (typed.call.form === 'table')
    return { ...typed, call: sloCall('show', { name: slo.name, period: typed.call.raw.window }) }
  if (typed.call.command !== 'budget') return typed
  // The rules add the SLO's window, and what's left of its budget.
  const only = { ...all, slos: [slo] }
  const bare = withArguments(typed.call, { target: undefined })
  const filled = await check({ ...typed, call: bare, steps: [] }, 'typed', analyse('', only), only)
  if (filled.call.command === 'slo') return { ...filled, call: withArguments(filled.call, { name: slo.name }) }
  const readings = [`That leaves out the incidents that are logged on ${slo.name}.`]
  return filled.call.raw.target ? filled : { ...typed, call: withObjective(typed.call, slo), readings }
}

/** Only a whole sentence may mean another command. A calculation may go by a saved SLO, though. */
function isFarFetched({ command, rest }: CommandLine, call: Call, { commands }: Context): boolean {
  if (isWholeSentence(rest)) return false
  // The reader takes any word beside an SLO's name for a question about its budget.
  if (command.reads && hasTrait(commands, call, 'isOverview')) return true
  return call.command !== command.name && !(command.calculates && call.command !== HOME)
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
  if (leadsNowhere || (line && isFarFetched(line, read.call, context))) return undefined
  return { ...(line ? await confirmingWrite(read, context) : read), message, readerContext }
}

export async function readSentence(
  line: string,
  { hasGaps, isCommand, isPasted }: Origin,
  context: Context,
  lookups: Lookups,
): Promise<Understood> {
  // A sentence may follow /nines.
  const text = line.replace(/^\/\S+\s+/, '')
  const readerContext = await loadReaderContext(text, context, lookups)
  const message = analyse(text, readerContext, { hasGaps, isCommand })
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
  return { ...chosen, message, readerContext, modelFailure }
}
