// Loads all that a verdict depends on besides its budget: Holds, overrides, and the outages that were left out or left running.

import { isDeepStrictEqual } from 'node:util'
import { caveat, type Reply, withParts } from '../../core/reply.ts'
import type { AuditEntry, Edit, Hold, Incident, Known, Override } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { countsAtHome, countsOn, waitsOn } from '../record/counts-on.ts'
import { loadUnreadHolds } from '../record/holds.ts'
import type { Reader } from '../record/reader.ts'
import { isOpen, isRunning, lacksLength, startOf } from '../record/size.ts'
import type { Budget } from './budget.ts'
import { numbersText } from './budget-text.ts'
import { freezesOn } from './freeze/freezes.ts'
import { tryBudgets } from './load-budget.ts'
import { loadPolicies } from './policies.ts'
import type { Standing, Unended } from './verdict.ts'

/**
 * Loads all that the verdicts on these SLOs depend on, in a fixed number of queries. Each goes by the workspace's policy, and by the
 * policy and the decisions of its own channel, wherever somebody asks.
 */
export async function loadStandings(
  reader: Reader,
  slos: readonly SloRow[],
  allowsOverrides: boolean,
  known?: readonly Budget[],
): Promise<Standing[]> {
  const [budgets, holds, overrides, freezes, policiesOf] = await Promise.all([
    known ?? tryBudgets(reader, slos),
    loadHolds(reader),
    allowsOverrides ? loadOverrides(reader) : [],
    reader.queries.freezes(reader.workspace, reader.now),
    loadPolicies(slos, reader),
  ])
  const [replannedIn, unendedIn, unsettledOn] = await Promise.all([
    loadReplanned(budgets, reader),
    loadUnended(budgets, reader),
    loadUnsettled(holds, reader),
  ])
  const holdsOn = (slo: SloRow): Hold[] => [
    ...holds.filter((hold) => countsOn(hold, slo, reader)),
    ...unsettledOn(slo),
  ]
  return budgets.map((budget) => ({
    budget,
    holds: holdsOn(budget.slo),
    override: overrides.find(({ id }) => id === budget.slo.id),
    freezes: freezesOn([budget.slo], freezes),
    ...policiesOf(budget.slo),
    unended: unendedIn(budget),
    replanned: replannedIn(budget),
  }))
}

/** Names the outages that count in this channel but not in their team's gate, so that a verdict doesn't look as if they had closed that. Empty if there are none. */
export function onlyHereText(budgets: readonly Budget[], reader: Reader): string {
  const outages = budgets.flatMap(({ unconfirmed, slo }) =>
    unconfirmed.filter((each) => !countsAtHome(each, slo, reader)),
  )
  const names = numbersText(outages, 'outage', Infinity)
  return names && `The team's gate leaves out ${names}, since a report from here only counts here until it's logged.`
}

/** The stored Holds that haven't lapsed, and those for watched messages that are unread. */
export async function loadHolds(reader: Reader): Promise<Hold[]> {
  const { queries, workspace, now } = reader
  return (await Promise.all([queries.holds(workspace, now), loadUnreadHolds(reader)])).flat()
}

const UNREAD = "There are messages that I couldn't read, so an outage may be missing."

/** Says under a budget or a list that an outage may be missing, if some messages weren't read. */
export async function withUnreadNote(reply: Reply, slos: readonly SloRow[], reader: Reader): Promise<Reply> {
  const isMeant = (hold: Hold): boolean => slos.some((slo) => countsOn(hold, slo, reader))
  const holds = (await loadHolds(reader)).filter(isMeant)
  return holds.some(({ reason }) => reason === 'unread') ? withParts(reply, caveat(UNREAD)) : reply
}

function holdSince(since: Ms, { workspace, place, id }: SloRow): Hold {
  return { workspace, place, id, slo: id, reason: 'unsettled', onlyIn: null, link: null, since, until: Infinity }
}

/**
 * Holds an SLO's deploys while the platform hasn't said whether a report on it was made in public. Nobody learns more than that.
 * Takes two queries, and a third if such a report is bad news.
 */
async function loadUnsettled(holds: readonly Hold[], reader: Reader): Promise<(slo: SloRow) => Hold[]> {
  const { queries, workspace } = reader
  const [incidents, all] = await Promise.all([queries.unsettled(workspace), queries.badNews(workspace)])
  const badNews = all.filter(({ audience }) => audience === 'unknown')
  const id = badNews.map(({ incident }) => incident)
  const corrected = id.length > 0 ? await queries.find('incident', { workspace, id, isRemoved: false }) : []
  const asCorrected = badNews.flatMap(({ incident, toldIn, thread, audience, toldAt }) =>
    corrected
      .filter((each) => each.id === incident)
      .map((each) => ({ ...each, toldIn, thread, audience, toldAt, isLogged: false })),
  )
  const reported = [...holds, ...incidents, ...asCorrected]
  return (slo) =>
    reported
      .filter((each) => waitsOn(each, slo, reader))
      .map((each) => holdSince('since' in each ? each.since : each.toldAt, slo))
}

