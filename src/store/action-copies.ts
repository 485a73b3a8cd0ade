// Copies of an action: what the watches of several teams have each read from one message. They stay rows of their own channels.

import { mention } from '../format/mentions.ts'
import { isFromWatch, messagesOf } from './line-sources.ts'
import type { storedReviews } from './reviews.ts'
import { nextRevisionColumns } from './revisions.ts'
import type { Db, ReviewLine } from './schema.ts'
import { table } from './table.ts'

const wordsOf = ({ text }: ReviewLine): string =>
  text
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join(' ') ?? ''

/** Two actions with a key in common are copies, if their channels differ. Any other wording or owner keeps them apart. */
const keysOf = (action: ReviewLine): string[] =>
  messagesOf(action).map((message) => JSON.stringify([message, action.owner?.toLowerCase() ?? '', wordsOf(action)]))

const areCopies = (one: ReviewLine, other: ReviewLine): boolean =>
  one.place !== other.place && keysOf(one).some((key) => keysOf(other).includes(key))

/** Keeps the first copy of each action, or that of the channel `here`. */
export function withoutCopies(actions: readonly ReviewLine[], here?: string): ReviewLine[] {
  const kept = new Map<string, ReviewLine>()
  const copies = new Set<ReviewLine>()
  for (const action of actions.toSorted((a, b) => Number(b.place === here) - Number(a.place === here))) {
    const keys = keysOf(action)
    if (keys.some((key) => (kept.get(key) ?? action).place !== action.place)) copies.add(action)
    else for (const key of keys) kept.set(key, action)
  }
  return actions.filter((action) => !copies.has(action))
}

export async function findCopies(db: Db, action: ReviewLine): Promise<ReviewLine[]> {
  const { workspace, owner } = action
  if (!owner || messagesOf(action).length === 0) return []
  const owned = table(db, 'reviewLines').select({ workspace, kind: 'action', owner, removed: 0 }).where(isFromWatch)
  return (await owned.execute()).filter((other) => areCopies(action, other))
}

const SHARED_COLUMNS = ['done', 'due'] as const

/** The copies as they are after a change that an action's owner has made to its state or its day. */
async function followOwner(
  line: ReviewLine,
  find: (line: ReviewLine) => Promise<ReviewLine[]>,
  stored: Pick<ReturnType<typeof storedReviews>, 'find'>,
): Promise<ReviewLine[]> {
  if (line.kind !== 'action' || line.removed || line.owner !== mention(line.setBy)) return []
  const copies = await find(line)
  const [old] = copies.length > 0 ? await stored.find(line, [line.id]) : []
  return copies.flatMap((copy) => {
    const columns = SHARED_COLUMNS.filter((name) => old && old[name] !== line[name] && copy[name] !== line[name])
    const values = Object.fromEntries(columns.map((name) => [name, line[name]]))
    return columns.length > 0 ? { ...copy, ...values, setBy: line.setBy, ...nextRevisionColumns(copy, columns) } : []
  })
}

/** Makes an owner's Done or new day hold for each copy, by whichever way it's made or taken back. No other write crosses channels. */
export function reviewsWithCopies(
  reviews: ReturnType<typeof storedReviews>,
  find: (line: ReviewLine) => Promise<ReviewLine[]>,
): typeof reviews {
  return {
    ...reviews,
    async commit(writes) {
      const { lines = [] } = writes
      const copies = (await Promise.all(lines.map((line) => followOwner(line, find, reviews)))).flat()
      const others = copies.filter(({ id }) => lines.every((line) => line.id !== id))
      return reviews.commit(others.length > 0 ? { ...writes, lines: [...lines, ...others] } : writes)
    },
  }
}
