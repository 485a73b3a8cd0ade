// The team's other incidents for the model, with their causes and what became of their actions.

import { sloCall } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { compact } from '../../declarations/reply.ts'
import { detectedAt } from '../../features/review/record/detection.ts'
import { findReview } from '../../features/review/record/find.ts'
import { loadUnplannedIncidents } from '../../features/review/record/load.ts'
import { incidentKeys, linesOfKind, type Review } from '../../features/review/record/review.ts'
import { withStore } from '../../features/slo/command-context.ts'
import { shortened } from '../../format/text.ts'
import { audienceOf } from '../../store/audience.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import { DAY_MS, dateTimeText } from '../../values/time.ts'
import { incidentText, lineText } from '../record-text.ts'

/** Each incident costs a few queries, so only this many are loaded. The model can search for others. */
const MOST = { incidents: 15, withOpenActions: 6, ofOneKind: 3, actions: 8 }
const STORY = ['cause', 'trigger', 'fix', 'factor', 'impact', 'lesson', 'note'] as const
const LONGEST_LINE = 300
const RECENT_MS = 366 * DAY_MS

interface Past {
  readonly slo: SloRow
  readonly incident: Incident
}

const incidentId = (place: string | null, number: number | null): string => `${place} ${number}`

/** Lists what the search has found, then the incidents with open actions, then the latest. */
async function otherIncidents(
  similar: readonly Past[],
  review: Review,
  slos: readonly SloRow[],
  context: Context,
): Promise<Past[]> {
  const now = review.clock.now.epochMilliseconds
  const inReview = incidentKeys(review)
  const latest = (await loadUnplannedIncidents(slos, now - RECENT_MS, now + 1, context)).toReversed()
  const actions = await withStore(context, ({ reviews }) => reviews.openActions({ ...audienceOf(context.asker), slos }))
  const open = new Set(actions.map(({ incidentPlace, incident }) => incidentId(incidentPlace, incident)))
  const withOpenActions = latest.filter(({ slo, incident }) => open.has(incidentId(slo.place, incident.number)))
  const all = [...similar, ...withOpenActions.slice(0, MOST.withOpenActions), ...latest]
  const byId = new Map(all.map((each) => [incidentId(each.slo.place, each.incident.number), each]))
  for (const { place, number } of inReview) byId.delete(incidentId(place, number))
  return [...byId.values()]
}

async function pastText({ slo, incident }: Past, { clock }: Review, context: Context): Promise<string> {
  const review = await findReview({ name: slo.name, incident: String(incident.number) }, context, sloCall('review'))
  const today = clock.now.toZonedDateTimeISO(clock.zone).toPlainDate().toString()
  // Each kind has its own limit, so that many actions can't crowd out the cause or the fix.
  const story = STORY.flatMap((kind) => linesOfKind(review, kind).slice(0, MOST.ofOneKind))
  const actions = linesOfKind(review, 'action').toSorted((a, b) => Number(a.done) - Number(b.done))
  const printed = [...story, ...actions.slice(0, MOST.actions)].map((line) => {
    const state = line.kind !== 'action' || line.done ? '' : line.due && line.due < today ? ' [overdue]' : ' [open]'
    return `  ${shortened(lineText(line, { ...review, clock }), LONGEST_LINE)}${state}`
  })
  const detected = detectedAt(review, review.incidents.find(({ number }) => number === incident.number) ?? incident)
  const facts = compact([
    review.title && `title ${JSON.stringify(review.title)}`,
    incidentText(incident, clock),
    detected !== undefined && `detected ${dateTimeText(detected, clock.zone)}`,
    incident.note && `note ${JSON.stringify(shortened(incident.note, LONGEST_LINE))}`,
    actions.length > MOST.actions && `${actions.length} actions in all`,
  ])
  return [`${slo.name} #${incident.number}: ${facts.join(', ')}`, ...printed].join('\n')
}

/**
 * Returns one text for each of the most relevant other incidents, and how many were found in all. The texts only have
 * lines that may be read here.
 * @param similar the incidents that the search has found, the best first
 */
export async function loadHistory(
  review: Review,
  similar: readonly Past[],
  slos: readonly SloRow[],
  context: Context,
): Promise<{ readonly texts: readonly string[]; readonly count: number }> {
  const all = slos.length > 0 ? await otherIncidents(similar, review, slos, context) : []
  const texts: string[] = []
  // The incidents load one after the other, because each query has a time limit, and on SQLite that limit would include
  // the wait for the other queries.
  for (const past of all.slice(0, MOST.incidents)) texts.push(await pastText(past, review, context))
  return { texts, count: all.length }
}
