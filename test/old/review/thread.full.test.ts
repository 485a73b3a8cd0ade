// A whole review in one thread.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const CHANNEL =
  '/slo set checkout 99.9 30d || /slo log checkout 2026-08-20 10:00-10:18 split brain after a failover || ^thanks'

const WHOLE_REVIEW = [
  ['14:02 checkout is down\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered', '47 minutes'],
  ['what did that cost us?', 'Over budget by 4 minutes'],
  ['log it', '#2'],
  ['root cause: two primaries took writes', 'Cause: two primaries took writes'],
  ['how do we prevent that?', 'Let only a majority promote a leader'],
  ['has this happened before?', 'Yes, on 20 Aug: 18 minutes on checkout'],
  ['action item: add fencing, db team, by Friday', 'Fri 27 Nov'],
  ["what if we'd fixed it 15 minutes sooner?", '11 minutes left'],
  ['it actually ended at 14:55', '53 minutes'],
  ['catch me up', '1 action is open: add fencing (db team, due Fri 27 Nov).'],
  ['write the postmortem', 'Still missing: the fix and lessons.'],
] as const

test('a review goes from a pasted timeline to its postmortem', async () => {
  const chat = openChat()
  await chat.say(CHANNEL)

  for (const [said, quoted] of WHOLE_REVIEW) expect((await chat.say(said)).text).toContain(quoted)
})

const detour = fc.constantFrom(
  'what is a split brain?',
  'how do we prevent that?',
  'has this happened before?',
  'how many incidents this year?',
  'and for 99.95?',
  "what if we'd fixed it 15 minutes sooner?",
  'what if we are down another 20 minutes?',
  'would an alert have paged?',
  'how is search doing?',
  '/calc quorum 5',
  'root cause: a bad config',
  'catch me up',
  'lol',
)

test.each(['log checkout 14:02-14:49', 'checkout was down 14:02-14:49'])(
  "no detour changes what's left after %j",
  (told) =>
    fc.assert(
      fc.asyncProperty(fc.array(detour, { maxLength: 6 }), async (detours) => {
        const chat = openChat()
        const before = await chat.say(`/slo set search 99.5 || ${CHANNEL} || ${told} || what's left?`)

        expect(before.answer).toMatchObject({ spentSeconds: 2820 })
        expect((await chat.say([...detours, "what's left?"].join(' || '))).answer).toEqual(before.answer)
      }),
      { numRuns: 60 },
    ),
)

test.each([{ place: 'C2' }, { workspace: 'another' }])('a cause is not found from %j', async (elsewhere) => {
  const chat = openChat()
  await chat.say(`${CHANNEL} || log checkout 5 minutes || root cause: the zebra cache overflowed`)

  expect((await chat.say('^/slo similar zebra')).text).toContain('overflowed')
  expect((await chat.say('^/slo set api 99.9 || /slo similar zebra', elsewhere)).text).not.toContain('overflowed')
})

test('in direct messages a correction is read in the zone of the timeline', async () => {
  const chat = openChat({ direct: true })
  await chat.say(
    '/slo set api 99.9 || Yesterday (UTC)\n14:02 errors start\n14:10 paged\n14:49 recovered || log it || 100%',
  )

  expect((await chat.say('it actually ended at 14:52')).answer).toMatchObject({ seconds: 3000 })
})

const TIMELINE = '14:02 errors start\n14:10 on-call paged\n14:30 rollback started\n14:49 recovered'
const LINES = 'root cause: two primaries took writes || todo: add fencing || todo: update the failover runbook'
const REVIEWS = {
  logged: `/slo set checkout 99.9 || ${TIMELINE} || log it || 100% || ${LINES}`,
  told: `/slo set checkout 99.9 || ${TIMELINE} || ${LINES}`,
  'without an SLO': `${TIMELINE} || ${LINES}`,
}
/** Each has the words of a change, and is none. */
const HARMLESS = [
  'sorry, lunch ended at 14:30',
  "I'm back at 15:00",
  'the AWS incident actually ended at 15:10',
  "it didn't actually end at 14:55",
  'I checked the build, it took 12 minutes',
  'actually the cache hit rate dropped, it was 60%',
  'coverage is 85%',
  'their SLA is 99.5',
  'the retro is 16:30-17:00',
  'github was down 2 hours yesterday',
  'was it under 30 minutes?',
  'what if it was 30 minutes? || sorry, I meant it was 25 minutes',
  'what if it hit 50% of users? || what is a quorum? || and only 25% of users',
  'do not delete action 2',
  'I forget who has action 2',
  "we can't forget the root cause",
  'action 2 is far from done',
  'I thought 2 was done',
  'sprint 2 is done',
  'action 1 is blocked, the PR was closed',
  'action 2 should be easy',
  'please move action 1 to jira',
  "don't change the cause to dns",
  'the root cause is being investigated',
  'my alarm went off at 7:00',
]

test.each(Object.entries(REVIEWS))('remarks change nothing in a review that is %s', async (_, opening) => {
  // A remark may be kept as a note or a doubt, but the outage, the cause and the actions stay as they are.
  async function recordAfter(said: string) {
    const { answer } = await openChat().say(`${opening} || ${said} || /slo review card`)
    expect(answer.lines, `${said}: ${answer.message}`).toBeDefined()
    const lines = (answer.lines as { kind: string }[]).filter(({ kind }) => kind === 'cause' || kind === 'action')
    return { incidents: answer.incidents, lines }
  }
  const untouched = await recordAfter('thanks')

  expect(untouched.incidents).toMatchObject([{ seconds: 2820 }])
  for (const said of HARMLESS) expect.soft(await recordAfter(said), said).toEqual(untouched)
})

test.each([
  'was there a data breach?',
  'did we breach the latency SLO?',
  "what's AWS's uptime?",
  'how long was the replica lag?',
  'what did the new cluster cost?',
])('%j gets no number of the review', async (asked) => {
  const { text } = await openChat().say(`${REVIEWS.logged} || ${asked}`)
  expect(text).toMatch(/I don't know|I can't tell|I took that as asking for/)
  expect(text).not.toMatch(/47|99\.9|109%/)
})
