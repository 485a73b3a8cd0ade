// Converts the logged incidents, which keep their numbers.

import type { FieldName } from '../../incident-fields.ts'
import type { InPlace, Ms } from '../../schema.ts'
import type { Figures, Incident as Latest } from '../ranges.ts'
import { type IncidentRow, loggedName, type Old, type OldPhase } from './old.ts'
import { exactPhase, extentOf } from './phases.ts'
import { type Account, figuresKey, keyFor } from './told.ts'

/** An incident as this migration writes it. Fields that were added since come with their own steps. */
export type Incident = Omit<Latest, FieldName> & Pick<Latest, 'severity' | 'lead'>

/** Every converted row's id begins like this. */
export const CONVERTED = 'old.'

export const idFor = (...names: readonly unknown[]): string => `${CONVERTED}${keyFor(names)}`

/** An incident whose `review` is still a name of old.ts. */
export interface Converted {
  readonly incident: Incident
  readonly account: Account | undefined
  /** The `figuresKey` of that. */
  readonly key: string | undefined
  /** Only its SLO's team has excluded it, and the channel that told it hasn't. */
  readonly isTeamsExclusion?: boolean
  /** What an override or the audit log called it, such as "C1#3" or "C1 U2". */
  readonly name: string
}

/** The incidents by what the log called them, such as "C1#3" or "C1 U2". */
export type Named = ReadonlyMap<string, Incident>

export const blankIncident = ({ workspace, place }: InPlace, figures: Figures, at: Ms): Incident => ({
  ...{ workspace, place, id: '', review: '', number: 0, slo: null, service: null, objective: null },
  ...{ phases: figures.phases, failed: figures.failed, counts: figures.counts, ...extentOf(figures.phases) },
  ...{ toldIn: place, thread: null, audience: 'place', toldBy: 'member', author: '', toldAt: at },
  ...{ severity: null, lead: null, note: '', isLogged: false, isRemoved: false, isWaived: false },
  ...{ expiresAt: null, remindAt: null },
})

export type LoggedFigures = OldPhase &
  Pick<IncidentRow, 'planned' | 'failed'> & { readonly phases?: readonly OldPhase[] | null | undefined }

export const loggedFigures = (row: LoggedFigures, lastSign: Ms): Figures => ({
  phases: (row.phases ?? [row]).map((phase) => exactPhase(phase, lastSign)),
  failed: row.failed ? Number(row.failed) : null,
  counts: (['yes', 'planned', 'excluded'] as const)[row.planned],
})

export function convertLogged({ incidents, decisions }: Old): Converted[] {
  const logs = decisions.filter(({ act }) => act === 'log').toReversed()
  const loggedAt = new Map(logs.map(({ place, incident, at }) => [loggedName(place, incident ?? 0), at]))
  return incidents.map((stored) => {
    const row = { ...stored, phases: stored.phases ? (JSON.parse(stored.phases) as Account['phases']) : null }
    const name = loggedName(row.place, row.number)
    const incident = {
      ...blankIncident(row, loggedFigures(row, row.changedAt), loggedAt.get(name) ?? row.changedAt),
      ...{ id: idFor(name), review: name, number: row.number, slo: row.slo, author: row.loggedBy },
      ...{ severity: row.severity || null, lead: row.lead || null, note: row.note },
      ...{ isLogged: true, isRemoved: row.removed === 1 },
    }
    const account: Account = { phases: row.phases ?? [row], planned: row.planned, failed: row.failed }
    return { incident, name, account, key: figuresKey(account) }
  })
}
