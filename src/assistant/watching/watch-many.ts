// Starts the watches of several channels and patterns at once, each as its own order would.

import type { Context } from '../../core/context.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStoreDown } from '../../store/errors.ts'
import { BECAUSE } from './reasons.ts'
import { openScope, type Scope } from './scope.ts'
import { cannot, startWatch } from './start-watch.ts'
import { isPattern } from './watch.ts'

export interface WatchOutcome {
  readonly source: FoundChannel
  /** A watch that is `queued` gets its notice within minutes, and nothing is read before that. */
  readonly state: 'on' | 'queued' | 'failed'
  /** A sentence on why it has failed. */
  readonly why?: string
}

async function tryWatch(source: FoundChannel, isQueued: boolean, scope: Scope): Promise<WatchOutcome> {
  try {
    await startWatch(source, scope, { isQueued })
    return { source, state: isQueued ? 'queued' : 'on' }
  } catch (error) {
    if (isStoreDown(error) || error instanceof TypeError) throw error
    const why = error instanceof Refusal ? error.message : `That didn't work, because ${BECAUSE.platform}.`
    return { source, state: 'failed', why }
  }
}

/** One channel's failure doesn't stop the others. The caller checks that a member asks. */
export async function watchMany(sources: readonly FoundChannel[], context: Context): Promise<WatchOutcome[]> {
  const watcher = context.messageReader?.watcher
  const scope = watcher?.isOn && (await openScope(context, watcher))
  if (!scope) throw cannot("I can't watch channels here.")
  const { noticesAMinute = Number.POSITIVE_INFINITY } = scope.channels
  const outcomes: WatchOutcome[] = []
  for (const [index, source] of sources.entries())
    outcomes.push(await tryWatch(source, index >= noticesAMinute && !isPattern(source), scope))
  await scope.watcher.refresh()
  return outcomes
}
