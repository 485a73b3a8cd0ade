// Whether the call that the built-in reader made of a message does what one of its parts asks for.

import type { Call } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { findAnswer } from '../../features/concepts/answer.ts'
import { parseQuestion } from '../../features/concepts/question.ts'
import { timedLine } from '../../features/review/editing/timed-line.ts'
import { detectedAt } from '../../features/review/record/detection.ts'
import { distanceTo } from '../../features/review/record/review.ts'
import { rankFailures } from '../../features/review/search/failures.ts'
import { foreignWords, isCommonWord } from '../../values/outage/vocabulary.ts'
import { namedEventIn } from '../../values/review/named-event.ts'
import { words } from '../../values/scan/words.ts'
import { dayIn, stampsIn } from '../../values/timeline/stamps.ts'
import { isTimed, valuesIn } from '../../values/values.ts'
import { isUnanswered } from '../readers/ask-back.ts'
import { ANOTHER } from '../slo/subject.ts'
import type { MessagePart, PartKind } from './parts.ts'
import type { AssignedPart, SuggestionContext } from './setting.ts'

const FACTS = ['start', 'end', 'detected', 'outage', 'day', 'share'] as const
const NUMBERS = ['cost', 'availability', 'deploy', 'credit', 'slo', 'whatif', 'other'] as const
const SHOWN = ['summary', 'timeline', 'missing', 'customers', 'actions', 'between', 'other'] as const

/** By the subcommands of /slo, and by the other commands. The reader knows better than we do what any other call is for. */
const DOES: Readonly<Record<string, readonly PartKind[]>> = {
  budget: [...NUMBERS, ...FACTS, 'term'],
  availability: [...NUMBERS, ...FACTS, 'term'],
  would: [...NUMBERS, ...FACTS],
  show: [...NUMBERS, 'log'],
  'what-if': [...NUMBERS, ...FACTS, 'event'],
  measure: [...NUMBERS, 'between', 'summary', 'term', 'timeline'],
  concept: ['term', 'prevent'],
  prevent: ['prevent', 'term'],
  similar: ['history', 'other'],
  review: SHOWN,
  draft: SHOWN,
  actions: ['actions', 'missing'],
  postmortem: ['postmortem', 'summary'],
  log: ['log', ...FACTS],
  tell: ['slo', ...FACTS],
  edit: [...FACTS, 'event', 'title', 'change'],
  line: ['change'],
  note: [],
}

export const isFact = ({ kind }: MessagePart): boolean => FACTS.some((each) => each === kind)

/** It only says on which day the outage was or began. */
export const isOfDay = ({ kind, text }: MessagePart): boolean =>
  (kind === 'day' || kind === 'start') && !stampsIn(text)[0] && dayIn(text) !== undefined

/** Of several parts for one field, people end on the one that counts. One without a value only goes on about it. */
export const lastOf = (kind: PartKind, parts: readonly MessagePart[]): MessagePart | undefined =>
  parts.findLast((part) => part.kind === kind && valuesIn(part.text)[0]) ?? parts.findLast((part) => part.kind === kind)

const nameOf = ({ command, form }: Call): string => (command === 'slo' ? form : command)

export const isKnown = (call: Call): boolean => nameOf(call) in DOES

/** It has no answer, or only asks what the message could be. */
export const gaveUp = (read: Candidate): boolean =>
  isUnanswered(read) || (!read.ask && ['remark', 'cannot'].includes(read.call.form))

const HOUR_MS = 3_600_000

/** A calculation takes any time or length for an outage. Only a what-if on the review knows that it may be a step of its own. */
function isOfOutage({ text }: MessagePart, { review, clock }: SuggestionContext): boolean {
  const [stamp] = stampsIn(text)
  const at = stamp && !stamp.until && unlessRefused(() => timedLine(text, review, clock.zone).at)
  if (at) return review.incidents.some((incident) => incident.clocked && distanceTo(incident, at) < HOUR_MS)
  const { role } = namedEventIn(text)
  return (role === 'detected' || role === 'cause') && valuesIn(text).some(isTimed) && !ANOTHER.test(text)
}

