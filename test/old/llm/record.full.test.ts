// What people say in a review reaches its record as they meant it, whichever way the model writes the call.

import { afterAll, describe, expect, test } from 'vitest'
import { estimateLinesTokens } from '../../../src/assistant/size.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'

const model = await serveModel()
const { bot } = await openModelBot(model.env)
afterAll(model.close)

interface Line {
  readonly kind: string
  readonly text: string
  readonly due?: string
}

/** A channel with a model, after these typed commands. */
async function channel(commands?: string) {
  const chat = openChat({}, bot)
  if (commands) await chat.say(commands)
  const record = async () => (await chat.send({ command: '/slo review' })).answer
  return {
    ...chat,
    /** Each reply of the model is a list of calls. */
    tell(message: string, ...replies: string[]) {
      model.says(...replies.map(calls))
      return chat.say(message)
    },
    record,
    lines: async (kind: string) => ((await record()).lines as Line[]).filter((line) => line.kind === kind),
  }
}

/** 20 minutes for everybody, and 20 at 40% after a gap: 28 minutes of the budget. */
const RELAPSE = '/slo set api 99.9 30d || /slo log api phases="14:00-14:20; 14:30-14:50 40%" || /slo review 1'
const minutesSpent = ({ answer }: { answer: Record<string, unknown> }): number => Number(answer.spentSeconds) / 60

describe('a message with several times', () => {
  const CALLS =
    'slo tell phases="14:02-14:22; 14:30-14:40 50%" name=api; slo note kind=cause text="a bad deploy emptied the pool"'

  test.each([
    'Down from 14:02, back at 14:22, and from 14:30 half of users failed until 14:40. Cause: a bad deploy emptied the pool.',
    'It went down at 14:02.\nWe were back at 14:22.\nAt 14:30 half of users failed.\nOver at 14:40.\nCause: a bad deploy emptied the pool',
    '14:02 down, a bad deploy emptied the pool\n14:22 back\n14:30 half of users fail again\n14:40 recovered',
    '14:02 down, 14:22 back, 14:30 down again for half of users, 14:40 back. a bad deploy emptied the pool',
  ])('counts its shares, its relapse and its cause: %j', async (message) => {
    const chat = await channel('/slo set api 99.9 30d')

    await chat.tell(message, CALLS)
    expect(model.requests).toHaveLength(1)
    expect(await chat.lines('cause')).toMatchObject([{ text: 'a bad deploy emptied the pool' }])
    await chat.say('/slo log')
    expect(await chat.spent('api')).toBe(25)
  })
})

test('a pasted timeline with shares keeps each of its lines once', async () => {
  const chat = await channel('/slo set api 99.9 30d')
  const reply = await chat.tell(
    '14:02 all requests fail\n14:10 paged\n14:22 down to 50% of requests\n14:32 recovered\nhow much is left?',
    'slo tell phases="14:02-14:22; 14:22-14:32 50%" name=api; slo note kind=timeline text=paged time=14:10',
  )

  expect(reply.text).not.toMatch(/full outage|ignored/)
  expect(await chat.lines('timeline')).toHaveLength(4)
  expect(await chat.record()).toMatchObject({ incidents: [{ seconds: 1800 }] })
})

test('each of several calls is checked for a day that it has left out', async () => {
  const chat = await channel(RELAPSE)
  // The model would get to answer in place of the question back, so its second request fails.
  model.says(calls('slo note kind=cause text="the pool was too small"; slo show name=api'), 400)
  const asked = await chat.say("the pool was too small. what's left on api without the 14 Nov outage?")
  const answered = await chat.tell(
    "we add a probe by 27 Nov. what's left on api?",
    'slo note kind=action text="add a probe" due=2026-11-27<27 Nov>; slo show name=api',
  )

  expect(asked.text).toContain("I can't tell how “14 Nov” fits in")
  expect(answered.text).not.toContain("I can't tell")
})

