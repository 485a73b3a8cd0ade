// Marks the figures that a language model knew by itself, such as a product's limit. It reads them again later, but they back nothing.

import { wholeFigure } from '../model-words.ts'

export function markUnbacked(words: string, figures: readonly string[]): string {
  if (figures.length === 0) return words
  const longestFirst = figures.toSorted((a, b) => b.length - a.length)
  return words.replace(new RegExp(longestFirst.map((each) => wholeFigure(each).source).join('|'), 'g'), '⟦$&⟧')
}

export const withoutMarks = (text: string): string => text.replace(/[⟦⟧]/g, '')

/** A reply may have been cut inside a figure. */
export const withoutUnbacked = (text: string): string => text.replace(/⟦[^⟦⟧]*⟧|⟦\S*|\S*⟧/g, '…')
