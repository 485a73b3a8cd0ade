// Reads a calculation for an SLO that only counts a part of the week, such as "99.9 Mon-Fri 9-17". Those hours, added up, are its window.

import { homeCall, withArguments } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { askForWindow, restsOnWindow } from '../../../features/budgets/typed/offers.ts'
import { phaseOf } from '../../../features/record/phases.ts'
import { lengthOf, openSpellOf } from '../../../features/record/size.ts'
import {
  type BusinessHours,
  businessHoursIn,
  isBareRange,
  type StatedHours,
  statedHours,
} from '../../../features/slos/hours/stated.ts'
import { hoursText, weekText } from '../../../features/slos/hours/text.ts'
import { spentBy } from '../../../features/slos/ledger.ts'
import { aboutText } from '../../../lib/format/numbers.ts'
import { equal, type Ratio, ratio, toNumber } from '../../../lib/math/rational.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Ms } from '../../../store/schema.ts'
import { absoluteWindowName, daysOf, windowSeconds } from '../../../values/calendar.ts'
import { countedBetween, countedLength, type Schedule, type Scheduled } from '../../../values/hours/counted.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { readReport } from '../../../values/outage/report.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { withoutValues } from '../../../values/outage/vocabulary.ts'
import type { Period } from '../../../values/periods/period.ts'
import { statedPeriods } from '../../../values/periods/stated.ts'
import { DAY_MS, HOUR_MS, lengthAsTyped } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { targetsIn } from '../../../values/values.ts'
import { readBudgetQuestion } from './budget-question.ts'

const LIMITS_SLO = /\b(?:only|applies|counts?|covers?|measured)\b/i
/** Beside one of these, the hours may be those that don't count. */
const LEAVES_OUT = words('outside except excluding excluded apart minus not don doesn maintenance')

const scheduleIn = ({ hours, maintenance }: StatedHours, zone: string): Schedule => ({
  zone,
  weeks: [{ since: 0, hours, maintenance }],
  holidays: [],
})

/** The instants from and to which a window such as "30d" or "March" runs, with its service hours. A rolling window ends now. */
function stretchOf(window: string, stated: StatedHours, clock: Clock): Scheduled & { isFixed: boolean } {
  const schedule = scheduleIn(stated, clock.zone)
  const days = daysOf(absoluteWindowName(window, clock).replace(/@.*/, ''))
  const midnight = (day: Temporal.PlainDate): Ms => day.toZonedDateTime(clock.zone).epochMilliseconds
  if (days) return { from: midnight(days.first), to: midnight(days.next), schedule, isFixed: true }
  const to = clock.now.epochMilliseconds
  return { from: to - 1000 * windowSeconds(window), to, schedule, isFixed: false }
}

/** The least and the most service time that a window can hold. They differ if that depends on the weekday on which a rolling one starts. */
function countedRange(stretch: ReturnType<typeof stretchOf>, stated: StatedHours): readonly [least: Ms, most: Ms] {
  if (stretch.isFixed) return [countedLength(stretch), countedLength(stretch)]
  const length = stretch.to - stretch.from
  const schedule = scheduleIn(stated, 'UTC')
  const weeks = Math.floor(length / (7 * DAY_MS))
  const byFirstDay = Array.from({ length: 7 }, (_, day) =>
    countedBetween(day * DAY_MS, day * DAY_MS + (length % (7 * DAY_MS)), schedule),
  )
  const whole = weeks * countedBetween(0, 7 * DAY_MS, schedule)
  const most = whole + Math.max(...byFirstDay)
  // "A day" means one on which there's service.
  return [length === DAY_MS ? most : whole + Math.min(...byFirstDay), most]
}

/** The outages of a calculation's call. The call has no day for a bare length, so "20 minutes on Monday" gets its day from the text. */
function outagesOf({ call }: Candidate, text: string, clock: Clock): readonly Outage[] {
  const outages = (call.raw.outages && unlessRefused(() => readOutages(call.raw.outages ?? '', clock))) || []
  const { outages: reported } = readReport(text, clock, targetsIn(text))
  return outages.map((outage, at) => {
    const { day, seconds } = reported[at] ?? {}
    return day && seconds === outage.seconds ? { day, ...outage } : outage
  })
}

/**
 * Cuts a calculation's outages down to their time within the service hours, and adds a note on what's left out. Outages without a day
 * stay as they are. Undefined if the words don't settle which part counts.
 */
function withCountedOutages(
  candidate: Candidate,
  stated: StatedHours,
  stretch: Scheduled,
  outages: readonly Outage[],
  clock: Clock,
) {
  const typedOutages = candidate.call.raw.outages ?? ''
  const dated = outages.filter(({ day, from }) => (day ?? from) !== undefined)
  // A colon means a time of day, which may lie outside the hours. A bare length counts in full.
  if (dated.length === 0) return typedOutages.includes(':') ? undefined : { candidate, note: '' }
  if (!stated.isPlaced || dated.length < outages.length || candidate.call.raw.excluded) return undefined
  if (outages.some(({ running }) => running)) return undefined
  const spells = outages.map((outage) => openSpellOf(phaseOf(outage, clock)))
  const period = { ...stretch, kind: 'rolling', text: '' } as const
  const spentIn = (counted: Period): Ratio => spentBy([{ spells, failed: null }], { period: counted })
  const spent = spentIn(period)
  const always = { ...period, from: 0, to: Number.MAX_SAFE_INTEGER, schedule: undefined }
  const whole = aboutText(ratio(lengthOf(spells), 1000))
  const note = equal(spent, spentIn(always)) ? '' : ` Of the ${whole} down, I left out what's outside them.`
  const seconds = toNumber(spent)
  const question = candidate.next?.question
  const next = question && { question: { ...question, facts: { ...question.facts, outages: [{ seconds }] } } }
  const call = withArguments(candidate.call, { outages: lengthAsTyped(seconds) })
  return { candidate: { ...candidate, call, ...(next && { next }) }, note }
}

