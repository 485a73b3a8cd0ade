// Picks as much of the past as one request takes, and fetches its messages.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Findings, Said } from '../../messages/reading/items.ts'
import { MOST_EARLIER } from '../../messages/reading/read.ts'
import { inOrder } from '../fetch.ts'
import { deletedKey, loadLeftOut } from '../left-out.ts'
import { readableIn } from '../readable.ts'
import type { Scope, Watched } from '../scope.ts'
import type { PastPage, Stretch, Stub } from './survey.ts'

/** So that a part's words are only minutes old, even under a rate limit. */
const MOST = { threads: 40, messages: Infinity }
const MOST_WITH_FEW_READS = { threads: 3, messages: 50 }

export interface PastPart {
  readonly stubs: readonly Stub[]
  readonly until: Ms
  readonly pickedAt: Ms
  readonly todo: Stretch[]
  readonly messages: Map<string, ThreadMessage[]>
  /** What the model has found in these of its messages, while the check before saving that has no answer. */
  readonly unsaved?: { readonly findings: Findings; readonly said: readonly Said[] }
}

/**
 * The oldest messages after `readUntil`. Those of one instant stay together. Undefined if none is left.
 * @param space in characters
 */
export function pickPart(all: readonly Stub[], readUntil: Ms, space: number, scope: Scope): PastPart | undefined {
  const most = scope.channels.hasFewReads?.(scope.workspace) ? MOST_WITH_FEW_READS : MOST
  const start = all.findIndex(({ at }) => at > readUntil)
  if (start < 0) return undefined
  const stubs: Stub[] = []
  const threads = new Set<string>()
  let size = 0
  let until = readUntil
  for (const stub of all.values().drop(start)) {
    size += stub.size
    const isFull =
      size > space || stubs.length >= most.messages || (threads.size >= most.threads && !threads.has(stub.thread))
    if (isFull && stubs.length > 0 && stub.at > until) break
    stubs.push(stub)
    threads.add(stub.thread)
    until = stub.at
  }
  const earlier = all.filter(({ thread, at }) => at <= readUntil && threads.has(thread)).slice(-MOST_EARLIER)
  const todo = [...Map.groupBy([...earlier, ...stubs], ({ thread }) => thread)].map(([thread, own]) => {
    const times = own.map(({ at }) => at)
    return { thread, from: Math.min(...times), to: Math.max(...times) }
  })
  return { stubs, until, pickedAt: scope.now, todo, messages: new Map() }
}

export function addToPart({ thread }: Stretch, page: PastPage, { messages }: PastPart): void {
  messages.set(thread, [...(messages.get(thread) ?? []), ...page.messages])
}

/** The part's messages that may go to the model right now, the oldest first. */
export async function readableOf(part: PastPart, scope: Watched): Promise<Said[]> {
  const leftOut = await loadLeftOut(scope)
  const said: Said[] = []
  for (const [nth, [thread, messages]] of [...part.messages].entries()) {
    const standing = messages.filter(({ at }) => !leftOut.has(deletedKey(at, scope)))
    said.push(...(await readableIn(standing, thread, nth + 1, scope)))
  }
  return inOrder(said).sort((a, b) => a.at - b.at)
}
