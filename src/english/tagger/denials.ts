// Spots words that take a whole outage back: it was a drill, a false alarm, or didn't touch the team's service.

import { join } from 'node:path'
import { chancesOf, type LinearModel } from '../../math/regression.ts'
import { REVIEW_TRAINING } from '../../runtime/paths.ts'
import { openModels } from '../../runtime/weights.ts'
import { gistFeatures } from './gist.ts'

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

export function deniesOutage(text: string): boolean {
  const [model] = openModels(DENIAL_WEIGHTS).models as [LinearModel]
  return denialClauses(text).some((clause) => (chancesOf(model, gistFeatures(clause))[1] ?? 0) >= LEAST_CHANCE)
}
