// Answers a change that is in the log: Yes applies one that has been waiting, No drops it, and Undo takes back one that was made.

import { expiredButton } from '../../core/buttons.ts'
import { compact } from '../../core/reply.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { AuditEntry, Change, Decision, Edit, Purpose } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { checkApprover, loadOversight } from './approvers.ts'
import { findLostNews } from './change.ts'
import { allowedAmong } from './permissions.ts'
import { asSeenBy, findIncidents, hereOf, type Reader } from './reader.ts'
import { changed, deleted } from './rows.ts'
import { announce, answeredAlready, answerTo, commit, loadSurroundings } from './saving/commit.ts'
import { findUnnamed } from './saving/guard.ts'
import { recordWrites } from './saving/writes.ts'
import { mayOverlap } from './size.ts'

/** After this, the log no longer has a change's words, so it can neither be undone nor approved. */
const UNDO_MS = 30 * DAY_MS

/** Loads a change from the log. Throws a Refusal if it's too old, or no longer whole. */
export async function loadAuditEntries(id: string, reader: Reader): Promise<[AuditEntry, ...AuditEntry[]]> {
  const entries = await reader.queries.entries(reader.workspace, id)
  const [first, ...others] = entries
  // Deleting a channel or a person's data may take a part of a change.
  const isWhole = entries.every(({ nth, before, after }, at) => nth === at && (before || after))
  if (!first || !isWhole || first.at < reader.now - UNDO_MS) throw expiredButton()
  return [first, ...others]
}

const editOf = ({ kind, before, after }: AuditEntry): Edit => ({ kind, before, after }) as Edit

/**
 * Whether an incident that these edits make cheaper has been joined with another since they were logged. A join leaves its row as it was
 * if the other lay inside it, so only the log tells.
 */
async function isJoinedSince({ sequence }: AuditEntry, edits: readonly Edit[], reader: Reader): Promise<boolean> {
  const { queries, workspace, now } = reader
  const lowered = findUnnamed(edits, now).map(({ before }) => before)
  const places = new Set(lowered.map(({ place }) => place))
  const purpose = ['join', 'same'] as const
  const joins = await queries.find('entry', { workspace, place: [...places], purpose, isWaiting: false })
  const laterJoins = joins.filter((entry) => entry.sequence > sequence && entry.kind === 'incident')
  const ids = compact(laterJoins.map(({ incident }) => incident))
  const absorbed = await findIncidents(reader, { id: ids, isRemoved: true })
  return absorbed.some((part) => lowered.some((incident) => incident.slo === part.slo && mayOverlap(incident, part)))
}

/** Whether these edits would drop trouble that was reported after a change was logged. */
async function dropsLaterTrouble(logged: AuditEntry, edits: readonly Edit[], reader: Reader): Promise<boolean> {
  const [lostNews, isJoined] = await Promise.all([findLostNews(edits, reader), isJoinedSince(logged, edits, reader)])
  return lostNews.length > 0 || isJoined
}

/** Makes a change that has been waiting for a Yes. */
export async function approveChange(id: string, reader: Reader): Promise<Change> {
  const entries = await loadAuditEntries(id, reader)
  const [first] = entries
  if (!first.isWaiting) throw answeredAlready()
  if (!first.isDecision && first.madeIn !== hereOf(reader.viewer)) throw expiredButton()
  const terms = { summary: '', reason: first.reason, purpose: first.purpose, undoes: first.undoes, approves: first }
  const edits = entries.map(editOf)
  const ifChanged = "That has changed since I asked, so I've changed nothing. Ask again."
  if (await dropsLaterTrouble(first, edits, reader)) throw new Refusal('changed-since', ifChanged)
  return commit(edits, terms, reader, ifChanged)
}

/** Drops a change that has been waiting for an approver. Whoever has asked for it may do that too. */
export async function declineChange(id: string, reader: Reader): Promise<Decision> {
  const entries = await loadAuditEntries(id, reader)
  const [first] = entries
  if (first.person !== reader.context.asker.person) await checkApprover('decline that', reader)
  if (!(await reader.store.use(recordWrites).dropWaiting(first))) throw answeredAlready()
  const decision = await answerTo(first, 'declined', entries, reader)
  await announce(decision, reader)
  return decision
}

/** The edit that takes one back. A numbered row is never deleted, so that its number isn't used again, and a review stays for whatever has joined it. */
function reversed(edit: Edit, now: Ms): Edit[] {
  const { kind, before, after } = edit
  if (before) return [{ ...edit, before: after, after: before } as Edit]
  if (kind === 'review' || !after) return []
  if (kind === 'slo') return [changed(kind, after, { removed: 1, since: now })]
  if (kind === 'incident' || kind === 'line') return [changed(kind, after, { isRemoved: true })]
  return [deleted(kind, after)]
}

/**
 * The edits for an Undo that's pressed in another channel than its change was made in. They only take back the rows that may be changed
 * here, or else all, so that saving refuses. An outage that couldn't be seen here before is removed, since only the place that reported
 * it may have it back.
 */
async function reversedFromAfar(saved: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const asNew = (edit: Edit): Edit =>
    edit.kind === 'incident' && !asSeenBy(edit, reader)?.before ? { ...edit, before: null } : edit
  const edits = saved.flatMap((edit) => reversed(asNew(edit), reader.now))
  const allowed = allowedAmong(edits, reader, await loadSurroundings(edits, reader))
  return allowed.length > 0 ? allowed : edits
}

/** Whether a change is a decision, and the asker is a member in the policy's channel, who may take back any of those. */
async function mayOverrule({ isDecision }: AuditEntry, reader: Reader): Promise<boolean> {
  if (!isDecision || reader.viewer.role !== 'member') return false
  const { place } = await loadOversight(reader)
  return place === hereOf(reader.viewer)
}

/** The purpose of a change's Undo, if it has one. */
const OPPOSITES: Partial<Record<Purpose, Purpose>> = {
  import: 'unimport',
  unimport: 'import',
  'share-lines': 'share-lines',
  waiver: 'waiver',
  'join-reviews': 'join-reviews',
}

/** Gives a change's rows their earlier values, unless something has changed them since. */
export async function undoChange(id: string, reader: Reader): Promise<Change> {
  const entries = await loadAuditEntries(id, reader)
  const [first] = entries
  if (first.isWaiting) throw expiredButton()
  const saved = entries.map(editOf)
  const isMadeHere = first.madeIn === hereOf(reader.viewer)
  const overrules = !isMadeHere && (await mayOverrule(first, reader)) ? first : undefined
  const isFromAfar = !isMadeHere && !overrules
  const edits = isFromAfar
    ? await reversedFromAfar(saved, reader)
    : saved.flatMap((edit) => reversed(edit, reader.now))
  const purpose = first.purpose && (OPPOSITES[first.purpose] ?? null)
  // Taking back an Undo makes its change anew, which then has an Undo of its own.
  const undoes = first.undoes === null ? id : null
  const ifChanged = "I can't undo that, because it has changed since."
  if (await dropsLaterTrouble(first, edits, reader)) throw new Refusal('changed-since', ifChanged)
  return commit(edits, { summary: 'take back that change', undoes, purpose, overrules }, reader, ifChanged)
}
