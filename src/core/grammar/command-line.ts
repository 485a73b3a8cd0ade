// Parses a typed command into a call: "/concept cap", "concept cap", "/nines concept cap part=more".
//
// It finds the command and the subcommand, whose declaration says how the other words are read. Values are recognised here, never read: that is `readArgs`.

import { distance } from '../../lib/format/distance.ts'
import { clean } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { compile } from '../../values/scan/patterns.ts'
import { ANY_TIME } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { asCall, type Call, HOME, homeCall } from '../call.ts'
import {
  type Command,
  type Commands,
  findSubcommand,
  type Grammar,
  isWrite,
  type Subcommand,
  shownSubcommands,
  VALUES,
} from '../command.ts'
import { noSuchOption } from '../subcommand.ts'
import { isGuess, resolveAlias, splitCommand } from './aliases.ts'
import type { Candidate } from './candidate.ts'
import { headOf } from './line-head.ts'
import type { ParsedLine } from './named-options.ts'
import { toSavedNames } from './saved-names.ts'
import {
  GuessedName,
  isSlip,
  meantSubcommand,
  namesIn,
  subcommandNamed,
  unknownSubcommand,
  withFirstNamed,
} from './subcommand-names.ts'
import { readValues, type Setting } from './subcommand-values.ts'
import { missingOf } from './take-values.ts'
import { firstWord } from './tokenize.ts'
import { findMistypedValue, type MistypedValue, refuseMistyped, unreadWords } from './typos.ts'
import { pickSubcommand } from './verb-or-name.ts'

/** The name under which a command stands in menus: `COMMAND_PREFIX` and its own. */
export const menuName = (name: string, prefix: string): string => `${prefix}${name}`

/** What the asker's channel adds to the grammar. */
export interface Known {
  /** The `names` of the line's command. */
  readonly names: readonly string[]
  readonly clock: Clock
}

const NOTHING_KNOWN: Known = { names: [], clock: ANY_TIME }

export interface Line {
  readonly call: Call
  /** Words beside the values that nothing has read. Without the slash a line may be plain words, of which there are none. */
  readonly unread: readonly string[]
}

/** The call of a typed line, by its command's own reader if that has one. Undefined if it's no command. May throw a Refusal. */
export function readTyped(text: string, clock: Clock, grammar: Grammar): Candidate | undefined {
  const { first } = headOf(text, grammar)
  return first?.readTyped ? first.readTyped(text, clock, grammar) : readLine(text, grammar.commands, grammar.prefix)
}

/**
 * The call that a line makes; undefined where the line is no command, so that it may be a sentence. Throws a Refusal where it
 * is one but its words do not fit.
 */
export function readLine(text: string, commands: Commands, prefix: string, known = NOTHING_KNOWN): Line | undefined {
  const slash = /^\s*\//.test(text)
  const made = readCall(text, commands, prefix, known)
  if (!made) return undefined
  const { call, left } = made
  const command = left === '' ? undefined : commands.find(({ name }) => name === call.command)
  if (!command) return { call, unread: [] }
  const { words, isSentence } = unreadWords(command, call.form, left, Object.keys(call.raw).length)
  const read = (line: string): Call | undefined => readCall(line, commands, prefix)?.call
  const wrong = findMistypedValue(text, left, slash && !isSentence)
  if (wrong) throw refuseMistyped(wrong, lineMended(text, wrong, call, commands, read))
  if (slash && JOINS_NOTHING.test(left)) throw danglingSign(left, findSubcommand(commands, call))
  return { call, unread: slash ? words : [] }
}

/** A sign at the end of a line, after which something is left out. */
const JOINS_NOTHING = /(?:\|\|?|->|=>|→|>|&&?)\s*$/

const danglingSign = (left: string, subcommand: Subcommand | undefined): Refusal =>
  new Refusal(
    'left-over',
    `What comes after ${quoted(JOINS_NOTHING.exec(left)?.[0] ?? left)}?`,
    subcommand?.example ?? '/nines help',
  )

/** The line of a text with the number that was probably meant, if that has all that it needs; else one that works. */
export function lineMended(
  text: string,
  { text: given, near }: MistypedValue,
  call: Call,
  commands: Commands,
  read: (text: string) => Call | undefined,
): string {
  const subcommand = findSubcommand(commands, call)
  const usual = subcommand?.example ?? commands.find(({ name }) => name === call.command)?.examples[0] ?? '/nines help'
  if (near === undefined) return usual
  try {
    const whole = read(text.replace(given, () => near))
    const its = whole && findSubcommand(commands, whole)
    return whole && its && missingOf(its, whole.raw).length === 0 ? writeLine(whole, commands) : usual
  } catch {
    return usual
  }
}

