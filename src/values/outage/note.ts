// Finds the note of a report: the words that give no value, as they were typed.

import { phrasesIn } from './clauses.ts'
import { type Placement, placeValues } from './place.ts'
import { AUDIENCE } from './roles.ts'
import { foreignWords } from './vocabulary.ts'

/** Words that finish a value, and so aren't the start of a note. */
const AFTER_VALUE =
  /^(?:[\s,;:.)]+|[–—-] |(?:(?:not |un)?planned(?:=\w+)?|(?:scheduled )?maintenance(?: window)?$|counts$|each$|of (?:all |the |our )*(?:users|customers|traffic|requests)|(?:on|for|against)(?= {2}))\b)*/i

const DIRECTION = /^ (?:longer|shorter|sooner|faster|quicker|less|more|later|earlier)\b/i

/** The words that give no value: whole phrases, and what follows the last value of one. */
export function noteOf(written: string, text: string, used: readonly Placement[], isTyped: boolean): string {
  const phrases = phrasesIn(text)
  const parts = phrases.map(({ from, to }, at) => {
    const usedInRange = used.filter(({ value }) => from <= value.from && value.from < to)
    const last = usedInRange.at(-1)
    const isSaid = (words: string): boolean => (isTyped ? /\S/.test(words) : foreignWords(words).length > 0)
    if (!last) {
      const phrase = text.slice(from, to)
      const isAfter = isTyped || from > (used[0]?.value.from ?? 0)
      return isAfter && isSaid(phrase.replace(AFTER_VALUE, '')) ? written.slice(from, to) : ''
    }
    if (last.role === 'deducted') return ''
    const head = text.slice(from, usedInRange[0]?.value.from)
    const direction = last.role === 'difference' ? DIRECTION.exec(text.slice(last.value.to, to))?.[0] : undefined
    const end = last.value.to + (direction?.length ?? 0)
    const start = end + (AFTER_VALUE.exec(text.slice(end, to))?.[0].length ?? 0)
    const tail = text.slice(start, to)
    // "30% of logins failed" is all one value.
    const isOfValue =
      last.role === 'spared' || (last.role === 'hit' && (!isTyped || (at > 0 && foreignWords(tail).length === 0)))
    return `${isTyped && last.role !== 'spared' && foreignWords(head).length > 0 ? head : ''}${!isOfValue && isSaid(tail) ? ` ${written.slice(start, to)}` : ''}`
  })
  return parts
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
