// Tells whether new figures only give values that nobody has given yet. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import type { Figures, Phase } from '../../../store/record.ts'
import { DAY_MS } from '../../../values/time.ts'
import { isOpen } from '../../record/size.ts'

const keeps = <T>(old: T | null, next: T | null): boolean => old === null || isDeepStrictEqual(old, next)

function fillsPhase(old: Phase, next: Phase | undefined): boolean {
  if (!next || !keeps(old.share, next.share)) return false
  if (old.kind === 'untimed' && next.kind === 'untimed') return old.day === next.day && keeps(old.length, next.length)
  if (old.kind === 'untimed')
    return next.kind === 'timed' && old.length === null && Math.abs(next.start - old.day) < DAY_MS
  // An all-clear lets deploys go on, so it always asks.
  if (next.kind !== 'timed' || isOpen(old) !== isOpen(next)) return false
  return (old.lacksStart || old.start === next.start) && (old.ending !== 'known' || old.end === next.end)
}

export const onlyFills = (old: Figures, next: Figures): boolean =>
  old.phases.length === next.phases.length && old.phases.every((phase, at) => fillsPhase(phase, next.phases[at]))
