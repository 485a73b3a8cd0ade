// /concept: an entry of the library, two of them side by side, a topic, or the answer to a question.
//
// `/concept cap` is looked up by name (lookup/) and shown as a card (replies/). `/concept why do retries make it worse?` is searched for
// (search/), its passages are scored (ranking/), and the best is worded (answers/). systems/ answers for products such as Kafka, team/ has
// the terms that a team defines in chat, and content/ reads the files that library.ts is built from.
//
// Only one subcommand is visible, since on some platforms a command with named subcommands has no bare one. So an entry's part is an option.

import { randomInt } from 'node:crypto'
import { ADD, type Alias, alias, EDIT, REMOVE, slot, TEXT, WORD } from '../../core/alias.ts'
import { conceptCall } from '../../core/call.ts'
import { command } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { usageCall } from '../../core/grammar/aliases.ts'
import { firstWord, labelsIn, tokenize } from '../../core/grammar/tokenize.ts'
import { needed, type OptionKind, optional, otherwise } from '../../core/option.ts'
import type { Library, LibraryEntry, LookupResult } from '../../core/services/library.ts'
import { subcommand } from '../../core/subcommand.ts'
import { LONGEST_PASTE } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { choice, count, plainText } from '../../values/simple-kinds.ts'
import { answer, type ConceptReply } from './answer-types.ts'
import { findAnswer, shownIn } from './answers/answer.ts'
import { ASPECTS, type AspectName } from './answers/aspects.ts'
import { passageByKey } from './answers/pairs.ts'
import { parseQuestion } from './answers/question.ts'
import { chooseWording, isDiagnosis } from './answers/wording.ts'
import { type EntryPart, termOf } from './calls.ts'
import { isByName } from './lookup/lookup.ts'
import { answerReply } from './replies/answer-reply.ts'
import { entriesPage, topicsPage } from './replies/browse.ts'
import { comparedEntries, show } from './replies/show.ts'
import { isTermName, oneAtATime } from './team/definitions.ts'
import { termSubcommands } from './team/subcommands.ts'

// The verbs of /concept: list, search, random, add and remove. The first alias that matches wins.

const USAGE = [
  '/concept cap',
  '/concept cap vs pacelc',
  '/concept two nodes both think they are the primary',
  '/concept list',
  '/concept search cache',
  '/concept random',
  '/concept add PDP = product detail page',
  '/concept remove PDP',
]

const VERBS = [
  'list',
  'ls',
  'all',
  'search',
  'find',
  'lookup',
  'share',
  'random',
  'define',
  ...ADD,
  ...EDIT,
  ...REMOVE,
]
const ENTRY = slot((text, { library }) => Boolean(library?.isName(text) || library?.teamTerm(text)))
const TEAM_TERM = slot((text, { library }) => library?.teamTerm(text) !== undefined)

/** The values of `name=PDP meaning="product detail page"`. Undefined unless the text begins with one of those options. */
function namedValues(text: string): Readonly<Record<string, string>> | undefined {
  const labels = labelsIn(text).filter(({ name }) => name === 'name' || name === 'meaning')
  if (labels[0]?.from !== 0) return undefined
  const { values } = tokenize(text, labels)
  const pairs = values.map(({ label, text, after }) => [label.name, `${text} ${after}`.trim()])
  return Object.fromEntries(pairs)
}

/** Splits "PDP = product detail page", also at a colon, a dash or the end of a name in quotes. */
function splitDefinition(text: string): { readonly name: string; readonly meaning: string } | undefined {
  const [, before, after] = /^"?([^"=:]{1,60}?)(?:"? ?=|"?: |"? [-–] |" ) ?"?(.+?)"?$/.exec(text) ?? []
  const { name, meaning } = namedValues(text) ?? { name: before, meaning: after }
  return name && meaning && isTermName(name) ? { name, meaning } : undefined
}

/** The definitions of a list that has one on each line, with or without bullets: "- PDP = product detail page". */
const listedDefinitions = (text: string) =>
  text.split('\n').flatMap((line) => splitDefinition(line.trim().replace(/^(?:[-*•]|\d+[.)]) /, '')) ?? [])

const DEFINITIONS = slot((text) => listedDefinitions(text).length > 1)
const DEFINITION = slot((text) => splitDefinition(text) !== undefined)
/** `term=PDP definition=…` has options that don't exist, so what it would save is shown first. */
const hasUnknownOptions = (text: string): boolean => !namedValues(text) && labelsIn(text).length > 1
const NEW_DEFINITION = slot((text, known) => {
  const definition = splitDefinition(text)
  if (!definition || hasUnknownOptions(text)) return false
  return !ENTRY.fits(definition.name, known)
})

