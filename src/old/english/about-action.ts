// Answers a message that nothing has understood, if it seems to be about one of the channel's actions.

import { type Choice, sloCall } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { quoted, Refusal } from '../../core/refusal.ts'
import { questionCandidate } from '../../core/typed/candidate.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { shortened } from '../../format/text.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { isUnanswered } from '../../sentences/readers/ask-back.ts'
import { CLOSING } from '../../sentences/rules/silence.ts'
import type { SourceChoice } from '../../sentences/sources/offer.ts'
import { matchWhole } from '../../sentences/templates/template.ts'
import type { ReviewLine } from '../../store/schema.ts'
import { keywords } from '../../values/keywords.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { findActions, openHere } from '../features/review/calls.ts'
import { bestMatches } from '../features/review/reading.ts'
import { wordsOfWork } from './review/actions.ts'
import { citedAction } from './topic/cited-action.ts'
import type { Decision } from './understand.ts'

type Reading = Candidate & Partial<Pick<Decision, 'steps'>> & { readonly choice?: SourceChoice }

/** A word for an action that means something else after one of these: "take action", "see it in action". */
const NOT_A_TASK = wordSet('take takes taking took taken in no of into github')
const ASKS_FOR_ROW = wordSet('who whos whose when is was has did')
const STAND_INS = wordSet('one thing task item')
/** From this chance on, a message such as "cache TTL" is left to the library. */
const MAYBE_TERM = 0.25

const saysAction = (said: readonly string[]): boolean =>
  said.some((word, at) => ['action', 'actions'].includes(word) && !NOT_A_TASK.has(said[at - 1] ?? ''))

/** A statement that only shares some words with a term's card or a page of help hasn't been understood either. */
function isUnread(read: Reading, { asks, unquotedText }: Message, { context }: ReaderContext): boolean {
  if (read.choice?.offers.some(({ source, fit }) => source === 'documents' && fit !== 'weak')) return false
  if (read.call.form === 'help-entry') return !asks && read.choice?.lead?.fit === 'fair'
  if (read.call.command !== 'concept') return isUnanswered(read) || read.call.form === 'cannot'
  return !asks && read.call.raw.query !== undefined && !context.library.isName(unquotedText)
}

/** One shared word may be chance, unless the message says little else or points at something, as in "the TTL one". */
function pointsAt(action: ReviewLine, { unquotedText, asks }: Message): boolean {
  const shared = wordsOfWork(action, unquotedText)
  const isNumbered = action.incident !== null && unquotedText.split(' ').includes(`#${action.incident}`)
  if (shared === 0 && !isNumbered) return false
  const isPointer = (word: string, at: number, said: readonly string[]): boolean =>
    STAND_INS.has(word) && wordsOfWork(action, said[at - 1] ?? '') > 0
  return shared > 1 || (!asks && keywords(unquotedText).length <= 2) || words(unquotedText).some(isPointer)
}

/** The open actions that a message may be about, if it doesn't call them actions. */
async function findUnlabelled(message: Message, { context }: ReaderContext): Promise<readonly ReviewLine[]> {
  if (message.speech.term >= MAYBE_TERM) return []
  const fitting = (await openHere(undefined, context)).filter((action) => pointsAt(action, message))
  const best = bestMatches(fitting, message.unquotedText)
  return best[0] ? best : fitting
}

function questionAbout([first, second]: readonly ReviewLine[]): Refusal {
  const all = { label: 'Open actions', call: sloCall('actions', { incident: 'all' }) }
  const choice = (label: string, { id, review }: ReviewLine, to?: 'done'): Choice => ({
    label,
    call: sloCall('change-action', { line: `A${id}`, review, to }),
  })
  if (!first)
    return new Refusal(
      'no-line',
      "I can't find that action among the open ones here, so I've changed nothing.",
    ).offering([all])
  const choices = second
    ? [first, second].map((each) => choice(`Change “${shortened(withoutMentions(each.text), 50)}”`, each))
    : [choice('Reassign or postpone', first), choice("It's done", first, 'done')]
  const which = second ? 'that action' : quoted(first.text, 100)
  return new Refusal('no-line', `I'm not sure what to do with ${which}, so I've changed nothing.`).offering([
    ...choices,
    all,
  ])
}

/** An action's row has its owner, its due day and its state, which is what "who…?" and "when…?" ask for. */
function replyAbout(fitting: readonly ReviewLine[], { asks, unquotedText }: Message): Candidate {
  const [only, other] = fitting
  const asksForRow = asks && ASKS_FOR_ROW.has(words(unquotedText)[0] ?? '')
  if (only && !other && asksForRow) return { call: sloCall('actions', { about: `A${only.id}` }) }
  return questionCandidate(questionAbout(fitting))
}

/** Undefined if the reading stands. This goes last, because a review's facts and a team's documents share words with its actions. */
export async function askAboutAction(
  read: Reading,
  message: Message,
  readerContext: ReaderContext,
): Promise<Decision | undefined> {
  const { unquotedText } = message
  if (unquotedText.length > LONGEST_SENTENCE || !isUnread(read, message, readerContext)) return undefined
  if (matchWhole(CLOSING, message, readerContext)) return undefined
  const isLabelled = saysAction(words(unquotedText)) && read.call.command !== 'concept'
  const pointer = ['that action', 'that open action'].find((each) => unquotedText.includes(each))
  const cited = pointer ? await citedAction(pointer, false, readerContext) : undefined
  const fitting = isLabelled
    ? (await findActions(cited?.line ?? unquotedText, readerContext.context)).actions.filter(({ done }) => !done)
    : await findUnlabelled(message, readerContext)
  if (!isLabelled && !fitting[0]) return undefined
  // A thread that may have missed a change to its numbers stays in doubt.
  const candidate = { ...replyAbout(fitting, message), ...(read.next && { next: read.next }) }
  return { ...candidate, steps: [...(read.steps ?? []), { name: 'a message about an action gets a reply', candidate }] }
}
