// Tells a question about an outage from the report of one, which a language model may mix up.

import { isOpen } from '../../features/record/size.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { valuesInMessage } from '../../values/messages.ts'
import { scan } from '../../values/scan/scan.ts'
import { speaksOfDeploying } from '../verdict.ts'
import type { Findings, ReadOutage, Said } from './reading/items.ts'

const ONE_QUESTION = /^[^,;:.!?\n]+\?+$/
/** It takes the outage as known, as "the 2 April outage" and "Monday's incident" do. */
const REFERENCE = /\b(?:the|that|our|\w+['’]s)(?: [\w-]+){0,4}? (?:outage|incident|downtime)s?\b/gi

/** One question without a time, a length, an impact or a count has nothing to keep. */
export const isBareQuestion = (text: string): boolean =>
  /^(?:[^.!\n]|\.\d)*\?$/.test(text) && valuesInMessage(text).length === 0

/** It only offers a choice, as "500s or 503s?" does, so its status codes report no new trouble. */
export function onlyAsksWhich(text: string): boolean {
  const all = words(text)
  const [one = '', joint, other = ''] = all.slice(-3)
  const isChoice = joint === 'or' && [one, other].every((word) => /\d/.test(word))
  return isChoice && isBareQuestion(text) && all.slice(0, -3).every(isStop)
}

/** Whether a message only asks about an outage, and says no more of it than its day. Before a deploy, even that counts. */
function onlyAsks(text: string, tellsOfTrouble: (text: string) => boolean): boolean {
  const rest = text.replace(REFERENCE, ' ')
  if (!ONE_QUESTION.test(text.trim()) || rest === text || tellsOfTrouble(rest) || speaksOfDeploying(text)) return false
  return scan(text).every(({ kind }) => kind === 'day' || kind === 'period')
}

/** The model has found that it's still going on, or has quoted words for its size. */
const saysMore = ({ phases, inWords = [] }: ReadOutage): boolean => phases.some(isOpen) || inWords.length > 0

/** Leaves out the outages that only rest on such a question to Nines. */
export function withoutAskedAbout(
  read: Findings,
  isDirect: (message: Said) => boolean,
  tellsOfTrouble: (text: string) => boolean,
): Findings {
  const isQuestion = (message: Said): boolean =>
    (message.isToNines === true || isDirect(message)) && onlyAsks(message.text, tellsOfTrouble)
  return { ...read, outages: read.outages.filter((each) => saysMore(each) || !each.sources.every(isQuestion)) }
}
