// Works out which call an input asks for: a button, a form, a menu's named options, or a typed command.
//
// A typed command is read as a request for help, as an alias, or by its options. A write that is only a guess waits for a Yes.

import { withoutMentions } from '../../lib/format/mentions.ts'
import { clean } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { ANY_TIME } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import type { Guess, Meaning } from '../alias.ts'
import { confirmingWrite } from '../ask-first.ts'
import { isBorrowed } from '../buttons.ts'
import type { Call, Choice } from '../call.ts'
import { type Commands, findCommand, findSubcommand, shownSubcommands } from '../command.ts'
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
import { readLine, readTyped, usesClock } from '../grammar/command-line.ts'
import { openingOf } from '../grammar/saved-names.ts'
import { firstWord } from '../grammar/tokenize.ts'
import { type Pressed, parsePress } from '../input.ts'
import { noSuchOption } from '../subcommand.ts'
import { filledIn, withoutMentioned } from './forms.ts'
import { once } from './lookups.ts'
import { checkNotExpired } from './stale-buttons.ts'
import { findStoredCall } from './stored-calls.ts'
import type { CallRequest, Request, Turn } from './turn.ts'

/** Reads a button, a form or a menu into its request. Throws a Refusal if it can't be read, or has expired. */
export async function readRequest(input: Pressed, { context, lookups }: Turn): Promise<Request> {
  const { asker, commands } = context
  const decoded = parsePress(input)
  if (decoded.act === 'take-back') return decoded
  const press =
    decoded.act === 'kept' ? { act: decoded.as, call: await findStoredCall(lookups, asker, decoded) } : decoded
  const { call } = press
  if ('call' in input) {
    refusePlumbing(call, commands)
    return { ...press, ...(await readMenuAlias(call, context)) }
  }
  if ('explain' in input) return press

  checkNotExpired({ ...press, call: withoutMentioned(call) }, commands)
  if ('press' in input) return { ...press, isPress: true, isBorrowed: isBorrowed(input.press) }
  const raw = await filledIn(call.raw, input.values, asker)
  return { ...press, call: { ...call, raw }, isBorrowed: isBorrowed(input.fill) }
}

/** A menu or a program may only give the options that people can type. */
function refusePlumbing(call: Call, commands: Commands): void {
  const { options = {}, plumbing = {}, example } = findSubcommand(commands, call) ?? {}
  const untypable = Object.keys(call.raw).find((name) => Object.hasOwn(plumbing, name))
  if (untypable !== undefined) throw noSuchOption(untypable, options, example)
}

/** Reads a typed command. Undefined if the line is a sentence, even if it begins like a command. */
export async function readTypedLine(line: string, turn: Turn): Promise<CallRequest | undefined> {
  const { context, prefix } = turn
  const request = await readCommand(line, turn)
  if (context.asker.forwarded !== undefined) return request

  const command = splitCommand(line, context.commands, prefix)?.command
  const call = request?.ask ? undefined : request?.call
  return command?.isPlainWords?.(line, call, context.thread) ? undefined : request
}

const tidy = (text: string): string => withoutMentions(clean(text)).trim()
const lineCount = (text: string): number => text.split('\n').length

/**
 * Reads a line by its command's aliases, or else by its options. A write waits for a Yes if its subcommand was guessed, or if the
 * message forwards another. Undefined if the line isn't a command.
 */
async function readCommand(typed: string, { context, prefix }: Turn): Promise<CallRequest | undefined> {
  // A command with saved names takes mentions too, such as an action's owner.
  const withMentions = clean(typed).trim()
  const takesMentions = splitCommand(withMentions, context.commands, prefix)?.command.names
  const line = takesMentions ? withMentions : tidy(typed)
  const split = splitCommand(line, context.commands, prefix)
  const loadNames = namesLoader(split, context)
  const aliased = split && (await readAlias(split, context, loadNames))
  const candidate = aliased ?? (await parseLine(line, context, prefix, loadNames))
  if (!candidate) return undefined

  const { forwarded } = context.asker
  // The asker's own words stand above what they forward.
  if (forwarded && lineCount(line) <= lineCount(tidy(forwarded)))
    throw new Refusal('not-understood', "I don't take commands from a forwarded message.", '/nines commands')
  const isGuessed = !aliased && split && !namesSubcommand(split, candidate.call)
  // Somebody else may have written the values that a message forwards.
  const meant = isGuessed || forwarded ? await confirmingWrite(candidate, context) : candidate
  return { act: 'call', ...meant }
}

