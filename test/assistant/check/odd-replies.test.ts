// Replies of a model that has gone astray: addresses in pieces, endless repeats, and sums at the edges of the calendar.

import { fromMarkdown } from 'mdast-util-from-markdown'
import { expect, test } from 'vitest'
import { marked } from '../../../src/assistant/model-words.ts'
import { markdownReply } from '../../../src/core/replies/markdown.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { withinEffort } from '../../support/effort.ts'
import { checked as checkedAgainst } from './checked.ts'

const FACTS = 'took 22 and 18 minutes on v2.14.1, target 99.9%, see `https://wiki.example/a`'
const checked = (text: string) => checkedAgainst(text, { facts: FACTS })
const shown = (text: string): string => markdownReply(checked(text))

test.each([
  ['Version 2.14.1 runs 24/7 at three nines.', []],
  ['Version 2.14.2 runs at five nines.', ['five nines']],
])('%s has the unchecked figures %j', (text, figures) => {
  expect(checked(text).unchecked.toSorted()).toEqual(figures)
})

test.each(['``` a `` ![x](//evil.xyz) ```', 'a_b`` `![x](//evil.xyz) ``'])(
  'no image comes out of the code in %s',
  (text) => {
    const tree = JSON.stringify(fromMarkdown(shown(text)))
    expect(tree).toMatch(/"(?:inlineCode|code|text)"/)
    expect(tree).not.toContain('"image"')
  },
)

test.each([
  '# https://**evil.xyz**/a',
  'https://**evil.xyz**/a',
  '| https://`evil.xyz` |\n|-|\n| a |',
  'www.**evil.xyz**',
])('the pieces of %s make no address', (text) => {
  const answer = shown(`${text}\n\nThat was all.`)
  expect(answer).toContain('That was all.')
  expect(answer).not.toContain('evil')
})

test.each(['`https://wiki.example/a`', '“https://wiki.example/a”'])(
  'a known address stays in a short draft as %s',
  async (text) => {
    const { blocks } = await marked({ kind: 'draft', title: 'Draft.', text: shown(text) })

    expect(plainReply({ blocks, answer: { type: 'model-words' } })).toContain('https://wiki.example/a')
  },
)

test.each([
  // The clocks go back in between.
  ['{= 2026-10-20 + 30d as date}', 'Thursday 19 November'],
  ['{= (2026-11-03 - 2026-10-20) / 1d}', '14'],
  ['{= 2m30 as minutes}', '2.5 minutes'],
  ['{= 1d12 as hours}', '36 hours'],
  ['{= 2h05m as hours} hours', '2 hours 5 minutes'],
  ['{= 22 − 2 − 2 × 2 × 2}', '12'],
])('%s is %s', (sum, result) => {
  expect(shown(sum)).toBe(result)
})

test.each([
  ['stars', `${'*'.repeat(9000)}a${'*'.repeat(9000)}`],
  ['emphasis', '*a_ '.repeat(5000)],
  ['sums', '{= 22+18} '.repeat(3000)],
  ['cells', `${'a|'.repeat(2000)}\n${'-|'.repeat(2000)}\n${'a\n'.repeat(2000)}`],
])('a reply of nothing but %s is checked in a moment', { tags: 'timed', skip: false }, (_, text) =>
  withinEffort(6000, () => expect(() => shown(text)).not.toThrow()),
)

test.each([
  ['now', 'See [https://wiki.example/a\\_(b)](https://wiki.example/a_%28b%29) now.'],
  ['in 1.2', 'See https://wiki.example/a_(b) now.'],
])('an address with brackets stays whole in a draft as it is shared %s', async (_, text) => {
  const { blocks } = await marked({ kind: 'draft', title: 'Draft.', text })

  expect(plainReply({ blocks: blocks.slice(1), answer: { type: 'model-words' } })).toBe(
    'See https://wiki.example/a_(b) now.',
  )
})
