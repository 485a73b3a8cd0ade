// The rules for our own entries that take the whole library to check. The loader checks the format of each file.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Concept, Fault, Library, LibraryEntry } from '../../src/core/services/library.ts'
import { isSystem, unmarkedText } from '../../src/features/concepts/content/entry.ts'
import type { ContentFile } from '../../src/features/concepts/content/files.ts'
import { ROOT } from '../../src/lib/runtime/paths.ts'
import { BLIND, FIELD, ids, QUERIES } from '../queries.ts'

const fileOf = (entry: LibraryEntry): string => `content/${isSystem(entry) ? 'system' : entry.type}s/${entry.id}.md`

/** Not today's date, so that an old checkout passes, and so does a new entry while others wait for their check. */
const LAST_RELEASE = /^## \d\S+ \((.+)\)$/m.exec(readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8'))?.[1] ?? ''

function* conceptProblems(entry: Concept, library: Library): Generator<string> {
  const steps = { Check: entry.check, 'Do now': entry.doNow, Prevent: entry.prevent }
  for (const [name, items] of Object.entries(steps))
    if (entry.kind === 'failure' && items.length === 0) yield `a failure needs the section "${name}"`
  if (!entry.isShort && entry.questions.length === 0) yield 'a full entry needs the section "Questions"'
  if (/[^\n -~]/.test(entry.figure?.text ?? ''))
    yield 'draw the figure in ASCII, because a phone may take other characters from a font of another width'
  if (/^(?:not|nor|no|never)\b/i.test(unmarkedText(entry.trap)))
    yield 'a trap names what people get wrong in a whole sentence, so it can\'t start with "not" or "never"'
  if (entry.checkAfter !== undefined && entry.checkAfter < LAST_RELEASE)
    yield 'its "check_after" is before the last release: look up its numbers again, and set a later date'
  // A system's neighbours are other products, which don't lead to it.
  for (const neighbour of isSystem(entry) ? [] : entry.neighbours) {
    const found = library.look(neighbour)
    if (found.type !== 'entry' || found.entry.id !== entry.id || found.neighbour !== neighbour)
      yield `the neighbour "${neighbour}" leads to another entry`
  }
}

function* nameProblems(entry: LibraryEntry, library: Library): Generator<string> {
  // A concept answers for a topic of the same name.
  const namesake = library.concepts.find(({ id, title }) => id === entry.id || title === entry.title)
  const owners = [entry.id, entry.type === 'topic' ? namesake?.id : undefined]
  for (const name of [entry.title, entry.id, ...entry.aliases]) {
    const found = library.look(name)
    if (found.type !== 'entry' || !owners.includes(found.entry.id)) yield `"${name}" leads to another entry`
  }
}

/** Parts of the addresses of the textbooks, primers and guides that we cite most. They explain other people's work. */
const SECONDARY: readonly string[] = [
  'oreilly.com/library/',
  '/system-design-primer',
  'developer.mozilla.org/',
  '/azure/architecture/',
  '/well-architected/',
  'cheatsheetseries.owasp.org/',
  'martinfowler.com/bliki/',
]

const sourceProblems = ({ sources }: LibraryEntry): string[] =>
  sources
    .filter(({ primary, url }) => primary && SECONDARY.some((part) => url.includes(part)))
    .map(({ title }) => `"${title}" explains other people's work, so remove its "primary: true"`)

export const entryFaults = (entry: LibraryEntry, library: Library): Fault[] =>
  [
    ...nameProblems(entry, library),
    ...sourceProblems(entry),
    ...(entry.type === 'concept' ? conceptProblems(entry, library) : []),
  ].map((problem) => ({ file: fileOf(entry), line: 1, problem }))

/** Searches for every ninth phrase. One in fifty may miss its entry, since some fit two. */
export function phraseFaults(entries: readonly Concept[], library: Library): Fault[] {
  const tried = entries.flatMap(({ id, asked, isShort }) =>
    asked.flatMap((phrase, at) => (at % 9 === 0 && !isShort ? { id, phrase, line: at + 1 } : [])),
  )
  const missed = tried.filter(({ id, phrase }) => !ids(library.look(phrase)).three.includes(id))
  if (missed.length < tried.length / 50) return []
  return missed.map(({ id, phrase, line }) => ({
    file: `content/asked/concepts/${id}.txt`,
    line,
    problem: `"${phrase}" doesn't find its entry, and too many phrases don't`,
  }))
}

const PROGRAM_MESSAGE = /^(?:operation cannot be fulfilled: |could not serialize access due to )/

/** The search is measured with the queries in `test/features/concepts`, so it mustn't learn them. `names` are exempt. */
export function copiedQueryFaults(files: readonly ContentFile[], names: readonly string[]): Fault[] {
  const flat = (text: string): string => text.toLowerCase().replace(/[^\S\n]+/g, ' ')
  const exempt = new Set(names.map(flat))
  const all = flat(files.map(({ source }) => source).join('\n'))
  const copied = [...QUERIES, ...BLIND, ...FIELD]
    .map(({ q }) => flat(q.replaceAll('\n', ' ')).trim())
    .filter((query) => query.split(' ').length > 3 && !exempt.has(query) && !PROGRAM_MESSAGE.test(query))
    .filter((query) => all.includes(query))
  return copied.flatMap((query) =>
    files.flatMap(({ path, source }) => {
      const lines = flat(source).split('\n')
      const line = lines.findIndex((each) => each.includes(query)) + 1
      return line > 0 ? { file: path, line, problem: `"${query}" is a query of the tests, so use other words` } : []
    }),
  )
}
