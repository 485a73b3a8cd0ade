// Tells whether a language model's answer rests on the times or the share that were heard, and so needs their condition.
//
// The model has the thread itself, so a value that somebody typed is only a quote. In doubt, an answer gets the condition.

import type { ScannedValue } from '../../../declarations/values.ts'
import { ASKS_DEPLOY } from '../../../values/review/words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { words as wordsIn } from '../../../values/scan/words.ts'
import { clockText } from '../../slo/incident-time.ts'
import type { Copy } from './copy.ts'
import { sourcesOf } from './quotes.ts'

/** What an answer uses of what was heard. Each includes those before it. */
export type Reliance = 'times' | 'share' | 'budget'

/** A verdict needs no figure. */
const OF_BUDGET = ['budget', 'budgets', 'slo', 'slos', 'sla', 'target', 'availability', 'uptime', 'cost']
/** Smaller numbers count the steps or the things that an answer lists. */
const SMALL = 12

export function relianceOf(words: string, question: string, copy: Copy): Reliance | undefined {
  if (wordsIn(`${question}\n${words}`).some((word) => OF_BUDGET.includes(word))) return 'budget'
  if (ASKS_DEPLOY.test(question)) return 'share'
  const { from = 0, to = 0, percent = 0, start, end } = sourcesOf(copy)
  const typed = copy.items.flatMap(({ text }) => scan(text))
  const isOfOutage = ({ kind, value }: ScannedValue): boolean =>
    kind === 'length' ? value * 1000 === to - from : kind !== 'number' && Math.abs(value * 100 - percent) < 0.5
  const figures = scan(words).filter((figure) => {
    const { kind, value } = figure
    if (['time', 'range', 'day', 'period'].includes(kind) || Number.isNaN(value)) return false
    if (kind === 'number' && (value <= SMALL || words[figure.from - 1] === ':')) return false
    return isOfOutage(figure) || !typed.some((each) => each.kind === kind && each.value === value)
  })
  if (figures.some(({ kind }) => kind !== 'length')) return 'share'
  const guessed = [start && !start.isTyped && from, end && !end.isTyped && to]
  const hasGuess = guessed.some((at) => at && words.includes(clockText(at, copy.review.clock.zone).replace(/^0/, '')))
  return figures[0] || hasGuess ? 'times' : undefined
}
