// Finds the language model whose own words people may see.

import type { Context } from '../declarations/context.ts'
import type { Model } from '../declarations/model.ts'

/** Undefined if the workspace has no model, or the operator doesn't let it write. */
export const writerOf = ({ model }: Pick<Context, 'model'>): Model | undefined => (model?.mayWrite ? model : undefined)
