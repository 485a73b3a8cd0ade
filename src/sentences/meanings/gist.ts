// Tells what kind of question the assistant is about to get, so that Nines needn't take the model's word for it.
//
// This folder has the learned weights for what a message in a review means. For example, "can we ship?" asks about deploying.

import { words } from '../../lib/search/words.ts'
import { scan } from '../../values/scan/scan.ts'
import { ASKS } from '../trouble/cues.ts'
import { asksOfReview, chanceOfMeaning, isAsk, MEANINGS, meaningsOf, surelyMeans, WHAT_IFS } from './review.ts'

const SURELY_GENERAL = 0.95

/** Leave to deploy is asked for what's to come, and these begin a question on what has happened. */
const LOOKING_BACK = ['did', 'has', 'had', 'was', 'were', 'who']

const meansToDeploy = (sentence: string): boolean =>
  !LOOKING_BACK.includes(words(sentence.toLowerCase())[0] ?? '') && meaningsOf(sentence)[0].meaning === 'deploy'

/** Any sentence may be the question, and a reason behind it would drown it out. */
export const asksToDeploy = (text: string): boolean =>
  [text, ...text.split(/(?<=[.!?])\s+/).slice(0, 10)].some(meansToDeploy)

/** "Is it all pods" asks without a question mark, but "will add a probe" and "is fine now" have only lost their subject. */
const opensAsQuestion = (text: string): boolean =>
  ASKS.test(text) &&
  chanceOfMeaning(text, ['outage', 'start', 'end', 'share', 'event', 'cause', 'fix', 'action']) < 0.5

/** One clause without a figure, which asks something. */
export const onlyAsks = (text: string): boolean =>
  !/\d|[\n,.;:!?]\s*\S/.test(text) && (asksOfReview(text) || opensAsQuestion(text))

const QUESTIONS = [...MEANINGS.filter(isAsk), ...WHAT_IFS, 'term', 'sum', 'elsewhere'] as const

const clausesOf = (text: string): string[] => text.split(/[\n,.;!?]/, 10)

/** A clause such as "close action 2" may want something saved, whatever the rest asks for. */
const mayWantChange = (text: string): boolean =>
  clausesOf(text).some((clause) => chanceOfMeaning(clause, ['change', 'ledger', 'action']) > 0.5)

export const isMereQuestion = (text: string): boolean => surelyMeans(text, ...QUESTIONS) && !mayWantChange(text)

const ORDERING = new Set(
  words('please pls can could would you now write draft prepare do put together up this it as a the post'),
)

/** The weights can't tell "draft the postmortem" from "skip the postmortem", but the words before it can. */
function ordersPostmortem(text: string): boolean {
  const said = words(text.toLowerCase())
  const at = said.findIndex((word) => word.endsWith('mortem'))
  return at >= 0 && said.slice(0, at).every((word) => ORDERING.has(word)) && surelyMeans(text, 'postmortem')
}

/** The reader of the draft that a message opens with an order for. With a number or a day, it may be another outage's. */
export function draftOrdered(text: string): 'postmortem' | 'customers' | undefined {
  if (scan(text).length > 0 || mayWantChange(text)) return undefined
  if (text.includes('mortem')) return ordersPostmortem(text) ? 'postmortem' : undefined
  const [opening = ''] = clausesOf(text)
  return surelyMeans(text, 'customers') && surelyMeans(opening, 'customers') ? 'customers' : undefined
}

/** Whether it only asks what a term means, or how something works. */
export const isGeneralQuestion = (text: string): boolean => chanceOfMeaning(text, ['term']) >= SURELY_GENERAL
