// The question files: what is wrong with one is said with its line, and the questions there are hold to the rules.

import { describe, expect, test } from 'vitest'
import { ContentError, describeFault } from '../../../src/features/concepts/content/faults.ts'
import { type ContentFile, readQuizFiles } from '../../../src/features/concepts/content/files.ts'
import { loadQuestions } from '../../../src/features/quiz/load-questions.ts'
import { questionBlocks, revealMessage } from '../../../src/features/quiz/messages.ts'
import { type EntryLookup, openBank } from '../../../src/features/quiz/questions.ts'
import { library } from '../../support/library.ts'

const loadBank = (files: readonly ContentFile[], known: EntryLookup) => openBank(loadQuestions(files, known), known)

const FILE = `topic: availability
questions:
  - id: serial-dependencies-multiply
    concept: nines
    difficulty: 2
    ask: "A request needs five services in a row, each 99.9 % available and failing independently. How available is the whole?"
    right:
      text: "About 99.5 %"
      why: "Serial parts multiply: all of them must be up at the same time."
    wrong:
      - text: "99.9 %, as the weakest link"
        why: "The weakest link is an upper bound, reached if all five always fail together."
      - text: "About 99.98 %"
        why: "That divides the unavailability by five. Each service brings its own."
      - text: "More than 99.9999 %"
        why: "That is what five copies of which one is enough would give, and more."
    check: "0.999^5 = 0.99501"
    source: { who: "Treynor et al.", year: 2017, title: "The calculus of service availability", url: "https://queue.acm.org/detail.cfm?id=3096459" }
`

interface Given {
  readonly id: string
  readonly source: string
}

function faults(...files: readonly Given[]): string[] {
  try {
    loadBank(
      files.map(({ id, source }) => ({ folder: 'quiz', id, path: `quiz/${id}.yaml`, source })),
      library,
    )
    return []
  } catch (error) {
    if (!(error instanceof ContentError)) throw error
    return error.faults.map(describeFault)
  }
}
const changed = (from: string, to: string): string[] => {
  expect(FILE).toContain(from)
  return faults({ id: 'availability', source: FILE.replace(from, to) })
}
const lineOf = (needle: string): number => FILE.split('\n').findIndex((line) => line.includes(needle)) + 1

