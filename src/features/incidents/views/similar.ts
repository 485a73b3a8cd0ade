// /slo similar and /nines search: has this happened before? Both search the reviews that the asker may read, and the documents.
// An alert gets its runbook, and what has had its name before.

import { z } from 'zod'
import { mayRead } from '../../../core/access/rules.ts'
import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import {
  type Block,
  bold,
  buttons,
  caveat,
  compact,
  type Reply,
  type Row,
  ranked,
  rows,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Thread } from '../../../core/thread.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { type Alert, readAlert } from '../../../values/alert-names.ts'
import { readPeriod } from '../../../values/periods/read.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { onDayText } from '../../../values/time-text.ts'
import { isOnlyLink, LONGEST_NAME, runbookReply } from '../../documents/alert-reply.ts'
import { documentsField, documentToJson, sourceText } from '../../documents/document.ts'
import { hasSubject, parseQuery, tellingLines } from '../../documents/query.ts'
import { type Corpus, limitText, loadCorpus, notSearchedText, STORE_IS_DOWN } from '../../documents/readable.ts'
import { type AlertDocuments, documentsOfAlert } from '../../documents/runbooks.ts'
import { type DocumentHit, searchDocuments } from '../../documents/search.ts'
import { replyToWords, SEARCH } from '../../documents/search-command.ts'
import { answerButton, MOST_NAMED } from '../../documents/show.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentFields, incidentJson, incidentName, serviceOf } from '../../record/describe.ts'
import { openReader, type Reader, type SeenReview, threadReview } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { exclusiveEnd } from '../../slos/objective.ts'
import { period } from '../../slos/options.ts'
import { asRecorded, findAlike } from '../earlier.ts'
import { refOf } from '../find.ts'
import { freeText } from '../options.ts'
import { loadRepeated } from '../repeats.ts'
import { namesText } from '../sharing/channel.ts'
import { searchWords } from './entry-match.ts'
import { causeWords, findNaming, findSimilar, type Similar, similarText } from './search.ts'

const similarAnswer = z.strictObject({
  type: z.literal('similar-incidents'),
  incidents: z.array(
    incidentFields.extend({ matched: z.string(), close: z.boolean(), openActions: z.array(z.string()) }),
  ),
  documents: documentsField.optional(),
})

const EXAMPLE = '/slo similar split brain'
const MOST_SHOWN = 3

interface Scope {
  /** The thread's own, which isn't an earlier one. */
  readonly own: SeenReview | undefined
  /** Undefined for all time. */
  readonly isInPeriod: ((at: Ms) => boolean) | undefined
}

interface Matches {
  readonly words: string
  readonly incidents: readonly Similar[]
  readonly documents: readonly DocumentHit[]
  readonly notSearched: string | undefined
}

/** Searches the incidents and the documents. If some incidents are close, it leaves out those that only share a word. */
async function searchByWords(words: string, { own, isInPeriod }: Scope, turn: Turn): Promise<Matches> {
  const { context } = turn
  const keeps = (each: Incident): boolean => each.review !== own?.review.id && (isInPeriod?.(startOf(each)) ?? true)
  const all = await findSimilar({ words, library: context.library, keeps }, turn)
  const corpus = await loadCorpus(context)
  const query = parseQuery(tellingLines(words), corpus.indexes)
  const documents = await searchDocuments(corpus, query, ({ review, date }) => {
    if (own && review === own.review.id) return false
    // A document only has a day, and noon in UTC is on that day in nearly every zone.
    return isInPeriod?.(Date.parse(`${date}T12:00Z`)) ?? true
  })
  return {
    words,
    incidents: all.filter(({ isClose }) => isClose === all[0]?.isClose),
    documents: documents.slice(0, MOST_SHOWN),
    notSearched: notSearchedText(corpus, documents.length > 0),
  }
}

/**
 * Finds the earlier outages whose cause is like this review's. Those that only share words with it are only returned if there's
 * no such outage, and never as close.
 */
async function searchByCause(own: SeenReview, scope: Scope, turn: Turn): Promise<Matches> {
  const matches = await searchByWords(causeWords(own), scope, turn)
  const alike = (await findAlike(own, turn)).filter(({ incident }) => scope.isInPeriod?.(startOf(incident)) ?? true)
  if (alike.length === 0)
    return { ...matches, incidents: matches.incidents.map((each) => ({ ...each, isClose: false })) }
  return { ...matches, incidents: alike, documents: matches.documents.filter(({ isClose }) => isClose) }
}

