// Asks how to count an outage when a paste or a document mentions values that don't fit it. Each likely way of counting
// (a "reading") gets a button.

import { type Choice, defined, sloCall } from '../../../../core/call.ts'
import { needed, optional } from '../../../../core/option.ts'
import { quoted } from '../../../../core/refusal.ts'
import { bold, buttons, text } from '../../../../core/reply.ts'
import { countText, plural } from '../../../../format/numbers.ts'
import { listText } from '../../../../format/text.ts'
import { fieldOptions, INCIDENT_FIELDS } from '../../../../incidents/fields.ts'
import { freeText } from '../../../../incidents/options.ts'
import { dateText } from '../../../../values/day.ts'
import { printImpact, printOutages, printShare } from '../../../../values/outage/print.ts'
import type { Share } from '../../../../values/postmortem/stated-share.ts'
import type { Stretch } from '../../../../values/timeline/roles.ts'
import type { Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { LeftOver } from '../../../values/timeline/left-over.ts'
import { tell } from '../editing/tell.ts'
import { CARRIED, carriedReview, pointerTo, reviewArguments } from '../record/find.ts'
import { loadReview } from '../record/load.ts'
import type { Review } from '../record/review.ts'
import { threadAboutReview } from '../record/thread.ts'
import { fromToText, minutesText } from '../record/time-text.ts'
import { timesReply } from '../timeline/times.ts'
import { serviceNamesText } from '../wording/what-happened.ts'
import { withStretchTimes } from './stretches.ts'

/** One way to count the outage. */
interface OutageCount {
  /** The spans of downtime. One that has its own share is a phase. */
  readonly stretches: readonly (Stretch & Share)[]
  readonly share?: Share | undefined
  /** How many events failed. */
  readonly failed?: number
}

const MOST_QUOTED = 3
const MOST_READINGS = 3
const MOST_RANGES = 3

/** Names the values that weren't counted, such as "I can't tell how “25% of requests” fits in." */
export function leftOverText(left: readonly LeftOver[]): string {
  const named = left.slice(0, MOST_QUOTED).map((each) => quoted(each.text))
  const more = left.length > MOST_QUOTED ? ['others'] : []
  return `I can't tell how ${listText([...named, ...more])} ${left[1] ? 'fit' : 'fits'} in.`
}

/** Adds `others` to the stretches, and removes the stretches that they overlap. */
const replaceOverlapping = (stretches: readonly Stretch[], others: readonly Stretch[]): Stretch[] =>
  [...stretches.filter(({ from, to }) => !others.some((each) => each.from < to && from < each.to)), ...others].sort(
    (a, b) => a.from - b.from,
  )

/** The likely ways to count the outage: one or two for each value that wasn't counted, and always the original reading. */
function likelyReadings(read: OutageCount, left: readonly LeftOver[], now: number): OutageCount[] {
  // A reading with other times still needs a share, so it gets the likely share if there's exactly one.
  const [likely, otherShare] = left.flatMap(({ share, instead, isUnlikely }) =>
    share && !instead && !isUnlikely ? share : [],
  )
  const retimed = likely && !otherShare ? { ...read, share: likely } : read
  function readingsOf({ instead, share, failed }: LeftOver): OutageCount[] {
    const hasPhases = instead?.some(({ percent }) => percent !== undefined)
    const isPossible = instead?.every(({ from, to }) => from < to && to <= now + 600_000)
    return [
      ...(share ? [{ ...read, share }] : []),
      ...(failed ? [{ ...read, failed }] : []),
      ...(instead && isPossible
        ? [{ ...(hasPhases ? read : retimed), stretches: replaceOverlapping(read.stretches, instead) }]
        : []),
    ]
  }
  // Offer the likeliest reading of every uncounted value before a second one of any.
  const each = left.slice(0, MOST_QUOTED).map(readingsOf)
  const others = [0, 1].flatMap((nth) => each.flatMap((readings) => readings[nth] ?? []))
  const offered = [...new Map(others.map((one) => [JSON.stringify(one), one])).values()].slice(0, MOST_READINGS - 1)
  return left.every(({ isUnlikely }) => isUnlikely) ? [read, ...offered] : [...offered, read]
}

const roundPercent = (percent = 100): number => Number(percent.toPrecision(3))

function readingLabel({ stretches, share, failed }: OutageCount, zone: string): string {
  const length = stretches.reduce((sum, { from, to }) => sum + to - from, 0)
  const isOneDay = new Set(stretches.map(({ from }) => dateText(from, zone))).size === 1
  const ranges = stretches.map(
    ({ from, to, percent }) =>
      `${isOneDay ? '' : `${dateText(from, zone)} `}${fromToText(from, to, zone)}${percent ? ` at ${printShare(roundPercent(percent))}` : ''}`,
  )
  const when = ranges.length > MOST_RANGES ? `${plural(ranges.length, 'part')} from ${ranges[0]} on` : listText(ranges)
  return `${when} (${[minutesText(length), share && printImpact({ ...share, percent: roundPercent(share.percent) }), failed && `${countText(failed)} failed`].filter(Boolean).join(', ')})`
}

/**
 * Converts a reading to outages. A stretch that begins as the previous one ends is a further phase of that incident.
 */
const readingOutages = ({ stretches, share }: OutageCount, zone: string): Outage[] =>
  stretches.map(({ from, to, ...stretchShare }, at) => ({
    ...withStretchTimes(undefined, { from, to }, zone),
    ...share,
    ...stretchShare,
    ...(stretches[at - 1]?.to === from && { continues: true as const }),
  }))

/**
 * Builds a remark and a button for a paste that mentions a share which wasn't counted. The share may only hold for one moment, so
 * it's offered and not applied. Returns undefined if no share is mentioned.
 */
export function shareRemark(left: readonly LeftOver[], isOpen: boolean, context: Context) {
  const [first, ...others] = left.filter(({ kind }) => kind === 'share' || kind === 'some')
  if (!first)
    return isOpen ? { remark: "It doesn't say how many requests failed, so its cost is an upper bound." } : undefined
  const share = context.asker.conversation && first.share ? printImpact(first.share) : undefined
  const named = listText([first, ...others].slice(0, MOST_QUOTED).map((each) => quoted(each.text)))
  return {
    share: isOpen ? undefined : share,
    remark: `It mentions ${named}, ${isOpen ? 'so its cost is an upper bound' : 'but I count a full outage'} until you give me the share.`,
    button: share === undefined ? undefined : context.button(`It was ${share}`, sloCall('edit', { share })),
  }
}

/** Points out other saved SLOs that the paste reports trouble with. Empty if there are none. */
export function namesRemark(left: readonly LeftOver[], review: Review): string {
  const names = left.filter(({ kind }) => kind === 'name').map((each) => each.text)
  return names[0]
    ? `It also names ${listText(names.slice(0, MOST_QUOTED))}, but I only count it against ${serviceNamesText(review)}.`
    : ''
}

export interface WaitingPaste {
  /** Says which of the paste's lines were kept. */
  readonly remarks: string
  /** The request to answer once the outage is known. */
  readonly request: string | undefined
  readonly severity?: string | undefined
  readonly lead?: string | undefined
}

/**
 * Asks how to count the outage, with a button for each likely reading. Nothing is counted until one is picked. If
 * `left` is empty, the reason for asking is that the start or the end was guessed.
 */
export function offerReadings(
  read: OutageCount,
  left: readonly LeftOver[],
  { remarks, ...waiting }: WaitingPaste,
  review: Review,
  context: Context,
): Reply {
  const { zone, now } = review.clock
  const readings = likelyReadings(read, left, now.epochMilliseconds)
  const choices = readings.map((reading): Choice => {
    // Whoever picks the reading without a share from beside one with a share says that all failed.
    const share =
      reading.share ??
      (readings.some((other) => other.share && other.stretches === reading.stretches) ? { percent: 100 } : undefined)
    const when = printOutages(readingOutages({ ...reading, share }, zone))
    return {
      label: readingLabel(reading, zone),
      call: sloCall('reading', { ...reviewArguments(review), ...waiting, when, failed: reading.failed?.toString() }),
    }
  })
  const isOfExtent =
    left.some(({ share, failed }) => share ?? failed) &&
    left.every(({ kind, failed }) => failed ?? ['share', 'name'].includes(kind))
  const why = left[0] ? leftOverText(left) : "It doesn't say outright when the impact started and ended."
  const isFull = readings.every(
    ({ share, failed, stretches }) => !share && !failed && stretches.every(({ percent }) => !percent),
  )
  const below = `${isFull ? 'None of these has a share yet. ' : ''}${remarks}`.trim()
  return {
    public: true,
    blocks: [
      text(
        bold(isOfExtent ? 'How much did it hit?' : 'When was it down?'),
        ` ${why} I haven't counted or logged it yet.`,
        below && `\n${below}`,
      ),
      ...buttons([
        ...choices.map(({ label, call }) => context.answerButton(label, call)),
        context.button('Edit', sloCall('record', pointerTo(review))),
      ]),
    ],
    answer: { type: 'review-offer' },
    awaits: { kind: 'choose', choices },
    thread: threadAboutReview(review),
  }
}

export const pickedReading = subcommand({
  about: 'Count the reading of a paste that was picked',
  traits: { reportsOutage: true },
  hidden: 'plumbing',
  changes: true,
  options: {
    when: needed(freeText, 'Its outages'),
    ...CARRIED,
    request: optional(freeText, 'What to answer once they are counted'),
    ...fieldOptions(INCIDENT_FIELDS),
  },
  async overwrites(args, context, { when, severity, lead, failed }): Promise<Overwrite | undefined> {
    const { subject } = await carriedReview(args, context)
    const inReview = { ...context, thread: { ...context.thread, subject } }
    return tell.overwrites?.(defined({ when, severity, lead, failed }), inReview)
  },
  async run(args, context, { when, severity, lead, failed }): Promise<Reply> {
    const { subject } = await carriedReview(args, context)
    const reply = await tell.call(defined({ when, severity, lead, failed }), {
      ...context,
      thread: { ...context.thread, subject },
    })
    const { request } = args
    const review = await loadReview(reply.thread?.subject ?? subject, context)
    const undo = reply.thread?.undo
    const times = timesReply(review, { request }, context, [undo && context.button('Undo', undo)])
    // Drop the usual confirmation of the change, because `times` already describes the outage.
    return { ...reply, ...times, receipts: [], thread: { ...reply.thread, ...times.thread } }
  },
})
