// Tells whether a message leaves room for less than everybody, so that a word such as "all" in it isn't 100%.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { hasTime, isShare, valuesIn, withoutDenied } from '../../values/values.ts'
import { surelyMeans } from '../meanings/review.ts'
import { clausesOf } from '../trouble/edges.ts'

const ALL = wordSet('all every everything everyone everybody full fully total totally complete completely whole')
const LESS = wordSet('not t wasnt werent didnt almost nearly hardly')
/** In words: "it didn't really hit everybody". */
const REACH = 3

/** "Not all" and "nearly everybody", but not "couldn't pay at all". */
export function deniesAll(clause: string): boolean {
  const said = words(clause)
  return said.some(
    (word, at) =>
      ALL.has(word) &&
      said[at - 1] !== 'at' &&
      said.slice(Math.max(0, at - REACH), at).some((before) => LESS.has(before)),
  )
}

const namesPart = hasAnyOf(
  'some, most, mostly, many, a few, part, partly, partial, the rest, others, except, only, fine, unaffected, was ok, were ok',
)

/** A cause may have "some" too, and "fine again at 2" is the end. */
function tellsOfPart(clause: string): boolean {
  const isPart = namesPart(clause) || valuesIn(withoutDenied(clause)).some(isShare)
  return isPart && !hasTime(clause) && !surelyMeans(clause, 'cause', 'fix', 'action', 'end')
}

export const mayBeLessThanAll = (message: string): boolean =>
  clausesOf(message).some((clause) => deniesAll(clause) || tellsOfPart(clause))
