// The grammar of typed lines. It parses a line into a call by the commands' declarations, and writes a call as a line.
//
//   "/budget 99.9 window=30d"  is  /budget with { target: '99.9', window: '30d' }
//
// This file finds the command and its subcommand, and subcommand-values.ts gives the other words to the options. Values stay text
// here: `readArgs` reads them.

import { distance } from '../../lib/format/distance.ts'
import { clean } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import { compile } from '../../values/scan/patterns.ts'
import { ANY_TIME } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { asCall, type Call, HOME, homeCall } from '../call.ts'
import {
  type Command,
  type Commands,
  findCommand,
  findSubcommand,
  type Grammar,
  isWrite,
  type Subcommand,
  shownSubcommands,
  VALUES,
} from '../command.ts'
import { noSuchOption } from '../subcommand.ts'
import { commandNamed, isGuess, resolveAlias, splitCommand } from './aliases.ts'
import type { Candidate } from './candidate.ts'
import type { ParsedLine } from './named-options.ts'
import { pickSubcommand, toSavedNames } from './saved-names.ts'
import { missingOf } from './spotted-values.ts'
import {
  GuessedName,
  meantSubcommand,
  namesIn,
  subcommandNamed,
  unknownSubcommand,
  withFirstNamed,
} from './subcommand-names.ts'
import { readValues, type Setting } from './subcommand-values.ts'
import { firstWord } from './tokenize.ts'
import { findMistypedValue, isSlip, type MistypedValue, refuseMistyped, unreadWords } from './typos.ts'

/** The name under which a command stands in menus: `COMMAND_PREFIX` and its own. */
export const menuName = (name: string, prefix: string): string => `${prefix}${name}`

