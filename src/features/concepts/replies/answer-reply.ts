// Words the reply to a question about a term: the sentences that answer it under the entry's name, and what the library doesn't say.

import type { Context } from '../../../core/context.ts'
import { dontKnow } from '../../../core/replies/blocks.ts'
import { type Block, bold, buttons, compact, note, spans, type Text, text, withParts } from '../../../core/reply.ts'
import type { Concept, Library, LookupResult, System, Topic } from '../../../core/services/library.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import { words } from '../../../lib/search/words.ts'
import type { ConceptReply } from '../answer-types.ts'
import { correctSpelling, findAnswer, MOST_OFFERED, withDistinctTitles } from '../answers/answer.ts'
import type { Inquiry, ShownEntries } from '../answers/candidates.ts'
import { meaningsOf } from '../answers/pairs.ts'
import {
  joinTexts,
  nameOf,
  type Passage,
  passageKey,
  questionAndAnswer,
  sentenceKeys,
  withoutVerdict,
} from '../answers/passages.ts'
import { parseQuestion } from '../answers/question.ts'
import type { Wording } from '../answers/wording.ts'
import { askModelButton, defineCall, openButtons, pairCall, showCall, topicsCall } from '../calls.ts'
import { isSystem } from '../content/entry.ts'
import { findSystemAnswer, systemPassages } from '../systems/answer.ts'
import { neighboursIn, plainWords } from '../systems/names.ts'
import { asksInPassing, readSystemQuestion, type SystemQuestion, systemsCompared } from '../systems/question.ts'
import { answerButtons, versionNote } from './cards.ts'

/** So many sentences are remembered, which is about one whole entry. */
const MOST_REMEMBERED = 60

/** Says in one line that there's no answer, with the nearest entries as buttons. */
export function noAnswer(
  { note: reason = [], nearest = [] }: Omit<Wording, 'passages'>,
  asked: string,
  context: Context,
): ConceptReply {
  const name = context.library.newName(asked)
  const define = name === undefined ? undefined : context.button('Define it', defineCall(name))
  const askModel = askModelButton(asked, context)
  const offered = nearest.slice(0, MOST_OFFERED - compact([askModel, define]).length)
  const topics = offered.length > 0 ? undefined : context.button('All topics', topicsCall())
  return {
    ...withParts(dontKnow([...openButtons(offered, context), askModel, define], [topics]), note(...reason)),
    answer: { type: 'unknown', suggestions: offered.map(({ id }) => id) },
  }
}

/** What a reply answers. */
interface Query {
  readonly asked?: string
  readonly lookup?: LookupResult
  readonly lastShown: ShownEntries | undefined
}

/** Renders an answer as one block: its note, a line for each passage, and for a guess "My best guess is …" and the runner-up. */
function answerText(wording: Wording, first: Passage, asked: string): Block {
  const { note = [], passages, isDirect, isGuess, rival } = wording
  const [opening = [], ...lines] = passages.map((passage, at) => {
    const opensEntry = at === 0 || passage.entries[0] !== first.entries[0]
    return opensEntry ? firstLine(passage, asked, isDirect) : nextLine(passage, first)
  })
  const answer = isGuess ? spans('My best guess is ', ...opening) : opening
  const runnerUp = rival ? spans('The runner-up is ', bold(rival.title), '.') : []
  return text(...joinTexts([note, answer, ...lines, runnerUp], '\n'))
}

/** What the thread remembers for a follow-up: the entries, the one before them, and the sentences that it has been told. */
function threadAfter(
  { passages }: Wording,
  first: Passage,
  lastShown: Query['lastShown'],
): NonNullable<ConceptReply['thread']> {
  const ids = first.entries.map(({ id }) => id)
  const earlierIds = [lastShown?.entries[0]?.id, lastShown?.before]
  const before = earlierIds.find((id) => id !== undefined && !ids.includes(id))
  const sentences = passages.flatMap((passage) => [passageKey(passage), ...sentenceKeys(passage.text)])
  return { term: { ids, before, shown: [...(lastShown?.shown ?? []), ...sentences].slice(-MOST_REMEMBERED) } }
}

