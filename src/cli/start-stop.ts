// Warms the service up, starts its adapters, reloads its content and shuts it down.

import { setTimeout as pause, setImmediate } from 'node:timers/promises'
import { INSIDER } from '../core/asker.ts'
import { type Adapter, Unreachable } from '../core/platform/adapter.ts'
import type { Library } from '../core/services/library.ts'
import { unmarkedText } from '../features/concepts/content/entry.ts'
import { ContentError } from '../features/concepts/content/faults.ts'
import { commands } from '../features/index.ts'
import { createQueue } from '../lib/runtime/jobs.ts'
import { TimeoutError, within } from '../lib/runtime/timeout.ts'
import { isTemporary } from '../store/errors.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import { createBot } from './bot.ts'
import { openParts } from './parts.ts'

/** V8 compiles a regular expression to machine code on its second use, so similar messages come in pairs. */
const MESSAGES = [
  'two nodes both think they are the primary',
  'we were down 47 minutes yesterday from 14:00, is our 99.9% SLO blown this month?',
  '30% of 2M requests failed today from 01:10 to 01:40, how much budget is left at three nines?',
  'can you send us a weekly report?',
  '/budget 99.9 30d 47m',
  '/availability 99.95',
]
const REVIEW = [
  '09:02 errors start\n09:10 paged\n09:49 recovered',
  'so the cause was a full disk, and we fixed it by adding space',
  'actually it started at 09:05, and about a third of requests failed',
  'how do we prevent that?',
]

/** Without these, the first answer of all would take seconds. */
export const FIRST_MESSAGES = [...MESSAGES, ...REVIEW]

const MOST_SYMPTOMS = 60

/** Each command's examples, and symptoms for the library. They only make a busy bot's first seconds faster. */
export function laterMessages({ concepts }: Library): string[] {
  const symptoms = concepts
    .flatMap(({ looksLike: [first] }) => (first ? unmarkedText(first) : []))
    .slice(0, MOST_SYMPTOMS)
  return [...commands.flatMap(({ examples }) => examples), ...symptoms]
}

/**
 * Answers made-up messages with a bot and a store of its own, so nothing is saved, logged or counted. The first questions open the search
 * index, unpack the models and compile hundreds of regular expressions. That blocks the process for seconds, and a platform only waits three.
 */
export async function warmUp(messages: readonly string[], library: () => Library, stop: AbortSignal): Promise<void> {
  const parts = openParts(IN_MEMORY, { library, content: [] })
  const bot = createBot({ ...parts, library, prefix: '', allowsOverrides: false })
  const asker = { ...INSIDER, workspace: '', person: '', name: '', place: '', direct: true, manager: false }
  for (const say of messages) {
    if (stop.aborted) break
    const inThread = REVIEW.includes(say) && { conversation: { id: 'review' } }
    await bot.answer({ say }, { ...asker, ...inThread, now: Temporal.Now.instant() })
    // Lets signals and real requests through.
    await setImmediate()
  }
  await parts.close()
}

type OnProblem = (message: string, error?: unknown) => void

/** A platform that's down at the start is like one that goes down later: it's retried for as long as it takes, and holds up nothing else. */
interface StartOptions {
  /** Ends the retries. */
  readonly stopping: AbortSignal
  readonly onProblem: OnProblem
  /** A retry has reached the platform. */
  readonly onLate: (name: string) => void
  /** The first wait, in milliseconds; each is twice the one before, up to a minute. */
  readonly waitMs?: number
}

const LONGEST_WAIT_MS = 60_000

/** Resolves once each has started, or is being retried in the background. Rejects with any other error, such as a ConfigError. */
export async function startAdapters(
  adapters: Readonly<Record<string, Pick<Adapter, 'start' | 'stop'>>>,
  { stopping, onProblem, onLate, waitMs = 1000 }: StartOptions,
): Promise<void> {
  async function keepTrying(name: string, adapter: Pick<Adapter, 'start' | 'stop'>): Promise<void> {
    for (let wait = waitMs; ; wait = Math.min(2 * wait, LONGEST_WAIT_MS)) {
      await pause(wait, undefined, { signal: stopping, ref: false }).catch(() => {})
      if (stopping.aborted) return
      try {
        await adapter.start()
        break
      } catch (error) {
        // The rest of the bot is running by now, so even a refused token is retried.
        onProblem(`${name} failed to start, will retry: ${(error as Error).message}`, error)
      }
    }
    if (stopping.aborted) await adapter.stop()
    else onLate(name)
  }

  await Promise.all(
    Object.entries(adapters).map(async ([name, adapter]) => {
      try {
        await adapter.start()
      } catch (error) {
        if (!(error instanceof Unreachable || isTemporary(error))) throw error
        onProblem(`${name} failed to start, will retry: ${(error as Error).message}`, error)
        void keepTrying(name, adapter)
      }
    }),
  )
}

interface ReloadOptions {
  /** Takes the content on whole, or throws and leaves all as it was: a ContentError names every fault. */
  readonly reload: () => Promise<Library>
  readonly onDone: (library: Library) => unknown
  /** `message` names every fault with file and line. */
  readonly onRefused: OnProblem
}

/** Makes a reload that never rejects. A call during a reload gets another after it, since the files may have changed. */
export function createReload({ reload, onDone, onRefused }: ReloadOptions): () => Promise<void> {
  async function reloadOnce(): Promise<void> {
    try {
      await onDone(await reload())
    } catch (error) {
      if (error instanceof ContentError) onRefused(`reload failed, keeping the old content: ${error.message}`)
      else onRefused('reload failed, keeping the old content', error)
    }
  }
  const inOrder = createQueue()
  return () => inOrder('reload', reloadOnce)
}

/** How long a stop waits for work in flight. With what follows, that's well under the ten seconds that operators give. */
const DRAIN_MS = 7000
/** How long it then waits for files and ports. */
const CLOSE_MS = 700

/** By the name that the log gives them. */
type Steps = Readonly<Record<string, () => Promise<unknown>>>

/** Runs all steps at once, and never throws. `onProblem` hears of each that fails or takes over `ms` milliseconds. */
export async function stopAll(ms: number, steps: Steps, onProblem: OnProblem): Promise<void> {
  await Promise.all(
    Object.entries(steps).map(async ([name, step]) => {
      try {
        await within(ms, Promise.try(step))
      } catch (error) {
        if (error instanceof TimeoutError) onProblem(`${name} did not end within ${ms / 1000} s`)
        else onProblem(`${name} failed to end`, error)
      }
    }),
  )
}

/** Stops what takes messages in and sends them (`first`), and then what that depends on. The process ends soon afterwards, whatever still hangs. */
export async function shutDown(first: Steps, then: Steps, onProblem: OnProblem): Promise<void> {
  await stopAll(DRAIN_MS, first, onProblem)
  await stopAll(CLOSE_MS, then, onProblem)
  // Nothing waits for this, so a program with nothing left to do is gone before.
  setTimeout(() => process.exit(), CLOSE_MS).unref()
}