/** Reads the calculation in the rest of a message that mentions hours. False if there's none, or if the hours only say when an outage was. */
function calculationBesideHours(
  mention: BusinessHours,
  hoursClauses: readonly string[],
  text: string,
  readerContext: ReaderContext,
) {
  const isLimited = hoursClauses.some((clause) => LIMITS_SLO.test(clause))
  const stated = statedHours(mention)
  const isClockOnly = mention.limits.every(isBareRange)
  if (isClockOnly && !isLimited) return false
  const candidate = unlessRefused(() => readBudgetQuestion(mention.rest, readerContext))
  // A range on the clock alone is an outage, unless the question is what a target allows.
  const standsWithTrouble = !isLimited && !stated?.maintenance && hoursClauses.every((clause) => TROUBLE.test(clause))
  const mayBeWhen = isClockOnly || standsWithTrouble
  if (mayBeWhen && candidate?.call.form !== 'table') return false
  const isSum = targetsIn(mention.rest)[0] ?? candidate?.next?.question ?? (mention.isNamed && TROUBLE.test(text))
  return isSum && { candidate, stated, isLimited }
}

/**
 * Reads "99.9 Mon-Fri 9-17, how much downtime?" as a calculation whose window is those hours added up. Undefined if the message has no
 * service hours, or they only say when an outage was. Throws a question if their total isn't clear.
 */
export function readServiceHours(text: string, readerContext: ReaderContext): Candidate | undefined {
  const { clock } = readerContext
  const mention = businessHoursIn(text)
  if (!mention) return undefined
  const hoursClauses = text.split(/[,.;?] /).filter((clause) => businessHoursIn(clause))
  const sum = calculationBesideHours(mention, hoursClauses, text, readerContext)
  if (!sum) return undefined
  const { candidate: asked, stated, isLimited } = sum
  const otherWords = hoursClauses.map((clause) => businessHoursIn(clause)?.rest ?? '')
  const mayBeLeftOut = otherWords.flatMap(words).some((word) => LEAVES_OUT.includes(word))
  // If the hours can't be applied, the reply says so, since a figure for round the clock would be wrong.
  const unread = { call: homeCall('no-hours') }
  if (!asked || !stated || mayBeLeftOut || !restsOnWindow(asked.call) || asked.unread?.[0]) return unread
  const { window = '30d' } = asked.call.raw
  const stretch = stretchOf(window, stated, clock)
  const counted = withCountedOutages(asked, stated, stretch, outagesOf(asked, mention.rest, clock), clock)
  const [least, most] = countedRange(stretch, stated)
  if (!counted || most === 0) return unread

  const { candidate, note } = counted
  const inHours = (length: Ms): string => `${Number((length / HOUR_MS).toFixed(2))}h`
  const periods = statedPeriods(mention.rest, clock)
  const hasOtherPeriod = periods.some(({ kind }) => kind !== 'whole' || !asked.call.raw.window)
  if (hasOtherPeriod && !note) {
    const [, perDay] = countedRange({ ...stretch, from: 0, to: DAY_MS, isFixed: false }, stated)
    throw askForWindow(candidate, 'How many hours count in all?', [inHours(perDay)])
  }
  // Hours that are only mentioned in passing may not limit the SLO, so the whole window is offered too.
  const isInPassing = !isLimited && !note && otherWords.every((clause) => isRemark(clause) && !targetsIn(clause)[0])
  const isStatedForOneDay = stretch.to - stretch.from <= DAY_MS && /\d/.test(mention.words)
  const isGuess = least < most || (stated.isGuess && !isStatedForOneDay)
  if (isGuess || isInPassing) {
    const total = least < most ? `up to ${hoursText(most)}` : hoursText(most)
    const question = `How many hours count in all? With ${weekText(stated)}, it's ${total}.${note}`
    throw askForWindow(candidate, question, isInPassing ? [inHours(most), window] : [inHours(most)])
  }
  const windowNote = `I counted ${weekText(stated)}, which is ${hoursText(most)}.${note}`
  return overWindow(candidate, lengthAsTyped(Math.round(most / 1000)), windowNote)
}

/** The same calculation over another window, in its call and in what the thread remembers. `windowNote` tells the reader why. */
export function overWindow({ ask, ...candidate }: Candidate, window: string, windowNote: string): Candidate {
  const { unsure, ...question } = candidate.next?.question ?? { wanted: 'allowed', facts: {} }
  return {
    ...candidate,
    call: withArguments(candidate.call, { window }),
    ...(candidate.next && { next: { question: { ...question, facts: { ...question.facts, window } } } }),
    windowNote,
  }
}

const OF_SUM = words('how what whats downtime down budget allow allows allowed uptime availability')
const LINKS = words('for over during per in on at of and just only the a an our slo sla target please')

/** Whether a clause, without its period or its hours, is about something else than the calculation, as "we launch tomorrow" is. */
export function isRemark(clause: string): boolean {
  const contentWords = words(withoutValues(clause)).filter(
    (word) => !LINKS.includes(word) && Number.isNaN(Number(word)),
  )
  return contentWords.length > 0 && !contentWords.some((word) => OF_SUM.includes(word))
}
