// Says how two entries differ, and which of them to choose.

import { plain, type Text } from '../../core/reply.ts'
import type { WrittenAnswer } from '../../core/services/entry.ts'
import type { LibraryEntry } from './content/entry.ts'
import type { Library } from './library.ts'
import { firstOf, nameOf, type Passage, passagesOf, type Section, useWhen } from './passages.ts'
import { parseQuestion } from './question.ts'
import { joinTexts } from './sentences.ts'

function meaningOf(entry: LibraryEntry): Text {
  if (entry.type === 'concept') return entry.isShort ? joinTexts([entry.definition, entry.why]) : entry.definition
  return entry.covers.length > 0 ? entry.covers : [plain(entry.line)]
}

export const meaningsOf = (entries: readonly LibraryEntry[]): Text =>
  joinTexts(
    entries.map((entry) => [...nameOf(entry), ...meaningOf(entry)]),
    '\n',
  )

/** From their comparison, or else from a written question of either. Both definitions, if nobody has written down the difference. */
export function differenceOf(pair: readonly [LibraryEntry, LibraryEntry], library: Library): Text {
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

function passagesOfPair(entries: readonly [LibraryEntry, LibraryEntry], library: Library): Passage[] {
  const written = library.comparison(entries[0].id, entries[1].id)
  const uses = entries.flatMap((entry) =>
    entry.type === 'concept' && entry.useWhen.length > 0 ? [[...nameOf(entry), ...useWhen(entry)]] : [],
  )
  const passages: Passage[] = [
    { entries, section: 'difference', place: 0, lead: '', text: differenceOf(entries, library) },
    { entries, section: 'choose', place: 0, lead: '', text: written ? firstOf(written.choose) : joinTexts(uses, '\n') },
  ]
  return passages.filter(({ text }) => text.length > 0)
}

/** The passages of one entry, or those that compare two. */
export function passagesAbout([a, b]: readonly LibraryEntry[], library: Library): readonly Passage[] {
  if (a && b) return passagesOfPair([a, b], library)
  return a ? passagesOf(a) : []
}

export const sectionOf = (entry: LibraryEntry, name: Section, library: Library): Passage[] =>
  passagesAbout([entry], library).filter(({ section }) => section === name)
