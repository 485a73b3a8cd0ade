// The built-in reader doesn't grow, and no feature reads sentences.
//
// If a cap here stops you, don't raise it. When a sentence is misread, ask a better question back, offer a button, or add
// the call that's missing, so that a form or a language model can reach it. When you delete patterns, lower the cap.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAst } from 'rolldown/parseAst'
import { describe, expect, test } from 'vitest'

/** The characters of English patterns in the whole source. Names, comments, options' labels and plain forms' templates cost nothing. */
const WHOLE_SOURCE = 144_301

/** The characters of English patterns in each feature. They parse the values of options and the formats of files. */
const FEATURES = {
  'budgets/availability': 3407,
  'budgets/budget': 1258,
  'budgets/typed': 3961,
  calculators: 7412,
  concepts: 2656,
  help: 0,
  prometheus: 761,
  quiz: 761,
  slos: 1338,
  incidents: 11602,
  reports: 221,
  imports: 2420,
  burns: 110,
  record: 1298,
}

/** The parts of a syntax tree that can hold a pattern. */
interface Node {
  readonly regex?: { readonly pattern: string }
  readonly tag?: { readonly property?: { readonly name: string } }
  readonly callee?: { readonly name?: string }
  readonly arguments?: readonly Node[]
  readonly quasi?: Node
  readonly quasis?: readonly { readonly value: { readonly raw: string } }[]
  readonly value?: unknown
  readonly type?: string
  readonly name?: string
  readonly key?: Node
  readonly id?: Node
}

const sourcesIn = (folder: string): string[] =>
  globSync(join(import.meta.dirname, '../../src/features', folder, '**/*.ts')).map((file) =>
    readFileSync(file, 'utf8'),
  )

function textOf(node: Node | undefined): string {
  if (node?.quasis) return node.quasis.map(({ value }) => value.raw).join(' ')
  return typeof node?.value === 'string' ? node.value : ''
}

/** A string with alternatives of words becomes a pattern somewhere. */
const ALTERNATIVES = /[a-z?)*]\|[a-z(]/

const nodesIn = (tree: unknown): Node[] =>
  tree === null || typeof tree !== 'object' ? [] : [tree, ...Object.values(tree).flatMap(nodesIn)]

/** The words that an option expects `before` or `after` its value, and the constants that they name. Every new option needs some. */
function labelsIn(tree: unknown): ReadonlySet<unknown> {
  const nodes = nodesIn(tree)
  const labels = nodes.filter(({ type, key }) => type === 'Property' && ['before', 'after'].includes(key?.name ?? ''))
  const named = new Set(labels.flatMap(({ value }) => nodesIn(value).flatMap(({ name }) => name ?? [])))
  const constants = nodes.filter(({ type, id }) => type === 'VariableDeclarator' && named.has(id?.name ?? ''))
  return new Set([...labels, ...constants])
}

/** Regex literals, String.raw templates, the texts given to RegExp, and alternatives in any other string but these `labels`. */
function patternsIn(tree: unknown, labels: ReadonlySet<unknown>, countsStrings: boolean): string[] {
  if (tree === null || typeof tree !== 'object') return []
  const node: Node = tree
  const built =
    node.tag?.property?.name === 'raw' ? node.quasi : node.callee?.name === 'RegExp' && node.arguments?.[0]
  const isAlternatives = countsStrings && ALTERNATIVES.test(textOf(node))
  const own = node.regex?.pattern ?? (built ? textOf(built) : isAlternatives ? textOf(node) : '')
  const countsInside = countsStrings && !built && !labels.has(node)
  return [own, ...Object.values(node).flatMap((inside) => patternsIn(inside, labels, countsInside))]
}

/** Whether three letters in a row are left without escapes, character classes and group names. */
const isEnglish = (pattern: string): boolean =>
  /[a-z]{3}/i.test(
    pattern.replace(/\\[pu]\{[^}]*\}|\\k<\w+>|\\u[\da-f]{4}|\\./gi, ' ').replace(/\[[^\]]*\]|\(\?<\w+>/g, ' '),
  )

/** Characters are counted, so joining two patterns gains nothing. */
const englishIn = (sources: readonly string[], countsStrings = true): number =>
  sources
    .flatMap((source) => {
      const tree = parseAst(source, { lang: 'ts' })
      return patternsIn(tree, /\b(?:before|after):/.test(source) ? labelsIn(tree) : new Set(), countsStrings)
    })
    .filter(isEnglish)
    .join('').length

test('English patterns are counted however they are written', () => {
  expect(englishIn(['/down/; String.raw`out`; new RegExp("slo"); /\\d+[a-z]\\p{Letter}(?<name>x)/; "text"'])).toBe(10)
  expect(englishIn(['f("up|down", `in|out`); new RegExp("on|off")'])).toBe(19)
})

test("an option's labels aren't counted, unless they're regular expressions", () => {
  expect(englishIn(['const CAP = "cap|max"; option({ before: CAP, after: "cap|limit", other: "up|down" })'])).toBe(7)
  expect(englishIn(['rule({ before: /down/, after: String.raw`out` })'])).toBe(7)
})

test('the English patterns of the whole source stay under their cap', () => {
  // The shapes of secrets read no sentence, and nor do the patterns that find an SLO's field in stored JSON, or take a stored key apart.
  const notEnglish = ['/secrets.ts', '/store/slo-names.ts', '/migrations/26-slo-ids.ts', '/migrations/33-watches.ts']
  const files = globSync(join(import.meta.dirname, '../../{src,adapters}/**/*.ts')).filter(
    (file) => !notEnglish.some((each) => file.endsWith(each)),
  )
  const hasTemplates = (file: string): boolean => /sentences.forms/.test(file)
  const total = files.reduce((sum, file) => sum + englishIn([readFileSync(file, 'utf8')], !hasTemplates(file)), 0)

  expect(files).not.toEqual([])
  expect(total).toBeLessThanOrEqual(WHOLE_SOURCE)
})

describe.each(Object.entries(FEATURES))('src/features/%s', (folder, most) => {
  const sources = sourcesIn(folder)

  test('never sees a message or its scene', () => {
    const imports = sources.flatMap((source) => source.match(/^import [^']*'[^']*'/gm) ?? [])

    expect(imports).not.toEqual([])
    expect(imports.filter((each) => /\b(?:Message|ReaderContext)\b/.test(each))).toEqual([])
  })

  test('gains no English patterns', () => {
    expect(englishIn(sources)).toBeLessThanOrEqual(most)
  })
})
