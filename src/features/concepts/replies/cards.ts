// Builds the library's pages: a concept's card, More, Sources and Copy, and comparisons.

import type { Context } from '../../../core/context.ts'
import { markdownReply } from '../../../core/replies/markdown.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  heading,
  list,
  plain,
  smallText,
  spans,
  type Text,
  text,
} from '../../../core/reply.ts'
import type { Concept, Library, LibraryEntry, Point, System } from '../../../core/services/library.ts'
import { listText } from '../../../lib/format/text.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { differenceOf, meaningsOf } from '../answers/pairs.ts'
import { citation, joinTexts, nameOf, withBut } from '../answers/passages.ts'
import { type EntryPart, openButtons, pairCall, reportCall, showCall, termOf } from '../calls.ts'
import { isSystem, MOST_COMPARED, nameKey, type Pair, unmarkedText } from '../content/entry.ts'

/** Related entries offered on the More page: as many as stay readable in one row. */
const RELATED_SHOWN = 5

export const CONCEPT_PAGES = { card: cardPage, more: morePage, sources: sourcesPage, copy: copyPage }

const titledDefinition = (entry: Concept): Block => text(...nameOf(entry), ...entry.definition)

/** The entry's calculator, or else its nearest entry. */
const nextButton = (entry: Concept, context: Context): Button | undefined =>
  calculatorButtons(entry, context)[0] ?? openButtons(relatedConcepts(entry, context).slice(0, 1), context)[0]

function topicButton(entry: Concept, context: Context): Button | undefined {
  const topic = context.library.topic(entry.topic)
  return topic && context.button(`Topic: ${topic.title}`, showCall(topic, 'card'))
}

/** What stands under an answer. A short entry has said nearly all by then, so it only offers More for a figure. */
export function answerButtons(entry: Concept, context: Context): Block[] {
  if (!entry.isShort || isSystem(entry)) return buttons(pageButtons(entry, ['card', 'more', 'sources'], context))
  const parts: EntryPart[] = entry.figure ? ['more', 'sources'] : ['sources']
  return buttons([...pageButtons(entry, parts, context), nextButton(entry, context)])
}

/**
 * A concept's first page: its title, definition and figure, why it matters, a number and a trap. A system has its
 * behaviour instead. It has three buttons at most, and More has the rest.
 */
function cardPage(entry: Concept, context: Context): Block[] {
  // Whoever types a name that a term shares with its topic gets the term, and may have meant the topic.
  const hidesTopic = entry.id === entry.topic || entry.title === context.library.topic(entry.topic)?.title
  const next = hidesTopic ? topicButton(entry, context) : nextButton(entry, context)
  const pages = pageButtons(entry, ['more', 'sources'], context)
  return [...cardText(context.library)(entry), ...buttons([...pages, next])]
}

/** The blocks of a card above its buttons. They're cached, since people ask for cards most, and they're the same for everybody. */
const cardText = cachePerObject((library: Library) =>
  cachePerObject((entry: Concept): Block[] => [
    heading(entry.expansion ? `${entry.title} (${entry.expansion})` : entry.title),
    ...textIfAny(entry.definition),
    ...figure(entry),
    ...labelledFacts(entry),
    ...acronymNotes(entry, library),
    ...smallText(...versionNote([entry])),
  ]),
)

/** Adds a line such as "SLO stands for …" for each acronym that the card uses without spelling it out, if that has an entry. */
function acronymNotes(entry: Concept, library: Library): Block[] {
  if (entry.isTeams) return []
  const prose = [nameOf(entry), entry.definition, entry.why, entry.number, entry.trap].map(unmarkedText).join(' ')
  const lines = [...new Set(prose.match(/\b[A-Z]{3,}\b/g))].flatMap((acronym) => {
    const other = library.concept(acronym.toLowerCase())
    if (other?.title !== acronym) return []
    const isSpeltOut = nameKey(prose).includes(nameKey(other.expansion ?? ''))
    return isSpeltOut ? [] : [`${acronym} stands for ${other.expansion}.`]
  })
  return lines.length > 0 ? smallText(lines.join(' ')) : []
}

/** A text as a block, or no block if it's empty, as most sections of a team's entry are. */
export const textIfAny = (of: Text): Block[] => (of.length > 0 ? [text(...of)] : [])

const figure = (entry: Concept): Block[] => (entry.figure ? [{ kind: 'figure', ...entry.figure }] : [])

const POINTS: readonly (readonly [Point, label: string])[] = [
  ['partition', 'In a network partition'],
  ['writes', 'What an acknowledged write survives'],
  ['reads', 'What a read may see'],
]

/** A trap states what is true, so its label mustn't call it a mistake. */
const TRAP = 'Watch out'

/**
 * The labelled facts of a card, such as "Why it matters", or a system's behaviour. Each is a block, since platforms only leave room
 * between blocks.
 */
