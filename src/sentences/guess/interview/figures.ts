// Reads the figures in an answer that the review lacks. One that differs from the record is a correction, which is left to the small reader.

import { compact } from '../../../core/reply.ts'
import {
  answeredPhases,
  assumable,
  hasEnd,
  hasStart,
  phaseOnDay,
} from '../../../features/incidents/interview/phases.ts'
import { isLowerBound } from '../../../features/incidents/phrases.ts'
import { isRunning, startOf } from '../../../features/record/size.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { todayOf } from '../../../values/day.ts'
import { EVERYBODY } from '../../../values/outage/impact.ts'
import { printImpact } from '../../../values/outage/print.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { DAY_MS, dateOf } from '../../../values/time.ts'
import { isShare, namesDay, targetsIn, valuesIn, withoutDenied } from '../../../values/values.ts'
import { isRecent, mayBeAfternoon, partOfDayIn } from '../../interview/assumed.ts'
import { mayBeLessThanAll } from '../../interview/hedges.ts'
import type { Setting } from '../../interview/lead.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { CORRECTS, FUTURE, PAST } from '../../trouble/cues.ts'
import { isOfOtherEvent } from '../../trouble/edges.ts'
import { hasSeveralImpacts } from '../../trouble/parts.ts'
import { namesOnlyHoliday, statedDay } from '../../trouble/stated-day.ts'
import { deniedSuccess, failedPercent, hitsEverybody } from '../../trouble/stated-impact.ts'
import { type Clause, hasTimeOfDay, isOnlyValue, takesBack, typedText } from './clauses.ts'
import { type Moment, type StatedTimes, timesIn } from './times.ts'

export interface AnsweredFigures extends Partial<Record<Moment | 'length', Ms | undefined>> {
  readonly day?: Temporal.PlainDate | undefined
  readonly half?: 'am' | 'pm' | undefined
  /** Such as "30% of users". */
  readonly share?: string | undefined
  /** A time that replaces one of the record's, without saying which. */
  readonly corrected?: Ms | undefined
  /** The words that told of the detection. */
  readonly noticed?: string | undefined
  readonly assumed: readonly string[]
  readonly used: readonly Clause[]
}

const isOfAll = hasAnyOf(
  'all, every, everything, everyone, everybody, nobody, no one, full, fully, total, totally, complete, completely, whole, hard down',
)
const isLimited = hasAnyOf('not, t, almost, nearly, except, only, some, most, who, with, on, in, using, from')

/** The percentage in an answer to the question for the impact: "30" gives 30, "1 out of 4" gives 25, and "all of them" gives 100. */
function askedImpact(typed: string): number | undefined {
  const text = typed.replaceAll('ish', '')
  const [first, second] = valuesIn(text)
  // Without a number, only words for "all" give an impact.
  if (!first) {
    const isOfImpact = isOnlyValue(text) || chanceOfMeaning(text, ['share', 'outage']) >= 0.5
    return isOfImpact && isOfAll(text) && !isLimited(text) ? 100 : undefined
  }
  if (first.kind !== 'number') return undefined
  if (second) {
    const isOutOf = second.kind === 'number' && text.slice(first.to, second.from).includes(' out of ')
    if (!isOutOf || first.value > second.value) return undefined
    return Number(((100 * first.value) / second.value).toPrecision(4))
  }
  // "30 customers" is a count.
  const after = text.slice(first.to)
  const isCount = hasOtherTopic(after) || words(after)[0]?.endsWith('s')
  return first.value >= 1 && first.value <= 100 && !isCount ? first.value : undefined
}

/** The impact of a clause without a percentage: "everybody" gives "100%", and "a quarter", which the scanner takes for three months, "25%". */
function impactInWords(text: string, { asked }: Setting): string | undefined {
  if (valuesIn(text)[0]?.text === 'a quarter' && (asked === 'share' || !hasOtherTopic(text))) return '25%'
  const percent = asked === 'share' ? askedImpact(text) : undefined
  if (percent) return `${percent}%`
  if (hitsEverybody(text)) return '100%'
  return EVERYBODY.test(text) && mayBeImpact(text) && !isLimited(text) ? '100%' : undefined
}

