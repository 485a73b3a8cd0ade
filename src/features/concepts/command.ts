// /concept: an entry of the library, two of them side by side, a topic, or the list of topics.
//
// One visible subcommand, since on some platforms a command with named subcommands has no bare one: what is shown of an entry is an option.

import { randomInt } from 'node:crypto'
import { command } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { needed, optional, otherwise } from '../../core/option.ts'
import { unlessStoreDown } from '../../core/refusals.ts'
import { withRunInHeading } from '../../core/replies/layout.ts'
import { type Block, bold, buttons, list, type Span, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import type { Thread } from '../../core/thread.ts'
import { LONGEST_PASTE, listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { choice } from '../../values/choice.ts'
import { count, plainText } from '../../values/literals.ts'
import { glossaryReply } from '../documents/glossary.ts'
import { ALIASES, USAGE } from './aliases.ts'
import { findAnswer, shownIn } from './answer.ts'
import { answerReply, noAnswer } from './answer-reply.ts'
import { answer, type ConceptReply } from './answer-types.ts'
import { ASPECTS, type AspectName } from './aspects.ts'
import { entriesPage, topicPage, topicsPage } from './browse.ts'
import { type EntryPart, opens, pairCall, showCall } from './calls.ts'
import {
  asMarkdown,
  card,
  comparisonPage,
  copy,
  halfPage,
  MOST_COMPARED,
  more,
  pairSources,
  severalPage,
  sources,
} from './cards.ts'
import { entryLine } from './content/entry.ts'
import { isDiagnosis } from './diagnosis.ts'
import type { LookupResult } from './lookup.ts'
import { originalSpelling, otherTerm } from './other-term.ts'
import { differenceOf, meaningsOf } from './pairs.ts'
import { parseQuestion } from './question.ts'
import { sentenceKeys } from './sentences.ts'
import { passageByKey } from './shortlist.ts'
import { systemReply } from './system-reply.ts'
import { teamEntry } from './team-entries.ts'
import { termCard, termSubcommands } from './team-terms.ts'
import { term } from './term.ts'
import { asksMoreThanName, chooseWording } from './wording.ts'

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
      run({ term: found, part, page }, context, raw) {
        // The `term` option has looked the text up while it was parsed, so `found` is the library's result.
        if (found) return show(raw.term ?? '', found, part, context)
        const { blocks, ids } = topicsPage(page, context)
        return { blocks, answer: { type: 'topics', ids } } satisfies ConceptReply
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
        const { library } = context
        const names = [first, other].filter((name) => name !== undefined)
        const typed = names.join(' vs ')
        if (!typed && !query && !context.thread.term)
          throw new Refusal('missing', 'Which term?', '/concept quorum').at('term')
        const isPlain = (aspect === undefined || aspect === 'definition') && !(typed && query)
        if (isPlain && (typed || query)) return ask(query ?? typed, context)
        if (library.look(typed).type === 'several') return ask(typed, context)
        if (query && library.systemsIn(`${typed} ${query}`)[0]) return ask(`${typed} ${query}`.trim(), context)
        const terms = names.flatMap((name) => {
          const found = library.look(name)
          return found.type === 'entry' && (found.matched !== 'search' || library.isNearName(name)) ? found.entry : []
        })
        if (terms.length < names.length || library.teamTerm(typed))
          return ask(query ? `${typed} ${query}` : typed, context)
        const question = { ...parseQuestion(query ?? ''), ...(aspect && { aspect }) }
        const told = shownIn(context)
        const wording = chooseWording({ question, told, ...(typed && { terms }) }, library.look(query ?? ''), library)
        return wording ? answerReply(wording, context, { told }) : ask(query ?? typed, context)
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
        const { blocks, ids } = entriesPage(topic, page, context)
        return { blocks, answer: { type: 'topic-entries', id: topic.id, ids } }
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
      run({ first, second, question = '' }, context) {
        const passages = [...new Set([first, second])].flatMap((key) => passageByKey(key ?? '', context.library) ?? [])
        const [entry] = passages[0]?.entries ?? []
        if (entry && context.library.teamTerm(entry.id))
          return show(entry.id, context.library.look(entry.id), 'card', context)
        const nearest =
          entry || !question ? [] : findAnswer({ question: parseQuestion(question) }, context.library).nearest
        const isGuess = passages[0] && isDiagnosis(question, passages[0], context.library)
        return answerReply({ passages, nearest, ...(isGuess && { guess: {} }) }, context, {
          asked: question,
          told: shownIn(context),
        })
      },
    }),
    'term-random': subcommand({
      about: 'Shows a random entry',
      hidden: 'plumbing',
      options: {},
      run(_, context): Promise<ConceptReply> {
        const { concepts } = context.library
        const id = concepts[randomInt(concepts.length)]?.id ?? ''
        return show(id, context.library.look(id), 'card', context)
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

const ask = (query: string, context: Context): Promise<ConceptReply> =>
  show(query, context.library.look(query), 'answer', context)

/**
 * Builds the reply to a lookup. A question that names a real system looks in that one's entry first.
 * @param wanted the page to show, or 'answer' if the text is known to be a question
 */
async function show(
  typed: string,
  found: LookupResult,
  wanted: EntryPart | 'answer',
  context: Context,
): Promise<ConceptReply> {
  const general = (instead?: string): Promise<ConceptReply> =>
    showFound(instead ?? typed, instead ? context.library.look(instead) : found, wanted, context)
  const isName = found.type === 'entry' && found.matched !== 'search'
  const ofGlossary = !isName && ['card', 'answer'].includes(wanted) && (await definedInDocuments(typed, context))
  if (ofGlossary) return ofGlossary
  const isQuestion = wanted === 'answer' || (wanted === 'card' && !isName)
  return isQuestion
    ? systemReply(typed, wanted === 'answer' ? shownIn(context) : undefined, context, general)
    : general()
}

/** A glossary's own definition is better than a guess from the library, which still answers if the store is down. */
async function definedInDocuments(typed: string, context: Context): Promise<ConceptReply | undefined> {
  const { library } = context
  const name = library.newName(typed)
  if (name === undefined || library.isName(name)) return undefined
  return glossaryReply(name, context).catch(unlessStoreDown)
}

/** A page for a name, the passages that answer a question, or the team's own definition. */
async function showFound(
  typed: string,
  found: LookupResult,
  wanted: EntryPart | 'answer',
  context: Context,
): Promise<ConceptReply> {
  const { library } = context
  const part = wanted === 'answer' ? 'card' : wanted
  const shown = {
    ...PAGE_FOR[found.type](found as never, part, context),
    thread: { term: termToRemember(found, context) },
  }
  if (part !== 'card') return shown
  const teamTerm = found.type === 'entry' && (library.teamTerm(typed) ?? library.teamTerm(found.entry.id))
  if (!teamTerm) return answerOrPage(shown, typed, found, wanted, context)
  const entry = teamEntry(teamTerm)
  if (entry.id === found.entry.id) return { ...shown, blocks: await termCard(teamTerm, context) }
  // The team uses a name of the library for something else: both are shown, the team's first.
  const both = prefixFirstBlock(shown.blocks, 'In your team, ', bold(teamTerm.title), ` means: ${teamTerm.text}\n`)
  return {
    ...shown,
    blocks: [...both, ...buttons([context.button(`Your ${teamTerm.title}`, showCall(entry, 'card'))])],
  }
}

/** The passages that answer the text, if it asks more than an entry's name. Otherwise that entry's page. */
function answerOrPage(
  shown: ConceptReply,
  typed: string,
  found: LookupResult,
  wanted: EntryPart | 'answer',
  context: Context,
): ConceptReply {
  const { library } = context
  const question = parseQuestion(typed)
  const isName =
    library.isName(typed) || library.isNearName(typed) || (found.type === 'entry' && found.matched !== 'search')
  const isAsked = wanted === 'answer' || !isName || asksMoreThanName(question)
  const told = wanted === 'answer' ? shownIn(context) : undefined
  const isNeighbour = found.type === 'entry' && found.neighbour !== undefined
  const wording = isAsked || isNeighbour ? chooseWording({ question, told }, found, library) : undefined
  // If no passage speaks of a neighbouring term, the related card says more than a refusal.
  return wording && (isAsked || wording.passages.length > 0)
    ? answerReply(wording, context, { asked: typed, found, told })
    : withNoEntryWarning(shown, typed, found, context)
}

/** What the thread remembers of a page: its entries, for a follow-up to refer to, and the sentences that needn't be repeated. */
function termToRemember(found: LookupResult, { library }: Context): Thread['term'] {
  if (found.type === 'pair') {
    const [a, b] = found.pair
    return { ids: [a.id, b.id], shown: sentenceKeys(differenceOf(found.pair, library)) }
  }
  if (found.type === 'several') {
    const entries = found.entries.slice(0, MOST_COMPARED)
    return { ids: entries.map(({ id }) => id), shown: sentenceKeys(meaningsOf(entries)) }
  }
  const entry = found.type === 'entry' ? found.entry : found.type === 'half' ? found.known : undefined
  const said = entry?.type === 'concept' ? [entry.definition, entry.why] : []
  return entry && { ids: [entry.id], shown: said.flatMap(sentenceKeys) }
}

/** Puts "I have no entry for …" above a page that is only related to the typed term, so that it can't pass for its definition. */
function withNoEntryWarning(
  page: ConceptReply,
  typed: string,
  found: LookupResult,
  { library }: Context,
): ConceptReply {
  const other = found.type === 'entry' || found.type === 'choice' ? otherTerm(typed, found, library) : undefined
  if (other === undefined) return page
  const related = found.type === 'entry' ? "Here's a related term, not the same thing.\n" : ''
  return {
    ...page,
    blocks: prefixFirstBlock(
      page.blocks,
      'I have no entry for ',
      bold(originalSpelling(other, typed, [])),
      `. ${related}`,
    ),
  }
}

/** Adds to the first block, since a thread shows only that one. */
const prefixFirstBlock = (blocks: readonly Block[], ...lead: readonly (string | Span)[]): Block[] =>
  withRunInHeading(blocks).map((block, at) =>
    at === 0 && block.kind === 'text' ? text(...lead, ...block.text) : block,
  )

/** The page for each kind of lookup result. `half` is a comparison of which the library only knows one side. */
const PAGE_FOR: {
  readonly [T in LookupResult['type']]: (
    found: Extract<LookupResult, { type: T }>,
    part: EntryPart,
    context: Context,
  ) => ConceptReply
} = {
  entry({ entry, matched, others }, part, context) {
    if (entry.type === 'topic')
      return {
        blocks: pageBlocks(topicPage(entry, context), entry.title, part),
        answer: { type: 'topic', id: entry.id },
        again: showCall(entry, part),
      }
    const pages = { card, more, sources, copy }
    return {
      blocks: pages[part](entry, context),
      ...(part === 'card' && { look: 'card' }),
      again: showCall(entry, part),
      answer: { type: 'concept', id: entry.id, topic: entry.topic, matched, others: others.map((each) => each.id) },
    }
  },

  pair: ({ pair }, part, context) => ({
    blocks: pageBlocks(
      [...comparisonPage(pair, context), ...(part === 'copy' ? pairSources(pair) : [])],
      pair.map(({ title }) => title).join(' and '),
      part,
    ),
    answer: { type: 'comparison', ids: [pair[0].id, pair[1].id] },
    again: pairCall(...pair, part),
  }),

  several({ entries, ignored }, part, context) {
    const shown = entries.slice(0, MOST_COMPARED)
    const page = [...severalPage(entries, ignored, context), ...(part === 'copy' ? pairSources(shown) : [])]
    return {
      blocks: pageBlocks(page, listText(shown.map(({ title }) => title)), part),
      answer: { type: 'comparison', ids: shown.map(({ id }) => id) },
    }
  },

  half: ({ known, matched, unknown }, _, context) => ({
    blocks: halfPage(known, unknown, context),
    answer:
      known.type === 'concept'
        ? { type: 'concept', id: known.id, topic: known.topic, matched, others: [], missing: unknown }
        : { type: 'topic', id: known.id, missing: unknown },
  }),

  choice: ({ entries }, _, context) => ({
    blocks: [text('Which one do you mean?'), list(entries.map(entryLine)), ...buttons(opens(entries, context))],
    answer: { type: 'choice', ids: entries.map((entry) => entry.id) },
  }),

  unknown: ({ asked, suggestions }, _, context) => noAnswer({ nearest: suggestions }, asked, context),
}

/** A page as it stands, or as Markdown to paste. */
const pageBlocks = (page: Block[], title: string, part: EntryPart): Block[] =>
  part === 'copy' ? asMarkdown(title, page) : page
