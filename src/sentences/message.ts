// Opens a message for every reader in this folder, which answers sentences without a language model.
//
// "Checkout is down" is taken apart once (analyse.ts), and gets its scene: the channel's SLOs, the clock and the thread's review.
// Then a plain form (forms/) makes the call `/slo log checkout since now` of it. Wording that no form has goes to guess/.

import type { Context, ReaderContext } from '../core/context.ts'
import { type Candidate, orQuestionBack } from '../core/grammar/candidate.ts'
import type { Message } from '../core/message.ts'
import { unlessStoreDown } from '../core/refusals.ts'
import type { Reply } from '../core/reply.ts'
import { writeFor } from '../core/run/answer.ts'
import { clockFor } from '../core/run/request.ts'
import type { AnswerTurn } from '../core/run/turn.ts'
import type { Subject } from '../core/thread.ts'
import type { Finding } from '../features/incidents/findings/finding.ts'
import { keepFindings } from '../features/incidents/findings/keep.ts'
import { openReader, type Reader, type SeenReview, sloOf, threadReview } from '../features/record/reader.ts'
import { hasSloAtHand } from '../features/slos/choose.ts'
import { hasMention, withoutMentions } from '../lib/format/mentions.ts'
import { cachePerObject } from '../lib/runtime/recent.ts'
import { within } from '../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import { withoutRecordingOffsets } from '../values/timeline/lines.ts'
import { analyse } from './analyse.ts'

export interface Scene extends ReaderContext {
  /** The thread's review, if it has an incident or an entry. */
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

/** What a thread with this review is about: its incidents' numbers, and their SLO if they share one. */
function subjectOf({ review, incidents }: SeenReview, reader: Reader): Subject {
  const names = [...new Set(incidents.map((incident) => sloOf(incident, reader)?.name))]
  const slo = names.length === 1 ? names[0] : undefined
  const { zone } = reader.context.thread.subject ?? {}
  return { told: [], zone, review: review.id, slo, incidents: incidents.map(({ number }) => number) }
}

async function loadFromStore(context: Context): Promise<Scene> {
  const reader = await openReader(context)
  const seen = await threadReview(reader)
  const review = seen && seen.incidents.length + seen.entries.length > 0 ? seen : undefined
  const thread = review ? { ...context.thread, subject: subjectOf(review, reader) } : context.thread
  return {
    context: { ...context, thread },
    thread,
    slos: reader.slos,
    hasSlo: hasSloAtHand(reader, review),
    clock: reader.clock,
    review,
  }
}

/** Loads the SLOs and the review that a message is read against. If the store is slow or down, it's read as if nothing were saved. */
async function loadScene(text: string, context: Context): Promise<Scene> {
  const { thread, library, store } = context
  // A question about a term doesn't wait for the store.
  const isTerm = !thread.about && !thread.review && library.asksMeaning(text)
  const needsStore = !isTerm && !store.isEmpty?.()
  const loaded = needsStore && (await within(STORE_TIMEOUT_MS, loadFromStore(context)).catch(unlessStoreDown))
  return loaded || { context, thread, slos: [], clock: await clockFor(text, context), lacksStore: needsStore }
}

async function loadAndAnalyse(text: string, context: Context): Promise<OpenMessage> {
  const bare = withoutRecordingOffsets(withoutMentions(text)).trim()
  const scene = await loadScene(bare, context)
  const origin = { isCommand: context.isCommand === true, hasGaps: hasMention(text) }
  const message = analyse(bare, scene, origin)
  return { message, withMentions: origin.hasGaps ? analyse(text, scene, origin) : message, scene }
}

const openedIn = cachePerObject((_: Context) => new Map<string, Promise<OpenMessage>>())

/** Analyses a message and loads its scene. Every step that asks for the same text gets the same result. */
export const openMessage = (text: string, context: Context): Promise<OpenMessage> =>
  openedIn(context).getOrInsertComputed(text, () => loadAndAnalyse(text, context))

/** One way to read a message. Undefined if the message isn't for this step. It may throw a Refusal, which is then the question back. */
export type Step = (text: string, context: Context) => Candidate | undefined | Promise<Candidate | undefined>

/** Tries the steps in order. The first one that makes a call of the message wins. */
export async function readByFirstStep(
  steps: readonly Step[],
  text: string,
  context: Context,
): Promise<Candidate | undefined> {
  for (const step of steps) {
    const candidate = await orQuestionBack(() => step(text, context))
    if (candidate) return candidate
  }
  return undefined
}

/** Saves what a message states before it's answered, so that the answer counts it. Resolves to the confirmation, if there is one. */
export const saveBeforeAnswering = async (
  findings: readonly Finding[],
  text: string,
  turn: AnswerTurn,
): Promise<Reply | undefined> =>
  findings.length > 0 ? writeFor(text, (context) => keepFindings(findings, context), turn) : undefined
