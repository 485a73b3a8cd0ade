// Names a service that a report lists beside an SLO, if it has none itself. Nothing would be counted for it.

import type { Context } from '../../../core/context.ts'
import { caveat, type Part } from '../../../core/reply.ts'
import { openReader } from '../../../features/record/reader.ts'
import { quoted } from '../../../lib/refusal.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { findName } from '../../../values/slo-names.ts'

const PLURAL_VERBS = ['are', 'were', 'both', 'went', 'have', 'had']

/** For "orders and mail are down", where only one of the two is saved. */
export async function otherServiceCaveat(text: string, context: Context): Promise<Part | undefined> {
  const said = words(text)
  const at = said.findIndex((word, nth) => word === 'and' && PLURAL_VERBS.includes(said[nth + 2] ?? ''))
  if (at < 1) return undefined
  const { slos } = await openReader(context)
  const pair = [said[at - 1] ?? '', said[at + 1] ?? '']
  const isSaved = (word: string): boolean =>
    slos.some(({ name }) => words(name).includes(word)) || findName(word, slos) !== undefined
  const [other, second] = pair.filter((word) => !isSaved(word))
  return caveat(
    other && !second && !isStop(other) && `I know of no SLO called ${quoted(other)}, so I count nothing for that.`,
  )
}
