// Words the ranges that a model has guessed for a vague outage, which belong in the working, and asks for what is missing.

import { seenPhase } from '../../../assistant/talk/reading/seen.ts'
import { CLOSE_ENOUGH_MS, type ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { type Amount, aboutText, amountsText, countText, pairText } from '../../../format/numbers.ts'
import { incidentLength } from '../../../imports/flat-incident.ts'
import { ratio } from '../../../math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Size } from '../../store/slos.ts'
import { hasGuessedLength, seenLength } from './seen.ts'
import { timeSpread } from './size.ts'

export const hasVagueTimes = (phases: readonly ToldPhase[]): boolean =>
  phases.some((phase) => timeSpread(phase) > CLOSE_ENOUGH_MS || hasGuessedLength(phase))

export const hasVagueShare = (phases: readonly ToldPhase[]): boolean =>
  phases.some(({ percent }) => percent === undefined)

export const TIMES_QUESTION = 'From when to when was it?'
export const START_QUESTION = 'When did it begin?'
export const SHARE_QUESTION = 'Roughly what share of requests failed?'

function lacksOnlyStart(phases: readonly ToldPhase[]): boolean {
  const [only, other] = phases
  return (
    only !== undefined && !other && seenPhase(only).mayBeEarlier && !hasVagueTimes([{ ...only, earliest: undefined }])
  )
}

/** One question for all that is missing. Without phases, that's everything. */
export function sizeQuestion(phases: readonly ToldPhase[] | undefined): string {
  if (phases?.every((each) => seenPhase(each).share)) return lacksOnlyStart(phases) ? START_QUESTION : TIMES_QUESTION
  if (phases && !hasVagueTimes(phases) && seenLength({ phases })) return SHARE_QUESTION
  return 'From when to when was it, and roughly what share failed?'
}

/** Past two hours, a range goes by half hours. */
function roughLength(ms: Ms, rounding: (value: number) => number): Amount {
  const isLong = ms > 2 * HOUR_MS
  const count = isLong ? rounding((2 * ms) / HOUR_MS) / 2 : rounding(ms / 60_000)
  return { count: countText(count), unit: `${isLong ? 'hour' : 'minute'}${count === 1 ? '' : 's'}` }
}

/** Such as "20 to 45 minutes", or "at least 20 minutes" if nobody has told of an end. */
export function lengthRangeText(shortest: Ms, longest: Ms | undefined): string {
  const low = [roughLength(shortest, Math.floor)]
  const hasLeast = shortest >= 60_000
  if (longest === undefined) return hasLeast ? `at least ${amountsText(low)}` : 'an unknown length'
  if (longest === shortest) return aboutText(ratio(Math.round(longest), 1000))
  const high = [roughLength(longest, Math.ceil)]
  return hasLeast ? pairText(low, 'to', high) : `up to ${amountsText(high)}`
}

const sizeLengthText = ({ least, most, ending }: Size): string =>
  lengthRangeText(incidentLength(least, 0), ending === 'over' ? incidentLength(most, 0) : undefined)

function phaseShareText({ percent, shares }: ToldPhase): string {
  const short = (value: number): number => Number(value.toPrecision(3))
  if (shares) return `${short(shares[0])} to ${short(shares[1])}%`
  return percent === undefined ? 'an unknown share' : `${short(percent)}%`
}

/** Such as "an estimated 5 to 20%", or "100%, then 30%". */
export function shareRangeText(phases: readonly ToldPhase[]): string {
  const all = phases.map((phase) => `${phase.isEstimate ? 'an estimated ' : ''}${phaseShareText(phase)}`)
  return all.filter((each, at) => each !== all[at - 1]).join(', then ')
}

/** Such as "began between 11 May 16:52 and 12 May 08:14, ended at 10:31". A day is named whenever it changes. Empty for a bare length. */
function timeRangesText(phases: readonly ToldPhase[], zone: string): string {
  let lastDay = ''
  function timeText(at: Ms): string {
    const day = dateText(at, zone)
    const isNewDay = day !== lastDay
    lastDay = day
    return `${isNewDay ? `${day} ` : ''}${clockText(at, zone)}`
  }
  const edgeText = (first: Ms | undefined, last: Ms): string =>
    first === undefined || first === last ? timeText(last) : `between ${timeText(first)} and ${timeText(last)}`

  const timed = phases.filter(({ seconds, began }) => seconds === undefined || began)
  const texts = timed.map(({ began, earliest, from, to, lastSign = to ?? 0 }) => {
    if (began) return `began ${edgeText(...began)}`
    const start = edgeText(earliest, from ?? lastSign)
    if (to) return `began ${start}, ended ${edgeText(lastSign, to)}`
    return `began ${start}, last sign of trouble ${timeText(lastSign)}, no sign of an end`
  })
  return texts.join('; then ')
}

/** All its ranges, for the working. */
export function sizeText(size: Size, zone: string): string {
  const times = timeRangesText(size.phases, zone)
  return `${sizeLengthText(size)} at ${shareRangeText(size.phases)}${times && ` (${times})`}`
}
