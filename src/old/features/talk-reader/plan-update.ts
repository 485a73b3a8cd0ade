// People's figures stay as they are. If a reading finds others, this plans an offer to update them.

import { lastSourceAt, type TalkOutage, type TalkPhase } from '../../../assistant/talk/reading/items.ts'
import { areTypedByMembers } from '../../../assistant/talk/reading/member-backing.ts'
import { isSamePhase, sharePhase } from '../../../assistant/talk/reading/told-phase.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { findName } from '../../../values/slo-names.ts'
import { figuresKey } from '../slo/phases.ts'
import { hasRange } from '../slo/size.ts'
import { placeFigures } from './findings.ts'
import { isLower } from './held-cost.ts'
import { markOf, type Plan, shortDigest } from './plan.ts'
import type { RecordOutage } from './record.ts'

/** Whoever logs an outage by hand may not have read its thread. If that has a larger share, the worst case counts it. */
function holdLargerShare({ phases: told }: TalkOutage, known: RecordOutage, plan: Plan): void {
  const { clock, list, sloRows } = plan.record
  const phases = known.phases.map((phase) => {
    const { percent = 0 } = told.find((each) => isSamePhase(each, phase)) ?? {}
    return percent > (phase.percent ?? 100) ? { ...phase, percent } : phase
  })
  const isLarger = phases.some((each, at) => each !== known.phases[at])
  const incident = isLarger && unlessRefused(() => placeFigures({ ...known, phases }, clock).incident)
  if (!incident || !known.incident) return
  const key = `share/${shortDigest([known.slo, figuresKey(incident)], 12)}`
  if (list.some((row) => row.key === key)) return
  plan.corrections.push({
    key,
    incident,
    review: known.told?.review.key.review,
    slo: findName(known.slo, sloRows),
    listing: { kind: 'larger-share', of: figuresKey(known.incident) },
  })
}

/** What the talk lacks, or only has as a range, takes nothing away from the values that people gave. */
function withSetValues(phase: TalkPhase, set: readonly TalkPhase[]): TalkPhase {
  const old = set.find((each) => isSamePhase(each, phase))
  if (!old) return phase
  const { earliest, from } = phase.earliest && old.from ? old : phase
  const { lastSign, to } = phase.to && phase.lastSign && old.to && phase.lastSign <= old.to ? old : phase
  const { percent, shares, isEstimate } = phase.percent === undefined ? old : phase
  return { ...phase, earliest, from, lastSign, to, percent, shares, isEstimate }
}

/** The phases that an update would have. Talk that people could know of only adds a phase that they may have forgotten. */
function updatedPhases(finding: TalkOutage, known: RecordOutage): TalkPhase[] {
  if (lastSourceAt(finding) > known.since) return finding.phases.map((phase) => withSetValues(phase, known.phases))
  const forgotten = known.mayLackPhase ? finding.phases.filter((phase) => !sharePhase([phase], known.phases)) : []
  if (forgotten.length === 0) return []
  return [...known.phases, ...forgotten]
    .sort((a, b) => (a.from ?? 0) - (b.from ?? 0))
    .map((phase) => withSetValues(phase, known.phases))
}

/** Puts the finding's figures on the channel's list, in place of any earlier offer. One that people have declined isn't made again. */
function listOffer(finding: TalkOutage, known: RecordOutage, plan: Plan): void {
  const { clock, list, sloRows } = plan.record
  const { incident: old, update: earlier } = known
  const incident = unlessRefused(
    () => placeFigures({ ...finding, failed: finding.failed ?? known.failed }, clock).incident,
  )
  if (!incident) return
  const of = old && figuresKey(old)
  const key = `update/${shortDigest([known.slo, figuresKey(incident)], 12)}`
  const isDeclined = list.some((row) => row.key === key && row.isDismissed)
  if (isDeclined || earlier?.key === key) return
  if (earlier) plan.unlisted.push(earlier.key)
  if (of === figuresKey(incident)) return

  const { links, at: seenAt } = markOf(finding, plan.scope)
  // Against the figures that the model was shown, so that an earlier update's typed values still count.
  const isTyped = !earlier?.holdsOld && areTypedByMembers(finding, known, finding.sources, clock)
  const holdsOld = (old?.endsAt && isLower(incident, old, clock) && !isTyped) || undefined
  plan.corrections.push({
    key,
    incident,
    review: known.told?.review.key.review,
    slo: findName(known.slo, sloRows),
    listing: { kind: 'update', of, holdsOld, number: old?.number || undefined, seenAt, link: links.at(-1) },
  })
}

/** Plans the offer. A vague relapse has no figures to offer yet, so it's left out and returned. */
export function offerUpdate(finding: TalkOutage, known: RecordOutage, plan: Plan): TalkPhase | undefined {
  if (finding.isWithdrawn) return undefined
  if (known.mayLackPhase && lastSourceAt(finding) <= known.since) holdLargerShare(finding, known, plan)
  const isNew = (phase: TalkPhase): boolean => !sharePhase([phase], known.phases)
  const hasUnknownEnd = ({ to, seconds }: TalkPhase): boolean => to === undefined && !seconds
  const isVagueRelapse = (phase: TalkPhase): boolean => isNew(phase) && phase.to !== null && hasRange(phase)

  const all = updatedPhases(finding, known)
  const vague = all.find((phase) => hasUnknownEnd(phase) || isVagueRelapse(phase))
  const losesStart = all[0]?.from === undefined && known.phases[0]?.from !== undefined
  const losesEnd = vague !== undefined && !isNew(vague)
  if (losesStart || losesEnd) return undefined
  const phases = all.filter((each) => each !== vague)
  if (phases.length > 0) listOffer({ ...finding, phases }, known, plan)
  return vague
}
