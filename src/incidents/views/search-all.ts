// /nines search: the team's documents, with the incidents that fit the same words.

import type { Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { unlessBug } from '../../core/refusal.ts'
import { bold, type Reply, rows, smallText, text } from '../../core/reply.ts'
import { loadCorpus, notSearchedText } from '../../documents/readable.ts'
import { search, searchAnswer } from '../../documents/search-command.ts'
import { openReader, withSharedReviews } from '../../record/reader.ts'
import { findSimilar } from './search.ts'
import { MOST_SHOWN, similarAnswer, similarJson, similarRow } from './similar.ts'

export const searchAllAnswer = searchAnswer.extend({ incidents: similarAnswer.shape.incidents.optional() })

async function withIncidents(reply: Reply, words: string, context: Context): Promise<Reply> {
  const turn = await withSharedReviews(await openReader(context))
  const all = await findSimilar({ words, library: context.library, keeps: () => true }, turn)
  const found = all.filter(({ isClose }) => isClose).slice(0, MOST_SHOWN)
  if (found.length === 0) return reply
  const answer = Object.assign({ incidents: found.map((each) => similarJson(each, turn)) }, reply.answer)
  const listed = [text(bold('From your incidents')), rows(found.map((each) => similarRow(each, turn)))]
  const hasDocuments = (searchAnswer.safeParse(reply.answer).data?.documents.length ?? 0) > 0
  if (hasDocuments) return { ...reply, blocks: [...reply.blocks, ...listed], answer }
  return { blocks: [...listed, ...smallText(notSearchedText(await loadCorpus(context)))], answer }
}

export const searchAll: Subcommand = {
  ...search,
  async call(raw, context) {
    const reply = await search.call(raw, context)
    if (context.store.isEmpty?.()) return reply
    // Runbooks have to be found while the store is down.
    return (await withIncidents(reply, raw.words ?? '', context).catch(unlessBug)) ?? reply
  },
}
