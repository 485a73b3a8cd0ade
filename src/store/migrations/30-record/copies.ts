// Finds the lines that several teams' watches have each taken from one message. One of them stays, and belongs to all those teams.

import { type EntrySource, entryDigest, readingOf, sourcesOf, wordKey, wordsIn } from '../../entries.ts'
import type { ReviewLine } from './old.ts'

/** Whether a line is as a reading has left it. */
const isReadLine = (line: ReviewLine): boolean => readingOf(line).digest === entryDigest(line)

/** Each team's watch has the same key for a message. */
const messageKey = ({ place, at }: EntrySource): string => `${place} ${at}`

export const messagesOf = (line: ReviewLine): string[] =>
  sourcesOf(line).flatMap((source) => (source.place ? messageKey(source) : []))

// Tells which actions are the same: the watches of several teams have each read them from one message.

/** One word in common, such as "alert", says too little. */
const FEWEST_WORDS = 2

/** The action's words that this message has. Those that a person has taken out since don't count. */
function wordsFrom(message: string, action: ReviewLine): string[] {
  const own = wordsIn(action.text).map(wordKey)
  const { words = [] } = sourcesOf(action).find((source) => messageKey(source) === message) ?? {}
  return words.filter((word) => own.includes(word))
}

/** How alike two actions of one message are, from 0 to 2. A model words an action anew for each team, but mostly keeps the message's nouns. */
function likeness(one: ReviewLine, other: ReviewLine, message: string): number {
  if (wordsIn(one.text).join() === wordsIn(other.text).join()) return 2
  const [fewer = [], more = []] = [wordsFrom(message, one), wordsFrom(message, other)].sort(
    (a, b) => a.length - b.length,
  )
  return fewer.length >= FEWEST_WORDS && fewer.every((word) => more.includes(word)) ? fewer.length / more.length : 0
}

/** Returns a function that gives an action's copies among these. Two are copies if each is the other's only best match in its channel. */
function matchCopies(actions: readonly ReviewLine[]): (action: ReviewLine) => ReviewLine[] {
  const told = actions.flatMap((action) =>
    messagesOf(action).map((message) => ({ action, message, key: `${message} ${action.owner?.toLowerCase() ?? ''}` })),
  )
  const byKey = Map.groupBy(told, ({ key }) => key)
  const byAction = Map.groupBy(told, ({ action }) => action)
  function bestMatches(action: ReviewLine): ReviewLine[] {
    const scored = (byAction.get(action) ?? [])
      .flatMap(({ key }) => byKey.get(key) ?? [])
      .filter(({ action: other }) => other.place !== action.place)
      .map(({ action: other, message }) => ({ other, score: likeness(action, other, message) }))
      .filter(({ score }) => score > 0)
    return [...Map.groupBy(scored, ({ other }) => other.place).values()].flatMap((ofTeam) => {
      const top = Math.max(...ofTeam.map(({ score }) => score))
      const best = [...new Set(ofTeam.flatMap(({ other, score }) => (score === top ? other : [])))]
      return best.length === 1 ? best : []
    })
  }
  return (action) => bestMatches(action).filter((other) => bestMatches(other).includes(action))
}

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
