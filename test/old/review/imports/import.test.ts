// An old postmortem becomes a review.

import { expect, test } from 'vitest'
import { type Postmortem, readPostmortem } from '../../../../src/values/postmortem/postmortem.ts'
import { readLayout } from '../../../../src/values/timeline/layout.ts'
import { readTranscript } from '../../../../src/values/transcript.ts'
import { effort } from '../../../support/effort.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'

const POSTMORTEM = `# Postmortem: Logins failed

Date: 2026-11-10. All times are UTC.

## Summary

Nobody could log in.

## Root cause

A certificate expired on the
login proxy.

\`\`\`
# not a heading
\`\`\`

## Timeline

| Time | Event |
|---|---|
| 10:05 | Errors start |
| 10:12 | Alert fired, see [the graph](https://example.com/d/1) |
| 10:35 | Recovered |

## Lessons learned

### What went well

- The alert named the host

## Action items

| Action | Owner | Due | Status |
|---|---|---|---|
| Page two weeks before expiry | Mia | 2026-12-01 | In progress |
| Renew automatically | | | Done |
`

async function upload(text: string, say = 'here it is') {
  const chat = openChat()
  await chat.say('/slo set api 99.9 30d')
  return { chat, reply: await chat.send({ say, files: [{ name: 'logins.md', text }] }) }
}

