// Decides who may make an edit: where it has to be made, and whether a guest's waits for a member. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { isClosed, isFromHere, isWorkspaces, mayRead, OPEN, type Row, takesIncidents } from '../../core/access/rules.ts'
import { mention } from '../../lib/format/mentions.ts'
import { ownersOf } from '../../lib/format/owners.ts'
import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { BadNews, Edit, Entry, Hold, Incident } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { findName } from '../../values/slo-names.ts'
import { isNoCheaper } from './bad-news.ts'
import { FIELDS } from './entry-kinds.ts'
import { hereOf, type Reader, seesIncident, seesNews, sloOf } from './reader.ts'
import { changesWaiver } from './waiver.ts'

/** The fields that differ between two versions of a row. */
export function changedFields<T extends object>(before: T, after: T): (keyof T)[] {
  const names = new Set([...Object.keys(before), ...Object.keys(after)] as (keyof T)[])
  return [...names].filter((name) => !isDeepStrictEqual(before[name] ?? null, after[name] ?? null))
}

export const changesOnly = <T extends object>(before: T, after: T, fields: readonly (keyof T)[]): boolean =>
  changedFields(before, after).every((name) => fields.includes(name))

const notHere = (what: string, place: string): Refusal =>
  new Refusal('not-here', `${what} belongs to another channel. Change it there.`, '/slo').sendingTo(place)

export function mayWriteIncident(incident: Incident, reader: Reader): boolean {
  const { viewer } = reader
  const slo = sloOf(incident, reader)
  if (!seesIncident(incident, reader)) return false
  if (slo && takesIncidents(viewer, slo)) return true
  if (incident.isLogged) return false
  // Once a report counts in the SLO's channel, it's only the teller's to change while that SLO is open.
  return slo
    ? incident.place === hereOf(viewer)
    : incident.toldIn === viewer.place || mayRead(viewer, { place: incident.toldIn })
}

export const isWrittenHere = (row: Row, { viewer }: Reader): boolean =>
  row.place === viewer.place && isFromHere(viewer, row)

/** It's on an SLO that only its team may write on. */
function isLocked(incident: Incident, reader: Reader): boolean {
  const slo = sloOf(incident, reader)
  return incident.slo !== null && !(slo && takesIncidents(reader.viewer, slo)) && !mayWriteIncident(incident, reader)
}

/** Whether such a team wrote the entry, or has its whole review. */
function isTeamsAlone(entry: Entry, incidents: readonly Incident[], reader: Reader): boolean {
  const locked = incidents.filter((each) => !each.isRemoved && isLocked(each, reader))
  if (locked.some(({ place }) => place === entry.place)) return true
  return locked.length > 0 && !incidents.some((each) => !each.isRemoved && mayWriteIncident(each, reader))
}

/**
 * Anybody may change their own channel's entries. A member may change any other that they can read, unless its SLO isn't open.
 * @param incidents those of its review
 */
export function mayWriteEntry(entry: Entry, reader: Reader, incidents: readonly Incident[] = []): boolean {
  const { viewer } = reader
  if (isWrittenHere(entry, reader)) return true
  return viewer.role === 'member' && mayRead(viewer, entry) && !isTeamsAlone(entry, incidents, reader)
}

/** Whether an entry has the readers that one written here would get. Only such an entry gives way to a new one. */
export const hasReadersOfHere = (entry: Entry, reader: Reader): boolean =>
  isClosed(reader.viewer) ? isWrittenHere(entry, reader) : isWorkspaces(reader.viewer, entry)

/** Whether an edit gives an incident a note that is read beyond the viewer's place. A corrected note keeps its readers. */
export const spreadsNote = ({ before, after }: Edit<'incident'>, { viewer }: Reader): boolean =>
  !!after?.note && after.note !== before?.note && after.notedIn !== hereOf(viewer)

