// Turns a timeline into an outage's phases. An edge that its lines don't state clearly stays unknown. It's all pure.

import type { Impact, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import type { Roles } from '../../../values/timeline/roles.ts'
import { stretchAt, uncountedLines } from '../../../values/timeline/uncounted.ts'
import { LATE_MS } from '../../record/size.ts'

interface Outline {
  readonly from: Ms
  readonly to: Ms | undefined
}

function showsTrouble({ text }: TimedLine): boolean {
  const { start, end, still, noticed } = cuesOf(text)
  return still || (end === END.none && (start >= START.symptom || noticed))
}

const showsRecovery = ({ text }: Pick<TimedLine, 'text'>): boolean => cuesOf(text).end >= END.closed

type Start = Pick<TimedPhase, 'start' | 'lacksStart'>
type End = Pick<TimedPhase, 'end' | 'ending'>

/** If several lines may be the start, the first that tells of trouble is its first report. */
function firstStart({ from, to = Infinity }: Outline, { lines, doubt, guessed }: Roles): Start {
  const choices = doubt?.about === 'start' ? doubt.choices : guessed.filter(({ at }) => at === from)
  if (choices.length === 0) return { start: from }
  const earliest = Math.min(from, ...choices.map(({ at }) => at))
  const during = lines.filter(({ at }) => at >= earliest && at < to)
  const first = during.find(showsTrouble) ?? during.find(({ at }) => at > earliest)
  return { start: first?.at ?? earliest, lacksStart: true }
}

/** The work on an outage shows that it was going on, up to the first recovery after its last trouble. */
function unclearEnd(lastTrouble: Ms, since: readonly TimedLine[]): End {
  const later = since.filter(({ at }) => at > lastTrouble)
  const recovery = later.find(showsRecovery)?.at
  const isSign = ({ at, text }: TimedLine): boolean =>
    recovery === undefined ? cuesOf(text).responded || cuesOf(text).end > END.none : at < recovery
  const lastSign = later.findLast(isSign)?.at ?? lastTrouble
  if (recovery === undefined) return { end: lastSign, ending: 'none' }
  return { end: recovery - lastSign <= LATE_MS ? recovery : lastSign, ending: 'unknown' }
}

/** The times outside all outages at which a line tells of trouble: just before a relapse, or after an end. */
function strayTrouble({ lines, stretches }: Roles): Record<'earlyStarts' | 'afterEnds', Ms[]> {
  const stray = uncountedLines(lines, stretches).filter(({ line }) => stretchAt(stretches, line.at) === undefined)
  const { earlyStarts = [], afterEnds = [] } = Object.groupBy(stray, ({ instead }) =>
    stretches.some(({ to }) => to === instead?.[0]?.to) ? 'earlyStarts' : 'afterEnds',
  )
  return { earlyStarts: earlyStarts.map(({ line }) => line.at), afterEnds: afterEnds.map(({ line }) => line.at) }
}

function laterStart({ from }: Outline, lastEnd: Ms, earlyStarts: readonly Ms[]): Start {
  const early = earlyStarts.find((at) => at >= lastEnd && at < from)
  return early === undefined ? { start: from } : { start: early, lacksStart: true }
}

export function phasesOf(timeline: Roles, share: Impact | null): TimedPhase[] {
  const outlines: readonly Outline[] = timeline.unsettled ?? timeline.stretches
  const { earlyStarts, afterEnds } = strayTrouble(timeline)
  const starts = outlines.map((outline, nth) => {
    const last = outlines[nth - 1]
    return last ? laterStart(outline, last.to ?? last.from, earlyStarts) : firstStart(outline, timeline)
  })
  return outlines.map(({ to }, nth) => {
    const phase = { kind: 'timed', ...(starts[nth] as Start), share } as const
    const next = starts[nth + 1]
    const isDuring = (at: Ms): boolean => at > phase.start && at < (next?.start ?? Infinity)
    const stray = afterEnds.findLast(isDuring)
    const isGuessed = timeline.guessed.some(({ at, until = at }) => until === to)
    if (to !== undefined && !isGuessed && stray === undefined) return { ...phase, end: to, ending: 'known' }
    const since = timeline.lines.filter(({ at }) => isDuring(at))
    const { end, ending } = unclearEnd(Math.max(since.findLast(showsTrouble)?.at ?? phase.start, stray ?? 0), since)
    return { ...phase, end, ending: next ? 'unknown' : ending }
  })
}
