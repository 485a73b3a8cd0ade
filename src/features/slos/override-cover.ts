// Works out whether an override still covers a budget. It covers the trouble that was known when it was made, and nothing new. It's all pure.

import type { Figures, Incident, Known, Override } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { endOf, LEEWAY_MS } from '../record/phases.ts'
import { EVERYTHING, fullSizeOf, isRunning, largerImpact, lengthOf, liesWithin, type Spell } from '../record/size.ts'
import { type Budget, newsAsOutages } from './budget.ts'
import { LAG_MS } from './measured/match.ts'
import { hasTroubleSince, notableBurns, runningBurnOf } from './measured/trouble.ts'

const orNull = (value: number): number | null => (Number.isFinite(value) ? value : null)

/** Sums up an outage's spells as an override records them: their extent, their length and the largest impact. Null stands for no end. */
function knownOf(incident: string, spells: readonly Spell[], failed: number | null): Known {
  return {
    incident,
    from: Math.min(...spells.map(({ from }) => from)),
    to: orNull(Math.max(...spells.map(({ to }) => to))),
    length: orNull(lengthOf(spells)),
    share: spells.map(({ share }) => share).reduce(largerImpact),
    failed,
    isTimed: spells.every(({ isTimed }) => isTimed),
  }
}

/** The incidents that count, and the reports that one was worse, each as an outage with that incident's id. */
const versionsIn = (budget: Budget): Incident[] =>
  [...budget.incidents, ...newsAsOutages(budget)].filter(({ counts }) => counts === 'yes')

/** The larger burns that Prometheus shows, so that logging one later is no news. One that is running has no end. */
function knownBurns(budget: Budget): Known[] {
  const running = runningBurnOf(budget)?.burn
  return notableBurns(budget).map((burn) => {
    const from = burn.from - LAG_MS
    const to = burn === running ? null : burn.to + LAG_MS
    return { incident: 'burn', from, to, length: to && to - from, share: EVERYTHING, failed: null, isTimed: true }
  })
}

/**
 * What an override records of a budget's trouble. Each phase is known by itself, so that neither a gap nor another phase's
 * impact covers anything.
 */
export const knownTrouble = (budget: Budget): Known[] => [
  ...versionsIn(budget).flatMap((outage) =>
    fullSizeOf(outage, budget.now).map((spell) => ({
      ...knownOf(outage.id, [spell], outage.failed),
      ...(!isRunning(outage, budget.now) && { overBy: budget.now }),
    })),
  ),
  ...knownBurns(budget),
]

/** When it began, or last came back. A change of impact goes on from the phase before. */
function lastStartOf({ phases }: Figures): Ms {
  const timed = phases.filter((phase) => phase.kind === 'timed')
  const afterGap = timed.filter((phase, at) => timed.slice(0, at).every((earlier) => endOf(earlier) < phase.start))
  return afterGap.at(-1)?.start ?? 0
}

/** When people last saw it fail. Infinity while it's running. */
const lastSignOf = (outage: Incident, now: Ms): Ms =>
  isRunning(outage, now)
    ? Infinity
    : Math.max(0, ...outage.phases.map((phase) => (phase.kind === 'timed' ? phase.end : 0)))

/** Until when an override covers an incident: until its known phases were over, or without a limit if one is running or none is known. */
const coveredUntil = (knownPhases: readonly Known[]): Ms =>
  knownPhases.length === 0 ? Infinity : Math.max(...knownPhases.map(({ overBy = Infinity }) => overBy))

/** Whether a correction has left it no longer and no larger. An outage that had no end may go on, but not begin earlier. */
function isNoWorse(current: Known, known: Known, since: Ms): boolean {
  const isLonger =
    known.length === null ? known.isTimed && current.from < known.from : (current.length ?? Infinity) > known.length
  const hasComeBack = current.isTimed && known.to !== null && (current.to ?? Infinity) > Math.max(since, known.to)
  return !isLonger && !hasComeBack && largerImpact(known.share, current.share) === known.share
}

/**
 * Whether an override knew of this many failed events. Counts add up and replace the estimate, so only a known one covers a count.
 * An outage without an end covers its first.
 */
function hasKnownCount(failed: number | null, knownPhases: readonly Known[]): boolean {
  if (failed === null) return knownPhases.length === 0 || knownPhases.some((known) => known.failed === null)
  return knownPhases.some((known) => (known.failed === null ? known.length === null : failed <= known.failed))
}

/** The times that were known to be down, in order. */
const spellsOf = (known: readonly Known[]): Spell[] =>
  known
    .filter(({ isTimed, from, to, length }) => isTimed && (to === null || length === to - from))
    .map(({ from, to, overBy, share }) => ({ from, to: to ?? overBy ?? Infinity, share, isTimed: true }))
    .sort((a, b) => a.from - b.from)

/** Whether another outage, a burn, a relapse or more of a known outage has come up since. Another account of a known time is none. */
export function hasNewTrouble(budget: Budget, { known, since }: Override): boolean {
  if (hasTroubleSince(budget, since)) return true
  const byIncident = Map.groupBy(known, ({ incident }) => incident)
  const knownDowntime = spellsOf(known)
  return versionsIn(budget).some((outage) => {
    const knownPhases = byIncident.get(outage.id) ?? []
    const until = coveredUntil(knownPhases)
    const hasBegunSince = lastStartOf(outage) > since
    if (hasBegunSince || lastSignOf(outage, budget.now) > until + LEEWAY_MS) return true
    if (budget.traffic && !hasKnownCount(outage.failed, knownPhases)) return true
    const wholeSpells = fullSizeOf(outage, budget.now)
    const current = knownOf(outage.id, wholeSpells, outage.failed)
    const spells = wholeSpells.map((spell) => ({ ...spell, to: Math.min(spell.to, until) }))
    return !knownPhases.some((phase) => isNoWorse(current, phase, since)) && !liesWithin(spells, knownDowntime)
  })
}
