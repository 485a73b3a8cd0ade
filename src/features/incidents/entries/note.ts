// /slo note: adds a cause, an action, a lesson or an event to a review. This folder adds, finds, changes and describes such entries.
//
// "action: add fencing, Mia, Friday" gets its kind in parse/labels.ts, its review in destination.ts, and its owner and day in
// drafts.ts. Then save.ts stores it, and confirmation.ts answers "Added #3, action 1: add fencing (Mia, due Fri 12 Feb)".

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, type Raw, sloCall, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, needed, optional } from '../../../core/option.ts'
import { type Part, question, type Reply, ranked, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { Edit } from '../../../store/record.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type SeenReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { changed } from '../../record/rows.ts'
import { latestOf } from '../detection.ts'
import { ACTION_OPTIONS } from '../fields.ts'
import { WHICH } from '../find.ts'
import { entryKind, freeText, NOTE_EXAMPLE, prose } from '../options.ts'
import { entriesAnswer, unchangedAnswer } from './confirmation.ts'
import { entriesRef, NO_INCIDENT } from './describe.ts'
import { type Destination, findDestination } from './destination.ts'
import { checkValuesFit, draftsOf, type EntryDraft, hasActionValues, sortedEntries } from './drafts.ts'
import type { EntryToKeep } from './parse/labels.ts'
import { addedEntry, addedOfKind, checkRoom, findSameEntries, replaceable, saveEntries } from './save.ts'
import { askAboutSecondCause } from './second-cause.ts'
import { labelledNote, readNote, unlessOfOtherEntry } from './typed.ts'

/** Asks for what a new action lacks. An interview asks by itself, and so does a model. A typed command expects no conversation. */
function askForOwnerOrDay(edits: readonly Edit[], { context }: Turn): Part | undefined {
  const { isInWords, model, thread, asker } = context
  if (!isInWords || model || thread.interview || !asker.conversation) return undefined
  const actions = addedOfKind('action', edits)
  const lacking = actions.find(({ owner, due, isDone }) => !isDone && (owner === null || due === null))
  if (!lacking) return undefined
  if (actions.length > 1)
    return question('Some lack an owner or a day. Can you give me those, as in “action 1: Ana, Friday”?')
  if (lacking.owner !== null) return question('By when?')
  return question(lacking.due === null ? 'Who takes it, and by when?' : 'Who takes it?')
}

/** The incident that a label names, as in "action for #3: …". */
function incidentInLabel(entries: readonly EntryToKeep[]): string | undefined {
  const [named, other] = new Set(entries.flatMap(({ incident }) => incident ?? []))
  const message = "Those are for different incidents, so I've added nothing. Send them one at a time."
  if (other !== undefined) throw new Refusal('which-outage', message, NOTE_EXAMPLE)
  return named && (pointerIn(named).incident ?? named)
}

/** Adds an entry, or rewords the last of its kind if it's a correction or a title, of which a review only has one. */
function editFor(draft: EntryDraft, { replaces }: EntryToKeep, seen: SeenReview, turn: Turn): Edit {
  const candidates = replaces || draft.kind === 'title' ? replaceable(draft.kind, seen, turn) : []
  const old = latestOf(candidates)
  if (!old) return addedEntry(draft, seen, turn)
  const renewed = draft.kind === 'title' && { addedAt: turn.now }
  return changed('line', old, { text: draft.text, isWorded: false, setBy: turn.context.asker.person, ...renewed })
}

/** The options of /slo edit that people use as labels, with what a question calls them. */
const FIELD_LABELS: ReadonlyMap<string, string> = new Map([
  ['detected', 'the time of detection'],
  ['start', 'the start'],
  ['end', 'the end'],
  ['share', 'the percentage affected'],
  ...FIELD_NAMES.map((name) => [name, `the ${name}`] as const),
])

/** Throws a question for "detected: 16:04", which as a note would leave the incident as it is. */
function checkIsNoField(words: string, { incidents }: SeenReview, call: Call): void {
  const [, label = '', value = ''] = /^(\w+): (.{1,40})$/.exec(words) ?? []
  const field = label.toLowerCase()
  const [first, second] = incidents
  if (!first || !FIELD_LABELS.has(field)) return
  const edit = sloCall('edit', { incident: second ? undefined : shownRefOf(first), [field]: value })
  throw askToConfirm(`Should I set ${FIELD_LABELS.get(field)} to ${quoted(value)}?`, edit, [
    { label: 'Keep it as a note', call: withArguments(call, { kind: 'note' }) },
  ])
}

/** Only a new entry can be unsorted, since that hides it from everybody outside its thread. */
const newKind: typeof entryKind = {
  ...entryKind,
  read: (typed, context) => (typed === 'unsorted' ? typed : entryKind.read(typed, context)),
}

const NOTE_OPTIONS = {
  text: needed(prose, 'Such as "cause: the disk filled up" or "14:22 rollback started"', 'What should I add?'),
  kind: optional(newKind, 'What it is. Its text then needs no label'),
  time: optional(freeText, 'When it happened, such as 14:22 or "now"'),
  ...ACTION_OPTIONS,
  ...WHICH,
}

/** The options for an entry that comes from somebody else's message. */
export const SOURCE = { author: optional(freeText, 'Who wrote it'), link: optional(freeText, 'Its address') }

/** Offers the other place that new actions may have been meant for. */
function offerMove(edits: readonly Edit[], { passedOver, isAssumed }: Destination, turn: Turn): Part | undefined {
  const entries = editsOf('line', { edits }).flatMap(({ after }) => after ?? [])
  if (!(passedOver || isAssumed) || entries.some(({ kind }) => kind !== 'action')) return undefined
  const label = passedOver ? `Move to #${passedOver.number}` : 'Not for this incident'
  const incident = passedOver ? shownRefOf(passedOver) : NO_INCIDENT
  return ranked(
    'first',
    turn.context.button(label, sloCall('change-action', { line: entriesRef(entries), incident })),
  )
}

/** Splits a note into entries, finds their review, and saves those that it doesn't have yet. */
async function saveNote(args: Args<typeof NOTE_OPTIONS & typeof SOURCE>, raw: Raw, context: Context): Promise<Reply> {
  const turn = await openReader(context)
  const words = maskSecrets(args.text)
  const entries = sortedEntries(words, args)
  // Options such as an owner or a due day are meant for the note's action, even if that isn't its first entry.
  const mainEntry = (hasActionValues(args) && entries.find(({ kind }) => kind === 'action')) || entries[0]
  if (!mainEntry) throw new Refusal('missing', 'What should I add?', NOTE_EXAMPLE)
  checkValuesFit(mainEntry.kind, args)
  const which = { incident: args.incident ?? incidentInLabel(entries), name: args.name }
  const call = withArguments(sloCall('note', raw), { text: words })
  const destination = await findDestination(which, entries, call, turn)
  const { seen, edits: reviewEdits, threadReviewId } = destination
  if (!args.kind && mainEntry.kind === 'note') checkIsNoField(words, seen, call)
  const drafts = entries.flatMap((entry) => draftsOf(entry, args, seen, turn).map((draft) => ({ entry, draft })))
  const duplicates = await Promise.all(drafts.map(({ draft }) => findSameEntries(draft, seen.entries, turn)))
  const newDrafts = drafts.filter((_, at) => duplicates[at]?.length === 0)
  if (newDrafts.length === 0) {
    const answer = unchangedAnswer([...new Set(duplicates.flat())])
    return { blocks: [text("The review has that already, so I've added nothing.")], answer }
  }
  const origin = { author: args.author ?? null, link: args.link ?? (await context.asker.link?.()) ?? null }
  const edits = newDrafts.map(({ entry, draft }) => editFor({ ...draft, ...origin }, entry, seen, turn))
  checkRoom(edits, seen)
  const causeQuestion = askAboutSecondCause(edits, seen, turn)
  const reply = withParts(
    await saveEntries([...edits, ...reviewEdits], turn),
    ...(causeQuestion.length > 0 ? causeQuestion : [askForOwnerOrDay(edits, turn)]),
    offerMove(edits, destination, turn),
  )
  // An action that's set apart from a thread's review doesn't take that review's place.
  const review = threadReviewId ?? seen.review.id
  return threadReviewId && reviewEdits.length === 0 ? reply : { ...reply, thread: { ...reply.thread, review } }
}

export const note = subcommand({
  about: "Add a cause, an action, a lesson or a timeline to an incident's review",
  assistant: {
    kind: 'edit',
    usage:
      'incident=N/none kind=cause/fix/action/decision/lesson/timeline text="…" [owner="A and B"] [due=] [ticket=]',
  },
  changes: true,
  asksIfForwarded: true,
  options: NOTE_OPTIONS,
  plumbing: { ...SOURCE, filled: optional(yesOrNo, 'Whether the values come from the form') },
  wording: { order: 'Add an entry to the review' },
  example: NOTE_EXAMPLE,
  job: 'Review',
  takesText: true,
  unnamed: readNote,
  implied: labelledNote,
  isOption: unlessOfOtherEntry(NOTE_OPTIONS),
  answers: [entriesAnswer],
  run({ filled, ...args }, context, raw): Promise<Reply> {
    // The form fills in a message's time before anybody has picked a kind, and an action has none.
    const time = filled && args.kind === 'action' ? undefined : args.time
    return saveNote({ ...args, time }, raw, context)
  },
})
