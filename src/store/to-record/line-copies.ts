// Finds the lines that several teams' watches have each taken from one message. One of them stays, and belongs to all those teams.

import { wordsIn } from '../entry-sources.ts'
import { matchCopies } from './action-copies.ts'
import { isReadLine, messagesOf } from './old-sources.ts'
import type { ReviewLine } from './old-tables.ts'

/** Two lines can only become one if they agree in all of this, so that no team loses a change. */
function stateOf(line: ReviewLine): string {
  const { kind, happenedAt, role, done, owner, due, ticket } = line
  return JSON.stringify([kind, happenedAt, role, done, owner, due, ticket, messagesOf(line)])
}

/** Each team may have another wording of an action. It's only shown to the others if the watched channel could read it too. */
function areCopies(one: ReviewLine, other: ReviewLine, sameActions: readonly ReviewLine[]): boolean {
  if (one.place === other.place || stateOf(one) !== stateOf(other)) return false
  const isReadAlike = one.sharedWith === other.sharedWith
  if (isReadAlike && wordsIn(one.text).join() === wordsIn(other.text).join()) return true
  // A team that has reworded its copy keeps that.
  return (
    Boolean(one.sharedWith) && sameActions.includes(other) && (isReadAlike || (!other.sharedWith && isReadLine(other)))
  )
}

/**
 * Returns each line that stays, with its copies.
 * @param lines of one review
 */
export function withCopies(lines: readonly ReviewLine[]): Map<ReviewLine, ReviewLine[]> {
  const watched = lines.filter((line) => !line.removed && !line.privateTo && messagesOf(line).length > 0)
  const sameActionsAs = matchCopies(watched.filter(({ kind }) => kind === 'action'))
  const kept = new Map(lines.map((line): [ReviewLine, ReviewLine[]] => [line, []]))
  for (const line of watched) {
    if (!kept.has(line)) continue
    const sameActions = sameActionsAs(line)
    const alike = watched.filter((other) => kept.get(other)?.length === 0 && areCopies(line, other, sameActions))
    const copies = [...new Map(alike.map((copy) => [copy.place, copy])).values()]
    kept.set(line, copies)
    for (const copy of copies) kept.delete(copy)
  }
  return kept
}
