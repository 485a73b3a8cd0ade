// Saves a change to the record, keeps one until a Yes, or takes one back. Each is checked and logged.

import { isDeepStrictEqual } from 'node:util'
import { isGuest, isRoleUnknown } from '../../core/access/viewer.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import { expiredButton } from '../../core/buttons.ts'
import { type Call, type Choice, sloCall } from '../../core/call.ts'
import { isAdmin, nameOf } from '../../core/people.ts'
import { unchecked } from '../../core/refusals.ts'
import { compact } from '../../core/reply.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { AuditEntry, BadNews, Change, Decision, Edit, Incident, Purpose } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { approvalChoices, checkApprover, checkFreezes, FOR_ALL_TEAMS, loadOversight } from './approvers.ts'
import { dismissCall, isWorse } from './bad-news.ts'
import { onStoredRows, tidied } from './complete.ts'
import { figuresText, revisionText } from './describe.ts'
import { FIELDS } from './entry-kinds.ts'
import { exposureText, withoutExposedWords } from './exposure.ts'
import { findUnnamed } from './guard.ts'
import { mayBeForIncidents, reachIfTakenUp } from './other-teams.ts'
import { allowedAmong, changedFields, checkPlace, freezesAll, isWorkspacesPolicy, needsMember } from './permissions.ts'
import { LostRace } from './races.ts'
import { badNewsFor, findIncidents, hereOf, type Reader, sloOf } from './reader.ts'
import { addedNews, changed, deleted, newId, originOf } from './rows.ts'
import { asSeenBy, withReadableEdit } from './seen-edits.ts'
import { mayOverlap } from './size.ts'
import { auditEntryOf, type Heading, recordWrites } from './writes.ts'

export interface Draft {
  /** The confirmation is about the first. */
  readonly edits: readonly Edit[]
  /** What it would do, to follow "Should I" or "Gus wants to", such as "remove #3 on checkout". */
  readonly summary: string
  /** For the audit log. */
  readonly reason?: string | undefined
  /** What the whole change is, if its edits don't tell, such as "import". It picks the confirmation. */
  readonly purpose?: Purpose | null
  /** What to ask if it makes an incident cheaper than anybody has asked for. It has to give both figures. */
  readonly question?: string | undefined
  /** The answers to that question besides Yes. */
  readonly otherwise?: readonly Choice[]
  /** A member has just agreed that the workspace reads its words. */
  readonly isShared?: boolean
}

export type { Change }

/** After this, the log no longer has a change's words, so it can neither be undone nor approved. */
export const UNDO_MS = 30 * DAY_MS

export const undoCall = ({ id }: Pick<Change, 'id'>): Call => sloCall('undo', { change: id })
export const NO: Choice = { label: 'No', call: sloCall('approve', { answer: 'no' }) }
const approveCall = (id: string): Call => sloCall('approve', { change: id })

const answeredAlready = (): Refusal => new Refusal('changed-since', 'Somebody has agreed to that already.')

/** The review whose incidents decide whether this edit may be made there, if any do. */
function decidingReview({ kind, before, after }: Edit, place: string): string | undefined {
  if (kind === 'review') return before?.id
  if (kind === 'line' && !before) return after && FIELDS.includes(after.kind) ? after.review : undefined
  return (kind === 'incident' || kind === 'line') && before?.place !== place ? before?.review : undefined
}

/** Loads the incidents that decide whether an edit may be made here: those of its review, and the one that bad news points to. */
async function loadSurroundings(edits: readonly Edit[], reader: Reader): Promise<Incident[]> {
  const { queries, workspace, viewer } = reader
  const reviews = new Set(edits.flatMap((edit) => decidingReview(edit, viewer.place) ?? []))
  const disputed = new Set(
    edits.flatMap(({ kind, before, after }) => (kind === 'news' && (before ?? after)?.incident) || []),
  )
  const [ofReviews, ofNews] = await Promise.all([
    reviews.size > 0 ? queries.find('incident', { workspace, review: [...reviews], isRemoved: false }) : [],
    disputed.size > 0 ? queries.find('incident', { workspace, id: [...disputed] }) : [],
  ])
  const fresh = edits.flatMap(({ kind, before, after }) => (kind === 'incident' && !before && after) || [])
  return [...ofReviews, ...ofNews, ...fresh.filter(({ id }) => disputed.has(id))]
}

