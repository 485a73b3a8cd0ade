// Picks the subcommand of a typed command, by its name or else by the values in the line.

import { distance } from '../../lib/format/distance.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { isStop, stem, words } from '../../lib/search/words.ts'
import { replaceRange } from '../../values/kind.ts'
import { hasOwnSpelling } from '../../values/outage/quantities.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { compile } from '../../values/scan/patterns.ts'
import type { Quantity } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { type Command, type Commands, listedSubcommands, type Subcommand, shownSubcommands } from '../command.ts'
import { missingOf, takeSpots, withoutQuantities } from './spotted-values.ts'
import { type Label, labelsIn } from './tokenize.ts'
import { isSlip } from './typos.ts'

/** Refuses a command or a subcommand that doesn't exist and isn't a typo. Its line may still make sense as plain words. */
export class GuessedName extends Refusal {}

/** The subcommand that a word names. A command that `picks` among many also takes a unique prefix or a typo: "littl". */
export function subcommandNamed(command: Command, word: string): string | undefined {
  const lower = word.toLowerCase()
  if (Object.hasOwn(command.subcommands, lower)) return lower
  if (command.picks === undefined || lower.length < 3 || /[=:]./.test(lower)) return undefined
  const names = shownSubcommands(command).map(([name]) => name)
  const near = [
    names.filter((name) => name.startsWith(lower)),
    names.filter((name) => name.split('-').some((part) => part.startsWith(lower))),
    // A short name is a slip away from other words: "rpo" is no typo of "rto", nor "rates" of "states".
    names.filter(
      (name) => name.length > 3 && name[0] === lower[0] && distance(name, lower, 2) <= (lower.length > 5 ? 2 : 1),
    ),
  ].find((list) => list.length > 0)
  return near?.length === 1 ? near[0] : undefined
}

/** Names, each before its value, to the end of the line. */
const PAIRS =
  /^\s*(\d[^\s,;:]*(?: (?:min|hour|sec)[a-z]*)?)[,;:]?((?:\s+(?:\+ )?[a-z-]+[ =]\d\S*(?: (?:min|hour|sec)[a-z]*)?,?)+)\s*$/i

/** In "rto 30m detect 5m", the subcommand also names the first value, so its values become `rto="30m" detect 5m`. */
export function withFirstNamed(name: string, { options }: Subcommand, values: string): string {
  const [, first, laterValues = ''] = (Object.hasOwn(options, name) && PAIRS.exec(values)) || []
  const isLater = compile(`\\b(?:${name}|${options[name]?.kind.words || name})\\b`, 'iu').test(laterValues)
  return first === undefined || isLater ? values : `${name}="${first}"${laterValues}`
}

/** How much better the values of a line must fit another subcommand than the usual one. */
const CLEARLY = 0.2

/** Guesses the subcommand of a line that names none. It's the usual one, unless the values clearly fit another better. */
export function meantSubcommand(command: Command, rest: string, commands: Commands): string {
  if (rest.trim() === '' || shownSubcommands(command).length < 2) return command.usual
  const names = namesIn(rest, command)
  // Options that are named belong to the subcommand.
  const ranked = rankSubcommands(withoutNames(rest), command, commands).filter(({ form }) =>
    names.every((name) => Object.hasOwn(command.subcommands[form]?.options ?? {}, name)),
  )
  const usual = ranked.find(({ form }) => form === command.usual)
  // The usual subcommand doesn't fit the named options, so the best one that has them all wins.
  if (names.length > 0 && !usual) return ranked[0]?.form ?? command.usual
  const best = ranked.find(({ taken, alike }) => taken > 0 || alike > 0.5)
  const cue = best && command.subcommands[best.form]?.cue
  // A subcommand with a cue is never guessed from its values alone.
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
  const unknownNames = names.filter((name) => !known.includes(name))
  if (unknownNames.length === 0) return names.length > 0 && named !== undefined
  const hasOneDigit = (name: string): boolean => new RegExp(`${name}[=:]\\d(?!\\S)`).test(rest)
  if (unknownNames.some((name) => !COUNTS.test(name) && hasOneDigit(name))) return true
  return unknownNames.some((name) => known.some((each) => isSlip(name, each) && !each.startsWith(name)))
}

const valueLabels = (text: string): Label[] =>
  labelsIn(text).filter(({ name, from, isSpaced }) => !isSpaced && text.startsWith(name, from))

/** The names that a line gives its values, whether or not an option has them. */
const labelledIn = (text: string): string[] => valueLabels(text).map(({ name }) => name)

/** Drops the labels: "window=30d" becomes "30d". */
const withoutNames = (text: string): string =>
  valueLabels(text).reduceRight((rest, label) => replaceRange(rest, label, ''), text)

/** Whether the words after a command are a sentence, and not a guess at a subcommand and its values. */
export const isWholeSentence = (rest: string): boolean => words(rest).length > 2 && words(rest).some(isStop)

/** The subcommand that a word is a typo of. */
export const nearestSubcommand = (command: Command, word: string): string | undefined =>
  typedNames(command).includes(word) ? undefined : typedNames(command).find((name) => isSlip(word, name))

/** More subcommands than these are left to the command's help, which sorts them by job. */
const MOST_NAMED = 20

