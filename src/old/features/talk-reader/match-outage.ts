// Finds the record's outage that a finding is about, and the part of a finding that people haven't dismissed.

import { type Figures, lastSourceAt, type TalkOutage, type TalkPhase } from '../../../assistant/talk/reading/items.ts'
import { hasTimes, mayBeAnother, mayShareSlo } from '../../../assistant/talk/reading/same-item.ts'
import { isSamePhase, lengthOf, sharePhase } from '../../../assistant/talk/reading/told-phase.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { placeFigures } from './findings.ts'
import type { RecordOutage, TalkRecord } from './record.ts'

export interface Match {
  /** The outage whose id the model gave, unless that's too far from the finding. People may have dismissed it. */
  readonly named: RecordOutage | undefined
  /** The outage that the finding changes: the named one, or else one at the same time. */
  readonly known: RecordOutage | undefined
  /** The outage whose id the model gave, if the finding may as well be another one. */
  readonly doubted?: RecordOutage | undefined
}

/** An outage whose start or SLO was lost would otherwise pass for any other of its day or its time. */
function areComparable(one: TalkOutage, other: TalkOutage): boolean {
  if ((one.hasLostSlo || other.hasLostSlo) && one.slo !== other.slo) return false
  return !(one.hasLostStart || other.hasLostStart) || hasTimes(one) === hasTimes(other)
}

export const areSameOutage = (one: TalkOutage, other: TalkOutage): boolean =>
  mayShareSlo(one, other) &&
  one.isPlanned === other.isPlanned &&
  areComparable(one, other) &&
  sharePhase(one.phases, other.phases)

/** Whether a finding is near enough to an outage to correct it: in the range of its start, within half a day, or at its time of day on another. */
function mayCorrect({ phases }: Figures, known: Figures): boolean {
  const gaps = phases.flatMap((one) =>
    known.phases.map(({ from }) => Math.abs((one.from ?? Number.NaN) - (from ?? Number.NaN))),
  )
  const isInRange = phases.some(({ from = 0 }) =>
    known.phases.some((each) => each.earliest && from >= each.earliest && from <= (each.from ?? 0)),
  )
  return isInRange || gaps.some((gap) => !(gap > DAY_MS / 2) || gap % DAY_MS === 0)
}

/** A new finding that only has a day may be of another outage, and mustn't replace one with times or a length. */
const wouldLoseTimes = (known: RecordOutage, finding: Figures): boolean =>
  known.holder === 'reading' && hasTimes(known) && !hasTimes(finding)

/** Whether a phase with a vague share surely lasted far longer than all that people have set, whose share then says nothing of it. */
function outlasts({ shares, from, to, lastSign = to ?? 0 }: TalkPhase, set: readonly TalkPhase[]): boolean {
  const setSeconds = set.reduce((sum, each) => sum + lengthOf(each), 0)
  return shares !== undefined && from !== undefined && (lastSign - from) / 1000 > 2 * setSeconds
}

function mayChange(finding: TalkOutage, { holder, phases }: RecordOutage): boolean {
  if (holder === 'people') return !finding.phases.some((each) => outlasts(each, phases))
  return holder === 'reading'
}

export function matchOutage(finding: TalkOutage, { outages, about }: TalkRecord): Match {
  const named = outages.find((each) => each.id === finding.id && (each.id === about || mayCorrect(finding, each)))
  const meant = named && mayChange(finding, named) ? named : undefined
  const doubted = meant && lastSourceAt(finding) > meant.since && mayBeAnother(finding, meant) ? meant : undefined
  if (meant && !doubted) return { named, known: named }
  // The record may have changed while the model read, and a model may give a known outage a new id.
  const known = outages.findLast(
    (each) =>
      each !== doubted && mayChange(finding, each) && areSameOutage(each, finding) && !wouldLoseTimes(each, finding),
  )
  return doubted ? { named: undefined, known, doubted } : { named, known }
}

/** The outages that people have dismissed or removed, unless they've put the known outage in their place. */
function dismissedOutages(finding: TalkOutage, { named, known }: Match, record: TalkRecord): RecordOutage[] {
  const isNewer = (gone: RecordOutage): boolean => !areComparable(gone, finding) && lastSourceAt(finding) > gone.since
  return [...record.outages, ...record.gone]
    .filter((each) => each.holder === 'gone' && mayShareSlo(each, finding) && (each === named || !isNewer(each)))
    .filter(({ phases }) => !known || !sharePhase(phases, known.phases))
}

/** An unknown share may be anything. A model that only revises its own estimate tells nothing new. */
const mayBeWorse = ({ shares, percent = 100, isEstimate }: TalkPhase, other: TalkPhase): boolean =>
  !(isEstimate && other.isEstimate) && (shares?.[0] ?? percent) > (other.shares?.[1] ?? other.percent ?? 100)

/** The parts of a phase before and after another, or all of it if more may have failed than in that one. */
function partsOutside(phase: TalkPhase, covered: TalkPhase, finding: TalkOutage): TalkPhase[] {
  if (!isSamePhase(covered, phase) || mayBeWorse(phase, covered)) return [phase]
  const { from, to, lastSign } = phase
  const start = covered.earliest ?? covered.from
  if (from === undefined || start === undefined) return []
  const end = covered.to ?? Infinity
  const lastsUntil = to === null ? lastSourceAt(finding) : (lastSign ?? to ?? 0)
  return compact([
    from < start && { ...phase, to: start, lastSign: undefined, settlesAt: undefined },
    lastsUntil > end && { ...phase, from: end, earliest: undefined, began: undefined },
  ])
}

/** What newer talk adds to an outage that people have excluded, or marked as planned. */
export function gainedPhases(finding: TalkOutage, known: RecordOutage): readonly TalkPhase[] {
  if (lastSourceAt(finding) <= known.since) return []
  return known.phases.reduce(
    (rest, covered) => rest.flatMap((phase) => partsOutside(phase, covered, finding)),
    finding.phases,
  )
}

/**
 * Leaves out the time that people have dismissed. All that an excluded outage gains is left. Of a removed one, that's only what goes on for
 * far longer, since its times were wrong.
 * Undefined if nothing is left that could have happened.
 */
export function withoutDismissed(finding: TalkOutage, match: Match, record: TalkRecord): TalkOutage | undefined {
  if (match.named?.holder === 'gone' && lastSourceAt(finding) <= match.named.since) return undefined
  const isExcluded = (each: RecordOutage): boolean =>
    record.outages.includes(each) && each.row?.kind !== 'guess' && lastSourceAt(finding) > each.since
  const { excluded = [], others = [] } = Object.groupBy(dismissedOutages(finding, match, record), (each) =>
    isExcluded(each) ? 'excluded' : 'others',
  )
  const dismissed = others.flatMap(({ phases }) => phases)
  const gained = excluded.reduce((phases, each) => gainedPhases({ ...finding, phases }, each), finding.phases)
  const phases = gained.flatMap((phase) => {
    const ends = dismissed.flatMap((each) => (isSamePhase(each, phase) ? (each.to ?? Infinity) : []))
    if (ends.length === 0) return phase
    const from: Ms = Math.max(...ends)
    const to = phase.to === null ? lastSourceAt(finding) : phase.to
    const isMostlyLater = phase.from && to && to - from > from - phase.from
    return isMostlyLater ? { ...phase, from } : []
  })
  const rest = { ...finding, phases }
  return phases.length > 0 && unlessRefused(() => placeFigures(rest, record.clock)) ? rest : undefined
}