describe('a question file', () => {
  test('without a fault is a bank', () => {
    const bank = loadBank([{ folder: 'quiz', id: 'availability', path: 'availability.yaml', source: FILE }], library)
    const question = bank.byId('availability/serial-dependencies-multiply')
    expect(question).toMatchObject({
      topic: 'availability',
      concept: 'nines',
      difficulty: 2,
      working: '0.999^5 = 0.99501',
    })
    expect(question?.options.map(({ text, right }) => [text, right])).toEqual([
      ['About 99.5 %', true],
      ['99.9 %, as the weakest link', false],
      ['About 99.98 %', false],
      ['More than 99.9999 %', false],
    ])
    expect(bank.byTopic('availability')).toEqual([question])
    expect(bank.byTopic('security')).toEqual([])
  })

  test('may show a block of code, which keeps its lines and indentation', () => {
    const withCode = (lines: string): string => `    code: |\n${lines.replace(/^/gm, '      ')}\n    right:`
    const source = FILE.replace('    right:', withCode('a:\n  b: <@U1> **c**\n\nd'))
    const [question] = loadBank([{ folder: 'quiz', id: 'availability', path: 'a.yaml', source }], library).questions
    const block = { kind: 'code', text: 'a:\n  b: <@U1> **c**\n\nd' }
    expect(question && questionBlocks(question)[1]).toEqual(block)
    expect(question && revealMessage({ question, counts: [], answered: 0 }).blocks[1]).toEqual(block)
    for (const bad of ['x'.repeat(61), 'x\n'.repeat(13), '```', 'a\tb'])
      expect(changed('    right:', withCode(bad))).toEqual([expect.stringContaining('"code" has')])
  })

  test('may hold a question from another topic, which keeps its id for the posts that name it', () => {
    const source = FILE.replace('    concept:', '    former_topic: reliability\n    concept:')
    const bank = loadBank([{ folder: 'quiz', id: 'availability', path: 'availability.yaml', source }], library)
    expect(bank.byTopic('availability')).toMatchObject([{ id: 'reliability/serial-dependencies-multiply' }])
  })

  test('may name its source by DOI', () => {
    const doi = FILE.replace('url: "https://queue.acm.org/detail.cfm?id=3096459"', 'doi: 10.1145/564585.564601')
    const bank = loadBank([{ folder: 'quiz', id: 'availability', path: 'availability.yaml', source: doi }], library)
    expect(bank.questions[0]?.source.url).toBe('https://doi.org/10.1145/564585.564601')
  })

  test.each<readonly [string, string, string, string, RegExp]>([
    ['an unknown key', '    difficulty: 2', '    level: 2', 'difficulty:', /Unrecognized key: "level"/],
    ['a concept that does not exist', 'concept: nines', 'concept: tens', 'concept:', /there is no entry "tens"/],
    ['a difficulty of 4', 'difficulty: 2', 'difficulty: 4', 'difficulty:', /"difficulty"/],
    ['an id that is no slug', 'id: serial-', 'id: Serial_', 'id: serial', /"id" is a slug/],
    ['arithmetic that does not come out', '= 0.99501', '= 0.9951', 'check:', /does not come out/],
    ['a check without a result', ' = 0.99501', '', 'check:', /holds arithmetic/],
    ['a question without its mark', 'the whole?', 'the whole.', 'ask:', /ends in its one question mark/],
    ['two question marks', 'in a row, each', 'in a row? Each', 'ask:', /ends in its one question mark/],
    [
      'a question that is too short',
      /ask: ".*"/.exec(FILE)?.[0] ?? '',
      'ask: "How available is it?"',
      'ask:',
      /at least 40/,
    ],
    [
      'an option that is too long',
      'About 99.5 %',
      `About ${'9'.repeat(100)} %`,
      'text: "About 99.5 %"',
      /at most 100/,
    ],
    [
      'an option that speaks of the others',
      'About 99.98 %',
      'None of these',
      '"About 99.98 %"',
      /says nothing of other options/,
    ],
    ['two options alike', 'About 99.98 %', 'ABOUT 99.5 %', '"About 99.98 %"', /stands twice/],
    ['Markdown', 'as the weakest', 'as **the** weakest', 'weakest link"', /without Markdown/],
    [
      'a why that says nothing',
      'Serial parts multiply: all of them must be up at the same time.',
      'It is so.',
      'why: "Serial',
      /at least 30/,
    ],
    [
      'a source without an address',
      ', url: "https://queue.acm.org/detail.cfm?id=3096459"',
      '',
      'source:',
      /a doi or a url/,
    ],
    ['a topic that does not exist', 'topic: availability', 'topic: weather', 'topic:', /there is no topic "weather"/],
  ])('with %s is refused, with the line', (_, from, to, needle, problem) => {
    const found = changed(from, to)
    const said = found.find((fault) => problem.test(fault))
    expect([found, said]).toEqual([found, expect.stringMatching(`^quiz/availability\\.yaml:${lineOf(needle)}: `)])
  })

  test('with two wrong options, or four, is refused', () => {
    const two = FILE.replace(/ {6}- text: "More[^\n]*\n[^\n]*\n/, '')
    const three = / {6}- text: "More[^\n]*\n[^\n]*\n/.exec(FILE)?.[0] ?? ''
    const four = FILE.replace(three, `${three}${three.replace('More than', 'Exactly')}`)
    for (const source of [two, four])
      expect(faults({ id: 'availability', source })).toEqual([
        expect.stringMatching(/:10: "wrong" holds exactly three/),
      ])
  })

  test('with many faults has all of them named', () => {
    const source = FILE.replace('nines', 'tens').replace('0.99501', '0.5').replace('difficulty: 2', 'difficulty: "2"')
    expect(faults({ id: 'availability', source })).toHaveLength(1)
    expect(faults({ id: 'availability', source: source.replace('"2"', '2') })).toHaveLength(2)
  })

  test('that is no YAML, or uses anchors, is refused with the line', () => {
    expect(faults({ id: 'availability', source: `${FILE}  - id: "open\n` })[0]).toMatch(/availability\.yaml:\d+: /)
    expect(changed('concept: nines', 'concept: &c nines\n    difficulty: *c')).toEqual(
      expect.arrayContaining([expect.stringMatching(/:5: YAML anchors are not used here/)]),
    )
    expect(faults({ id: 'availability', source: '' })).toHaveLength(1)
  })

  test('named for another topic is refused', () => {
    expect(faults({ id: 'security', source: FILE })).toEqual([
      'quiz/security.yaml:1: the file is named availability.yaml after its topic',
    ])
  })

  test('that asks what another asks is refused', () => {
    const file = { id: 'availability', source: FILE }
    expect(faults(file, file)).toEqual([expect.stringMatching(/:3: "availability\/serial.*" is the id of another/)])
    const renamed = { ...file, source: FILE.replace('id: serial', 'id: other') }
    expect(faults(file, renamed)).toEqual([expect.stringMatching(/:3: another question asks the same/)])
  })
})

test('folders without questions have none', () => {
  const bank = loadBank(readQuizFiles([import.meta.dirname]), library)
  expect(bank.questions).toEqual([])
  expect(bank.byId('availability/nothing')).toBeUndefined()
})
