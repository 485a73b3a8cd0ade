// A team's folder as people leave it: what they mean is read, what can't be is left out and named, and no word of ours is in their way.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createBot } from '../../../../src/cli/bot.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Library } from '../../../../src/core/services/library.ts'
import { unmarkedText } from '../../../../src/features/concepts/content/entry.ts'
import { describeFault, describeFaults } from '../../../../src/features/concepts/content/faults.ts'
import { readContentFiles, readQuizFiles } from '../../../../src/features/concepts/content/files.ts'
import { loadContent } from '../../../../src/features/concepts/content/load.ts'
import { readLibrary, readLibraryAside } from '../../../../src/features/concepts/read-library.ts'
import { loadQuestions } from '../../../../src/features/quiz/load-questions.ts'
import { CONTENT, library as ours } from '../../../support/library.ts'
import { asker, remembering } from '../../../support/world.ts'

const folders: string[] = []
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

function folderOf(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'nines-team-'))
  folders.push(folder)
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

const term = (title: string, definition = 'A thing of ours.', more = ''): string =>
  `---\ntitle: ${title}\n${more}---\n\n## Definition\n\n${definition}\n`

/** What a folder gives without our library: the title and definition of each term, and what is told of it. */
function read(files: Readonly<Record<string, string | Uint8Array>>) {
  const folder = folderOf(files)
  const { concepts, faults } = loadContent(readContentFiles([folder]))
  return {
    terms: Object.fromEntries(concepts.map(({ title, definition }) => [title, unmarkedText(definition)])),
    told: faults.map(describeFault).map((line) => line.replace(`${folder}/`, '')),
  }
}

test('a topic needs no number', () => {
  const files = {
    'topics/shop.md': '---\ntitle: Shop\n---\n',
    'concepts/cart.md': term('Cart', 'A basket.', 'topic: shop\n'),
  }
  expect(read(files)).toEqual({ terms: { Cart: 'A basket.' }, told: [] })
})

describe('a term', () => {
  const RIGHT = { terms: { 'Blue button': 'The page that drains a region.' }, told: [] }
  const DEFINITION = 'The page that drains a region.'

  test.each([
    ['with a title and a definition', 'concepts/blue.md', term('Blue button', DEFINITION)],
    ['in a folder of its own', 'concepts/payments/eu/blue.md', term('Blue button', DEFINITION)],
    ['with another ending', 'concepts/blue.markdown', term('Blue button', DEFINITION)],
    ['that Windows has given a second ending', 'concepts/blue.md.txt', term('Blue button', DEFINITION)],
    ['in upper case', 'Concepts/BLUE.MD', term('Blue button', DEFINITION)],
    ['with spaces in its name', 'concepts/Blue Button (new).md', term('Blue button', DEFINITION)],
    ['with the text right below the keys', 'concepts/a.md', `---\ntitle: Blue button\n---\n${DEFINITION}\n`],
    ['with a heading for a title', 'concepts/a.md', `# Blue button\n\n## Definition\n\n${DEFINITION}\n`],
    ['below empty lines', 'concepts/a.md', `\n \n${term('Blue button', DEFINITION)}`],
    ['with the ends of lines of Windows', 'concepts/a.md', term('Blue button', DEFINITION).replaceAll('\n', '\r\n')],
    ['with emphasis and tags', 'concepts/a.md', term('Blue button', 'The page that *drains* a <b>region</b>.')],
    ['in two paragraphs', 'concepts/a.md', term('Blue button', 'The page\n\nthat drains a region.')],
  ])('%s is read', (_, name, source) => {
    expect(read({ [name]: source })).toEqual(RIGHT)
  })

  const FOREIGN = term('Müller’s team', 'They run payments – all of it.')
  const WINDOWS = Uint8Array.from(
    FOREIGN,
    (character) => ({ '’': 0x92, '–': 0x96 })[character] ?? character.charCodeAt(0),
  )
  test.each([
    ['UTF-8 with its mark', Buffer.from(`\uFEFF${FOREIGN}`)],
    ['UTF-16', Buffer.from(`\uFEFF${FOREIGN}`, 'utf16le')],
    ['UTF-16 of big machines', Buffer.from(`\uFEFF${FOREIGN}`, 'utf16le').swap16()],
    ['Windows-1252', WINDOWS],
  ])('in %s says what was written', (_, bytes) => {
    expect(read({ 'concepts/a.md': bytes })).toEqual({
      terms: { 'Müller’s team': 'They run payments – all of it.' },
      told: [],
    })
  })

  test('holds nothing that a terminal obeys', () => {
    expect(read({ 'concepts/a.md': term('Red', 'It is \u001b[31mred.') }).terms).toEqual({ Red: 'It is red.' })
  })

  test.each([
    ['nothing', '', '1: is empty'],
    ['no title', '## Definition\n\nA thing.\n', '1: the title is missing'],
    ['no definition', '---\ntitle: A thing\n---\n', '1: the definition is missing'],
    ['a colon in the title', term('Blue: the button'), '2: front matter: text with a colon in it needs quotes'],
    ['a bracket that stays open', '---\ntitle: [A\n---\n', '2: front matter'],
    ['no text', Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 1), "1: isn't text that I can read. Save it as UTF-8"],
    ['too much', term('Long', 'x'.repeat(1_000_001)), '1: is larger than 1 MB'],
  ])('with %s is left out, and the cause is told in one line', (_, source, problem) => {
    const { terms, told } = read({ 'concepts/odd.md': source, 'concepts/fine.md': term('Fine') })

    expect(terms).toEqual({ Fine: 'A thing of ours.' })
    expect(told).toEqual([expect.stringMatching(`^concepts/odd.md:${problem}`)])
  })

  test('is shown without what is wrong in it', () => {
    const { terms, told } = read({
      'concepts/a.md': `${term('A', 'See [B](b).', 'owner: me\nrelated: [nothing]\n')}\n## Runbook\n\nx\n\n## Number\n\n\`1 + 1 = 3\`\n`,
    })

    expect(terms).toEqual({ A: 'See B.' })
    expect(told.map((line) => line.slice(0, line.indexOf(':', 15)))).toEqual([
      'concepts/a.md:3',
      'concepts/a.md:11',
      'concepts/a.md:15',
      'concepts/a.md:9',
      'concepts/a.md:4',
    ])
  })
})

