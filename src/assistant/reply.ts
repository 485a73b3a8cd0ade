// Puts the assistant's reply together: Nines' verdict, the model's words or a draft, the commands' own replies, a confirmation and a question.

import { buttonsToAnswer } from '../core/ask-first.ts'
import { conceptCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import { partsOfReply, withoutButtons } from '../core/replies/layout.ts'
import { markdownReply } from '../core/replies/markdown.ts'
import { plainBlock } from '../core/replies/plain-text.ts'
import { caveat, compact, type Maybe, note, type Part, type Reply, ranked, withParts } from '../core/reply.ts'
import { AlreadyKnown } from '../features/incidents/log/known.ts'
import { joinConfirmations } from './commands/several.ts'
import type { Question } from './commands/waiting.ts'
import type { Work } from './commands/work.ts'
import type { Written } from './dialogue.ts'
import { citationButtons, citationsToJson, sourcesText } from './documents/citations.ts'
import { MARKS, repeatCall } from './model-words.ts'
import type { Verdict } from './verdict.ts'

const MOST_ENTRIES = 2

/** Buttons for the library's entries that the model has looked up, if it names any source. */
function entryButtons({ round }: Written, { lookups, context }: Work): Part {
  const terms = lookups.flatMap(
    ({ command, raw }) => (command === 'concept' && round.sources.length > 0 && raw.term) || [],
  )
  const entries = compact(terms.map((term) => context.library.entry(context.library.mentioned(term)[0] ?? '')))
  const row = [...new Set(entries)].slice(0, MOST_ENTRIES)
  return ranked('spare', ...row.map(({ id, title }) => context.button(title, conceptCall('show', { term: id }))))
}

/** The model's answer with its mark and its sources. */
export async function wordsReply(written: Written, work: Work): Promise<Reply> {
  const { context, dialogue } = work
  const { blocks, remarks, citations, versions, hasSeries } = written
  const words = blocks.map(plainBlock).join('\n\n')
  const queries = dialogue.material.metrics?.queries()
  const answer = { type: 'quotes', lines: [], words, ...citationsToJson(citations) } as const
  const text = markdownReply({ blocks })
  const again = repeatCall({ kind: 'answer', title: '', text, remarks, cites: [...versions], hasSeries })
  const remembered = await dialogue.toKeep(words, written)
  return withParts<Reply>(
    { blocks, answer, again, remembered, thread: { document: citations[0]?.document.id } },
    caveat(remarks),
    note(MARKS.answer),
    note(...sourcesText(written)),
    ranked('usual', ...citationButtons(citations, context)),
    entryButtons(written, work),
    queries && ranked('extra', context.button('Show the queries', queries)),
  )
}

function questionReply({ blocks, asking }: Question, context: Context): Reply {
  const answer = { type: 'refusal', code: asking.code, message: asking.message } as const
  return withParts<Reply>({ blocks, answer }, ranked('answer', ...buttonsToAnswer(asking, context.answerButton)))
}

/** A caveat on the changes that were refused, since the model may say "done" whatever it was told. */
function notDoneNote({ failed }: Work): Maybe<Part> {
  const reasons = new Set(failed.flatMap(({ refusal }) => (refusal instanceof AlreadyKnown ? [] : refusal.message)))
  const what = failed.length > 1 ? "Some changes weren't saved." : "A change wasn't saved."
  return reasons.size > 0 && caveat([what, ...reasons].join(' '))
}

/** Who gets a reply that's joined from these pieces, and what its **Share** would post. */
function audienceOf(
  pieces: readonly Reply[],
  verdict: Verdict,
  work: Work,
): Pick<Reply, 'private' | 'keptFrom' | 'again'> {
  const restricted = pieces.find(({ keptFrom }) => keptFrom)
  const waitsForMember = work.waiting.some(({ isForMember }) => isForMember)
  const keptFrom =
    restricted?.keptFrom ?? (verdict.isForMember || waitsForMember ? work.member?.strangers : undefined)
  const again = keptFrom ? restricted?.again : pieces[0]?.again
  // Sharing the model's words alone would leave out the verdict or the question.
  const isPrivate = pieces.some((piece) => piece.private) || (keptFrom !== undefined && !again)
  return { ...(isPrivate && { private: true }), ...(keptFrom && { keptFrom }), ...(again && { again }) }
}

/** Joins the model's answer or draft with all else that its commands have come to. Undefined if there's nothing to show. */
export function joinReply(
  written: Reply | undefined,
  question: Question | undefined,
  verdict: Verdict,
  work: Work,
): Reply | undefined {
  const { context, confirmations } = work
  // One Yes below covers both questions, so the answer's own is taken away.
  const hasSecondYes = written?.waitsFor !== undefined && question !== undefined
  const answers = compact([
    hasSecondYes ? withoutButtons(written, ({ label }) => label === 'Yes') : written,
    ...work.shown,
  ])
  const confirmation = confirmations.length > 0 ? joinConfirmations(confirmations, context) : undefined
  const questioning = question && questionReply(question, context)
  const pieces = compact([...answers, confirmation, questioning])
  const [first] = pieces
  if (!first) return undefined
  const parts = [
    { role: 'answer' as const, blocks: verdict.lead },
    ...answers.flatMap((each) => partsOfReply(each, 'answer', 'usual')),
    ...(confirmation ? partsOfReply(confirmation, 'change', 'usual') : []),
    ...(questioning ? partsOfReply(questioning, 'question', 'answer') : []),
    ...verdict.parts,
    notDoneNote(work),
  ]
  const yesRemark = questioning && '(Nines asked for a Yes to some changes. The record shows whether it got one.)'
  return withParts<Reply>(
    {
      ...audienceOf(pieces, verdict, work),
      ...(question?.asking.isForEverybody && { public: true }),
      blocks: [],
      answer: Object.assign({}, first.answer, verdict.answer && { verdict: verdict.answer }),
      thread: Object.assign({}, ...pieces.map(({ thread }) => thread)),
      remembered:
        compact([written?.remembered, confirmation && '(Nines made the changes.)', yesRemark]).join('\n') ||
        "(A reply, which isn't kept.)",
    },
    ...parts,
  )
}
