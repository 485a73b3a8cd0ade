// Converts the audit log.

import type { Entry, Figures, Incident, RowKind } from '../record.ts'
import type { DecisionRow } from '../schema.ts'
import { blankIncident, idFor, type LoggedFigures, loggedFigures, type Named } from './logged.ts'
import { loggedName, type Old, type OldRange, type OldTold } from './old.ts'
import { overrideOf } from './overrides.ts'
import { extentOf, rangedPhase, unboundedPhase } from './phases.ts'
import { toldOutages } from './told.ts'

type Side = 'before' | 'after'
type Sides = Pick<Entry, 'kind' | Side>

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
  const [before, after] = [figuresIn(row, 'before', zone), figuresIn(row, 'after', zone)]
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

function sidesOf(row: DecisionRow, incident: Incident | undefined, old: Old): Sides {
  const { workspace, place, act } = row
  const { before, after } = JSON.parse(row.details)
  const slo = old.slos.find(({ id }) => id === row.slo)
  switch (act) {
    case 'set':
    case 'rename':
    case 'forget': {
      const rowFor = (values: object | undefined, removed: 0 | 1) =>
        slo ? { ...slo, history: '[]', setBy: row.person, since: row.at, ...values, removed } : null
      return {
        kind: 'slo',
        before: before || act !== 'set' ? rowFor(before, 0) : null,
        after: rowFor(after, act === 'forget' ? 1 : 0),
      }
    }
    case 'policy': {
      const rowFor = (values: { minimum?: number | null } | undefined) =>
        values ? { workspace, place, text: null, minimum: values.minimum ?? null, setBy: row.person } : null
      return { kind: 'policy', before: rowFor(before), after: rowFor(after) }
    }
    case 'override':
      return { kind: 'override', before: null, after: overrideOf(row) }
    case 'end-override':
      return { kind: 'override', before: overrideOf(row), after: null }
    case 'share':
    case 'unshare':
      return { kind: 'sharing', before: null, after: null }
    case 'settle':
      return { kind: 'suggestion', before: null, after: null }
    case 'watch':
    case 'unwatch':
      // A watch isn't a row of the record yet, so its entry only says whether there was one afterwards.
      return {
        kind: 'watch' as RowKind,
        before: act === 'unwatch' ? { workspace, place } : null,
        after: act === 'watch' ? { workspace, place } : null,
      }
    case 'import':
    case 'unimport':
      return { kind: 'incident', before: null, after: null }
    default:
      return incidentSides(row, incident, slo?.zone ?? 'UTC')
  }
}

export function convertLog(old: Old, named: Named): Entry[] {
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
        purpose: act === 'import' || act === 'unimport' ? act : null,
      },
      incident: incident?.id ?? null,
      number: incident?.place === place ? incident.number : null,
      ...sidesOf(row, incident, old),
    }
  })
}
