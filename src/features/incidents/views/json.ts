// Writes a review as the JSON of an answer.

import { z } from 'zod'
import { isoText } from '../../../values/time-text.ts'
import { incidentFields, incidentJson, serviceOf } from '../../record/describe.ts'
import { balanceFields, balanceJson } from '../../slos/budget-json.ts'
import { loadBudgetOf } from '../budget.ts'
import { costFields, costJson } from '../cost-text.ts'
import { entriesJson, entryFields } from '../entries/describe.ts'
import { PARTS, type Part } from '../options.ts'
import { stateFields, stateJson } from '../postmortem/state.ts'
import { gapsOf, type View } from './view.ts'

export const reviewedFields = incidentFields.extend({ detected: z.string().optional() })

export const reviewAnswer = z.strictObject({
  type: z.literal('review'),
  part: z.enum(PARTS),
  title: z.string().optional(),
  zone: z.string().optional(),
  /** The number of the earlier incident, or null if somebody has said that it repeats none. */
  repeats: z.number().nullable().optional(),
  incidents: z.array(reviewedFields),
  lines: z.array(entryFields),
  missing: z.array(z.string()),
  postmortem: stateFields.optional(),
  /** Of its first incident's SLO, today, with whatever is unconfirmed. */
  budget: balanceFields.optional(),
  costs: z.array(costFields).optional(),
})
export type ReviewJson = z.infer<typeof reviewAnswer>

/** The review's incidents as JSON. Only the first one of each service gets the time of the detection. */
export function incidentsJson({ incidents, detectedAt, reader }: View): z.infer<typeof reviewedFields>[] {
  return incidents.map((incident) => {
    const name = serviceOf(incident, reader)
    const json = incidentJson(incident, name, reader.now)
    const isFirstOfService = incident === incidents.find((each) => serviceOf(each, reader) === name)
    return isFirstOfService && detectedAt !== undefined ? { ...json, detected: isoText(detectedAt) } : json
  })
}

export async function reviewJson(part: Part, view: View): Promise<ReviewJson> {
  const { incidents, entries, unsorted, title, costs, reader } = view
  const [first] = incidents
  const budget = first && (await loadBudgetOf(first, reader))
  const known = costs.filter((cost) => !cost.budget.problem)
  return {
    type: 'review',
    part,
    ...(title !== undefined && { title }),
    zone: reader.clock.zone,
    ...(view.repeated && { repeats: view.repeated[0]?.number ?? null }),
    incidents: incidentsJson(view),
    lines: entriesJson([...entries, ...(part === 'notes' ? unsorted : [])], view.history),
    missing: gapsOf(view).map(({ what }) => what),
    ...(view.postmortem && { postmortem: stateJson(view.postmortem) }),
    ...(budget && { budget: balanceJson(budget, budget.spent.seen) }),
    ...(known.length > 0 && { costs: known.map(costJson) }),
  }
}
