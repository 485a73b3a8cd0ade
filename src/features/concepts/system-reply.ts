// Words the answer to a question about a real system, and has the thread remember the question for "what about Mongo?".

import type { Context } from '../../core/context.ts'
import { bold, note, spans, withParts } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { correctSpelling, findAnswer } from './answer.ts'
import { answerReply, noAnswer } from './answer-reply.ts'
import type { ConceptReply } from './answer-types.ts'
import type { Inquiry, ShownEntries } from './candidates.ts'
import { versionNote } from './cards.ts'
import { isSystem, type System, unmarkedText } from './content/entry.ts'
import type { Library } from './library.ts'
import type { Passage } from './passages.ts'
import { parseQuestion } from './question.ts'
import { findSystemAnswer, systemPassages } from './system-answer.ts'
import { neighboursIn, plainWords } from './system-names.ts'
import { asksInPassing, readSystemQuestion, type SystemQuestion, systemsCompared } from './system-question.ts'

/** The lookups that are a whole comparison already. */
const COMPARISONS = ['pair', 'several']

/**
 * @param general makes the reply from the rest of the library. It's used if the text isn't about a system, or if nothing
 *   on that system answers it. It can look up another text instead.
 */
export async function systemReply(
  typed: string,
  told: ShownEntries | undefined,
  context: Context,
  general: (instead?: string) => Promise<ConceptReply>,
): Promise<ConceptReply> {
  const { library } = context
  const found = library.look(typed)
  const isOfOtherEntry = library.isName(typed) || (found.type === 'entry' && library.teamTerm(found.entry.id))
  if (isOfOtherEntry) return general()
  const question = parseQuestion(typed)
  const inquiry = { question: library.systemsIn(typed)[0] ? question : correctSpelling({ question }, library), told }
  const asked = readSystemQuestion(inquiry, library)
  const compared = COMPARISONS.includes(found.type) ? [] : systemsCompared(inquiry, library)
  if (compared.length > 0 && !hasAnswerOnAll(inquiry, compared, library)) {
    const table = await general(compared.map(({ id }) => id).join(' vs '))
    return withParts(table, note('I can only compare how they handle partitions, writes and reads.'))
  }
  if (!asked) return general()
  // Whoever only tells what they're seeing wants a diagnosis, in which the system is the setting.
  const diagnosis = question.isSymptom && !question.asks && !asksInPassing(typed) ? await general() : undefined
  const isDiagnosed = diagnosis !== undefined && diagnosis.answer.type !== 'unknown'
  const reply = isDiagnosed ? diagnosis : (fromEntries(inquiry, asked, context) ?? diagnosis ?? (await general()))
  const systems = asked.systems.map(({ id }) => id)
  // Only the library's own words are kept.
  const terms = asked.terms?.filter(library.answers().knows)
  const term = { ids: systems, shown: [], ...reply.thread?.term, asked: { systems, terms } }
  return { ...reply, thread: { ...reply.thread, term } }
}

function hasAnswerOnAll(inquiry: Inquiry, systems: readonly System[], library: Library): boolean {
  const passages = [...findSystemAnswer(inquiry, library), findAnswer(inquiry, library).best?.passage ?? []].flat()
  const covered = passages.flatMap(({ entries, question = '' }) => [...entries, ...library.systemsIn(question)])
  return systems.every((system) => covered.includes(system))
}

function fromEntries(inquiry: Inquiry, asked: SystemQuestion, context: Context): ConceptReply | undefined {
  const { question, told } = inquiry
  const { systems, isRepeat } = asked
  const passages = systemPassages(asked, question.aspect, context.library)
  if (passages.length === 0) {
    const titles = listText(systems.map(({ title }) => title))
    return isRepeat
      ? noAnswer({ note: spans('I have nothing on ', bold(titles), ' for that.'), nearest: systems }, '', context)
      : undefined
  }
  const missing = otherProduct(inquiry, passages, context.library)
  const remark =
    missing === undefined ? [] : spans('I have nothing on ', bold(missing), ', which may differ. In general:')
  const reply = answerReply({ passages, note: remark, ...(missing && { missing }) }, context, {
    asked: question.text,
    told,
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
  const covered = passages.map(({ question = '', text: answer }) => `${question} ${unmarkedText(answer)}`).join(' ')
  const neighbours = library
    .systemsIn(text)
    .flatMap((system) => neighboursIn(text, system).filter((name) => !neighboursIn(covered, system).includes(name)))
  const isLeftOut = (name: string): boolean => !plainWords(covered).includes(name.toLowerCase())
  return neighbours[0] ?? library.answers().unknownNamesIn(text).find(isLeftOut)
}
