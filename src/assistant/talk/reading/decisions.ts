// Keeps each decision with whoever made it. A later one stands beside it, and never takes its place.

import { randomUUID } from 'node:crypto'
import { NOTES } from '../../../features/record/line-kinds.ts'
import type { Said, TalkLine } from './items.ts'
import type { Material } from './material.ts'
import { itemToProposal } from './message-items.ts'

/** The first message is often the question that it settles. */
function statementsOf({ sources }: TalkLine): readonly Said[] {
  const statements = sources.filter((each) => !each.text.trim().endsWith('?'))
  return statements.length > 0 ? statements : sources
}

/** An objection has the words of what it objects to, so a line that rests on several people's messages is nobody's, unless one of them only agrees. */
function withAuthor(line: TalkLine): TalkLine {
  const statements = statementsOf(line).toSorted((a, b) => a.at - b.at)
  const last = statements.at(-1)
  if (!line.isWorded || !last) return line
  const authors = [...new Set(statements.map(({ author }) => author))]
  // A decision names those who have agreed.
  const [author = '', rival] = authors[1] ? authors.filter((each) => !line.text.includes(each)) : authors
  return { ...line, author: rival ? '' : author, link: last.link, at: last.at }
}

/** What a change to a known decision becomes. If the model has only dropped that, the message that reverses it is quoted. */
function laterDecision(line: TalkLine, known: TalkLine, all: readonly TalkLine[], material: Material): TalkLine[] {
  const sources = line.sources.filter((each) => material.items.indexOf(each) >= material.earlier)
  const message = sources.at(-1)
  if (!message) return []
  const later = { ...line, id: randomUUID(), kind: 'decision' as const, isDropped: false, sources }
  if (line.text !== known.text) return [withAuthor(later)]
  const isTold = all.some((other) => other !== line && other.kind === 'decision' && other.sources.includes(message))
  if (!line.isDropped || isTold) return []
  return [{ ...later, ...itemToProposal(message, 'decision', material.clock.zone), isWorded: false }]
}

export const withDecisionsKept = (lines: readonly TalkLine[], material: Material): TalkLine[] =>
  lines.flatMap((line) => {
    const known = material.lines.find(({ id }) => id === line.id)
    if (known?.kind === 'decision') return laterDecision(line, known, lines, material)
    return NOTES.includes(line.kind) ? withAuthor(line) : line
  })
