// Shows what a language model has drafted: as a file or a text, with its mark, its buttons and its JSON.

import { citationButtons, citationsToJson, sourcesText, withVersions } from '../../../assistant/documents/citations.ts'
import { withBareNames } from '../../../assistant/drafts/bare-names.ts'
import { BLOG, CUSTOMERS, isForCustomers, MANAGERS, POSTMORTEM, wantsStory } from '../../../assistant/drafts/readers.ts'
import { type ModelWords, marked, repeatCall, uncheckedText, wordsToKeep } from '../../../assistant/model-words.ts'
import type { Answer } from '../../../core/answer.ts'
import { printJson, sloCall } from '../../../core/call.ts'
import { note, ranked, withParts } from '../../../core/parts.ts'
import { markdownReply } from '../../../core/replies/markdown.ts'
import { plainBlock } from '../../../core/replies/plain-text.ts'
import { type Block, type Button, buttons, compact, heading, text } from '../../../core/reply.ts'
import { listText } from '../../../format/text.ts'
import type { Context } from '../../declarations/context.ts'
import type { Written } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import type { LastDraft } from '../../declarations/thread.ts'
import { costsOfReview, knownCosts } from '../review/cost/cost.ts'
import { NO_OUTAGE, pointerTo, type Which } from '../review/record/find.ts'
import type { Review } from '../review/record/review.ts'
import { threadAfter } from '../review/record/thread.ts'
import { callWithoutModel, draftButton } from '../review/views/draft-calls.ts'
import { postmortemGraph } from '../review/views/graph.ts'
import { loadPostmortem } from '../review/views/postmortem.ts'
import { documentText, fileName } from '../review/views/postmortem-parts.ts'
import { findRestricted } from '../review/views/restricted.ts'
import { buildReviewAnswer } from '../review/views/summary.ts'
import { unseenInReview } from '../review/wording/caveats.ts'
import { withExpiryNote } from '../review/wording/expiry-note.ts'
import { numbersText } from '../review/wording/what-happened.ts'
import { shorterWish } from './wishes.ts'

/** The file also says that a model drafted it, because people pass the file on without the chat message. */
const FILE_MARK = "Drafted by a language model from the team's review."

/** Names the values that still wait for a yes. The draft may have taken them from the thread, but Nines' figures don't count them. */
const unconfirmedText = ({ waiting }: Review): string =>
  waiting.length > 0 ? `Not in the record, because nobody has confirmed it yet: ${listText(waiting)}.` : ''

/** Whether only the asker should see the draft. A text for customers stays private until the asker shares it. */
export const isPrivateFor = (name: string, { asker }: Context): boolean => isForCustomers(name) && !asker.direct

/** A draft as it's shown. Its JSON answer is that of the text without a model, plus the draft. */
interface Shown extends Pick<ModelWords, 'title' | 'text' | 'file'> {
  readonly answer: Answer & { readonly draft: string }
}

function postmortemText(blocks: readonly Block[], written: Written): string {
  const [title, ...rest] = blocks[0]?.kind === 'heading' ? blocks : [heading('Postmortem'), ...blocks]
  return documentText([title as Block, text(compact([FILE_MARK, uncheckedText(written)]).join(' ')), ...rest])
}

/** The published text keeps its mentions, so that deleting a person's data reaches it. */
async function publishButton(written: Written, review: Review, context: Context): Promise<Button | undefined> {
  if (context.asker.isAlone) return undefined
  const restricted = written.hasSeries ? 'series' : await findRestricted(written.seen, context)
  const [first] = written.blocks
  const title = first?.kind === 'heading' ? first.text : ''
  const words: ModelWords = {
    kind: 'draft',
    title,
    text: postmortemText(written.blocks, written),
    cites: written.versions,
  }
  const what = restricted ? { restricted } : { draft: printJson(words) }
  return context.button('Publish', sloCall('publish', { ...pointerTo(review), ...what }))
}

async function asPostmortem(written: Written, review: Review, context: Context): Promise<Shown> {
  const [postmortem, blocks] = await Promise.all([
    review.incidents[0] && loadPostmortem(review, context),
    withBareNames(written.blocks, context),
  ])
  const draft = postmortemText(blocks, written)
  const numbers = numbersText(review)
  return {
    title: `Draft of the postmortem${numbers && ` for ${numbers}`}.`,
    text: draft,
    file: fileName(review, 'postmortem-draft'),
    answer: {
      ...(postmortem?.answer ?? buildReviewAnswer('summary', review, [])),
      draft,
      ...citationsToJson(written.citations),
    },
  }
}

export async function asShortText(written: Written, answer: Answer, context: Context): Promise<Shown> {
  const blocks = await withBareNames(written.blocks, context)
  const draft = blocks.map(plainBlock).join('\n\n')
  return { title: '', text: markdownReply({ blocks }), answer: { ...answer, draft } }
}

