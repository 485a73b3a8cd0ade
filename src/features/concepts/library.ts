// The library: entries by id and by what people type. Built from content that has been checked, or from its snapshot.

import { compact } from '../../core/reply.ts'
import type { Concept, Hit, Library, LibraryEntry, LookupResult, Search } from '../../core/services/library.ts'
import { distance } from '../../lib/format/distance.ts'
import { oneLine } from '../../lib/format/text.ts'
import { cachePerObject, cacheRecent } from '../../lib/runtime/recent.ts'
import { isStop, stem, words } from '../../lib/search/words.ts'
import type { TermRow } from '../../store/schema.ts'
import { type Content, nameKey, unmarkedText } from './content/entry.ts'
import { isName, isNearName, lookUp, pairOfHit, stripQuestionWords, type Tools } from './lookup/lookup.ts'
import { askedName, mentionedIds, namesIn } from './lookup/mentions.ts'
import { createNames, type Names } from './lookup/names.ts'
import { createAnswerIndex } from './search/answer-index.ts'
import { buildSearch, openSearch, type SavedSearch } from './search/search.ts'
import { createSystemNames } from './systems/names.ts'
import { isTermName, joinNames, matchingTeamTerms, teamEntry, teamId } from './team/definitions.ts'

/** Everything that takes time to make, as plain data. Of the fields elsewhere only the index is kept: nobody is shown them. */
export interface Snapshot {
  readonly content: Omit<Content, 'elsewhere'>
  readonly saved: SavedSearch
}

/** The concepts without the short ones, which have too little text for the search to learn from. */
const fullEntries = ({ concepts }: Snapshot['content']): Concept[] => concepts.filter(({ isShort }) => !isShort)

/**
 * Builds the search index of some content. It also has other fields, such as cooking, to recognise questions that aren't ours. Such a
 * field is left out if a team's entry has one of its names, because the team works in that field.
 */
export function makeSnapshot({ elsewhere, ...content }: Content): Snapshot {
  const full = fullEntries(content)
  const names = createNames(full, content.topics)
  const otherFields = elsewhere
    .filter(({ aliases }) => !aliases.some((name) => names.exact(name)?.entry.isTeams))
    .map((field) => ({ ...field, aliases: field.aliases.filter((name) => !names.exact(name)) }))
  return { content, saved: buildSearch([...full, ...content.topics, ...content.comparisons, ...otherFields]) }
}

/** The stem of a word, or the word itself if the stem is too short to tell words apart: that of "Ines" is "in". */
const vocabularyKey = (word: string): string => (stem(word).length > 3 ? stem(word) : word)

/** The words that the entries write in lower case, which leaves out people's names. */
function lowerCaseStems(concepts: readonly Concept[]): ReadonlySet<string> {
  const found = new Set<string>()
  for (const { definition, why, trap, how, check, doNow, prevent, examples, asked, aliases } of concepts) {
    const prose = [definition, why, trap, ...how, ...check, ...doNow, ...prevent, ...examples].map(unmarkedText)
    for (const word of [...prose, ...asked, ...aliases].join(' ').match(/\b[a-z]+\b/g) ?? []) found.add(word)
  }
  return new Set([...found].map(vocabularyKey))
}

/** Calls `create` when the value is first needed. */
function lazy<Value>(create: () => Value): () => Value {
  let value: Value | undefined
  return () => {
    value ??= create()
    return value
  }
}

/**
 * Opens the library of a snapshot. Each index is only loaded or built when it's first needed, so `snapshot.saved` is read by the first
 * search.
 */
export function openLibrary(snapshot: Snapshot): Library {
  const { content } = snapshot
  const names = createNames(content.concepts, content.topics)
  const full = fullEntries(content)
  const index = lazy(() =>
    openSearch(snapshot.saved, [...full, ...content.topics], createNames(full, content.topics)),
  )
  const ordinaryWords = lazy(() => lowerCaseStems(content.concepts))
  const search: Search = {
    hits: (text) => index().hits(text),
    knows: (word) => index().knows(word),
    company: (text, entry, name) => index().company(text, entry, name),
    isOrdinary: (word) => ordinaryWords().has(vocabularyKey(word)),
  }
  const answers = lazy(() => createAnswerIndex(content.concepts, content.topics, content.systems))
  return createLibrary(content, names, { search, answers }, [])
}

