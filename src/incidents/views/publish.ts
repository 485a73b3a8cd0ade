// **Publish**: stores a review's postmortem as it stands, as a document that the whole workspace may read.

import { type Call, homeCall, sloCall, withArguments } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { digestOf } from '../../core/overwrite.ts'
import { quoted, Refusal } from '../../core/refusal.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { askToPublish, refuseGuest } from '../../documents/publish.ts'
import { readableFolder, readableRows, withDocuments } from '../../documents/readable.ts'
import { changeReply, newDocument, REVIEWS_FOLDER, saveDocuments, storedHere } from '../../documents/stored.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { maskSecrets } from '../../format/secrets.ts'
import { mayWriteLine } from '../../record/permissions.ts'
import { openReader, type SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { startOf } from '../../record/size.ts'
import type { Postmortem } from '../../store/record.ts'
import type { DocumentRow } from '../../store/schema.ts'
import { localOf } from '../../values/time.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { changesSince } from '../postmortem/changes.ts'
import { documentId, isFromHere, isOfStore, loadKept, storedLines } from '../postmortem/kept.ts'
import { standaloneText } from './document.ts'
import { titleOf } from './story.ts'
import { mayChangeReview, pointerTo, postmortemCall, type View, viewOf } from './view.ts'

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

/** Whether every member may read these documents from any channel. */
async function areOpen(versions: readonly string[], context: Context): Promise<boolean> {
  if (versions.length === 0) return true
  const [folder, { rows }] = await Promise.all([readableFolder(context), readableRows(context)])
  const isPublished = (id: string): boolean => rows.some((row) => row.id === id && row.isPublished)
  return versions.every((each) =>
    isOfStore(each) ? isPublished(documentId(each)) : folder?.config.channels.length === 0,
  )
}

/** Why this channel can't publish a kept text. A model may have used whatever it saw, so all of that counts. */
async function obstacleTo(kept: Postmortem, reader: Turn): Promise<string | undefined> {
  const { lines, documents, hasSeries } = kept.sources
  const restricted = 'that not everybody in this workspace may read'
  if (!isFromHere(kept, reader)) return 'another channel wrote it'
  if (hasSeries) return `the model saw label values from Prometheus ${restricted}`
  if (!(await areOpen(documents, reader.context))) return `the model saw a document ${restricted}`
  const isOwn = (await storedLines(lines, reader)).every((line) => mayWriteLine(line, reader))
  return isOwn ? undefined : 'it rests on lines that only another channel may pass on'
}

async function checkPublishable(kept: Postmortem, view: View<Turn>): Promise<void> {
  const obstacle = await obstacleTo(kept, view.reader)
  if (!obstacle) return
  const message = `I can't publish this version, because ${obstacle}. The postmortem in your own words has nothing from there.`
  throw new Refusal('not-yours', message).offering([
    { label: 'In our own words', call: postmortemCall(view, 'own-words') },
    { label: 'Publish that', call: sloCall('publish', { ...pointerTo(view), own: 'yes' }) },
  ])
}

/** What to know before a Yes. */
function remarksOn(kept: Postmortem | undefined, seen: SeenReview, view: View): string[] {
  const { reader } = view
  if (!kept) {
    const isPartial = view.isHidden || !seen.lines.every((line) => mayWriteLine(line, reader))
    return isPartial ? ['It leaves out the lines that were written somewhere else.'] : []
  }
  return compact([
    changesSince(kept, seen, reader).length > 0 && 'The review has changed since it was written.',
    kept.sources.documents.length > 0 && 'The copy stays if a document behind it is removed.',
  ])
}

/** Asks first, and again if the text has changed since. */
async function publishReview(seen: SeenReview, kept: Postmortem | undefined, call: Call, turn: Turn): Promise<Reply> {
  const { confirmed } = call.raw
  const { context } = turn
  const view = await viewOf({ ...seen, lines: seen.lines.filter((line) => mayWriteLine(line, turn)) }, turn)
  if (kept) await checkPublishable(kept, view)
  const document = documentOf(view, kept)
  const old = await findPublished(view)
  const what = `${kept?.isWorded ? "the language model's draft" : 'the postmortem'} ${quoted(document.title)}`
  // The document's own digest changes by the minute while an incident runs.
  const digest = digestOf([...(kept ? [kept.text] : [view.title, view.incidents, view.lines]), old?.digest])
  if (confirmed !== digest) {
    const remarks = compact([
      confirmed && 'That has changed since I last asked.',
      ...remarksOn(kept, seen, view),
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
    const { seen, current } = await loadKept({ review, reader })
    if (!mayChangeReview(seen, reader))
      throw new Refusal('not-yours', 'This review was written somewhere else, so publish it there.')
    return publishReview(seen, own ? undefined : current, call, reader)
  },
})
