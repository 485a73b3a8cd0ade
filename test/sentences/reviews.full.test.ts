// Without a model, a review can be told and asked about in plain and sloppy words.

import { describe, expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

const T = { thread: 'T' }
const LOGGED = ['/slo log checkout 14:00-14:10', 'we got paged at 14:04', 'cause: the disk filled up'] as const

async function open(...said: readonly string[]) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  for (const say of said) await team.say(say, T)
  return {
    tell: (say: string) => team.say(say, T),
    review: async () => (await team.say('/slo review summary', T)).answer,
    verdict: async () => (await team.say('/slo deploy')).answer.verdict,
    wait: team.wait,
  }
}

describe('a question', () => {
  test.each([
    ['how big a bite did that take', 'It took 23%'],
    ['how mcuh budgte did we use', 'It took 23%'],
    ['how long until anyone noticed', '4 minutes'],
    ['remind me why it broke?', 'the disk filled up'],
    ['my release is at 18:00, can it go out?', 'Nothing on my record blocks releases'],
    ["what if we'd fixed it in 5 minutes?", '38 minutes left'],
    ["suppose we'd caught it in 1 minute", '36 minutes left'],
  ])('"%s" gets its own answer', async (question, answer) => {
    const team = await open(...LOGGED)

    expect((await team.tell(question)).text).toContain(answer)
  })

  test('on rolling back gets no yes to deploying', async () => {
    const team = await open(...LOGGED)

    expect((await team.tell('should we roll back the release?')).text).not.toContain('Yes')
  })

  test("that fits nothing gets the review's lines", async () => {
    const team = await open(...LOGGED, 'the vendor ticket is with Acme support')

    expect((await team.tell('which vendor has the ticket?')).text).toContain('Acme')
  })
})

describe('a report', () => {
  test('in several messages becomes one incident', async () => {
    const team = await open('we had a little problem on monday', 'started around 9:15', 'lasted 20 mins i guess')
    await team.tell('half of the requests were failing')
    await team.tell('yes')

    expect((await team.review()).incidents).toMatchObject([{ seconds: 1200, share: 0.5 }])
  })

  test('is read despite its typos, and its cause is kept as typed', async () => {
    const team = await open('checkout was dwon 09:00-09:20 because of teh cahce')

    expect(await team.review()).toMatchObject({ incidents: [{ seconds: 1200 }], lines: [{ text: 'teh cahce' }] })
  })

  test.each(['we had a team lunch on monday', 'standup started at 9:15'])('"%s" is none', async (said) => {
    const team = await open(said)

    expect(await team.verdict()).toBe('yes')
  })
})

describe('a statement that only sounds like a report', () => {
  test('saves nothing until a Yes, which begins an incident without a length', async () => {
    const team = await open('Payments were broken for a while this morning')
    expect(await team.verdict()).toBe('yes')

    await team.tell('yes')

    expect(await team.verdict()).toBe('depends')
  })
})

describe('a correction', () => {
  test('that tells of a relapse adds to the outage, and leaves out the time between', async () => {
    const team = await open(LOGGED[0], 'then it broke again at 14:20', 'recovered at 14:25', 'yes')

    expect((await team.tell('how long was it down?')).text).toContain('15 minutes')
  })

  test.each([
    ["it's 35, not 40", '35%'],
    ['make that a quarter', '25% of requests'],
    ['every single payment failed', '100%'],
  ])('"%s" is about the share', async (said, share) => {
    const team = await open('/slo log checkout 14:00-14:10 40%')

    expect((await team.tell(said)).text).toContain(`40% → ${share}?`)
  })

  test('with a bare number changes nothing if that may be the share', async () => {
    const team = await open('/slo log checkout 14:00-14:10 40%', 'no 15')

    expect((await team.review()).incidents).toMatchObject([{ seconds: 600, share: 0.4 }])
  })
})

test("a recording's offsets aren't times of day", async () => {
  const team = await open('From the call\n• checkout was down after the release [02:40]\n• it recovered [13:10]')

  expect(JSON.stringify((await team.review()).incidents ?? [])).not.toContain('T02:40')
})

test('"checkout keeps crashing" holds deploys for hours after a yes', async () => {
  const team = await open('checkout keeps crashing')
  await team.tell('yes')
  await team.wait(180)

  expect(await team.verdict()).not.toBe('yes')
})

test("a start that somebody passes on isn't the detection", async () => {
  const team = await open('/slo log checkout 14:00-14:10', 'Engineering says it began at 13:55', 'yes')

  expect((await team.review()).lines).toEqual([])
})
