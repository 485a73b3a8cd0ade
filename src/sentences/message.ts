// Takes a message apart once for all steps, and loads what it's read against: the channel's SLOs, the clock and the thread's review.

import type { Context, ReaderContext } from '../core/context.ts'
import type { Message } from '../core/message.ts'
import { unlessStoreDown } from '../core/refusals.ts'
import { clockFor } from '../core/run/request.ts'
import type { Subject } from '../core/thread.ts'
import { openReader, type Reader, type SeenReview, sloOf, threadReview } from '../features/record/reader.ts'
import { hasSloAtHand } from '../features/slos/choose.ts'
import { hasMention, withoutMentions } from '../lib/format/mentions.ts'
import { cachePerObject } from '../lib/runtime/recent.ts'
import { within } from '../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import { withoutRecordingOffsets } from '../values/timeline/lines.ts'
import { analyse } from './analyse.ts'

export interface Scene extends ReaderContext {
  /** The thread's review, if it has an incident or a line. */
  readonly review?: SeenReview | undefined
  /** Whether words that name no SLO may be about a saved one. Seeing other teams' isn't enough for that. */
  readonly hasSlo?: boolean
  /** The store has failed, so the message is read as if nothing were saved. */
  readonly lacksStore?: boolean
}

export interface OpenMessage {
  /** "Quorum? cc @Mia" asks the same without Mia. */
  readonly message: Message
  /** For the sentences that name a person. */
  readonly withMentions: Message
  readonly scene: Scene
}

function subjectOf({ review, incidents }: SeenReview, reader: Reader): Subject {
  const names = [...new Set(incidents.map((each) => sloOf(each, reader)?.name))]
  const slo = names.length === 1 ? names[0] : undefined
  const { zone } = reader.context.thread.subject ?? {}
  return { told: [], zone, review: review.id, slo, incidents: incidents.map(({ number }) => number) }
}

async function loadFromStore(given: Context): Promise<Scene> {
  const reader = await openReader(given)
  const seen = await threadReview(reader)
  const review = seen && seen.incidents.length + seen.entries.length > 0 ? seen : undefined
  const thread = review ? { ...given.thread, subject: subjectOf(review, reader) } : given.thread
  return {
    context: { ...given, thread },
    thread,
    slos: reader.slos,
    hasSlo: hasSloAtHand(reader, review),
    clock: reader.clock,
    review,
  }
}

export async function loadScene(text: string, context: Context): Promise<Scene> {
  const { thread, library, store } = context
  // A question about a term doesn't wait for the store.
  const isTerm = !thread.about && !thread.review && library.asksMeaning(text)
  const needsStore = !isTerm && !store.isEmpty?.()
  const loaded = needsStore && (await within(STORE_TIMEOUT_MS, loadFromStore(context)).catch(unlessStoreDown))
  return loaded || { context, thread, slos: [], clock: await clockFor(text, context), lacksStore: needsStore }
}

async function open(text: string, context: Context): Promise<OpenMessage> {
  const bare = withoutRecordingOffsets(withoutMentions(text)).trim()
  const scene = await loadScene(bare, context)
  const isCommand = context.isCommand === true
  const origin = { isCommand, hasGaps: hasMention(text) }
  const message = analyse(bare, scene, origin)
  return { message, withMentions: origin.hasGaps ? analyse(text, scene, origin) : message, scene }
}

const openedIn = cachePerObject((_: Context) => new Map<string, Promise<OpenMessage>>())

export function openMessage(text: string, context: Context): Promise<OpenMessage> {
  const known = openedIn(context)
  const opened = known.get(text) ?? open(text, context)
  known.set(text, opened)
  return opened
}
