// What the team's documents offer for a message, and how well the best of them fits it.

import { homeCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import { spans } from '../../../core/reply.ts'
import { documentToJson, isPostmortem, sourceText } from '../../../features/documents/document.ts'
import { headingsOver, outlineOf } from '../../../features/documents/outline.ts'
import { termLine } from '../../../features/documents/passages.ts'
import { asksAspect, asksForSteps, hasSubject, isSubject, type Query } from '../../../features/documents/query.ts'
import { coverageOf } from '../../../features/documents/rank.ts'
import { type Corpus, isEmpty } from '../../../features/documents/readable.ts'
import { COVERAGE, type DocumentHit, isNear, unmatchedText } from '../../../features/documents/search.ts'
import { findDocuments } from '../../../features/documents/search-command.ts'
import { STILL_READING } from '../../../features/documents/search-index.ts'
import { answerButton } from '../../../features/documents/show.ts'
import { termsOf } from '../../../lib/search/terms.ts'
import { isReview } from '../../thread.ts'
import { speechIn } from '../models/speech.ts'
import { asksAboutUse, asksHow, hasAny, isTechnical, namesTeam } from './about.ts'
import type { SourceOffer } from './choose.ts'

const LIKELY = 0.5
const FEW_TERMS = 2
const MOST_OFFERED = 2

const asksOwner = (message: Message): boolean => hasAny(['owner', 'owns', 'maintains', 'maintainer'], message)

const subjectTerms = (message: Message): string[] => termsOf(message.text).filter(isSubject)

/** Whether a message is small talk or like "is it working now?". No document answers that, though one always has its words. */
const isOfTheMoment = (message: Message): boolean =>
  speechIn(message).talk + speechIn(message).live > LIKELY &&
  subjectTerms(message).length <= FEW_TERMS &&
  !message.asksOfPast &&
  !asksAboutUse(message)

/** Whether there's anything to search for. "How did we fix it?" is about the last document, or the review's cause. */
export function isSearchable(message: Message, { thread }: Context): boolean {
  const isFollowUp = message.asks && asksAspect(message.text) && (thread.document !== undefined || isReview(thread))
  return !isOfTheMoment(message) && (hasSubject(message.text) || isFollowUp)
}

/**
 * Whether a message in a review is about that review, so that this document mustn't answer it. A statement may be meant for the
 * record, and "did we restart it?" isn't about another incident.
 */
function isForReview({ proof, literal, item }: DocumentHit, message: Message): boolean {
  // "Can someone check the dashboard?" hands out a task.
  if (!asksHow(message) && message.handsOutTask) return true
  if ((proof && literal) || asksHow(message)) return false
  if (!message.asks) return true
  if (message.asksOfPast || asksForSteps(message.text)) return false
  // Other questions stay with the review, unless they single out this document or are technical and may want a runbook.
  const isNamed =
    proof === 'identifier' || (proof === 'title' && hasAny(['where'], message)) || (proof && asksOwner(message))
  const wantsRunbook = isTechnical(message) && !isPostmortem(item)
  return !isNamed && !wantsRunbook
}

/** Whether a document beats the library's general advice, because the question is how this team does a thing or what it did. */
function beatsAdvice(hit: DocumentHit, query: Query, message: Message): boolean {
  if (asksHow(message)) return isNear(hit, query)
  return query.wants === 'story' && namesTeam(message) && isPostmortem(hit.item) && hit.coverage >= COVERAGE.close
}

const isQuestion = (message: Message, query: Query): boolean =>
  message.asks || asksHow(message) || query.wants === 'steps'

/** Whether the message is the document's title, and more than a word or two. */
const isTitle = ({ item }: DocumentHit, message: Message): boolean =>
  subjectTerms(message).length > FEW_TERMS && termsOf(item.title).join() === termsOf(message.text).join()

/** Whether a message only shares words with a hit. One word, as in "any updates?", is wholly covered by any document that has it. */
function isByChance(hit: DocumentHit, query: Query, message: Message): boolean {
  const { proof, literal } = hit
  if ((proof && literal) || isTitle(hit, message)) return false
  if (speechIn(message).talk > LIKELY && !isQuestion(message, query)) return true
  const isAsked = message.asksOfPast || asksAspect(message.text) || asksHow(message) || asksOwner(message)
  return subjectTerms(message).length === 1 && !isAsked && proof !== 'identifier' && proof !== 'link'
}

/** How well a document answers the message: exact or good with the search's proof, and else fair at best unless it beats advice. */
function fitOf(hit: DocumentHit, query: Query, message: Message): SourceOffer['fit'] {
  const { proof } = hit
  if (proof === 'link' || (proof && hit.literal) || isTitle(hit, message)) return 'exact'
  const terms = subjectTerms(message)
  if (!proof && beatsAdvice(hit, query, message)) return 'good'
  if (!proof) return hit.isClose ? 'fair' : 'weak'
  if (!isQuestion(message, query)) return 'fair'
  const headings = [hit.item.title, ...headingsOver(outlineOf(hit.item)[hit.at])]
  // A title that covers the whole question, or a heading with just the terms of a "how" question, was written for it.
  const isThisQuestion = terms.length > 1 && coverageOf(termLine(hit.item.title), query) === 1
  const isHowTo =
    asksHow(message) &&
    headings.some(
      (heading) => termsOf(heading).length > 1 && termsOf(heading).join() === termsOf(message.text).join(),
    )
  return isThisQuestion || isHowTo || proof === 'identifier' ? 'exact' : 'good'
}

/** Searches the team's documents for a message, and offers the best two. Undefined if none is close enough. Throws if the store fails. */
export async function documentsOffer(
  message: Message,
  corpus: Corpus,
  context: Context,
): Promise<SourceOffer | undefined> {
  // The search's reply says that the answer may be in a document that isn't indexed yet.
  const mayAnswer = corpus.gap === STILL_READING
  if (isEmpty(corpus) && !mayAnswer) return undefined
  const { matches: documents, query } = await findDocuments(message.text, corpus, context)
  const call = homeCall('search', { words: message.text })
  const isInReview = isReview(context.thread)
  const hits = documents
    .filter((hit) => hit.proof || hit.isClose || hit.coverage >= COVERAGE.offered)
    .slice(0, MOST_OFFERED)
  const [best] = hits
  if (!best) return mayAnswer ? { source: 'documents', fit: 'fair', call, buttons: () => [] } : undefined
  // However well it fits, a hit is weak if the search's first result was filtered out, the review goes first, or the match is by chance.
  const isOutranked =
    best !== documents[0] || (isInReview && isForReview(best, message)) || isByChance(best, query, message)
  const fit = isOutranked ? 'weak' : fitOf(best, query, message)
  return {
    source: 'documents',
    fit: mayAnswer && fit === 'weak' ? 'fair' : fit,
    lists: !isOutranked,
    call,
    buttons: (each) => hits.map((hit) => answerButton(hit, each)),
    hint: best.isClose
      ? spans(unmatchedText(corpus, query), 'The closest in your documents is ', ...sourceText(best.item), '.')
      : undefined,
    documents: hits.map(({ item, passages }) => documentToJson(item, passages[0].text)),
  }
}
