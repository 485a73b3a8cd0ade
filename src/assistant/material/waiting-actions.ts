// Finds the changes to actions that still wait for a Yes, so that the model doesn't call an action overdue that its owner has moved.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { hereOf, type Reader } from '../../features/record/reader.ts'
import { listText } from '../../lib/format/text.ts'
import type { Entry } from '../../store/record.ts'
import { dayStamp } from './outage.ts'

/** The words for each, by the action's id. */
export type WaitingActions = ReadonlyMap<string, string>

const STATE = ['due', 'owner', 'isDone'] as const

/** It has none of the change's words, since a guest may have chosen those. */
function changeText(before: Entry, after: Entry): string {
  const day = after.due ? dayStamp(Date.parse(after.due), 'UTC') : 'no day'
  const wishes = compact([
    after.isRemoved && 'dropping it',
    after.isDone !== before.isDone && (after.isDone ? 'closing it' : 'reopening it'),
    after.due !== before.due && `moving it to ${day}`,
    after.owner !== before.owner && 'another owner',
  ])
  return wishes.length > 0 ? `but ${listText(wishes)} was asked for and has had no Yes` : ''
}

/** Only those that were asked for in a place that the reader can read, and that a Yes would still make. */
export async function loadWaitingActions(entries: readonly Entry[], reader: Reader): Promise<WaitingActions> {
  const { queries, workspace, viewer } = reader
  const actions = new Map(entries.flatMap((entry) => (entry.kind === 'action' ? [[entry.id, entry] as const] : [])))
  const place = [...new Set(actions.values().map((action) => action.place))]
  const auditEntries =
    place.length > 0 ? await queries.find('entry', { workspace, place, kind: 'line', isWaiting: true }) : []
  const waiting = new Map<string, string>()
  for (const auditEntry of auditEntries.toSorted((a, b) => a.at - b.at)) {
    const [before, after] = [auditEntry.before, auditEntry.after] as (Entry | null)[]
    const action = before && actions.get(before.id)
    const isReadable = auditEntry.madeIn === hereOf(viewer) || mayRead(viewer, { place: auditEntry.madeIn })
    if (!action || !after || !isReadable || STATE.some((name) => before[name] !== action[name])) continue
    const words = changeText(action, after)
    if (words) waiting.set(action.id, words)
  }
  return waiting
}
