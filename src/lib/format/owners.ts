// An action's owners. They share one field, such as "Ben and Kai", so it can be shown and compared as it's stored.

import { hasMention } from './mentions.ts'

export const MOST_OWNERS = 2

const AND = ' and '

const isLowerCase = (name: string): boolean => /^\p{Ll}/u.test(name)
const isTeam = (name: string): boolean => name.toLowerCase().endsWith(' team')
export const withoutArticle = (name: string): string =>
  name.toLowerCase().startsWith('the ') ? name.slice('the '.length) : name

/** Whether the words around an "and" name one team, as in "the trust and safety team", unlike "Ben and the database team". */
function isOneTeam(first: string, second: string): boolean {
  const isPerson = hasMention(first) || first.startsWith('@') || first.toLowerCase() === 'me'
  const standsAlone = isPerson || isTeam(first) || withoutArticle(second) !== second
  return isTeam(second) && !standsAlone && isLowerCase(withoutArticle(first)) === isLowerCase(second)
}

/** Splits "Ana and Ben and Kai". */
export function splitOwners(text: string): string[] {
  const owners: string[] = []
  for (const name of text.split(AND)) {
    const last = owners.at(-1)
    owners.push(last !== undefined && isOneTeam(last, name) ? `${owners.pop()}${AND}${name}` : name)
  }
  return owners
}

/** None, one or two. Each is a mention, or a name as it was typed. */
export function ownersOf({ owner }: { readonly owner?: string | null | undefined }): readonly string[] {
  if (!owner) return []
  const owners = splitOwners(owner)
  return owners.length <= MOST_OWNERS ? owners : [owner]
}

/** What a line stores for these owners. */
export const ownerField = (owners: readonly string[]): string | null => [...new Set(owners)].join(AND) || null

/** An action's owners as "Ben and Kai", without the "@" that could notify a stranger in a file or another tool. */
export const ownerNames = (line: { readonly owner: string | null }, named: (text: string) => string): string =>
  ownersOf(line)
    .map((owner) => named(owner).replace(/^@/, ''))
    .join(AND)
