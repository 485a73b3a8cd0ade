// What people saw of an outage that a model has read: its times, its length and its share, without anything that was only guessed.
//
// Replies price an outage by this. Verdicts go by its least and its most, which size.ts works out.

import { asSaid, isGuessed, type Range, seenPhase } from '../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { phasesBetween, splitIntoPhases } from '../../../imports/flat-incident.ts'
import type { Ms, Phase } from '../../../store/schema.ts'
import { fractionOf } from '../../../values/outage/share.ts'
import type { Incident, Size } from '../../store/slos.ts'
import { joinPhases, lacksShare, rangesOf, withSize } from './size.ts'

/** Whether only the model's guess gives it a length. */
export const hasGuessedLength = (phase: ToldPhase): boolean => isGuessed(phase, 'seconds') && !seenPhase(phase).length

/** Whether its own figures would pass for known, though it has ranges, a guess or no stated share. */
export function restsOnChat(incident: Incident): boolean {
  if (incident.size?.isVague) return true
  const phases = rangesOf(incident) ?? []
  return phases.some((each) => each.guessed || (lacksShare(each) && !incident.failed))
}

/** Undefined unless an incident has to be shown by what people saw of it. */
export function chatSizeOf(incident: Incident, now: Ms): Size | undefined {
  const sized = withSize(incident, now)
  return restsOnChat(sized) ? sized.size : undefined
}

/** Undefined unless people saw the length of every phase. */
export function seenLength({ phases }: Pick<Size, 'phases'>): Range | undefined {
  const lengths = phases.map((phase) => seenPhase(phase).length)
  if (!lengths.every((each) => each !== undefined)) return undefined
  const total = (end: 0 | 1): number => lengths.reduce((sum, each) => sum + each[end], 0)
  return [total(0), total(1)]
}

/** False if an incident's one share would only be the model's, or stand for a range or for several phases. */
export function hasStatedShare(incident: Incident): boolean {
  const phases = rangesOf(incident) ?? (incident.size?.isVague && incident.size.phases)
  if (!phases || incident.failed) return true
  const percents = new Set(
    phases.map((each) => (lacksShare(each) || isGuessed(each, 'percent') ? undefined : each.percent)),
  )
  return percents.size === 1 && !percents.has(undefined)
}

/** Whether the model took it for a full outage, though nobody said so. */
export const isAssumedFull = ({ phases }: Size): boolean => phases.some((phase) => isGuessed(asSaid(phase), 'percent'))

/**
 * An outage over the time that people saw, at the low or the high end of what they stated.
 * @param unstated the percentage for the phases whose share nobody has stated
 */
export function seenIncident({ phases, most }: Size, bound: 'low' | 'high', unstated = 0): Incident {
  const end = bound === 'low' ? 0 : 1
  const seen = phases.flatMap((told): Phase | [] => {
    const { length, share } = seenPhase(told)
    if (!length) return []
    const startsAt = told.from ?? most.startsAt
    const clocked = told.from === undefined ? 0 : 1
    return { startsAt, endsAt: startsAt + length[end], clocked, share: fractionOf((share?.[end] ?? unstated) / 100) }
  })
  // The time that another incident covers has been cut out of `most`.
  const own = splitIntoPhases(most).flatMap(({ startsAt, endsAt }) => phasesBetween(seen, startsAt, endsAt ?? Infinity))
  return joinPhases(most, own)
}
