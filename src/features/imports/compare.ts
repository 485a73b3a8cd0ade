// Compares a file's incidents with the logged ones: which are new, which are known, and which end or add to a logged one.
//
// Each logged incident stands for one row at most, and the surest matches are made first. Another tool's row never takes downtime away.
// A row of Nines' own CSV that the record never had has been edited, so it's offered as it stands.

import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { cut } from '../../lib/format/text.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { type Column, hasRole } from '../../values/table/columns.ts'
import { type Answers, ImportQuestion } from '../../values/table/problems.ts'
import { dateOf } from '../../values/time.ts'
import { figuresText, incidentLine } from '../record/describe.ts'
import { findIncidents, type Reader } from '../record/reader.ts'
import {
  endOrNever,
  type FlatIncident,
  type FlatPhase,
  figuresOfRow,
  flatten,
  haveSamePhases,
  type NewIncident,
  phasesBetween,
  phasesOf,
  ROW_KIND,
  withPhases,
  worseOf,
} from './flat-incident.ts'
import { idInNote } from './read/details.ts'
import type { ParsedIncidentTable } from './read/incidents.ts'

/** A logged incident in the shape of a row. */
interface LoggedRow extends FlatIncident {
  /** Unique among the logged rows, which the incident's own number may not be. */
  readonly number: number
  readonly incident: Incident
  /** What it was before each correction. */
  readonly earlier: readonly FlatIncident[]
}

interface Match {
  readonly row: NewIncident
  readonly logged: LoggedRow
}

export interface Comparison {
  /** The rows that the log doesn't have, the earliest first. */
  readonly added: readonly NewIncident[]
  /** The logged incidents that a row changes, with their new figures. */
  readonly updates: readonly LoggedRow[]
  /** The logged incidents whose row has another length, but adds nothing to them. */
  readonly outdated: readonly LoggedRow[]
}

const MAY_SAY_PLANNED: readonly Column['role'][] = ['planned', 'unplanned', 'kind']

const lengthOf = (phase: FlatPhase): Ms => endOrNever(phase) - phase.startsAt
const haveOtherLengths = ({ row, logged }: Match): boolean => lengthOf(row) !== lengthOf(logged)
const noteOf = ({ note }: FlatIncident): string => note.toLowerCase()

/** Pairs rows with logged incidents. `lookalikes` only resemble each other, and `corrected` ones were equal before an edit. */
function matchRows(
  rows: readonly NewIncident[],
  log: readonly LoggedRow[],
  table: ParsedIncidentTable,
  zone: string,
) {
  const unmatchedRows = new Set(rows)
  const unmatchedLog = new Set(log)
  const hasPlanned = [...table.used, ...table.unused].some(({ role }) => MAY_SAY_PLANNED.includes(role))
  const mayFit = (match: Match): boolean => mayBeSame(match, hasPlanned)

  /** Pairs up the unmatched rows and incidents that have the same key. */
  function matchBy(
    keyOf: (incident: FlatIncident) => string,
    fits: (match: Match) => boolean = () => true,
    versionsOf = (logged: LoggedRow): readonly FlatIncident[] => [logged],
  ): Match[] {
    if (unmatchedRows.size === 0 || unmatchedLog.size === 0) return []
    const candidates = Map.groupBy(
      [...unmatchedLog].flatMap((logged) => versionsOf(logged).map((version) => ({ logged, key: keyOf(version) }))),
      ({ key }) => key,
    )
    return [...unmatchedRows].flatMap((row) => {
      const best = candidates.get(keyOf(row))?.find(({ logged }) => unmatchedLog.has(logged) && fits({ row, logged }))
      if (!best) return []
      unmatchedRows.delete(row)
      unmatchedLog.delete(best.logged)
      return { row, logged: best.logged }
    })
  }

  // The stored time of an incident with only a day depends on when it was logged, and by which release.
  const startKey = ({ slo, startsAt, clocked }: FlatIncident): string =>
    `${slo} ${clocked ? startsAt : dateOf(startsAt, zone)}`
  function exactKey(row: FlatIncident): string {
    const figures = phasesOf(row).map((phase) => [phase.startsAt - row.startsAt, lengthOf(phase), phase.share])
    return [startKey(row), figures, row.planned > 0, row.clocked ? '' : noteOf(row)].join('\t')
  }
  const sloKey = ({ slo }: FlatIncident): string => slo
  const mayFitByDay = (match: Match): boolean => !match.row.clocked && mayFit(match)

  // The result isn't needed: this only takes the rows that are logged exactly so already out of the unmatched ones.
  matchBy(exactKey)
  // A row that was imported and then corrected mustn't undo the correction.
  const corrected = matchBy(exactKey, undefined, ({ earlier }) => earlier)
  const sameStart = matchBy(startKey, (match) => match.row.clocked === 1 && mayFit(match))
  const lookalikes = [
    ...matchBy((row) => `${startKey(row)} ${idInNote(row.note) ?? noteOf(row)}`, mayFitByDay),
    ...matchBy((row) => `${startKey(row)} ${lengthOf(row)}`, mayFitByDay),
    ...(table.isNinesCsv ? matchBy(sloKey, (match) => overlaps(match) && mayFit(match)) : []),
  ]
  return { unmatchedRows, corrected, sameStart, lookalikes }
}

