// Tells which real systems a question is about, in its thread, and whether a passage is about another one.

import { wordSet } from '../../values/scan/words-beside.ts'
import type { Inquiry, ShownEntries } from './candidates.ts'
import { isSystem, type System, unmarkedText } from './content/entry.ts'
import type { Library } from './library.ts'
import type { Passage } from './passages.ts'
import { neighboursIn, plainWords } from './system-names.ts'

/** The systems that the thread was last told about. */
export const systemsShown = ({ asked, entries }: ShownEntries, library: Library): readonly System[] =>
  asked ? library.systems.filter(({ id }) => asked.systems.includes(id)) : entries.filter(isSystem)

/** "And in a partition?" needs no word such as "it". */
const GOING_ON = ['and in ', 'and if ', 'what if ', 'what happens ']

/** The systems that a question names, or else the thread's, if it points back with a word such as "it" and names no product that we don't know. */
export function systemsMeant({ question: { text, refersBack }, told }: Inquiry, library: Library): readonly System[] {
  const named = library.systemsIn(text)
  if (!told || named.length > 0) return named
  const pointsBack = refersBack || GOING_ON.some((start) => text.toLowerCase().startsWith(start))
  return pointsBack && library.answers().unknownNamesIn(text).length === 0 ? systemsShown(told, library) : []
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

/** "Is SQL Server CP or AP?" is "Is etcd CP or AP?" with another subject, which the library doesn't know. */
export function isAskedOfUnknown({ question = '' }: Passage, text: string, library: Library): boolean {
  const [verb, name = '', ...rest] = plainWords(question)
  const [asked, subject = '', ...more] = plainWords(text)
  if (asked !== verb || NO_NAMES.has(subject) || !` ${more.join(' ')}`.endsWith(` ${rest.join(' ')}`)) return false
  return library.systemsIn(name).length > 0 && library.systemsIn(text).length === 0
}
