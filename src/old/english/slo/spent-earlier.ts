// Offers to log spent budget that a language model has only put into a sum. Nothing stores a sum, so later answers would be too hopeful.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import type { ScannedValue } from '../../../core/read/values.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { UNSAID } from '../../../core/subcommand.ts'
import { listText } from '../../../format/text.ts'
import { incidentLength, splitIntoPhases } from '../../../imports/flat-incident.ts'
import { questionOf } from '../../../sentences/numbers/recall.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { affectedService, hasSeveralServices, loadReview } from '../../features/review/reading.ts'

/** The lengths and the count of failures that a message states and its sum spends. */
function spentIn(sum: Call, { clauses }: Message, { clock }: ReaderContext): ScannedValue[] {
  const { failed } = questionOf(sum, clock)?.facts ?? {}
  const lengths = scan(sum.raw.outages ?? '').flatMap(({ kind, value }) => (kind === 'length' ? value : []))
  const stated = clauses.flatMap(({ values }) => values)
  return stated.filter(({ kind, value }) => (kind === 'length' ? lengths.includes(value) : value === failed))
}

/** Only asks in a review or beside a new SLO. Anywhere else, nobody expects a sum to be kept. */
export async function offerToLog(
  candidates: readonly Candidate[],
  message: Message,
  readerContext: ReaderContext,
): Promise<Candidate[]> {
  const { thread, context, clock } = readerContext
  const calls = candidates.map(({ call }) => call)
  const sum = calls.find(({ command, form }) => command === 'budget' && form === 'left')
  const opening = calls.find(({ command, form }) => command === 'slo' && ['set', 'tell', 'facts'].includes(form))
  if (!sum || message.mood === 'hypothetical' || context.asker.readOnly) return []
  const review = thread.subject && isReview(thread) ? await loadReview(thread.subject, context) : undefined
  if (!review && !opening) return []

  const recorded = (review?.incidents ?? [])
    .flatMap((incident) => [incident, ...splitIntoPhases(incident)])
    .flatMap((each) => [incidentLength(each, clock.now.epochMilliseconds) / 1000, Number(each.failed)])
  const written = calls
    .flatMap(({ raw }) => [raw.when, raw.phases, raw.length, raw.failed])
    .flatMap((text = '') => scan(text).map(({ value }) => value))
  const lost = spentIn(sum, message, readerContext).filter(({ value }) => ![...recorded, ...written].includes(value))
  if (lost.length === 0) return []

  const service = review && !hasSeveralServices(review) ? affectedService(review).name : undefined
  const name = opening?.raw.name ?? opening?.raw.service ?? message.names[0] ?? service
  const failed = lost.find(({ kind }) => kind !== 'length')?.value.toString()
  const figures = listText(lost.map(({ text }) => quoted(text)))
  const question = `I haven't logged ${figures}, so later answers won't count that. To log it, tell me its day and length, such as “Monday 10m”.`
  const ask = new Refusal('missing', question, '/slo log checkout yesterday 10m', [], 'when')
  return [{ call: sloCall('log', { name, when: UNSAID, failed }), ask }]
}
