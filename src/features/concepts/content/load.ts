// Parses and checks all content. A fault in ours is an error, while a fault in a team's is left out and reported.
//
// This folder turns files into entries. content/concepts/quorum.md is read (files.ts), split into front matter and sections
// (parse-markdown.ts), checked against the rules (front-matter.ts, sections.ts), and put together as the concept `quorum` (assemble.ts).

import type { z } from 'zod'
import type { Text } from '../../../core/reply.ts'
import type { Comparison, Concept, Fault, System, Topic } from '../../../core/services/library.ts'
import { toComparison, toConcept, toElsewhere, toSystem, toTopic } from './assemble.ts'
import { crossCheck, type EntryDraft } from './cross-check.ts'
import { allIdsOf, type Content, type Elsewhere, type Entries, nameKey, wordCount } from './entry.ts'
import { checkEquation } from './equations.ts'
import { ContentError, type ReportFault } from './faults.ts'
import type { ContentFile } from './files.ts'
import {
  CARD_MOST,
  CARD_SECTIONS,
  COMPARISON_SECTIONS,
  CONCEPT_SECTIONS,
  comparisonFront,
  conceptFront,
  ELSEWHERE_SECTIONS,
  elsewhereFront,
  LONGEST_PHRASE,
  MORE_SECTIONS,
  MORE_WORDS,
  PHRASES,
  type SectionRule,
  SHORT_SECTIONS,
  SYSTEM_SECTIONS,
  shortFront,
  systemFront,
  TOPIC_SECTIONS,
  topicFront,
} from './front-matter.ts'
import { joinTeams } from './join.ts'
import { type MarkdownFile, parsePage, shownLength } from './parse-markdown.ts'
import { readFence, readPhrases, readSections, type Sections } from './sections.ts'
import { readTeamFile } from './team.ts'

type Reader<E> = (
  id: string,
  page: MarkdownFile,
  report: ReportFault,
) => Pick<EntryDraft<Omit<E, 'asked'>>, 'entry' | 'links'> | undefined

/** Reads and checks all files. Throws a ContentError that names every fault of our own; those of a team's are in what it returns. */
export function loadContent(files: readonly ContentFile[]): Content {
  const builtIn = loadOurs(files.filter(({ isTeams }) => !isTeams))
  const theirs = files.filter(({ isTeams }) => isTeams)
  const content = theirs.length > 0 ? addTeamFiles(builtIn, theirs) : { ...builtIn, faults: [], taken: [] }
  return { ...content, ...linkEntries(content) }
}

/** Reads a team's files leniently, and merges their entries with ours. */
function addTeamFiles(ours: Entries, files: readonly ContentFile[]): Content {
  const faults: Fault[] = []
  const reportFor = reporter(faults)
  for (const file of files) if (file.problem !== undefined) reportFor(file)(1, file.problem)
  const readable = files.filter(({ problem }) => problem === undefined)
  const drafts = <D>(folder: string, read: (file: ContentFile, report: ReportFault) => D | undefined): D[] =>
    readable.flatMap((file) => {
      try {
        return file.folder === folder ? (read(file, reportFor(file)) ?? []) : []
      } catch (error) {
        // Such as a stack overflow in a parser, from quotes nested thousands deep.
        reportFor(file)(1, `can't be parsed (${(error as Error).message})`)
        return []
      }
    })
  const { taken, ...joined } = joinTeams(ours, {
    concepts: drafts('concepts', readTeamFile.concepts),
    topics: drafts('topics', readTeamFile.topics),
    comparisons: drafts('comparisons', readTeamFile.comparisons),
    elsewhere: drafts('elsewhere', readTeamFile.elsewhere),
  })
  return { ...withPhrases(joined, readable, reportFor), faults, taken }
}

/** Makes, for each file, the function that adds a fault in that file to this list. */
const reporter =
  (faults: Fault[]) =>
  ({ path }: ContentFile): ReportFault =>
  (line, problem) =>
    faults.push({ file: path, line, problem })

const isPhraseFile = ({ folder }: ContentFile): boolean => folder.startsWith('asked/')

/** The entry that a file of phrases is for: `concepts/slo` for `asked/concepts/slo.txt`. */
const entryPathOf = ({ folder, id }: ContentFile): string => `${folder.slice('asked/'.length)}/${id}`

/**
 * Adds the phrases from a team's files such as `asked/concepts/slo.txt` to the entries that they're named after, and reports files
 * that match none.
 */
