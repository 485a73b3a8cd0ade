// Decides who may make an edit: where it has to be made, and whether a guest's waits for a member. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { isFromHere, mayRead, takesIncidents } from '../core/access/rules.ts'
import { Refusal } from '../core/refusal.ts'
import { personOf } from '../format/mentions.ts'
import type { Edit, Figures, Hold, Incident, Line, Rows } from '../store/record.ts'
import { withDueTarget } from '../store/revisions.ts'
import { type Ms, type SloRow, TEXT_FIELDS } from '../store/schema.ts'
import { findName } from '../values/slo-names.ts'
import { hereOf, type Reader, seesIncident, sloOf } from './reader.ts'
import { isFailing, liesWithin, sizeOf, widestOf } from './size.ts'

/** The fields that differ between two versions of a row. */
export function changedFields<T extends object>(before: T, after: T): (keyof T)[] {
  const names = new Set([...Object.keys(before), ...Object.keys(after)] as (keyof T)[])
  return [...names].filter((name) => !isDeepStrictEqual(before[name] ?? null, after[name] ?? null))
}

const changesOnly = <T extends object>(before: T, after: T, fields: readonly (keyof T)[]): boolean =>
  changedFields(before, after).every((name) => fields.includes(name))

/** Whether the new figures spend at least as much at every moment, both for certain and at their most. */
export function isNoCheaper(before: Figures, after: Figures, now: Ms): boolean {
  if (before.counts !== 'yes') return true
  if (after.counts !== 'yes' || (isFailing(before, now) && !isFailing(after, now))) return false
  // A first count replaces the estimate, and may be lower than that. Other times move a count out of a window.
  if (before.failed !== null || after.failed !== null)
    return (after.failed ?? 0) >= (before.failed ?? Infinity) && isDeepStrictEqual(before.phases, after.phases)
  return (
    liesWithin(before.phases.map(widestOf), after.phases.map(widestOf)) &&
    liesWithin(sizeOf(before, 'certain', now), sizeOf(after, 'certain', now))
  )
}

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

/** A member may change any line that they can read, and a guest those of their own channel. */
export const mayWriteLine = (line: Line, { viewer }: Reader): boolean =>
  viewer.role === 'member' ? mayRead(viewer, line) : line.place === viewer.place && isFromHere(viewer, line)

/** These are about the outage as a whole, so whoever changes one of its incidents changes them on all. */
const OF_OUTAGE = [...TEXT_FIELDS, 'review'] as const

function checkIncident({ before, after }: Edit<'incident'>, reader: Reader, hasOwnSibling: boolean): void {
  if (before && after && hasOwnSibling && changesOnly(before, after, OF_OUTAGE)) return
  for (const version of [before, after]) {
    // Logging may save its SLO in the same change.
    const isOnNewSlo = version === after && version?.place === reader.viewer.place && !sloOf(version, reader)
    if (version && !isOnNewSlo && !mayWriteIncident(version, reader)) throw notHere('That incident', version.place)
  }
  const isExclusion = (before?.counts === 'excluded') !== (after?.counts === 'excluded') && after?.counts !== 'yes'
  const isWaiver = after?.isWaived === true && !before?.isWaived
  const home = (after ?? before) as Incident
  if (!(isExclusion || isWaiver) || hereOf(reader.viewer) === home.place) return
  if (reader.viewer.place !== home.place) throw notHere('That decision', home.place)
  throw new Refusal('not-here', 'The whole channel has to see that, so do it outside this private thread.')
}

function checkLine({ before, after }: Edit<'line'>, reader: Reader): void {
  if ([before, after].every((line) => line === null || mayWriteLine(line, reader))) return
  if (before && after) {
    // Joining two incidents takes all their lines along, and shows them to nobody new.
    if (changesOnly(before, after, ['review', 'number'])) return
    const isOwner = before.kind === 'action' && personOf(before.owner ?? '') === reader.context.asker.person
    if (isOwner && changesOnly(before, after, ['owner', 'due', 'isDone', 'setBy', 'reading'])) return
  }
  throw notHere('That line', ((before ?? after) as Line).place)
}

/** Joining two incidents takes a postmortem along, and shows it to nobody new. */
function checkPostmortem({ before, after }: Edit<'postmortem'>, { viewer }: Reader): void {
  if (before && after && changesOnly(before, after, ['review'])) return
  for (const row of [before, after]) if (row && !mayRead(viewer, row)) throw notHere('That postmortem', row.place)
}

/** A guest's report only counts in its own thread, so without one nobody would ever see it. */
function checkCountsSomewhere({ kind, before, after }: Edit): void {
  if (before || (kind !== 'incident' && kind !== 'suggestion') || !after || ('isLogged' in after && after.isLogged))
    return
  if (after.audience === 'thread' && after.thread === null)
    throw new Refusal(
      'not-here',
      "A guest's report only counts in its own thread. Tell me in one, or log it.",
      '/slo log',
    )
}

