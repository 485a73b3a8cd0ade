// Works out whether the SRE Workbook's burn rate alerts would have paged for an outage. It's all pure.

import { div, mul, ratio, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { pagesAfter } from '../budgets/math/alerts.ts'
import { EVERYTHING, impactRatio, lengthOf, type Spell, sizeOf } from '../record/size.ts'
import type { Budget } from '../slos/budget.ts'
import { atMeasuredImpact } from '../slos/measured/cost.ts'
import { targetAsRatio, windowDays } from '../slos/objective.ts'

/** The phases of an incident whose size is exact. A count of failed events gives their impact, if the SLO counts events. */
export function failingSpells(incident: Incident, { traffic, now, measured }: Budget): Spell[] {
  const spells = sizeOf(incident, now)
  if (measured) return spells.map((spell) => atMeasuredImpact(spell, measured))
  const length = lengthOf(spells)
  if (!traffic || incident.failed === null || length === 0) return spells
  const { n, d } = div(ratio(incident.failed), mul(traffic, ratio(length, 1000)))
  return spells.map((spell) => ({ ...spell, share: n < d ? `${n}/${d}` : EVERYTHING }))
}

/** How long after the first spell's start they would have paged, or null if never. */
export function firstPage(spells: readonly Spell[], { target, slo }: Budget): Ms | null {
  const start = spells[0]?.from ?? 0
  const errors = spells.map(({ from, to, share }) => ({
    from: ratio(from - start, 1000),
    lasts: ratio(to - from, 1000),
    errorRatio: impactRatio(share),
  }))
  const window = ratio(windowDays(slo.window) * DAY_MS, 1000)
  const after = pagesAfter({ target: targetAsRatio(target), window }, errors)
  return after ? toNumber(after) * 1000 : null
}