/**
 * False if something shows that they're two incidents, although they have the same start or day. In a table without a
 * column for planned work, a row is only unplanned by default, so the logged incident knows better.
 */
function mayBeSame({ row, logged }: Match, hasPlanned: boolean): boolean {
  if (hasPlanned && logged.planned === ROW_KIND.planned && !row.planned) return false
  const isOtherRunningOutage = row.endsAt === null && logged.endsAt !== null && row.note && logged.note
  if (isOtherRunningOutage) return noteOf(row) === noteOf(logged)
  const id = idInNote(row.note)
  const loggedId = idInNote(logged.note)
  return id === undefined || loggedId === undefined || id === loggedId
}

const overlaps = ({ row, logged }: Match): boolean =>
  row.clocked === 1 && logged.clocked === 1 && row.startsAt < endOrNever(logged) && logged.startsAt < endOrNever(row)

const haveSamePhasesAndKind = (a: LoggedRow, b: LoggedRow): boolean => haveSamePhases(a, b) && a.planned === b.planned

/** The logged incident with the row's figures. A row that's still running is older than an incident that has ended. */
function asEdited({ row, logged }: Match): LoggedRow {
  if (row.endsAt === null && logged.endsAt !== null) return logged
  const { planned, failed } = row
  return withPhases({ ...logged, planned, failed }, phasesOf(row))
}

/**
 * The logged incident with all that the row adds to it. Without a column of impacts, a row only counts as full by
 * default, so the logged impact stays. Can throw a Refusal.
 */
function merge({ row, logged }: Match, hasImpacts: boolean): LoggedRow {
  const loggedPhases = phasesOf(logged)
  const last = loggedPhases.at(-1) ?? logged
  // A row is out of date if it still runs though the incident has ended, or if it ends before the last logged phase begins.
  const isStaleRow = row.endsAt === null ? logged.endsAt !== null : row.clocked === 1 && row.endsAt <= last.startsAt
  if (isStaleRow || (row.planned && !logged.planned)) return logged
  // A larger count of failed events replaces the logged one, which would otherwise keep the cost as it was.
  const incident = Number(row.failed ?? 0) > Number(logged.failed ?? 0) ? { ...logged, failed: row.failed } : logged
  // A row with only a day can't be placed among phases, so the longer of the two lengths counts.
  if (!row.clocked) {
    const { share, shareOf } = hasImpacts ? worseOf(logged, row) : logged
    return { ...incident, share, shareOf, endsAt: logged.startsAt + Math.max(lengthOf(logged), lengthOf(row)) }
  }
  const endedPhases = phasesBetween(loggedPhases, logged.startsAt, logged.endsAt ?? row.endsAt ?? Infinity)
  if (hasImpacts) return withPhases(incident, worstAtEachTime([...endedPhases, ...phasesOf(row)]))
  const laterPhases = phasesBetween(phasesOf(row), endOrNever(logged), Infinity)
  const atLastImpact = laterPhases.map((phase) => ({ ...phase, share: last.share, shareOf: last.shareOf }))
  return withPhases(incident, [...endedPhases, ...atLastImpact])
}

/** Cuts overlapping phases at each start and end, and keeps the worst impact of each part. */
function worstAtEachTime(phases: readonly FlatPhase[]): FlatPhase[] {
  const times = new Set(phases.flatMap((phase) => [phase.startsAt, endOrNever(phase)]))
  const edges = [...times].sort((a, b) => a - b)
  return edges.flatMap((from, at) => {
    const during = phasesBetween(phases, from, edges[at + 1] ?? from)
    return during.length > 0 ? during.reduce(worseOf) : []
  })
}

