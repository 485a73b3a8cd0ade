// Saves a change to the record, keeps one until a Yes, or takes one back. Each is checked and logged.

import { isGuest } from '../core/access/viewer.ts'
import { expiredButton } from '../core/buttons.ts'
import { type Call, sloCall } from '../core/call.ts'
import { nameOf } from '../core/people.ts'
import { confirmation, Refusal } from '../core/refusal.ts'
import type { Edit, Entry, Incident, Purpose } from '../store/record.ts'
import type { Ms, SloRow } from '../store/schema.ts'
import { DAY_MS, localOf } from '../values/time.ts'
import { withHandOver } from './handed-over.ts'
import { namesakeEdits } from './namesake.ts'
import { withCheckedSharing } from './passing-on.ts'
import { changedFields, checkPlace, needsMember, type Surroundings } from './permissions.ts'
import { LostRace } from './races.ts'
import { findLines, hereOf, type Reader, seesOnlyFigures, withSharedReviews } from './reader.ts'
import { newId } from './rows.ts'
import { extentOf } from './size.ts'
import { type Heading, recordWrites } from './writes.ts'

export interface Draft {
  /** The receipt is about the first. */
  readonly edits: readonly Edit[]
  /** What it would do, to follow "Should I" or "Gus wants to", such as "remove #3 on checkout". */
  readonly summary: string
  /** For the audit log. */
  readonly reason?: string | undefined
  /** What the whole change is, if its edits don't tell, such as "import". It picks the receipt. */
  readonly purpose?: Purpose | null
}

/** A change that was saved. */
export interface Change {
  readonly id: string
  readonly edits: readonly Edit[]
  readonly reason: string
  readonly purpose: Purpose | null
  readonly isUndo: boolean
}

/** After this, the log no longer has a change's words, so it can neither be undone nor approved. */
export const UNDO_MS = 30 * DAY_MS
/** How long a guest's report is kept unless it's logged. */
const REPORT_MS = 30 * DAY_MS

export const undoCall = ({ id }: Pick<Change, 'id'>): Call => sloCall('undo', { change: id })
const approveCall = (id: string): Call => sloCall('approve', { change: id })

/** The place that numbers an incident, which is the widest one that can see it. */
function homeOf(incident: Incident, slo: SloRow | undefined, { viewer }: Reader): string {
  if (slo && (incident.isLogged || incident.audience === 'public')) return slo.place
  if (incident.place === incident.thread) return incident.place
  return incident.number === 0 && incident.toldIn === viewer.place ? hereOf(viewer) : incident.toldIn
}

/** Only a guest's report expires, and whatever had a date before the upgrade. New figures put that off. */
function expiryOf(incident: Incident, isNew: boolean, hasNewFigures: boolean, now: Ms): Ms | null {
  if (incident.isLogged) return null
  const isRenewed = isNew ? incident.toldBy === 'guest' : hasNewFigures && incident.expiresAt !== null
  return isRenewed ? now + REPORT_MS : incident.expiresAt
}

const FRIDAY = 5

/** We ask at 09:00 on the next weekday whether to log a report. A direct chat isn't asked, nor about what a job has found. */
function reminderFor({ isLogged }: Incident, { context: { asker }, clock, now }: Reader): Ms | null {
  if (isLogged || asker.direct || asker.person === '') return null
  const today = localOf(now, clock.zone)
  const days = today.dayOfWeek < FRIDAY ? 1 : today.daysInWeek + 1 - today.dayOfWeek
  return today.add({ days }).withPlainTime('09:00').epochMilliseconds
}

/** Sets the fields of an incident that follow from its others. */
function completed(incident: Incident, before: Incident | null, slos: readonly SloRow[], reader: Reader): Incident {
  const slo = slos.find(({ id }) => id === incident.slo)
  const place = incident.slo !== null && !slo ? incident.place : homeOf(incident, slo, reader)
  const hasNewFigures =
    before !== null && changedFields(before, incident).some((name) => name === 'phases' || name === 'failed')
  return {
    ...incident,
    ...extentOf(incident),
    place,
    number: before?.place === place ? incident.number : 0,
    isWaived: incident.isWaived && !hasNewFigures && (before ?? incident).slo === incident.slo,
    remindAt: before ? incident.remindAt : (incident.remindAt ?? reminderFor(incident, reader)),
    expiresAt: expiryOf(incident, before === null, hasNewFigures, reader.now),
  }
}

/** The asker has read some incidents without their words, so what they change in one is applied to its stored row. */
async function onStoredRows(edits: readonly Edit[], reader: Reader): Promise<readonly Edit[]> {
  const id = edits.flatMap(({ kind, before }) =>
    kind === 'incident' && before && seesOnlyFigures(before, reader) ? before.id : [],
  )
  if (id.length === 0) return edits
  const stored = await reader.queries.find('incident', { workspace: reader.workspace, id })
  return edits.map((edit) => {
    if (edit.kind !== 'incident' || !edit.before || !edit.after) return edit
    const { before: read, after } = edit
    const before = stored.find((each) => each.id === read.id)
    const values = Object.fromEntries(changedFields(read, after).map((name) => [name, after[name]]))
    return before ? { kind: 'incident', before, after: { ...before, ...values } } : edit
  })
}

