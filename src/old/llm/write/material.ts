// Gathers what the model writes from, and fits it into its context: the review, its cost, the budgets, other incidents, documents and
// the thread.
//
// The material only has what everybody who sees the answer may read.

import { speaksOfBudget } from '../../../assistant/check/common-figures.ts'
import type { Measured } from '../../../assistant/check/origins.ts'
import { type Archive, openArchive, unmatchedLines } from '../../../assistant/documents/archive.ts'
import { ifStillReadable } from '../../../assistant/documents/citations.ts'
import { peopleLines } from '../../../assistant/people-lines.ts'
import { estimateLinesTokens, linesThatFit, withTitle } from '../../../assistant/size.ts'
import type { Conversation, ConversationMessage } from '../../../assistant/thread/conversation.ts'
import { conversationWithin, indentLaterLines, textWithin } from '../../../assistant/thread/text.ts'
import { givesFigure, sloCall } from '../../../core/call.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { Clock } from '../../../core/read/values.ts'
import { plainBlock } from '../../../core/replies/plain-text.ts'
import { compact } from '../../../core/reply.ts'
import { hasSubject, parseQuery } from '../../../documents/query.ts'
import { type Corpus, documentIn, isEmpty, loadCorpus } from '../../../documents/readable.ts'
import { searchWithin } from '../../../documents/search.ts'
import { mention } from '../../../format/mentions.ts'
import { cut } from '../../../format/text.ts'
import { zoneLabel } from '../../../format/zone.ts'
import type { SloRow } from '../../../store/schema.ts'
import { alertInSight, namesAndLinks, readAlert } from '../../../values/alert-names.ts'
import { localOf } from '../../../values/time.ts'
import { findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { BudgetStatus } from '../../declarations/domain/budget.ts'
import { type Model, mayReadBreakdown, type Result, type Task } from '../../declarations/model.ts'
import { hasNewTalk } from '../../declarations/team-thread.ts'
import {
  findReview,
  joinedCauses,
  lengthLines,
  type Review,
  threadReview,
  withCopies,
} from '../../features/review/reading.ts'
import { loadSlos } from '../../features/slo/command-context.ts'
import { listIncidents } from '../../features/slo/incidents/list.ts'
import { mayOpenReview, type ReportedRecord } from '../../features/slo/incidents/record.ts'
import { unseenText } from '../../features/slo/sharing.ts'
import { isInScope, searchHistory } from '../../features/slo-command/lookup.ts'
import { loadConversation } from '../conversation.ts'
import { linesWithin, reviewHeader } from '../record-text.ts'
import { clockLines } from '../translate/state.ts'
import { costLines, loadBudgets, openBudgetRows, SURE_BUDGETS } from './costs.ts'
import { type History, historyWithin, loadHistory } from './history.ts'
import { METRICS_TITLE, type Metrics, openMetrics, slosWithSeries } from './metrics.ts'
import {
  isOnlyForPeople,
  lookUp,
  type PrintedResult,
  printedText,
  printOwnResult,
  printSeriesResult,
} from './results.ts'
import { withoutUnsortedNotes } from './unsorted-notes.ts'

/** The most that each part may take, as a share of the room that the parts before it have left. The conversation gets the rest. */
const SHARE = {
  head: 0.3,
  results: 0.35,
  lines: 0.45,
  budgets: 0.25,
  metrics: 0.3,
  history: 0.35,
  layout: 0.2,
  documents: 0.6,
}
/** A sum on a budget needs no saved SLO, but names its target. */
const TARGET = /\b9\d(?:[.,]\d+)? ?%/
const LONGEST_QUERY = 2000
const LAYOUT = "\nTHE TEAM'S LAYOUT. Use its headings in its order, and leave out those for which you have nothing."
const VERDICT =
  "\nNINES' VERDICT. Your answer is shown right after it, so go on from there. Never contradict it, and only repeat it to translate it."
const CLOSING = "This is shown right after your answer, so don't repeat it:"
const OPEN = "People don't see this. Say what would settle it, unless the thread has:"

export interface Material {
  readonly review: Review
  readonly clocks: readonly [Clock, Clock]
  readonly conversation: Conversation
  /** The results that the model gets without asking. */
  readonly results: readonly PrintedResult[]
  /** Missing if no document may be read. */
  readonly archive: Archive | undefined
  /** Missing if no series may be read. */
  readonly metrics: Metrics | undefined
  /** The versions of the documents behind the thread's earlier answers, which a new one may repeat. */
  readonly versions: readonly string[]
  readonly corpus: Corpus
  /** The other reviews that the model may be shown. */
  readonly others: readonly Review[]
  /** Prints as much of the material as fits into `room` tokens. */
  within(room: number): FittedMaterial
}

export interface FittedMaterial {
  readonly text: string
  /** The text without what the model or its instructions may have put in. Only these facts back a figure or a link. */
  readonly facts: string
  /** The facts without Nines' earlier replies. */
  readonly firstHand: string
  /** Missing if no series may be read. */
  readonly measured: Measured | undefined
  /** What people have typed in this thread, and the review's lines. */
  readonly typed: string
  /** The messages that the text includes, the oldest first. */
  readonly messages: readonly ConversationMessage[]
  /** The same with the new message, for lookups. */
  readonly talk: readonly ThreadMessage[]
  readonly isThreadCut: boolean
}

const withoutPosts = (messages: readonly ConversationMessage[]): ConversationMessage[] =>
  messages.filter(({ post }) => !post)

function withReadableReplies(conversation: Conversation, corpus: Corpus): Conversation {
  const messages = conversation.messages.map((each) =>
    each.reply ? { ...each, reply: ifStillReadable(each.reply, corpus).words } : each,
  )
  return { ...conversation, messages }
}

/**
 * Takes out Nines' own posts, and the earlier answers that may tell of a budget or another incident. If the place has any, every answer may. Those that
 * rest on documents go later, since such a text may read none.
 */
async function forOutsiders(conversation: Conversation, review: Review, context: Context): Promise<Conversation> {
  const all = { ...context, hidesOtherReviews: false }
  const [slos, unconfirmed] = await Promise.all([loadSlos(all), listIncidents({ statuses: ['unconfirmed'] }, all)])
  const others = [...slos, ...unconfirmed.filter(({ origin }) => origin.review !== review.key.review)]
  const hasRecord = others[0] ?? review.target ?? context.thread.earlier?.[0]
  const messages = withoutPosts(conversation.messages).map((each) =>
    each.reply && (hasRecord || speaksOfBudget(each.reply) || TARGET.test(each.reply)) ? { ...each, reply: '' } : each,
  )
  return { ...conversation, messages }
}

/** What to search for: the model's own words, the question, and what the review or the thread is about. */
function searchTexts({ kind, request, searches = [] }: Task, review: Review, talk: string): string[] {
  const asked = kind === 'answer' ? [...searches, request] : []
  const subject = joinedCauses(review) || (searches.length > 0 ? '' : cut(talk, LONGEST_QUERY))
  const all = searches.length > 0 ? [...asked, subject] : [subject, ...asked]
  return [...new Set(all)].filter(hasSubject)
}

/** The alert that a question stands under. Nines searches for its runbook by itself, whatever words the model has chosen. */
function alertTexts(
  { kind, searches = [] }: Task,
  messages: readonly ConversationMessage[],
  context: Context,
): string[] {
  if (kind !== 'answer' || searches.some((words) => readAlert(words))) return []
  const above =
    messages.find(({ isRepliedTo }) => isRepliedTo) ?? messages.find(({ isToNines }, at) => at === 0 && !isToNines)
  const whole = above && { ...above, text: `${above.text}\n${above.forwarded ?? ''}`.trim() }
  const alert = readAlert(alertInSight(whole, context.thread.alert))
  return alert?.names[0] ? [namesAndLinks(alert)] : []
}

/** A question on a figure needs no documents, unless the model names words to search for. It can still look one up. */
function asksForFigure({ kind, request, searches = [] }: Task, { exchange }: Context): boolean {
  const hasFigure = (exchange?.results ?? []).some(({ call }) => givesFigure(call))
  return kind === 'answer' && searches.length === 0 && (hasFigure || request.toLowerCase().includes('budget'))
}

/** The team's record as rows, of which a text for outsiders gets none. */
interface Rows {
  readonly budgets: readonly BudgetStatus[]
  readonly costs: readonly string[]
  readonly history: History
  budgetsWithin(room: number): string[]
}

const NO_ROWS: Rows = {
  budgets: [],
  costs: [],
  history: { incidents: [], reviews: [], count: 0 },
  budgetsWithin: () => [],
}

async function loadRows(
  review: Review,
  slos: readonly SloRow[],
  similar: readonly ReportedRecord[],
  context: Context,
): Promise<Rows> {
  const budgets = await loadBudgets(review, slos, context)
  const [costs, budgetsWithin, history] = await Promise.all([
    costLines(review, budgets, context),
    openBudgetRows(budgets, context),
    loadHistory(review, similar, { slos, budgets }, context),
  ])
  return { budgets, costs, history, budgetsWithin }
}

/**
 * Loads all that the model may write from. Throws if the store fails.
 * @param context is limited to what all readers of the answer may read
 * @param hasOutsiders people of another company read along, so the results of the message's earlier calls are left out
 * @param tokens the most room that `within` will be given
 */
export async function loadMaterial(
  task: Task,
  model: Model,
  context: Context,
  hasOutsiders: boolean,
  tokens: number,
): Promise<Material> {
  const { asker, exchange, commands } = context
  const isNamed = task.which?.incident !== undefined || task.which?.name !== undefined
  const [wholeReview, slos, zone, corpus] = await Promise.all([
    (isNamed ? findReview(task.which ?? {}, context, sloCall('review')) : threadReview(context)).then((found) =>
      task.kind === 'document' ? withCopies(found, context) : found,
    ),
    task.isPublic ? [] : loadSlos(context),
    context.zones.get(),
    loadCorpus(task.isPublic ? { ...context, documents: undefined } : context),
  ])
  const withSeries = await slosWithSeries(task, wholeReview, slos, model, context)
  const wholeConversation = await loadConversation(context, withSeries.length > 0)
  const versions = wholeConversation.messages.flatMap(({ reply = '' }) => ifStillReadable(reply, corpus).versions)
  const { messages } = task.isPublic ? await forOutsiders(wholeConversation, wholeReview, context) : wholeConversation
  const readable = {
    review: wholeReview,
    conversation: withReadableReplies({ ...wholeConversation, messages }, corpus),
  }
  const { review, conversation } = task.kind === 'answer' ? readable : withoutUnsortedNotes(readable)
  const { clock } = review
  const clocks = [clock, zone ? { now: clock.now, zone } : { ...clock, isAssumed: true as const }] as const
  const { seen } = conversationWithin(conversation, clock.zone, tokens)
  const talk = [task.request, ...seen.toReversed().map(({ text }) => text)].join('\n')
  const isAhead = await hasNewTalk(context)
  // Whoever chose these calls hasn't seen the thread, and neither has the record.
  const mayMislead = ({ call, reply }: Result): boolean =>
    isAhead &&
    !findSubcommand(commands, call)?.changes &&
    (call.command === 'slo' || reply.answer.type === 'error-budget')
  const made = hasOutsiders || task.isPublic ? [] : (exchange?.results ?? [])
  const earlier = made.filter((each) => !each.reply.remembered && !mayMislead(each) && !isOnlyForPeople(each, context))
  // A draft mustn't take its own published postmortem for an earlier incident.
  const scope = {
    slos,
    corpus,
    except: review,
    keepsOwnDocument: task.kind === 'answer',
    unconfirmed: task.isPublic ? undefined : mayOpenReview,
  }
  const search = (words: string) => searchHistory(words, scope, context)
  const alerts = alertTexts(task, withoutPosts(seen), context)
  const titlesOnly = asksForFigure(task, context)
  const found = await Promise.all([...alerts, ...searchTexts(task, review, talk)].map(search))
  const archive =
    isEmpty(corpus) || task.kind === 'text'
      ? undefined
      : openArchive(corpus, search, (document) => isInScope(document, scope))
  const { document: lastQuoted, cited = [] } = context.thread
  const query = parseQuery(task.request, corpus.indexes)
  const inSight = compact([...new Set([lastQuoted, ...cited])].map((id) => documentIn(corpus, id)))
  const hits = {
    searches: found.map(({ documents }) => documents),
    titlesOnly,
    isDraft: task.kind !== 'answer',
    cited: inSight
      .filter((document) => !titlesOnly && isInScope(document, scope))
      .flatMap((document) => searchWithin(document, query)),
  }
  const unmatched = archive && task.kind === 'answer' && !titlesOnly ? unmatchedLines(found) : []
  const similar = found.flatMap(({ incidents, logged }) => [...incidents, ...logged]).map(({ record }) => record)
  const [{ budgets, costs, budgetsWithin, history }, metrics, looked] = await Promise.all([
    task.isPublic ? NO_ROWS : loadRows(review, slos, similar, context),
    openMetrics(withSeries, review, model, context),
    Promise.all((task.calls ?? []).map((call) => lookUp(call, context, clock.zone))),
  ])
  const results = [
    ...earlier.map((result) =>
      mayReadBreakdown(result.reply, model)
        ? printSeriesResult(result)
        : printOwnResult(result, budgets.slice(0, SURE_BUDGETS), clock.zone),
    ),
    ...looked,
  ]
  const waiting = review.waiting.map((what) => `Offered, but not confirmed and not in the record: ${what}`)
  const hasRecord = review.incidents[0] ?? review.lines[0] ?? review.target ?? review.facts
  const head = [
    ...(hasRecord ? reviewHeader(review) : []),
    ...waiting,
    ...costs,
    ...lengthLines(review),
    ...offsetLines(task, review),
  ]
  const message = [
    exchange?.message && `Message from ${mention(asker.person)}: ${indentLaterLines(exchange.message)}`,
    asker.hasPicture && "(It has a picture that you can't see.)",
    !exchange?.message?.includes(task.request) && task.request,
  ].flatMap((line) => line || [])
  const unseen = compact([await unseenText('reviews and actions', slos, context)]).map((each) => `Nines says: ${each}`)
  const verdict = verdictLines(task, context, hasOutsiders)
  const authors = seen.map(({ author }) => author)
  const everything = [
    talk,
    ...message,
    ...authors,
    ...head,
    ...linesWithin(review, Infinity),
    ...historyWithin(history, Infinity),
  ]
  const start = [...clockLines(clocks, zoneLabel), ...(await peopleLines(everything.join('\n'), context))]

  function within(most: number): FittedMaterial {
    const asked = ['\nTHE NEW MESSAGE', textWithin(message.join('\n'), most / 2), ...verdict]
    let room = most - estimateLinesTokens([...start, ...asked, ...unmatched])
    /** Prints one part within its share of the remaining room. The parts that matter most are taken first. */
    function take(title: string, lines: (limit: number) => readonly string[], share: number): string[] {
      const taken = withTitle(title, lines(room * share - estimateLinesTokens([title])))
      room -= estimateLinesTokens(taken)
      return taken
    }
    const all = (lines: readonly string[]) => (limit: number) => linesThatFit(lines, limit)
    const record = take('\nTHE RECORD', all(head), SHARE.head)
    const each = (limit: number) => results.map((one) => textWithin(printedText(one), limit / results.length))
    const made = take(
      '\nWHAT NINES REPLIED TO THE NEW MESSAGE. People see its changes below your text, and nothing else.',
      each,
      SHARE.results,
    )
    const lines = take('Its lines:', (limit) => linesWithin(review, limit), SHARE.lines)
    const today = take(budgetsTitle(review, isAhead), budgetsWithin, SHARE.budgets)
    const series = take(METRICS_TITLE, (limit) => metrics?.print(limit) ?? [], SHARE.metrics)
    const past = take(
      '\nOTHER INCIDENTS',
      (limit) => [...unseen, ...historyWithin(history, limit)],
      task.isPublic ? 0 : SHARE.history,
    )
    const layout = take(LAYOUT, (limit) => (task.followsLayout && archive?.layout(limit)) || [], SHARE.layout)
    const documents = take(documentsTitle(hits.isDraft), (limit) => archive?.print(hits, limit) ?? [], SHARE.documents)
    const thread = conversationWithin(conversation, clock.zone, room)
    const facts = [...start, ...record, ...lines, ...today, ...past, ...layout, ...documents]
    const rest = [...asked, ...results.map((result) => result.facts)]
    const typed = [
      ...thread.seen.flatMap(({ text, forwarded }) => [text, forwarded]),
      exchange?.message ?? task.request,
    ]
    return {
      text: [...facts, ...series, ...unmatched, ...thread.lines, ...asked, ...made].join('\n'),
      facts: [...facts, ...thread.facts, ...rest].join('\n'),
      firstHand: [...facts, ...typed, ...rest].join('\n'),
      measured: metrics && { values: metrics.measured.values, texts: [...metrics.measured.texts, ...thread.measured] },
      typed: [...typed, ...review.lines.map(({ text }) => text)].join('\n'),
      messages: withoutPosts(thread.seen),
      talk: [
        ...withoutPosts(thread.seen),
        { author: '', text: exchange?.message ?? task.request, at: asker.now.epochMilliseconds },
      ],
      isThreadCut: thread.isThreadCut,
    }
  }
  return { review, clocks, conversation, results, archive, metrics, versions, corpus, others: history.reviews, within }
}

function verdictLines({ kind }: Task, { exchange }: Context, hasOutsiders: boolean): string[] {
  const { lead, closing, open } = exchange?.verdict ?? {}
  if (kind !== 'answer' || hasOutsiders || !lead) return []
  return [
    VERDICT,
    plainBlock(lead),
    ...(closing ? [CLOSING, plainBlock(closing)] : []),
    ...(open ? [OPEN, plainBlock(open)] : []),
  ]
}

/** A timeline names its zone, and a model would have to guess whether summer time applied. */
function offsetLines({ kind }: Task, { incidents: [first], clock }: Review): string[] {
  if (kind !== 'document' || !first) return []
  const offset = localOf(first.startsAt, clock.zone).offset.replace(':00', '')
  return offset === '+00' ? [] : [`Its zone was at UTC${offset.replace(/(?<=^.)0/, '')}.`]
}

function budgetsTitle({ incidents }: Review, isAhead: boolean): string {
  const scope = isAhead ? "which may lack the thread's latest talk" : incidents[0] && "with this thread's outage"
  return compact(['\nBUDGETS TODAY', scope]).join(', ')
}

const FOR_ANSWERS = `
Give commands ready to run, as code, with this thread's names filled in, after the runbook's conditions and warnings. If the documents don't cover the question, say so, cite none, and help from general knowledge, marked as that.`

export const documentsTitle = (isDraft: boolean): string => `
THE TEAM'S DOCUMENTS, found by their words, so they may be about something else. In the text, name a document by its date or title.${isDraft ? '' : FOR_ANSWERS}
For more, call "documents grep" (words: whole words or literal strings with ";" between them, also in front matter), "documents search" (words), "documents read" (key, part) or "documents list" (words in a title or path, from).`
