// Browsing the library: the list of topics, a topic's page, and all of a topic's entries in pages.

import { type Call, conceptCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  list,
  menu,
  spans,
  type Text,
  text,
} from '../../../core/reply.ts'
import type { Concept, Library, Topic } from '../../../core/services/library.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import type { ConceptReply } from '../answer-types.ts'
import { openButtons, reportCall, showCall, termOf, topicsCall } from '../calls.ts'
import { unmarkedText } from '../content/entry.ts'
import { textIfAny } from './cards.ts'

const TOPICS_A_PAGE = 20
/** As many as the smallest menu of any platform holds. */
const ENTRIES_A_PAGE = 25
/** A team's own topic may have any number of pages. Its buttons lead to so many near the current one. */
const MOST_PAGE_BUTTONS = 8

/** The few concepts that a topic names as its most important ones. */
const headlineTerms = ({ terms, headline }: Topic, library: Library): Concept[] =>
  terms.slice(0, headline).flatMap((id) => library.concept(id) ?? [])

/** All concepts of a topic, its headline terms first. Those may be borrowed from another topic. */
function entriesOf(topic: Topic, library: Library): Concept[] {
  const members = library.concepts.filter((entry) => entry.topic === topic.id)
  return [...new Set([...headlineTerms(topic, library), ...members])]
}

/** The running text of each entry, in lower case. */
const proseOf = cachePerObject((concepts: readonly Concept[]) =>
  concepts.map(({ definition, why, how, trap, examples, questions }) =>
    [definition, why, ...how, trap, ...examples, ...questions.map(({ answer }) => answer)]
      .map(unmarkedText)
      .join(' ')
      .toLowerCase(),
  ),
)

/** The cached result of `entriesByFame` for each topic. */
const rankings = cachePerObject((_: readonly Concept[]) => new Map<Topic, readonly Concept[]>())

/** How well known an entry is: how many entries link to it or speak of it. */
function fameOf({ title, related }: Concept, { concepts }: Library): number {
  const name = ` ${title.toLowerCase()}`
  return related.length + proseOf(concepts).filter((prose) => prose.includes(name)).length
}

/** A topic's entries: its headline terms first, and then the best-known. Of two that are as well known, that with more names is first. */
const entriesByFame = (topic: Topic, library: Library): readonly Concept[] =>
  rankings(library.concepts).getOrInsertComputed(topic, () => {
    const headline = headlineTerms(topic, library)
    const others = entriesOf(topic, library)
      .slice(headline.length)
      .map((entry) => ({ entry, fame: fameOf(entry, library) }))
      .sort((a, b) => b.fame - a.fame || b.entry.aliases.length - a.entry.aliases.length)
    return [...headline, ...others.map(({ entry }) => entry)]
  })

const entriesCall = (topic: Topic, page: number): Call =>
  conceptCall('topic-entries', { topic: topic.id, page: String(page) })

/** The numbers of the entries on a page, out of `count`: "26 to 50" for page 2. */
function rangeText(page: number, count: number): string {
  const first = (page - 1) * ENTRIES_A_PAGE + 1
  const last = Math.min(page * ENTRIES_A_PAGE, count)
  return first === last ? `${first}` : `${first} to ${last}`
}

/** Buttons such as "Entries 26 to 50" for up to eight pages around the current one. `current` is 0 if no page is shown yet. */
function pageButtons(topic: Topic, count: number, current: number, context: Context): (Button | undefined)[] {
  const pages = Array.from({ length: Math.ceil(count / ENTRIES_A_PAGE) }, (_, at) => at + 1)
  const from = Math.max(0, Math.min(current - MOST_PAGE_BUTTONS / 2, pages.length - MOST_PAGE_BUTTONS))
  return pages
    .slice(from, from + MOST_PAGE_BUTTONS)
    .filter((page) => page !== current)
    .map((page) => context.button(`Entries ${rangeText(page, count)}`, entriesCall(topic, page)))
}