const ALIASES: readonly Alias[] = [
  alias([slot((text, known) => VERBS.includes(firstWord(text)[0]) && ENTRY.fits(text, known))], (term) =>
    conceptCall('show', { term }),
  ),
  alias(
    [
      ['list', 'ls', 'all'],
      ['all', 'topics', 'terms', ''],
    ],
    '/concept',
  ),
  alias([['list', 'share'], ENTRY], (term) => conceptCall('show', { term })),
  alias([['search', 'find', 'lookup'], ['for', ''], TEXT], (term) => `/concept ${term}`),
  alias(['random'], () => conceptCall('term-random')),
  alias([['define', ...ADD], DEFINITIONS], (list) => oneAtATime(listedDefinitions(list))),
  alias([['add', 'define'], NEW_DEFINITION], (text) => conceptCall('term-save', splitDefinition(text))),
  alias([['define', ...ADD, ...EDIT], DEFINITION], (text) => conceptCall('term-offer', splitDefinition(text))),
  alias([ADD, slot((text) => /^[\p{Lu}\d]{2,}$/u.test(text)), ['means', 'is', ''], TEXT], (name, meaning) =>
    conceptCall('term-offer', { name, meaning }),
  ),
  alias([EDIT, TEAM_TERM], (name) => conceptCall('term-edit', { name })),
  alias([[...REMOVE, 'forget'], TEAM_TERM], (name) => conceptCall('term-remove', { name })),
  alias([['search', 'add', 'edit', 'remove', 'delete']], () => usageCall('concept')),
  alias(['add', WORD], (name) => conceptCall('term-edit', { name })),
  alias([['remove', 'delete'], WORD], (name) => conceptCall('term-remove', { name })),
]

const PARTS: Record<EntryPart, string> = {
  card: 'The card',
  more: 'How it works, trade-offs, signs',
  sources: 'Where it comes from',
  copy: 'Markdown to paste',
}

const LONGEST_QUERY = 4000
const ASPECT_LABELS = Object.fromEntries(
  Object.entries(ASPECTS).flatMap(([name, { sections }]) => (sections.length > 0 ? [[name, name]] : [])),
) as Record<AspectName, string>

/** Stands between a suggestion's title and its topic. */
const BESIDE = ' · '

/** The name of an entry, a mistyped name, names to compare, or plain words about a symptom. */
const term: OptionKind<LookupResult> = {
  name: 'term',
  expects: 'a term, two terms to compare, or what you are seeing',
  example: '/concept split brain',
  rest: true,
  read: (text, { library }) => library.look(text.split(BESIDE, 1).join()),
  suggest(typed, { library }) {
    const compared = / (?:vs|or|and) /i.test(typed) ? comparedEntries(library.look(typed)) : []
    if (compared.length > 0) {
      const label = compared.map(({ title }) => title).join(' vs ')
      return [{ label, value: compared.map(termOf).join(' vs ') }]
    }
    return library
      .complete(typed, 25)
      .map((entry) => ({ label: suggestionLabel(entry, library), value: termOf(entry) }))
  },
}

/** "Quorum · Consistency". A platform may send the label back in place of the value, so it has to mean the same. */
function suggestionLabel(entry: LibraryEntry, library: Library): string {
  if (entry.type === 'topic') return `Topic: ${entry.title}`
  const topic = library.topic(entry.topic)?.title ?? entry.topic
  return topic === entry.title ? entry.title : `${entry.title}${BESIDE}${topic}`
}

const termName = plainText('term', 100, '/concept quorum')
const passageKey = plainText('passage', 200, '/concept quorum')

