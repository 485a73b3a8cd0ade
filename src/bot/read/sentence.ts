// Reads a message in plain words, and has the answer chosen among the sources.

import type { Candidate } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { analyse } from '../../english/analyse.ts'
import { readMessage } from '../../english/read.ts'
import { isUnanswered } from '../../english/readers/ask-back.ts'
import { helpOnCommand } from '../../english/sources/help.ts'
import { check, type Decision } from '../../english/understand.ts'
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

/** Reads a guessed command as plain words, without the model, which gets no commands. Undefined if that leads nowhere. */
export async function readGuess(text: string, context: Context, lookups: Lookups): Promise<Understood | undefined> {
  const readerContext = await loadReaderContext(text, context, lookups)
  const message = analyse(text, readerContext, { isCommand: true })
  const read = await withChosenSource(await readMessage(message, readerContext, false), message, readerContext)
  const isSearch = read.call.command === 'concept' && context.library.namesIn(text).length === 0
  const leadsNowhere = isUnanswered(read) || isSearch || ['help', 'search'].includes(read.call.form)
  // Whoever types "/postmortem" wants one, and not its definition.
  const [name = ''] = text.split(' ')
  const isOurs = context.commands.some((command) => command.name === name.toLowerCase())
  const help = !isOurs && (leadsNowhere || read.call.command === 'concept') && (await helpOnCommand(name))
  if (help) return { call: help }
  return leadsNowhere ? undefined : { ...read, message, readerContext }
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
