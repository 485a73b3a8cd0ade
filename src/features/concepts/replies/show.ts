// Chooses the reply to a text that has been looked up: a page, the passages that answer it, or the team's own definition.
//
// This folder builds all replies of /concept. "cap" gets a card (cards.ts), "topic caching" a topic's page (browse.ts), and
// "when is a cache a bad idea?" a few sentences (answer-reply.ts).

import type { Context } from '../../../core/context.ts'
import { unlessStoreDown } from '../../../core/refusals.ts'
import { withRunInHeading } from '../../../core/replies/layout.ts'
import { type Block, bold, buttons, list, type Span, spans, text } from '../../../core/reply.ts'
import type { Library, LibraryEntry, LookupResult } from '../../../core/services/library.ts'
import type { Thread } from '../../../core/thread.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { glossaryReply } from '../../documents/glossary.ts'
import type { ConceptReply } from '../answer-types.ts'
import { shownIn } from '../answers/answer.ts'
import { originalSpelling, otherTerm } from '../answers/missing-terms.ts'
import { differenceOf, meaningsOf } from '../answers/pairs.ts'
import { sentenceKeys } from '../answers/passages.ts'
import { parseQuestion } from '../answers/question.ts'
import { asksMoreThanName, chooseWording } from '../answers/wording.ts'
import { type EntryPart, openButtons, pairCall, showCall } from '../calls.ts'
import { entryLine, MOST_COMPARED } from '../content/entry.ts'
import { isByName } from '../lookup/lookup.ts'
import { teamEntry } from '../team/definitions.ts'
import { termCard } from '../team/subcommands.ts'
import { answerReply, noAnswer, systemReply } from './answer-reply.ts'
import { topicPage } from './browse.ts'
import { CONCEPT_PAGES, comparisonPage, orMarkdown, severalPage } from './cards.ts'

/** A page of the entry, or 'answer' if the text is known to be a question. */
type Wanted = EntryPart | 'answer'

/**
 * Replies to a text that has been looked up. A name gets its page. A question goes to the glossaries in the team's documents first,
 * then to the entry of a system that it names, such as Kafka, and last to the rest of the library.
 */
export async function show(
  typed: string,
  lookup: LookupResult,
  wanted: Wanted,
  context: Context,
): Promise<ConceptReply> {
  const isName = isByName(lookup)
  const isQuestion = wanted === 'answer' || (wanted === 'card' && !isName)
  if (!isQuestion) return showLookup(typed, lookup, wanted, context)
  const ofGlossary = !isName && (await definedInDocuments(typed, context))
  if (ofGlossary) return ofGlossary
  const general = (instead?: string): Promise<ConceptReply> =>
    showLookup(instead ?? typed, instead ? context.library.look(instead) : lookup, wanted, context)
  return systemReply(typed, wanted === 'answer' ? shownIn(context) : undefined, context, general)
}

/** The definition in a team's glossary. Undefined if the store is down, so that the library still answers. */
async function definedInDocuments(typed: string, context: Context): Promise<ConceptReply | undefined> {
  const { library } = context
  const name = library.newName(typed)
  if (name === undefined || library.isName(name)) return undefined
  return glossaryReply(name, context).catch(unlessStoreDown)
}

/** A page for a name, the passages that answer a question, or the team's own definition. */
async function showLookup(
  typed: string,
  lookup: LookupResult,
  wanted: Wanted,
  context: Context,
): Promise<ConceptReply> {
  const { library } = context
  const part = wanted === 'answer' ? 'card' : wanted
  const page = { ...pageFor(lookup, part, context), thread: { term: termToRemember(lookup, library) } }
  if (part !== 'card') return page
  const teamTerm = lookup.type === 'entry' && (library.teamTerm(typed) ?? library.teamTerm(lookup.entry.id))
  if (!teamTerm)
    return answerInstead(typed, lookup, wanted, context) ?? withNoEntryWarning(page, typed, lookup, library)
  const entry = teamEntry(teamTerm)
  if (entry.id === lookup.entry.id) return { ...page, blocks: await termCard(teamTerm, context) }
  // The team uses a name of the library for something else: both are shown, the team's first.
  const both = prefixFirstBlock(page.blocks, 'In your team, ', bold(teamTerm.title), ` means: ${teamTerm.text}\n`)
  const teamButton = context.button(`Your ${teamTerm.title}`, showCall(entry, 'card'))
  return { ...page, blocks: [...both, ...buttons([teamButton])] }
}

/** The passages that answer a text, if it asks more than an entry's name. Undefined if the page says more. */
function answerInstead(
  typed: string,
  lookup: LookupResult,
  wanted: Wanted,
  context: Context,
): ConceptReply | undefined {
  const { library } = context
  const question = parseQuestion(typed)
  const isName = isByName(lookup) || library.isName(typed) || library.isNearName(typed)
  const isQuestion = wanted === 'answer' || !isName || asksMoreThanName(question)
  const isNeighbour = lookup.type === 'entry' && lookup.neighbour !== undefined
  if (!isQuestion && !isNeighbour) return undefined
  const lastShown = wanted === 'answer' ? shownIn(context) : undefined
  const wording = chooseWording({ question, lastShown }, lookup, library)
  // If no passage speaks of a neighbouring term, the related card says more than a refusal.
  if (!wording || (!isQuestion && wording.passages.length === 0)) return undefined
  return answerReply(wording, context, { asked: typed, lookup, lastShown })
}

