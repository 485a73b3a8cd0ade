// A question on history gets its answer first, from the whole record unless it names a period.

import { expect, test } from 'vitest'
import { withFiveIncidents } from './team.ts'

const team = await withFiveIncidents()

test.each([
  ['how many incidents has mail had?', /^2 incidents logged for mail so far/],
  ['how many incidents have we had?', /^5 incidents logged so far/],
  ['how many incidents this month?', /^2 incidents logged in November/],
  ['any incidents lately?', /^2 incidents logged in the last 30 days/],
  ['/slo incidents', /^2 incidents logged in the last 30 days/],
  ['/slo incidents || which was the longest?', /^The longest was #4/],
  ['/slo incidents || how many incidents has mail had?', /^2 incidents/],
  ['what was our longest outage?', /^The longest was #2/],
  ['when was mail last down?', /^The latest was #4/],
  ['when was the first incident?', /^The earliest was #1/],
  ["what's our MTTR?", /^Time to repair: .*\(5 incidents\)/],
  ['which service has the most incidents?', /^shop had 3 \(80 minutes down\) and mail had 2/],
  ['which incidents lasted at least 30 minutes?', /^4 incidents/],
  ['/slo incidents all length="under 30m"', /^1 incident.*#5/s],
  ['/slo incidents length=30m', /Say over 30m or under 1h/],
  ['what ate the shop budget?', /#5: 12 minutes/],
])('%s', { tags: 'guessing' }, async (said, expected) => {
  expect((await team.say(`^${said}`)).text).toMatch(expected)
})
