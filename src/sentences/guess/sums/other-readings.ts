// The reading to offer beside one with an unclear number: the same question, with that number in its likeliest place.

import { type Facts, without } from '../../../core/question.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { overlap } from '../../../values/kind.ts'
import { buildOutages } from '../../../values/outage/build.ts'
import { placeValues } from '../../../values/outage/place.ts'
import { takesOff } from '../../../values/outage/roles.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { DAY_MS, lengthAsTyped } from '../../../values/time.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { isCount, isPercent, type LabelledMessage, percentOf } from '../../sum-facts/parts.ts'

interface OtherReading {
  readonly facts: Facts
  /** For its button, if its facts would read the same as those of the first reading. */
  readonly label?: string
}

/** The message's only outage, placed on the clock by a time that is its start or its end. */
export function placedAt(time: ScannedValue, message: LabelledMessage): Outage | undefined {
  const [length, other] = message.of('outage')
  if (time.kind !== 'time' || length?.kind !== 'length' || other) return undefined
  const times = [time, length].sort((a, b) => a.from - b.from)
  const days = message.of('when').filter(({ kind }) => kind === 'day')
  const [placed] = buildOutages({ text: message.text, times, days, shares: [] }, message.clock).placed
  return placed?.problem ? undefined : placed?.outage
}

/** Places a spare count: as the part of the window that has passed, as the outage's repeats, or on the failed or the total requests. */
function withCount(value: ScannedValue, facts: Facts, message: LabelledMessage): Facts | undefined {
  const { failed, total, outages: [only, other] = [] } = facts
  const count = value.value
  const [window] = message.of('window')
  const isPartOfWindow = window?.kind === 'length' && /^\d/.test(window.text) && message.after(value).endsWith(' of ')
  // In "day 9 of 30 days", the 9 may have been taken for a burn rate.
  if (facts.burn === count && isPartOfWindow)
    return { ...without(facts, ['burn']), gone: (count * window.value) / Number.parseFloat(window.text) }
  if (only && !other && repeatsOutage(value, message)) {
    const repeated = omitUndefined({ percent: only.percent, seconds: only.seconds * count, times: count })
    return { ...facts, outages: [repeated] }
  }
  if (failed === undefined) return undefined
  if (takesOff(message.before(value))) return count < failed ? { ...facts, failed: failed - count } : undefined
  // Nearness is by ratio: beside 100 failed of 1,000,000, a count above 10,000 is added to the total.
  const isNearerToTotal = total !== undefined && count ** 2 > failed * total
  return isNearerToTotal ? { ...facts, total: total + count } : { ...facts, failed: failed + count }
}

/** Whether the time parser takes a value for how often the outage happened, as in "down 10 minutes, and that 4 times". */
export const repeatsOutage = (value: ScannedValue, { text }: LabelledMessage): boolean =>
  placeValues(text).some((each) => each.role === 'repeats' && overlap(each.value, value))

/** Places a spare length: as one more outage, or off the last one after a word such as "minus". */
function withLength(value: ScannedValue, facts: Facts, message: LabelledMessage): Facts | undefined {
  const { outages: all = [] } = facts
  const counted = message.of('outage').includes(value)
    ? all.findLast(({ seconds }) => seconds === value.value)
    : undefined
  const outages = all.filter((each) => each !== counted)
  const last = outages.at(-1)
  if (!last) return undefined
  if (!takesOff(message.before(value))) return { ...facts, outages: [...outages, { seconds: value.value }] }
  const seconds = last.seconds - value.value
  return seconds > 0
    ? { ...facts, outages: outages.with(-1, omitUndefined({ percent: last.percent, seconds })) }
    : undefined
}

/** The period that a high percentage is said of, in a clause without the outage: "20 minutes down, 99.8 last month". */
export function ownPeriodOf(value: ScannedValue, { text, parts }: LabelledMessage): ScannedValue | undefined {
  const isUptime = (value.kind === 'number' || isPercent(value)) && percentOf(value) >= LEAST_UPTIME
  if (!isUptime) return undefined
  const clause = parts.filter(({ quantity }) => {
    const between = text.slice(Math.min(quantity.to, value.to), Math.max(quantity.from, value.from))
    return !/[,;.?] | (?:and|but) /.test(between)
  })
  if (clause.some(({ role }) => role === 'outage')) return undefined
  return clause.find(({ quantity }) => quantity.kind === 'period')?.quantity
}

const LEAST_UPTIME = 90
const WEEK_SECONDS = (7 * DAY_MS) / 1000

/** The facts if a percentage was the uptime of another `period`: the outage then hit everybody, and that period isn't the window. */
function withoutUptime(period: ScannedValue, outage: Outage, facts: Facts, message: LabelledMessage): Facts {
  const outages = [omitUndefined({ ...outage, percent: undefined })]
  const lengths = [...message.of('window'), ...message.of('none')].filter(({ kind }) => kind === 'length')
  const stated = lengths.find(({ value }) => value >= WEEK_SECONDS)
  if (stated) return { ...facts, outages, window: lengthAsTyped(stated.value) }
  const hasOtherWindow = message.of('window').some((each) => each !== period)
  return { ...(hasOtherWindow ? facts : without(facts, ['window'])), outages }
}

/** The facts with an unclear value in its next likeliest role, or without it. */
function withValue(value: ScannedValue, facts: Facts, message: LabelledMessage): Facts | undefined {
  if (message.of('bill').includes(value)) return { ...facts, bill: Number(value.text.replace(/\D/g, '')) }
  if (isCount(value)) return withCount(value, facts, message)
  if (value.kind === 'period' && message.of('window').includes(value)) return without(facts, ['window'])
  if (message.of('used').includes(value)) return without(facts, ['used'])
  if (value.kind === 'length') return withLength(value, facts, message)
  const [only, other] = facts.outages ?? []
  if (!only || other) return undefined
  // The outage's day may also say which calendar month is the window.
  if (value.kind === 'day' && only.day) return { ...facts, window: `${only.day.slice(0, 7)}@${message.clock.zone}` }
  if (message.of('bad').includes(value))
    return { ...facts, outages: [omitUndefined({ ...only, percent: undefined })] }
  const isShare = isPercent(value) && value.value > 0 && value.value < 1
  return isShare ? { ...facts, outages: [{ ...only, percent: percentOf(value) }] } : undefined
}

/** The reading to offer beside one that has an unclear value, with that value in its next likeliest role. Undefined if it has none. */
export function readingWith(value: ScannedValue, facts: Facts, message: LabelledMessage): OtherReading | undefined {
  const [only, other] = facts.outages ?? []
  if (only && !other) {
    const placed = facts.window && placedAt(value, message)
    if (placed)
      return { facts: { ...facts, outages: [{ ...only, ...placed }] }, label: 'Only the time inside the window' }
    const period = ownPeriodOf(value, message)
    if (period) return { facts: withoutUptime(period, only, facts, message) }
  }
  const changed = withValue(value, facts, message)
  return changed && { facts: changed }
}
