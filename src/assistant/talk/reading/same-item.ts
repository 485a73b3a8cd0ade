// Tells whether an outage that a model has written can be the one whose id it has.

import type { Figures, TalkOutage } from './items.ts'
import { mayTouch, reachOf } from './told-phase.ts'

/** An unknown SLO may be any. */
export const mayShareSlo = (one: TalkOutage, other: TalkOutage): boolean =>
  one.slo === other.slo || !one.slo || !other.slo

export const hasTimes = ({ phases }: Figures): boolean => phases.some(({ from, seconds }) => from ?? seconds)

/** Whether a finding with an outage's id may be a second outage just as well as a correction. */
export function mayBeAnother(finding: TalkOutage, known: TalkOutage): boolean {
  if (finding.isWithdrawn || known.isWithdrawn) return false
  if (finding.hasLostStart && hasTimes(known)) return true
  const timesOf = ({ phases }: Figures): string => `${phases.map(reachOf)}`
  if (!mayShareSlo(finding, known) && timesOf(finding) !== timesOf(known)) return true
  return !finding.phases.some((one) => known.phases.some((other) => mayTouch(one, other)))
}

/** An outage's id changes when it gets an end or is logged, so it's remembered by its SLO and its start. */
export function pointTo({ slo, phases: [first] }: TalkOutage): NonNullable<TalkOutage['mayRepeat']> {
  return { slo, start: first?.from ?? first?.day ?? '' }
}
