// Builds the library's pages: a concept's card, More, Sources and Copy, and comparisons.

import type { Context } from '../../core/context.ts'
import { markdownReply } from '../../core/replies/markdown.ts'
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
} from '../../core/reply.ts'
import type { Point } from '../../core/services/entry.ts'
import type { Library } from '../../core/services/library.ts'
import { listText } from '../../lib/format/text.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { type EntryPart, opens, pairCall, reportCall, showCall, termOf } from './calls.ts'
import { type Concept, isSystem, type LibraryEntry, nameKey, type System, unmarkedText } from './content/entry.ts'
import { differenceOf, meaningsOf } from './pairs.ts'
import { citation, nameOf } from './passages.ts'
import { joinTexts, withBut } from './sentences.ts'

/** Related entries offered on the More page: as many as stay readable in one row. */
const RELATED_SHOWN = 5

const lead = (entry: Concept): Block => text(...nameOf(entry), ...entry.definition)

/** The entry's calculator, or else its nearest entry. */
const nextButton = (entry: Concept, context: Context): Button | undefined =>
  calculators(entry, context)[0] ?? opens(relatedConcepts(entry, context), context)[0]

function topicButton(entry: Concept, context: Context): Button | undefined {
  const topic = context.library.topic(entry.topic)
  return topic && context.button(`Topic: ${topic.title}`, showCall(topic, 'card'))
}

/** What stands under an answer. A short entry has said nearly all by then, so it only offers More for a figure. */
export const answerButtons = (entry: Concept, context: Context): Block[] =>
  buttons(
    entry.isShort && !isSystem(entry)
      ? [...pageButtons(entry, entry.figure ? ['more', 'sources'] : ['sources'], context), nextButton(entry, context)]
      : pageButtons(entry, ['card', 'more', 'sources'], context),
  )

/**
 * A concept's first page: its title, definition and figure, why it matters, a number and a trap. A system has its
 * behaviour instead. It has three buttons at most, and More has the rest.
 */
export function card(entry: Concept, context: Context): Block[] {
  // Whoever types a name that a term shares with its topic gets the term, and may have meant the topic.
  const hidesTopic = entry.id === entry.topic || entry.title === context.library.topic(entry.topic)?.title
  const next = hidesTopic ? topicButton(entry, context) : nextButton(entry, context)
  return [
    heading(entry.expansion ? `${entry.title} (${entry.expansion})` : entry.title),
    ...sentence(entry.definition),
    ...figure(entry),
    ...labelled(entry),
    ...cachedNotes(context.library)(entry),
    ...smallText(...versionNote([entry])),
    ...buttons([...pageButtons(entry, ['more', 'sources'], context), next]),
  ]
}

/** Adds a line such as "SLO stands for …" for each acronym that the card uses without spelling it out, if that has an entry. */
function acronymNotes(entry: Concept, library: Library): Block[] {
  const said = [nameOf(entry), entry.definition, entry.why, entry.number, entry.trap].map(unmarkedText).join(' ')
  const lines = [...new Set(said.match(/\b[A-Z]{3,}\b/g))].flatMap((acronym) => {
    const other = library.concept(acronym.toLowerCase())
    const isSaid = nameKey(said).includes(nameKey(other?.expansion ?? ''))
    return other?.title === acronym && !isSaid && !entry.isTeams ? [`${acronym} stands for ${other.expansion}.`] : []
  })
  return lines.length > 0 ? smallText(lines.join(' ')) : []
}

const cachedNotes = cachePerObject((library: Library) =>
  cachePerObject((entry: Concept) => acronymNotes(entry, library)),
)

/** A team's entry may have no more than a definition. */
export const sentence = (of: Text): Block[] => (of.length > 0 ? [text(...of)] : [])

const figure = (entry: Concept): Block[] => (entry.figure ? [{ kind: 'figure', ...entry.figure }] : [])

const POINTS: readonly (readonly [Point, label: string])[] = [
  ['partition', 'In a network partition'],
  ['writes', 'What an acknowledged write survives'],
  ['reads', 'What a read may see'],
]

/** A trap states what is true, so its label mustn't call it a mistake. */
const TRAP = 'Watch out'

/** A block for each, because the platforms only leave room between blocks. */
function labelled({ why, number, trap, behaviour }: Concept): Block[] {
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

export function more(entry: Concept, context: Context): Block[] {
  return [
    lead(entry),
    ...detail(entry),
    ...actions(entry, 'more', context),
    ...buttons(calculators(entry, context)),
    ...buttons(opens([...new Set([...relatedConcepts(entry, context), ...neighbours(entry, context)])], context)),
  ]
}

function detail(entry: Concept): Block[] {
  const { how, assumes } = entry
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
    // A full entry's page is long enough without them.
    ...(entry.isShort ? entry.questions.map(({ question, answer }) => text(bold(question), ' ', ...answer)) : []),
    ...section('Often confused with', entry.confusedWith),
    ...(assumes ? [text(bold('Assumes'), ' ', ...assumes)] : []),
  ]
}

function section(name: string, items: readonly Text[]): Block[] {
  const [first, ...more] = items
  if (!first) return []
  return more.length === 0 ? [text(bold(name), ' ', ...first)] : [text(bold(name)), list(items)]
}

export function sources(entry: Concept, context: Context): Block[] {
  const { title, reviewedOn, checkAfter } = entry
  const row = actions(entry, 'sources', context)
  if (entry.sources.length === 0)
    return [text(bold(title), " is one of your team's terms, and has no sources."), ...row]
  const expiry = checkAfter ? ` Its numbers may be out of date after ${checkAfter}.` : ''
  const lastCheck = entry.isTeams ? 'Last checked' : 'Language models wrote this entry, and last checked it'
  const checked = reviewedOn === '' ? [] : [text(`${lastCheck} on ${reviewedOn}.`, expiry)]
  return [text('Sources for ', bold(title)), sourceList(entry), ...checked, ...row]
}

