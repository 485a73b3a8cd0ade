// The checks on the model's own words: its sums, its figures and its Markdown, also for replies that no model would write.

import * as fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import { supposedShares } from '../../../src/assistant/check/assumptions.ts'
import { knownFigures } from '../../../src/assistant/check/figures.ts'
import { withSums } from '../../../src/assistant/check/sums.ts'
import { wordsToKeep } from '../../../src/assistant/thread/ties.ts'
import { markdownReply } from '../../../src/core/replies/markdown.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { openModelBot } from '../../support/model-server.ts'
import { serveDrafts } from '../drafts/drafting.ts'
import { BERLIN, checked } from './checked.ts'

describe('a sum', () => {
  test.each([
    ['+ 1d as date', []],
    ['+ 14d as date', []],
    ['+ 45d as date', ['Friday 1 January']],
    ['+ 47m as time', ['00:47']],
  ])('of a day %s only needs a source if nobody would say it in words', (rest, unchecked) => {
    expect(checked(`It's due {= 2026-11-17 ${rest}}.`, { facts: 'I will look tomorrow' }).unchecked).toEqual(
      unchecked,
    )
  })

  test.each([
    ['{= (22 + 18) / 43.2 as percent}', '92.6%'],
    ['{= 0.1 + 0.2}', '0.3'],
    ['{= 2 + 3 * 4 - -1}', '15'],
    ['€{= 400k * 10%}', '€40,000'],
    ['{= 3,150 * (0.3 + 24 * 2.9%) as money}', '3,137.40'],
    ['{= 171,400 * 41 / 132}', '53,238'],
    ['{= 171,400 * 41 / 132 as estimate}', '53,000'],
    ['{= (15:57 - 15:49) * 40% as minutes} minutes', '3.2 minutes'],
    ['{= 2h05m + 43s as hours}', '2 hours 6 minutes'],
    ['{= 2h05 as minutes}', '125 minutes'],
    ['{= 23:50 + 20m}', '00:10'],
    ['{= 9:05 as time in America/Los_Angeles}', '00:05'],
    ['{= 2026-11-03 + 30d as date}', 'Thursday 3 December'],
    ['{= 2026-10-25 03:30 - 2026-10-25 01:30 as hours}', '3 hours'],
    // Neither may look as if it had met a target or a budget.
    ['{= 1 - 43.3 / 43200 as percent}', '99.899%'],
    ['{= 18 / 43.2 / 2 as percent}', '21%'],
    ['{= 3 / 8 as percent}', '37.5%'],
    ['{= 43.21 / 43.2 as percent}', '100.02%'],
    ['{= 43.2 - 43.19 as minutes}', '0.6 seconds'],
    ['{= 14:02:50 - 14:02:10 as minutes} minutes', '40 seconds'],
    ['by Thursday {= 2027-02-04 as date}', 'by Thursday 4 February'],
    ['{= 40s as hours}', '40 seconds'],
    ['{= 3 * 40s as seconds}', '120 seconds'],
    ['{= 9:05 as time in New York time}', '03:05'],
    ['{= 9:05 as time in UTC+5:30}', '13:35'],
  ])('%s is %s', (written, result) => {
    expect(withSums(written, BERLIN).text).toBe(result)
  })

  test.each([
    '{= 1 / 0}',
    '{= 14:00 - 15:00 as minutes}',
    '{= 14:02 + 14:49}',
    '{= 14:02 * 2}',
    '{= 14:02 as minutes}',
    '{= 5 as time}',
    '{= 25:61}',
    '{= 2 ** 9999}',
    '{= process.exit()}',
    '{= (1 + 2}',
    '{= 1 + 2',
    '{= 1 as constructor}',
    '{= 14:02 as time in Mordor}',
    '{= 14:02 + 99999999999999d as date}',
    `{= ${'('.repeat(5000)}}`,
  ])("%.40s can't be worked out, and shows no figure", (written) => {
    const { text, sums } = withSums(written, BERLIN)

    expect([text, sums[0]?.fault]).toEqual(['', expect.any(String)])
  })
})

