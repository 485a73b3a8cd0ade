// Compares a file's incidents with the logged ones: which are new, which are known, and which end or add to a logged one.
//
// Each logged incident stands for one row at most, and the surest matches are made first. Another tool's row never takes downtime away.
// A row of Nines' own CSV that the record never had has been edited, so it's offered as it stands.

import { compare } from '../../../lib/math/rational.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { localOf } from '../../../values/time.ts'
import {
  endOrNever,
  haveSamePhases,
  impactAsRatio,
  type LoggedRow,
  type Phase,
  phasesBetween,
  splitIntoPhases,
  withPhases,
} from '../flat-incident.ts'
import { idInNote } from './ids.ts'
import type { NewIncident } from './join.ts'

export interface Match {
  readonly row: NewIncident
  readonly logged: LoggedRow
}

export interface Update {
  readonly logged: LoggedRow
  readonly updated: LoggedRow
}

export interface Comparison {
  readonly added: readonly NewIncident[]
  readonly updates: readonly Update[]
  /** The rows that differ from their logged incident, but add nothing to it. */
  readonly outdated: readonly Match[]
  /** The rows that only resemble a logged incident, and have no answer yet. Until then they're among `added`. */
  readonly lookalikes: readonly Match[]
}

export interface CompareOptions {
  readonly zone: string
  /** Without such columns, a row only counts as full and unplanned by default, so the logged incident knows better. */
  readonly hasImpacts: boolean
  readonly hasPlanned: boolean
  readonly isNinesCsv: boolean
  /** Whether a row is the logged incident that it resembles. Undefined if the asker hasn't said. */
  isSame(lookalike: Match): boolean | undefined
}

const phasesOf = (incident: NewIncident): readonly Phase[] => incident.phases ?? [incident]
const lengthOf = ({ startsAt, endsAt }: Phase): Ms => (endsAt ?? Infinity) - startsAt
const haveOtherLengths = ({ row, logged }: Match): boolean => lengthOf(row) !== lengthOf(logged)
const noteOf = ({ note }: NewIncident): string => note.toLowerCase()
const worse = (a: Phase, b: Phase): Phase => (compare(impactAsRatio(b), impactAsRatio(a)) > 0 ? b : a)

/** An incident as it was before each of its changes. */
const earlierVersions = (logged: LoggedRow): NewIncident[] => logged.earlier.map((before) => ({ ...logged, ...before }))

/** Sorts the file's incidents by what the log already has of them. `added` keeps their order. */
export function compareWithLog(
  rows: readonly NewIncident[],
  log: readonly LoggedRow[],
  options: CompareOptions,
): Comparison {
  const unmatchedRows = new Set(rows)
  const unmatchedLog = new Set(log)

  /** Pairs up the unmatched rows and incidents that have the same key. */
  function matchBy(
    keyOf: (incident: NewIncident) => string,
    fits: (match: Match) => boolean = () => true,
    versions: (logged: LoggedRow) => NewIncident[] = (logged) => [logged],
  ): Match[] {
    if (unmatchedRows.size === 0 || unmatchedLog.size === 0) return []
    const candidates = Map.groupBy(
      [...unmatchedLog].flatMap((logged) => versions(logged).map((version) => ({ logged, key: keyOf(version) }))),
      ({ key }) => key,
    )
    return [...unmatchedRows].flatMap((row) => {
      const found = candidates.get(keyOf(row))?.find(({ logged }) => unmatchedLog.has(logged) && fits({ row, logged }))
      if (!found) return []
      unmatchedRows.delete(row)
      unmatchedLog.delete(found.logged)
      return { row, logged: found.logged }
    })
  }

  // The stored time of an incident with only a day depends on when it was logged, and by which release.
  const startKey = ({ slo, startsAt, clocked }: NewIncident): string =>
    `${slo} ${clocked ? startsAt : localOf(startsAt, options.zone).toPlainDate()}`
  function exactKey(incident: NewIncident): string {
    const figures = phasesOf(incident).map((phase) => [
      phase.startsAt - incident.startsAt,
      lengthOf(phase),
      phase.share,
    ])
    return [startKey(incident), figures, incident.planned > 0, incident.clocked ? '' : noteOf(incident)].join('\t')
  }

  matchBy(exactKey)
  // A row that was imported and then corrected mustn't undo the correction.
  const corrected = matchBy(exactKey, undefined, earlierVersions)
  const sameStart = matchBy(startKey, (match) => match.row.clocked === 1 && mayBeSame(match, options))
  const isLookalike = (match: Match): boolean => !match.row.clocked && mayBeSame(match, options)
  const lookalikes = [
    ...matchBy((each) => `${startKey(each)} ${idInNote(each.note) ?? noteOf(each)}`, isLookalike),
    ...matchBy((each) => `${startKey(each)} ${lengthOf(each)}`, isLookalike),
    ...(options.isNinesCsv
      ? matchBy(
          ({ slo }) => slo,
          (match) => overlaps(match) && mayBeSame(match, options),
        )
      : []),
  ]

  const added = new Set([...unmatchedRows, ...lookalikes.flatMap((each) => (options.isSame(each) ? [] : each.row))])
  const updates: Update[] = []
  const outdated = corrected.filter(haveOtherLengths)
  for (const match of [...sameStart, ...lookalikes.filter(options.isSame)]) {
    const { row, logged } = match
    // Together they may have more phases than an incident can hold.
    const updated = unlessRefused(() => (options.isNinesCsv ? asEdited(match) : merge(match, options)))
    if (!updated) added.add(row)
    else if (!haveSameFigures(updated, logged)) updates.push({ logged, updated })
    else if (haveOtherLengths(match)) outdated.push(match)
  }
  return {
    added: rows.filter((row) => added.has(row)),
    updates,
    outdated,
    lookalikes: lookalikes.filter((each) => options.isSame(each) === undefined),
  }
}

