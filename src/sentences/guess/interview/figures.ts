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

/** Whoever is asked for an impact may write "30", "a quarter" or "all of them". */
function askedImpact(typed: string): number | undefined {
  const text = typed.replaceAll('ish', '')
  const [value, other] = valuesIn(text)
  const isOfImpact = isOnlyValue(text) || chanceOfMeaning(text, ['share', 'outage']) >= 0.5
  if (!value) return isOfAll(text) && !isLimited(text) && isOfImpact ? 100 : undefined
  const isOutOf = other?.kind === 'number' && text.slice(value.to, other.from).includes(' out of ')
  if (isOutOf && value.kind === 'number' && value.value <= other.value)
    return Number(((100 * value.value) / other.value).toPrecision(4))
  const isPercent = value.kind === 'number' && value.value >= 1 && value.value <= 100
  const isCount = hasOtherTopic(text.slice(value.to)) || words(text.slice(value.to))[0]?.endsWith('s')
  return isPercent && !isCount && !other ? value.value : undefined
}

/** For a clause without a share that the scanner knows, which takes a bare "a quarter" for three months. */
function impactInWords(text: string, { asked }: Setting): string | undefined {
  if (valuesIn(text)[0]?.text === 'a quarter' && (asked === 'share' || !hasOtherTopic(text))) return '25%'
  const percent = asked === 'share' ? askedImpact(text) : undefined
  if (percent) return `${percent}%`
  return hitsEverybody(text) || (EVERYBODY.test(text) && mayBeImpact(text) && !isLimited(text)) ? '100%' : undefined
}

const mayBeImpact = (text: string, least = 0.5): boolean => chanceOfMeaning(text, ['share', 'outage', 'start']) >= least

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

/** A number wins over "all", as in "all EU users, so about 30%". */
function impactIn(clauses: readonly Clause[], timed: readonly Clause[], message: string, setting: Setting) {
  const whole = typedText(clauses)
  if (!setting.lacks('share') || hasSeveralImpacts(whole) || isOfStage(whole)) return { used: [] }
  const found = clauses.flatMap((clause) => {
    const share = impactOfClause(clause, setting)
    return share ? { share, clause } : []
  })
  const parts = found.filter(({ clause }) => valuesIn(clause.text).length > 0)
  if (parts.length === 0 && found.length > 0 && mayBeLessThanAll(message)) return { used: [] }
  const [share, other] = new Set((parts.length > 0 ? parts : found).map((each) => each.share))
  const hasImpact = (clause: Clause): boolean => valuesIn(withoutDenied(clause.text)).some(isShare)
  const unread = clauses.filter((clause) => hasImpact(clause) && !found.some((each) => each.clause === clause))
  const hasUnread = unread.some(({ text }) => !surelyMeans(text, 'cause', 'action'))
  // In "since 14:20 only 30%", it's the impact of a phase.
  const isOfPhase = found.some(
    ({ clause }) => hasTimeOfDay(clause.text) && (!timed.includes(clause) || !setting.lacks('times')),
  )
  return other || hasUnread || isOfPhase ? { used: [] } : { share, used: found.map(({ clause }) => clause) }
}

/** Once the outage has its times, only "it was Tuesday" moves it, or a bare correction that can't be of a due day. */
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
  const isAhead = (text: string): boolean =>
    FUTURE.test(text) || (FUTURE.test(whole) && !PAST.test(whole)) || words(text).includes('due')
  const isOfDay = (text: string): boolean =>
    asked === 'day' || !hasOtherTopic(withoutDenied(text)) || !isOfOtherEvent(text)
  const used = clauses.filter(({ text }) => valuesIn(text).some(namesDay) && !isAhead(text) && isOfDay(text))
  const isCorrected = correctsDay(whole, used, setting)
  const isOfReport = !hasOtherTopic(withoutDenied(whole)) || chanceOfMeaning(whole, ['outage', 'start', 'end']) >= 0.5
  const isWanted = asked === 'day' || (lacks('day', 'times') && (isOfReport || !outage))
  if (!(isWanted || isCorrected) || (outage && isRunning(outage, turn.now)) || namesOnlyHoliday(whole))
    return { used: [] }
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
  const said = words(text.replaceAll('.', '').replace(/\d/g, ' '))
  if (part === 'afternoon' || part === 'evening' || said.includes('pm')) return 'pm'
  if (asked !== 'half') return undefined
  const hour = Number.parseInt(valuesIn(text).find(({ kind }) => kind === 'time')?.parts?.time ?? '', 10)
  if (hour > 12) return 'pm'
  return part || said.includes('am') || hour >= 0 ? 'am' : undefined
}

