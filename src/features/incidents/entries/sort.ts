// Sorts a review's unsorted notes, which no postmortem has until they have a kind: each in one form, or all as plain notes.

import { type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { type Field, type Reply, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized, oneLine, shortened } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/choice.ts'
import type { Turn } from '../../record/confirmation.ts'
import { ENTRY_KINDS, KINDS } from '../../record/entry-kinds.ts'
import { loadReview, openReader, type SeenReview } from '../../record/reader.ts'
import { oneOf } from '../../slos/options.ts'
import { findReview, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { currentReply } from '../views/postmortem.ts'
import { entriesOf, pointerTo, viewOf } from '../views/view.ts'
import type { EntriesAnswer } from './confirmation.ts'
import { findEntriesNamed } from './find.ts'
import { entriesRef } from './names.ts'
import { revisedEntry } from './revise.ts'
import { saveEntries } from './save.ts'
import { askAboutSecondCause } from './second-cause.ts'

const FIELD_NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j'] as const
const DROP = 'drop'
const CHOICES = [
  ...ENTRY_KINDS.map((kind) => ({ label: capitalized(KINDS[kind].phrase), value: kind })),
  { label: 'Nothing, drop it', value: DROP },
]
/** The most that every platform shows. */
const LONGEST_LABEL = 45

function openForm(seen: SeenReview, { context }: Turn): Reply {
  const all = entriesOf(seen, 'unsorted')
  const shown = all.slice(0, Math.min(FIELD_NAMES.length, context.asker.mostFields ?? FIELD_NAMES.length))
  if (shown.length === 0) throw new Refusal('changed-since', 'All the notes here are sorted already.')
  const fields = shown.map(
    (entry, at): Field => ({
      name: FIELD_NAMES[at] ?? '',
      label: shortened(oneLine(entry.text), LONGEST_LABEL),
      picks: 'choice',
      options: CHOICES,
      optional: true,
    }),
  )
  const rest = all.length > shown.length ? ` I'll offer the other ${all.length - shown.length} afterwards.` : ''
  const about = `What is each of these? One that you leave empty stays out of the postmortem.${rest}`
  const send = sloCall('sort-notes', { notes: entriesRef(shown) })
  const form = context.form('Sort the notes', about, fields, send, sloCall('sort-notes', pointerTo(seen)))
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

/** Resolves to the postmortem as it is afterwards. */
async function sort(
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
  const unchanged: EntriesAnswer = { type: 'review-lines', change: 'none', lines: [] }
  if (edits.length === 0) return { private: true, blocks: [text("You've changed nothing.")], answer: unchanged }
  const saved = await saveEntries(edits, turn)
  const asked = askAboutSecondCause(edits, seen, turn)
  if (seen.incidents.length === 0 || asked.length > 0) return withParts(saved, ...asked)
  const reader = turn
  const view = await viewOf((await loadReview(reader, seen.review.id)) as SeenReview, reader)
  const opening = `I've sorted ${plural(sorted.length, 'note')}, so this is the postmortem now.`
  const reply = await currentReply(view, { opening, first: saved.blocks })
  return { ...reply, public: true, thread: { ...reply.thread, ...saved.thread } }
}

export const sortNotes = subcommand({
  about: "Open the form that sorts a review's unsorted notes, or save it",
  hidden: 'plumbing',
  changes: true,
  options: {
    incident: WHICH.incident,
    notes: optional(freeText, 'The notes that were shown'),
    plain: optional(yesOrNo, 'Whether they all become plain notes'),
    ...Object.fromEntries(
      FIELD_NAMES.map((name) => [name, optional(oneOf('kind', [...ENTRY_KINDS, DROP]), "A note's kind")]),
    ),
  },
  async run({ incident, notes: named, plain }, context, raw: Raw): Promise<Reply> {
    const turn = await openReader(context)
    const call = sloCall('sort-notes', { incident })
    if (named === undefined) return openForm(await findReview({ incident }, call, turn), turn)
    const notes = await findEntriesNamed(named, {}, call, turn, { isAction: false })
    // The form's fields are in the order of the ids.
    const fieldOf = ({ id }: Entry): string =>
      FIELD_NAMES[named.split(' ').findIndex((each) => each.endsWith(id))] ?? ''
    return sort(notes, (note) => (plain ? 'note' : raw[fieldOf(note)]?.toLowerCase()), turn)
  },
})
