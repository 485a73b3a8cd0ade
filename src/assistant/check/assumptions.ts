// Finds the figures that a language model's text only assumes, as in "if it lasts 20 minutes". Nobody takes those for facts.

import { words } from '../../lib/search/words.ts'
import { scan } from '../../values/scan/scan.ts'
import { speaksOfBudget } from './common-figures.ts'

const ASSUMING = ['if', 'assuming', 'assume', 'suppose', 'supposing', 'say']
/** As in "with a quarter affected, say, …". */
const SAID_AFTER = /([^.,;:!?\n]{1,80}), say,/g
const SUM = '\u{FFFC}'

/** Whether a sum is worked out for any such outage, as in "every 10 minutes cost …" and "another 20 minutes would take …". */
function isExample(beforeSum: string): boolean {
  const opening = words(beforeSum.slice(0, scan(beforeSum)[0]?.from)).at(-1) ?? ''
  if (['each', 'every'].includes(opening)) return true
  return ['a', 'an', 'another'].includes(opening) && words(beforeSum).includes('would')
}

/** What's left of a budget is never an assumption, but a sum may give the share of one. */
function isAssumed(clause: string, at: number): boolean {
  const sumAt = clause.indexOf(SUM, at)
  const lead = sumAt < 0 ? clause : clause.slice(0, sumAt)
  if (speaksOfBudget(lead)) return false
  if (words(clause.slice(0, at)).some((word) => ASSUMING.includes(word))) return true
  return sumAt >= 0 && isExample(lead.slice(lead.lastIndexOf(SUM) + 1))
}

/** The scanner takes a quarter for three months. */
const readingsOf = (figure: string): string[] => (figure.endsWith('quarter') ? [figure, '25%'] : [figure])

/** A figure counts if each clause that has it is an assumption. */
export function assumedFigures(text: string): string[] {
  const clauses = text
    .replace(/\{=[^{}]*\}/g, SUM)
    .replace(SAID_AFTER, 'say $1,')
    .split(/[.,;:!?](?:\s|$)|\n/)
  const mentions = clauses.flatMap((clause) =>
    scan(clause).map(({ text: figure, from }) => ({ figure, isAssumed: isAssumed(clause, from) })),
  )
  return [...Map.groupBy(mentions, ({ figure }) => figure)].flatMap(([figure, all]) =>
    all.every((each) => each.isAssumed) ? readingsOf(figure) : [],
  )
}
