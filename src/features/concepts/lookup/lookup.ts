// Looks up a text in the library: as a name, a mistyped name, a comparison, or else by search.
//
// This folder knows the entries' names. "circuit braker" gives the entry Circuit breaker, and "cap vs pacelc" a pair.

import type { Hit, Hits, LibraryEntry, LookupResult, Search } from '../../../core/services/library.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { isStop, terms, words } from '../../../lib/search/words.ts'
import { nameKey, type Pair } from '../content/entry.ts'
import { askedName, isFraming } from './mentions.ts'
import type { NameMatch, Names } from './names.ts'

/** What a lookup needs of the library. */
export interface Tools {
  readonly names: Names
  readonly search: Search
  /** The entry that a hit stands for, or none for a comparison. */
  byKey(hit: Hit): LibraryEntry[]
  entry(id: string): LibraryEntry | undefined
}

const BETWEEN =
  /\s+(?:vs\.?|versus|v\.|or|and|compared (?:to|with)|against|than|differs? from|different from)\s+|\s*[/&]\s*/i
const COMPARES =
  /\b(?:vs\.?|versus|diff(?:s|er|ers|erence|erences|erent)?|compare[ds]?|comparison|distinguish|instead of|which is better|opposed to)\b/i
/** Whether a text asks for a comparison: "X vs Y" and "X or Y?" do, and "X or Y" in a story doesn't. */
const compares = (text: string): boolean => COMPARES.test(text) || (text.endsWith('?') && /\bor\b/i.test(text))
const FRAME =
  /^(?:(?:so|ok|and|please|pls|hey|hi)[\s,]+)*(?:what(?:'s| is| are| does| do)|whats|who is|define|describe|explain|tell me (?:more )?about|meaning of|definition of|how does|how do|show me|look ?up|more about|is there an entry (?:on|for))\s+(?:an?\s+|the\s+)?|\s+(?:mean|means|work|(?:stand |used )?for|definition|meaning)\s*[?.!]*$|[?.!]+$/gi

/** Reduces a question to its term: "What is a quorum?" becomes "quorum". */
export const stripQuestionWords = (text: string): string =>
  text
    .replace(FRAME, '')
    .replace(/^\s*(?:an?|the)\s+/i, '')
    .replace(/^["'“”`*_]+|["'“”`*_?.!]+$/g, '')
    .trim()

/** Reduces a text to the term that it asks for: "wait, what's a quorum again?" becomes "quorum". */
function withoutAsking(text: string, names: Names): string {
  const term = stripQuestionWords(text)
  return names.exact(term) ? term : (askedName(text, names) ?? term)
}

/** Whether a text only names terms that the library knows, as "quorum", "what is a quorum?" and "cap vs pacelc" do. */
export function isName(text: string, names: Names): boolean {
  if (names.exact(text)) return true
  const term = withoutAsking(oneLine(text), names)
  if (names.exact(term) ?? names.neighbour(term)) return true
  if (lookUpSeveral(text, term, names)?.ignored === '') return true
  const pair = term.split(/\s(?:vs\.?|versus|or)\s/i)
  // One side may have a word after its name: "SLA credit or error budget".
  const isSide = (side: string): boolean => {
    const withoutLastWord = side.replace(/ \S+$/, '')
    return Boolean(names.exact(side) ?? names.exact(withoutLastWord))
  }
  return pair.length > 1 && pair.every(isSide) && pair.some((side) => names.exact(side))
}

/** Whether a lookup found an entry by its title or an alias, and not by a search or despite a typo. */
export const isByName = (
  lookup: LookupResult,
): lookup is LookupResult & { type: 'entry'; matched: 'title' | 'alias' } =>
  lookup.type === 'entry' && lookup.matched !== 'search'

/** Whether a short text is the name of an entry with a slip in it. */
export const isNearName = (text: string, tools: Pick<Tools, 'names' | 'search'>): boolean =>
  nearNames(stripQuestionWords(oneLine(text)), tools).length > 0

/** The keys of an entry's search words, such as products and error messages. */
const searchWordsOf = cachePerObject((entry: LibraryEntry) => new Set(entry.words.map(nameKey)))

/** Finds what a text means in the library. It tries an entry's name, a neighbouring term, a comparison, and last typos and search. */
export function lookUp(asked: string, tools: Tools): LookupResult {
  const { names } = tools
  const text = oneLine(asked)
  // Most lookups are a name and nothing else, so that is tried before any question words are taken off.
  const asTyped = names.exact(text)
  const term = asTyped ? text : withoutAsking(text, names)
  const exact = asTyped ?? names.exact(term) ?? names.shortened(term)
  if (exact) return { type: 'entry', ...exact, others: relatedEntries(exact.entry, tools) }
  return (
    byNeighbour(term, tools) ??
    lookUpSeveral(text, term, names) ??
    lookUpComparison(text, term, tools) ??
    byMistypedName(term, tools) ??
    byMistypedNeighbour(term, tools) ??
    searchEntries(text, term, tools)
  )
}

/** Looks up a neighbouring term: one that has no entry of its own, but that an entry lists as close to it. */
function byNeighbour(termText: string, tools: Tools, mistyped = false): LookupResult | undefined {
  const found = tools.names.neighbour(termText, mistyped)
  if (!found) return undefined
  const { entry, term } = found
  return { type: 'entry', entry, matched: 'search', others: relatedEntries(entry, tools), neighbour: term }
}

/** The first five entries that a concept lists as related, or that a topic lists as its terms. */
const relatedEntries = (entry: LibraryEntry, { entry: byId }: Tools): LibraryEntry[] =>
  (entry.type === 'concept' ? entry.related : entry.terms).slice(0, 5).flatMap((id) => byId(id) ?? [])

/** Strips the words around a comparison: "the difference between RTO and RPO" becomes "RTO and RPO". */
const comparedText = (term: string): string =>
  term
    .replace(/^(?:the\s+)?(?:diffs?|differences?|comparison)\s+(?:between|of)\s+/i, '')
    .replace(/^compare\s+/i, '')
    .replace(
      /(?<![\s,.:;(-])[\s,.:;(-]+(?:what(?:'s| is| are)|how (?:are|do|does)|which|describe|explain|when|where)\b[^,]*$/i,
      '',
    )

/** More words than this beside a list of names make it a question about something else. */
const MOST_BESIDE_LIST = 3

/** Whether a word could be part of a term, unlike "the", "please" or "versus". */
const isSubject = (word: string): boolean => !isStop(word) && !isFraming(word) && !compares(word) && word !== 'apart'

/**
 * Splits a list into the words of each item: "raft, paxos or two phase commit" has three. A comparison may have only spaces between
 * its terms.
 */
function listItems(list: string, isCompared: boolean): string[][] {
  const items = list.split(',').flatMap((item) => ` ${item}`.split(BETWEEN))
  if (items.length > 1) return items.map((item) => words(stripQuestionWords(item.trim()))).filter(([word]) => word)
  return isCompared ? words(list).flatMap((word) => (isSubject(word) ? [[word]] : [])) : []
}

/** Whether a list was complete before its last comma, as in "Raft or Paxos, briefly". */
function hasAfterthought(list: string): boolean {
  const beforeLastComma = list.slice(0, list.lastIndexOf(',') + 1)
  return beforeLastComma.split(BETWEEN).length > 1
}

/**
 * Looks up a list of three or more terms, of which one may be unknown. In a comparison, a few words may come before the first and after
 * the last: "compare database sharding, replication and caching for Postgres".
 */
function lookUpSeveral(
  text: string,
  term: string,
  names: Names,
): Extract<LookupResult, { type: 'several' }> | undefined {
  const isCompared = compares(text) || words(text).includes('apart')
  const list = comparedText(term)
  const [first = [], ...middle] = listItems(list, isCompared)
  const last = middle.pop() ?? []
  if (middle.length === 0) return undefined

  const entryNamed = (item: readonly string[]): LibraryEntry | undefined => names.exact(item.join(' '))?.entry
  // The name is the longest end of the first item, and the longest start of the last one.
  const firstStart = isCompared ? first.findIndex((_, at) => entryNamed(first.slice(at))) : 0
  const lastEnd = isCompared ? last.findLastIndex((_, at) => entryNamed(last.slice(0, at + 1))) + 1 : last.length
  const items = [first.slice(firstStart), ...middle, last.slice(0, lastEnd)]
  const entries = [...new Set(items.flatMap((item) => entryNamed(item) ?? []))]

  const unknownWords = items.filter((item) => !entryNamed(item)).flat()
  const ignored = [...first.slice(0, firstStart), ...unknownWords, ...last.slice(lastEnd)].filter(isSubject)
  const listed = hasAfterthought(list) ? [first, ...middle] : [first, ...middle, last]
  const unknownTerms = listed.filter((item) => item.length === 1 && item[0] === ignored[0])
  // Two known terms are enough if a third item is a single unknown word.
  const hasThreeTerms = entries.length >= 2 && entries.length + unknownTerms.length >= 3
  const mostIgnored = isCompared ? MOST_BESIDE_LIST : 0
  if (!hasThreeTerms || ignored.length > mostIgnored) return undefined
  return { type: 'several', entries, ignored: ignored.join(' ') }
}

/** The result for a comparison whose sides are all names: several entries, a pair, or one entry if they're names of the same one. */
function comparisonOfNames(named: readonly NameMatch[]): LookupResult | undefined {
  const entries = [...new Set(named.map(({ entry }) => entry))]
  const [first, second] = entries
  if (entries.length > 2) return { type: 'several', entries, ignored: '' }
  if (first && second) return { type: 'pair', pair: [first, second] }
  return first && { type: 'entry', entry: first, matched: named[0]?.matched ?? 'search', others: [] }
}

/** The two entries that a text mentions anywhere, if there are just two. */
function mentionedPair(text: string, tools: Tools): LookupResult | undefined {
  const ids = [...new Set(tools.names.mentions(words(text)).map(({ id }) => id))]
  const [first, second] = ids.length === 2 ? ids.map(tools.entry) : []
  if (!first || !second || isChanceName([first, second], text, tools)) return undefined
  return { type: 'pair', pair: [first, second] }
}

/** One side of a comparison, with the entry that has exactly this name. */
interface Side {
  readonly text: string
  readonly exact: NameMatch | undefined
}

/** Splits "raft vs paxos" into its sides. None if it has only one. */
function splitSides(compared: string, names: Names): Side[] {
  const texts = compared.split(BETWEEN).map(stripQuestionWords)
  if (texts.length < 2) return []
  // "optimistic vs pessimistic locking": what is said once at the end belongs to both.
  const lastWord = words(texts.at(-1) ?? '').at(-1) ?? ''
  return texts.map((text) => ({ text, exact: names.exact(text) ?? names.exact(`${text} ${lastWord}`) }))
}

/** With more words, a side that the library doesn't know is no term. */
const MOST_IN_HALF = 8

/** Looks up two sides, either of which may be mistyped. It gives a pair, or `half` if the library only knows one of them. */
function compareSides(left: Side, right: Side, compared: string, tools: Tools): LookupResult | undefined {
  const ofLeft = left.exact?.entry ?? nearestEntry(left.text, tools)
  const ofRight = right.exact?.entry ?? nearestEntry(right.text, tools)
  if (ofLeft && ofRight) return ofLeft === ofRight ? undefined : { type: 'pair', pair: [ofLeft, ofRight] }
  const known = ofLeft ?? ofRight
  if (!known || words(compared).length > MOST_IN_HALF) return undefined
  const matched = (ofLeft ? left : right).exact?.matched ?? 'search'
  return { type: 'half', known, matched, unknown: ofLeft ? right.text : left.text }
}

/** A question about two or more entries, or about one and something the library does not hold. */
function lookUpComparison(text: string, term: string, tools: Tools): LookupResult | undefined {
  const compared = comparedText(term)
  const sides = splitSides(compared, tools.names)
  const named = sides.flatMap(({ exact }) => exact ?? [])
  if (sides.length > 0 && named.length === sides.length) return comparisonOfNames(named)
  if (!compares(text)) return undefined
  const [left, right] = sides.length === 2 ? sides : []
  return mentionedPair(text, tools) ?? (left && right && compareSides(left, right, compared, tools))
}

const MOST_IN_COMPARISON = 14

/**
 * Whether one of these entries may only be mentioned by chance: it's a short one named by an ordinary word, such as "index", and the
 * text is a long story or of another field.
 */
const isChanceName = (entries: readonly LibraryEntry[], text: string, { search }: Tools): boolean =>
  entries.some((entry) => entry.type === 'concept' && entry.isShort && entry.everyday.length > 0) &&
  (words(text).length > MOST_IN_COMPARISON || search.hits(text).elsewhere > SURELY_FOREIGN)

/**
 * A question is none of ours where the odds of fields elsewhere are so high, as a logarithm; the more of what was asked the best entry
 * speaks of, the higher they have to be. (Both by logistic regression over questions of ours and of strangers: decision 20.)
 */
const FOREIGN_ODDS = -4.1
const FOREIGN_ODDS_COVERED = 5.3
/** One of our names among words that no entry has is likely meant in its everyday sense: a circuit breaker in the garage. */
const FOREIGN_ODDS_STRANGE = 12

/**
 * Whether a search shows that the query is of a field that the library doesn't cover. The more of it the best hit covers, the higher
 * the odds of other fields have to be. Unknown words beside a name lower that bar.
 */
function isForeign({ elsewhere, strange, entries: [best] }: Hits): boolean {
  // The shares add up to one only as far as they are rounded.
  const logOdds = Math.log(elsewhere / Math.max(1 - elsewhere, Number.EPSILON))
  const forCoverage = FOREIGN_ODDS_COVERED * (best?.coverage ?? 0)
  const forStrangeWords = best?.named ? FOREIGN_ODDS_STRANGE * strange : 0
  return logOdds > FOREIGN_ODDS + forCoverage - forStrangeWords
}

/** Hits this close to the best are another meaning that the asker may have had. */
const TOO_CLOSE = 0.65

const MOST_IN_NAME = 4

/** The entries whose name a text may mistype. It needs a word that carries meaning, and a single word that the library has is no slip. */
function nearNames(term: string, { names, search }: Pick<Tools, 'names' | 'search'>): ReturnType<Names['near']> {
  const { length } = words(term)
  if (length > MOST_IN_NAME || terms(term).length === 0) return []
  // "Data race" is a term of its own, not a typo of "data rate".
  const isMeantAsTyped = names.neighbour(term) || (length === 1 && search.knows(term))
  return isMeantAsTyped ? [] : names.near(term)
}

/** The entry whose name a text mistypes. Three letters or fewer are too short to tell. */
const nearestEntry = (text: string, tools: Tools): LibraryEntry | undefined =>
  words(text).join('').length > 3 ? nearNames(text, tools)[0]?.entry : undefined

/** The entry whose name a text mistypes, or a choice if several are as near. */
function byMistypedName(term: string, tools: Tools): LookupResult | undefined {
  const near = nearNames(term, tools)
  const [nearest] = near
  if (!nearest) return undefined
  const closest = near.filter(({ distance }) => distance === nearest.distance)
  const rivals = [...new Set(closest.map(({ entry }) => entry))]
  if (rivals.length > 1 && nearest.distance > 0) return { type: 'choice', entries: rivals.slice(0, 3) }
  const others = [...new Set(near.map(({ entry }) => entry))].filter((entry) => entry !== nearest.entry)
  return { type: 'entry', entry: nearest.entry, matched: 'search', others: others.slice(0, 5) }
}

/** Looks up a neighbouring term despite a typo, but only if the text has a word that the library doesn't know. */
function byMistypedNeighbour(term: string, tools: Tools): LookupResult | undefined {
  const hasTypo = words(term).some((word) => !isStop(word) && !tools.search.knows(word))
  return hasTypo ? byNeighbour(term, tools, true) : undefined
}

/** The first six different entries behind the hits. A concept and a topic may share an id, and the better of them then stands for both. */
const bestEntries = (hits: readonly Hit[], { byKey }: Tools): LibraryEntry[] =>
  broaderFirst(hits, byKey)
    .slice(0, 12)
    .flatMap(byKey)
    .filter((entry, at, all) => all.findIndex(({ id }) => id === entry.id) === at)
    .slice(0, 6)

/** A search word that just one of the entries lists, such as "pgpool", gets that entry as the closest. */
function bySearchWord(text: string, entries: readonly LibraryEntry[]): LookupResult | undefined {
  const key = nameKey(stripQuestionWords(text))
  const listing = entries.filter((other) => searchWordsOf(other).has(key))
  const [entry] = listing
  if (!entry || listing.length > 1) return undefined
  return { type: 'entry', entry, matched: 'search', others: entries.filter((other) => other !== entry) }
}

/** Whether a query is too vague to search for: it's a single word that names no entry, or has only figures. */
const saysTooLittle = (term: string, best: Hit): boolean =>
  (terms(term).length < 2 && !best.named) || !/\p{L}/u.test(term)

/** A hit that speaks of this much of the query is the answer, however close the next one is. */
const SURE_COVERAGE = 0.6

/** Searches the library for a text that is no name. The best hit is the answer, unless the text is of another field or others are as close. */
function searchEntries(text: string, term: string, tools: Tools): LookupResult {
  const found = tools.search.hits(text)
  const { entries: hits } = found
  const entries = bestEntries(hits, tools)
  const listed = bySearchWord(text, entries)
  if (listed) return listed
  const [best] = hits
  const [entry, ...others] = entries
  if (!best || !entry || saysTooLittle(term, best) || isForeign(found))
    return { type: 'unknown', asked: text, suggestions: suggestEntries(found, entries, tools) }
  const pair = pairOfHit(best, tools)
  if (pair) return { type: 'pair', pair }
  const likely = new Set(hits.filter((hit) => hit.share >= best.share * TOO_CLOSE).flatMap(tools.byKey))
  const close = entries.filter((other) => likely.has(other)).slice(0, 3)
  const isInDoubt = close.length > 1 && close.includes(entry) && best.coverage < SURE_COVERAGE
  return isInDoubt ? { type: 'choice', entries: close } : { type: 'entry', entry, matched: 'search', others }
}

/** From here on only what says half of what was asked is near: "sharding" has something to do with scaling, a recipe with nothing. */
const SURELY_FOREIGN = 0.9
const LEAST_SAID = 0.5

/** Up to five entries to offer for a query without an answer. If it's surely of another field, only those that cover half of its words. */
function suggestEntries(
  { entries: hits, elsewhere }: Hits,
  entries: readonly LibraryEntry[],
  { byKey }: Tools,
): LibraryEntry[] {
  const near = new Set(hits.filter(({ coverage }) => coverage >= LEAST_SAID).flatMap(byKey))
  return entries.filter((entry) => elsewhere < SURELY_FOREIGN || near.has(entry)).slice(0, 5)
}

/** The two entries of a hit on a comparison, whose key is like "comparison:rto rpo". Undefined for any other hit. */
export function pairOfHit({ key }: Hit, { entry }: Tools): Pair | undefined {
  const [type, ids = ''] = key.split(':')
  const [a, b] = type === 'comparison' ? ids.split(' ').flatMap((id) => entry(id) ?? []) : []
  return a && b ? [a, b] : undefined
}

/** A broader entry that is at least so likely as a share of the best hit is answered before it. */
const IN_DOUBT = 0.2

/**
 * Moves the best hit's broader entry to the front if it's nearly as likely: a story that fits both Jitter and Backoff gets Backoff,
 * which includes the other. A query that names the narrower entry scores it far enough ahead to stay first.
 */
function broaderFirst(hits: readonly Hit[], byKey: Tools['byKey']): readonly Hit[] {
  const [best] = hits
  const [entry] = best ? byKey(best) : []
  const broaderId = entry?.type === 'concept' ? entry.broader : undefined
  const broader = hits.find(({ key }) => key === `concept:${broaderId}`)
  if (!best || !broader || broader.share < best.share * IN_DOUBT) return hits
  return [broader, ...hits.filter((hit) => hit !== broader)]
}
