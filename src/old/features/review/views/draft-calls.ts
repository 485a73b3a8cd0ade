// Builds the calls that switch between a language model's draft and the text that Nines writes without a model.

import { isForCustomers, POSTMORTEM } from '../../../../assistant/drafts/readers.ts'
import { type Call, type Raw, sloCall } from '../../../../core/call.ts'
import type { Button } from '../../../../core/reply.ts'
import type { Context } from '../../../declarations/context.ts'
import { writerOf } from '../../../replies/writer.ts'
import type { Which } from '../record/find.ts'

/** Returns the call that drafts a text for this reader, or undefined if no model may write here. */
export const draftCall = (reader: string, { name, incident }: Which | Raw, context: Context): Call | undefined =>
  writerOf(context) && sloCall('write', { for: reader, name, incident })

export function draftButton(reader: string, which: Which, context: Context, label = 'Draft it'): Button | undefined {
  const call = draftCall(reader, which, context)
  return call && context.button(label, call)
}

/** Returns the call for the text that Nines writes for this reader without a model. */
export const callWithoutModel = (reader: string, which: Which): Call =>
  reader === POSTMORTEM
    ? sloCall('postmortem', { ...which })
    : sloCall('review', { ...which, part: isForCustomers(reader) ? 'customers' : 'summary' })
