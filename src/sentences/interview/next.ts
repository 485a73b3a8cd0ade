// Adds a review's next question to a reply, stops if people ignore it twice, and ends with the record.

import { type Call, sloCall } from '../../core/call.ts'
import { buttonsOf, isUndo, MOST_BUTTONS } from '../../core/replies/layout.ts'
import {
  asChoices,
  type Button,
  buttons,
  compact,
  formOf,
  hasFile,
  note,
  type Part,
  question,
  type Reply,
  ranked,
  text,
  withParts,
} from '../../core/reply.ts'
import type { Answered } from '../../core/run/turn.ts'
import type { Interview } from '../../core/thread.ts'
import { HELP_BUTTONS } from '../../features/help/buttons.ts'
import { replyButtons } from '../../features/incidents/buttons.ts'
import { entryRef } from '../../features/incidents/entries/describe.ts'
import { MOST_IGNORED, questionButtons, recordText, restButton } from '../../features/incidents/interview/ask.ts'
import {
  countedIncidents,
  missingOf,
  type Question,
  unskipped,
} from '../../features/incidents/interview/questions.ts'
import { askToUpdate } from '../../features/incidents/other-figures.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { badNewsFor, type SeenReview } from '../../features/record/reader.ts'
import { isRunning } from '../../features/record/size.ts'
import { quoted } from '../../lib/refusal.ts'
import type { Entry, EntryKind } from '../../store/record.ts'
import { chanceOfMeaning } from '../meanings/review.ts'
import { isHedged, wasInVain } from './hedges.ts'

/** A reply, and the review as its input has left it. */
interface Leading {
  readonly answered: Answered
  readonly interview: Interview
  readonly seen: SeenReview | undefined
  readonly turn: Turn
  /** The input was a message, and neither a button nor a form. */
  readonly isMessage: boolean
  readonly asksToLog: boolean
}

/** What is added to the reply, and what changes of the interview. */
interface Step extends Interview {
  readonly parts?: readonly (Part | undefined)[]
}

/** Whether a reply has any button but those for help. */
export const hasChoices = (reply: Reply): boolean =>
  buttonsOf(reply).some(({ label }) => !Object.hasOwn(HELP_BUTTONS, label))

export const quotesNothing = ({ answer }: Reply): boolean =>
  answer.type === 'quotes' && 'lines' in answer && Array.isArray(answer.lines) && answer.lines.length === 0

/** Whether the reply asks something itself. People get one question at a time. */
function asksAlready({ outcome: { reply }, awaits }: Answered): boolean {
  const isQuestion = (part: Part): boolean =>
    'role' in part ? part.role === 'question' && part.blocks.length > 0 : part.rank === 'answer'
  return (
    awaits !== undefined ||
    (reply.answer.type === 'refusal' && hasChoices(reply)) ||
    (reply.parts ?? []).some(isQuestion)
  )
}

/** Small talk gets no reply, and a document stands alone. */
const WITHOUT_ROOM = ['quiet', 'bug', 'review', 'postmortem']

function hasRoomForQuestion(reply: Reply): boolean {
  // Only one person would see the question.
  const isPersonal = reply.private && reply.answer.type !== 'refusal'
  return !isPersonal && !formOf(reply) && !hasFile(reply) && !WITHOUT_ROOM.includes(reply.answer.type)
}

/** A confirmation keeps the buttons that log its outage or take it back. */
function keptButtons(reply: Reply): Button[] {
  const all = buttonsOf(reply)
  const kept = ['Log it', 'Same as', ...(all.some(isUndo) ? [] : ["Don't count it"])]
  return all.filter(({ label }) => kept.some((each) => label.startsWith(each)))
}

/** Lays out the next question. Under a confirmation, its buttons come first. Under any other answer, it's an aside with its own. */
function questionParts(asked: Question, { answered, asksToLog, turn }: Leading): (Part | undefined)[] {
  const { words } = asked
  const row = questionButtons(asked, turn.context)
  const { outcome, changes } = answered
  const { reply, writes } = outcome
  const hasAnswer = reply.parts?.some((part) => 'role' in part && part.role === 'change')
  // A change to something else, such as publishing, has its own way back.
  const isConfirmation = writes && (changes?.review || buttonsOf(reply).some(isUndo))
  if (hasAnswer || !(isConfirmation || changes?.interview))
    return [{ role: 'aside', blocks: [text(words), ...buttons(asChoices(row))] }]
  const kept = keptButtons(reply)
  // Whoever has asked to log it is one press from that.
  const logButtons = kept.filter(({ label }) => asksToLog && label.startsWith('Log it'))
  const room = MOST_BUTTONS - buttonsOf(reply).filter(isUndo).length
  const others = [restButton(asked, turn.context), ...kept].slice(-room)
  return [question(words), ranked('answer', ...logButtons, ...row), { ...ranked('first', ...others), isKept: true }]
}

const WORTH_A_YES = 0.3
const KINDS: Partial<Record<Question['topic'], 'cause' | 'fix' | 'action'>> = {
  cause: 'cause',
  fix: 'fix',
  actions: 'action',
}
const MOST_OFFERED = 2
const LONGEST_LABEL = 60

/** The call that files an entry as a cause, a fix or an action. A timeline event is copied, so that it stays in the timeline too. */
const fileAsCall = (entry: Entry, kind: EntryKind): Call =>
  entry.kind === 'timeline'
    ? sloCall('note', { kind, text: entry.text })
    : sloCall('line', { line: entryRef(entry), kind })

