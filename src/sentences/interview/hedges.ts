// Finds the words that weaken a statement: a cause that is only suspected, a fix that was in vain, and an "all" that isn't 100%.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { hasTime, isShare, valuesIn, withoutDenied } from '../../values/values.ts'
import { surelyMeans } from '../meanings/review.ts'
import { clausesOf } from '../trouble/edges.ts'

/** With one of these, a cause is only suspected, or has been ruled out. The learned weights don't tell those from real ones. */
const HEDGES = wordSet(
  "thought think thinks suspect suspected suspicion assumed blamed doubt guess theory hypothesis probably maybe might perhaps possibly initially first ruled not wasn't wasnt herring unrelated unknown unclear",
)

export const isHedged = (text: string): boolean => words(text).some((word) => HEDGES.has(word))

/** Whether it says that something didn't help. */
export const wasInVain = hasAnyOf(
  `worse, slower, sadly, unfortunately, in vain, no luck, no joy, no effect, no change, no difference, no dice, did nothing, didn t help, didnt help,
  did not help, didn t work, didnt work, did not work, didn t do, didn t fix, didnt fix`,
)

const ALL = wordSet('all every everything everyone everybody full fully total totally complete completely whole')
const LESS = wordSet('not t wasnt werent didnt almost nearly hardly')
/** In words: "it didn't really hit everybody". */
const REACH = 3

/** Whether a clause weakens an "all", as "not all" and "nearly everybody" do. "Couldn't pay at all" doesn't. */
export function deniesAll(clause: string): boolean {
  const tokens = words(clause)
  const isWeakened = (at: number): boolean => tokens.slice(Math.max(0, at - REACH), at).some((word) => LESS.has(word))
  return tokens.some((word, at) => ALL.has(word) && tokens[at - 1] !== 'at' && isWeakened(at))
}

const namesPart = hasAnyOf(
  'some, most, mostly, many, a few, part, partly, partial, the rest, others, except, only, fine, unaffected, was ok, were ok',
)

/** Whether a clause says that only some were hit. A cause may have "some" too, and "fine again at 2" is the end. */
function tellsOfPart(clause: string): boolean {
  const isPart = namesPart(clause) || valuesIn(withoutDenied(clause)).some(isShare)
  return isPart && !hasTime(clause) && !surelyMeans(clause, 'cause', 'fix', 'action', 'end')
}

export const mayBeLessThanAll = (message: string): boolean =>
  clausesOf(message).some((clause) => deniesAll(clause) || tellsOfPart(clause))
