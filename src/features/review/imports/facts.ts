// Turns facts that a thread or a document states about an incident, such as its phases or severity, into edits.

import { isDeepStrictEqual } from 'node:util'
import { unlessRefused } from '../../../declarations/refusal.ts'
import { listText } from '../../../format/text.ts'
import type { Ms, Phase } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { sortedPhases, splitIntoPhases } from '../../slo/phases.ts'
import { changesBetween, phaseText } from '../record/changes.ts'
import { detectedAt } from '../record/detection.ts'
import { applyEdits, type Edit } from '../record/edits.ts'
import { loggedIncidents, nearestIncident, type Review } from '../record/review.ts'

export type IncidentFact = (
  | { readonly what: 'times'; readonly phases: readonly Phase[] }
  | { readonly what: 'detected'; readonly at: Ms }
  | { readonly what: 'severity' | 'lead' | 'service'; readonly value: string }
) & {
  /** True if the fact has a time or a share that the text doesn't name, so the model worked it out. */
  readonly isInferred?: boolean
}

/**
 * Returns the edits that replace the incidents within a day of these phases, and any without times of day. Other
 * incidents stay. If there's none to replace, the phases become a new incident.
 */
function timesEdits(phases: readonly Phase[], { incidents }: Review): Edit[] {
  const [first] = phases as [Phase]
  const [from, to] = [first.startsAt, phases.at(-1)?.endsAt ?? Number.POSITIVE_INFINITY]
  const same = incidents.filter(
    ({ clocked, startsAt, endsAt }) => !clocked || (startsAt < to + DAY_MS && from - DAY_MS < (endsAt ?? from)),
  )
  const [kept] = [...loggedIncidents({ incidents: same }), ...same]
  if (!kept) return [{ op: 'add-incident', incident: { ...first, phases, number: 0, slo: '', planned: 0, note: '' } }]
  const bare = (all: readonly Phase[]) => all.map(({ startsAt, endsAt, share }) => [startsAt, endsAt, share])
  if (isDeepStrictEqual(bare(sortedPhases(same)), bare(phases))) return []
  const join: Edit[] = same.length > 1 ? [{ op: 'join-incidents', ids: same.map(({ id }) => id) }] : []
  return [...join, { op: 'set-phases', id: kept.id, phases }]
}

/** Returns the edits for one fact. A service only fills a gap, and a detail needs an incident to belong to. */
function factEdits(fact: IncidentFact, review: Review): Edit[] {
  if (fact.what === 'times') return timesEdits(fact.phases, review)
  if (fact.what === 'service') return review.slo || review.service ? [] : [{ op: 'set', set: { service: fact.value } }]
  const incident = fact.what === 'detected' ? nearestIncident(review.incidents, fact.at) : review.incidents[0]
  if (!incident || (fact.what === 'detected' && detectedAt(review, incident) === fact.at)) return []
  return [
    { op: 'change-incident', id: incident.id, set: { [fact.what]: fact.what === 'detected' ? fact.at : fact.value } },
  ]
}

export interface Step {
  readonly fact: IncidentFact
  readonly edits: readonly Edit[]
  /** The change in words, from the old value to the new one. It's empty if the fact changes nothing or is refused. */
  readonly sentence: string
}

/**
 * Works out each fact's edits and their description. Facts are applied in order, because a detection needs the incident
 * that the times have added.
 */
export function factsToSteps(facts: readonly IncidentFact[], review: Review): Step[] {
  let before = review
  return facts.map((fact) => {
    const edits = factEdits(fact, before)
    const after = unlessRefused(() => applyEdits(before, edits))
    if (!after) return { fact, edits: [], sentence: '' }
    const sentences = changesBetween(before, after).map((change) => change.sentence)
    const added = after.incidents.find(({ id }) => !before.incidents.some((old) => old.id === id))
    // List the phases, because "down for 5 hours in 3 phases" wouldn't show what is being accepted.
    if (added)
      sentences.push(
        `That's ${listText(splitIntoPhases(added).map((phase) => phaseText(phase, added.startsAt, review.clock.zone)))}.`,
      )
    before = after
    return { fact, edits, sentence: sentences.join(' ') }
  })
}
