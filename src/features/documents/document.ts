// What a document is and how a reply names it: its format, whether it's retired, and whether it's a postmortem.

import { z } from 'zod'
import { bold, compact, link, spans, type Text } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { cut } from '../../lib/format/text.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { MONTHS } from '../../values/day.ts'
import { fieldsOf } from './front-matter.ts'

export const SEARCH_EXAMPLE = '/nines search too many open cursors'

/** What the language model sees of a reply that quoted a document. The document may be gone by then, or a guest may be asking. */
export const NOT_REMEMBERED = "(Answered from the team's documents. That answer isn't kept.)"

/** Its message completes "I skipped notes.pdf, because ...". */
export class UnreadableDocument extends Error {
  override readonly name = 'UnreadableDocument'
}

export const UNREAD_FONT = "I can't decode one of its fonts"
export const EMPTY = "it's empty"

/** The `documents` field of an answer. `text` is the passage. */
export const documentsField = z.array(
  z.strictObject({ path: z.string(), title: z.string(), date: z.string().nullable(), text: z.string() }),
)

/** Only a huge block of code makes a passage longer. */
const LONGEST_PASSAGE = 20_000

export function documentToJson(
  { path, title, date }: Document,
  passage: string,
): z.infer<typeof documentsField>[number] {
  return { path, title, date: date ?? null, text: cut(passage, LONGEST_PASSAGE) }
}

function dayText(date: string): string {
  const { day, month, year } = Temporal.PlainDate.from(date)
  return `${day} ${MONTHS[month - 1]} ${year}`
}

/** "Checkout fails at peak (12 Mar 2025, archived)", as a link if the document has one. */
export function sourceText(document: Omit<Document, 'text'>): Text {
  const { title, date, link: url } = document
  const labels = compact([date && !title.includes(date) && dayText(date), retirementOf(document)])
  return spans(url ? link(title, url) : bold(title), labels.length > 0 && ` (${labels.join(', ')})`)
}

export const CITATION_LIMITS = { named: 3, inSight: 4, title: 80, listed: 100, inMenu: 25 }

/** Ties a model's words to the text that they rest on, so that they aren't used again once that has changed or gone. */
export const versionOf = ({ id, digest }: Pick<Document, 'id' | 'digest'>): string => `${id}:${digest}`

const EXTENSIONS = {
  markdown: ['.html.md.erb', '.md.erb', '.html.md', '.md', '.markdown', '.mdx', '.qmd', '.rmd'],
  text: ['.txt'],
  rst: ['.rst'],
  asciidoc: ['.adoc', '.asciidoc'],
  html: ['.html', '.htm'],
  docx: ['.docx'],
  pdf: ['.pdf'],
}
export type Format = keyof typeof EXTENSIONS

const extensionIn = (extensions: readonly string[], path: string): string | undefined =>
  extensions.find((extension) => path.toLowerCase().endsWith(extension))

/** Undefined if the file isn't a document, going by its name. */
export const formatOf = (path: string): Format | undefined =>
  (Object.keys(EXTENSIONS) as Format[]).find((format) => extensionIn(EXTENSIONS[format], path))

/** A path without its extension, and without the ids that Notion adds to names. */
export function barePath(path: string): string {
  const extension = extensionIn(Object.values(EXTENSIONS).flat(), path) ?? ''
  return path.slice(0, path.length - extension.length).replace(/[ -][\da-f]{32}\b/g, '')
}

const RETIREMENTS = ['archived', 'deprecated', 'template'] as const
export type Retirement = (typeof RETIREMENTS)[number]

const RETIRED: Readonly<Record<Retirement, readonly string[]>> = {
  archived: ['archive', 'archives', 'archived', 'attic'],
  deprecated: ['deprecated', 'obsolete', 'outdated', 'retired', 'superseded'],
  template: ['template', 'templates'],
}
const namesTemplate =
  hasAnyOf(`runbook template, playbook template, postmortem template, mortem template, incident template,
  report template, review template, rca template, template incident, template postmortem, template runbook`)

