// Every link in the docs, and every page that the code names, leads somewhere.

import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, matchesGlob } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
const PAGES = globSync(['*.md', '{content,training}/README.md', 'docs/**/*.md'], { cwd: ROOT })

const withoutCode = (text: string): string => text.replace(/`[^`\n]*`|^ {4}.*/gm, '')

const LINKS = PAGES.flatMap((page) =>
  [...withoutCode(read(page)).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].map(([, path, anchor]) => ({
    page,
    target: path ? join(dirname(page), path) : page,
    anchor,
  })),
)

/** The anchors that GitHub gives a page's headings. */
const anchors = (page: string): string[] =>
  (read(page).match(/(?<=^#+ ).*/gm) ?? []).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )

const linksTo = (page: string, target: string): boolean =>
  LINKS.some((link) => link.page === page && link.target === target)

test('links lead to pages and headings that exist', () => {
  const dead = LINKS.filter(
    ({ target, anchor }) => !existsSync(join(ROOT, target)) || (anchor && !anchors(target).includes(anchor)),
  )

  expect(LINKS.length).toBeGreaterThan(100)
  expect(dead).toEqual([])
})

test('links lead to files that are in the package', () => {
  const { files } = JSON.parse(read('package.json')) as { files: string[] }
  const isPacked = (path: string): boolean =>
    path === 'LICENSE' || files.some((each) => matchesGlob(path, `${each}{,/**}`))

  expect(LINKS.filter(({ target }) => !isPacked(target))).toEqual([])
})

test.each([
  ['docs/README.md', 'docs/{.,reference}/*.md'],
  ['docs/decisions/README.md', 'docs/decisions/*.md'],
])('%s links to all of %s', (index, pattern) => {
  const pages = globSync(pattern, { cwd: ROOT }).filter((page) => page !== index)

  expect(pages.length).toBeGreaterThan(3)
  expect(pages.filter((page) => !linksTo(index, page))).toEqual([])
})

test('the pages that messages, comments and config files name exist', () => {
  const sources = ['{src,adapters,scripts,bench}/**/*.ts', 'compose.yaml', 'Dockerfile', '.env.example']
  const named = globSync(sources, { cwd: ROOT }).flatMap((file) =>
    (read(file).match(/(?<![\w/])(?:docs|content)\/[\w/-]+\.md/g) ?? []).map((page) => ({ file, page })),
  )

  expect(named.length).toBeGreaterThan(10)
  expect(named.filter(({ page }) => !existsSync(join(ROOT, page)))).toEqual([])
})

test.each([
  'backups.md',
  'calls.md',
  'install-discord.md',
  'install-slack.md',
  'model.md',
  'prometheus.md',
  'settings.md',
])('docs/%s, which error messages up to 1.2.0 name, exists or has a new address', (page) => {
  const hasNewAddress = read('docs/README.md').includes(`| \`${page}\` | [`)

  expect(existsSync(join(ROOT, 'docs', page)) || hasNewAddress).toBe(true)
})
