// Tells a cause that is only suspected, and a fix that didn't help.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'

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
