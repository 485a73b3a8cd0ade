// Gives the plain forms the readings that rest on this half's record.

import type * as shared from '../../../sentences/plain-forms/form.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'

export type PlainForm = shared.PlainForm<ReaderContext, Candidate>

/** By the first example of their forms. */
export type Reads = Readonly<Record<string, PlainForm['read']>>

export const withReads = (forms: readonly shared.PlainForm[], reads: Reads): readonly PlainForm[] =>
  forms.map((form) => ({ ...form, read: reads[form.examples[0] ?? ''] ?? form.read }))
