// Notes which message gave an entry which of its words, so that the entry can go when they do.

import { isStop } from '../../../lib/search/words.ts'
import { wordKey, wordsIn } from '../../../store/entry-sources.ts'
import { isSameWord } from '../../check/said.ts'
import type { Said } from './items.ts'

const wordsOf = (text: string): string[] => [...new Set(wordsIn(text))].filter((word) => !isStop(word))

/** The keys of the entry's words that a text has. */
export function wordsFrom(text: string, entry: { readonly text: string }): string[] {
  const there = wordsOf(text)
  return wordsOf(entry.text)
    .filter((word) => there.some((each) => isSameWord(word, each)))
    .map(wordKey)
}

/** The model names no messages for a title. So it also rests on each watched one that is the first to have another of its words. */
export function findTitleSources(title: string, named: readonly Said[], all: readonly Said[]): Said[] {
  const keysOf = ({ text, body = text }: Said): string[] => wordsFrom(body, { text: title })
  const known = new Set(named.flatMap(keysOf))
  return all.filter((message) => {
    const added = message.in ? keysOf(message).filter((key) => !known.has(key)) : []
    for (const key of added) known.add(key)
    return added.length > 0
  })
}
