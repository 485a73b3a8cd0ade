// **Go ahead**: a member accepts that an outage's size is unknown. Its most then holds no deploys, until it grows.

import { lacksEnd, type ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { incidentLength, meanShare } from '../../../../imports/flat-incident.ts'
import { toNumber } from '../../../../math/rational.ts'
import type { DecisionRow, Ms } from '../../../../store/schema.ts'
import { sizeOutage } from '../size.ts'
import { sizedIncident, type UnloggedOutage } from './impact.ts'

/** What the decision governs. */
export const goAheadKey = ({ kind, review, slo, name }: UnloggedOutage): string =>
  `go-ahead/${kind}/${review}/${slo?.id ?? name}`

const phasesOf = (outage: UnloggedOutage): readonly ToldPhase[] | undefined =>
  outage.isPartial ? undefined : sizedIncident(outage, Infinity)?.size.phases

/** The most that an outage can have cost by now, as its length times its share. Undefined if nothing is known of its size. */
export function mostMsOf(outage: UnloggedOutage, now: Ms): Ms | undefined {
  const phases = phasesOf(outage)
  const most = phases && sizeOutage(phases, outage.incident, now).size.most
  return most && Math.ceil(incidentLength(most, 0) * toNumber(meanShare(most, 0)))
}

/** Undefined until the outage has an end, since its most grows by itself until then. */
export const finalMostMs = (outage: UnloggedOutage): Ms | undefined =>
  phasesOf(outage)?.some(lacksEnd) ? undefined : mostMsOf(outage, Infinity)

/** What the outage was when the button was pressed. */
export interface Accepted {
  readonly mostMs?: Ms | undefined
  readonly seenAt?: Ms | undefined
}

/** One without an end has grown if there's any news of it. */
function hasGrown(outage: UnloggedOutage, { mostMs, seenAt = 0 }: Accepted): boolean {
  const final = finalMostMs(outage)
  if (mostMs === undefined || final === undefined) return (outage.seenAt ?? outage.changedAt) > seenAt
  return final > mostMs
}

/** @param decisions those in force, by what they govern */
export function withGoAhead(
  outage: UnloggedOutage,
  decisions: ReadonlyMap<string | null, DecisionRow>,
): UnloggedOutage {
  const press = decisions.get(goAheadKey(outage))
  return press && !hasGrown(outage, JSON.parse(press.details)) ? { ...outage, isWaived: true } : outage
}
