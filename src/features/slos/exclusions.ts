// Says which exclusions and overrides a result rests on. Only `loadDecided` gives who decided and why, so any channel may read the rest.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { most, type Ratio, sub, ZERO } from '../../lib/math/rational.ts'
import type { AuditEntry, Incident } from '../../store/record.ts'
import { shortTimeText } from '../../values/time-text.ts'
import type { Turn } from '../record/confirmation.ts'
import { withReadableAuthor } from '../record/reader.ts'
import { type Budget, computeBudget } from './budget.ts'
import { numberOf } from './budget-text.ts'
import { isCurrent } from './figures.ts'
import { hasNewTrouble } from './override-cover.ts'
import { loadOverrides, loadReplanned } from './standing.ts'
import { decide, type Verdict } from './verdict.ts'

const MOST_NAMED = 5

export const excludedIn = ({ incidents }: Budget): Incident[] =>
  incidents.filter(({ counts }) => counts === 'excluded')

export const asCounted = (incident: Incident): Incident => ({ ...incident, counts: 'yes' })

/** A budget with the outages in it that were marked as planned afterwards. */
export type Lowered = Pick<Verdict, 'budget' | 'replanned'>

const leftOutOf = ({ budget, replanned = [] }: Lowered): Incident[] => [...excludedIn(budget), ...replanned]

/** The budget as it would be if these outages counted. */
function withCounted(budget: Budget, leftOut: readonly Incident[]): Budget {
  const incidents = budget.incidents.map((each) => (leftOut.includes(each) ? asCounted(each) : each))
  return computeBudget({ ...budget, incidents })
}

/** The seconds of budget that these excluded outages would add if they counted. */
export function spentIfCounted(budget: Budget, excluded: readonly Incident[]): Ratio {
  if (excluded.length === 0) return ZERO
  return most(ZERO, sub(withCounted(budget, excluded).spent.seen, budget.spent.seen))
}

/** Such as "the excluded #1 and #2". */
export function excludedText(names: readonly string[]): string {
  return names.length > MOST_NAMED ? plural(names.length, 'excluded outage') : `the excluded ${listText(names)}`
}

/** Such as "That leaves out the excluded #1. If it counted, releases would be on hold." `otherwise` is that last clause. */
export function leftOutText({ budget, replanned = [] }: Lowered, otherwise: string): string {
  const excluded = excludedIn(budget)
  const which = replanned.length > MOST_NAMED ? plural(replanned.length, 'outage') : listText(replanned.map(numberOf))
  const groups = compact([
    excluded.length > 0 && excludedText(excluded.map(numberOf)),
    replanned.length > 0 && `${which}, which somebody has marked as planned afterwards`,
  ])
  const them = excluded.length + replanned.length > 1 ? 'they' : 'it'
  return `That leaves out ${groups.join(', and ')}. If ${them} counted, ${otherwise}.`
}

/** The answer that a deploy would get if the excluded outages counted. Undefined unless that's a worse one. */
function answerWithExclusions(verdict: Verdict): 'no' | 'depends' | undefined {
  const leftOut = leftOutOf(verdict)
  if (verdict.answer === 'no' || leftOut.length === 0) return undefined
  const { answer } = decide({ ...verdict, budget: withCounted(verdict.budget, leftOut) })
  return answer === 'yes' || answer === verdict.answer ? undefined : answer
}

/** The `excluded` field, with the numbers of the incidents that would make the verdict worse if they counted. Empty if they wouldn't. */
export const exclusionsJson = (verdict: Verdict): { excluded?: number[] } =>
  answerWithExclusions(verdict) ? { excluded: leftOutOf(verdict).map(({ number }) => number) } : {}

/** Says that the verdict would be worse if the excluded outages counted. Empty if it wouldn't. */
export function exclusionCaveat(verdict: Verdict): string {
  const answer = answerWithExclusions(verdict)
  if (!answer) return ''
  return leftOutText(verdict, answer === 'no' ? 'releases would be on hold' : "I couldn't clear a deploy")
}

const MOST_DETAILED = 3

const whoAndWhy = ({ person, reason }: Pick<AuditEntry, 'person' | 'reason'>): string =>
  `${person && ` by ${mention(person)}`}${reason && ` (${reason})`}`

/** Loads the decisions in three queries at most, and returns what words them for a budget. Who decided, and why, belongs to the SLO's channel. */
export async function loadDecided(budgets: readonly Budget[], turn: Turn): Promise<(budget: Budget) => string> {
  const { queries, workspace, context, clock } = turn
  const ids = budgets.flatMap(excludedIn).map(({ id }) => id)
  const [replannedIn, overrides, entries] = await Promise.all([
    loadReplanned(budgets, turn),
    context.allowsOverrides ? loadOverrides(turn) : [],
    ids.length > 0 ? queries.find('entry', { workspace, incident: ids, act: 'exclude', isWaiting: false }) : [],
  ])
  const latest = new Map(
    entries
      .toSorted((a, b) => a.sequence - b.sequence)
      .map((each) => [each.incident, withReadableAuthor(each, turn)]),
  )

  return (budget) => {
    const details = (decision: Pick<AuditEntry, 'person' | 'reason'> | undefined): string =>
      decision && mayRead(turn.viewer, budget.slo) ? whoAndWhy(decision) : ''
    const excluded = excludedIn(budget)
    const exclusions =
      excluded.length > MOST_DETAILED
        ? [`${plural(excluded.length, 'incident')} were excluded.`]
        : excluded.map(({ id, number }) => `#${number} was excluded${details(latest.get(id))}.`)
    const replanned = replannedIn(budget).map(numberOf)
    const override = isCurrent(budget) && overrides.find(({ id }) => id === budget.slo.id)
    return compact([
      ...exclusions,
      replanned.length > 0 && `Somebody has marked ${listText(replanned)} as planned afterwards.`,
      override && `There's an override until ${shortTimeText(override.until, clock)}${details(override)}.`,
      override && hasNewTrouble(budget, override) && "It doesn't cover what has come up since.",
    ]).join(' ')
  }
}
