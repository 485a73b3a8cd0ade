// /slo similar: has this happened before? It searches the reviews that the asker may read, and the documents.

import { z } from 'zod'
import { mayRead } from '../../../core/access/rules.ts'
import { homeCall, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { buttons, compact, type Reply, type Row, rows, smallText, spans, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Thread } from '../../../core/thread.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { documentsField, documentToJson, sourceText } from '../../documents/document.ts'
import { parseQuery, tellingLines } from '../../documents/query.ts'
import { loadCorpus, notSearchedText } from '../../documents/readable.ts'
import { type DocumentHit, searchDocuments } from '../../documents/search.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentFields, incidentJson, serviceOf } from '../../record/describe.ts'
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
import { causeWords, findSimilar, type Similar, similarText } from './search.ts'

export const similarAnswer = z.strictObject({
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

interface Found {
  readonly words: string
  readonly incidents: readonly Similar[]
  readonly documents: readonly DocumentHit[]
  readonly notSearched: string | undefined
}

async function search(words: string, { own, isInPeriod }: Scope, turn: Turn): Promise<Found> {
  const { context } = turn
  const keeps = (each: Incident): boolean => each.review !== own?.review.id && (isInPeriod?.(startOf(each)) ?? true)
  const all = await findSimilar({ words, library: context.library, keeps }, turn)
  const corpus = await loadCorpus(context)
  const documents = await searchDocuments(
    corpus,
    parseQuery(tellingLines(words), corpus.indexes),
    // A document only has a day, and noon in UTC is on that day in nearly every zone.
    ({ review, date }) => !(own && review === own.review.id) && (isInPeriod?.(Date.parse(`${date}T12:00Z`)) ?? true),
  )
  return {
    words,
    incidents: all.filter(({ isClose }) => isClose === all[0]?.isClose),
    documents: documents.slice(0, MOST_SHOWN),
    notSearched: notSearchedText(corpus, documents.length > 0),
  }
}

/** Sharing some words with a review's cause isn't being like it. So those are only shown if nothing is, and never as close. */
async function searchByCause(own: SeenReview, scope: Scope, turn: Turn): Promise<Found> {
  const found = await search(causeWords(own), scope, turn)
  const alike = (await findAlike(own, turn)).filter(({ incident }) => scope.isInPeriod?.(startOf(incident)) ?? true)
  if (alike.length === 0) return { ...found, incidents: found.incidents.map((each) => ({ ...each, isClose: false })) }
  return { ...found, incidents: alike, documents: found.documents.filter(({ isClose }) => isClose) }
}

const hasCloseMatch = ({ incidents }: Found): boolean => incidents.some(({ isClose }) => isClose)

function leadText(found: Found, { isInPeriod }: Scope): string {
  const { words, incidents, documents } = found
  const more = incidents.length > MOST_SHOWN ? ` (${MOST_SHOWN} of ${incidents.length})` : ''
  if (incidents[0]?.isRecorded) return `Yes, it repeats #${incidents[0].incident.number}${more}:`
  if (hasCloseMatch(found)) return `This is what I found for ${quoted(words, 100)}${more}:`
  const sought = `${quoted(words, 100)}${isInPeriod ? ' in that period' : ''}`
  if (incidents.length + documents.length === 0) return `I found no incident like ${sought}.`
  // The same failure is often told in other words, so this isn't a no.
  return `I found no close match for ${sought}. These have some of the words, and may be the same${more}:`
}

/** Names the SLOs whose reviews weren't searched, so that finding nothing doesn't pass for a no. */
function unseenText({ slos, viewer }: Turn): string {
  if (!viewer.readsWorkspace) return "I only searched this channel's own reviews."
  const unseen = slos.filter(({ place }) => !mayRead(viewer, { place }))
  return unseen.length > 0 ? `I can't search what the teams of ${namesText(unseen)} have kept to themselves.` : ''
}

/** A bare "Summary" could be typed by somebody who wants the thread's own. */
export const similarRow = (similar: Similar, reader: Reader, { button }: Context): Row => ({
  text: spans(similarText(similar, reader)),
  buttons: [
    button(
      `Summary of #${similar.incident.number}`,
      sloCall('review', { incident: refOf(similar.incident), part: 'summary' }),
    ),
  ],
})

/** So that "how did we fix it?" can go on from them. */
export const asListed = (found: readonly Similar[]): Thread => ({
  listed: found.map(({ incident }) => ({ incident: refOf(incident) })),
})

export const similarJson = ({ incident, text: matched, isClose, openActions }: Similar, reader: Reader) => ({
  ...incidentJson(incident, serviceOf(incident, reader), reader.now),
  matched,
  close: isClose,
  openActions: openActions.map((entry) => entry.text),
})

function foundReply(found: Found, scope: Scope, turn: Turn): Reply<z.infer<typeof similarAnswer>> {
  const { context } = turn
  const { words, documents, notSearched } = found
  const incidents = found.incidents.slice(0, MOST_SHOWN)
  const listed: Row[] = [
    ...incidents.map((each) => similarRow(each, turn, context)),
    ...documents.map(({ item }) => ({ text: sourceText(item) })),
  ]
  return {
    blocks: [
      text(leadText(found, scope)),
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
    const ifTelling = (words = ''): string => (searchWords(words, turn.slos).length > 0 ? words : '')
    const [asked, cause] = [ifTelling(args.text), ifTelling(own && causeWords(own))]
    const isOfOwn = own && !within && (!asked || args.cause === 'yes')
    const recorded = await asRecorded((isOfOwn && (await loadRepeated(own, turn))) || [], turn)
    if (recorded.length > 0)
      return foundReply({ words: cause, incidents: recorded, documents: [], notSearched: undefined }, scope, turn)
    if (!asked && !cause)
      throw new Refusal('missing', 'What should I look for? Give me a few words of what failed.', EXAMPLE, [], 'text')

    const found = own && !asked ? await searchByCause(own, scope, turn) : await search(asked, scope, turn)
    const triesCause = own && asked && cause && args.cause === 'yes' && !hasCloseMatch(found)
    const byCause = triesCause ? await searchByCause(own, scope, turn) : undefined
    return foundReply(byCause && hasCloseMatch(byCause) ? byCause : found, scope, turn)
  },
})