/** The entries that a comparison shows. None for any other lookup. */
export function comparedEntries(lookup: LookupResult): readonly LibraryEntry[] {
  if (lookup.type === 'pair') return lookup.pair
  return lookup.type === 'several' ? lookup.entries.slice(0, MOST_COMPARED) : []
}

const idsOf = (entries: readonly LibraryEntry[]): string[] => entries.map(({ id }) => id)

const cardSentences = cachePerObject((entry: LibraryEntry) =>
  entry.type === 'concept' ? [entry.definition, entry.why].flatMap(sentenceKeys) : [],
)

/** What the thread remembers of a page: its entries, for a follow-up to refer to, and the sentences that needn't be repeated. */
function termToRemember(lookup: LookupResult, library: Library): Thread['term'] {
  switch (lookup.type) {
    case 'entry':
      return { ids: [lookup.entry.id], shown: cardSentences(lookup.entry) }
    case 'half':
      return { ids: [lookup.known.id], shown: cardSentences(lookup.known) }
    case 'pair':
      return { ids: idsOf(lookup.pair), shown: sentenceKeys(differenceOf(lookup.pair, library)) }
    case 'several': {
      const entries = comparedEntries(lookup)
      return { ids: idsOf(entries), shown: sentenceKeys(meaningsOf(entries)) }
    }
    default:
      return undefined
  }
}

/** Puts "I have no entry for …" above a page that is only related to the typed term, so that it can't pass for its definition. */
function withNoEntryWarning(page: ConceptReply, typed: string, lookup: LookupResult, library: Library): ConceptReply {
  if (lookup.type !== 'entry' && lookup.type !== 'choice') return page
  const missing = otherTerm(typed, lookup, library)
  if (missing === undefined) return page
  const name = bold(originalSpelling(missing, typed, []))
  const related = lookup.type === 'entry' ? "Here's a related term, not the same thing.\n" : ''
  return { ...page, blocks: prefixFirstBlock(page.blocks, 'I have no entry for ', name, `. ${related}`) }
}

/** Puts some words before the text of a page's first block, since a thread shows only that block. */
const prefixFirstBlock = (blocks: readonly Block[], ...lead: readonly (string | Span)[]): Block[] =>
  withRunInHeading(blocks).map((block, at) =>
    at === 0 && block.kind === 'text' ? text(...lead, ...block.text) : block,
  )

type Lookup<Type> = Extract<LookupResult, { type: Type }>

function pageFor(lookup: LookupResult, part: EntryPart, context: Context): ConceptReply {
  switch (lookup.type) {
    case 'entry':
      return entryReply(lookup, part, context)
    case 'pair':
      return {
        blocks: orMarkdown(comparisonPage(lookup.pair, context), lookup.pair, part),
        answer: { type: 'comparison', ids: idsOf(lookup.pair) },
        again: pairCall(...lookup.pair, part),
      }
    case 'several': {
      const entries = comparedEntries(lookup)
      return {
        blocks: orMarkdown(severalPage(lookup.entries, lookup.ignored, context), entries, part),
        answer: { type: 'comparison', ids: idsOf(entries) },
      }
    }
    case 'half':
      return halfReply(lookup, context)
    case 'choice':
      return choiceReply(lookup.entries, context)
    case 'unknown':
      return noAnswer({ nearest: lookup.suggestions }, lookup.asked, context)
  }
}

function entryReply({ entry, matched, others }: Lookup<'entry'>, part: EntryPart, context: Context): ConceptReply {
  const again = showCall(entry, part)
  if (entry.type === 'topic')
    return {
      blocks: orMarkdown(topicPage(entry, context), [entry], part),
      answer: { type: 'topic', id: entry.id },
      again,
    }
  return {
    blocks: CONCEPT_PAGES[part](entry, context),
    ...(part === 'card' && { look: 'card' }),
    again,
    answer: { type: 'concept', id: entry.id, topic: entry.topic, matched, others: idsOf(others) },
  }
}

/** For a comparison of which the library only knows one side. */
function halfReply({ known, matched, unknown }: Lookup<'half'>, context: Context): ConceptReply {
  const excuse = spans("I don't know ", bold(unknown), ", so I can't compare the two. Here's the one I know:\n")
  return {
    blocks: [text(...excuse, ...meaningsOf([known])), ...buttons(openButtons([known], context))],
    answer:
      known.type === 'concept'
        ? { type: 'concept', id: known.id, topic: known.topic, matched, others: [], missing: unknown }
        : { type: 'topic', id: known.id, missing: unknown },
  }
}

const choiceReply = (entries: readonly LibraryEntry[], context: Context): ConceptReply => ({
  blocks: [text('Which one do you mean?'), list(entries.map(entryLine)), ...buttons(openButtons(entries, context))],
  answer: { type: 'choice', ids: idsOf(entries) },
})
