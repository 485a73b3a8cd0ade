// Without a model, a review can be told and asked about in plain and sloppy words.

import { describe, expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

const T = { thread: 'T' }
const LOGGED = ['/slo log checkout 14:00-14:10', 'we got paged at 14:04', 'cause: the disk filled up']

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
    ['my release is at 18:00, can it go out?', 'Yes, you can deploy'],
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
