// Finds what a change in a closed place would give to people outside it, so that saving can ask first.
//
// A private channel's `/slo edit 1 note=…` replaces a note that the whole workspace reads, for example. Times, impacts and counts on an
// open SLO need no question, since its budget is only true with them.

import { isClosed, type Row, sharingOf } from '../../../core/access/rules.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Audience } from '../../../store/audience.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { Edit, Incident, RowKind, Rows } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isNumberedSeverity } from '../../../values/severity.ts'
import { isWrittenHere } from '../permissions.ts'
import { hereOf, type Reader, sloOf } from '../reader.ts'
import { changesAnything } from '../rows.ts'
import { completeEdits, FREE_TEXT } from './complete.ts'

type Words = readonly [field: string, text: string]

const wordsIn = (row: object, fields: readonly string[]): Words[] =>
  Object.entries(row).filter(([field, text]) => text && fields.includes(field))

/** The texts of an incident, such as its lead or its note, that people outside the reader's closed place can read. */
function incidentWordsOutside(incident: Incident, reader: Reader): Words[] {
  const { place, mayBeOn, notedIn, severity } = incident
  const here = hereOf(reader.viewer)
  const slo = sloOf(incident, reader)
  const isSeenOutside = place !== here || !!mayBeOn || (slo?.place === here && slo.shared > 0)
  if (!isSeenOutside || incident.isRemoved) return []
  const fields = FIELD_NAMES.filter((name) => name !== 'severity' || !isNumberedSeverity(severity ?? ''))
  // The service of an outage that was reported here stays here, since `withReadableWords` hides it.
  const isServiceRead = incident.slo === null && place !== here
  return wordsIn(incident, compact([...fields, notedIn !== here && 'note', isServiceRead && 'service']))
}

/** The words of a row that somebody outside the reader's closed place can read. */
function wordsOutside(kind: RowKind, row: Rows[RowKind] | null, reader: Reader): Words[] {
  if (!row) return []
  switch (kind) {
    case 'incident':
      return incidentWordsOutside(row as Incident, reader)
    case 'line':
    case 'postmortem':
      return (row as Row).sharedWith || !isWrittenHere(row, reader) ? wordsIn(row, FREE_TEXT[kind] ?? []) : []
    case 'slo':
      return sharingOf(row as SloRow, reader.viewer.open) > 0 ? wordsIn(row, ['name', 'service']) : []
    default:
      return []
  }
}

/** Whether sharing is the point of an edit, as with **Share** or an SLO's `open`. It then needs no further question. */
function isOrderToShare({ kind, before, after }: Edit): boolean {
  switch (kind) {
    case 'slo':
      return before?.shared !== after?.shared || before?.removed !== after?.removed
    case 'incident':
      return !!before?.note && before.note === after?.note && before.notedIn !== after.notedIn
    case 'line':
    case 'postmortem':
      return !!before && before.sharedWith !== after?.sharedWith
    default:
      return false
  }
}

/** A join strings its incidents' notes together. */
const partsOf = ([field, text]: Words): string[] => (field === 'note' ? text.split('; ') : [text])

/** For each edit, the words that it shows outside for the first time. A join only moves words, and so has none. */
function exposedWords(edits: readonly Edit[], reader: Reader): Words[][] {
  const known = new Set(edits.flatMap(({ kind, before }) => wordsOutside(kind, before, reader)).flatMap(partsOf))
  const isNew = (words: Words): boolean => partsOf(words).some((part) => !known.has(part))
  return edits.map((edit) => {
    if (isOrderToShare(edit)) return []
    return wordsOutside(edit.kind, edit.after, reader).filter(isNew)
  })
}

export const isChannelSetting = ({ kind }: Edit): boolean => kind === 'slo' || kind === 'policy' || kind === 'tracker'

/** Whether edits in a private thread change an SLO, a policy or a tracker. Those are the whole channel's. */
export const changesChannelSetting = (edits: readonly Edit[], { isPrivate }: Audience): boolean =>
  isPrivate === true && edits.some(isChannelSetting)

/** Who is outside the viewer's closed place, to begin a sentence. */
export const othersText = ({ viewer }: Reader): string =>
  viewer.isPrivate ? 'People outside this thread' : 'Other channels'

const MOST_QUOTED = 3

function quoteOf([field, text]: Words): string {
  const quote = quoted(text, 200)
  return field === 'text' ? quote : `${quote} as the ${field}`
}

/** Says who else would get what these edits have. Empty if nobody new would. */
export function exposureText(edits: readonly Edit[], reader: Reader): string {
  if (!isClosed(reader.viewer) || reader.context.asker.isAlone) return ''
  const quotes = [...new Set(exposedWords(edits, reader).flat().map(quoteOf))]
  const more = quotes.length - MOST_QUOTED
  const what = listText(compact([...quotes.slice(0, MOST_QUOTED), more > 0 && `${more} more`]))
  return compact([
    changesChannelSetting(edits, reader.viewer) &&
      "That's for the whole channel, so I'd post it outside this thread.",
    quotes.length > 0 && `${othersText(reader)} could then read ${what}.`,
  ]).join(' ')
}

/** Takes the exposed words out of an incident's edit. Each such field gets back what others could read before, or is emptied. */
function withEarlierWords(edit: Edit<'incident'>, exposed: readonly Words[], reader: Reader): Edit {
  const earlier = new Map([['note', ''], ...wordsOutside('incident', edit.before, reader)])
  const values = Object.fromEntries(exposed.map(([field]) => [field, earlier.get(field) ?? null]))
  return { ...edit, after: { ...edit.after, ...values } } as Edit
}

/** The edits without the words that they'd show outside. A model's reading is saved like that, since it has nobody to ask. */
export async function withoutExposedWords(drafted: readonly Edit[], reader: Reader): Promise<readonly Edit[]> {
  if (!isClosed(reader.viewer)) return drafted
  const edits = await completeEdits(drafted, reader)
  const exposed = exposedWords(edits, reader)
  const cleared = edits.flatMap((edit, nth) => {
    const words = exposed[nth] ?? []
    if (words.length === 0) return edit
    return edit.kind === 'incident' ? withEarlierWords(edit, words, reader) : []
  })
  return cleared.filter(changesAnything)
}
