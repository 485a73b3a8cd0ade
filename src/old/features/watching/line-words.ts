// Notes which message gave a line which of its words, so that the line can go when they do.

import type { Said } from '../../../assistant/talk/reading/items.ts'
import { distance } from '../../../format/distance.ts'
import { type LineSource, lineDigest, sourcesOf, withSources, wordKey, wordsIn } from '../../../store/line-sources.ts'
import type { CursorRow, ReviewLine } from '../../../store/schema.ts'
import { isStop } from '../../../values/scan/words.ts'

type Heard = Said & { readonly in: Pick<CursorRow, 'source' | 'thread'> }

const wordsOf = (text: string): string[] => [...new Set(wordsIn(text))].filter((word) => !isStop(word))

/** A model may change a word's ending, and an edit may fix a typo. */
function isSameWord(one: string, other: string): boolean {
  if (Math.min(one.length, other.length) < 4 || /\d/.test(one)) return one === other
  return one.startsWith(other) || other.startsWith(one) || distance(one, other, 1) <= 1
}

/** The keys of the line's words that a text has. */
export function wordsFrom(text: string, line: ReviewLine): string[] {
  const there = wordsOf(text)
  return wordsOf(line.text)
    .filter((word) => there.some((each) => isSameWord(word, each)))
    .map(wordKey)
}

function withWords(source: LineSource, line: ReviewLine, said: readonly Heard[]): LineSource {
  const parts = said.filter(({ at, author }) => at === source.at && author === source.by)
  const [first] = parts
  // The reading may have reworded the line without seeing that message again.
  if (!first) return { ...source, words: source.words?.filter((key) => wordsFrom(line.text, line).includes(key)) }
  const text = parts.map((each) => each.body ?? each.text).join('\n')
  return { ...source, place: first.in.source, thread: first.in.thread, words: wordsFrom(text, line) }
}

/** The model names no messages for a title. So they're the one that has most of its words, and others as far as they add one. */
function titleSources(title: ReviewLine, said: readonly Heard[]): LineSource[] {
  const all = said
    .map(({ at, author, editedAt }) => withWords({ at, by: author, edited: editedAt }, title, said))
    .sort((a, b) => (b.words?.length ?? 0) - (a.words?.length ?? 0))
  const firstWith = (key: string) => all.find(({ words }) => words?.includes(key)) ?? []
  return [...new Set([...all.slice(0, 1), ...wordsFrom(title.text, title).flatMap(firstWith)])]
}

/** Completes the sources of a line that a reading of these messages writes. */
export function withSourceWords(line: ReviewLine, said: readonly Heard[]): ReviewLine {
  if (line.kind === 'title' && !line.removed)
    return { ...line, reading: JSON.stringify({ digest: lineDigest(line), from: titleSources(line, said) }) }
  const sources = sourcesOf(line).map((source) => withWords(source, line, said))
  return sources.length > 0 ? withSources(line, sources) : line
}
