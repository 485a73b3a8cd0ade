// Works out what a Yes to a suggestion would have made of an incident. It only changed the values that differ from its basis.

import { isDeepStrictEqual } from 'node:util'
import type { Figures, Phase, TimedPhase } from '../ranges.ts'

type Phases = readonly Phase[]

const pick = <T>(basis: T, said: T, now: T): T => (isDeepStrictEqual(basis, said) ? now : said)

const endIn = ({ end, isRunning }: TimedPhase): Pick<TimedPhase, 'end' | 'isRunning'> => ({ end, isRunning })

function mergedPhase(basis: Phase, said: Phase, now: Phase): Phase {
  const share = pick(basis.share, said.share, now.share)
  if (basis.kind !== 'timed' || said.kind !== 'timed' || now.kind !== 'timed')
    return { ...pick<Phase>({ ...basis, share }, { ...said, share }, now), share }
  const begun = isDeepStrictEqual(basis.start, said.start) ? now : said
  return { ...begun, ...pick(endIn(basis), endIn(said), endIn(now)), share }
}

const withoutShares = (phases: Phases): unknown => phases.map(({ share: _, ...times }) => times)

/** If `one` only gives the whole outage another impact or adds a relapse, that's `other` with the same change. */
function withChangeOf(one: Phases, basis: Phases, other: Phases): Phases | undefined {
  const added = one.filter((phase) => !basis.some((old) => isDeepStrictEqual(old, phase)))
  if (one.length - added.length === basis.length) return [...other, ...added]
  const [{ share }] = one as [Phase]
  const hasOneShare = one.every((phase) => isDeepStrictEqual(phase.share, share))
  if (!hasOneShare || !isDeepStrictEqual(withoutShares(one), withoutShares(basis))) return undefined
  const hasOldShare = (phase: Phase): boolean => basis.some((old) => isDeepStrictEqual(old.share, phase.share))
  return other.map((phase) => (hasOldShare(phase) ? { ...phase, share } : phase))
}

/** Undefined unless they can be one outage. */
function inOrder(phases: Phases): Phases | undefined {
  if (!phases.every((phase) => phase.kind === 'timed')) return phases.length === 1 ? phases : undefined
  const sorted = phases.toSorted((a, b) => a.start.high - b.start.high)
  const fits = ({ start, end, isRunning }: TimedPhase, at: number): boolean =>
    start.low < (end.high ?? Infinity) && (isRunning ? Infinity : end.low) <= (sorted[at + 1]?.start.high ?? Infinity)
  return sorted.every(fits) ? sorted : undefined
}

/** The suggestion's own phases if the two changes don't fit together. */
function mergedPhases(basis: Phases, said: Phases, now: Phases): Phases {
  if (isDeepStrictEqual(basis, now)) return said
  if (isDeepStrictEqual(basis, said) || isDeepStrictEqual(said, now)) return now
  const merged =
    basis.length === said.length && basis.length === now.length
      ? basis.map((phase, at) => mergedPhase(phase, said[at] as Phase, now[at] as Phase))
      : (withChangeOf(said, basis, now) ?? withChangeOf(now, basis, said))
  return (merged && inOrder(merged)) ?? said
}

/** A plan or an exclusion only covers what its incident had, so the result counts unless the suggestion says otherwise. */
export const applied = (said: Figures, basis: Figures, now: Figures): Figures => ({
  phases: mergedPhases(basis.phases, said.phases, now.phases),
  failed: pick(basis.failed, said.failed, now.failed),
  counts: said.counts === basis.counts ? 'yes' : said.counts,
  counted: now.counted,
})

/** The values that Nines had asked back about, as they were typed. Undefined unless it's a doubt, which had no figures of its own. */
export function doubtsIn({ phases }: Figures): string[] | undefined {
  const ranges = phases.flatMap((it) => (it.kind === 'timed' ? [it.start, it.end, it.share] : [it.length, it.share]))
  const doubted = ranges.filter(({ doubt }) => doubt)
  return doubted.length > 0 ? [...new Set(doubted.flatMap(({ doubt = [] }) => doubt))] : undefined
}