/** False if something shows that they're two incidents, although they have the same start or day. */
function mayBeSame({ row, logged }: Match, { hasPlanned }: CompareOptions): boolean {
  if (hasPlanned && logged.planned === 1 && !row.planned) return false
  const isOtherRunningOutage = row.endsAt === null && logged.endsAt !== null && row.note && logged.note
  if (isOtherRunningOutage) return noteOf(row) === noteOf(logged)
  const id = idInNote(row.note)
  const loggedId = idInNote(logged.note)
  return id === undefined || loggedId === undefined || id === loggedId
}

const overlaps = ({ row, logged }: Match): boolean =>
  row.clocked === 1 && logged.clocked === 1 && row.startsAt < endOrNever(logged) && logged.startsAt < endOrNever(row)

const haveSameFigures = (a: LoggedRow, b: LoggedRow): boolean => haveSamePhases(a, b) && a.planned === b.planned

/** The logged incident with the row's figures. A row that's still running is older than an incident that has ended. */
function asEdited({ row, logged }: Match): LoggedRow {
  if (row.endsAt === null && logged.endsAt !== null) return logged
  const { planned, failed } = row
  return withPhases({ ...logged, planned, failed }, phasesOf(row))
}

/** The logged incident with all that the row adds to it. Can throw a Refusal. */
function merge({ row, logged }: Match, { hasImpacts }: CompareOptions): LoggedRow {
  const known = splitIntoPhases(logged)
  const last = known.at(-1) ?? logged
  const isOlder = row.endsAt === null ? logged.endsAt !== null : row.clocked === 1 && row.endsAt <= last.startsAt
  if (isOlder || (row.planned && !logged.planned)) return logged
  // A larger count of failed events replaces the logged one, which would otherwise keep the cost as it was.
  const counted = Number(row.failed ?? 0) > Number(logged.failed ?? 0) ? { ...logged, failed: row.failed } : logged
  if (!row.clocked) {
    const { share, shareOf } = hasImpacts ? worse(logged, row) : logged
    return { ...counted, share, shareOf, endsAt: logged.startsAt + Math.max(lengthOf(logged), lengthOf(row)) }
  }
  const ended = phasesBetween(known, logged.startsAt, logged.endsAt ?? row.endsAt ?? Infinity)
  if (hasImpacts) return withPhases(counted, worstAtEachTime([...ended, ...phasesOf(row)]))
  const later = phasesBetween(phasesOf(row), logged.endsAt ?? Infinity, Infinity)
  return withPhases(counted, [
    ...ended,
    ...later.map((each) => ({ ...each, share: last.share, shareOf: last.shareOf })),
  ])
}

/** Turns phases that overlap into ones that don't. */
function worstAtEachTime(phases: readonly Phase[]): Phase[] {
  const edges = [...new Set(phases.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt ?? Infinity]))].sort(
    (a, b) => a - b,
  )
  return edges.flatMap((from, at) => {
    const during = phasesBetween(phases, from, edges[at + 1] ?? from)
    return during.length > 0 ? during.reduce(worse) : []
  })
}