/** Whether an edit is made in a closed place, and changes a row that is read outside it. */
export function reachesOthers(edit: Edit, reader: Reader): boolean {
  if (!isClosed(reader.viewer)) return false
  const { viewer } = reader
  const { kind, before, after } = edit
  switch (kind) {
    case 'incident': {
      const isElsewhere = [before, after].some((version) => version && version.place !== hereOf(viewer))
      return isElsewhere || (spreadsNote(edit, reader) && !!sloOf(after as Incident, reader)?.shared)
    }
    case 'line':
    case 'postmortem': {
      const row = (before ?? after) as Row
      return !onlyJoins(edit) && (!!row.sharedWith || !isWrittenHere(row, reader))
    }
    case 'review':
      return before !== null && before.place !== viewer.place
    default:
      return false
  }
}

/** Joining two incidents takes their entries and postmortems along, and shows them to nobody new. */
const onlyJoins = ({ before, after }: Edit<'line' | 'postmortem'>): boolean =>
  !!before && !!after && changesOnly(before as Entry, after as Entry, ['review', 'number'])

/** These are about the outage as a whole, so whoever changes one of its incidents changes them on all. */
const OF_OUTAGE = [...FIELD_NAMES, 'review'] as const

function checkIncident({ before, after }: Edit<'incident'>, reader: Reader, hasOwnSibling: boolean): void {
  // A worse severity ends a waiver.
  const fields = changesWaiver({ before, after }) ? OF_OUTAGE : ([...OF_OUTAGE, 'postmortemWaiver'] as const)
  if (before && after && hasOwnSibling && changesOnly(before, after, fields)) return
  for (const version of [before, after]) {
    // Logging may save its SLO in the same change.
    const isOnNewSlo = version === after && version?.place === reader.viewer.place && !sloOf(version, reader)
    if (version && !isOnNewSlo && !mayWriteIncident(version, reader)) throw notHere('That incident', version.place)
  }
}

/** Excluding or replanning a logged incident is a decision. Saying that a report was no outage isn't. */
function isDecision({ before, after }: Edit<'incident'>, edits: readonly Edit[]): boolean {
  if (!after) return false
  if (!after.isLogged || after.counts === 'yes' || after.counts === before?.counts) return false
  if (before) return before.isLogged || after.counts === 'excluded'
  const isPartOfLogged = edits.some(
    (each) => each.kind === 'incident' && each.before?.isLogged && each.before.review === after.review,
  )
  return isPartOfLogged || after.counts === 'excluded'
}

/** The team couldn't take that back. */
const movesOutOfReach = ({ before, after }: Edit<'incident'>, reader: Reader): boolean =>
  !!before?.isLogged && !!after?.isLogged && before.slo !== after.slo && sloOf(after, reader)?.shared !== OPEN

function checkDecision(edit: Edit<'incident'>, edits: readonly Edit[], reader: Reader): void {
  const { viewer } = reader
  if (movesOutOfReach(edit, reader) && edit.before?.place !== viewer.place)
    throw notHere('That incident', (edit.before as Incident).place)
  const home = ((edit.after ?? edit.before) as Incident).place
  if (!isDecision(edit, edits) || hereOf(viewer) === home) return
  if (viewer.place !== home) throw notHere('That decision', home)
  throw new Refusal('not-here', 'The whole channel has to see that, so do it outside this private thread.')
}

/** The latest title or time of detection counts, so a new one changes the review for all who read it. */
function checkNewField(entry: Entry, incidents: readonly Incident[], reader: Reader): void {
  const [first] = incidents.filter((each) => seesIncident(each, reader))
  const isTakenOver =
    FIELDS.includes(entry.kind) && isWorkspaces(reader.viewer, entry) && isTeamsAlone(entry, incidents, reader)
  if (first && isTakenOver) throw notHere('That review', first.place)
}

function checkEntry(edit: Edit<'line'>, incidents: readonly Incident[], reader: Reader): void {
  const { before, after } = edit
  if (!before && after) checkNewField(after, incidents, reader)
  if ([before, after].every((entry) => entry === null || mayWriteEntry(entry, reader, incidents)) || onlyJoins(edit))
    return
  if (before && after) {
    const isOwner = before.kind === 'action' && ownersOf(before).includes(mention(reader.context.asker.person))
    if (isOwner && changesOnly(before, after, ['owner', 'due', 'isDone', 'setBy', 'reading'])) return
  }
  const entry = (before ?? after) as Entry
  const team = incidents.find((each) => seesIncident(each, reader) && isLocked(each, reader))
  throw notHere('That entry', team?.place ?? entry.place)
}

