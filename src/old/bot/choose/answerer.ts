// Puts the chosen source's call in place of a message's reading, and keeps the other offers for the reply's buttons.

import { homeCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { choose } from '../../../sentences/sources/choose.ts'
import type { Alternatives, SourceChoice } from '../../../sentences/sources/offer.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Translation } from '../../declarations/model.ts'
import { termInstead } from '../../english/named-term.ts'
import { collectOffers, type Reading } from '../../english/sources/offers.ts'
import type { Decision } from '../../english/understand.ts'

type Read = Reading & Partial<Pick<Decision, 'steps'>> & { readonly translation?: Translation }
export type Chosen = Read & { readonly choice?: SourceChoice; readonly alternatives?: Alternatives }

/** Another call for the same message. A thread that may have missed a change to its numbers stays in doubt. */
function replaced({ steps, translation, next }: Read, call: Candidate['call'], keepsDoubt: boolean): Read {
  const candidate = { call, ...(keepsDoubt && next && { next }) }
  return {
    ...candidate,
    ...(steps && { steps }),
    ...(translation && { translation: { ...translation, candidates: [candidate] } }),
  }
}

/** If no offer leads, the reading stands, and the offers become its buttons. Several calls of a model are made as they are. */
export async function withChosenSource(read: Read, message: Message, readerContext: ReaderContext): Promise<Chosen> {
  const { translation } = read
  if (translation && translation.candidates.length + (translation.leftOut?.length ?? 0) > 1) return read
  const offers = await collectOffers({ ...read, isOfModel: translation !== undefined }, message, readerContext)
  if (!offers) return read
  const { about, own, all } = offers
  const { lead, others } = choose(about, all)
  const choice = { about, offers: all, lead }
  if (!lead && (about === 'talk' || read.call.form === 'quiet'))
    return { ...replaced(read, homeCall('quiet'), true), choice }
  const term = !translation && (!lead || lead === own) && termInstead(read, message, readerContext)
  const mayBeInDocuments = about !== 'nines' && lead?.source !== 'documents' && lead?.source !== 'command'
  const alternatives = {
    offers: others.filter((offer) => (term ? offer.source === 'documents' : lead || offer !== own)),
    gap: mayBeInDocuments ? offers.gap(Boolean(lead ?? term)) : undefined,
  }
  if (term) return { ...replaced(read, term.call, true), ...term, choice, alternatives }
  return { ...(lead && lead !== own ? replaced(read, lead.call, !own) : read), choice, alternatives }
}
