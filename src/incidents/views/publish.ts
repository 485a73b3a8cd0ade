// **Publish**: stores a review's postmortem as it stands, as a document that the whole workspace may read.

import { type Call, homeCall, sloCall, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { digestOf } from '../../core/overwrite.ts'
import { quoted, Refusal } from '../../core/refusal.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { askToPublish, refuseGuest } from '../../documents/publish.ts'
import { withDocuments } from '../../documents/readable.ts'
import { changeReply, newDocument, REVIEWS_FOLDER, saveDocuments, storedHere } from '../../documents/stored.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { maskSecrets } from '../../format/secrets.ts'
import { openReader } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { startOf } from '../../record/size.ts'
import type { DocumentRow } from '../../store/schema.ts'
import { localOf } from '../../values/time.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { postmortemText } from './document.ts'
import { titleOf } from './story.ts'
import { isWhollyOwn, pointerTo, type View, viewOf } from './view.ts'

/** A language model's text, which is published in place of the team's own. */
export interface Drafted {
  readonly title: string
  readonly text: string
  /** What to know before a Yes. */
  readonly remark?: string | undefined
}

/** Mentions stay as they are and links to messages go, so that deleting a person's data reaches the document too. */
function documentOf(view: View<Turn>, draft: Drafted | undefined): DocumentRow {
  const { review, incidents, reader } = view
  const [first] = incidents
  if (!first)
    throw new Refusal('no-incident', 'When was the outage? I need that for a postmortem.', '/slo log 14:02-14:49')
  const lines = view.lines.map((line) => ({ ...line, link: null }))
  const date = localOf(startOf(first), reader.clock.zone).toPlainDate().toString()
  // The earlier incidents would quote reviews that nobody has published.
  const text =
    draft?.text ?? postmortemText({ ...view, review: { ...review, link: null }, lines }, { paging: '', earlier: [] })
  const content = {
    path: `${REVIEWS_FOLDER}postmortem-${date}.md`,
    title: maskSecrets(withoutMentions(draft?.title || titleOf(view))),
    date,
    text: maskSecrets(text),
  }
  const link = { review: review.id, incidentPlace: first.place, incident: first.number }
  return { ...newDocument(content, review.id, reader.context.asker), ...link, isPublished: 1 }
}

async function findPublished({ review, incidents, reader: { context } }: View<Turn>): Promise<DocumentRow | undefined> {
  const here = storedHere(context.asker)
  const rows = await withDocuments(context, (documents) => documents.list(here))
  const found = rows
    .filter(({ path }) => path.startsWith(REVIEWS_FOLDER))
    .find(
      (row) =>
        row.review === review.id ||
        incidents.some(({ place, number }) => place === row.incidentPlace && number === row.incident),
    )
  return found && withDocuments(context, (documents) => documents.find(here, found.id))
}

/** Asks first, and again if the review has changed since. */
export async function publishView(view: View<Turn>, call: Call, draft?: Drafted): Promise<Reply> {
  const { confirmed } = call.raw
  const { context } = view.reader
  if (!isWhollyOwn(view, view.reader))
    throw new Refusal('not-yours', 'Some of this review was written somewhere else, so publish it there.')
  const document = documentOf(view, draft)
  const old = await findPublished(view)
  const what = `${draft ? "the language model's draft" : 'the postmortem'} ${quoted(document.title)}`
  // The document's own digest changes by the minute while an incident runs.
  const digest = digestOf([...(draft ? [draft.text] : [view.title, view.incidents, view.lines]), old?.digest])
  if (confirmed !== digest) {
    const remarks = compact([
      confirmed && 'That has changed since I last asked.',
      draft?.remark,
      old && 'It replaces the published one.',
    ])
    throw askToPublish(what, withArguments(call, { ...pointerTo(view), confirmed: digest }), remarks.join(' '))
  }
  const row = old ? { ...document, id: old.id, revision: old.revision + 1 } : document
  await saveDocuments([row], context)
  const message = `I published ${what} to the workspace. If the review changes, publish it again.`
  const remove = context.button('Remove', homeCall('remove-document', { id: row.id }))
  return changeReply({ act: 'published', rows: [row], message }, context, [remove])
}

export const publish = subcommand({
  about: "Let the whole workspace read a review's postmortem",
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: { ...WHICH, confirmed: optional(freeText, 'A digest of what the question was about') },
  async run({ confirmed, ...which }, context): Promise<Reply> {
    await refuseGuest(context)
    const turn = await openReader(context)
    const call = sloCall('publish', which)
    return publishView(await viewOf(await findReview(which, call, turn), turn), withArguments(call, { confirmed }))
  },
})