/** A runbook may have one of these as its whole name, so they only count for a folder or a status. */
const ALSO_SUBJECTS = ['archive', 'archives', 'attic', 'templates']
const MOST_TITLE_WORDS = 6
type PageNames = Pick<Document, 'path' | 'title' | 'frontMatter'>

const toWord = (label: string): string => label.toLowerCase().replace(/^[\W_\d]+|[\W_]+$/g, '')

/** Whether a page is archived, deprecated or a template. The word must stand alone or in capitals: "Archive old orders" is current. */
export function retirementOf({ path, title, frontMatter }: PageNames): Retirement | undefined {
  const folders = barePath(path).split('/')
  const name = folders.pop() ?? ''
  const flags = Object.keys(frontMatter).filter((field) => ['true', 'yes'].includes(frontMatter[field] ?? ''))
  const statuses = fieldsOf(frontMatter, 'status').flatMap((each) => each.split(','))
  const nameParts = [title, name].flatMap((each) => [
    ...each.split(/[:.()[\]|]| [-–—] /),
    ...(each.match(/[A-Z]{5,}/g) ?? []),
  ])
  const labels = [
    ...[...folders, ...flags, ...statuses].map(toWord),
    ...nameParts.map(toWord).filter((word) => !ALSO_SUBJECTS.includes(word)),
  ]
  const labelled = RETIREMENTS.find((kind) => labels.some((label) => RETIRED[kind].includes(label)))
  if (labelled) return labelled
  const isShortTitle = title.split(' ').length <= MOST_TITLE_WORDS
  return namesTemplate(name) || (isShortTitle && namesTemplate(title)) ? 'template' : undefined
}

const namesIncident = hasAnyOf(
  'postmortem, postmortems, post mortem, post mortems, incident, incidents, outage, outages, rca, inc, pir, retro, reviews',
)
const namesRunbook = hasAnyOf(
  'runbook, runbooks, playbook, playbooks, how to, howto, guide, process, policy, checklist',
)
const tellsOfIncident = hasAnyOf('timeline, root cause, what happened, what went wrong, lessons learned, key events')
const hasIncidentPart = hasAnyOf('summary, cause, impact, resolution')

const isOverview = hasAnyOf('index, readme')

/** A heading, or a label at the start of a line. */
const HEADINGS = /^#+ .{1,60}|^[-* ]{0,6}[\p{L} ]{1,30}\*{0,2}(?::|\*\*$)/gmu
/** A postmortem shows what it is within this many characters. */
const OPENING_LENGTH = 20_000

const openingHeadings = (text: string): string => (text.slice(0, OPENING_LENGTH).match(HEADINGS) ?? []).join('\n')

/** Goes by a document's names and headings. A date isn't enough, since runbooks and meeting notes have one too. */
export const isPostmortem = cachePerObject((document: Document): boolean => {
  const { path, title, date, text, review, incident } = document
  if (review ?? incident) return true
  const names = `${path} ${title}`
  const hasDatedName = date !== undefined && /20\d\d/.test(names)
  const isIndex = !hasDatedName && isOverview(path.split('/').at(-1) ?? '')
  if (isIndex) return false

  const headings = openingHeadings(text)
  const isCalledRunbook = namesRunbook(names)
  const hasSeveralParts = headings.split('\n').filter(hasIncidentPart).length > 1
  const hasPostmortemHeadings = tellsOfIncident(headings) || (hasSeveralParts && !isCalledRunbook)
  const hasPostmortemName = namesIncident(names) && (hasDatedName || !isCalledRunbook)
  const hasEvidence = date ? hasPostmortemHeadings || hasPostmortemName : hasPostmortemHeadings && hasPostmortemName
  return hasEvidence && retirementOf(document) !== 'template'
})

/** A team has other templates too, such as one for runbooks. */
export function isPostmortemTemplate({ path, title, text }: Document): boolean {
  const names = `${path.split('/').at(-1)} ${title}`
  if (!/template/i.test(names)) return false
  return tellsOfIncident(openingHeadings(text)) || (namesIncident(`${path} ${title}`) && !namesRunbook(names))
}
