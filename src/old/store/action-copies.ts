// Finds the copies of an action: what the watches of several teams have each read from one message. They stay rows of their own channels.

import { isFromWatch, messagesOf, sourcesOf } from '../../store/line-sources.ts'
import type { Db, ReviewLine } from '../../store/schema.ts'
import { table } from '../../store/table.ts'
import { matchCopies } from '../../store/to-record/action-copies.ts'

/** Keeps the first copy of each action, or that of the channel `here`. */
export function withoutCopies(actions: readonly ReviewLine[], here?: string): ReviewLine[] {
  const copiesOf = matchCopies(actions)
  const copies = new Set<ReviewLine>()
  for (const action of actions.toSorted((a, b) => Number(b.place === here) - Number(a.place === here)))
    if (!copies.has(action)) for (const copy of copiesOf(action)) copies.add(copy)
  return actions.filter((action) => !copies.has(action))
}

/** The actions of any team that a watch took from one of this action's messages, apart from itself. */
export async function findFromSameMessage(db: Db, action: ReviewLine): Promise<ReviewLine[]> {
  const messages = messagesOf(action)
  if (messages.length === 0) return []
  const times = sourcesOf(action).map(({ at }) => `%"at":${at},%`)
  const found = await table(db, 'reviewLines')
    .select({ workspace: action.workspace, kind: 'action', removed: 0 })
    .where(isFromWatch)
    .where((eb) => eb.or(times.map((time) => eb('reading', 'like', time))))
    .execute()
  return found.filter((other) => other.id !== action.id && messagesOf(other).some((each) => messages.includes(each)))
}

export const findCopies = async (db: Db, action: ReviewLine): Promise<ReviewLine[]> =>
  action.owner ? matchCopies([action, ...(await findFromSameMessage(db, action))])(action) : []
