// Works out a budget with other incidents. On a connected SLO, changing one also changes the errors that were measured. It's all pure.

import type { Step } from '../../../core/services/prometheus.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { countsDuring, errorRate, overlapShare, sumOf, touches } from '../../prometheus/counts.ts'
import { STEP_MS } from '../../prometheus/indicator.ts'
import { impactRatio, type Spell, sizeOf } from '../../record/size.ts'
import { type Basis, type Budget, computeBudget, countedIn } from '../budget.ts'
import { spentBy } from '../ledger.ts'
import { withData } from '../load-budget.ts'
import { type Measured, measuredSpells } from './measure.ts'
import { troubleOf } from './trouble.ts'

/** Steps at the average traffic and without errors, from the last real one until a later time. */
function stepsUntil(end: Ms, { steps }: Measured): Step[] {
  const start = steps.at(-1)?.to ?? end
  const { total } = sumOf(steps)
  return Array.from({ length: Math.ceil((end - start) / STEP_MS) }, (_, nth) => ({
    from: start + nth * STEP_MS,
    to: start + (nth + 1) * STEP_MS,
    bad: 0,
    total: total / steps.length,
  }))
}

/** An imagined spell with the share that fails in it. */
interface Failing extends Spell {
  readonly rate: number
}

/** The spells of an imagined incident, each with its error rate. If its impact is as in the real spells (`was`), that's the rate that Prometheus measured. */
function failingIn(next: Incident, was: readonly Spell[], { steps }: Measured, now: Ms): Failing[] {
  const during = countsDuring(steps, was)
  const isAsItWas = ({ share }: Spell): boolean =>
    during.bad > 0 && was.length > 0 && was.every((each) => each.share === share)
  return sizeOf(next, now).map((spell) => ({
    ...spell,
    rate: isAsItWas(spell) ? errorRate(during) : toNumber(impactRatio(spell.share)),
  }))
}

/** A step without the errors of the spells that are gone, and with those of the imagined ones. */
function withErrors(step: Step, gone: readonly Spell[], added: readonly Failing[]): Step {
  const kept = gone.some((spell) => touches(step, spell)) ? 0 : step.bad
  const impact = added.reduce((total, spell) => total + overlapShare(step, spell) * spell.rate, 0)
  const bad = Math.max(kept, step.since === undefined ? step.total * Math.min(1, impact) : 0)
  return bad === step.bad ? step : { ...step, bad, minutes: undefined, rateNow: undefined }
}

/** Works out a budget with other incidents than the real one has. In `basis`, those that stay have to be the very same objects. */
export function computeWhatIf(real: Budget, basis: Omit<Basis, 'series'>): Budget {
  const { measured } = real
  if (!measured) return computeBudget({ ...basis, series: real.series })
  const { incidents, period, now } = basis
  const gone = countedIn(real).filter((incident) => !incidents.includes(incident))
  const added = countedIn(basis).filter((incident) => !real.incidents.includes(incident))
  const timesOf = (outages: readonly Incident[]): Spell[] =>
    measuredSpells(outages, real).filter(({ isTimed }) => isTimed)
  const failing = added.flatMap((next) =>
    failingIn(next, timesOf(gone.filter(({ id }) => id === next.id)), measured, now),
  )
  const { timed = [], untimed = [] } = Object.groupBy(failing, ({ isTimed }) => (isTimed ? 'timed' : 'untimed'))
  // Nobody knows how long today's trouble lasts, so the time after it stays without data.
  const later = now > real.now && !troubleOf(real) ? stepsUntil(now, measured) : []
  const goneTimes = timesOf(gone)
  const series = {
    indicator: measured.indicator,
    steps: [...measured.steps, ...later].map((step) => withErrors(step, goneTimes, timed)),
    imagined: {
      ids: new Set(added.map(({ id }) => id)),
      seconds: spentBy([{ spells: untimed, failed: null }], { period }),
    },
  }
  return withData(computeBudget({ ...basis, series, withTimeToCome: real.withTimeToCome ?? false }))
}
