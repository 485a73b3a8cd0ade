// sources/ lets the best source answer: the call that a message was read as, the library, the team's documents or help. Each makes an
// offer, and the losers become buttons. "How do we restart the queue?" gets the team's runbook, and a button for the general answer.

import { type Call, homeCall, isDeclined } from '../../../core/call.ts'
import { findSubcommand } from '../../../core/command.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { unlessStoreDown } from '../../../core/refusals.ts'
import { isDontKnow } from '../../../core/replies/blocks.ts'
import { buttonsOf, MOST_BUTTONS } from '../../../core/replies/layout.ts'
import { caveat, compact, note, type Reply, ranked, withParts } from '../../../core/reply.ts'
import { strangersFor } from '../../../core/run/outsiders.ts'
import { type Corpus, loadCorpus, notSearchedText } from '../../../features/documents/readable.ts'
import type { Scene } from '../../message.ts'
import { hasNoAnswer, isSum, missingOptions } from '../call-kinds.ts'
import { ownSentence } from '../intents/subcommands.ts'
import { termInstead } from '../terms/last-resort.ts'
import { aboutOf, asksAboutUse, isTalkAmongPeople, namesTeam } from './about.ts'
import { type About, type Alternatives, choose, type SourceOffer } from './choose.ts'
import { commandOffer } from './command.ts'
import { documentsOffer, isSearchable } from './documents.ts'
import { helpOffer } from './help.ts'
import { entriesOffer, isLibraryQuestion, isLookUp, lookUpOffer, writtenOffer } from './library.ts'

/** The offer of the call that the message was read as. */
function offerOfCandidate(candidate: Candidate, message: Message, scene: Scene): SourceOffer | undefined {
  if (hasNoAnswer(candidate)) return undefined
  const isOfLibrary = isLookUp(candidate.call) && !candidate.ask
  return isOfLibrary ? lookUpOffer(candidate.call, message, scene.context) : commandOffer(candidate, message, scene)
}

/** Whether no other source needs asking, as for a sum or a bare term. The team may have its own answer to the library's questions. */
function isSettled(
  candidate: Candidate,
  ownOffer: SourceOffer | undefined,
  about: About,
  message: Message,
  scene: Scene,
): boolean {
  if (candidate.call.command === 'calc' && ownSentence(message.unquotedText, scene)) return true
  if (isLookUp(candidate.call) && isLibraryQuestion(message, scene.context, namesTeam(message))) return true
  return ownOffer?.fit === 'exact' && !candidate.ask && (ownOffer.source === 'command' || about !== 'team')
}

/** The library's offer: a written answer for a sum that is stuck, or else its nearest entries, unless there's an answer already. */
function libraryOffer(candidate: Candidate, ownOffer: SourceOffer | undefined, message: Message, { context }: Scene) {
  const written = isStuckSum(candidate, context) && writtenOffer(message, context)
  const isAnswered = ownOffer?.source === 'library' || (ownOffer?.fit === 'good' && !candidate.ask && message.asks)
  return written || (!isAnswered && entriesOffer(message, context, ownOffer !== undefined))
}

/** Loads the documents that the asker may read. Undefined if the message has nothing to search for, or the store is down. */
async function corpusFor(message: Message, { context, lacksStore }: Scene): Promise<Corpus | undefined> {
  if (!isSearchable(message, context) || (lacksStore && !context.documents?.folder)) return undefined
  return loadCorpus(context).catch(unlessStoreDown)
}

const withOffers = (candidate: Candidate, alternatives: Alternatives, { context }: Scene): Candidate => ({
  ...candidate,
  finish: (reply) => withAlternatives(reply, alternatives, context),
})

/** The offers of help, the library and the documents. */
async function otherOffers(
  candidate: Candidate,
  ownOffer: SourceOffer | undefined,
  corpus: Corpus | undefined,
  message: Message,
  scene: Scene,
): Promise<SourceOffer[]> {
  const { context, thread } = scene
  const isRemark = candidate.call.form === 'quiet' && !asksAboutUse(message)
  return compact([
    !isRemark && (await helpOffer(message, thread, candidate.call)),
    libraryOffer(candidate, ownOffer, message, scene),
    corpus && (await documentsOffer(message, corpus, context).catch(unlessStoreDown)),
  ])
}

/** Drops the documents' offers if guests will see the reply, since a button names a document that may be another channel's. */
async function withoutDocumentsForGuests(
  offers: readonly SourceOffer[],
  { context }: Scene,
): Promise<readonly SourceOffer[]> {
  const others = offers.filter(({ source }) => source !== 'documents')
  return others.length < offers.length && (await strangersFor(context)) ? others : offers
}

