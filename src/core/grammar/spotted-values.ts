// Lets each option's kind spot its own values anywhere in a text, the certain ones first. That reads sentences, and the lines of a
// subcommand that declares no order, as calculations do: "30d 99.9" is the same as "99.9 30d".

import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { TAKEN, type ValueContext, type ValueKind, type ValueSource } from '../../values/kind.ts'
import { matchLabels, onlyFit } from '../../values/labelled-values.ts'
import { beginningsOf } from '../../values/leading.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import type { Clock, Quantity } from '../../values/types.ts'
import { blankOut, valuesIn } from '../../values/values.ts'
import { defined, type Raw } from '../call.ts'
import type { Subcommand } from '../command.ts'
import type { Context } from '../context.ts'
import type { Options } from '../option.ts'
import { noSuchOption } from '../subcommand.ts'
import { isSlip } from './typos.ts'

interface Spotted {
  readonly raw: Raw
  /** The text without the values. */
  readonly left: string
  /** Those that no option has taken. */
  readonly quantities: readonly Quantity[]
  /** Options whose value was only what nothing else claimed. */
  readonly guessed: readonly string[]
  /** Options whose value was known by the words beside it. */
  readonly named: readonly string[]
}

/** The options in the order in which they look for values: first for those that are certainly theirs, then for what is left. */
const spottingOrder = cachePerObject(
  (options: Options): readonly { name: string; kind: ValueKind<unknown>; sure: boolean }[] => {
    const guessing = Object.entries(options).map(([name, { kind }]) => ({ name, kind, sure: false }))
    const earlyFirst = guessing.toSorted((a, b) => Number(b.kind.early ?? false) - Number(a.kind.early ?? false))
    return [...earlyFirst.map(({ name, kind }) => ({ name, kind, sure: true })), ...guessing]
  },
)

/**
 * The values that options find in a text, and the text without them.
 *
 * @param given options that have a value already, and are skipped
 * @param all the option that takes the rest looks for values too. On a typed line it usually just gets what the others leave.
 */
export function takeSpots(
  options: Options,
  text: string,
  origin: ValueSource['origin'],
  given: Raw = {},
  all = origin === 'sentence',
): Spotted {
  const raw: Record<string, string> = { ...given }
  let left = text
  const declared = Object.entries(options)
  const ownSplitter =
    origin === 'line' ? Object.values(options).find(({ kind }) => kind.quantities)?.kind.quantities : undefined
  let quantities = (ownSplitter ?? quantitiesIn)(text)
  const guessed: string[] = []
  const named: string[] = []
  const unfilled = (): Options => Object.fromEntries(declared.filter(([name]) => raw[name] === undefined))
  const labelled = matchLabels(unfilled(), { text, whole: text, origin, sure: true, quantities })
  for (const { name, kind, sure } of spottingOrder(options)) {
    if (raw[name] !== undefined || !kind.spot || (kind.rest && !all)) continue
    // Some kinds search the text itself, and would find a window in "quarter past 2pm".
    const hidden = ownSplitter && !kind.quantities ? quantities.filter((each) => each.kind === 'clock') : []
    const passage = { text: blankOut(left, hidden, TAKEN), whole: text, origin, sure, quantities }
    const mayGuess = !sure && origin === 'sentence'
    const assignedQuantity = labelled.get(name) ?? (mayGuess ? onlyFit(name, unfilled(), passage) : undefined)
    const spots = kind.spot({ ...passage, assignedQuantity })
    if (spots.length === 0) continue
    raw[name] = spots.flatMap((spot) => spot.text.trim() || []).join(';')
    if (!sure && !kind.rest) guessed.push(name)
    if (sure && kind.known) named.push(name)
    // What an option has taken is overwritten with `TAKEN`, so no other option finds it and all positions stay the same.
    left = blankOut(left, spots, TAKEN)
    quantities = quantities.filter(({ from, to }) => !left.slice(from, to).includes(TAKEN))
  }
  return { raw, left: left.replaceAll(/\u0001+/g, ' '), quantities, guessed, named }
}

/** The names of the required options that have no value yet. */
export const missingOf = (subcommand: Subcommand, raw: Raw): readonly string[] => [
  ...Object.entries(subcommand.options).flatMap(([name, { needed }]) =>
    needed && raw[name] === undefined ? [name] : [],
  ),
  ...(subcommand.lacks?.(raw) ?? []),
]

