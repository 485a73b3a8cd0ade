// Finds the real systems, such as Kafka, that a text names or that a question in a thread is about.

import type { Library, System } from '../../../core/services/library.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { Inquiry, ShownEntries } from '../answers/candidates.ts'
import type { Passage } from '../answers/passages.ts'
import { isSystem, nameKey, unmarkedText } from '../content/entry.ts'
import type { Names } from '../lookup/names.ts'

/** A text's words in lower case. Unlike the search's words, these keep "ZooKeeper" in one piece. */
export const plainWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []

export const namesOfSystem = ({ id, title, aliases }: System): string[] => [title, id, ...aliases]

/** The products beside a system that a text names, such as RDS beside PostgreSQL. */
export function neighboursIn(text: string, { neighbours }: System): string[] {
  const typed = spaced(text)
  return neighbours.filter((name) => typed.includes(spaced(name)))
}

const spaced = cacheRecent((text) => ` ${plainWords(text).join(' ')} `)

/** The returned function finds these phrases in a list of words. The longest wins, so "Aurora MySQL" isn't MySQL. */
function createFinder(systems: readonly System[], phrasesOf: (system: System) => readonly string[]) {
  const phrases = systems
    .flatMap((system) => phrasesOf(system).map((phrase) => ({ system, list: plainWords(phrase) })))
    .sort((a, b) => b.list.length - a.list.length)
  const byFirstWord = Map.groupBy(phrases, ({ list }) => list[0])
  return (typed: readonly string[]): System[] => {
    const found = new Set<System>()
    for (let at = 0; at < typed.length;) {
      const phrase = byFirstWord
        .get(typed[at])
        ?.find(({ list }) => list.every((word, nth) => typed[at + nth] === word))
      if (phrase) found.add(phrase.system)
      at += phrase?.list.length ?? 1
    }
    return [...found]
  }
}

/** Finds a system by its exact name, or in a text by its names or else by its settings and tools. */
export function createSystemNames(systems: readonly System[]): {
  exact: Names['exact']
  inText: Library['systemsIn']
} {
  const byName = new Map(systems.flatMap((entry) => namesOfSystem(entry).map((name) => [nameKey(name), entry])))
  const named = createFinder(systems, namesOfSystem)
  const hinted = createFinder(systems, ({ words }) => words)
  const longest = Math.max(...byName.keys().map(({ length }) => length))
  return {
    exact(text) {
      const key = text.length > longest ? '' : nameKey(text)
      const entry = byName.get(key)
      return entry && { entry, matched: [entry.title, entry.id].map(nameKey).includes(key) ? 'title' : 'alias' }
    },
    inText: cacheRecent((text) => {
      const typed = plainWords(text)
      const found = named(typed)
      return found.length > 0 ? found : hinted(typed)
    }),
  }
}

/** The systems that the thread was last told about. */
export const systemsShown = ({ asked, entries }: ShownEntries, library: Library): readonly System[] =>
  asked ? library.systems.filter(({ id }) => asked.systems.includes(id)) : entries.filter(isSystem)

/** "And in a partition?" needs no word such as "it". */
const GOING_ON = ['and in ', 'and if ', 'what if ', 'what happens ']

/** The systems that a question names, or else the thread's, if it points back with a word such as "it" and names no product that we don't know. */
export function systemsMeant(
  { question: { text, refersBack }, lastShown }: Inquiry,
  library: Library,
): readonly System[] {
  const named = library.systemsIn(text)
  if (!lastShown || named.length > 0) return named
  const pointsBack = refersBack || GOING_ON.some((start) => text.toLowerCase().startsWith(start))
  if (!pointsBack || library.answers().unknownNamesIn(text).length > 0) return []
  return systemsShown(lastShown, library)
}

/**
 * Whether a passage is about some system, and not about one of these. A written answer is about what its question names,
 * and one on Redlock counts as one on Redis.
 * @param isOfUnknown the question names a product that we don't know, so any system is another one
 */
export function isOnOtherSystem(
  { entries, question, text }: Passage,
  meant: readonly System[],
  library: Library,
  isOfUnknown = false,
): boolean {
  if (meant.length === 0 && !isOfUnknown) return false
  const subjects = [
    entries.filter(isSystem),
    library.systemsIn(question ?? ''),
    library.systems.filter((system) => neighboursIn(question ?? '', system).length > 0),
    library.systemsIn(unmarkedText(text)),
  ]
  const about = subjects.find((systems) => systems.length > 0)
  return about?.every((system) => !meant.includes(system)) ?? false
}

const NO_NAMES = wordSet('a an the my our your it this that i we you')

/** Whether a text asks a passage's question of a system that we don't know: "Is SQL Server CP or AP?" for "Is etcd CP or AP?". */
export function isAskedOfUnknown({ question = '' }: Passage, text: string, library: Library): boolean {
  const [verb, name = '', ...ending] = plainWords(question)
  const [askedVerb, subject = '', ...askedEnding] = plainWords(text)
  const endsAlike = ` ${askedEnding.join(' ')}`.endsWith(` ${ending.join(' ')}`)
  if (askedVerb !== verb || NO_NAMES.has(subject) || !endsAlike) return false
  return library.systemsIn(name).length > 0 && library.systemsIn(text).length === 0
}
