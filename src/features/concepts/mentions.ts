// Finds the entries that a message mentions, skipping names that mean something else there.

import type { Hits, Mention, NameInText, Search } from '../../core/services/library.ts'
import { stem, words } from '../../lib/search/words.ts'
import type { Concept } from './content/entry.ts'
import type { Names } from './names.ts'

/** From these shares on a message is of another field: one with a name of ours in it, and what stands beside an ordinary word. */
const FOREIGN_NAMED = 0.35
const FOREIGN = 0.15
/** Words beside it that make an ordinary word mean its entry: about three of those that only some entries have, or some that speak for it. */
const LEAST_COMPANY = 6
const LEAST_SHARE = 0.05

export const namesIn = (list: readonly string[], concepts: ReadonlyMap<string, Concept>, names: Names): NameInText[] =>
  names.mentions(list).flatMap((mention) => {
    const entry = concepts.get(mention.id)
    if (!entry) return []
    const name = list.slice(mention.from, mention.to).join(' ')
    // A short entry has no lines from which the search could tell its meanings apart, so all forms of the word count as ordinary.
    const key = (text: string): string => (entry.isShort ? words(text).map(stem) : words(text)).join(' ')
    return [{ ...mention, entry, name, isEveryday: entry.everyday.some((each) => key(each) === key(name)) }]
  })

/**
 * A name counts unless the message is of another field as far as can be told. An ordinary word counts where another entry is named that
 * is none, or where the message is about its entry in other words and these say nothing of another field.
 */
export function mentionedIds(
  text: string,
  concepts: ReadonlyMap<string, Concept>,
  names: Names,
  search: Search,
): string[] {
  const list = words(text)
  const found = namesIn(list, concepts, names)
  const isOrdinary = ({ isEveryday }: NameInText): boolean => isEveryday
  const sure = new Set(found.filter((each) => !isOrdinary(each)).map(({ id }) => id))
  const foreign = sure.size < 2 && found.length > 0 ? search.hits(text).elsewhere : 0
  // What stands beside all ordinary names is searched once, however many there are.
  let beside: Hits | undefined
  const company = (each: NameInText): boolean => {
    beside ??= search.hits(without(list, found.filter(isOrdinary)).join(' '))
    if (beside.elsewhere >= FOREIGN) return false
    const share = beside.entries.find(({ key }) => key === `concept:${each.id}`)?.share ?? 0
    return share >= LEAST_SHARE || search.company(text, each.entry, list.slice(each.from, each.to)) >= LEAST_COMPANY
  }
  const counts = (each: NameInText): boolean => {
    // The search has no lines for a short entry, so it takes "integer overflow" for a question about programming.
    const isCause = each.entry.isShort && each.entry.kind === 'failure' && each.to - each.from > 1
    if (!isOrdinary(each)) return isCause || FOREIGN_NAMED > foreign
    const others = sure.has(each.id) ? sure.size - 1 : sure.size
    return others > 0 || company(each)
  }
  // Each name is judged once, however often it stands there.
  const judged = new Map<string, boolean>()
  return [
    ...new Set(
      found.flatMap((each) => {
        const key = `${each.id} ${each.name}`
        const known = judged.get(key) ?? counts(each)
        judged.set(key, known)
        return known ? [each.id] : []
      }),
    ),
  ]
}

const without = (list: readonly string[], mentions: readonly Mention[]): readonly string[] =>
  list.filter((_, at) => !mentions.some(({ from, to }) => from <= at && at < to))
