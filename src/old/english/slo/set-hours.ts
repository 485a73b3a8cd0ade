// Gives the form to a sentence that only sets service hours, a weekly window or holidays. Its times would otherwise pass for an outage.

import { defined, type Raw, sloCall } from '../../../core/call.ts'
import { type Message, NAME } from '../../../core/read/message.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { LIMITS_SLO } from '../../../sentences/readers/service-hours.ts'
import { type BusinessHours, businessHoursIn, hasRange } from '../../../values/business-hours.ts'
import { MERIDIEM } from '../../../values/clock-time.ts'
import { datesIn, qualifierIn } from '../../../values/hours/holiday-list.ts'
import { respelled } from '../../../values/hours/respell.ts'
import { readSpans, spansText } from '../../../values/hours/spans.ts'
import { bareList, type ToldHours, toldHours } from '../../../values/hours/told.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { compile } from '../../../values/scan/patterns.ts'
import { isStop, words } from '../../../values/scan/words.ts'
import { otherRhythmIn, readDays } from '../../../values/schedule.ts'
import { leadingPlace, ZONE_NAME } from '../../../values/time-zones.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Intent } from '../intent.ts'

const SETS = wordSet('set add change save remember exclude make')
const OF_SCHEDULE = wordSet('window windows hours slo sla')
/** Before a range without days, these say that it's when the SLO counts. "Only" or "set" may as well correct an outage. */
const GIVES_HOURS = wordSet('counts covers applies measured hours')
const HOLIDAYS = wordSet('holiday holidays')
const LEAVES_OUT = wordSet('not no never except exclude excluding outside without remove drop delete cancel isn aren')
const REPEATS = wordSet('every each daily nightly weekly monthly recurring regular')
/** These tell of something that has happened, or of one date. */
const ONCE = wordSet('was were went had been did overran ran took lasted today tonight tomorrow yesterday this next')
/** A question of only these words asks what the form shows. */
const ASKS_FOR_IT = wordSet(`${NAME} s what when which service business hours maintenance window windows holidays`)

const hasWord = (text: string, set: ReadonlySet<string>): boolean => words(text).some((word) => set.has(word))

/** A sentence from its first day on, if no times stand before that. The days of "every weekend from Friday 22:00" begin at Friday. */
function tailOf(text: string): string {
  const said = text.replace(/[.!]$/, '').split(' ')
  const firstDay = said.findIndex(
    (word, at) => readDays(word) && !(said[at + 1] === 'from' && readDays(said[at + 2] ?? '')),
  )
  return firstDay < 0 || hasRange(said.slice(0, firstDay).join(' ')) ? '' : said.slice(firstDay).join(' ')
}

/** That tail if every word of it is part of a list. An exception that can't be read goes along, for the option to refuse. */
function listAtEnd(text: string): string | undefined {
  const tail = tailOf(text)
  const list = unlessRefused(() => spansText(readSpans(tail)))
  return list ?? (words(businessHoursIn(tail)?.rest ?? '').includes('except') ? tail : undefined)
}

/** The zone behind a time, as in "9am-5pm New York time", and the sentence without it. */
function splitZone(text: string): { readonly zone?: string; readonly rest: string } {
  for (const { 0: time, index } of text.matchAll(compile(`\\d(?:${MERIDIEM})?(?= )`, 'gi'))) {
    const before = text.slice(0, index + time.length)
    const after = text.slice(before.length)
    const [written = ''] = compile(`^ \\(?${ZONE_NAME}\\)?`, 'i').exec(after) ?? []
    const place = leadingPlace(after)
    if (written) return { zone: written.replace(/^ \(?|\)$/g, ''), rest: before + after.slice(written.length) }
    if (place) return { zone: place.zone, rest: before + after.slice(place.length) }
  }
  return { rest: text }
}

/** The window in a sentence about maintenance. Another rhythm, such as "every third Sunday", is passed on for the option to refuse. */
function maintenanceIn(text: string): Raw | undefined {
  const said = text.replace(/[.!]$/, '').split(' ')
  const firstDay = said.findIndex((word) => readDays(word))
  const isPlural = said[firstDay]?.toLowerCase().endsWith('days')
  const repeats = hasWord(text, REPEATS) || isPlural || (firstDay >= 0 && hasWord(text, OF_SCHEDULE))
  const tail = tailOf(text)
  // "Every Sunday at 2am for two hours" is no outage, though it has no range to fill in.
  const isWeekly =
    tail !== '' && text.includes(`every ${tail}`) && chatValuesIn(tail).some(({ kind }) => kind === 'time')
  if (!PLANNED.test(text) || !(hasRange(text) || isWeekly) || !repeats) return undefined
  const rhythm = otherRhythmIn(text)
  if (rhythm) return { maintenance: rhythm }
  const found = businessHoursIn(text)
  const told = found && toldHours(found)
  if (told?.maintenance && told.hours) return { hours: told.hours, maintenance: told.maintenance }
  const maintenance = listAtEnd(text) ?? (told?.isPlaced ? (told.maintenance ?? told.hours) : undefined)
  return maintenance ? { maintenance } : {}
}

