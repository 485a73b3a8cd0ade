// Refusals as the core knows them: the calls that one offers, and the ones that several features throw.

import { Refusal } from '../lib/refusal.ts'
import { TimeoutError } from '../lib/runtime/timeout.ts'
import { isStoreDown } from '../store/errors.ts'
import type { Call, Choice } from './call.ts'
import type { Question } from './question.ts'

interface Offers {
  readonly choices: readonly Choice[]
  readonly understood: { readonly call: Call; readonly question?: Question } | undefined
}

/** The calls that a refusal carries. Parsers throw refusals too and know no commands, so the class can't name their type. */
export const offersOf = (refusal: Refusal): Offers => refusal as Offers

/** Refusals that get no example line, because the problem is the channel, the person or the time, and not what was typed. */
const WITHOUT_EXAMPLE = new Set([
  'approval',
  'bad-button',
  'barred',
  'edited',
  'changed-since',
  'confirm',
  'guess',
  'later',
  'no-data',
  'no-history',
  'no-prometheus',
  'not-now',
  'not-yours',
  'other-version',
  'quiz',
  'over-limit',
  'unchecked',
  'unknown-button',
  'unknown-question',
  'unread-file',
  'unsettled',
  'bad-csv',
])

export const hasExample = ({ code }: Pick<Refusal, 'code'>): boolean => !WITHOUT_EXAMPLE.has(code)

const LASTING_PROBLEMS = {
  full: "my database's disk is full",
  'read-only': "I may not write to my database's folder",
  refused: "my database can't write",
}

/** The reply to anything that needs the store while it is down. */
export const storeIsDown = (lasting?: keyof typeof LASTING_PROBLEMS): Refusal =>
  new Refusal(
    'not-now',
    lasting
      ? `I haven't saved that, because ${LASTING_PROBLEMS[lasting]}. Send it again once whoever runs me has fixed that. Terms and calculations still work.`
      : "I can't reach my database, so I haven't done that. Terms and calculations still work. Try this again in a minute.",
  )

export const UNCHECKED = "I couldn't check who is here, so I haven't done that. Try again in a minute."

/** The reply if the platform hasn't said what an answer depends on. With `not-now`, a change would count as lost, and hold deploys. */
export const unchecked = (message = UNCHECKED): Refusal => new Refusal('unchecked', message)

/** For the `catch` of a step that a reply can do without. It swallows a refusal, and a store that is slow or down. */
export function unlessBug(error: unknown): undefined {
  if (!(error instanceof Refusal || error instanceof TimeoutError || isStoreDown(error))) throw error
}

/** The same, but a refusal is thrown on. */
export function unlessStoreDown(error: unknown): undefined {
  if (!isStoreDown(error) && !(error instanceof TimeoutError)) throw error
}

/** The codes of refusals for words and values that have no place. */
const UNPLACED = ['unknown-command', 'unknown-form', 'unknown-option', 'left-over', 'mixed', 'which']

/**
 * Whether a command was only refused for words that have no place, so that it may make sense as a sentence. It wasn't if the refusal has
 * likely values or several readings to offer.
 */
export const isAboutWords = ({ code, choices, likely }: Refusal): boolean =>
  UNPLACED.includes(code) && choices.length <= 1 && likely.length === 0
