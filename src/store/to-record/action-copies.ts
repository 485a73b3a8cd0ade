// Tells which actions are the same: the watches of several teams have each read them from one message.

import { sourcesOf, wordKey, wordsIn } from '../entry-sources.ts'
import { messageKey, messagesOf } from './old-sources.ts'
import type { ReviewLine } from './old-tables.ts'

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
export function matchCopies(actions: readonly ReviewLine[]): (action: ReviewLine) => ReviewLine[] {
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
