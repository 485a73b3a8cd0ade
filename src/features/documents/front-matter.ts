// Reads and writes a page's front matter: its title, aliases, tags, owner and own address.

import type { FrontMatter } from '../../core/services/documents.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'

/** Comments may stand above it and before its first field. A blank line before "# …" makes that a heading under a rule. */
const BLOCK =
  /^\s*(?:(?:<!--(?:(?!-->)[\s\S]){0,2000}-->|\/\/.*\n)\s*){0,20}(---|\+\+\+)[ \t]*\n(?=(?:#.*\n){0,20}\s*[\w-]+ ?[:=])([\s\S]{0,10000}?)\n\1[ \t]*(?:\n|$)/
const FIELD = /^([\w-]+) ?[:=](.*(?:\n[ \t-].*)*)/gm

const unquoted = (value: string): string => value.trim().replace(/^(["'])(.*)\1$/s, '$2')

/** Puts a field's value on one line. Both "[a, b]" and a list of "- a" and "- b" become "a, b". */
function valueText(value: string): string {
  const [first = '', ...lines] = value.split('\n').map((line) => line.trim())
  if (/^\[["']?[^[\]]*\]$/.test(first)) return first.slice(1, -1).split(',').map(unquoted).join(', ')
  if (first === '') return lines.map((line) => unquoted(line.replace(/^- /, ''))).join(', ')
  return unquoted([first.replace(/^[>|]-?$/, ''), ...lines].join(' '))
}

/** Real front matter often isn't valid YAML, such as a title with a colon in it. So a field is the rest of its line, and the lines under it. */
export function splitFrontMatter(page: string): { frontMatter: FrontMatter; body: string } {
  const [block = '', , lines = ''] = BLOCK.exec(page) ?? []
  const fields = [...lines.matchAll(FIELD)].map(([, name = '', value = '']) => [name.toLowerCase(), valueText(value)])
  return {
    frontMatter: Object.fromEntries(fields.filter(([, value]) => value !== '')),
    body: page.slice(block.length),
  }
}

/** A secret is known by its label, so each value is masked with its name. The result keeps no slice of the page alive. */
export function maskedFields(frontMatter: FrontMatter): FrontMatter {
  const masked = (name: string, value: string): string => maskSecrets(`${name}: ${value}`).slice(name.length + 2)
  const fields = Object.entries(frontMatter).map(([name, value]) => [name, masked(name, value)])
  return structuredClone(Object.fromEntries(fields))
}

export const frontMatterText = (frontMatter: FrontMatter): string =>
  Object.entries(frontMatter)
    .map(([name, value]) => `${name}: ${value.replace(/\s+/g, ' ')}`)
    .join('\n')

export const withFrontMatter = (frontMatter: FrontMatter, body: string): string =>
  Object.keys(frontMatter).length > 0 ? `---\n${frontMatterText(frontMatter)}\n---\n${body}` : body

/** What generators and exporters call the fields that Nines uses. */
const NAMES = {
  address: 'confluence_webui_url confluence_tinyui_url notion_url canonical_url url',
  aliases: 'aliases alias tags keywords labels categories',
  owner: 'owner owners maintainer maintainers team',
  reviewed: 'last_reviewed_on last_reviewed last-reviewed reviewed reviewed_on review_date',
  status: 'status state lifecycle tags labels',
}

export const fieldNames = (kind: keyof typeof NAMES): string[] => NAMES[kind].split(' ')

export const fieldsOf = (frontMatter: FrontMatter, kind: keyof typeof NAMES): string[] =>
  fieldNames(kind).flatMap((name) => frontMatter[name] ?? [])

/** The page's address in the wiki that it was exported from. */
export const ownAddress = (frontMatter: FrontMatter): string | undefined =>
  fieldsOf(frontMatter, 'address').find((address) => {
    const url = URL.parse(address)
    return url?.username === '' && ['http:', 'https:'].includes(url.protocol) && /^\S{1,900}$/.test(address)
  })
