// A term: the name of an entry, a mistyped name, two names to compare, or plain words about a symptom.

import type { Services } from '../../core/context.ts'
import type { OptionKind } from '../../core/option.ts'
import { termOf } from './calls.ts'
import { MOST_COMPARED } from './cards.ts'
import type { LibraryEntry } from './content/entry.ts'
import type { LookupResult } from './lookup.ts'

export const term: OptionKind<LookupResult> = {
  name: 'term',
  expects: 'a term, two terms to compare, or what you are seeing',
  example: '/concept split brain',
  rest: true,
  read: (text, { library }) => library.look(text.split(BESIDE, 1).join()),
  suggest(typed, { library }) {
    const asked = / (?:vs|or|and) /i.test(typed) ? library.look(typed) : undefined
    const compared =
      asked?.type === 'pair' ? asked.pair : asked?.type === 'several' && asked.entries.slice(0, MOST_COMPARED)
    if (compared)
      return [{ label: compared.map(({ title }) => title).join(' vs '), value: compared.map(termOf).join(' vs ') }]
    return library.complete(typed, 25).map((entry) => ({ label: labelOf(entry, library), value: termOf(entry) }))
  },
}

/** Means the same as the value: what comes back of a completion may be its label. */
function labelOf(entry: LibraryEntry, library: Pick<Services['library'], 'topic'>): string {
  if (entry.type === 'topic') return `Topic: ${entry.title}`
  const topic = library.topic(entry.topic)?.title ?? entry.topic
  return topic === entry.title ? entry.title : `${entry.title}${BESIDE}${topic}`
}
const BESIDE = ' · '
