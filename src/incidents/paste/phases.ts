// Turns a timeline into an outage's phases. An edge that its lines don't state clearly stays a range. It's all pure.

import { exactly } from '../../record/phases.ts'
import type { Share, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import type { TimedLine } from '../../values/timeline/instants.ts'
import type { Roles } from '../../values/timeline/roles.ts'
import { stretchAt, uncountedLines } from '../../values/timeline/uncounted.ts'

interface Outline {
  readonly from: Ms
  readonly to: Ms | undefined
}

function showsTrouble({ text }: TimedLine): boolean {
  const { start, end, still, noticed } = cuesOf(text)
  return still || (end === END.none && (start >= START.symptom || noticed))
}

export const showsRecovery = ({ text }: Pick<TimedLine, 'text'>): boolean => cuesOf(text).end >= END.closed

/** From the earliest line that may be the start to the first one that tells of trouble. */
function firstStart({ from, to = Infinity }: Outline, { lines, doubt, guessed }: Roles): TimedPhase['start'] {
  const choices = doubt?.about === 'start' ? doubt.choices : guessed.filter(({ at }) => at === from)
  if (choices.length === 0) return exactly(from)
  const times = choices.map(({ at }) => at)
  const low = Math.min(from, ...times)
  const latest = Math.max(...times.filter((at) => at < to), low)
  const later = lines.filter(({ at }) => at >= latest && at < to)
  const high = (later.find(showsTrouble) ?? later.find(({ at }) => at > low))?.at ?? latest
  return { low, high, isStated: false }
}

/** Whether the line at its end says so, and no line before the next outage tells of more trouble. */
function hasClearEnd({ to }: Outline, nextStart: Ms, { lines, stretches, guessed }: Roles): boolean {
  if (to === undefined || guessed.some(({ at, until = at }) => until === to)) return false
  return !uncountedLines(lines, stretches).some(
    ({ line: { at } }) => at >= to && at < nextStart && stretchAt(stretches, at) === undefined,
  )
}

/** From the last line that tells of trouble to the last one that tells of a recovery, or to the next outage. */
function openEnd(firstSign: Ms, { to }: Outline, nextStart: Ms, { lines }: Roles): TimedPhase['end'] {
  const since = lines.filter(({ at }) => at > firstSign && at < nextStart)
  const lastTrouble = since.findLast(showsTrouble)?.at ?? firstSign
  const recovery = since.findLast((line) => line.at > lastTrouble && showsRecovery(line))?.at
  // Trouble after a first recovery may be a relapse, so the time between them isn't certain.
  const firstRecovery = since.find(showsRecovery)?.at ?? to ?? Infinity
  const low = since.findLast((line) => line.at < firstRecovery && showsTrouble(line))?.at ?? firstSign
  return { low, high: recovery ?? (nextStart === Infinity ? null : nextStart), isStated: false }
}

export function phasesOf(timeline: Roles, share: Share): TimedPhase[] {
  const outlines: readonly Outline[] = timeline.unsettled ?? timeline.stretches
  return outlines.map((outline, nth) => {
    const nextStart = outlines[nth + 1]?.from ?? Infinity
    const start = nth === 0 ? firstStart(outline, timeline) : exactly(outline.from)
    const end = hasClearEnd(outline, nextStart, timeline)
      ? exactly(outline.to as Ms)
      : openEnd(start.high, outline, nextStart, timeline)
    return { kind: 'timed', start, end, isRunning: false, share }
  })
}
