// Lists a channel's entries whose review has no incident, as after an Undo or /slo forget. No number leads to them, and their thread may be gone.

import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { bold, buttons, list, type Reply, spans, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import type { Entry } from '../../../store/record.ts'
import { count } from '../../../values/simple-kinds.ts'
import { entryTitle } from '../../record/entry-kinds.ts'
import { findEntries, findIncidents, openReader, type Reader } from '../../record/reader.ts'
import { unchangedAnswer } from './confirmation.ts'
import { entryText } from './describe.ts'

const PAGE_SIZE = 20

/** Loads the channel's entries whose review has no incident, the latest first. An unsorted note is only for its thread. */
export async function loadWithoutIncident(reader: Reader): Promise<Entry[]> {
  const own = await findEntries(reader, { place: reader.viewer.place })
  const entries = own.filter((entry) => entry.kind !== 'unsorted' && entry.text !== '')
  const incidents = await findIncidents(reader, { review: [...new Set(entries.map(({ review }) => review))] })
  const reviews = new Set(incidents.map(({ review }) => review))
  return entries.filter(({ review }) => !reviews.has(review)).sort((a, b) => b.addedAt - a.addedAt)
}

export const entriesWithoutIncident = subcommand({
  about: 'List the entries whose review has no incident',
  hidden: 'plumbing',
  options: { page: optional(count('page', 1, 10_000, '/slo postmortems'), 'Which page of a long list') },
  async run({ page = 1 }, context): Promise<Reply> {
    const turn = await openReader(context)
    const all = await loadWithoutIncident(turn)
    const shown = all.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)
    const rows = shown.map((entry) => spans(`${entryTitle(entry.kind)}: ${entryText(entry, turn)}`))
    const older = all.length > page * PAGE_SIZE && sloCall('lines-without-incident', { page: `${page + 1}` })
    const answer = { ...unchangedAnswer([]), lines: shown.map(({ kind, text }) => ({ kind, text })) }
    return {
      blocks: [
        text(bold(`This channel has ${plural(all.length, 'review entry', 'review entries')} without an incident.`)),
        ...(rows.length > 0 ? [list(rows)] : []),
        ...buttons([older && context.button('Older ones', older)]),
      ],
      answer,
    }
  },
})
