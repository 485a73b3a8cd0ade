// Finds a command's saved names among typed words, and picks the subcommand of such a command.
//
// A name may have several words, and be spelled like a value or a verb. Then only its place tells them apart: "/slo log log 20m".

import { quoted } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { namesFigure } from '../../values/asked-figure.ts'
import type { LeadingValue, SavedName, Taken, UnnamedWords } from '../../values/kind.ts'
import { isPeriod, isPeriodLike, startsWithValue } from '../../values/periods/period.ts'
import { findName, mentionsIn, nameKey } from '../../values/slo-names.ts'
import { blankOut } from '../../values/values.ts'
import type { Opening } from '../alias.ts'
import { type Command, isAskable, type Subcommand } from '../command.ts'
import { GuessedName, nearestSubcommand, unknownSubcommand } from './subcommand-names.ts'
import { firstWord, labelsIn, wordEnds } from './tokenize.ts'

export const toSavedNames = (names: readonly string[]): SavedName[] =>
  names.map((name) => ({ name, key: nameKey(name) }))

/** Unlike `savedName`, it forgives no typo. */
export const beginsWithName = (text: string, saved: readonly SavedName[]): boolean =>
  saved.some(({ key }) => `${nameKey(text)} `.startsWith(`${key} `))

export function quotedName(text: string): Taken | undefined {
  const [, name, rest = ''] = /^"([^"]+)"\s*([\s\S]*)$/.exec(text) ?? []
  return name === undefined ? undefined : [name, rest]
}

/** Splits off the longest run of first words that is a saved name. */
export function savedName(text: string, saved: readonly SavedName[]): Taken | undefined {
  const readings = wordEnds(text).map((to): Taken => [text.slice(0, to).replace(/[,:]$/, ''), text.slice(to).trim()])
  return readings.findLast(([name = '']) => findName(name, saved))
}

/**
 * Finds the saved name that the text begins with. The result is marked unsure if other words follow, since "api
 * gateway" may be an unsaved name and not "api".
 */
export function leadingName(text: string, saved: readonly SavedName[]): LeadingValue | undefined {
  const [name, rest = ''] = savedName(text, saved) ?? []
  return name === undefined ? undefined : { text: name, isSure: rest === '' || startsWithValue(rest) }
}

/** Takes the first `known` word out of the text, unless it belongs to a saved name: "off" from "checkout off". */
export function takeWord(
  words: UnnamedWords,
  known: readonly string[],
): readonly [word: string | undefined, rest: UnnamedWords] {
  const all = words.text.split(/\s+/)
  const isInName = (word: string): boolean =>
    words.saved.some(({ key }) => key.split(' ').includes(word) && nameKey(words.text).includes(key))
  const at = all.findIndex((each) => known.includes(each.toLowerCase()) && !isInName(each.toLowerCase()))
  return at < 0 ? [undefined, words] : [all[at]?.toLowerCase(), { ...words, text: all.toSpliced(at, 1).join(' ') }]
}

interface Picked {
  readonly form: string
  readonly values: string
}

const NUMBER_OR_SWITCH = /^(?:#?\d{1,3}|off|on$)(?!\S)/i
/** The sign in "api (#billing)" belongs to that name. */
const CHANNEL = /(?<!\()#|\*/

/** Whether the first word of "log 20m" means the subcommand, although an SLO may be called "log" too. */
function meansSubcommand(subcommand: Subcommand, line: string, saved: readonly SavedName[]): boolean {
  const [word, rest] = firstWord(line)
  const namesItsOption = labelsIn(rest).some(({ name }) => Object.hasOwn(subcommand.options, name))
  if (namesItsOption) return true
  if (!subcommand.unnamed) return rest === '' && !beginsWithName(line, saved)
  if (!beginsWithName(line, saved)) return true
  // After a saved name, the usual subcommand would only take a period.
  if ((NUMBER_OR_SWITCH.test(rest) || CHANNEL.test(rest)) && !isPeriod(rest)) return true
  const hasText = subcommand.takesText === true && rest !== '' && !isPeriodLike(rest)
  // The word is a saved name too. It still means the subcommand if its text or a saved name follows, as in "log checkout 20m".
  return leadingName(line, saved)?.text.toLowerCase() === word && (hasText || beginsWithName(rest, saved))
}

/** The subcommand that a line names or implies. Undefined if there's none. */
function findVerb(line: string, { subcommands }: Command, saved: readonly SavedName[]): Picked | undefined {
  const [word, rest] = firstWord(line)
  if (rest !== '' && saved.some(({ key }) => key === nameKey(line))) return undefined
  const all = Object.entries(subcommands)
  const [byVerb] = all.find(([, { verbs }]) => verbs?.includes(word)) ?? []
  if (byVerb) return { form: byVerb, values: rest }
  const [, named] = all.find(([name, each]) => name === word && isAskable(each)) ?? []
  if (named) return meansSubcommand(named, line, saved) ? { form: word, values: rest } : undefined
  if (beginsWithName(line, saved)) return undefined
  for (const [form, subcommand] of all) {
    const values = subcommand.implied?.(line)
    if (values !== undefined) return { form, values }
  }
  return undefined
}

/** Picks the subcommand that a line names, or the usual one for "checkout last month". Throws a Refusal for anything else. */
export function pickSubcommand(line: string, command: Command, saved: readonly SavedName[]): Picked {
  const picked = findVerb(line, command, saved)
  if (picked) return picked
  if (asksForFigure(line, saved))
    throw new GuessedName('unknown-form', `I can't tell what ${quoted(line)} asks for.`, `/${command.name} help`)
  if (isUnknownVerb(line, command, saved)) throw unknownSubcommand(command, line)
  return { form: command.usual, values: line }
}

/** Whether a line without a subcommand has a word such as "uptime", which the reader of sentences knows. */
const asksForFigure = (line: string, saved: readonly SavedName[]): boolean =>
  labelsIn(line).length === 0 && words(blankOut(line, mentionsIn(line, saved))).some(namesFigure)

/** Whether a line without a subcommand tries to name one, as "remvoe api" does, and is no name with a period. */
function isUnknownVerb(line: string, command: Command, saved: readonly SavedName[]): boolean {
  const name = leadingName(line, saved)?.text
  if (labelsIn(line).length > 0 || line.startsWith('"') || isPeriodLike(line)) return false
  const [word, rest] = name === undefined ? firstWord(line) : ['', line.slice(name.length).trim()]
  // "shop" is more likely a service than a typo of "show".
  if ((nearestSubcommand(command, word) ?? command.usual) !== command.usual) return true
  return rest !== '' && !isPeriodLike(rest)
}

/** Tells aliases how a line begins: whether with a verb, and from where on (`fromName`) its words are a saved name. */
export function openingOf(line: string, command: Command, names: readonly string[]): Opening {
  const { subcommands, usual, groups = {}, verbs = [] } = command
  if (!command.names) return { hasVerb: false }
  const saved = toSavedNames(names)
  const longNames = saved.filter(({ key }) => key.includes(' '))
  if (beginsWithName(line, longNames)) return { hasVerb: false, fromName: line }
  const [word, rest] = firstWord(line)
  if (verbs.includes(word) || (rest !== '' && Object.hasOwn(groups, word))) return { hasVerb: true }
  const picked = findVerb(line, command, saved)
  const { form, values } = picked ?? { form: usual, values: line }
  const { options, takesText } = subcommands[form] as Subcommand
  const takesName = !takesText && Object.values(options).some(({ kind }) => kind.stored)
  return { hasVerb: picked !== undefined, ...(takesName && beginsWithName(values, saved) && { fromName: values }) }
}
