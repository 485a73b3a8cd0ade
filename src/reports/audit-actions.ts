// Finds who gave an action another due day or owner, for the audit log of the channel that wrote it. It gives no words and no owner's name.

import { compact } from '../core/reply.ts'
import { listText } from '../format/text.ts'
import { loadActions } from '../incidents/actions/load.ts'
import { lineName, seenIncidentsOf } from '../incidents/lines/names.ts'
import type { Reader } from '../record/reader.ts'
import { firstIdOf, PROGRESS, type Progress } from '../store/action-progress.ts'
import type { Entry, Line } from '../store/record.ts'
import { dueText } from '../values/due-day.ts'
import type { AuditQuery } from './log-queries.ts'

/** An action's entry comes with its words, since its rows don't say what it's called today. */
export type AuditEntry = Entry & { readonly words?: string }

/** After 30 days, it has no owner. */
type Side = Progress & Partial<Pick<Line, 'owner'>>
type Step = Omit<Entry, 'before' | 'after'> & { readonly before: Side; readonly after: Side }

const hasMoved = ({ before, after }: Step): boolean => before.due !== null && before.due !== after.due

function hasOtherOwner({ before, after }: Step): boolean {
  if (before.owner !== undefined) return before.owner !== null && before.owner !== after.owner
  // The log has kept it, and nothing else has changed.
  return before.due === after.due && before.isDone === after.isDone
}

function stepText(step: Step, name: string, { clock }: Reader): string {
  const [from, to] = [step.before, step.after].map(({ due }) => (due === null ? 'none' : dueText(due, clock)))
  const what = compact([hasOtherOwner(step) && 'owner', hasMoved(step) && 'due day'])
  return `changed the ${listText(what)} of ${name}${hasMoved(step) ? ` (${from} → ${to})` : ''}`
}

/** It takes three queries, or one if no action has moved. */
export async function actionEntries({ columns, during, before }: AuditQuery, reader: Reader): Promise<AuditEntry[]> {
  const { workspace, place } = columns
  const all = await reader.queries.find('entry', { workspace, place, kind: 'line', act: PROGRESS, isWaiting: false })
  const isAsked = ({ at, sequence }: Entry): boolean =>
    sequence < (before ?? Infinity) && (!during || (during.from <= at && at < during.to))
  const steps = (all.filter((entry) => entry.after && isAsked(entry)) as Step[]).filter(
    (step) => hasMoved(step) || hasOtherOwner(step),
  )
  if (steps.length === 0) return []
  const { actions, incidents } = await loadActions(reader)
  const byId = new Map(actions.map((action) => [firstIdOf(action), action]))
  return steps.flatMap((step) => {
    const action = byId.get(firstIdOf(step.after))
    if (!action) return []
    const incident = seenIncidentsOf(action, incidents, reader).find(
      (each) =>
        each.place === place &&
        (columns.slo ?? each.slo) === each.slo &&
        (columns.number ?? each.number) === each.number,
    )
    if (!incident && (columns.slo ?? columns.number) !== undefined) return []
    return {
      ...(step as Entry),
      // Whoever asked when the talk was read didn't make the change.
      person: step.purpose === 'reading' ? '' : step.person,
      slo: incident?.slo ?? null,
      number: incident?.number ?? null,
      words: stepText(step, lineName(action, incidents, reader), reader),
    }
  })
}
