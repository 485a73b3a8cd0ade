// What people say in a review on the way: a missed guess gets a question or a button, and stores nothing.

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../support/team.ts'

const REPORT = 'checkout had errors yesterday 14:05 to 14:25, 30% of requests'
const BEN: Who = { person: 'ben', name: 'Ben' }

async function threadAfter(...messages: readonly string[]) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const tell = (say: string, who: Who = {}) => team.send({ say }, { thread: 'T', ...who })
  for (const message of messages) await tell(message)
  const lines = async (): Promise<string[]> =>
    ((await team.say('/slo review 1')).answer.lines ?? [])
      .filter(({ kind }: { kind: string }) => kind !== 'unsorted')
      .map(({ kind, text, owner }: Record<string, string>) => `${kind}: ${text}${owner ? ` (${owner})` : ''}`)
  return { ...team, tell, lines }
}

describe('an entry', () => {
  test.each(['card provder timing out', 'upstream dns failing'])(
    '“%s” answers the question for the cause',
    async (said) => {
      expect(await (await threadAfter(REPORT, said)).lines()).toEqual([`cause: ${said}`])
    },
  )

  test.each([
    [[REPORT, 'never mind, I found it']],
    [[REPORT, 'ah, figured it out']],
    [[REPORT, '14:10']],
    [['checkout broke on Friday at 4pm. Ben has the details on when it came back']],
    [['/slo log checkout 14:00-14:20', 'ORA-01000: maximum open cursors exceeded']],
  ])("isn't made of %j", async (messages) => {
    expect(await (await threadAfter(...messages)).lines()).toEqual([])
  })
})

test.each([
  [
    ['no idea', 'ok confirmed it was the reindex job hogging io'],
    ['cause: ok confirmed it was the reindex job hogging io'],
  ],
  [
    ['skip', 'skip', 'skip', 'drop cert pinning (Jon), add a synthetic check - Maria'],
    ['action: drop cert pinning (Jon)', 'action: add a synthetic check (Maria)'],
  ],
])('the answers %j become %j', async (answers, expected) => {
  expect(await (await threadAfter(REPORT, ...answers)).lines()).toEqual(expected)
})

describe('a correction', () => {
  test.each([
    [['dns', 'we rolled back'], 'wrong, fix was reverting the change', ['cause: dns', 'fix: reverting the change']],
    [
      ['dns', 'we rolled back'],
      'wait the fix is wrong, Ana bumped the heap',
      ['cause: dns', 'fix: Ana bumped the heap'],
    ],
    [['dns', 'killed the job'], 'sorry I meant paused, not killed', ['cause: dns', 'fix: paused the job']],
    [['dns'], 'no, it was the cache', ['cause: the cache']],
    [
      ['skip', 'skip', 'skip', 'Priya will rotate the keys'],
      'no wait, Omar took that one',
      ['action: rotate the keys (Omar)'],
    ],
  ])('after %j, “%s” asks first', async (before, said, expected) => {
    const { tell, press, lines } = await threadAfter(REPORT, ...before)
    const old = await lines()
    const asked = await tell(said)
    expect(await lines()).toEqual(old)

    await press(asked, 'Yes')

    expect(await lines()).toEqual(expected)
  })

  test.each(['Priya will rotate the keys, no wait, Omar took that one', "that's wrong", 'oops, other way round'])(
    '“%s” offers the form, and stores nothing',
    async (said) => {
      const { tell, press, lines } = await threadAfter(REPORT, 'dns')

      expect((await press(await tell(said), 'Edit the review')).answer.type).toBe('review-form')
      expect(await lines()).toEqual(['cause: dns'])
    },
  )
})

describe('a paste', () => {
  const TIMELINE = '09:00 checkout goes down\n09:05 paged Tom\n09:30 checkout recovered'

  test.each([
    'Actions:\n- add a probe\n- Tom to fix the alert',
    '\nAction items\n\nadd a probe\nTom to fix the alert',
  ])('keeps the list in %j', async (list) => {
    const { lines } = await threadAfter(`${TIMELINE}\n${list}`)

    expect(await lines()).toEqual(
      expect.arrayContaining(['action: add a probe', 'action: Tom to fix the alert (Tom)']),
    )
  })

  test('names a row that it leaves out', async () => {
    const { tell } = await threadAfter()

    expect((await tell(`${TIMELINE}\n\nthe vendor was slow to answer our ticket`)).text).toContain(
      "I haven't kept “the vendor was slow",
    )
  })

  test('of a resolved alert asks one thing, and its start leaves no running outage', async () => {
    const { tell, gate } = await threadAfter()

    expect((await tell('[RESOLVED] CheckoutErrors checkout 5xx rate above 5%')).text.match(/\?/g)).toHaveLength(1)
    expect((await tell('it started at 03:07')).text).toContain('unconfirmed: an unknown length, today 03:07')
    expect((await gate('checkout')).verdict).not.toBe('no')
  })
})