/** The library as a workspace with these terms of its own sees it. All workspaces share our names and the two indexes. */
function createLibrary(
  content: Snapshot['content'],
  shared: Names,
  { search, answers }: Pick<Library, 'search' | 'answers'>,
  teamTerms: readonly TermRow[],
): Library {
  const team = teamTerms.map(teamEntry)
  const teamNames = createNames(team, [])
  const names = team.length === 0 ? shared : joinNames(shared, teamNames)
  // A team may have a service of its own that's called Aurora.
  const systems = content.systems.filter(({ id, title }) => !names.exact(id) && !names.exact(title))
  const systemNames = createSystemNames(systems)
  const all = { ...content, concepts: [...team, ...content.concepts, ...systems] }
  const concepts = byId(all.concepts)
  const topics = byId(content.topics)
  const entry = (id: string): LibraryEntry | undefined => concepts.get(id) ?? topics.get(id)
  const pairOf = (ids: readonly string[]): string =>
    ids
      .map((id) => entry(id)?.id ?? id)
      .sort()
      .join(' ')
  const pairs = new Map(content.comparisons.map((comparison) => [pairOf(comparison.pair), comparison]))
  const byKey = ({ key }: Hit): LibraryEntry[] => {
    const [kind, id = ''] = key.split(':')
    if (kind === 'concept') return compact([concepts.get(id)])
    return kind === 'topic' ? compact([topics.get(id)]) : []
  }
  const tools: Tools = { names, search, byKey, entry }
  const withSystems: Tools = {
    ...tools,
    names: { ...names, exact: (text) => names.exact(text) ?? systemNames.exact(text) },
  }
  const find = cacheRecent((text): LookupResult => {
    const found = lookUp(text, withSystems)
    const isComparison = found.type === 'pair' || found.type === 'several'
    if (team.length === 0 || isComparison || isName(text, names)) return found
    // Unless the text is a name or a comparison, a matching term of the team's wins over what the library found.
    const [first, ...others] = matchingTeamTerms(text, teamTerms).slice(0, 3).map(teamEntry)
    return first ? { type: 'entry', entry: first, matched: 'search', others } : found
  })
  const namesInText = cacheRecent((text) => namesIn(words(text), concepts, names))
  const withTerms = cachePerObject((rows: readonly TermRow[]) =>
    createLibrary(content, shared, { search, answers }, rows),
  )
  const library: Library = {
    topics: content.topics,
    concepts: content.concepts,
    systems,
    systemsIn: systemNames.inText,
    faults: content.faults,
    taken: content.taken,
    concept: (id) => concepts.get(id),
    topic: (id) => topics.get(id),
    entry,
    comparison: (a, b) => pairs.get(pairOf([a, b])),
    look: find,
    isName: cacheRecent((text) => isName(text, names)),
    asksMeaning: (text) => askedName(oneLine(text), names) !== undefined,
    isNearName: cacheRecent((text) => isNearName(text, tools)),
    // A team's word counts in any message, also in one that the search takes for another field's.
    mentioned: (text) => [
      ...new Set([
        ...mentionedIds(text, namesInText(text), search),
        ...teamNames.mentions(words(text)).map(({ id }) => id),
      ]),
    ],
    complete: (typed, count) => complete(typed, count, all, withSystems),
    search,
    entriesOfHit: (hit) => pairOfHit(hit, tools) ?? byKey(hit),
    answers,
    namesIn: namesInText,
    teamTerms,
    withTerms: (rows) => (rows.length + teamTerms.length === 0 ? library : withTerms(rows)),
    teamTerm(text) {
      if (team.length === 0) return undefined
      const line = oneLine(text)
      const keys = [text, askedName(line, names) ?? text, stripQuestionWords(line)].map(nameKey)
      return teamTerms.find((row) => keys.includes(row.key) || teamId(row) === text)
    },
    newName(text) {
      const name = stripQuestionWords(oneLine(text))
      return isTermName(name) && !isStop(words(name)[0] ?? '') ? name : undefined
    },
  }
  return library
}

/** Indexes entries by their ids, and by the ids of those that they replace. An entry's own id wins. */
const byId = <E extends LibraryEntry>(entries: readonly E[]): ReadonlyMap<string, E> =>
  new Map([
    ...entries.flatMap((entry) => (entry.standsFor ?? []).map((id) => [id, entry] as const)),
    ...entries.map((entry) => [entry.id, entry] as const),
  ])

/** An entry's names in lower case. They're cached, since every keystroke in a menu looks through those of all entries. */
const lowerCaseNames = cachePerObject(({ title, id, aliases }: LibraryEntry) =>
  [title, id, ...aliases].map((name) => name.toLowerCase()),
)

/** Suggests entries for what has been typed so far: first those whose name begins with it, then those that have it, or else similar ones. */
function complete(typed: string, count: number, content: Snapshot['content'], tools: Tools): LibraryEntry[] {
  const text = typed.trim().toLowerCase()
  if (text === '') return content.topics.slice(0, count)
  const all = [...content.concepts, ...content.topics]
  const withName = (fits: (name: string) => boolean) => all.filter((entry) => lowerCaseNames(entry).some(fits))
  // The shortest title is closest to what was typed: Quorum before Quorum loss.
  const byTitle = all
    .filter(({ title }) => title.toLowerCase().startsWith(text))
    .sort((a, b) => a.title.length - b.title.length)
  const byStart = withName((name) => name.startsWith(text))
  const byPart = withName((name) => name.includes(text))
  const matches = [...byTitle, ...byStart, ...byPart]
  const suggestions = matches.length > 0 ? matches : similarEntries(text, all, tools)
  // The first is what Enter takes, so a whole name comes before all that begin so.
  return [...new Set(compact([tools.names.exact(text)?.entry, ...suggestions]))].slice(0, count)
}

/** The entries whose name, or the start of a word in their title, is a slip away from a text, and then the search's hits. */
function similarEntries(text: string, all: readonly LibraryEntry[], { names, search, byKey }: Tools): LibraryEntry[] {
  const beginsAlike = (word: string): boolean => distance(word.slice(0, text.length), text, 1) <= 1
  return [
    ...names.near(text).map(({ entry }) => entry),
    ...(text.length > 3 ? all.filter(({ title }) => title.toLowerCase().split(/[ -]/).some(beginsAlike)) : []),
    ...search.hits(text).entries.flatMap(byKey),
  ]
}