const mayBeImpact = (text: string, least = 0.5): boolean =>
  chanceOfMeaning(text, ['share', 'outage', 'start']) >= least

/** "10% were still locked out" is only about a part of the outage, and "the disk hit 100%" about something else. */
const isOfOther = (text: string): boolean =>
  words(text).includes('still') || targetsIn(text).length > 0 || surelyMeans(text, 'cause', 'fix', 'action')

const namesWhatWorked = hasAnyOf('could, availability, uptime')

/** "Only 5% could pay" is no share that failed, but "5% couldn't" is. */
const mayBeOfWhatWorked = (text: string): boolean =>
  namesWhatWorked(text) && !words(text).some((word) => word === 'not' || word === 'nobody')

/** "At first 5%, then all" has one number, which is only that of a part. */
const isOfStage = hasAnyOf(
  'at first, initially, all but, to everybody, to everyone, then all, then everybody, then everyone',
)

/**
 * The impact that one clause states, such as "30% of users". Undefined if it has several, only a lower bound, or a percentage of
 * something else.
 */
function impactOfClause(clause: Clause, setting: Setting): string | undefined {
  const text = withoutDenied(clause.text)
  const [impact, other] = valuesIn(text).filter(isShare)
  if (other || isOfOther(text)) return undefined
  if (!impact) return impactInWords(text, setting)
  if (isLowerBound(impact, text) || mayBeOfWhatWorked(text)) return undefined
  // "Memory was at 85%" is no answer, even if the impact was just asked for.
  const isExpected = setting.asked === 'share' || !hasOtherTopic(text)
  if (!mayBeImpact(text, isExpected ? 0.15 : 0.5)) return undefined
  const percent = deniedSuccess(text).percent ?? failedPercent(impact, text)
  const of = (['users', 'requests'] as const).find((each) => words(text).includes(each))
  return percent > 0 && percent <= 100 ? printImpact({ percent, ...(of && { of }) }) : undefined
}

/**
 * The one impact that an answer states, and the clauses that it's from. It has none if it states several, or one that may be a phase's.
 * @param timed the clauses that have given the outage's times
 */
function impactIn(clauses: readonly Clause[], timed: readonly Clause[], message: string, setting: Setting) {
  const whole = typedText(clauses)
  if (!setting.lacks('share') || hasSeveralImpacts(whole) || isOfStage(whole)) return { used: [] }
  const stated = clauses.flatMap((clause) => {
    const share = impactOfClause(clause, setting)
    return share ? { share, clause } : []
  })
  // A number wins over "all", as in "all EU users, so about 30%".
  const inNumbers = stated.filter(({ clause }) => valuesIn(clause.text).length > 0)
  if (inNumbers.length === 0 && stated.length > 0 && mayBeLessThanAll(message)) return { used: [] }
  const preferred = inNumbers.length > 0 ? inNumbers : stated
  const [share, otherShare] = new Set(preferred.map((impact) => impact.share))
  const used = stated.map(({ clause }) => clause)
  // A percentage that wasn't read may be a second impact, unless it's part of a cause or an action.
  const mayHideImpact = ({ text }: Clause): boolean =>
    valuesIn(withoutDenied(text)).some(isShare) && !surelyMeans(text, 'cause', 'action')
  const hasUnread = clauses.some((clause) => !used.includes(clause) && mayHideImpact(clause))
  // In "since 14:20 only 30%", it's the impact of a phase.
  const isOfPhase = (clause: Clause): boolean =>
    hasTimeOfDay(clause.text) && !(timed.includes(clause) && setting.lacks('times'))
  return otherShare || hasUnread || used.some(isOfPhase) ? { used: [] } : { share, used }
}

/**
 * Whether an answer moves the outage to another day. "It was Tuesday" does, and so does "sorry, Tuesday" unless it may be an action's
 * due day.
 */
function correctsDay(whole: string, dated: readonly Clause[], { asked, answered = '' }: Setting): boolean {
  const isBare = dated.every(({ text }) => !hasOtherTopic(withoutDenied(text)))
  if (!isBare) return PAST.test(whole) && CORRECTS.test(whole)
  const mayBeDue = ['actions', 'owner', 'due'].some((topic) => asked?.startsWith(topic) || answered.startsWith(topic))
  const followsDay = (CORRECTS.test(whole) || takesBack(whole)) && !mayBeDue && !hasOtherTopic(withoutDenied(whole))
  return PAST.test(whole) || followsDay
}

