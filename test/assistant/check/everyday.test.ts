// What an engineer writes without thinking twice passes the checks, and what fails them leaves no debris.

import { expect, test } from 'vitest'
import { saidIn } from '../../../src/assistant/check/said.ts'
import { markdownReply } from '../../../src/core/replies/markdown.ts'
import { checked } from './checked.ts'

const shown = (text: string, typed: string): string => markdownReply(checked(text, { typed })).trim()

test.each([
  ['It stays cached for 24 hours.', 'the ttl is 86400', []],
  ['It was down for 80 minutes.', 'down from 23:00 to 00:20', []],
  ['It was down for 2 hours.', '7200 requests failed', ['2 hours']],
  ['It was down for 90 minutes.', 'down from 23:00 to 00:20', ['90 minutes']],
])('"%s" after "%s" has the unchecked figures %j', (text, typed, unchecked) => {
  expect(checked(text, { typed }).unchecked).toEqual(unchecked)
})

test.each([
  ['ran ANALYZE', true],
  ['ran VACUUM', false],
])('the fix "%s" after "running analyze" is said: %s', (text, isSaid) => {
  expect(saidIn('running analyze', [])({ kind: 'fix', text })).toBe(isSaid)
})

test.each([
  ['It took {= 00:20 - 23:00 as minutes}.', 'It took 80 minutes.'],
  ['Seek to {= 48213377 + 1 as number}.', 'Seek to 48213378.'],
  ['That makes {= 2,000 + 1 as number}.', 'That makes 2,001.'],
  ['Roll back. The cost is {= 23:00 * 2}. Then rest.', 'Roll back. Then rest.'],
  ['Roll back. It took {= 14:00 - 15:00 as minutes}.', 'Roll back.'],
])('"%s" is shown as "%s"', (text, expected) => {
  expect(shown(text, 'from 23:00, back 00:20, stuck at 48213377, 2,000 a day, 14:00, 15:00')).toBe(expected)
})

test('a text that is only a failed sum gets one more try', () => {
  expect(checked('It cost {= 23:00 * 2}.', {}).faults).toHaveLength(1)
})