test('files of systems and editors, and a README, are no terms and no faults; what else is left out is named', () => {
  const folder = folderOf({
    'README.md': '# Our terms\n',
    'concepts/README.md': '# Our terms\n',
    'concepts/._fine.md': 'x',
    'concepts/.DS_Store': 'x',
    'concepts/fine.md~': 'x',
    'concepts/#fine.md#': 'x',
    'concepts/fine.md.swp': 'x',
    'concepts/fine.md': term('Fine'),
    'concepts/notes.md/more.md': term('More'),
    'concepts/chart.png': 'x',
    'stray.md': term('Stray'),
  })
  symlinkSync('nobody@host.1', join(folder, 'concepts/.#fine.md'))
  symlinkSync('nowhere.md', join(folder, 'concepts/gone.md'))
  const { concepts, faults } = loadContent(readContentFiles([folder]))

  expect(concepts.map(({ title }) => title).sort()).toEqual(['Fine', 'More'])
  expect(faults.map(({ file, problem }) => [file.replace(`${folder}/`, ''), problem])).toEqual([
    ['concepts/chart.png', "isn't Markdown (.md)"],
    ['concepts/gone.md', "can't be read (ENOENT)"],
    ['stray.md', 'belongs in concepts/, topics/, comparisons/ or quiz/'],
  ])
})

test('a folder that is not there, or holds nothing of ours, is named', () => {
  const folder = folderOf({ 'terms/fine.md': term('Fine') })
  const { concepts, faults } = loadContent(readContentFiles([join(folder, 'gone'), folder]))

  expect(concepts).toEqual([])
  expect(faults.map(describeFault)).toEqual([
    `${folder}/gone:1: can't be read. Does the folder exist?`,
    `${folder}:1: has none of the folders topics/, concepts/, comparisons/, elsewhere/, asked/, quiz/`,
  ])
})

test.each([
  ['UTF-8 mixed with Windows-1252', Buffer.concat([Buffer.from(term('Müller')), Buffer.from([0x92])])],
  ['Windows-1251', Buffer.from(term('\xca\xed\xee\xef\xea\xe0'), 'latin1')],
])('%s is named instead of being misread', (_, bytes) => {
  expect(read({ 'concepts/a.md': bytes })).toEqual({ terms: {}, told: [expect.stringContaining('Save it as UTF-8')] })
})

