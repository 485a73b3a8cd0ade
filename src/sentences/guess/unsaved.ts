// Answers a request to save something that wasn't understood: nothing was saved, and this is the command.

import type { Message } from '../../core/message.ts'
import { Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { surelyMeans } from '../meanings/review.ts'
import type { Scene } from '../message.ts'
import { offerReviewForm } from './about-entry/correction.ts'
import { chanceOf, type LedgerWant } from './models/ledger.ts'
import { openingWords } from './statement.ts'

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

export const asksToSave = (message: Message): boolean => openingWords(message).some((word) => SAVES.has(word))

function commandFor(message: Message): string | undefined {
  const said = words(message.unquotedText)
  const hasVerb = asksToSave(message) || said.slice(0, 4).some((word) => SAVES.has(word))
  if (hasVerb && said.some((word) => OF_ENTRIES.has(word))) return NOTE
  // "Our SLO is 99.9" has no verb, but whoever says it expects it to be kept.
  if (!hasVerb && message.targets.length === 0) return undefined
  const likely = COMMANDS.find(([wants]) => chanceOf(message, ...wants) > LIKELY)?.[1]
  return likely ?? (hasVerb ? said.map((word) => BY_VERB.get(word)).find(Boolean) : undefined)
}

/** Throws a Refusal if the message seems to ask for a change of the record. */
export function refuseUnsaved(message: Message, { context, review }: Scene): void {
  if (message.asks || context.asker.readOnly) return
  const changesEntry = review?.entries.length && surelyMeans(message.masked, 'change')
  const command = commandFor(message)
  if (changesEntry && !command) throw offerReviewForm(message.text)
  if (command) throw new Refusal('not-saved', "I didn't understand that, so I haven't saved anything.", command)
}
