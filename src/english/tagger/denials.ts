// Spots words that take a whole outage back: it was a drill, a false alarm, or didn't touch the team's service.

import { join } from 'node:path'
import { chancesOf, type LinearModel } from '../../math/regression.ts'
import { REVIEW_TRAINING } from '../../runtime/paths.ts'
import { openModels } from '../../runtime/weights.ts'
import { EDGE, hashOf, mix } from '../models/tokens.ts'
import { tokensOf } from './features.ts'
import { gistFeatures } from './gist.ts'
import { MOST_TOKENS } from './parts.ts'

export const DENIAL_WEIGHTS = join(REVIEW_TRAINING, 'denials/weights.bin')

/** Leaving a real outage out does more harm than counting a drill. */
const LEAST_CHANCE = 0.7

const LONGEST_WHOLE = 70

/** A denial is a few words beside a report, so each clause is judged by itself, and a short message as a whole too. */
export function denialClauses(text: string): string[] {
  const lower = text.toLowerCase()
  const all = new Set([...lower.split(/[,.:;!?] /), ...(lower.length <= LONGEST_WHOLE ? [lower] : [])])
  return [...all].filter((clause) => clause.trim())
}

const hashesOf = (words: string): number[] => words.split(' ').map((word) => hashOf(word))
const NEGATIONS = hashesOf("not 't no never none nothing nobody wasnt isnt")
/** The "no" in "no it was real" is an answer, and negates nothing. */
const SUBJECTS = hashesOf('it its this that thats we i')

/** A negation turns the rest of its clause around: "not real" takes an outage back, and "not a drill" confirms it. */
export function denialFeatures(text: string): number[] {
  const tokens = tokensOf(text).slice(0, MOST_TOKENS)
  const negations = tokens.filter(
    ({ word }, at) => NEGATIONS.includes(word) && !SUBJECTS.includes(tokens[at + 1]?.word ?? EDGE),
  )
  const scoped = tokens.flatMap(({ word, stem, clause, from }) =>
    negations.some((each) => each.clause === clause && each.from < from)
      ? [mix(8, word), mix(9, stem)]
      : [mix(10, word), mix(11, stem)],
  )
  return [...new Set([...gistFeatures(text), ...scoped])]
}

export function deniesOutage(text: string): boolean {
  const [model] = openModels(DENIAL_WEIGHTS).models as [LinearModel]
  return denialClauses(text).some((clause) => (chancesOf(model, denialFeatures(clause))[1] ?? 0) >= LEAST_CHANCE)
}
