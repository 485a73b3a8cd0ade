// Completes a change's edits before they're checked: the rows as they're stored, masked secrets, and the fields that follow from others.

import { maskSecrets } from '../../../lib/format/secrets.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { Edit, Figures, Incident, RowKind, Rows } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import { countedAfter, outgrowsWaiver } from '../coverage.ts'
import { withPeople } from '../named-owners.ts'
import { reachOf } from '../other-teams.ts'
import { HIDDEN_SERVICE, hereOf, hidesNote, type Reader } from '../reader.ts'
import { changedFields, changesAnything, rowsAfter, rowsBefore } from '../rows.ts'
import { extentOf } from '../size.ts'

/** How long a guest's report is kept unless it's logged. */
const REPORT_MS = 30 * DAY_MS

/** The channel or private thread that an incident belongs to, and is deleted with. That's the widest one in which it counts. */
function homeOf(incident: Incident, slo: SloRow | undefined, { viewer }: Reader): string {
  if (slo && (incident.isLogged || incident.audience === 'public')) return slo.place
  const isInPrivateThread = incident.place === incident.thread
  if (isInPrivateThread) return incident.place
  const isNewHere = incident.number === 0 && incident.toldIn === viewer.place
  return isNewHere ? hereOf(viewer) : incident.toldIn
}

/**
 * When an unconfirmed outage is deleted. Only a guest's report expires, and one that had a date before the upgrade. New figures put that
 * off.
 */
function expiryOf(incident: Incident, isNew: boolean, hasNewFigures: boolean, now: Ms): Ms | null {
  if (incident.isLogged) return null
  const isRenewed = isNew ? incident.toldBy === 'guest' : hasNewFigures && incident.expiresAt !== null
  return isRenewed ? now + REPORT_MS : incident.expiresAt
}

const FRIDAY = 5

/** When to ask whether to log a report: at 09:00 on the next weekday. Null in a direct chat, and for what a job has found. */
function reminderFor({ isLogged }: Incident, { context: { asker }, clock, now }: Reader): Ms | null {
  if (isLogged || asker.direct || asker.person === '') return null
  const today = localOf(now, clock.zone)
  const days = today.dayOfWeek < FRIDAY ? 1 : today.daysInWeek + 1 - today.dayOfWeek
  return today.add({ days }).withPlainTime('09:00').epochMilliseconds
}

/**
 * The place whose readers get an incident's note. A new note stays where it's written, and a corrected or moved one keeps its readers.
 * Throws a Refusal if it would replace a note that the viewer can't read.
 */
function notedInOf(
  { note, notedIn = null, number }: Incident,
  before: Incident | null,
  reader: Reader,
): string | null {
  if (before && note !== before.note && hidesNote(before, reader))
    throw new Refusal(
      'not-here',
      `#${number} has a note that I can't show here, so I haven't replaced it.`,
      '/slo note',
    )
  if (note === '') return null
  const isMoved = notedIn !== null && notedIn !== before?.notedIn
  return before?.note || isMoved ? notedIn : hereOf(reader.viewer)
}

const DECIDED: readonly (keyof Incident)[] = ['phases', 'failed', 'counts', 'slo', 'isLogged', 'isRemoved']

/** Whether a person changes the figures of an outage from alerts, after which no alert changes it. A title or a severity doesn't count. */
const takesOver = (before: Incident | null, after: Incident, { context }: Reader): boolean =>
  before?.toldBy === 'alert' &&
  !context.asker.isAlert &&
  changedFields(before, after).some((name) => DECIDED.includes(name))

/** Sets the fields of an incident that follow from its others. */
function completed(edited: Incident, before: Incident | null, slos: readonly SloRow[], reader: Reader): Incident {
  const incident = { ...edited, ...reachOf(edited, before, reader) }
  const slo = slos.find(({ id }) => id === incident.slo)
  const place = incident.slo !== null && !slo ? incident.place : homeOf(incident, slo, reader)
  const hasNewFigures =
    before !== null && changedFields(before, incident).some((name) => name === 'phases' || name === 'failed')
  return {
    ...incident,
    ...extentOf(incident),
    counted: countedAfter(before, incident, reader.now),
    ...(takesOver(before, incident, reader) && { toldBy: 'member' }),
    place,
    notedIn: notedInOf(incident, before, reader),
    ...(before && outgrowsWaiver(before, incident, reader.now) && { postmortemWaiver: null }),
    remindAt: before ? incident.remindAt : (incident.remindAt ?? reminderFor(incident, reader)),
    expiresAt: expiryOf(incident, before === null, hasNewFigures, reader.now),
  }
}

/** Whether an incident may have been read without its note or its service. */
const mayLackWords = ({ note, notedIn, service }: Incident): boolean =>
  (!!notedIn && note === '') || service === HIDDEN_SERVICE

/** Makes the same change to the row as it's stored. */
function onStoredRow(edit: Edit, seen: Figures, stored: Figures): Edit {
  if (!edit.after) return { ...edit, before: stored } as Edit
  const edited = edit.after as Figures
  const values = Object.fromEntries(changedFields(seen, edited).map((name) => [name, edited[name]]))
  return { ...edit, before: stored, after: { ...stored, ...values } } as Edit
}

/**
 * Applies edits to the rows as they're stored, and not as the asker has read them. An incident may have come without its note, and bad
 * news with its incident's end.
 */
export async function onStoredRows(edits: readonly Edit[], { queries, workspace }: Reader): Promise<readonly Edit[]> {
  const incidents = rowsBefore('incident', edits).filter(mayLackWords)
  const rows = await Promise.all([
    queries.find('incident', { workspace, id: incidents.map(({ id }) => id) }),
    queries.find('news', { workspace, id: rowsBefore('news', edits).map(({ id }) => id) }),
  ])
  const byId = new Map(rows.flat().map((row) => [row.id, row]))
  return edits.map((edit) => {
    if ((edit.kind !== 'incident' && edit.kind !== 'news') || !edit.before) return edit
    const stored = byId.get(edit.before.id)
    return stored ? onStoredRow(edit, edit.before, stored) : edit
  })
}

/** Completes the edits, and drops those that change nothing. */
export async function completeEdits(drafted: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const masked = (await onStoredRows(drafted, reader)).map(withMaskedSecrets)
  const edits = await withPeople(masked, reader)
  const slos = [...rowsAfter('slo', edits), ...reader.slos]
  return edits.filter(changesAnything).map((edit) => {
    if (edit.kind !== 'incident' || !edit.after) return edit
    return { ...edit, after: completed(edit.after, edit.before, slos, reader) }
  })
}

/** The fields that have people's own words. A title is an entry. A tracker's address is left out, because it has to work as a link. */
export const FREE_TEXT: { readonly [Kind in RowKind]?: readonly (keyof Rows[Kind])[] } = {
  incident: ['note', 'service', ...FIELD_NAMES],
  line: ['text', 'owner', 'ticket'],
  postmortem: ['text'],
  override: ['reason'],
  freeze: ['reason'],
  policy: ['text'],
}

/** Masks the secrets in the free text that an edit changes. */
function withMaskedSecrets(edit: Edit): Edit {
  if (!edit.after) return edit
  const before: Record<string, unknown> = { ...edit.before }
  const after: Record<string, unknown> = { ...edit.after }
  for (const name of FREE_TEXT[edit.kind] ?? []) {
    const value = after[name]
    if (value && value !== before[name]) after[name] = maskSecrets(String(value))
  }
  return { ...edit, after: after as unknown } as Edit
}
