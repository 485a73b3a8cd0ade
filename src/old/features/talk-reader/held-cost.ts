// Keeps an outage's old cost in the worst case, if a reading lowers it without a member's word.

import type { Figures, TalkOutage } from '../../../assistant/talk/reading/items.ts'
import { areTypedByMembers, isNarrowedByMembers } from '../../../assistant/talk/reading/member-backing.ts'
import { SETTLE_MINUTES } from '../../../assistant/talk/reading/phases.ts'
import { lacksEnd } from '../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../core/read/values.ts'
import type { Ms } from '../../../store/schema.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Incident } from '../../store/slos.ts'
import { weightedMs } from '../review/facts/doubts.ts'
import { figuresKey } from '../slo/phases.ts'
import { needsRanges, sizeOutage, withSize } from '../slo/size.ts'
import { figuresOfIncident, haveSameFigures, placeFigures } from './findings.ts'
import { type Draft, markOf, type Plan } from './plan.ts'
import type { RecordOutage } from './record.ts'

const mostMs = (incident: Incident, clock: Clock): Ms =>
  weightedMs(withSize(incident, clock.now.epochMilliseconds).size?.most ?? incident, clock)

export const isLower = (next: Incident | undefined, old: Incident, clock: Clock): boolean =>
  !next?.endsAt ||
  next.planned > 0 ||
  mostMs(next, clock) < mostMs(old, clock) ||
  Number(next.failed) < Number(old.failed)

/** An outage whose start is only a day makes no incident, so its most stands in. Undefined unless it has ended. */
const atItsMost = ({ phases }: Figures, { now }: Clock): Incident | undefined =>
  phases[0]?.earliest && !phases.some(lacksEnd)
    ? sizeOutage(phases, undefined, now.epochMilliseconds).size.most
    : undefined

/** A relapse without an end has no most yet that a reading could lower. */
function endedPart(known: RecordOutage, clock: Clock): Incident | undefined {
  // Prometheus counts a burn whatever chat says later.
  if (known.mark?.match?.burns.at(-1)?.to === known.incident?.endsAt && known.mark?.match?.told) return undefined
  if (!known.incident) return known.isPlanned || known.isWithdrawn ? undefined : atItsMost(known, clock)
  if (!known.incident.endsAt || !known.phases.some(lacksEnd)) return known.incident
  return placeFigures({ ...known, phases: known.phases.filter((phase) => !lacksEnd(phase)) }, clock).incident
}

function isLoweredByMembers(finding: TalkOutage, old: Figures, { mark }: RecordOutage, clock: Clock): boolean {
  if (areTypedByMembers(finding, old, finding.sources, clock)) return true
  const isVague = needsRanges(old.phases, old.failed)
  return isVague && !finding.isPlanned && isNarrowedByMembers(finding, old, mark?.at ?? 0, clock)
}

/** An all-clear may come before the time that was allowed for a remedy is up, which is worth no question. */
function isOnlyAllClear(finding: TalkOutage, known: RecordOutage): boolean {
  const old = known.phases.at(-1)
  const next = finding.phases.at(-1)
  if (!old?.lastSign || !old.to || !next?.to || finding.isWithdrawn || finding.slo !== known.slo) return false
  const withOldEnd = { ...finding, phases: finding.phases.with(-1, { ...next, lastSign: old.lastSign, to: old.to }) }
  return next.to >= Math.max(old.lastSign, old.to - SETTLE_MINUTES * 60_000) && haveSameFigures(withOldEnd, known)
}

/** If an outage that had ended gets cheaper, the worst case keeps its old cost, unless a member has typed the new values. */
export function holdOldCost(
  finding: TalkOutage,
  known: RecordOutage,
  draft: Draft,
  isMoved: boolean,
  plan: Plan,
): void {
  const { clock, list, sloRows } = plan.record
  const key = `lowered/${draft.review.key.review}/${nameKey(known.told?.service?.name ?? '')}`
  const held = list.find((row) => row.key === key && !row.isDismissed)
  const old = held?.incident ?? endedPart(known, clock)
  if (held) plan.unlisted.push(key)
  else if (isOnlyAllClear(finding, known)) return
  if (!old?.endsAt || old.planned || plan.scope.isConfirmed) return

  const slo = held ? held.slo : findName(known.slo, sloRows)
  const isElsewhere = slo && slo.name !== (isMoved ? finding.slo : known.slo)
  const isGone = finding.isWithdrawn || isElsewhere
  const stored = isGone ? undefined : placeFigures(finding, clock).incident
  const placed = stored ?? (isGone || finding.isPlanned ? undefined : atItsMost(finding, clock))
  // On an earlier day it may be outside the window, and then costs nothing.
  const next = placed && old.startsAt - placed.startsAt < DAY_MS ? placed : undefined
  const isTyped = isElsewhere
    ? finding.sources.some(({ ownWords = '' }) => ownWords.toLowerCase().includes(finding.slo.toLowerCase()))
    : isLoweredByMembers(finding, held || known.incident ? figuresOfIncident(old, clock) : known, known, clock)
  if (!isLower(next, old, clock) || (isTyped && !finding.isWithdrawn)) return
  const of = stored && next?.endsAt && !next.planned ? figuresKey(next) : undefined
  plan.unlisted.push(key)
  plan.corrections.push({
    key,
    review: draft.review.key.review,
    slo,
    incident: old,
    listing: { kind: 'held-cost', of, link: markOf(finding, plan.scope).links.at(-1) },
  })
}
