// Words the reply to a question about a term: the sentences that answer it under the entry's name, and what the library doesn't say.

import type { Context } from '../../core/context.ts'
import { dontKnow } from '../../core/replies/dont-know.ts'
import { type Block, bold, buttons, compact, note, spans, type Text, text, withParts } from '../../core/reply.ts'
import { capitalized } from '../../lib/format/text.ts'
import { words } from '../../lib/search/words.ts'
import type { ConceptReply } from './answer-types.ts'
import { askModelButton } from './ask-model.ts'
import { defineCall, opens, pairCall, showCall, topicsCall } from './calls.ts'
import type { ShownEntries } from './candidates.ts'
import { answerButtons } from './cards.ts'
import type { Concept, Topic } from './content/entry.ts'
import type { LookupResult } from './lookup.ts'
import { meaningsOf } from './pairs.ts'
import { nameOf, type Passage, passageKey } from './passages.ts'
import { joinTexts, sentenceKeys, withoutVerdict } from './sentences.ts'
import { distinct, MOST_OFFERED } from './suggestions.ts'
import type { Wording } from './wording.ts'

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
    ...withParts(dontKnow([...opens(offered, context), askModel, define], [topics]), note(...reason)),
    answer: { type: 'unknown', suggestions: offered.map(({ id }) => id) },
  }
}

interface Query {
  readonly asked?: string
  readonly found?: LookupResult
  readonly told: ShownEntries | undefined
}

function answerText({ note: remark = [], passages, isDirect, guess }: Wording, first: Passage, asked: string): Block {
  const [opening = [], ...lines] = passages.map((passage, at) => {
    const opensEntry = at === 0 || passage.entries[0] !== first.entries[0]
    return opensEntry ? firstLine(passage, asked, isDirect) : nextLine(passage, first)
  })
  const answer = guess ? spans('My best guess is ', ...opening) : opening
  const rival = guess?.rival ? spans('The runner-up is ', bold(guess.rival.title), '.') : []
  return text(...joinTexts([remark, answer, ...lines, rival], '\n'))
}

/** What the thread remembers for a follow-up: the entries, the one before them, and the sentences that it has been told. */
function threadAfter({ passages }: Wording, first: Passage, told: Query['told']): NonNullable<ConceptReply['thread']> {
  const ids = first.entries.map(({ id }) => id)
  const before = [told?.entries[0]?.id, told?.before].find((id) => id !== undefined && !ids.includes(id))
  const said = passages.flatMap((passage) => [passageKey(passage), ...sentenceKeys(passage.text)])
  return { term: { ids, before, shown: [...(told?.shown ?? []), ...said].slice(-MOST_REMEMBERED) } }
}

/** A button for each entry that is shown or near, or else the only entry's own buttons. */
function conceptButtons(concept: Concept, { passages, nearest = [] }: Wording, context: Context): Block[] {
  const entries = distinct([...passages.map((passage) => passage.entries[0]), ...nearest])
  return entries.length > 1 ? buttons(opens(entries.slice(0, MOST_OFFERED), context)) : answerButtons(concept, context)
}

function conceptJson(concept: Concept, { missing }: Wording, found: Query['found']): ConceptReply['answer'] {
  const lookup = found?.type === 'entry' && found.entry === concept ? found : undefined
  return {
    type: 'concept',
    id: concept.id,
    topic: concept.topic,
    matched: lookup?.matched ?? 'search',
    others: lookup?.others.map(({ id }) => id) ?? [],
    ...(missing && { missing }),
  }
}

export function answerReply(wording: Wording, context: Context, { asked = '', found, told }: Query): ConceptReply {
  if (wording.topic) return topicReply(wording.topic, context)
  const [first] = wording.passages
  if (!first) return noAnswer(wording, asked, context)
  const body = answerText(wording, first, asked)
  const thread = threadAfter(wording, first, told)
  const [entry, compared] = first.entries
  if (compared) {
    const row = buttons([
      context.button('Side by side', pairCall(entry, compared)),
      ...opens([entry, compared], context),
    ])
    return { blocks: [body, ...row], thread, answer: { type: 'comparison', ids: [entry.id, compared.id] } }
  }
  if (entry.type === 'topic')
    return { blocks: [body, ...topicButtons(entry, context)], thread, answer: { type: 'topic', id: entry.id } }
  return {
    blocks: [body, ...conceptButtons(entry, wording, context)],
    thread,
    answer: conceptJson(entry, wording, found),
  }
}

/** The whole page would fill a thread, so it waits behind the first button. */
function topicButtons(topic: Topic, context: Context): Block[] {
  const terms = topic.terms.slice(0, MOST_OFFERED - 1).flatMap((id) => context.library.concept(id) ?? [])
  return buttons([context.button('The whole topic', showCall(topic, 'card')), ...opens(terms, context)])
}

function topicReply(topic: Topic, context: Context): ConceptReply {
  const start = topic.start.length > 0 ? spans('Where to start: ', ...topic.start) : []
  return {
    blocks: [text(...joinTexts([meaningsOf([topic]), start], '\n')), ...topicButtons(topic, context)],
    thread: { term: { ids: [topic.id], shown: [topic.covers, topic.start].flatMap(sentenceKeys) } },
    answer: { type: 'topic', id: topic.id },
  }
}

function firstLine({ entries, lead, text: said, question, section }: Passage, asked: string, isDirect = false): Text {
  if (entries.length === 2) return said
  const [entry] = entries
  if (section === 'definition' || section === 'gist') return [...nameOf(entry), ...said]
  if (question === undefined) return spans(bold(entry.title), lead === '' ? ': ' : `, ${lead}: `, ...said)
  const isSame = words(question).join() === words(asked).join()
  return spans(
    bold(entry.title),
    isDirect || isSame ? ': ' : `, on "${question}": `,
    ...(isSame ? said : withoutVerdict(said)),
  )
}

function nextLine({ lead, text: said, question }: Passage, first: Passage): Text {
  if (question !== undefined) return spans(`On "${question}": `, ...withoutVerdict(said))
  const label = lead === '' || lead === first.lead ? [] : [`${capitalized(lead)}: `]
  return spans(...label, ...withoutVerdict(said))
}
