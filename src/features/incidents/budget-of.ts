// Gives an incident its budget, whether that's of a saved SLO or of a target that only its review has.

import type { Incident } from '../../store/record.ts'
import { FIRST_REVISION } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { badNewsFor, findIncidents, type Reader, sloOf } from '../record/reader.ts'
import { type Budget, computeBudget, loadBudget, tryBudget } from '../slos/budget.ts'
import { periodAt } from '../slos/objective.ts'

/** Its saved SLO, or else one with an empty id that stands for its own target. Undefined if it has neither. */
export function objectiveOf(incident: Incident, reader: Reader): SloRow | undefined {
  const { workspace, place, objective, service } = incident
  if (incident.slo !== null || !objective) return sloOf(incident, reader)
  const name = service ?? ''
  return {
    workspace,
    place,
    id: '',
    key: '',
    name,
    zone: reader.clock.zone,
    shared: 0,
    setBy: '',
    since: 0,
    ...FIRST_REVISION,
    ...objective,
  }
}

/** The budget that an incident counts against, today unless a period is given. Undefined if it has no target. Today's may have a `problem`. */
export async function loadBudgetOf(incident: Incident, reader: Reader, period?: Period): Promise<Budget | undefined> {
  const slo = objectiveOf(incident, reader)
  if (slo?.id !== '') return slo && (period ? loadBudget(reader, slo, period) : tryBudget(reader, slo))
  const incidents = await findIncidents(reader, { review: incident.review, slo: null, service: incident.service })
  const badNews = await badNewsFor(reader, incidents)
  return computeBudget({ slo, period: period ?? periodAt(slo, reader.clock.now), incidents, badNews, now: reader.now })
}
