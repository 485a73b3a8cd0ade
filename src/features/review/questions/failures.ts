// Which of the library's failures a cause describes. The weights are learned from `training/reviews/causes`.

import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import type { Concept } from '../../../content/entry.ts'
import type { Context } from '../../../declarations/context.ts'
import { chancesOf, type Model } from '../../../math/regression.ts'
import { REVIEW_TRAINING } from '../../../runtime/paths.ts'
import { openModels } from '../../../runtime/weights.ts'
import { keywords } from '../../../values/review/keywords.ts'

export const CAUSE_WEIGHTS = join(REVIEW_TRAINING, 'causes/weights.bin')
/** Only this many characters of a cause are read, since it has named its failure by then. */
const LONGEST = 1000

/** After a change, run `npm run learn -- causes`. */
export function causeFeatures(cause: string): number[] {
  return [...new Set(['', ...keywords(cause.slice(0, LONGEST))])].map((each) => crc32(each))
}

/** What a failure's score gains if the cause names it. A team's own entry has no learned weights, so that's its whole score. */
const NAMED = { ours: 0.3, teams: 1 }
/** From this score on, a failure is taken for the cause's without asking. */
export const LIKELY = 0.5

/** The likeliest first. A part that the cause only mentions, such as backups, isn't what went wrong. */
export function failuresIn(
  cause: string,
  { library }: Pick<Context, 'library'>,
): readonly { readonly entry: Concept; readonly score: number }[] {
  const { head, models } = openModels(CAUSE_WEIGHTS)
  const scores = new Map<Concept, number>()
  const add = (id: string | undefined, score: number): void => {
    const entry = library.concept(id ?? '')
    if (entry?.kind === 'failure') scores.set(entry, (scores.get(entry) ?? 0) + score)
  }
  for (const [at, chance] of chancesOf(models[0] as Model, causeFeatures(cause)).entries())
    add(head.names?.[at], chance)
  for (const id of library.mentioned(cause)) add(id, library.concept(id)?.isTeams ? NAMED.teams : NAMED.ours)
  return [...scores].map(([entry, score]) => ({ entry, score })).sort((a, b) => b.score - a.score)
}

export function entryFor(cause: string, context: Pick<Context, 'library'>): Concept | undefined {
  const [best] = failuresIn(cause, context)
  return best && best.score >= LIKELY ? best.entry : undefined
}

/**
 * Like `entryFor`, for thousands of causes. The library's search takes milliseconds for each, so this only looks for all words of a
 * failure's name, and else goes by the learned weights.
 */
export function createFailureFinder({ library }: Pick<Context, 'library'>): (cause: string) => Concept | undefined {
  const { head, models } = openModels(CAUSE_WEIGHTS)
  const names = library.concepts
    .filter(({ kind }) => kind === 'failure')
    .flatMap((entry) => [entry.title, ...entry.aliases].map((name) => ({ entry, words: keywords(name) })))
    .filter(({ words }) => words.length > 1)
  const byFirstWord = Map.groupBy(names, ({ words }) => words[0])
  return (cause) => {
    const causeWords = new Set(keywords(cause.slice(0, LONGEST)))
    const [named] = [...causeWords]
      .flatMap((word) => byFirstWord.get(word) ?? [])
      .filter(({ words }) => words.every((word) => causeWords.has(word)))
      .sort((a, b) => b.words.length - a.words.length)
    if (named) return named.entry
    const likely = chancesOf(models[0] as Model, causeFeatures(cause)).findIndex((chance) => chance >= LIKELY)
    const entry = library.concept(head.names?.[likely] ?? '')
    return entry?.kind === 'failure' ? entry : undefined
  }
}
