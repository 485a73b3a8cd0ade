// Answers a question to the ledger.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { proposerOf } from '../../../sentences/intent.ts'
import { askedOfLedger } from '../../../sentences/record/topic.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Intent } from '../intent.ts'
import { CALL_BY_TOPIC, recoveryCall } from './query-call.ts'

function readQuery(message: Message, readerContext: ReaderContext): Call | Promise<Call> | undefined {
  const asked = askedOfLedger(message, readerContext)
  if (!asked) return undefined
  if (asked.topic === 'return') return homeCall('no-forecast')
  if (asked.topic === 'saved') return sloCall('show')
  const query = { ...asked.query, readerContext }
  return asked.topic === 'recovery' ? recoveryCall(query) : CALL_BY_TOPIC[asked.topic](query)
}

export const QUERY: Intent = {
  name: 'a question to the ledger',
  stage: 'ledger',
  catches: '/slo set api 99.9 || can we deploy?',
  leaves: '/slo set api 99.9 || should we roll back?',
  propose: proposerOf(readQuery),
}
