// Turns a timeline into a review's new entries.

import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { cut, listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import type { Edit } from '../../../store/record.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Timeline } from '../../../values/timeline/timeline.ts'
import type { Turn } from '../../record/confirmation.ts'
import type { SeenReview } from '../../record/reader.ts'
import type { EntryDraft } from '../entries/drafts.ts'
import { addedEntry, findSameEntries, LONGEST_ENTRY } from '../entries/save.ts'
import type { Paste } from './read.ts'

/** Turns a timeline's lines into entries. A range's end stays in the text, since an entry has one time. */
export const eventsOf = ({ lines, zone }: Timeline): EntryDraft[] =>
  lines
    .filter(({ isRecalled, text }) => !isRecalled && text !== '')
    .map(({ at, until, text, role = null }) => ({
      kind: 'timeline',
      text: until === undefined ? text : `${text} (until ${clockText(until, zone)})`,
      happenedAt: at,
      role,
    }))

export const cutToEntry = (draft: EntryDraft): EntryDraft => ({ ...draft, text: cut(draft.text, LONGEST_ENTRY) })

/** Adds the drafts that the review doesn't have yet, so that a timeline can be pasted again as it grows. */
export async function newEntries(drafts: readonly EntryDraft[], seen: SeenReview, turn: Turn): Promise<Edit[]> {
  const hasTitle = seen.entries.some(({ kind }) => kind === 'title')
  const wanted = drafts.filter(({ kind }) => kind !== 'title' || !hasTitle).map(cutToEntry)
  const same = await Promise.all(wanted.map((draft) => findSameEntries(draft, seen.entries, turn)))
  return wanted.filter((_, at) => same[at]?.length === 0).map((draft) => addedEntry(draft, seen, turn))
}

/** Fewer are an author's name or a table's head. */
const FEWEST_KEYWORDS = 3
const MOST_QUOTED = 2

/** Names the rows of a paste that no entry has. Its first row is its title, and a question gets its answer. Empty if there are none. */
export function leftOutText({ text, layout }: Paste, kept: readonly Pick<EntryDraft, 'text'>[]): string {
  const known = new Set([layout.request, ...kept.map((each) => each.text)].flatMap((each) => keywords(each)))
  const isLost = (row: string): boolean =>
    stampsIn(row).length === 0 && keywords(row).filter((word) => !known.has(word)).length >= FEWEST_KEYWORDS
  const lost = text.split('\n').slice(1).filter(isLost)
  const named = compact([
    ...lost.slice(0, MOST_QUOTED).map((row) => quoted(row)),
    lost.length > MOST_QUOTED && plural(lost.length - MOST_QUOTED, 'more line'),
  ])
  return lost.length > 0 ? `I haven't kept ${listText(named)}, for lack of a time or a label such as “note:”.` : ''
}
