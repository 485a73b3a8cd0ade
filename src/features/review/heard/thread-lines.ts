// Reads a thread for its causes, actions and events, and adds them to its review or offers to.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { note, ranked, withParts } from '../../../declarations/parts.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { compact, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { lastChange } from '../../../declarations/team-thread.ts'
import { plural } from '../../../format/numbers.ts'
import { partsOfReply } from '../../../replies/layout.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { checkMember } from '../channel/rows.ts'
import { addedReply, linesReply } from '../editing/save-and-reply.ts'
import {
  askAbout,
  buildOfferAnswer,
  byAuthor,
  inScope,
  MOST_TICKS,
  newProposals,
  offerEdits,
  previewBlocks,
  reviewHere,
} from '../imports/preview.ts'
import type { Review } from '../record/review.ts'
import { saveEdits } from '../record/save.ts'
import { withinLimit } from './copy.ts'
import { listen, withModelReading } from './listen.ts'

export const ADD_LINES = "Add the thread's lines"

/** Reads what is new since people last decided on the thread's lines. */
async function readLines(context: Context) {
  const here = await reviewHere(context)
  const recent = (context.overhears && (await context.asker.recent?.())) || { messages: [] }
  const { caughtUp = 0 } = context.thread
  const picked = await listen(recent, here, context)
  const hasNews = lastChange(recent.messages) > caughtUp || !here.incidents[0]
  const found = hasNews ? await withModelReading(picked, here, context) : picked
  const review = await inScope(here, found.offer, context)
  const fresh = found.offer.proposals.filter(({ at, editedAt = at }) => editedAt > caughtUp)
  const told = (found.offer.facts ?? []).filter(({ what }) => hasNews && (what !== 'heard' || !here.incidents[0]))
  const offer = { ...found.offer, ...newProposals(review, { facts: told, proposals: fresh }) }
  const read = `I read ${plural(recent.messages.length, 'message')}${recent.missing ? ", which isn't all of them" : ''}`
  return { here, review, offer, recent, read, hasNews, by: found === picked ? ('rules' as const) : ('model' as const) }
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

export const addLines = subcommand({
  about: 'Read the thread, and add its lines to the review',
  hidden: 'plumbing',
  changes: true,
  waits: true,
  options: {},
  async run(_, context): Promise<Reply> {
    await checkMember(context)
    const { review, offer, recent, read, hasNews, by } = await readLines(context)
    const nothing = (message: string): Reply => linesReply(message, 'none', [], {}, context)
    if ((recent.missing && !recent.messages[0]) || (hasNews && context.model?.failure())) {
      const retry = ranked('extra', context.answerButton(ADD_LINES, sloCall('add-lines')))
      return withParts(nothing("I couldn't read the thread for its cause and actions."), { ...retry, isKept: true })
    }
    const { own, others } = await byAuthor(withinLimit(offer, review).proposals, context.asker)
    // It only fills gaps, so the pressed figures and people's corrections stay.
    const facts = offer.facts.filter(
      (fact) =>
        fact.what === 'detected' && !fact.isInferred && review.incidents.every((it) => it.detected === undefined),
    )
    const edits = offerEdits({ facts: by === 'model' ? facts : [], proposals: own }, review)
    function checkNobodyWasFaster({ lines }: Review): void {
      const isOfThread = ({ id, author, isWorded }: ReviewLine) =>
        (author || isWorded) && !review.lines.some((it) => it.id === id)
      if (lines.some(isOfThread)) throw new Refusal('changed-since', "Somebody has just added the thread's lines.")
    }
    const thread = { caughtUp: offer.until ?? context.thread.caughtUp, settledAt: context.thread.settledAt ?? 0 }
    const reply = edits[0]
      ? addedReply(await saveEdits(review, edits, context, checkNobodyWasFaster), context, { thread })
      : nothing(others[0] ? '' : `${read}, and found no new lines for the review.`)
    const isQuoted = edits[0] && by === 'model' && !own.some(({ isWorded }) => isWorded)
    return withParts(
      reply,
      isQuoted && note('A language model picked these lines.'),
      ...(await askAbout(others, review, context)),
    )
  },
})
