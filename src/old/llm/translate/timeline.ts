// Combines the model's calls for a pasted timeline with the call that keeps its lines as they were written, so that each is stored once.

import { overlap } from '../../../assistant/check/overlap.ts'
import { type Call, defined, type Raw, sloCall } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { UNSAID } from '../../../core/subcommand.ts'
import { minutesOf } from '../../../values/clock-time.ts'
import { findMentions, percentHit } from '../../../values/mentions.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { repeatsLine } from '../../../values/review/quoting.ts'
import type { Layout, TimelineEntry } from '../../../values/timeline/layout.ts'
import { stampsIn } from '../../../values/timeline/stamps.ts'
import type { Candidate } from '../../declarations/command.ts'
import { affectedService, type Review, toldOutageOf } from '../../features/review/reading.ts'
import { findFigures } from './numbers.ts'
import { resolveOffsets } from './offsets.ts'
import { callName, isAboutLine, setsSlots, tellsOutage } from './proposals.ts'

export const TIMELINE_HINT = 'Nines keeps the timed lines of this message itself, so give all calls but timeline notes.'

const TIMES = ['when', 'phases', 'start', 'end', 'relapse', 'since']
const HALF_DAY = 720

const correctsOutage = (call: Call): boolean => setsSlots(call) || callName(call) === 'slo edit'

/** For each time in a value, the pasted lines at that time. "4:20" may be in the afternoon. */
function entriesAt(value: string, { entries }: Layout, clock: Clock): TimelineEntry[][] {
  const minuteOf = ({ stamp }: TimelineEntry): number => Math.floor(minutesOf(stamp.time) + (stamp.later ?? 0) / 60)
  return findFigures(resolveOffsets(value, clock).value, clock)
    .filter(({ kind }) => kind === 'time')
    .map((time) => entries.filter((entry) => (minuteOf(entry) - Math.floor(Number(time.value))) % HALF_DAY === 0))
}

/** Whether a call adds a timeline line that the paste has. The model's line only wins if it has just lost a stray first word. */
export function isKeptByPaste(call: Call, message: string, layout: Layout, clock: Clock): boolean {
  const { kind = 'timeline', text = '', time = text } = call.raw
  if (callName(call) !== 'slo note' || kind !== 'timeline') return false
  const [pasted = layout.entries.filter((entry) => overlap(text, entry.text) >= 0.5)] = entriesAt(time, layout, clock)
  const isTidier = (entry: TimelineEntry): boolean => repeatsLine(text, entry.text) && !repeatsLine(entry.text, text)
  const isOtherEvent = overlap(text, message) >= 0.5 && pasted.every((entry) => overlap(text, entry.text) === 0)
  return pasted.length > 0 && !isOtherEvent && !(call.raw.time && pasted.some(isTidier))
}

/** Whether a call only gives the thread's outage the times of the pasted lines, with their shares. */
export function takesTimesOf(call: Call, layout: Layout, review: Review): boolean {
  const { clock } = review
  const known: Raw = defined({ day: toldOutageOf(review).facts.day, name: affectedService(review).name })
  const others = Object.entries(call.raw).filter(([name, value]) => name !== 'share' && value !== known[name])
  const isPastedTime = ([name, value]: [string, string]): boolean => {
    const found = [...TIMES, 'detected'].includes(name) ? entriesAt(value, layout, clock) : []
    return found.length > 0 && found.every((entries) => entries.length > 0)
  }
  return correctsOutage(call) && others.length > 0 && others.every(isPastedTime)
}

/** The paste without what the model's calls deal with: its request, and labelled or closing lines that they keep. */
function restOfPaste(message: string, { request }: Layout, calls: readonly Call[]): string {
  if (calls.length === 0) return message
  const lines = message.replace(request, '').trim().split('\n')
  const lastTimed = lines.findLastIndex((line) => stampsIn(line).length > 0)
  const isNoted = (line: string): boolean =>
    calls.some(({ raw: { text, time } }) => text && !time && overlap(text, line) >= 0.5)
  const isInTimeline = (line: string, at: number): boolean => {
    const isLabelled = linesToKeep(line).length > 0
    return isLabelled ? stampsIn(line).length > 0 : at <= lastTimed
  }
  return lines.filter((line, at) => isInTimeline(line, at) || !isNoted(line)).join('\n')
}

const givesTimes = (call: Call): boolean =>
  tellsOutage(call) || (correctsOutage(call) && TIMES.some((name) => name in call.raw))

/** The paste's shares of users or requests that its outage lacks. Its times and lengths are all kept in their lines. */
function ignoredShares(message: string, calls: readonly Call[], clock: Clock): string[] {
  const values = calls.filter((call) => !isAboutLine(call)).flatMap(({ raw }) => Object.values(raw))
  if (!calls.some(givesTimes) || values.includes(UNSAID)) return []
  const counted = values.flatMap((value) => findFigures(value, clock)).filter(({ kind }) => kind === 'share')
  const isCounted = (percent = 100): boolean =>
    percent === 100 || counted.some(({ value }) => Math.abs(percent - Number(value)) < 1)
  return [...new Set(findMentions(message).flatMap((each) => (isCounted(percentHit(each)) ? [] : each.text)))]
}

/** Adds the call that keeps a timeline's lines to the model's calls. */
export function withTimelineKept(
  candidates: readonly Candidate[],
  message: string,
  layout: Layout,
  review: Review,
): Candidate[] {
  const calls = candidates.map(({ call }) => call)
  const addsToKnown = review.incidents.some(({ clocked }) => clocked) && calls.some(isAboutLine)
  const isStated = calls.some(givesTimes) || addsToKnown
  const paste = sloCall('paste', { text: restOfPaste(message, layout, calls), stated: isStated ? 'yes' : undefined })
  // The paste follows the outage and the notes, so that it adds neither again. If nobody has given an outage, the paste has to.
  const position = calls.findLastIndex((call) =>
    isStated ? givesTimes(call) || call.form === 'note' : call.form === 'set' || setsSlots(call),
  )
  const all = candidates.map((each): Candidate => ({ ...each, unread: [] }))
  return all.toSpliced(position + 1, 0, { call: paste, unread: ignoredShares(message, calls, review.clock) })
}
