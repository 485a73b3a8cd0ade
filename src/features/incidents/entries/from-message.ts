// **Add to review** in a message's menu: a form for one entry. Nothing is saved until it's sent.

import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import type { Field, Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/zone.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { dateTimeText } from '../../../values/time.ts'
import { ENTRY_KINDS, KINDS } from '../../record/entry-kinds.ts'
import { openReader } from '../../record/reader.ts'
import { instant, NOTE_EXAMPLE, prose } from '../options.ts'
import { SOURCE } from './note.ts'
import { entriesToKeep } from './parse/labels.ts'

/** The most characters that every platform can prefill a form's field with. */
const LONGEST_FIELD = 3000

const KIND: Field = {
  name: 'kind',
  label: 'Keep it as',
  picks: 'choice',
  options: ENTRY_KINDS.map((kind) => ({ label: capitalized(KINDS[kind].phrase), value: kind })),
  optional: true,
}
const TEXT: Field = { name: 'text', label: 'Text', long: true }
const TIME: Field = { name: 'time', label: 'Time, for the timeline', placeholder: '14:22', optional: true }

/** A message without a label is an event, at its own time unless it names another. */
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
    const form = context.form('Add to review', about, fields, sloCall('note', { ...origin, filled: 'yes' }), reopen)
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})