/** A repeat of an incident that is joined with another goes on to that one, wherever it was recorded, and comes back with an Undo. */
function followsJoin({ before, after }: Edit<'line'>, edits: readonly Edit[]): boolean {
  if (!before || !after || before.repeats === after.repeats) return false
  const joinedIds = edits.flatMap((edit) =>
    edit.kind === 'incident' && edit.after && edit.before?.joinedInto !== edit.after.joinedInto ? edit.after.id : [],
  )
  const isOfJoined = joinedIds.some((id) => id === before.repeats || id === after.repeats)
  return isOfJoined && changesOnly(before, after, ['text', 'repeats'])
}

function checkPostmortem(edit: Edit<'postmortem'>, { viewer }: Reader): void {
  if (onlyJoins(edit)) return
  for (const row of [edit.before, edit.after])
    if (row && !mayRead(viewer, row)) throw notHere('That postmortem', row.place)
}

/** A guest's report only counts in its own thread, so without one nobody would ever see it. */
function checkCountsSomewhere({ kind, before, after }: Edit): void {
  if (before || (kind !== 'incident' && kind !== 'news') || !after || ('isLogged' in after && after.isLogged)) return
  if (after.audience === 'thread' && after.thread === null)
    throw new Refusal(
      'not-here',
      "A guest's report only counts in its own thread. Tell me in one, or log it.",
      '/slo log',
    )
}

/** Returns what throws a Refusal unless one of these edits may be made where the viewer is. */
function checkerFor(edits: readonly Edit[], reader: Reader, incidents: readonly Incident[]): (edit: Edit) => void {
  const byReview = Map.groupBy(incidents, ({ review }) => review)
  return (edit) => {
    checkCountsSomewhere(edit)
    const row = (edit.before ?? edit.after) as {
      readonly place: string
      readonly review?: string
      readonly id?: string
    }
    const siblings = byReview.get(row.review ?? row.id ?? '') ?? []
    const hasOwn = (): boolean => siblings.some((each) => mayWriteIncident(each, reader))
    switch (edit.kind) {
      case 'incident':
        checkIncident(edit, reader, siblings.length > 1 && hasOwn())
        return checkDecision(edit, edits, reader)
      case 'line':
        return followsJoin(edit, edits) ? undefined : checkEntry(edit, siblings, reader)
      case 'news':
        return checkNews(edit, incidents, reader)
      case 'postmortem':
        return checkPostmortem(edit, reader)
    }
    if (!mayChangeSetting(edit, reader) && !(edit.kind === 'review' && hasOwn())) throw notHere('That', row.place)
  }
}

/**
 * Throws a Refusal unless each edit may be made where the viewer is.
 * @param incidents all those of the reviews and the bad news that the edits touch
 */
export function checkPlace(edits: readonly Edit[], reader: Reader, incidents: readonly Incident[]): void {
  edits.forEach(checkerFor(edits, reader, incidents))
}

/** Those edits that `checkPlace` lets pass. */
export function allowedAmong(edits: readonly Edit[], reader: Reader, incidents: readonly Incident[]): Edit[] {
  const check = checkerFor(edits, reader, incidents)
  return edits.filter((edit) =>
    unlessRefused(() => {
      check(edit)
      return true
    }),
  )
}

/** Whoever may change an incident may drop its bad news, and so may the place where that was reported. */
export const mayDropNews = (news: BadNews, incident: Incident, reader: Reader): boolean =>
  seesNews(news, incident, reader) && (news.toldIn === reader.viewer.place || mayWriteIncident(incident, reader))

/** Whoever sees an incident may tell bad news of it. */
function checkNews({ before, after }: Edit<'news'>, incidents: readonly Incident[], reader: Reader): void {
  const news = (before ?? after) as BadNews
  const incident = incidents.find(({ id }) => id === news.incident)
  if (!incident || !seesIncident(incident, reader)) throw notHere('That incident', news.place)
  if (before && !mayDropNews(before, incident, reader)) throw notHere('That report', incident.place)
}

/** Whoever has raised a Hold in another channel may answer it there. */
export const mayAnswerHold = ({ place, toldIn }: Hold, from: string): boolean => place === from || toldIn === from

