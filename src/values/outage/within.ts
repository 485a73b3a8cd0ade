// A length or a second range that may lie within a clock range, as in "flapping 9:00 to 10:00, 20 minutes in all". It may be a part of
// the range, a correction of it, or another outage.

import { spanText } from '../../lib/format/numbers.ts'
import { ratio } from '../../lib/math/rational.ts'
import type { Clock } from '../types.ts'
import { overlapInTime } from './doubts.ts'
import { outsideWindow } from './partly-planned.ts'
import { JOINS } from './placed.ts'
import type { Outage, OutageReport } from './types.ts'

interface OutageChoice {
  readonly label: string
  readonly outages: readonly Outage[]
}

/** The one finished range of a report and the one length beside it, if it's open how the two relate. */
function rangeAndLength(text: string, { outages, doubts, roles }: OutageReport): [Outage, Outage] | undefined {
  const ranges = outages.filter(({ from }) => from)
  const stated = roles.flatMap(({ role, value }) => (role === 'time' || role === 'doubt' ? value : []))
  const statedLengths = stated.filter(({ kind }) => kind === 'length')
  if (ranges.length > 1 || statedLengths.length > 1 || doubts.length !== 1) return undefined
  const [range] = ranges
  const [statedLength] = statedLengths
  if (!range || !statedLength || range.running) return undefined

  const length = outages.find(({ from }) => !from) ?? { seconds: statedLength.value }
  const hasOwnImpactOrDay = length.percent !== undefined || (length.day ?? range.day) !== range.day
  // "20 minutes more" has its joining word behind it.
  const isJoined = JOINS.test(text.slice(statedLength.to).split(' ', 2)[1] ?? '')
  if (hasOwnImpactOrDay || isJoined || length.seconds === range.seconds) return undefined

  const mayBeInDoubt = outages.length > 1 ? stated : statedLengths
  return mayBeInDoubt.some((value) => value.text === doubts[0]) ? [range, length] : undefined
}

const lengthLabel = ({ seconds }: Outage): string => spanText(ratio(Math.round(seconds), 1))

/** A shorter length is a part of the range, and a longer one takes its place. */
function byLength(range: Outage, length: Outage): OutageChoice {
  if (length.seconds < range.seconds) {
    const percent = ((range.percent ?? 100) * length.seconds) / range.seconds
    return { label: `${lengthLabel(length)} within the ${lengthLabel(range)}`, outages: [{ ...range, percent }] }
  }
  const outage = range.percent ? { ...length, percent: range.percent } : length
  return { label: `Only the ${lengthLabel(length)}`, outages: [outage] }
}

/** "flapping 9:00 to 10:00, 20 minutes in all" */
function ofLength(text: string, report: OutageReport): readonly OutageChoice[] {
  const found = rangeAndLength(text, report)
  if (!found) return []
  const [range, length] = found
  return [
    byLength(range, length),
    { label: `Only the ${lengthLabel(range)}`, outages: [range] },
    { label: 'Both', outages: [range, length] },
  ]
}

/** "Stripe was down 10:00-11:00, but we only failed 10:20-10:35" */
function ofRanges({ outages, doubts, roles }: OutageReport): readonly OutageChoice[] {
  const ranges = roles.flatMap(({ role, value }) => (role === 'time' && value.kind === 'range' ? value : []))
  if (outages.length !== 2 || ranges.length !== 2 || doubts.length !== 1 || doubts[0] !== ranges[1]?.text) return []
  const each = ranges.map(({ parts }, at) => ({
    label: `Only ${parts?.fromTime} to ${parts?.toTime}`,
    outages: outages.slice(at, at + 1),
  }))
  return [...each.toReversed(), { label: 'Both', outages }]
}

/** Some teams count an outage during a maintenance window, and some don't. */
export function aroundWindow(outages: readonly Outage[], clock: Clock): readonly OutageChoice[] {
  const [window, outage] = [outages.find(({ planned }) => planned), outages.find(({ planned }) => !planned)]
  if (outages.length !== 2 || !window || !outage || !overlapInTime(window, outage)) return []
  const outside = outsideWindow(outage, window, clock)
  return [
    { label: 'Only outside the window', outages: outside[0] ? outside : [{ ...outage, planned: true }] },
    { label: 'The whole outage', outages: [outage] },
  ]
}

/** The likeliest first. Empty if the message has no such value. */
export const readingsOf = (text: string, report: OutageReport): readonly OutageChoice[] => [
  ...ofLength(text, report),
  ...ofRanges(report),
]