const hasCloseMatch = ({ incidents }: Matches): boolean => incidents.some(({ isClose }) => isClose)

/** The reply's first sentence, such as "This is what I found for “split brain” (3 of 5):". */
function leadText(matches: Matches, { isInPeriod }: Scope): string {
  const { words, incidents, documents } = matches
  const count = incidents.length > MOST_SHOWN ? ` (${MOST_SHOWN} of ${incidents.length})` : ''
  if (incidents[0]?.isRecorded) return `Yes, it repeats #${incidents[0].incident.number}${count}:`
  if (hasCloseMatch(matches)) return `This is what I found for ${quoted(words, 100)}${count}:`
  const sought = `${quoted(words, 100)}${isInPeriod ? ' in that period' : ''}`
  if (incidents.length + documents.length === 0) return `I found no incident like ${sought}.`
  // The same failure is often told in other words, so this isn't a no.
  return `I found no close match for ${sought}. These have some of the words, and may be the same${count}:`
}

/** Names the SLOs whose reviews weren't searched, so that finding nothing doesn't pass for a no. */
function unseenText({ slos, viewer }: Turn): string {
  if (!viewer.readsWorkspace) return "I only searched this channel's own reviews."
  const unseen = slos.filter(({ place }) => !mayRead(viewer, { place }))
  return unseen.length > 0 ? `I can't search what the teams of ${namesText(unseen)} have kept to themselves.` : ''
}

const summaryCall = (incident: Incident): Call => sloCall('review', { incident: refOf(incident), part: 'summary' })

/** A match as a row, with a button for its summary. That has the number, since a typed "Summary" means the thread's own. */
function similarRow(similar: Similar, reader: Reader, { button }: Context): Row {
  const summary = summaryCall(similar.incident)
  return {
    text: spans(similarText(similar, reader)),
    buttons: [button(`Summary of #${similar.incident.number}`, summary)],
  }
}

/** Has the thread remember these incidents, so that "how did we fix it?" can refer to them. */
const asListed = (similar: readonly Similar[]): Thread => ({
  listed: similar.map(({ incident }) => ({ incident: refOf(incident) })),
})

const similarJson = ({ incident, text: matched, isClose, openActions }: Similar, reader: Reader) => ({
  ...incidentJson(incident, serviceOf(incident, reader), reader.now),
  matched,
  close: isClose,
  openActions: openActions.map((entry) => entry.text),
})

function matchesReply(matches: Matches, scope: Scope, turn: Turn): Reply<z.infer<typeof similarAnswer>> {
  const { context } = turn
  const { words, documents, notSearched } = matches
  const incidents = matches.incidents.slice(0, MOST_SHOWN)
  const listed: Row[] = [
    ...incidents.map((each) => similarRow(each, turn, context)),
    ...documents.map(({ item }) => ({ text: sourceText(item) })),
  ]
  return {
    blocks: [
      text(leadText(matches, scope)),
      ...(listed.length > 0 ? [rows(listed)] : []),
      ...smallText(compact([unseenText(turn), notSearched]).join(' ')),
      ...buttons([documents.length > 0 && context.button('Show the documents', homeCall('search', { words }))]),
    ],
    answer: {
      type: 'similar-incidents',
      incidents: incidents.map((each) => similarJson(each, turn)),
      ...(documents.length > 0 && {
        documents: documents.map(({ item, passages }) => documentToJson(item, passages[0].text)),
      }),
    },
    thread: asListed(incidents),
  }
}

