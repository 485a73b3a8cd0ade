// Finds the dates, times and lengths of a postmortem that an outage's phases don't account for. It's all pure.
//
// A reader can't report what it never saw, so this goes through the whole text again, whatever was read from it. It says what each value
// may stand for and which ones matter, and `values/unused.ts` compares them.

import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { daysMeant } from '../../../values/day.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { daysIn, daysLaterIn } from '../../../values/stamps.ts'
import {
  findMentions,
  isOfBudget,
  isOfTrouble,
  type Mention,
  percentHit,
  sentencesIn,
} from '../../../values/stated-values.ts'
import { localOf, readRange, readTimeOption } from '../../../values/time.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import type { Clock } from '../../../values/types.ts'
import { isUsed, type Meaning, type Result } from '../../../values/unused.ts'
import { targetsIn } from '../../../values/values.ts'
import { endOf } from '../../record/phases.ts'
import { lengthLeeway, misfitsIn, TIME_LEEWAY } from '../paste/phases.ts'
import type { Passage } from './parse/summary.ts'

/** One sentence of a passage, with its values. */
export interface Sentence extends Passage {
  readonly mentions: readonly Mention[]
  /** Its passage has a target or a budget, whose window and allowance are lengths too. */
  readonly isOfSlo: boolean
}

export const sentencesOf = (passages: readonly Passage[]): Sentence[] =>
  passages.flatMap(({ text, isSummary }) => {
    const isOfSlo = isOfBudget(text) || (text.includes('9') && targetsIn(text).length > 0)
    return sentencesIn(text).map((each) => ({ text: each, isSummary, isOfSlo, mentions: findMentions(each) }))
  })

/** Phases that have all ended, and a clock in the document's zone. */
export interface Outage {
  readonly phases: readonly TimedPhase[]
  readonly clock: Clock
}

const edgesOf = ({ phases }: Outage): Ms[] => phases.flatMap((phase) => [phase.start, endOf(phase)])
const daysOf = (outage: Outage): Temporal.PlainDate[] =>
  edgesOf(outage).map((at) => localOf(at, outage.clock.zone).toPlainDate())
const wholeLengthOf = (outage: Outage): Ms => Math.max(...edgesOf(outage)) - Math.min(...edgesOf(outage))

const spansOf = ({ phases }: Outage): Result => ({
  instants: phases.map((phase) => [phase.start, endOf(phase)]),
})

export const isDuring = ({ at, text }: TimedLine, outage: Outage): boolean =>
  isUsed({ text, instants: [at], leeway: TIME_LEEWAY }, spansOf(outage))

const midnightOf = (day: Temporal.PlainDate): Ms => day.toZonedDateTime('UTC').epochMilliseconds

/**
 * Whether a text such as "4 May" or "Tuesday" can mean a day of the outage. It's read as if today were the outage's last day,
 * or the next.
 */
export function isOutageDay(text: string, outage: Outage): boolean {
  const days = daysOf(outage)
  const first = days[0] as Temporal.PlainDate
  const last = days.at(-1) as Temporal.PlainDate
  const meant = [last, last.add({ days: 1 })].flatMap((today) => daysMeant(text, today))
  const result: Result = { instants: [[midnightOf(first), midnightOf(last)]] }
  return meant.some((day) => isUsed({ text, instants: [midnightOf(day)] }, result))
}

/** What a time or a range may mean on the days of the outage. */
function readingsOf({ text, value }: Mention, outage: Outage): Meaning[] {
  if (!value) return []
  const clock = { ...outage.clock, now: Temporal.Instant.fromEpochMilliseconds(Math.max(...edgesOf(outage))) }
  const later = { ...clock, now: clock.now.add({ hours: 48 }) }
  function readOn(day: string): Ms[] {
    if (value?.kind === 'time') return [readTimeOption(value, 'when', later, { day })]
    const { from, to } = readRange(value?.parts ?? {}, later, { day })
    return [from, to]
  }
  const days = [...new Set(daysOf(outage).map(String))]
  return days.map((day) => ({ text, instants: unlessRefused(() => readOn(day)) ?? [], leeway: TIME_LEEWAY }))
}

/** Whether a time or a range is a start or an end of the outage. */
export const isEdge = (mention: Mention, outage: Outage): boolean =>
  readingsOf(mention, outage).some((reading) => isUsed(reading, { instants: edgesOf(outage) }))

/** Whether a length is that of the whole outage. */
export function isWholeLength({ text, value }: Mention, outage: Outage): boolean {
  const seconds = value?.value ?? 0
  return isUsed(
    { text, seconds: [seconds], leeway: lengthLeeway(seconds) },
    { seconds: [wholeLengthOf(outage) / 1000] },
  )
}

function claimsStartOrEnd({ phrase, value }: Mention): boolean {
  const { start, end } = cuesOf(phrase)
  return value?.kind === 'range' || start >= START.stated || end >= END.works
}

/**
 * Whether the outage doesn't account for a time. A summary's start or end has to be the outage's own, since "down from 06:00 to
 * 06:10" lies inside 06:00-18:15 and still says something else. Any other only has to lie inside it.
 */
