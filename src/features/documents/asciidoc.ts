// Converts AsciiDoc to Markdown whose code is as its author wrote it. Only the converter's process loads it.

import { load } from '@asciidoctor/core'
import { splitFrontMatter, withFrontMatter } from './front-matter.ts'
import { htmlToMarkdown } from './html.ts'
import { includedText } from './markup.ts'

const ATTRIBUTES = ['owner', 'status', 'keywords', 'tags', 'page-aliases', 'deprecated', 'archived', 'revdate']

/** Without the pipe, which parts a table's cells even in code. Each has a stand-in among Unicode's 32 noncharacters. */
const SIGNS = '!"#$%&\'()*+,-./:;<=>?@[\\]^_{}~'
const FIRST_STAND_IN = 0xfdd0

const hideSigns = (text: string): string =>
  text.replace(/\S/g, (char) =>
    SIGNS.includes(char) ? String.fromCharCode(FIRST_STAND_IN + SIGNS.indexOf(char)) : char,
  )

const showSigns = (text: string, write: (sign: string) => string = String): string =>
  text.replace(/[\ufdd0-\ufded]/g, (char) => write(SIGNS.charAt(char.charCodeAt(0) - FIRST_STAND_IN)))

/** It may be wrapped, but doesn't reach into the next block or item. A backtick after a quote makes that a curly one. */
const INLINE_CODE = /(``|(?<![\w"'`])`)(?!\s)((?:[^`\n]|\n(?=[a-z/$]|--?\w)){1,2000})\1/g

/** Asciidoctor formats inline code, so the stars of a glob would make it bold. The page's own attributes are still filled in. */
function withSignsInCodeHidden(source: string): string {
  const attributes = new Set([...source.matchAll(/^:([\w-]+):/gm)].map(([, name]) => `{${name}}`))
  return source.replace(INLINE_CODE, (whole, marks: string, code: string) => {
    if (/^\+.+\+$/s.test(code) || code.startsWith('pass:')) return whole
    const hidden = code.replace(/\\\||\\?\{[\w-]+\}|./g, (part) =>
      part === '\\|' || attributes.has(part.replace('\\', '')) ? part : hideSigns(part),
    )
    return marks + hidden + marks
  })
}

/** Asciidoctor makes a link of an include, which in a block of code would pass for a command. */
const withIncludesNamed = (source: string): string =>
  source.replace(/^(\w+)::([^[\n]+)\[.*\][ \t]*$/gm, (line, macro, file) =>
    macro === 'include' ? hideSigns(includedText(file)) : line,
  )

export async function asciidocToMarkdown(source: string): Promise<string> {
  const { frontMatter, body } = splitFrontMatter(source.replaceAll('\r\n', '\n'))
  // In secure mode, a page can't include a file or an address.
  const page = await load(withSignsInCodeHidden(withIncludesNamed(body)), {
    safe: 'secure',
    attributes: { showtitle: true },
  })
  const fields = ATTRIBUTES.filter((name) => page.hasAttribute(name)).map((name) => [
    name.replace('page-', '').replace('rev', ''),
    showSigns(String(page.getAttribute(name) || 'true')),
  ])
  // Asciidoctor makes typography of these, even in a command that isn't marked as code.
  const html = String(await page.convert())
    .replaceAll('&#8201;&#8212;&#8201;', ' -- ')
    .replaceAll('&#8212;&#8203;', '--')
    .replaceAll('&#8230;&#8203;', '...')
    .replaceAll('&#8594;', '-&gt;')
    .replaceAll('&#8658;', '=&gt;')
    .replaceAll('&#8656;', '&lt;=')
  const markdown = htmlToMarkdown(showSigns(html, (sign) => `&#${sign.charCodeAt(0)};`))
  return withFrontMatter({ ...frontMatter, ...Object.fromEntries(fields) }, markdown)
}