/** New words only reach the other channels that may get them now. */
const withCheckedReaders = async (edits: readonly Edit[], reader: Reader): Promise<readonly Edit[]> =>
  withHandOver(await withCheckedSharing(edits, reader), reader)

/** Completes the edits, and drops those that change nothing. */
async function tidied(given: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const edits = await withCheckedReaders(await onStoredRows(given, reader), reader)
  const slos = [...edits.flatMap((edit) => (edit.kind === 'slo' && edit.after ? edit.after : [])), ...reader.slos]
  return edits
    .filter(({ before, after }) =>
      before && after ? changedFields<object>(before, after).length > 0 : before !== after,
    )
    .map((edit) =>
      edit.kind === 'incident' && edit.after
        ? { ...edit, after: completed(edit.after, edit.before, slos, reader) }
        : edit,
    )
}

/** Loads the rows that decide whether an edit may be made here: its review's incidents, a suggestion's incident, and other channels' lines. */
async function loadSurroundings(edits: readonly Edit[], reader: Reader): Promise<Surroundings> {
  const { queries, workspace, viewer } = reader
  const reviews = new Set<string>()
  const suggested = new Set<string>()
  const foreignLines = new Set<string>()
  for (const { kind, before, after } of edits) {
    if (kind === 'suggestion') suggested.add((before ?? after)?.incident ?? '')
    if (kind === 'review' && before) reviews.add(before.id)
    if ((kind === 'incident' || kind === 'line') && before && before.place !== viewer.place) reviews.add(before.review)
    if (kind === 'line' && before && before.place !== viewer.place) foreignLines.add(before.id)
  }
  const [ofReviews, ofSuggestions, lines] = await Promise.all([
    reviews.size > 0 ? queries.find('incident', { workspace, review: [...reviews], isRemoved: false }) : [],
    suggested.size > 0 ? queries.find('incident', { workspace, id: [...suggested] }) : [],
    foreignLines.size > 0 ? findLines(await withSharedReviews(reader), { id: [...foreignLines] }) : [],
  ])
  // A suggestion may be for an incident that comes with it.
  const arriving = edits.flatMap(({ kind, before, after }) =>
    kind === 'incident' && !before && after && suggested.has(after.id) ? after : [],
  )
  return { incidents: [...ofReviews, ...ofSuggestions, ...arriving], readable: new Set(lines.map(({ id }) => id)) }
}

type Terms = Omit<Draft, 'edits'> & { readonly undoes?: string | null; readonly approves?: string }

function headingOf(
  { reason = '', purpose = null, undoes = null, approves }: Terms,
  isWaiting: boolean,
  reader: Reader,
): Heading {
  const { workspace, now, viewer, context } = reader
  const change = approves ?? newId()
  return {
    workspace,
    change,
    isWaiting,
    at: now,
    person: context.asker.person,
    madeIn: hereOf(viewer),
    reason,
    undoes,
    purpose,
  }
}