function labelledFacts({ why, number, trap, behaviour }: Concept): Block[] {
  const facts = behaviour
    ? POINTS.map(([name, label]) => ({
        label,
        value: joinTexts([behaviour[name].byDefault, behaviour[name].setting], '\n'),
      }))
    : [
        { label: 'Why it matters', value: why },
        { label: 'Worked example', value: number },
        { label: TRAP, value: trap },
      ]
  return facts.flatMap((fact) => (fact.value.length > 0 ? { kind: 'facts', facts: [fact] } : []))
}

/** Which versions the systems among these entries are described for. Empty if there's no system. */
export function versionNote(entries: readonly LibraryEntry[]): Text {
  const versions = [...new Set(entries.filter(isSystem).map(({ behaviour }) => behaviour.version))]
  return versions.length > 0 ? spans(`This is for ${versions.join(', and for ')}.`) : []
}

function morePage(entry: Concept, context: Context): Block[] {
  const nearby = new Set([...relatedConcepts(entry, context), ...confusedEntries(entry, context)])
  return [
    titledDefinition(entry),
    ...detailSections(entry),
    ...otherPageButtons(entry, 'more', context),
    ...buttons(calculatorButtons(entry, context)),
    ...buttons(openButtons([...nearby], context)),
  ]
}

function detailSections(entry: Concept): Block[] {
  const { how, assumes } = entry
  // A full entry's page is long enough without them.
  const questions = entry.isShort ? entry.questions : []
  return [
    ...figure(entry),
    ...section('How it works', how),
    ...section('Trade-offs', entry.tradeoffs.map(withBut)),
    // Nobody uses or avoids a failure: it is recognised.
    ...section(entry.kind === 'failure' ? 'Suspect it when' : 'Use when', entry.useWhen),
    ...section(entry.kind === 'failure' ? 'Look elsewhere when' : 'Avoid when', entry.avoidWhen),
    ...section('What you see', entry.looksLike),
    ...section('What to check', entry.check),
    ...section('What to do now', entry.doNow),
    ...section('How to prevent it', entry.prevent),
    ...section('Examples', entry.examples),
    ...questions.map(({ question, answer }) => text(bold(question), ' ', ...answer)),
    ...section('Often confused with', entry.confusedWith),
    ...(assumes ? [text(bold('Assumes'), ' ', ...assumes)] : []),
  ]
}

/** A label in bold, with one item beside it or several in a list below. */
function section(name: string, items: readonly Text[]): Block[] {
  const [first, second] = items
  if (!first) return []
  return second ? [text(bold(name)), list(items)] : [text(bold(name), ' ', ...first)]
}

function sourcesPage(entry: Concept, context: Context): Block[] {
  const { title, reviewedOn, checkAfter } = entry
  const row = otherPageButtons(entry, 'sources', context)
  if (entry.sources.length === 0)
    return [text(bold(title), " is one of your team's terms, and has no sources."), ...row]
  const expiry = checkAfter ? ` Its numbers may be out of date after ${checkAfter}.` : ''
  const lastCheck = entry.isTeams ? 'Last checked' : 'Language models wrote this entry, and last checked it'
  const checked = reviewedOn === '' ? [] : [text(`${lastCheck} on ${reviewedOn}.`, expiry)]
  return [text('Sources for ', bold(title)), sourceList(entry), ...checked, ...row]
}

const sourceList = ({ sources }: Concept): Block =>
  list(sources.map((source) => spans(...citation(source), `: ${source.supports}`)))

/** Returns a page unchanged, unless the part `copy` is wanted. Then it's Markdown to paste, followed by the entries' sources. */
export function orMarkdown(page: Block[], entries: readonly LibraryEntry[], part: EntryPart): Block[] {
  if (part !== 'copy') return page
  const cited = entries.flatMap((entry) => {
    if (entry.type !== 'concept' || entry.sources.length === 0) return []
    return [text(bold(`Sources for ${entry.title}`)), sourceList(entry)]
  })
  return asMarkdown(listText(entries.map(({ title }) => title)), [...page, ...cited])
}

function copyPage(entry: Concept, context: Context): Block[] {
  const cited = entry.sources.length > 0 ? [text(bold('Sources')), sourceList(entry)] : []
  const whole = [
    titledDefinition(entry),
    ...labelledFacts(entry),
    ...textIfAny(versionNote([entry])),
    ...detailSections(entry),
    ...cited,
  ]
  return [...asMarkdown(entry.title, whole), ...otherPageButtons(entry, 'copy', context)]
}

const asMarkdown = (title: string, blocks: Block[]): Block[] => [
  text(bold(title), ' as Markdown, to paste into a document'),
  { kind: 'code', text: markdownReply({ blocks }) },
]

const LABELS: Record<EntryPart, string> = { card: 'Card', more: 'More', sources: 'Sources', copy: 'Copy' }

