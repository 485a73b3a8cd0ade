// Finds the budget that an incident counts against, and whether that budget's burn rate alerts would have paged for it.

import { div, mul, ratio, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { FIRST_REVISION } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/periods/period.ts'
import { DAY_MS } from '../../values/time.ts'
import { pagesAfter } from '../budgets/math/alerts.ts'
import { badNewsFor, findIncidents, type Reader, sloOf } from '../record/reader.ts'
import { EVERYTHING, impactRatio, lengthOf, type Spell, sizeOf } from '../record/size.ts'
import { type Budget, computeBudget } from '../slos/budget.ts'
import { loadBudget, tryBudget } from '../slos/load-budget.ts'
import { atMeasuredImpact } from '../slos/measured/cost.ts'
import { periodAt, targetAsRatio, windowDays } from '../slos/objective.ts'

/** Its saved SLO, or else one with an empty id that stands for its own target. Undefined if it has neither. */
export function objectiveOf(incident: Incident, reader: Reader): SloRow | undefined {
  const { workspace, place, objective, service } = incident
  if (incident.slo !== null || !objective) return sloOf(incident, reader)
  const name = service ?? ''
  return {
    workspace,
    place,
    id: '',
    key: '',
    name,
    zone: reader.clock.zone,
    shared: 0,
    setBy: '',
    since: 0,
    ...FIRST_REVISION,
    ...objective,
  }
}

/** The budget that an incident counts against, today unless a period is given. Undefined if it has no target. Today's may have a `problem`. */
export async function loadBudgetOf(incident: Incident, reader: Reader, period?: Period): Promise<Budget | undefined> {
  const slo = objectiveOf(incident, reader)
  if (!slo) return undefined
  const isSaved = slo.id !== ''
  if (isSaved) return period ? loadBudget(reader, slo, period) : tryBudget(reader, slo)
  const incidents = await findIncidents(reader, { review: incident.review, slo: null, service: incident.service })
  const badNews = await badNewsFor(reader, incidents)
  return computeBudget({
    slo,
    period: period ?? periodAt(slo, reader.clock.now),
    incidents,
    badNews,
    now: reader.now,
  })
}

/**
 * The stretches in which an incident of exact size was failing, each with its impact. That comes from Prometheus if the SLO is
 * measured, or from the count of failed events: 50 in a stretch with 200 requests is 25%.
 */
export function failingSpells(incident: Incident, { traffic, now, measured }: Budget): Spell[] {
  const spells = sizeOf(incident, now)
  if (measured) return spells.map((spell) => atMeasuredImpact(spell, measured))
  const length = lengthOf(spells)
  if (!traffic || incident.failed === null || length === 0) return spells
  const { n: numerator, d: denominator } = div(ratio(incident.failed), mul(traffic, ratio(length, 1000)))
  return spells.map((spell) => ({
    ...spell,
    share: numerator < denominator ? `${numerator}/${denominator}` : EVERYTHING,
  }))
}

/** How long after an outage's start the SLO's burn rate alerts would have paged, or null if never. */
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
