// Reads a team's own entry as people write it: a title and a definition are enough. What can't be used is left out and named.

import type { RootContent } from 'mdast'
import { z } from 'zod'
import { plain, type Text } from '../../../core/reply.ts'
import type { Table } from '../../../core/services/library.ts'
import { toComparison, toConcept, toElsewhere, toTopic } from './assemble.ts'
import type { EntryDraft } from './cross-check.ts'
import { splitQuestion, unmarkedText } from './entry.ts'
import { checkEquation } from './equations.ts'
import type { ReportFault } from './faults.ts'
import type { ContentFile } from './files.ts'
import {
  COMPARISON_SECTIONS,
  CONCEPT_SECTIONS,
  day,
  ELSEWHERE_SECTIONS,
  type SectionRule,
  source,
  TOPIC_SECTIONS,
} from './front-matter.ts'
import { lineOf, type MarkdownFile, parsePage, type Section, textOf } from './parse-markdown.ts'
import {
  type Link,
  QUESTION_LAYOUT,
  readFigure,
  readTable,
  readText,
  type SectionContent,
  type Sections,
  sectionsOf,
} from './sections.ts'
import { SAY_MISSING } from './yaml.ts'

export interface TeamDraft<E> extends EntryDraft<E> {
  readonly path: string
}

/** What a chat shows without cutting it. */
const LONGEST_TITLE = 100
const LONGEST_TEXT = 1500
const MOST_PHRASES = 240

const text = z
  .union([z.string(), z.number(), z.boolean()], 'has to be text')
  .transform((input) => String(input).trim())
  .pipe(z.string())
/** One name, or several with commas between, or a list. */
const names = z
  .union([z.array(text), text.transform((input) => input.split(','))], 'has to be a list of names')
  .transform((list) => [...new Set(list.map((name) => name.trim()).filter((name) => name !== ''))])
  .default([])
const title = text.pipe(
  z.string().min(1, 'is empty').max(LONGEST_TITLE, `is longer than ${LONGEST_TITLE} characters`),
)
const id = text.transform((input) => input.toLowerCase())

const FRONT = {
  concepts: z.strictObject({
    title,
    stands_for: title.optional(),
    nearest: id.optional(),
    topic: id.default(''),
    kind: text.default(''),
    aliases: names,
    words: names,
    related: names,
    broader: id.optional(),
    neighbours: names,
    everyday: names,
    former_ids: z.array(id).optional(),
    reviewed_on: day.default(''),
    check_after: day.optional(),
    volatile: z.boolean().default(false),
    sources: z.array(source).default([]),
  }),
  topics: z.strictObject({
    number: z.undefined().catch(undefined).optional(),
    title,
    line: text.default(''),
    terms: names,
    aliases: names,
    words: names,
    reviewed_on: day.default(''),
    sources: z.array(source).default([]),
  }),
  comparisons: z.strictObject({ pair: z.tuple([id, id]), reviewed_on: day.default('') }),
  elsewhere: z.strictObject({ title, names, words: names }),
}

/** Makes the reader of one kind of file. It reports whatever it leaves out, and returns undefined if nothing can be shown. */
const reader =
  <S extends z.ZodType, E>(
    schema: S,
    rules: readonly SectionRule[],
    toEntry: (id: string, front: z.output<S>, section: Sections['section'], report: ReportFault) => E | undefined,
  ) =>
  ({ id, path, source }: ContentFile, report: ReportFault) => {
    const page = parsePage(source, report, () => {})
    const front = page.front.data === undefined ? undefined : readFront(schema, page, report)
    if (!front) return undefined
    const { section, links } = readSections(page, rules, report)
    const entry = toEntry(id, front, section, report)
    const asked = section('Asked as').items.map(unmarkedText)
    if (!entry) return undefined
    return { entry: { ...entry, asked, isTeams: true }, links, lineOf: page.front.lineOf, report, path }
  }

export const readTeamFile = {
  concepts: reader(FRONT.concepts, CONCEPT_SECTIONS, (id, front, read, report) => {
    const section = (name: string): SectionContent =>
      name === 'Number' ? checkedNumber(read(name), report) : read(name)
    const questions = read('Questions')
    if (!questions.items.every(splitQuestion)) report(questions.line, `${QUESTION_LAYOUT}, so I left the others out`)
    const related = front.nearest ? [front.nearest, ...front.related] : front.related
    const entry = toConcept(id, { ...front, related }, section)
    if (entry.definition.length > 0) return entry
    report(1, 'the definition is missing. Write a sentence below "## Definition"')
    return undefined
  }),
  topics: reader(FRONT.topics, TOPIC_SECTIONS, toTopic),
  comparisons: reader(FRONT.comparisons, COMPARISON_SECTIONS, (_, front, section, report) => {
    const entry = toComparison(front, section)
    if (entry.difference.length > 0) return entry
    report(1, 'the difference is missing. Write it below "## Difference"')
    return undefined
  }),
  elsewhere: reader(FRONT.elsewhere, ELSEWHERE_SECTIONS, toElsewhere),
}

