// Words what people saw of an outage: its times, its length and its share.

import { type SeenPhase, saidKey, seenPhase } from '../../../assistant/talk/reading/seen.ts'
import { quoted } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { withoutMentions } from '../../../format/mentions.ts'
import { type Amount, aboutAmounts, amountsText, pairText } from '../../../format/numbers.ts'
import { listText } from '../../../format/text.ts'
import { ratio } from '../../../math/rational.ts'
import { wordsStating } from '../../../store/line-sources.ts'
import type { Ms, ReviewLine } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Size } from '../../store/slos.ts'
import { isAssumedFull, seenLength } from './seen.ts'

/** Up to three hours it stays in minutes, because people compare it with their budget. */
export const lengthAmounts = (length: Ms): Amount[] =>
  length >= HOUR_MS && length < 3 * HOUR_MS
    ? [{ count: String(Math.round(length / 60_000)), unit: 'minutes' }]
    : aboutAmounts(ratio(Math.round(length), 1000))

const phasesOf = ({ phases }: Pick<Size, 'phases'>): SeenPhase[] => phases.map(seenPhase)

/** Such as "50 minutes", "at least 20 minutes" or "20 to 30 minutes". Empty if nobody saw it. */
export function seenLengthText(size: Pick<Size, 'phases'>): string {
  const length = seenLength(size)
  if (!length) return ''
  const [shortest, longest] = length
  if (phasesOf(size).some(({ isPartial }) => isPartial)) return `at least ${amountsText(lengthAmounts(shortest))}`
  if (shortest === longest) return amountsText(lengthAmounts(longest))
  if (shortest === 0) return `up to ${amountsText(lengthAmounts(longest))}`
  return pairText(lengthAmounts(shortest), 'to', lengthAmounts(longest))
}

export function seenShareText({ share }: SeenPhase): string {
  if (!share) return 'an unknown share'
  const [low, high] = share.map((percent) => Number(percent.toPrecision(3)))
  return low === high ? `${low}%` : `${low} to ${high}%`
}

const isAssumed = ({ share }: SeenPhase, size: Size): boolean => isAssumedFull(size) && share?.[0] === 100

/** Such as "40%", or "100%, then an unknown share". Empty if nobody has stated any. */
export function statedShareText(size: Size): string {
  const phases = phasesOf(size)
  if (phases.every((each) => !each.share || isAssumed(each, size))) return ''
  const all = phases.map((each) => (isAssumed(each, size) ? 'up to 100%' : seenShareText(each)))
  return all.filter((each, at) => each !== all[at - 1]).join(', then ')
}

/** For a list, such as "50 minutes at 40%" or "at least 20 minutes, share unknown". */
export function seenSizeText(size: Size): string {
  const length = seenLengthText(size)
  const share = statedShareText(size)
  if (length) return share ? `${length} at ${share}` : `${length}, share unknown`
  return share ? `length unknown, at ${share}` : 'length and share unknown'
}

export const mayBeEarlier = (size: Pick<Size, 'phases'>): boolean => phasesOf(size).some((each) => each.mayBeEarlier)

export const EARLIER = 'it may have begun earlier'

/** Prints times of day, and names the day of any that isn't on the day of the time before. Without a start, the first has its day. */
function timePrinter(start: Ms | undefined, zone: string): (at: Ms) => string {
  let lastDay = start && dateText(start, zone)
  return (at) => {
    const day = dateText(at, zone)
    const isNewDay = day !== lastDay
    lastDay = day
    return `${isNewDay ? `${day} ` : ''}${clockText(at, zone)}`
  }
}

function endClause({ overBy }: SeenPhase, { ending }: Size, time: (at: Ms) => string): string {
  if (overBy) return `over by ${time(overBy)}`
  // The model has seen a sign of its end, such as a fix, but no message has the time.
  if (ending === 'over') return "its end isn't known"
  return ending === 'running' ? 'not over yet, going by chat' : 'there was no sign of an end'
}

/** Phases that touch and have no stated share only differ by the model's estimate. */
function joinedSpans(phases: readonly SeenPhase[]): SeenPhase[] {
  const spans: SeenPhase[] = []
  for (const phase of phases) {
    const last = spans.at(-1)
    const goesOn = last?.length && phase.length && last.end === phase.start && !last.share && !phase.share
    if (goesOn) spans[spans.length - 1] = { ...last, end: phase.end }
    else spans.push(phase)
  }
  return spans
}

