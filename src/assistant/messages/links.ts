// Gives the known outages that a reading has linked one review, or words the question whether to.

import { type Call, sloCall } from '../../core/call.ts'
import { refOf } from '../../features/incidents/find.ts'
import { areDaysApart, saveOneReview } from '../../features/incidents/join.ts'
import { untilSaved } from '../../features/record/change.ts'
import { incidentName, serviceOf } from '../../features/record/describe.ts'
import { mayWriteIncident } from '../../features/record/permissions.ts'
import { findIncidents, type Reader } from '../../features/record/reader.ts'
import { mayOverlap } from '../../features/record/size.ts'
import { isAsRead } from '../../store/entry-sources.ts'
import type { Change, Incident } from '../../store/record.ts'
import { isReadings } from './load-record.ts'

/** The ids of two incidents that members' messages treat as one outage. */
export type Link = readonly [string, string]

/** The earlier first. */
export type Pair = readonly [Incident, Incident]

/** Undefined if there's nothing to join, or if somebody has parted them before. */
async function loadPair(link: Link, reader: Reader): Promise<Pair | undefined> {
  const { queries, workspace } = reader
  const [first, last] = await findIncidents(reader, { id: [...link] })
  if (!first || !last || first.review === last.review || areDaysApart(first, last, reader.now)) return undefined
  if (serviceOf(first, reader) === serviceOf(last, reader)) return undefined
  const joins = await queries.find('entry', { workspace, incident: [...link], purpose: 'join-reviews' })
  return joins.some(({ undoes }) => undoes !== null) ? undefined : [first, last]
}

/** Whether only readings have written their reviews, and both the talk and the outages are the workspace's. */
async function needsNoYes(pair: Pair, reader: Reader): Promise<boolean> {
  const { queries, workspace, viewer } = reader
  if (viewer.isPrivate || !viewer.open.has(viewer.place) || !mayOverlap(...pair)) return false
  const review = pair.map((each) => each.review)
  const [incidents, entries, postmortems] = await Promise.all([
    queries.find('incident', { workspace, review, isRemoved: false }),
    queries.find('line', { workspace, review, isRemoved: false }),
    queries.find('postmortem', { workspace, review }),
  ])
  const isUntouched = (incident: Incident): boolean =>
    isReadings(incident) && incident.audience === 'public' && mayWriteIncident(incident, reader)
  return incidents.every(isUntouched) && entries.every(isAsRead) && postmortems.length === 0
}

export interface Linked {
  readonly joins: readonly Change[]
  /** Those that only a member may join. */
  readonly waiting: readonly Pair[]
}

export async function joinLinked(links: readonly Link[], reader: Reader): Promise<Linked> {
  const joins: Change[] = []
  const waiting: Pair[] = []
  for (const link of links)
    await untilSaved(reader, async (latest) => {
      const pair = await loadPair(link, latest)
      if (pair && (await needsNoYes(pair, latest))) joins.push(await saveOneReview(pair, latest))
      else if (pair) waiting.push(pair)
    })
  return { joins, waiting }
}

interface JoinQuestion {
  readonly key: string
  readonly words: string
  readonly call: Call
}

/** Undefined if this channel has been asked before, since a model repeats its link with every reading. */
export async function claimJoinQuestion([first, last]: Pair, reader: Reader): Promise<JoinQuestion | undefined> {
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
