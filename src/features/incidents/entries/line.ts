// /slo line: rewords, moves, splits or drops an entry, or sets an action's owner, day, ticket or state, also by its form.

import { mayRead } from '../../../core/access/rules.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { type Field, type Reply, text, withParts } from '../../../core/reply.ts'
import { shownFor } from '../../../core/shown.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { ownerField, ownersOf } from '../../../lib/format/owners.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { ENTRY_KINDS, kindOfLabel } from '../../record/entry-kinds.ts'
import { loadReview, openReader, type SeenReview } from '../../record/reader.ts'
import { loadOwnerTest } from '../actions/load.ts'
import { isTicket, owners } from '../actions/parse/action.ts'
import { ACTION_OPTIONS } from '../fields.ts'
import { WHICH } from '../find.ts'
import { entryKind, freeText, prose } from '../options.ts'
import { unchangedAnswer } from './confirmation.ts'
import { actionCall, entryRef } from './describe.ts'
import { findEntriesNamed, timeOfDayIn } from './find.ts'
import { type EntryChange, revisedEntry, STATES } from './revise.ts'
import { checkRoom, saveEntries } from './save.ts'
import { askAboutSecondCause } from './second-cause.ts'
import { readEntryChange, unlessOfOtherEntry } from './typed.ts'

/** The values that an action's form shows. Sending it mustn't overwrite a later change of them. */
export const actionFormValues = ({ owner, due, ticket }: Entry): unknown[] => [owner, due, ticket]

export function actionForm(action: Entry, { context }: Turn): Reply {
  const [first = '', second = ''] = ownersOf(action)
  const fields: Field[] = [
    { name: 'owner', label: 'Owner', optional: true, value: first, picks: 'person' },
    { name: 'second', label: 'Second owner', optional: true, value: second, picks: 'person' },
    { name: 'due', label: 'Due day', optional: true, value: action.due ?? '', picks: 'date' },
    { name: 'ticket', label: 'Ticket', optional: true, value: action.ticket ?? '', placeholder: 'OPS-412' },
  ]
  return formReply(
    context.form(
      `Action ${action.number}`,
      action.text,
      fields,
      shownFor(actionFormValues(action), actionCall(action, { filled: 'yes' })),
      actionCall(action),
    ),
  )
}

const EXAMPLE = '/slo action done 1'
/** With fewer words than this, "action 1 to …" may name an owner or a day. */
const WORDS_OF_A_TASK = 3

/**
 * Parses what follows "to" or a colon in a typed line: a state, a kind, a time, a ticket or new words. Throws a Refusal that asks if it
 * may be an owner or a day.
 */
function readTo(to: string, entry: Entry, call: Call): EntryChange {
  const state = STATES.find((each) => each === to.toLowerCase())
  if (state) return { state }
  const kind = kindOfLabel(to.replace(/^(?:an?|the) /i, ''))
  if (kind && ENTRY_KINDS.includes(kind)) return { kind }
  if (timeOfDayIn(to)) return { time: to }
  if (entry.kind === 'action' && isTicket(to)) return { ticket: to }
  if (entry.kind !== 'action' || to.split(/\s+/).length >= WORDS_OF_A_TASK) return { text: to }
  const pinned = withArguments(call, { line: entryRef(entry), to: undefined })
  throw new Refusal('which', `Is ${quoted(to)} the action's owner, its due day or its new text?`, EXAMPLE).offering([
    { label: 'Its owner', call: withArguments(pinned, { owner: to }) },
    { label: 'Its due day', call: withArguments(pinned, { due: to }) },
    { label: 'Its text', call: withArguments(pinned, { text: to }) },
  ])
}

/** Throws a Refusal for `owner=OPS-412`, which would take the action from its owner. */
function checkOwner(owner: string | undefined, entry: Entry, call: Call): void {
  if (owner === undefined || !isTicket(owner)) return
  const asTicket = withArguments(call, { line: entryRef(entry), owner: undefined, ticket: owner })
  throw new Refusal('which', `${quoted(owner)} looks like a ticket, so I've changed nothing.`, EXAMPLE).offering([
    { label: 'Its ticket', call: asTicket },
  ])
}

/** Turns a change of owner into one that only replaces the owner who is leaving, so that the other stays. */
function handover(
  action: Entry,
  change: EntryChange,
  isLeaving: (owner: string) => boolean,
  turn: Turn,
): EntryChange {
  const after = ownersOf(action).flatMap((owner) => (isLeaving(owner) ? ownersOf(change) : owner))
  return { ...change, owner: owners.read(ownerField(after) ?? 'nobody', turn.context) }
}

/** Applies one change to entries of one review, and resolves to the reply. */
export async function changeEntries(
  entries: readonly [Entry, ...Entry[]],
  change: EntryChange,
  turn: Turn,
): Promise<Reply> {
  const seen = (await loadReview(turn, entries[0].review)) as SeenReview
  const isLeaving = change.from ? await loadOwnerTest(change.from, entries, turn) : undefined
  const edits = entries.flatMap((entry) =>
    revisedEntry(entry, isLeaving ? handover(entry, change, isLeaving, turn) : change, seen, turn),
  )
  checkRoom(edits, seen)
  if (edits.length > 0) return withParts(await saveEntries(edits, turn), ...askAboutSecondCause(edits, seen, turn))
  const blocks = [text("That's how it is already, so I've changed nothing.")]
  return { blocks, answer: unchangedAnswer(entries), ...(!mayRead(turn.viewer, entries[0]) && { private: true }) }
}

const maskedText = (typed = ''): string | undefined => (typed.trim() ? maskSecrets(typed.trim()) : undefined)

export const line = subcommand({
  about: "Reword, move, split or drop a review's entry, or set an action's owner, day, ticket or state",
  assistant: {
    kind: 'edit',
    usage: 'incident=N line="action 2" [to=done/open/drop] [owner=] [due=] [ticket=] [text=]',
  },
  changes: true,
  options: {
    line: needed(freeText, 'Such as "action 2", "cause", 14:22, or words that it has', 'Which entry do you mean?'),
    to: optional(prose, '"done", "open" or "drop"'),
    text: optional(prose, 'Its new text; several lines split it'),
    time: optional(freeText, 'Its new time in the timeline'),
    kind: optional(entryKind, 'What it should be instead'),
    ...ACTION_OPTIONS,
    ...WHICH,
  },
  plumbing: { from: optional(owners, 'The owner who hands it over') },
  wording: { order: 'Change an entry' },
  example: EXAMPLE,
  job: 'Review',
  takesText: true,
  unnamed: readEntryChange,
  isOption: (label, values): false | undefined => unlessOfOtherEntry(line.options)(label, values),
  async run({ line: phrase, incident, name, to: _, text: __, ...values }, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const to = maskedText(raw.to)
    const words = maskedText(raw.text)
    const call = withArguments(sloCall('line', raw), { to, text: words })
    const entries = await findEntriesNamed(phrase, { incident, name }, call, turn)
    checkOwner(raw.owner, entries[0], call)
    const change: EntryChange = { ...values, text: words, ...(to && readTo(to, entries[0], call)) }
    if (change.text !== undefined && entries.length > 1)
      throw new Refusal('which', 'I can only reword one entry at a time.', '/slo line cause 1: the disk filled up')
    if (Object.values(change).some((value) => value !== undefined)) return changeEntries(entries, change, turn)
    if (entries.length === 1 && entries[0].kind === 'action') return actionForm(entries[0], turn)
    throw new Refusal('missing', 'What should I change?', '/slo line cause 1: the disk filled up')
  },
})
