// Picks the subcommand of a typed command, by its name or else by the values in the line.

import { distance } from '../../lib/format/distance.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { compile } from '../../values/scan/patterns.ts'
import { replaceRange } from '../../values/spots.ts'
import { type Command, type Commands, listedSubcommands, type Subcommand, shownSubcommands } from '../command.ts'
import { rankSubcommands } from './rank-subcommands.ts'
import { type Label, labelsIn } from './tokenize.ts'

/** Refuses a command or a subcommand that doesn't exist and isn't a typo. Its line may still make sense as plain words. */
export class GuessedName extends Refusal {}

/** The subcommand that a line names; where there are many, by the beginning of its name too. */
export function subcommandNamed(command: Command, word: string): string | undefined {
  const low = word.toLowerCase()
  if (Object.hasOwn(command.subcommands, low)) return low
  if (command.picks === undefined || low.length < 3 || /[=:]./.test(low)) return undefined
  const names = shownSubcommands(command).map(([name]) => name)
  const near = [
    names.filter((name) => name.startsWith(low)),
    names.filter((name) => name.split('-').some((part) => part.startsWith(low))),
    // A short name is a slip away from other words: "rpo" is no typo of "rto", nor "rates" of "states".
    names.filter((name) => name.length > 3 && name[0] === low[0] && distance(name, low, 2) <= (low.length > 5 ? 2 : 1)),
  ].find((list) => list.length > 0)
  return near?.length === 1 ? near[0] : undefined
}

/** Names, each before its value, to the end of the line. */
const PAIRS =
  /^\s*(\d[^\s,;:]*(?: (?:min|hour|sec)[a-z]*)?)[,;:]?((?:\s+(?:\+ )?[a-z-]+[ =]\d\S*(?: (?:min|hour|sec)[a-z]*)?,?)+)\s*$/i

/** In "rto 30m detect 5m" the name of the subcommand also names the first value, unless a later one is called so. */
export function withFirstNamed(name: string, { options }: Subcommand, values: string): string {
  const [, first, others = ''] = (Object.hasOwn(options, name) && PAIRS.exec(values)) || []
  const isLater = compile(`\\b(?:${name}|${options[name]?.kind.words || name})\\b`, 'iu').test(others)
  return first === undefined || isLater ? values : `${name}="${first}"${others}`
}

/** How much better the values of a line must fit another subcommand than the usual one. */
const CLEARLY = 0.2

/** The subcommand whose values a line holds, where it names none. */
export function meantSubcommand(command: Command, rest: string, commands: Commands): string {
  if (rest.trim() === '' || shownSubcommands(command).length < 2) return command.usual
  const names = namesIn(rest, command)
  // Options that are named belong to the subcommand.
  const found = rankSubcommands(withoutNames(rest), command, commands).filter(({ form }) =>
    names.every((name) => Object.hasOwn(command.subcommands[form]?.options ?? {}, name)),
  )
  const usual = found.find(({ form }) => form === command.usual)
  if (names.length > 0 && !usual) return found[0]?.form ?? command.usual
  const best = found.find(({ taken, alike }) => taken > 0 || alike > 0.5)
  const cue = best && command.subcommands[best.form]?.cue
  if (cue && !cue.test(rest)) return command.usual
  return best && best.score > (usual?.score ?? 0) + CLEARLY ? best.form : command.usual
}

/** The options of a command that a line names. */
export function namesIn(rest: string, command: Command): string[] {
  const isOption = (name: string): boolean =>
    Object.values(command.subcommands).some(({ options }) => Object.hasOwn(options, name))
  return labelledIn(rest).filter(isOption)
}

/** A small number under any other name could be anything. */
const COUNTS = /^(?:[nk]|(?:replica|copie|node|instance|server|region|zone|az|service|incident|error)s|failed|bad)$/

/** Whether a line tries to name our options and gets one wrong: it's mistyped, or belongs to another subcommand than the one that's named. */
export function misnames(rest: string, command: Command, named: string | undefined): boolean {
  const known = Object.values(command.subcommands).flatMap(({ options }) => Object.keys(options))
  const names = labelledIn(rest)
  const others = names.filter((name) => !known.includes(name))
  if (others.length === 0) return names.length > 0 && named !== undefined
  if (others.some((name) => !COUNTS.test(name) && new RegExp(`${name}[=:]\\d(?!\\S)`).test(rest))) return true
  return others.some((name) => known.some((each) => isSlip(name, each) && !each.startsWith(name)))
}

const valueLabels = (text: string): Label[] =>
  labelsIn(text).filter(({ name, from, isSpaced }) => !isSpaced && text.startsWith(name, from))

/** The names that a line gives its values, whether or not an option has them. */
const labelledIn = (text: string): string[] => valueLabels(text).map(({ name }) => name)

/** Named options speak for their value: `window=30d` is read as "30d". */
const withoutNames = (text: string): string =>
  valueLabels(text).reduceRight((rest, label) => replaceRange(rest, label, ''), text)

/** Whether a word is the name with a slip in it: "pratice". Short names are a slip away from words that people mean. */
export const isSlip = (word: string, name: string): boolean =>
  word.toLowerCase() !== name && word.length > 3 && distance(word.toLowerCase(), name, 1) <= 1

/** Whether the words after a command are a sentence, and not a guess at a subcommand and its values. */
export const isWholeSentence = (rest: string): boolean => words(rest).length > 2 && words(rest).some(isStop)

/** The subcommand that a word is a typo of. */
export const nearestSubcommand = (command: Command, word: string): string | undefined =>
  typedNames(command).includes(word) ? undefined : typedNames(command).find((name) => isSlip(word, name))

/** More subcommands than these are left to the command's help, which sorts them by job. */
const MOST_NAMED = 20

/** What is said of words that belong to no subcommand and name none: "/quiz frobnicate". */
export function unknownSubcommand(command: Command, rest: string): Refusal {
  const [word = ''] = /^\S+/.exec(rest.trim()) ?? []
  const near = nearestSubcommand(command, word)
  const unknown = `I don't know ${quoted(typedNames(command).includes(word) ? rest : word)}.`
  if (!near) {
    const names = typedNames(command)
    const choices = names.length > MOST_NAMED ? '' : ` You can use ${names.join(', ')}.`
    return new GuessedName('unknown-form', `${unknown}${choices}`, `/${command.name} help`)
  }
  const example = command.subcommands[near]?.example ?? `/${command.name} ${near} help`
  return new Refusal('unknown-form', `${unknown} Did you mean ${near}?`, example)
}

/** The words that may follow a command's name. */
export const typedNames = (command: Command): string[] =>
  [...listedSubcommands(command), ...Object.entries(command.groups ?? {})].map(([name]) => name)
