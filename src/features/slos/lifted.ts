// Finds the SLOs whose freeze is lifted because a change stops counting an outage. That's a decision, as an override is.

import type { Edit, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { countsOn } from '../record/counts-on.ts'
import { inOrder, type Reader } from '../record/reader.ts'
import { computeBudget, tryBudgets } from './budget.ts'
import { BRIEF_WAIT_MS } from './measured/series.ts'
import { stricter } from './policies.ts'
import { decide, leavesEnough, loadStandings, type Standing } from './verdict.ts'

export type Discounting = Edit<'incident'> & { readonly before: Incident }

const isCounted = (version: Incident | null): boolean => version?.counts === 'yes' && !version.isRemoved

/** It excludes an outage, marks it as planned or removes it. A joined one lives on in another. */
export const stopsCounting = (edit: Edit<'incident'>): edit is Discounting =>
  isCounted(edit.before) && !isCounted(edit.after) && !edit.after?.joinedInto

/** It's a no, or the outages that the budget counts leave too little. Dismissing one with all its figures gives as much back as excluding it. */
function isFrozen(
  standing: Standing,
  edits: readonly Discounting[],
  side: 'before' | 'after',
  reader: Reader,
): boolean {
  const { budget } = standing
  const others = budget.incidents.filter(({ id }) => !edits.some(({ before }) => before.id === id))
  const versions = edits
    .flatMap((edit) => edit[side] ?? [])
    .filter((each) => !each.isRemoved && countsOn(each, budget.slo, reader))
  const incidents = inOrder([...others, ...versions])
  const then = computeBudget({ ...budget, incidents })
  const isSpent = !then.problem && !leavesEnough(then, then.spent.seen, stricter(standing).minimum)
  return isSpent || decide({ ...standing, budget: then }).answer === 'no'
}

/** The edits may be saved already. An override runs out, so it plays no part. */
export async function liftedFreezes(edits: readonly Discounting[], reader: Reader): Promise<SloRow[]> {
  const slos = reader.slos.filter(({ id }) => edits.some(({ before }) => before.slo === id))
  if (slos.length === 0) return []
  const budgets = await tryBudgets(reader, slos, { waitMs: BRIEF_WAIT_MS })
  return (await loadStandings(reader, slos, false, budgets))
    .filter((each) => isFrozen(each, edits, 'before', reader) && !isFrozen(each, edits, 'after', reader))
    .map(({ budget }) => budget.slo)
}
