// Reads a thread for its causes, actions and events, and adds them to its review or offers to.

import { toSaid } from '../../../assistant/talk/reading/read.ts'
import { sloCall } from '../../../core/call.ts'
import { caveat, note, ranked, withParts } from '../../../core/parts.ts'
import type { Recent } from '../../../core/platform/history.ts'
import { Refusal } from '../../../core/refusal.ts'
import { partsOfReply } from '../../../core/replies/layout.ts'
import { compact, text } from '../../../core/reply.ts'
import { plural } from '../../../format/numbers.ts'
import { shortened } from '../../../format/text.ts'
import { checkMember } from '../../../slos/choose.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { lastChange } from '../../declarations/team-thread.ts'
import type { Thread } from '../../declarations/thread.ts'
import { addedReply, linesReply } from '../review/editing/save-and-reply.ts'
import {
  askAbout,
  buildOfferAnswer,
  byAuthor,
  type ImportPreview,
  inScope,
  MOST_TICKS,
  newProposals,
  offerEdits,
  previewBlocks,
  reviewHere,
} from '../review/imports/preview.ts'
import { saveEdits } from '../review/outages/save-edits.ts'
import { changesBetween } from '../review/record/changes.ts'
import type { Review } from '../review/record/review.ts'
import { loadSaved } from '../review/record/save.ts'
import { readForPreview, toProposal } from '../talk-reader/for-preview.ts'
import { withinLimit } from './copy.ts'
import { checkTalkSinceButton } from './later-talk.ts'
import { listen } from './listen.ts'
import { findLoggable, logButtons } from './log-buttons.ts'
import { readThread } from './thread-reading.ts'

export const ADD_LINES = "Add the thread's lines"

const readText = ({ messages, missing }: Recent): string =>
  `I read ${plural(messages.length, 'message')}${missing ? ", which isn't all of them" : ''}`

const loadRecent = async ({ overhears, asker }: Context): Promise<Recent> =>
  (overhears && (await asker.recent?.())) || { messages: [] }

/** Reads what is new since people last decided on the thread's lines. */
async function readLines(context: Context) {
  const [here, recent] = [await reviewHere(context), await loadRecent(context)]
  const { model, thread } = context
  const { caughtUp = 0 } = thread
  const hasNews = lastChange(recent.messages) > caughtUp || !here.incidents[0]
  const said = model && hasNews && recent.messages[0] && (await toSaid(recent.messages, context))
  const read = said && (await readForPreview([], said, here, model, context, model.mayWrite))
  const found: ImportPreview = read
    ? { ...read, ...(recent.missing ? { facts: [] } : { until: lastChange(recent.messages) }) }
    : (await listen(recent, here, context)).offer
  const review = await inScope(here, found, context)
  const fresh = found.proposals.filter(({ at, editedAt = at }) => editedAt > caughtUp)
  const told = (found.facts ?? []).filter(
    ({ what }) => hasNews && (!['heard', 'times'].includes(what) || !here.incidents[0]),
  )
  const offer = { ...found, ...newProposals(review, { facts: told, proposals: fresh }) }
  return { here, review, offer, recent, read: readText(recent), by: read ? ('model' as const) : ('rules' as const) }
}

export const offerLines = subcommand({
  about: 'Read the thread, and offer its lines for the review, with its outage if the review has none',
  traits: { offersLines: true },
  hidden: 'plumbing',
  waits: true,
  options: {},
  async run(_, context): Promise<Reply> {
    const { here, review, offer: whole, recent, read, by } = await readLines(context)
    const { facts, proposals } = whole
    const offer = { ...whole, proposals: proposals.slice(0, MOST_TICKS - facts.length) }
    const answer = buildOfferAnswer(offer, review, recent.messages.length, by)
    const blocks =
      facts.length + proposals.length > 0
        ? await previewBlocks(offer, review, `${read}.`, '', context)
        : [text(`${read}, and found no new lines for the review.`)]
    const mark = proposals.some(({ isWorded }) => isWorded) && note('A language model worded these lines.')
    // As a question, it stands below the receipt of the outage that was just saved.
    const parts = compact([...partsOfReply({ blocks }, 'question', 'answer'), mark])
    return { public: true, blocks: [], parts, answer, thread: { subject: here.subject } }
  },
})