function withPhrases(
  entries: Entries,
  files: readonly ContentFile[],
  reportFor: (file: ContentFile) => ReportFault,
): Entries {
  const added = new Map(files.filter(isPhraseFile).map((file) => [entryPathOf(file), file]))
  if (added.size === 0) return entries
  const add = <E extends { readonly asked: readonly string[] }>(
    folder: string,
    entry: E,
    ids: readonly string[],
  ): E => {
    const paths = ids.map((id) => `${folder}/${id}`).filter((path) => added.has(path))
    const extra = paths.flatMap((path) => (added.get(path)?.source ?? '').split('\n'))
    for (const path of paths) added.delete(path)
    const phrases = extra.map((line) => line.trim()).filter((line) => line !== '' && line.length <= LONGEST_PHRASE)
    if (extra.length === 0) return entry
    return { ...entry, asked: [...new Set([...entry.asked, ...phrases])].slice(0, MOST_ASKED) }
  }
  const extended = {
    ...entries,
    concepts: entries.concepts.map((entry) => add('concepts', entry, allIdsOf(entry))),
    topics: entries.topics.map((entry) => add('topics', entry, allIdsOf(entry))),
    comparisons: entries.comparisons.map((entry) => add('comparisons', entry, [entry.pair.join('-vs-')])),
    elsewhere: entries.elsewhere.map((entry) => add('elsewhere', entry, [entry.id])),
  }
  for (const [path, file] of added) reportFor(file)(1, `there is no ${path}.md that people ask for`)
  return extended
}

/** The search learns nothing further from more phrases than this for one entry. */
const MOST_ASKED = 500

/** Reads our own files by the strict rules. Throws a ContentError with all of their faults. */
function loadOurs(files: readonly ContentFile[]): Entries {
  const faults: Fault[] = []
  const reportFor = reporter(faults)
  const byPath = Map.groupBy(files, ({ folder, id }) => `${folder}/${id}`)

  /** What people say of an entry: what its own file says, and the files of phrases that are named after it. */
  const askedOf = (folder: keyof typeof PHRASES, file: ContentFile, page: MarkdownFile): string[] => {
    const section = page.sections.find(({ name }) => name === 'Asked as')
    const phrases = section?.nodes[0] ? readFence(section.nodes[0], reportFor(file)) : []
    const extra = byPath.get(`asked/${folder}/${file.id}`) ?? []
    for (const phraseFile of extra) phrases.push(...readPhrases(phraseFile.source, reportFor(phraseFile), phrases))
    const [least, most] = isShortPage(page) ? [0, PHRASES.concepts[1]] : PHRASES[folder]
    if (phrases.length < least || phrases.length > most) {
      const problem = `"Asked as" has ${least} to ${most} phrases, here ${phrases.length}`
      // The fault goes to where the phrases are: their own file or the entry's section. Without either, it says what to create.
      if (extra[0]) reportFor(extra[0])(1, problem)
      else if (section) reportFor(file)(section.line, problem)
      else
        reportFor(file)(
          1,
          `create content/asked/${folder}/${file.id}.txt with ${least} to ${most} phrases, one a line`,
        )
    }
    return phrases
  }

  const read = <E extends { readonly asked: readonly string[] }>(
    folder: keyof typeof PHRASES,
    reader: Reader<E>,
  ): EntryDraft<E>[] =>
    files
      .filter((file) => file.folder === folder)
      .flatMap((file) => {
        const report = reportFor(file)
        if (!/^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(file.id))
          report(1, 'a file is named by its id: lower-case words joined by hyphens')
        const page = parsePage(file.source, report)
        // All else that is missing follows from that.
        if (!page.hasFront) return []
        const draft = reader(file.id, page, report)
        const asked = askedOf(folder, file, page)
        if (!draft) return []
        const entry = { ...draft.entry, asked } as unknown as E
        // The trees of a file take a hundred times its size, and are needed once more only if there is a fault.
        let again: MarkdownFile | undefined
        const lineOf: MarkdownFile['front']['lineOf'] = (path) => {
          again ??= parsePage(file.source, () => {})
          return again.front.lineOf(path)
        }
        return [{ ...draft, entry, lineOf, report }]
      })
  for (const file of files) {
    if (file.problem !== undefined) reportFor(file)(1, file.problem)
    if (isPhraseFile(file) && !byPath.has(entryPathOf(file)))
      reportFor(file)(1, `there is no ${entryPathOf(file)}.md that people ask for`)
  }
  const concepts = read('concepts', readConcept)
  const topics = read('topics', readTopic)
  const comparisons = read('comparisons', readComparison)
  const elsewhere = read('elsewhere', readElsewhere)
  const systems = read('systems', readSystem)
  crossCheck([...concepts, ...systems], topics, comparisons, elsewhere)
  if (faults.length > 0) throw new ContentError(faults)
  const entriesOf = <E>(drafts: readonly EntryDraft<E>[]): readonly E[] => drafts.map(({ entry }) => entry)
  return {
    concepts: entriesOf(concepts),
    topics: entriesOf(topics),
    comparisons: entriesOf(comparisons),
    elsewhere: entriesOf(elsewhere),
    systems: entriesOf(systems),
  }
}

/** Checks a page's front matter against a schema, and reports each problem at its line. Undefined if there is any. */
function readFront<S extends z.ZodType>(schema: S, page: MarkdownFile, report: ReportFault): z.output<S> | undefined {
  if (page.front.data === undefined) return undefined
  const result = schema.safeParse(page.front.data ?? {})
  if (result.success) return result.data
  for (const issue of result.error.issues) {
    const name = issue.path.length > 0 ? `"${issue.path.join('.')}" ` : ''
    const at = issue.code === 'unrecognized_keys' ? [...issue.path, issue.keys[0] ?? ''] : issue.path
    report(page.front.lineOf(at), `front matter: ${name}${issue.message}`)
  }
  return undefined
}

