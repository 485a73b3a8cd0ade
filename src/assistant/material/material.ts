// Gathers what the language model writes from, and fits it into its context. It only has what everybody who sees the reply may read.
//
// For "can we ship?", that's the time, THE RECORD with the budgets and recent outages, THE THREAD SO FAR, and THE LAST MESSAGE.

import { isGuest } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { type Corpus, isEmpty, loadCorpus } from '../../features/documents/readable.ts'
import { cardHead } from '../../features/incidents/views/card.ts'
import { entriesOf, type View } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { sourcesOf } from '../../store/entries.ts'
import type { Entry } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Measured } from '../check/origins.ts'
import { saidIn } from '../check/said.ts'
import { type Archive, openArchive } from '../documents/archive.ts'
import { type Metrics, openMetrics, slosWithSeries } from '../metrics/lookups.ts'
import { peopleLines } from '../names.ts'
import { estimateLinesTokens, linesThatFit, withTitle } from '../size.ts'
import { isMembersOwn } from '../thread/kept.ts'
import { type LoadedThread, loadThread, loadWords, type ThreadOptions } from '../thread/load.ts'
import { conversationWithin, indentLaterLines, textWithin } from '../thread/text.ts'
import { stamp } from './outage.ts'
import { loadRecord, type RecordRows, recordForOutsiders } from './record.ts'
import type { Subject } from './relevant.ts'
import { othersWithin } from './rows.ts'

/** The most that each part may take of the room that those before it have left. The thread gets the rest. */
const SHARE = {
  message: 0.5,
  given: 0.5,
  budgets: 0.2,
  review: 0.4,
  recalled: 0.2,
  metrics: 0.3,
  others: 0.35,
  documents: 0.3,
}
/** With more authors than this, one may be a guest, and asking the platform about each would take too long. */
const MOST_AUTHORS = 40
/** A reply only quotes the start of a long note. */
const QUOTED_LENGTH = 60

interface Fitted {
  readonly text: string
  /** The text without earlier drafts and label values. Only this backs a figure or a link. */
  readonly facts: string
  /** The facts without Nines' earlier replies. */
  readonly firstHand: string
  /** What people have typed. */
  readonly typed: string
  readonly measured: Measured | undefined
  readonly isThreadCut: boolean
}

export interface Material {
  readonly reader: Turn
  readonly view: View | undefined
  readonly thread: LoadedThread
  readonly corpus: Corpus
  readonly documents: Archive | undefined
  readonly metrics: Metrics | undefined
  readonly authors: readonly string[]
  readonly record: RecordRows
  within(room: number): Fitted
  /** Whether members have typed all of it, so that nobody else can have planted an instruction there. */
  isFromMembers(): Promise<boolean>
}

/** Drops the messages that hold the words of unsorted notes, since a draft is meant to leave the thread, and those notes aren't. */
function withoutNotes(thread: LoadedThread, view: View | undefined): LoadedThread {
  const notes = (view?.unsorted ?? []).map(({ text }) => text.slice(0, QUOTED_LENGTH))
  const hasNote = (words = ''): boolean => notes.some((note) => words.includes(note))
  return { ...thread, messages: thread.messages.filter(({ text, reply }) => !hasNote(text) && !hasNote(reply)) }
}

function messageLines({ message, purpose }: Subject, { asker }: Context): string[] {
  const head = purpose === 'answer' ? `THE LAST MESSAGE, from ${mention(asker.person)}` : 'WHAT WAS ASKED FOR'
  const words = [message, asker.hasPicture && "(It has a picture that you can't see.)"]
  return withTitle(`\n${head}`, compact([maskSecrets(indentLaterLines(compact(words).join('\n')))]))
}

interface Parts extends Pick<Material, 'thread' | 'metrics' | 'reader' | 'record'> {
  readonly start: readonly string[]
  readonly asked: readonly string[]
  readonly given: string
  printDocuments(room: number): readonly string[]
}

