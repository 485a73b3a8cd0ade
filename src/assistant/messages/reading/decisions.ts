// Keeps each decision with whoever made it. A later one stands beside it, and never takes its place.

import { randomUUID } from 'node:crypto'
import { NOTES } from '../../../features/record/entry-kinds.ts'
import type { ReadEntry, Said } from './items.ts'
import type { Material } from './material.ts'
import { itemToProposal } from './message-items.ts'

/** The first message is often the question that it settles. */
function statementsOf({ sources }: ReadEntry): readonly Said[] {
  const statements = sources.filter((each) => !each.text.trim().endsWith('?'))
  return statements.length > 0 ? statements : sources
}

/** An objection has the words of what it objects to, so an entry that rests on several people's messages is nobody's, unless one of them only agrees. */
function withAuthor(entry: ReadEntry): ReadEntry {
  const statements = statementsOf(entry).toSorted((a, b) => a.at - b.at)
  const last = statements.at(-1)
  if (!entry.isWorded || !last) return entry
  const authors = [...new Set(statements.map(({ author }) => author))]
  // A decision names those who have agreed.
  const [author = '', rival] = authors[1] ? authors.filter((each) => !entry.text.includes(each)) : authors
  return { ...entry, author: rival ? '' : author, link: last.link, at: last.at }
}

/** What a change to a known decision becomes. If the model has only dropped that, the message that reverses it is quoted. */
function laterDecision(entry: ReadEntry, known: ReadEntry, all: readonly ReadEntry[], material: Material): ReadEntry[] {
  const sources = entry.sources.filter((each) => material.items.indexOf(each) >= material.earlier)
  const message = sources.at(-1)
  if (!message) return []
  const later = { ...entry, id: randomUUID(), kind: 'decision' as const, isDropped: false, sources }
  if (entry.text !== known.text) return [withAuthor(later)]
  const isTold = all.some((other) => other !== entry && other.kind === 'decision' && other.sources.includes(message))
  if (!entry.isDropped || isTold) return []
  return [{ ...later, ...itemToProposal(message, 'decision', material.clock.zone), isWorded: false }]
}

export const withDecisionsKept = (entries: readonly ReadEntry[], material: Material): ReadEntry[] =>
  entries.flatMap((entry) => {
    const known = material.entries.find(({ id }) => id === entry.id)
    if (known?.kind === 'decision') return laterDecision(entry, known, entries, material)
    return NOTES.includes(entry.kind) ? withAuthor(entry) : entry
  })