const nothing = (message: string, context: Context, thread: Thread = {}): Reply =>
  linesReply(message, 'none', [], thread, context)

function notRead(context: Context): Reply {
  const retry = ranked('extra', context.answerButton(ADD_LINES, sloCall('add-lines')))
  return withParts(nothing("I couldn't read the thread for its cause and actions.", context), {
    ...retry,
    isKept: true,
  })
}

async function addPickedLines(context: Context): Promise<Reply> {
  const { review, offer, read } = await readLines(context)
  const { own, others } = await byAuthor(withinLimit(offer, review).proposals, context.asker)
  const edits = offerEdits({ proposals: own }, review)
  function checkNobodyWasFaster({ lines }: Review): void {
    const isOfThread = ({ id, author }: ReviewLine) => author && !review.lines.some((it) => it.id === id)
    if (lines.some(isOfThread)) throw new Refusal('changed-since', "Somebody has just added the thread's lines.")
  }
  const thread = { caughtUp: offer.until ?? context.thread.caughtUp, settledAt: context.thread.settledAt ?? 0 }
  const reply = edits[0]
    ? addedReply(await saveEdits(review, edits, context, { check: checkNobodyWasFaster }), context, { thread })
    : nothing(others[0] ? '' : `${read}, and found no new lines for the review.`, context)
  return withParts(reply, ...(await askAbout(others, review, context)))
}

async function addReadLines(model: Model, recent: Recent, asked: Context): Promise<Reply> {
  const reading = await readThread(model, model.mayWrite ? 'worded' : 'quoted', asked, true)
  // Somebody may have corrected the figures before the press, and the built-in reader can still see that.
  if (!reading) return checkTalkSinceButton(notRead(asked), { ...asked, model: undefined })
  const { record, review, known, context, saved, elsewhere, waiting } = reading
  const thread = { ...known, ...(!recent.missing && { caughtUp: lastChange(recent.messages) }) }
  const reply = saved
    ? addedReply(await loadSaved(saved, context), context, { thread })
    : nothing(waiting[0] ? '' : `${readText(recent)}, and found no new lines for the review.`, context, thread)
  const others = elsewhere.flatMap(({ before, after }) => changesBetween(before, after).map(({ sentence }) => sentence))
  const updates = findLoggable(review, record).filter(({ isUpdate }) => isUpdate)
  const isQuoted =
    saved?.written.added.some(({ author }) => author) && !saved.written.added.some(({ isWorded }) => isWorded)
  return withParts(
    reply,
    isQuoted && note('A language model picked these lines.'),
    others[0] && caveat(`In other reviews: ${shortened(others.join(' '), 600)}`),
    updates[0] &&
      caveat(
        "People have written other figures since. I count those until somebody updates it or says that it's right.",
      ),
    updates[0] && { ...ranked('answer', ...(await logButtons(updates, review, context))), isKept: true },
    ...(await askAbout(waiting.map(toProposal), record, context)),
  )
}

export const addLines = subcommand({
  about: 'Read the thread, and add its lines to the review',
  hidden: 'plumbing',
  changes: true,
  waits: true,
  options: {},
  async run(_, context): Promise<Reply> {
    await checkMember(context)
    const [here, recent] = [await reviewHere(context), await loadRecent(context)]
    if (recent.missing && !recent.messages[0]) return notRead(context)
    if (!recent.messages[0] && here.incidents[0]) return nothing('', context)
    if (!context.model) return addPickedLines(context)
    const hasNews = lastChange(recent.messages) > (here.incidents[0] ? (context.thread.caughtUp ?? 0) : 0)
    return hasNews
      ? addReadLines(context.model, recent, context)
      : nothing(`${readText(recent)}, and found no new lines for the review.`, context)
  },
})
