// Answers a calculation without a target from a saved SLO: with its budget, a what-if, or its target and balance filled in.

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Candidate, orQuestionBack } from '../../../core/grammar/candidate.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { outagesOrFailed } from '../../budgets/downtime.ts'
import { canUseRecord } from '../../budgets/missing-values.ts'
import { calculationOn, type SavedSlos } from './from-record.ts'

export interface Saved extends SavedSlos {
  /** Whether a line that names no SLO may be about a saved one. Seeing other teams' isn't enough for that. */
  readonly hasSlo: boolean
}

/** Undefined if the record has no part in it. */
export async function onSavedSlo(typed: Call, slo: SloRow | undefined, saved: Saved): Promise<Candidate | undefined> {
  const call = withoutLowTarget(typed)
  if (!(slo || saved.hasSlo) || !canUseRecord(call) || call.raw.target !== undefined) return undefined
  // "/availability checkout this month" asks how it went, and not what its target allows.
  if (slo && call.form === 'table')
    return { call: sloCall('show', { name: slo.name, period: call.raw.window, figure: 'uptime' }) }
  if (call.form === 'left') return budgetLeft(call, slo, saved)
  const filled = await orQuestionBack(() => calculationOn(slo?.name, call, saved))
  // If the record has no failures, the calculator asks for its numbers.
  if (call.form === 'repair' && filled?.ask?.code === 'no-data') return undefined
  return filled?.usedSlo && call.form === 'burn' ? rememberedAsTyped(filled, call) : filled
}

/** Without a target, the only percentage of "/budget burn 2%" is its error rate. */
function withoutLowTarget(call: Call): Call {
  const { target = '', errors } = call.raw
  const isErrorRate = call.form === 'burn' && !errors && target.endsWith('%') && Number.parseFloat(target) < 50
  return isErrorRate ? withArguments(call, { target: '', errors: target }) : call
}

async function budgetLeft(call: Call, slo: SloRow | undefined, saved: Saved): Promise<Candidate | undefined> {
  const { window: period, outages, ...others } = call.raw
  const fitsRecord = Object.keys(others).length === 0 && !isCount(outages, saved.context)
  if (fitsRecord)
    return outages ? whatIf(slo?.name, outages, period) : { call: sloCall('show', { name: slo?.name, period }) }
  const filled = slo && (await orQuestionBack(() => calculationOn(slo.name, call, saved)))
  if (!filled || call.raw.each) return filled
  return { ...filled, readings: [`That leaves out the incidents of ${slo?.name}.`] }
}

/** The record has lengths, so failed requests such as "500 of 2M" can't be added to it. */
const isCount = (outages: string | undefined, context: Context): boolean =>
  (unlessRefused(() => outagesOrFailed.read(outages ?? '', context))?.basis ?? 'time') !== 'time'

/** A command only calculates, so its outage is a what-if until somebody counts it. */
function whatIf(name: string | undefined, outages: string, period: string | undefined): Candidate {
  const count = sloCall('tell', { name, when: outages })
  const also = { question: "I haven't counted that outage.", label: 'Count it', call: count }
  return { call: sloCall('what-if', { name, another: outages, period }), also }
}

/** A follow-up on another SLO mustn't start from this one's balance. */
function rememberedAsTyped(filled: Candidate, typed: Call): Candidate {
  const { target, window } = filled.call.raw
  const about = sloCall('show', { name: filled.usedSlo })
  return { ...filled, withoutBalance: withArguments(typed, { target, window }), next: { about } }
}
