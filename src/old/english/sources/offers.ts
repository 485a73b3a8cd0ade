// Collects what each source offers for a message that has been read.

import type { Message } from '../../../core/read/message.ts'
import { compact } from '../../../core/reply.ts'
import { type Corpus, isEmpty, loadCorpus, notSearchedText } from '../../../documents/readable.ts'
import { ownSentence } from '../../../sentences/readers/subcommands.ts'
import { aboutOf, asksAboutUse, namesTeam } from '../../../sentences/sources/about.ts'
import { ASKING, commandOffer } from '../../../sentences/sources/command.ts'
import { isSearchable } from '../../../sentences/sources/document-fit.ts'
import { helpOffer } from '../../../sentences/sources/help.ts'
import {
  entriesOffer,
  isLibraryQuestion,
  isLookUp,
  lookUpOffer,
  writtenOffer,
} from '../../../sentences/sources/library.ts'
import type { About, SourceOffer } from '../../../sentences/sources/offer.ts'
import { hasNoAnswer, isStuckSum, isTalk, unlessStoreDown } from '../../../sentences/sources/reading.ts'
import { type Candidate, findSubcommand } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { callsOutagePlanned } from '../left-over.ts'
import { documentsOffer, modelOffer } from './documents.ts'

export interface Reading extends Candidate {
  /** It's no guess: an answer to a question back, a paste, a labelled line or a plain form. */
  readonly isPlain?: boolean | undefined
  readonly isOfModel?: boolean
  /** The store has just failed, so only a folder is worth waiting for. */
  readonly lacksStore?: boolean
}

/** The reading as an offer. A model's own choice only gives way to help's very question. */
function readingOffer(read: Reading, message: Message, readerContext: ReaderContext): SourceOffer | undefined {
  if (hasNoAnswer(read)) return undefined
  const offer =
    isLookUp(read.call) && !read.ask
      ? lookUpOffer(read.call, message, readerContext.context)
      : commandOffer(read, message, readerContext)
  if (read.isOfModel && read.call.form === 'help') return { ...offer, fit: 'weak' }
  const isTrusted = read.isOfModel && (offer.fit === 'fair' || (offer.fit === 'weak' && offer.source === 'command'))
  return isTrusted ? { ...offer, fit: 'good' } : offer
}

async function corpusFor(read: Reading, message: Message, { context }: ReaderContext): Promise<Corpus | undefined> {
  if (!isSearchable(message, context) || (read.lacksStore && !context.documents?.folder)) return undefined
  return loadCorpus(context).catch(unlessStoreDown)
}

async function otherOffers(
  read: Reading,
  own: SourceOffer | undefined,
  corpus: Corpus | undefined,
  message: Message,
  { context, thread, slos }: ReaderContext,
): Promise<SourceOffer[]> {
  const isUnanswered = !own || own.fit === 'weak'
  const isOfIncident = slos.length > 0 && callsOutagePlanned(message)
  const isRemark = read.call.form === 'quiet' && !asksAboutUse(message)
  const help = isOfIncident || isRemark ? undefined : await helpOffer(message, thread, read.call)
  const asksLibrary = own?.source !== 'library' && (own?.fit !== 'good' || read.ask || !message.asks)
  const written = isStuckSum(read, context) && writtenOffer(message, context)
  const library = written || (asksLibrary && entriesOffer(message, context, own !== undefined))
  const model = corpus && read.isOfModel && isUnanswered && modelOffer(message, corpus, context)
  const searches = corpus && !model && (isUnanswered || !isEmpty(corpus))
  const documents = searches && (await documentsOffer(message, corpus, context).catch(unlessStoreDown))
  const others = compact([help, library, model, documents])
  if (!read.isOfModel || isUnanswered) return others
  return others.map((offer) => (offer === help && offer.fit === 'exact' ? offer : { ...offer, fit: 'weak' }))
}

function isSettled(read: Reading, message: Message, readerContext: ReaderContext): boolean {
  const { context } = readerContext
  const isCalculator = read.call.command === 'calc' && ownSentence(message.unquotedText, readerContext) !== undefined
  if (isCalculator || (read.isCertain && read.call.form === 'burns')) return true
  if (read.isPlain || findSubcommand(context.commands, read.call)?.waits || read.call.form === 'dropped') return true
  return isLookUp(read.call) && isLibraryQuestion(message, context, namesTeam(message))
}

export interface Offers {
  readonly about: About
  /** The reading's own offer, which is among all. Undefined if the reading has no answer. */
  readonly own: SourceOffer | undefined
  readonly all: readonly SourceOffer[]
  /** A sentence on the documents that couldn't be searched. */
  gap(hasAnswer: boolean): string | undefined
}

/** Undefined if there's nothing to choose: for a sum, a write, an answer to a question back, or a bare term. */
export async function collectOffers(
  read: Reading,
  message: Message,
  readerContext: ReaderContext,
): Promise<Offers | undefined> {
  if (isSettled(read, message, readerContext)) return undefined
  const own = readingOffer(read, message, readerContext)
  const asksBack = read.ask !== undefined || ASKING.includes(read.call.form)
  const about = isTalk(read, message, readerContext) ? 'talk' : aboutOf(message, readerContext.thread)
  // The team may have its own answer to one of the library's questions.
  if (own?.fit === 'exact' && !asksBack && (own.source === 'command' || about !== 'team')) return undefined
  const corpus = await corpusFor(read, message, readerContext)
  return {
    about,
    own,
    all: compact([own, ...(await otherOffers(read, own, corpus, message, readerContext))]),
    gap: (hasAnswer) => corpus && notSearchedText(corpus, hasAnswer),
  }
}
