// Reads the figures of an unconfirmed outage as people told them, and makes the keys by which other rows pointed at those.

import { hash } from 'node:crypto'
import { fractionOf } from '../../../lib/math/rational.ts'
import type { Ms } from '../../schema.ts'
import type { Figures, Phase } from '../ranges.ts'
import type { OldPhase, OldTold } from './old.ts'
import { ANY_SHARE, exactPhase, noonOf, rangedPhase, type Then } from './phases.ts'

/** An outage's figures without their ranges, which is how schema 29 compared two. */
export interface Account {
  readonly phases: readonly [OldPhase, ...OldPhase[]]
  readonly planned: number
  readonly failed: string | null | undefined
  readonly openShare?: object | undefined
}

export interface Told extends Figures {
  /** Undefined if it had no times and no length. */
  readonly account: Account | undefined
  readonly severity: string | null
  readonly lead: string | null
  /** A model has read it, and nobody has changed it since. */
  readonly isRead: boolean
}

type Group = readonly [OldTold, ...OldTold[]]

const MOST_PHASES = 20

export const keyFor = (values: unknown): string => hash('sha256', JSON.stringify(values), 'base64url').slice(0, 12)

/** Ranges and amendments only held while their outage had the figures with this key. */
export function figuresKey({ phases, planned, failed }: Account): string {
  const values = phases.map(({ startsAt, endsAt, clocked, share }) =>
    clocked ? [startsAt, endsAt, share] : [(endsAt ?? 0) - startsAt, share],
  )
  return keyFor([values, planned, failed || ''])
}

/** Keys were made from its JSON, so the order of the fields matters. */
function oldPhaseOf({ from, day, seconds, running, percent = 100, of }: OldTold, then: Then): OldPhase {
  const startsAt = from ?? noonOf(day, then)
  const endsAt = running && from !== undefined ? null : startsAt + Math.round(seconds * 1000)
  const share = fractionOf(percent / 100)
  return { startsAt, endsAt, clocked: from === undefined ? 0 : 1, share, shareOf: share === '1/1' ? '' : (of ?? '') }
}

/** In order, and neighbours with the same share become one. Undefined if they couldn't be one incident. */
function joinPhases(given: readonly OldPhase[]): OldPhase[] | undefined {
  const sorted = given.toSorted((a, b) => a.startsAt - b.startsAt)
  const fits = ({ startsAt, endsAt, clocked }: OldPhase, at: number): boolean =>
    clocked === 1 && startsAt < (endsAt ?? Infinity) && (endsAt ?? Infinity) <= (sorted[at + 1]?.startsAt ?? Infinity)
  if (sorted.length > MOST_PHASES || !sorted.every(fits)) return undefined
  const phases: OldPhase[] = []
  for (const phase of sorted) {
    const last = phases.at(-1)
    if (last?.endsAt === phase.startsAt && last.share === phase.share && last.shareOf === phase.shareOf)
      phases[phases.length - 1] = { ...last, endsAt: phase.endsAt }
    else phases.push(phase)
  }
  return phases
}

/** Before 1.13, a reading didn't note which of its values were guesses. */
const asGuess = (phase: Phase): Phase =>
  phase.kind === 'timed'
    ? { ...phase, start: { ...phase.start, isStated: false }, end: { ...phase.end, isStated: false } }
    : { ...phase, length: { ...phase.length, isStated: false } }

/** An outage that nobody had logged only ran for two hours after its last sign. Otherwise a forgotten one would hold deploys for good. */
function phasesOf({ phases, planned, failed, openShare }: Account, lastSign: Ms): Phase[] {
  const isShareOpen = openShare !== undefined && !failed && !planned
  return phases.map((old) => {
    const exact = exactPhase(old, lastSign)
    const phase = exact.kind === 'timed' && !planned ? { ...exact, isRunning: false } : exact
    return isShareOpen && old.share === '1/1' ? { ...phase, share: ANY_SHARE } : phase
  })
}

function toldOutage(first: OldTold, old: readonly OldPhase[], then: Then, lastSign: Ms): Told {
  const { planned, failed, severity = null, lead = null, ranges, openShare, read, day } = first
  const account = {
    phases: old as Account['phases'],
    planned: planned ? 1 : 0,
    failed: failed || undefined,
    openShare,
  }
  const current = ranges?.of === figuresKey(account) ? ranges.phases : undefined
  const phases =
    current?.map((range) => rangedPhase({ ...(day && { day }), ...range }, then)) ?? phasesOf(account, lastSign)
  const hasUnmarkedGuess = read?.rough[0] !== undefined && !current?.some(({ guessed }) => guessed)
  return {
    phases: hasUnmarkedGuess ? phases.map(asGuess) : phases,
    failed: failed ? Number(failed) : null,
    counts: planned ? 'planned' : 'yes',
    ...{ account, severity, lead, isRead: read !== undefined },
  }
}

/** Phases that no longer fit together are outages of their own. */
function outagesIn(group: Group, then: Then, lastSign: Ms): Told[] {
  const joined = group.length > 1 && joinPhases(group.map((each) => oldPhaseOf(each, then)))
  if (joined) return [toldOutage(group[0], joined, then, lastSign)]
  return group.map((each) => toldOutage(each, [oldPhaseOf(each, then)], then, lastSign))
}

/** A list has one entry for each phase, and may hold several outages. */
export function toldOutages(list: readonly OldTold[], then: Then, lastSign: Ms): Told[] {
  const groups: [OldTold, ...OldTold[]][] = []
  for (const told of list) {
    const last = groups.at(-1)
    if (last && told.continues) last.push(told)
    else groups.push([told])
  }
  return groups.flatMap((group) => outagesIn(group, then, lastSign))
}