/** Reports and drops each key that can't be read, and tries again. Undefined if the entry can't do without one of them. */
function readFront<S extends z.ZodType>(schema: S, page: MarkdownFile, report: ReportFault): z.output<S> | undefined {
  const { data, lineOf } = page.front
  const [first] = page.sections
  const heading = first?.depth === 1 ? { title: first.name } : {}
  const input: Record<string, unknown> = { ...heading, ...(typeof data === 'object' ? data : {}) }
  for (;;) {
    const result = schema.safeParse(input, SAY_MISSING)
    if (result.success) return result.data
    const problems = problemsByKey(result.error.issues)
    for (const [key, problem] of problems) {
      if (key in input) report(lineOf([key]), problem)
      else report(1, `the ${key} is missing. Start the file with ---, "${key}: ..." and ---`)
    }
    if (![...problems.keys()].every((key) => key in input)) return undefined
    for (const key of problems.keys()) delete input[key]
  }
}

/** The first problem with each key of the front matter, in words. */
function problemsByKey(issues: readonly z.core.$ZodIssue[]): Map<string, string> {
  const problems = new Map<string, string>()
  for (const issue of issues) {
    if (issue.code === 'unrecognized_keys' && issue.path.length === 0)
      for (const key of issue.keys) problems.getOrInsert(key, `"${key}" isn't a key I know`)
    else problems.getOrInsert(String(issue.path[0] ?? ''), `"${issue.path.join('.')}" ${issue.message}`)
  }
  return problems
}

/** All sections by name, whatever the form of their text. Text before the first one is the first section, unless that is there too. */
function readSections(page: MarkdownFile, rules: readonly SectionRule[], report: ReportFault): Sections {
  const read = new Map<string, SectionContent>()
  const [opening] = rules
  const [first, ...rest] = page.sections
  const isTitled = first?.depth === 1
  const lead = [...page.lead, ...(isTitled ? first.nodes : [])]
  const sections: Omit<Section, 'depth'>[] = isTitled ? rest : [...page.sections]
  // Without front matter it may be any page, and its first words no definition.
  if (lead[0] && opening && page.hasFront) sections.push({ name: opening.name, line: lineOf(lead[0]), nodes: lead })
  for (const { name, line, nodes } of sections) {
    const rule = rules.find((known) => known.name.toLowerCase() === name.replace(/\s*:\s*$/, '').toLowerCase())
    if (!rule || read.has(rule.name)) {
      const known = rules.map((rule) => rule.name).join(', ')
      report(line, rule ? `"${name}" appears twice` : `"${name}" isn't a section I know. Use ${known}`)
      continue
    }
    read.set(rule.name, { line, ...readNodes(nodes, rule, report) })
  }
  return sectionsOf(read)
}

/** Reads a section's text in whatever form it has, and cuts it to what a chat can show. */
function readNodes(nodes: readonly RootContent[], { name, rule }: SectionRule, report: ReportFault) {
  const { shape } = rule
  const items: Text[] = []
  const links: Link[] = []
  const drawn: { table?: Table; figure?: string } = {}
  const kind = shape === 'phrases' ? 'plain' : 'code'
  const take = (node: RootContent): void => {
    if (node.type === 'paragraph') items.push(readText(node, links, report, () => {}))
    else if (node.type === 'list') for (const item of node.children) item.children.forEach(take)
    else if (node.type === 'table' && (shape === 'table' || shape === 'overview'))
      drawn.table = readTable(node, report)
    // A code block is an overview's drawing. In other sections, each of its lines is an item.
    else if (node.type === 'code' && shape === 'overview') drawn.figure = node.value
    else if (node.type === 'code')
      items.push(...node.value.split('\n').flatMap((text): Text[] => (text.trim() ? [[{ kind, text }]] : [])))
    else if (textOf(node) !== '') report(lineOf(node), `"${name}" can only hold text, so I left this part out`)
  }
  if (shape === 'figure') {
    const read = readFigure(nodes, rule, (line, problem) => report(line, `${problem}, so I left it out`))
    if (!read) return { items, links }
    drawn.figure = read.drawing
    take(read.sentence)
  } else nodes.forEach(take)
  const whole = shape === 'paragraph' && items.length > 1 ? [asOneParagraph(items)] : items
  const line = nodes[0] ? lineOf(nodes[0]) : 1
  return { items: withinLimits(whole, name, line, report), links, ...drawn }
}

const asOneParagraph = (items: readonly Text[]): Text =>
  items.flatMap((item, at) => (at > 0 ? [plain(' '), ...item] : item))

/** Leaves out the items that are too long or too many, and reports that. */
function withinLimits(items: readonly Text[], name: string, line: number, report: ReportFault): Text[] {
  const fitting = items.filter((item) => unmarkedText(item).length <= LONGEST_TEXT)
  if (fitting.length < items.length) report(line, `"${name}" is longer than ${LONGEST_TEXT} characters`)
  if (fitting.length > MOST_PHRASES)
    report(line, `"${name}" has ${fitting.length} lines, and I only read the first ${MOST_PHRASES}`)
  return fitting.slice(0, MOST_PHRASES)
}

/** Leaves the section out if its arithmetic is wrong. */
function checkedNumber(read: SectionContent, report: ReportFault): SectionContent {
  const wrong = read.items
    .flat()
    .flatMap((span) => (span.kind === 'code' ? (checkEquation(span.text) ?? []) : []))
    .filter(({ isWrong }) => isWrong)
  for (const { problem } of wrong) report(read.line, `${problem}, so "Number" is left out`)
  return wrong.length > 0 ? { ...read, items: [] } : read
}
