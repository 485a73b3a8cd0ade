// Converts the audit log, and the overrides that are in force, each with the trouble that it covers.

import { fractionOf } from '../../../lib/math/rational.ts'
import type { AuditEntry, Known, Override } from '../../record.ts'
import type { Ms, PolicyRow, SloRow } from '../../schema.ts'
import type { Figures } from '../ranges.ts'
import { blankIncident, type Incident, idFor, type LoggedFigures, loggedFigures, type Named } from './logged.ts'
import { type DecisionRow, loggedName, type Old, type OldRange, type OldTold } from './old.ts'
import { extentOf, rangedPhase, unboundedPhase } from './phases.ts'
import { toldOutages } from './told.ts'

interface OldKnown {
  /** Such as "#3", "U2", "U2 again", or a row's key. */
  readonly id: string
  readonly from: Ms
  readonly to: Ms | null
  readonly isTimed: boolean
  /** Trouble without a size has none, and 1.12 stored none. */
  readonly extent?: { from: Ms; lengthMs: Ms | null; share: number; failed: number | null }
}

function knownOf({ from, to, isTimed, extent }: OldKnown, incident: string): Known {
  const { lengthMs: length = to && to - from, share = 1, failed = null } = extent ?? {}
  const earliest = Math.min(from, extent?.from ?? from)
  return {
    incident,
    from: earliest,
    to: length === null ? null : to,
    length,
    share: fractionOf(share),
    failed,
    isTimed,
  }
}

export function overrideOf(row: DecisionRow, known: readonly Known[] = []): Override {
  const { workspace, place, slo, person, reason, details, at } = row
  const { since = at, until = at } = JSON.parse(details)
  return { workspace, place, id: slo ?? '', since, until, known, person, reason }
}

/** @param aliases the ids of incidents, by their SLO's id and what else an override called them */
export function convertOverrides(old: Old, named: Named, aliases: ReadonlyMap<string, string>): Override[] {
  return old.inForce
    .filter(({ governs }) => governs?.startsWith('override/'))
    .map((row) => {
      const { place, slo, at } = row
      const incidentOf = (id: string): string =>
        named.get(id.startsWith('#') ? `${place}${id}` : `${place} ${id}`)?.id ??
        aliases.get(`${slo} ${id}`) ??
        aliases.get(` ${id}`) ??
        id
      // Trouble without a size covers any growth of its incident, which mustn't include what has closed the gate since.
      const wasEdited = old.decisions.some((each) => each.slo === slo && each.act === 'edit' && each.at > at)
      const all: readonly OldKnown[] = JSON.parse(row.details).known ?? []
      const covered = all.filter(({ extent }) => extent !== undefined || !wasEdited)
      return overrideOf(
        row,
        covered.map((each) => knownOf(each, incidentOf(each.id.replace(/ again$/, '')))),
      )
    })
}

type Side = 'before' | 'after'
type Sides = Pick<AuditEntry, 'kind' | Side>

function figuresIn({ details, at }: DecisionRow, side: Side, zone: string): Figures | undefined {
  const parsed = JSON.parse(details)
  const figures: LoggedFigures | OldTold[] | undefined = parsed[side] ?? undefined
  const ranges: OldRange[] | undefined = parsed.ranges?.[side]
  const then = { at, zone }
  if (figures && !Array.isArray(figures) && !ranges?.[0])
    return 'startsAt' in figures ? loggedFigures(figures, at) : undefined
  const told = Array.isArray(figures) ? toldOutages(figures, then, at) : []
  const phases = ranges?.map((range) => rangedPhase(range, then)) ?? told.flatMap((each) => each.phases)
  return phases[0] && { phases, failed: told[0]?.failed ?? null, counts: told[0]?.counts ?? 'yes' }
}

/** What each act changed besides figures. */
const CHANGED: Partial<Record<DecisionRow['act'], Partial<Record<Side, Partial<Incident>>>>> = {
  log: { before: { isLogged: false } },
  remove: { after: { isRemoved: true } },
  restore: { before: { isRemoved: true } },
  exclude: { after: { counts: 'excluded' } },
  include: { before: { counts: 'excluded' } },
  'go-ahead': { after: { isWaived: true } },
  hold: { before: { isWaived: true } },
}

