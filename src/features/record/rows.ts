// Builds the edits of a change and their new rows, each with its place and its readers, and picks rows out of a list of edits.

import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { OPEN } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { privateTo } from '../../store/audience.ts'
import { NO_FIELDS } from '../../store/incident-fields.ts'
import type { Edit, Entry, Figures, Incident, Named, Origin, Review, RowKind, Rows } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { figuresOnly } from './phases.ts'
import { hereOf, type Reader } from './reader.ts'
import { extentOf } from './size.ts'

/** Short enough for a button. */
export const newId = (): string => randomBytes(9).toString('base64url')

export const added = <K extends RowKind>(kind: K, after: Rows[K]): Edit => ({ kind, before: null, after }) as Edit

export const deleted = <K extends RowKind>(kind: K, before: Rows[K]): Edit => ({ kind, before, after: null }) as Edit

export const changed = <K extends RowKind>(kind: K, before: Rows[K], values: Partial<Rows[K]>): Edit =>
  ({ kind, before, after: { ...before, ...values } }) as Edit

/** An edit of an incident, with the values that somebody has asked to change. */
export const naming = (named: readonly Named[], edit: Edit): Edit => ({ ...edit, named })

/** The fields that differ between two versions of a row. */
export function changedFields<T extends object>(before: T, after: T): (keyof T)[] {
  const names = new Set([...Object.keys(before), ...Object.keys(after)] as (keyof T)[])
  return [...names].filter((name) => !isDeepStrictEqual(before[name] ?? null, after[name] ?? null))
}

export const changesOnly = <T extends object>(before: T, after: T, fields: readonly (keyof T)[]): boolean =>
  changedFields(before, after).every((name) => fields.includes(name))

export const changesAnything = ({ before, after }: Edit): boolean =>
  before && after ? changedFields<object>(before, after).length > 0 : before !== after

/** The rows of one kind as these edits have found them. */
export const rowsBefore = <K extends RowKind>(kind: K, edits: readonly Edit[]): Rows[K][] =>
  edits.filter((edit) => edit.kind === kind && edit.before).map(({ before }) => before as Rows[K])

/** The rows of one kind as these edits leave them. */
export const rowsAfter = <K extends RowKind>(kind: K, edits: readonly Edit[]): Rows[K][] =>
  edits.filter((edit) => edit.kind === kind && edit.after).map(({ after }) => after as Rows[K])

export function addedRows<K extends RowKind>(kind: K, edits: readonly Edit[]): Rows[K][] {
  const additions = edits.filter(({ before }) => !before)
  return rowsAfter(kind, additions)
}

/** Both versions of each stored incident that these edits change. */
export const changedIncidents = (edits: readonly Edit[]): { before: Incident; after: Incident }[] =>
  edits.flatMap(({ kind, before, after }) => (kind === 'incident' && before && after ? { before, after } : []))

const isPublicOrOpen = ({ here, open, place }: Viewer): boolean => here?.visibility === 'public' || open.has(place)

/**
 * For whom a report from here counts: its `thread`, its channel (`place`), everybody (`public`), or `unknown` until the platform
 * describes the channel. It's for everybody in its SLO's own channel, and in a public one while that SLO is open.
 */
export function audienceFor(slo: SloRow | undefined, toldBy: Origin['toldBy'], reader: Reader): Origin['audience'] {
  const { viewer, context } = reader
  if (viewer.isPrivate) return 'thread'
  const isUnknown = viewer.here?.visibility === 'unknown'
  const isGuestInChannel = toldBy === 'guest' && !context.asker.direct
  if (isGuestInChannel && !isPublicOrOpen(viewer)) return isUnknown ? 'unknown' : 'thread'
  if (slo?.place === viewer.place) return 'public'
  if (slo?.shared !== OPEN) return 'place'
  if (isUnknown) return 'unknown'
  return isPublicOrOpen(viewer) ? 'public' : 'place'
}

/** Who reports something about an SLO now, where, and for whom that counts. */
export function originOf(slo: SloRow | undefined, reader: Reader): Origin {
  const { context, viewer, now } = reader
  const toldBy = viewer.role === 'member' ? 'member' : 'guest'
  return {
    toldIn: viewer.place,
    thread: viewer.thread ?? null,
    audience: audienceFor(slo, toldBy, reader),
    toldBy,
    author: context.asker.person,
    toldAt: now,
  }
}

export function newReview({ workspace, viewer, clock }: Reader, link: string | null = null): Review {
  const { place, thread = null, isPrivate = false } = viewer
  return { workspace, place, id: newId(), thread, isPrivate, zone: clock.zone, link }
}

type IncidentValues = Figures & Origin & Pick<Incident, 'review' | 'slo'> & Partial<Incident>

/** Builds an unconfirmed incident. Saving gives it its place and its number. */
export const newIncident = (values: IncidentValues, { workspace, viewer }: Reader): Incident => ({
  workspace,
  place: hereOf(viewer),
  id: newId(),
  number: 0,
  service: null,
  objective: null,
  ...NO_FIELDS,
  note: '',
  isLogged: false,
  isRemoved: false,
  expiresAt: null,
  remindAt: null,
  ...extentOf(values),
  ...values,
})

/** The edit that keeps bad news about an incident. */
export function addedNews(incident: Incident, figures: Figures, origin: Origin): Edit {
  const { toldIn, thread, audience, toldBy, author, toldAt } = origin
  return added('news', {
    workspace: incident.workspace,
    place: toldIn,
    id: newId(),
    incident: incident.id,
    ...figuresOnly(figures),
    // A count that it only repeats may be corrected later.
    failed: figures.failed === incident.failed ? null : figures.failed,
    toldIn,
    thread,
    audience,
    toldBy,
    author,
    toldAt,
  })
}

const UNSORTED_MS = 30 * DAY_MS

/** Builds an entry, which stays where it's written. An unsorted note stays in its thread. */
export function newEntry(values: Pick<Entry, 'review' | 'kind' | 'text'> & Partial<Entry>, reader: Reader): Entry {
  const { workspace, viewer, now, context } = reader
  const isUnsorted = values.kind === 'unsorted'
  return {
    workspace,
    place: viewer.place,
    id: newId(),
    privateTo: isUnsorted ? (viewer.thread ?? null) : privateTo(viewer),
    sharedWith: null,
    number: 0,
    happenedAt: null,
    role: null,
    isDone: false,
    owner: null,
    due: null,
    ticket: null,
    author: null,
    link: null,
    isWorded: false,
    reading: null,
    setBy: context.asker.person,
    addedAt: now,
    isRemoved: false,
    expiresAt: isUnsorted ? now + UNSORTED_MS : null,
    remindedOf: null,
    ...values,
  }
}
