// Without a model, Nines leads a review: it asks for what's missing, one thing at a time, and assumes no day.
// @module-tag guessing

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam, type Who } from '../../support/team.ts'

/** A thread in a channel with one SLO. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread() {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string, who?: Who) => team.send({ say }, { thread: 't', ...who })
  async function tellAll(...messages: string[]) {
    const replies = []
    for (const message of messages) replies.push(await tell(message))
    return replies.at(-1) as Awaited<ReturnType<typeof tell>>
  }
  async function record() {
    const { incidents = [], lines = [] } = (await team.say('/slo review card', { thread: 't' })).answer
    const ofKind = (kind: string) => lines.filter((line: { kind: string }) => line.kind === kind)
    const texts = (kind: string): string[] => ofKind(kind).map(({ text }: { text: string }) => text)
    return { incidents, outage: incidents[0], causes: texts('cause'), fixes: texts('fix'), actions: ofKind('action') }
  }
  return { ...team, tell, tellAll, record }
}

const labels = ({ buttons }: { buttons: readonly { label: string }[] }) => buttons.map(({ label }) => label)
const OUTAGE = 'wallet was down yesterday 14:00-14:30 for 40% of users'

describe('the questions', () => {
  test('come one at a time, each with Skip and the form, and end with the record', async () => {
    const team = await openThread()
    const turns = [
      ['time to do the retro', 'Which day'],
      ['tuesday', 'From when to when'],
      ['14:10 till about 14:55', 'What share'],
      ['roughly a quarter of users', 'What caused it?'],
      ['dns', 'What fixed it?'],
      ['we changed the record back', 'notice it?'],
      ['ten minutes in', 'follow-up actions'],
      ['more tests', 'Who takes “more tests”, and by when?'],
      ['Lee', 'By when'],
    ] as const
    for (const [message, question] of turns) {
      const reply = await team.tell(message)
      expect(reply.text).toContain(question)
      expect(reply.text.match(/\?/g)).toHaveLength(1)
      expect(labels(reply)).toContain('Skip')
      expect(labels(reply).includes('Fill in the rest')).toBe(message !== turns[0][0])
    }
    const last = await team.tell('end of next week')

    expect(last.text).toMatch(
      /45 minutes, 4 May 14:10 UTC, 25% of users\nNoticed: 4 May 14:20 UTC\nCause: dns\nFix: we changed/,
    )
    expect(last.text).toContain('Actions: more tests (Lee, due Fri 14 May)')
    expect((await team.press(last, 'Log it')).text).toMatch(/^Logged #1/)
  })

  test('leave out what the first message has said', async () => {
    const team = await openThread()
    const reply = await team.tell(
      'wallet was broken yesterday afternoon, 2:10 till 2:55, about a third of payments failing. bad config push. we rolled it back',
    )

    expect(reply.text).toContain('notice it?')
    expect(await team.record()).toMatchObject({
      outage: { from: '2027-05-05T14:10:00Z', seconds: 2700 },
      causes: ['bad config push'],
      fixes: ['we rolled it back'],
    })
  })

  test('offer a note of the thread as the answer', async () => {
    const team = await openThread()
    const asked = await team.tellAll(
      '/slo log wallet yesterday 14:00-14:30',
      'note: the disk filled up',
      "let's do the retro",
    )

    expect(asked.text).toContain('What caused it? Is it “the disk filled up”?')
    expect((await team.press(asked, 'Yes')).text).toContain('What fixed it?')
    expect((await team.record()).causes).toEqual(['the disk filled up'])
  })

  test('ask whether "down" meant everybody', async () => {
    const team = await openThread()
    expect((await team.tell('wallet was down yesterday 14:00-14:30')).text).toContain('Did all requests fail')
    await team.tell('no, only about 30%')

    expect((await team.record()).outage).toMatchObject({ share: 0.3 })
  })

  test('wait while the outage is running', async () => {
    const team = await openThread()

    expect(labels(await team.tell('wallet is down'))).not.toContain('Skip')
    await team.wait(10)
    expect(labels(await team.tell('the pool is exhausted'))).not.toContain('Skip')
    expect(labels(await team.tell('wallet is back'))).toContain('Skip')
  })

  test('stop once they have been ignored twice, until somebody presses Go on', async () => {
    const team = await openThread()
    expect((await team.tellAll(OUTAGE, 'what is a circuit breaker?')).text).toMatch(
      /Circuit breaker.*What caused it\?/s,
    )
    const stopped = await team.tell('what did it cost?')

    expect(stopped.text).toContain("I'll stop asking")
    expect((await team.tell('the disk filled up')).text).not.toContain('?')
    expect((await team.press(stopped, 'Go on')).text).toContain('What fixed it?')
  })

  test.each(['can we do a postmortem', 'I need to do an incident review'])('begin after "%s"', async (words) => {
    const team = await openThread()

    expect(labels(await team.tell(words))).toContain('Skip')
  })

  test.each(['we had an outage', "I've been asked to put together the review of Friday's wallet outage"])(
    'begin after a Yes to "%s"',
    async (words) => {
      const team = await openThread()

      expect(labels(await team.press(await team.tell(words), 'Yes'))).toContain('Skip')
    },
  )

  test.each(['what is a postmortem?', 'wallet deploy went fine yesterday', 'I need to review the PR for wallet'])(
    'don\'t begin after "%s"',
    async (words) => {
      const team = await openThread()

      expect(labels(await team.tell(words))).not.toContain('Skip')
    },
  )

  test("don't follow a typed command", async () => {
    const team = await openThread()

    expect(labels(await team.tell('/slo log wallet yesterday 14:00-14:30'))).not.toContain('Skip')
  })
})

describe('an answer', () => {
  test.each(["don't know", 'no idea', 'skip', 'not sure, I need to look at the logs'])(
    '"%s" skips',
    async (words) => {
      const team = await openThread()

      expect((await team.tellAll(OUTAGE, words)).text).toContain('What fixed it?')
      expect((await team.record()).causes).toEqual([])
    },
  )

  test('may have a question beside it', async () => {
    const team = await openThread()
    const reply = await team.tellAll('wallet had errors yesterday 14:00-14:30', 'about half. what did that cost us?')

    expect(reply.text).toMatch(/15 of 43.*What caused it\?/s)
  })

  test("that is something else isn't taken for the cause", async () => {
    const team = await openThread()
    const reply = await team.tellAll(OUTAGE, 'Tom will add an alert by Friday', 'hang on, let me check')

    expect(reply.text).toContain('What caused it?')
    expect(await team.record()).toMatchObject({ causes: [], actions: [{ owner: 'Tom', due: '2027-05-07' }] })
  })

  test.each(['eli5 thundering herd', 'gotta head out now, bye all', 'hmm', 'hi Nines'])(
    '"%s" is no cause',
    async (words) => {
      const team = await openThread()
      await team.tellAll(OUTAGE, words)

      expect((await team.record()).causes).toEqual([])
    },
  )

  test('"stop asking" ends the questions', async () => {
    const team = await openThread()

    expect((await team.tellAll(OUTAGE, 'stop asking')).text).toBe("OK, I'll stop asking.")
    expect(labels(await team.tell('the disk filled up'))).not.toContain('Skip')
  })

  test('with two times for one is asked again', async () => {
    const team = await openThread()

    expect((await team.tellAll('wallet had a problem yesterday', 'yes', '14:00 or 14:10')).text).toContain(
      'From when to when',
    )
  })

  test('never swallows new trouble', async () => {
    const team = await openThread()
    await team.tellAll(OUTAGE, 'wallet is down again for everybody')

    expect((await team.record()).causes).toEqual([])
    expect((await team.gate('wallet')).mayDeploy).not.toBe(true)
  })

  test('that corrects the day moves the outage and its detection', async () => {
    const team = await openThread()
    const reply = await team.tellAll(`${OUTAGE}, paged at 14:05`, 'no wait, it was Tuesday')

    expect(reply.text).toContain('What caused it?')
    expect(await team.record()).toMatchObject({
      outage: { from: '2027-05-04T14:00:00Z', detected: '2027-05-04T14:05:00Z' },
      causes: [],
    })
  })

  test("that corrects the start isn't taken for the end", async () => {
    const team = await openThread()
    const asked = await team.tellAll('wallet had a problem yesterday', 'yes', 'started 14:05', 'actually 14:10')

    expect(asked.text).toContain('start 14:05 → 14:10?')
    expect((await team.press(asked, 'Yes')).text).toContain('When was it over?')
  })

  test("that takes back the cause isn't the fix", async () => {
    const team = await openThread()
    await team.tellAll(OUTAGE, 'a bad deploy', "hmm actually it wasn't the deploy, it was a config change")

    expect((await team.record()).fixes).toEqual([])
  })

  test("with a count isn't a time of day", async () => {
    const team = await openThread()
    await team.tellAll(OUTAGE, 'dns', 'rolled back', 'support has about 2,300 tickets')

    expect((await team.record()).outage.detected).toBeUndefined()
  })

  test('may hand out several actions at once', async () => {
    const team = await openThread()
    await team.tellAll(
      OUTAGE,
      'dns',
      'rolled back',
      '14:05',
      'canary deploys, better smoke tests, and a rollback runbook',
    )
    await team.tell("Tom takes the canary, Ana the smoke tests and I'll do the runbook, all by Friday")

    expect((await team.record()).actions).toMatchObject([
      { owner: 'Tom', due: '2027-05-07' },
      { owner: 'Ana', due: '2027-05-07' },
      { owner: expect.stringContaining('ia'), due: '2027-05-07' },
    ])
  })

  test('that names the old owner too gives it to the new one', async () => {
    const team = await openThread()
    await team.tellAll(
      OUTAGE,
      'dns',
      'rolled back',
      '14:05',
      'Kim will add a check',
      'Friday',
      'actually Lee, not Kim',
    )

    expect((await team.record()).actions).toMatchObject([{ owner: 'Lee', due: '2027-05-07' }])
  })

  test('without a number is asked for one', async () => {
    const team = await openThread()
    const reply = await team.tellAll('wallet had errors yesterday 14:00-14:30', 'most of them')

    expect(reply.text).toMatch(/one number.*What share/s)
  })

  test.each([OUTAGE, '/slo log wallet yesterday 14:00-14:30'])(
    'that made it worse is no fix, after "%s"',
    async (first) => {
      const team = await openThread()
      await team.tellAll(first, 'cause: a slow query', 'we raised the pool to 200. sadly that only made it slower')

      expect((await team.record()).fixes).toEqual([])
    },
  )

  test("of a guest waits for a member's Yes", async () => {
    const team = await openThread()
    await team.tell('wallet had errors yesterday 14:00-14:30')
    await team.tell('10%', GUEST)
    await team.tell('the disk filled up', GUEST)
    const { outage, causes } = await team.record()

    expect(outage.share).not.toBe(0.1)
    expect(causes).toEqual([])
  })
})

describe('a day', () => {
  test('is asked for if times come without one', async () => {
    const team = await openThread()
    const asked = await team.tell('wallet was down 09:00-09:30 for everybody')

    expect(labels(asked).slice(0, 2)).toEqual(['Today', 'Yesterday'])
    expect((await team.press(asked, 'Yesterday')).text).toContain('What caused it?')
    expect((await team.record()).outage).toMatchObject({ from: '2027-05-05T09:00:00Z' })
  })

  test('that was skipped is marked in the record', async () => {
    const team = await openThread()
    const last = await team.tellAll('wallet was down 09:00-09:30 for everybody', ...Array(5).fill('skip'))

    expect(last.text).toContain('Nobody has confirmed its day.')
  })

  test("isn't asked for if the outage has only just ended", async () => {
    const team = await openThread()

    expect((await team.tell('wallet was down 16:20-16:50 for everybody')).text).toContain('What caused it?')
  })

  test('of the review goes for its times', async () => {
    const team = await openThread()
    await team.tellAll("let's look at the incident from Monday", 'wallet went down at 13:02', '13:40')

    expect((await team.record()).incidents).toMatchObject([{ from: '2027-05-03T13:02:00Z', seconds: 38 * 60 }])
  })

  test('that the thread has named is offered first', async () => {
    const team = await openThread()
    const asked = await team.tellAll('what happened on Monday?', 'wallet went down at 13:02')

    expect(labels(asked).slice(0, 2)).toEqual(['Mon 3 May', 'Today'])
  })

  test("is asked for if it isn't that time yet", async () => {
    const team = await openThread()

    expect((await team.tell('wallet went down at 18:00')).text).toContain('Which day')
  })

  test.each([
    'we need to take wallet down for an hour on Sunday, do we have the budget?',
    'wallet down 18:00-18:30 today',
    'wallet goes down at 19:00 for 20 minutes',
    'wallet outage on 20 May 10:00-11:00',
  ])('that is still to come is a what-if: %s', async (words) => {
    const team = await openThread()

    expect((await team.tell(words)).text).toContain('As a what-if')
    expect((await team.say('/slo')).answer).toMatchObject({ slos: [{ count: 0, spentSeconds: 0 }] })
  })
})

describe('a first report', () => {
  test('uses every time that it has, and asks for am or pm', async () => {
    const team = await openThread()
    await team.wait(4 * 60)
    await team.tell('the push went out at 4:10, wallet broke five minutes after that and was back at 5')
    await team.press(await team.tell('yesterday'), '16:15')

    expect((await team.record()).outage).toMatchObject({ from: '2027-05-05T16:15:00Z', seconds: 45 * 60 })
  })

  test.each([
    ['wallet was down Monday 14:00-14:30, or was it Tuesday', 'Which day'],
    ['wallet was down yesterday 14:00-14:30, or maybe until 14:45', 'When'],
    ['wallet was down yesterday 14:00-14:30, 20% of requests, maybe 40%', 'What share'],
  ])('asks about a value that it leaves unused: %s', async (words, question) => {
    const team = await openThread()

    expect((await team.tell(words)).text).toContain(question)
  })

  test('takes the share below a pasted timeline, and offers one from within it', async () => {
    const team = await openThread()
    const timeline = (words: string) => `yesterday\n14:05 errors start${words}\n14:10 paged\n14:35 recovered`
    await team.tell(`${timeline('')}\nroughly a quarter of users were hit`)
    const other = await team.tell(timeline(' for a quarter of users').replace('yesterday', 'Monday'), { thread: 'u' })

    expect((await team.record()).outage).toMatchObject({ share: 0.25 })
    expect(labels(other)[0]).toBe('25%')
  })
})

test("an older outage that's logged in passing doesn't take over the thread", async () => {
  const team = await openThread()
  await team.tellAll(OUTAGE, '/slo log wallet 2 April 10:00-10:20')

  expect((await team.tell('cause: the disk filled up')).text).toContain('Added #1, cause 1')
})
