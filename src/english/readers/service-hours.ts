// Reads a sum for an SLO that only counts a part of the week, such as "99.9 Mon-Fri 9-17". Those hours, added up, are its window.

import { homeCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { quoted, unlessRefused } from '../../declarations/refusal.ts'
import type { Clock } from '../../declarations/values.ts'
import { plural } from '../../format/numbers.ts'
import { businessHoursIn, weeklyHours } from '../../values/business-hours.ts'
import { absoluteWindowName, daysOf, windowSeconds } from '../../values/calendar-names.ts'
import { DAYS } from '../../values/day.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { words } from '../../values/scan/words.ts'
import { statedPeriods } from '../../values/stated-period.ts'
import { lengthText } from '../../values/time.ts'
import { targetsIn } from '../../values/values.ts'
import { readAsked } from './budget-question.ts'
import { askForWindow, isRemark, overWindow, restsOnWindow } from './window.ts'

const LIMITS_SLO = /\b(?:only|applies|counts?|covers?|measured)\b/i
/** Beside one of these, the hours may be those that don't count. */
const LEAVES_OUT = words('outside except excluding excluded apart minus not don doesn maintenance')

/** How many of a window's days count. It's a fraction if that depends on the day on which a rolling window starts. */
function countDays(open: readonly string[], window: string, clock: Clock): number {
  const span = daysOf(absoluteWindowName(window, clock).replace(/@.*/, ''))
  const length = span ? span.first.until(span.next).days : windowSeconds(window) / 86_400
  if (!span) return length === 1 ? 1 : (length * open.length) / 7
  const weekdays = Array.from({ length }, (_, at) => DAYS[(span.first.dayOfWeek - 1 + at) % 7] ?? '')
  return weekdays.filter((day) => open.includes(day)).length
}

/** Undefined if the message has no service hours, or they only say when an outage was. Throws a Refusal if their sum isn't clear. */
export function readServiceHours(text: string, readerContext: ReaderContext): Candidate | undefined {
  const { clock } = readerContext
  const found = businessHoursIn(text)
  if (!found) return undefined
  const { days, hours, isNamed, isWhole } = weeklyHours(found.words)
  const ownClauses = text.split(/[,.;?] /).filter((clause) => businessHoursIn(clause))
  const isLimited = ownClauses.some((clause) => LIMITS_SLO.test(clause))
  const isClockOnly = !days && !isNamed
  if (isClockOnly && !isLimited) return undefined
  const read = unlessRefused(() => readAsked(found.rest, readerContext))
  // A range on the clock alone is an outage, unless the question is what a target allows.
  const mayBeWhen = isClockOnly || (!isLimited && ownClauses.every((clause) => TROUBLE.test(clause)))
  if (mayBeWhen && read?.call.form !== 'table') return undefined
  const isSum = targetsIn(found.rest)[0] ?? read?.next?.question ?? (isNamed && TROUBLE.test(text))
  if (!isSum) return undefined
  const besides = ownClauses.map((clause) => businessHoursIn(clause)?.rest ?? '')
  const mayBeLeftOut = besides.flatMap(words).some((word) => LEAVES_OUT.includes(word))
  if (
    !read ||
    mayBeLeftOut ||
    !restsOnWindow(read.call) ||
    !isWhole ||
    read.unread?.[0] ||
    read.call.raw.outages?.includes(':')
  )
    return { call: homeCall('no-hours') }
  const { window = '30d' } = read.call.raw
  const count = countDays(days ?? DAYS.slice(0, 5), window, clock)
  const perDay = hours ?? (isNamed ? 8 : 24)
  const sum = `${plural(Math.ceil(count), 'day')} of ${plural(perDay, 'hour')}`
  const total = Math.ceil(count) * perDay
  const hasOtherPeriod = statedPeriods(found.rest, clock).some(({ kind }) => kind !== 'whole' || !read.call.raw.window)
  const isGuess = !Number.isInteger(count) || (!days && count > 1) || (isNamed && !hours)
  if (hasOtherPeriod) throw askForWindow(read, 'How many hours count in all?', [`${perDay}h`])
  const isInPassing = !isLimited && besides.every((clause) => isRemark(clause) && !targetsIn(clause)[0])
  const likely = isInPassing ? [`${total}h`, window] : [`${total}h`]
  if (isGuess || isInPassing)
    throw askForWindow(read, `How many hours count in all? With ${sum}, it's ${total}.`, likely)
  return overWindow(read, lengthText(Math.round(total * 3600)), `I took ${quoted(found.words)} as ${sum}.`)
}
