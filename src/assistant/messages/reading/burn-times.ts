// Tells a reading when the team's measured SLOs were failing, so that it doesn't keep a step as the fix while requests still failed.

import { seesWorkspace } from '../../../core/access/viewer.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { compact } from '../../../core/reply.ts'
import type { Step } from '../../../core/services/prometheus.ts'
import { type Burn, findBurns } from '../../../features/prometheus/burns.ts'
import { type Indicator, parseIndicator } from '../../../features/prometheus/indicator.ts'
import { prometheusOf } from '../../../features/prometheus/prometheus.ts'
import type { Reader } from '../../../features/record/reader.ts'
import { ownSlos } from '../../../features/slos/choose.ts'
import { objectiveToMeasure } from '../../../features/slos/measured/series.ts'
import { targetAsRatio } from '../../../features/slos/objective.ts'
import { complement, toNumber } from '../../../lib/math/rational.ts'
import type { SloRow } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { slosNamedIn } from '../../names.ts'
import { type Messages, wordsOf } from './items.ts'
import { minuteText } from './phases.ts'
import type { Shown } from './request.ts'

const MOST = { slos: 4, burns: 3, waitMs: 4000 }
/** Errors only show at the next scrape, so less calm than this after a burn is no recovery. */
const CALM_MS = 2 * 60_000

const USE =
  'A step after which it went on failing for more than a few minutes is "tried", and not the fix. Use these times for nothing else.'

/** Describes a burn for the model, as "from 2026-11-16 19:02 until it recovered at 2026-11-16 19:34". */
function burnText(burn: Burn, steps: readonly Step[], zone: string): string {
  const from = minuteText(burn.from, zone)
  const to = minuteText(burn.to, zone)
  // A dead service counts no errors either.
  const after = burn.to + CALM_MS
  const hasRecovered = steps.some((step) => step.from < after && after <= step.to && step.total > 0)
  return hasRecovered ? `from ${from} until it recovered at ${to}` : `from ${from}, with no recovery seen by ${to}`
}

/** As "Prometheus shows checkout failing from … until it recovered at …". Undefined if it had no burn around the conversation. */
async function burnsLine(slo: SloRow, conversation: TimeSpan, { context, clock }: Reader): Promise<string | undefined> {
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
    `Prometheus shows ${slo.name} failing ${burns.map((each) => burnText(each, steps, clock.zone)).join(', and ')}.`
  )
}

/** The measured SLOs to ask Prometheus about: the channel's own and the named ones, or any if there are none of those. */
function slosToMeasure({ slos: names, sloRows }: Shown, messages: Messages, { viewer }: Reader): SloRow[] {
  const slos = compact(names.map((name) => sloRows.find((slo) => slo.name === name)))
  const meant = new Set([...slosNamedIn(wordsOf(messages), slos), ...ownSlos({ slos, viewer })])
  return (meant.size > 0 ? [...meant] : slos).filter(({ indicator }) => indicator).slice(0, MOST.slos)
}

/** The burns around the last two days of a request's new messages. Empty if there are none, or Prometheus doesn't answer. */
export async function burnTimesText(shown: Shown, messages: Messages, reader: Reader): Promise<string> {
  const { prometheus, asker } = reader.context
  const times = shown.items.slice(shown.earlier).flatMap(({ at, isToNines }) => (isToNines ? [] : at))
  if (!prometheus || !seesWorkspace(asker) || times.length === 0) return ''
  const to = Math.max(...times)
  const span = { from: Math.max(Math.min(...times), to - 2 * DAY_MS), to }
  const slos = slosToMeasure(shown, messages, reader)
  const lines = compact(await Promise.all(slos.map((slo) => burnsLine(slo, span, reader).catch(unlessBug))))
  return lines[0] ? [...lines, USE].join(' ') : ''
}
