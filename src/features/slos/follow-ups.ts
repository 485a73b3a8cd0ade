// Works out what a thread remembers of an answer from the record, so that "and last month?" can ask it again.

import { type Call, sloCall } from '../../core/call.ts'
import type { Reply } from '../../core/reply.ts'
import type { Thread } from '../../core/thread.ts'

const ASKED_AGAIN: readonly Call['form'][] = ['show', 'deploy', 'needs-freeze', 'incidents', 'burns', 'what-if']
/** The record has taken over, so an earlier sum mustn't answer for it. */
const NO_SUM: Thread = { question: undefined, calculation: undefined, subject: undefined }

export function rememberRecord(call: Call, { answer, thread }: Reply): Thread {
  if (answer.type === 'refusal') return {}
  if (thread?.review !== undefined) return { ...NO_SUM, about: undefined }
  if (call.form === 'freeze' && 'verdict' in answer)
    return { ...NO_SUM, about: sloCall('needs-freeze', { name: call.raw.name }) }
  if (!ASKED_AGAIN.includes(call.form)) return {}
  // A thread keeps nobody's words or name.
  const hasWords = call.raw.about ?? call.raw.step ?? call.raw.lead
  return { ...NO_SUM, about: hasWords ? undefined : call }
}
