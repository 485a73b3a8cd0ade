// Weighs what a thread has left open, so that neither a verdict nor the gate says yes while that could have spent the budget.

import type { Call } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import type { SloStatus } from './ledger.ts'
import { isAlike } from './log-incident.ts'
import { withIncidents } from './measured.ts'

/** Something that may add to an outage's cost, and that no figure counts. */
export interface OpenPart {
  /** It follows "That depends on". */
  readonly what: string
  /** Without one, it's on whichever SLO is asked about. */
  readonly slo?: SloRow | undefined
  /** The incident at worst. Without one, it may have cost anything. */
  readonly incident?: Incident | undefined
  /** The time of the outage that is said to have hit this SLO too. Any incident of the SLO in that time answers it. */
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  /** Says that the record is right as it is. */
  readonly settle?: Call | undefined
}

declare module '../../declarations/context.ts' {
  interface Context {
    readonly openParts?: readonly OpenPart[]
  }
}

function isOpenOn({ slo: asked, incidents, measured }: SloStatus, { slo, during }: OpenPart): boolean {
  if (slo && (slo.place !== asked.place || slo.key !== asked.key)) return false
  const isDuring = (from: Ms, to: Ms | null): boolean => !!during && from < during.to && during.from < (to ?? Infinity)
  if (during && measured && !measured.blind.some(({ from, to }) => isDuring(from, to))) return false
  return !incidents.some(({ startsAt, endsAt, planned }) => !planned && isDuring(startsAt, endsAt))
}

/** The part that a yes depends on. Undefined if the budget holds even if every one of them turns out at its worst. */
export function findDecisivePart(
  status: SloStatus,
  { openParts = [] }: Context,
  holds = ({ met }: SloStatus): boolean => met,
): OpenPart | undefined {
  const parts = openParts.filter((part) => isOpenOn(status, part))
  const unbounded = parts.find(({ incident }) => !incident || (incident.endsAt === null && !incident.planned))
  if (unbounded || !parts[0]) return unbounded
  const worst = parts.flatMap(({ incident }) => incident ?? [])
  const replaced = worst.flatMap((each) => [each, ...(each.proposed?.instead ?? [])])
  const others = status.incidents.filter(
    (each) =>
      !replaced.some((old) => old.number === each.number && (old.number > 0 || isAlike(old, each, status.clock.zone))),
  )
  const all = [...others, ...worst].sort((a, b) => a.startsAt - b.startsAt)
  return holds(withIncidents(status, all)) ? undefined : parts[0]
}
