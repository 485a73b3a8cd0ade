// Tells whether a statement says that an outage isn't over, whatever else it says. Such words mustn't end as an entry of a review.

import { words } from '../../lib/search/words.ts'
import { hasOtherTopic } from '../../values/outage/vocabulary.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import { valuesIn } from '../../values/values.ts'
import { DOWN, FUTURE, PAST, WHAT_IF } from './cues.ts'
import { clausesOf } from './edges.ts'

const DENIALS = wordSet('not never isn aren hasn haven')
const OVER = wordSet('fixed recovered resolved back')
/** They say nothing of what a clause is about. */
const ASIDE = wordSet('yet happening')

function clauseSaysSo(clause: string): boolean {
  const said = words(clause)
  const subject = said.filter((word) => !DENIALS.has(word) && !ASIDE.has(word)).join(' ')
  const isOfOtherTime = PAST.test(clause) || FUTURE.test(clause) || valuesIn(clause).length > 0
  if (isOfOtherTime || clause.includes('?') || hasOtherTopic(subject)) return false
  if (said.some((word) => DENIALS.has(word))) return said.some((word) => OVER.has(word))
  const { start, end, still } = cuesOf(clause)
  const isBack = said.includes('again') && end < END.better
  const isOfNow = said.includes('is') || said.includes('are') || clause.includes("'s ")
  return isOfNow && (DOWN.test(clause) || isBack || (still && start >= START.fault))
}

/** Only its last clause counts, since "it's down, we roll back, it recovers" tells a story. */
export const saysNotOver = (stated: string): boolean =>
  !WHAT_IF.test(stated) && clauseSaysSo(clausesOf(stated).at(-1) ?? '')