function readCall(text: string, commands: Commands, prefix: string, known = NOTHING_KNOWN): ParsedLine | undefined {
  const match = /^\s*(\/?)([\p{L}\p{N}-]+)(?:\s+([\s\S]*))?$/u.exec(text)
  if (!match) return undefined
  const [, slash, first = '', rest = ''] = match
  const hasSlash = slash !== ''
  if (hasSlash && first.toLowerCase() === 'help') return { call: homeCall('help', { words: rest.trim() }), left: '' }
  const command = find(commands, first, prefix)
  if (!command && hasSlash) throw unknownCommand(first, commands, prefix)
  if (!command) return undefined
  if (command.name === HOME) return readHome(command, rest, commands, hasSlash, known)
  if (!hasSlash) return readUnlessTalk(command, rest, commands, known)
  const line = readSubcommand(command, rest, commands, known)
  findSubcommand(commands, line.call)?.checkLine?.(line.call.raw, rest, true)
  return line
}

/** Without the slash, a command's name may be an everyday word: "availability target 99.9, outage 13 min" only begins as a line does. */
function readUnlessTalk(command: Command, rest: string, commands: Commands, known: Known): ParsedLine | undefined {
  if (rest.trim() === '') return undefined
  // "SLO 99.9, down 12 minutes" would pass for a name and a period.
  if (command.names)
    return subcommandNamed(command, firstWord(rest)[0]) ? readSubcommand(command, rest, commands, known) : undefined
  try {
    const line = readSubcommand(command, rest, commands, known)
    findSubcommand(commands, line.call)?.checkLine?.(line.call.raw, rest, false)
    return line
  } catch (error) {
    if (error instanceof Refusal && ['left-over', 'unknown-form'].includes(error.code)) return undefined
    throw error
  }
}

const EXAMPLE_NAMES = ['checkout']

/** The call of a line that we wrote ourselves, read without anything that a channel has stored. May throw a Refusal. */
export function readExample(line: string, commands: Commands): Call | undefined {
  const split = splitCommand(line, commands, '')
  const found = split && resolveAlias(split, { names: EXAMPLE_NAMES })
  const meant = (found && isGuess(found) ? found.confirm : found) ?? line
  return typeof meant === 'string'
    ? readLine(meant, commands, '', { names: EXAMPLE_NAMES, clock: ANY_TIME })?.call
    : meant
}

const find = (commands: Commands, word: string, prefix: string): Command | undefined =>
  commands.find(({ name }) => word.toLowerCase() === menuName(name, prefix) || word.toLowerCase() === name)

function unknownCommand(word: string, commands: Commands, prefix: string): Refusal {
  // Two slips would make "/log" a typo of "/slo".
  const most = word.length > 4 ? 2 : 1
  const near = commands.find(({ name }) => distance(word.toLowerCase(), menuName(name, prefix), most) <= most)
  const missing = `There's no command ${quoted(word)}.`
  if (!near) return new GuessedName('unknown-command', missing, '/nines help')
  return new Refusal('unknown-command', `${missing} Did you mean /${menuName(near.name, prefix)}?`, near.examples[0])
}

/** `/nines` alone, one of its subcommands, another command, or (undefined) a sentence. */
function readHome(
  home: Command,
  rest: string,
  commands: Commands,
  slash: boolean,
  known: Known,
): ParsedLine | undefined {
  const [, word = '', after = ''] = /^\s*\/?(\S*)\s*([\s\S]*)$/.exec(rest) ?? []
  if (word === '') return slash ? bareLine(home) : undefined
  const form = word.toLowerCase()
  // "Help me with quorum" and "help, down 47m" are sentences, and so is whatever follows a subcommand that takes nothing.
  if (form === 'help' && /^(?:me|us)\b|^[^=:]*\b\d/i.test(after)) return undefined
  const takesNothing = Object.keys(home.subcommands[form]?.options ?? {}).length === 0
  if (Object.hasOwn(home.subcommands, form) && takesNothing && after.trim() !== '') return undefined
  // Whoever could type the calls of a button could have the bot post one that does other things than it says.
  if (home.subcommands[form]?.hidden === 'plumbing' && home.subcommands[form].changes) return undefined
  if (Object.hasOwn(home.subcommands, form)) return readValues(home, form, after, settingOf(known))
  const other = commands.find(({ name }) => name === form && name !== home.name)
  return other ? readSubcommand(other, after, commands, known) : undefined
}

const bareLine = ({ name, usual }: Command): ParsedLine => ({
  call: asCall({ command: name, form: usual, raw: {} }),
  left: '',
})