/**
 * Throws a Refusal unless each edit may be made where the viewer is.
 * @param incidents all those of the reviews and suggestions that the edits touch
 */
export function checkPlace(edits: readonly Edit[], reader: Reader, incidents: readonly Incident[]): void {
  const byReview = Map.groupBy(incidents, ({ review }) => review)
  for (const edit of edits) {
    checkCountsSomewhere(edit)
    const row = (edit.before ?? edit.after) as Rows[typeof edit.kind]
    const siblings = byReview.get('review' in row ? row.review : 'id' in row ? row.id : '') ?? []
    const hasOwn = (): boolean => siblings.some((each) => mayWriteIncident(each, reader))
    if (edit.kind === 'incident') checkIncident(edit, reader, siblings.length > 1 && hasOwn())
    else if (edit.kind === 'line') checkLine(edit, reader)
    else if (edit.kind === 'suggestion') checkSuggestion(edit, incidents, reader)
    else if (edit.kind === 'postmortem') checkPostmortem(edit, reader)
    else if (!mayChangeSetting(edit, reader) && !(edit.kind === 'review' && hasOwn())) throw notHere('That', row.place)
  }
}

/** Whoever sees an incident may suggest. An answer belongs to its channel, unless the suggestion only counted where it was made. */
function checkSuggestion({ before, after }: Edit<'suggestion'>, incidents: readonly Incident[], reader: Reader): void {
  const suggestion = (before ?? after) as Rows['suggestion']
  const incident = incidents.find(({ id }) => id === suggestion.incident)
  if (!incident || !seesIncident(incident, reader)) throw notHere('That incident', suggestion.place)
  if (before && reader.viewer.place !== incident.place && reader.viewer.place !== before.toldIn)
    throw notHere('That suggestion', incident.place)
}

/** Whoever has raised a Hold in another channel may answer it there. */
export const mayAnswerHold = ({ place, toldIn }: Hold, from: string): boolean => place === from || toldIn === from

function mayChangeSetting({ kind, before, after }: Edit, { viewer }: Reader): boolean {
  // Anybody may hold up another channel's deploys with a report, so they may with a sign of trouble too.
  if (kind === 'hold' && (before === null || mayAnswerHold(before, viewer.place))) return true
  const isDecision = kind === 'override' || kind === 'sharing'
  const isHere = (place: string): boolean =>
    place === viewer.place ? !(isDecision && viewer.isPrivate) : kind === 'muted' && place === viewer.thread
  return [before, after].every((row) => row === null || isHere(row.place))
}

function onlyEnlarges({ before, after }: Edit<'incident'>, now: Ms): boolean {
  if (!after) return false
  if (!before || before.isRemoved) return after.counts === 'yes'
  const isKept = !after.isRemoved && after.slo === before.slo && after.service === before.service
  const isAsWidelySeen = after.isLogged || (!before.isLogged && after.audience === before.audience)
  if (!isKept || !isAsWidelySeen || (after.isWaived && !before.isWaived)) return false
  if (before.counts === 'yes') return isNoCheaper(before, after, now)
  // Planned and excluded time is left out of a measured budget, so all of it is a decision.
  return after.counts === before.counts && changesOnly(before, after, [...OF_OUTAGE, 'note', 'expiresAt'])
}

function onlyTightens({ before: stored, after }: Edit<'slo'>, { slos, now }: Reader): boolean {
  if (!after || after.removed) return false
  // Pipelines may still ask for a forgotten, a shared or a renamed SLO, whose name a new one would take.
  if (stored?.removed) return false
  if (!stored) return findName(after.name, slos) === undefined && after.shared === 0
  const before = withDueTarget(stored, now)
  const bookkeeping: (keyof SloRow)[] = ['setBy', 'since', 'revision', 'history']
  const ofRollingWindow: (keyof SloRow)[] =
    before.schedule || Number.isNaN(Number.parseInt(before.window, 10)) ? [] : ['zone']
  return (
    Number(after.target) >= Number(before.target) &&
    changesOnly(before, after, ['target', ...bookkeeping, ...ofRollingWindow])
  )
}

/**
 * Whether a guest's edit waits for a member. That goes by its kind, and never by today's budget. Adding or enlarging a counted outage,
 * or raising a target or an existing minimum, doesn't wait, and nor do people's words.
 */
export function needsMember(edit: Edit, reader: Reader): boolean {
  switch (edit.kind) {
    case 'incident':
      return !onlyEnlarges(edit, reader.now)
    case 'slo':
      return !onlyTightens(edit, reader)
    case 'policy': {
      const { before, after } = edit
      return (after?.minimum ?? -1) < (before?.minimum ?? Infinity) || after?.text !== before?.text
    }
    case 'suggestion':
    case 'hold':
      return edit.before !== null
    case 'line':
      return edit.after !== null && edit.after.place !== reader.viewer.place
    case 'review':
    case 'muted':
      return false
    case 'postmortem':
    case 'override':
    case 'tracker':
    case 'sharing':
      return true
  }
}
