// Beside guests or another company, the model only has the channel's own. What needs more goes to the member alone, without the model.

import { asAnyReader, confinedFor, isConfined, isOfCompany, type Strangers } from '../core/access/viewer.ts'
import type { Context } from '../core/context.ts'
import { withFreshReach } from '../core/run/outsiders.ts'

export interface Member {
  /** It reads all that they may. */
  readonly context: Context
  readonly strangers: Strangers
}

/** Undefined unless the asker may read more than the model, which has `forModel`. */
export async function memberBehind(forModel: Context, asked: Context): Promise<Member | undefined> {
  if (!isConfined(forModel.asker) || isConfined(asked.asker) || !(await isOfCompany(asked.asker))) return undefined
  return { context: withFreshReach(asked), strangers: confinedFor(forModel.asker) }
}

/** The library is cached by its array of terms, so the empty one always has to be the same. */
const NO_TERMS = [] as const

/** The context of the least trusted of those who read along. */
export async function forAllReaders(context: Context): Promise<Context> {
  const asker = await asAnyReader(context)
  return asker === context.asker ? context : { ...context, asker, library: context.library.withTerms(NO_TERMS) }
}
