// Saves what a reading has found, joins the outages that it has linked, and words the questions about what needs a member's Yes.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import { refOf } from '../../features/incidents/find.ts'
import { goodNewsReply } from '../../features/incidents/findings/confirmation.ts'
import type { Finding, OtherFigures } from '../../features/incidents/findings/finding.ts'
import { saveFindings } from '../../features/incidents/findings/save.ts'
import { areDaysApart, saveOneReview } from '../../features/incidents/join.ts'
import { untilSaved } from '../../features/record/change.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { incidentName, serviceOf } from '../../features/record/describe.ts'
import { mayWriteIncident } from '../../features/record/permissions.ts'
import { findIncidents, type ReadContext, type Reader, seesIncident } from '../../features/record/reader.ts'
import { mayOverlap } from '../../features/record/size.ts'
import { isAsRead } from '../../store/entries.ts'
import type { Change, Incident } from '../../store/record.ts'
import { entryFindings } from './entry-findings.ts'
import { isFromReading } from './load-record.ts'
import { type Link, type OutageFindings, outageFindings } from './outage-findings.ts'
import { type Findings, sharePhase } from './reading/items.ts'
import type { Setting, TargetReview } from './setting.ts'

/**
 * Compares the model's outages and entries with the record, and returns the findings to save.
 * @param usualReview the review of an entry that names no outage, unless the model says what the messages are about
 */
export function toFindings(read: Findings, setting: Setting, usualReview?: TargetReview): OutageFindings {
  const { findings, reviewsByOutage, links } = outageFindings(read.outages, setting)
  const entries = entryFindings(read, reviewsByOutage, reviewsByOutage.get(read.about ?? '') ?? usualReview, setting)
  return { findings: [...findings, ...entries], reviewsByOutage, links }
}

/** Saves the findings that `loadPlan` gives. The model may take minutes, so that has to load the record again, and reruns if it changes meanwhile. */
export function saveReading<Plan extends Pick<OutageFindings, 'findings'> & { readonly reader: Reader }>(
  reader: Reader,
  loadPlan: () => Promise<Plan>,
): Promise<Plan & Pick<Outcome, 'change'>> {
  return untilSaved(reader, async ({ lastSeen }) => {
    const plan = await loadPlan()
    return { ...plan, change: await saveFindings(plan.findings, { ...plan.reader, lastSeen }, { isReading: true }) }
  })
}

export type AskingReader = Reader<ReadContext & Pick<Context, 'button'>>

/** What the model gave, what that meant for the record, and what of it was saved. */
export interface Outcome {
  readonly read: Findings
  readonly findings: readonly Finding[]
  readonly change: Change | undefined
}

interface GoodNews extends OtherFigures {
  readonly reply: Reply
}

/** The new outages that count although the model calls them planned, with the figures that a Yes would give them. */
function findPlans({ read, change }: Outcome, zone: string): OtherFigures[] {
  const planned = read.outages.filter(({ counts }) => counts === 'planned')
  return editsOf('incident', { edits: change?.edits ?? [] }).flatMap(({ before, after: incident }) => {
    if (before || incident?.counts !== 'yes') return []
    const { phases, failed } = incident
    if (!planned.some((plan) => sharePhase(plan.phases, phases, zone))) return []
    return { kind: 'figures', incident, figures: { phases, failed, counts: 'planned' }, isBacked: false }
  })
}

/** One question for each incident that the reader sees and that the reading would make cheaper, which it may not save by itself. */
export function goodNewsIn(outcome: Outcome, reader: AskingReader): GoodNews[] {
  function withQuestion(found: OtherFigures, saved?: Change): GoodNews[] {
    const reply = seesIncident(found.incident, reader) && goodNewsReply([found], saved, reader)
    return reply ? [{ ...found, reply }] : []
  }
  return [
    ...outcome.findings.flatMap((finding) =>
      finding.kind === 'figures' ? withQuestion(finding, outcome.change) : [],
    ),
    ...findPlans(outcome, reader.clock.zone).flatMap((plan) => withQuestion(plan)),
  ]
}

/** The earlier first. */
export type Pair = readonly [Incident, Incident]

/** Loads two linked incidents. Undefined if they share a review or a service, lie days apart, or somebody has parted them before. */
async function loadPair(link: Link, reader: Reader): Promise<Pair | undefined> {
  const { queries, workspace } = reader
  const [first, last] = await findIncidents(reader, { id: [...link] })
  if (!first || !last || first.review === last.review || areDaysApart(first, last, reader.now)) return undefined
  if (serviceOf(first, reader) === serviceOf(last, reader)) return undefined
  const joins = await queries.find('entry', { workspace, incident: [...link], purpose: 'join-reviews' })
  return joins.some(({ undoes }) => undoes !== null) ? undefined : [first, last]
}

/** Whether two reviews may be joined without a Yes: the outages overlap, all is public, and no person has worked on either. */
async function mayJoinUnasked(pair: Pair, reader: Reader): Promise<boolean> {
  const { queries, workspace, viewer } = reader
  if (viewer.isPrivate || !viewer.open.has(viewer.place) || !mayOverlap(...pair)) return false
  const review = pair.map((incident) => incident.review)
  const [incidents, entries, postmortems] = await Promise.all([
    queries.find('incident', { workspace, review, isRemoved: false }),
    queries.find('line', { workspace, review, isRemoved: false }),
    queries.find('postmortem', { workspace, review }),
  ])
  const isUntouched = (incident: Incident): boolean =>
    isFromReading(incident) && incident.audience === 'public' && mayWriteIncident(incident, reader)
  return incidents.every(isUntouched) && entries.every(isAsRead) && postmortems.length === 0
}

/** Gives each linked pair one review. Those that only a member may join are returned as `waiting`. */
export async function joinLinked(links: readonly Link[], reader: Reader) {
  const joins: Change[] = []
  const waiting: Pair[] = []
  for (const link of links)
    await untilSaved(reader, async (latest) => {
      const pair = await loadPair(link, latest)
      if (pair && (await mayJoinUnasked(pair, latest))) joins.push(await saveOneReview(pair, latest))
      else if (pair) waiting.push(pair)
    })
  return { joins, waiting }
}

/** Words the question "Were these one outage?". Undefined if this channel was asked before, since a model repeats its link with every reading. */
export async function claimJoinQuestion([first, last]: Pair, reader: Reader) {
  const { store, workspace, viewer, now } = reader
  const key = `ask-join/${viewer.place}/${[first.review, last.review].sort().join('/')}`
  if (!(await store.claims.claim(workspace, key, now))) return undefined
  return {
    key,
    words: `Were ${incidentName(first, reader)} and ${incidentName(last, reader)} one outage?`,
    call: sloCall('join', { incident: `${refOf(first)}, ${refOf(last)}` }),
  }
}

export const JOIN_LABEL = 'Give them one review'
