// Two forms that ask for an entry's kind: one adds a message to a review, and the other sorts unsorted notes.

import { type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { type Field, type Reply, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized, oneLine, shortened } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { dateTimeText } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { ENTRY_KINDS, KINDS } from '../../record/entry-kinds.ts'
import { loadReview, openReader, type SeenReview } from '../../record/reader.ts'
import { oneOf } from '../../slos/options.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText, instant, NOTE_EXAMPLE, prose } from '../options.ts'
import { currentReply } from '../views/postmortem.ts'
import { entriesOf, pointerTo, viewOf } from '../views/view.ts'
import { unchangedAnswer } from './confirmation.ts'
import { entriesRef } from './describe.ts'
import { findEntriesNamed } from './find.ts'
import { SOURCE } from './note.ts'
import { entriesToKeep } from './parse/labels.ts'
import { revisedEntry } from './revise.ts'
import { saveEntries } from './save.ts'
import { askAboutSecondCause } from './second-cause.ts'

/** The most characters that every platform can prefill a form's field with. */
const LONGEST_FIELD = 3000

const KIND_CHOICES = ENTRY_KINDS.map((kind) => ({ label: capitalized(KINDS[kind].phrase), value: kind }))
const KIND: Field = {
  name: 'kind',
  label: 'Keep it as',
  picks: 'choice',
  options: KIND_CHOICES,
  optional: true,
}
const TEXT: Field = { name: 'text', label: 'Text', long: true }
const TIME: Field = { name: 'time', label: 'Time, for the timeline', placeholder: '14:22', optional: true }

/** Fills in **Add to review** from a message. One without a label is an event, at its own time unless it names another. */
function fieldsFor(message: string, sent: Ms, zone: string): Field[] {
  const labelled = entriesToKeep(message)
  const [only] = labelled.length === 1 ? labelled : []
  const hasOwnTime = stampsIn(message).length > 0
  return [
    labelled.length > 1 ? KIND : { ...KIND, value: only?.kind ?? 'timeline' },
    message === '' ? TEXT : { ...TEXT, value: only?.text ?? message },
    hasOwnTime ? TIME : { ...TIME, value: `${dateTimeText(sent - (sent % 60_000), zone)} ${zone}` },
    { name: 'incident', label: 'Incident', placeholder: 'Its number or its day', optional: true },
  ]
}

/** **Add to review** in a message's menu. Nothing is saved until the form is sent. */
export const addForm = subcommand({
  about: 'A form to add a message to a review',
  hidden: 'plumbing',
  options: {
    text: optional(prose, 'The message'),
    sent: optional(instant, 'When it was sent'),
    ...SOURCE,
  },
  async run({ text = '', sent, ...origin }, context): Promise<Reply> {
    if (text.length > LONGEST_FIELD)
      throw new Refusal('too-long', 'That message is too long for a form. Mention me and paste it.', NOTE_EXAMPLE)
    const { clock, now } = await openReader(context)
    const { zone } = clock
    const fields = fieldsFor(text, sent ?? now, zone)
    const about = `Keep it as a timeline entry, a cause, a lesson or an action. Times are in ${zoneLabel(zone)}.`
    // The call that reopens it leaves out the message, because a long call is stored even if the form is cancelled.
    const reopen = sloCall('add', { ...origin, sent: sent?.toString() })
    return formReply(
      context.form('Add to review', about, fields, sloCall('note', { ...origin, filled: 'yes' }), reopen),
    )
  },
})

const NOTE_FIELDS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j'] as const
const DROP = 'drop'
const SORT_CHOICES = [...KIND_CHOICES, { label: 'Nothing, drop it', value: DROP }]
/** The most that every platform shows. */
const LONGEST_LABEL = 45

function sortingForm(seen: SeenReview, { context }: Turn): Reply {
  const unsorted = entriesOf(seen, 'unsorted')
  const shown = unsorted.slice(0, Math.min(NOTE_FIELDS.length, context.asker.mostFields ?? NOTE_FIELDS.length))
  if (shown.length === 0) throw new Refusal('changed-since', 'All the notes here are sorted already.')
  const fields = shown.map(
    (entry, at): Field => ({
      name: NOTE_FIELDS[at] ?? '',
      label: shortened(oneLine(entry.text), LONGEST_LABEL),
      picks: 'choice',
      options: SORT_CHOICES,
      optional: true,
    }),
  )
  const othersText =
    unsorted.length > shown.length ? ` I'll offer the other ${unsorted.length - shown.length} afterwards.` : ''
  const about = `What is each of these? One that you leave empty stays out of the postmortem.${othersText}`
  const send = sloCall('sort-notes', { notes: entriesRef(shown) })
  return formReply(context.form('Sort the notes', about, fields, send, sloCall('sort-notes', pointerTo(seen))))
}

/** Gives each note the kind that was picked for it, or drops it. Resolves to the postmortem as it is afterwards. */
async function saveKinds(
  notes: readonly [Entry, ...Entry[]],
  picked: (note: Entry) => string | undefined,
  turn: Turn,
): Promise<Reply> {
  const seen = (await loadReview(turn, notes[0].review)) as SeenReview
  const sorted = notes.filter(picked)
  const edits = sorted.flatMap((note) => {
    const kind = ENTRY_KINDS.find((each) => each === picked(note))
    return revisedEntry(note, kind ? { kind } : { state: 'drop' }, seen, turn)
  })
  if (edits.length === 0)
    return { private: true, blocks: [text("You've changed nothing.")], answer: unchangedAnswer([]) }
  const saved = await saveEntries(edits, turn)
  const causeQuestion = askAboutSecondCause(edits, seen, turn)
  if (seen.incidents.length === 0 || causeQuestion.length > 0) return withParts(saved, ...causeQuestion)
  const view = await viewOf((await loadReview(turn, seen.review.id)) as SeenReview, turn)
  const opening = `I've sorted ${plural(sorted.length, 'note')}, so this is the postmortem now.`
  const reply = await currentReply(view, { opening, first: saved.blocks })
  return { ...reply, public: true, thread: { ...reply.thread, ...saved.thread } }
}

/** No postmortem has an unsorted note until it gets a kind: each its own in a form, or all as plain notes. */
export const sortNotes = subcommand({
  about: "Open the form that sorts a review's unsorted notes, or save it",
  hidden: 'plumbing',
  changes: true,
  options: {
    incident: WHICH.incident,
    notes: optional(freeText, 'The notes that were shown'),
    plain: optional(yesOrNo, 'Whether they all become plain notes'),
    ...Object.fromEntries(
      NOTE_FIELDS.map((name) => [name, optional(oneOf('kind', [...ENTRY_KINDS, DROP]), "A note's kind")]),
    ),
  },
  async run({ incident, notes: named, plain }, context, raw: Raw): Promise<Reply> {
    const turn = await openReader(context)
    const call = sloCall('sort-notes', { incident })
    if (named === undefined) return sortingForm(await findReview({ incident }, call, turn), turn)
    const notes = await findEntriesNamed(named, {}, call, turn)
    // The form's fields are in the order of the ids.
    const fieldOf = ({ id }: Entry): string =>
      NOTE_FIELDS[named.split(' ').findIndex((each) => each.endsWith(id))] ?? ''
    return saveKinds(notes, (note) => (plain ? 'note' : raw[fieldOf(note)]?.toLowerCase()), turn)
  },
})