const pageButtons = (entry: Concept, parts: readonly EntryPart[], context: Context) =>
  parts
    .filter((part) => part !== 'sources' || entry.sources.length > 0)
    .map((part) => context.button(LABELS[part], showCall(entry, part)))

const calculatorButtons = (entry: Concept, context: Context) =>
  context.worked(entry.id).map(({ name, call }) => context.button(`Calculate: ${name}`, call))

/** Buttons for the entry's other pages, its topic and a report. */
function otherPageButtons(entry: Concept, shown: EntryPart, context: Context): Block[] {
  const parts = (Object.keys(LABELS) as EntryPart[]).filter((part) => part !== shown)
  return buttons([
    ...pageButtons(entry, parts, context),
    topicButton(entry, context),
    context.button('Report', reportCall(termOf(entry))),
  ])
}

const relatedConcepts = (entry: Concept, { library }: Context): Concept[] =>
  entry.related.flatMap((id) => library.concept(id) ?? []).slice(0, RELATED_SHOWN)

const confusedEntries = (entry: Concept, { library }: Context): LibraryEntry[] =>
  entry.confusedIds.flatMap((id) => library.entry(id) ?? [])

/** The written comparison if there is one, or else a table of what the two entries say themselves. */
function comparison(pair: Pair, context: Context): Block[] {
  const [a, b] = pair
  const written = context.library.comparison(a.id, b.id)
  if (written)
    return [
      text(...written.difference),
      table(pair, written.table.head, written.table.rows),
      text(bold('Which one')),
      list(written.choose),
    ]
  if (isSystem(a) && isSystem(b)) return [text(...meaningsOf(pair)), ...systemsTable([a, b])]
  return derivedComparison(pair, context)
}

export function comparisonPage(pair: Pair, context: Context): Block[] {
  const [a, b] = pair
  return [
    ...comparison(pair, context),
    ...buttons([
      ...openButtons(pair, context),
      context.button('Copy', pairCall(a, b, 'copy')),
      context.button('Report', reportCall(`${termOf(a)} vs ${termOf(b)}`)),
    ]),
  ]
}

/** Up to four entries, each with its definition. What is left out is said first. */
export function severalPage(entries: readonly LibraryEntry[], ignored: string, context: Context): Block[] {
  const shown = entries.slice(0, MOST_COMPARED)
  const others = entries.slice(MOST_COMPARED).map(({ title }) => title)
  return [
    text(
      ...(ignored ? spans('I ignored ', bold(ignored), '. In general:\n') : []),
      others.length > 0 && `I compare up to four terms at a time, so I've left out ${listText(others)}.\n`,
      ...meaningsOf(shown),
    ),
    ...(shown.every(isSystem) ? systemsTable(shown) : []),
    ...buttons(openButtons(shown, context)),
  ]
}

/** A table with a column for each system, and rows on partitions, writes and reads: what happens by default, and what changes that. */
function systemsTable(systems: readonly System[]): Block[] {
  const titles = systems.map(({ title }) => title)
  const rows = POINTS.flatMap(([name, label]) => [
    [[plain(label)], ...systems.map(({ behaviour }) => behaviour[name].byDefault)],
    [[plain('What changes that')], ...systems.map(({ behaviour }) => behaviour[name].setting)],
  ])
  return [
    { kind: 'table', caption: `${listText(titles)} compared`, head: ['', ...titles], rows },
    ...smallText(...versionNote(systems)),
  ]
}

/** Compares two entries for which nobody has written a comparison, by putting their own sections side by side. */
function derivedComparison(pair: Pair, { library }: Context): Block[] {
  const [a, b] = pair
  const rows = a.type === 'concept' && b.type === 'concept' ? sectionRows(a, b) : []
  const choose = pair.flatMap((entry) => {
    const when = entry.type === 'concept' ? joinTexts(entry.useWhen, '; or ') : entry.start
    if (when.length === 0) return []
    return [spans(bold(entry.title), entry.type === 'concept' ? ' when ' : ': ', ...when)]
  })
  return [
    text(...differenceOf(pair, library)),
    ...(rows.length > 0 ? [table(pair, ['', a.title, b.title], rows)] : []),
    ...(choose.length > 0 ? [text(bold('Which one')), list(choose)] : []),
  ]
}

/** The rows that compare two concepts by their own sections, without rows that are empty for both. Short entries have none. */
function sectionRows(a: Concept, b: Concept): Text[][] {
  if (a.isShort || b.isShort) return []
  const rows = [
    [spans('Why it matters'), a.why, b.why],
    [spans(TRAP), a.trap, b.trap],
    [spans('What you see'), a.looksLike[0] ?? [], b.looksLike[0] ?? []],
  ]
  return rows.filter(([, ...cells]) => cells.some((cell) => cell.length > 0))
}

const table = (pair: Pair, head: readonly string[], rows: readonly (readonly Text[])[]): Block => ({
  kind: 'table',
  caption: `${pair[0].title} and ${pair[1].title} compared`,
  head,
  rows,
})
