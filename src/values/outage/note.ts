// Finds the note of a report: the words that give no value, as they were typed.

import { SHORTER } from '../scan/patterns.ts'
import type { TextRange } from '../types.ts'
import { phrasesIn } from './clauses.ts'
import { type Placement, placeValues } from './place.ts'
import { AUDIENCE } from './roles.ts'
import { foreignWords } from './vocabulary.ts'

/** Words that finish a value, and so aren't the start of a note. */
const AFTER_VALUE =
  /^(?:[\s,;:.)]+|[–—-] |(?:(?:not |un)?planned(?:=\w+)?|(?:scheduled )?maintenance(?: window)?$|counts$|each$|of (?:all |the |our )*(?:users|customers|traffic|requests)|(?:on|for|against)(?= {2}))\b)*/i

const DIRECTION = new RegExp(String.raw`^ (?:longer|${SHORTER}|more|later|earlier)\b`, 'i')

interface Report {
  readonly written: string
  /** The same, with what is known to be something else blanked out. */
  readonly text: string
  /** The values that were read, in order. */
  readonly used: readonly Placement[]
  readonly isTyped: boolean
}

/** In a sentence, the usual words of a report are no note. On a typed line any word is. */
const saysSomething = (words: string, { isTyped }: Report): boolean =>
  isTyped ? /\S/.test(words) : foreignWords(words).length > 0

/** In a sentence, a phrase before the first value only leads up to that. */
function noteOfPlainPhrase({ from, to }: TextRange, report: Report): string {
  const { written, text, used, isTyped } = report
  const mayBeNote = isTyped || from > (used[0]?.value.from ?? 0)
  return mayBeNote && saysSomething(text.slice(from, to).replace(AFTER_VALUE, ''), report)
    ? written.slice(from, to)
    : ''
}

/** What follows a phrase's last value, without the words that finish that. */
function noteAfter({ role, value }: Placement, to: number, isFirstPhrase: boolean, report: Report): string {
  const { written, text, isTyped } = report
  const direction = role === 'difference' ? DIRECTION.exec(text.slice(value.to, to))?.[0] : undefined
  const valueEnd = value.to + (direction?.length ?? 0)
  const from = valueEnd + (AFTER_VALUE.exec(text.slice(valueEnd, to))?.[0].length ?? 0)
  const tail = text.slice(from, to)
  // "30% of logins failed" is all one value.
  const isOfImpact = role === 'hit' && (!isTyped || (!isFirstPhrase && foreignWords(tail).length === 0))
  return !isOfImpact && saysSomething(tail, report) ? ` ${written.slice(from, to)}` : ''
}

function noteOfPhrase(phrase: TextRange, isFirstPhrase: boolean, report: Report): string {
  const values = report.used.filter(({ value }) => phrase.from <= value.from && value.from < phrase.to)
  const last = values.at(-1)
  if (!last) return noteOfPlainPhrase(phrase, report)
  if (last.role === 'deducted' || last.role === 'spared') return ''
  const head = report.text.slice(phrase.from, values[0]?.value.from)
  const keepsHead = report.isTyped && foreignWords(head).length > 0
  return (keepsHead ? head : '') + noteAfter(last, phrase.to, isFirstPhrase, report)
}

/** The words that give no value: whole phrases, and what follows the last value of one. */
export function noteOf(written: string, text: string, used: readonly Placement[], isTyped: boolean): string {
  return phrasesIn(text)
    .map((phrase, at) => noteOfPhrase(phrase, at === 0, { written, text, used, isTyped }))
    .join('')
    .replace(/^[\s,;:.]*(?:[–—-] )?|[\s,;]+$/g, '')
    .replace(/^\(([^)]*)\)$/, '$1')
}

/** After the colon a number is text. But a clock range, a share of users or a labelled date there was hardly meant as that. */
export function valuesInNote(note: string): readonly string[] {
  return placeValues(note)
    .filter(
      ({ value, role, before, after }) =>
        value.kind === 'range' ||
        /\b(?:date|day|when|duration|impact|share): $/i.test(before) ||
        ((role === 'hit' || role === 'spared') && AUDIENCE.test(value.text + after)),
    )
    .map(({ value }) => value.text)
}
