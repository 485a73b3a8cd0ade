// Finds the timed lines that don't fit the outages that were read: trouble outside them, and a recovery or a day's silence inside one.

import { cuesOf, END, START } from './cues.ts'
import { type CuedLine, isAware, LONG_MS } from './edges.ts'
import type { TimedLine } from './instants.ts'
import type { Stretch } from './roles.ts'
import { AFTERMATH, CONFIRMS, FINDING, HINDSIGHT } from './words.ts'

/** A line that tells of trouble this long after good news may open a second outage. */
const PAUSE_MS = 30 * 60_000
const SILENCE_MS = 8 * LONG_MS

/** How many of the stretches, which are in order, have ended by then. */
function countEndedBy(stretches: readonly Stretch[], at: number): number {
  let [low, high] = [0, stretches.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((stretches[middle] as Stretch).to <= at) low = middle + 1
    else high = middle
  }
  return low
}

export function stretchAt(stretches: readonly Stretch[], at: number): Stretch | undefined {
  const next = stretches[countEndedBy(stretches, at)]
  return next && next.from <= at ? next : undefined
}

const isTrouble = ({ start, relapse, end, causeFound, text }: CuedLine): boolean =>
  (start >= START.fault || relapse) && end === END.none && !causeFound && !AFTERMATH.test(text) && !HINDSIGHT.test(text)

/** Unknown words may tell of trouble too. */
const mayBeTrouble = (line: CuedLine): boolean => isTrouble(line) || line.isUnknown

/** It's news that users are fine, and doesn't only confirm that or close the incident. */
const isRecovery = ({ end, closes, text }: CuedLine): boolean => end >= END.works && !closes && !CONFIRMS.test(text)

interface Finding {
  readonly line: CuedLine
  readonly instead?: readonly Stretch[]
}

/** Among the lines after an outage: what recovers again must have broken again. */
function relapseIn(after: readonly CuedLine[]): Finding | undefined {
  const back = after.findLast(isRecovery)
  const earlier = after.filter(({ at }) => back && at < back.at)
  const line = earlier.find(isTrouble) ?? earlier.find(mayBeTrouble)
  const end = line && after.find((each) => each.at > line.at && isRecovery(each))
  if (line && end) return { line, instead: [{ from: line.at, to: end.at }] }
  const open = after.find((each) => isTrouble(each) && (each.relapse || each.start >= START.symptom))
  return open && { line: open, ...(open.until && { instead: [{ from: open.at, to: open.until }] }) }
}

/** A later outage that is counted from its alert may have begun with the line before that. */
function earlierStart(before: CuedLine | undefined, first: CuedLine | undefined, { to }: Stretch): Finding | undefined {
  if (!before || !first || !isAware(first) || first.at - before.at > LONG_MS || !mayBeTrouble(before)) return undefined
  return { line: before, instead: [{ from: before.at, to }] }
}

/** Good news and a pause, or a day without a line, may lie between two outages. */
function pauseIn(during: readonly CuedLine[], { from, to }: Stretch): Finding | undefined {
  const at = during.findIndex((line, nth) => {
    const next = during[nth + 1]
    if (!next || nth === 0) return false
    const isWell = line.end >= END.closed && !line.still && !FINDING.test(line.text)
    // Good news in unknown words only shows in the hours of quiet after it.
    const mayBeWell = line.start < START.fault && !line.still && !line.responded && !line.causeFound
    const pause = next.at - line.at
    const isPause = (isWell && pause >= PAUSE_MS) || (mayBeWell && pause > LONG_MS && !next.still)
    return pause > SILENCE_MS || (isPause && mayBeTrouble(next))
  })
  const [line, next] = [during[at], during[at + 1]]
  if (!line || !next) return undefined
  return {
    line,
    instead: [
      { from, to: line.at },
      { from: next.at, to },
    ],
  }
}

export function uncountedLines(lines: readonly TimedLine[], stretches: readonly Stretch[]): Finding[] {
  const cued = lines.map((line): CuedLine => ({ ...line, ...cuesOf(line.text) }))
  const inside = Map.groupBy(cued, ({ at }) => stretchAt(stretches, at))
  // The line at which an outage ends isn't after it.
  const outside = (inside.get(undefined) ?? []).filter(({ at }) => !stretchAt(stretches, at - 1))
  const gaps = Map.groupBy(outside, ({ at }) => countEndedBy(stretches, at))
  return stretches
    .flatMap((stretch, nth) => {
      const during = inside.get(stretch) ?? []
      return [
        nth > 0 ? earlierStart(gaps.get(nth)?.at(-1), during[0], stretch) : undefined,
        pauseIn(during, stretch),
        relapseIn(gaps.get(nth + 1) ?? []),
      ]
    })
    .flatMap((found) => found ?? [])
}
