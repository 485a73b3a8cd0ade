// A scored set of sentences that no page documents. The tagger reads them, so a few may miss. Never train on them.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const REVIEW =
  '/slo set checkout 99.9 30d || 14:02 site down\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered'
const MOST_MISSED = 7

const CASES: readonly (readonly [said: string, expected: string | RegExp])[] = [
  ['action: add fencing, Mia, by Monday || push action 1 by a week', 'due Mon 30 Nov'],
  [
    'The timeline is thin. Please add that the new cluster was deployed at 13:58 and that we raised the priority at 14:35.',
    /13:58.*new cluster.*14:35.*raised the priority/s,
  ],
  ['One correction to the timeline: the page actually went out at 2:08 PM.', '14:10 → 14:08'],
  [
    'a customer actually tweeted at us at 14:05, before the alarm, so we knew 5 minutes earlier than it says',
    '14:10 → 14:05',
  ],
  ['what if we had raised the limit as soon as we saw the db problem at 14:20 instead of 14:30?', '37 minutes'],
  ['Can we call this review "Shard0 outgrew its RAM"?', 'Title: “Shard0'],
  [
    "cause: someone dropped the braces || we do blameless here, can you change 'someone dropped' to 'a PR dropped' in the cause",
    'Cause: a PR dropped the braces',
  ],
  [
    "todo: add an alert on table file size || todo: test restores || I'll own the file size one, by Tuesday.",
    'file size (@',
  ],
  ['Is anything still missing? If not, please generate the postmortem.', '# Postmortem'],
  [
    "did anyone lose backups? no. worth recording that no customer data was lost, people just couldn't restore archives",
    'no customer data was lost',
  ],
  ['the provider flipping the LB default is the trigger, not a root cause', 'the provider flipping the LB default'],
  ['the fix was reissuing the cert and a rolling restart', 'Fix: reissuing the cert'],
  ['so what happened is the quota shrank, the leader could not write, and reads went stale', 'Cause: the quota'],
  ['ok put this one on the record', 'Logged #1'],
  [
    'todo: add fencing || todo: test the restore || push the fencing one to Jan 5, I am out next week',
    'add fencing (due Tue 5 Jan',
  ],
  ['todo: add fencing || Arjun owns the migration to Envoy, deadline is March 31.', 'Action 2: the migration'],
  ['At 14:20 we tried to roll back but the rollback failed', 'but the rollback failed'],
  ['the alert really went off three minutes in', '14:10 → 14:05'],
  ['what if we had killed it at 14:20 instead of rolling back', '18 minutes'],
  ['what if the generator had been started by hand 20 minutes earlier', '27 minutes'],
  ['cause: a typo || what really happened is that the typo dropped the route table', 'It was “a typo”'],
  ['what if detection took 30 minutes instead of 8 minutes?', '69 minutes'],
  ['if the build and rollout had taken 2 minutes instead of 10, would we be in budget?', '39 minutes'],
  ["what if we'd pulled the nodes straight after the alert and been done by 14:25?", '23 minutes'],
  ['hang on, I checked the calendar and it was Thursday not Friday', '→ Thu 19 Nov'],
  ['We need to stagger the rollouts in the DNS script by next Wednesday.', 'Action 1: stagger'],
  ['what do you call it when the tool you need to fix DNS depends on DNS?', 'each need the other'],
  [
    'I had the wrong day, the incident was on 12 Nov. And the carts were filling again at 15:26, not 14:49.',
    '12 Nov, end 14:49 → 15:26, so 47 → 84 minutes',
  ],
  ['what if we had recovered in half the time?', '23.5'],
  ['no, last week. it started 12 nov', '→ Thu 12 Nov'],
  ['Thiago upgrades grpc-java everywhere by 22 dec', 'Action 1: upgrade grpc-java everywhere (Thiago'],
  ['todo Anouk: lint rule for manual date math, 8 jan. todo Wouter: clock-shifted test env', 'date math (Anouk'],
  [
    'todo: add an alert on ruleset size || please give the ruleset alert to Jamal and push it to January 8.',
    '(Jamal, due Fri 8 Jan 2027)',
  ],
  [
    'cause: I broke it || could we reword the cause so it is not in first person? make it: the test suite was run against production, and truncated all tables',
    'It was “I broke it”',
  ],
  ['I misspoke about the page earlier. PagerDuty shows that it went out at 14:08.', '14:10 → 14:08'],
  ['and if the first rollback had worked?', '28 minutes'],
  ['I checked the graphs, and the carts were filling again at 14:45, not 14:49', 'Moved “recovered” 14:49 → 14:45'],
]

async function isUnderstood(said: string, expected: string | RegExp): Promise<boolean> {
  const fits = (text: string): boolean => (typeof expected === 'string' ? text.includes(expected) : expected.test(text))
  const { reply } = await played(`${REVIEW} || ${said}`)
  if (fits(await reply.withLines())) return true
  for (const label of reply.labels.filter((each) => each !== 'Undo'))
    if (fits(await (await played(`${REVIEW} || ${said}`, label)).reply.withLines())) return true
  return false
}

test('most sentences get what they want, at once or with one press', async () => {
  const missed: string[] = []
  for (const [said, expected] of CASES) if (!(await isUnderstood(said, expected))) missed.push(said)

  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(MOST_MISSED)
})