/** Stores the edits without applying them, and resolves to the call that does. */
async function keepWaiting(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<Call> {
  const heading = headingOf(terms, true, reader)
  await reader.store.use(recordWrites).write(heading, edits)
  return approveCall(heading.change)
}

/** Throws a Refusal unless these edits may be made where the asker is. */
async function checkAllowed(edits: readonly Edit[], reader: Reader): Promise<void> {
  const { asker } = reader.context
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  if (edits.length === 0) throw new Refusal('changed-since', "That's how it is already, so I've changed nothing.")
  // A watch writes for all the teams that have ordered it, wherever their rows are.
  if (asker.isUnasked) return
  checkPlace(edits, reader, await loadSurroundings(edits, reader))
}

/** The draft's edits, completed, and as the context's screen lets them pass. */
async function screened(draft: Draft, reader: Reader, question?: string): Promise<readonly Edit[]> {
  const edits = await tidied(draft.edits, reader)
  const { screen } = reader.context
  if (!screen) return edits
  await checkAllowed(edits, reader)
  return screen({ ...draft, edits, question })
}

/** Throws a Refusal unless the asker may make these edits. A guest's edits that need a member are kept for one's Yes. */
async function check(edits: readonly Edit[], terms: Terms, reader: Reader): Promise<void> {
  const { asker } = reader.context
  await checkAllowed(edits, reader)
  if (!edits.some((edit) => needsMember(edit, reader)) || !(await isGuest(asker))) return
  if (terms.approves) throw new Refusal('not-yours', 'Only a member of this workspace can agree to that.')
  const question = `${await nameOf(asker)} wants to ${terms.summary}. That needs a member's Yes, so I haven't changed anything yet.`
  throw confirmation(question, await keepWaiting(edits, terms, reader)).forEverybody()
}

/** An Undo or a late Yes may give an SLO a name that another one has taken since. */
const takesUsedName = ({ kind, after }: Edit, { storedSlos }: Reader): boolean =>
  kind === 'slo' &&
  storedSlos.some(({ id, place, key }) => id !== after?.id && place === after?.place && key === after.key)

async function commit(edits: readonly Edit[], terms: Terms, reader: Reader, ifChanged: string): Promise<Change> {
  if (edits.some((edit) => takesUsedName(edit, reader))) throw new Refusal('changed-since', ifChanged)
  await check(edits, terms, reader)
  const heading = headingOf(terms, false, reader)
  const unsigned = { ...headingOf({ summary: '', purpose: 'reading' }, false, reader), person: '' }
  const following = { heading: unsigned, edits: await namesakeEdits(edits, reader) }
  const conditions = { approves: terms.approves !== undefined, lastSeen: reader.lastSeen, following }
  const saved = await reader.store.use(recordWrites).write(heading, edits, conditions)
  if (!saved) throw new LostRace(ifChanged)
  return {
    id: heading.change,
    edits: saved,
    reason: heading.reason,
    purpose: heading.purpose,
    isUndo: heading.undoes !== null,
  }
}

function withThreadLines(draft: Draft, { context: { threadLines = [] } }: Reader): Draft {
  const logged = draft.edits.flatMap(({ kind, before, after }) =>
    kind === 'incident' && after?.isLogged && !before?.isLogged ? after.review : [],
  )
  return {
    ...draft,
    edits: [...draft.edits, ...threadLines.filter(({ after }) => logged.includes(after?.review ?? ''))],
  }
}

/** Throws a Refusal if the asker may not make the change, or if somebody else has changed one of its rows since it was read. */
export const saveChange = async (draft: Draft, reader: Reader): Promise<Change> =>
  commit(
    await screened(withThreadLines(draft, reader), reader),
    draft,
    reader,
    "Somebody has just changed that, so I haven't. Check it, and try again.",
  )

/** Returns the Refusal that asks before the change is made. Its Yes makes exactly that change, or none if its rows have changed since. */
export async function askFirst(
  draft: Draft,
  reader: Reader,
  question = `Should I ${draft.summary}?`,
): Promise<Refusal> {
  const edits = await screened(draft, reader, question)
  await check(edits, draft, reader)
  return confirmation(question, await keepWaiting(edits, draft, reader))
}

/** Keeps a change that a screen has stopped, and resolves to the call that makes it. That call checks who may. */
export const keepForYes = async (draft: Draft, reader: Reader): Promise<Call> =>
  keepWaiting(await tidied(draft.edits, reader), draft, reader)

async function loadEntries(id: string, { queries, workspace, now }: Reader): Promise<[Entry, ...Entry[]]> {
  const [first, ...others] = await queries.entries(workspace, id)
  // Deleting a channel or a person's data may take a part of a change.
  const isWhole = first?.nth === 0 && (others.at(-1)?.nth ?? 0) === others.length
  if (!isWhole || first.at < now - UNDO_MS || [first, ...others].some((it) => !it.before && !it.after))
    throw expiredButton()
  return [first, ...others]
}

const editOf = ({ kind, before, after }: Entry): Edit => ({ kind, before, after }) as Edit

/** Makes a change that has been waiting for a Yes. */
export async function approveChange(id: string, reader: Reader): Promise<Change> {
  const entries = await loadEntries(id, reader)
  const [first] = entries
  if (!first.isWaiting) throw new Refusal('changed-since', 'Somebody has agreed to that already.')
  if (first.madeIn !== hereOf(reader.viewer)) throw expiredButton()
  const terms = { summary: '', reason: first.reason, purpose: first.purpose, undoes: first.undoes, approves: id }
  return commit(
    await withCheckedReaders(entries.map(editOf), reader),
    terms,
    reader,
    "That has changed since I asked, so I've changed nothing. Ask again.",
  )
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

const OPPOSITES: Partial<Record<Purpose, Purpose>> = { import: 'unimport', unimport: 'import' }

/** Gives a change's rows their earlier values, unless something has changed them since. */
export async function undoChange(id: string, reader: Reader): Promise<Change> {
  const entries = await loadEntries(id, reader)
  if (entries[0].isWaiting) throw expiredButton()
  const edits = entries.flatMap((entry) => reversed(editOf(entry), reader.now))
  const purpose = entries[0].purpose && (OPPOSITES[entries[0].purpose] ?? null)
  // Taking back an Undo makes its change anew, which then has an Undo of its own.
  const undoes = entries[0].undoes === null ? id : null
  const terms = { summary: 'take back that change', undoes, purpose }
  return commit(edits, terms, reader, "I can't undo that, because it has changed since.")
}
