// Converts between the record's incidents and the flat ones that files have.

import { fieldsOf } from '../../store/incident-fields.ts'
import type { Figures, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { timedPhase } from '../record/phases.ts'
import { EVERYTHING, isOpen, spellOf } from '../record/size.ts'
import type { Phase as FlatPhase } from './flat-incident.ts'
import { type FlatIncident, withPhases } from './flat-incident.ts'

const PLANNED = { yes: 0, planned: 1, excluded: 2 } as const
const COUNTS = ['yes', 'planned', 'excluded'] as const

function flatPhase(phase: Phase): FlatPhase {
  const { from, to, share, isTimed } = spellOf(phase)
  return {
    startsAt: from,
    endsAt: isOpen(phase) ? null : to,
    clocked: isTimed ? 1 : 0,
    share,
    shareOf: phase.share?.of ?? '',
  }
}

/** Only for a logged incident, since a row has all its figures. */
export function flatten(incident: Incident): FlatIncident {
  const { number, slo, note, failed, counted, counts, phases } = incident
  const all = phases.map(flatPhase)
  const flat: FlatIncident = {
    ...(all[0] as FlatPhase),
    number,
    slo: slo ?? '',
    note,
    ...fieldsOf(incident),
    failed: failed === null ? null : String(failed),
    ...(counted && { counted }),
    planned: PLANNED[counts],
  }
  return all.length > 1 ? withPhases(flat, all) : flat
}

function recordPhase({ startsAt, endsAt, clocked, share: fraction, shareOf }: FlatPhase, now: Ms): Phase {
  const share = { value: fraction, ...(shareOf && fraction !== EVERYTHING && { of: shareOf }) }
  if (clocked || endsAt === null) return timedPhase(startsAt, endsAt, share, now)
  return { kind: 'untimed', day: startsAt, length: endsAt - startsAt, share }
}

export const figuresOfRow = (row: Omit<FlatIncident, 'number'>, now: Ms): Figures => ({
  phases: (row.phases ?? [row]).map((phase) => recordPhase(phase, now)),
  failed: row.failed ? Number(row.failed) : null,
  counted: row.counted ?? null,
  counts: COUNTS[row.planned],
})
