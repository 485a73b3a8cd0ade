// Judges whether a message in a channel belongs to a review that is going on there.

import { isDeepStrictEqual } from 'node:util'
import { type Call, isDeclined } from '../../../core/call.ts'
import type { Input } from '../../../core/input.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { periodIn } from '../../../values/period.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { nameKey } from '../../../values/slo-names.ts'
import type { Asker } from '../../declarations/asker.ts'
import { type Commands, findSubcommand, hasTrait } from '../../declarations/command.ts'
import type { Thread } from '../../declarations/thread.ts'
import type { Core } from '../open/core.ts'
import { createTurn } from '../open/turns.ts'
import { readInput } from '../read/input.ts'
import { readMentioning } from '../read/mentions.ts'
import type { CallRequest } from '../turn/turn.ts'

export function unlessRefusal(error: unknown): undefined {
  if (!(error instanceof Refusal)) throw error
}

/**
 * `part` means that a message only makes sense in a review, and `foreign` that it does but names another service. `outage` means that
 * it tells of an outage, which may be the review's or a new one. A language model can answer a `question` from the review or from the
 * channel's whole record.
 */
type Relation = 'part' | 'question' | 'foreign' | 'outage' | 'none'

/** Reads a message as it would be read in this thread, without a language model. */
export async function readIn(thread: Thread, say: string, asker: Asker, core: Core): Promise<CallRequest | undefined> {
  const { context, lookups } = createTurn({ say }, asker, thread, core)
  const read = (input: Input) => readInput(input, context, lookups, core.prefix)
  const request = await readMentioning({ say }, context.commands, read).catch(unlessRefusal)
  return request && 'call' in request ? request : undefined
}

/**
 * Works out how a message relates to a review, by reading it three ways: alone, in the review, and after its author's
 * last message.
 */
export async function relationTo(
  review: Thread,
  say: string,
  asker: Asker,
  ownThread: Thread,
  core: Core,
): Promise<Relation> {
  const { commands } = core
  const [alone, inReview] = [await readIn({}, say, asker, core), await readIn(review, say, asker, core)]
  if (!alone || !inReview || /^\d/.test(alone.call.raw.incident ?? '')) return 'none'
  const isInThread = asker.conversation?.inChannel?.isInThread
  // A typed command keeps its defaults wherever it has a thread to go by.
  if (!alone.message && (isInThread || asker.thread !== undefined)) return 'none'
  const isFollowUp =
    Object.keys(ownThread).length > 0 &&
    !isDeepStrictEqual((await readIn(ownThread, say, asker, core))?.call, alone.call)
  if (isFollowUp || isOfChannel(alone.call, inReview.call, commands) || standsAlone(alone, review, commands))
    return 'none'
  if (beginsReview(say, alone.call, commands)) return alone.message ? 'outage' : 'none'
  if (alone.call.raw.outages !== undefined) {
    const { incidents = [], told = [] } = review.subject ?? {}
    return incidents.length + told.length === 0 ? 'outage' : 'none'
  }
  // The language model may understand a message that the built-in reader declines.
  const isPart =
    (isDeclined(alone.call) && core.withModel && !isInThread) || needsReview(alone, inReview.call, commands)
  if (!isPart || (core.withModel && asksAboutPeriod(inReview, commands))) return 'none'
  const isForeign = namesOtherService(alone.message?.names ?? [], review)
  const question = core.withModel && !isInThread && alone.message?.asks ? alone.message : undefined
  return relationOfPart(question, isForeign, findSubcommand(commands, inReview.call)?.changes === true)
}

/** @param question the message, if it's a question that a language model will answer */
function relationOfPart(question: Message | undefined, isForeign: boolean, isChange: boolean): Relation {
  if (question && (isForeign || namesTime(question))) return 'none'
  if (question && !isChange) return 'question'
  return isForeign ? 'foreign' : 'part'
}

/** As in "three lines on how June is going". A language model answers that from the channel's whole record. */
const asksAboutPeriod = ({ call, message }: CallRequest, commands: Commands): boolean =>
  !findSubcommand(commands, call)?.changes && periodIn(message?.unquotedText ?? '')?.period !== undefined

/** A question that names a day or a period says by itself what it's about. */
const namesTime = ({ period, unquotedText }: Message): boolean =>
  period !== undefined || chatValuesIn(unquotedText).some(({ kind }) => kind === 'day')

/** The channel's answers count its unlogged reviews anyway. */
const isOfChannel = (alone: Call, inReview: Call, commands: Commands): boolean =>
  hasTrait(commands, alone, 'ignoresReview') ||
  (hasTrait(commands, alone, 'isOverview') && (inReview.raw.what ?? 'left') === 'left')

function namesOtherService(names: readonly string[], { subject }: Thread): boolean {
  const own = subject?.slo ?? subject?.service
  return (
    own !== undefined &&
    !subject?.hasOthers &&
    names.length > 0 &&
    names.every((name) => nameKey(name) !== nameKey(own))
  )
}

/**
 * Whether a message reports an outage and says which. It then finds its incident by itself, if the channel has that. A review that
 * still lacks its outage may be waiting for just this report.
 */
export function standsAlone({ call, message }: CallRequest, review: Thread, commands: Commands): boolean {
  const { raw } = call
  if (!message || !hasTrait(commands, call, 'identifiesOutage')) return false
  const names = compact([raw.name ?? raw.service, ...(raw.doubts?.includes('"service"') ? [message.name] : [])])
  if (namesOtherService(names, review)) return true
  const { incidents = [], told = [] } = review.subject ?? {}
  const isPlaced =
    (raw.day ?? raw.incident) !== undefined || (message.names[0] && (raw.start ?? raw.when) !== undefined)
  return !hasTrait(commands, call, 'supposesOutage') && Boolean(isPlaced) && incidents.length + told.length > 0
}

function needsReview({ call, ask, message }: CallRequest, inReview: Call, commands: Commands): boolean {
  // Alone, "actually it started at 13:30" would begin a review, with nothing to correct.
  if (hasTrait(commands, inReview, 'setsFacts') && CORRECTS.test(message?.masked ?? '')) return true
  const options = findSubcommand(commands, inReview)?.options ?? {}
  if ('incident' in options || hasTrait(commands, inReview, 'usesReview')) return true
  const isUnclear = ask !== undefined || isDeclined(call) || inReview.command === 'slo'
  return isUnclear && !isDeepStrictEqual(call, inReview)
}

function beginsReview(say: string, call: Call, commands: Commands): boolean {
  const isTimeline =
    hasTrait(commands, call, 'addsLine') && call.raw.kind === 'timeline' && say.trim().split('\n').length > 2
  return isTimeline || hasTrait(commands, call, 'beginsReview')
}
