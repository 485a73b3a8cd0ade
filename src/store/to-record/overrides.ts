// Converts the overrides that are in force, each with the trouble that it covers.

import { fractionOf } from '../../lib/math/rational.ts'
import type { Known, Override } from '../record.ts'
import type { Ms } from '../schema.ts'
import type { Named } from './logged.ts'
import type { Old } from './old.ts'
import type { DecisionRow } from './old-tables.ts'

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
