// The fields of an entry that search indexes and learns from: its names, example questions and text.

import type { Comparison } from '../../core/services/entry.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { type Elsewhere, type LibraryEntry, unmarkedText } from './content/entry.ts'
import type { Lesson } from './learned-weights.ts'

export type SearchItem = LibraryEntry | Comparison | Elsewhere

export const entryKey = (entry: SearchItem): string =>
  `${entry.type}:${entry.type === 'comparison' ? entry.pair.join(' ') : entry.id}`

/** The lines of each field of the index. */
export type Fields = Readonly<Record<'name' | 'asked' | 'words' | 'looks' | 'core' | 'body', readonly string[]>>

interface Described {
  readonly fields: Fields
  readonly lessons: readonly Omit<Lesson, 'key'>[]
}

/** A word or phrase says less than a sentence. */
const PHRASE = 0.5

export function describe(entry: SearchItem): Described {
  // The names of a comparison are those of the two that it compares.
  const [names, phrases]: [string[], readonly string[]] =
    entry.type === 'comparison' ? [[], []] : [[entry.title, entry.id, ...entry.aliases], entry.words]
  if (entry.type === 'concept') names.push(...entry.neighbours)
  const { looks = [], core = [], body = [], lessons = body } = libraryEntryFields(entry)
  return {
    fields: { name: names, asked: entry.asked, words: phrases, looks, core, body },
    lessons: [
      ...[...names, ...entry.asked, ...looks, ...core, ...lessons].map((line) => ({ line, weight: 1 })),
      ...[...phrases, ...fragmentsOf(entry.asked)].map((line) => ({ line, weight: PHRASE })),
    ],
  }
}

/** What an entry tells, by how much each part says of it. `lessons` are the sentences of the body to learn from. */
function libraryEntryFields(
  entry: SearchItem,
): Partial<Record<'looks' | 'core' | 'body' | 'lessons', readonly string[]>> {
  if (entry.type === 'elsewhere') return {}
  if (entry.type === 'comparison')
    return { core: [unmarkedText(entry.difference)], body: entry.choose.map(unmarkedText) }
  if (entry.type === 'topic')
    return { core: [entry.line, unmarkedText(entry.covers)], body: [entry.start, ...entry.mistakes].map(unmarkedText) }
  const { number, trap, how, tradeoffs, useWhen, examples, questions } = entry
  return {
    looks: entry.looksLike.map(unmarkedText),
    core: [entry.definition, entry.why].map(unmarkedText),
    body: [number, trap, ...how, ...tradeoffs, ...useWhen, ...entry.avoidWhen, ...examples].map(unmarkedText),
    lessons: [
      ...[number, trap, entry.plainWords, ...how, ...tradeoffs, ...useWhen, ...examples].map(unmarkedText),
      ...questions.map(({ question }) => question),
      ...questions.map(({ answer }) => unmarkedText(answer)),
    ],
  }
}

/** A team's entry has so few lines that they'd be learned by heart. Their pieces teach it other wordings too. */
function fragmentsOf(asked: readonly string[]): string[] {
  if (asked.length >= 10) return []
  return asked.flatMap((line) => {
    const lineWords = words(line).filter((word) => !isStop(word))
    return lineWords.slice(1).map((word, at) => `${lineWords[at]} ${word}`)
  })
}
