// Each rule that gives a value its role does what its two examples say.

import { expect, test } from 'vitest'
import { placeValues, ROLE_RULES } from '../../src/values/outage/place.ts'

const rulesIn = (report: string): string[] => placeValues(report).map(({ rule }) => rule)

test.each(ROLE_RULES)('$name is in $catches, and not in $leaves', ({ name, catches, leaves }) => {
  expect(rulesIn(catches)).toContain(name)
  expect(rulesIn(leaves)).not.toContain(name)
})
