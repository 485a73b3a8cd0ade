// Publishes a review: stores its postmortem as it stands, or a language model's draft of it, as a document that the whole workspace may read.

import { type ModelWords, wordsKind } from '../../../../assistant/model-words.ts'
import { allOf, homeCall, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { digestOf } from '../../../../core/overwrite.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { askToPublish, refuseGuest } from '../../../../documents/publish.ts'
import { changeReply, newDocument, REVIEWS_FOLDER, saveDocuments, storedHere } from '../../../../documents/stored.ts'
import { withoutMentions } from '../../../../format/mentions.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { listText } from '../../../../format/text.ts'
import { freeText } from '../../../../incidents/options.ts'
import type { DocumentRow } from '../../../../store/schema.ts'
import { localOf } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { changesBudget, changeText } from '../../../replies/change-text.ts'
import { costsOfReview } from '../cost/cost.ts'
import { asMeasured } from '../cost/impact.ts'
import { noOutage, optionsToFindReview, POINTER, pointedReview, pointerTo } from '../record/find.ts'
import { overwrittenValues } from '../record/overwritten.ts'
import { checkNotReadOnly } from '../record/read-only.ts'
import { documentLink, incidentKeys, type Review } from '../record/review.ts'
import { buildDocument } from './postmortem-document.ts'
import { fileName, headline } from './postmortem-parts.ts'
import { findRestricted } from './restricted.ts'

/** Mentions stay as they are and links to messages go, so that deleting a person's data reaches the document too. */
async function renderReview(stored: Review, draft: ModelWords | undefined, context: Context): Promise<DocumentRow> {
  const [first] = stored.incidents
  if (!first) throw noOutage()
  if (stored.lines.some(({ place }) => place !== stored.key.place))
    throw new Refusal(
      'not-yours',
      'Another channel wrote some of this review and only shared it with this one, so publish it there.',
    )
  const costs = await costsOfReview(stored, context)
  const lines = stored.lines.map((line) => ({ ...line, link: null }))
  const review = asMeasured({ ...stored, lines, waiting: [] }, costs)
  const content = {
    path: REVIEWS_FOLDER + fileName(review, 'postmortem'),
    title: maskSecrets(withoutMentions(draft?.title ?? '').trim() || headline(review)),
    date: localOf(first.startsAt, review.clock.zone).toPlainDate().toString(),
    // The earlier incidents would quote reviews that nobody has published.
    text: maskSecrets(draft?.text ?? buildDocument({ review, costs, earlier: [] })),
  }
  const link = documentLink(review)
  return { ...newDocument(content, JSON.stringify(link), context.asker), ...link, isPublished: 1 }
}

async function findPublished(review: Review, context: Context): Promise<DocumentRow | undefined> {
  const here = storedHere(context.asker)
  const rows = await withStore(context, ({ documents }) => documents.list(here))
  const found = rows.find((row) => {
    if (!row.path.startsWith(REVIEWS_FOLDER)) return false
    const isItsIncident = incidentKeys(review).some(
      ({ place, number }) => place === row.incidentPlace && number === row.incident,
    )
    return isItsIncident || row.review === review.key.review
  })
  return found && withStore(context, ({ documents }) => documents.find(here, found.id))
}

/** Throws a Refusal while the thread's answers count something that the published text wouldn't have. */
function askToSettle({ thread: { waiting = [] }, asker }: Context): void {
  const entries = waiting.filter(({ proposal }) => proposal)
  if (entries.length === 0) return
  const what = listText([...new Set(entries.flatMap(({ calls }) => calls.filter(changesBudget).map(changeText)))])
  throw new Refusal('unsettled', `Nobody has confirmed ${what} yet. Settle that, and then publish it.`).offering([
    { label: 'Confirm it', call: allOf(entries.flatMap(({ proposal }) => proposal?.call ?? [])) },
    { label: "Don't count it", call: sloCall('dismiss', { until: `${asker.now.epochMilliseconds}` }) },
  ])
}

const RESTRICTED: Readonly<Record<string, string>> = {
  review: 'another review',
  series: 'label values from Prometheus',
}

/** Throws a Refusal, which offers the plain postmortem, unless the whole workspace may read all that a draft may hold. */
async function checkDraft(
  draft: ModelWords | undefined,
  restricted: string | undefined,
  review: Review,
  context: Context,
): Promise<void> {
  const documents = (draft?.cites ?? []).map((version) => version.split(':')[0] ?? '')
  // A document may have been unpublished since.
  const what =
    restricted ?? (draft && (await findRestricted({ documents, reviews: [], hasLookedUpReviews: false }, context)))
  if (!what) return
  const seen = RESTRICTED[what] ?? 'a document'
  throw new Refusal(
    'not-yours',
    `I can't publish this draft, because the model saw ${seen} that not everybody in this workspace may read. The postmortem in your own words has nothing from there.`,
  ).offering([
    { label: 'In our own words', call: sloCall('postmortem', { ...optionsToFindReview(review) }) },
    { label: 'Publish that', call: sloCall('publish', pointerTo(review)) },
  ])
}

export const publishReview = subcommand({
  about: "Let the whole workspace read a review's postmortem",
  hidden: 'plumbing',
  changes: true,
  options: {
    ...POINTER,
    confirmed: optional(freeText, 'A digest of what the question was about'),
    draft: optional({ ...wordsKind, mentions: true }, "A language model's draft"),
    restricted: optional(freeText, 'What the model saw for its draft that not everybody may read'),
  },
  async run({ confirmed, draft, restricted, ...pointer }, context, raw): Promise<Reply> {
    await refuseGuest(context)
    askToSettle(context)
    const review = await pointedReview(pointer, context)
    await checkNotReadOnly(review, context)
    await checkDraft(draft, restricted, review, context)
    const document = await renderReview(review, draft, context)
    const old = await findPublished(review, context)
    const what = `${draft ? "the language model's draft" : 'the postmortem'} ${quoted(document.title)}`
    // Not the document's own digest, since that changes by the minute while an incident runs.
    const digest = digestOf([...(draft ? [draft.text] : overwrittenValues(review, undefined)), old?.digest])
    if (confirmed !== digest) {
      const remarks = compact([
        confirmed && 'That has changed since I last asked.',
        draft?.cites?.[0] && 'The copy stays if a document behind it is removed.',
        old && 'It replaces the published one.',
      ])
      throw askToPublish(what, sloCall('publish', { ...raw, confirmed: digest }), remarks.join(' '))
    }
    const row = old ? { ...document, id: old.id, revision: old.revision + 1 } : document
    await saveDocuments([row], context)
    const message = `I published ${what} to the workspace. If the review changes, publish it again.`
    const remove = context.button('Remove', homeCall('remove-document', { id: row.id }))
    return changeReply({ act: 'published', rows: [row], message }, context, [remove])
  },
})
