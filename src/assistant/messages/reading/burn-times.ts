// Tells a reading when the team's measured SLOs were failing, so that it doesn't keep a step as the fix while requests still failed.

import { seesWorkspace } from '../../../core/access/checks.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { compact } from '../../../core/reply.ts'
import type { Step } from '../../../core/services/prometheus.ts'
import { type Burn, findBurns } from '../../../features/prometheus/burns.ts'
import { type Indicator, parseIndicator } from '../../../features/prometheus/indicator.ts'
import { prometheusOf } from '../../../features/prometheus/prometheus.ts'
import type { ReadContext } from '../../../features/record/reader.ts'
import { objectiveToMeasure } from '../../../features/slos/measured/series.ts'
import { targetAsRatio } from '../../../features/slos/objective.ts'
import { complement, toNumber } from '../../../lib/math/rational.ts'
import type { SloRow } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import type { Said } from './items.ts'
import { minuteText } from './phases.ts'

const MOST = { slos: 4, burns: 3, waitMs: 4000 }
/** Errors only show at the next scrape, so less calm than this after a burn is no recovery. */
const CALM_MS = 2 * 60_000

const USE =
  'A step after which it went on failing for more than a few minutes is "tried", and not the fix. Use these times for nothing else.'

function burnText(burn: Burn, steps: readonly Step[], zone: string): string {
  const [from, to] = [burn.from, burn.to].map((at) => minuteText(at, zone))
  // A dead service counts no errors either.
  const after = burn.to + CALM_MS
  const hasRecovered = steps.some((step) => step.from < after && after <= step.to && step.total > 0)
  return hasRecovered ? `from ${from} until it recovered at ${to}` : `from ${from}, with no recovery seen by ${to}`
}

async function burnsLine(
  slo: SloRow,
  conversation: TimeSpan,
  zone: string,
  context: Pick<ReadContext, 'asker' | 'prometheus'>,
): Promise<string | undefined> {
  const now = context.asker.now.epochMilliseconds
  const span = { from: conversation.from - DAY_MS / 2, to: Math.min(now, conversation.to + DAY_MS / 2) }
  const steps = await prometheusOf(context, slo.workspace).steps(
    parseIndicator(slo) as Indicator,
    objectiveToMeasure(slo),
    span,
    now,
    MOST.waitMs,
  )
  const burns = findBurns(steps, toNumber(complement(targetAsRatio(slo.target))))
    .filter(({ from, to, isInGap }) => !isInGap && to > conversation.from - HOUR_MS && from < conversation.to + HOUR_MS)
    .slice(-MOST.burns)
  return (
    burns[0] &&
    `Prometheus shows ${slo.name} failing ${burns.map((each) => burnText(each, steps, zone)).join(', and ')}.`
  )
}

/** The burns around the last two days of these messages. Empty if there are none, or Prometheus doesn't answer. */
export async function burnTimesText(
  slos: readonly SloRow[],
  messages: readonly Said[],
  zone: string,
  context: Pick<ReadContext, 'asker' | 'prometheus'>,
): Promise<string> {
  const times = messages.flatMap(({ at, isToNines }) => (isToNines ? [] : at))
  if (!context.prometheus || !seesWorkspace(context.asker) || times.length === 0) return ''
  const to = Math.max(...times)
  const span = { from: Math.max(Math.min(...times), to - 2 * DAY_MS), to }
  const measured = slos.filter(({ indicator }) => indicator).slice(0, MOST.slos)
  const lines = compact(await Promise.all(measured.map((slo) => burnsLine(slo, span, zone, context).catch(unlessBug))))
  return lines[0] ? [...lines, USE].join(' ') : ''
}