/** Leaves out the entries whose messages the model gets anyway. A reading may name the wrong message, so the words have to be there too. */
function withoutRestated(
  rows: readonly string[],
  { restated }: RecordRows,
  given: ReadonlyMap<Ms, string>,
): string[] {
  const isSaid = saidIn([...given.values()].join('\n'), [])
  const isGiven = (entry: Entry | undefined): boolean =>
    entry !== undefined && sourcesOf(entry).every(({ at }) => given.has(at)) && isSaid(entry)
  const kept = rows.filter((row) => !isGiven(restated?.get(row)))
  return compact([...kept, kept.length < rows.length && '  (Its other lines restate the thread.)'])
}

function otherIncidentLines({ others, otherCount, slos, review }: RecordRows, room: number): string[] {
  const lines = othersWithin(others, room)
  const leftOut = otherCount - lines.length
  // A measured SLO's burns are outages too.
  const hasNone = otherCount === 0 && slos.length > 0 && !slos.some(({ indicator }) => indicator)
  return compact([
    ...withTitle("Other incidents, each SLO's latest first:", lines),
    leftOut > 0 && `${plural(leftOut, 'more incident')} didn't fit here.`,
    hasNone && `No ${review.length > 0 ? 'other ' : ''}outage is on record for these SLOs.`,
  ])
}

/** Prints the material in `most` tokens. Each part takes its share of what those before it have left. */
function fitMaterial(
  { start, record, asked, given, thread, metrics, reader, printDocuments }: Parts,
  most: number,
): Fitted {
  const message = textWithin(asked.join('\n'), most * SHARE.message)
  let room = most - estimateLinesTokens([...start, ...record.remarks, message])
  function take(share: number, print: (limit: number) => readonly string[]): readonly string[] {
    const lines = print(room * share)
    room -= estimateLinesTokens(lines)
    return lines
  }
  const fitRows = (all: readonly string[]) => (limit: number) => {
    const lines = linesThatFit(all, limit)
    return compact([...lines, lines.length < all.length && "(More didn't fit here.)"])
  }
  const added = take(SHARE.given, (limit) => compact([given && textWithin(given, limit)]))
  const budgets = take(SHARE.budgets, fitRows(record.budgets))
  const wholeReview = take(SHARE.review, fitRows(withTitle('The outage at hand:', record.review)))
  const recalled = take(SHARE.recalled, fitRows(record.recalled))
  const series = take(SHARE.metrics, (limit) => metrics?.print(limit) ?? [])
  const others = take(SHARE.others, (limit) => otherIncidentLines(record, limit))
  const documents = take(SHARE.documents, printDocuments)
  const conversation = conversationWithin(thread, reader.clock.zone, room)
  const review = withoutRestated(wholeReview, record, conversation.uncut)
  const facts = [
    ...start,
    ...withTitle('\nTHE RECORD', [...budgets, ...review, ...recalled, ...others, ...record.remarks]),
    ...documents,
  ]
  const typed = [...conversation.seen.flatMap(({ text, forwarded = '' }) => [text, forwarded]), message]
  return {
    text: [...facts, ...series, ...conversation.lines, message, ...added].join('\n'),
    facts: [...facts, ...conversation.facts, message, ...added].join('\n'),
    firstHand: [...facts, ...typed, ...added].join('\n'),
    typed: [...typed, ...review].join('\n'),
    measured: metrics && {
      values: metrics.measured.values,
      texts: [...metrics.measured.texts, ...conversation.measured],
    },
    isThreadCut: conversation.isThreadCut,
  }
}

