// Finds mistyped numbers ("47mni", "3O days") and unknown words in a command ("/budget 99.9 43m banana").
//
// Ignoring a mistyped number would change the answer, so it's refused. Names with digits ("p99", "eu-west-1") are fine. An unknown
// word is pointed out, because it may have been meant as a value.

import { distance } from '../../lib/format/distance.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { isStop, stem, words } from '../../lib/search/words.ts'
import { isoDay } from '../../values/day.ts'
import { onlyQuantity } from '../../values/quantity.ts'
import { nearestUnit } from '../../values/scan/lengths.ts'
import { compile, matchesOf } from '../../values/scan/patterns.ts'
import type { Command, Subcommand } from '../command.ts'

interface TypoReason {
  /** What is wrong with it, as the end of a sentence. */
  readonly why: string
  readonly expects: string
  /** What it was probably meant to be. */
  readonly near?: string
}

export interface MistypedValue extends TypoReason {
  /** What is to be mended; and the word that it is a part of, as it was typed. */
  readonly text: string
  readonly shown: string
}

const NUMBER = 'a number with its unit, such as 47min, 1h30m, 30d or 30%'
const DAY = 'a day with times, such as 2026-11-20 14:02-14:49'

const UNREAD = "isn't a number I can read"
/** After these a number is a value, whatever stands behind it. */
const MEASURED = /(?:\d\S* (?:out )?of|(?<!\p{L})(?:down for|lasted|lasting|took|last|past))\s+$/iu

/** How far back that is looked for, in characters. */
const REACH = 24

