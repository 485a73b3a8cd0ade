// Makes the calls of a translated message one after the other, and repairs a refused one.

import { callsIn, isSeveral } from '../../../declarations/call.ts'
import type { Candidate } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { drop } from '../../../declarations/question.ts'
import { hasExample } from '../../../declarations/refusal.ts'
import type { Thread } from '../../../declarations/thread.ts'
import type { Request } from '../read/input.ts'
import { type Made, withWords } from './answering.ts'
import { type Answered, type CallRequest, withNote } from './turn.ts'

/** These are questions for the asker, which the model can't answer either. */
const FOR_THE_ASKER = /^(?:missing|which.*|ambiguous-time|no-incident|.*zone.*|not-known)$/

const MOST_CALLS = 24

/** Makes the call of a request that has been read already. */
type Make = (request: Request, thread: Thread) => Promise<Answered>

/** A button with several calls is answered like a message that was translated into them. They were all shown, so nothing asks again. */
export function unpacked(request: CallRequest): CallRequest {
  const calls =
    isSeveral(request.call) && !request.ask ? callsIn(request.call.raw.calls ?? '').slice(0, MOST_CALLS) : []
  const candidates = calls.map((call) => ({ call, isCommand: true as const }))
  return candidates[0] ? { ...request, ...candidates[0], translation: { candidates } } : request
}

/** A form refused one of the call's values, which the model may have written badly. */
const isRepairable = ({ event: { code }, request }: Answered): boolean =>
  code !== undefined && !request?.ask && !FOR_THE_ASKER.test(code) && hasExample({ code })

/** Goes on after a translated message's first call, until one asks back. The model may repair one that a form refuses, and add its words. */
export async function withOtherCalls(
  first: Answered,
  context: Context,
  make: Make,
): Promise<Made & { all: Answered[] }> {
  const { request } = first
  if (!request?.translation) return { all: [first], shown: [first], isCut: false }
  const { message, scene, translation } = request
  const all: Answered[] = []
  let { thread } = context
  let { repair } = translation
  const run = (candidate: Candidate): Promise<Answered> =>
    make(drop({ act: request.act, ...candidate, message, scene, translation }) as Request, thread)
  for (const [at, candidate] of [request, ...translation.candidates.slice(1)].entries()) {
    let made = at === 0 ? first : await run(candidate)
    if (repair && isRepairable(made)) {
      const { call } = translation.candidates[at] ?? candidate
      const repaired = await repair(call, (made.outcome.reply.answer as { message?: string }).message ?? '')
      repair = undefined
      if (repaired) made = await run(repaired)
    }
    all.push(made)
    if (made.event.code) break
    thread = { ...thread, ...made.changes }
  }
  return { all, ...(await withWords(all, { ...context, thread }, run)) }
}

/** Says how the model read the words that our own parsers can't. */
export function withReadings(answered: Answered, all: readonly Answered[]): Answered {
  const readings = new Set(all.flatMap(({ request }) => request?.readings ?? []))
  return readings.size > 0 ? withNote(answered, [...readings].join(' ')) : answered
}

/** The thread's last two calls, which the next request to the model needs for a follow-up. */
export function lastCalls(all: readonly Answered[], context: Context): Thread {
  const calls = all.flatMap(({ request, event }) => {
    const line = request && context.model?.remember(request.call, context)
    return line ? `${line}${event.code ? ' (not done: Nines asked back)' : ''}` : []
  })
  return calls.length > 0 ? { calls: [...(context.thread.calls ?? []), ...calls].slice(-2) } : {}
}
