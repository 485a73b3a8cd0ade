// Tells whether a phrase calls an outage planned work, which spends no budget.

import type { TextRange } from '../types.ts'
import { blankOut } from '../values.ts'
import { CAUSE, phrasesIn } from './clauses.ts'
import { foreignWords, isCommonWord, withoutValues } from './vocabulary.ts'

export const PLANNED = /\b(?:planned|scheduled|maintenance)\b/i
const UNPLANNED =
  /\b(?:(?:not|(?:was|is)n'?t) (?:\w+ )?(?:planned|scheduled|maintenance)|planned[=:] ?(?:no|false)|unplanned|unscheduled|counts|(?:does|should|must|to) count|count (?:it|that|this))\b/i
const NOT_COUNTED = /(?:n'?t|\bnot) (?:be )?count|\bexclude\b/i
/** Planned work that didn't go as planned, or that is only a part of the outage. */
const NOT_QUITE =
  /\b(?:after|outside|before|past|beyond|over(?:ran|run)?|wrong|bad|botched|partly|mostly|half|some)\b/i
/** All that may stand before the word, if it's the outage that was planned. */
const OF_OUTAGE =
  /^(?:\P{L}|\b(?:theservice|log|record|add|mark|please|can you|oh|sorry|actually|what if|if|it|it's|that|that's|this|one|which|we|had|was|were|is|been|all|of|an?|the|as|on|for|from|at|with|and|but|plus|then|another|inside|within|down(?:time)?|outage|incident|users|requests)\b)*$/iu

/** The "no" of "maintenance no. 5" and "no. of replicas" stands for "number". */
const ANSWERED_NO = new RegExp(
  String.raw`(?:${PLANNED.source} )?${PLANNED.source}[:?]? (?:no(?!\. ?(?:of |\S*\d))|false)(?=$|[,;.:\n]| (?:[-–—(]|[\d.]+%))`,
  'gi',
)

/**
 * "Planned: no" and "planned? no" as one word of the same length, so that their mark starts no note and no new clause.
 * "Postmortem scheduled: no" isn't about the outage, and stays.
 * @param taken places that something else has read, such as the SLO's name
 */
export const withAnsweredPlanned = (text: string, taken: readonly TextRange[]): string =>
  text.replace(ANSWERED_NO, (words, at: number) => {
    const before = blankOut(text, taken).slice(phrasesIn(text).find(({ to }) => at < to)?.from, at)
    return OF_OUTAGE.test(withoutValues(before)) ? 'unplanned'.padStart(words.length) : words
  })

/** The scanner takes no "one" for a number, but in "3 hours, one of them planned" it is. The text keeps its length. */
export const withPlannedHour = (text: string): string =>
  PLANNED.test(text)
    ? ['hours, one of', 'hours of which one w', 'hours, of which one w'].reduce(
        (each, said) => each.replace(said, said.replace('one', ' 1h')),
        text,
      )
    : text

/** In "since 14:00 planned" the first word belongs to the time, unlike in "since the maintenance". A value is "·" by now. */
const withoutEdgeWords = (bare: string): string =>
  ['since', 'until', 'till'].reduce((rest, word) => rest.replaceAll(`${word}  ·`, '·'), bare)

/** In "postmortem scheduled" and "maintenance script crashed" the word belongs to something else. */
export function plannedIn(phrase: string): boolean | 'doubt' | undefined {
  if (!/plan|schedul|maint|count|exclude/i.test(phrase)) return undefined
  // Planned work that is named as the cause may still have led to an unplanned outage.
  if (CAUSE.test(phrase)) return /\b(?:planned|scheduled) (?:maintenance|work)/i.test(phrase) ? 'doubt' : undefined
  const isPlain = foreignWords(phrase.replace(/\w+n'?t\b/gi, '')).every(isCommonWord)
  if (NOT_COUNTED.test(phrase)) return isPlain || undefined
  if (UNPLANNED.test(phrase)) return isPlain || /unplanned/i.test(phrase) ? false : undefined
  const [word] = PLANNED.exec(phrase) ?? []
  if (word === undefined) return undefined
  const [before = '', after = ''] = withoutEdgeWords(withoutValues(phrase)).split(word)
  if (!/planned/i.test(word) && foreignWords(after.trim().split(' ')[0] ?? '').length > 0) return undefined
  // "It was planned" is clear, but "it was planned and overran" and "one of them was planned" aren't.
  if (OF_OUTAGE.test(before)) return NOT_QUITE.test(after) || before.includes('one of') ? 'doubt' : true
  return /maintenance|(?:planned|scheduled) (?:work|downtime|window)/i.test(phrase) && !/\bno\b/i.test(before)
    ? 'doubt'
    : undefined
}
