// Names the exclusions and the overrides that bear on some budgets.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { AuditEntry } from '../../store/record.ts'
import { shortTimeText } from '../../values/time-text.ts'
import type { Turn } from '../record/confirmation.ts'
import { withReadableAuthor } from '../record/reader.ts'
import type { Budget } from './budget.ts'
import { excludedIn } from './exclusions.ts'
import { isCurrent } from './outlook.ts'
import { hasNewTrouble } from './override-cover.ts'
import { loadOverrides } from './overrides-in-force.ts'
import { loadReplanned } from './replanned.ts'

const MOST_NAMED = 3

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
    entries.toSorted((a, b) => a.sequence - b.sequence).map((each) => [each.incident, withReadableAuthor(each, turn)]),
  )

  return (budget) => {
    const details = (decision: Pick<AuditEntry, 'person' | 'reason'> | undefined): string =>
      decision && mayRead(turn.viewer, budget.slo) ? whoAndWhy(decision) : ''
    const excluded = excludedIn(budget)
    const exclusions =
      excluded.length > MOST_NAMED
        ? [`${plural(excluded.length, 'incident')} were excluded.`]
        : excluded.map(({ id, number }) => `#${number} was excluded${details(latest.get(id))}.`)
    const replanned = replannedIn(budget).map(({ number }) => `#${number}`)
    const override = isCurrent(budget) && overrides.find(({ id }) => id === budget.slo.id)
    return compact([
      ...exclusions,
      replanned.length > 0 && `Somebody has marked ${listText(replanned)} as planned afterwards.`,
      override && `There's an override until ${shortTimeText(override.until, clock)}${details(override)}.`,
      override && hasNewTrouble(budget, override) && "It doesn't cover what has come up since.",
    ]).join(' ')
  }
}