/**
 * Offers the review's notes as answers to a question. A likely one is proposed with a Yes button, and unsorted ones get a button each.
 * `offered` is the key of the proposed one, which joins the skipped keys so that it's only proposed once.
 */
function withOffers(
  next: Question,
  { seen, interview: { skipped = [] } }: Leading,
): Question & { readonly offered?: string } {
  const kind = KINDS[next.topic]
  if (!kind || !seen) return next
  const notes = seen.entries.filter(
    (entry) => ['unsorted', 'note', 'timeline'].includes(entry.kind) && !wasInVain(entry.text),
  )
  const [best] = notes
    .filter(({ id }) => !skipped.includes(`${kind} ${id}`))
    .map((entry) => ({ ...entry, chance: isHedged(entry.text) ? 0 : chanceOfMeaning(entry.text, [kind]) }))
    .sort((a, b) => b.chance - a.chance)
  if (best && best.chance >= WORTH_A_YES) {
    const choices = () => [{ label: 'Yes', call: fileAsCall(best, kind) }]
    return {
      ...next,
      words: `${next.words} Is it ${quoted(best.text, 150)}?`,
      choices,
      offered: `${kind} ${best.id}`,
    }
  }
  // A guess at the cause reads like any other note.
  const meanings = kind === 'cause' ? ([kind, 'note'] as const) : [kind]
  const choices = notes
    .filter((entry) => entry.kind === 'unsorted' && !skipped.some((key) => key.endsWith(entry.id)))
    .filter((entry) => chanceOfMeaning(entry.text, meanings) >= 0.1)
    .slice(-MOST_OFFERED)
    .map((entry) => ({ label: quoted(entry.text, LONGEST_LABEL), call: fileAsCall(entry, kind) }))
  return { ...next, choices: () => choices }
}

/** Ends the interview by showing the record. Bad news that nobody has answered would be missing there, so that's asked about first. */
async function closingStep(leading: Leading): Promise<Step> {
  const { interview, seen, turn } = leading
  const { skipped = [], missing } = interview
  const incidents = countedIncidents(seen)
  const last = incidents.at(-1)
  if (!seen || !last || missing === 0) return { missing: 0 }
  const news = (await badNewsFor(turn, incidents)).findLast(({ thread }) => thread === turn.viewer.thread)
  const incident = incidents.find(({ id }) => id === news?.incident)
  if (news && incident && !skipped.includes(news.id))
    return { parts: askToUpdate(incident, news, turn).parts ?? [], skipped: [...skipped, news.id] }
  const row = { ...ranked('first', ...replyButtons(last, turn)), isKept: true as const }
  return { parts: [question(recordText(seen, interview, turn)), row], missing: 0 }
}

/** Stops asking after people have ignored the question, with a button to go on. */
function stoppingStep(next: Question, { answered, turn: { context } }: Leading): Step {
  const row = [context.answerButton('Go on', sloCall('interview')), restButton(next, context)]
  const parts = [note("I'll stop asking about the review."), ranked('spare', ...row)]
  return { parts: hasRoomForQuestion(answered.outcome.reply) ? parts : [], asked: undefined }
}

/** Whether a message has ignored the open question. Whoever answers another one, or corrects an answer, hasn't. */
function isIgnored(open: readonly Question[], { answered, interview, isMessage }: Leading): boolean {
  const { reply, writes } = answered.outcome
  const onlyAdds = 'change' in reply.answer && reply.answer.change === 'added' && open[0]?.action === undefined
  const isStillOpen = interview.asked !== undefined && open[0]?.key === interview.asked
  const isAtWork = answered.changes?.interview !== undefined || (writes === true && !onlyAdds)
  return isMessage && isStillOpen && open.length >= (interview.missing ?? 0) && !isAtWork
}

/** Asks the first open question, or closes with the record. It waits while the outage runs or the reply asks something else. */
async function nextStep(open: readonly Question[], leading: Leading): Promise<Step> {
  const { answered, interview, seen, isMessage } = leading
  const [next] = open
  // Once too many questions have been ignored, messages get no more of them. An empty step asks nothing and changes nothing.
  if (isMessage && (interview.ignored ?? 0) >= MOST_IGNORED) return {}
  if (countedIncidents(seen).some((each) => isRunning(each, leading.turn.now))) return { asked: undefined }
  if (asksAlready(answered)) return {}
  const ignored = isIgnored(open, leading) ? (interview.ignored ?? 0) + 1 : 0
  if (next && ignored >= MOST_IGNORED) return { ...stoppingStep(next, leading), ignored }
  if (!hasRoomForQuestion(answered.outcome.reply)) return { ignored }
  if (!next) return { ...(await closingStep(leading)), ignored }
  const asked = withOffers(next, leading)
  const skipped = compact([...(interview.skipped ?? []), asked.offered])
  return { parts: questionParts(asked, leading), asked: next.key, skipped, missing: open.length, ignored }
}

/** Adds the interview's next step to the reply, and has the thread remember what was asked. */
export async function withNextQuestion(leading: Leading): Promise<Answered> {
  const { answered, interview: before, seen, turn } = leading
  const open = unskipped(missingOf(seen, before, turn), before)
  const isAnswered = before.asked !== undefined && !open.some(({ key }) => key === before.asked)
  const { parts = [], ...step } = await nextStep(open, leading)
  const interview = { ...before, ...(isAnswered && { asked: undefined, answered: before.asked }), ...step }
  const outcome = { ...answered.outcome, reply: withParts(answered.outcome.reply, ...parts) }
  return { ...answered, outcome, changes: { ...answered.changes, interview } }
}
