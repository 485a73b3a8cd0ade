// Builds the new rows of a change, each with its place and its readers.

import { randomBytes } from 'node:crypto'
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

const isPublicOrOpen = ({ here, open, place }: Viewer): boolean => here?.visibility === 'public' || open.has(place)

/** An outage counts for everybody if it's reported in its SLO's own channel, or in a public one while that SLO is open. */
export function audienceFor(slo: SloRow | undefined, toldBy: Origin['toldBy'], reader: Reader): Origin['audience'] {
  const { viewer, context } = reader
  const isUnknown = viewer.here?.visibility === 'unknown'
  if (viewer.isPrivate) return 'thread'
  if (toldBy === 'guest' && !context.asker.direct && !isPublicOrOpen(viewer)) return isUnknown ? 'unknown' : 'thread'
  if (slo?.place === viewer.place) return 'public'
  if (slo?.shared !== OPEN) return 'place'
  if (isUnknown) return 'unknown'
  return isPublicOrOpen(viewer) ? 'public' : 'place'
}

/** The origin of whatever the asker tells about an SLO now. */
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

type Given = Figures & Origin & Pick<Incident, 'review' | 'slo'> & Partial<Incident>

/** Saving gives it its place and its number. */
export const newIncident = (given: Given, { workspace, viewer }: Reader): Incident => ({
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
  ...extentOf(given),
  ...given,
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

/** It stays where it's written. An unsorted note stays in its thread. */
export function newEntry(given: Pick<Entry, 'review' | 'kind' | 'text'> & Partial<Entry>, reader: Reader): Entry {
  const { workspace, viewer, now, context } = reader
  const isUnsorted = given.kind === 'unsorted'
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
    ...given,
  }
}
