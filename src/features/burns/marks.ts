// Picks the entries of a review that its graph marks. It's all pure.

import type { Entry } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { clockText } from '../../values/time-text.ts'
import type { TimeSpan } from '../../values/types.ts'
import { entryTitle, REMEDIES } from '../record/entry-kinds.ts'
import { type Marked, MOST_MARKS } from './graph-picture.ts'

/** A time of day without a zone or a "pm" after it. */
const BARE_TIME = /(?<![\d:])([01]?\d|2[0-3]):([0-5]\d)(?![\d:]|\s*(?:[ap]\.?m\b|[A-Z]{2}|[+-]\d))/g

/** A typed entry only has its time in its words. That's taken if it's their only one, and the picture has it once. */
export function timeOfEntry(
  { happenedAt, text }: Pick<Entry, 'happenedAt' | 'text'>,
  { from, to }: TimeSpan,
  zone: string,
): Ms | undefined {
  if (happenedAt !== null) return happenedAt
  const [time, other] = text.matchAll(BARE_TIME)
  if (!time || other || to - from > DAY_MS) return undefined
  const sameDay = localOf(from, zone).withPlainTime({ hour: Number(time[1]), minute: Number(time[2]) })
  return (sameDay.epochMilliseconds < from ? sameDay.add({ days: 1 }) : sameDay).epochMilliseconds
}

const isFix = ({ kind }: Entry): boolean => kind !== 'tried' && REMEDIES.includes(kind)

/** What set it off and what ended it come first. The plot shows the start and the end anyway, so their entries come last. */
function importance(entry: Entry): number {
  if (entry.kind === 'trigger' || isFix(entry)) return 4
  if (entry.kind === 'tried') return 3
  if (entry.role === 'start' || entry.role === 'end') return 0
  return entry.role || entry.kind !== 'timeline' ? 2 : 1
}

/** Its time stands before it, so its words lose that. */
function markOf(entry: Entry, at: Ms, zone: string): Marked {
  const time = clockText(at, zone)
  const words = entry.text.replace(new RegExp(`^(?:at )?${time},? | at ${time}$`), '')
  return { at, text: entry.kind === 'timeline' ? words : `${entryTitle(entry.kind)}: ${words}` }
}

/** In order. */
export function marksIn(shown: TimeSpan, entries: readonly Entry[], zone: string): Marked[] {
  const timed = entries.flatMap((line) => {
    const isTurn = line.kind === 'trigger' || REMEDIES.includes(line.kind)
    const at = isTurn ? timeOfEntry(line, shown, zone) : line.happenedAt
    return typeof at === 'number' && at >= shown.from && at <= shown.to ? { line, at } : []
  })
  return timed
    .sort((a, b) => importance(b.line) - importance(a.line))
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.at - b.at)
    .map(({ line, at }) => markOf(line, at, zone))
}
