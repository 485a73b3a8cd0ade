// Places a timeline's lines in the hour that repeats when the clocks go back, and finds times that were skipped when they went forward.

import { localOf } from '../time.ts'

/** What is needed of a timeline's line. Times are in epoch milliseconds. */
interface Timed {
  readonly at: number
  readonly until?: number
  readonly isRecalled?: boolean | undefined
}

/** The zone of a line's time. Undefined if its name says which offset is meant, as "CEST" does. */
type OpenZone<Line> = (line: Line, edge: 'at' | 'until') => string | undefined

/** How much later the clocks showed the same time again, in milliseconds. 0 if they didn't. */
export const repeatsAfter = (at: number, zone: string): number =>
  localOf(at, zone).toPlainDateTime().toZonedDateTime(zone, { disambiguation: 'later' }).epochMilliseconds - at

/**
 * Moves the times that came after the clocks went back. If nothing says which those are, it lists the open ones in `twice`.
 * @param lines in the order in which they were written, each at the first instant that shows its time
 * @param secondPassFrom times from this instant on are the second ones
 */
export function withSecondPass<Line extends Timed>(
  lines: readonly Line[],
  zoneOf: OpenZone<Line>,
  secondPassFrom: number | undefined,
): readonly Line[] {
  const repeated = lines.flatMap((line) =>
    (['at', 'until'] as const).flatMap((edge) => {
      const [at, zone] = [line[edge], zoneOf(line, edge)]
      const by = at !== undefined && zone ? repeatsAfter(at, zone) : 0
      return at !== undefined && by > 0 ? { line, edge, at, by } : []
    }),
  )
  // "02:50" and then "02:10" show where the change was.
  const listed = repeated.filter(({ line }) => !line.isRecalled)
  const turn = listed.findIndex(({ at }, nth) => at < (listed[nth - 1]?.at ?? at))
  const second = new Set(
    turn > 0 ? listed.slice(turn) : repeated.filter(({ at }) => at >= (secondPassFrom ?? Number.POSITIVE_INFINITY)),
  )
  const isOpen = turn < 0 && secondPassFrom === undefined
  const byLine = Map.groupBy(repeated, ({ line }) => line)
  return lines.map((line) => {
    const lineEntries = byLine.get(line)
    if (!lineEntries) return line
    const moved = lineEntries.filter((each) => second.has(each)).map(({ edge, at, by }) => [edge, at + by])
    return { ...line, ...Object.fromEntries(moved), ...(isOpen && { twice: lineEntries.map(({ at }) => at) }) }
  })
}

/** Whether a time that was written as these minutes after midnight only got its instant because the clocks jumped over it. */
export function wasSkipped(at: number, minutes: number, zone: string): boolean {
  const local = localOf(at, zone)
  const isAsWritten = (local.hour * 60 + local.minute - Math.floor(minutes)) % 720 === 0
  return !isAsWritten && local.offsetNanoseconds > local.subtract({ hours: 1 }).offsetNanoseconds
}
