// Decides where an edit may be made. A team's incidents, entries and settings are mostly its own channel's to change. It's all pure.

import {
  isClosed,
  isFromHere,
  isWorkspaces,
  mayRead,
  OPEN,
  type Row,
  takesIncidents,
} from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { ownersOf } from '../../lib/format/owners.ts'
import { Refusal, unlessRefused } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { BadNews, Edit, Entry, Hold, Incident } from '../../store/record.ts'
import { changesWaiver } from './coverage.ts'
import { FIELDS } from './entry-kinds.ts'
import { hereOf, type Reader, seesIncident, seesNews, sloOf } from './reader.ts'
import { changesOnly, rowsBefore } from './rows.ts'

const notHere = (what: string, place: string): Refusal =>
  new Refusal('not-here', `${what} belongs to another channel. Change it there.`, '/slo').sendingTo(place)

/** Whether the viewer may change an incident: its SLO takes incidents from here, or it's still unconfirmed and this place's own. */
export function mayWriteIncident(incident: Incident, reader: Reader): boolean {
  const { viewer } = reader
  const slo = sloOf(incident, reader)
  if (!seesIncident(incident, reader)) return false
  if (slo && takesIncidents(viewer, slo)) return true
  if (incident.isLogged) return false
  // Once a report counts in the SLO's channel, it's only the reporter's to change while that SLO is open.
  if (slo) return incident.place === hereOf(viewer)
  return incident.toldIn === viewer.place || mayRead(viewer, { place: incident.toldIn })
}

export const isWrittenHere = (row: Row, { viewer }: Reader): boolean =>
  row.place === viewer.place && isFromHere(viewer, row)

/** Whether an incident is on an SLO that only its own team may write on. */
function isLocked(incident: Incident, reader: Reader): boolean {
  if (incident.slo === null) return false
  const slo = sloOf(incident, reader)
  if (slo && takesIncidents(reader.viewer, slo)) return false
  return !mayWriteIncident(incident, reader)
}

/**
 * Whether only another team may change an entry. That's so if the team has a locked incident in its review, and either wrote the entry,
 * or the viewer may change none of the review's incidents.
 */
