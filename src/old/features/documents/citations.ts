// What a thread keeps of the documents that an answer cites.

import type { Citation } from '../../../core/services/documents.ts'
import { MOST } from '../../../documents/citations.ts'
import type { Thread } from '../../declarations/thread.ts'

/** What a thread keeps of an answer's citations. Documents that were only counted would crowd out those that it rests on. */
export function threadAfterCiting(citations: readonly Citation[], { cited = [] }: Thread): Thread {
  const ids = citations.map(({ document }) => document.id)
  if (ids.length === 0 || ids.length > MOST.named) return {}
  return { document: ids[0], cited: [...new Set([...ids, ...cited])].slice(0, MOST.inSight) }
}
