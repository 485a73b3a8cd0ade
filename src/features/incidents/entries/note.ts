// /slo note: adds a cause, an action, a lesson or an event to a review.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, needed, optional } from '../../../core/option.ts'
import { type Part, type Reply, ranked, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type SeenReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { changed } from '../../record/rows.ts'
import { askForOwnerOrDay } from '../actions/lacking.ts'
import { latestOf } from '../detection.ts'
import { ACTION_OPTIONS } from '../fields.ts'
import { WHICH } from '../find.ts'
import { entryKind, freeText, NOTE_EXAMPLE, prose } from '../options.ts'
import { type EntriesAnswer, entriesAnswer } from './confirmation.ts'
import { type Destination, findDestination } from './destination.ts'
import { checkValuesFit, draftsOf, type EntryDraft, hasActionValues, sortedEntries } from './drafts.ts'
import { entryJson } from './json.ts'
import { entriesRef, NO_INCIDENT } from './names.ts'
import type { EntryToKeep } from './parse/labels.ts'
import { replaceable } from './replaceable.ts'
import { findSameEntries } from './same-entry.ts'
import { addedEntry, checkRoom, saveEntries } from './save.ts'
import { askAboutSecondCause } from './second-cause.ts'
import { labelledNote, readNote, unlessOfOtherEntry } from './typed.ts'

/** The incident that a label names, as in "action for #3: …". */
function incidentInLabel(entries: readonly EntryToKeep[]): string | undefined {
  const named = [...new Set(entries.flatMap(({ incident }) => incident ?? []))]
  if (named.length > 1)
    throw new Refusal(
      'which-outage',
      "Those are for different incidents, so I've added nothing. Send them one at a time.",
      NOTE_EXAMPLE,
    )
  return named[0] && (pointerIn(named[0]).incident ?? named[0])
}

/** A review has one title, and a correction takes the place of the last entry of its kind. */
function editFor(draft: EntryDraft, { replaces }: EntryToKeep, seen: SeenReview, turn: Turn): Edit {
  const all = replaces || draft.kind === 'title' ? replaceable(draft.kind, seen, turn) : []
  const old = latestOf(all)
  if (!old) return addedEntry(draft, seen, turn)
  const renewed = draft.kind === 'title' && { addedAt: turn.now }
  return changed('line', old, { text: draft.text, isWorded: false, setBy: turn.context.asker.person, ...renewed })
}

function alreadyThere(entries: readonly Entry[]): Reply<EntriesAnswer> {
  const answer: EntriesAnswer = { type: 'review-lines', change: 'none', lines: entries.map(entryJson) }
  return { blocks: [text("The review has that already, so I've added nothing.")], answer }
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
  read: (given, context) => (given === 'unsorted' ? given : entryKind.read(given, context)),
}

const NOTE_OPTIONS = {
  text: needed(prose, 'Such as "cause: the disk filled up" or "14:22 rollback started"', 'What should I add?'),
  kind: optional(newKind, 'What it is. Its text then needs no label'),
  time: optional(freeText, 'When it happened, such as 14:22 or "now"'),
  ...ACTION_OPTIONS,
  ...WHICH,
}

export const SOURCE = { author: optional(freeText, 'Who wrote it'), link: optional(freeText, 'Its address') }

/** Somebody else's message that the entries come from. */
interface Source {
  readonly author?: string | undefined
  readonly link?: string | undefined
}

/** Offers the other place that new actions may have been meant for. */
function offerMove(edits: readonly Edit[], { passedOver, isAssumed }: Destination, turn: Turn): Part | undefined {
  const entries = editsOf('line', { edits }).flatMap(({ after }) => after ?? [])
  if (!(passedOver || isAssumed) || entries.some(({ kind }) => kind !== 'action')) return undefined
  const label = passedOver ? `Move to #${passedOver.number}` : 'Not for this incident'
  const incident = passedOver ? shownRefOf(passedOver) : NO_INCIDENT
  return ranked('first', turn.context.button(label, sloCall('change-action', { line: entriesRef(entries), incident })))
}

async function keepNote(
  args: Args<typeof NOTE_OPTIONS>,
  given: Call,
  context: Context,
  source: Source,
): Promise<Reply> {
  const turn = await openReader(context)
  const words = maskSecrets(args.text)
  const entries = sortedEntries(words, args)
  const lead = (hasActionValues(args) && entries.find(({ kind }) => kind === 'action')) || entries[0]
  if (!lead) throw new Refusal('missing', 'What should I add?', NOTE_EXAMPLE)
  checkValuesFit(lead.kind, args)
  const which = { incident: args.incident ?? incidentInLabel(entries), name: args.name }
  const call = withArguments(given, { text: words })
  const destination = await findDestination(which, entries, call, turn)
  const { seen, edits: ofReview, threadsOwn } = destination
  if (!args.kind && lead.kind === 'note') checkIsNoField(words, seen, call)
  const drafts = entries.flatMap((line) => draftsOf(line, args, seen, turn).map((draft) => ({ line, draft })))
  const same = await Promise.all(drafts.map(({ draft }) => findSameEntries(draft, seen.entries, turn)))
  const fresh = drafts.filter((_, at) => same[at]?.length === 0)
  if (fresh.length === 0) return alreadyThere([...new Set(same.flat())])
  const origin = { author: source.author ?? null, link: source.link ?? (await context.asker.link?.()) ?? null }
  const edits = fresh.map(({ line, draft }) => editFor({ ...draft, ...origin }, line, seen, turn))
  checkRoom(edits, seen)
  const ofCause = askAboutSecondCause(edits, seen, turn)
  const reply = withParts(
    await saveEntries([...edits, ...ofReview], turn),
    ...(ofCause.length > 0 ? ofCause : [askForOwnerOrDay(edits, turn)]),
    offerMove(edits, destination, turn),
  )
  // An action that's set apart from a thread's review doesn't take that review's place.
  const review = threadsOwn ?? seen.review.id
  return threadsOwn && ofReview.length === 0 ? reply : { ...reply, thread: { ...reply.thread, review } }
}

export const note = subcommand({
  about: "Add a cause, an action, a lesson or a timeline to an incident's review",
  assistant: {
    kind: 'edit',
    usage: 'incident=N/none kind=cause/fix/action/decision/lesson/timeline text="…" [owner="A and B"] [due=] [ticket=]',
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
  run({ author, link, filled, ...args }, context, raw): Promise<Reply> {
    // The form fills in a message's time before anybody has picked a kind, and an action has none.
    const time = filled && args.kind === 'action' ? undefined : args.time
    return keepNote({ ...args, time }, sloCall('note', raw), context, { author, link })
  },
})
