// Indexes the titles, aliases and ids of entries, to match a name exactly, inside a text, or despite a typo.

import type { Concept, LibraryEntry, Mention } from '../../../core/services/library.ts'
import { distance } from '../../../lib/format/distance.ts'
import { cachePerObject, cacheRecent } from '../../../lib/runtime/recent.ts'
import { createSpeller, type Speller, stem, words } from '../../../lib/search/words.ts'
import { nameKey } from '../content/entry.ts'

/** A term without an entry of its own, and the entry that it leads to. */
interface Neighbour {
  readonly term: string
  readonly entry: Concept
}

export interface Names {
  /** The entry with exactly this name, a concept before a topic. */
  exact(text: string): NameMatch | undefined
  /** The only full entry whose title starts with this adjective: "monotonic" for Monotonic reads. */
  shortened(text: string): NameMatch | undefined
  /** The neighbouring term that a text is. `mistyped` forgives one slip in a long term. */
  neighbour(text: string, mistyped?: boolean): Neighbour | undefined
  /** The names that the words mention, longest first at each place, in order of appearance. */
  mentions(list: readonly string[]): readonly Mention[]
  /** The entries whose whole name is closest to a mistyped text; empty where none is close. */
  near(text: string): readonly { readonly entry: LibraryEntry; readonly distance: number }[]
}

interface TrieNode {
  readonly next: Map<string, TrieNode>
  /** The entries whose name has these stems, by its spelling. */
  ids?: Map<string, string>
}

/** A key without spaces, hyphens or a plural "s", so that "Vector clocks", "vector-clock" and "vectorclock" are one term. */
const spellingKey = (text: string): string =>
  words(text)
    .join('')
    .replace(/(?<=.{5})s$/, '')
/** The forms of a name share a key, but a lone noun that only shares its root is another term: "observer" isn't "observability". */
function stemKey(list: readonly string[]): string {
  const isLoneNoun = list.length === 1 && /(?:[eo]r|ority|ism)s?$/.test(list.join())
  return isLoneNoun ? spellingKey(list.join()) : list.map(stem).join(' ')
}
/** "The retry pattern" is Retry. */
const LABEL = / (?:design |anti-?)?pattern$/i
/** Shorter terms are a slip away from ordinary words. */
const SHORTEST_MISTYPED = 7

export interface NameMatch {
  readonly entry: LibraryEntry
  readonly matched: 'title' | 'alias'
}

interface Name {
  readonly text: string
  readonly list: readonly string[]
  readonly match: NameMatch
}

/** Lists all names in the order in which they claim a spelling: a team's before ours, concepts before topics, and titles before aliases. */
function namesByPriority(concepts: readonly Concept[], topics: readonly LibraryEntry[]): Name[] {
  const name = (text: string, match: NameMatch): Name => ({ text, list: words(text), match })
  const groups = [true, false].flatMap((isTeams) =>
    [concepts, topics].map((entries) => entries.filter((entry) => (entry.isTeams ?? false) === isTeams)),
  )
  return groups.flatMap((entries) => [
    ...entries.flatMap((entry) => [entry.title, entry.id].map((text) => name(text, { entry, matched: 'title' }))),
    ...entries.flatMap((entry) => entry.aliases.map((text) => name(text, { entry, matched: 'alias' }))),
  ])
}

/** Adds a name's words to the tree of stems, and notes the entry's id at the last one, unless another entry has that spelling already. */
function addToTrie(root: TrieNode, list: readonly string[], id: string): void {
  let node = root
  for (const word of list) node = node.next.getOrInsertComputed(stem(word), () => ({ next: new Map() }))
  if (node === root) return
  node.ids ??= new Map()
  node.ids.getOrInsert(list.join(''), id)
}

/** The indexes for a name that's inflected, mistyped or inside a text. Stemming all names is slow, and an exact name needs none of it. */
const looseIndexesOf = cachePerObject((names: readonly Name[]) => {
  const stemmed = new Map<string, NameMatch>()
  const joined = new Map<string, LibraryEntry>()
  const root: TrieNode = { next: new Map() }
  for (const { list, match } of names) {
    stemmed.getOrInsert(stemKey(list), match)
    joined.getOrInsert(list.join(''), match.entry)
    addToTrie(root, list, match.entry.id)
  }
  return { stemmed, joined, root }
})

/** The neighbouring terms that only look like a form of an acronym: NATS is a message broker, and not the plural of NAT. */
export function lookAlikesOf(concepts: readonly Concept[]): ReadonlySet<string> {
  const titles = new Set(concepts.map(({ title }) => title))
  const neighbours = concepts.flatMap((entry) => entry.neighbours)
  return new Set(neighbours.filter((term) => term.endsWith('s') && titles.has(term.slice(0, -1).toUpperCase())))
}

