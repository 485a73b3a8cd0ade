// Gathers the entries that a query may be about, each with the evidence for it: its name, the thread, and the two indexes.

import { compact } from '../../../core/reply.ts'
import type { Library, LibraryEntry } from '../../../core/services/library.ts'
import type { Thread } from '../../../core/thread.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { stem, words } from '../../../lib/search/words.ts'
import { stemsOf, type TermQuestion } from './question.ts'

/** The entries that a thread was shown last, and the keys of the sentences that it has been told. */
export interface ShownEntries {
  readonly entries: readonly LibraryEntry[]
  readonly shown: readonly string[]
  /** The entry was only guessed from the noted cause of an incident. */
  readonly isGuess?: boolean
  /** The id of the entry that was shown before these. */
  readonly before?: string | undefined
  readonly asked?: NonNullable<Thread['term']>['asked']
}

/** A query, and what is known besides its words. */
export interface Inquiry {
  readonly question: TermQuestion
  /** The entries that a call names. No others are considered then. */
  readonly terms?: readonly LibraryEntry[]
  readonly lastShown?: ShownEntries | undefined
}

/** An entry, or two to compare. */
export interface EntryCandidate {
  readonly entries: readonly LibraryEntry[]
  /** `word` is a name that is an ordinary word too. `kin` is a named entry's topic or nearest entry, or the other way round. */
  readonly by: 'name' | 'word' | 'thread' | 'kin' | 'search'
  /** How likely the learned search finds it: 0 to 1. */
  readonly share: number
  /** Its score in the index of answers, as a share of the best. */
  readonly match: number
  /** The query may be a follow-up on another entry. */
  readonly leavesThread: boolean
  /** The query names another entry. */
  readonly hasRival: boolean
}

const MOST_HITS = 5
const MOST_IN_FOLLOW_UP = 4

const namesOf = cachePerObject(({ title, aliases }: LibraryEntry) => [title, ...aliases].map(stemsOf))

/** The stems of the entries' titles, and of each alias whose stems are all among the query's `stems`. */
export function nameStems(entries: readonly LibraryEntry[], stems: readonly string[]): string[] {
  const isWhole = (alias: readonly string[]): boolean => alias.every((stem) => stems.includes(stem))
  return entries.flatMap((entry) => {
    const [title = [], ...aliases] = namesOf(entry)
    return title.concat(...aliases.filter(isWhole))
  })
}

/** The entries that a query names: under `name` for sure, and under `word` by a name that is an ordinary word too, such as "queue". */
function namedIn(
  { text, subject, stems }: TermQuestion,
  library: Library,
): Record<'name' | 'word', readonly LibraryEntry[]> {
  if (subject.length === 0) return { name: [], word: [] }
  const lookup = library.look(text)
  const isWholeName =
    lookup.type === 'entry' &&
    (lookup.matched !== 'search' || library.isNearName(text) || library.teamTerm(lookup.entry.id))
  if (isWholeName) return { name: [lookup.entry], word: [] }
  // In "how do I monitor it?" the name is only the cue.
  const mentions = library.namesIn(text).filter(({ name }) => stemsOf(name).some((stem) => subject.includes(stem)))
  const mentioned = mentions.map(({ entry }) => entry)
  const stemsOfNames = nameStems(mentioned, stems)
  const hasOnlyNames = subject.every((stem) => stemsOfNames.includes(stem))
  const name = mentions.filter(({ isEveryday }) => hasOnlyNames || !isEveryday).map(({ entry }) => entry)
  const word = mentioned.filter((entry) => !name.includes(entry))
  return { name: [...new Set(name)], word }
}

/** The entries whose name is a word of the query plus the last word of this title: "and a sloppy one?" after Quorum gives Sloppy quorum. */
function entriesByCompletedName({ text }: TermQuestion, { title }: LibraryEntry, library: Library): LibraryEntry[] {
  const end = words(title).at(-1)
  const names = words(text).flatMap((word) => library.namesIn(`${word} ${end}`))
  return names.flatMap(({ from, to, entry }) => (to - from > 1 ? entry : []))
}

/** The entries that a query points to without a search. */
interface Leads {
  readonly name: readonly LibraryEntry[]
  readonly word: readonly LibraryEntry[]
  /** Those of `name` and `word` together. */
  readonly named: readonly LibraryEntry[]
  /** The thread's entries, if the query may be a follow-up on them. */
  readonly thread: readonly LibraryEntry[]
}

/**
 * Collects the entries that a query names, and the thread's if it may be a follow-up. A symptom is none, nor is a long query on
 * another entry.
 */
function findLeads({ question, terms = [], lastShown }: Inquiry, library: Library): Leads {
  const shown = lastShown?.entries ?? []
  const { name, word } = terms.length > 0 ? { name: terms, word: [] } : namedIn(question, library)
  const namesNoOther = name.every((entry) => shown.includes(entry))
  const isShortEnough = question.subject.length <= MOST_IN_FOLLOW_UP || namesNoOther
  const mayFollowUp = terms.length === 0 && !question.isSymptom && isShortEnough
  return { name, word, named: [...new Set([...name, ...word])], thread: mayFollowUp ? shown : [] }
}

/** A candidate before its evidence is added. */
type FoundEntries = Pick<EntryCandidate, 'entries' | 'by'>

const oneByOne = (entries: readonly LibraryEntry[], by: EntryCandidate['by']): FoundEntries[] =>
  entries.map((entry) => ({ entries: [entry], by }))

