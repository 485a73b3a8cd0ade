// Which freezes hold an SLO's deploys, and the words for them.

import { mayRead } from '../../../core/access/rules.ts'
import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import type { Freeze } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { DAYS } from '../../../values/day.ts'
import { HOUR_MS, localOf } from '../../../values/time.ts'
import { prepositionFor, timeText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import { type Reader, sloOf } from '../../record/reader.ts'
import { isInForce } from '../verdict.ts'

/** The freezes that hold any of these SLOs, including those for all teams. */
export const freezesOn = (slos: readonly SloRow[], all: readonly Freeze[]): Freeze[] =>
  all.filter(({ slo }) => slo === null || slos.some(({ id }) => id === slo))

/** Loads the freezes on these SLOs that are in force or to come, the earliest first. */
export const loadFreezes = async (slos: readonly SloRow[], { queries, workspace, now }: Reader): Promise<Freeze[]> =>
  freezesOn(slos, await queries.freezes(workspace, now))

/** Until when a new override passes each freeze, by its id. One for all teams is only passed for an hour, unless the override is an approver's. */
export function passesOf(freezes: readonly Freeze[], now: Ms, until: Ms, isApprover: boolean): Record<string, Ms> {
  const limitOf = ({ slo }: Freeze): Ms => (slo === null && !isApprover ? Math.min(until, now + HOUR_MS) : until)
  return Object.fromEntries(freezes.filter((each) => isInForce(each, now)).map((each) => [each.id, limitOf(each)]))
}

/** A freeze on several SLOs has a row for each. */
export type FreezeRows = readonly [Freeze, ...Freeze[]]

/** Groups the rows that were set as one freeze. */
export const groupFreezeRows = (freezes: readonly Freeze[]): FreezeRows[] =>
  [
    ...Map.groupBy(freezes, ({ workspace, place, slo, since, until, reason }) =>
      JSON.stringify([workspace, place, slo === null, since, until, reason]),
    ).values(),
  ] as unknown as FreezeRows[]

/** Such as "Mon 10 May 09:00", since people name a freeze's end by its weekday. */
export function momentText(at: Ms, clock: Clock): string {
  const weekday = prepositionFor(at, clock) && DAYS[localOf(at, clock.zone).dayOfWeek - 1]
  return `${weekday ? `${capitalized(weekday)} ` : ''}${timeText(at, clock)}`
}

/** Such as "from tomorrow 00:00 until Mon 10 May 09:00". */
export function spanText({ since, until }: Freeze, now: Ms, clock: Clock): string {
  const end = until === null ? 'until somebody ends it' : `until ${momentText(until, clock)}`
  return since > now ? `from ${momentText(since, clock)} ${end}` : end
}

export function whomText(order: FreezeRows, reader: Reader): string {
  if (order[0].slo === null) return 'all teams'
  return listText([...new Set(order.map((each) => sloOf(each, reader)?.name ?? 'an SLO'))])
}

/** A freeze's reason, or nothing if the viewer may not read the channel where it was given. */
export const readableReason = ({ place, reason }: Freeze, { viewer }: Reader): string =>
  mayRead(viewer, { place }) ? reason : ''

export const reasonText = (freeze: Freeze, reader: Reader): string =>
  freeze.reason && readableReason(freeze, reader) && ` (${freeze.reason})`

/** Such as "Deploys are frozen for checkout until Mon 10 May 09:00 (the launch)." */
export function freezeText(order: FreezeRows, reader: Reader): string {
  const [first] = order
  const when = `${spanText(first, reader.now, reader.clock)}${reasonText(first, reader)}`
  return `Deploys ${first.since > reader.now ? 'will be' : 'are'} frozen for ${whomText(order, reader)} ${when}.`
}

const MOST_NAMED = 5

/** A sentence for each of the first five freezes, and a count of the others. Empty if there are none. */
export function freezesText(freezes: readonly Freeze[], reader: Reader): string {
  const orders = groupFreezeRows(freezes)
  const more = orders.length > MOST_NAMED && `And ${plural(orders.length - MOST_NAMED, 'more freeze')}.`
  return compact([...orders.slice(0, MOST_NAMED).map((order) => freezeText(order, reader)), more]).join(' ')
}

/** Words the freezes on these SLOs that are in force or to come. */
export const loadFreezesText = async (slos: readonly SloRow[], reader: Reader): Promise<string> =>
  freezesText(await loadFreezes(slos, reader), reader)
