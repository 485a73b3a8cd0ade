// Picks the SLOs that are in trouble, for a channel that sees too many to list.

import type { Turn } from '../record/confirmation.ts'
import { type Budget, isUntracked } from './budget.ts'
import { decide, leavesEnough, loadStandings, type Verdict } from './verdict.ts'

const MOST_LISTED = 10

export interface Digest {
  /** Says how many there are. */
  readonly lead: string
  /** Those to list, each with what its balance may not show. */
  readonly remarks: ReadonlyMap<Budget, string>
}

const REMARKS: Readonly<Record<Verdict['answer'], string>> = {
  no: 'Its gate is closed.',
  depends: "I can't say whether it may deploy.",
  yes: '',
}

/** Today that's whatever keeps a gate from being open by its budget. In another period, it's a budget that may have been spent. */
async function findTroubles(budgets: readonly Budget[], isToday: boolean, turn: Turn): Promise<Digest['remarks']> {
  if (!isToday) {
    const spent = budgets.filter((each) => !isUntracked(each) && !leavesEnough(each, each.spent.feared, null))
    return new Map(spent.map((each) => [each, '']))
  }
  const slos = budgets.map(({ slo }) => slo)
  const standings = await loadStandings(turn, slos, turn.context.allowsOverrides, budgets)
  const verdicts = standings.map((standing) => decide({ ...standing, freezes: [] }))
  const troubled = verdicts.filter(({ ground }) => ground.kind !== 'enough' && ground.kind !== 'words')
  return new Map(troubled.map(({ budget, answer }) => [budget, REMARKS[answer]]))
}

function countText(troubled: number, all: number): string {
  if (troubled === 0) return `I have no trouble on record for any of the ${all} SLOs that I can show here.`
  const worst = troubled > MOST_LISTED ? ` These are the ${MOST_LISTED} with the least budget left.` : ''
  return `${troubled} of ${all} SLOs ${troubled === 1 ? 'is' : 'are'} in trouble.${worst}`
}

/** @param worstFirst by what's left */
export async function troubleDigest(worstFirst: readonly Budget[], isToday: boolean, turn: Turn): Promise<Digest> {
  const troubles = await findTroubles(worstFirst, isToday, turn)
  return { lead: countText(troubles.size, worstFirst.length), remarks: new Map([...troubles].slice(0, MOST_LISTED)) }
}

/** For a question about a figure, which the others have too. Undefined if all fit. */
export function worstDigest(worstFirst: readonly Budget[]): Digest | undefined {
  if (worstFirst.length <= MOST_LISTED) return undefined
  const lead = `These ${MOST_LISTED} of ${worstFirst.length} SLOs have the least budget left.`
  return { lead, remarks: new Map(worstFirst.slice(0, MOST_LISTED).map((each) => [each, ''])) }
}
