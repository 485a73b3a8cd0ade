// Tells whether an edit waives an incident's postmortem or takes that back, and whether the outage has outgrown its waiver.

import { isDeepStrictEqual } from 'node:util'
import { toNumber } from '../../lib/math/rational.ts'
import type { Edit, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { impactRatio, isRunning, sizeOf } from './size.ts'

type Versions = Pick<Edit<'incident'>, 'before' | 'after'>

/** The severities that need a postmortem, each with its level. */
export const SEVERE: ReadonlyMap<string | null, number> = new Map(
  ['SEV', 'S', 'P'].flatMap((scale) => [0, 1, 2].map((level) => [`${scale}${level}`, level] as const)),
)

const levelOf = ({ severity }: Incident): number => SEVERE.get(severity) ?? Infinity

/** What a member has decided on. */
const termsOf = ({ slo, severity, phases, failed }: Incident): unknown[] => [slo, severity, phases, failed]

/** Its time, weighed by its impact. */
const weightOf = (incident: Incident, now: Ms): number =>
  sizeOf(incident, now).reduce((total, { from, to, share }) => total + (to - from) * toNumber(impactRatio(share)), 0)

/** Nobody knew the size of an outage that was still running, so its end counts as growth. */
export function outgrowsWaiver(before: Incident, after: Incident, now: Ms): boolean {
  if (!before.postmortemWaiver) return false
  if (levelOf(after) < levelOf(before) || after.slo !== before.slo) return true
  if (isRunning(before, now)) return !isRunning(after, now)
  const hasGrown = isRunning(after, now) || weightOf(after, now) > weightOf(before, now)
  return hasGrown || (after.failed ?? 0) > (before.failed ?? 0)
}

/** Somebody has decided that. One that lapses with other figures is no decision. */
export const changesWaiver = ({ before, after }: Versions): boolean =>
  !!before &&
  !!after &&
  !before.postmortemWaiver !== !after.postmortemWaiver &&
  isDeepStrictEqual(termsOf(before), termsOf(after))

export const lapsesWaiver = (edit: Versions): boolean =>
  !!edit.before?.postmortemWaiver && !!edit.after && !edit.after.postmortemWaiver && !changesWaiver(edit)
