// Reads a message about an entry that the review already has. No calculation, term or new note may take such a message.
// Nothing here writes: "action 2 belongs to ines" gets the question "Should I give action 2 to Ines?".

import { viewerOf } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { knownWords } from '../../../features/incidents/actions/parse/action.ts'
import { FIELDS, kindOfLabel } from '../../../features/record/entry-kinds.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { LONGEST_SENTENCE } from '../../analyse.ts'
import { openMessage } from '../../message.ts'
import { isPresent, tellsOfTrouble } from '../../trouble/trouble.ts'
import {
  askAboutLead,
  askAboutNumbered,
  askAboutUnnumbered,
  NUMBERED,
  namedByNumber,
  type ReviewMessage,
} from './action.ts'
import { askAboutCause, askAboutCorrection, askAboutRetraction, askAboutWord } from './correction.ts'

const QUESTION_WORDS = wordSet('what whats who whos whose when why how where which is are was has have did does any')

/** Reads a message about an action. "Who owns action 2?" shows the actions, and a change such as "action 2 is done" asks first. */
function readAboutAction(input: ReviewMessage): Candidate | undefined {
  const { named, rest = '' } = namedByNumber(input) ?? {}
  const onlyAsks = input.text.includes('?') && QUESTION_WORDS.has(words(input.text)[0] ?? '')
  if (onlyAsks) return named && { call: sloCall('review', { part: 'actions' }) }
  const ask = named && !tellsOfTrouble(rest) ? askAboutNumbered(named, rest, input) : askAboutUnnumbered(input)
  return ask && questionCandidate(ask)
}

/** In a review, turns a short message that changes an action or corrects an entry into a question back. Undefined for any other message. */
export async function readAboutEntry(text: string, context: Context): Promise<Candidate | undefined> {
  const { asker, thread } = context
  const mayEdit = !asker.readOnly && asker.forwarded === undefined
  const isOneLine = text.length <= LONGEST_SENTENCE && !text.includes('\n')
  if (!mayEdit || !isOneLine) return undefined
  const { message, scene } = await openMessage(text, context)
  if (!scene.review) return undefined
  const { place: here } = viewerOf(asker)
  const entries = scene.review.entries.filter(({ kind }) => !FIELDS.includes(kind))
  const latestFirst = entries.filter(({ place }) => place === here).sort((a, b) => b.addedAt - a.addedAt)
  const [latest] = latestFirst
  // A question about it may have come since.
  const hasJustConfirmed = thread.answered === 'review-lines' || thread.answered === 'refusal'
  const input: ReviewMessage = {
    text,
    speaker: asker.person,
    clock: scene.clock,
    isWord: knownWords(scene),
    actions: entries.filter(({ kind }) => kind === 'action'),
    justAdded: entries.filter(
      ({ kind, addedAt }) => hasJustConfirmed && kind === 'action' && addedAt === latest?.addedAt,
    ),
  }
  const ofAction = input.actions.length > 0 ? readAboutAction(input) : undefined
  // The small reader has to hear of trouble, whatever else the message says.
  if (ofAction || (tellsOfTrouble(text) && isPresent(text))) return ofAction
  const causes = latestFirst.filter(({ kind }) => kind === 'cause').reverse()
  const ask =
    askAboutCause(text, causes) ??
    askAboutWord(text, latestFirst) ??
    askAboutRetraction(text, latestFirst) ??
    askAboutLead(input) ??
    (message.names.length > 0
      ? undefined
      : askAboutCorrection(text, latestFirst, hasJustConfirmed ? latest : undefined))
  return ask && questionCandidate(ask)
}

/** Reads "Action 2: owner Ines" as a change of that action, although it looks like a labelled line that adds one. */
export async function readNumberedLabel(text: string, context: Context): Promise<Candidate | undefined> {
  const [label = ''] = text.split(':', 1)
  return NUMBERED.test(label) ? readAboutEntry(text, context) : undefined
}

/** Whether it calls one of the review's entries by its kind and number, as in "remove cause 1". That number is no figure. */
export async function namesEntry(text: string, context: Context): Promise<boolean> {
  const names = [...text.matchAll(/(\p{L}+) #?(\d{1,3})(?![\d%]|[:.]\d)/gu)]
    .map(([, label = '', number]) => ({ kind: kindOfLabel(label), number: Number(number) }))
    .filter(({ kind }) => kind)
  if (names.length === 0) return false
  const entries = (await openMessage(text, context)).scene.review?.entries ?? []
  return entries.some((entry) => names.some(({ kind, number }) => entry.kind === kind && entry.number === number))
}
