// The verdict by the three rules at the top of docs/reference/counting.md, minute by minute. It shares no code with Nines.

/** All times are in minutes. 99.9% over 30 days allows 43.2 of them, which is 4,320 at 1%. */
const WINDOW = 30 * 1440
export const BUDGET = 4320
const QUIET = 120

/** What people saw. Without a time of day, `start` stands for the day, and `end - start` is the length. */
export interface Stretch {
  start: number
  /** Or else the last sign of trouble. */
  end: number
  isOpen: boolean
  percent: number | null
  readonly isTimed: boolean
}

export interface Outage {
  isLogged: boolean
  stretches: [Stretch, ...Stretch[]]
  /** Each is one report on a logged incident. The first three are about its first stretch. */
  readonly news: { start?: number; end?: number; percent?: number; relapse?: Stretch }
}

type Version = readonly Stretch[]

/** A logged incident runs up to now. */
const ownVersion = ({ isLogged, stretches }: Outage, now: number): Version =>
  stretches.map((each) => (isLogged && each.isOpen ? { ...each, end: now } : each))

function reportedVersions(outage: Outage, now: number): Version[] {
  const own = ownVersion(outage, now)
  const { relapse, ...values } = outage.news
  const corrected = Object.entries(values).map(([name, value]) =>
    own.with(0, { ...own[0], [name]: value } as Stretch),
  )
  return relapse ? [...corrected, [...own, relapse]] : corrected
}

/** In minutes at 1%. An overlap counts once, at the larger impact, and an unknown impact is 100%. */
function costOf(stretches: Version, now: number): number {
  const minutes = new Map<number | Stretch, number>()
  for (const each of stretches) {
    const percent = each.percent ?? 100
    if (!each.isTimed && each.start >= now - WINDOW) minutes.set(each, percent * (each.end - each.start))
    for (let at = Math.max(each.start, now - WINDOW); each.isTimed && at < each.end; at++)
      minutes.set(at, Math.max(percent, minutes.get(at) ?? 0))
  }
  return minutes.values().reduce((total, cost) => total + cost, 0)
}

const doubtsIn = (outages: readonly Outage[]): Stretch[] =>
  outages.flatMap(({ isLogged, stretches, news }) => (isLogged ? (news.relapse ?? []) : stretches))

/** What's spent if everything counts, each incident by the costliest report on it. One with no length counts as too long. */
export function fearedCost(outages: readonly Outage[], now: number): number {
  if (doubtsIn(outages).some(({ start, end }) => start === end && start >= now - WINDOW)) return Infinity
  let choices: Version[] = [[]]
  for (const outage of outages) {
    const versions = [ownVersion(outage, now), ...reportedVersions(outage, now)]
    choices = choices.flatMap((chosen) => versions.map((version) => [...chosen, ...version]))
  }
  return Math.max(...choices.map((each) => costOf(each, now)))
}

/** @param minimum in percent of the budget */
export function verdictOn(outages: readonly Outage[], minimum: number | null, now: number): 'yes' | 'no' | 'depends' {
  const isEnough = (cost: number): boolean => (minimum ? BUDGET - cost >= (BUDGET * minimum) / 100 : cost < BUDGET)
  const facts = outages.filter(({ isLogged }) => isLogged).flatMap((each) => ownVersion(each, now))
  if (facts.some(({ isOpen }) => isOpen) || !isEnough(costOf(facts, now))) return 'no'
  const isRunning = doubtsIn(outages).some(({ isOpen, end }) => isOpen && now - end < QUIET)
  return isRunning || !isEnough(fearedCost(outages, now)) ? 'depends' : 'yes'
}