/** For an outage whose start people saw, phase by phase. */
function spansText(size: Size, time: (at: Ms) => string): string {
  const phases = phasesOf(size)
  const last = phases.at(-1) as SeenPhase
  const spans = joinedSpans(phases).map((phase) => {
    const { start, end, length, reportedAt } = phase
    const share = phases.length > 1 && phase.share && !isAssumed(phase, size) ? ` at ${seenShareText(phase)}` : ''
    if (start && end && length) return `from ${time(start)} to ${time(end)}${share}`
    const sign = start ?? reportedAt
    return sign ? `at ${time(sign)}` : 'later on'
  })
  const share = phases.length === 1 && statedShareText(size)
  const length = seenLengthText(size)
  const figures = compact([length, share && (length ? `at ${share}` : `${share} failed`)]).join(' ')
  const seen = `Seen ${spans.join(', then ')}${figures && ` (${figures})`}`
  const earlier = mayBeEarlier(size)
  if (!last.isPartial && last.length) return `${seen}${earlier ? `, and ${EARLIER}` : ''}.`
  const lastSeen = last.length && last.end && last.overBy ? `. Last seen at ${time(last.end)}` : ''
  const unknown = lastSeen && " Its end isn't known."
  return `${seen}${lastSeen}, and ${endClause(last, size, time)}.${unknown}${earlier ? ' It may have begun earlier.' : ''}`
}

/** For an outage whose start nobody saw. */
function reportText(size: Size, time: (at: Ms) => string): string {
  const phases = phasesOf(size)
  const { reportedAt } = phases[0] as SeenPhase
  const last = phases.at(-1) as SeenPhase
  const length = seenLengthText(size)
  const share = statedShareText(size)
  if (length) return `It lasted ${length}${share && `, at ${share}`}.`
  const extent = share && ` People put the share that failed at ${share}.`
  if (reportedAt) return `Reported at ${time(reportedAt)}, and ${endClause(last, size, time)}.${extent}`
  if (size.ending === 'running') return `Its start isn't known, and it's not over yet.${extent}`
  const isEndSeen = last.overBy && !last.isPartial
  return `${isEndSeen ? `Over by ${time(last.overBy)}, and its start isn't known` : "Its start and end aren't known"}.${extent}`
}

/** When people first saw it, or else roughly when it was. That's good for its day. */
export function firstSeenAt(size: Size): Ms {
  const [first] = phasesOf(size)
  return first?.start ?? first?.reportedAt ?? size.phases[0]?.from ?? size.most.startsAt
}

/** Says which figures nobody has typed, and from which words they come, with a space before it. Empty if there are none. */
function saidText({ phases }: Size, lines: readonly ReviewLine[]): string {
  const said = phases.flatMap((phase) =>
    (phase.said ?? []).map((value) => ({
      what: value === 'percent' ? 'the share' : 'the timing',
      words: wordsStating(saidKey(phase, value), lines).at(-1),
    })),
  )
  const clauses = [...Map.groupBy(said, ({ what }) => what)].map(([what, values]) => {
    const quotes = new Set(values.flatMap(({ words }) => (words ? quoted(withoutMentions(words), words.length) : [])))
    return `${what} from ${listText([...quotes]) || 'how people put it'}`
  })
  return clauses[0] ? ` I took ${clauses.join(', and ')}.` : ''
}

/**
 * Such as "Seen from 14:04 to 14:54 (50 minutes at 40%), and it may have begun earlier." The reader has to know its day.
 * @param lines those that the reader may see, for the words behind its values
 */
export const seenText = (size: Size, zone: string, lines: readonly ReviewLine[] = []): string =>
  `${figuresText(size, zone)}${saidText(size, lines)}`

function figuresText(size: Size, zone: string): string {
  const seenAt = firstSeenAt(size)
  // A card has the day on which it probably began, and the first report may be of the next morning.
  const isLaterDay = dateText(seenAt, zone) !== dateText(size.phases[0]?.from ?? seenAt, zone)
  const time = timePrinter(isLaterDay ? undefined : seenAt, zone)
  const { start } = phasesOf(size)[0] ?? {}
  if (!start) return reportText(size, time)
  if (!size.phases.every((each) => each.began)) return spansText(size, time)
  return `It began at ${time(start)}. ${seenLengthText(size) ? reportText(size, time) : "Its length isn't known."}`
}

/**
 * To follow a verb, such as "from 14:04 or earlier to 14:54 UTC (50 minutes)". Empty if only its day is known.
 * @param label the zone, with a space before it
 */
export function seenSpanText(size: Size, zone: string, label: string): string {
  const time = timePrinter(firstSeenAt(size), zone)
  const phases = phasesOf(size)
  const { start, reportedAt } = phases[0] as SeenPhase
  const { end, overBy, isPartial } = phases.at(-1) as SeenPhase
  const length = seenLengthText(size)
  if (!start && length) return `for ${length}`
  const over = (): string => (overBy ? `, and over by ${time(overBy)}` : '')
  if (!start) return reportedAt ? `(reported at ${time(reportedAt)}${label}${over()})` : ''
  const from = `${time(start)}${mayBeEarlier(size) ? ' or earlier' : ''}`
  if (size.ending === 'running') return `since ${from}${label && ` (${label.trim()})`}`
  if (!end || !length) return `(seen at ${time(start)}${label}${over()})`
  const inAll = phases.length > 1 ? ` in ${phases.length} phases` : ''
  return `from ${from} ${isPartial ? 'until at least' : 'to'} ${time(end)}${label} (${length}${mayBeEarlier(size) && !isPartial ? ' from the first sign' : ''}${inAll})`
}
