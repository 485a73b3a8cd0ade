// Caches the indexes of uploaded and published documents.
//
// Every search lists the rows first, so no replica quotes a text that is gone. An index only holds documents of one audience, because
// even how rare a word is would tell of the others.

import { setImmediate } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import type { IndexOfRows } from '../../core/services/documents.ts'
import { createQueue } from '../../lib/runtime/queue.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import type { SearchIndex } from '../../lib/search/search-index.ts'
import type { ListedDocument } from '../../store/document-rows.ts'
import type { Document } from './document.ts'
import { splitFrontMatter } from './front-matter.ts'
import { storedDocuments } from './queries.ts'
import { createDocumentIndex, heapShare, NO_ROOM, STILL_READING } from './search-index.ts'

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

export function createStoredIndexes(): IndexOfRows {
  const mostBytes = heapShare(0.25)
  const cache = new LRUCache<string, Cached>({ maxSize: mostBytes + 1, ttl: UNUSED_MS, ttlAutopurge: true })
  const inOrder = createQueue()

  async function update(...[key, rows, audience, store]: Parameters<IndexOfRows>): Promise<void> {
    const { index, refused } = cache.get(key) ?? { index: createDocumentIndex(), refused: new Set<string>() }
    // The cache only takes a new size with a new value.
    const keep = () => cache.set(key, { index, refused }, { size: index.bytes + 1 })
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
    keep()
    const missing = rows.filter(({ id, digest }) => !index.items.has(id) && !refused.has(digest))
    while (missing.length > 0) {
      const batch = new Map(missing.splice(0, TEXTS_A_QUERY).map((row) => [row.id, row]))
      for (const { id, digest, text } of await store.use(storedDocuments).texts(audience, [...batch.keys()])) {
        const row = batch.get(id)
        if (row?.digest === digest && !index.put(storedDocument(row, text), mostBytes)) refused.add(digest)
        keep()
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
