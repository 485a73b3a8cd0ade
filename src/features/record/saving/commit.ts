// This folder has the steps of saving a change. change.ts has it completed (complete.ts), and asks first if it makes an outage cheaper
// (guard.ts) or shows words to new readers (exposure.ts). This file then checks who may make it, and writes.ts stores it.
//
// For example, "/slo remove 3" from a member is written at once. From a guest it's logged as waiting, and a Refusal asks for a member's Yes.

import { isRoleUnknown } from '../../../core/access/viewer.ts'
import { askToConfirm, guestRequest, onlyMembersAgree } from '../../../core/ask-first.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { isAdmin } from '../../../core/people.ts'
import { unchecked } from '../../../core/refusals.ts'
import { plainText } from '../../../core/replies/plain-text.ts'
import { compact, spans } from '../../../core/reply.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { AuditEntry, Change, Decision, Edit, Incident, Purpose } from '../../../store/record.ts'
import { checkApprover, checkFreezes, FOR_ALL_TEAMS, loadOversight, needsMember } from '../approvers.ts'
import { FIELDS } from '../entry-kinds.ts'
import { mayBeForIncidents, reachIfTakenUp } from '../other-teams.ts'
import { checkPlace, freezesAll, isWorkspacesPolicy } from '../permissions.ts'
import { hereOf, type Reader, withReadableEdit } from '../reader.ts'
import { approvalChoices } from '../refs.ts'
import { addedRows, changed, newId, rowsBefore } from '../rows.ts'
import { exposureText } from './exposure.ts'
import { auditEntryOf, type Heading, recordWrites } from './writes.ts'

/** What a change says about itself. */
export interface Description {
  /** What it would do, to follow "Should I" or "Gus wants to", such as "remove #3 on checkout". */
  readonly summary: string
  /** For the audit log. */
  readonly reason?: string | undefined
  /** What the whole change is, if its edits don't tell, such as "import". It picks the confirmation. */
  readonly purpose?: Purpose | null
}

/** A Yes or an Undo also says which earlier change it answers. */
interface Terms extends Description {
  readonly undoes?: string | null
  /** The first entry of the change that has been waiting. */
  readonly approves?: AuditEntry
  /** The first entry of the decision that it takes back, if that's done in the policy's channel. */
  readonly overrules?: AuditEntry | undefined
}

/** Nothing was saved, because the record has changed since it was read. */
export class LostRace extends Refusal {
  constructor(message: string) {
    super('changed-since', message)
  }
}

export const answeredAlready = (): Refusal => new Refusal('changed-since', 'Somebody has agreed to that already.')

/** What all audit entries of a change share. An approved decision is logged under whoever has asked for it, beside its approver. */
function headingOf(
  { reason = '', purpose = null, undoes = null, approves }: Omit<Terms, 'summary'>,
  reader: Reader,
): Heading {
  const { workspace, now, viewer, context } = reader
  const change = approves?.change ?? newId()
  const { person } = context.asker
  const author = approves?.isDecision
    ? { isDecision: true, approver: person, person: approves.person, madeIn: approves.madeIn }
    : { isDecision: false, approver: null, person, madeIn: hereOf(viewer) }
  return { workspace, change, isWaiting: false, at: now, ...author, reason, undoes, purpose }
}