/** Whether a start, an end or the length between them differs from one that people have stated. */
function corrects({ start, end }: StatedTimes, outage: Figures): boolean {
  const last = outage.phases.at(-1)
  const isOtherStart = start !== undefined && hasStart(outage) && start !== startOf(outage)
  const isOtherEnd = end !== undefined && last?.kind === 'timed' && last.ending === 'known' && end !== last.end
  const length = start !== undefined && end !== undefined ? end - start : undefined
  const known = last?.kind === 'untimed' ? last.length : null
  const isOtherLength = length !== undefined && known !== null && length !== known
  return isOtherStart || isOtherEnd || isOtherLength
}

/** Without a day they're the thread's for now, or else the last time that the clocks showed them. */
function firstTimes(clauses: readonly Clause[], setting: Setting): StatedTimes {
  const { context, clock, now } = setting.turn
  const today = todayOf(clock)
  const times = timesIn(clauses, context.thread.namedDay?.day ?? today.toString(), true, setting)
  const isAhead = Math.max(times.start ?? 0, times.end ?? 0) > now
  return isAhead ? timesIn(clauses, today.subtract({ days: 1 }).toString(), true, setting) : times
}

const isCorrection = (clauses: readonly Clause[]): boolean =>
  clauses.some(({ text }) => CORRECTS.test(text.toLowerCase()) || takesBack(text))

/** The times of an answer that the outage doesn't have yet, read on the day and in the half of it that the answer states. */
function timesFor(
  clauses: readonly Clause[],
  stated: Pick<AnsweredFigures, 'day' | 'half'>,
  setting: Setting,
): StatedTimes {
  const { outage, lacks, answered, turn } = setting
  if (!outage) return stated.day ? timesIn(clauses, stated.day.toString(), true, setting) : firstTimes(clauses, setting)
  const moved = { ...outage, phases: answeredPhases(outage, stated, turn.clock) }
  const times = timesIn(clauses, assumable(moved, turn.clock).day ?? '', false, { ...setting, outage: moved })
  // Only the small reader ends a running outage, since that has to ask.
  const endsIt = times.end !== undefined && isRunning(moved, turn.now)
  if (endsIt || corrects(times, moved)) return { used: [] }
  const isNear = Math.abs((times.detected ?? 0) - (times.start ?? startOf(moved))) < DAY_MS
  // "The logs have errors at 4:05" may be an earlier start.
  const mayBeStart = setting.asked !== 'detected' && hasStart(moved) && (times.detected ?? 0) < startOf(moved)
  const isOpen = lacks('detected', 'times', 'start') || answered === 'detected' || isCorrection(clauses)
  const { start, end, detected, ...rest } = times
  return {
    ...rest,
    ...(!hasStart(moved) && start !== undefined && { start }),
    ...(!hasEnd(moved, turn.now) && end !== undefined && { end }),
    ...(isNear && !mayBeStart && isOpen && detected !== undefined && { detected }),
  }
}

/** "Tuesday, 14:00 to 14:30, about 30%" gives a day, a start, an end and an impact. `message` is all of it, with its questions. */
export function figuresIn(clauses: readonly Clause[], message: string, threadSetting: Setting): AnsweredFigures {
  const { outage, turn } = threadSetting
  const setting = { ...threadSetting, part: partOfDayIn(typedText(clauses)) ?? threadSetting.part }
  const dated = dayIn(clauses, setting)
  const half = halfIn(clauses, setting)
  const { written, ...times } = timesFor(clauses, { day: dated.day, half }, setting)
  const impact = impactIn(clauses, times.used, message, setting)
  const first = times.start ?? times.end
  const isFirstTime = first !== undefined && outage?.phases[0]?.kind !== 'timed'
  const day = isFirstTime ? dateOf(first, turn.clock.zone) : dated.day
  const placed = day && { phases: answeredPhases({ phases: [phaseOnDay(day, turn.clock)] }, times, turn.clock) }
  const assumesDay = placed && !dated.day && (outage ? threadSetting.lacks('day') : !isRecent(placed, turn.clock))
  const assumesHalf = placed && isFirstTime && !setting.part && mayBeAfternoon(written, placed, turn.clock)
  const assumed = compact([assumesDay && 'day', assumesHalf && 'half'])
  // A day beside other times is another outage's, or a part of a correction.
  const keepsDay = dated.used.every((clause) => !hasTimeOfDay(clause.text) || times.used.includes(clause))
  if (outage && !keepsDay && (!threadSetting.lacks('day') || hasEnd(outage, turn.now))) return { assumed: [], used: [] }
  const ofHalf = half && threadSetting.asked === 'half' ? clauses.slice(0, 1) : []
  return { ...times, ...impact, day, half, assumed, used: [...dated.used, ...times.used, ...impact.used, ...ofHalf] }
}
