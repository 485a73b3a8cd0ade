// Works out what a connected SLO has spent. It's all pure.
//
// Each moment has one source. Where there's data the counters decide, and in a gap an incident counts by its own figures. A verdict
// also weighs the logged or fully stated outages that Prometheus doesn't show, since a CDN can fail in front of a healthy service.

import { addUp } from '../../../lib/lists.ts'
import { add, most, mul, type Ratio, ratio, sum, ZERO } from '../../../lib/math/rational.ts'
import type { BadNews, Figures, Incident, Phase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Period } from '../../../values/periods/period.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { inCountedTime, overlapOf, sumOf } from '../../prometheus/counts.ts'
import { isExact, isOpen, lengthOf, openSpellOf, type Spell, sizeOf, spellOf } from '../../record/size.ts'
import { asMeasured, partsIn, type Spent, spentByCostliest, spentInGaps } from '../ledger.ts'
import { burnFits, LAG_MS, type Reported, reportedTimesOf, takenTimes } from './match.ts'
import { type Measured, measuredSpells, withoutWork, workIn } from './measure.ts'

interface Spending {
  readonly measured: Measured
  readonly period: Period
  readonly incidents: readonly Incident[]
  readonly badNews: readonly BadNews[]
  readonly now: Ms
}

const isCounted = ({ counts }: Figures): boolean => counts === 'yes'

/** Whether a phase without a time of day has a burn on its day that lasted at least half as long, and that no other outage has. */
function hasBurnOnItsDay(phase: Phase, { measured, incidents }: Spending): boolean {
  const { from, to } = spellOf(phase)
  const taken = takenTimes(incidents, undefined)
  return measured.burns.some(
    (burn) =>
      burnFits(burn, reportedTimesOf({ phases: [phase] })) &&
      2 * (burn.to - burn.from) >= to - from &&
      !taken.some((each) => overlapOf(each, burn) > 0),
  )
}

/** People log a burn with generous edges, but a blip at the start of a long outage doesn't account for that. */
const LEAST_SHOWN = 0.25

/** Whether Prometheus shows a phase: burns, gaps and missed scrapes cover all but its edges, or a quarter of it if a burn fits its start. */
function isShown(phase: Phase, outage: Reported, spending: Spending): boolean {
  if (phase.kind === 'untimed') return hasBurnOnItsDay(phase, spending)
  const { measured, period, now } = spending
  const alone = { ...outage, phases: [phase] }
  const [{ from, to }] = sizeOf(alone, now) as [Spell]
  const span = { from: Math.max(from, period.from), to: Math.min(to, period.to) }
  const covered = addUp(
    [...measured.burns, ...measured.gaps, ...measured.unscraped].map((each) => overlapOf(each, span)),
  )
  const length = span.to - span.from
  const isAllButEdges = length - covered <= 2 * LAG_MS
  const hasBurn = measured.burns.some((burn) => burnFits(burn, reportedTimesOf(alone)))
  return hasBurn ? isAllButEdges || covered >= LEAST_SHOWN * length : isAllButEdges && covered > 0
}

/** The most of a phase that may lie in gaps. If nobody saw it end, it may have lasted until the data came back. */
function mostInGaps(phase: Phase, gaps: readonly TimeSpan[]): Spell[] {
  if (phase.kind === 'timed') {
    const lastGap = gaps.find(({ from, to }) => from <= phase.end + LAG_MS && to > phase.end)
    const to = phase.ending !== 'known' && lastGap ? lastGap.to : phase.end
    return partsIn([{ ...spellOf(phase), to }], gaps)
  }
  const { start, until } = reportedTimesOf({ phases: [phase] })
  const spell = openSpellOf(phase)
  const room = addUp(gaps.map((gap) => overlapOf(gap, { from: start.from, to: until })))
  return [{ ...spell, to: Math.min(spell.to, spell.from + room) }]
}

/** Whether a member has stated all of an outage's figures and its SLO, so that it only lacks a press to be logged. */
const isFullyStated = ({ toldBy, slo, phases }: Incident): boolean =>
  toldBy === 'member' && slo !== null && phases.every((phase) => isExact(phase) && !isOpen(phase))

/**
 * The times of an outage that may cost more than Prometheus counted: those in gaps, and all of a logged or fully stated phase that
 * it doesn't show. `incident` is the one that `outage` corrects, or else itself.
 */
export function spellsWithUnconfirmed(outage: Figures & Reported, incident: Incident, spending: Spending): Spell[] {
  const { measured, now } = spending
  if (measured.imagined?.ids.has(incident.id)) return partsIn(sizeOf(outage, now), measured.gaps)
  const isBelieved = incident.isLogged || isFullyStated(incident)
  return outage.phases.flatMap((phase) => {
    const own = sizeOf({ ...outage, phases: [phase] }, now)
    if (isBelieved && !isShown(phase, outage, spending)) return own
    return outage.isLogged && isOpen(phase) ? partsIn(own, measured.gaps) : mostInGaps(phase, measured.gaps)
  })
}

/** Whether the counters and the gaps have all that an incident can have cost. */
export function isAccountedFor(reported: Incident, spending: Spending): boolean {
  const { measured, now } = spending
  if (measured.imagined?.ids.has(reported.id)) return true
  const incident = asMeasured(reported, spending)
  if (!incident.phases.every((phase) => isShown(phase, incident, spending))) return false
  return (
    lengthOf(spellsWithUnconfirmed(incident, incident, spending)) <=
    lengthOf(partsIn(sizeOf(incident, now), measured.gaps))
  )
}

/** What these incidents add to the errors that were counted, each by the costlier of its own figures and its bad news. */
function addedByUnconfirmed(incidents: readonly Incident[], spending: Spending): Ratio {
  const newsOf = Map.groupBy(spending.badNews, ({ incident }) => incident)
  const versions = incidents.map((incident) =>
    [asMeasured(incident, spending), ...(newsOf.get(incident.id) ?? [])]
      .filter(isCounted)
      .map((outage) => ({ spells: spellsWithUnconfirmed(outage, incident, spending), failed: null })),
  )
  return spentByCostliest(versions, { period: spending.period })
}

/** How many more errors count if the reports are right that dispute some planned work or an exclusion. */
function disputedErrors({ measured, period, incidents, badNews, now }: Spending): number {
  const undisputed = incidents.filter(
    (each) => isCounted(each) || !badNews.some(({ incident }) => incident === each.id),
  )
  if (undisputed.length === incidents.length) return 0
  const counted = withoutWork(inCountedTime(measured.steps, period), workIn(undisputed, measured, now))
  return Math.max(0, Math.round(sumOf(counted).bad) - measured.bad)
}

/**
 * The errors that Prometheus counted, and the incidents that lie in its gaps.
 * @param sized the unconfirmed outages that the budget counts
 */
export function measuredSpent(spending: Spending, sized: readonly Incident[]): Spent {
  const { measured, period, incidents } = spending
  const base = most(ZERO, add(mul(ratio(measured.bad), measured.secondsEach), measured.imagined?.seconds ?? ZERO))
  const withGaps = (outages: readonly Incident[]): Ratio =>
    add(base, spentInGaps(measuredSpells(outages, spending), measured.gaps, period))
  const logged = incidents.filter((each) => each.isLogged && isCounted(each))
  const seen = withGaps([...logged, ...sized])
  const disputed = mul(ratio(disputedErrors(spending)), measured.secondsEach)
  const withUnconfirmed = most(seen, sum([base, disputed, addedByUnconfirmed(incidents, spending)]))
  return { logged: withGaps(logged), seen, withUnconfirmed }
}