/** Returns what prints the documents' part. An answer is only told how to search. A postmortem gets the layout, and similar ones. */
async function documentPrinter({ purpose, view }: Subject, documents?: Archive): Promise<Parts['printDocuments']> {
  if (!documents || purpose === 'insiders' || purpose === 'revision') return () => []
  if (purpose === 'answer') return () => [documents.offer]
  const causes =
    view && compact([view.title, ...entriesOf(view, 'cause', 'trigger').map(({ text }) => text)]).join(' ')
  const hits = causes ? (await documents.search(causes)).hits.filter(({ isClose, item }) => isClose && item.date) : []
  return (room) => [
    ...withTitle(
      "\nTHE TEAM'S LAYOUT. Use its headings, and leave out those for which you have nothing.",
      documents.layout(room / 2),
    ),
    ...withTitle(
      '\nEARLIER POSTMORTEMS, which may be about something else',
      hits[0] ? documents.print(hits, room / 2) : [],
    ),
  ]
}

/** Which of Nines' earlier replies the model gets. They may quote other reviews, so a closed place keeps them from a postmortem. */
function repliesFor(purpose: Subject['purpose'], { viewer }: Turn): ThreadOptions['replies'] {
  if (purpose === 'answer' || purpose === 'insiders') return 'all'
  if (purpose === 'outsiders') return 'for-outsiders'
  return viewer.open.has(viewer.place) && !viewer.isPrivate ? 'answers' : 'none'
}

/** Loads the record, the thread, the documents and the metrics for an answer or a draft. Throws if the store fails. */
export async function loadMaterial(subject: Subject, reader: Turn): Promise<Material> {
  const { message, purpose } = subject
  const { context, clock, now } = reader
  // A text for outsiders is written without the documents and most of the record, so that it can't leak them.
  const isInside = purpose !== 'outsiders'
  const isKept = purpose === 'postmortem' || purpose === 'revision'
  const view = purpose === 'answer' ? subject.view : subject.view && { ...subject.view, unsorted: [] }
  const threadText = isInside ? await loadWords(context) : ''
  const topic = { ...subject, view, threadText, isKept, isDraft: purpose !== 'answer' }
  const [record, corpus] = await Promise.all([
    isInside ? loadRecord(topic, reader) : recordForOutsiders(view, reader),
    isInside ? loadCorpus(context) : { indexes: [] },
  ])
  const measured = await slosWithSeries(record.slos, reader)
  // A draft mustn't take its own published postmortem for an earlier incident's.
  const isWanted = ({ review }: Document): boolean => purpose === 'answer' || !view || review !== view.review.id
  const documents = isEmpty(corpus) ? undefined : openArchive(corpus, isWanted)
  const cardHeads = view?.incidents.map((each) => cardHead(each, reader)) ?? []
  const [whole, metrics, printDocuments] = await Promise.all([
    loadThread(reader, {
      corpus,
      withSeries: measured.length > 0,
      replies: repliesFor(purpose, reader),
      withOrigin: isKept,
      cardHeads,
      review: isInside ? view?.review : undefined,
    }),
    openMetrics(measured, view, reader),
    documentPrinter(subject, documents),
  ])
  const thread = purpose === 'answer' ? whole : withoutNotes(whole, subject.view)
  const asked = messageLines(subject, context)
  const withPeople = [
    ...asked,
    ...thread.messages.flatMap(({ author, text }) => [author, text]),
    ...record.budgets,
    ...record.review,
    ...record.recalled,
    ...record.others.flatMap(({ head, actions }) => [head, ...actions]),
  ]
  const start = [
    `Now: ${stamp(now, clock.zone)} ${zoneLabel(clock.zone)}. All times are in that zone.`,
    ...(await peopleLines(withPeople.join('\n'), context)),
  ]
  const parts = { start, record, asked, given: subject.given ?? '', thread, metrics, reader, printDocuments }
  const authors = [...new Set([...thread.authors, ...record.authors])]

  async function isFromMembers(): Promise<boolean> {
    if (thread.hasOutsideText || record.hasOutsideText || metrics?.hasLabelValues || authors.length > MOST_AUTHORS)
      return false
    if (!(await isMembersOwn(message, context))) return false
    return !(await Promise.all(authors.map((person) => isGuest(context.asker, person)))).includes(true)
  }
  const within = (room: number): Fitted => fitMaterial(parts, room)
  return { reader, view, record, thread, corpus, documents, metrics, authors, within, isFromMembers }
}
