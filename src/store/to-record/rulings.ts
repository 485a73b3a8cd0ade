// Finds what members have decided on an unconfirmed outage: a go-ahead, or an exclusion by the team whose SLO it's on.

import type { Figures } from '../ranges.ts'
import type { SloRow } from '../schema.ts'
import { type Affected, originOf } from './affected.ts'
import type { Old, OldOutage } from './old.ts'
import type { OldPhase } from './old-tables.ts'
import { mostMsOf, shareAsNumber } from './phases.ts'
import { type Account, keyFor } from './told.ts'

/** Whether a member has pressed Go ahead, and it hasn't grown since. */
export function isWaived(row: OldOutage, { slo, service }: Affected, figures: Figures | undefined, old: Old): boolean {
  const governs = `go-ahead/${row.kind}/${row.ofReview ?? row.review}/${slo?.id ?? service ?? ''}`
  const place = originOf(row, slo).audience === 'public' ? slo?.place : row.place
  const press = old.inForce.find((each) => each.governs === governs && each.place === place)
  if (!press) return false
  const { mostMs, seenAt = 0 } = JSON.parse(press.details)
  const most = figures ? mostMsOf(figures.phases) : Infinity
  return mostMs === undefined || most === Infinity ? (row.listing.seenAt ?? row.changedAt) <= seenAt : most <= mostMs
}

/** Each JSON that an outage's figures may have had. Phases that had become one left a null. */
function printsOf({ phases, planned, failed, openShare }: Account): object[] {
  const { startsAt, clocked } = phases[0]
  const { endsAt } = phases.at(-1) as OldPhase
  const { share } = phases.reduce((most, each) => (shareAsNumber(each.share) > shareAsNumber(most.share) ? each : most))
  const lists = phases.length > 1 ? [phases] : [undefined, null]
  return lists.map((list) => ({ startsAt, endsAt, clocked, share, phases: list, planned, failed, openShare }))
}

/** The decision had a hash of the figures that the team saw, so it ended once those changed. */
export function isExcludedByTeam(
  row: OldOutage,
  slo: SloRow | undefined,
  account: Account | undefined,
  { inForce }: Old,
): boolean {
  if (!slo || slo.place === row.place) return false
  const { about = row.listedAt, seenAt } = row.listing
  const name = slo.formerKeys?.split('\n')[0] || slo.name
  const prints = account ? printsOf(account) : [[row.review, about, seenAt]]
  const keys = prints.map((print) => keyFor([name, print]))
  return inForce.some(({ place, governs }) => place === slo.place && keys.includes(governs ?? ''))
}
