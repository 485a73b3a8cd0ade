// /slo publish: stores a review's postmortem as a document that the whole workspace may read, logs its exact incidents, and tells the teams.

import { isWorkspaces } from '../../../core/access/rules.ts'
import { digestOf } from '../../../core/buttons.ts'
import { type Call, homeCall, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import type { Effect } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { takeWord } from '../../../core/grammar/saved-names.ts'
import { optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { withoutMentions } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { namesIncident } from '../../../store/document-reviews.ts'
import { REVIEWS_FOLDER } from '../../../store/document-rows.ts'
import type { Change, Postmortem } from '../../../store/record.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import { localOf } from '../../../values/time.ts'
import { askToPublish, refuseGuest, tellTeams } from '../../documents/publish.ts'
import { documentAudience, withDocuments } from '../../documents/readable.ts'
import { changeReply, newDocument, saveDocuments, storedAnswer } from '../../documents/stored.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { noteRow, openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import { undoCall } from '../../record/refs.ts'
import { startOf } from '../../record/size.ts'
import { isLoggable, logButton } from '../../slos/unconfirmed.ts'
import { findReview, WHICH, type Which } from '../find.ts'
import { UNDO_LOGGING } from '../notices.ts'
import { freeText } from '../options.ts'
import { changesSince } from '../postmortem/changes.ts'
import { type Kept, loadKept, restrictedSourcesText } from '../postmortem/kept.ts'
import { type Logging, planLogging } from '../postmortem/logging.ts'
import { nameAndIncident } from '../typed.ts'
import { standaloneText } from './document.ts'
import { incidentsText } from './postmortem.ts'
import { titleOf } from './story.ts'
import { entriesOf, isSeenEverywhere, mayChangeReview, pointerTo, unreadText, type View, viewOf } from './view.ts'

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
async function findPublished(view: View<Turn>): Promise<DocumentRow | undefined> {
  const { review, incidents, postmortem } = view
  const { context } = view.reader
  const audience = await documentAudience(context.asker)
  const rows = await withDocuments(context, (documents) => documents.list(audience))
  const copies = rows.filter(({ path }) => path.startsWith(REVIEWS_FOLDER))
  const found =
    copies.find(({ id }) => id === postmortem?.published?.id) ??
    copies.find((row) => row.review === review.id || incidents.some((each) => namesIncident(row, each)))
  return found && withDocuments(context, (documents) => documents.find(audience, found.id))
}

/** What the workspace can't read so far, as a sentence. Empty if there's nothing. */
function givenAwayText(text: Postmortem | undefined, { incidents, entries }: SeenReview, reader: Turn): string {
  const { viewer } = reader
  const closed = entries.filter((entry) => entry.kind !== 'unsorted' && !isWorkspaces(viewer, entry))
  const hasNote = incidents.some(({ note, notedIn }) => note && notedIn && !isWorkspaces(viewer, noteRow(notedIn)))
  const unseen = incidents.filter((each) => !isSeenEverywhere(each, reader)).map((each) => incidentName(each, reader))
  const ofLines = [closed.length > 0 && plural(closed.length, 'entry', 'entries'), hasNote && "the incident's note"]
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
  const noCause = entriesOf(view, 'cause').length === 0 && 'It names no cause.'
  if (!text) return compact([givenAway, unreadText(view) ? "It leaves out what I can't show here." : noCause])
  return compact([
    givenAway,
    await restrictedSourcesText(text.sources, reader),
    changesSince(text, kept, reader).length > 0 && 'The review has changed since it was written.',
    text.sources.documents.length > 0 && 'The copy stays if a document behind it is removed.',
  ])
}

interface Plan {
  readonly view: View<Turn>
  readonly document: DocumentRow
  readonly logging: Logging
  /** Such as "the postmortem “Checkout outage”". */
  readonly what: string
  /** What to know before a Yes. */
  readonly remarks: string
  /** Its Yes. It asks again if the text or the figures have changed since. */
  readonly call: Call
}

async function loadPublishable(which: Which, call: Call, context: Context): Promise<[Kept, Turn]> {
  await refuseGuest(context)
  const reader = await openReader(context)
  const { review } = await findReview(which, call, reader)
  const kept = await loadKept({ review, reader })
  if (context.asker.readOnly) throw new Refusal('not-yours', context.asker.readOnly)
  const [first] = kept.seen.incidents
  if (first && !mayChangeReview(kept.seen, reader))
    throw new Refusal('not-yours', 'Only its team can change this review, so publish it there.').sendingTo(first.place)
  return [kept, reader]
}

async function planPublishing(which: Which, raw: Raw, context: Context): Promise<Plan> {
  const call = sloCall('publish', raw)
  const [kept, turn] = await loadPublishable(which, call, context)
  const text = raw.own ? undefined : kept.current
  const logging = await planLogging(kept.seen, text, turn)
  const view = await viewOf(logging.seen, turn)
  const fresh = documentOf(view, text)
  const old = await findPublished(view)
  const what = `${text?.isWorded ? "the language model's draft" : 'the postmortem'} ${quoted(fresh.title)}`
  const isCurrent = old?.digest === fresh.digest && view.postmortem?.published && !view.postmortem.hasLaterDraft
  if (isCurrent && !logging.draft) throw new Refusal('changed-since', `${capitalized(what)} is published already.`)
  // The document's own digest changes by the minute while an incident runs.
  const words = text ? [text.text] : [view.title, view.incidents, view.entries]
  const confirmed = digestOf([...words, old?.digest, logging.logged])
  // Many outages have the same title, and the latest may not be the one that is meant.
  const isGuessed = which.incident === undefined && (await threadReview(turn))?.review.id !== view.review.id
  const remarks = compact([
    isGuessed && `It's about ${incidentsText(view)}.`,
    logging.logged && `That also logs ${logging.logged}.`,
    ...logging.left,
    ...(await remarksOn(text, kept, view)),
    old && 'It replaces the published one.',
  ])
  return {
    view,
    document: old ? { ...fresh, id: old.id, revision: old.revision + 1 } : fresh,
    logging,
    what,
    remarks: remarks.join(' '),
    call: withArguments(call, { ...pointerTo(view), name: undefined, confirmed }),
  }
}

/** The postmortem is out by now, so the reply and the notices follow whatever becomes of this. */
async function logQuietly({ draft }: Logging, turn: Turn): Promise<Change | undefined> {
  const quiet = { ...turn, context: { ...turn.context, onSaved: undefined } }
  return draft && saveChange({ ...draft, isShared: true }, quiet).catch(unlessBug)
}

async function publishReview({ view, document, logging, what }: Plan): Promise<Reply> {
  const { reader, review, postmortem } = view
  const { context } = reader
  await saveDocuments([document], context)
  const change = await logQuietly(logging, reader)
  // A team gets one notice for both, and none for a later version alone.
  const published = postmortem?.published ? undefined : { review: review.id, document: document.id }
  await tellTeams(published, context, change)
  const message = compact([
    `I published ${what} to the workspace${change ? `, and logged ${logging.logged}` : ''}.`,
    logging.draft && !change && `I couldn't log ${logging.logged}, so try /slo confirm.`,
    ...logging.left,
    'If it changes, publish it again.',
  ]).join(' ')
  const left = view.incidents.find((each) => isLoggable(each, reader))
  return changeReply({ act: 'published', rows: [document], message }, context, [
    context.button('Remove', homeCall('remove-document', { id: document.id })),
    change && context.button(UNDO_LOGGING, undoCall(change)),
    left && logButton(left, reader),
  ])
}

export const publish = subcommand({
  about: "Let the whole workspace read a review's postmortem",
  assistant: { kind: 'ask' },
  hidden: 'askable',
  changes: true,
  isForMembers: () => true,
  options: WHICH,
  plumbing: {
    own: optional(freeText, "The team's own words, and not the kept text"),
    confirmed: optional(freeText, 'A digest of what the question was about'),
  },
  example: '/slo publish checkout',
  job: 'Review',
  unnamed: (words): Call => sloCall('publish', nameAndIncident(takeWord(words, ['postmortem'])[1])),
  answers: [storedAnswer],
  async effect(which, context, raw): Promise<Effect> {
    const { what, call, remarks } = await planPublishing(which, raw, context)
    return { question: askToPublish(what, call, remarks).message, call }
  },
  async run(which, context, raw): Promise<Reply> {
    const plan = await planPublishing(which, raw, context)
    if (raw.confirmed === plan.call.raw.confirmed) return publishReview(plan)
    const remarks = compact([raw.confirmed && 'That has changed since I last asked.', plan.remarks])
    throw askToPublish(plan.what, plan.call, remarks.join(' '))
  },
})