/** The refusal for "/quiz frobnicate". It suggests the nearest subcommand, or lists them all. */
export function unknownSubcommand(command: Command, rest: string): Refusal {
  const [word = ''] = /^\S+/.exec(rest.trim()) ?? []
  const names = typedNames(command)
  const near = nearestSubcommand(command, word)
  const unknown = `I don't know ${quoted(names.includes(word) ? rest : word)}.`
  if (!near) {
    const choices = names.length > MOST_NAMED ? '' : ` You can use ${names.join(', ')}.`
    return new GuessedName('unknown-form', `${unknown}${choices}`, `/${command.name} help`)
  }
  const example = command.subcommands[near]?.example ?? `/${command.name} ${near} help`
  return new Refusal('unknown-form', `${unknown} Did you mean ${near}?`, example)
}

/** The words that may follow a command's name. */
export const typedNames = (command: Command): string[] =>
  [...listedSubcommands(command), ...Object.entries(command.groups ?? {})].map(([name]) => name)

interface RankedSubcommand {
  readonly form: string
  readonly score: number
  /** How far the words are those of a sentence of the subcommand: 0 to 1. */
  readonly alike: number
  /** How many values it takes. */
  readonly taken: number
}

/** Words that stand in every sentence say less about which is meant. */
const LIGHT = 0.15
const LEAST_WEIGHT = 0.9

/**
 * Words that say little of what is asked. Fewer than the library's stop words: "use", "work" and "last" tell one calculator from another,
 * and none is left out, since a sentence may hold no others.
 */
const FUNCTION_WORDS = new Set(
  `a an the of to in on at for is are was were be been am do does did have has had it its that this these those our we us i my me you your they and or but so if then with by from as
  can could will would should may might please just also there here what how much many when which who why not no any some all over per get got give tell show`.split(
    /\s+/,
  ),
)

const stems = (text: string): string[] => words(text).map(stem)

interface Vocabulary {
  /** The stems of each `asked` sentence, by "command subcommand". */
  readonly sentences: ReadonlyMap<string, readonly (readonly string[])[]>
  /** The fewer subcommands use a word, the more it weighs. */
  weigh(words: Iterable<string>): number
}

const vocabularyOf = cachePerObject((commands: Commands): Vocabulary => {
  const sentences = new Map(
    commands.flatMap(({ name, subcommands, asked }) =>
      Object.keys(subcommands).map(
        (form) =>
          [
            `${name} ${form}`,
            (asked[form] ?? []).map((each) => [...new Set(stems(withoutQuantities(each)))]),
          ] as const,
      ),
    ),
  )
  const uses = Map.groupBy(
    [...sentences.values()].flatMap((asked) => [...new Set(asked.flat())]),
    (word) => word,
  )
  const weightOf = (word: string): number =>
    FUNCTION_WORDS.has(word)
      ? LIGHT
      : Math.log(1 + sentences.size / (uses.get(word)?.length ?? 2)) / Math.log(1 + sentences.size)
  return { sentences, weigh: (all) => [...all].reduce((sum, word) => sum + weightOf(word), 0) }
})

/** How alike a text is to the nearest of a subcommand's `asked` sentences, from 0 to 1. */
function likeness(text: string, key: string, commands: Commands): number {
  // A line of values alone needn't wait for the vocabulary.
  if (!/(?<![\p{L}\d])\p{L}/u.test(text)) return 0
  const textStems = new Set(stems(text))
  const { sentences, weigh } = vocabularyOf(commands)
  const whole = weigh(textStems)
  const scores = (sentences.get(key) ?? []).map((sentenceWords) => {
    const shared = weigh(sentenceWords.filter((word) => textStems.has(word)))
    // What the sentence says should be said. What is said besides (which service, which day) matters less.
    const needed = Math.max(weigh(sentenceWords), LEAST_WEIGHT)
    return (shared / needed) * (0.6 + (0.4 * shared) / Math.max(needed, whole))
  })
  return Math.max(0, ...scores)
}

/**
 * Ranks subcommands by the values that each can take and the words that it shares with the line, the best first. Nothing here is
 * learned, so a line keeps its meaning from one release to the next.
 */
function rankSubcommands(text: string, command: Command, commands: Commands): readonly RankedSubcommand[] {
  // The figures of "0902-0949" would fit many subcommands, but only one with outages can read them.
  const isDated = valuesIn(text).some(({ kind }) => kind === 'range' || kind === 'time' || kind === 'day')
  const hasOutage = command.picks === undefined && isDated && hasOwnSpelling(text)
  return Object.entries(command.subcommands)
    .filter(([, { hidden }]) => !hidden)
    .map(([name, subcommand]) => {
      const { raw, left, quantities, guessed, named } = takeSpots(subcommand.options, text, 'line', {}, true)
      // An expression of three parts says more than one option.
      const taken = Math.max(Object.keys(raw).length, quantitiesIn(text).length - quantities.length)
      // A value that is known by the words beside it says those words too.
      const alike = Math.min(
        1,
        likeness(left, `${command.name} ${name}`, commands) + 0.06 * Math.min(named.length, 3),
      )
      const fit = 2 * alike + 0.5 * Math.min(taken, 4) + 0.3 * Math.min(named.length, 2)
      const leftover = quantities.reduce((sum, quantity) => sum + leftoverPenalty(quantity), 0)
      const score = fit - 0.2 * guessed.length - 2 * leftover - 0.8 * missingOf(subcommand, raw).length
      const readsAll = hasOutage && raw.outages && words(left).every((word) => FUNCTION_WORDS.has(word))
      return { form: name, alike, taken, score: readsAll ? score + 2 : score }
    })
    .sort((a, b) => b.score - a.score)
}

/** What a quantity that no option takes counts against a subcommand. A time or a bare number counts half, unless it's like 99.9. */
function leftoverPenalty({ kind, text }: Quantity): number {
  const isWeak = kind === 'time' || (kind === 'number' && !/^\d\d[.,]\d/.test(text))
  return isWeak ? 0.4 : 0.8
}
