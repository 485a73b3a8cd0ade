// Checks the outages that were read from a timeline against all that came with it, and lists what could still change them.

import type { Clock } from '../../../core/read/values.ts'
import { dayOf } from '../../../values/day.ts'
import {
  findMentions,
  isOfBudget,
  isOfTrouble,
  isStatedShare,
  type Mention,
  percentHit,
} from '../../../values/mentions.ts'
import { type Passage, type Share, shareIn } from '../../../values/postmortem/stated-share.ts'
import type { SloName } from '../../../values/slo-names.ts'
import { localOf } from '../../../values/time.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { placeInTime, type TimedLine } from '../../../values/timeline/instants.ts'
import type { Stretch } from '../../../values/timeline/roles.ts'
import { stampsIn } from '../../../values/timeline/stamps.ts'
import { lineLabel } from '../../../values/timeline/timeline.ts'
import { stretchAt, uncountedLines } from '../../../values/timeline/uncounted.ts'
import { PARTIAL, REMEDY } from '../../../values/timeline/words.ts'
import { targetsIn } from '../../../values/values.ts'

export interface CountedTimeline {
  readonly lines: readonly TimedLine[]
  /** At least one, in order. */
  readonly stretches: readonly Stretch[]
  readonly zone: string
  /** The percents that were counted. It's a full outage without any. */
  readonly percents?: readonly number[]
  /** The parts of the stretches that have shares of their own. */
  readonly phases?: readonly Stretch[]
  /** Its SLO's budget is in events, so a count of those that failed would replace the estimate. */
  readonly countsEvents?: boolean
  /** The saved SLOs that it isn't counted against. */
  readonly others?: readonly SloName[]
}

export interface LeftOver {
  /** `some` is a share without a number: "some users". */
  readonly kind: Mention['kind'] | 'line' | 'some'
  /** The words to quote. */
  readonly text: string
  /** What the outage would be with it: stretches that take the place of those that they overlap, a share for all of it, or its day. */
  readonly instead?: readonly (Stretch & Share)[] | undefined
  readonly share?: Share
  readonly day?: Temporal.PlainDate
  readonly failed?: number
  /** It more likely belongs to something else, so what was read is offered first. */
  readonly isUnlikely?: boolean
}

/** Where a mention stands: in a line of the timeline, or else in a passage. */
interface Found extends Mention {
  readonly line?: TimedLine
  readonly isSummary: boolean
}

interface Against extends CountedTimeline {
  readonly clock: Clock
  /** Of the lines and the stretches, as "2026-12-03". */
  readonly days: ReadonlySet<string>
  /** The times of day of the lines, and those of each stretch as "480-520". */
  readonly moments: ReadonlySet<number>
  readonly ranges: ReadonlySet<string>
  /** In milliseconds: of each stretch, of all together, and from the first to the last. */
  readonly lengths: readonly number[]
}

const MINUTE_MS = 60_000
const minuteOf = (at: number): number => Math.floor(at / MINUTE_MS)
const timeOfDay = (at: number): number => minuteOf(at) % 1440

/** While it was down, any share may be that of the outage, unless the line only tells how far a fix has got. */
function mayBeImpact(found: Found, { stretches }: Against): boolean {
  const { line, isSummary } = found
  if (!line) return isSummary || (isStatedShare(found) && isOfTrouble(found))
  if (!stretchAt(stretches, line.at))
    return isStatedShare(found) && isOfTrouble(found) && line.at < (stretches[0]?.from ?? 0)
  const { start } = cuesOf(found.phrase)
  return start >= START.fault || !(start === START.change || REMEDY.test(found.phrase))
}

/** In the postmortem of 26 April, "4/26" is the date and not a share. */
function isOwnDay({ text }: Mention, { days }: Against): boolean {
  const numbers = text.split('/').map((each) => each.padStart(2, '0'))
  return days.has(numbers.join('-')) || days.has(numbers.toReversed().join('-'))
}

function checkShare(found: Found, against: Against): LeftOver | undefined {
  const percent = percentHit(found)
  const { percents = [100], clock } = against
  if (percent === undefined || percents.some((each) => Math.abs(each - percent) < 0.5)) return undefined
  if (!mayBeImpact(found, against) || (isOwnDay(found, against) && !isStatedShare(found))) return undefined
  const { line, phrase } = found
  const share = shareIn(found, clock)
  const around = line && stretchAt(against.stretches, line.at)
  const instead =
    around && line.at > around.from ? withPhase(around, { from: line.at, to: around.to, ...share }) : undefined
  const isUnlikely = line !== undefined && !isOfTrouble(found) && cuesOf(phrase).start < START.fault
  return { kind: 'share', text: phrase, share, instead, isUnlikely }
}