/** The outage's day, if the review lacks it or the answer corrects it. */
function dayIn(clauses: readonly Clause[], setting: Setting): Pick<AnsweredFigures, 'day' | 'used'> {
  const { asked, outage, lacks, turn } = setting
  const whole = typedText(clauses)
  // A day in the future or a due day belongs to an action, and not to the outage.
  const isAhead = (text: string): boolean =>
    FUTURE.test(text) || (FUTURE.test(whole) && !PAST.test(whole)) || words(text).includes('due')
  const isOfDay = (text: string): boolean =>
    asked === 'day' || !hasOtherTopic(withoutDenied(text)) || !isOfOtherEvent(text)
  const used = clauses.filter(({ text }) => valuesIn(text).some(namesDay) && !isAhead(text) && isOfDay(text))
  const isCorrected = correctsDay(whole, used, setting)
  const isOfReport = !hasOtherTopic(withoutDenied(whole)) || chanceOfMeaning(whole, ['outage', 'start', 'end']) >= 0.5
  const isWanted = asked === 'day' || (lacks('day', 'times') && (isOfReport || !outage))
  if (!isWanted && !isCorrected) return { used: [] }
  if ((outage && isRunning(outage, turn.now)) || namesOnlyHoliday(whole)) return { used: [] }
  // The hours of a night are added to its times later.
  const stated = used.flatMap(({ text }) => valuesIn(withoutDenied(text)).filter(namesDay))
  const day = statedDay(stated[0]?.text ?? '', turn.clock)
  const isOneDay = stated
    .filter(({ kind }) => kind === 'day')
    .every(({ text }) => day && statedDay(text, turn.clock)?.equals(day))
  return day && isOneDay ? { day, used } : { used: [] }
}

/** Whether the answer puts the outage before or after noon. */
function halfIn(clauses: readonly Clause[], { asked, lacks }: Setting): 'am' | 'pm' | undefined {
  if (!lacks('half')) return undefined
  const text = typedText(clauses)
  const part = partOfDayIn(text)
  const wordList = words(text.replaceAll('.', '').replace(/\d/g, ' '))
  if (part === 'afternoon' || part === 'evening' || wordList.includes('pm')) return 'pm'
  if (asked !== 'half') return undefined
  const hour = Number.parseInt(valuesIn(text).find(({ kind }) => kind === 'time')?.parts?.time ?? '', 10)
  if (hour > 12) return 'pm'
  return part || wordList.includes('am') || hour >= 0 ? 'am' : undefined
}

/** Whether a start, an end or the length between them differs from one that people have stated. */
function contradictsRecord({ start, end }: StatedTimes, outage: Figures): boolean {
  const last = outage.phases.at(-1)
  const isOtherStart = start !== undefined && hasStart(outage) && start !== startOf(outage)
  const isOtherEnd = end !== undefined && last?.kind === 'timed' && last.ending === 'known' && end !== last.end
  const length = start !== undefined && end !== undefined ? end - start : undefined
  const known = last?.kind === 'untimed' ? last.length : null
  const isOtherLength = length !== undefined && known !== null && length !== known
  return isOtherStart || isOtherEnd || isOtherLength
}

/**
 * Reads the times of an outage that has no day yet. They go to the day that the thread has named or to today, or to yesterday if
 * they're still ahead.
 */
function firstTimes(clauses: readonly Clause[], setting: Setting): StatedTimes {
  const { context, clock, now } = setting.turn
  const today = todayOf(clock)
  const times = timesIn(clauses, context.thread.namedDay?.day ?? today.toString(), true, setting)
  const isAhead = Math.max(times.start ?? 0, times.end ?? 0) > now
  return isAhead ? timesIn(clauses, today.subtract({ days: 1 }).toString(), true, setting) : times
}

const isCorrection = (clauses: readonly Clause[]): boolean =>
  clauses.some(({ text }) => CORRECTS.test(text.toLowerCase()) || takesBack(text))

