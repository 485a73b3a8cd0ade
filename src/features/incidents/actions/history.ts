// Reads from the log when an action was first due, how often its day has moved, and when it was open.

import { compact } from '../../../core/reply.ts'
import { countText } from '../../../lib/format/numbers.ts'
import { firstIdOf, type Progress } from '../../../store/entries.ts'
import { CONVERTED } from '../../../store/migrations/30-record/logged.ts'
import type { AuditEntry, Entry } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Reader } from '../../record/reader.ts'

type Step = Omit<AuditEntry, 'before' | 'after'> & { readonly before: Progress; readonly after: Progress }

/** Each action's changes of day or state, in order. */
export type History = ReadonlyMap<string, readonly Step[]>

export const NO_HISTORY: History = new Map()

/** It takes one query, or none if no entry is an action. */
export async function loadHistory(
  entries: readonly Entry[],
  { queries, workspace }: Pick<Reader, 'queries' | 'workspace'>,
): Promise<History> {
  const action = [...new Set(entries.flatMap((entry) => (entry.kind === 'action' ? firstIdOf(entry) : [])))]
  if (action.length === 0) return NO_HISTORY
  const auditEntries = await queries.find('entry', { workspace, action, isWaiting: false })
  const steps = auditEntries
    .filter(({ before, after }) => before && after)
    .sort((a, b) => a.sequence - b.sequence || a.nth - b.nth) as readonly Step[]
  return Map.groupBy(steps, ({ after }) => firstIdOf(after))
}

/** Leaves out each Undo, and the change that it undid. */
function withoutUndone(steps: readonly Step[]): Step[] {
  const undone = new Set(steps.map(({ undoes }) => undoes))
  return steps.filter(({ change, undoes }) => undoes === null && !undone.has(change))
}

/**
 * When the action was first due, and how often it got another day. A time without any day is no move.
 * Undefined unless it has had another day than it has now.
 */
export function slipOf(action: Entry, history: History): { firstDue: string; moves: number } | undefined {
  const steps = history.get(firstIdOf(action))
  if (!steps) return undefined
  const days = compact([steps[0]?.before.due, ...withoutUndone(steps).map(({ after }) => after.due), action.due])
  const [firstDue, ...later] = days.filter((day, at) => day !== days[at - 1])
  if (firstDue === undefined || (later.length === 0 && action.due !== null)) return undefined
  return { firstDue, moves: later.length }
}

const timesText = (count: number): string => ['once', 'twice'][count - 1] ?? `${countText(count)} times`

/** Such as "first 7 May, moved twice". Empty if the action has only had the day that it has now. */
export function slipText(action: Entry, history: History): string {
  const slip = slipOf(action, history)
  if (!slip) return ''
  const { firstDue, moves } = slip
  const year = firstDue.slice(0, 4)
  const day = `${dateText(Date.parse(firstDue), 'UTC')}${action.due?.startsWith(year) ? '' : ` ${year}`}`
  // Version 1 kept no earlier days, so it may have moved before the upgrade too.
  const isPartial = action.id.startsWith(CONVERTED)
  return compact([
    firstDue !== action.due && `${isPartial ? 'first recorded' : 'first'} ${day}`,
    moves > 0 && `moved ${isPartial ? 'at least ' : ''}${timesText(moves)}`,
  ]).join(', ')
}

/** Whether an action existed and was open at some time. False if the log doesn't tell, as for one that was closed before the upgrade. */
export function wasOpenAt(action: Entry, time: Ms, history: History): boolean {
  // An older review may have been typed in or imported later, and its day shows that the action existed.
  const firstDue = slipOf(action, history)?.firstDue ?? action.due
  const wasDueBefore = firstDue !== null && Date.parse(firstDue) + DAY_MS <= time
  if (action.addedAt >= time && (action.isDone || !wasDueBefore)) return false
  const next = withoutUndone(history.get(firstIdOf(action)) ?? []).find(({ at }) => at > time)
  return !(next?.before ?? action).isDone
}