/** The pairs that the query may want compared. */
function proposePairs(
  { question, terms = [], lastShown }: Inquiry,
  { name, named }: Leads,
  library: Library,
): FoundEntries[] {
  const { text, subject, aspect, isSymptom } = question
  const pairs: FoundEntries[] = []
  const lookup = terms.length === 0 && subject.length > 0 ? library.look(text) : undefined
  if (lookup?.type === 'pair' && lookup.pair.every((entry) => named.includes(entry)))
    pairs.push({ entries: lookup.pair, by: 'name' })

  const compares = aspect === 'difference' || aspect === 'when' || aspect === 'choice'
  const pair = name.length === 2 ? name : named
  // Two names are a pair if the question compares them, or if the library has their comparison and no symptom is told.
  const isComparable = compares || (!isSymptom && library.comparison(pair[0]?.id ?? '', pair[1]?.id ?? ''))
  if (pair.length === 2 && isComparable) pairs.push({ entries: pair, by: 'name' })

  // "How is that different from RPO?" takes one side from the thread, and "what's the difference?" both.
  const earlier = aspect === 'difference' && named.length === 0 ? library.entry(lastShown?.before ?? '') : undefined
  const sides = [...new Set(compact([...(lastShown?.entries ?? []), ...named, earlier]))]
  if (terms.length === 0 && sides.length === 2 && (named.length === 0 || compares))
    pairs.push({ entries: sides, by: 'thread' })
  return pairs
}

/** The topics that have the same title as one of these concepts. To whoever asks, the two are one subject. */
const namesakesOf = (entries: readonly LibraryEntry[], { topics }: Library): LibraryEntry[] =>
  topics.filter((topic) => entries.some((entry) => entry !== topic && entry.title === topic.title))

/** The topics that these concepts belong to. A topic's written questions may answer for any of its terms. */
const topicsOf = (entries: readonly LibraryEntry[], library: Library): LibraryEntry[] =>
  entries.flatMap((entry) => (entry.type === 'concept' && library.topic(entry.topic)) || [])

/** The topics whose title or alias stands in the query. `library.namesIn` doesn't find them, since it only has concepts. */
function topicsNamed({ text }: TermQuestion, { topics }: Library): LibraryEntry[] {
  const line = spaced(text)
  return topics.filter((topic) => spacedNamesOf(topic).some((name) => line.includes(name)))
}

/** A text's stems with a space around each, so that `includes` only matches whole words. */
const spaced = (text: string): string => ` ${words(text).map(stem).join(' ')} `
const spacedNamesOf = cachePerObject(({ title, aliases }: LibraryEntry) => [title, ...aliases].map(spaced))

/** What the query may be about. If two proposals have the same entries, the first one counts. */
function propose(
  inquiry: Inquiry,
  leads: Leads,
  searched: readonly FoundEntries[],
  library: Library,
): FoundEntries[] {
  const { question, terms = [] } = inquiry
  const { name, word, named, thread } = leads
  if (terms.length === 2) return [{ entries: terms, by: 'name' }]
  const completions = thread.flatMap((entry) => entriesByCompletedName(question, entry, library))
  const hasSubject = question.subject.length > 0
  const isOpen = terms.length === 0
  const meant = [...thread, ...name]
  const kin = hasSubject ? [...library.answers().familyOf(meant), ...topicsOf(meant, library)] : []
  const staysInThread =
    thread.length > 0 && named.length === 0 && (question.refersBack || question.subject.length === 1)
  return [
    ...oneByOne(thread, 'thread'),
    ...oneByOne(name, 'name'),
    ...oneByOne(word, 'word'),
    ...oneByOne(hasSubject ? namesakesOf(thread, library) : [], 'thread'),
    ...oneByOne(namesakesOf(name, library), 'name'),
    ...oneByOne(namesakesOf(word, library), 'word'),
    ...oneByOne(isOpen ? topicsNamed(question, library) : [], 'word'),
    ...oneByOne(completions, 'thread'),
    ...proposePairs(inquiry, leads, library),
    ...oneByOne(kin, 'kin'),
    ...(isOpen && !staysInThread ? searched : []),
  ]
}

/** The entry or the two entries behind a key of the search index. */
const entriesOfHit = (key: string, library: Library): LibraryEntry[] =>
  key
    .replace(/^\w+:/, '')
    .split(' ')
    .flatMap((id) => library.entry(id) ?? [])

/** Each entry or pair that the query may be about, once, with what the two indexes say of it. */
export function candidatesFor(inquiry: Inquiry, library: Library): EntryCandidate[] {
  const { text, subject } = inquiry.question
  const found = subject.length > 0 ? library.search.hits(text).entries : []
  const hits = found.map(({ key, share }) => ({ entries: entriesOfHit(key, library), by: 'search' as const, share }))
  const matches: ReadonlyMap<LibraryEntry, number> = library.answers().entriesFor(subject.length > 0 ? text : '')
  const searched = [...hits.slice(0, MOST_HITS), ...oneByOne([...matches.keys()], 'search')]
  const leads = findLeads(inquiry, library)

  const candidates = new Map<string, EntryCandidate>()
  for (const { entries, by } of propose(inquiry, leads, searched, library)) {
    const key = entries
      .map(({ type, id }) => `${type} ${id}`)
      .sort()
      .join()
    if (candidates.has(key) || entries.length === 0) continue
    const itsHits = hits.filter((hit) => hit.entries.every((entry) => entries.includes(entry)))
    candidates.set(key, {
      entries,
      by,
      share: itsHits.reduce((sum, hit) => sum + hit.share, 0),
      match: Math.max(...entries.map((entry) => matches.get(entry) ?? 0)),
      leavesThread: leads.thread.length > 0 && by !== 'thread',
      hasRival: leads.name.some(({ title }) => !entries.some((entry) => entry.title === title)),
    })
  }
  return [...candidates.values()]
}
