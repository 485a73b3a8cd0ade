// The reader's intents and rules, with the types of the half that keeps the record.

import type * as shared from '../../sentences/intent.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'

export type Intent = shared.Intent<ReaderContext, Candidate>
export type Rule = shared.Rule<ReaderContext, Candidate>
