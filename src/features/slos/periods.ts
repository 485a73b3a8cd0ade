// Reads the periods that a question about a budget names, in the zone that its SLO goes by.

import { Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { readPeriod } from '../../values/asked-period.ts'
import type { Period } from '../../values/budget-period.ts'
import { calendarName } from '../../values/calendar-names.ts'
import { calendarUnit } from '../../values/calendar-unit.ts'
import { todayOf } from '../../values/day.ts'
import { periodBefore } from '../../values/period-before.ts'
import type { Turn } from '../record/confirmation.ts'
import { keepsZone } from './hours/change.ts'
import { periodAt } from './objective.ts'

const zoneOf = (slo: SloRow, { clock }: Turn): string => (keepsZone(slo) ? slo.zone : clock.zone)

/** The period that is named, or else the SLO's own window. */
export async function periodFor(slo: SloRow, given: string | undefined, turn: Turn): Promise<Period> {
  if (given === undefined) return periodAt(slo, turn.clock.now)
  const period = await readPeriod(given, turn.context, zoneOf(slo, turn))
  if (period.from !== 0) return period
  throw new Refusal('bad-window', 'A budget needs a window. Which one?', '/slo', ['30d', 'this year'], 'period')
}

/** The two periods of a comparison. If only a past month is named, it's compared with this month, and not with the SLO's window. */
export async function comparedPeriods(
  slo: SloRow,
  given: string | undefined,
  versus: string,
  turn: Turn,
): Promise<readonly [shown: Period, other: Period]> {
  const zone = zoneOf(slo, turn)
  const named = versus.toLowerCase() === 'before' ? undefined : await periodFor(slo, versus, turn)
  const unit = named && calendarUnit(named, zone)
  const alike = unit && calendarName(unit, todayOf({ ...turn.clock, zone }))
  const shown = await periodFor(slo, given ?? (named?.kind === 'rolling' ? versus : alike), turn)
  const isSame = named?.from === shown.from && named.to === shown.to
  return [shown, named && !isSame ? named : periodBefore(shown, zone)]
}