export const concept = command({
  name: 'concept',
  about: 'Explains a term, compares up to four, or finds the term for what you are seeing',
  usual: 'show',
  brief: { concept: 'card', choice: 'list', topic: 'diagram' },
  subcommands: {
    show: subcommand({
      timeless: true,
      about: 'A term, up to four with "vs" between, or a symptom. Lists the topics by default',
      assistant: { kind: 'read', usage: 'TERM' },
      options: {
        term: { ...optional(term, 'A term, "a vs b", or what you are seeing'), none: 'topics' },
        part: otherwise(
          choice('part', PARTS, '/concept quorum part=sources'),
          'card',
          'Which part of the entry to show',
        ),
        page: otherwise(count('page', 1, 999, '/concept page=1'), '1', 'Page of the list of topics'),
      },
      run({ term: lookup, part, page }, context, raw) {
        // The `term` option has looked the text up while it was parsed.
        return lookup ? show(raw.term ?? '', lookup, part, context) : topicsPage(page, context)
      },
    }),
    answer: subcommand({
      about: "Answers a question about one term or two, by default the thread's last",
      hidden: 'askable',
      timeless: true,
      options: {
        term: optional(termName, 'The term'),
        other: optional(termName, 'Other terms to compare it with'),
        aspect: optional(choice('aspect', ASPECT_LABELS, '/concept quorum'), 'What is wanted'),
        query: optional(plainText('search query', LONGEST_QUERY, '/concept quorum'), 'Words to search for'),
      },
      run({ term: first, other, aspect, query }, context) {
        if (!first && !other && !query && !context.thread.term)
          throw new Refusal('missing', 'Which term?', '/concept quorum').at('term')
        const names = [first, other].filter((name) => name !== undefined)
        return answerQuestion(names, aspect, query, context)
      },
    }),
    'topic-entries': subcommand({
      about: 'Lists the entries of a topic, the best-known first',
      hidden: 'plumbing',
      timeless: true,
      options: {
        topic: needed(termName, 'Id of the topic'),
        page: otherwise(count('page', 1, 999, '/concept'), '1', 'Page of the list'),
      },
      run({ topic: id, page }, context): ConceptReply {
        const topic = context.library.topic(id)
        if (!topic) throw new Refusal('unknown-topic', "I don't have that topic any more.", '/concept')
        return entriesPage(topic, page, context)
      },
    }),
    passages: subcommand({
      about: 'Shows the passages that were chosen for a question',
      hidden: 'plumbing',
      options: {
        first: optional(passageKey, 'A passage'),
        second: optional(passageKey, 'Another passage'),
        question: optional(plainText('question', LONGEST_PASTE, '/concept quorum'), 'What was asked'),
      },
      run: ({ first, second, question = '' }, context) => showPassages([first, second], question, context),
    }),
    'term-random': subcommand({
      about: 'Shows a random entry',
      hidden: 'plumbing',
      options: {},
      run(_, context): Promise<ConceptReply> {
        const { concepts } = context.library
        return showCard(concepts[randomInt(concepts.length)]?.id ?? '', context)
      },
    }),
    ...termSubcommands,
  },
  asked: {
    show: [
      'topics',
      'concept',
      'concepts',
      'all topics',
      'list all topics',
      'which topics are there',
      'what topics do you have',
      'browse the glossary',
      'show the whole list of concepts',
      'table of contents',
    ],
  },
  aliases: ALIASES,
  usage: USAGE,
  examples: [
    '/concept cap',
    '/concept circuit braker',
    '/concept cap vs pacelc',
    '/concept postgres vs cassandra',
    '/concept two nodes both think they are the primary',
    '/concept quorum sources',
    '/concept',
  ],
  answer,
})

/** Answers a question that comes in parts, as from a button or a model: the names ['quorum'] with the aspect `downside`, or a query. */
function answerQuestion(
  names: readonly string[],
  aspect: AspectName | undefined,
  query: string | undefined,
  context: Context,
) {
  const { library } = context
  const termText = names.join(' vs ')
  const fullText = query ? `${termText} ${query}` : termText
  // In these cases the text is answered as if somebody had typed it.
  const hasOnlyTermOrQuery = Boolean(termText) !== Boolean(query)
  const wantsDefinition = aspect === undefined || aspect === 'definition'
  if (hasOnlyTermOrQuery && wantsDefinition) return ask(query ?? termText, context)
  if (library.look(termText).type === 'several') return ask(termText, context)
  if (query && library.systemsIn(fullText).length > 0) return ask(fullText.trim(), context)
  const terms = names.flatMap((name) => namedEntry(name, library) ?? [])
  const hasUnknownName = terms.length < names.length
  if (hasUnknownName || library.teamTerm(termText)) return ask(fullText, context)

  const question = { ...parseQuestion(query ?? ''), ...(aspect && { aspect }) }
  const lastShown = shownIn(context)
  const inquiry = { question, lastShown, ...(termText && { terms }) }
  const wording = chooseWording(inquiry, library.look(query ?? ''), library)
  return wording ? answerReply(wording, context, { lastShown }) : ask(query ?? termText, context)
}

/** The entry with this name, also if it's mistyped. */
function namedEntry(name: string, library: Library): LibraryEntry | undefined {
  const lookup = library.look(name)
  if (lookup.type !== 'entry') return undefined
  return isByName(lookup) || library.isNearName(name) ? lookup.entry : undefined
}

/** Shows the passages that a model has chosen by their keys. With none, it says that the library has no answer. */
function showPassages(keys: readonly (string | undefined)[], question: string, context: Context) {
  const { library } = context
  const passages = [...new Set(keys)].flatMap((key) => passageByKey(key ?? '', library) ?? [])
  const [first] = passages
  const id = first?.entries[0].id
  if (id && library.teamTerm(id)) return showCard(id, context)
  const nearest = first || !question ? [] : findAnswer({ question: parseQuestion(question) }, library).nearest
  const isGuess = first && isDiagnosis(question, first, library)
  return answerReply({ passages, nearest, isGuess }, context, { asked: question, lastShown: shownIn(context) })
}

const ask = (query: string, context: Context): Promise<ConceptReply> =>
  show(query, context.library.look(query), 'answer', context)

const showCard = (id: string, context: Context): Promise<ConceptReply> =>
  show(id, context.library.look(id), 'card', context)
