// Tells what a report has left unsaid although the record needs a value: its day, am or pm, and whether everybody was hit.

import type { Assumed, PartOfDay, Thread } from '../../core/thread.ts'
import { withoutEntries } from '../../features/incidents/paste/read.ts'
import { EVERYTHING, isOpen, startOf } from '../../features/record/size.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { mayBePm } from '../../values/clock-time.ts'
import { EVERYBODY } from '../../values/outage/impact.ts'
import { hasOtherTopic } from '../../values/outage/vocabulary.ts'
import { HOUR_MS, localOf } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { hasTime, isShare, namesDay, valuesIn } from '../../values/values.ts'
import { surelyMeans } from '../meanings/review.ts'
import { FUTURE } from '../trouble/cues.ts'
import { clausesOf, isOfOtherEvent, valuesOfKind } from '../trouble/edges.ts'
import { statedDay } from '../trouble/stated-day.ts'
import { hitsEverybody } from '../trouble/stated-impact.ts'
import { isPresent, tellsOfTrouble } from '../trouble/trouble.ts'
import { unplacedValues } from '../trouble/unplaced.ts'
import { deniesAll } from './hedges.ts'

const PARTS = new Map<string, PartOfDay>([
  ['morning', 'morning'],
  ['lunch', 'afternoon'],
  ['lunchtime', 'afternoon'],
  ['afternoon', 'afternoon'],
  ['evening', 'evening'],
  ['tonight', 'evening'],
  ['night', 'night'],
])

/** Whether a clause is about the outage. In "we shipped the fix in the evening", the part of the day isn't the outage's. */
const isOfOutage = (clause: string): boolean =>
  !hasOtherTopic(clause) ||
  hasTime(clause) ||
  tellsOfTrouble(clause) ||
  (surelyMeans(clause, 'outage', 'start') && !isPresent(clause))

/** The part of the day in which a text puts the outage: "after lunch" is the afternoon. "Good morning" doesn't count. */
export function partOfDayIn(text: string): PartOfDay | undefined {
  const partsIn = (clause: string): PartOfDay[] => {
    const tokens = words(clause)
    const isGreeting = tokens.includes('good') || (tokens[0] === 'morning' && clause !== text)
    return isGreeting ? [] : tokens.flatMap((word) => PARTS.get(word) ?? [])
  }
  const clauses = clausesOf(text).flatMap((clause) => clause.split(' because '))
  return clauses.filter((clause) => partsIn(clause).length > 0 && isOfOutage(clause)).flatMap(partsIn)[0]
}

/** Undefined unless the text names a day that has begun, or a part of the day. Of several days, it's the first. */
export function namedDayIn(text: string, clock: Clock): Thread['namedDay'] {
  if (FUTURE.test(text)) return undefined
  const [first] = valuesOfKind(text, 'day')
  const day = (statedDay(text, clock) ?? statedDay(first?.text ?? '', clock))?.toString()
  const part = partOfDayIn(text)
  return (day ?? part) ? { day, part } : undefined
}

/** Nobody means yesterday by times that were only just now. */
const RECENT_MS = 2 * HOUR_MS

export const isJustNow = (at: Ms, { now }: Clock): boolean => now.epochMilliseconds - at < RECENT_MS

export function isRecent(outage: Pick<Figures, 'phases'>, clock: Clock): boolean {
  const last = outage.phases.at(-1)
  return last?.kind === 'timed' && isJustNow(last.end, clock)
}

/** Whether a start that was written as "2:10" may mean 14:10. From 8:00 on, people hardly mean the evening without saying so. */
export function mayBeAfternoon(written: string | undefined, outage: Pick<Figures, 'phases'>, clock: Clock): boolean {
  const start = startOf(outage)
  const { hour } = localOf(start, clock.zone)
  return mayBePm(written ?? '') && hour >= 1 && hour < 8 && !isRecent(outage, clock)
}

const saysJustNow = hasAnyOf('just, another')
const saysAll = hasAnyOf('at all, completely, totally, fully, entirely, hard, nobody, no one, nothing, everything')
const namesAll = (text: string): boolean => EVERYBODY.test(text) || hitsEverybody(text) || saysAll(text)

const countUnusedDays = (text: string, outage: Figures, clock: Clock): number =>
  unplacedValues(text, [outage], clock).filter(({ kind }) => kind === 'day').length

/** Whether it names the outage's day, and no other for it, as in "Monday, or was it Tuesday". A deploy or an action may have its own. */
function statesDay(text: string, outage: Figures, clock: Clock): boolean {
  const isOfOthers = (clause: string): boolean =>
    isOfOtherEvent(clause) || FUTURE.test(clause) || words(clause).includes('by')
  const hasRival = clausesOf(text).some((clause) => !isOfOthers(clause) && countUnusedDays(clause, outage, clock) > 0)
  return valuesIn(text).filter(namesDay).length > countUnusedDays(text, outage, clock) && !hasRival
}

/** What the record only assumes of an outage that this text has just reported. "Errors from 2:10 to 2:40" leaves all three open. */
export function assumedIn(text: string, outage: Figures, thread: Thread, clock: Clock): (keyof Assumed)[] {
  const values = valuesIn(text)
  const { time, fromTime = time } = values.find(({ kind }) => kind === 'time' || kind === 'range')?.parts ?? {}
  const isRunningNow = outage.phases.some(isOpen) && isRecent(outage, clock)
  const isToday = !thread.namedDay?.day && (isRecent(outage, clock) || (!fromTime && saysJustNow(text)))
  const hasPart = (partOfDayIn(text) ?? thread.namedDay?.part) !== undefined
  const hasImpact = values.some(isShare) || (namesAll(text) && !deniesAll(text))
  // `half` is the half of the day, since "2:10" may mean 14:10.
  const assumed = {
    day: !isRunningNow && (values.some(namesDay) ? !statesDay(withoutEntries(text), outage, clock) : !isToday),
    half: !hasPart && mayBeAfternoon(fromTime, outage, clock),
    share: !hasImpact && outage.phases.every(({ share }) => share?.value === EVERYTHING),
  }
  return (['day', 'half', 'share'] as const).filter((field) => assumed[field])
}
