// Finds the entries that a new one may take the place of. A closed place's new words never go into one of the workspace's entries.

import type { Entry } from '../../../store/record.ts'
import { hasReadersOfHere, mayWriteEntry } from '../../record/permissions.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'

export const replaceable = (kind: Entry['kind'], { entries, incidents }: SeenReview, reader: Reader): Entry[] =>
  entries.filter(
    (entry) => entry.kind === kind && hasReadersOfHere(entry, reader) && mayWriteEntry(entry, reader, incidents),
  )