export function withoutQuantities(sentence: string): string {
  const found = quantitiesIn(sentence)
  return [0, ...found.map(({ to }) => to)].map((from, at) => sentence.slice(from, found[at]?.from)).join(' ')
}

/** The values of a typed line, and its words that are no value. Throws a Refusal if a value is left over. */
export function spotValues(subcommand: Subcommand, unnamed: string, named: Raw): { raw: Raw; left: string } {
  const { options, example } = subcommand
  const names = Object.keys(options)
  const restOption = names.find((name) => options[name]?.kind.rest && named[name] === undefined)
  if (restOption && names.length === 1) return { raw: defined({ [restOption]: unnamed.trim() }), left: '' }
  const { raw, left: rest, quantities } = takeSpots(options, unnamed, 'line', named)
  const left = rest.replace(/^[\s,;:.?!]+|[\s,;:.?!]+$/g, '')
  if (left === '') return { raw, left }
  if (restOption) return { raw: { ...raw, [restOption]: rest.trim() }, left: '' }
  // A mistyped option, such as `windw=28` or `windw:28`, is refused.
  const [, stray] =
    matchesOf(rest, /(?<!\S)([a-z][a-z0-9-]*)([=:])\S/g).find(
      ([, name = '', sign]) => sign === '=' || names.some((each) => isSlip(name, each)),
    ) ?? []
  if (stray !== undefined && names.length > 0) throw noSuchOption(stray, options, example)
  // Words between values ("99.9 over 30 days") say what the values say; a value that has no place is a mistake.
  const [unplaced] = quantities
  if (unplaced === undefined && Object.keys(raw).length > 0) return { raw, left }
  throw new Refusal(
    'left-over',
    `I don't know what ${quoted(unplaced?.text ?? left)} means here. Leave it out${names.length > 0 ? ', or say it another way' : ''}.`,
    example ?? '/nines help',
  )
}

const isBlank = (text: string): boolean => text.trim() === ''

/** Whether a text is one whole value of an option. Which day or zone it means doesn't matter here. */
export function isValueOf(option: Options[string], text: string, { now }: Clock): boolean {
  const { kind } = option
  // Only the library could tell a topic or a term, and no other kind needs more than the clock.
  if (kind.rest && !kind.spot) return false
  const context: ValueContext = { asker: { now, person: '' }, thread: {}, zones: { get: async () => undefined } }
  if (unlessRefused(() => kind.read(text, context as Context)) !== undefined) return true
  // "This month" can't be read before it's pinned.
  return kind.pin !== undefined && isBlank(takeSpots({ option }, text, 'line', {}, true).left.replaceAll(';', ''))
}

/** The longest value that a text begins with: "this month" in "this month 47m". Without one, the words that the option will refuse. */
export function longestValue(name: string, text: string, options: Options, clock: Clock): string {
  const option = options[name] as Options[string]
  if (option.kind.rest && !option.kind.spot) return beforeOtherValues(text, options)
  const found = [text, ...beginningsOf(text).slice(1).toReversed()].find((words) => isValueOf(option, words, clock))
  const [first = text] = text.split(/\s/, 1)
  return found ?? (option.kind.rest ? text : first)
}

/** Any words may be a topic, so in "topics=dns 09:00" they end where only other options' values follow. */
function beforeOtherValues(text: string, options: Options): string {
  const isBeforeValues = (words: string): boolean =>
    isBlank(takeSpots(options, text.slice(words.length), 'line').left)
  return beginningsOf(text).find(isBeforeValues) ?? text
}

const WEEK_SECONDS = 7 * 86_400

/**
 * Whether the words after a named value are clearly another option's, as in "99.5 window=220h 47m", where the values come in their usual order.
 * The units of one length get smaller, as in "1h 30m". So "10m 47m" is two values, unless the second is too short for a window.
 */
export function isSecondValue(
  first: { name: string; value: string },
  second: { name: string; value: string },
): boolean {
  if (first.name === 'window') return true
  const [one] = valuesIn(first.value)
  const [other, third] = valuesIn(second.value)
  if (one?.kind !== 'length' || other?.kind !== 'length' || third || other.from > 0) return false
  if (second.name === 'window') return other.value >= WEEK_SECONDS && other.value > one.value
  const unitOf = (length: string): string => length.replace(/^[\d. ]+/, '')
  return other.value >= one.value || unitOf(first.value) === unitOf(second.value)
}
