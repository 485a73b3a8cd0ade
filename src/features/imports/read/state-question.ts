// Asks which of a column's values mean that the service was down, and reads the answer, whether it's pressed or typed.
//
// The answer is a query string with a meaning for each value, such as "crit=down&warn=up". A value that is still being asked
// about has an empty one, which is how a typed answer knows the values.

import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { ValueKind } from '../../../values/kind.ts'
import type { Column } from '../../../values/table/columns.ts'
import { ImportQuestion } from '../../../values/table/problems.ts'
import { note } from '../../slos/options.ts'
import { firstFew } from './first-few.ts'
import { DOWN, wordsOf } from './states.ts'

export type Meaning = 'up' | 'down'

/** Any further values get a question of their own. */
const MOST_ASKED = 10
const LONGEST_VALUE = 60

/** Values with the same key share their meaning. */
export const stateKey = (value: string): string => value.slice(0, LONGEST_VALUE).toLowerCase()

/** The meanings that the asker has given, by `stateKey`. */
export function readMeanings(answer: string | undefined): ReadonlyMap<string, Meaning> {
  const entries = [...new URLSearchParams(answer)]
  return new Map(entries.filter((entry): entry is [string, Meaning] => entry[1] === 'up' || entry[1] === 'down'))
}

function withMeaning(answer: string | undefined, values: readonly string[], meaning: Meaning | ''): string {
  const meanings = new URLSearchParams(answer)
  for (const value of values) meanings.set(stateKey(value), meaning)
  return meanings.toString()
}

/** The answer in which the values of `down` mean down, and the rest of `asked` don't. */
const withOnlyDown = (answer: string | undefined, asked: readonly string[], down: readonly string[]): string =>
  withMeaning(withMeaning(answer, asked, 'up'), down, 'down')

const valueText = (value: string): string => quoted(value, 40)

/** The label of each button, by its answer. */
function choicesFor(asked: readonly string[], answer: string | undefined): Record<string, string> {
  const all = withMeaning(answer, asked, 'down')
  const none = withMeaning(answer, asked, 'up')
  if (asked.length === 1) return { [all]: 'It was down', [none]: "It wasn't down" }
  if (asked.length === 2) {
    const each = asked.map((value) => [withOnlyDown(answer, asked, [value]), `Only ${valueText(value)}`])
    return { ...Object.fromEntries(each), [all]: 'Both', [none]: 'Neither' }
  }
  // There's no room for each combination, so a press settles one value, and the rest are asked about again.
  const each = asked.map((value) => [withMeaning(answer, [value], 'down'), valueText(value)])
  return { ...Object.fromEntries(each), [all]: 'All of them', [none]: 'None of them' }
}

/**
 * @param values all of the column's values
 * @param unclear those without a meaning yet
 */
export function askForMeanings(
  column: Column,
  values: readonly string[],
  unclear: readonly string[],
  answer: string | undefined,
): ImportQuestion {
  const asked = unclear.slice(0, MOST_ASKED)
  const askedText = listText(asked.map(valueText))
  const which = asked.length === values.length ? 'Which of them mean' : `Which of ${askedText} mean`
  const question = `${asked.length === 1 ? `Does ${askedText} mean` : which} that the service was down?`
  const shown = `${quoted(column.name)} has ${listText(firstFew(values.map(valueText), MOST_ASKED))}.`
  return new ImportQuestion('states', `${shown} ${question}`, choicesFor(asked, answer), withMeaning(answer, asked, ''))
}

/** The words that an answer may have around its values, as in "only CRIT means down". */
const FILLER = ['only', 'just', 'mean', 'means', 'is', 'are', 'it', 'was', 'down', 'of', 'them']

/** The values that a typed answer calls down. Undefined if it says anything else, which might be a "not". */
function valuesNamed(text: string, asked: readonly string[]): readonly string[] | undefined {
  const isNamedBy = (words: readonly string[], value: string): boolean =>
    words.every((word) => wordsOf(value).includes(word) || FILLER.includes(word)) &&
    words.some((word) => wordsOf(value).includes(word) && !FILLER.includes(word))
  const named: string[] = []
  for (const part of text.split(/[,;&]| and | or /i).filter((each) => each.trim())) {
    const words = wordsOf(part)
    const exact = asked.filter((value) => wordsOf(value).join() === words.join())
    const fitting = exact.length > 0 ? exact : asked.filter((value) => isNamedBy(words, value))
    const isKnownDown = fitting.length === 0 && words.length === 1 && DOWN.test(words.join())
    if (fitting.length !== 1 && !isKnownDown) return undefined
    named.push(...fitting)
  }
  return named.length > 0 ? named : undefined
}

function withTyped(text: string, before: string, agrees = false): string | undefined {
  const asked = [...new URLSearchParams(before)].flatMap(([value, meaning]) => (meaning ? [] : value))
  if (asked.length === 0) return undefined
  const named = valuesNamed(text, asked)
  if (named) return withOnlyDown(before, asked, named)
  const said = wordsOf(text)
    .filter((word) => !FILLER.includes(word))
    .join(' ')
  if (said === 'all' || said === 'both') return withMeaning(before, asked, 'down')
  if (said === 'none' || said === 'neither') return withMeaning(before, asked, 'up')
  if (asked.length > 1) return undefined
  if (said === "wasn't" || said === 'no') return withMeaning(before, asked, 'up')
  return agrees || wordsOf(text).join(' ') === 'it was down' ? withMeaning(before, asked, 'down') : undefined
}

export const meanings: ValueKind<string> = {
  ...note,
  takesWords: true,
  complete: (text, before) => withTyped(text, before, text.toLowerCase() === 'yes'),
}
