// /nines search: the team's documents and its incidents together. An alert gets its runbook, and what has had its name before.

import { z } from 'zod'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { unlessBug } from '../../../core/refusals.ts'
import {
  type Block,
  bold,
  caveat,
  type Reply,
  ranked,
  rows,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import { type Alert, readAlert } from '../../../values/alert-names.ts'
import { onDayText } from '../../../values/time-text.ts'
import { isOnlyLink, LONGEST_NAME, MOST_NAMED, runbookReply } from '../../documents/alert-reply.ts'
import { documentsField, sourceText } from '../../documents/document.ts'
import { limitText } from '../../documents/nothing-found.ts'
import { hasSubject, tellingLines } from '../../documents/query.ts'
import { type Corpus, loadCorpus, notSearchedText, STORE_IS_DOWN } from '../../documents/readable.ts'
import { type AlertDocuments, documentsOfAlert } from '../../documents/runbooks.ts'
import { replyToWords, SEARCH } from '../../documents/search-command.ts'
import { answerButton } from '../../documents/show.ts'
import { incidentName } from '../../record/describe.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { refOf } from '../find.ts'
import { findNaming, findSimilar } from './search.ts'
import { asListed, similarAnswer, similarJson, similarRow } from './similar.ts'

export const searchAnswer = z.strictObject({
  type: z.literal('documents'),
  documents: documentsField,
  incidents: similarAnswer.shape.incidents.optional(),
})

/** Undefined while the database is away, since the folder can be searched without it. */
async function openRecord({ gap }: Corpus, context: Context): Promise<Reader | undefined> {
  if (gap === STORE_IS_DOWN || context.store.isEmpty?.()) return undefined
  return openReader(context)
}

function mentionOf(incident: Incident, reader: Reader): Text {
  const name = `${incidentName(incident, reader)} ${onDayText(startOf(incident), reader.clock)}`
  return spans(name, !incident.isLogged && ' (unconfirmed)')
}

function historyBlock(earlier: readonly Text[], names: readonly string[]): Block {
  const quotes = names.map((name) => quoted(name, LONGEST_NAME))
  if (earlier.length === 0) return text(`I found no earlier incident that names ${listText(quotes, 'or')}.`)
  const named = earlier.slice(0, MOST_NAMED).flatMap((each, at) => spans(at > 0 && ', ', ...each))
  return text('Seen before in ', ...named, earlier.length > MOST_NAMED ? ' and others.' : '.')
}

async function withHistory(reply: Reply, found: AlertDocuments, corpus: Corpus, context: Context): Promise<Reply> {
  const names = found.knownAs.slice(0, MOST_NAMED)
  if (names.length === 0) return reply
  const reader = await openRecord(corpus, context)
  const naming = reader ? await findNaming(names, reader) : []
  const incidents = naming.filter(({ review }) => review !== context.thread.review)
  // A published review is named once.
  const postmortems = found.postmortems.filter(({ review }) => !naming.some((each) => each.review === review))
  const earlier = [...(reader ? incidents.map((each) => mentionOf(each, reader)) : []), ...postmortems.map(sourceText)]
  if (earlier.length === 0 && corpus.gap === STORE_IS_DOWN) return reply

  const [last] = incidents
  const [item] = postmortems
  const lastTime = last && context.button('Last time', sloCall('review', { incident: refOf(last), part: 'summary' }))
  return withParts(
    { ...reply, blocks: [...reply.blocks, historyBlock(earlier, names)] },
    ranked('first', lastTime ?? (item && answerButton({ item, at: 0 }, context))),
  )
}

/** Undefined if it only has a link, which leads to no document. */
async function replyToAlert(alert: Alert, corpus: Corpus, context: Context): Promise<Reply | undefined> {
  const found = documentsOfAlert(alert, corpus)
  if (isOnlyLink(alert, found)) return undefined
  const limit = found.runbooks.length === 0 && (await limitText(corpus, context))
  const reply = withParts(await runbookReply(alert, found, corpus, context), caveat(limit))
  return (await withHistory(reply, found, corpus, context).catch(unlessBug)) ?? reply
}

/** Incidents that only share a word would crowd the answer, so they're left to /slo similar. */
async function withIncidents(reply: Reply, words: string, corpus: Corpus, context: Context): Promise<Reply> {
  const reader = hasSubject(words) ? await openRecord(corpus, context) : undefined
  if (!reader) return reply
  const keeps = ({ review }: Incident): boolean => review !== context.thread.review
  const all = await findSimilar({ words: tellingLines(words), library: context.library, keeps }, reader)
  const close = all.filter(({ isClose }) => isClose).slice(0, MOST_NAMED)
  if (close.length === 0) return reply
  const listed = [text(bold('From your incidents')), rows(close.map((each) => similarRow(each, reader, context)))]
  const answer = Object.assign({ incidents: close.map((each) => similarJson(each, reader)) }, reply.answer)
  const hasDocuments = (searchAnswer.safeParse(reply.answer).data?.documents.length ?? 0) > 0
  if (hasDocuments) return withParts({ ...reply, answer }, { role: 'answer', blocks: listed })
  return { blocks: [...listed, ...smallText(notSearchedText(corpus))], answer, thread: asListed(close) }
}

export const search = subcommand({
  ...SEARCH,
  regardless: true,
  async run({ words }, context): Promise<Reply> {
    const corpus = await loadCorpus(context)
    const alert = readAlert(words)
    const ofAlert = alert && (await replyToAlert(alert, corpus, context))
    if (ofAlert) return ofAlert
    const reply = await replyToWords(words, 'best', corpus, context)
    // Runbooks have to be found even if the store fails just now.
    return (await withIncidents(reply, words, corpus, context).catch(unlessBug)) ?? reply
  },
})
