// Has the language model answer a question, and shows the answer, marked as a model's, with any changes it proposes.

import {
  citationButtons,
  citationsToJson,
  sourcesText,
  withVersions,
} from '../../../../assistant/documents/citations.ts'
import { MARKS, repeatCall, uncheckedText, wordsToKeep } from '../../../../assistant/model-words.ts'
import { allOf, type Call, conceptCall, homeCall, printJson } from '../../../../core/call.ts'
import { caveat, note, ranked, withParts } from '../../../../core/parts.ts'
import { quoted } from '../../../../core/refusal.ts'
import { opens, pairCall, showCall } from '../../../../core/replies/calls.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { markdownReply } from '../../../../core/replies/markdown.ts'
import { plainBlock } from '../../../../core/replies/plain-text.ts'
import { type Button, compact, text } from '../../../../core/reply.ts'
import type { Entry } from '../../../../terms/content/entry.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Model, Written } from '../../../declarations/model.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { isReview } from '../../../declarations/thread.ts'
import { threadAfterCiting } from '../../documents/citations.ts'
import type { Which } from '../record/find.ts'
import { proposalBlocks } from './proposal-text.ts'

// Every further wish here becomes a paragraph that nobody has asked for.
const INSTRUCTIONS = `Answer the new message as briefly as a colleague would type it, in the asker's language: the answer first, then the reason or the sum behind it, and last the one thing that the asker should do or watch out for right now, if the thread shows one. Don't repeat what people have just said. Give a cost with its times and its sum, and what in this thread could make it differ. If they want a text for somebody else, give only that text, ready to paste, in the form and the words that its reader needs. Give due days as dates, and a target that you only suggest or compare with as {= 99.5% as target}.
If it asks for a change that hasn't been made, propose all calls for it, and "slo write" last if it wants a draft. Leave the text empty if it's only talk.`

const MOST_SEARCHES = 3

/** A proposal may quote the documents that the model was shown, so its call names them. */
const proposalCall = ({ proposed, versions }: Written): Call =>
  versions.length > 0 ? homeCall('several', { calls: printJson(proposed), cites: versions.join(' ') }) : allOf(proposed)

export interface Question extends Which {
  readonly question: string
  /** What to search the library for, separated by ";". */
  readonly term?: string | undefined
  /** The same for the team's documents and incidents. */
  readonly search?: string | undefined
}

const searchesIn = (list = ''): string[] => compact(list.split(';').map((each) => each.trim())).slice(0, MOST_SEARCHES)

/** A script gets the fields of the pair that was asked about, or of the entry that the words rest on, or of the one that was searched for. */
async function termFields(
  term: string,
  cited: Entry | undefined,
  context: Context,
): Promise<Reply['answer'] | undefined> {
  const [query = ''] = searchesIn(term)
  const found = context.library.look(query)
  const named = context.library.entry(context.library.namesIn(query)[0]?.id ?? '')
  const entry = cited ?? (found.type === 'entry' ? found.entry : named)
  const call = found.type === 'pair' ? pairCall(...found.pair) : entry && showCall(entry, 'card')
  return call && (await delegateTo(call, context)).answer
}

/** The main entry's card and its sources, and then the other cards. */
function libraryButtons(entries: readonly Entry[], context: Context): (Button | undefined)[] {
  const [main] = entries
  const sources = main?.sources[0] && context.button('Sources', showCall(main, 'sources'))
  return opens(entries, context).toSpliced(1, 0, sources)
}

/**
 * Asks the model and builds the reply. Returns `failed` if the model failed, and `silent` if it had nothing to add.
 * Throws a Refusal if a named incident can't be found.
 */
export async function answerInWords(
  { question, term, search, ...which }: Question,
  writer: Model,
  context: Context,
): Promise<Reply | 'failed' | 'silent'> {
  const calls = searchesIn(term).map((query) => conceptCall('answer', { query }))
  const written = await writer.write(
    { kind: 'answer', instructions: INSTRUCTIONS, request: question, which, calls, searches: searchesIn(search) },
    context,
  )
  if (!written) return 'failed'
  const { proposed, gaps, citations, versions } = written
  const { lead, closing } = context.exchange?.verdict ?? {}
  const blocks = compact([lead, ...written.blocks, closing])
  if (written.blocks.length + proposed.length === 0) {
    if (!written.lookups.some(({ forModel }) => forModel) && !(term && context.exchange?.message)) return 'silent'
    // It had a cost to tell, or a term to explain.
    writer.overrule('silent')
    return 'failed'
  }
  const yes = proposed.length > 0 ? proposalCall(written) : undefined
  const proposal = await proposalBlocks(proposed, context)
  const entries = written.entries.flatMap((id) => context.library.entry(id) ?? [])
  const answers = yes ? [context.answerButton('Yes', yes), context.answerButton('No', homeCall('dropped'))] : []
  const remarks = compact([uncheckedText(written), ...gaps]).join(' ')
  const sources = sourcesText(written)
  const cited = sources.length > 0 ? [...blocks, text(...sources)] : blocks
  const shared = {
    kind: 'answer',
    title: quoted(question, 120),
    text: markdownReply({ blocks: cited }),
    remarks,
  } as const
  const isOnTerm = entries[0] !== undefined && !isReview(context.thread)
  const reply: Reply = {
    blocks,
    answer: {
      type: 'quotes',
      lines: [],
      words: blocks.map(plainBlock).join('\n\n'),
      ...citationsToJson(citations),
    } as Reply['answer'],
    lookedUp:
      written.lookups.at(-1)?.answer ??
      (term && !isReview(context.thread) ? await termFields(term, entries[0], context) : undefined),
    remembered: withVersions(wordsToKeep([...cited, ...proposal].map(plainBlock).join('\n'), written), versions),
    thread: {
      ...threadAfterCiting(citations, context.thread),
      ...(isOnTerm && { term: { ids: entries.slice(0, 1).map(({ id }) => id), shown: [] } }),
    },
    ...(blocks.length > 0 && {
      again: repeatCall({ ...shared, cites: versions, ...(written.hasSeries && { hasSeries: true }) }),
    }),
    ...(yes && { awaits: { kind: 'confirm', call: yes, isOfModel: true } }),
  }
  return withParts(
    reply,
    caveat(remarks),
    { role: 'question', blocks: proposal },
    note(MARKS.answer),
    note(...sources),
    ranked('answer', ...answers),
    written.queries && { ...ranked('usual', context.button('Show the working', written.queries)), sparesWorking: true },
    ranked('usual', written.working && context.button('Show the working', written.working)),
    ranked('usual', ...citationButtons(citations, context), ...libraryButtons(entries, context)),
  )
}
