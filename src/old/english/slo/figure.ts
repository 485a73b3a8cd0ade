// Answers a question about one figure of the saved SLOs from their record.

import { placeOf } from '../../../core/asker.ts'
import type { Call } from '../../../core/call.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { whichSlo } from '../../../sentences/record/counted-time.ts'
import { figureIntent } from '../../../sentences/record/figure-question.ts'
import { usualSlos } from '../../../slos/choose.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { availabilityOfPart, withRecord } from '../../features/slo/from-record.ts'
import type { Intent } from '../intent.ts'

/** Completes a calculation from the SLO that is meant, or asks which one that is. */
export async function calculationOn(
  name: string | undefined,
  call: Call,
  { slos, context }: ReaderContext,
  period?: string,
): Promise<Candidate> {
  const usual = usualSlos(slos, placeOf(context.asker))
  const slo = name === undefined ? (usual[1] ? undefined : usual[0]) : findName(name, slos)
  if (slo) return withRecord(call, slo, context, period)
  const which = await whichSlo(usual, async (each) => (await withRecord(call, each, context, period)).call)
  return questionCandidate(which.at('target').offering(which.choices, { call }))
}

export const FIGURE: Intent = figureIntent({ calculationOn, availabilityOfPart })
