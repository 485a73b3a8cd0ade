// For /nines setup: picks the channels and patterns that sound like incidents or reviews, and starts several watches at once.

import type { Context } from '../../core/context.ts'
import type { FoundChannel } from '../../core/platform/watching.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStoreDown } from '../../store/errors.ts'
import { openScope, type Scope } from './scope.ts'
import { cannot, startWatch } from './start-watch.ts'
import { BECAUSE, fitsPattern, hasIncidentName, isPattern } from './watch.ts'

const REVIEW_NAMES = new Set(['', 'sre', 'ops', 'incident'].flatMap((of) => [`${of}review`, `${of}reviews`]))
/** The "inc-" of #inc-42. */
const BEFORE_NUMBER = /^\p{L}{2,}[-_](?=\d)/u

/** Whether a channel is named like #sre-reviews or #postmortems. #code-reviews isn't, or it would hold up every team's deploys. */
function isForReviews(name: string): boolean {
  const letters = name.toLowerCase().replace(/\P{L}/gu, '')
  return REVIEW_NAMES.has(letters) || letters.includes('postmortem')
}

export const isWorthWatching = (name: string): boolean => hasIncidentName(name) || isForReviews(name)

/**
 * Picks the channels to suggest. A pattern such as inc-* stands for numbered ones, of which a company may have hundreds and gets more every
 * week.
 * @param watchedPatterns those that are on already
 */
export function worthWatching(all: readonly FoundChannel[], watchedPatterns: readonly string[]): FoundChannel[] {
  const named = all.filter(({ name }) => isWorthWatching(name))
  const prefixes = named.flatMap(({ name }) => BEFORE_NUMBER.exec(name.toLowerCase()) ?? []).filter(hasIncidentName)
  const isWatched = (name: string): boolean => watchedPatterns.some((place) => fitsPattern(name, { place }))
  const patterns = [...new Set(prefixes)]
    .filter((prefix) => !isWatched(prefix))
    .map((prefix) => ({ place: `${prefix}*`, name: '', isIn: true }))
  // A pattern lets a quiet channel go, and reviews may be weeks apart.
  const needsOwnWatch = ({ name }: FoundChannel): boolean =>
    (isForReviews(name) && !/\d/.test(name)) ||
    !(isWatched(name) || patterns.some((pattern) => fitsPattern(name, pattern)))
  return [...named.filter(needsOwnWatch), ...patterns]
}

interface WatchOutcome {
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

/** Starts several watches, and queues those beyond the platform's limit. One failure doesn't stop the others. The caller checks that a member asks. */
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