/** Whether planned work or an excluded outage has been running for over a day. A dismissed report is no outage, so nobody has to end it. */
function needsEnd(incident: Incident, now: Ms): boolean {
  const isLeftOut = incident.counts === 'planned' || (incident.counts === 'excluded' && incident.isLogged)
  return isLeftOut && isRunning(incident, now) && now - startOf(incident) > DAY_MS
}

/** Whether an entry of the audit log changes an incident's times, its impact or whether it counts. */
function statesFigures(entry: AuditEntry): boolean {
  const { before, after } = entry as Edit<'incident'>
  return before?.counts !== after?.counts || !isDeepStrictEqual(before?.phases, after?.phases)
}

/**
 * Finds planned work and excluded outages that nobody has ended for a day, which may have turned into an outage that counts. The day
 * runs from their last figures or decision. Takes one query at most, and returns what picks a budget's latest.
 */
async function loadUnended(
  budgets: readonly Budget[],
  { queries, workspace, now }: Reader,
): Promise<(budget: Budget) => Unended | undefined> {
  const openIn = ({ incidents }: Budget): Incident[] => incidents.filter((each) => needsEnd(each, now))
  const incident = budgets.flatMap(openIn).map(({ id }) => id)
  const filter = { workspace, incident, kind: 'incident', isWaiting: false } as const
  const entries = incident.length > 0 ? (await queries.find('entry', filter)).filter(statesFigures) : []
  function withDeadline(open: Incident): Unended {
    const times = entries.filter((entry) => entry.incident === open.id).map(({ at }) => at)
    return { incident: open, since: Math.max(open.toldAt, ...times) + DAY_MS }
  }
  return (budget) =>
    openIn(budget)
      .map(withDeadline)
      .sort((a, b) => a.since - b.since)
      .findLast(({ since }) => since <= now)
}

/** Whether a change has ended an outage, or taken it off its SLO. */
function endsTrouble(entry: AuditEntry): boolean {
  const { before, after } = entry as Edit<'incident'>
  if (!before || !after) return false
  const hasLeftSlo = before.slo !== null && after.slo !== before.slo
  if (after.isRemoved || hasLeftSlo) return true
  const hadNoEnd = before.phases.some(isOpen) || lacksLength(before)
  return hadNoEnd && !isRunning(after, entry.at)
}

const wasGoingOn = ({ to, overBy }: Known): boolean => to === null && overBy === undefined

/** Marks an outage that was going on at an override as over, at the first change since then that has ended it. */
function withEnding(known: Known, since: Ms, endings: readonly AuditEntry[]): Known {
  const times = endings.filter(({ incident, at }) => incident === known.incident && at >= since).map(({ at }) => at)
  return wasGoingOn(known) && times.length > 0 ? { ...known, overBy: Math.min(...times) } : known
}

/**
 * The overrides in force. The log tells which of their outages have ended since, so that none is covered if it comes back.
 * Takes one query, and a second if an override was made during an outage.
 */
export async function loadOverrides({ queries, workspace, now }: Reader): Promise<Override[]> {
  const overrides = await queries.overrides(workspace, now)
  const incident = overrides.flatMap(({ known }) => known.filter(wasGoingOn).map((each) => each.incident))
  if (incident.length === 0) return overrides
  const entries = await queries.find('entry', { workspace, incident, kind: 'incident', isWaiting: false })
  const endings = entries.filter(endsTrouble)
  return overrides.map((override) => ({
    ...override,
    known: override.known.map((each) => withEnding(each, override.since, endings)),
  }))
}

export const isReplanning = ({ kind, before, after }: Edit): boolean =>
  kind === 'incident' && before !== null && before.counts !== 'planned' && after?.counts === 'planned'

/** Whether an entry marks an outage as planned afterwards, or a part of one, which becomes a new incident. */
const marksAsPlannedLater = (entry: AuditEntry): boolean =>
  isReplanning(entry as Edit) || entry.purpose === 'planned-part'

/** Finds the outages that somebody has marked as planned afterwards, in one query at most, and returns what picks them for a budget. */
export async function loadReplanned(
  budgets: readonly Budget[],
  { queries, workspace }: Reader,
): Promise<(budget: Budget) => Incident[]> {
  const plannedIn = ({ incidents }: Budget): Incident[] => incidents.filter(({ counts }) => counts === 'planned')
  const incident = budgets.flatMap(plannedIn).map(({ id }) => id)
  const entries = incident.length > 0 ? await queries.find('entry', { workspace, incident, isWaiting: false }) : []
  const ids = new Set(entries.flatMap((entry) => (!entry.undoes && marksAsPlannedLater(entry) ? entry.incident : [])))
  return (budget) => plannedIn(budget).filter(({ id }) => ids.has(id))
}
