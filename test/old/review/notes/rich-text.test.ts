// Links, emoji and code in what people tell a review.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const OUTAGE = 'api was down yesterday from 09:12 to 09:50'

test.each([
  ', graph: https://grafana.example/d/abc?orgId=1',
  ' https://grafana.example/d/abc?orgId=1&from=now-6h&to=now&var-slo=99.9',
  ', see the graph (https://grafana.example/d/abc?from=1798624920000)',
  ', see grafana.example/d/abc?orgId=1',
])('an outage with the link %j becomes a review', async (link) =>
  expect((await openChat().say(OUTAGE + link)).text).toContain('api, Thu 19 Nov, 09:12 to 09:50 (38 minutes)'),
)

test.each([
  ['1 is done :white_check_mark:', true],
  ['1 is done! 🎉🎉', true],
  ['1 is done :+1::skin-tone-3:', true],
  ['✅ 1 is done', true],
  ['1 is done :x:', false],
  ['1 is done 🤔', false],
])('%j closes the action: %s', async (said, isDone) =>
  expect((await openChat().say(`${OUTAGE} || action: add fencing || ${said}`)).text.includes('Action 1 is done')).toBe(
    isDone,
  ),
)

test('a code block under a cause is a part of it, even if it has a label', async () =>
  expect(
    (await openChat().say(`${OUTAGE} || cause: the pool was full\n\`\`\`\nFATAL: full\nfix: none\n\`\`\``)).text,
  ).toContain('Cause: the pool was full ```\nFATAL: full\nfix: none\n```'))

test('a code block under a bare label is its list', async () =>
  expect((await openChat().say(`${OUTAGE} || actions:\n\`\`\`\nadd an alert\nraise the limit\n\`\`\``)).text).toMatch(
    /add an alert.*2.*raise the limit/s,
  ))
