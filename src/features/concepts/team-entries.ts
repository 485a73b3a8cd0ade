// Turns the terms that a workspace has defined in chat into library entries, and finds them by name or by their words.

import { plain } from '../../core/reply.ts'
import { terms } from '../../lib/search/words.ts'
import type { TermRow } from '../../store/schema.ts'
import { toConcept } from './content/assemble.ts'
import type { Concept } from './content/entry.ts'
import type { Names } from './names.ts'

export const LONGEST_NAME = 40

/** Up to four words with a letter in them, and nothing that would end a sentence. */
export const isTermName = (name: string): boolean =>
  name.length <= LONGEST_NAME && /\p{L}/u.test(name) && /^[^\s,:;?!"`<>=]+(?: [^\s,:;?!"`<>=]+){0,3}$/.test(name)

/** No name holds a colon, so this id can't be another entry's. */
export const teamId = ({ key }: Pick<TermRow, 'key'>): string => `defined:${key.replaceAll(' ', '-')}`

export function teamEntry(row: TermRow): Concept {
  const lists = { aliases: [], words: [], neighbours: [], everyday: [], related: [], sources: [] }
  const front = { title: row.title, topic: 'team', kind: 'term', reviewed_on: '', volatile: false, ...lists }
  const section = (name: string) => ({ line: 1, items: name === 'Definition' ? [[plain(row.text)]] : [], links: [] })
  return { ...toConcept(teamId(row), front, section), asked: [] }
}

/** The library's names come first, so that nobody can hide an entry or redirect its buttons from chat. */
export const joinNames = (library: Names, team: Names): Names => ({
  exact: (text) => library.exact(text) ?? team.exact(text),
  shortened: library.shortened,
  neighbour: library.neighbour,
  mentions: (list) => [...library.mentions(list), ...team.mentions(list)].sort((a, b) => a.from - b.from),
  near: (text) => [...library.near(text), ...team.near(text)].sort((a, b) => a.distance - b.distance),
})

/** The terms that hold every word of a question. One word is enough only if it is the name. */
export function matchingTeamTerms(text: string, rows: readonly TermRow[]): readonly TermRow[] {
  const asked = terms(text)
  // "Is FOO down?" doesn't ask what FOO is.
  if (/^\W*(?:is|are|was|were|did|does|has|can|will|why|when|how)\b/i.test(text)) return []
  if (asked.length < 2) return rows.filter(({ title }) => terms(title).join(' ') === asked[0])
  return rows.filter((row) => {
    const held = terms(`${row.title} ${row.text}`)
    return asked.every((word) => held.includes(word))
  })
}