/** Stores the edits without applying them, and resolves to the call that does. */
export async function keepWaiting(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<Call> {
  const heading = { ...headingOf(terms, reader), isWaiting: true }
  await reader.store.use(recordWrites).write(heading, edits)
  return sloCall('approve', { change: heading.change })
}

/** Keeps the edits for a Yes. The question says who else would get their words. */
export async function askAbout(
  edits: readonly Edit[],
  terms: Terms,
  reader: Reader,
  question: string,
): Promise<Refusal> {
  const words = compact([question, exposureText(edits, reader)]).join(' ')
  return askToConfirm(words, await keepWaiting(edits, terms, reader))
}

/** The review whose incidents decide whether this edit may be made in a place, if any do. */
function decidingReview({ kind, before, after }: Edit, place: string): string | undefined {
  if (kind === 'review') return before?.id
  if (kind !== 'incident' && kind !== 'line') return undefined
  if (before) return before.place === place ? undefined : before.review
  return kind === 'line' && after && FIELDS.includes(after.kind) ? after.review : undefined
}

/** Loads the incidents that decide whether an edit may be made here: those of its review, and the one that bad news points to. */
export async function loadSurroundings(edits: readonly Edit[], reader: Reader): Promise<Incident[]> {
  const { queries, workspace, viewer } = reader
  const reviews = new Set(edits.flatMap((edit) => decidingReview(edit, viewer.place) ?? []))
  const news = [...rowsBefore('news', edits), ...addedRows('news', edits)]
  const disputed = new Set(news.map(({ incident }) => incident))
  const [ofReviews, ofNews] = await Promise.all([
    queries.find('incident', { workspace, review: [...reviews], isRemoved: false }),
    queries.find('incident', { workspace, id: [...disputed] }),
  ])
  return [...ofReviews, ...ofNews, ...addedRows('incident', edits).filter(({ id }) => disputed.has(id))]
}

/** Throws a Refusal unless the asker can write at all, and there's something to write. */
async function checkWritable(edits: readonly Edit[], { context: { asker } }: Reader): Promise<void> {
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  // Its rows would be a guest's for good, and may then count for nobody else.
  if (await isRoleUnknown(asker)) throw unchecked()
  if (edits.length === 0) throw new Refusal('changed-since', "That's how it is already, so I've changed nothing.")
}

/** Throws a Refusal unless these edits may be made where the asker is. */
export async function checkAllowedHere(edits: readonly Edit[], reader: Reader): Promise<void> {
  await checkWritable(edits, reader)
  // A watch writes for all the teams that have ordered it, wherever their rows are.
  if (!reader.context.asker.isUnasked) checkPlace(edits, reader, await loadSurroundings(edits, reader))
}

/** Throws a Refusal unless the asker may make these edits. A guest's edits that need a member are kept for one's Yes. */
export async function checkAllowed(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<void> {
  const { asker } = reader.context
  const isApproval = terms.approves?.isDecision === true
  if (isApproval || terms.overrules) await checkWritable(edits, reader)
  else await checkAllowedHere(edits, reader)
  // Whoever has asked for it was checked then, in their own channel.
  if (isApproval) return checkApprover('approve that', reader)
  if (edits.some(isWorkspacesPolicy) && !(await isAdmin(asker)))
    throw new Refusal('not-yours', "Only an admin can change the workspace's policy.")
  if (edits.some(freezesAll)) await checkApprover(FOR_ALL_TEAMS, reader)
  await checkFreezes(edits, reader)
  if (!edits.some((edit) => needsMember(edit, reader))) return
  const request = await guestRequest(asker, 'change', () => spans(terms.summary))
  if (!request) return
  if (terms.approves) throw onlyMembersAgree()
  throw (await askAbout(edits, terms, reader, plainText(request))).forEverybody()
}

const auditEntriesOf = (edits: readonly Edit[], heading: Heading): AuditEntry[] =>
  edits.map((edit, nth) => auditEntryOf(edit, nth, 0, heading))

/** Builds the answer to a decision, with the channels to tell: where it was asked for, its SLOs' own, and the policy's. */
export async function answerTo(
  { madeIn }: AuditEntry,
  state: Decision['state'],
  entries: readonly AuditEntry[],
  reader: Reader,
): Promise<Decision> {
  const { place } = await loadOversight(reader)
  return { state, entries, places: compact([madeIn, place, ...entries.map((entry) => entry.slo && entry.place)]) }
}

/** Tells a decision's channels of it, although nothing was saved. */
export const announce = (decision: Decision, { context }: Reader): Promise<void> | undefined =>
  context.onSaved?.({ id: '', edits: [], reason: '', purpose: null, isUndo: false, decision })

/**
 * Finds out whether a change is a decision, which is one that gives budget back or answers such a change. If it needs an approver, this
 * keeps it, asks the approvers, and throws a Refusal.
 */
async function findDecision(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<Decision | undefined> {
  const { context, store } = reader
  const { approves, overrules } = terms
  const heading = headingOf(terms, reader)
  const entries = auditEntriesOf(edits, heading)
  if (approves?.isDecision) return answerTo(approves, 'approved', entries, reader)
  const weight = context.asker.isUnasked ? undefined : await context.weigh?.(entries)
  const places = compact([weight?.heardIn])
  if (weight?.request !== undefined) {
    const waiting = { ...heading, isWaiting: true, isDecision: true }
    const isKept = await store.use(recordWrites).write(waiting, edits, { askedAt: approves?.at })
    if (!isKept) throw answeredAlready()
    await announce({ state: 'waiting', entries, places }, reader)
    throw new Refusal('approval', weight.request).offering(approvalChoices(heading.change)).forEverybody()
  }
  if (overrules) return answerTo(overrules, 'undone', entries, reader)
  return weight && { state: 'made', entries, places }
}

/**
 * If an outage without an SLO gets an entry or bad news in an incident channel, it blocks the other teams from then on. That's a change of
 * its own, so the first one's Undo lets no team go.
 */
async function takeUpOutages(saved: readonly Edit[], reader: Reader): Promise<void> {
  if (!mayBeForIncidents(reader)) return
  const { queries, workspace } = reader
  const reviews = new Set(addedRows('line', saved).map(({ review }) => review))
  const disputed = addedRows('news', saved).map(({ incident }) => incident)
  const outages = await Promise.all([
    queries.find('incident', { workspace, review: [...reviews], slo: null }),
    queries.find('incident', { workspace, id: disputed, slo: null }),
  ])
  const byId = new Map(outages.flat().map((incident) => [incident.id, incident]))
  const edits = [...byId.values()].flatMap((incident) => {
    const reach = reachIfTakenUp(incident, reader)
    return reach ? changed('incident', incident, reach) : []
  })
  if (edits.length > 0) await reader.store.use(recordWrites).write(headingOf({ purpose: 'last-sign' }, reader), edits)
}

/** Whether an edit gives an SLO a name that another one of its channel has taken since, as an Undo or a late Yes may. */
function takesUsedName({ kind, after }: Edit, { storedSlos }: Reader): boolean {
  if (kind !== 'slo' || !after) return false
  return storedSlos.some(({ id, place, key }) => id !== after.id && place === after.place && key === after.key)
}

/**
 * Checks a change, saves it, and has other channels told of it.
 * @param ifChanged what to say if the record has changed since the edits were planned
 */
export async function commit(
  edits: readonly Edit[],
  terms: Terms,
  reader: Reader,
  ifChanged: string,
): Promise<Change> {
  if (edits.some((edit) => takesUsedName(edit, reader))) throw new Refusal('changed-since', ifChanged)
  await checkAllowed(edits, terms, reader)
  const decided = await findDecision(edits, terms, reader)
  const heading = { ...headingOf(terms, reader), isDecision: decided !== undefined }
  const conditions = { askedAt: terms.approves?.at, lastSeen: reader.lastSeen }
  const saved = await reader.store.use(recordWrites).write(heading, edits, conditions)
  if (!saved) throw new LostRace(ifChanged)
  await takeUpOutages(saved, reader)
  const { change: id, reason, purpose, undoes } = heading
  const decision = decided && { ...decided, entries: auditEntriesOf(saved, heading) }
  const change = { id, edits: saved, reason, purpose, isUndo: undoes !== null, decision }
  await reader.context.onSaved?.(change)
  return { ...change, edits: saved.map((edit) => withReadableEdit(edit, reader)) }
}
