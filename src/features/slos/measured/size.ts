// Gives an outage from chat the times and the impact of the one burn that fits it, so that they outlast Prometheus' own data.

import type { Figures, Incident, Phase } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Period } from '../../../values/periods/period.ts'
import { DAY_MS } from '../../../values/time.ts'
import { type Reader, sloOf } from '../../record/reader.ts'
import { extentOf } from '../../record/size.ts'
import { tryBudgets } from '../load-budget.ts'
import { hasExactTimes, matchPhases, type Reported, takenTimes } from './match.ts'
import { passedSpan } from './measure.ts'
import { BRIEF_WAIT_MS } from './series.ts'

/** An outage's phases as Prometheus shows them. Undefined unless the SLO is connected, Prometheus answers soon, and exactly one burn or gap fits. */
async function loadMatch(
  outage: Figures & Reported,
  slo: SloRow | undefined,
  reader: Reader,
  id: string | undefined,
): Promise<Phase[] | undefined> {
  if (!slo?.indicator || outage.counts !== 'yes') return undefined
  const { now } = reader
  const { startsAt, endsAt } = extentOf(outage)
  const period: Period = {
    from: startsAt - DAY_MS,
    to: Math.min(now, (endsAt ?? now) + DAY_MS),
    kind: 'rolling',
    text: '',
  }
  const [budget] = await tryBudgets(reader, [slo], { periodOf: () => period, waitMs: BRIEF_WAIT_MS })
  if (!budget?.measured) return undefined
  const evidence = { ...budget.measured, span: passedSpan(period, now), now }
  return matchPhases(outage, takenTimes(budget.incidents, id), evidence)
}

/** Corrects the figures that a model has read from chat by the one burn that fits them, if any. `id` is their incident's, if it's on the record already. */
export async function sizedByPrometheus(
  figures: Figures,
  slo: SloRow | undefined,
  reader: Reader,
  id?: string,
): Promise<Figures> {
  const phases = await loadMatch({ ...figures, toldBy: 'model' }, slo, reader, id)
  return phases ? { ...figures, phases } : figures
}

/** An unconfirmed incident's phases as its card shows them. Times that people have stated exactly stay. */
export async function phasesAsMeasured(incident: Incident, reader: Reader): Promise<readonly Phase[]> {
  if (incident.isLogged || hasExactTimes(incident)) return incident.phases
  return (await loadMatch(incident, sloOf(incident, reader), reader, incident.id)) ?? incident.phases
}