function indexByName(names: readonly Name[], topics: readonly LibraryEntry[]): ReadonlyMap<string, NameMatch> {
  const index = new Map<string, NameMatch>()
  for (const { text, list, match } of names)
    for (const key of [nameKey(text), list.join(' ')]) index.getOrInsert(key, match)
  // A topic whose id is a concept's too is reached by saying so.
  for (const entry of topics)
    for (const name of [entry.id, entry.title]) index.set(nameKey(`topic ${name}`), { entry, matched: 'title' })
  return index
}

function indexNeighbours(concepts: readonly Concept[]): ReadonlyMap<string, Neighbour> {
  const index = new Map<string, Neighbour>()
  for (const entry of concepts) {
    for (const term of entry.neighbours) index.set(spellingKey(term), { term, entry })
  }
  return index
}

/** Of the names with the same stems, the one that is spelt like this, or else the first. */
const idBySpelling = (ids: ReadonlyMap<string, string>, spelt: string): string | undefined =>
  ids.get(spelt) ?? ids.get(spelt.replace(/s$/, '')) ?? ids.values().next().value

/** The longest name that begins at this word. */
function mentionAt(
  from: number,
  list: readonly string[],
  stems: readonly string[],
  root: TrieNode,
): Mention | undefined {
  let node: TrieNode | undefined = root
  let longest: Mention | undefined
  for (let at = from; node && at < stems.length; at++) {
    node = node.next.get(stems[at] ?? '')
    const id = node?.ids && idBySpelling(node.ids, list.slice(from, at + 1).join(''))
    if (id !== undefined) longest = { id, from, to: at + 1 }
  }
  return longest
}

/** Finds the names in a list of words from left to right, each as long as possible and without overlaps. */
function findMentions(list: readonly string[], stems: readonly string[], root: TrieNode): Mention[] {
  const mentions: Mention[] = []
  let from = 0
  while (from < list.length) {
    const mention = mentionAt(from, list, stems, root)
    if (mention) mentions.push(mention)
    from = mention?.to ?? from + 1
  }
  return mentions
}

/** The only full entry whose title starts with this adjective: "monotonic" gives Monotonic reads. */
function byAdjective(text: string, concepts: readonly Concept[]): NameMatch | undefined {
  if (!/^\w+(?:al|ic|able|ful)$/i.test(text)) return undefined
  const [entry, rival] = concepts.filter(
    ({ title, isShort }) => !isShort && nameKey(title).startsWith(`${nameKey(text)} `),
  )
  return entry && !rival ? { entry, matched: 'alias' } : undefined
}

/** Makes the function that finds the entries whose name is a few typos away from a text. Its indexes are built at its first call. */
function createTypoFinder(names: readonly Name[], concepts: readonly Concept[]): Names['near'] {
  let speller: Speller | undefined
  let searchWords: ReadonlySet<string> | undefined
  return (text) => {
    const { joined } = looseIndexesOf(names)
    speller ??= createSpeller(joined.keys())
    searchWords ??= new Set(concepts.flatMap((entry) => entry.words.map(nameKey)))
    const key = nameKey(text)
    const isSearchWord = searchWords.has(key)
    return speller.near(words(text).join(''), 5).flatMap(({ word, distance }) => {
      const entry = joined.get(word)
      if (!entry) return []
      // One entry's search word isn't a typo of another's name.
      const isOfAnother = isSearchWord && distance > 0 && !entry.words.some((word) => nameKey(word) === key)
      return isOfAnother ? [] : { entry, distance }
    })
  }
}

export function createNames(concepts: readonly Concept[], topics: readonly LibraryEntry[]): Names {
  const names = namesByPriority(concepts, topics)
  const exact = indexByName(names, topics)
  const neighbours = indexNeighbours(concepts)
  const mostWords = [...exact.keys()].reduce((most, key) => Math.max(most, key.split(' ').length), 0)
  const lookAlikes = lookAlikesOf(concepts)

  function byName(text: string): NameMatch | undefined {
    const asTyped = exact.get(nameKey(text))
    if (asTyped) return asTyped
    const list = words(text)
    if (list.length > mostWords) return undefined
    const line = list.join(' ')
    // A name as it's spelt wins over one with the same stem: "partition" isn't "partitioning".
    const spelt = exact.get(line) ?? exact.get(line.replace(/(?<=.{5})s$/, ''))
    if (spelt || lookAlikes.has(line)) return spelt
    return looseIndexesOf(names).stemmed.get(stemKey(list))
  }

  return {
    exact: cacheRecent((text) => {
      const match = byName(text)
      if (match || !LABEL.test(text)) return match
      return byName(text.replace(LABEL, ''))
    }),
    shortened: (text) => byAdjective(text, concepts),
    neighbour(text, mistyped = false) {
      const key = spellingKey(text)
      if (!mistyped || key.length < SHORTEST_MISTYPED) return neighbours.get(key)
      return neighbours.entries().find(([known]) => distance(key, known, 1) <= 1)?.[1]
    },
    mentions(list) {
      const stems = list.map((word) => (lookAlikes.has(word) ? word : stem(word)))
      return findMentions(list, stems, looseIndexesOf(names).root)
    },
    near: cacheRecent(createTypoFinder(names, concepts)),
  }
}