function readSubcommand(command: Command, given: string, commands: Commands, known: Known): ParsedLine {
  const setting = settingOf(known)
  if (command.names) {
    if (given.trim() === '') return bareLine(command)
    const { form, values } = pickSubcommand(clean(given).trim(), command, setting.saved)
    return readValues(command, form, values, setting)
  }
  const rest = command.picks === undefined ? given : withoutNames(command.picks, given)
  // "/concept topics" means the list, not an entry of that name.
  if (command.asked[command.usual]?.includes(rest.trim().toLowerCase())) return bareLine(command)
  const { form, values, isNamed } = pickByValues(command, rest, commands)
  try {
    return readValues(command, form, values, setting)
  } catch (error) {
    const isWord = error instanceof Refusal && error.code === 'left-over' && /^\s*\p{L}[\p{L}\s.!?-]*$/u.test(rest)
    throw isWord && !isNamed && command.picks === undefined ? unknownSubcommand(command, rest) : error
  }
}

const settingOf = ({ names, clock }: Known): Setting => ({ saved: toSavedNames(names), clock })

/** The subcommand that a line names, or else the one that its values fit. Throws a Refusal if there's none. */
function pickByValues(
  command: Command,
  rest: string,
  commands: Commands,
): { form: string; values: string; isNamed: boolean } {
  const [word, after] = firstWord(rest.trimStart())
  const named = subcommandNamed(command, word)
  const form = named ?? meantSubcommand(command, rest, commands)
  if (command.picks !== undefined && named === undefined && form === command.usual && word !== '')
    throw new Refusal(
      'unknown-form',
      `I don't know ${quoted(rest)}. Pick a name from the list, then add your numbers.`,
      `/${command.name}`,
    )
  const subcommand = command.subcommands[form] as Subcommand
  // Where subcommands are few, an option of another one is none of the words beside a value.
  const labelled = command.picks === undefined ? namesIn(rest, command) : []
  const stray = labelled.find((name) => !Object.hasOwn(subcommand.options, name))
  if (stray !== undefined) throw noSuchOption(stray, subcommand.options, subcommand.example)
  if (named) return { form, values: withFirstNamed(named, subcommand, after), isNamed: true }
  // Nobody types the name of a command's only subcommand: "/concept slow query" has no typo of "show".
  const isMistyped = isSlip(word, form) && shownSubcommands(command).length > 1
  return { form, values: isMistyped ? after : rest, isNamed: false }
}

/** "what:littles-law values:250 rps 40ms" as "littles-law 250 rps 40ms". */
const withoutNames = (picks: string, text: string): string =>
  text.replace(compile(`^\\s*${picks}[=:]\\s*(\\S+)(?:\\s+${VALUES}[=:])?`), '$1 ')

/** The line that makes a call: short where that reads back as the same, with named options where it does not. */
export function writeLine(call: Call, commands: Commands): string {
  const command = commands.find(({ name }) => name === call.command)
  const subcommand = findSubcommand(commands, call)
  const values = Object.keys(subcommand?.options ?? {}).flatMap((name) =>
    call.raw[name] ? [[name, call.raw[name]] as const] : [],
  )
  const plain = values.map(([, text]) => text).join(' ')
  const named = values
    .map(([name, text]) => `${name}=${/\s/.test(text) ? `"${text.replaceAll('"', '')}"` : text}`)
    .join(' ')
  const apart = values.map(([, text]) => text).join(', ')
  // Of many subcommands the name is part of what is said, and a write without it is a guess.
  const needsName = command?.picks !== undefined || isWrite(commands, call)
  // Values need their names in an unlikely order, and where a saved name could change their meaning.
  const isInDoubt = subcommand?.readingsOf?.(call, plain, subcommand.options)[0] !== undefined
  const needsLabels = (command?.names && values[0]) || isInDoubt
  const withoutName = needsName ? [] : [plain, apart]
  const short = needsLabels ? [] : [...withoutName, `${call.form} ${plain}`, `${call.form} ${apart}`]
  const lines = [...short, `${call.form} ${named}`].map((rest) => `/${call.command} ${rest}`.trim())
  const same = (line: string): boolean => {
    try {
      const read = readCall(line, commands, '')?.call
      return (
        read?.form === call.form &&
        values.every(([name, text]) => read.raw[name] === text) &&
        Object.keys(read.raw).length === values.length
      )
    } catch {
      return false
    }
  }
  return lines.find((line) => command !== undefined && same(line)) ?? (lines.at(-1) as string)
}

/** Values that only we write: a pinned date ("2026-11@UTC"), an exact share, or JSON. */
const WRITTEN_BY_US = /\d@|\dT\d|\.\d{6,}%|\.\d{5}% used|[{[]"/

/** The line of a call, if a person would type it. Undefined for a hidden subcommand, or with a value that only we write. */
export function typableLine(call: Call, commands: Commands): string | undefined {
  if (findSubcommand(commands, call)?.hidden) return undefined
  const line = writeLine(call, commands)
  return WRITTEN_BY_US.test(line) ? undefined : line
}
