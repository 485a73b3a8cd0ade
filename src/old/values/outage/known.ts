// Matches the outages of a call with those that its thread knows, because a call has only times and shares.

import type { Call } from '../../../core/call.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { leavesShareOpen, withoutNames } from '../../../values/outage/extent.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import { assumptionsOf, type Outage } from '../../declarations/outage.ts'
import type { Thread } from '../../declarations/thread.ts'

/** Whether two outages have the same time and share. One that is running grows by the second. */
export const isSameOutage = (a: Outage, b: Outage): boolean =>
  a.from === b.from && a.percent === b.percent && ((a.running && b.running) || a.seconds === b.seconds)

/** Whether two outages are accounts of the same one: they overlap, or are equally long if one has no time of day. */
export function isAboutSame(a: Outage, b: Outage): boolean {
  if (a.from === undefined || b.from === undefined)
    return a.seconds === b.seconds && (a.day ?? b.day) === (b.day ?? a.day)
  const endOf = ({ from = 0, seconds, running }: Outage): number =>
    running ? Number.POSITIVE_INFINITY : from + 1000 * seconds
  return a.from < endOf(b) && b.from < endOf(a)
}

/** Whether two finished outages share no time of day. The date doesn't count, because a correction rarely repeats it. */
export function areApart(a: Outage, b: Outage): boolean {
  if (a.from === undefined || b.from === undefined || a.running || b.running) return false
  const lead = (((b.from - a.from) % DAY_MS) + DAY_MS) % DAY_MS
  return lead >= 1000 * a.seconds && lead + 1000 * b.seconds <= DAY_MS
}

/** A thread's unlogged outages, of every service. */
export const toldIn = ({ subject }: Thread): Outage[] => [
  ...(subject?.told ?? []),
  ...Object.values(subject?.toldOfOthers ?? {}).flat(),
]

/** The same, followed by those that wait for a yes. */
const knownOutages = (thread: Thread): Outage[] => [
  ...toldIn(thread),
  ...(thread.waiting ?? []).flatMap(({ proposal }) => proposal?.outages ?? []),
]

/** The thread's outages among those that a call logs. Without times of its own, it logs them all. */
export function knownAmong({ raw: { when } }: Call, { thread, asker }: Context): { known: Outage[]; given: number } {
  const all = knownOutages(thread)
  const given = when ? (unlessRefused(() => readOutages(when, { now: asker.now, zone: 'UTC' })) ?? []) : all
  return { known: all.filter((each) => given.some((other) => isSameOutage(each, other))), given: given.length }
}

/** An outage that the thread knows keeps its assumptions. A new one has an open share if the message only tells of symptoms. */
export function withAssumptions(outages: readonly Outage[], { thread, exchange }: Context, sloName?: string): Outage[] {
  const known = knownOutages(thread)
  // A typed command without a share means a full outage.
  const said = exchange?.message?.startsWith('/') ? '' : (exchange?.message ?? '')
  const words = sloName ? withoutNames(said, [sloName]) : said
  return outages.map((outage) => {
    const same = known.find((each) => isSameOutage(each, outage))
    if (same) return { ...outage, ...assumptionsOf(same) }
    return outage.percent === undefined && leavesShareOpen(words) ? { ...outage, openShare: {} } : outage
  })
}
