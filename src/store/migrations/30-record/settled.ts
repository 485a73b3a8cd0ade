// Tells which rows no longer counted, because a known incident had answered them. Schema 29 worked that out for each verdict.

import type { Ms, SloRow } from '../../schema.ts'
import type { Figures } from '../ranges.ts'
import { type Affected, originOf } from './affected.ts'
import type { Converted } from './logged.ts'
import { DAY_MS, type Old, type OldOutage, type OldPhase, type OldSpan } from './old.ts'
import { mostMsOf, shareAsNumber } from './phases.ts'
import { type Account, keyFor } from './told.ts'

/** An incident with times or a length. */
export interface Known {
  readonly account: Account
  readonly isLogged: boolean
}

/** What counted on an SLO, wherever a row could be seen. */
export const knownOn = (slo: string | undefined, row: OldOutage, all: readonly Converted[]): Known[] =>
  all.flatMap(({ incident, account }) => {
    const { isLogged, isRemoved, counts, place, toldIn, audience, expiresAt } = incident
    if (!account || isRemoved || incident.slo !== slo) return []
    const isSeenAlike = audience !== 'thread' && [toldIn, place].includes(row.place)
    return isLogged || (isSeenAlike && counts === 'yes' && expiresAt === null) ? { account, isLogged } : []
  })

const startOf = ({ phases }: Account): Ms => phases[0].startsAt

const isDuring = ({ startsAt, endsAt }: OldPhase, { from, to }: OldSpan): boolean =>
  startsAt < to && from < (endsAt ?? Infinity)

const spanOf = (account: Account): OldSpan => ({
  from: startOf(account),
  to: account.phases.at(-1)?.endsAt ?? Infinity,
})

function overlaps(account: Account, { from, to }: OldSpan): boolean {
  const span = spanOf(account)
  return span.from < to && from < span.to
}

function isSameDay(one: Ms, other: Ms, zone: string): boolean {
  const dayOf = (at: Ms): Temporal.PlainDate =>
    Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate()
  // Finding a local day is slow.
  return Math.abs(one - other) < 2 * DAY_MS && dayOf(one).equals(dayOf(other))
}

/** Only its day is left to go by. */
function mayBeOfItsDay({ kind, listing }: OldOutage, isLoggedSince: boolean): boolean {
  if (kind === 'review' || kind === 'sum' || kind === 'counted') return !listing.subject.isApart
  return isLoggedSince && (kind === 'guess' || listing.during !== undefined)
}

function accountsFor(row: OldOutage, { account, isLogged }: Known): boolean {
  const { kind, listing, listedAt } = row
  const { about = listedAt, during, besides, zone } = listing
  const isLoggedSince = isLogged && !besides?.includes(startOf(account))
  if (account.planned && kind === 'doubt') return false
  if (kind === 'unread' || (kind === 'report' && besides))
    return isLoggedSince && Math.abs(startOf(account) - about) < DAY_MS
  if (during && account.phases[0].clocked) return account.phases.some((phase) => isDuring(phase, during))
  return isSameDay(startOf(account), about, zone) && mayBeOfItsDay(row, isLoggedSince)
}

/** Whether an incident is the outage of a row that has no figures. */
export const isAccountedFor = (row: OldOutage, known: readonly Known[]): boolean =>
  !row.listing.unread && !row.listing.ranges && known.some((each) => accountsFor(row, each))

/** Whether a length without a time of day is that of a known incident on its day. It would be added to that. */
export function isRepeat({ listing }: OldOutage, told: Account, known: readonly Known[]): boolean {
  const lengthOf = (account: Account): Ms => spanOf(account).to - startOf(account)
  const isAlike = ({ account }: Known): boolean =>
    !account.planned &&
    lengthOf(account) === lengthOf(told) &&
    isSameDay(startOf(account), startOf(told), listing.zone) &&
    account.phases.every(({ share }) => share === told.phases[0].share)
  return !told.phases[0].clocked && !listing.subject.isApart && known.some(isAlike)
}

/** Whether an amendment only corrects an outage that has been removed or excluded since. */
export function hasLostOutage(row: OldOutage, told: Account | undefined, outages: readonly Account[]): boolean {
  const { corrects, replaces = [] } = row.listing
  if (corrects) return !outages.some((each) => overlaps(each, corrects))
  if (replaces.length === 0 || !told || (row.kind !== 'correction' && row.kind !== 'doubt')) return false
  return !outages.some((each) => replaces.includes(startOf(each)) || overlaps(each, spanOf(told)))
}

// Finds what members have decided on an unconfirmed outage: a go-ahead, or an exclusion by the team whose SLO it's on.

/** Whether a member has pressed Go ahead, and it hasn't grown since. */
export function isWaived(
  row: OldOutage,
  { slo, service }: Affected,
  figures: Figures | undefined,
  old: Old,
): boolean {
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
  const { share } = phases.reduce((most, each) =>
    shareAsNumber(each.share) > shareAsNumber(most.share) ? each : most,
  )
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
