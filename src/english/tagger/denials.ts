// Spots words that take a whole outage back: it was a drill, a false alarm, or didn't touch the team's service.

import { join } from 'node:path'
import { chancesOf, type LinearModel } from '../../math/regression.ts'
import { REVIEW_TRAINING } from '../../runtime/paths.ts'
import { openModels } from '../../runtime/weights.ts'
import { gistFeatures } from './gist.ts'
import { LIKELY } from './parts.ts'

export const DENIAL_WEIGHTS = join(REVIEW_TRAINING, 'denials/weights.bin')

export function deniesOutage(text: string): boolean {
  const [model] = openModels(DENIAL_WEIGHTS).models as [LinearModel]
  return text.trim() !== '' && (chancesOf(model, gistFeatures(text))[1] ?? 0) >= LIKELY
}
