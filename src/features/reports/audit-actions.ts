// Finds who gave an action another due day or owner, for the audit log. It gives no words and no owner's name.

import { compact } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { firstIdOf, type Progress } from '../../store/action-progress.ts'
import type { AuditEntry, Entry } from '../../store/record.ts'
import { dueText } from '../../values/due-day.ts'
import { loadHistory } from '../incidents/actions/history.ts'
import { type Actions, loadActions, loadActionsOn, othersFor } from '../incidents/actions/load.ts'
import { entryName, seenIncidentsOf } from '../incidents/entries/describe.ts'
import { findIncidents, type Reader } from '../record/reader.ts'
import type { AuditQuery } from './log-queries.ts'

export interface AuditRow extends AuditEntry {
  /** An action's entry comes with its words, since its rows don't say what it's called today. */
  readonly words?: string
  /** What to call its channel, if that isn't the viewer's. */
  readonly channel?: string | undefined
}

/** After 30 days, it has no owner. */
type Side = Progress & Partial<Pick<Entry, 'owner'>>
type Step = Omit<AuditEntry, 'before' | 'after'> & { readonly before: Side; readonly after: Side }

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

async function loadCovered({ places, slos, isNamed, incident }: AuditQuery, reader: Reader): Promise<Actions> {
  if (incident) {
    const found = incident.id === undefined ? [] : await findIncidents(reader, { id: incident.id })
    return loadActions(reader, { review: found.map(({ review }) => review) })
  }
  const covered = slos.filter(({ place }) => places.includes(place))
  return loadActionsOn(covered, isNamed ? 'none' : othersFor(covered, reader), {}, reader)
}

export async function actionAuditRows(query: AuditQuery, reader: Reader): Promise<AuditRow[]> {
  const { slos, during, before } = query
  const { actions, incidents } = await loadCovered(query, reader)
  const history = await loadHistory(actions, reader)
  const isAsked = ({ at, sequence }: Step): boolean =>
    sequence < (before ?? Infinity) && (!during || (during.from <= at && at < during.to))
  const steps = actions.flatMap((action) =>
    (history.get(firstIdOf(action)) ?? [])
      .filter((step) => isAsked(step) && (hasMoved(step) || hasOtherOwner(step)))
      .map((step) => ({ action, step })),
  )
  return steps.map(({ action, step }) => {
    const seen = seenIncidentsOf(action, incidents, reader)
    const incident =
      seen.find(({ id }) => id === query.incident?.id) ??
      seen.find(({ slo }) => slos.some(({ id }) => id === slo)) ??
      seen[0]
    return {
      ...(step as AuditEntry),
      // Whoever asked when the messages were read didn't make the change.
      person: step.purpose === 'reading' ? '' : step.person,
      slo: incident?.slo ?? null,
      number: incident?.number ?? null,
      words: stepText(step, entryName(action, incidents, reader), reader),
    }
  })
}
