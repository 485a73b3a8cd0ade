// **Publish**: stores a review's postmortem as it stands, as a document that the whole workspace may read.

import { isWorkspaces } from '../../core/access/rules.ts'
import { type Call, homeCall, sloCall, withArguments } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { digestOf } from '../../core/overwrite.ts'
import { quoted, Refusal } from '../../core/refusal.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { askToPublish, refuseGuest } from '../../documents/publish.ts'
import { documentAudience, withDocuments } from '../../documents/readable.ts'
import { changeReply, newDocument, saveDocuments } from '../../documents/stored.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { plural } from '../../format/numbers.ts'
import { maskSecrets } from '../../format/secrets.ts'
import { listText } from '../../format/text.ts'
import { incidentName } from '../../record/describe.ts'
import { noteRow, openReader, type SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { startOf } from '../../record/size.ts'
import { REVIEWS_FOLDER } from '../../store/document-rows.ts'
import type { Postmortem } from '../../store/record.ts'
import type { DocumentRow } from '../../store/schema.ts'
import { localOf } from '../../values/time.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { changesSince } from '../postmortem/changes.ts'
import { type Kept, loadKept, restrictedSourcesText } from '../postmortem/kept.ts'
import { standaloneText } from './document.ts'
import { titleOf } from './story.ts'
import { isSeenEverywhere, pointerTo, unreadText, type View, viewOf } from './view.ts'

/** Mentions stay as they are, so that deleting a person's data reaches the document too. */
function documentOf(view: View<Turn>, kept: Postmortem | undefined): DocumentRow {
  const { review, incidents, reader } = view
  const [first] = incidents
  if (!first)
    throw new Refusal('no-incident', 'When was the outage? I need that for a postmortem.', '/slo log 14:02-14:49')
  const date = localOf(startOf(first), reader.clock.zone).toPlainDate().toString()
  const heading = kept && /^# (.{1,200})$/m.exec(kept.text)?.[1]?.replaceAll('\\', '')
  const content = {
    path: `${REVIEWS_FOLDER}postmortem-${date}.md`,
    title: maskSecrets(withoutMentions(heading || titleOf(view))),
    date,
    text: kept?.text ?? maskSecrets(standaloneText(view)),
  }
  const link = { review: review.id, incidentPlace: first.place, incident: first.number }
  return { ...newDocument(content, review.id, reader.context.asker), ...link, isPublished: 1 }
}

/** A review has one, whichever channel has published it. */
async function findPublished({ review, incidents, reader: { context } }: View<Turn>): Promise<DocumentRow | undefined> {
  const audience = await documentAudience(context.asker)
  const rows = await withDocuments(context, (documents) => documents.list(audience))
  const found = rows
    .filter(({ path }) => path.startsWith(REVIEWS_FOLDER))
    .find(
      (row) =>
        row.review === review.id ||
        incidents.some(({ place, number }) => place === row.incidentPlace && number === row.incident),
    )
  return found && withDocuments(context, (documents) => documents.find(audience, found.id))
}

/** What the workspace can't read so far, as a sentence. Empty if there's nothing. */
function givenAwayText(text: Postmortem | undefined, { incidents, lines }: SeenReview, reader: Turn): string {
  const { viewer } = reader
  const closed = lines.filter((line) => line.kind !== 'unsorted' && !isWorkspaces(viewer, line))
  const hasNote = incidents.some(({ note, notedIn }) => note && notedIn && !isWorkspaces(viewer, noteRow(notedIn)))
  const unseen = incidents.filter((each) => !isSeenEverywhere(each, reader)).map((each) => incidentName(each, reader))
  const ofLines = [closed.length > 0 && plural(closed.length, 'line'), hasNote && "the incident's note"]
  const parts = compact([
    ...(text ? [!isWorkspaces(viewer, text) && 'this text'] : ofLines),
    unseen.length > 0 && `the figures of ${listText(unseen)}`,
  ])
  return parts.length > 0 ? `That gives away ${listText(parts)}, which the workspace can't read so far.` : ''
}

/** What to know before a Yes. */
async function remarksOn(text: Postmortem | undefined, kept: Kept, view: View<Turn>): Promise<string[]> {
  const { reader } = view
  const givenAway = givenAwayText(text, kept.seen, reader)
  if (!text) return compact([givenAway, unreadText(view) && "It leaves out what I can't show here."])
  return compact([
    givenAway,
    await restrictedSourcesText(text.sources, reader),
    changesSince(text, kept, reader).length > 0 && 'The review has changed since it was written.',
    text.sources.documents.length > 0 && 'The copy stays if a document behind it is removed.',
  ])
}

/** Asks first, and again if the text has changed since. */
async function publishReview(text: Postmortem | undefined, kept: Kept, call: Call, turn: Turn): Promise<Reply> {
  const { confirmed } = call.raw
  const { context } = turn
  const view = await viewOf(kept.seen, turn)
  const document = documentOf(view, text)
  const old = await findPublished(view)
  const what = `${text?.isWorded ? "the language model's draft" : 'the postmortem'} ${quoted(document.title)}`
  // The document's own digest changes by the minute while an incident runs.
  const digest = digestOf([...(text ? [text.text] : [view.title, view.incidents, view.lines]), old?.digest])
  if (confirmed !== digest) {
    const remarks = compact([
      confirmed && 'That has changed since I last asked.',
      ...(await remarksOn(text, kept, view)),
      old && 'It replaces the published one.',
    ])
    throw askToPublish(what, withArguments(call, { ...pointerTo(view), confirmed: digest }), remarks.join(' '))
  }
  const row = old ? { ...document, id: old.id, revision: old.revision + 1 } : document
  await saveDocuments([row], context)
  const message = `I published ${what} to the workspace. If it changes, publish it again.`
  const remove = context.button('Remove', homeCall('remove-document', { id: row.id }))
  return changeReply({ act: 'published', rows: [row], message }, context, [remove])
}

export const publish = subcommand({
  about: "Let the whole workspace read a review's postmortem",
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: {
    ...WHICH,
    own: optional(freeText, "The team's own words, and not the kept text"),
    confirmed: optional(freeText, 'A digest of what the question was about'),
  },
  async run({ incident, name, own }, context, raw): Promise<Reply> {
    await refuseGuest(context)
    const reader = await openReader(context)
    const call = sloCall('publish', raw)
    const { review } = await findReview({ incident, name }, call, reader)
    const kept = await loadKept({ review, reader })
    if (kept.seen.incidents.length > 0 && !kept.mayKeep)
      throw new Refusal('not-yours', 'This review was written somewhere else, so publish it there.')
    return publishReview(own ? undefined : kept.current, kept, call, reader)
  },
})
