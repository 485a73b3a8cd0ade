// Completes a change's edits before they're checked: the fields that follow from others, and the rows as they're stored.

import { Refusal } from '../../lib/refusal.ts'
import type { Edit, Figures, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { countedAfter } from './coverage.ts'
import { withMaskedSecrets } from './masked.ts'
import { withPeople } from './named-owners.ts'
import { reachOf } from './other-teams.ts'
import { changedFields } from './permissions.ts'
import { HIDDEN_SERVICE, hereOf, hidesNote, type Reader } from './reader.ts'
import { extentOf } from './size.ts'
import { outgrowsWaiver } from './waiver.ts'

/** How long a guest's report is kept unless it's logged. */
const REPORT_MS = 30 * DAY_MS

/** The place that an incident goes with if that's deleted, which is the widest one that counts it. */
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

/** A new note stays where it's written, and a corrected or moved one keeps its readers, as an entry does. */
function notedInOf({ note, notedIn = null, number }: Incident, before: Incident | null, reader: Reader): string | null {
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

/** Once people have a say in an outage from alerts, no alert ends or changes it. A title or a severity leaves it the alerts'. */
const takesOver = (before: Incident | null, after: Incident, { context }: Reader): boolean =>
  before?.toldBy === 'alert' &&
  !context.asker.isAlert &&
  changedFields(before, after).some((it) => DECIDED.includes(it))

/** Sets the fields of an incident that follow from its others. */
function completed(given: Incident, before: Incident | null, slos: readonly SloRow[], reader: Reader): Incident {
  const incident = { ...given, ...reachOf(given, before, reader) }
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

const mayLackWords = ({ note, notedIn, service }: Incident): boolean =>
  (!!notedIn && note === '') || service === HIDDEN_SERVICE

/** The asker has read some incidents without their words, and bad news in step with its incident. So their edits go to the stored rows. */
export async function onStoredRows(edits: readonly Edit[], reader: Reader): Promise<readonly Edit[]> {
  const { queries, workspace } = reader
  const incidentIds = edits.flatMap(({ kind, before }) =>
    kind === 'incident' && before && mayLackWords(before) ? before.id : [],
  )
  const newsIds = edits.flatMap(({ kind, before }) => (kind === 'news' && before ? before.id : []))
  if (incidentIds.length + newsIds.length === 0) return edits
  const stored = await Promise.all([
    incidentIds.length > 0 ? queries.find('incident', { workspace, id: incidentIds }) : [],
    newsIds.length > 0 ? queries.find('news', { workspace, id: newsIds }) : [],
  ])
  const byId = new Map(stored.flat().map((row) => [row.id, row]))
  return edits.map((edit) => {
    if ((edit.kind !== 'incident' && edit.kind !== 'news') || !edit.before) return edit
    const { before: read, after } = edit
    const before = byId.get(read.id)
    if (!before) return edit
    const values = after && changedFields<Figures>(read, after).map((name) => [name, after[name]])
    return { ...edit, before, after: values && { ...before, ...Object.fromEntries(values) } } as Edit
  })
}

export const changesAnything = ({ before, after }: Edit): boolean =>
  before && after ? changedFields<object>(before, after).length > 0 : before !== after

/** Completes the edits, and drops those that change nothing. */
export async function tidied(given: readonly Edit[], reader: Reader): Promise<Edit[]> {
  const edits = await withPeople((await onStoredRows(given, reader)).map(withMaskedSecrets), reader)
  const slos = [...edits.flatMap((edit) => (edit.kind === 'slo' && edit.after ? edit.after : [])), ...reader.slos]
  return edits
    .filter(changesAnything)
    .map((edit) =>
      edit.kind === 'incident' && edit.after
        ? { ...edit, after: completed(edit.after, edit.before, slos, reader) }
        : edit,
    )
}
