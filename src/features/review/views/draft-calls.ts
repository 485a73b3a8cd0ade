// Builds the calls that switch between a language model's draft and the text that Nines writes without a model.

import { type Call, type Raw, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Button } from '../../../declarations/reply.ts'
import { writerOf } from '../../../replies/model-words.ts'
import type { Which } from '../record/find.ts'

export const POSTMORTEM = 'postmortem'
export const MANAGERS = 'managers'
export const CUSTOMERS = 'customers'

/**
 * Whether the reader is outside the company, such as "our users in Germany" or "the status page". "Customer support" is
 * inside.
 */
export const isForCustomers = (reader: string): boolean =>
  /\b(?:(?:customer|client|user|merchant|partner|subscriber)s?|public|external|press|status ?page)\b(?![ -](?:support|success|service|care|team))/i.test(
    reader,
  )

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