function isTeamsAlone(entry: Entry, incidents: readonly Incident[], reader: Reader): boolean {
  const live = incidents.filter(({ isRemoved }) => !isRemoved)
  const locked = live.filter((incident) => isLocked(incident, reader))
  if (locked.length === 0) return false
  if (locked.some(({ place }) => place === entry.place)) return true
  return !live.some((incident) => mayWriteIncident(incident, reader))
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

/** Whether an edit only moves an entry or a postmortem to another review, as a join does. That shows it to nobody new. */
const onlyJoins = ({ before, after }: Edit<'line' | 'postmortem'>): boolean =>
  !!before && !!after && changesOnly(before as Entry, after as Entry, ['review', 'number'])

/** These are about the outage as a whole, so whoever changes one of its incidents changes them on all. */
export const OF_OUTAGE = [...FIELD_NAMES, 'review'] as const

/**
 * Throws a Refusal unless the viewer may change an incident, both as it was and as it will be.
 * @param mayWriteSibling they may change another incident of its outage, and so the fields that all of those share
 */
function checkIncident({ before, after }: Edit<'incident'>, reader: Reader, mayWriteSibling: boolean): void {
  // A worse severity ends a waiver.
  const fields = changesWaiver({ before, after }) ? OF_OUTAGE : ([...OF_OUTAGE, 'postmortemWaiver'] as const)
  if (before && after && mayWriteSibling && changesOnly(before, after, fields)) return
  // Logging may save its SLO in the same change.
  const isOnNewSlo = after?.place === reader.viewer.place && !sloOf(after, reader)
  for (const version of compact([before, !isOnNewSlo && after])) {
    if (!mayWriteIncident(version, reader)) throw notHere('That incident', version.place)
  }
}

/** Whether an edit excludes a logged incident, or calls it planned. Saying that a report was no outage is no such decision. */
function isDecision({ before, after }: Edit<'incident'>, edits: readonly Edit[]): boolean {
  if (!after?.isLogged || after.counts === 'yes' || after.counts === before?.counts) return false
  if (after.counts === 'excluded') return true
  if (before) return before.isLogged
  // A planned part is split off a logged incident.
  return rowsBefore('incident', edits).some(({ isLogged, review }) => isLogged && review === after.review)
}

/** Whether a logged incident moves to an SLO that isn't open, so that its team couldn't take that back. */
function movesOutOfReach({ before, after }: Edit<'incident'>, reader: Reader): boolean {
  if (!before?.isLogged || !after?.isLogged) return false
  return before.slo !== after.slo && sloOf(after, reader)?.shared !== OPEN
}

/** Throws a Refusal if an incident is excluded, replanned or moved out of its team's reach anywhere but in that team's channel. */
function checkDecision(edit: Edit<'incident'>, edits: readonly Edit[], reader: Reader): void {
  const { viewer } = reader
  if (movesOutOfReach(edit, reader) && edit.before?.place !== viewer.place)
    throw notHere('That incident', (edit.before as Incident).place)
  const home = ((edit.after ?? edit.before) as Incident).place
  if (!isDecision(edit, edits) || hereOf(viewer) === home) return
  if (viewer.place !== home) throw notHere('That decision', home)
  throw new Refusal('not-here', 'The whole channel has to see that, so do it outside this private thread.')
}

/**
 * Throws a Refusal if a new title or time of detection would change a review that only another team may change. The latest one counts
 * for all who read it.
 */
function checkNewField(entry: Entry, incidents: readonly Incident[], reader: Reader): void {
  const [first] = incidents.filter((each) => seesIncident(each, reader))
  const isTakenOver =
    FIELDS.includes(entry.kind) && isWorkspaces(reader.viewer, entry) && isTeamsAlone(entry, incidents, reader)
  if (first && isTakenOver) throw notHere('That review', first.place)
}

/** An action's owner may tick it off, postpone it or hand it on, wherever it was written. */
function isOwnersUpdate({ before, after }: Edit<'line'>, { context }: Reader): boolean {
  if (before?.kind !== 'action' || !after) return false
  const isOwner = ownersOf(before).includes(mention(context.asker.person))
  return isOwner && changesOnly(before, after, ['owner', 'due', 'isDone', 'setBy', 'reading'])
}

/**
 * Throws a Refusal unless the viewer may make this edit of an entry.
 * @param incidents those of its review
 */
function checkEntry(edit: Edit<'line'>, incidents: readonly Incident[], reader: Reader): void {
  const { before, after } = edit
  if (!before && after) checkNewField(after, incidents, reader)
  const mayWrite = [before, after].every((entry) => entry === null || mayWriteEntry(entry, reader, incidents))
  if (mayWrite || onlyJoins(edit) || isOwnersUpdate(edit, reader)) return
  const locked = incidents.find((incident) => seesIncident(incident, reader) && isLocked(incident, reader))
  throw notHere('That entry', (locked ?? before ?? (after as Entry)).place)
}

/**
 * Whether an edit only points a "repeats" entry from a joined incident to the one that it's part of now, or back after an Undo. That's
 * allowed wherever the entry was written.
 */
function followsJoin({ before, after }: Edit<'line'>, edits: readonly Edit[]): boolean {
  if (!before || !after || before.repeats === after.repeats) return false
  const isOfJoined = edits.some((edit) => {
    if (edit.kind !== 'incident' || !edit.after) return false
    const { id, joinedInto } = edit.after
    const isRepeated = id === before.repeats || id === after.repeats
    return isRepeated && joinedInto !== edit.before?.joinedInto
  })
  return isOfJoined && changesOnly(before, after, ['text', 'repeats'])
}

function checkPostmortem(edit: Edit<'postmortem'>, { viewer }: Reader): void {
  if (onlyJoins(edit)) return
  for (const row of [edit.before, edit.after])
    if (row && !mayRead(viewer, row)) throw notHere('That postmortem', row.place)
}

/** Throws a Refusal for a guest's new report outside a thread. It only counts in its own thread, so nobody would ever see it. */
function checkCountsSomewhere({ kind, before, after }: Edit): void {
  if (before || !after) return
  const isReport = kind === 'news' || (kind === 'incident' && !after.isLogged)
  if (!isReport) return
  if (after.audience === 'thread' && after.thread === null)
    throw new Refusal(
      'not-here',
      "A guest's report only counts in its own thread. Tell me in one, or log it.",
      '/slo log',
    )
}

/** Returns a function that throws a Refusal unless one of these edits may be made where the viewer is. */
function checkerFor(edits: readonly Edit[], reader: Reader, incidents: readonly Incident[]): (edit: Edit) => void {
  const byReview = Map.groupBy(incidents, ({ review }) => review)
  return (edit) => {
    checkCountsSomewhere(edit)
    const row = (edit.before ?? edit.after) as { place: string; review?: string; id?: string }
    const siblings = byReview.get(row.review ?? row.id ?? '') ?? []
    const mayWriteSibling = (): boolean => siblings.some((each) => mayWriteIncident(each, reader))
    switch (edit.kind) {
      case 'incident':
        checkIncident(edit, reader, siblings.length > 1 && mayWriteSibling())
        return checkDecision(edit, edits, reader)
      case 'line':
        return followsJoin(edit, edits) ? undefined : checkEntry(edit, siblings, reader)
      case 'news':
        return checkNews(edit, incidents, reader)
      case 'postmortem':
        return checkPostmortem(edit, reader)
    }
    // A review may also be changed wherever one of its incidents may be.
    if (!mayChangeSetting(edit, reader) && !(edit.kind === 'review' && mayWriteSibling()))
      throw notHere('That', row.place)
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

/** Throws a Refusal unless the viewer sees the bad news' incident. To change or drop the news takes `mayDropNews` too. */
function checkNews({ before, after }: Edit<'news'>, incidents: readonly Incident[], reader: Reader): void {
  const news = (before ?? after) as BadNews
  const incident = incidents.find(({ id }) => id === news.incident)
  if (!incident || !seesIncident(incident, reader)) throw notHere('That incident', news.place)
  if (before && !mayDropNews(before, incident, reader)) throw notHere('That report', incident.place)
}

/** Whether a hold may be lifted in this channel: the one that it blocks, or the one that has raised it. */
export const mayAnswerHold = ({ place, toldIn }: Hold, from: string): boolean => place === from || toldIn === from

/** Whether an edit changes the whole workspace's policy, which an admin may do anywhere. */
export const isWorkspacesPolicy = ({ kind, before, after }: Edit): boolean =>
  kind === 'policy' && (before ?? after)?.place === WORKSPACE

/** Whether an edit sets or ends a freeze for all teams, which an admin or an approver may do anywhere. */
export const freezesAll = ({ kind, before, after }: Edit): boolean =>
  kind === 'freeze' && (before ?? after)?.slo === null

/** Whether an SLO, a policy, a freeze or the like may be changed here. Mostly that takes its own channel. */
function mayChangeSetting(edit: Edit, { viewer }: Reader): boolean {
  const { kind, before, after } = edit
  // Anybody may hold up another channel's deploys with a report, so they may with a message that wasn't read too.
  if (kind === 'hold' && (before === null || mayAnswerHold(before, viewer.place))) return true
  if (isWorkspacesPolicy(edit) || freezesAll(edit)) return true
  const mustBeSeenByChannel = kind === 'override' || kind === 'freeze' || kind === 'sharing'
  if (mustBeSeenByChannel && viewer.isPrivate) return false
  const places = kind === 'muted' ? [viewer.place, viewer.thread] : [viewer.place]
  return [before, after].every((row) => row === null || places.includes(row.place))
}
