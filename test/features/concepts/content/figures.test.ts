// A concept's figure: how it loads from our files and a team's, and where it shows.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Concept } from '../../../../src/core/services/library.ts'
import { passagesOf } from '../../../../src/features/concepts/answers/passages.ts'
import { describeFault } from '../../../../src/features/concepts/content/faults.ts'
import { loadContent } from '../../../../src/features/concepts/content/load.ts'
import { makeSnapshot } from '../../../../src/features/concepts/library.ts'
import { library } from '../../../support/library.ts'
import { asker, openBot } from '../../../support/world.ts'

const fenced = (drawing: string, sentence = 'A calls **B**.'): string => `\`\`\`\n${drawing}\n\`\`\`\n\n${sentence}`
const ENTRY = '---\ntitle: Cart\n---\n\n## Definition\n\nA basket.\n\n## Figure\n\n'
const load = (figure: string, isTeams: boolean) =>
  loadContent([
    { folder: 'concepts', id: 'cart', path: 'cart.md', source: ENTRY + figure, ...(isTeams && { isTeams }) },
  ])

test.each(['  A\n\n  └─> *B*', Array(10).fill('x'.repeat(36)).join('\n')])("a team's drawing is kept: %j", (text) => {
  expect(load(fenced(text), true)).toMatchObject({ concepts: [{ figure: { text, alt: 'A calls B.' } }], faults: [] })
})

describe.each([
  ['too wide', fenced(`A\n${'x'.repeat(37)}`), /cart.md:13: .* at most 36 columns, here 37/],
  ['too wide in Japanese', fenced('注'.repeat(19)), /cart.md:12: .* here 38/],
  ['too tall', fenced(`${'A\n'.repeat(10)}B`), /cart.md:11: .* at most 10 lines, here 11/],
  ['empty', fenced(' '), /cart.md:11: the figure is empty/],
  ['aligned with tabs', fenced('A\tB'), /cart.md:12: .* spaces instead of tabs/],
  ['without its sentence', fenced('A', ''), /cart.md:11: "Figure" needs/],
  ['described at length', fenced('A', 'a'.repeat(1501)), /"Figure" .* characters/],
  ['an image', '![A](a.png)\n\nA calls B.', /cart.md:11: "Figure" needs/],
  ['followed by another', `${fenced('A')}\n\n${fenced('B')}`, /cart.md:11: "Figure" needs/],
])('a figure that is %s', (_, figure, problem) => {
  test('is an error in our content', () => {
    expect(() => load(figure, false)).toThrow(problem)
  })

  test("is named and left out of a team's entry, which still loads", () => {
    const { concepts, faults } = load(figure, true)

    expect(concepts.map((each) => [each.title, each.figure])).toEqual([['Cart', undefined]])
    expect(faults.map(describeFault)).toEqual([expect.stringMatching(problem)])
  })
})

function loadTopic(figure: string, isTeams: boolean) {
  const source = `---\ntitle: Shop\n---\n\n## How they hang together\n\n${fenced(figure, '')}`
  return loadContent([{ folder: 'topics', id: 'shop', path: 'shop.md', source, ...(isTeams && { isTeams }) }])
}

test('the drawing of one of our topics has to fit a phone', () => {
  expect(() => loadTopic('x'.repeat(37), false)).toThrow(/shop.md:8: .* at most 36 columns, here 37/)
})

test("the drawing of a team's topic has no limit, and needs no sentence", () => {
  const figure = 'x'.repeat(80)

  expect(loadTopic(figure, true)).toMatchObject({ topics: [{ figure }], faults: [] })
})

test('the search reads no figure', () => {
  const drawn = library.concepts.filter(({ figure }) => figure).slice(0, 4)
  const searched = (concepts: Concept[]) => [
    makeSnapshot({ ...loadContent([]), concepts }).saved,
    concepts.flatMap((entry) => passagesOf(entry).map(({ text }) => text)),
  ]

  expect(drawn).toHaveLength(4)
  expect(searched(drawn)).toEqual(searched(drawn.map(({ figure: _, ...entry }) => entry)))
})

test('Copy has the drawing in a fence, and plain text only has its sentence', async () => {
  const bot = await openBot()
  const { text = '', alt = '' } = library.concept('quorum')?.figure ?? {}
  const page = async (part: string): Promise<string> =>
    plainReply(
      (await bot.answer({ call: { command: 'concept', form: 'show', raw: { term: 'quorum', part } } }, asker()))
        .reply,
    )

  expect(await page('copy')).toContain(fenced(text, alt))
  expect(await page('card')).toContain(alt)
  expect(await page('card')).not.toContain(text)
})
