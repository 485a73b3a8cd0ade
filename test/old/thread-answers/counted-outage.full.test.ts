// What `slo outage` counts and the Log button keeps is what the thread says, whatever a language model leaves out or makes up.

import { afterAll, describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { calls, openModelBot, type Script, serveModel, wrote } from '../../support/model-server.ts'
import { type FoundOutage, finds } from '../support/readings.ts'
import { remembering } from '../../support/world.ts'
import { ELSEWHERE, OUTAGE, openThread, said, when } from './thread.ts'

const model = await serveModel()
afterAll(model.close)

const PHASES = '14:05-14:41 33%'
const COUNT = `phases="${PHASES}"`
const result = () => model.requests[2]?.at(-1) ?? ''

async function open(lines = OUTAGE, ...commands: string[]) {
  model.reads()
  const env = { ...model.env, NINES_MODEL_CONTEXT: '32000' }
  const chat = await openThread(lines, (await openModelBot(env, {}, { ...remembering(), overhears: true })).bot)
  for (const typed of commands) await chat.say(`/slo ${typed}`, ELSEWHERE)
  function ask(call: string, ...rounds: Script[]) {
    model.says(calls(call), ...rounds)
    return chat.say('what did that cost us?')
  }
  const count = (values = COUNT) => ask('slo ask', calls(`slo outage ${values}`), wrote('Words.'))
  /** The talk is read again if it has changed, and then the model finds this outage. */
  function read(outage: FoundOutage | string = PHASES) {
    model.reads(finds({ outages: [outage] }))
    return ask('slo measure what=cost', wrote('Words.'))
  }
  function pressFirst({ labels, tokenOf }: Awaited<ReturnType<typeof count>>) {
    model.reads()
    return chat.press(tokenOf(labels[0] ?? ''))
  }
  const keep = async (outage?: FoundOutage | string) => pressFirst(await read(outage))
  const tell = (more: string) => chat.thread.messages.push(...said(more))
  return { ...chat, ask, count, read, pressFirst, keep, tell }
}

describe('a time without a day', () => {
  test.each([
    '09:00 Ana the deploy is at 14:05\n14:45 Raj down from 14:05 to 14:41',
    '15:00 Raj we were down yesterday from 14:05 to 14:41',
  ])("isn't put on a day if the thread fits another: %s", async (lines) => {
    const { answer } = await (await open(lines)).count('phases="14:05-14:41 100%"')

    expect([answer.spentSeconds, result()]).toEqual([undefined, expect.stringContaining('Give its date')])
  })

  test('is on the day of the zone that it names', async () => {
    await (await open('00:55 Raj down 23:05 to 23:41 UTC')).count('phases="100% 23:05-23:41 UTC"')

    expect(result()).toMatch(/Counted:.*00:05.*00:41/)
  })
})

describe('a date', () => {
  const LATER = Temporal.Instant.from('2026-11-23T16:00:00Z')
  async function countLater(date: string, more = '') {
    const chat = await open('14:45 Raj down from 14:05 to 14:41, a third of charges')
    const now = LATER.epochMilliseconds
    chat.thread.messages.push({ author: 'Ana', text: more || 'back to this', at: now - 60_000 })
    model.says(calls('slo ask'), calls(`slo outage phases="${date} 14:05-14:41 33%"`), wrote('Words.'))
    await chat.say('what did that cost us?', { now: LATER, recent: async () => ({ messages: chat.thread.messages }) })
    return result()
  }

  test.each(['2026-11-19', '2026-11-21', '2026-11-23'])("isn't backed by a time of another day: %s", async (date) => {
    expect(await countLater(date)).toContain(`nobody has given the date ${date}`)
  })

  test.each([
    ['2026-11-20', ''],
    ['2026-11-20', 'so it was 14:05 to 14:41'],
    ['2026-11-19', 'that was on Thursday'],
    ['2026-11-19', 'that was 4 days ago'],
    ['2026-11-19', 'that was last week'],
  ])('%s is backed by the thread: “%s”', async (date, more) => {
    expect(await countLater(date, more)).toContain('Counted:')
  })
})

describe("a target that isn't saved", () => {
  const TOLD = `${OUTAGE}\n14:50 Ana @nines search promises 99.95 a week`

  test.each([
    ['target=99', '99%'],
    ['target=99.95 window=28d', '28d'],
  ])('has to be one that somebody gave: %s', async (values, invented) => {
    await (await open(TOLD)).count(`${COUNT} name=search ${values}`)

    expect(result()).toContain(`nobody has given ${invented}`)
  })

  test('may be in words, which back no other target', async () => {
    const chat = await open(`${OUTAGE}\n14:50 Ana @nines search promises four nines each calendar month`)

    await chat.count(`${COUNT} name=search target=99.5`)
    expect(result()).toContain('nobody has given 99.5%')
    await chat.count(`${COUNT} name=search target=99.99 window="calendar month"`)
    expect(result()).not.toContain('nobody has given')
  })

  test('is on the button, and a corrected window counts', async () => {
    const chat = await open(TOLD, 'set billing 99')
    const reply = await chat.read({ phases: PHASES, slo: 'search', target: '99.95', window: '7d' })
    expect(reply.labels[0]).toBe('Log 14:05–14:41, 33.3% (99.95% over 7d)')

    await chat.pressFirst(reply)
    chat.tell('15:00 Ana sorry, over 28 days')
    await chat.count(`${COUNT} target=99.95 window=28d`)
    expect(result()).toContain('99.95% over 28 days')
  })
})

describe('with several SLOs', () => {
  test('the button names the one that was counted, whose own target needs no backing', async () => {
    const { labels } = await (await open(OUTAGE, 'set search 99.5')).read({
      phases: PHASES,
      slo: 'search',
      target: '99.5',
    })

    expect(labels[0]).toBe('Log 14:05–14:41, 33.3% on search')
  })

  test('an outage that was kept without one can be put on one', async () => {
    const chat = await open(OUTAGE, 'set search 99.5')
    await chat.keep({ phases: PHASES, slo: '?' })
    chat.tell('15:00 Ana that was search')
    const reply = await chat.read({ phases: PHASES, slo: 'search' })
    expect(reply.labels[0]).toBe('Log 14:05–14:41, 33.3% on search')

    expect((await chat.pressFirst(reply)).text).toContain('Logged #1 on search')
    expect(await chat.spent('search')).toBeCloseTo(12)
  })

  test("a second service's logged outage isn't said to have cost nothing", async () => {
    const chat = await open(OUTAGE, 'set search 99.5', 'log search 14:05-14:41')
    await chat.keep()
    await chat.count(`${COUNT} name=search`)

    expect(result()).toContain('#1 on search already has that time')
  })
})

describe('the cost', () => {
  test.each([
    ['log checkout 36m', COUNT, 720],
    ['log checkout 36m', 'phases="36m"', 2160],
    ['log checkout 14:05-14:41', 'phases="36m"', 2160],
    ['log checkout 14:02-14:41', `${COUNT} target=99.9`, 720],
  ])('counts a logged outage once: %s, then %s', async (logged, values, spent) => {
    const { answer } = await (await open(`${OUTAGE}\n14:50 Ana 36 minutes in all`, logged)).count(values)

    expect(answer.spentSeconds).toBe(spent)
  })

  test("takes no share for a relapse from the phase before, and says that it's the most", async () => {
    const chat = await open()
    await chat.keep()
    chat.tell('15:25 Raj down again from 15:05 until now')
    const reply = await chat.read(`${PHASES}; 15:05-15:25`)
    await chat.pressFirst(reply)
    const fields = { spentSeconds: 1920, upperBound: true }

    expect(reply.labels[0]).toBe('Update…')
    expect([reply.answer, (await chat.read(`${PHASES}; 15:05-15:25`)).answer]).toMatchObject([fields, fields])
  })

  test('of a running outage whose end is unknown is the most that it can be', async () => {
    const chat = await open()
    await chat.keep('14:05-running 33%')
    await chat.count('phases="14:05-? 33%"')

    expect(result()).toContain('as if it were still down')
    expect(result()).not.toContain('no cost yet')
  })

  test("in a month that is over says nothing of today's budget coming back", async () => {
    const chat = await open(
      '10:00 Raj down on 28 Oct from 10:00 to 11:00',
      'set name=billing target=99.9 window="calendar month"',
    )
    await chat.count('phases="2026-10-28 10:00-11:00 100%" name=billing')

    expect(result()).toContain('October')
    expect(result()).not.toContain('whole budget')
  })

  test('is read without the model if that counts it and then writes nothing', async () => {
    const chat = await open()
    model.reads(finds({ outages: [PHASES] }))
    const { text } = await chat.ask('slo ask', calls(`slo outage ${COUNT}`), wrote(''))

    expect(text).toContain('14:05')
  })
})

test.each(['managers', 'postmortem'])('an empty draft for %s comes from the thread without the model', async (name) => {
  const chat = await open()
  model.reads(finds({ outages: [PHASES] }))
  const { text } = await chat.ask(`slo write for=${name}`, wrote(''))

  expect(text).toContain('14:05')
})

const PLANNED = { phases: '14:05-14:41 100%', state: 'planned' }

describe('Keep', () => {
  test.each([
    [PLANNED, PHASES, 720, 'Update to 14:05–14:41, 33.3%'],
    ['14:05-14:41 100%', PLANNED, 0, 'Update to 14:05–14:41, 100%, planned'],
  ])(
    'takes the same times for the same outage if only their being planned changes: %j, then %j',
    async (first, then, spent, label) => {
      const chat = await open()
      await chat.keep(first)
      chat.tell('15:00 Ana I was wrong about the maintenance window')
      const reply = await chat.read(then)
      await chat.pressFirst(reply)

      expect([reply.answer.spentSeconds, reply.labels[0]]).toEqual([spent, label])
      expect(await chat.record()).toMatchObject({ incidents: [{}] })
      expect((await chat.send({ call: sloCall('measure', { what: 'cost' }) })).answer.spentSeconds).toBe(spent)
    },
  )

  test('stores planned work as planned', async () => {
    const chat = await open()
    const reply = await chat.read(PLANNED)
    await chat.pressFirst(reply)

    expect(reply.labels[0]).toBe('Log 14:05–14:41, 100%, planned')
    expect(await chat.record()).toMatchObject({ incidents: [{ planned: true }] })
  })

  test("doesn't store an outage as running once the thread has long gone on", async () => {
    const chat = await open('14:09 Raj down since 14:05\n14:41 Raj back')
    model.reads(finds({ outages: ['14:05-running 100%'] }))
    model.says(calls('slo ask'), wrote('Words.'))
    const token = (await chat.askAt('14:10', 'so what about that?')).tokenOf('Log since 14:05, 100%')

    expect((await chat.pressAt('16:30', token)).text).toContain('Ask me again')
    expect((await chat.say('/slo deploy', { ...ELSEWHERE, ...when('16:31') })).answer.spentSeconds).toBe(0)
  })

  test('is offered again once it is undone', async () => {
    const chat = await open()
    await chat.press((await chat.keep()).tokenOf('Undo'))

    expect((await chat.read()).labels[0]).toBe('Log 14:05–14:41, 33.3%')
  })

  test('stays undone if it was an update', async () => {
    const chat = await open()
    await chat.say('/slo log checkout 14:02-14:41', { ...ELSEWHERE, ...when('14:42') })
    await chat.press((await chat.keep()).tokenOf('Undo'))
    const { answer, labels } = await chat.read()

    expect([answer.spentSeconds, labels.join()]).toEqual([2340, expect.not.stringMatching(/Log|Update/)])
  })

  test('and then Change corrects the outage, and adds no second phase', async () => {
    const chat = await open()
    const reply = await chat.read()
    await chat.pressFirst(reply)
    await chat.change(reply, { phases: '13:05-13:41 33%' })

    expect(await chat.record()).toMatchObject({ incidents: [{ seconds: 2160 }], budget: { spentSeconds: 712.8 } })
  })
})