function isUnusedTime(mention: Mention, { isSummary }: Sentence, outage: Outage): boolean {
  if (isSummary && claimsStartOrEnd(mention)) return !isEdge(mention, outage)
  return !readingsOf(mention, outage).some((reading) => isUsed(reading, spansOf(outage)))
}

/** Whether a length that may be the outage's is longer than all of it. */
function isUnusedLength(mention: Mention, { isSummary, isOfSlo }: Sentence, outage: Outage): boolean {
  const mayBeOutages = (isSummary && !isOfSlo) || (isOfTrouble(mention) && !isOfBudget(mention.phrase))
  return mayBeOutages && 1000 * (mention.value?.value ?? 0) > wholeLengthOf(outage) && !isWholeLength(mention, outage)
}

/** Whether a bare number belongs to the date or the time beside it, as the 4 of "Jan 2-4" and the 1 of "10:20 (+1)" do. */
function isPartOfTime({ from, to }: Mention, { text, mentions }: Sentence): boolean {
  const justBefore = mentions.filter((other) => other.to <= from && from - other.to <= ' to '.length)
  const justAfter = mentions.filter((other) => other.from >= to && other.from - to <= ' and '.length)
  // The 10 of "on 3 May, 10-40% failed" is the low end of an impact.
  if (justAfter.some((other) => percentHit(other) !== undefined)) return false
  const isFollowedByWord = /^ ?\p{L}{4}/u.test(text.slice(to))
  if (isFollowedByWord) return false
  return (
    text[from - 1] === '+' || [...justBefore, ...justAfter].some(({ kind }) => kind === 'date' || kind === 'time')
  )
}

/**
 * Whether words such as "Day 3" or "all weekend", which are no dates of the calendar, may mean another day than the outage's.
 * "In the morning" fits any day.
 */
function isOtherDay({ text }: Mention, outage: Outage): boolean {
  const mayDiffer = /\d/.test(text) || text.includes('week')
  return mayDiffer && daysIn(text).length === 0 && !isOutageDay(text, outage)
}

/** Whether one value of a sentence, such as a time, a length or a date, says something that the outage doesn't account for. */
function isUnused(mention: Mention, sentence: Sentence, outage: Outage): boolean {
  const { kind } = mention
  if (kind === 'time') return isUnusedTime(mention, sentence, outage)
  if (kind === 'length') return isUnusedLength(mention, sentence, outage)
  // "2-4 January" only shows its last day.
  if (kind === 'period') return sentence.isSummary && daysIn(mention.text).length === 1
  if (!sentence.isSummary) return false
  if (kind === 'date') return isOtherDay(mention, outage)
  if (mention.value?.kind === 'times') return isOfTrouble(mention) && mention.value.value > outage.phases.length
  return kind === 'count' && isPartOfTime(mention, sentence)
}

/** Whether a sentence has a day, a time or a length that the outage doesn't account for. */
function hasUnused(sentence: Sentence, outage: Outage): boolean {
  const { text, isSummary, mentions } = sentence
  const isOneDay = new Set(daysOf(outage).map(String)).size === 1
  if (daysIn(text).some((day) => !isOutageDay(day, outage))) return true
  if (isSummary && isOneDay && daysLaterIn(text) !== 0) return true
  if (isSummary && misfitsIn(text, outage.phases, outage.clock).length > 0) return true
  return mentions.some((mention) => isUnused(mention, sentence, outage))
}

const tellsOfTrouble = (text: string): boolean => TROUBLE.test(text) || cuesOf(text).start >= START.symptom

/** How strongly a field such as "Repaired: 2027-05-04 10:40" says that it's over. A sentence that goes on after its time is no field. */
function endCueOfField({ text, mentions }: Sentence): number {
  const isField = mentions.length > 0 && words(text.slice(mentions.at(-1)?.to)).length <= 1
  const label = text.slice(0, mentions[0]?.from)
  return isField && words(label).length <= 2 ? cuesOf(label).end : END.none
}

/**
 * The sentences with a value that these phases don't account for. The `disputing` ones sum the outage up or tell of trouble,
 * so they could change its times. The others are `aside`, such as the deploy before it or the day of the review.
 */
export function otherTimes(sentences: readonly Sentence[], outage: Outage): Record<'disputing' | 'aside', string[]> {
  const hasRepair = sentences.some((each) => endCueOfField(each) >= END.service && !hasUnused(each, outage))
  // After "Repaired: 10:40", "Resolved: 12:00" only says when the ticket was closed.
  const isClosing = (sentence: Sentence): boolean => hasRepair && endCueOfField(sentence) === END.closed
  const disputes = (each: Sentence): boolean => !isClosing(each) && (each.isSummary || tellsOfTrouble(each.text))
  const unexplained = sentences.filter((sentence) => hasUnused(sentence, outage))
  const { disputing = [], aside = [] } = Object.groupBy(unexplained, (each) =>
    disputes(each) ? 'disputing' : 'aside',
  )
  return { disputing: disputing.map(({ text }) => text), aside: aside.map(({ text }) => text) }
}