/** An admin may change it anywhere. */
export const isWorkspacesPolicy = ({ kind, before, after }: Edit): boolean =>
  kind === 'policy' && (before ?? after)?.place === WORKSPACE

/** An admin or an approver may set or end it anywhere. */
export const freezesAll = ({ kind, before, after }: Edit): boolean =>
  kind === 'freeze' && (before ?? after)?.slo === null

function mayChangeSetting(edit: Edit, { viewer }: Reader): boolean {
  const { kind, before, after } = edit
  // Anybody may hold up another channel's deploys with a report, so they may with a message that wasn't read too.
  if (kind === 'hold' && (before === null || mayAnswerHold(before, viewer.place))) return true
  if (isWorkspacesPolicy(edit) || freezesAll(edit)) return true
  const isDecision = kind === 'override' || kind === 'freeze' || kind === 'sharing'
  const isHere = (place: string): boolean =>
    place === viewer.place ? !(isDecision && viewer.isPrivate) : kind === 'muted' && place === viewer.thread
  return [before, after].every((row) => row === null || isHere(row.place))
}

export function onlyEnlarges({ before, after }: Edit<'incident'>, now: Ms): boolean {
  if (!after) return false
  if (!before || before.isRemoved) return after.counts === 'yes'
  const isKept = !after.isRemoved && after.slo === before.slo && after.service === before.service
  const isAsWidelySeen = after.isLogged || (!before.isLogged && after.audience === before.audience)
  if (!isKept || !isAsWidelySeen) return false
  if (before.counts === 'yes') return isNoCheaper(before, after, now)
  // Planned and excluded time is left out of a measured budget, so all of it is a decision.
  return after.counts === before.counts && changesOnly(before, after, [...OF_OUTAGE, 'note', 'expiresAt'])
}

function onlyTightens({ before: stored, after }: Edit<'slo'>, { slos, now, context }: Reader): boolean {
  if (!after || after.removed) return false
  // Pipelines may still ask for a forgotten, a shared or a renamed SLO, whose name a new one would take.
  if (stored?.removed) return false
  // In a channel, a new one could take the reports on another team's, of which a guest mustn't learn.
  if (!stored) return context.asker.direct && findName(after.name, slos) === undefined && after.shared === 0
  const before = withDueTarget(stored, now)
  const bookkeeping: (keyof SloRow)[] = ['setBy', 'since', 'revision', 'history']
  const ofRollingWindow: (keyof SloRow)[] =
    before.schedule || Number.isNaN(Number.parseInt(before.window, 10)) ? [] : ['zone']
  return (
    Number(after.target) >= Number(before.target) &&
    changesOnly(before, after, ['target', ...bookkeeping, ...ofRollingWindow])
  )
}

function sharesWords({ kind, before, after }: Edit): boolean {
  if (kind === 'incident') return !!before && before.notedIn !== WORKSPACE && after?.notedIn === WORKSPACE
  return kind === 'line' && !!before && !!after?.sharedWith && after.sharedWith !== before.sharedWith
}

/**
 * Whether a guest's edit waits for a member. That goes by its kind, and never by today's budget. Adding or enlarging a counted outage,
 * or raising a target or an existing minimum, doesn't wait, and nor do people's words.
 */
export function needsMember(edit: Edit, reader: Reader): boolean {
  if (sharesWords(edit)) return true
  switch (edit.kind) {
    case 'incident':
      return changesWaiver(edit) || !onlyEnlarges(edit, reader.now)
    case 'slo':
      return !onlyTightens(edit, reader)
    case 'policy': {
      const { before, after } = edit
      const isLowered = (after?.minimum ?? -1) < (before?.minimum ?? Infinity)
      return isLowered || !before || !after || !changesOnly(before, after, ['minimum', 'setBy', 'setIn'])
    }
    case 'news':
    case 'hold':
      return edit.before !== null
    case 'line':
      return edit.after !== null && edit.after.place !== reader.viewer.place
    case 'review':
    case 'muted':
      return false
    case 'postmortem':
    case 'override':
    case 'freeze':
    case 'tracker':
    case 'sharing':
      return true
  }
}
