// An old postmortem becomes a review.

import { expect, test } from 'vitest'
import { readTranscript } from '../../../../src/assistant/messages/transcript.ts'
import { type Postmortem, readPostmortem } from '../../../../src/features/incidents/postmortem/parse/postmortem.ts'
import { readLayout } from '../../../../src/values/timeline/layout.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { effort } from '../../../support/effort.ts'

const TIMELINE = '## Timeline (UTC)\n\n- 2026-11-03 08:00 site down\n- 2026-11-03 08:25 recovered\n'
const read = (sections: string, top = '# Outage') =>
  readPostmortem(`${top}\n\n${TIMELINE}\n${sections}`) as Postmortem
const linesOf = (sections: string, top?: string) =>
  read(sections, top)
    .entries.filter(({ kind }) => kind !== 'title')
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

  expect(read('Nobody slept until the vendor answered.\n\n## Root cause\n\n_Describe the cause_', top)).toMatchObject(
    {
      entries: [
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
    },
  )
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
  const { entries: lines = [] } = readPostmortem(`## Root cause\n${text}\n\n${TIMELINE}`) ?? {}
  expect(lines).toEqual(kind ? [{ kind, text: text.split('\n').at(-1) }] : [])
})

test.each([
  "- ~~Move the job~~ won't do\n- Alert when a job is cancelled",
  '- Move the job (cancelled)\n- Alert when a job is cancelled',
  "| Action | Status |\n|---|---|\n| Move the job | Won't fix |\n| Alert when a job is cancelled | Open |",
])('a dropped action is neither open nor done, and is named: %j', (list) => {
  expect(readPostmortem(`## Actions\n${list}\n\n${TIMELINE}`)).toMatchObject({
    entries: [{ text: 'Alert when a job is cancelled', done: 0 }],
    skipped: [expect.stringContaining('Move the job')],
  })
})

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
  expect(read(sections).entries.flatMap(({ kind, text }) => (kind === 'action' ? text : []))).toEqual(['Add a lock'])
})
