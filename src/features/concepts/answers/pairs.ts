// Says how two entries differ and which of them to choose, and gives the passages of one entry or a pair.

import { compact, plain, type Text } from '../../../core/reply.ts'
import type { Library, LibraryEntry, WrittenAnswer } from '../../../core/services/library.ts'
import type { Pair } from '../content/entry.ts'
import { firstOf, joinTexts, nameOf, type Passage, passageKey, passagesOf, useWhen } from './passages.ts'
import { parseQuestion } from './question.ts'

function meaningOf(entry: LibraryEntry): Text {
  if (entry.type === 'topic') return entry.covers.length > 0 ? entry.covers : [plain(entry.line)]
  return entry.isShort ? joinTexts([entry.definition, entry.why]) : entry.definition
}

/** A line for each entry, with its name and what it means. */
export const meaningsOf = (entries: readonly LibraryEntry[]): Text =>
  joinTexts(
    entries.map((entry) => [...nameOf(entry), ...meaningOf(entry)]),
    '\n',
  )

/** Says how two entries differ: from their written comparison, or else a written question that names both, or else by both definitions. */
export function differenceOf(pair: Pair, library: Library): Text {
  const comparesBoth = ({ question }: WrittenAnswer): boolean => {
    const named = library.namesIn(question).map(({ id }) => id)
    // Running text only names concepts.
    const isNamed = ({ type, id, title }: LibraryEntry): boolean =>
      type === 'topic' ? question.toLowerCase().includes(title.toLowerCase()) : named.includes(id)
    return parseQuestion(question).aspect === 'difference' && pair.every(isNamed)
  }
  return (
    library.comparison(pair[0].id, pair[1].id)?.difference ??
    pair.flatMap(({ questions }) => questions).find(comparesBoth)?.answer ??
    meaningsOf(pair)
  )
}

/** The two passages that compare a pair: how they differ, and when to choose which. */
function passagesOfPair(entries: Pair, library: Library): Passage[] {
  const written = library.comparison(entries[0].id, entries[1].id)
  const uses = entries.flatMap((entry) =>
    entry.type === 'concept' && entry.useWhen.length > 0 ? [[...nameOf(entry), ...useWhen(entry)]] : [],
  )
  const difference = differenceOf(entries, library)
  const choice = written ? firstOf(written.choose) : joinTexts(uses, '\n')
  const passages: Passage[] = [
    { entries, section: 'difference', place: 0, lead: '', text: difference },
    { entries, section: 'choose', place: 0, lead: '', text: choice },
  ]
  return passages.filter(({ text }) => text.length > 0)
}

/** The passages of one entry, or those that compare two. */
export function passagesAbout([a, b]: readonly LibraryEntry[], library: Library): readonly Passage[] {
  if (a && b) return passagesOfPair([a, b], library)
  return a ? passagesOf(a) : []
}

/** Finds a passage again by its `passageKey`, such as "quorum/how/0" or "rto/rpo/difference/0". */
export function passageByKey(key: string, library: Library): Passage | undefined {
  const ids = key.split('/').slice(0, -2)
  const entries = ids.flatMap((id) => library.entry(id) ?? [])
  // A topic may have a concept's id.
  const topic = ids.length === 1 ? library.topic(ids.join()) : undefined
  return [entries, compact([topic])]
    .flatMap((subject) => passagesAbout(subject, library))
    .find((passage) => passageKey(passage) === key)
}
