// Finds a condition that a saved SLO's figure can't take, such as "during business hours".

import type { Message } from '../../../core/message.ts'
import { LEAVES_OUT } from '../../../features/budgets/typed/line.ts'
import { words } from '../../../lib/search/words.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { NAME } from '../../../values/slo-names.ts'
import { splitPeriods } from '../../../values/split-periods.ts'

/** Whatever follows one of these is a condition. */
const CONDITION_CUES = wordSet(
  'during outside including include incl count counting excluding exclude except without ignoring according',
)
/** These only begin one before a part of the week, of the users or of the downtime, or before a name such as "Frankfurt". */
const PREPOSITIONS = wordSet('for in on at with from')
const PARTS = wordSet(
  'business office working peak weekday weekdays weekend weekends night nights daytime holidays customers users tenants region regions mobile planned scheduled maintenance',
)
/** "Including this one" is about what the figure already has. */
const OF_FIGURE = wordSet(
  `${NAME} this that it those them one logged unconfirmed everything all slo sla budget record ledger prometheus you`,
)

/** @param isNamed the message names its SLO, so another name isn't a service's */
function isCondition(phrase: readonly string[], isNamed: boolean): boolean {
  const [cue = '', ...rest] = words(phrase.join(' '))
  if (!rest[0] || rest.some((word) => OF_FIGURE.has(word))) return false
  // "Without breaching" and "for maintenance" say what the budget is wanted for.
  if ((cue === 'without' && rest[0].endsWith('ing')) || (cue === 'for' && PLANNED.test(rest.join(' ')))) return false
  if (CONDITION_CUES.has(cue)) return true
  const hasName = isNamed && phrase.some((word) => /^\p{Lu}/u.test(word) && !isCommonWord(word))
  const isPurpose = cue === 'for' && ['the', 'my', 'our'].includes(rest[0])
  return PREPOSITIONS.has(cue) && (rest.some((word) => PARTS.has(word)) || (hasName && !isPurpose))
}

/** Splits a clause before each word that may begin a condition. */
function phrasesOf(clause: string): string[][] {
  const phrases: string[][] = []
  for (const word of clause.match(/\S+/g) ?? []) {
    if (CONDITION_CUES.has(word.toLowerCase()) || PREPOSITIONS.has(word.toLowerCase())) phrases.push([])
    phrases.at(-1)?.push(word)
  }
  return phrases
}

/** One with a number is left to the check for unused values. */
export function conditionIn({ masked, names }: Message): string | undefined {
  return splitPeriods(masked)
    .rest.split(/[,;?!()]/)
    .flatMap((clause) =>
      phrasesOf(clause.replace(/\.$/, ''))
        .filter((phrase) => isCondition(phrase, names.length > 0))
        .map((phrase) => phrase.join(' '))
        // Planned work is left out anyway.
        .filter((phrase) => !/\d/.test(phrase) && !(PLANNED.test(phrase) && LEAVES_OUT.test(clause))),
    )[0]
}

export const WHAT_COUNTS = 'covers the whole service at every hour that its SLO counts, and leaves out planned work.'

/** "On weekends" and "without a review" are about the deploy itself. */
export function changesCount(condition: string): boolean {
  const [cue = ''] = words(condition)
  const isOfDowntime = PLANNED.test(condition) || (LEAVES_OUT.test(cue) && TROUBLE.test(condition))
  return CONDITION_CUES.has(cue) && isOfDowntime
}