test('it brings its title, times, cause, lessons and actions, and says what it left out', async () => {
  const { chat, reply } = await upload(POSTMORTEM)

  expect(reply.text).toMatch(/Disrupted 10:05 to 10:35 UTC on 10 Nov[\s\S]*I didn't keep “Summary”/)
  expect((await chat.say('show the review')).answer).toMatchObject({
    title: 'Logins failed',
    lines: [
      { text: 'Errors start' },
      { text: 'Alert fired, see [the graph](https://example.com/d/1)' },
      { text: 'Recovered' },
      { kind: 'cause', text: 'A certificate expired on the login proxy.' },
      { kind: 'well', text: 'The alert named the host' },
      { text: 'Page two weeks before expiry', owner: 'Mia', due: '2026-12-01', done: false },
      { text: 'Renew automatically', done: true },
    ],
  })
})

test('once it is imported, a later review finds it', async () => {
  const { chat } = await upload(POSTMORTEM, 'import this')
  await chat.say('all of them')

  expect((await chat.say('^log 5 minutes || cause: an expired cert || has this happened before?')).text).toMatch(
    /Logins failed.*on 10 Nov.*still open: Page two weeks/s,
  )
})

test('it may have 100,000 characters, and no more', async () => {
  const padded = (length: number) => `${POSTMORTEM}\n## Appendix\n\n`.padEnd(length, 'More words.\n')

  expect((await upload(padded(100_000))).reply.answer).toMatchObject({ type: 'timeline' })
  expect((await upload(padded(100_001))).reply.text).toContain('up to 100,000 characters')
})

test('what Nines writes, it reads back', async () => {
  const { chat } = await upload(POSTMORTEM)
  const { answer } = await chat.say('write the postmortem')
  const again = await (await upload(String(answer.markdown))).chat.say('write the postmortem')

  expect(again.answer.incidents).toEqual(answer.incidents)
  expect(again.text).toContain('| 1 | Page two weeks before expiry | Mia | 2026-12-01 | Open |')
})

const TIMELINE = '## Timeline (UTC)\n\n- 2026-11-03 08:00 site down\n- 2026-11-03 08:25 recovered\n'
const read = (sections: string, top = '# Outage') => readPostmortem(`${top}\n\n${TIMELINE}\n${sections}`) as Postmortem
const linesOf = (sections: string, top?: string) =>
  read(sections, top)
    .lines.filter(({ kind }) => kind !== 'title')
    .map(({ kind, text, owner, done }) => `${kind}: ${text}${owner ? ` <${owner}>` : ''}${done ? ' <done>' : ''}`)

test.each([
  ['## Actions\n\nThese are already finished:\n\n- Cap it\n\nStill open:\n\n- Test it', ['Cap it <done>', 'Test it']],
  [
    '## Actions\n### Completed\n- Cap it\n- [ ] Tell them\n### Not done\n- Test it',
    ['Cap it <done>', 'Tell them', 'Test it'],
  ],
  [
    '## Actions\n1. Cap it (DONE)\n2. ~~Log it~~\n3. ✅ Test it\n4. Done: Page us\n5. Fix it - done',
    ['Cap it', 'Log it', 'Test it', 'Page us', 'Fix it'].map((each) => `${each} <done>`),
  ],
  [
    '## Actions\n- Alert when the backup is done\n- Fixed limits for all',
    ['Alert when the backup is done', 'Fixed limits for all'],
  ],
  [
    '## Actions\n- [ ] (Selma) cap it\n- [x] [Bruno Diaz] log it\n- @lin test it\n- [High] page us',
    ['cap it <Selma>', 'log it <Bruno Diaz> <done>', 'test it <@lin>', '[High] page us'],
  ],
  [
    '## Actions\n- Cap the queue length\n  - Owner: Mia\n  - Status: done\n  - at 200 rows',
    ['Cap the queue length – at 200 rows <Mia> <done>'],
  ],
  ['## Proposed improvements\n### Short term\n* Cap it\n### Mitigation\n* Test it', ['Cap it', 'Test it']],
  ['## Next steps\n- Long term:\n  - Cap it\n  - Test it', ['Cap it', 'Test it']],
  [
    '## Actions\nAction | Type | Bug\n--|--|--\nCap it | prevent | 12 **DONE**\nTest it | process | TODO',
    ['Cap it <done>', 'Test it'],
  ],
])('the actions of %j keep their owners and their state', (sections, expected) => {
  expect(linesOf(sections)).toEqual(expected.map((each) => `action: ${each}`))
})

test.each([
  [
    '## Causes\nWe never found it. Our guesses:\n- A leak\n- A neighbour',
    ['guess: We never found it. Our guesses: A leak; A neighbour.'],
  ],
  ['## Root cause\n### Ruled out\n- DNS', ['ruled-out: DNS']],
  ['## Possible causes\n- A leak', ['guess: A leak']],
  ['## Root cause\nTwo things met:\n- a leak\n- no limit', ['cause: Two things met: a leak; no limit.']],
  ['## Root cause\n*Explain what finally caused the incident*\nA lock.', ['cause: A lock.']],
  ['## Root cause\nWhy did it happen?\n\n[Your text]\n\n_The disk filled up._', ['cause: The disk filled up.']],
  ['## What went well\nList of things that went well. For example,\n\n1. We were fast', ['well: We were fast']],
])('neither a guess nor a prompt in %j becomes a finding', (sections, expected) => {
  expect(linesOf(sections)).toEqual(expected)
})

test('the top of a document is kept or named', () => {
  const top =
    '---\nlayout: post\ntitle: "Stuck jobs"\nauthor: Mia\n---\n\n**Impact:** No job ran.\n**Reviewers:** Raj\n\nIt was a long night.'

  expect(read('Nobody slept until the vendor answered.\n\n## Root cause\n\n_Describe the cause_', top)).toMatchObject({
    lines: [
      { kind: 'title', text: 'Stuck jobs' },
      { kind: 'impact', text: 'No job ran.' },
    ],
    skipped: [
      'author',
      'Reviewers',
      'It was a long night.',
      'Describe the cause',
      'Nobody slept until the vendor answered.',
    ],
  })
})

test.each([
  [
    '* 10:00 errors start\n* 10:08 the workers are still\nholding on\n* 10:30 Hana removes the\nfirewall rules.',
    ['errors start', 'the workers are still holding on', 'Hana removes the firewall rules.'],
  ],
  [
    '- 10:00 errors start, as they did at\n  09:00 last week\n- 10:30 Hana restarts\nRedis\n\nthanks',
    ['errors start, as they did at 09:00 last week', 'Hana restarts Redis'],
  ],
  [
    '### 10:00\n\nThe alert reaches us by mail, and we check the dashboards as\nwell as the site.\n\n### 10:30\n\nIt is back.',
    ['The alert reaches us by mail, and we check the dashboards as well as the site.', 'It is back.'],
  ],
  [
    '- 10:00 errors start\n- 10:06 it is back\n\n### Second outage\n- 18:00 it is down',
    ['errors start', 'it is back', 'it is down'],
  ],
])('the wrapped lines of %j stay whole', (timeline, expected) => {
  const { entries } = readLayout(timeline)
  expect(entries.filter(({ isRecalled }) => !isRecalled).map(({ text }) => text)).toEqual(expected)
})

test.each([
  ['a quote', '>Maren [9:02 AM]\ncause: no sockets\n>\n>Idris [9:10 AM]\naction: raise the limit'],
  ['a quote of every line', '> [09:02] Maren: cause: no sockets\n> [09:10] Idris: action: raise the limit'],
  ['no-break spaces', '[09:02] Maren: cause: no sockets\n[09:10]\u00a0Idris:\u00a0action: raise the limit'],
  ['old Mac line ends', '[09:02] Maren: cause: no sockets\r[09:10] Idris: action: raise the limit'],
])('a transcript with %s has each message under its author', (_, transcript) => {
  expect(readTranscript(transcript, FRIDAY).messages).toMatchObject([
    { author: 'Maren', text: 'cause: no sockets' },
    { author: 'Idris', text: 'action: raise the limit' },
  ])
})

test('outages stay apart when the end of one is picked', async () => {
  const lines = [
    '09:10 search is down',
    '09:40 search is back to normal',
    '12:00 search is down again',
    '12:25 cache flushed',
  ]
  const { chat, reply } = await upload(
    `# Search\n## Timeline (UTC)\n${lines.map((line) => `- 2026-11-08 ${line}`).join('\n')}`,
    'log this',
  )
  await chat.press(reply.tokenOf('12:25 cache flushed'))

  expect((await chat.say('^/slo incidents')).answer).toMatchObject({ count: 2, totalSeconds: 55 * 60 })
})

test("one that is logged at once isn't said to be unlogged", async () => {
  const { reply } = await upload(`# Outage\n\n${TIMELINE}`, 'import this')

  expect(reply.text).toMatch(/^Logged #1.*I kept \d lines with the review\./s)
})

test('its severity comes along', async () => {
  const { chat, reply } = await upload(`# Outage\n**Severity:** sev-2\n\n${TIMELINE}`, 'import this')

  expect(reply.text).not.toContain("didn't keep")
  expect((await chat.say('^/slo incidents severity=SEV2')).answer).toMatchObject({ count: 1 })
})

test('each unclear end is asked about, and the severity waits for the answers', async () => {
  const lines = [
    '09:00 search is down',
    '09:30 rolled back the config',
    '14:00 search is down again',
    '14:20 restarted the indexer',
    '19:00 search is down again',
    '19:30 fully recovered',
  ]
  const { chat, reply } = await upload(
    `# Search\nSeverity: SEV1\n## Timeline (UTC)\n${lines.map((line) => `- 2026-11-08 ${line}`).join('\n')}`,
    'log this',
  )
  expect(reply.text).toMatch(/outage from 09:00 end/)
  expect((await chat.press(reply.tokenOf('09:30 rolled back the config'))).text).toMatch(/outage from 14:00 end/)
  await chat.say('14:25')

  expect((await chat.say('^/slo incidents severity=SEV1')).answer).toMatchObject({ count: 3, totalSeconds: 85 * 60 })
})

test.each(['All times are IST.\n## Timeline', '## Timeline (IST)'])(
  'nothing is lost over a question about %j',
  async (heading) => {
    const { chat, reply } = await upload(
      `# Search\nSeverity: SEV1\n\n${heading}\n- 2026-11-08 10:00 site down\n- 10:30 recovered\n## Root cause\nThe IST job\n## Actions\n- Move the job`,
      'import this',
    )
    await chat.press(reply.tokenOf('Asia/Jerusalem'))

    const { answer, text } = await chat.say('^/slo incidents severity=SEV1')
    expect(answer).toMatchObject({ incidents: [{ from: '2026-11-08T08:00:00Z' }] })
    expect(text).toContain('The IST job')
    expect((await chat.say('/slo actions')).text).toContain('Move the job')
  },
)

test.each([
  ['We think it was the indexer.', 'guess'],
  ["It's not clear yet. Maybe the load balancer dropped connections.", 'guess'],
  ['The cause might have been a DNS change.', 'guess'],
  ['The disk filled up, probably overnight.', 'cause'],
  ['At first we suspected DNS. It was the disk.', 'cause'],
  ['It was likely the disk, we thought. The logs confirmed it.', 'cause'],
  ['[Describe the root cause]\nA full disk.', 'cause'],
  ['What was the root cause? Use the five whys.', undefined],
])('under a root cause, %j is a %s', (text, kind) => {
  const { lines = [] } = readPostmortem(`## Root cause\n${text}\n\n${TIMELINE}`) ?? {}
  expect(lines).toEqual(kind ? [{ kind, text: text.split('\n').at(-1) }] : [])
})

test.each([
  "- ~~Move the job~~ won't do\n- Alert when a job is cancelled",
  '- Move the job (cancelled)\n- Alert when a job is cancelled',
  "| Action | Status |\n|---|---|\n| Move the job | Won't fix |\n| Alert when a job is cancelled | Open |",
])('a dropped action is neither open nor done, and is named: %j', (list) => {
  expect(readPostmortem(`## Actions\n${list}\n\n${TIMELINE}`)).toMatchObject({
    lines: [{ text: 'Alert when a job is cancelled', done: 0 }],
    skipped: [expect.stringContaining('Move the job')],
  })
})

test.each(['looks fine to me I guess', 'logins are probably back', 'is it back to normal?'])(
  '%j is no sure end',
  async (end) => {
    const { text } = await openChat().say(`10:00 logins start failing\n10:06 Mia is paged\n10:50 ${end}\nmttr?`)
    expect(text).toContain('At which line did the impact end?')
  },
)

test("a ticket's own times stand in for the incident's only with a word about it", async () => {
  const chat = openChat()
  await chat.say('/slo set api 99.9 30d')
  const table = `Created,Resolved,Custom field (Time of impact),Custom field (Time of recovery)
02/Nov/26 10:10 AM,04/Nov/26 9:00 AM,02/Nov/26 10:00 AM,02/Nov/26 10:20 AM
05/Nov/26 1:30 PM,06/Nov/26 9:00 AM,,`
  const { text } = await chat.send({ say: 'import this', files: [{ name: 'jira.csv', text: table }] })

  expect(text).toContain('20 minutes, 2 Nov 10:00')
  expect(text).toContain('I took “Resolved” as the end')
  expect(text).not.toContain('without a year')
})

test('an outage that is said to begin does not swallow the one before it', async () => {
  const lines = [
    '02 10:00 API errors spike',
    '02 10:30 error rate back to baseline',
    '03 09:00 second outage begins',
    '03 09:20 service restored',
  ]
  const { text } = await openChat().say(lines.map((line) => `2026-11-${line}`).join('\n'))
  expect(text).toContain('(50 minutes in total)')
})

test.each([
  ['EU recovered', 'US recovered'],
  ['errors are gone in Dublin', 'errors are gone in Tokyo'],
])('%j is not the end if %j follows', async (first, second) => {
  const { text, labels } = await openChat().say(`10:00 checkout failing\n10:05 paged\n10:30 ${first}\n11:30 ${second}`)
  expect(text).toContain('At which line did the impact end?')
  expect(labels).toContain(`11:30 ${second}`)
})

test("a transcript's names may be in bold", () => {
  expect(readTranscript('> **Mia** 2:02 PM\n> errors\n> **Bo Li** 2:05 PM\n> on it', FRIDAY).messages).toMatchObject([
    { author: 'Mia', text: 'errors' },
    { author: 'Bo Li', text: 'on it' },
  ])
})

test('the work grows no faster than the number of headings', { tags: 'timed' }, async () => {
  const read = (count: number) => () => readPostmortem('# A step\n'.repeat(count), true)
  const [small, large] = [await effort(read(4000)), await effort(read(32_000), 1)]

  expect(large / small).toBeLessThan(24)
})

test.each([
  '## Actions\n- Add a lock\n\n## Suggestions\n- Suggestion: audit the jobs',
  '## Actions\n- Add a lock\n\n## Suggested follow-ups\n- Audit the jobs',
  '## Actions\n- Add a lock\n\n### Suggestions\n- Audit the jobs',
  '## Actions\n- Add a lock\n- **Suggestion:** audit the jobs',
  '## Actions\n| Action | Owner |\n|---|---|\n| Add a lock | |\n| Suggestion: audit the jobs | |',
])('a suggestion is no action: %j', (sections) => {
  expect(read(sections).lines.flatMap(({ kind, text }) => (kind === 'action' ? text : []))).toEqual(['Add a lock'])
})