/** The stretch with a part of it at a share of its own. */
const withPhase = ({ from, to }: Stretch, phase: Stretch & Share): (Stretch & Share)[] =>
  [{ from, to: phase.from }, phase, { from: phase.to, to }].filter((each) => each.from < each.to)

/** "From 10:20 to 11:00, 30% of requests failed" is a phase. A range without a share is a whole outage. */
function rangeInstead(found: Found, range: Stretch, around: Stretch | undefined, clock: Clock): (Stretch & Share)[] {
  const [share, other] = findMentions(found.sentence).filter((each) => isStatedShare(each) && percentHit(each))
  if (!share || other) return [range]
  const phase = { ...range, ...shareIn(share, clock) }
  return around && range.to <= around.to ? withPhase(around, phase) : [phase]
}

function checkTime(found: Found, { stretches, moments, ranges, clock }: Against): LeftOver | undefined {
  const isOfOutage = isOfTrouble(found) || (found.isSummary && found.role !== 'aside')
  const stamp = isOfOutage && stampsIn(found.sentence).find(({ to }) => to > found.offset)
  if (!stamp) return undefined
  const near = found.line?.at ?? stretches[0]?.from
  const day = stamp.day ?? findMentions(found.sentence).find(({ kind }) => kind === 'date')?.text
  const [placed] = placeInTime({ entries: [{ stamp, text: '', heading: day }] }, { ...clock, near })
  if (!placed) return undefined
  const { at, until } = placed
  const around = stretchAt(stretches, at)
  // Without a date, it may be that of any day.
  if (until !== undefined && (!day || around) && ranges.has(`${timeOfDay(at)}-${timeOfDay(until)}`)) return undefined
  if (until === undefined)
    return around || moments.has(timeOfDay(at)) ? undefined : { kind: 'time', text: found.phrase }
  const isStart = around && minuteOf(around.from) === minuteOf(at)
  const isEnd = minuteOf(stretchAt(stretches, until - MINUTE_MS)?.to ?? 0) === minuteOf(until)
  const isStep = !found.isSummary && around && until <= around.to
  return (isStart && isEnd) || isStep
    ? undefined
    : { kind: 'time', text: found.text, instead: rangeInstead(found, { from: at, to: until }, around, clock) }
}

function checkDate(found: Found, { days, clock, lines }: Against): LeftOver | undefined {
  const { line, text, isSummary } = found
  const day = /\d/.test(text) ? dayOf(text, clock) : undefined
  // A date without a year is that of the timeline.
  if (!day || days.has(day.toString()) || days.has(day.toString().slice(5))) return undefined
  const isLater = line && Temporal.PlainDate.compare(day, localOf(line.at, clock.zone).toPlainDate()) > 0
  // The lines below it may be of that day.
  const mayBeHeading =
    isLater && line !== lines.at(-1) && day.toZonedDateTime(clock.zone).epochMilliseconds < clock.now.epochMilliseconds
  return isSummary || mayBeHeading || (line && isOfTrouble(found)) ? { kind: 'date', text, day } : undefined
}

/** People round a length, and "an hour" more than "55 minutes". */
function isAbout({ text, value }: Mention, length: number): boolean {
  const said = (value?.value ?? 0) * 1000
  const isRound = !/\d/.test(text) || said % (30 * MINUTE_MS) === 0
  return Math.abs(said - length) <= Math.max(2 * MINUTE_MS, said * (isRound ? 0.25 : 0.1))
}

function checkLength(found: Found, { stretches, lengths }: Against): LeftOver | undefined {
  const isOfOutage = found.isSummary && (found.role === 'time' || (found.role === 'doubt' && isOfTrouble(found)))
  const isOfSlo = isOfBudget(found.sentence) || targetsIn(found.phrase).length > 0
  if (!isOfOutage || isOfSlo || lengths.some((length) => isAbout(found, length))) return undefined
  const [only, other] = stretches
  const instead = only && !other ? [{ from: only.from, to: only.from + (found.value?.value ?? 0) * 1000 }] : undefined
  return { kind: 'length', text: found.text, instead, isUnlikely: true }
}

