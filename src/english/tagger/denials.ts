// Spots words that take a whole outage back: it was a drill, a false alarm, or didn't touch the team's service.

import { join } from 'node:path'
import { chancesOf, type LinearModel } from '../../math/regression.ts'
import { REVIEW_TRAINING } from '../../runtime/paths.ts'
import { openModels } from '../../runtime/weights.ts'
import { hashOf, mix } from '../models/tokens.ts'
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

const NEGATIONS = ['not', "'t", 'no', 'never', 'none', 'nothing', 'nobody', 'wasnt', 'isnt'].map((word) => hashOf(word))

/** A negation turns the words after it around: "not real" takes an outage back, and "not a drill" confirms it. */
export function denialFeatures(clause: string): number[] {
  const tokens = tokensOf(clause).slice(0, MOST_TOKENS)
  const negation = tokens.findIndex(({ word }) => NEGATIONS.includes(word))
  const scoped = tokens.flatMap(({ word, stem }, at) =>
    negation >= 0 && at > negation ? [mix(8, word), mix(9, stem)] : [mix(10, word), mix(11, stem)],
  )
  return [...new Set([...gistFeatures(clause), ...scoped])]
}

export function deniesOutage(text: string): boolean {
  const [model] = openModels(DENIAL_WEIGHTS).models as [LinearModel]
  return denialClauses(text).some((clause) => (chancesOf(model, denialFeatures(clause))[1] ?? 0) >= LEAST_CHANCE)
}