/** The reader gives a what-if's value to the outage or its detection, though the words around it may name another step. */
function mayBeOfStep(
  { raw: { length, detected } }: Call,
  { text }: MessagePart,
  { review, clock }: SuggestionContext,
): boolean {
  // In "what if the generator had been started sooner?", it isn't the outage that starts.
  if (length?.startsWith('started')) return foreignWords(text).length > 1
  const value = valuesIn(text).find(({ kind }) => kind === 'length')
  const subject = words(text.slice(0, value?.from ?? 0))
    .slice(-4)
    .join(' ')
  if (length && !/[a-z]{4}/.test(length)) return foreignWords(subject).some((word) => !isCommonWord(word))
  const at = detected && unlessRefused(() => timedLine(detected, review, clock.zone).at)
  // People rarely imagine that it had gone worse.
  return review.incidents.some((incident) => at && at > (detectedAt(review, incident) ?? at))
}

/** The library answers how to prevent what a message names, or the failure that was just asked about. */
function isForLibrary(
  { text }: MessagePart,
  { thread: { term, answered }, message, context: { library } }: SuggestionContext,
): boolean {
  const question = parseQuestion(message.unquotedText)
  if (question.aspect !== 'prevent') return false
  if (question.subject.length === 0)
    return term !== undefined && !term.isGuess && (answered === 'concept' || !!term.shown[0])
  const named = library.mentioned(text)
  return findAnswer({ question }, library).best?.passage.entries.some(({ id }) => named.includes(id)) === true
}

/** Whether a calculation of the budget does what the part asks for. */
function budgetAnswers(call: Call, part: AssignedPart, setting: SuggestionContext): boolean {
  const { kind, text } = part
  switch (kind) {
    case 'whatif':
      // Without a value, it only mentions the page: "what if we'd rolled back when we were paged?"
      return !isOfOutage(part, setting) && (call.form !== 'paged' || valuesIn(text).length > 0)
    case 'deploy':
      return nameOf(call) === 'would'
    case 'between':
      // It would count the time between two steps as an outage.
      return !stampsIn(text)[0] && call.form !== 'paged'
    case 'share':
      // A question is answered with the share that comes with it, but that doesn't change the review.
      return !setting.message.asks || setting.review.incidents.length === 0
    default:
      return isListedFor(call, part)
  }
}

const isListedFor = (call: Call, { kind }: MessagePart): boolean => DOES[nameOf(call)]?.includes(kind) ?? false

/** Whether the call does what this part of the message asks for. */
export function answers(call: Call, part: AssignedPart, setting: SuggestionContext): boolean {
  const name = nameOf(call)
  const { kind, text } = part
  if (kind === 'prevent' && name === 'concept') return isForLibrary(part, setting)
  if (kind === 'prevent' && name === 'prevent') return call.raw.text !== undefined
  if (kind === 'term' && (isDescribed(part, setting) || (name !== 'concept' && setting.parts[1]))) return false
  if (name === 'budget' || name === 'would') return budgetAnswers(call, part, setting)
  if (kind === 'whatif' && name === 'what-if') return !mayBeOfStep(call, part, setting)
  if (name === 'log' && kind === 'cause' && call.raw.note?.includes(text)) return true
  return isListedFor(call, part)
}

/** A failure that is less likely than this is no name for what was described. */
const WORTH_NAMING = 0.2

/** The message describes a failure, and the library's search has no answer to it. */
export const isDescribed = (
  { text }: MessagePart,
  { message: { unquotedText }, context }: SuggestionContext,
): boolean =>
  rankFailures(unquotedText, context)
    .slice(0, 1)
    .some(({ entry, score }) => score >= WORTH_NAMING && !context.library.mentioned(text).includes(entry.id)) &&
  [unquotedText, text].every((each) => !findAnswer({ question: parseQuestion(each) }, context.library).best)