/** Whether a page is a short entry, which names its `nearest` full one. */
const isShortPage = ({ front }: MarkdownFile): boolean => Object.hasOwn(front.data ?? {}, 'nearest')

/** The reader of a kind of file that needs no checks beyond its front matter and its sections. */
const plainReader =
  <S extends z.ZodType, E>(
    schema: S,
    rules: readonly SectionRule[],
    toEntry: (id: string, front: z.output<S>, section: Sections['section']) => E,
  ) =>
  (id: string, page: MarkdownFile, report: ReportFault) => {
    const front = readFront(schema, page, report)
    const { section, links } = readSections(page.sections, rules, report)
    return front ? { entry: toEntry(id, front, section), links } : undefined
  }

const readSystem: Reader<System> = plainReader(systemFront, SYSTEM_SECTIONS, toSystem)
const readTopic: Reader<Topic> = plainReader(topicFront, TOPIC_SECTIONS, toTopic)
const readElsewhere: Reader<Elsewhere> = plainReader(elsewhereFront, ELSEWHERE_SECTIONS, toElsewhere)
const readShort: Reader<Concept> = plainReader(shortFront, SHORT_SECTIONS, (id, front, section) => ({
  ...toConcept(id, { ...front, related: [front.nearest] }, section),
  isShort: true,
}))

const readConcept: Reader<Concept> = (id, page, report) => {
  if (isShortPage(page)) return readShort(id, page, report)
  const front = readFront(conceptFront, page, report)
  const { section, links } = readSections(page.sections, CONCEPT_SECTIONS, report)
  checkNumber(section('Number').line, section('Number').items[0] ?? [], report)
  checkSizes(front?.title ?? '', (name) => section(name).items, report)
  return front && { entry: toConcept(id, front, section), links }
}

const readComparison: Reader<Comparison> = (id, page, report) => {
  const front = readFront(comparisonFront, page, report)
  const { section, links } = readSections(page.sections, COMPARISON_SECTIONS, report)
  if (!front) return undefined
  if (id !== front.pair.join('-vs-'))
    report(page.front.lineOf(['pair']), `the file is named ${front.pair.join('-vs-')}.md after its pair`)
  return { entry: toComparison(front, section), links }
}

/** A worked example needs an equation, and each has to come out. */
function checkNumber(line: number, number: Text, report: ReportFault): void {
  const equations = number.flatMap((span) => (span.kind === 'code' && / = (?!~)/.test(span.text) ? span.text : []))
  for (const { problem } of equations.flatMap((equation) => checkEquation(equation) ?? []))
    if (problem) report(line, problem)
  if (number.length > 0 && equations.length === 0)
    report(line, '"Number" holds at least one piece of code like `0.001 * 43200 = 43.2 min`')
}

/** Reports a concept whose card has too many characters, or whose other sections have too many words. */
function checkSizes(title: string, items: (name: string) => readonly Text[], report: ReportFault): void {
  const cardTexts = CARD_SECTIONS.flatMap(({ name }) => items(name))
  const card = title.length + shownLength(cardTexts.flat())
  if (card > CARD_MOST) report(1, `the card has at most ${CARD_MOST} characters with the title, here ${card}`)
  const words = MORE_SECTIONS.flatMap(({ name }) => items(name)).reduce((sum, text) => sum + wordCount(text), 0)
  if (words > MORE_WORDS) report(1, `the sections after the card have at most ${MORE_WORDS} words, here ${words}`)
}

/** Adds what only shows once all entries are there: relations in both directions, and the terms of each topic. */
function linkEntries({ concepts, topics }: Entries): Pick<Entries, 'concepts' | 'topics'> {
  const full = concepts.filter(({ isShort }) => !isShort)
  const claimed = new Set(concepts.flatMap(({ id, title, aliases }) => [id, title, ...aliases].map(nameKey)))
  const relations = full.flatMap(({ id, related }) => related.map((to) => ({ from: id, to })))
  const relationsTo = Map.groupBy(relations, ({ to }) => to)
  const byTopic = Map.groupBy(full, ({ topic }) => topic)

  function linkConcept(entry: Concept): Concept {
    const incoming = allIdsOf(entry).flatMap((id) => relationsTo.get(id) ?? [])
    const related = new Set([...entry.related, ...incoming.map(({ from }) => from)])
    const neighbours = entry.neighbours.filter((name) => !claimed.has(nameKey(name)))
    return { ...entry, neighbours, related: [...related] }
  }
  function linkTopic(topic: Topic): Topic {
    const members = (byTopic.get(topic.id) ?? []).map(({ id }) => id)
    return { ...topic, terms: [...new Set([...topic.terms, ...members])] }
  }
  return { concepts: concepts.map(linkConcept), topics: topics.map(linkTopic).sort(byNumber) }
}

/** A team's topics have no number, and come last. */
const byNumber = (a: Topic, b: Topic): number =>
  (a.number || Infinity) - (b.number || Infinity) || (a.id < b.id ? -1 : 1)
