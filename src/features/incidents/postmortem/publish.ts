// /slo publish: stores a review's postmortem as a document that the whole workspace may read, logs its exact incidents, and tells the teams.

import { isWorkspaces, mayRead } from '../../../core/access/rules.ts'
import { type Call, homeCall, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import type { Effect } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { takeWord } from '../../../core/grammar/saved-names.ts'
import { optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { parseRow } from '../../../core/run/lookups.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { withoutMentions } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { namesIncident, REVIEWS_FOLDER } from '../../../store/queries/documents.ts'
import { THREAD_RETENTION_MS } from '../../../store/queries/threads.ts'
import type { Change, Edit, Incident, Postmortem } from '../../../store/record.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { documentAudience, withDocuments } from '../../documents/readable.ts'
import {
  askToPublish,
  changeReply,
  newDocument,
  refuseGuest,
  saveDocuments,
  storedAnswer,
  tellTeams,
} from '../../documents/stored.ts'
import { type Draft, saveChange } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { badNewsFor, incidentsOn, noteRow, openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import { undoCall } from '../../record/refs.ts'
import { changed } from '../../record/rows.ts'
import { EVERYTHING, hasKnownLength, isRunning, lacksImpact, mayOverlap } from '../../record/size.ts'
import { awaitsLogging, isLoggable, logButton } from '../../slos/unconfirmed.ts'
import { findReview, WHICH, type Which } from '../find.ts'
import { ASSUMED } from '../interview/ask.ts'
import { assumable } from '../interview/phases.ts'
import { loggingDraft } from '../log/confirm.ts'
import { UNDO_LOGGING } from '../notices.ts'
import { freeText } from '../options.ts'
import { nameAndIncident } from '../typed.ts'
import { standaloneText } from '../views/document.ts'
import { firstIncidentOf } from '../views/postmortem.ts'
import { titleOf } from '../views/story.ts'
import {
  entriesOf,
  incidentsText,
  isSeenEverywhere,
  mayChangeReview,
  pointerTo,
  startDayOf,
  unreadText,
  type View,
  viewOf,
} from '../views/view.ts'
import { basisOf, changesSince, type Kept, loadKept, restrictedSourcesText } from './kept.ts'

interface Logging {
  /** Undefined if there's nothing to log. */
  readonly draft: Draft | undefined
  /** The review as it is afterwards. */
  readonly seen: SeenReview
  /** Such as "#3 on checkout (30 minutes, today 14:00)". Empty without a draft. */
  readonly logged: string
  /** A sentence for each reason why some stay unconfirmed. */
  readonly stillUnconfirmed: readonly string[]
}

/** The values that Nines has filled in and asked about, such as "its day". Only the thread where it was reported knows those. */
async function loadAssumed(
  incident: Incident,
  { store, workspace, clock, now }: Turn,
  zone: string,
): Promise<string[]> {
  const { toldIn: place, thread } = incident
  const row = thread === null ? undefined : await store.threads.find({ workspace, place, thread }, now)
  const assumed = parseRow(row)?.interview?.assumed ?? {}
  const values = assumable(incident, { ...clock, zone })
  const stillAssumed = (['day', 'half', 'share'] as const).filter((what) => assumed[what] === values[what])
  return compact(stillAssumed.map((what) => ASSUMED[what]))
}

/** A logged incident of another review that may be the same outage, since a review's thread often reports one again. */
async function findLoggedTwin(incident: Incident, turn: Turn): Promise<Incident | undefined> {
  const { slo, review, startsAt, endsAt } = incident
  const slos = turn.slos.filter(({ id }) => id === slo)
  const near = await incidentsOn(turn, slos, startsAt - DAY_MS, (endsAt ?? turn.now) + DAY_MS)
  return near.find((each) => each.isLogged && each.review !== review && mayOverlap(each, incident))
}

/** Why it stays unconfirmed, to follow "because". Undefined if it can be logged. */
async function obstacleToLogging(
  incident: Incident,
  { review }: SeenReview,
  turn: Turn,
): Promise<string | undefined> {
  if (incident.slo === null) return "it isn't on a saved SLO"
  if (isRunning(incident, turn.now)) return "it hasn't ended"
  if (!hasKnownLength(incident, turn.now) || lacksImpact(incident)) return "its figures aren't exact"
  if ((await badNewsFor(turn, [incident])).length > 0) return 'somebody reports that it was worse'
  const other = await findLoggedTwin(incident, turn)
  if (other) return `it may be the same outage as #${other.number}`
  const assumed = await loadAssumed(incident, turn, review.zone)
  if (assumed.length > 0) return `nobody has confirmed ${listText(assumed, 'or')}`
  const isThreadForgotten = incident.thread !== null && turn.now - incident.toldAt > THREAD_RETENTION_MS
  if (isThreadForgotten) return 'I no longer know which of its figures I had assumed'
  return isLoggable(incident, turn) ? undefined : 'only its team can log it'
}

/**
 * Such as "#3 on checkout (30 minutes, all users)". A report that names no impact stands for everybody, which the member has to
 * see before their Yes.
 */
function loggedText(incident: Incident, turn: Turn): string {
  const isTotal = incident.failed === null && incident.phases.every(({ share }) => share?.value === EVERYTHING)
  return `${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}${isTotal ? ', all users' : ''})`
}

/** The edit that stops a kept postmortem from looking outdated just because its incidents get logged. What was outdated before stays so. */
function keepUpToDateEdits(kept: Postmortem | undefined, before: SeenReview, after: SeenReview, turn: Turn): Edit[] {
  if (!kept || !mayRead(turn.viewer, kept)) return []
  const basisBefore = basisOf(before, turn)
  const wasUpToDate = (id: string): boolean => kept.basis[id]?.[1] === basisBefore[id]?.[1]
  const refreshed = Object.entries(basisOf(after, turn)).filter(([id]) => wasUpToDate(id))
  return [changed('postmortem', kept, { basis: { ...kept.basis, ...Object.fromEntries(refreshed) } })]
}

/** Works out which unconfirmed incidents **Publish** logs, and why the others stay as they are. `text` is the kept postmortem. */
async function planLogging(seen: SeenReview, text: Postmortem | undefined, turn: Turn): Promise<Logging> {
  const unconfirmed = seen.incidents.filter(awaitsLogging)
  const obstacles = await Promise.all(unconfirmed.map((each) => obstacleToLogging(each, seen, turn)))
  const exact = unconfirmed.filter((_, at) => !obstacles[at])
  const draft = exact.length > 0 ? await loggingDraft(exact, {}, turn).catch(unlessBug) : undefined
  const logged = draft ? editsOf('incident', draft).flatMap(({ after }) => after ?? []) : []
  const asLogged = (incident: Incident): Incident => logged.find(({ id }) => id === incident.id) ?? incident
  const after = { ...seen, incidents: seen.incidents.map(asLogged) }
  const stillUnconfirmed = after.incidents.filter(awaitsLogging).map((each) => {
    const why = obstacles[unconfirmed.indexOf(each)] ?? "I can't log it as it stands"
    return `${capitalized(incidentName(each, turn))} stays unconfirmed, because ${why}.`
  })
  return {
    draft: draft && { ...draft, edits: [...draft.edits, ...keepUpToDateEdits(text, seen, after, turn)] },
    seen: after,
    logged: listText(logged.map((each) => loggedText(each, turn))),
    stillUnconfirmed,
  }
}

/** The document that gets published. Mentions stay as they are, so that deleting a person's data reaches it too. */
function documentOf(view: View<Turn>, kept: Postmortem | undefined): DocumentRow {
  const { review, reader } = view
  const first = firstIncidentOf(view)
  const date = startDayOf(first, reader)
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

/** The review's published postmortem, if it has one, whichever channel has published it. */
async function findPublished(view: View<Turn>): Promise<DocumentRow | undefined> {
  const { review, incidents, postmortem } = view
  const { context } = view.reader
  const audience = await documentAudience(context.asker)
  const rows = await withDocuments(context, (documents) => documents.list(audience))
  const copies = rows.filter(({ path }) => path.startsWith(REVIEWS_FOLDER))
  const copy =
    copies.find(({ id }) => id === postmortem?.published?.id) ??
    copies.find((row) => row.review === review.id || incidents.some((each) => namesIncident(row, each)))
  return copy && withDocuments(context, (documents) => documents.find(audience, copy.id))
}

/**
 * Warns of what publishing would show the workspace for the first time. `text` is the kept postmortem, if that's what gets
 * published. Empty if there's nothing.
 */
function givenAwayText(text: Postmortem | undefined, { incidents, entries }: SeenReview, reader: Turn): string {
  const { viewer } = reader
  const closed = entries.filter((entry) => entry.kind !== 'unsorted' && !isWorkspaces(viewer, entry))
  const hasNote = incidents.some(({ note, notedIn }) => note && notedIn && !isWorkspaces(viewer, noteRow(notedIn)))
  const unseen = incidents.filter((each) => !isSeenEverywhere(each, reader)).map((each) => incidentName(each, reader))
  const closedEntries = [
    closed.length > 0 && plural(closed.length, 'entry', 'entries'),
    hasNote && "the incident's note",
  ]
  const parts = compact([
    ...(text ? [!isWorkspaces(viewer, text) && 'this text'] : closedEntries),
    unseen.length > 0 && `the figures of ${listText(unseen)}`,
  ])
  return parts.length > 0 ? `That gives away ${listText(parts)}, which the workspace can't read so far.` : ''
}

/** The warnings before a Yes to publishing: for the kept `text`, or without it for the postmortem from the review's entries. */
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
  /** The asker has pressed the Yes to just this. */
  readonly isConfirmed: boolean
}

/** Loads the review's kept postmortems. Throws a Refusal if the asker may not publish it from here. */
async function loadPublishable(which: Which, call: Call, context: Context): Promise<[Kept, Turn]> {
  await refuseGuest(context)
  const reader = await openReader(context)
  const { review } = await findReview(which, call, reader)
  const kept = await loadKept({ review, reader })
  if (context.asker.readOnly) throw new Refusal('not-yours', context.asker.readOnly)
  const [first] = kept.seen.incidents
  if (first && !mayChangeReview(kept.seen, reader))
    throw new Refusal('not-yours', 'Only its team can change this review, so publish it there.').sendingTo(
      first.place,
    )
  return [kept, reader]
}

/** Works out what publishing would store and log, and the question that comes first. It changes nothing. */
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
  const shown = [...words, old?.digest, logging.logged]
  // Many outages have the same title, and the latest may not be the one that is meant.
  const isGuessed = which.incident === undefined && (await threadReview(turn))?.review.id !== view.review.id
  const remarks = compact([
    isGuessed && `It's about ${incidentsText(view)}.`,
    logging.logged && `That also logs ${logging.logged}.`,
    ...logging.stillUnconfirmed,
    ...(await remarksOn(text, kept, view)),
    old && 'It replaces the published one.',
  ])
  return {
    view,
    document: old ? { ...fresh, id: old.id, revision: old.revision + 1 } : fresh,
    logging,
    what,
    remarks: remarks.join(' '),
    call: shownFor(shown, withArguments(call, { ...pointerTo(view), name: undefined })),
    isConfirmed: isAsShown(shown, context),
  }
}

/**
 * Logs the incidents without a notice of its own. Undefined if that fails: the postmortem is out by now, so the reply has to
 * follow anyway.
 */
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
    ...logging.stillUnconfirmed,
    'If it changes, publish it again.',
  ]).join(' ')
  const loggable = view.incidents.find((each) => isLoggable(each, reader))
  return changeReply({ act: 'published', rows: [document], message }, context, [
    context.button('Remove', homeCall('remove-document', { id: document.id })),
    change && context.button(UNDO_LOGGING, undoCall(change)),
    loggable && logButton(loggable, reader),
  ])
}

export const publish = subcommand({
  about: "Let the whole workspace read a review's postmortem",
  assistant: { kind: 'ask' },
  hidden: 'askable',
  changes: true,
  checksShown: true,
  isForMembers: () => true,
  options: WHICH,
  plumbing: {
    own: optional(freeText, "The team's own words, and not the kept text"),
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
    if (plan.isConfirmed) return publishReview(plan)
    const remarks = compact([context.digest && 'That has changed since I last asked.', plan.remarks])
    throw askToPublish(plan.what, plan.call, remarks.join(' '))
  },
})