/** What the asker's channel adds to the grammar. */
interface Known {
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

/** Parses a typed line, with its command's own parser if that has one. Undefined if it's no command. May throw a Refusal. */
export function readTyped(text: string, clock: Clock, grammar: Grammar): Candidate | undefined {
  const { first } = headOf(text, grammar)
  return first?.readTyped ? first.readTyped(text, clock, grammar) : readLine(text, grammar.commands, grammar.prefix)
}

/** Parses a line into a call, and throws a Refusal for a mistyped number or a dangling sign. Undefined if it's no command. */
export function readLine(text: string, commands: Commands, prefix: string, known = NOTHING_KNOWN): Line | undefined {
  const hasSlash = /^\s*\//.test(text)
  const parsed = readCall(text, commands, prefix, known)
  if (!parsed) return undefined
  const { call, left: leftover } = parsed
  const command = leftover === '' ? undefined : findCommand(commands, call.command)
  if (!command) return { call, unread: [] }
  const { words, isSentence } = unreadWords(command, call.form, leftover, Object.keys(call.raw).length)
  const typo = findMistypedValue(text, leftover, hasSlash && !isSentence)
  const parse = (line: string): Call | undefined => readCall(line, commands, prefix)?.call
  if (typo) throw refuseMistyped(typo, lineMended(text, typo, call, commands, parse))
  if (!hasSlash) return { call, unread: [] }
  const [sign] = DANGLING_SIGN.exec(leftover) ?? []
  if (sign)
    throw new Refusal('left-over', `What comes after ${quoted(sign)}?`, findSubcommand(commands, call)?.example)
  return { call, unread: words }
}

/** A sign at the end of a line, after which something is left out. */
const DANGLING_SIGN = /(?:\|\|?|->|=>|→|>|&&?)\s*$/

/** The example for a line with a mistyped number: the same line with that number mended, if it's complete then. Otherwise the usual one. */
export function lineMended(
  text: string,
  { text: typo, near }: MistypedValue,
  call: Call,
  commands: Commands,
  parse: (text: string) => Call | undefined,
): string {
  const usual =
    findSubcommand(commands, call)?.example ?? findCommand(commands, call.command)?.examples[0] ?? '/nines help'
  if (near === undefined) return usual
  try {
    const mended = parse(text.replace(typo, () => near))
    const subcommand = mended && findSubcommand(commands, mended)
    return subcommand && missingOf(subcommand, mended.raw).length === 0 ? writeLine(mended, commands) : usual
  } catch {
    return usual
  }
}

/** Parses "/budget 99.9 30d" into its call and its leftover words. The slash is optional. */
function readCall(text: string, commands: Commands, prefix: string, known = NOTHING_KNOWN): ParsedLine | undefined {
  const match = /^\s*(\/?)([\p{L}\p{N}-]+)(?:\s+([\s\S]*))?$/u.exec(text)
  if (!match) return undefined
  const [, slash, first = '', rest = ''] = match
  const hasSlash = slash !== ''
  if (hasSlash && first.toLowerCase() === 'help') return { call: homeCall('help', { words: rest.trim() }), left: '' }
  const command = commandNamed(first.toLowerCase(), commands, prefix)
  if (!command && hasSlash) throw unknownCommand(first, commands, prefix)
  if (!command) return undefined
  if (command.name === HOME) return readHome(command, rest, commands, hasSlash, known)
  return hasSlash
    ? readChecked(command, rest, commands, known, true)
    : readUnlessSentence(command, rest, commands, known)
}

/** Reads what follows a command's name, and lets the subcommand object to it. */
function readChecked(
  command: Command,
  rest: string,
  commands: Commands,
  known: Known,
  hasSlash: boolean,
): ParsedLine {
  const line = readSubcommand(command, rest, commands, known)
  findSubcommand(commands, line.call)?.checkLine?.(line.call.raw, rest, hasSlash)
  return line
}

/** Without the slash, a command's name may be an everyday word: "availability target 99.9, outage 13 min" only begins as a line does. */
function readUnlessSentence(
  command: Command,
  rest: string,
  commands: Commands,
  known: Known,
): ParsedLine | undefined {
  if (rest.trim() === '') return undefined
  // "SLO 99.9, down 12 minutes" would pass for a name and a period.
  if (command.names)
    return subcommandNamed(command, firstWord(rest)[0]) ? readSubcommand(command, rest, commands, known) : undefined
  try {
    return readChecked(command, rest, commands, known, false)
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

function unknownCommand(word: string, commands: Commands, prefix: string): Refusal {
  // Two slips would make "/log" a typo of "/slo".
  const most = word.length > 4 ? 2 : 1
  const near = commands.find(({ name }) => distance(word.toLowerCase(), menuName(name, prefix), most) <= most)
  const missing = `There's no command ${quoted(word)}.`
  if (!near) return new GuessedName('unknown-command', missing, '/nines help')
  return new Refusal('unknown-command', `${missing} Did you mean /${menuName(near.name, prefix)}?`, near.examples[0])
}

/** Parses what follows /nines: nothing, a subcommand ("zone UTC") or another command ("slo log 5m"). Undefined for a sentence. */
function readHome(
  home: Command,
  rest: string,
  commands: Commands,
  hasSlash: boolean,
  known: Known,
): ParsedLine | undefined {
  const [, word = '', after = ''] = /^\s*\/?(\S*)\s*([\s\S]*)$/.exec(rest) ?? []
  if (word === '') return hasSlash ? bareLine(home) : undefined
  const form = word.toLowerCase()
  // "Help me with quorum" and "help, down 47m" are sentences, and so is whatever follows a subcommand that takes nothing.
  if (form === 'help' && /^(?:me|us)\b|^[^=:]*\b\d/i.test(after)) return undefined
  const subcommand = Object.hasOwn(home.subcommands, form) ? home.subcommands[form] : undefined
  if (!subcommand) {
    const other = form === HOME ? undefined : findCommand(commands, form)
    return other && readSubcommand(other, after, commands, known)
  }
  if (Object.keys(subcommand.options).length === 0 && after.trim() !== '') return undefined
  // Whoever could type the calls of a button could have the bot post one that does other things than it says.
  if (subcommand.hidden === 'plumbing' && subcommand.changes) return undefined
  return readValues(home, form, after, settingOf(known))
}

const bareLine = ({ name, usual }: Command): ParsedLine => ({
  call: asCall({ command: name, form: usual, raw: {} }),
  left: '',
})

/** Picks the subcommand for the words after a command's name, and parses its values. */
function readSubcommand(command: Command, given: string, commands: Commands, known: Known): ParsedLine {
  const setting = settingOf(known)
  if (command.names) {
    if (given.trim() === '') return bareLine(command)
    const { form, values } = pickSubcommand(clean(given).trim(), command, setting.saved)
    return readValues(command, form, values, setting)
  }
  const rest = command.picks === undefined ? given : withoutMenuLabels(command.picks, given)
  // "/concept topics" means the list, not an entry of that name.
  if (command.asked[command.usual]?.includes(rest.trim().toLowerCase())) return bareLine(command)
  const { form, values, isNamed } = pickByValues(command, rest, commands)
  try {
    return readValues(command, form, values, setting)
  } catch (error) {
    const isLeftOver = error instanceof Refusal && error.code === 'left-over'
    const mayBeSubcommand = !isNamed && command.picks === undefined && /^\s*\p{L}[\p{L}\s.!?-]*$/u.test(rest)
    throw isLeftOver && mayBeSubcommand ? unknownSubcommand(command, rest) : error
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
  // An option of a sibling subcommand is refused, except in a command that `picks` among many.
  const labelled = command.picks === undefined ? namesIn(rest, command) : []
  const stray = labelled.find((name) => !Object.hasOwn(subcommand.options, name))
  if (stray !== undefined) throw noSuchOption(stray, subcommand.options, subcommand.example)
  if (named) return { form, values: withFirstNamed(named, subcommand, after), isNamed: true }
  // Nobody types the name of a command's only subcommand: "/concept slow query" has no typo of "show".
  const isMistyped = isSlip(word, form) && shownSubcommands(command).length > 1
  return { form, values: isMistyped ? after : rest, isNamed: false }
}

/** "what:littles-law values:250 rps 40ms" as "littles-law 250 rps 40ms". */
const withoutMenuLabels = (picks: string, text: string): string =>
  text.replace(compile(`^\\s*${picks}[=:]\\s*(\\S+)(?:\\s+${VALUES}[=:])?`), '$1 ')

/** Writes a call as a line: "/budget 99.9 30d" if that parses back to the same call, or else with `name=value` options. */
export function writeLine(call: Call, commands: Commands): string {
  const command = findCommand(commands, call.command)
  const subcommand = findSubcommand(commands, call)
  const values = Object.keys(subcommand?.options ?? {}).flatMap((name) =>
    call.raw[name] ? [[name, call.raw[name]] as const] : [],
  )
  const spaced = values.map(([, text]) => text).join(' ')
  const named = values
    .map(([name, text]) => `${name}=${/\s/.test(text) ? `"${text.replaceAll('"', '')}"` : text}`)
    .join(' ')
  const withCommas = values.map(([, text]) => text).join(', ')
  // The subcommand is named if it's one of many, or if it writes.
  const needsName = command?.picks !== undefined || isWrite(commands, call)
  // Values need their names in an unlikely order, and where a saved name could change their meaning.
  const isInDoubt = subcommand?.readingsOf?.(call, spaced, subcommand.options)[0] !== undefined
  const needsLabels = (command?.names && values[0]) || isInDoubt
  const withoutName = needsName ? [] : [spaced, withCommas]
  const short = needsLabels ? [] : [...withoutName, `${call.form} ${spaced}`, `${call.form} ${withCommas}`]
  const lines = [...short, `${call.form} ${named}`].map((rest) => `/${call.command} ${rest}`.trim())
  const readsBack = (line: string): boolean => {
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
  return lines.find((line) => command !== undefined && readsBack(line)) ?? (lines.at(-1) as string)
}

/** Values that only we write: a pinned date ("2026-11@UTC"), an exact share, or JSON. */
const WRITTEN_BY_US = /\d@|\dT\d|\.\d{6,}%|\.\d{5}% used|[{[]"/

/** The line of a call, if a person would type it. Undefined for a hidden subcommand, or with a value that only we write. */
export function typableLine(call: Call, commands: Commands): string | undefined {
  if (findSubcommand(commands, call)?.hidden) return undefined
  const line = writeLine(call, commands)
  return WRITTEN_BY_US.test(line) ? undefined : line
}

const headWith = cacheRecent((prefix) =>
  compile(String.raw`^\s*(/?)(?:${prefix})?(?:${HOME}\s+/?)?([a-z]+)\s+(?=\S)`, 'i'),
)

/** Finds the command of a line that goes on after it. For "/budget 99.9", `start` is "/budget " and `first` is that command. */
export function headOf(text: string, { commands, prefix }: Grammar) {
  const [start = '', slash = '', word = ''] = headWith(prefix).exec(text) ?? []
  return { start, slash, first: commands.find(({ name }) => name === word.toLowerCase()) }
}

/** Whether `readTyped` looks at the clock for this text. */
export const usesClock = (text: string, grammar: Grammar): boolean =>
  headOf(text, grammar).first?.readTyped !== undefined
