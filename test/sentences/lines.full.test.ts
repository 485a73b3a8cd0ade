// The labelled lines that the reader of questions learns from, and the weights that it learned.

import { readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test } from 'vitest'
import { rolesOf } from '../../scripts/learning/examples.ts'
import { type Labelled, readLabelled } from '../../scripts/learning/labelled.ts'
import { LINES, labelledFiles } from '../../scripts/learning/lines.ts'
import { openWeights, weightsFile } from '../../src/sentences/guess/models/features.ts'
import { scan } from '../../src/values/scan/scan.ts'

const files = labelledFiles().map((path) => relative(LINES, path))
const linesOf = (name: string): string[] => readFileSync(join(LINES, name), 'utf8').trim().split(/\n+/)

test.each(files)('every line of %s says what is wanted and what its numbers are', (name) => {
  expect(() => linesOf(name).map(readLabelled)).not.toThrow()
})

test('the scanner finds the numbers that people mark, and hardly any others', () => {
  // Threads leave the numbers of talk unmarked.
  const all = files.filter((name) => !name.startsWith('threads')).flatMap((name) => linesOf(name).map(readLabelled))
  let [marks, found, extra] = [0, 0, 0]
  const count = (line: Labelled): void => {
    const quantities = scan(line.text)
    marks += line.marks.length
    found += line.marks.filter(({ from, to }) => quantities.some((each) => each.from < to && each.to > from)).length
    extra += quantities.filter((each) => !line.marks.some(({ from, to }) => each.from < to && each.to > from)).length
    expect(rolesOf(line, quantities)).toHaveLength(quantities.length)
  }
  all.forEach(count)
  expect(found / marks).toBeGreaterThan(0.98)
  expect(extra / marks).toBeLessThan(0.01)
})

test('the weights are a file of less than 2.2 MB, read once', () => {
  expect(statSync(weightsFile).size).toBeLessThan(2_200_000)
  expect(openWeights().roles).toBe(openWeights().roles)
})
