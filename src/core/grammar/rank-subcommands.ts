// Ranks the subcommands of a command for a typed line that names none, by the values each can take and the words it shares with the line.
// Nothing here is learned, so a line keeps its meaning from one release to the next.

import { cachePerObject } from '../../lib/runtime/recent.ts'
import { stem, words } from '../../lib/search/words.ts'
import { hasOwnSpelling } from '../../values/outage/quantities.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import type { Quantity } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import type { Command, Commands } from '../command.ts'
import { missingOf, takeSpots, withoutQuantities } from './take-values.ts'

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
          [`${name} ${form}`, (asked[form] ?? []).map((each) => [...new Set(stems(withoutQuantities(each)))])] as const,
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

function likeness(text: string, key: string, commands: Commands): number {
  // A line of values alone needn't wait for the vocabulary.
  if (!/(?<![\p{L}\d])\p{L}/u.test(text)) return 0
  const said = new Set(stems(text))
  const { sentences, weigh } = vocabularyOf(commands)
  const whole = weigh(said)
  const scores = (sentences.get(key) ?? []).map((sentenceWords) => {
    const shared = weigh(sentenceWords.filter((word) => said.has(word)))
    // What the sentence says should be said. What is said besides (which service, which day) matters less.
    const needed = Math.max(weigh(sentenceWords), LEAST_WEIGHT)
    return (shared / needed) * (0.6 + (0.4 * shared) / Math.max(needed, whole))
  })
  return Math.max(0, ...scores)
}

/** The best first. */
export function rankSubcommands(text: string, command: Command, commands: Commands): readonly RankedSubcommand[] {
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
      const alike = Math.min(1, likeness(left, `${command.name} ${name}`, commands) + 0.06 * Math.min(named.length, 3))
      const fit = 2 * alike + 0.5 * Math.min(taken, 4) + 0.3 * Math.min(named.length, 2)
      const score = fit - 0.2 * guessed.length - 2 * overWeight(quantities) - 0.8 * missingOf(subcommand, raw).length
      const readsAll = hasOutage && raw.outages && words(left).every((word) => FUNCTION_WORDS.has(word))
      return { form: name, alike, taken, score: readsAll ? score + 2 : score }
    })
    .sort((a, b) => b.score - a.score)
}

/** A quantity that a subcommand has no place for speaks against it; a bare small number less than one with a unit. */
const overWeight = (quantities: readonly Quantity[]): number =>
  quantities.reduce(
    (sum, { kind, text }) => sum + (kind === 'time' || (kind === 'number' && !/^\d\d[.,]\d/.test(text)) ? 0.4 : 0.8),
    0,
  )
