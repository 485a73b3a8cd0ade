// Creates the search indexes of documents within their share of the heap, and caches those of uploaded and published ones.

import { setImmediate } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import { LRUCache } from 'lru-cache'
import type { Document, IndexOfRows } from '../../core/services/documents.ts'
import { createQueue } from '../../lib/runtime/jobs.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { SearchIndex } from '../../lib/search/search-index.ts'
import { termsOf } from '../../lib/search/terms.ts'
import type { ListedDocument } from '../../store/queries/documents.ts'
import { barePath } from './document.ts'
import { fieldsOf, splitFrontMatter } from './front-matter.ts'
import { storedDocuments } from './queries.ts'
import { identifierTerms } from './query.ts'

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

/** The documents that have every one of these terms, the best first. */
export const withAllTerms = (index: SearchIndex<Document>, terms: string): Document[] =>
  index.search(terms, { combineWith: 'AND' }).flatMap(({ id }) => index.items.get(id) ?? [])

/** An empty index, in which a document's names count twice. */
export function createDocumentIndex(): SearchIndex<Document> {
  return new SearchIndex((document) => {
    const names = namesOf(document)
    const all = [names, names, ...fieldsOf(document.frontMatter, 'owner'), document.text].join('\n')
    return termsOf(all).concat(identifierTerms(all))
  })
}

/** A search waits this long for new documents, and then goes on with those that are indexed. */
const WAIT_MS = 1000
const UNUSED_MS = 24 * 60 * 60 * 1000
const TEXTS_A_QUERY = 10

/** A stored text starts with its front matter. */
export function storedDocument(row: ListedDocument, stored: string): Document {
  const { frontMatter, body } = splitFrontMatter(stored)
  return {
    id: row.id,
    digest: row.digest,
    path: row.path,
    title: row.title,
    text: body,
    frontMatter,
    date: row.date ?? undefined,
    link: row.link ?? undefined,
    incident: row.incident === null ? undefined : `${row.incidentPlace} ${row.incident}`,
    review: row.review ?? undefined,
  }
}

interface Cached {
  readonly index: SearchIndex<Document>
  /** The digests of the texts that didn't fit. */
  readonly refused: Set<string>
}

const outdatedIds = ({ items }: SearchIndex<Document>, rows: readonly ListedDocument[]): string[] => {
  const digests = new Map(rows.map(({ id, digest }) => [id, digest]))
  return [...items.values()].filter(({ id, digest }) => digests.get(id) !== digest).map(({ id }) => id)
}

/**
 * Caches the indexes of stored documents. Every search lists the rows first, so no replica quotes a text that is gone. An index only
 * holds documents of one audience, because even how rare a word is would tell of the others.
 */
export function createStoredIndexes(): IndexOfRows {
  const mostBytes = heapShare(0.25)
  const cache = new LRUCache<string, Cached>({ maxSize: mostBytes + 1, ttl: UNUSED_MS, ttlAutopurge: true })
  const inOrder = createQueue()

  async function update(...[key, rows, audience, store]: Parameters<IndexOfRows>): Promise<void> {
    const { index, refused } = cache.get(key) ?? { index: createDocumentIndex(), refused: new Set<string>() }
    // The cache only takes a new size with a new value.
    const saveWithSize = () => cache.set(key, { index, refused }, { size: index.bytes + 1 })
    for (const id of outdatedIds(index, rows)) {
      index.delete(id)
      refused.clear()
      await setImmediate()
    }
    // A document may have been logged as an incident since.
    for (const row of rows) {
      const indexed = index.items.get(row.id)
      if (!indexed) continue
      const { path, text, frontMatter } = indexed
      index.items.set(row.id, { ...storedDocument(row, ''), path, text, frontMatter })
    }
    saveWithSize()
    const missing = rows.filter(({ id, digest }) => !index.items.has(id) && !refused.has(digest))
    while (missing.length > 0) {
      const batch = new Map(missing.splice(0, TEXTS_A_QUERY).map((row) => [row.id, row]))
      for (const { id, digest, text } of await store.use(storedDocuments).texts(audience, [...batch.keys()])) {
        const row = batch.get(id)
        if (row?.digest === digest && !index.put(storedDocument(row, text), mostBytes)) refused.add(digest)
        saveWithSize()
        await setImmediate()
      }
    }
  }

  return async (key, rows, audience, store) => {
    if (rows.length === 0) {
      cache.delete(key)
      return {}
    }
    const updated = inOrder(key, () => update(key, rows, audience, store))
    await ifAnswered(updated, WAIT_MS)
    const cached = cache.get(key)
    if (!cached || outdatedIds(cached.index, rows).length > 0) return { gap: STILL_READING }
    const { index, refused } = cached
    if (index.items.size === rows.length) return { index }
    return { index, gap: refused.size > 0 ? NO_ROOM : STILL_READING }
  }
}