/** Another call for the same message. A thread that may have missed a change to its numbers stays in doubt. */
const replaceCall = (call: Call, { next }: Candidate): Candidate => (next ? { call, next } : { call })

/** Says what couldn't be searched, if the answer may have been there. */
function gapText(
  about: About,
  lead: SourceOffer | undefined,
  hasAnswer: boolean,
  corpus: Corpus | undefined,
): string | undefined {
  const mayBeInDocuments = about !== 'nines' && lead?.source !== 'documents' && lead?.source !== 'command'
  return mayBeInDocuments && corpus ? notSearchedText(corpus, hasAnswer) : undefined
}

/** Lets the best of the guessed call, the library, the documents and help answer, with buttons for the rest. Else the guess stands. */
export async function withBestSource(candidate: Candidate, message: Message, scene: Scene): Promise<Candidate> {
  const ownOffer = offerOfCandidate(candidate, message, scene)
  const about = isTalk(candidate, message, scene) ? 'talk' : aboutOf(message, scene.thread)
  if (isSettled(candidate, ownOffer, about, message, scene)) return candidate

  const corpus = await corpusFor(message, scene)
  const rivalOffers = await otherOffers(candidate, ownOffer, corpus, message, scene)
  const { lead, others: losers } = choose(about, compact([ownOffer, ...rivalOffers]))
  const others = await withoutDocumentsForGuests(losers, scene)
  if (!lead && (about === 'talk' || candidate.call.form === 'quiet')) return replaceCall(homeCall('quiet'), candidate)

  const isOutbid = lead !== undefined && lead !== ownOffer
  const term = isOutbid ? undefined : termInstead(candidate, message, scene)
  const gap = gapText(about, lead, Boolean(lead ?? term), corpus)
  if (term) return withOffers(term, { offers: others.filter(({ source }) => source === 'documents'), gap }, scene)
  // Without a lead the guess itself answers, so it needs no button.
  const offers = others.filter((offer) => lead || offer !== ownOffer)
  if (!isOutbid) return withOffers(candidate, { offers, gap }, scene)
  return withOffers(ownOffer ? { call: lead.call } : replaceCall(lead.call, candidate), { offers, gap }, scene)
}

/** Whether the reading is a calculation that can't go on without asking. The usual targets are one press away. */
function isStuckSum(candidate: Candidate, context: Context): boolean {
  if (!findSubcommand(context.commands, candidate.call) || !isSum(candidate, context)) return false
  return candidate.ask !== undefined || missingOptions(candidate.call, context).some((option) => option !== 'target')
}

/** Whether a message that got no answer asks Nines nothing: it's a remark, or meant for a colleague. */
function isTalk({ call }: Candidate, message: Message, { context }: ReaderContext): boolean {
  if (call.form === 'quiet' && !message.asks) return true
  return isDeclined(call) && !context.asker.direct && isTalkAmongPeople(message)
}

/** Adds a button for the best source that didn't answer, so that a wrong choice costs one press. "I don't know" gets all of them. */
function withAlternatives<R extends Reply>(reply: R, { offers, gap }: Alternatives, context: Context): R {
  const { type } = reply.answer
  const rows = offers.map((offer) => ({ offer, row: compact(offer.buttons(context)) })).filter(({ row }) => row[0])
  const isUnknown = isDontKnow(reply.answer)
  const asksBack = !isUnknown && (type === 'refusal' || type === 'cannot')
  const hasRoom = buttonsOf(reply).length < MOST_BUTTONS
  // Beside a question's answers, a guess without a word on it would pass for one of them.
  const fitsQuestion = ({ hint, fit, source }: SourceOffer): boolean =>
    (hasRoom || source === 'documents') && (hint !== undefined || fit === 'exact' || fit === 'good')
  const clear = rows.filter(({ offer }) => !asksBack || fitsQuestion(offer))
  const shown = isUnknown ? rows : clear.slice(0, 1)
  const parts = shown.flatMap(({ offer, row: [best, ...more] }, at) => {
    if (isUnknown) return [ranked(at === 0 ? 'first' : 'usual', best), ranked('spare', ...more)]
    return asksBack ? [note(...(offer.hint ?? [])), ranked('extra', best)] : [ranked('last', best)]
  })
  const documents = shown.find(({ offer }) => offer.documents)?.offer.documents?.slice(0, isUnknown ? undefined : 1)
  const answer = { ...(documents && { documents }), ...reply.answer }
  return withParts(documents ? { ...reply, answer } : reply, ...parts, caveat(gap))
}
