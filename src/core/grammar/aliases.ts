// Finds what a typed line means before its options are parsed: a request for its usage, or one of its command's aliases.

import { type Guess, HELP, type Known, type Meaning, type Opening, type Slot, type Step } from '../alias.ts'
import { type Call, HOME, homeCall } from '../call.ts'
import { type Command, type Commands, findCommand, shownSubcommands } from '../command.ts'
import { openingOf } from './saved-names.ts'
import { subcommandNamed } from './subcommand-names.ts'
import { firstWord, wordEnds } from './tokenize.ts'

export interface CommandLine {
  readonly command: Command
  /** All that follows the command's name. */
  readonly rest: string
  readonly hasSlash: boolean
}

const isGroup = ({ groups = {} }: Command, word: string): boolean => Object.hasOwn(groups, word)

/** The command that a word in lower case names, with or without the prefix. */
export const commandNamed = (word: string, commands: Commands, prefix: string): Command | undefined =>
  commands.find(({ name }) => word === name || word === prefix + name)

/** Splits "/slo log", "slo log", "/nines slo log" or "/incident list" after its command. Undefined if it names none. */
export function splitCommand(line: string, commands: Commands, prefix: string): CommandLine | undefined {
  const hasSlash = line.startsWith('/')
  const [word, rest] = firstWord(line.slice(Number(hasSlash)))
  const command = commandNamed(word, commands, prefix)
  const groupOwner = hasSlash && commands.find((owner) => isGroup(owner, word))
  if (groupOwner) return { command: groupOwner, rest: line.slice(1), hasSlash }
  if (command?.name !== HOME) return command && { command, rest, hasSlash }
  const [second, after] = firstWord(rest.replace(/^\//, ''))
  const other = second === HOME ? undefined : findCommand(commands, second)
  return other ? { command: other, rest: after, hasSlash } : { command, rest, hasSlash }
}

/**
 * Takes words such as "incidents last month" for a line of /slo, if they begin with a subcommand of it that only reads.
 * @param split the command that they were typed after, if any
 */
export function lookUpLine(
  text: string,
  split: CommandLine | undefined,
  commands: Commands,
): CommandLine | undefined {
  const [word, rest] = firstWord(text)
  const owner = commands.find(({ names }) => names)
  if (!owner || word === owner.usual || (split && isDeclared(split.command, word))) return undefined
  const onlyReads = shownSubcommands(owner).some(([name, { changes }]) => name === word && !changes)
  const showsSetting = split && rest === '' && owner.subcommands[word]?.isSetting
  return onlyReads || showsSetting ? { command: owner, rest: text, hasSlash: true } : undefined
}

/** Adds a missing or mistaken command: "/incidents" becomes "/slo incidents", and "/budget policy" becomes "/slo policy". */
export function withOwningCommand(line: string, commands: Commands, prefix: string): string {
  const split = splitCommand(line, commands, prefix)
  const mayBeMistaken = !split || (split.command.calculates && !split.command.picks)
  if (!line.startsWith('/') || !mayBeMistaken) return line
  const owned = lookUpLine(split?.rest ?? line.slice(1), split, commands)
  return owned ? `/${prefix}${owned.command.name} ${owned.rest}` : line
}

const isSlot = (step: Step): step is Slot => typeof step === 'object' && 'fits' in step

/** Whether a word names a subcommand or a group. */
export const isDeclared = (command: Command, word: string): boolean =>
  subcommandNamed(command, word) !== undefined || isGroup(command, word)

/** Whether reading a line takes its command's saved names. "SLO 99.9, down 12 minutes" is a sentence, which has to work without the store. */
export const needsNames = ({ command, rest, hasSlash }: CommandLine): boolean =>
  command.names !== undefined && rest !== '' && (hasSlash || isDeclared(command, firstWord(rest)[0]))

/** Among the words of an alias's step, this makes the step optional. */
const OPTIONAL = ''

/** Whether an alias's steps can begin with this word. Optional words may come before it. */
function mayBeginWith([step = [], ...later]: readonly Step[], word: string): boolean {
  if (isSlot(step)) return false
  const words = [step].flat()
  return words.includes(word) || (words.includes(OPTIONAL) && mayBeginWith(later, word))
}

export const usageCall = (command: string, word = ''): Call =>
  homeCall('usage', { call: `${command} ${word.toLowerCase()}`.trim() })

/** The call for a line that asks for help: "/slo help", "/slo log help" or "/slo help log". */
export function helpCall({ command, rest }: CommandLine): Call | undefined {
  const [first = '', second = '', third] = rest.toLowerCase().split(/\s+/, 3)
  const isHome = command.name === HOME
  if (HELP.includes(first) && [...HELP, ''].includes(second) && !third)
    return isHome ? homeCall('help') : usageCall(command.name)
  const isKnown = (word: string): boolean =>
    isDeclared(command, word) || (command.aliases ?? []).some(({ steps }) => mayBeginWith(steps, word))
  const usageOf = (word: string): Call | undefined => (isKnown(word) ? usageCall(command.name, word) : undefined)
  if (first === 'help') return isHome || third ? undefined : usageOf(second)
  // After a few values it's still a flag, but a longer text may be about one.
  const endsInFlag = /^(?:\S+ ){2,3}--help$/.test(rest)
  return endsInFlag || (!third && HELP.includes(second)) ? usageOf(first) : undefined
}

interface Matching extends Opening {
  readonly line: string
  readonly known: Known
}

/** Matches an alias's steps against a whole text. A step is a fixed word or a slot for a value, and it returns the slots' texts. */
function match([step, ...later]: readonly Step[], text: string, matching: Matching): string[] | undefined {
  if (step === undefined) return text === '' ? [] : undefined
  if (!isSlot(step)) {
    const words = typeof step === 'string' ? [step] : step
    const [word, rest] = firstWord(text)
    const fits = words.includes(word) && text !== matching.fromName
    const withWord = fits ? match(later, rest, matching) : undefined
    // If the line doesn't match with this word, an optional step is skipped.
    return withWord ?? (words.includes(OPTIONAL) ? match(later, text, matching) : undefined)
  }
  const isAtVerb = matching.hasVerb && text === matching.line
  const known = isAtVerb ? { ...matching.known, names: [] } : matching.known
  // The last slot has to take all that's left. Any other tries ever fewer words, down to none.
  const longestFirst = later.length === 0 ? [text.length] : [...wordEnds(text).reverse(), 0]
  for (const end of longestFirst) {
    const value = text.slice(0, end)
    const fits = value === '' ? step.isOptional : step.fits(value, known)
    const others = fits && match(later, text.slice(end).trimStart(), matching)
    if (others) return [value, ...others]
  }
  return undefined
}

/** What the first alias that matches makes of a line. */
export function resolveAlias({ command, rest }: CommandLine, known: Known): Meaning | Guess | undefined {
  const matching = { ...openingOf(rest, command, known.names), line: rest, known }
  for (const { steps, means } of command.aliases ?? []) {
    const values = match(steps, rest, matching)
    if (values) return means(...values)
  }
  return undefined
}

export const isGuess = (meant: Meaning | Guess): meant is Guess => typeof meant === 'object' && !('form' in meant)
