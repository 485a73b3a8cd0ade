// /slo catch-up: reads a thread or a transcript when asked, and offers edits for its review. A long one is read in several goes.

import { randomBytes } from 'node:crypto'
import { splitIntoItems } from '../../../assistant/talk/reading/message-items.ts'
import { MOST_EARLIER, toSaid } from '../../../assistant/talk/reading/read.ts'
import { FOR_MODEL, roomForItems, sizeForModel } from '../../../assistant/talk/reading/request.ts'
import { sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { cannotRead, type History, MOST_MESSAGES, type ThreadMessage } from '../../../core/platform/history.ts'
import type { Clock } from '../../../core/read/values.ts'
import { groupBySize } from '../../../core/replies/plain-text.ts'
import { type Block, buttons, text } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { plural } from '../../../format/numbers.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { listText } from '../../../format/text.ts'
import { shareAsRatio } from '../../../imports/flat-incident.ts'
import { freeText, oneOf } from '../../../incidents/options.ts'
import { toNumber } from '../../../math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockText, isoText } from '../../../values/time-text.ts'
import { readTranscript } from '../../../values/transcript.ts'
import type { Context } from '../../declarations/context.ts'
import type { Heard } from '../../declarations/domain/heard.ts'
import type { Model } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { fileOffer, READ_WITH_MODEL } from '../../replies/file-offer.ts'
import { itemsOf } from '../review/imports/message-quotes.ts'
import { likeliestOutage, mayBeOutage, pickedProposals, pickFor, scopeOf } from '../review/imports/picked.ts'
import {
  buildOfferAnswer,
  type ImportPreview,
  inScope,
  MOST_TICKS,
  newProposals,
  previewBlocks,
  reviewHere,
} from '../review/imports/preview.ts'
import type { Review } from '../review/record/review.ts'
import { readForPreview } from '../talk-reader/for-preview.ts'
import { loadUploadForModel, modelFailed } from './read-file.ts'

/**
 * Loads the messages to read, from a transcript or else from the thread. Throws a Refusal if neither is available.
 * @param after messages up to this time may be skipped
 */
async function loadMessages(context: Context, clock: Clock, after: Ms): Promise<History> {
  const { files, asker, readsThreads, readExport } = context
  if (files.length > 0 || !asker.history) {
    const transcripts = files.map((file) => readTranscript(file.text, clock, readExport))
    const all = transcripts.flatMap(({ messages }) => messages)
    if (all.length === 0)
      throw cannotRead(
        'I need a transcript with lines like “[14:02] Mia: errors are up”. Paste it under “catch up”, or attach it.',
      )
    // Only go on from `after` if the transcript has a message at that time. Otherwise it's another file, and is read from its start.
    const rest = all.some(({ at }) => at === after) ? all.filter(({ at }) => at >= after) : all
    const messages = rest.slice(0, MOST_MESSAGES)
    const taken = [...new Set(transcripts.flatMap((each) => each.taken ?? []))]
    return { messages, cutAt: rest.length > MOST_MESSAGES ? messages.at(-1)?.at : undefined, taken }
  }
  if (readsThreads) return asker.history(after)
  throw cannotRead(
    'Reading threads is off, so I only see messages that mention me. Whoever runs me can turn it on with NINES_READ_THREADS=questions. Until then, paste the messages under “catch up”, or use Add to review on them.',
  )
}

const changedAt = ({ at, editedAt = at }: Pick<ThreadMessage, 'at' | 'editedAt'>): Ms => editedAt

interface ThreadFindings extends Pick<ImportPreview, 'facts' | 'proposals' | 'scope'> {
  readonly by: 'model' | 'rules'
  /** What the picker has found, if it had the whole thread and that tells of an outage. */
  readonly heard?: Heard | undefined
  /** The first message that the model had no room for. */
  readonly unread?: ThreadMessage | undefined
}

/**
 * Picks lines and facts from the messages, with the model if there is one that answers, and otherwise with the picker. The
 * model also gets old messages for context.
 */
async function read(
  stretch: Stretch,
  review: Review,
  model: Model | undefined,
  context: Context,
): Promise<ThreadFindings> {
  const { messages, since, after, cutAt, isPart } = stretch
  const size = (message: ThreadMessage): number => sizeForModel(splitIntoItems(message))
  const room = model ? roomForItems(model) : FOR_MODEL.request
  const fresh = messages.filter((message) => changedAt(message) > since)
  const [fitting = [], [unread] = []] = groupBySize(fresh, room, size)
  const upToThere = messages.slice(0, messages.indexOf(fitting.at(-1) as ThreadMessage) + 1)
  const earlier = await toSaid(upToThere.filter((message) => !fitting.includes(message)).slice(-MOST_EARLIER), context)
  const picked =
    model && fitting[0] && (await readForPreview(earlier, await toSaid(fitting, context), review, model, context))
  if (picked) return { ...picked, by: 'model', unread }
  const all = await itemsOf(messages)
  const found = await pickFor(all, review, context)
  // A part of a thread has neither its start nor its end for sure.
  const heard = after === 0 && cutAt === undefined && !isPart && mayBeOutage(found) ? found : undefined
  const scope = heard ? await scopeOf(all, heard, review, context) : {}
  const facts = heard ? [likeliestOutage(heard, review)] : []
  return { facts, proposals: await pickedProposals(all, found, review), by: 'rules', heard, scope }
}

const heardAnswer = ({ starts, ends, shares }: Heard) => ({
  starts: starts.map(({ at }) => isoText(at)),
  ends: ends.map(({ at }) => isoText(at)),
  shares: shares.map(({ percent }) => percent / 100),
})

function readAnswer({ facts = [] }: ThreadFindings): ReturnType<typeof heardAnswer> | undefined {
  const phases = facts.flatMap((fact) => (fact.what === 'times' ? fact.phases : []))
  const [first, last] = [phases[0], phases.at(-1)]
  const ends = last?.endsAt ? [isoText(last.endsAt)] : []
  return first && { starts: [isoText(first.startsAt)], ends, shares: [toNumber(shareAsRatio(first))] }
}

/** The messages that are read in one pass. */
interface Stretch extends History {
  /**
   * Where the messages come from. `held` is an attached transcript, stored until somebody pressed Read with the model.
   */
  readonly source: 'thread' | 'transcript' | 'held'
  /** The time at which an earlier pass stopped, or 0. */
  readonly after: Ms
  /** Nothing up to this time is proposed. */
  readonly since: Ms
}

const AGAIN: Readonly<Record<Stretch['source'], string>> = {
  thread: 'Ask again',
  transcript: 'Send it again',
  held: `Send it again and press ${READ_WITH_MODEL}`,
}

/**
 * Offers what a pass found that the review lacks, or says that there was nothing. It also records where the pass
 * stopped, so that the next one can go on from there.
 */
async function replyTo(stretch: Stretch, findings: ThreadFindings, here: Review, context: Context): Promise<Reply> {
  const { source, messages, cutAt, after, since, taken = [] } = stretch
  const { by, unread, heard, scope = {}, ...picked } = findings
  const review = await inScope(here, findings, context)
  const { facts, proposals: all } = newProposals(review, {
    ...picked,
    proposals: picked.proposals.filter((each) => changedAt(each) > since),
  })
  const proposals = all.slice(0, MOST_TICKS - facts.length)
  const next = all[proposals.length] ?? unread
  const stoppedAt = next ? (messages.findLast(({ at }) => at < next.at)?.at ?? next.at) : cutAt
  const offer: ImportPreview = {
    facts,
    proposals,
    scope,
    until: stoppedAt ?? Math.max(since, ...messages.map(changedAt)),
    hasMore: stoppedAt !== undefined && source === 'thread',
  }

  const count = messages.filter(({ at }) => at <= (stoppedAt ?? at)).length
  const answer = {
    ...buildOfferAnswer(offer, review, count, by),
    heard: heard ? heardAnswer(heard) : readAnswer(findings),
  }
  const rest =
    stoppedAt && `, but not those after ${isoText(stoppedAt).slice(0, 10)} ${clockText(stoppedAt, 'UTC')} UTC`
  const lead = `I read ${plural(count, since > 0 && after > 0 ? 'more message' : 'message')}${rest ?? (stretch.isPart ? ", which isn't all of them" : '')}`
  const hasPhases = by === 'rules' && heard?.phases && !review.incidents[0]
  const how = hasPhases ? " It sounds like it came in phases, which I can't work out, so tell me those afterwards." : ''
  const readings =
    taken.length > 0
      ? ` I took ${listText(taken)}. If that's wrong, write it out in the transcript and send it again.`
      : ''
  const goOn = stoppedAt ? ` ${AGAIN[source]}, and I'll go on from there.` : ''
  const progress = source === 'held' ? { modelUntil: stoppedAt } : { readUntil: stoppedAt ?? (after || undefined) }
  if (facts.length + proposals.length > 0)
    return {
      public: true,
      blocks: await previewBlocks(offer, review, `${lead}.`, `${readings}${how}${goOn}`, context),
      answer,
      thread: { subject: here.subject, ...progress },
    }
  return {
    blocks: [
      text(`${lead}, and found nothing new for the review.${since > 0 ? '' : how}${goOn}`),
      ...buttons([
        offer.hasMore && context.button('Read on', sloCall('catch-up')),
        since > 0 && source === 'thread' && context.button('From the start', sloCall('catch-up', { from: 'start' })),
      ]),
    ],
    answer,
    thread: progress,
  }
}

/** Stores an attached transcript from where the model last stopped, and returns the offer to let the model read it. */
async function modelOffer(review: Review, context: Context): Promise<Block[]> {
  const { modelUntil = 0 } = context.thread
  const history = await loadMessages(context, review.clock, modelUntil)
  const after = history.messages.some(({ at }) => at === modelUntil) ? modelUntil : 0
  const stretch: Stretch = { ...history, source: 'held', after, since: after }
  const id = randomBytes(9).toString('base64url')
  const { workspace, place, now } = context.asker
  // Each text is masked by itself, because JSON's escapes would hide where a secret begins and ends.
  const masked = JSON.stringify(stretch, (_, value) => (typeof value === 'string' ? maskSecrets(value) : value))
  const upload = { workspace, place, id: `transcript/${id}`, at: now.epochMilliseconds, text: masked }
  await withStore(context, ({ imports }) => imports.hold(upload))
  return fileOffer(context.button(READ_WITH_MODEL, sloCall('read-transcript', { upload: id })))
}

export const catchUpSubcommand = subcommand({
  about: 'Read this thread, and propose lines for its review',
  traits: { usesReview: true, readsTranscript: true },
  options: { from: optional(oneOf('start', ['start']), '"start" also proposes what was left out before') },
  example: '/slo catch-up',
  readsFiles: true,
  waits: true,
  async run({ from }, context): Promise<Reply> {
    const { files, model } = context
    const review = await reviewHere(context)
    const { caughtUp = 0, readUntil = 0 } = from ? {} : context.thread
    // A thread that can be read at once is read whole each time, so that edits of old messages are seen.
    const after = readUntil && Math.max(readUntil, caughtUp)
    const history = await loadMessages(context, review.clock, after)
    const decided = Math.max(after, caughtUp)
    const since = files.length === 0 || history.messages.some(({ at }) => at === decided) ? decided : 0
    const stretch: Stretch = { ...history, source: files.length > 0 ? 'transcript' : 'thread', after, since }
    const needsPress = model !== undefined && files.some(({ isPasted }) => !isPasted)
    const findings = await read(stretch, review, needsPress ? undefined : model, context)
    const reply = await replyTo(stretch, findings, review, context)
    return {
      ...reply,
      blocks: [...reply.blocks, ...(needsPress ? await modelOffer(review, context) : [])],
      thread: { ...reply.thread, ...(from && { caughtUp: undefined }) },
    }
  },
})

export const readHeldTranscript = subcommand({
  about: 'Let the language model read an attached transcript',
  hidden: 'plumbing',
  waits: true,
  options: { upload: needed(freeText, 'The file') },
  async run({ upload }, context): Promise<Reply> {
    const review = await reviewHere(context)
    const { model, content } = await loadUploadForModel(`transcript/${upload}`, context)
    const stretch: Stretch = JSON.parse(content)
    const findings = await read(stretch, review, model, context)
    if (findings.by !== 'model') throw modelFailed()
    return replyTo(stretch, findings, review, context)
  },
})
