// Replies to a message that nothing has answered, unless it's small talk. If it asked to save something, it's told the command.

import { askToConfirm } from '../../core/ask-first.ts'
import { homeCall, sloCall } from '../../core/call.ts'
import { type Candidate, questionCandidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { buttons, text as textBlock } from '../../core/reply.ts'
import { lateYes } from '../../core/run/short-answer.ts'
import { failingNow, troubleCall } from '../../features/slos/asked-trouble.ts'
import { Refusal } from '../../lib/refusal.ts'
import { keywords } from '../../lib/search/terms.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { findName } from '../../values/slo-names.ts'
import { matchWhole } from '../forms/templates/template.ts'
import { chanceOfMeaning, surelyMeans } from '../meanings/review.ts'
import type { Scene } from '../message.ts'
import { splitMessage } from '../trouble/split.ts'
import { offerReviewForm } from './about-entry/correction.ts'
import { chanceOf, type LedgerWant } from './models/ledger.ts'
import { takesLeave, tellsNothing } from './reader/words.ts'
import { CLOSING } from './rules/silence.ts'
import { openingWords } from './statement.ts'

const AGREES = wordSet('yes yep yeah yup')
const MAY_BE_TALK = 0.4
const SURELY_TALK = 0.9

export const askToKeep = (text: string): Candidate =>
  questionCandidate(
    askToConfirm("I haven't kept that. Should I add it as a note?", sloCall('note', { kind: 'note', text })),
  )

/** Answers a "yes" in a review where nothing was asked. It offers to log an unconfirmed outage, or says that no question is open. */
export function readStrayYes({ text }: Message, { review }: Scene): Candidate | undefined {
  const [first = '', ...rest] = words(text)
  if (!review || !AGREES.has(first) || rest.some((word) => word !== 'please')) return undefined
  const isOpen = review.incidents.some(({ isLogged }) => !isLogged)
  return questionCandidate(isOpen ? askToConfirm('Should I log this outage?', sloCall('confirm')) : lateYes())
}

/** For unanswered words in a review or after its actions: keeps them as a note, offers to, or declines. Undefined for small talk. */
export function readUnheard(text: string, message: Message, scene: Scene): Candidate | undefined {
  const { review, thread, context } = scene
  const isAfterActions = thread.answered === 'actions'
  if (!(review || isAfterActions) || keywords(message.text).length === 0) return undefined
  const isOrder = splitMessage(message.text).asked !== ''
  const isTalk = chanceOfMeaning(message.masked, ['talk']) >= (isOrder ? SURELY_TALK : MAY_BE_TALK)
  if (isTalk || takesLeave(message.text) || matchWhole(CLOSING, message, scene)) return undefined
  // An order is no note, and without a review or the right to write there's nowhere to keep one.
  if (!review || context.asker.readOnly || isOrder) return { call: homeCall('unable') }
  const call = sloCall('note', { kind: 'unsorted', text })
  return keywords(message.text).length > 1 && !tellsNothing(call, message.text) ? { call } : askToKeep(text)
}

/** Offers ways to report an outage, for a statement that names an SLO but wasn't understood, such as "checkout looks odd". */
export function readAboutSlo(
  text: string,
  message: Message,
  { slos, review, context }: Scene,
): Candidate | undefined {
  const [slo] = message.names.flatMap((name) => findName(name, slos) ?? [])
  if (!slo || message.asks || context.asker.readOnly) return undefined
  if (review) return askToKeep(text)
  const figures = failingNow(context.asker.now.epochMilliseconds)
  const row = buttons([
    context.button("It's failing now", troubleCall({ slos: [slo.id], service: null, figures })),
    context.button('Log an outage…', sloCall('log-form', { name: slo.name })),
    context.button('Show its budget', sloCall('show', { name: slo.name })),
  ])
  const blocks = [textBlock(`I can't tell what to do with that, so I've saved nothing about ${slo.name}.`), ...row]
  return { call: homeCall('unsure'), finish: (reply) => ({ ...reply, blocks, parts: [] }) }
}

const LIKELY = 0.5
const SAVES = wordSet(
  'save remember log record note add store keep track set change update edit remove delete forget mark strike drop close assign',
)
const OF_ENTRIES = wordSet('action actions todo task cause lesson timeline note fix')
const SET = '/slo set checkout 99.9 30d'
const LOG = '/slo log checkout 14:02-14:49'
const NOTE = '/slo note action: Mia to rotate the keys'

const COMMANDS: readonly (readonly [readonly LedgerWant[], string])[] = [
  [['save'], SET],
  [['log', 'told', 'started'], LOG],
  [['ended'], '/slo end checkout 14:49'],
  [['edit'], '/slo edit last 57m'],
  [['remove'], '/slo remove last'],
  [['forget'], '/slo forget checkout'],
  [['weekly'], '/slo weekly mon 09:00'],
  [['policy'], '/slo policy Only fixes ship.'],
]

const BY_VERB = new Map(Object.entries({ log: LOG, record: LOG, save: SET, remember: SET, note: NOTE }))

/** Whether a clause opens with a verb that changes the record, as in "please remove the last one". */
export const asksToSave = (message: Message): boolean => openingWords(message).some((word) => SAVES.has(word))

/** An example of the command that does what the message seems to ask: "remember our SLO is 99.9" gets `/slo set …`. */
function commandFor(message: Message): string | undefined {
  const wordList = words(message.unquotedText)
  const hasVerb = asksToSave(message) || wordList.slice(0, 4).some((word) => SAVES.has(word))
  if (hasVerb && wordList.some((word) => OF_ENTRIES.has(word))) return NOTE
  // "Our SLO is 99.9" has no verb, but whoever says it expects it to be kept.
  if (!hasVerb && message.targets.length === 0) return undefined
  const likely = COMMANDS.find(([wants]) => chanceOf(message, ...wants) > LIKELY)?.[1]
  return likely ?? (hasVerb ? wordList.map((word) => BY_VERB.get(word)).find(Boolean) : undefined)
}

/** Throws a Refusal if the message seems to ask for a change of the record. */
export function refuseUnsaved(message: Message, { context, review }: Scene): void {
  if (message.asks || context.asker.readOnly) return
  const changesEntry = review?.entries.length && surelyMeans(message.masked, 'change')
  const command = commandFor(message)
  if (changesEntry && !command) throw offerReviewForm(message.text)
  if (command) throw new Refusal('not-saved', "I didn't understand that, so I haven't saved anything.", command)
}
