// Creates the search index of documents, and says how much of the heap it may take.

import { getHeapStatistics } from 'node:v8'
import { SearchIndex } from '../../lib/search/search-index.ts'
import { termsOf } from '../../lib/search/terms.ts'
import type { Document } from './document.ts'
import { barePath } from './formats.ts'
import { fieldsOf } from './front-matter.ts'
import { identifierTerms } from './identifiers.ts'

/** What the rest of the bot needs, with V8's space for young objects. */
const RESERVED_BYTES = 270e6
const LEAST_BYTES = 10e6

/** How much of the heap one source of documents may fill, as a share of what the rest of the bot leaves. */
export const heapShare = (share: number): number =>
  Math.floor(Math.max(LEAST_BYTES, share * (getHeapStatistics().heap_size_limit - RESERVED_BYTES)))

/** What a reply says if an index lacks some of its documents. */
export const STILL_READING = "I'm still reading your documents, so ask again in a minute for more."
export const NO_ROOM = 'There are more documents than I have room for, so I only searched some of them.'
export const SOME_SKIPPED = "I couldn't read some files in the folder of documents, so I haven't searched those."

/** What a document is called: its title, its path, and the aliases and tags in its front matter. */
export const namesOf = ({ title, path, frontMatter }: Document): string =>
  [title, barePath(path), ...fieldsOf(frontMatter, 'aliases')].join('\n')

/** A document's names count twice. */
export function createDocumentIndex(): SearchIndex<Document> {
  return new SearchIndex((document) => {
    const names = namesOf(document)
    const all = [names, names, ...fieldsOf(document.frontMatter, 'owner'), document.text].join('\n')
    return termsOf(all).concat(identifierTerms(all))
  })
}
