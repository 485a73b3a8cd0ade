// Words a period's figures, alone or beside those of the period before.

import { aboutText, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { ratio } from '../../lib/math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { minutesText } from '../incidents/views/story.ts'
import { lengthText } from '../record/describe.ts'
import type { PeriodFigures } from './figures.ts'
import { compareSpreads, type ResponseMetric, type Spread, TRENDS } from './spread.ts'

const incidentsText = (count: number): string => (count === 0 ? 'No incidents' : plural(count, 'incident'))

/** Such as "3 incidents logged" or "3 incidents (1 unconfirmed)". */
export function outagesText({ outages, logged }: PeriodFigures): string {
  const unconfirmed = outages.length - logged.outages.length
  if (unconfirmed <= 0) return `${incidentsText(outages.length)} logged`
  if (logged.outages.length === 0) return plural(outages.length, 'unconfirmed incident')
  return `${incidentsText(outages.length)} (${countText(unconfirmed)} unconfirmed)`
}

/** A total that unconfirmed outages add to gets two digits. */
function totalText(total: Ms, logged: Ms, mayBeMore: boolean, exactText: (length: Ms) => string): string {
  if (mayBeMore) return `at least ${total === logged ? exactText(total) : lengthText(total)}`
  return total === logged ? exactText(total) : `about ${aboutText(roughly(ratio(total, 1000)))}`
}

/** Such as "47 minutes", "about 50 minutes" or "at least 47 minutes". Empty if nothing was down. */
export function downtimeText({ downtime, logged, mayBeLonger }: PeriodFigures): string {
  if (downtime === 0) return mayBeLonger ? 'an unknown time' : ''
  return totalText(downtime, logged.downtime, mayBeLonger, lengthText)
}

/** Such as " (47 minutes down)". */
export const downText = (figures: PeriodFigures): string => downtimeText(figures) && ` (${downtimeText(figures)} down)`

/** Such as "47 minutes down" or "the same as 14 minutes fully down". Empty if nothing was down. */
export function weightedText(figures: PeriodFigures): string {
  const { downtime, weighted, logged, mayBeLonger, isAllWeighed } = figures
  if (weighted === downtime) return downtimeText(figures) && `${downtimeText(figures)} down`
  if (weighted === 0 && !isAllWeighed) return `${downtimeText(figures)} of unconfirmed trouble`
  return `the same as ${totalText(weighted, logged.weighted, mayBeLonger || !isAllWeighed, minutesText)} fully down`
}

/** Such as "Time to repair: mean 30 minutes, median 20 minutes, longest 1 hour (3 incidents)." */
export function spreadText(time: ResponseMetric, figures: PeriodFigures): string {
  const spread = figures[time]
  if (!spread && time === 'repair')
    return "I can't tell the time to repair, because no incident has a known start and end."
  if (!spread) return "I can't tell the time to detect, because no review has a detection after its start."
  const { count, mean, median, longest } = spread
  const all = figures.outages.length
  const among = count < all ? `${countText(count)} of ${plural(all, 'incident')}` : plural(count, 'incident')
  if (count === 1) return `Time to ${time}: ${lengthText(mean)} (${among}).`
  return `Time to ${time}: mean ${lengthText(mean)}, median ${lengthText(median)}, longest ${lengthText(longest)} (${among}).`
}

const meanText = ({ mean, count }: Spread, { period }: PeriodFigures): string =>
  `${lengthText(mean)} ${period.text} (${plural(count, 'incident')})`

export function comparedText(time: ResponseMetric, figures: PeriodFigures, before: PeriodFigures): string {
  const [current, earlier] = [figures[time], before[time]]
  if (!current && earlier)
    return `No incident ${figures.period.text} has a time to ${time}. The mean was ${meanText(earlier, before)}.`
  if (!current) return `No incident of either period has a time to ${time}.`
  const lead = `Mean time to ${time}: ${meanText(current, figures)}`
  if (!earlier) return `${lead}, with none ${before.period.text} to compare.`
  return `${lead}, against ${meanText(earlier, before)}. ${TRENDS[compareSpreads(current, earlier)]}`
}

/** Such as "4 (2 hours down) in October 2026". */
export function countAndDowntimeText(figures: PeriodFigures, down = downText(figures)): string {
  const { outages, period } = figures
  const count = outages.length > 0 ? countText(outages.length) : 'none'
  return `${count}${down} ${period.text}`
}