interface Terms extends Omit<Draft, 'edits'> {
  readonly undoes?: string | null
  /** The first entry of the change that has been waiting. */
  readonly approves?: AuditEntry
  /** The first entry of the decision that it takes back, if that's done in the policy's channel. */
  readonly overrules?: AuditEntry | undefined
}

function headingOf(
  { reason = '', purpose = null, undoes = null, approves }: Terms,
  isWaiting: boolean,
  reader: Reader,
): Heading {
  const { workspace, now, viewer, context } = reader
  const change = approves?.change ?? newId()
  const { person } = context.asker
  const author = approves?.isDecision
    ? { isDecision: true, approver: person, person: approves.person, madeIn: approves.madeIn }
    : { isDecision: false, approver: null, person, madeIn: hereOf(viewer) }
  return { workspace, change, isWaiting, at: now, ...author, reason, undoes, purpose }
}

/** Stores the edits without applying them, and resolves to the call that does. */
async function keepWaiting(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<Call> {
  const heading = headingOf(terms, true, reader)
  await reader.store.use(recordWrites).write(heading, edits)
  return approveCall(heading.change)
}

/** Keeps the edits for a Yes. The question says who else would get their words. */
async function askAbout(edits: readonly Edit[], terms: Terms, reader: Reader, question: string): Promise<Refusal> {
  const words = compact([question, exposureText(edits, reader)]).join(' ')
  return askToConfirm(words, await keepWaiting(edits, terms, reader))
}

/** Throws a Refusal unless these edits may be made where the asker is. */
async function checkAllowed(edits: readonly Edit[], reader: Reader, isAnywhere = false): Promise<void> {
  const { asker } = reader.context
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  // Its rows would be a guest's for good, and may then count for nobody else.
  if (await isRoleUnknown(asker)) throw unchecked()
  if (edits.length === 0) throw new Refusal('changed-since', "That's how it is already, so I've changed nothing.")
  // A watch writes for all the teams that have ordered it, wherever their rows are.
  if (asker.isUnasked || isAnywhere) return
  checkPlace(edits, reader, await loadSurroundings(edits, reader))
}

/** The edits as the context's screen lets them pass. */
async function screened(draft: Draft, reader: Reader, question?: string): Promise<readonly Edit[]> {
  const { screen } = reader.context
  if (!screen) return draft.edits
  await checkAllowed(draft.edits, reader)
  return screen({ ...draft, question })
}

/** Throws a Refusal unless the asker may make these edits. A guest's edits that need a member are kept for one's Yes. */
async function check(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<void> {
  const { asker } = reader.context
  const isApproval = terms.approves?.isDecision === true
  await checkAllowed(edits, reader, isApproval || terms.overrules !== undefined)
  // Whoever has asked for it was checked then, in their own channel.
  if (isApproval) return checkApprover('approve that', reader)
  if (edits.some(isWorkspacesPolicy) && !(await isAdmin(asker)))
    throw new Refusal('not-yours', "Only an admin can change the workspace's policy.")
  if (edits.some(freezesAll)) await checkApprover(FOR_ALL_TEAMS, reader)
  await checkFreezes(edits, reader)
  if (!edits.some((edit) => needsMember(edit, reader)) || !(await isGuest(asker))) return
  if (terms.approves) throw new Refusal('not-yours', 'Only a member of this workspace can agree to that.')
  const question = `${await nameOf(asker)} wants to ${terms.summary}. That needs a member's Yes, so I haven't changed anything yet.`
  throw (await askAbout(edits, terms, reader, question)).forEverybody()
}

/** An Undo or a late Yes may give an SLO a name that another one has taken since. */
const takesUsedName = ({ kind, after }: Edit, { storedSlos }: Reader): boolean =>
  kind === 'slo' &&
  storedSlos.some(({ id, place, key }) => id !== after?.id && place === after?.place && key === after.key)

/** A new entry or bad news goes on with its outages. That's a change of its own, so the first one's Undo lets no team go. */
async function takeUpOutages(saved: readonly Edit[], reader: Reader): Promise<void> {
  if (!mayBeForIncidents(reader)) return
  const { queries, workspace } = reader
  const added = saved.filter(({ before }) => !before)
  const review = [...new Set(added.flatMap(({ kind, after }) => (kind === 'line' && after?.review) || []))]
  const id = added.flatMap(({ kind, after }) => (kind === 'news' && after?.incident) || [])
  const found = await Promise.all([
    review.length > 0 ? queries.find('incident', { workspace, review, slo: null }) : [],
    id.length > 0 ? queries.find('incident', { workspace, id, slo: null }) : [],
  ])
  const edits = [...new Map(found.flat().map((each) => [each.id, each])).values()].flatMap((incident) => {
    const reach = reachIfTakenUp(incident, reader)
    return reach ? changed('incident', incident, reach) : []
  })
  const heading = headingOf({ summary: 'keep that it goes on', purpose: 'last-sign' }, false, reader)
  if (edits.length > 0) await reader.store.use(recordWrites).write(heading, edits)
}

const auditEntriesOf = (edits: readonly Edit[], heading: Heading): AuditEntry[] =>
  edits.map((edit, nth) => auditEntryOf(edit, nth, 0, heading))

/** An answer to a decision goes to whoever has asked for it, to its SLOs' teams and to the policy's channel. */
async function answerTo(
  { madeIn }: AuditEntry,
  state: Decision['state'],
  entries: readonly AuditEntry[],
  reader: Reader,
): Promise<Decision> {
  const { place } = await loadOversight(reader)
  return { state, entries, places: compact([madeIn, place, ...entries.map((entry) => entry.slo && entry.place)]) }
}

const announce = (decision: Decision, { context }: Reader): Promise<void> | undefined =>
  context.onSaved?.({ id: '', edits: [], reason: '', purpose: null, isUndo: false, decision })

/** Undefined unless it's one. Throws a Refusal if it has to wait, and has asked the approvers then. */
async function findDecision(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<Decision | undefined> {
  const { approves, overrules } = terms
  const heading = headingOf(terms, false, reader)
  const entries = auditEntriesOf(edits, heading)
  if (approves?.isDecision) return answerTo(approves, 'approved', entries, reader)
  const weight = reader.context.asker.isUnasked ? undefined : await reader.context.weigh?.(entries)
  const places = compact([weight?.heardIn])
  if (weight?.request === undefined)
    return overrules ? answerTo(overrules, 'undone', entries, reader) : weight && { state: 'made', entries, places }
  const waiting = { ...heading, isWaiting: true, isDecision: true }
  if (!(await reader.store.use(recordWrites).write(waiting, edits, { askedAt: approves?.at }))) throw answeredAlready()
  await announce({ state: 'waiting', entries, places }, reader)
  throw new Refusal('approval', weight.request).offering(approvalChoices(heading.change)).forEverybody()
}

async function commit(edits: readonly Edit[], terms: Terms, reader: Reader, ifChanged: string): Promise<Change> {
  if (edits.some((edit) => takesUsedName(edit, reader))) throw new Refusal('changed-since', ifChanged)
  await check(edits, terms, reader)
  const found = await findDecision(edits, terms, reader)
  const heading = { ...headingOf(terms, false, reader), isDecision: found !== undefined }
  const conditions = { askedAt: terms.approves?.at, lastSeen: reader.lastSeen }
  const saved = await reader.store.use(recordWrites).write(heading, edits, conditions)
  if (!saved) throw new LostRace(ifChanged)
  await takeUpOutages(saved, reader)
  const { change: id, reason, purpose, undoes } = heading
  const decision = found && { ...found, entries: auditEntriesOf(saved, heading) }
  const change = { id, edits: saved, reason, purpose, isUndo: undoes !== null, decision }
  await reader.context.onSaved?.(change)
  return { ...change, edits: saved.map((edit) => withReadableEdit(edit, reader)) }
}

const isEditedBy = (edits: readonly Edit[], { id }: BadNews): boolean =>
  edits.some(({ kind, before }) => kind === 'news' && before?.id === id)

const strikes = (before: Incident, after: Incident): boolean =>
  (after.isRemoved && !before.isRemoved) || (after.counts === 'excluded' && before.counts !== 'excluded')

/** The bad news that goes with the incidents which these edits remove or exclude. */
async function findLostNews(edits: readonly Edit[], reader: Reader): Promise<BadNews[]> {
  const struck = edits.flatMap(({ kind, before, after }) =>
    kind === 'incident' && before && after && strikes(before, after) ? before : [],
  )
  return (await badNewsFor(reader, struck)).filter((each) => !isEditedBy(edits, each))
}

const MOST_NAMED = 5

const firstFew = (parts: readonly string[]): string =>
  compact([
    ...parts.slice(0, MOST_NAMED),
    parts.length > MOST_NAMED && `make ${parts.length - MOST_NAMED} more such changes`,
  ]).join(', and ')

/** The draft with its edits completed, and what it would take off a cost that nobody has asked for, to follow "That would". */
async function guarded(draft: Draft, reader: Reader): Promise<Draft & { readonly unasked: string }> {
  const edits = await tidied(draft.edits, reader)
  const kept = [...edits, ...draft.edits].flatMap(({ kind, before, after }) =>
    kind === 'incident' && before && after && !after.isRemoved ? after : [],
  )
  const lost = await findLostNews(edits, reader)
  const unasked = [
    ...findUnnamed(edits, reader.now, kept).map(({ before, after }) => revisionText(before, after, reader)),
    ...lost.map((each) => `drop the figures that somebody has reported since (${figuresText(each, reader.clock)})`),
  ]
  const dropped = await onStoredRows(
    lost.map((each) => deleted('news', each)),
    reader,
  )
  return { ...draft, edits: [...edits, ...dropped], unasked: firstFew(unasked) }
}

async function waitForYes(draft: Draft, reader: Reader, question: string): Promise<Refusal> {
  const edits = await screened(draft, reader, question)
  await check(edits, draft, reader)
  return askAbout(edits, draft, reader, question)
}

/** Keeps the new figures as bad news wherever they tell of more trouble, and resolves to the edits that drop that again. */
async function keepMeanwhile({ edits, summary }: Draft, reader: Reader): Promise<readonly Edit[]> {
  if (reader.context.screen || (await isGuest(reader.context.asker))) return []
  await checkAllowed(edits, reader)
  const kept: BadNews[] = []
  const fresh: Edit[] = []
  for (const { kind, before, after } of edits) {
    if (kind !== 'incident' || !before || !after || after.isRemoved || !isWorse(after, before, reader.now)) continue
    const known = (await badNewsFor(reader, [before])).find(({ phases }) => isDeepStrictEqual(phases, after.phases))
    if (known) kept.push(known)
    else fresh.push(addedNews(before, after, originOf(sloOf(before, reader), reader)))
  }
  const saved = fresh.length > 0 ? (await commit(fresh, { summary }, reader, JUST_CHANGED)).edits : []
  const answered = [...kept, ...saved.map(({ after }) => after as BadNews)].filter((each) => !isEditedBy(edits, each))
  return onStoredRows(
    answered.map((each) => deleted('news', each)),
    reader,
  )
}

/** Like `askFirst`, but until somebody answers, a verdict counts whatever trouble the change would add. */
export async function askMeanwhile(draft: Draft, reader: Reader, lead = ''): Promise<Refusal> {
  const { unasked, ...checked } = await guarded(draft, reader)
  const answering = await keepMeanwhile(checked, reader)
  const meanwhile = answering.length > 0 && 'Until somebody answers, I go by the costlier of the two.'
  const isPlain = draft.summary.includes(unasked)
  const sentences = draft.question
    ? [draft.question, meanwhile]
    : [lead, !isPlain && `That would ${unasked}.`, meanwhile, `Should I ${draft.summary}?`]
  // The assistant lists several changes by their summaries.
  const summary = isPlain ? draft.summary : `${draft.summary}, which would ${unasked}`
  const waiting = { ...checked, summary, edits: [...checked.edits, ...answering] }
  const asking = await waitForYes(waiting, reader, compact(sentences).join(' '))
  // A plain No would leave the bad news.
  const keep = answering.map(({ before }) => ({ label: 'Keep it', call: dismissCall(before as BadNews) }))
  const others = draft.otherwise ?? (keep.length > 1 ? [] : [keep[0] ?? NO])
  return asking.offering([...asking.choices, ...others], asking.understood)
}

const bearsOnBudget = ({ kind, before, after }: Edit): boolean =>
  kind === 'incident' &&
  (!before || !after || changedFields(before, after).some((name) => ['phases', 'failed', 'isLogged'].includes(name)))

/** An outage mustn't go uncounted over its lead's name, so a second answer saves it without the words. */
async function askAboutWords(draft: Draft, reader: Reader): Promise<Refusal> {
  const asking = await waitForYes(draft, reader, `Should I ${draft.summary}?`)
  const rest = await withoutExposedWords(draft.edits, reader)
  if (rest.length < draft.edits.length || !rest.some(bearsOnBudget) || exposureText(rest, reader)) return asking
  const without = { label: 'Leave those words out', call: await keepWaiting(rest, draft, reader) }
  return asking.offering([...asking.choices, without], asking.understood)
}

const JUST_CHANGED = "Somebody has just changed that, so I haven't. Check it, and try again."

/**
 * Throws a Refusal if the asker may not make the change, or if somebody else has changed one of its rows since it was read. If it makes
 * an outage cheaper beyond what its edits name, or takes words out of a closed place, that Refusal asks first.
 */
export async function saveChange(draft: Draft, reader: Reader): Promise<Change> {
  const { unasked, ...checked } = await guarded(draft, reader)
  if (unasked) throw await askMeanwhile(draft, reader)
  if (!draft.isShared && exposureText(checked.edits, reader)) throw await askAboutWords(checked, reader)
  return commit(await screened(checked, reader), checked, reader, JUST_CHANGED)
}

/** Returns the Refusal that asks before the change is made. Its Yes makes exactly that change, or none if its rows have changed since. */
export async function askFirst(
  draft: Draft,
  reader: Reader,
  question = `Should I ${draft.summary}?`,
): Promise<Refusal> {
  const { unasked, ...checked } = await guarded(draft, reader)
  return waitForYes(checked, reader, question.includes(unasked) ? question : `That would ${unasked}. ${question}`)
}

/**
 * Keeps a change that a screen has stopped, and resolves to the call that makes it. That call checks who may. The question above
 * it has to have the change's `exposureText`.
 */
export const keepForYes = async (draft: Draft, reader: Reader): Promise<Call> =>
  keepWaiting(await tidied(draft.edits, reader), draft, reader)

export async function loadAuditEntries(
  id: string,
  { queries, workspace, now }: Reader,
): Promise<[AuditEntry, ...AuditEntry[]]> {
  const [first, ...others] = await queries.entries(workspace, id)
  // Deleting a channel or a person's data may take a part of a change.
  const isWhole = first?.nth === 0 && (others.at(-1)?.nth ?? 0) === others.length
  if (!isWhole || first.at < now - UNDO_MS || [first, ...others].some((it) => !it.before && !it.after))
    throw expiredButton()
  return [first, ...others]
}

const editOf = ({ kind, before, after }: AuditEntry): Edit => ({ kind, before, after }) as Edit

/** The incidents that have since been taken for a part of one that these edits change. That leaves its row as it was if they lay inside it. */
async function findJoinedSince({ sequence }: AuditEntry, edits: readonly Edit[], reader: Reader): Promise<Incident[]> {
  const lowered = findUnnamed(edits, reader.now).map(({ before }) => before)
  if (lowered.length === 0) return []
  const { queries, workspace } = reader
  const place = [...new Set(lowered.map((each) => each.place))]
  const joins = await queries.find('entry', { workspace, place, purpose: ['join', 'same'], isWaiting: false })
  const id = joins.flatMap((entry) => (entry.sequence > sequence && entry.kind === 'incident' && entry.incident) || [])
  const gone = id.length > 0 ? await findIncidents(reader, { id, isRemoved: true }) : []
  return gone.filter((each) => lowered.some((it) => it.slo === each.slo && mayOverlap(it, each)))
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
  const [lost, joined] = await Promise.all([findLostNews(edits, reader), findJoinedSince(first, edits, reader)])
  if (lost.length + joined.length > 0) throw new Refusal('changed-since', ifChanged)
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

/** A numbered row is never deleted, so that its number isn't used again, and a review stays for whatever has joined it. */
function reversed(edit: Edit, now: Ms): Edit[] {
  if (edit.before !== null) return [{ ...edit, before: edit.after, after: edit.before } as Edit]
  if (edit.kind === 'review' || edit.after === null) return []
  if (edit.kind === 'slo')
    return [{ kind: 'slo', before: edit.after, after: { ...edit.after, removed: 1, since: now } }]
  const isKept = edit.kind === 'incident' || edit.kind === 'line'
  return [{ kind: edit.kind, before: edit.after, after: isKept ? { ...edit.after, isRemoved: true } : null } as Edit]
}

/**
 * A team's Undo takes back its own part of a change from elsewhere. That may also have had rows which the team can't see or change.
 * An outage that it couldn't see before is removed, since only the place that reported it may have it back.
 */
async function reversedFromAfar(made: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const asNew = (edit: Edit): Edit =>
    edit.kind === 'incident' && !asSeenBy(edit, reader)?.before ? { ...edit, before: null } : edit
  const edits = made.flatMap((edit) => reversed(asNew(edit), reader.now))
  const allowed = allowedAmong(edits, reader, await loadSurroundings(edits, reader))
  return allowed.length > 0 ? allowed : edits
}

/** The members of the policy's channel may take back any decision that it hears of. */
const mayOverrule = async ({ isDecision }: AuditEntry, reader: Reader): Promise<boolean> =>
  isDecision && reader.viewer.role === 'member' && (await loadOversight(reader)).place === hereOf(reader.viewer)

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
  if (entries[0].isWaiting) throw expiredButton()
  const made = entries.map(editOf)
  const isMadeHere = entries[0].madeIn === hereOf(reader.viewer)
  const overrules = !isMadeHere && (await mayOverrule(entries[0], reader)) ? entries[0] : undefined
  const edits =
    isMadeHere || overrules ? made.flatMap((edit) => reversed(edit, reader.now)) : await reversedFromAfar(made, reader)
  const purpose = entries[0].purpose && (OPPOSITES[entries[0].purpose] ?? null)
  // Taking back an Undo makes its change anew, which then has an Undo of its own.
  const undoes = entries[0].undoes === null ? id : null
  const terms = { summary: 'take back that change', undoes, purpose, overrules }
  const ifChanged = "I can't undo that, because it has changed since."
  const [lost, joined] = await Promise.all([findLostNews(edits, reader), findJoinedSince(entries[0], edits, reader)])
  if (lost.length + joined.length > 0) throw new Refusal('changed-since', ifChanged)
  return commit(edits, terms, reader, ifChanged)
}
