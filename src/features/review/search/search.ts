// /nines search, /slo similar and "has this happened before?": the subcommands that search the team's documents and earlier incidents.

import { z } from 'zod'
import type { Context } from '../../../declarations/context.ts'
import { needed, optional } from '../../../declarations/option.ts'
import { caveat, ranked, withParts } from '../../../declarations/parts.ts'
import { unlessBug } from '../../../declarations/refusal.ts'
import { type Block, bold, compact, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadTalk } from '../../../declarations/team-thread.ts'
import { isReview } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import { listText, uncapitalized, withStop } from '../../../format/text.ts'
import type { SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { passage } from '../../../values/literals.ts'
import { readPeriod } from '../../../values/period.ts'
import { type Alert, alertInSight, readAlert, searchableText } from '../../../values/review/alert-names.ts'
import { NOTES } from '../../../values/review/kinds.ts'
import { documentsField, documentToJson, NOT_REMEMBERED, SEARCH_EXAMPLE, sourceText } from '../../documents/document.ts'
import { asksAspect, hasSubject, parseQuery } from '../../documents/query.ts'
import { type Corpus, documentIn, isEmpty, loadCorpus, STORE_IS_DOWN } from '../../documents/readable.ts'
import { documentsOfAlert } from '../../documents/runbooks.ts'
import { COVERAGE, searchWithin } from '../../documents/search.ts'
import { showAnswer } from '../../documents/show.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { incidentFields, incidentToJson } from '../../slo/incident.ts'
import { period, yesOrNo } from '../../slo/options.ts'
import { unseenText, withSharedReviews } from '../../slo/sharing.ts'
import { loadUnloggedHistory, pastOutageLine } from '../record/channel.ts'
import { loadUnplannedIncidents, threadReview } from '../record/load.ts'
import { freeText } from '../record/options.ts'
import { byService, joinedCauses, linesOfKind, loggedIncidents, type Review } from '../record/review.ts'
import { historyBlock, loadAlertHistory, MOST_NAMED, postmortemButton } from './alert-history.ts'
import { alertReply } from './alert-reply.ts'
import { searchWords } from './incident-index.ts'
import { limitText, nothingFoundText } from './nothing-found.ts'
import { allMatchesBlocks, bestMatchReply, isSure } from './search-reply.ts'
import { searchUnlogged, withUnloggedMatches } from './search-unlogged.ts'
import { type HistoryMatches, isIncident, type Match, type Scope, searchHistory, similarText } from './similar.ts'

const incidentsField = z.array(
  incidentFields.extend({ matched: z.string(), close: z.boolean(), openActions: z.array(z.string()) }),
)

export const searchAnswer = z.strictObject({
  type: z.literal('similar-incidents'),
  incidents: incidentsField,
  documents: documentsField.optional(),
})

export const documentsAnswer = z.strictObject({
  type: z.literal('documents'),
  documents: documentsField,
  incidents: incidentsField.optional(),
})

const NONE_LOGGED: z.infer<typeof searchAnswer> = { type: 'similar-incidents', incidents: [] }

function foundToJson(
  { incidents, documents }: Pick<HistoryMatches, 'incidents' | 'documents'>,
  { now }: Clock,
): Omit<Required<z.infer<typeof searchAnswer>>, 'type'> {
  return {
    incidents: incidents.map(({ slo, incident, text: matched, isClose, open }) => ({
      ...incidentToJson(incident, slo.name, now.epochMilliseconds),
      matched,
      close: isClose,
      openActions: open.map((line) => line.text),
    })),
    documents: documents.map(({ item, passages }) => documentToJson(item, passages[0].text)),
  }
}

/** The thread keeps which incidents were shown or which document was quoted, and none of their words. */
function afterQuoting(best: Match, found: HistoryMatches): Pick<Reply, 'thread' | 'remembered'> {
  const incidents = isIncident(best) ? [best, ...found.incidents.filter((each) => each !== best)] : []
  const listed = incidents.map(({ slo, incident }) => ({ name: slo.name, incident: `${incident.number}` }))
  const shown = listed[0] && { listed, shown: listed[0] }
  if (found.documents.length === 0) return { thread: { ...shown } }
  return {
    thread: { ...shown, document: isIncident(best) || !isSure(best, found) ? undefined : best.item.id },
    remembered: NOT_REMEMBERED,
  }
}

/** What to search for if the review has no cause yet. */
function symptomText(review: Review, { library, thread }: Context): string {
  const term = library.concept(thread.term?.ids[0] ?? '')
  const lines = linesOfKind(review, ...NOTES, 'impact', 'timeline').filter(
    ({ kind, role }) => kind !== 'timeline' || role === 'start' || role === 'cause',
  )
  return [...(term?.kind === 'failure' ? [term.title] : []), ...lines.map((line) => line.text)].join('. ')
}

export const reviewQuery = (review: Review, context: Context): string =>
  joinedCauses(review) || symptomText(review, context)

/** With nothing to search for, the incident before this one is the best answer. */
async function previousIncidentText(
  review: Review,
  slos: readonly SloRow[],
  clock: Clock,
  context: Context,
): Promise<string> {
  const [incident] = review.incidents
  const affected = incident ? byService(review).flatMap(({ slo }) => slo ?? []) : compact([review.slo])
  const until = incident?.startsAt ?? clock.now.epochMilliseconds
  const last = (await loadUnplannedIncidents(affected[0] ? affected : slos, 0, until, context)).at(-1)
  const history = await loadUnloggedHistory(context, affected[1] ? undefined : affected[0]?.name, false, affected)
  const unlogged = history.find(
    (each) => each.review !== review.key.review && !each.isDismissed && each.startsAt < until,
  )
  // Outside a review, a cause would begin one, and hold deploys.
  const lead =
    (incident ?? review.lines[0])
      ? "I've found nothing similar, but I don't know the cause yet. Tell me with “cause: …”. The incident before was"
      : 'What should I look for? Give me a cause or a symptom, as in /slo similar split brain. The last incident was'
  if (unlogged && unlogged.startsAt > (last?.incident.startsAt ?? 0))
    return `${lead} ${withStop(uncapitalized(pastOutageLine(unlogged, clock)))}`
  if (!last)
    return `No earlier incident is logged${affected[0] ? ` on ${listText(affected.map(({ name }) => name))}` : ''}.`
  return `${lead} ${similarText({ ...last, text: last.incident.note, open: [] }, clock)}`
}

const hasCloseMatch = ({ matches }: HistoryMatches): boolean => matches.some(({ isClose }) => isClose)

const preferringCause = (byCause: HistoryMatches, other: HistoryMatches): HistoryMatches =>
  other.matches.length === 0 || hasCloseMatch(byCause) ? byCause : other

/** Searches, and leaves out the documents that only share a common word. */
async function searchWorthShowing(words: string, scope: Scope, context: Context): Promise<HistoryMatches> {
  const found = await searchHistory(words, scope, context)
  const isWorthIt = (match: Match): boolean => isIncident(match) || match.isClose || match.coverage >= COVERAGE.offered
  return { ...found, documents: found.documents.filter(isWorthIt), matches: found.matches.filter(isWorthIt) }
}

/** For a review that is only in people's talk. The error that began the thread may be known, though its cause is new. */
async function searchFirstMessage(scope: Scope, context: Context): Promise<HistoryMatches> {
  const { asker, heardReview } = context
  const first = heardReview && (asker.above ?? (asker.parent && (await loadTalk(context))[0]))
  return searchWorthShowing(searchableText(first?.text ?? ''), scope, context)
}

/** Answers "has this happened before?" under an alert. Undefined if it has no name, or has no history and there's `more` to say. */
async function pastOfAlert(alert: Alert, more: boolean, context: Context): Promise<Reply | undefined> {
  const corpus = await loadCorpus(context)
  const history = await loadAlertHistory(documentsOfAlert(alert, corpus), corpus, context)
  const { incidents, unlogged, postmortems, clock } = history
  const [last, ...earlier] = incidents
  if (!last && !postmortems[0] && unlogged[0])
    return withUnloggedMatches({ blocks: [], answer: NONE_LOGGED }, unlogged, context)
  const others = historyBlock({ ...history, incidents: earlier })
  if (!others || (!last && !postmortems[0] && more)) return undefined
  // The latest postmortem tells the cause and the fix if no logged incident does.
  const told = !last && postmortems[0] ? await showAnswer(postmortems[0], 0, context) : undefined
  const documents = postmortems.slice(0, MOST_NAMED).map((item) => documentToJson(item, ''))
  const reply: Reply = {
    blocks: last
      ? compact([
          text(`The last logged one was ${similarText({ ...last, text: last.cause ?? last.text }, clock)}`),
          (earlier[0] ?? unlogged[0] ?? postmortems[0]) && others,
        ])
      : compact([
          others,
          postmortems[0] && postmortems[1] && text('From ', ...sourceText(postmortems[0]), ':'),
          ...(told?.blocks ?? []),
        ]),
    answer: {
      type: 'similar-incidents',
      incidents: foundToJson({ incidents, documents: [] }, clock).incidents,
      ...(documents.length > 0 && { documents }),
    } as Reply['answer'],
    hasOtherReviews: unlogged.length > 0,
    thread: { document: last ? undefined : postmortems[0]?.id },
    remembered: NOT_REMEMBERED,
  }
  const limit = !last && !postmortems[0] && ((await limitText(corpus, context)) ?? corpus.gap)
  const row = told?.buttons ?? [postmortemButton(history, context)]
  return withParts(reply, ...(told?.parts ?? []), ranked('usual', ...row), caveat(limit))
}

const nothingSimilar = (review: Review, { slos, within, corpus }: Scope & { readonly corpus: Corpus }): Block =>
  text(
    bold(`Nothing similar is logged${within ? ` ${within.text}` : ''}`),
    loggedIncidents(review).length > 0 ? ', apart from this incident,' : '',
    slos.length > 0 ? ' in the notes, causes and timelines that this channel can read.' : ' in this channel.',
    !isEmpty(corpus) &&
      (corpus.gap ? ' No document that I read comes close either.' : ' None of your documents comes close either.'),
    corpus.gap && ` ${corpus.gap}`,
  )

async function noMatchBlock(
  review: Review,
  hasWords: boolean,
  scope: Scope & { readonly corpus: Corpus },
  context: Context,
): Promise<Block> {
  const lacksQuery = !hasWords && joinedCauses(review) === '' && scope.slos.length > 0
  return lacksQuery
    ? text(await previousIncidentText(review, scope.slos, await clockOf(context), context))
    : nothingSimilar(review, scope)
}

export const searchSubcommand = subcommand({
  about: 'Has this happened before? Searches notes, causes and timelines',
  traits: { usesReview: true, findsSimilar: true, readsShared: true },
  forModel: 'lookup',
  inThread: 'uses-outage',
  options: {
    text: optional(freeText, "What to look for; this review's cause by default"),
    period: optional(period, 'Only within this period'),
    cause: optional(yesOrNo, "Whether to look for this review's cause too"),
  },
  example: '/slo similar split brain',
  async run({ text: asked = '', period: within, cause: isLikeThis }, context): Promise<Reply> {
    const review = await threadReview(context)
    const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
    const isFollowUp = asksAspect(asked) && !hasSubject(asked)
    const hasWords = searchWords(asked, slos).length > 0
    const span = within === undefined ? undefined : await readPeriod(within, context, clock.zone)
    const alert = readAlert(hasWords ? asked : alertInSight(context.asker.above, context.thread.alert))
    if (isFollowUp && context.thread.document && !alert) return searchReply(asked, 'best', context)
    const scope = { slos, except: review, within: span, corpus: await loadCorpus(context) }
    const byWords = await searchWorthShowing(hasWords ? asked : '', scope, context)
    const triesCause = !hasCloseMatch(byWords) && (!hasWords || isLikeThis === 'yes')
    const cause = triesCause ? reviewQuery(review, context) : ''
    const byCause = await searchWorthShowing(cause && isFollowUp ? `${asked} ${cause}` : cause, scope, context)
    const bySymptom = hasWords || alert ? undefined : await searchFirstMessage(scope, context)
    const found = preferringCause(byCause, bySymptom ?? byWords)
    // The same cause says more than the same alert.
    const hasCause = joinedCauses(review) !== ''
    const hasSameCause = hasCause && hasCloseMatch(byCause)
    const ofAlert =
      alert && !span && !hasSameCause && (await pastOfAlert(alert, hasCause || byCause.incidents.length > 0, context))
    const unlogged = await searchUnlogged(`${asked} ${cause}`, scope, context, true)
    if (ofAlert) return withUnloggedMatches(ofAlert, unlogged, context)
    const { incidents, documents } = foundToJson(found, clock)
    const answer = { type: 'similar-incidents' as const, incidents, ...(found.documents.length > 0 && { documents }) }
    // A weak match mustn't turn the yes of an unconfirmed outage into a maybe.
    const best = found.matches.slice(0, 1).find(({ isClose }) => isClose || !unlogged[0]?.isClose)
    const shown = best && {
      // The same symptom with another cause is no plain yes.
      ...(await bestMatchReply(best, found, clock, context, found === bySymptom ? undefined : 'verdict')),
      ...afterQuoting(best, found),
    }
    // A match here doesn't rule out a better one in a review that can't be read.
    const unseen = caveat(await unseenText('reviews', slos, context))
    if (shown || unlogged[0])
      return withParts(await withUnloggedMatches({ blocks: [], ...shown, answer }, unlogged, context), unseen)
    if (!isEmpty(scope.corpus) && slos.length === 0 && !hasWords && found.query.text === '')
      return {
        blocks: [text('What should I look for? Paste the error, or tell me the cause with “cause: …”.')],
        answer,
      }
    return withParts<Reply>({ blocks: [await noMatchBlock(review, hasWords, scope, context)], answer }, unseen)
  },
})

/** Searches for a question's words. "How did we fix it?" is about the document that was quoted last, or else about the review's cause. */
export async function searchInThread(words: string, corpus: Corpus, context: Context): Promise<HistoryMatches> {
  const hasStore = corpus.gap !== STORE_IS_DOWN && !context.store.isEmpty?.()
  const scope = { corpus, slos: hasStore ? await loadSlos(context) : [] }
  if (hasSubject(words)) return searchHistory(words, scope, context)
  const quoted = documentIn(corpus, context.thread.document)
  if (quoted) {
    const query = parseQuery(words, corpus.indexes)
    const documents = searchWithin(quoted, query)
    return { query, corpus, documents, matches: documents, incidents: [] }
  }
  if (!hasStore || !isReview(context.thread)) return searchHistory(words, scope, context)
  const review = await threadReview(context)
  return searchHistory(`${words} ${reviewQuery(review, context)}`, { ...scope, except: review }, context)
}

const searchesByTurn = new WeakMap<Context['turnKey'], Map<string, HistoryMatches>>()

/** Keeps what an offer has found for these words, so that the answer in the same turn needn't search again. */
export function cacheSearch(words: string, found: HistoryMatches, { turnKey }: Context): void {
  const searches = searchesByTurn.get(turnKey) ?? new Map<string, HistoryMatches>()
  searchesByTurn.set(turnKey, searches.set(words, found))
}

/** Undefined if the words aren't an alert's, or are only a link that leads to no document. */
async function replyToAlert(words: string, context: Context): Promise<Reply | undefined> {
  const alert = readAlert(words)
  if (!alert) return undefined
  const corpus = await loadCorpus(context)
  const found = documentsOfAlert(alert, corpus)
  if (alert.head < 0 && alert.names.length + found.runbooks.length === 0) return undefined
  const history = await loadAlertHistory(found, corpus, context)
  const reply = await alertReply(alert, found, history, corpus, context)
  const json = foundToJson({ ...history, documents: [] }, history.clock).incidents
  const answer = { ...reply.answer, ...(json.length > 0 && { incidents: json }) }
  return withParts({ ...reply, answer }, caveat(found.runbooks.length === 0 && (await limitText(corpus, context))))
}

export async function searchReply(words: string, shows: 'best' | 'all', asked: Context): Promise<Reply> {
  const context = (await withSharedReviews(asked).catch(unlessBug)) ?? asked
  const ofAlert = shows === 'best' && (await replyToAlert(words, context))
  if (ofAlert) return ofAlert
  const cached = context.asker.sharing ? undefined : searchesByTurn.get(context.turnKey)?.get(words)
  const found = cached ?? (await searchInThread(words, await loadCorpus(context), context))
  const hasIncidents = found.incidents.length > 0
  const clock = hasIncidents ? await clockOf(context) : { now: context.asker.now, zone: 'UTC' }
  const { incidents, documents } = foundToJson(found, clock)
  const answer = { type: 'documents' as const, documents, ...(hasIncidents && { incidents }) }
  const [best] = found.matches
  const unlogged = found.corpus.gap === STORE_IS_DOWN ? [] : await searchUnlogged(words, { slos: [] }, context, true)
  if (!best && !unlogged[0]) return { blocks: [text(await nothingFoundText(found, context))], answer }
  const shown =
    best &&
    (shows === 'all'
      ? { blocks: allMatchesBlocks(found, clock, context), remembered: NOT_REMEMBERED }
      : { ...(await bestMatchReply(best, found, clock, context)), ...afterQuoting(best, found) })
  return withUnloggedMatches({ blocks: [], ...shown, answer }, unlogged, context)
}

const words = needed(
  { ...passage, example: SEARCH_EXAMPLE },
  'A few words, a question or an error',
  'What should I search for?',
)

/** The subcommands of /nines that search. */
export const searchSubcommands = {
  search: subcommand({
    about: 'Search your postmortems, runbooks and incidents',
    options: { words },
    example: SEARCH_EXAMPLE,
    regardless: true,
    run: (args, context): Promise<Reply> => searchReply(args.words, 'best', context),
  }),
  'search-results': subcommand({
    about: 'All that a search has found',
    hidden: 'plumbing',
    options: { words },
    run: (args, context): Promise<Reply> => searchReply(args.words, 'all', context),
  }),
}
