// Lists the corrections that wait in a thread, however long. Its figures only count them for a day, but a verdict waits for them.

import type { Context } from '../../../declarations/context.ts'
import type { OpenPart } from '../../slo/open-parts.ts'
import { OPEN_TEXTS } from '../../slo/unlogged-budget.ts'
import { partsOfCopy } from '../facts/open-parts.ts'
import { proposals } from './proposals.ts'

export async function partsOfCorrections(context: Context): Promise<OpenPart[]> {
  const at = context.asker.now.epochMilliseconds
  const waiting = context.thread.waiting?.map((each) => (each.proposal?.outages ? each : { ...each, at }))
  const copy = await proposals.withProposals({ ...context, thread: { ...context.thread, waiting } })
  const parts = await partsOfCopy(copy, ({ proposed }) => proposed?.instead[0] !== undefined)
  return parts.map((part) => ({ ...part, what: OPEN_TEXTS.correction }))
}
