// How the half that keeps the record reads the plain forms that list, search and read the team's documents.

import { homeCall, sloCall } from '../../../core/call.ts'
import { hasSubject } from '../../../documents/query.ts'
import { isReview } from '../../declarations/thread.ts'
import { writerOf } from '../../replies/writer.ts'
import type { Reads } from './form.ts'

export const DOCUMENT_READS: Reads = {
  'what do our runbooks say about restoring a namespace?'({ term = '' }, { text, names }, { context }) {
    if (term === 'whole' || term === 'full') return undefined
    // A service may have a name that the search skips, such as "search".
    if (names[0] && !hasSubject(term)) return homeCall('documents')
    const words = text.includes(`${term} runbook`) ? `${term} runbook` : term
    // A model can search with better words, and answer from several documents.
    return hasSubject(term) && !writerOf(context) ? homeCall('search', { words }) : undefined
  },
  'is there a runbook for this?': (_, __, { thread, context }) =>
    isReview(thread) && !thread.alert && !writerOf(context) ? sloCall('review-runbook') : undefined,
}