/** Lists one page of a topic's entries, with a menu to open one. Pages count from 1, and one past the end shows the last. */
export function entriesPage(topic: Topic, page: number, context: Context): ConceptReply {
  const all = entriesByFame(topic, context.library)
  const at = Math.max(1, Math.min(page, Math.ceil(all.length / ENTRIES_A_PAGE)))
  const entries = all.slice((at - 1) * ENTRIES_A_PAGE, at * ENTRIES_A_PAGE)
  const choices = entries.map((entry) => {
    const button = context.button(entry.title, showCall(entry, 'card'))
    return button && { ...button, about: unmarkedText(entry.definition) }
  })
  return {
    blocks: [
      text(
        bold(topic.title),
        `: ${rangeText(at, all.length)} of ${plural(all.length, 'entry', 'entries')}, the best-known first.`,
      ),
      text(entries.map(({ title }) => title).join(' · ')),
      ...menu('Open an entry', choices),
      ...buttons([...pageButtons(topic, all.length, at, context), context.button('All topics', topicsCall())]),
    ],
    answer: { type: 'topic-entries', id: topic.id, ids: entries.map(({ id }) => id) },
  }
}

export function topicPage(topic: Topic, context: Context): Block[] {
  const { library } = context
  const headline = headlineTerms(topic, library)
  const count = entriesOf(topic, library).length
  return [
    text(bold(topic.title), topic.line && `: ${topic.line}`),
    ...textIfAny(topic.covers),
    ...textIfAny(topic.why),
    ...(topic.figure === undefined ? [] : [{ kind: 'formula', text: topic.figure } as const]),
    ...(topic.table
      ? [{ kind: 'table', caption: `How the terms of ${topic.title} fit together`, ...topic.table } as const]
      : []),
    ...(topic.reading ? [text(...topic.reading)] : []),
    ...(topic.start.length > 0 ? [text(bold('Where to start'), ' ', ...topic.start)] : []),
    ...(topic.mistakes.length > 0 ? [text(bold('Mistakes teams make')), list(topic.mistakes)] : []),
    text(`This topic has ${plural(count, 'entry', 'entries')}.`),
    ...buttons(openButtons(headline, context)),
    ...buttons([
      ...(count > headline.length ? pageButtons(topic, count, 0, context) : []),
      context.button('All topics', topicsCall()),
      context.button('Report', reportCall(termOf(topic))),
    ]),
  ]
}

/** Lists one page of the topics, with a button for each. Pages count from 1, and one past the end shows the last. */
export function topicsPage(page: number, context: Context): ConceptReply {
  const { topics, concepts } = context.library
  const pages = Math.max(1, Math.ceil(topics.length / TOPICS_A_PAGE))
  const at = Math.min(page, pages)
  const listed = topics.slice((at - 1) * TOPICS_A_PAGE, at * TOPICS_A_PAGE)
  const counts = `${topics.length} topics, ${concepts.length} concepts`
  const pageNote = pages > 1 ? ` (page ${at} of ${pages})` : ''
  const labelOf = ({ number, title }: Topic): string => (number > 0 ? `${number} ${title}` : title)
  const items = listed.map((topic) => topicLine(topic, context.library))
  // The list is only numbered if its numbers would be the topics' own.
  const isNumbered = listed.every((topic, index) => topic.number === index + 1)
  return {
    blocks: [
      text(`${counts}${pageNote}. Open one, or ask about a term in your own words.`),
      list(items, isNumbered || undefined),
      ...buttons(listed.map((topic) => context.button(labelOf(topic), showCall(topic, 'card')))),
      ...buttons([
        at > 1 ? context.button('Previous', topicsCall(at - 1)) : undefined,
        at < pages ? context.button('Next', topicsCall(at + 1)) : undefined,
      ]),
    ],
    answer: { type: 'topics', ids: listed.map(({ id }) => id) },
  }
}

/** A topic's title, what it's about, and its headline terms in brackets. */
function topicLine(topic: Topic, library: Library): Text {
  const terms = headlineTerms(topic, library).map(({ title }) => title)
  const line = compact([topic.line, terms.length > 0 && `(${terms.join(', ')})`]).join(' ')
  return spans(bold(topic.title), line && `: ${line}`)
}
