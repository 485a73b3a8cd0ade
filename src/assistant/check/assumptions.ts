// Finds the figures that a language model's text only assumes, as in "if it lasts 20 minutes". Nobody takes those for facts.

import { scan } from '../../values/scan/scan.ts'
import { words } from '../../values/scan/words.ts'
import { speaksOfBudget } from './common-figures.ts'

const ASSUMING = ['if', 'assuming', 'assume', 'suppose', 'supposing', 'say']

/** A figure counts if each clause that has it is an assumption. What's left of a budget never is one. */
export function assumedFigures(text: string): string[] {
  const clauses = text.replace(/\{=[^{}]*\}/g, '…').split(/[.,;:!?](?:\s|$)|\n/)
  const mentions = clauses.flatMap((clause) =>
    scan(clause).map(({ text: figure, from }) => ({
      figure,
      isAssumed:
        words(clause.slice(0, from).toLowerCase()).some((word) => ASSUMING.includes(word)) && !speaksOfBudget(clause),
    })),
  )
  return [...Map.groupBy(mentions, ({ figure }) => figure)].flatMap(([figure, all]) =>
    all.every(({ isAssumed }) => isAssumed) ? figure : [],
  )
}