export const rowText = (row: NewIncident, { clock, now }: Reader): string =>
  `${figuresText(figuresOfRow(row, now), clock)}${row.note && ` – ${cut(row.note, 80)}`}`

/** Loads the logged incidents of these SLOs. What an Undo took back is no earlier version, so it can be imported again. */
async function loadLog(slos: readonly SloRow[], reader: Reader): Promise<LoggedRow[]> {
  const act = ['edit', 'exclude', 'include']
  const place = [...new Set(slos.map((slo) => slo.place))]
  const filter = {
    workspace: reader.workspace,
    place,
    kind: 'incident',
    act,
    isWaiting: false,
    undoes: null,
  } as const
  const [incidents, corrections] = await Promise.all([
    findIncidents(reader, { slo: slos.map(({ id }) => id), isLogged: true }),
    reader.queries.find('entry', filter),
  ])
  const versions = compact(corrections.map(({ before }) => before as Incident | null))
  const loggedVersions = versions.filter(({ isLogged }) => isLogged)
  const versionsById = Map.groupBy(loggedVersions, ({ id }) => id)
  const numbers = new Set<number>()
  return incidents.map((incident, at) => {
    // Two incidents from before 3.0 may have the same number. The later one then goes by one that no incident has.
    const number = numbers.has(incident.number) ? -at : incident.number
    numbers.add(number)
    return { ...flatten(incident), number, incident, earlier: versionsById.get(incident.id)?.map(flatten) ?? [] }
  })
}

/** @param more how many further rows resemble a logged incident */
function askIfSame({ row, logged }: Match, more: number, { same }: Answers, reader: Reader): ImportQuestion {
  const { number, incident } = logged
  const answer = (value: string): string => compact([same, value]).join('&')
  const question = [
    `Are these the same outage?${more > 0 ? ` I have the same question about ${plural(more, 'more row')}.` : ''}`,
    `In the file: ${rowText(row, reader)}`,
    `Logged as ${incidentLine(incident, reader)}`,
  ]
  return new ImportQuestion('same', question.join('\n'), {
    [answer(`${number}=yes`)]: 'Yes, the same',
    [answer(`${number}=no`)]: 'No, count both',
    ...(more > 0 && { [answer('rest=yes')]: 'All are logged already', [answer('rest=no')]: 'All are new' }),
  })
}

/** Sorts a table's rows by what the log already has of them. Throws an ImportQuestion if a row only resembles an incident. */
export async function compareRows(
  table: ParsedIncidentTable,
  slos: readonly SloRow[],
  answers: Answers,
  reader: Reader,
): Promise<Comparison> {
  const log = await loadLog(slos, reader)
  // An export lists the latest first. Reversing it before the sort keeps the order of incidents that start together.
  const rows = table.incidents.toReversed().sort((a, b) => a.startsAt - b.startsAt)
  const { unmatchedRows, corrected, sameStart, lookalikes } = matchRows(rows, log, table, reader.clock.zone)

  // The answer has a yes or a no for each incident's number, or for the rest.
  const same = new URLSearchParams(answers.same)
  const answerTo = ({ logged }: Match): string | null => same.get(String(logged.number)) ?? same.get('rest')
  const [unanswered, ...others] = lookalikes.filter((match) => answerTo(match) === null)
  if (unanswered) throw askIfSame(unanswered, others.length, answers, reader)
  const { yes = [], no = [] } = Object.groupBy(lookalikes, (match) => (answerTo(match) === 'yes' ? 'yes' : 'no'))

  const hasImpacts = answers.noted === 'yes' || hasRole(table.used, 'share')
  const added = new Set([...unmatchedRows, ...no.map(({ row }) => row)])
  const updates: LoggedRow[] = []
  const outdated = corrected.filter(haveOtherLengths)
  for (const match of [...sameStart, ...yes]) {
    // Together they may have more phases than an incident can hold.
    const updated = unlessRefused(() => (table.isNinesCsv ? asEdited(match) : merge(match, hasImpacts)))
    if (!updated) added.add(match.row)
    else if (!haveSamePhasesAndKind(updated, match.logged)) updates.push(updated)
    else if (haveOtherLengths(match)) outdated.push(match)
  }
  return { added: rows.filter((row) => added.has(row)), updates, outdated: outdated.map(({ logged }) => logged) }
}
