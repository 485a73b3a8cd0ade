// Fills in what a calculation lacks from a saved SLO: its target and window, what it has left, and what it spent in a period.

import { type Call, type Raw, withArguments } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { possessive } from '../../../format/text.ts'
import { div, floor, most, mul, ratio, sign, toFixed, toNumber, ZERO } from '../../../math/rational.ts'
import { countedHours, type Filled, withHours } from '../../../sentences/record/counted-time.ts'
import { windowAsTyped } from '../../../slos/objective.ts'
import type { SloRow } from '../../../store/schema.ts'
import { canUseRecord } from '../../../values/asked-figure.ts'
import { DAY_MS, dayText, lengthText } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import { isBounded } from './amounts.ts'
import { requireData } from './budget-status.ts'
import { hasBegun, isUntracked, periodDowntime, type SloStatus } from './ledger.ts'
import { isMeasured } from './measured.ts'
import { countingText } from './pending/text.ts'
import { assessmentOf, holdsEitherWay } from './pending/verdict.ts'
import { loadAssessedStatus } from './remaining.ts'
import { notBegunText, usedText } from './standing.ts'
import { basisText, lateStartOf, uptimeText } from './status.ts'

/** Says whose record a figure rests on, and what is unsure about it. */
function sourceText(status: SloStatus, detail = ''): string {
  const { slo, period, clock } = status
  const isSettled = holdsEitherWay(assessmentOf(status), ({ spent }) => toNumber(spent) <= toNumber(status.spent))
  return compact([
    `That's from ${possessive(slo.name)} record ${period.text}${period.to > clock.now.epochMilliseconds ? ' so far' : ''}${detail}${countingText(status)}.`,
    isBounded(status) && 'I took all requests as failed where nobody has given a share.',
    !isSettled && `It may have spent more, as /slo ${slo.name} says.`,
  ]).join(' ')
}

/** Throws a Refusal for a period that lies ahead or before the SLO was saved, since an empty record then says nothing. */
async function loadTracked(slo: SloRow, period: string | undefined, context: Context): Promise<SloStatus> {
  const status = requireData(await loadAssessedStatus(slo, period, context))
  if (!hasBegun(status)) throw new Refusal('no-data', notBegunText(status))
  if (!isUntracked(status)) return status
  throw new Refusal(
    'no-data',
    `I have no record of ${slo.name} ${status.period.text}, because you only saved it later.`,
  )
}

/** A burn rate, or repeated outages, would otherwise start from a full budget. */
async function withBalance(call: Call, slo: SloRow, context: Context): Promise<Filled> {
  const { left, gone, spends, each, target = slo.target, window } = call.raw
  const drainsBudget = ['burn', 'rate'].includes(call.form) || each
  const hasSavedObjective = Number.parseFloat(target) === Number(slo.target) && window === windowAsTyped(slo)
  if (!drainsBudget || (left ?? gone ?? spends) || !hasSavedObjective) return { call }
  const status = await loadTracked(slo, undefined, context)
  const used = toNumber(div(status.spent, status.budget)) * 100
  const readings = [sourceText(status)]
  if (each)
    return {
      call: withArguments(call, { outages: '', used: used ? `${Number(used.toFixed(9))}% used` : '' }),
      readings,
    }
  const share = Number(Math.max(0, 100 - used).toFixed(6))
  return { call: withArguments(call, { left: sign(status.spent) === 0 ? '' : `${share}% left` }), readings }
}

/** The values of /calc sla-credit for a period. Rounding down keeps a missed tier missed, and a credit that grows in steps whole. */
export function creditValues({ availability, period }: SloStatus): Raw {
  const percent = ratio(floor(mul(most(ZERO, availability), ratio(10n ** 10n))), 10n ** 8n)
  const month = `${Math.round((period.to - period.from) / DAY_MS)}d`
  return { availability: `${toFixed(percent, 8)}%`, month, ...(period.schedule && { counted: countedHours(period) }) }
}

/** A credit gets the availability and not the downtime, which its thread would take for an outage that somebody has told. */
async function withAvailability(
  call: Call,
  slo: SloRow,
  period: string | undefined,
  context: Context,
): Promise<Filled> {
  const status = await loadTracked(slo, call.raw.month ?? period ?? 'this month', context)
  // A status has the uptime so far, which is lower.
  const isRunning = status.period.to > status.clock.now.epochMilliseconds && !isMeasured(status)
  const rest = isRunning ? ' It only holds if nothing else happens.' : ''
  return {
    call: withArguments(call, creditValues(status)),
    readings: [`${sourceText(status, `, with ${usedText(status)}`)}${rest}${basisText(status)}`],
  }
}

/** The time between failures goes by how long the service was impaired, whatever share of it. */
async function withFailures(call: Call, slo: SloRow, period: string | undefined, context: Context): Promise<Filled> {
  const status = await loadTracked(slo, period, context)
  const now = status.clock.now.epochMilliseconds
  const { length } = status.incidents.filter(({ planned }) => !planned)
  const down = periodDowntime(status.incidents, status.period, now)
  if (down === 0)
    throw new Refusal(
      'no-data',
      `${slo.name} has no downtime logged ${status.period.text}, so there's no time between failures.`,
    )
  // The time before the record begins would count as time without a failure.
  const start = lateStartOf(status)
  const passed = Math.min(status.period.to, now) - (start ?? status.period.from)
  const since = start === undefined ? '' : `, which begins on ${dayText(start, status.clock)}`
  const values = { down: lengthText(down / 1000), failures: `${length}`, period: lengthText(Math.round(passed / 1000)) }
  return {
    call: withArguments(call, values),
    readings: [
      `${sourceText(status, since)}${isMeasured(status) ? " It only has the logged incidents, and not Prometheus's errors." : ''}`,
    ],
  }
}

/**
 * Completes a calculation from an SLO's record. The call's own values always win.
 * @param period what the question is about, if the call has no option for that
 */
export async function withRecord(call: Call, slo: SloRow, context: Context, period?: string): Promise<Filled> {
  if (!canUseRecord(call)) return { call }
  if (call.form === 'sla-credit') return withAvailability(call, slo, period, context)
  if (call.form === 'repair') return withFailures(call, slo, period, context)
  const objective = { window: windowAsTyped(slo), ...(call.form !== 'rate' && { target: slo.target }) }
  return withHours(await withBalance({ ...call, raw: { ...objective, ...call.raw } }, slo, context), slo, context)
}

/** What an SLO stands for as a part of a system: its uptime in a period, or else its target. */
export const availabilityOfPart = async (slo: SloRow, period: string | undefined, context: Context): Promise<string> =>
  period === undefined ? `${slo.target}%` : uptimeText(await loadTracked(slo, period, context))