const sourceList = ({ sources }: Concept): Block =>
  list(sources.map((each) => spans(...citation(each), `: ${each.supports}`)))

/** What a comparison rests on, for a copy of it. */
export const pairSources = (pair: readonly LibraryEntry[]): Block[] =>
  pair.flatMap((entry) =>
    entry.type === 'concept' && entry.sources[0] ? [text(bold(`Sources for ${entry.title}`)), sourceList(entry)] : [],
  )

export function copy(entry: Concept, context: Context): Block[] {
  const cited = entry.sources.length > 0 ? [text(bold('Sources')), sourceList(entry)] : []
  const whole = [lead(entry), ...labelled(entry), ...sentence(versionNote([entry])), ...detail(entry), ...cited]
  return [...asMarkdown(entry.title, whole), ...actions(entry, 'copy', context)]
}

export const asMarkdown = (title: string, blocks: Block[]): Block[] => [
  text(bold(title), ' as Markdown, to paste into a document'),
  { kind: 'code', text: markdownReply({ blocks }) },
]

const LABELS: Record<EntryPart, string> = { card: 'Card', more: 'More', sources: 'Sources', copy: 'Copy' }

const pageButtons = (entry: Concept, parts: readonly EntryPart[], context: Context) =>
  parts
    .filter((part) => part !== 'sources' || entry.sources.length > 0)
    .map((part) => context.button(LABELS[part], showCall(entry, part)))

const calculators = (entry: Concept, context: Context) =>
  context.worked(entry.id).map(({ name, call }) => context.button(`Calculate: ${name}`, call))

/** Buttons for the entry's other pages, its topic and a report. */
function actions(entry: Concept, shown: EntryPart, context: Context): Block[] {
  const parts = (Object.keys(LABELS) as EntryPart[]).filter((part) => part !== shown)
  return buttons([
    ...pageButtons(entry, parts, context),
    topicButton(entry, context),
    context.button('Report', reportCall(termOf(entry))),
  ])
}

const relatedConcepts = (entry: Concept, { library }: Context): Concept[] =>
  entry.related.flatMap((id) => library.concept(id) ?? []).slice(0, RELATED_SHOWN)

const neighbours = (entry: Concept, { library }: Context): LibraryEntry[] =>
  entry.confusedIds.flatMap((id) => library.entry(id) ?? [])

// Two entries side by side: the written comparison where there is one, else the table that their fields give.

function comparison(pair: readonly [LibraryEntry, LibraryEntry], context: Context): Block[] {
  const [a, b] = pair
  const written = context.library.comparison(a.id, b.id)
  if (written)
    return [
      text(...written.difference),
      table(pair, written.table.head, written.table.rows),
      text(bold('Which one')),
      list(written.choose),
    ]
  return isSystem(a) && isSystem(b) ? [text(...meaningsOf(pair)), ...systemsTable([a, b])] : fromFields(pair, context)
}

export function comparisonPage(pair: readonly [LibraryEntry, LibraryEntry], context: Context): Block[] {
  const [a, b] = pair
  return [
    ...comparison(pair, context),
    ...buttons([
      ...opens(pair, context),
      context.button('Copy', pairCall(a, b, 'copy')),
      context.button('Report', reportCall(`${termOf(a)} vs ${termOf(b)}`)),
    ]),
  ]
}

/** More terms than this don't fit into a few lines. */
export const MOST_COMPARED = 4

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
    ...buttons(opens(shown, context)),
  ]
}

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

function fromFields(pair: readonly [LibraryEntry, LibraryEntry], { library }: Context): Block[] {
  const [a, b] = pair
  const rows: Text[][] = []
  if (a.type === 'concept' && b.type === 'concept' && !a.isShort && !b.isShort) {
    rows.push(
      [[plain('Why it matters')], a.why, b.why],
      [[plain(TRAP)], a.trap, b.trap],
      [[plain('What you see')], a.looksLike[0] ?? [], b.looksLike[0] ?? []],
    )
  }
  const choose = pair.flatMap((entry) => {
    const when = entry.type === 'concept' ? joinTexts(entry.useWhen, '; or ') : entry.start
    return when.length > 0 ? [spans(bold(entry.title), entry.type === 'concept' ? ' when ' : ': ', ...when)] : []
  })
  const told = rows.filter(([, left, right]) => (left ?? []).length + (right ?? []).length > 0)
  return [
    text(...differenceOf(pair, library)),
    ...(told.length > 0 ? [table(pair, ['', a.title, b.title], told)] : []),
    ...(choose.length > 0 ? [text(bold('Which one')), list(choose)] : []),
  ]
}

const table = (
  pair: readonly [LibraryEntry, LibraryEntry],
  head: readonly string[],
  rows: readonly (readonly Text[])[],
): Block => ({
  kind: 'table',
  caption: `${pair[0].title} and ${pair[1].title} compared`,
  head,
  rows,
})

/** One side is in the library, the other is not: what there is, and what is missing, said first. */
export function halfPage(known: LibraryEntry, unknown: string, context: Context): Block[] {
  return [
    text(
      "I don't know ",
      bold(unknown),
      ", so I can't compare the two. Here's the one I know:\n",
      ...meaningsOf([known]),
    ),
    ...buttons([context.button(known.title, showCall(known, 'card'))]),
  ]
}
