// Says on a confirmation that its change has left too little budget for a deploy.

import { WORKSPACE } from '../../store/audience.ts'
import type { Edit, Incident } from '../../store/record.ts'
import { countsOn } from '../record/counts-on.ts'
import type { Reader } from '../record/reader.ts'
import { isRunning } from '../record/size.ts'
import { type Budget, computeBudget, mayTouch } from '../slos/budget.ts'
import { loadPolicies, quotedPolicy, stricter } from '../slos/policies.ts'
import { EXAMPLE_POLICY } from '../slos/policy-words.ts'
import { leavesEnough, onlyHereText } from '../slos/verdict.ts'

const CLOSED = '\nThat leaves too little budget for a deploy.'

function budgetBefore(edits: readonly Edit<'incident'>[], budget: Budget, reader: Reader): Budget {
  const others = budget.incidents.filter(({ id }) => !edits.some(({ after }) => after?.id === id))
  const earlier = edits.flatMap(({ before }) =>
    before && !before.isRemoved && countsOn(before, budget.slo, reader) ? before : [],
  )
  return computeBudget({ ...budget, incidents: [...others, ...earlier] })
}

/** Whether the edits end or reopen an outage, or take what's left across the line that a deploy needs. */
export async function turnsVerdict(
  edits: readonly Edit<'incident'>[],
  budget: Budget,
  reader: Reader,
): Promise<boolean> {
  const runs = (incident: Incident | null): boolean => incident !== null && isRunning(incident, reader.now)
  if (edits.some(({ before, after }) => runs(before) !== runs(after))) return true
  if (budget.problem) return false
  const { slo } = budget
  const minimum = slo.id === '' ? null : stricter((await loadPolicies([slo], reader))(slo)).minimum
  const earlier = budgetBefore(edits, budget, reader)
  return (['logged', 'seen'] as const).some(
    (what) => leavesEnough(earlier, earlier.spent[what], minimum) !== leavesEnough(budget, budget.spent[what], minimum),
  )
}

/**
 * Empty unless the edits have closed the gate or logged an outage while it's closed, or only this place's budget is spent. Only the
 * SLO's own channel gets its policy.
 */
export async function closedGateText(
  edits: readonly Edit<'incident'>[],
  budget: Budget,
  reader: Reader,
): Promise<string> {
  const { slo, period, now } = budget
  const counted = edits.filter(
    ({ after }) => after?.counts === 'yes' && !after.isRemoved && mayTouch(after, period, now),
  )
  if (slo.id === '' || budget.problem || counted.length === 0) return ''
  const policy = stricter((await loadPolicies([slo], reader))(slo))
  const isEnough = (each: Budget): boolean => leavesEnough(each, each.spent.logged, policy.minimum)
  if (isEnough(budget)) {
    const onlyHere = !leavesEnough(budget, budget.spent.seen, policy.minimum) && onlyHereText([budget], reader)
    return onlyHere ? `\n${onlyHere}` : ''
  }
  if (!counted.some(({ after }) => after?.isLogged)) return ''
  const wasClosed = !isEnough(budgetBefore(edits, budget, reader))
  if (wasClosed && counted.every(({ before }) => before?.isLogged)) return ''
  if (policy.place === WORKSPACE) return `${CLOSED} The workspace's policy needs ${policy.minimum}% left.`
  if (slo.place !== reader.viewer.place) return CLOSED
  return `${CLOSED} ${quotedPolicy(policy, reader.viewer) ?? (policy.minimum === null ? EXAMPLE_POLICY : '')}`.trimEnd()
}