/** A smaller count is that of hosts or of people, and a year or an HTTP status has no thousands mark. */
const isEventCount = ({ text, value }: Mention): boolean =>
  (value?.value ?? 0) >= 100 && !/^(?:[45]|20)\d\d$/.test(text)

function checkCount(found: Found, { stretches, countsEvents }: Against): LeftOver | undefined {
  const { isSummary, role, value, phrase } = found
  const count = value?.value ?? 0
  if (isSummary && role === 'repeats' && count > stretches.length) return { kind: 'count', text: phrase }
  const mayHaveFailed = countsEvents && isEventCount(found) && (isSummary || isOfTrouble(found))
  return mayHaveFailed
    ? { kind: 'count', text: phrase, ...(!stretches[1] && { failed: Math.round(count) }) }
    : undefined
}

const checkName = (found: Found): LeftOver | undefined =>
  found.isSummary && isOfTrouble(found) ? { kind: 'name', text: found.text } : undefined

/** A severity changes no figure. */
const CHECKS: Partial<Record<Mention['kind'], (found: Found, against: Against) => LeftOver | undefined>> = {
  share: checkShare,
  time: checkTime,
  date: checkDate,
  length: checkLength,
  count: checkCount,
  name: checkName,
}

/** A summary gives the lengths of a few outages, and not of hundreds. */
const MOST_LENGTHS = 20

function prepare(counted: CountedTimeline, now: Temporal.Instant): Against {
  const { lines, stretches, phases = [], zone } = counted
  const moments = [...lines.map(({ at }) => at), ...stretches.flatMap(({ from, to }) => [from, to])]
  const days = moments.map((at) => localOf(at, zone).toPlainDate().toString())
  const each = stretches.map(({ from, to }) => to - from)
  const span = (stretches.at(-1)?.to ?? 0) - (stretches[0]?.from ?? 0)
  return {
    ...counted,
    clock: { now, zone },
    days: new Set([...days, ...days.map((day) => day.slice(5))]),
    moments: new Set(moments.map(timeOfDay)),
    ranges: new Set([...stretches, ...phases].map(({ from, to }) => `${timeOfDay(from)}-${timeOfDay(to)}`)),
    lengths: [
      each.reduce((sum, length) => sum + length, 0),
      span,
      ...[...each, ...phases.map(({ from, to }) => to - from)].slice(0, MOST_LENGTHS),
    ],
  }
}

/** A question names only a few, so there's no need to work out more. */
const MOST_OF_A_KIND = 10

/** What didn't go into the outages and could change them, each once. Empty if all adds up. */
export function leftOverIn(
  counted: CountedTimeline,
  passages: readonly Passage[],
  now: Temporal.Instant,
): readonly LeftOver[] {
  const against = prepare(counted, now)
  const found: Found[] = [
    ...passages.flatMap(({ text, isSummary }) =>
      findMentions(text, counted.others).map((each) => ({ ...each, isSummary })),
    ),
    ...counted.lines.flatMap((line) => findMentions(line.text).map((each) => ({ ...each, line, isSummary: false }))),
  ]
  const lines = uncountedLines(counted.lines, counted.stretches).map(
    ({ line, instead }): LeftOver => ({ kind: 'line', text: lineLabel(line, counted.zone), instead }),
  )
  const all = [...lines]
  const counts = new Map<Mention['kind'], number>()
  for (const each of found) {
    const count = counts.get(each.kind) ?? 0
    const left = count < MOST_OF_A_KIND ? CHECKS[each.kind]?.(each, against) : undefined
    if (!left) continue
    all.push(left)
    counts.set(each.kind, count + 1)
  }
  const byMeaning = Map.groupBy(all, ({ text, share, day }) => share?.percent ?? day?.toString() ?? text)
  const isFull = all.every(({ kind }) => kind !== 'share') && (counted.percents ?? []).every((each) => each === 100)
  const texts = [...passages.filter(({ isSummary }) => isSummary), ...counted.lines].map(({ text }) => text)
  const some = isFull && PARTIAL.exec(texts.join('\n'))?.[0]
  return [
    ...byMeaning.values().map(([first]) => first as LeftOver),
    ...(some ? [{ kind: 'some' as const, text: some }] : []),
  ]
}
