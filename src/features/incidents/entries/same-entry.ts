// Tells whether a review has an entry already, so that saying or pasting it again adds nothing.

import type { Entry } from '../../../store/record.ts'
import { resolveOwners } from '../../record/named-owners.ts'
import type { Reader } from '../../record/reader.ts'
import { newEntry } from '../../record/rows.ts'
import type { EntryDraft } from './drafts.ts'

const isSameButForOwner = (entry: Entry, draft: EntryDraft): boolean =>
  entry.kind === draft.kind &&
  entry.text === draft.text &&
  entry.due === (draft.due ?? null) &&
  entry.ticket === (draft.ticket ?? null) &&
  entry.isDone === (draft.isDone ?? false) &&
  (entry.kind !== 'timeline' || entry.happenedAt === draft.happenedAt)

/** Those of the entries that say what the draft does. The name in the draft may have become a person there. */
export async function findSameEntries(draft: EntryDraft, entries: readonly Entry[], reader: Reader): Promise<Entry[]> {
  const alike = entries.filter((entry) => isSameButForOwner(entry, draft))
  if (!alike[0]) return []
  const person = await resolveOwners(newEntry({ ...draft, review: alike[0].review }, reader), reader)
  return alike.filter(({ owner }) => owner === (draft.owner ?? null) || owner === person)
}