/** "Checkout fails daily from 2 to 3" reports trouble, and "checkout is slow in business hours" sets nothing. */
function hoursIn(text: string, { names }: Message): Raw | undefined {
  const found = businessHoursIn(text)
  if (!found || TROUBLE.test(found.rest) || valuesIn(found.rest).some((value) => /\d/.test(value.text)))
    return undefined
  if (names.length === 0 && !hasWord(text, OF_SCHEDULE)) return undefined
  const told = toldHours(found)
  const isOrder = hasWord(text, SETS) || LIMITS_SLO.test(text)
  const saysHours = found.isNamed || words(text).includes('hours')
  const listed = saysHours && !hasWord(text.replace(tailOf(text), ''), LEAVES_OUT) && hasRange(text) && listAtEnd(text)
  if (listed) return { hours: listed }
  const range = found.limits.find(hasRange)
  if (told?.isGuess && range && hasWord(text.slice(0, text.indexOf(range)), GIVES_HOURS)) return everyDay(found, text)
  if (!told || told.isGuess) return isOrder && saysHours ? {} : undefined
  return isOrder || saysHours || hasWord(text, OF_SCHEDULE) ? listsOf(told, text) : undefined
}

/** A range without days holds for all of them. If other words limit it, the form stays empty. */
function everyDay({ limits, isNamed }: BusinessHours, text: string): Raw {
  const isAlone = limits.length === (isNamed ? 2 : 1) && !hasWord(text.replace("n't", ' not'), LEAVES_OUT)
  return isAlone ? { hours: `daily ${bareList(limits)}` } : {}
}

function listsOf({ hours, maintenance, isPlaced }: ToldHours, text: string): Raw {
  if (!isPlaced) return {}
  return defined(words(text).includes('exclude') && hours ? { maintenance: hours } : { hours, maintenance })
}

/** A word such as "afternoon" goes along with the dates, for the option to refuse. */
function holidaysIn({ text, names, values }: Message): Raw | undefined {
  const isOfSlo = names.length > 0 || hasWord(text, OF_SCHEDULE)
  const dates = datesIn(text)
  const rest = text.replace(dates, '').replace(' from ', ' ').replace(' to ', ' ')
  const hasOnlyDays = values.length > 0 && values.every(({ kind }) => kind === 'day')
  // "Ticket closed for portal on 3 May" sets nothing.
  const isClosed = ['is closed', 'be closed', 'are closed', 're closed'].some((it) =>
    words(text).join(' ').includes(it),
  )
  if (!isOfSlo || !(isClosed || hasWord(text, HOLIDAYS)) || TROUBLE.test(text)) return undefined
  if (!dates && !hasOnlyDays) return undefined
  if (hasWord(rest, LEAVES_OUT) || (!dates && isClosed)) return {}
  const limit = qualifierIn(rest) ?? values.find(({ kind, text }) => kind !== 'day' && rest.includes(text))?.text
  return { holidays: dates ? `${dates} ${limit ?? ''}`.trim() : values.map((each) => each.text).join(', ') }
}

function asksForSchedule({ masked, names }: Message): boolean {
  const said = words(masked).filter((word) => !isStop(word))
  const isOfSchedule = said.some((word) => ['hours', 'maintenance', 'holidays'].includes(word))
  return names.length === 1 && isOfSchedule && said.every((word) => ASKS_FOR_IT.has(word))
}

export const SET_HOURS: Intent = {
  name: 'service hours or a weekly window',
  stage: 'plain',
  catches: '/slo set api 99.9 || api has a maintenance window every Sunday 02:00-04:00',
  leaves: '/slo set api 99.9 || api was down for maintenance on Sunday 02:00-04:00',
  propose(message) {
    const { text, asks, names, targets } = message
    if (text.length > LONGEST_SENTENCE || text.includes('\n') || targets[0] || hasWord(text, ONCE)) return undefined
    const name = names[1] ? undefined : names[0]
    if (
      asks &&
      !words(text)
        .slice(0, 4)
        .some((word) => SETS.has(word))
    )
      return asksForSchedule(message) ? { call: sloCall('hours', { name }) } : undefined
    // Without a day, "1000-2000" may be any two numbers.
    const { zone, rest } = splitZone(tailOf(text) ? respelled(text) : text)
    const lists = maintenanceIn(rest) ?? hoursIn(rest, message) ?? holidaysIn(message)
    return lists && { call: sloCall('hours', { name, zone, ...lists }) }
  },
}
