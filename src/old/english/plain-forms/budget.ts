// How the half that keeps the record reads the plain forms for looking around the saved SLOs: which there are, what spent a budget, its chart, and the policy.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { sloOf } from '../../../sentences/thread.ts'
import { words } from '../../../values/scan/words.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { isSameSlo } from '../topic/subject.ts'
import type { Reads } from './form.ts'

/** The last answer with its incidents and chart, or else the budget of the one SLO that can be meant. */
function wholeBudget(service: string | undefined, readerContext: ReaderContext): Candidate | undefined {
  const { verdict, subject } = readerContext.thread
  const name = sloOf(service, readerContext)?.name
  const isShown = verdict && ['show', 'would'].includes(verdict.form) && verdict.raw.name === name
  // The ledger's figure would leave out what the thread has only told.
  const isTold = subject?.told[0] && subject.slo && isSameSlo(name, subject.slo, readerContext)
  const budget = isTold ? sloCall('measure', { what: 'left' }) : sloCall('show', { name })
  return name ? { call: isShown ? verdict : budget, wantsWorking: true } : undefined
}

/** Undefined unless Prometheus can show an outage, and neither the words nor the last answer point to the budget instead. */
function outageGraph(service: string | undefined, { text }: Message, readerContext: ReaderContext): Call | undefined {
  const { slos, thread } = readerContext
  const slo = findName(sloOf(service, readerContext)?.name ?? '', slos)
  const isMeasured = slo ? slo.indicator : slos.some(({ indicator }) => indicator)
  const isOfOutage = isReview(thread) || thread.shown?.incident || !(thread.verdict ?? service)
  return isMeasured && isOfOutage && !words(text).includes('budget') ? sloCall('graph', { name: service }) : undefined
}

export const BUDGET_READS: Reads = {
  'show me a chart': ({ service }, message, readerContext) =>
    outageGraph(service, message, readerContext) ??
    wholeBudget(service, readerContext) ??
    homeCall('help-entry', { ids: 'chart' }),
  'why is it so low?'({ service }, _, readerContext) {
    const { answered, verdict } = readerContext.thread
    if (!verdict) return service ? wholeBudget(service, readerContext) : undefined
    const all = answered === 'slos' ? sloCall('incidents', { period: verdict.raw.period }) : undefined
    return wholeBudget(service, readerContext) ?? all
  },
}
