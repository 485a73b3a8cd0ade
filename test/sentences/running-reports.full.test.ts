// Without a model, trouble without a name and a time only gets a question, and no incident swallows a report.

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam } from '../support/team.ts'

const T = { thread: 'T' }
const ELSEWHERE = { thread: 'other', person: 'ben' }

async function open(...first: string[]) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d open')
  for (const each of first) await team.say(each, T)
  type Got = Awaited<ReturnType<typeof team.say>>
  return {
    ...team,
    tell: (said: string, who = {}) => team.say(said, { ...T, ...who }),
    pressFirst: (got: Got, who = {}) => team.press(got, got.buttons[0]?.label ?? '', who),
    verdict: async () => (await team.gate()).verdict,
    verdictInThread: async () => (await team.say('/slo deploy', T)).answer.verdict,
    list: async () => (await team.say('/slo incidents')).text,
  }
}

describe('what may be a running outage', () => {
  test.each([
    'checkout p99 is down 30% after the index change',
    'the checkout unit tests are failing on my PR',
    "checkout's broken, customers can't pay",
    'payments are failing for everybody',
  ])('records nothing, and only keeps its thread from a yes: %s', async (said) => {
    const team = await open()

    const asked = await team.tell(said)

    expect(asked.text).toContain('Is checkout failing right now?')
    expect(await team.list()).toContain('No incidents')
    expect(await team.verdict()).toBe('yes')
    expect(await team.verdictInThread()).toBe('depends')
    await team.press(asked, 'It was nothing')
    expect(await team.verdictInThread()).toBe('yes')
  })

  test.each([
    'checkout has been down for 10 minutes',
    'checkout 10% errors since 16:00, everybody since 16:30',
    'checkout has been throwing 500s for everyone since 16:50',
  ])('is unconfirmed if it has a time: %s', async (said) => {
    const team = await open()

    expect((await team.tell(said)).text).toContain('#1 on checkout is unconfirmed: down since')
    expect(await team.verdict()).toBe('depends')
  })

  test("gets its question in place of a yes in its own message, and isn't asked again once it's logged", async () => {
    const team = await open()

    const asked = await team.tell('checkout is throwing errors, can we deploy?')
    expect(asked.answer.verdict).toBe('depends')
    expect(asked.text.match(/Is checkout failing right now/g)).toHaveLength(1)

    await team.tell('checkout is down', ELSEWHERE)
    await team.tell('checkout is back', ELSEWHERE)
    expect(await team.verdictInThread()).toBe('yes')
  })

  test("isn't logged twice by two presses, nor by a press a day later", async () => {
    const team = await open()
    const asked = await team.tell('checkout is throwing errors')
    await team.pressFirst(asked)
    await team.pressFirst(asked, { person: 'ben' })
    await team.tell("it's back")
    await team.wait(25 * 60)
    await team.pressFirst(asked)

    expect(await team.list()).toContain('1 incident')
  })

  test.each(['orders is down', 'orders is throwing errors'])('ends while Nines asks which SLO: %s', async (said) => {
    const team = await open('/slo set uptime 99.9 30d service=orders', '/slo set speed 99 30d service=orders', said)

    expect((await team.tell('orders is back')).text).toContain('#1 on orders')
    expect((await team.gate('uptime')).verdict).toBe('yes')
  })

  test('is one press from all that was told of it', async () => {
    const team = await open()

    const got = await team.pressFirst(await team.tell('checkout is throwing 500s for 20% of users, sev1'))

    expect(got.text).toMatch(/Logged #1.*20% of users.*SEV1/s)
    expect(await team.verdict()).toBe('no')
    await team.tell("it's back")
    expect(await team.verdict()).toBe('yes')
  })

  test('takes one answer for all the SLOs that it names', async () => {
    const team = await open('/slo set search 99.9 30d')

    await team.pressFirst(await team.tell('checkout and search are failing'))

    expect([(await team.gate('checkout')).verdict, (await team.gate('search')).verdict]).toEqual(['no', 'no'])
  })

  test.each([
    ["it's back", '40 minutes, today 16:20 UTC'],
    ['checkout is down', 'down since today 16:20 UTC'],
    ['30% of users', 'down since today 16:20 UTC, 30% of users'],
  ])('is answered by "%s"', async (said, figures) => {
    const team = await open('checkout is throwing 500s since 16:20')

    expect((await team.tell(said)).text).toContain(figures)
  })

  test("holds a private SLO from its incident's channel", async () => {
    const team = await openTeam()
    await team.say('/slo set orders 99.9 30d')

    const asked = await team.say('orders is failing since 16:00', { place: 'inc-orders', ...T })

    expect((await team.gate()).verdict).toBe('depends')
    await team.press(asked, "Don't count it")
    expect((await team.gate()).verdict).toBe('yes')
  })

  test("is on the thread's record after a guest's press", async () => {
    const team = await open()

    const got = await team.pressFirst(await team.tell('checkout is throwing 500s', GUEST), GUEST)

    expect(got.text).toContain('#1 on checkout is unconfirmed')
  })

  test('is no note after an all-clear', async () => {
    const team = await open('checkout went down at 16:50', 'checkout is back')
    await team.wait(10)

    const asked = await team.tell('false dawn, down again for everybody')

    expect(asked.text).not.toContain('note')
    expect(await team.verdictInThread()).toBe('depends')
    await team.pressFirst(asked)
    expect(await team.verdict()).toBe('no')
  })

  test.each([
    ["it's happening again", 'depends'],
    ['seeing timeouts', 'depends'],
    ['checkout is borked', 'depends'],
    ['it was down again for 40 minutes', 'depends'],
    ["we can't reproduce it", 'yes'],
    ['the pool was exhausted and requests were timing out', 'yes'],
  ])('is told from talk about an outage that is over: %s', async (said, verdict) => {
    const team = await open('checkout was down today 16:00-16:20')

    await team.tell(said)

    expect(await team.verdictInThread()).toBe(verdict)
  })

  test('is over if the same message says so', async () => {
    const team = await open()

    const got = await team.tell("checkout went down at 16:50 but it's fine now")

    expect(got.text).toContain('today 16:50 UTC')
    expect(await team.verdict()).toBe('yes')
  })
})

describe('a report', () => {
  test.each([
    ['checkout is down', ELSEWHERE],
    ['checkout is down', T],
    ["checkout's broken, customers can't pay", ELSEWHERE],
    ["checkout's broken, customers can't pay", T],
  ])('outlasts the override of a smaller outage: %s', async (said, who) => {
    const team = await open('/slo log checkout since 15:00 share=10%', '/slo override checkout 4h shipping the fix')
    await team.wait(30)
    expect(await team.verdict()).toBe('yes')

    const asked = await team.tell(said, who)
    expect((await team.tell('/slo deploy', who)).answer.verdict).not.toBe('yes')

    await team.pressFirst(asked)
    expect(await team.verdict()).toBe('no')
  })

  test.each([
    ['since 14:00', 'checkout was down 14:00-14:20', '20 minutes'],
    ['since 14:03', 'checkout was down 14:00-14:20', '20 minutes'],
    ['14:00-15:00', 'from 14:00 to 15:00, 10% of checkout requests failed', '10% of requests'],
    ['14:00-15:00', '/slo tell when=14:00-14:40', '40 minutes'],
  ])('within #1 (%s) offers to correct it: %s', async (known, said, figures) => {
    const team = await open(`/slo log checkout ${known}`)

    const asked = await team.tell(said, ELSEWHERE)

    expect(await team.list()).not.toContain(figures)
    await team.pressFirst(asked)
    expect(await team.list()).toContain(figures)
  })

  test('within planned work counts after a Yes', async () => {
    const team = await open('/slo log checkout 13:00-15:00 planned=yes')

    const asked = await team.tell('checkout was down 13:10-14:40', ELSEWHERE)

    await team.press(asked, 'Yes')
    expect(await team.verdict()).toBe('no')
  })
})

describe('a range in the middle of an outage', () => {
  test.each([
    ['it was working from 11:00 to 11:20', T],
    ['there was no impact between 11:00 and 11:20', T],
    ['we had a breather from 11:00 to 11:20', T],
    ["checkout wasn't down between 11:00 and 11:20", ELSEWHERE],
  ])('is first offered as a break: %s', async (said, who) => {
    const team = await open('/slo log checkout 10:00-13:00')

    await team.pressFirst(await team.tell(said, who))

    expect(await team.list()).toContain('2 hours 40 minutes')
  })
})

describe('times apart from the known ones', () => {
  test.each(['log checkout 09:00-09:30', 'checkout had errors today 09:00-09:30'])(
    'are a second outage if they go on a list: %s',
    async (first) => {
      const team = await open(first)

      expect((await team.tell('and again 12:00-12:25')).text).toContain('#2 on checkout is unconfirmed')
      expect(await team.verdict()).toBe('depends')
    },
  )

  test.each([
    ['Yes', '85 minutes down'],
    ["No, it's another outage", '115 minutes down'],
  ])('are otherwise offered as a correction and as a second outage: %s', async (label, total) => {
    const team = await open('log checkout 09:00-09:30')
    const asked = await team.tell('sorry I meant 12:00-13:25')
    expect(await team.verdict()).toBe('depends')

    await team.press(asked, label)

    expect(await team.list()).toContain(total)
    expect((await team.say('/slo deploy')).answer).not.toHaveProperty('unconfirmed')
  })

  test('leave a share alone that has been corrected since', async () => {
    const team = await open('/slo log checkout 09:00-09:30 10%')
    const asked = await team.tell('sorry I meant 12:00-13:25')
    await team.tell('/slo edit 1 share=100%')

    await team.pressFirst(asked)

    expect(await team.verdict()).not.toBe('yes')
  })
})

describe('a request to log an outage', () => {
  test.each([
    'please add a 55 minute outage for checkout on Monday',
    'could you record an outage yesterday 14:00-14:55?',
  ])('ends in a record: %s', async (said) => {
    const team = await open()

    await team.tell(said)

    expect(await team.list()).toContain('55 minutes')
  })

  test.each(['I need to add an outage', 'log the outage from this morning'])('or in an offer: %s', async (said) => {
    const team = await open()

    expect((await team.tell(said)).buttons.map(({ label }) => label)).toContain('Log…')
  })

  test("doesn't put another service's on the only SLO", async () => {
    const team = await open()

    expect((await team.tell('add an incident for billing on Monday, 20 minutes')).text).toContain('on billing')
  })
})

test('a recovery that the record knows nothing of asks', async () => {
  const team = await open()

  const asked = await team.tell('[OK] checkout probe recovered after 50 minutes')

  expect(await team.verdictInThread()).toBe('depends')
  expect((await team.pressFirst(asked)).text).toContain('50 minutes, today 16:10 UTC')
})

test('downtime that somebody needs on Sunday is no outage of last Sunday', async () => {
  const team = await open()

  const got = await team.tell('we need to take checkout down for an hour on Sunday, do we have the budget?')

  expect(got.text).toContain('what-if')
  expect(await team.list()).toContain('No incidents')
})

describe('a pasted timeline', () => {
  const TIMELINE = '14:02 checkout is down\n14:10 paged\n14:59 recovered'

  test.each([
    ['It was nothing', 'yes'],
    ['Count it', 'depends'],
  ])('of a drill counts only if somebody says so: %s', async (label, verdict) => {
    const team = await open()
    const asked = await team.tell(`game day drill:\n${TIMELINE}`)
    expect(await team.verdict()).toBe('yes')

    await team.press(asked, label)

    expect(await team.verdict()).toBe(verdict)
  })

  test.each([
    [0, '1 incident'],
    [1, '2 incidents'],
  ])("with the times of an earlier day's outage asks whether it's that one: button %i", async (at, count) => {
    const team = await open('/slo log checkout yesterday 14:02-14:59')
    const asked = await team.tell(TIMELINE, ELSEWHERE)

    await team.press(asked, asked.buttons[at]?.label ?? '')

    expect(await team.list()).toContain(count)
  })
})

describe("a review's open question", () => {
  test("doesn't take a relapse for the share", async () => {
    const team = await open('checkout had errors today 10:00-10:20')

    await team.tell('failing again, for 20% of users')

    expect(await team.verdict()).toBe('depends')
  })

  test("doesn't take a time when it worked for the outage's", async () => {
    const team = await open('checkout had an outage today', 'yes')

    await team.tell('it was working from 11:00 to 11:20')

    expect(await team.verdict()).toBe('depends')
    expect(await team.list()).not.toContain('20 minutes')
  })

  test.each(['nothing worked from 11:00 to 11:20', 'the correct times are 11:00 to 11:20'])(
    'takes "%s" for its times',
    async (said) => {
      const team = await open('checkout had an outage today', 'yes')

      await team.tell(said)

      expect(await team.list()).toContain('20 minutes')
    },
  )

  test("doesn't take another day's outage for this one", async () => {
    const team = await open('checkout was down for 30 minutes on Monday')

    await team.tell('checkout was down for 30 minutes on Tuesday')

    expect(await team.verdict()).toBe('depends')
  })
})
