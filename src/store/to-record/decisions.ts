// Converts the audit log.

import type { Figures } from '../ranges.ts'
import type { AuditEntry } from '../record.ts'
import type { PolicyRow, SloRow } from '../schema.ts'
import type { Incident } from './incident.ts'
import { blankIncident, idFor, type LoggedFigures, loggedFigures, type Named } from './logged.ts'
import { loggedName, type Old, type OldRange, type OldTold } from './old.ts'
import type { DecisionRow } from './old-tables.ts'
import { overrideOf } from './overrides.ts'
import { extentOf, rangedPhase, unboundedPhase } from './phases.ts'
import { toldOutages } from './told.ts'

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