test('placeholders and code stay in a definition, and a table that can not be shown is named', () => {
  const definition = 'Drains <region>.<br>Run:\n\n```\ndrain eu\n```\n\n| a | b |\n|---|---|\n| 1 | 2 |'
  expect(read({ 'concepts/a.md': term('A', definition) })).toEqual({
    terms: { A: 'Drains <region>. Run: drain eu' },
    told: [expect.stringContaining('can only hold text')],
  })
})

test('link loops, deep folders and a misnamed folder stop nothing and hide nothing', () => {
  const folder = folderOf({ [`concepts/${'a/'.repeat(12)}a.md`]: term('A'), 'terms/b.md': term('B') })
  symlinkSync('loop.md', join(folder, 'concepts/loop.md'))
  symlinkSync('.', join(folder, 'concepts/again'))
  const { concepts, faults } = loadContent(readContentFiles([folder]))

  expect(concepts.map(({ title }) => title)).toEqual(['A'])
  expect(faults.map(describeFault)).toEqual([
    expect.stringMatching(/loop.md.*ELOOP/),
    expect.stringMatching(/terms:1: belongs in/),
  ])
})

test.each([
  ['aliases:\n\t- b\n\t- c\n', 'not tabs'],
  ['topic:\xA0a\nkind: b\n', 'non-breaking space'],
  ['sources: [{ url: "https://example.org" }]\n', '"sources.0.who" is missing'],
  [
    'sources: [{ who: A, year: 2020, title: T, supports: S, doi: 10.1145/1, page: 3 }]\n',
    '"sources.0" Unrecognized key',
  ],
])('the front matter %j gets one fault that names the cause', (more, cause) => {
  expect(read({ 'concepts/a.md': term('A', 'B', more) }).told).toEqual([expect.stringContaining(cause)])
})

test('a bad date or address says what is expected', () => {
  const more =
    'reviewed_on: 5\nsources:\n  - { who: A, year: 2020, title: T, supports: S, url: “https://example.org” }\n'
  expect(read({ 'concepts/a.md': term('A', 'B', more) }).told.join()).toMatch(/a date like.*but is “https/)
})

test('a lookup by name does not wait for the search index, and each slow step is announced once', async () => {
  const folder = folderOf({ 'concepts/a.md': term('Blue button'), 'concepts/old.md': '' })
  const caches = [folderOf({})]
  const said: string[] = []
  const open = () => readLibrary([folder], caches, { lazyIndex: true, onProgress: (line) => said.push(line) })

  expect((await open()).look('blue button').type).toBe('entry')
  expect(said).toEqual([expect.stringMatching(/^Reading the library/)])
  for (const _ of [1, 2]) expect((await open()).search.knows('button')).toBe(true)
  expect(said.slice(1)).toEqual([expect.stringMatching(/^Building the search index/)])

  // The cache must not repeat a fault that has changed.
  writeFileSync(join(folder, 'concepts/old.md'), Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 1))
  expect((await open()).faults[0]?.problem).toContain('UTF-8')
})

test('of many faults the first twenty are told, and how many more there are', () => {
  const files = Array.from({ length: 50 }, (_, at) => [`concepts/${at}.md`, ''] as const)
  const { faults } = loadContent(readContentFiles([folderOf(Object.fromEntries(files))]))

  expect(describeFaults(faults)).toHaveLength(21)
  expect(describeFaults(faults).at(-1)).toBe('and 30 more')
})