/** Whether a time of detection can be saved: it's within a day of the start, and the review lacks one or the answer corrects it. */
function acceptsDetection(
  { start, detected = 0 }: StatedTimes,
  outage: Figures,
  clauses: readonly Clause[],
  setting: Setting,
): boolean {
  const isNear = Math.abs(detected - (start ?? startOf(outage))) < DAY_MS
  // "The logs have errors at 4:05" may be an earlier start.
  const mayBeStart = setting.asked !== 'detected' && hasStart(outage) && detected < startOf(outage)
  if (!isNear || mayBeStart) return false
  return setting.lacks('detected', 'times', 'start') || setting.answered === 'detected' || isCorrection(clauses)
}

/** The times of an answer that the outage doesn't have yet, read on the day and in the half of it that the answer states. */
function timesFor(
  clauses: readonly Clause[],
  stated: Pick<AnsweredFigures, 'day' | 'half'>,
  setting: Setting,
): StatedTimes {
  const { outage, turn } = setting
  if (!outage)
    return stated.day ? timesIn(clauses, stated.day.toString(), true, setting) : firstTimes(clauses, setting)
  const moved = { ...outage, phases: answeredPhases(outage, stated, turn.clock) }
  const times = timesIn(clauses, assumable(moved, turn.clock).day ?? '', false, { ...setting, outage: moved })
  // Only the small reader ends a running outage, since that has to ask.
  const endsIt = times.end !== undefined && isRunning(moved, turn.now)
  if (endsIt || contradictsRecord(times, moved)) return { used: [] }
  const takesDetection = acceptsDetection(times, moved, clauses, setting)
  const { start, end, detected, ...rest } = times
  return {
    ...rest,
    ...(!hasStart(moved) && start !== undefined && { start }),
    ...(!hasEnd(moved, turn.now) && end !== undefined && { end }),
    ...(takesDetection && detected !== undefined && { detected }),
  }
}

/** The outage's day, and what Nines only assumes about it: the 'day' if the answer names none, and the 'half' if a time may be am or pm. */
function placeOnDay(
  stated: Temporal.PlainDate | undefined,
  times: Omit<StatedTimes, 'written'>,
  written: string | undefined,
  setting: Setting,
) {
  const { outage, lacks, part } = setting
  const { clock } = setting.turn
  const first = times.start ?? times.end
  const isFirstTime = first !== undefined && outage?.phases[0]?.kind !== 'timed'
  const day = isFirstTime ? dateOf(first, clock.zone) : stated
  if (!day) return { day, assumed: [] }
  const placed = { phases: answeredPhases({ phases: [phaseOnDay(day, clock)] }, times, clock) }
  const assumesDay = !stated && (outage ? lacks('day') : !isRecent(placed, clock))
  const assumesHalf = isFirstTime && !part && mayBeAfternoon(written, placed, clock)
  return { day, assumed: compact([assumesDay && 'day', assumesHalf && 'half']) }
}

/** "Tuesday, 14:00 to 14:30, about 30%" gives a day, a start, an end and an impact. `message` is all of it, with its questions. */
export function figuresIn(clauses: readonly Clause[], message: string, threadSetting: Setting): AnsweredFigures {
  const setting = { ...threadSetting, part: partOfDayIn(typedText(clauses)) ?? threadSetting.part }
  const { outage, turn, lacks, asked } = setting
  const dated = dayIn(clauses, setting)
  const half = halfIn(clauses, setting)
  const { written, ...times } = timesFor(clauses, { day: dated.day, half }, setting)
  const impact = impactIn(clauses, times.used, message, setting)
  const { day, assumed } = placeOnDay(dated.day, times, written, setting)

  // A day beside other times is another outage's, or a part of a correction.
  const hasOtherTimes = dated.used.some((clause) => hasTimeOfDay(clause.text) && !times.used.includes(clause))
  const isPlaced = outage && (!lacks('day') || hasEnd(outage, turn.now))
  if (hasOtherTimes && isPlaced) return { assumed: [], used: [] }

  const usedForHalf = half && asked === 'half' ? clauses.slice(0, 1) : []
  const used = [...dated.used, ...times.used, ...impact.used, ...usedForHalf]
  return { ...times, ...impact, day, half, assumed, used }
}