/** Whether a line names the subcommand that it was read as. A command with saved names never picks one by its values. */
const namesSubcommand = ({ command, rest }: CommandLine, { form }: Call): boolean =>
  command.names !== undefined || firstWord(rest)[0] === form

type LoadNames = () => Promise<readonly string[] | undefined>

/** Loads the saved names of a line's command when they're first needed. A company may have hundreds. */
const namesLoader = (line: CommandLine | undefined, context: Context): LoadNames =>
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
    if (!names) return readTyped(line, clock, { commands, prefix })

    const candidate = readLine(line, commands, prefix, { names, clock })
    // Its first word may have been meant as a subcommand.
    const mayBeMistyped = candidate && candidate.call.form === split?.command.usual
    return mayBeMistyped ? { ...candidate, usage: `/${candidate.call.command} help` } : candidate
  })
}

/** Reads what an alias stands for, which is a call or another line. */
const readMeaning = async (meant: Meaning, context: Context): Promise<Candidate | undefined> =>
  typeof meant === 'string' ? parseLine(meant.trim(), context) : { call: meant }

/** Whether a line ends in a saved name, as "/slo status help" does if an SLO is called "help". False if the store is down. */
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
  // Without the slash, "quiz time!" is small talk.
  if (rest === '' || !(hasSlash || isDeclared(command, firstWord(rest)[0]))) return undefined
  const meant = resolveAlias(line, { names: (await loadNames()) ?? [], library: context.library })
  if (meant === undefined) return undefined
  return isGuess(meant) ? askAbout(meant, context) : readMeaning(meant, context)
}

/** Reads a menu's only value as an alias. A command with one subcommand has no other place in a menu for a verb such as "list". */
async function readMenuAlias({ command: name, form, raw }: Call, context: Context): Promise<Candidate | undefined> {
  const command = findCommand(context.commands, name)
  if (!command || form !== command.usual || shownSubcommands(command).length > 1) return undefined
  const [option = ''] = Object.keys(command.subcommands[form]?.options ?? {})
  const rest = Object.keys(raw).length === 1 ? clean(raw[option] ?? '').trim() : ''
  return readAlias({ command, rest, hasSlash: true }, context)
}

/** The question for an alias that may mean several things: a Yes to its write, or a button for each meaning. */
async function askAbout({ confirm, question, choices = {} }: Guess, context: Context): Promise<Candidate> {
  const others: Choice[] = []
  for (const [label, meant] of Object.entries(choices)) {
    const candidate = await readMeaning(meant, context)
    if (candidate && !candidate.ask) others.push({ label, call: candidate.call })
  }
  const write = confirm && (await readMeaning(confirm, context))
  if (write) return confirmingWrite(write, context, others, question)
  return questionCandidate(new Refusal('guess', question ?? WHICH_ONE).offering(others))
}

/** The clock to read a text with. The asker's zone may have to be fetched, so it's only used if the text has a time or a day. */
export async function clockFor(text: string, context: Context): Promise<Clock> {
  // The text may repeat the times of the thread's outage.
  if (context.thread.subject?.told[0]?.from !== undefined) return clockOf(context)
  const hasTimeOrDay =
    /[a-z]{3}.*[a-z]{3}|\d[:ap]/is.test(text) &&
    valuesIn(text).some(({ kind }) => kind === 'time' || kind === 'range' || kind === 'day')
  return hasTimeOrDay ? clockOf(context) : { now: context.asker.now, zone: 'UTC', isAssumed: true }
}