describe('questions of a team', () => {
  const question = (id: string, more = 'difficulty: 1') => `
  - id: ${id}
    concept: quorum
    ${more}
    ask: Which of these would you press first, on a day like ${id}?
    right: {text: "The blue one", why: "It drains the region, which is what is wanted here."}
    wrong:
      - {text: "The red one", why: "It stops everything, which nobody has asked for here."}
      - {text: "The green one", why: "It does nothing at all, and has never done anything."}
      - {text: "The other one", why: "There is no other one, and there has never been any."}
    source: {who: Us, year: 2026, title: Our runbook, url: "https://example.org/runbook"}`
  const file = (...questions: string[]) => `topic: availability\nquestions:${questions.join('')}\n`

  test('are read from any YAML file, and one with a fault is left out by itself', () => {
    const folder = folderOf({
      'quiz/ours.yml': file(question('one'), question('two', 'difficulty: easy'), question('three')),
      'quiz/list.yaml': '- nonsense: 1\n',
    })
    const { questions, faults } = loadQuestions(readQuizFiles([folder]), ours)

    expect(questions.map(({ id }) => id)).toEqual(['availability/one', 'availability/three'])
    expect(faults.map(describeFault).map((line) => line.replace(`${folder}/`, ''))).toEqual([
      'quiz/list.yaml:1: the file holds "topic: ..." and "questions:" with a list',
      'quiz/ours.yml:15: "difficulty" must be 1, 2 or 3, without quotes',
    ])
  })

  test('win over one of ours with the same id', () => {
    const files = readQuizFiles([folderOf({ 'quiz/availability.yaml': file(question('one')) })])
    const before = files.map((each) => ({ ...each, isTeams: false, source: each.source.replace('blue', 'pink') }))
    const { questions, faults } = loadQuestions([...before, ...files], ours)

    expect([questions.map(({ options }) => options[0]?.text), faults]).toEqual([['The blue one'], []])
  })
})

describe('beside our library', () => {
  let library: Library
  let folder: string
  beforeAll(async () => {
    folder = folderOf({
      'concepts/slo.md': term('SLO', 'What our contracts promise.'),
      'concepts/voting.md': term('Voting rule', 'Two of three leads agree.', 'aliases: quorum\n'),
      'concepts/spending.md': term('Cap', 'The most that a customer spends in a month.'),
      'concepts/broken.md': '---\ntitle: [\n---\n',
      'asked/concepts/jitter.txt': 'why does the cron of every shop start at once\n',
    })
    library = await readLibrary([CONTENT, folder], [join(folder, 'cache')])
  }, 300_000)

  const ask = async (line: string): Promise<string> => {
    const parts = remembering({ library: () => library })
    const { reply } = await createBot({ prefix: '', allowsOverrides: true, library: () => library, ...parts }).answer(
      { command: line },
      asker(),
    )
    return plainReply(reply)
  }

  test('a term wins over ours by its id, its title and its aliases', async () => {
    expect(await ask('/concept slo')).toContain('What our contracts promise.')
    expect(await ask('/concept quorum')).toContain('Two of three leads agree.')
    expect(await ask('/concept cap')).toContain('The most that a customer spends')
    expect(library.taken).toEqual([
      expect.stringMatching(/"cap" means .*spending\.md, and no longer our entry "CAP theorem"/),
      expect.stringMatching(/"quorum" means .*voting\.md, and no longer our entry "Quorum"/),
      expect.stringMatching(/slo\.md is shown for "SLO" in place of our entry/),
    ])
  })

  test('an entry of ours that has lost a name is found by its others, and its buttons open it', async () => {
    const cap = library.look('CAP theorem')
    expect(cap).toMatchObject({ type: 'entry', entry: { title: 'CAP theorem' } })
    const { id = '' } = cap.type === 'entry' ? cap.entry : {}
    expect(await ask(`/concept ${id}`)).toContain('CAP theorem')
    expect(library.entry('cap')?.title).toBe('CAP theorem')
  })

  test('every page of a term with a definition alone can be shown', async () => {
    for (const part of ['more', 'sources', 'copy'])
      expect(await ask(`/concept voting rule ${part}`)).toContain('Voting rule')
    expect(await ask('/concept voting rule vs cap')).toMatch(/^Voting rule: .+\nCap: /)
    expect(await ask('/concept topic team')).toContain('Your own terms')
  })

  test('phrases add to an entry of ours', () => {
    expect(library.concept('jitter')?.asked).toContain('why does the cron of every shop start at once')
  })

  test('what is left out is known again from the cache, and to a running bot that reads anew', async () => {
    const named = [expect.objectContaining({ file: join(folder, 'concepts/broken.md'), line: 2 })]

    expect(library.faults).toEqual(named)
    expect((await readLibrary([CONTENT, folder], [join(folder, 'cache')])).faults).toEqual(named)
    expect((await readLibraryAside([folder], [join(folder, 'other')])).faults).toContainEqual(named[0])
  })
})