export const similar = subcommand({
  about: 'Has this happened before? Searches notes, causes and timelines',
  assistant: { kind: 'read', usage: 'WORDS (also decisions)' },
  options: {
    text: optional(freeText, "What to look for; this review's cause by default"),
    period: optional(period, 'Only within this period'),
    cause: optional(yesOrNo, "Whether to look for this review's cause too"),
  },
  example: EXAMPLE,
  job: 'Review',
  takesText: true,
  unnamed: ['text'],
  answers: [similarAnswer],
  async run(args, context): Promise<Reply> {
    const turn = await openReader(context)
    const own = await threadReview(turn)
    const within = args.period === undefined ? undefined : await readPeriod(args.period, context, turn.clock.zone)
    const scope = { own, isInPeriod: within && ((at: Ms) => at >= within.from && at < exclusiveEnd(within)) }
    const ifSearchable = (words = ''): string => (searchWords(words, turn.slos).length > 0 ? words : '')
    const asked = ifSearchable(args.text)
    const cause = ifSearchable(own && causeWords(own))
    const isAboutThread = own && !within && (!asked || args.cause === 'yes')
    const repeated = isAboutThread ? await loadRepeated(own, turn) : undefined
    const recorded = await asRecorded(repeated ?? [], turn)
    if (recorded.length > 0)
      return matchesReply({ words: cause, incidents: recorded, documents: [], notSearched: undefined }, scope, turn)
    if (!asked && !cause)
      throw new Refusal('missing', 'What should I look for? Give me a few words of what failed.', EXAMPLE, [], 'text')

    const matches = own && !asked ? await searchByCause(own, scope, turn) : await searchByWords(asked, scope, turn)
    const triesCause = own && asked && cause && args.cause === 'yes' && !hasCloseMatch(matches)
    const byCause = triesCause ? await searchByCause(own, scope, turn) : undefined
    return matchesReply(byCause && hasCloseMatch(byCause) ? byCause : matches, scope, turn)
  },
})

export const searchAnswer = z.strictObject({
  type: z.literal('documents'),
  documents: documentsField,
  incidents: similarAnswer.shape.incidents.optional(),
})

/** Opens the record for a search. Undefined while the database is down or empty, since the folder's documents can be searched without it. */
async function openRecord({ gap }: Corpus, context: Context): Promise<Reader | undefined> {
  if (gap === STORE_IS_DOWN || context.store.isEmpty?.()) return undefined
  return openReader(context)
}

function datedName(incident: Incident, reader: Reader): Text {
  const name = `${incidentName(incident, reader)} ${onDayText(startOf(incident), reader.clock)}`
  return spans(name, !incident.isLogged && ' (unconfirmed)')
}

function seenBeforeBlock(earlier: readonly Text[], names: readonly string[]): Block {
  const quotes = names.map((name) => quoted(name, LONGEST_NAME))
  if (earlier.length === 0) return text(`I found no earlier incident that names ${listText(quotes, 'or')}.`)
  const named = earlier.slice(0, MOST_NAMED).flatMap((each, at) => spans(at > 0 && ', ', ...each))
  return text('Seen before in ', ...named, earlier.length > MOST_NAMED ? ' and others.' : '.')
}

/** Adds the earlier incidents and postmortems that name an alert to the reply with its runbook. */
async function withHistory(
  reply: Reply,
  documents: AlertDocuments,
  corpus: Corpus,
  context: Context,
): Promise<Reply> {
  const names = documents.knownAs.slice(0, MOST_NAMED)
  if (names.length === 0) return reply
  const reader = await openRecord(corpus, context)
  const naming = reader ? await findNaming(names, reader) : []
  const incidents = naming.filter(({ review }) => review !== context.thread.review)
  // A published review is named once.
  const postmortems = documents.postmortems.filter(({ review }) => !naming.some((each) => each.review === review))
  const earlier = [
    ...(reader ? incidents.map((each) => datedName(each, reader)) : []),
    ...postmortems.map(sourceText),
  ]
  if (earlier.length === 0 && corpus.gap === STORE_IS_DOWN) return reply

  const [latest] = incidents
  const [postmortem] = postmortems
  const lastTime = latest && context.button('Last time', summaryCall(latest))
  const button = lastTime ?? (postmortem && answerButton({ item: postmortem, at: 0 }, context))
  return withParts({ ...reply, blocks: [...reply.blocks, seenBeforeBlock(earlier, names)] }, ranked('first', button))
}

/** Replies to a pasted alert with its runbook and its earlier incidents. Undefined if it only has a link, which leads to no document. */
async function replyToAlert(alert: Alert, corpus: Corpus, context: Context): Promise<Reply | undefined> {
  const documents = documentsOfAlert(alert, corpus)
  if (isOnlyLink(alert, documents)) return undefined
  const limit = documents.runbooks.length === 0 && (await limitText(corpus, context))
  const reply = withParts(await runbookReply(alert, documents, corpus, context), caveat(limit))
  return (await withHistory(reply, documents, corpus, context).catch(unlessBug)) ?? reply
}

/**
 * Adds the incidents that match closely to the reply of a search in the documents. Those that only share a word would crowd it,
 * so they're left to /slo similar.
 */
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
