// Works out how much of a budget some outages spend in a period. It's all pure.
//
// At each moment the largest impact counts, so that two accounts of one outage aren't added up. Every amount is in seconds. For an SLO
// that counts events, a second stands for the events of one second of its usual traffic.

import type { Step } from '../../core/services/prometheus.ts'
import { add, compare, div, mul, type Ratio, ratio, sub, sum, ZERO } from '../../lib/math/rational.ts'
import type { Figures, Fraction, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { countedBetween, isOnDayOff } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import { DAY_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { countsDuring } from '../prometheus/counts.ts'
import { impactRatio, lengthOf, type Spell } from '../record/size.ts'
import { exclusiveEnd } from './objective.ts'

/** One outage as it counts. */
export interface Account {
  readonly spells: readonly Spell[]
  readonly failed: number | null
  readonly counted?: Figures['counted']
}

/** Where spending is counted. */
export interface Ledger {
  readonly period: Period
  /** Events a second, if the SLO counts events. */
  readonly traffic?: Ratio | undefined
  /** Only if the SLO is connected to Prometheus. */
  readonly measured?: Counters | undefined
}

/** What an outage's cost comes from on a connected SLO. */
export interface Counters {
  /** The steps in counted time, without planned work. */
  readonly counted: readonly Step[]
  /** The times without data, in which an outage counts by its own figures. */
  readonly gaps: readonly TimeSpan[]
  /** What one failed request spends, or one second of a gauge's downtime. */
  readonly secondsEach: Ratio
  /** The unconfirmed outages that a burn or a gap has given times, by their ids. */
  readonly matched: ReadonlyMap<string, Incident>
}

/** The incident with the times that Prometheus shows for it, unless a person has stated its own. */
export const asMeasured = (incident: Incident, { measured }: Pick<Ledger, 'measured'>): Incident =>
  measured?.matched.get(incident.id) ?? incident

const cutTo = (spell: Spell, from: Ms, to: Ms): Spell => ({
  ...spell,
  from: Math.max(from, spell.from),
  to: Math.min(to, spell.to),
})

const hasLength = ({ from, to }: Spell): boolean => from < to

/** Cuts spells to the time between two instants, and drops those outside it. */
const between = (spells: readonly Spell[], from: Ms, to: Ms): Spell[] =>
  spells.map((spell) => cutTo(spell, from, to)).filter(hasLength)

/** The parts of these spells that lie in some spans. One without a time of day has none. */
export const partsIn = (spells: readonly Spell[], spans: readonly TimeSpan[]): Spell[] =>
  spells
    .flatMap((spell) => (spell.isTimed ? spans.map(({ from, to }) => cutTo(spell, from, to)) : []))
    .filter(hasLength)

/** The seconds of a budget that are spent. Each includes the one before. */
export interface Spent {
  /** By logged incidents, or as Prometheus has measured it. Only this gives a No. */
  readonly logged: Ratio
  /** With the unconfirmed outages that have a length and an impact. Budgets and reports show this. */
  readonly seen: Ratio
  /** With all unconfirmed outages, at 100% if the impact is unknown. Undefined if one has no length, which counts as too long. */
  readonly withUnconfirmed: Ratio | undefined
}

const beginsIn = ({ from }: Spell, period: Period): boolean => from >= period.from && from < exclusiveEnd(period)

/** How much of a spell without a time of day must lie in a later period, even if it began at midnight. Its `from` is its day's noon. */
const overflowInto = ({ from, to }: Spell, period: Period): Ms =>
  from < period.from && to - from > DAY_MS && Number.isFinite(to)
    ? Math.max(0, Math.min(to - DAY_MS / 2, period.to) - period.from)
    : 0

/**
 * Whether a spell lies in a period. One without a time of day belongs to the period in which it begins, and to any that it
 * can't have ended before.
 */
export const touches = (spell: Spell, period: Period): boolean =>
  beginsIn(spell, period) ||
  (spell.isTimed ? spell.from < period.from && spell.to > period.from : overflowInto(spell, period) > 0)

/** How much of a spell counts. One without a time of day counts whole, unless none of its day does. */
function countedTime(spell: Spell, period: Period): Ms {
  const { from, to, isTimed } = spell
  if (isTimed) return countedBetween(Math.max(from, period.from), Math.min(to, period.to), period.schedule)
  if (!beginsIn(spell, period))
    return countedBetween(period.from, period.from + overflowInto(spell, period), period.schedule)
  return isOnDayOff(from, to - from, period.schedule) ? 0 : to - from
}

/** The counted time of each impact. At each moment only the largest counts, and one without a time of day overlaps nothing. */
function timeByImpact(spells: readonly Spell[], period: Period): Map<Fraction, Ms> {
  const times = new Map<Fraction, Ms>()
  const charge = (spell: Spell): unknown =>
    times.set(spell.share, (times.get(spell.share) ?? 0) + countedTime(spell, period))
  for (const spell of spells) if (!spell.isTimed) charge(spell)
  const timed = spells.filter(({ isTimed }) => isTimed)
  const impacts = [...new Set(timed.map(({ share }) => share))].sort((a, b) =>
    compare(impactRatio(b), impactRatio(a)),
  )
  const rankOf = new Map(impacts.map((impact, rank) => [impact, rank]))
  const ranked = timed.map(({ from, to, share }) => ({ from, to, share, rank: rankOf.get(share) ?? 0 }))
  const beginning = Map.groupBy(ranked, ({ from }) => from)
  const edges = [...new Set(timed.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  let open: typeof ranked = []
  for (const [at, from] of edges.entries()) {
    open = [...open, ...(beginning.get(from) ?? [])].filter(({ to }) => to > from)
    if (open.length === 0) continue
    const { share } = open.reduce((largest, each) => (each.rank < largest.rank ? each : largest))
    charge({ from, to: edges[at + 1] as Ms, share, isTimed: true })
  }
  return times
}

/** How long anything was down in a period's counted time, at whatever impact. */
export const downtime = (spells: readonly Spell[], period: Period): Ms =>
  [...timeByImpact(spells, period).values()].reduce((total, time) => total + time, 0)

/** The seconds that spells spend: 10 minutes at 30% are 180. Exact arithmetic is slow, so it takes one fraction for each denominator of an impact. */
export function spentByTime(spells: readonly Spell[], period: Period): Ratio {
  const [only] = spells
  // Lists cost thousands of outages one by one.
  if (only && spells.length === 1) return mul(impactRatio(only.share), ratio(countedTime(only, period), 1000))
  const numerators = new Map<bigint, bigint>()
  for (const [impact, time] of timeByImpact(spells, period)) {
    const { n, d } = impactRatio(impact)
    numerators.set(d, (numerators.get(d) ?? 0n) + n * BigInt(time))
  }
  return sum([...numerators].map(([d, n]) => ratio(n, d * 1000n)))
}

export const spentInGaps = (spells: readonly Spell[], gaps: readonly TimeSpan[], period: Period): Ratio =>
  spentByTime(partsIn(spells, gaps), period)

/** What some spells spend of a measured budget: the errors that Prometheus counted in their time, and their own figures where it has no data. */
function spentByCounters(spells: readonly Spell[], { counted, gaps, secondsEach }: Counters, period: Period): Ratio {
  const { bad } = countsDuring(counted, partsIn(spells, [period]))
  return add(mul(ratio(Math.max(0, Math.round(bad))), secondsEach), spentInGaps(spells, gaps, period))
}

/**
 * How many of an outage's failed events fall into a period. They're spread evenly over the time that they were counted in, or over
 * all of the outage if it has moved.
 */
function failedIn({ spells: all, failed, counted }: Account, period: Period): Ratio {
  const inside = counted ? between(all, counted.from, counted.to) : []
  const spells = inside.length > 0 ? inside : all
  const count = BigInt(failed ?? 0)
  const length = lengthOf(spells)
  if (length === 0) return spells.some((spell) => beginsIn(spell, period)) ? ratio(count) : ZERO
  const timeInPeriod = spells.reduce((total, spell) => total + countedTime(spell, period), 0)
  return ratio(count * BigInt(timeInPeriod), length)
}

/** The spells that cost their length times their impact, because no count stands for them. */
function uncountedSpells({ spells, failed, counted }: Account, { traffic }: Ledger): readonly Spell[] {
  if (traffic === undefined || failed === null) return spells
  return counted ? [...between(spells, -Infinity, counted.from), ...between(spells, counted.to, Infinity)] : []
}

/** What these accounts spend together. Counts of failed events add up, even if they overlap. */
export function spentBy(accounts: readonly Account[], ledger: Ledger): Ratio {
  const { period, traffic, measured } = ledger
  const spells = accounts.flatMap((account) => (measured ? account.spells : uncountedSpells(account, ledger)))
  if (measured) return spentByCounters(spells, measured, period)
  const byTime = spentByTime(spells, period)
  if (!traffic) return byTime
  return add(byTime, div(sum(accounts.map((each) => failedIn(each, period))), traffic))
}

/**
 * What some outages spend together, each by the version that costs most.
 * @param outages each with its own figures first, and then its bad news
 */
export function spentByCostliest(outages: readonly (readonly Account[])[], ledger: Ledger): Ratio {
  const counted = outages.filter(({ length }) => length > 0)
  let accounts = counted.map(([own]) => own as Account)
  let total = spentBy(accounts, ledger)
  for (const [at, versions] of counted.entries()) {
    for (const version of versions.slice(1)) {
      const updated = accounts.with(at, version)
      const spent = spentBy(updated, ledger)
      if (compare(spent, total) <= 0) continue
      accounts = updated
      total = spent
    }
  }
  return total
}

/** Returns a function that gives what the account at an index adds to those before it, so that the costs add up to their total. */
export function costsOf(accounts: readonly Account[], ledger: Ledger): (at: number) => Ratio {
  const overlaps = earlierOverlaps(accounts, ledger)
  return (at) => {
    const account = accounts[at] as Account
    const spells = overlaps[at] ?? []
    if (spells.length === 0) return spentBy([account], ledger)
    const before = { spells, failed: null }
    return sub(spentBy([before, account], ledger), spentBy([before], ledger))
  }
}

/** For each account, the spells that overlap it among those of the accounts before it in the list. */
function earlierOverlaps(accounts: readonly Account[], ledger: Ledger): Spell[][] {
  const timed = accounts.flatMap((account, owner) =>
    uncountedSpells(account, ledger).flatMap((spell) => (spell.isTimed ? { spell, owner } : [])),
  )
  const earlier = accounts.map((): Spell[] => [])
  let open: typeof timed = []
  for (const next of timed.sort((a, b) => a.spell.from - b.spell.from)) {
    open = open.filter(({ spell }) => spell.to > next.spell.from)
    for (const other of open) {
      if (other.owner < next.owner) earlier[next.owner]?.push(other.spell)
      if (other.owner > next.owner) earlier[other.owner]?.push(next.spell)
    }
    open.push(next)
  }
  return earlier
}
