// Tells which rows no longer counted, because a known incident had answered them. Schema 29 worked that out for each verdict.

import type { Ms } from '../schema.ts'
import type { Converted } from './logged.ts'
import { DAY_MS, type OldOutage, type OldSpan } from './old.ts'
import type { OldPhase } from './old-tables.ts'
import type { Account } from './told.ts'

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
