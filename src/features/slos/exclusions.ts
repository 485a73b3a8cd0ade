// Finds out whether a result rests on excluded outages, and says so. It never gives who decided or why, so any channel may read it.

import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { most, type Ratio, sub, ZERO } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { type Budget, computeBudget } from './budget.ts'
import { decide, type Verdict } from './verdict.ts'

const MOST_NAMED = 5

export const excludedIn = ({ incidents }: Budget): Incident[] => incidents.filter(({ counts }) => counts === 'excluded')

export const asCounted = (incident: Incident): Incident => ({ ...incident, counts: 'yes' })

/** A budget with the outages in it that were marked as planned afterwards. */
export type Lowered = Pick<Verdict, 'budget' | 'replanned'>

export const leftOutOf = ({ budget, replanned = [] }: Lowered): Incident[] => [...excludedIn(budget), ...replanned]

/** Undefined if it leaves nothing out. */
function withExclusionsCounted(lowered: Lowered): Budget | undefined {
  const { budget } = lowered
  const leftOut = leftOutOf(lowered)
  if (leftOut.length === 0) return undefined
  const incidents = budget.incidents.map((each) => (leftOut.includes(each) ? asCounted(each) : each))
  return computeBudget({ ...budget, incidents })
}

/** The seconds of budget that these excluded outages would add if they counted. */
export function spentIfCounted(budget: Budget, excluded: readonly Incident[]): Ratio {
  if (excluded.length === 0) return ZERO
  const incidents = budget.incidents.map((each) => (excluded.includes(each) ? asCounted(each) : each))
  return most(ZERO, sub(computeBudget({ ...budget, incidents }).spent.seen, budget.spent.seen))
}

/** Such as "the excluded #1 and #2". */
export function excludedText(names: readonly string[]): string {
  return names.length > MOST_NAMED ? plural(names.length, 'excluded outage') : `the excluded ${listText(names)}`
}

function replannedText(names: readonly string[]): string {
  const which = names.length > MOST_NAMED ? plural(names.length, 'outage') : listText(names)
  return `${which}, which somebody has marked as planned afterwards`
}

const numberOf = ({ number }: Incident): string => `#${number}`

/** @param otherwise what follows "If it counted," */
export function leftOutText({ budget, replanned = [] }: Lowered, otherwise: string): string {
  const excluded = excludedIn(budget)
  const groups = compact([
    excluded.length > 0 && excludedText(excluded.map(numberOf)),
    replanned.length > 0 && replannedText(replanned.map(numberOf)),
  ])
  const them = excluded.length + replanned.length > 1 ? 'they' : 'it'
  return `That leaves out ${groups.join(', and ')}. If ${them} counted, ${otherwise}.`
}

/** The answer that a deploy would get if the excluded outages counted. Undefined unless that's a worse one. */
function answerWithExclusions(verdict: Verdict): 'no' | 'depends' | undefined {
  const budget = verdict.answer !== 'no' && withExclusionsCounted(verdict)
  if (!budget) return undefined
  const { answer } = decide({ ...verdict, budget })
  return answer === 'yes' || answer === verdict.answer ? undefined : answer
}

/** Has the numbers of the incidents that it leaves out if they have changed the verdict, and is empty otherwise. */
export const exclusionsJson = (verdict: Verdict): { excluded?: number[] } =>
  answerWithExclusions(verdict) ? { excluded: leftOutOf(verdict).map(({ number }) => number) } : {}

/** Empty unless an exclusion has changed the verdict. */
export function exclusionCaveat(verdict: Verdict): string {
  const answer = answerWithExclusions(verdict)
  if (!answer) return ''
  return leftOutText(verdict, answer === 'no' ? 'releases would be on hold' : "I couldn't clear a deploy")
}
