// Refuses what can't be saved as an SLO.

import { defined, type Raw, sloCall } from '../../core/call.ts'
import { compact } from '../../core/reply.ts'
import { countText } from '../../lib/format/numbers.ts'
import { compare, mul, ratio } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { HOURS_EXAMPLE } from '../../values/hours/spans.ts'
import type { Target } from '../../values/target.ts'
import { SET_EXAMPLE } from './choose.ts'
import { latencyIn, latencyRefusal, targetToPercent } from './definition.ts'
import { businessHoursIn } from './hours/business-hours.ts'
import { setsSchedule } from './hours/change.ts'
import { NONE } from './hours/options.ts'
import { statedHours } from './hours/stated.ts'
import { weekText } from './hours/text.ts'
import { windowDays } from './objective.ts'
import { eventsPerSecond, trafficText } from './traffic.ts'

/** Throws a Refusal if the window is a latency, or has words that limit the SLO to a part of the week. It asks which hours those mean. */
export function refuseLimits(name: string, raw: Raw): void {
  const latency = latencyIn(raw.window ?? '')
  if (latency) throw latencyRefusal(name, raw, latency)
  const found = businessHoursIn(raw.window ?? '')
  if (!found) return
  const plain = { ...raw, window: found.rest.replace(/^(?:over|per|in) /i, '') }
  const stated = statedHours(found)
  const { hours, maintenance, zone } = stated ?? {}
  const question = stated
    ? `Should ${name} only count ${weekText(stated)}? For other times, give them as hours= or maintenance=.`
    : `I can't tell which times ${quoted(found.words)} are, so I haven't saved ${name} yet. Give them as hours=, maintenance= or holidays=.`
  throw new Refusal('bad-window', question, HOURS_EXAMPLE).offering(
    compact([
      stated && {
        label: 'Save it with those hours',
        call: sloCall('set', { zone, ...plain, ...defined({ hours, maintenance }) }),
      },
      { label: 'Save it for all hours', call: sloCall('set', { ...plain, hours: NONE }) },
    ]),
  )
}

/** These can't begin on a later day. */
export const changesAtOnce = ({ window, shared, traffic, service }: Raw): boolean =>
  Boolean(window || shared || traffic || service)

export const changesMoreThanTarget = (raw: Raw): boolean => changesAtOnce(raw) || setsSchedule(raw) || Boolean(raw.zone)

export function checkLeavesBudget(goal: Target): void {
  const message = '100% leaves no error budget to keep track of. Which target do you mean?'
  if (targetToPercent(goal) === '100')
    throw new Refusal('bad-target', message, SET_EXAMPLE, ['99.9', '99.99'], 'target')
}

/** The question for a count of failed events that is more than all events of the SLO's window. */
export function tooManyText(
  failed: string,
  { name, traffic, window }: Pick<SloRow, 'name' | 'traffic' | 'window'>,
): string | undefined {
  if (
    !traffic ||
    compare(ratio(Number(failed)), mul(eventsPerSecond(traffic), ratio(windowDays(window) * 86_400))) <= 0
  )
    return undefined
  return `${countText(Number(failed))} is more than ${name} has in its whole window, at ${trafficText(traffic)}. If the count is right, what's the traffic?`
}
