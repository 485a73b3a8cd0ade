// Beside guests or another company, the model only has the channel's own. What needs more goes to the member alone, without the model.

import { isOfCompany } from '../core/access/checks.ts'
import { confinedFor, isConfined, type Strangers } from '../core/access/viewer.ts'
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
