// Which of the library's failures a cause describes. The weights are learned from `weights/training/causes`.

import { crc32 } from 'node:zlib'
import type { Context } from '../../../core/context.ts'
import type { Concept } from '../../../core/services/library.ts'
import { addScores, chancesOf, type LinearModel } from '../../../lib/math/regression.ts'
import { weightsPath } from '../../../lib/runtime/paths.ts'
import { openModels } from '../../../lib/runtime/weights.ts'
import { keywords } from '../../../lib/search/terms.ts'

export const CAUSE_WEIGHTS = weightsPath('causes')
/** Only this many characters of a cause are read, since it has named its failure by then. */
const LONGEST = 1000

/** Hashes each distinct word for the model. The empty word is the bias, which every cause has. */
const featuresOf = (words: readonly string[]): number[] => [...new Set(['', ...words])].map((each) => crc32(each))

/** Turns a cause into the hashed keywords that the model reads. After changing this, run `npm run learn -- causes`. */
export function causeFeatures(cause: string): number[] {
  return featuresOf(keywords(cause.slice(0, LONGEST)))
}

/**
 * A failure's score gains this much if the cause names the failure. A team's own entry has no learned weights, so this
 * bonus is its whole score.
 */
const NAMED = { ours: 0.3, teams: 1 }
/** If one of the library's failures scores at least this, we assume without asking that the cause describes it. */
export const LIKELY = 0.5
/** How many failures a reply names or offers. */
export const MOST_OFFERED = 3

/**
 * Ranks the library's failures by how well they fit a cause, the likeliest first. Other kinds of entry are left out,
 * because a component that the cause only mentions, such as backups, isn't what went wrong.
 */
export function rankFailures(
  cause: string,
  { library }: Pick<Context, 'library'>,
): readonly { readonly entry: Concept; readonly score: number }[] {
  const { head, models } = openModels(CAUSE_WEIGHTS)
  const scores = new Map<Concept, number>()
  const add = (id: string | undefined, score: number): void => {
    const entry = library.concept(id ?? '')
    if (entry?.kind === 'failure') scores.set(entry, (scores.get(entry) ?? 0) + score)
  }
  for (const [at, chance] of chancesOf(models[0] as LinearModel, causeFeatures(cause)).entries())
    add(head.names?.[at], chance)
  for (const id of library.mentioned(cause)) add(id, library.concept(id)?.isTeams ? NAMED.teams : NAMED.ours)
  return [...scores].map(([entry, score]) => ({ entry, score })).sort((a, b) => b.score - a.score)
}

/** The library's failure that a cause describes, if one is likely enough. */
export function conceptFor(cause: string, context: Pick<Context, 'library'>): Concept | undefined {
  const [best] = rankFailures(cause, context)
  return best && best.score >= LIKELY ? best.entry : undefined
}

/** Smaller chances make no difference, and a report may hold thousands of causes. */
const LEAST_CHANCE = 0.03

/** The chances of the failures that some keywords may describe, by the learned weights alone. That takes microseconds. */
export function failureChances(words: readonly string[]): Map<string, number> {
  const { head, models } = openModels(CAUSE_WEIGHTS)
  const chances = new Map<string, number>()
  chancesOf(models[0] as LinearModel, featuresOf(words)).forEach((chance, at) => {
    if (chance >= LEAST_CHANCE) chances.set(head.names?.[at] ?? '', chance)
  })
  return chances
}

/** How much more some keywords speak for any other failure than for this one, in log odds. It's 0 if they speak for this one. */
export function leadOver(id: string, words: readonly string[]): number {
  const { head, models } = openModels(CAUSE_WEIGHTS)
  const model = models[0] as LinearModel
  const scores = new Float64Array(model.classes)
  const features = words.map((word) => crc32(word))
  addScores(model, features, scores)
  const ownScore = scores[head.names?.indexOf(id) ?? -1] ?? 0
  return Math.max(...scores) - ownScore
}

/** The reply says that it's a guess and has the next two on buttons, so it may lead with less than an even chance. */
const WORTH_A_GUESS = 0.25

type Ranked = ReturnType<typeof rankFailures>

/**
 * The failure to offer as a guess: the likeliest, if it scores well enough. A short cause scores low on all, so then it's
 * one of the nearest whose title begins with a word of the cause.
 */
export function worthAGuess(failures: Ranked, cause: string): Ranked[number] | undefined {
  const [best] = failures
  if (best && best.score >= WORTH_A_GUESS) return best
  const causeWords = keywords(cause)
  return failures.slice(0, MOST_OFFERED).find(({ entry }) => causeWords.includes(keywords(entry.title)[0] ?? ''))
}
