// Finds out whether a page is archived, deprecated or a template, by its path, title or front matter.

import type { FrontMatter } from '../../core/services/documents.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { barePath } from './formats.ts'
import { fieldsOf } from './front-matter.ts'

export type Retirement = 'archived' | 'deprecated' | 'template'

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

const toWord = (label: string): string => label.toLowerCase().replace(/^[\W_\d]+|[\W_]+$/g, '')

interface Page {
  readonly path: string
  readonly title: string
  readonly frontMatter: FrontMatter
}

/** Undefined for a current page. The word has to stand by itself or in capitals, since "Archive old orders" is no archive. */
export function retirementOf({ path, title, frontMatter }: Page): Retirement | undefined {
  const folders = barePath(path).split('/')
  const name = folders.pop() ?? ''
  const flags = Object.keys(frontMatter).filter((field) => ['true', 'yes'].includes(frontMatter[field] ?? ''))
  const statuses = fieldsOf(frontMatter, 'status').flatMap((each) => each.split(','))
  const own = [title, name].flatMap((each) => [
    ...each.split(/[:.()[\]|]| [-–—] /),
    ...(each.match(/[A-Z]{5,}/g) ?? []),
  ])
  const labels = [
    ...[...folders, ...flags, ...statuses].map(toWord),
    ...own.map(toWord).filter((word) => !ALSO_SUBJECTS.includes(word)),
  ]
  const kind = (Object.keys(RETIRED) as Retirement[]).find((each) =>
    labels.some((label) => RETIRED[each].includes(label)),
  )
  return (
    kind ??
    (namesTemplate(name) || (title.split(' ').length <= MOST_TITLE_WORDS && namesTemplate(title))
      ? 'template'
      : undefined)
  )
}
