// Opens the learned weights for questions with numbers.

import { join } from 'node:path'
import type { LinearModel } from '../../math/regression.ts'
import { ROOT } from '../../runtime/paths.ts'
import { openModels } from '../../runtime/weights.ts'

export const LINES = join(ROOT, 'training/messages')
export const weightsFile = join(LINES, 'weights.bin')

export interface LearnedModels extends Models {
  readonly judge: readonly number[]
}

export function openWeights(): LearnedModels {
  const { head, models } = openModels(weightsFile)
  const [wanted, roles, speech] = models as [LinearModel, LinearModel, LinearModel]
  return { wanted, roles, speech, judge: head.judge }
}

export interface Models {
  readonly wanted: LinearModel
  readonly roles: LinearModel
  readonly speech: LinearModel
}