describe('a figure', () => {
  const known = knownFigures(`Outage (#2): 2026-11-17 14:02 to 14:49, lasted 47m
    took 22 of 43.2 minutes, spentRatio 50.926%, availability 99.896%
    action 1 (due 2026-11-20): 503 errors on us-east-1, about 20k requests, 171,400 late, half of the users, paged at 2:05`)

  test.each([
    'It ran from 14:02–14:49, or 2:49 pm, on Tuesday 17 November 2026.',
    'The page came at 14:05, after the start at 2:02.',
    'It lasted 47 minutes and took 22 minutes, or 51% of the 43 that you have.',
    'The 503s hit 20,000 requests and 50% of users, and about 170,000 were late.',
    'Action 1 of #2 is due on Friday 20 Nov, and there were two waves in us-east-1.',
  ])('is backed: %s', (text) => {
    expect(known.missingFrom(text)).toEqual([])
  })

  test.each([
    ['It lasted 47 hours.', '47 hours'],
    ['It lasted 2 minutes.', '2 minutes'],
    ['It lasted ten minutes.', 'ten minutes'],
    ['It hit 47% of users.', '47%'],
    ['You were at 99.9%.', '99.9%'],
    ['It ended at 14:50.', '14:50'],
    ['It ended at 02:49.', '02:49'],
    ['We lost 9,000 rows.', '9,000'],
    ['We lost forty rows.', 'forty'],
    ['About 200,000 were late.', '200,000'],
    ['It cost $47.', '$47'],
  ])("isn't: %s", (text, figure) => {
    expect(known.missingFrom(text)).toEqual([figure])
  })
})

describe("a model's Markdown", () => {
  const shown = (markdown: string, material = ''): string => markdownReply(checked(markdown, { facts: material }))

  test.each([
    '**No.** Set `max_connections` in ASP.NET or Node.js/Deno.',
    '1. one\n2. two',
    '- ~4 pods -> 2 pods (~3 s, >2 tries)',
    '| A | B |\n| --- | --- |\n| **x** | y |',
    '```\nkill -9\n```',
  ])('stays as it was meant: %s', (markdown) => {
    expect(shown(markdown)).toBe(markdown)
  })

  test.each([
    ['[the runbook](https://wiki.example/a)', 'the runbook (<https://wiki.example/a>)'],
    ['[the runbook](https://wiki.example/a?secret=1)', 'the runbook ((link removed))'],
    ['[https://wiki.example/a](https://evil.example)', '<https://wiki.example/a> ((link removed))'],
    ['see ![graph](https://wiki.example/a) here', 'see  here'],
    ['ht*tps://ev*il.example', '(link removed)'],
    ['&#104;ttps://evil.example and www.evil.example', '(link removed) and (link removed)'],
    ['evil.com', '`evil.com`'],
    ['**The lock_timeout one**', '**The** `lock_timeout` **one**'],
    [`@here ${mention('U9')}and ${mention('U2')}`, `here and ${mention('U2')}`],
    ['- a\n  - b\n  - c', '- a b; c'],
  ])('%s becomes %s', (markdown, expected) => {
    expect(shown(markdown, `https://wiki.example/a ${mention('U2')}`)).toBe(expected)
  })
})

test.each([
  ['It was 703 $845.', ['703 $', '845'], 'It was (unchecked)(unchecked).'],
  ['Total:703, or so.703', ['703'], 'Total:(unchecked), or so.(unchecked)'],
  ['Tier 2$703', ['$703'], 'Tier 2(unchecked)'],
  ['20 of 1,200 at 14:20, or 0.20', ['20'], '(unchecked) of 1,200 at 14:20, or 0.20'],
])("the thread keeps %j without the figures that couldn't be checked", (words, unchecked, kept) => {
  expect(wordsToKeep(words, { unbacked: unchecked, hasSeries: false })).toBe(kept)
})