describe("an action's due day", () => {
  test.each([
    ['add fencing till next wednesday', 'add fencing'],
    ['freeze deploys until Monday', 'freeze deploys'],
    ['move the backup to Sunday, by Monday', 'move the backup to Sunday'],
  ])('leaves its text when it moves: %s', async (typed, text) => {
    const chat = await channel(`${RELAPSE} || /slo note action: ${typed}`)
    await chat.tell('that slips to 11 Dec', 'slo line line="action 1" due=2026-12-11<11 Dec>')

    expect(await chat.lines('action')).toMatchObject([{ text, due: '2026-12-11' }])
  })

  test.each([
    ['push it a week', '2026-11-27+7d<a week>', '2026-12-04'],
    ['give it two more weeks', '2026-11-27+2w<two more weeks>', '2026-12-11'],
    ['pull it in by 2 days', '2026-11-27-2d<2 days>', '2026-11-25'],
  ])('moves by an offset: %s', async (message, offset, due) => {
    const chat = await channel(`${RELAPSE} || /slo note action: add fencing by 27 Nov`)
    await chat.tell(message, `slo line line="action 1" due=${offset}`)

    expect(await chat.lines('action')).toMatchObject([{ due }])
    expect(model.requests).toHaveLength(1)
  })

  test('waits for a Yes if nobody gave the offset', async () => {
    const chat = await channel(`${RELAPSE} || /slo note action: add fencing by 27 Nov`)

    expect((await chat.tell('push it', 'slo line line="action 1" due=2026-11-27+9d')).labels).toContain('Yes')
    expect(await chat.lines('action')).toMatchObject([{ due: '2026-11-27' }])
  })
})

describe('a success rate', () => {
  const MESSAGE = 'rough patch from 14:00 to 14:40, our success rate was 97.5%'

  test.each(['when=14:00-14:40 share=100%-97.5%', 'phases="14:00-14:40 100%-97.5%"', 'when=14:00-14:40 share=2.5%'])(
    'gives the share that failed: %s',
    async (values) => {
      const chat = await channel('/slo set api 99.9 30d')

      expect(minutesSpent(await chat.tell(MESSAGE, `slo tell name=api ${values}`))).toBe(1)
      expect(model.requests).toHaveLength(1)
    },
  )

  test('is never counted as the share that failed', async () => {
    const chat = await channel('/slo set api 99.9 30d')
    const [wrong = '', right = ''] = ['97.5%', '100%-97.5%'].map(
      (it) => `slo tell name=api when=14:00-14:40 share=${it}`,
    )

    expect(minutesSpent(await chat.tell(MESSAGE, wrong, right))).toBe(1)
    expect((await chat.tell(`^${MESSAGE}`, wrong)).answer.type).toBe('refusal')
  })
})

describe('a what-if', () => {
  test.each([
    ['phase=2 times=2', 36],
    ['phase=2 times=3', 44],
    ['phase=2 times=2 share=100%', 48],
    ['phase=14:30-14:50 times=2', 36],
    ['another="14:30-14:50 40%"', 36],
  ])('repeats one phase: %s', async (values, minutes) => {
    const chat = await channel(RELAPSE)

    expect(minutesSpent(await chat.tell('and with the second wave 2 or 3 times?', `slo what-if ${values}`))).toBe(
      minutes,
    )
    expect(await chat.spent('api')).toBe(28)
  })

  test("doesn't give the real budget for a phase as it really went", async () => {
    const chat = await channel(RELAPSE)
    const asked = await chat.tell('and with the second wave again?', 'slo what-if phase="14:30-14:50 40%"')

    expect(minutesSpent(await chat.press(asked.tokenOf('Once more')))).toBe(36)
  })

  test.each([
    ['45 seconds', 'phases=45s', 0.75],
    ['45 seconds', 'phase=all length=45s', 0.75],
    ['30 minutes', 'phase=all length=30m', 24],
    ['30 minutes at 10%', 'phase=all length=30m share=10%', 3],
    ['an hour', 'phase=all length=1h', 36],
  ])('replaces all phases by %s: %s', async (length, values, minutes) => {
    const chat = await channel(RELAPSE)

    expect(minutesSpent(await chat.tell(`suppose we had eaten ${length}?`, `slo what-if ${values}`))).toBe(minutes)
    expect(model.requests.filter(([system]) => system?.startsWith('You turn'))).toHaveLength(1)
  })

  test('offers the whole outage for a length without a phase', async () => {
    const chat = await channel(RELAPSE)
    const asked = await chat.say('/slo what-if length=45s')

    expect(minutesSpent(await chat.press(asked.tokenOf('The whole outage')))).toBe(0.75)
  })
})