const TOKEN = /[^\s;()<>|=]+/g
const EDGES = /^[\p{P}~≈+−]+(?<![#@$_])|[\p{P}~≈]+(?<!%)$/gu
/** Counted places, classes of status codes, and round the clock. */
const NAME = /^(?:\d+(?:st|nd|rd|th)|[1-5]xx(?:s|es)?|24x7)$/iu
const ISO_DAY = /^\d{4}-\d{2}-\d{2}$/
const PERIOD = /^\d{4}-(?:\d{2}|[qQ]\d|[wW]\d{1,2})$/
const POSSIBLE = /-(?:0[1-9]|1[0-2]|[qQ][1-4]|[wW](?:0?[1-9]|[1-4]\d|5[0-3]))$/
/** Parts that are joined: an id, a version, an address. */
const JOINED = /^[\p{L}\p{N}]+(?:[-_/.:][\p{L}\p{N}]+)+$/u
const ONE_NUMBER = /^\d+(?:[.,]\d+)?\p{L}/u
const OTHER_DIGIT = /(?![0-9])\p{Nd}|[²³¼½¾]/u
/** Letters that look like digits, beside one. */
const DIGIT_LOOK_ALIKE = /(?<=\d)[oOlI](?=[\doOlI]|(?:\s?\p{L}+)?$)/gu

/** Whether a text is one quantity and nothing else. */
const isQuantity = (text: string): boolean => onlyQuantity(text)?.text === text

/** Mends a mistyped quantity: "3O" is "30", and "47mni" gets the nearest unit. */
function guessQuantity(token: string): string | undefined {
  const digits = token.replace(DIGIT_LOOK_ALIKE, (letter) => (letter.toLowerCase() === 'o' ? '0' : '1'))
  if (digits !== token && isQuantity(digits)) return digits
  const [, count = '', word = ''] = /^(.*\d)[-_']?(\p{L}+)$/u.exec(digits) ?? []
  const unit = nearestUnit(word)
  return unit !== undefined && isQuantity(`${count} ${unit}`) ? `${count} ${unit}` : undefined
}

/**
 * Finds the first mistyped number, such as "47mni" or "3 mnths", in `leftover`, which is the message without its values.
 * @param isStrict any word that begins with a digit is meant as a value, as on a typed line
 */
export function findMistypedValue(message: string, leftover: string, isStrict: boolean): MistypedValue | undefined {
  if (!/\p{N}/u.test(leftover)) return undefined
  const typed = message.match(TOKEN)?.map((each) => each.replace(EDGES, '')) ?? []
  const typedWords = new Set(typed)
  for (const { 0: whole, index } of matchesOf(leftover, TOKEN)) {
    const text = whole.replace(EDGES, '')
    if (!/^\p{N}/u.test(text) || NAME.test(text)) continue
    // A value may have been cut out of a word, so this finds the whole word as it was typed.
    const word = typedWords.has(text) ? text : (typed.find((each) => each.includes(text)) ?? text)
    const endsAnotherValue = /[\p{L}\p{N}][.,:/]?$/u.test(word.slice(0, word.indexOf(text)))
    const at = message.indexOf(word)
    const before = message.slice(Math.max(0, at - REACH), at)
    const fault = faultOf(text, endsAnotherValue, isStrict || MEASURED.test(before))
    if (fault) return { text, shown: word, ...fault }
    // The number itself is fine, but the word after it may be a mistyped unit, as in "3 mnths".
    const [spaced = '', next = ''] = /^\d+ (\p{L}{4,})/u.exec(leftover.slice(index, index + REACH)) ?? []
    const unit = isStop(next.toLowerCase()) ? undefined : nearestUnit(next)
    if (unit !== undefined)
      return { text: spaced, shown: spaced, near: `${text} ${unit}`, why: UNREAD, expects: NUMBER }
  }
  return undefined
}

/**
 * Why a word that begins with a digit can't be ignored. Undefined if it can.
 * @param isRest whether the number before it has been read without it: "3,5" as 3
 */
function faultOf(text: string, endsAnotherValue: boolean, isStrict: boolean): TypoReason | undefined {
  if (ISO_DAY.test(text)) {
    if (!isoDay(text)) return { why: "isn't a real date", expects: DAY }
    return isStrict ? { why: 'is a day without times', expects: DAY, near: `${text} 14:02-14:49` } : undefined
  }
  if (PERIOD.test(text)) {
    if (!isStrict && POSSIBLE.test(text)) return undefined
    return {
      why: "isn't a month, quarter or week I can use here",
      expects: 'one such as 2026-11, 2026-Q4 or 2026-W47',
    }
  }
  if (isStrict && /^\d\d?:\d\d:\d\d$/.test(text))
    return { why: 'could be a length or a time of day', expects: NUMBER }
  if (OTHER_DIGIT.test(text)) return { why: 'has digits other than 0 to 9', expects: NUMBER }
  return numberFaultOf(text, endsAnotherValue, isStrict)
}

/** The fault of "47mni", or of the "30d" in "99.9,30d". A count may be said twice, and plain words may have values beside the point. */
function numberFaultOf(text: string, endsAnotherValue: boolean, isStrict: boolean): TypoReason | undefined {
  if (isQuantity(text)) {
    const isAmbiguous = endsAnotherValue || (isStrict && !/^\d+$/.test(text))
    const expects = 'spaces between numbers, and a point for decimals'
    return isAmbiguous ? { why: 'could be one number or several', expects } : undefined
  }
  const near = guessQuantity(text)
  if (near !== undefined) return { why: UNREAD, expects: NUMBER, near }
  return isStrict && ONE_NUMBER.test(text) && !JOINED.test(text) ? { why: UNREAD, expects: NUMBER } : undefined
}

/** The refusal for a mistyped number. It suggests the likely value, or says what is expected. */
export function refuseMistyped({ shown, near, why, expects }: MistypedValue, example: string): Refusal {
  const hint = near === undefined ? ` I need ${expects}.` : ` Did you mean ${near}?`
  return new Refusal('unread-number', `${quoted(shown)} ${why}.${hint}`, example)
}

/**
 * What is said of outages, targets and values of any kind beside their numbers. These carry meaning, unlike stop words, which are known
 * beside them; they only need not be told to be unread.
 */
const USUAL_WORDS: ReadonlySet<string> = new Set(
  `downtime outage incident degraded broken unavailable offline slo sla target objective goal availability uptime budget error failed failure bad good
  window period rolling sliding trailing calendar total today yesterday past previous currently around roughly approximately almost nearly
  further left long against assume during since less least service team user customer request traffic call month quarter week year day hour minute second`
    .split(/\s+/)
    .map(stem),
)

/** A word, or several that are written as one: "checkout-api", "p99". */
const WORD = /(?<![\p{L}\p{N}_])\p{L}[\p{L}\p{N}_'’-]+/gu

/** Digits that no value has taken and that are no part of a word: "#25", "1.2.3". */
const STRAY = /^\P{L}*\d/u

/** From so many known words for each value on, a line is a sentence, in which names and circumstances stand for themselves. */
const WORDY = 2

interface Known {
  readonly stems: ReadonlySet<string>
  /** What the kinds of the subcommand's options know their values by. */
  readonly beside: RegExp | undefined
}

/** Made when a line of the subcommand first has a word beside its values. */
const knownBy = new WeakMap<Subcommand, Known>()

function knownOf(subcommand: Subcommand, asked: readonly string[]): Known {
  const options = Object.entries(subcommand.options)
  const texts = [
    ...asked,
    subcommand.about,
    ...options.flatMap(([name, { about, kind }]) => [name, about, kind.name]),
  ]
  const patterns = options.flatMap(([, { kind }]) => kind.words ?? [])
  return {
    stems: new Set(texts.flatMap(words).map(stem)),
    beside: patterns.length === 0 ? undefined : new RegExp(`(?<!\\p{L})(?:${patterns.join('|')})(?!\\p{L})`, 'giu'),
  }
}

/** Whether one of the subcommand's options knows its value by the last of these words, as a yearly rate does by "per year". */
export const isLabel = (phrase: string, { options }: Subcommand): boolean =>
  Object.values(options).some(({ kind }) => kind.words && compile(`(?:^| )(?:${kind.words})$`, 'iu').test(phrase))

/** Whether a word only says what a value of the subcommand is. Unlike the words of its sentences, it asks for nothing else. */
export function saysWhatValueIs(word: string, subcommand: Subcommand): boolean {
  const isOptionName = Object.keys(subcommand.options).some((name) => stem(name) === stem(word))
  return USUAL_WORDS.has(stem(word)) || isOptionName || isLabel(word, subcommand)
}

/**
 * The words of a line that nothing has read, in order and each once. A sentence, which says more than values and their names, has none.
 *
 * @param left what is left of the line without its values
 * @param values how many values were found in it
 */
export function unreadWords(
  command: Command,
  name: string,
  leftover: string,
  values: number,
): { words: readonly string[]; isSentence: boolean } {
  const subcommand = command.subcommands[name]
  const leftoverWords = leftover.match(WORD)
  const digits = (leftover.match(TOKEN) ?? [])
    .map((each) => each.replace(EDGES, ''))
    .filter((each) => STRAY.test(each) && !NAME.test(each))
  if (!subcommand || !leftoverWords) return { words: digits, isSentence: false }
  const { stems, beside } = knownBy.getOrInsertComputed(subcommand, () =>
    knownOf(subcommand, command.asked[name] ?? []),
  )
  const isKnown = (word: string): boolean => isStop(word) || USUAL_WORDS.has(stem(word)) || stems.has(stem(word))
  const rest = beside ? leftover.replace(beside, ' ') : leftover
  const unread = (rest.match(WORD) ?? []).filter((word) => !words(word).every(isKnown))
  const isSentence = leftoverWords.length - unread.length > WORDY * values
  return { words: isSentence ? [] : [...new Set([...unread, ...digits])], isSentence }
}

/** Whether a word is the name with a slip in it: "pratice". Short names are a slip away from words that people mean. */
export const isSlip = (word: string, name: string): boolean =>
  word.toLowerCase() !== name && word.length > 3 && distance(word.toLowerCase(), name, 1) <= 1