/** A button for each entry that is shown or near, or else the only entry's own buttons. */
function conceptButtons(concept: Concept, { passages, nearest = [] }: Wording, context: Context): Block[] {
  const entries = withDistinctTitles([...passages.map((passage) => passage.entries[0]), ...nearest])
  if (entries.length <= 1) return answerButtons(concept, context)
  return buttons(openButtons(entries.slice(0, MOST_OFFERED), context))
}

/** The JSON of an answer from one concept. If the lookup found that same concept, it also says how it matched and what else was near. */
function conceptJson(concept: Concept, { missing }: Wording, searched: Query['lookup']): ConceptReply['answer'] {
  const lookup = searched?.type === 'entry' && searched.entry === concept ? searched : undefined
  return {
    type: 'concept',
    id: concept.id,
    topic: concept.topic,
    matched: lookup?.matched ?? 'search',
    others: lookup?.others.map(({ id }) => id) ?? [],
    ...(missing && { missing }),
  }
}

/** Renders the chosen wording, with its buttons and what the thread remembers of it. */
export function answerReply(
  wording: Wording,
  context: Context,
  { asked = '', lookup, lastShown }: Query,
): ConceptReply {
  if (wording.topic) return topicReply(wording.topic, context)
  const [first] = wording.passages
  if (!first) return noAnswer(wording, asked, context)
  const body = answerText(wording, first, asked)
  const thread = threadAfter(wording, first, lastShown)
  const [entry, compared] = first.entries
  if (compared) {
    const row = buttons([
      context.button('Side by side', pairCall(entry, compared)),
      ...openButtons([entry, compared], context),
    ])
    return { blocks: [body, ...row], thread, answer: { type: 'comparison', ids: [entry.id, compared.id] } }
  }
  if (entry.type === 'topic')
    return { blocks: [body, ...topicButtons(entry, context)], thread, answer: { type: 'topic', id: entry.id } }
  return {
    blocks: [body, ...conceptButtons(entry, wording, context)],
    thread,
    answer: conceptJson(entry, wording, lookup),
  }
}

/** A button for a topic's page, which would fill a thread if it were shown at once, and buttons for its first terms. */
function topicButtons(topic: Topic, context: Context): Block[] {
  const terms = topic.terms.slice(0, MOST_OFFERED - 1).flatMap((id) => context.library.concept(id) ?? [])
  return buttons([context.button('The whole topic', showCall(topic, 'card')), ...openButtons(terms, context)])
}

/** Introduces a topic in two lines: what it covers, and where to start. */
function topicReply(topic: Topic, context: Context): ConceptReply {
  const start = topic.start.length > 0 ? spans('Where to start: ', ...topic.start) : []
  return {
    blocks: [text(...joinTexts([meaningsOf([topic]), start], '\n')), ...topicButtons(topic, context)],
    thread: { term: { ids: [topic.id], shown: [topic.covers, topic.start].flatMap(sentenceKeys) } },
    answer: { type: 'topic', id: topic.id },
  }
}

/** The line that opens an entry's passages, under its title: "Quorum, for example: …". */
function firstLine(
  { entries, lead, text: sentences, question, section }: Passage,
  asked: string,
  isDirect = false,
): Text {
  if (entries.length === 2) return sentences
  const [entry] = entries
  if (section === 'definition' || section === 'gist') return [...nameOf(entry), ...sentences]
  if (question === undefined) return spans(bold(entry.title), lead === '' ? ': ' : `, ${lead}: `, ...sentences)
  const isAskedVerbatim = words(question).join() === words(asked).join()
  if (isAskedVerbatim) return spans(bold(entry.title), ': ', ...sentences)
  return spans(bold(entry.title), isDirect ? ': ' : `, on "${question}": `, ...withoutVerdict(sentences))
}

/** A further passage of the same entry: "What to check: …". */
function nextLine({ lead, text: sentences, question }: Passage, first: Passage): Text {
  if (question !== undefined) return spans(`On "${question}": `, ...withoutVerdict(sentences))
  const label = lead === '' || lead === first.lead ? [] : [`${capitalized(lead)}: `]
  return spans(...label, ...withoutVerdict(sentences))
}

/** The lookups that are a whole comparison already. */
const COMPARISONS = ['pair', 'several']

/**
 * Answers a question about a real system, such as "can Kafka lose a write?".
 * @param general makes the reply from the rest of the library. It's used if the text isn't about a system, or if nothing
 *   on that system answers it. It can look up another text instead.
 */