describe('an incident of two weeks ago', () => {
  const OLD = `${RELAPSE} || /slo note action: add fencing to the primary by 27 Nov || /slo note action: rotate the keys`
  const LATER = { now: FRIDAY.now.add({ hours: 14 * 24 }), conversation: { id: 'later' } }

  test('is asked about before a what-if in a new thread takes it', async () => {
    const chat = await channel(OLD)
    model.says(calls('slo what-if length="10m shorter"'))
    const asked = await chat.say('suppose it had been 10 minutes shorter?', LATER)

    expect(asked.answer).toMatchObject({ code: 'which' })
    expect(minutesSpent(await chat.press(asked.tokenOf(asked.labels[0] ?? ''), LATER))).toBe(24)
  })

  test.each([
    ['/slo what-if length="10m shorter"', '', 24],
    ['suppose #1 had been 10 minutes shorter?', 'slo what-if incident=1 length="10m shorter"', 24],
    ['suppose we lose 10 more minutes?', 'slo what-if another=10m', 38],
  ])("isn't asked about for: %s", async (message, call, minutes) => {
    const chat = await channel(OLD)
    model.says(calls(call))

    expect(minutesSpent(await chat.say(message, LATER))).toBe(minutes)
  })

  test('shows the model its open actions, which another review can then change', async () => {
    const chat = await channel(OLD)
    await chat.say('/slo log api 10:00-10:05 || /slo review 2 || /slo note action: add a probe', LATER)
    model.says(calls('slo line name=api incident=1 line="action 1" text="add fencing" due=2026-11-27+2w<two weeks>'))
    await chat.say('push the old fencing one two weeks, and it is for all nodes so trim it', LATER)

    expect(model.requests[0]?.[1]).toMatch(/api #1 action 1 \(due 2026-11-27\): add fencing.*\napi #1 action 2: rotate/)
    expect(await chat.lines('action')).toMatchObject([{ due: '2026-12-11' }, { text: 'rotate the keys' }])
    expect((await chat.say('/slo review', LATER)).answer.lines).toMatchObject([{ text: 'add a probe' }])
  })

  test("doesn't show its actions to the model in another channel", async () => {
    const chat = await channel(OLD)
    model.says(calls(''))
    await chat.say('hmm, about that fencing thing', { ...LATER, place: 'C2' })

    expect(model.requests[0]?.[1]).toContain('that fencing thing')
    expect(model.requests[0]?.[1]).not.toContain('primary')
  })
})

test('catching up sends no more than the context holds, and goes on from there', async () => {
  const chat = await channel()
  const rows = Array.from(
    { length: 200 },
    (_, at) =>
      `[${10 + Math.floor(at / 60)}:${String(at % 60).padStart(2, '0')}] Mia: ${'the queue is still growing '.repeat(4)}`,
  )
  model.reads()
  const reply = await chat.send({
    say: 'catch up',
    files: [{ name: 'chat.txt', text: rows.join('\n'), isPasted: true }],
  })

  expect(estimateLinesTokens(model.readings[0] ?? [])).toBeGreaterThan(2000)
  expect(estimateLinesTokens(model.readings[0] ?? [])).toBeLessThan(8192 - 2000)
  expect(reply.text).toContain("I'll go on from there")
})

describe('"log it"', () => {
  const STORY = 'web fell over from 14:00 to 14:20, and we promise 99.9 over 28 days'
  const TELL = 'slo tell when=14:00-14:20 service=web target=99.9 window=28d'

  test('saves the SLO that the thread has stated, and one Undo takes both back', async () => {
    const chat = await channel()
    await chat.tell(STORY, TELL)
    const reply = await chat.tell('ok, sev2, log it', 'slo log severity=SEV2')

    expect(reply.text).toContain('99.9% over 28 days')
    expect(await chat.spent('web')).toBe(20)
    await chat.press(reply.tokenOf('Undo'))
    expect((await chat.send({ command: '/slo web' })).answer.type).toBe('refusal')
    expect(await chat.record()).toMatchObject({ incidents: [{ seconds: 1200 }] })
  })
})
