// Gives the form to a sentence that only sets service hours, a weekly window or holidays. Its times would otherwise pass for an outage.

import { defined, type Raw, sloCall } from '../../declarations/call.ts'
import { type Message, NAME } from '../../declarations/message.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { businessHoursIn, hasRange } from '../../values/business-hours.ts'
import { readSpans, spansText } from '../../values/hours/spans.ts'
import { type ToldHours, toldHours } from '../../values/hours/told.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { isStop, words } from '../../values/scan/words.ts'
import { hasOtherRhythm, readDays } from '../../values/schedule.ts'
import { valuesIn } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { LIMITS_SLO } from '../readers/service-hours.ts'

const SETS = wordSet('set add change save remember exclude make')
const OF_SCHEDULE = wordSet('window windows hours slo sla')
const HOLIDAYS = wordSet('holiday holidays')
const REPEATS = wordSet('every each daily nightly weekly monthly recurring regular')
/** These tell of something that has happened, or of one date. */
const ONCE = wordSet('was were went had been did overran ran took lasted today tonight tomorrow yesterday this next')
/** A question of only these words asks what the form shows. */
const ASKS_FOR_IT = wordSet(`${NAME} s what when which service business hours maintenance window windows holidays`)

const hasWord = (text: string, set: ReadonlySet<string>): boolean => words(text).some((word) => set.has(word))

/** The window in a sentence about maintenance. It's empty if the words aren't a weekly one, such as "every first Sunday". */
function maintenanceIn({ text }: Message): Raw | undefined {
  const said = text.replace(/[.!]$/, '').split(' ')
  const firstDay = said.findIndex((word) => readDays(word))
  const isPlural = said[firstDay]?.toLowerCase().endsWith('days')
  const repeats = hasWord(text, REPEATS) || isPlural || (firstDay >= 0 && hasWord(text, OF_SCHEDULE))
  if (!PLANNED.test(text) || !hasRange(text) || !repeats) return undefined
  if (hasOtherRhythm(text)) return {}
  const found = businessHoursIn(text)
  const told = found && toldHours(found)
  if (told?.maintenance && told.hours) return { hours: told.hours, maintenance: told.maintenance }
  const spans = unlessRefused(() => readSpans(said.slice(Math.max(0, firstDay)).join(' ')))
  const maintenance = told?.isPlaced ? (told.maintenance ?? told.hours) : spans && spansText(spans)
  return maintenance ? { maintenance } : {}
}

/** "Checkout fails daily from 2 to 3" reports trouble, and "checkout is slow in business hours" sets nothing. */
function hoursIn({ text, names }: Message): Raw | undefined {
  const found = businessHoursIn(text)
  if (!found || TROUBLE.test(found.rest) || valuesIn(found.rest).some((value) => /\d/.test(value.text)))
    return undefined
  if (names.length === 0 && !hasWord(text, OF_SCHEDULE)) return undefined
  const told = toldHours(found)
  const isOrder = hasWord(text, SETS) || LIMITS_SLO.test(text)
  const saysHours = found.isNamed || words(text).includes('hours')
  if (!told || told.isGuess) return isOrder && saysHours ? {} : undefined
  return isOrder || saysHours || hasWord(text, OF_SCHEDULE) ? listsOf(told, text) : undefined
}

function listsOf({ hours, maintenance, isPlaced }: ToldHours, text: string): Raw {
  if (!isPlaced) return {}
  return defined(words(text).includes('exclude') && hours ? { maintenance: hours } : { hours, maintenance })
}

function holidaysIn({ text, names, values }: Message): Raw | undefined {
  const isOfSlo = names.length > 0 || hasWord(text, OF_SCHEDULE)
  const hasOnlyDays = values.length > 0 && values.every(({ kind }) => kind === 'day')
  return isOfSlo && hasOnlyDays && hasWord(text, HOLIDAYS) && !TROUBLE.test(text) ? {} : undefined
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
    const lists = maintenanceIn(message) ?? hoursIn(message) ?? holidaysIn(message)
    return lists && { call: sloCall('hours', { name, ...lists }) }
  },
}
