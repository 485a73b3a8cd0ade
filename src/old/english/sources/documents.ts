// What the team's documents and earlier incidents offer for a message.

import { homeCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { literalMatch } from '../../../documents/literal.ts'
import type { Query } from '../../../documents/query.ts'
import { type Corpus, isEmpty } from '../../../documents/readable.ts'
import { STILL_READING } from '../../../documents/search-index.ts'
import { termsOf } from '../../../documents/terms.ts'
import { offerOfHits } from '../../../sentences/sources/document-fit.ts'
import type { SourceOffer } from '../../../sentences/sources/offer.ts'
import type { Context } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { cacheSearch, isIncident, type Match, searchInThread } from '../../features/slo-command/lookup.ts'
import { writerOf } from '../../replies/writer.ts'

const [CAUSE = ''] = termsOf('cause')

/** Shared words aren't enough, since "how many weren't caused by deploys?" has them too. */
function isAnsweringIncident(match: Match | undefined, query: Query): boolean {
  if (!match || !isIncident(match)) return false
  return (
    (match.isClose && (match.fix !== undefined || query.aspects.includes(CAUSE))) ||
    literalMatch(match.text, query) !== undefined
  )
}

/** Throws if the store fails. */
export async function documentsOffer(
  message: Message,
  corpus: Corpus,
  context: Context,
): Promise<SourceOffer | undefined> {
  const found = await searchInThread(message.text, corpus, context)
  cacheSearch(message.text, found, context)
  const { documents, matches, query } = found
  const isInReview = isReview(context.thread)
  const call = homeCall('search', { words: message.text })
  // The search's reply says that the answer may be in a document that isn't indexed yet.
  const mayAnswer = (!isInReview && isAnsweringIncident(matches[0], query)) || corpus.gap === STILL_READING
  return offerOfHits({ documents, query, corpus, call, mayAnswer }, message, context)
}

/** A language model reads the documents itself, so it gets any question that nothing else has an answer to. */
export function modelOffer({ text, asks }: Message, corpus: Corpus, context: Context): SourceOffer | undefined {
  if (!asks || !writerOf(context) || isEmpty(corpus)) return undefined
  return { source: 'documents', fit: 'fair', call: sloCall('ask', { question: text }), buttons: () => [] }
}