async function asText(written: Written, name: string, answer: Answer, context: Context): Promise<Shown> {
  if (!wantsStory(name)) return asShortText(written, answer, context)
  const draft = postmortemText(await withBareNames(written.blocks, context), written)
  const title = name === BLOG ? 'Draft of a postmortem for outsiders.' : `Draft for ${name}.`
  return { title, text: draft, file: 'public-postmortem.md', answer: { ...answer, draft } }
}

export const privateOffer = (name: string, show: Button | undefined): Block[] => [
  text(`Only you should see a draft for ${name} until you share it.`),
  ...buttons([show]),
]

/** The fields of the text that Nines writes for this reader without a model. */
export const answerFor = async (name: string, review: Review, context: Context): Promise<Answer> =>
  buildReviewAnswer(isForCustomers(name) ? 'customers' : 'summary', review, await costsOfReview(review, context))

/** What was asked for. */
export interface Order {
  /** Its reader. */
  readonly name: string
  readonly wishes: readonly string[]
  readonly record: Review
  /** The options by which a button finds that review again. */
  readonly which: Which
}

export const lastDraft = ({ name, wishes }: Pick<Order, 'name' | 'wishes'>, prose: string): LastDraft => ({
  reader: name,
  wishes,
  words: prose.split(/\s+/).length,
})

const shorterButton = ({ name, wishes, which }: Order, context: Context): Button | undefined =>
  context.button('Shorter', sloCall('write', { ...which, for: name, wish: shorterWish(wishes) }))

/** A text for a colleague is an answer like any other. Scripts and "shorter" still find it as a draft. */
export async function asDraft(reply: Reply, order: Order, context: Context): Promise<Reply> {
  const { words = '', documents } = reply.answer
  const fields = await answerFor(order.name, order.record, context)
  const answer = { ...fields, words, draft: words, ...(documents && { documents }) }
  const thread = {
    ...(order.record.incidents[0] && threadAfter(order.record, context)),
    ...reply.thread,
    drafted: lastDraft(order, words),
  }
  return withParts({ ...reply, answer, lookedUp: undefined, thread }, ranked('spare', shorterButton(order, context)))
}

/** @param isKept the record has the outage. Otherwise most buttons would find nothing. */
async function nextButtons(written: Written, order: Order, isKept: boolean, context: Context) {
  const { name, record, which } = order
  const ownWords = isKept && context.button('In our own words', callWithoutModel(name, which))
  if (name !== POSTMORTEM) return [ownWords, shorterButton(order, context)]
  const hasCost = isKept && knownCosts(await costsOfReview(record, context))[0]
  return [
    // Nobody has checked the figures that a reading wrote.
    isKept && !record.incidents.some(({ read }) => read) && (await publishButton(written, record, context)),
    hasCost && context.button('Show the working', sloCall('working', pointerTo(record))),
    ownWords,
    isKept && draftButton(MANAGERS, which, context, 'For managers'),
    draftButton(CUSTOMERS, which, context, 'For customers'),
  ]
}

export async function draftReply(written: Written, order: Order, context: Context): Promise<Reply> {
  const { name, record } = order
  const isKept = record.incidents.length > 0 && !record.subject.isHeard
  const isPrivate = isPrivateFor(name, context)
  const { answer, ...shown } = await (name === POSTMORTEM
    ? asPostmortem(written, record, context)
    : asText(written, name, await answerFor(name, record, context), context))
  // Under a short text for colleagues, the model's note is only for a wish that it couldn't meet.
  const isForOutsiders = isForCustomers(name)
  const remark = !isForOutsiders && (shown.file ?? order.wishes[0]) && written.note
  const withheld = shown.file && (await unseenInReview(record, context))
  const remarks = compact([uncheckedText(written), ...written.gaps, unconfirmedText(record), withheld, remark]).join(
    ' ',
  )
  const words: ModelWords = {
    kind: 'draft',
    ...shown,
    remarks,
    cites: written.versions,
    ...(written.hasSeries && { hasSeries: true }),
  }
  // That note is for the asker, so Share leaves it out.
  const forAsker = compact([remarks, isForOutsiders && written.note]).join(' ')
  const { blocks, parts = [] } = await marked({ ...words, remarks: forAsker })
  const prose = written.blocks.map(plainBlock).join('\n')
  const row = buttons([
    isPrivate && context.shareButton(repeatCall(words)),
    ...(await nextButtons(written, order, isKept, context)),
    ...citationButtons(written.citations, context),
  ])
  const reply: Reply = {
    ...(isPrivate && { private: true }),
    blocks: [...blocks, ...(name === POSTMORTEM ? await postmortemGraph(record, context) : []), ...row],
    parts: compact([
      ...parts,
      note(...sourcesText(written)),
      written.queries && ranked('extra', context.button('Show the queries', written.queries)),
    ]),
    answer,
    again: repeatCall(words),
    remembered: withVersions(wordsToKeep(prose, written), written.versions),
    thread: {
      ...(order.which.incident !== NO_OUTAGE && threadAfter(record, context)),
      drafted: lastDraft(order, prose),
    },
  }
  return name === POSTMORTEM && isKept ? withExpiryNote(reply, record, context) : reply
}