function incidentSides(row: DecisionRow, incident: Incident | undefined, zone: string): Sides {
  const unknown: Figures = { phases: [unboundedPhase({ at: row.at, zone })], failed: null, counts: 'yes' }
  const blank = { ...blankIncident(row, unknown, row.at), slo: row.slo }
  const base = { ...(incident ?? blank), note: '', severity: null, lead: null, isRemoved: false, isWaived: false }
  const before = figuresIn(row, 'before', zone)
  const after = figuresIn(row, 'after', zone)
  const rowFor = (side: Side, figures: Figures): Incident => ({
    ...{ ...base, ...figures, ...extentOf(figures.phases), isLogged: row.incident !== null },
    ...CHANGED[row.act]?.[side],
  })
  const isNew = !before && (row.act === 'report' || row.act === 'log')
  return {
    kind: 'incident',
    before: isNew ? null : rowFor('before', before ?? after ?? unknown),
    after: rowFor('after', after ?? before ?? unknown),
  }
}

/** What the log had of an SLO. Its selectors were only there as a hash. */
type OldSlo = Partial<SloRow> & { readonly measuredBy?: string | null }

function sloSides({ act, details, person, at }: DecisionRow, slo: SloRow | undefined): Sides {
  if (!slo) return { kind: 'slo', before: null, after: null }
  const { before, after, from, to } = JSON.parse(details)
  const blank = { ...slo, history: '[]', setBy: person, since: at, schedule: null, removed: 0 } as const
  const rowFor = ({ measuredBy, ...values }: OldSlo = {}): SloRow => ({
    ...blank,
    indicator: measuredBy ? JSON.stringify({ measuredBy }) : null,
    ...values,
  })
  if (act === 'rename') return { kind: 'slo', before: rowFor({ name: from }), after: rowFor({ name: to }) }
  if (act === 'forget') return { kind: 'slo', before: rowFor(before), after: rowFor({ ...before, removed: 1 }) }
  return { kind: 'slo', before: before ? rowFor(before) : null, after: rowFor(after) }
}

interface OldPolicy {
  readonly minimum?: number | null
  readonly hasWords?: boolean
}

/** The log never had a policy's words. */
function policySides({ workspace, place, person, details }: DecisionRow): Sides {
  const rowFor = ({ minimum = null, hasWords }: OldPolicy = {}): PolicyRow | null =>
    minimum === null && !hasWords ? null : { workspace, place, text: hasWords ? '' : null, minimum, setBy: person }
  const parsed = JSON.parse(details)
  return { kind: 'policy', before: rowFor(parsed.before), after: rowFor(parsed) }
}

function sidesOf(row: DecisionRow, incident: Incident | undefined, old: Old): Sides {
  const slo = old.slos.find(({ id }) => id === row.slo)
  switch (row.act) {
    case 'set':
    case 'rename':
    case 'forget':
      return sloSides(row, slo)
    case 'policy':
      return policySides(row)
    case 'override':
      return { kind: 'override', before: null, after: overrideOf(row) }
    case 'end-override':
      return { kind: 'override', before: overrideOf(row), after: null }
    case 'share':
    case 'unshare':
      return { kind: 'sharing', before: null, after: null }
    case 'settle':
      return { kind: 'suggestion' as AuditEntry['kind'], before: null, after: null }
    case 'watch':
    case 'unwatch':
      return { kind: 'watch', before: null, after: null }
    case 'import':
    case 'unimport':
      return { kind: 'incident', before: null, after: null }
    default:
      return incidentSides(row, incident, slo?.zone ?? 'UTC')
  }
}

function purposeOf({ act, details }: DecisionRow): AuditEntry['purpose'] {
  if (act !== 'watch' && act !== 'unwatch') return null
  return JSON.parse(details).isOwn ? 'own-channel' : 'other-channel'
}

export function convertLog(old: Old, named: Named): Omit<AuditEntry, 'action' | 'isDecision' | 'approver'>[] {
  const loggedAs = new Map(old.numbers.map((each) => [`${each.place} U${each.number}`, each]))
  return old.decisions.map((row, at) => {
    const { workspace, place, person, act, reason, slo } = row
    const name = row.incident === null ? `${place} U${row.outage}` : loggedName(place, row.incident)
    const later = loggedAs.get(name)
    const incident = named.get(name) ?? named.get(loggedName(later?.incidentPlace ?? '', later?.incident ?? 0))
    return {
      ...{ workspace, place, change: idFor(place, row.id), sequence: at + 1, at: row.at, person, act, reason, slo },
      // A change without its first entry can't be undone.
      nth: 1,
      ...{
        isWaiting: false,
        madeIn: place,
        undoes: null,
        purpose: purposeOf(row),
      },
      incident: incident?.id ?? null,
      number: incident?.place === place ? incident.number : null,
      ...sidesOf(row, incident, old),
    }
  })
}
