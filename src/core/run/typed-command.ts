// Reads a typed command: as a request for help, as an alias, or by its options. A write that is only a guess waits for a yes.

import { clean } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { ANY_TIME } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import type { Guess, Meaning } from '../alias.ts'
import { confirmingWrite } from '../ask-first.ts'
import type { Call, Choice } from '../call.ts'
import { findCommand, shownSubcommands } from '../command.ts'
import type { Context } from '../context.ts'
import {
  type CommandLine,
  helpCall,
  isDeclared,
  isGuess,
  needsNames,
  resolveAlias,
  splitCommand,
} from '../grammar/aliases.ts'
import { type Candidate, orQuestionBack, questionCandidate, WHICH_ONE } from '../grammar/candidate.ts'
import { readLine, readTyped } from '../grammar/command-line.ts'
import { usesClock } from '../grammar/line-head.ts'
import { firstWord } from '../grammar/tokenize.ts'
import { openingOf } from '../grammar/verb-or-name.ts'
import { once } from './lookups.ts'

type LoadNames = () => Promise<readonly string[] | undefined>

/** Loads the saved names of a line's command when they're first needed. A company may have hundreds. */
export const namesLoader = (line: CommandLine | undefined, context: Context): LoadNames =>
  once(async () => line?.command.names?.(context))

/** Parses a typed command into a call or a question back, ignoring aliases. Undefined if the line isn't a command. */
export function parseLine(
  line: string,
  context: Context,
  prefix = '',
  loadNames?: LoadNames,
): Promise<Candidate | undefined> {
  const { commands } = context
  return orQuestionBack(async () => {
    const split = splitCommand(line, commands, prefix)
    const load = loadNames ?? namesLoader(split, context)
    const names = split && needsNames(split) ? await load() : undefined
    const hasTimes = names !== undefined || usesClock(line, { commands, prefix })
    const clock = hasTimes ? await clockFor(line.replace(/^\/\S+/, ''), context) : ANY_TIME
    const read = names
      ? readLine(line, commands, prefix, { names, clock })
      : readTyped(line, clock, { commands, prefix })
    // Its first word may have been meant as a subcommand.
    const mayBeMistyped = names && read && read.call.form === split?.command.usual
    return mayBeMistyped ? { ...read, usage: `/${read.call.command} help` } : read
  })
}

const readMeaning = async (meant: Meaning, context: Context): Promise<Candidate | undefined> =>
  typeof meant === 'string' ? parseLine(meant.trim(), context) : { call: meant }

/** Whether the second of two words is a stored name, as in "/slo status help". Help has to work while the store is down. */
async function endsWithName({ command, rest }: CommandLine, loadNames: LoadNames): Promise<boolean> {
  const [, second] = firstWord(rest)
  if (second === '') return false
  const names = await loadNames().catch(() => [])
  return openingOf(rest, command, names ?? []).fromName === second
}

/** Resolves a request for help, or an alias (another way to type a command), into its call. Undefined for any other line. */
export async function readAlias(
  line: CommandLine,
  context: Context,
  loadNames = namesLoader(line, context),
): Promise<Candidate | undefined> {
  const help = helpCall(line)
  if (help && !(await endsWithName(line, loadNames))) return { call: help }
  const { command, rest, hasSlash } = line
  // Without the slash, "quiz time!" is talk.
  if (rest === '' || !(hasSlash || isDeclared(command, firstWord(rest)[0]))) return undefined
  const meant = resolveAlias(line, { names: (await loadNames()) ?? [], library: context.library })
  if (meant === undefined) return undefined
  return isGuess(meant) ? askAbout(meant, context) : readMeaning(meant, context)
}

/** A menu has no place for the verbs of a command with one subcommand, so people type them into its first option. */
export async function readMenuAlias(
  { command: name, form, raw }: Call,
  context: Context,
): Promise<Candidate | undefined> {
  const command = findCommand(context.commands, name)
  if (!command || form !== command.usual || shownSubcommands(command).length > 1) return undefined
  const [option = ''] = Object.keys(command.subcommands[form]?.options ?? {})
  const rest = Object.keys(raw).length === 1 ? clean(raw[option] ?? '').trim() : ''
  return readAlias({ command, rest, hasSlash: true }, context)
}

async function askAbout({ confirm, question, choices = {} }: Guess, context: Context): Promise<Candidate> {
  const others: Choice[] = []
  for (const [label, meant] of Object.entries(choices)) {
    const read = await readMeaning(meant, context)
    if (read && !read.ask) others.push({ label, call: read.call })
  }
  const write = confirm && (await readMeaning(confirm, context))
  if (write) return confirmingWrite(write, context, others, question)
  return questionCandidate(new Refusal('guess', question ?? WHICH_ONE).offering(others))
}

/** Whether a line names the subcommand that it was read as. A command with saved names never picks one by its values. */
export const namesSubcommand = ({ command, rest }: CommandLine, { form }: Call): boolean =>
  command.names !== undefined || firstWord(rest)[0] === form

/** The clock to read a text with. The asker's zone may have to be fetched, so it's only used if the text has a time or a day. */
export async function clockFor(text: string, context: Context): Promise<Clock> {
  // The text may repeat the times of the thread's outage.
  if (context.thread.subject?.told[0]?.from !== undefined) return clockOf(context)
  const hasTimeOrDay =
    /[a-z]{3}.*[a-z]{3}|\d[:ap]/is.test(text) &&
    valuesIn(text).some(({ kind }) => kind === 'time' || kind === 'range' || kind === 'day')
  return hasTimeOrDay ? clockOf(context) : { now: context.asker.now, zone: 'UTC', isAssumed: true }
}
