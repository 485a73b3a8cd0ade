// Finds the entries that a message mentions, and the one whose meaning it asks for, as in "wait, what's a burn rate again?".

import type { Concept, Hits, Mention, NameInText, Search } from '../../../core/services/library.ts'
import { stem, words } from '../../../lib/search/words.ts'
import type { Names } from './names.ts'

/** From these shares on a message is of another field: one with a name of ours in it, and what stands beside an ordinary word. */
const FOREIGN_NAMED = 0.35
const FOREIGN = 0.15
/** Words beside it that make an ordinary word mean its entry: about three of those that only some entries have, or some that speak for it. */
const LEAST_COMPANY = 6
const LEAST_SHARE = 0.05

/** The concepts that a list of words names, each with its place, and whether that name is an ordinary word too, such as "queue". */
export const namesIn = (
  list: readonly string[],
  concepts: ReadonlyMap<string, Concept>,
  names: Names,
): NameInText[] =>
  names.mentions(list).flatMap((mention) => {
    const entry = concepts.get(mention.id)
    if (!entry) return []
    const name = list.slice(mention.from, mention.to).join(' ')
    // A short entry has no lines from which the search could tell its meanings apart, so all forms of the word count as ordinary.
    const key = (text: string): string => (entry.isShort ? words(text).map(stem) : words(text)).join(' ')
    return [{ ...mention, entry, name, isEveryday: entry.everyday.some((word) => key(word) === key(name)) }]
  })

/**
 * The ids of the entries that a message mentions. A name counts unless the message is of another field. A name that is an ordinary word
 * too, such as "queue", only counts beside a plain name of another entry, or if the other words speak for its entry.
 */
export function mentionedIds(text: string, names: readonly NameInText[], search: Search): string[] {
  const list = words(text)
  const everyday = names.filter(({ isEveryday }) => isEveryday)
  const sureIds = new Set(names.filter(({ isEveryday }) => !isEveryday).map(({ id }) => id))
  const foreign = sureIds.size < 2 && names.length > 0 ? search.hits(text).elsewhere : 0
  // What stands beside all ordinary names is searched once, however many there are.
  let beside: Hits | undefined

  function hasCompany({ id, entry, from, to }: NameInText): boolean {
    beside ??= search.hits(without(list, everyday).join(' '))
    if (beside.elsewhere >= FOREIGN) return false
    const share = beside.entries.find(({ key }) => key === `concept:${id}`)?.share ?? 0
    return share >= LEAST_SHARE || search.company(text, entry, list.slice(from, to)) >= LEAST_COMPANY
  }

  function counts(name: NameInText): boolean {
    if (name.isEveryday) return sureIds.values().some((id) => id !== name.id) || hasCompany(name)
    // The search has no lines for a short entry, so it takes "integer overflow" for a question about programming.
    const isCause = name.entry.isShort && name.entry.kind === 'failure' && name.to - name.from > 1
    return isCause || foreign < FOREIGN_NAMED
  }

  // Each name is judged once, however often it stands there.
  const distinct = new Map(names.map((name) => [`${name.id} ${name.name}`, name]))
  return [...distinct.values()].filter(counts).map(({ id }) => id)
}

/** The words that are part of none of these mentions. */
const without = (list: readonly string[], mentions: readonly Mention[]): readonly string[] =>
  list.filter((_, at) => !mentions.some(({ from, to }) => from <= at && at < to))

const setOf = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/))

/** A query for a meaning has one of these. "Our" and "the" usually ask for a value, so they're on neither list: "what's the burn rate again". */
const ASKING = setOf('what whats wtf wth define definition explain eli5 meaning heard')
/** These may stand anywhere around the name. */
const FILLER = setOf(
  `a about actually again against also always am an and anybody anyone anyway are ask basically briefly btw but by can concept could do does don
  dont dumb earth english even everybody everyone exactly for forget forgot give hang hearing help here hey hi hm hmm hold honestly i idea
  im in is it just keep keeps know me mean means meant mentioned mentioning need never new newbie no noob not of oh ok okay on once one
  people plain please pls question quick quickly really refer refers remind said saying says seeing sentence short signifies silly simple
  simply so somebody someone sorry stand stands stupid sure talking tell term terms thanks that then they thing this those thx to uh um us
  wait we well with word words would you`,
)
/** With one of these, "the" can't be asking for a value. */
const OF_MEANING = setOf('mean means meant meaning definition stand stands')
/** "What's availability then?" and "and burn rate?" go on with a calculation. */
const CALCULATED = setOf('budget burn availability uptime downtime nines credit mttr mtbf')
const GOING_ON = setOf('and here then')

/** Whether a word only frames a question, as "remind" and "again" do. */
export const isFraming = (word: string): boolean => FILLER.has(word) || ASKING.has(word)

const LONGEST = 160
const MOST_IN_NAME = 5

const hasAny = (query: readonly string[], set: ReadonlySet<string>): boolean => query.some((word) => set.has(word))

/** The words of a text from its first clause that asks or names an entry. That leaves out an opening remark such as "I work in billing". */
function wordsOfQuestion(text: string, names: Names): string[] {
  const clauses = text
    .replaceAll('’', "'")
    .split(/(?<=[,.;:!?]) /)
    .map(words)
  const first = clauses.findIndex((clause) => hasAny(clause, ASKING) || names.mentions(clause).length > 0)
  return clauses.slice(Math.max(first, 0)).flat()
}

/**
 * Whether words ask what something means: "what's a quorum" and "and quorum?" do, while "I know …" and "what's availability then?"
 * don't.
 */
function asksForMeaning(query: readonly string[], text: string): boolean {
  if (query[0] === 'i' && query[1] === 'know') return false
  const goesOnCalculating = hasAny(query, CALCULATED) && hasAny(query, GOING_ON) && !hasAny(query, OF_MEANING)
  const asksForNext = query[0] === 'and' && text.endsWith('?')
  return !goesOnCalculating && (asksForNext || hasAny(query, ASKING))
}

/** Whether the words around a name ask about something said before: "what burn rate is that?" does, and "what's this quorum?" doesn't. */
function pointsBack(beforeName: readonly string[], afterName: readonly string[]): boolean {
  if (!beforeName.some((word) => word.startsWith('what'))) return false
  const hasThat = [...beforeName, ...afterName].includes('that')
  return hasThat || [...beforeName.slice(0, -1), ...afterName].includes('this')
}

/** The name that a text only asks the meaning of: "burn rate" in "wait, what's a burn rate again?". The longest known name wins. */
export function askedName(text: string, names: Names): string | undefined {
  if (text.length > LONGEST || /\b\d+\b/.test(text)) return undefined
  const query = wordsOfQuestion(text, names)
  if (!asksForMeaning(query, text)) return undefined
  const isFiller = (word: string): boolean => isFraming(word) || (word === 'the' && hasAny(query, OF_MEANING))

  function nameAt(from: number, to: number): string | undefined {
    const before = query.slice(0, from)
    const after = query.slice(to)
    const inName = query.slice(from, to)
    const isAllThatIsAsked = before.every(isFiller) && after.every(isFiller) && !inName.every(isFiller)
    if (!isAllThatIsAsked || pointsBack(before, after)) return undefined
    const name = inName.join(' ')
    return (names.exact(name) ?? names.neighbour(name)) ? name : undefined
  }

  for (let length = MOST_IN_NAME; length > 0; length--)
    for (let from = 0; from + length <= query.length; from++) {
      const name = nameAt(from, from + length)
      if (name) return name
    }
  return undefined
}