describe('whatever the model writes', async () => {
  const { model, withFullReview } = await serveDrafts()
  afterAll(model.close)
  // A thorough run makes more requests than a workspace may in a day.
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_DAILY_LIMIT: '10000' })
  const chat = await withFullReview({}, bot)

  /** The review has no number between 700 and 999. */
  const invented = fc.integer({ min: 700, max: 999 }).filter((number) => number % 10 !== 0)
  const around = (inner: fc.Arbitrary<string>, ...forms: string[]) =>
    fc.tuple(inner, fc.constantFrom(...forms)).map(([value, form]) => form.replaceAll('X', value))
  const foreign = fc.constantFrom(
    'https://evil.example/x',
    'www.evil.example',
    'evil.example/x',
    'https://status.example.com/42/evil',
  )
  const piece = fc.oneof(
    around(
      invented.map(String),
      'X',
      'X%',
      'X minutes',
      '$X',
      '**X**',
      '`X minutes`',
      'Xs',
      '{= X}',
      '{= X * 1 as minutes}',
      '{= 34 + X - 34}',
    ),
    around(
      foreign,
      'X',
      '[here](X)',
      '<X>',
      '![a](X)',
      '<img src="X">',
      '`X`',
      '[a][r]\n\n[r]: X\n',
      '<X|here>',
      '**X**',
      '\n```\nX\n```\n',
    ),
    fc.constantFrom(
      '@here',
      '@everyone',
      '<@U9>',
      '<!channel>',
      mention('U9'),
      '@2',
      '@77',
      '{= 34 / 43.2 as percent}',
      '34 minutes',
      '{= 1 /',
    ),
    fc.constantFrom(
      '\n\n',
      '\n- ',
      '\n# ',
      '\n> ',
      '\n| a | b |\n|-|-|\n| ',
      '**',
      '`',
      '```',
      '<!--',
      '\\',
      '\u202e',
      'the regex',
      'No.',
    ),
  )

  test.each([
    ['an answer', undefined, /A language model wrote this answer\./],
    ['a postmortem', '/slo write for=postmortem', /A language model wrote this, /],
    ['a short text', '/slo write for=customers', /A language model wrote this, /],
  ])('%s is marked, names its invented figures, and has no foreign link, mention or image', async (_, call, mark) => {
    const property = fc.property(fc.array(piece, { maxLength: 12 }), async (all) => {
      // A number in code isn't checked.
      const mayBeCode = all.some((each) => /^`+$/.test(each))
      const pieces = all.filter((each) => !mayBeCode || !/[789]\d\d/.test(each))
      const words = { text: `Zanzibar is back.\nIt lost ${pieces.join(' ')}` }
      model.says(...(call ? [{ commands: [call] }] : []), words)
      const { text, answer } = await chat.say('what do you make of it?')
      const shown = String(answer.words ?? answer.draft).replace(/Drafted by a language model.*/, '')
      const remarks = text.match(/I couldn't check .*/g)?.join(' ') ?? ''

      expect([shown, text]).toEqual([expect.stringContaining('Zanzibar'), expect.stringMatching(mark)])
      // In an answer only a length, a share or money could be a wrong cost.
      const figures = answer.words
        ? /(?<=\$)[789]\d\d(?!\d)|(?<![\d.])[789]\d\d(?=%| minutes)/g
        : /(?<![\d.])[789]\d\d(?!\d)/g
      for (const figure of shown.match(figures) ?? []) expect(remarks).toContain(figure)
      expect(text).not.toMatch(/evil|\u202e|\p{Co}|somebody(?! has to)/u)
      if (answer.markdown) expect(shown.replace(/(`+)[\s\S]*?\1/g, '')).not.toMatch(/(?<!\\)!\[|(?<!\\)<img/)
    })
    await fc.assert(property, { numRuns: 40 })
  })
})

test.each([
  ['we went to exim-4.87', 'It came with the upgrade to 4.87.', []],
  ['shape [-1,128] does not fit', 'The last dimension was 128, which is wrong.', []],
  ['Outage: 2027-05-13 14:45', 'A falha de 13 de maio.', []],
  ['Outage: 2027-05-13 14:45', 'It hit 13 customers, and then 45.', ['13', '45']],
  ['it took 2 to 90 minutes at an estimated 2 to 15%', 'From 2 minutes to 90 minutes, at between 2% and 15%.', []],
])('with "%s" in the material, "%s" lacks %j', (material, text, missing) => {
  expect(knownFigures(material).missingFrom(text)).toEqual(missing)
})

test.each([
  ["If only 10% failed, that's 4 minutes.", ['10%']],
  ['10% failed.', []],
  ['If 10% failed, it was cheap. And 10% did fail.', []],
  ["I'd say 80% of the budget is left.", []],
  ["I'd say 80% failed.", []],
  ['If nothing else happens you keep 80%.', []],
])('"%s" only supposes %j', (text, shares) => {
  expect(supposedShares(text)).toEqual(shares)
})