test.each([
  'seems the 15:10 release took out checkout, reverting it now',
  'checkout is shut down every week from Friday 7pm to Sunday 5pm',
  'checkout is written in Go',
  "I'm working on checkout",
])('“%s” gets a reply with a way to report an outage, and no question', async (said) => {
  const { tell, press } = await threadAfter()

  const reply = await tell(said)

  expect(reply.text).toContain("I've saved nothing about checkout")
  expect((await press(reply, "It's failing now")).text).toContain('Logged #1')
})

test.each([
  [[], 'could you help me with a postmortem?', 'Which day was the outage?'],
  [
    ['/slo log checkout 10:00-10:20', '/slo log checkout 12:00-12:20'],
    '#1 and #2 are really the same incident',
    'Should I join #1 and #2',
  ],
  [[REPORT], "what's the longest we've gone with no outage?", 'not the times between them'],
  [
    ['/slo log checkout 5m', 'actions: add a probe; fix the alert; write a runbook'],
    'mark 2 and 3 as done',
    'Should I close “fix the alert” and',
  ],
  [[], 'checkout and mail are down', 'no SLO called “mail”'],
  [['checkout is down'], 'can we deploy?', '42 minutes left: 1 spent'],
  [['checkout was down yesterday', '14:05 to 14:25'], '30%', 'What caused it?'],
])('after %j, “%s” gets “%s”', async (before, said, expected) => {
  expect((await (await threadAfter(...before)).tell(said)).text).toContain(expected)
})

test('the question for a target says what a press would add up', async () => {
  const { send } = await openTeam()

  const { text } = await send({ say: "it's day 10 of 30, and we've burned 25 of our 43 minutes" }, { thread: 'T' })

  expect(text).toContain("I'll add up 30m, 25m and 43m")
})

describe("an owner's word", () => {
  async function withActions() {
    const team = await threadAfter('/slo log checkout 10:00-10:20', 'action: write a runbook')
    await team.tell("action: I'll add a canary by Friday", BEN)
    return team
  }

  test.each([
    ['done', /^Closed #1, action 2/],
    ['push it to 12 June', /^Changed #1, action 2.*due Sat 12 Jun/],
    ['the canary is done', /^Closed #1, action 2/],
  ])('“%s” changes their own action at once, with Undo', async (said, expected) => {
    const { tell, press } = await withActions()

    const reply = await tell(said, BEN)

    expect(reply.text).toMatch(expected)
    expect((await press(reply, 'Undo', BEN)).text).toContain('due Fri 7 May')
  })

  test.each(['done', 'push it to 12 June'])("“%s” changes nobody else's", async (said) => {
    const { tell } = await withActions()

    expect((await tell(said)).buttons.map(({ label }) => label)).not.toContain('Undo')
  })

  test('outside its thread, it only means an action that is due', async () => {
    const { tell, wait } = await withActions()
    expect((await tell('done', { ...BEN, thread: 'other' })).text).not.toContain('Closed')

    await wait(24 * 60)

    expect((await tell('done', { ...BEN, thread: 'later' })).text).toContain('Closed')
  })
})

test("a guest's request goes to the members, and only one of them can agree", async () => {
  const { say, press, gate } = await threadAfter('/slo log checkout 10:00-12:00')

  const asked = await say('/slo override checkout 1h a hotfix', GUEST)

  expect(asked).toMatchObject({ to: 'place', text: expect.stringMatching(/^Gus asks for “.slo override.*a hotfix/) })
  expect((await press(asked, 'Yes', GUEST)).text).toContain('Only a member')
  expect((await gate('checkout')).verdict).toBe('no')
  await press(asked, 'Yes')
  expect((await gate('checkout')).verdict).toBe('yes')
})

test('a decision keeps who made it, who agreed and when, whoever rewords it later', async () => {
  const { tell, wait } = await threadAfter('/slo log checkout 10:00-10:20')
  await tell('we decided to keep the old pool, agreed with Helen', BEN)
  await wait(3 * 24 * 60)
  await tell('/slo line decision 1: we keep the old pool. Agreed with Helen')

  expect((await tell('/slo review notes', BEN)).text).toContain('Agreed with Helen (@Ben, 6 May 2027)')
  expect((await tell('/slo postmortem', BEN)).answer.markdown).toContain('@Ben, 6 May 2027: we keep the old pool')
})
