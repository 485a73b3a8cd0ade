// Saves changes to a review's entries, within its limits. New words of a guest or from a forward wait for a Yes.

import { isGuest } from '../../../core/access/viewer.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { askFirst, saveChange } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { KINDS } from '../../record/entry-kinds.ts'
import { resolveOwners } from '../../record/named-owners.ts'
import { hasReadersOfHere, mayWriteEntry } from '../../record/permissions.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { added, newEntry } from '../../record/rows.ts'
import { NOTE_EXAMPLE } from '../options.ts'
import { entriesConfirmation } from './confirmation.ts'
import type { EntryDraft } from './drafts.ts'

/** The entries that a new one may take the place of. A closed place's new words never go into one of the workspace's entries. */
export const replaceable = (kind: Entry['kind'], { entries, incidents }: SeenReview, reader: Reader): Entry[] =>
  entries.filter(
    (entry) => entry.kind === kind && hasReadersOfHere(entry, reader) && mayWriteEntry(entry, reader, incidents),
  )

const isSameButForOwner = (entry: Entry, draft: EntryDraft): boolean =>
  entry.kind === draft.kind &&
  entry.text === draft.text &&
  entry.due === (draft.due ?? null) &&
  entry.ticket === (draft.ticket ?? null) &&
  entry.isDone === (draft.isDone ?? false) &&
  (entry.kind !== 'timeline' || entry.happenedAt === draft.happenedAt)

/** Finds the entries that say what the draft does, so that repeating it adds nothing. Its owner's name may have become a person there. */
export async function findSameEntries(
  draft: EntryDraft,
  entries: readonly Entry[],
  reader: Reader,
): Promise<Entry[]> {
  const alike = entries.filter((entry) => isSameButForOwner(entry, draft))
  if (!alike[0]) return []
  const person = await resolveOwners(newEntry({ ...draft, review: alike[0].review }, reader), reader)
  return alike.filter(({ owner }) => owner === (draft.owner ?? null) || owner === person)
}

const LEAD = /^(.{1,80}?) (?:to|will) /

/** After a handover, "Jon to add a timeout" becomes "add a timeout". Any other edit comes back as it is. */
async function withoutFormerOwner(edit: Edit, reader: Reader): Promise<Edit> {
  if (edit.kind !== 'line' || !edit.before?.owner || !edit.after) return edit
  const { before, after } = edit
  const [lead, typed = ''] = LEAD.exec(after.text) ?? []
  if (!lead || before.text !== after.text || before.owner === after.owner) return edit
  const peopleOf = async (entry: Entry): Promise<readonly string[]> =>
    ownersOf({ owner: await resolveOwners(entry, reader) })
  const [named, old, current] = await Promise.all([
    peopleOf({ ...after, owner: typed }),
    peopleOf(before),
    peopleOf(after),
  ])
  const hasLeft = named.every((person) => old.includes(person)) && named.some((person) => !current.includes(person))
  return hasLeft ? { ...edit, after: { ...after, text: after.text.slice(lead.length) } } : edit
}

export const MOST_ENTRIES = 500
export const LONGEST_ENTRY = 1000
const MOST_QUOTED = 5

export const addedEntry = (draft: EntryDraft, { review }: Pick<SeenReview, 'review'>, reader: Reader): Edit =>
  added('line', newEntry({ ...draft, review: review.id }, reader))

/** The entries of this kind that the edits add. */
export const addedOfKind = (kind: Entry['kind'], edits: readonly Edit[]): Entry[] =>
  editsOf('line', { edits }).flatMap(({ before, after }) => (!before && after?.kind === kind ? after : []))

/** Throws a Refusal unless the review has room for the entries that these edits add. */
export function checkRoom(edits: readonly Edit[], { entries }: SeenReview): void {
  const changes = editsOf('line', { edits }).map(({ before, after }) => Number(!before) - Number(after?.isRemoved))
  const growth = changes.reduce((sum, change) => sum + change, 0)
  const message = `A review can have ${MOST_ENTRIES} entries, so I've added nothing. Drop some first.`
  if (growth > 0 && entries.length + growth > MOST_ENTRIES)
    throw new Refusal('too-long', message, '/slo line note 1 drop')
}

/** What follows "Should I" for new entries, such as "keep “the disk filled up” as a cause". */
function keepingText(entries: readonly Entry[]): string {
  const quotes = entries
    .slice(0, MOST_QUOTED)
    .map(({ text, kind }) => `${quoted(text, 300)} as ${KINDS[kind].phrase}`)
  const others = entries.length > MOST_QUOTED ? [`${entries.length - MOST_QUOTED} more`] : []
  return `keep ${listText([...quotes, ...others])}`
}

/** It may be shown in another channel, so it has no words of an entry. */
const SUMMARY = 'change an entry of a review'

/**
 * The edits as they're to be saved. Throws a Refusal if their words are too long, or have to wait for a Yes.
 * @param figures what they do besides, to follow "Should I"
 */
export async function checkedEntries(drafted: readonly Edit[], turn: Turn, figures?: string): Promise<Edit[]> {
  const { asker } = turn.context
  const edits = await Promise.all(drafted.map((edit) => withoutFormerOwner(edit, turn)))
  const reworded = editsOf('line', { edits }).flatMap(({ before, after }) =>
    after && after.text !== before?.text ? after : [],
  )
  if (reworded.some(({ text }) => text.length > LONGEST_ENTRY))
    throw new Refusal(
      'too-long',
      "An entry can have 1,000 characters, so I've changed nothing. Split it into several.",
      NOTE_EXAMPLE,
    )
  const quotable = reworded.filter(({ text }) => text !== '')
  if (quotable.length === 0 || (asker.forwarded === undefined && !(await isGuest(asker)))) return edits
  const question = `Should I ${compact([figures, keepingText(quotable)]).join(', and ')}?`
  throw await askFirst({ edits, summary: figures ?? SUMMARY }, turn, question)
}

/** Resolves to the confirmation. Throws a Refusal if the change has to wait, or can't be made. */
export async function saveEntries(drafted: readonly Edit[], turn: Turn): Promise<Reply> {
  const edits = await checkedEntries(drafted, turn)
  return entriesConfirmation(await saveChange({ edits, summary: SUMMARY }, turn), turn)
}
