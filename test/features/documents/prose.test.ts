// Prose without markup skips the Markdown parser, and reads the same as with it.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { proseSpans } from '../../../src/features/documents/quote.ts'

const PIECES = [
  ...'*_`[]()<>&\\!#|~-+=.;',
  ' ',
  '  ',
  '\t',
  '\u00a0',
  'é',
  'drain',
  'Restart',
  '1',
  'amp',
  'www.a.io',
]

test('a line reads the same with a space after it, which sends it through the parser', async () => {
  const source = { path: 'runbook.md', link: undefined }
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...PIECES), { maxLength: 6 }), (pieces) => {
      const line = `Then${pieces.join('')}`
      expect(proseSpans(line, source)).toEqual(proseSpans(`${line} `, source))
    }),
    { numRuns: 1000 },
  )
})
