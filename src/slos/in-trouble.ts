// Picks the SLOs that are in trouble, for a channel that sees too many to list.

import type { Turn } from '../record/receipt.ts'
import { type Budget, isUntracked } from './budget.ts'
import { decide, leavesEnough, loadStandings, type Verdict } from './verdict.ts'

export const MOST_TROUBLED = 10

/** Each with what its balance may not show, as a sentence. */
export type Troubles = ReadonlyMap<Budget, string>

const REMARKS: Readonly<Record<Verdict['answer'], string>> = {
  no: 'Its gate is closed.',
  depends: "I can't say whether it may deploy.",
  yes: '',
}

/** Today that's whatever keeps a gate from being open by its budget. In another period, it's a budget that may have been spent. */
export async function findTroubles(budgets: readonly Budget[], isToday: boolean, turn: Turn): Promise<Troubles> {
  if (!isToday) {
    const spent = budgets.filter((each) => !isUntracked(each) && !leavesEnough(each, each.spent.most, null))
    return new Map(spent.map((each) => [each, '']))
  }
  const slos = budgets.map(({ slo }) => slo)
  const verdicts = (await loadStandings(turn, slos, turn.context.allowsOverrides, budgets)).map(decide)
  const troubled = verdicts.filter(({ ground }) => ground.kind !== 'enough' && ground.kind !== 'words')
  return new Map(troubled.map(({ budget, answer }) => [budget, REMARKS[answer]]))
}

export function troubleCountText(troubled: number, all: number): string {
  if (troubled === 0) return `I have no trouble on record for any of the ${all} SLOs that I can show here.`
  const worst = troubled > MOST_TROUBLED ? ` These are the ${MOST_TROUBLED} with the least budget left.` : ''
  return `${troubled} of ${all} SLOs ${troubled === 1 ? 'is' : 'are'} in trouble.${worst}`
}
