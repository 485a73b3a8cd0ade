// Says what a vague outage has become once a person has told its length or times.

import { isGuessed, isToldByLength } from '../../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { haveSamePhases } from '../../../../imports/flat-incident.ts'
import type { Incident } from '../../../store/slos.ts'
import { isUnlogged } from '../../slo/ledger.ts'
import { seenText } from '../../slo/seen-text.ts'
import { rangesOf, sizeOutage, toldPhasesOf } from '../../slo/size.ts'

const phasesOf = (incident: Incident): readonly ToldPhase[] => rangesOf(incident) ?? toldPhasesOf(incident, 0)

const printTimes = (incident: Incident): string =>
  JSON.stringify(
    phasesOf(incident).map(({ earliest, from, lastSign, to, began, shortest, seconds, guessed = [] }) => [
      [earliest, from, lastSign, to, began, shortest, seconds],
      guessed.filter((value) => value !== 'percent'),
    ]),
  )

/** Empty unless the times that stand in for its ranges would hide the change, or would pass for known ones. */
export function settledText(before: Incident, after: Incident, { now, zone }: Clock): string {
  const hasRanges = (rangesOf(before) ?? rangesOf(after)) !== undefined
  if (!hasRanges || !isUnlogged(after) || after.read || after.endsAt === null) return ''
  const phases = phasesOf(after)
  const hasGuessedTime = [...phasesOf(before), ...phases].some(
    (each) => isGuessed(each, 'from') || isGuessed(each, 'to'),
  )
  const hasStandIns = hasGuessedTime || phases.some(isToldByLength)
  const isHidden = (hasStandIns || haveSamePhases(before, after)) && printTimes(before) !== printTimes(after)
  return isHidden ? seenText(sizeOutage(phases, after, now.epochMilliseconds).size, zone) : ''
}