export async function systemReply(
  typed: string,
  lastShown: ShownEntries | undefined,
  context: Context,
  general: (instead?: string) => Promise<ConceptReply>,
): Promise<ConceptReply> {
  const { library } = context
  const found = library.look(typed)
  const isOfOtherEntry = library.isName(typed) || (found.type === 'entry' && library.teamTerm(found.entry.id))
  if (isOfOtherEntry) return general()
  const question = parseQuestion(typed)
  const inquiry = {
    question: library.systemsIn(typed)[0] ? question : correctSpelling({ question }, library),
    lastShown,
  }
  const asked = readSystemQuestion(inquiry, library)
  const compared = COMPARISONS.includes(found.type) ? [] : systemsCompared(inquiry, library)
  // If no written answer covers all the systems that are compared, their general table stands in.
  if (compared.length > 0 && !hasAnswerOnAll(inquiry, compared, library)) {
    const table = await general(compared.map(({ id }) => id).join(' vs '))
    return withParts(table, note('I can only compare how they handle partitions, writes and reads.'))
  }
  if (!asked) return general()
  // Whoever only tells what they're seeing wants a diagnosis, in which the system is the setting.
  const onlyTellsSymptom = question.isSymptom && !question.asks && !asksInPassing(typed)
  const diagnosis = onlyTellsSymptom ? await general() : undefined
  if (diagnosis && diagnosis.answer.type !== 'unknown') return withQuestionRemembered(diagnosis, asked, library)
  const reply = fromEntries(inquiry, asked, context) ?? diagnosis ?? (await general())
  return withQuestionRemembered(reply, asked, library)
}

/** Has the thread remember the question, for "what about Mongo?". Only the library's own words are kept. */
function withQuestionRemembered(reply: ConceptReply, asked: SystemQuestion, library: Library): ConceptReply {
  const systems = asked.systems.map(({ id }) => id)
  const terms = asked.terms?.filter(library.answers().knows)
  const term = { ids: systems, shown: [], ...reply.thread?.term, asked: { systems, terms } }
  return { ...reply, thread: { ...reply.thread, term } }
}

/** Whether the passages that answer a question speak of each of these systems, as "Kafka vs Redis" needs. */
function hasAnswerOnAll(inquiry: Inquiry, systems: readonly System[], library: Library): boolean {
  const passages = compact([...findSystemAnswer(inquiry, library), findAnswer(inquiry, library).best?.passage])
  const covered = passages.flatMap(({ entries, question = '' }) => [...entries, ...library.systemsIn(question)])
  return systems.every((system) => covered.includes(system))
}

/** The reply from what the library has on these very systems. Undefined if that is nothing, unless the question was a repeat. */
function fromEntries(inquiry: Inquiry, asked: SystemQuestion, context: Context): ConceptReply | undefined {
  const { question, lastShown } = inquiry
  const { systems, isRepeat } = asked
  const passages = systemPassages(asked, question.aspect, context.library)
  if (passages.length === 0) {
    if (!isRepeat) return undefined
    const titles = listText(systems.map(({ title }) => title))
    return noAnswer({ note: spans('I have nothing on ', bold(titles), ' for that.'), nearest: systems }, '', context)
  }
  const missing = otherProduct(inquiry, passages, context.library)
  const remark =
    missing === undefined ? [] : spans('I have nothing on ', bold(missing), ', which may differ. In general:')
  const reply = answerReply({ passages, note: remark, ...(missing && { missing }) }, context, {
    asked: question.text,
    lastShown,
  })
  const described = passages.flatMap(({ section, entries }) =>
    section === 'definition' ? [] : entries.filter(isSystem),
  )
  return withParts(reply, note(...versionNote(described)))
}

/** A product in the question that the passages say nothing of, such as RDS beside PostgreSQL. */
function otherProduct(
  { question: { text } }: Inquiry,
  passages: readonly Passage[],
  library: Library,
): string | undefined {
  const covered = passages.map(questionAndAnswer).join(' ')
  const neighbours = library
    .systemsIn(text)
    .flatMap((system) => neighboursIn(text, system).filter((name) => !neighboursIn(covered, system).includes(name)))
  const isLeftOut = (name: string): boolean => !plainWords(covered).includes(name.toLowerCase())
  return neighbours[0] ?? library.answers().unknownNamesIn(text).find(isLeftOut)
}
