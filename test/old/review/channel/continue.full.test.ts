// One incident is one record, however many of a channel's threads tell of it.

import fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import { openChat } from '../../../support/channel.ts'
import { ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const at = (time: string) => Temporal.Instant.from(`2026-12-${time}:00Z`)
const [LIVE, NEXT_DAY] = ['10T16:00', '11T16:00']

async function open(store?: StoreConfig, options = {}) {
  const parts = remembering(store && { store })
  onTestFinished(parts.close)
  const chat = openChat({ workspace: 'W1', zone: async () => 'UTC' }, await openBot({ ...parts, ...options }))
  const thread = (id: string, time = NEXT_DAY, more = {}) => {
    const asker = { conversation: { id }, now: at(time), ...more }
    return {
      say: (text: string) => chat.send({ say: text }, asker),
      call: (call: ReturnType<typeof sloCall>) => chat.send({ call }, asker),
      press: (on: { tokenOf(label: string): string }, label: string) =>
        chat.send({ press: on.tokenOf(label), on: 'public' }, asker),
    }
  }
  await thread('setup', '01T09:00').say('/slo set checkout 99.9 30d')
  let asked = 0
  const verdict = () => thread(`verdict ${asked++}`).say('can we deploy?')
  return { thread, verdict, spent: async () => Number((await verdict()).answer.spentSeconds) / 60 }
}

const REPORT = 'checkout was down today 14:02-14:27'
const AGAIN = 'checkout was down yesterday 14:02-14:27'
const RELAPSE = 'it went down again 17:00-17:05'

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('a second thread shares the lines, corrects the outage, and sees it logged', async () => {
    const { thread, spent } = await open(await fresh())
    const [live, retro] = [thread('live', LIVE), thread('retro')]
    await live.say(REPORT)
    await live.say('cause: a bad deploy')

    expect((await retro.say('checkout was down yesterday 14:00-14:30')).text).toContain('25 → 30 minutes')
    await retro.say('lesson: canary first')
    expect(await spent()).toBe(30)

    expect((await thread('live').say('log it')).text).toContain('Logged #1 on checkout: 30 minutes')
    const { answer } = await retro.say('/slo postmortem')
    expect(answer.markdown).toMatch(/#1.*a bad deploy.*canary first/s)
    expect(await spent()).toBe(30)
  })

  test('two threads of one review can change it at once', async () => {
    const { thread } = await open(await fresh())
    await thread('live', LIVE).say(REPORT)
    await thread('retro').say(AGAIN)
    await Promise.all([thread('live').say('/slo edit end=14:42'), thread('retro').say('/slo edit share=50%')])

    expect((await thread('retro').say('what did it cost?')).answer.spentSeconds).toBe(20 * 60)
  })

  test.each([REPORT, '/slo log checkout today 14:02-14:27'])(
    'after “%s”, deleting leaves nothing but Undo',
    async (first) => {
      const { thread, spent } = await open(await fresh())
      const [live, other] = [thread('live', LIVE), thread('other')]
      for (const line of [first, 'cause: Ben dropped the orders table', 'action: restore it by tomorrow'])
        await live.say(line)
      const shown = async () =>
        (await Promise.all(['list incidents', '/slo actions', '/slo similar orders table'].map(other.say)))
          .map(({ text }) => text)
          .join()
      expect(await shown()).toMatch(/restore it.*Ben dropped/s)

      expect((await live.say('delete this review')).text).toContain('with its 1 outage and 2 lines?')
      const deleted = await live.say('yes')
      expect(await shown()).toMatch(/^(?!.*(?:restore it|Ben dropped))No incidents/s)
      expect(await spent()).toBe(0)

      await live.press(deleted, 'Undo')
      expect(await shown()).toMatch(/restore it.*Ben dropped/s)
      expect(await spent()).toBe(25)
    },
  )
})

describe('a correction of a logged incident', () => {
  test.each([
    ['checkout was down yesterday 14:02-14:12', 'End 14:27 → 14:12', 10],
    ['checkout was down yesterday 14:02-14:27 for 20% of users', '100% → 20%', 5],
  ])('“%s” waits for a yes', async (report, change, minutes) => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say('/slo log checkout today 14:02-14:27')

    expect((await thread('retro').say(report)).text).toContain(change)
    expect(await spent()).toBe(25)
    await thread('retro').say('yes')
    expect(await spent()).toBe(minutes)
  })

  test('ends one that was left running, which a verdict names until then', async () => {
    const { thread, verdict, spent } = await open()
    await thread('live', '10T14:03').say('checkout is down')
    const running = await verdict()
    expect(running.text).toContain('#1 on checkout is still running, since yesterday 14:03')
    expect((await thread('any').press(running, "It's over")).answer.type).toBe('incident-form')

    await thread('retro').press(await thread('retro').say(AGAIN), 'Yes')
    expect(await spent()).toBe(25)
  })
})

describe('two outages', () => {
  test('count as two if their times are apart', async () => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('other').say('checkout was down yesterday 14:30-14:40')
    expect(await spent()).toBe(35)
  })

  test('count as two after Different incident, which takes back what the report changed', async () => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say('checkout was down today 14:02-14:27')
    const other = thread('other')
    await other.say('cause: the cache fell over')
    const joined = await other.say('checkout was down yesterday 14:20-14:30')
    expect(await spent()).toBe(10)

    await other.press(joined, 'Different incident')
    expect(await spent()).toBe(28)
    expect((await other.say('/slo review cause')).text).toContain('the cache fell over')
    expect((await thread('live').say('/slo review cause')).text).toContain('No cause is recorded')
  })

  test('that only share their times of day count once, and the verdict says what else it could be', async () => {
    const { thread, verdict, spent } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('retro').say('14:02 checkout is down\n14:10 paged\n14:27 recovered')

    const asked = await verdict()
    expect(asked.text).toMatch(/^That depends.*18 minutes left.*if it's another one, checkout is over budget by 7/s)
    await thread('any').press(asked, 'Different incident')
    expect(await spent()).toBe(50)
  })

  test("Different incident under a verdict gives the report's thread its own review back", async () => {
    const { thread, verdict } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('retro').say('14:02 checkout is down\n14:10 paged Mia\n14:27 recovered')
    await thread('any').press(await verdict(), 'Different incident')

    expect((await thread('retro').say('/slo postmortem')).answer.markdown).toMatch(/On 11 December.*paged Mia/s)
    expect((await thread('live').say('/slo postmortem')).answer.markdown).toMatch(/^(?!.*Mia).*On 10 December/s)
  })

  test('a length that an assumed match has replaced is still named in a verdict that it would turn', async () => {
    const { thread, verdict, spent } = await open()
    await thread('live', LIVE).say('checkout was down for 30 minutes today because the disk filled up')
    await thread('retro').say('checkout was down yesterday 17:10-17:30')

    const asked = await verdict()
    expect(asked.text).toMatch(/^That depends.*20 spent.*if it's another one, checkout is over budget by 7/s)
    await thread('any').press(asked, 'Different incident')
    expect(await spent()).toBe(50)
  })

  test.each([
    ['Same outage', 25],
    ['Different incident', 55],
  ])(
    'a length that was taken for a logged outage is named in a verdict that it would turn: %s',
    async (label, minutes) => {
      const { thread, verdict, spent } = await open()
      await thread('live', LIVE).say('/slo log checkout today 14:02-14:27')
      expect((await thread('retro').say('checkout was down for 30 minutes yesterday')).text).toContain(
        "I assume that's #1",
      )

      const asked = await verdict()
      expect(asked.text).toMatch(/^That depends.*25 spent.*if it's another one, checkout is over budget by 12/s)
      await thread('any').press(asked, label)
      expect([(await verdict()).text.startsWith('Yes'), await spent()]).toEqual([minutes < 43, minutes])
    },
  )

  test("a far greater length isn't taken for that day's outage", async () => {
    const { thread, verdict } = await open()
    await thread('live', LIVE).say('/slo log checkout today 14:02-14:12')

    expect((await thread('retro').say('checkout was down for 4 hours yesterday')).text).toMatch(/^Over budget by 207/)
    expect((await verdict()).text).toMatch(/^That depends/)
  })

  test.each([
    [REPORT, 'lesson: canary first', true],
    ['/slo log checkout today 14:02-14:27', 'yes', true],
    [REPORT, 'what did it cost?', false],
  ])('after “%s” and “%s”, Different incident says whether something stays behind', async (first, next, stays) => {
    const { thread } = await open()
    await thread('live', LIVE).say(first)
    const joined = await thread('retro').say('checkout was down yesterday 14:00-14:40')
    await thread('retro').say(next)

    const { text } = await thread('retro').press(joined, 'Different incident')
    expect(text).toContain('a separate incident')
    expect(text.includes('The other review has changed since')).toBe(stays)
  })

  test('one between the phases of another is its own', async () => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('live', '10T18:00').say(RELAPSE)
    await thread('other').say('checkout was down yesterday 15:30-16:00')
    expect(await spent()).toBe(60)
  })

  test("a few minutes in the middle of a long one don't replace it", async () => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say('checkout was down today 13:00-14:30 for 10% of users')
    await thread('other').say('checkout was down yesterday 14:10-14:15')
    expect(await spent()).toBe(5 + 8.5)
  })

  test('Same outage settles that for good', async () => {
    const { thread, verdict } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('retro').say('14:02 checkout is down\n14:10 paged\n14:27 recovered')
    await thread('any').press(await verdict(), 'Same outage')

    expect((await verdict()).text).toMatch(/^Yes.*18 (of 43 )?minutes left/)
  })

  test('a typed command logs what it is told', async () => {
    const { thread } = await open()
    await thread('live', LIVE).say('/slo log checkout today 14:02-14:27')
    expect((await thread('other').say('/slo log checkout yesterday 10m')).text).toContain('Logged #2')
  })
})

test('a length and a command that logs its day later count once', async () => {
  const { thread, verdict } = await open()
  await thread('retro').call(sloCall('facts', { name: 'checkout', day: '2026-12-10', length: '30m', share: '100%' }))
  await thread('other').say('/slo log checkout yesterday 14:02-14:27')

  expect((await verdict()).text).toMatch(/25 spent.*I took a report \(U1, checkout, 30 minutes, yesterday\)/s)
})

test.each(['17:00-17:08', '14:02-14:27 for 50% of users'])(
  'a report of %s leaves the phases of an outage alone, and says so',
  async (report) => {
    const { thread, spent } = await open()
    await thread('live', LIVE).say(REPORT)
    await thread('live', '10T18:00').say(RELAPSE)

    expect((await thread('retro').say(`checkout was down yesterday ${report}`)).text).toContain('I kept those figures')
    expect(await spent()).toBe(30)
  },
)

test('a report without a share keeps the known one, and says so', async () => {
  const { thread } = await open()
  await thread('live', LIVE).say(`${REPORT} for 20% of users`)
  expect((await thread('retro').say(AGAIN)).text).toMatch(/^That's the outage from another thread.*20%.*I kept those/s)
})

test('a timeline without a day moves to the day of the outage that it continues', async () => {
  const { thread } = await open()
  await thread('live', LIVE).say(REPORT)
  await thread('retro').say('14:02 checkout is down\n14:10 paged\n14:27 recovered')

  expect((await thread('retro').say('/slo postmortem')).answer.markdown).toMatch(/^(?!.*11 Dec).*14:10: paged/s)
})

describe('Keep this review', () => {
  async function keep(thread: Awaited<ReturnType<typeof open>>['thread']) {
    const lines = ['checkout was down from 14:00 today', 'it was back at 14:30', 'the root cause was an expired cert']
    const messages = lines.map((text, nth) => ({ at: at(`10T15:5${nth}`).epochMilliseconds, author: 'Raj', text }))
    const heard = thread('heard', LIVE, { parent: async () => messages[0], recent: async () => ({ messages }) })
    await heard.say('what did that cost us?')
    return heard.say('keep this review')
  }

  test('counts in other threads', async () => {
    const { thread, spent } = await open(undefined, { readsThreads: true, overhears: true })
    await keep(thread)
    expect(await spent()).toBe(30)
  })

  test('continues the incident of another thread', async () => {
    const { thread, spent } = await open(undefined, { readsThreads: true, overhears: true })
    await thread('live', LIVE).say(REPORT)
    expect((await keep(thread)).text).toContain('25 → 30 minutes')
    expect((await thread('live').say('/slo review cause')).text).toContain('an expired cert')
    expect(await spent()).toBe(30)
  })
})

test.each(['live', 'retro'])('starting over in the %s thread leaves the review to the other', async (id) => {
  const { thread, spent } = await open()
  await thread('live', LIVE).say(REPORT)
  await thread('retro').say(AGAIN)
  await thread('retro').say('cause: a bad deploy')

  const left = await thread(id).say('start over')
  expect(left.text).toMatch(/Another thread still has the review\.$/)
  expect(await spent()).toBe(25)
  await thread(id).press(left, 'Undo')
  expect((await thread(id).say('/slo review cause')).text).toContain('a bad deploy')
})

test.each(['live', 'retro'])('deleting in the %s thread deletes it for both', async (id) => {
  const { thread, spent } = await open()
  await thread('live', LIVE).say(REPORT)
  await thread('retro').say(AGAIN)

  expect((await thread(id).say('delete this review')).text).toContain('Another thread would lose it too.')
  await thread(id).say('yes')
  expect(await spent()).toBe(0)
})

test.each([
  ['a private thread', { isPrivateThread: true, place: 'P1', channel: 'C1' }],
  ['another channel', { place: 'C2' }],
  ['a guest', { isRestricted: async () => true }],
])('%s continues nothing', async (_, who) => {
  const { thread, spent } = await open()
  await thread('live', LIVE).say(REPORT)
  await thread('live', LIVE).say('cause: a leaked key')
  const other = thread('other', NEXT_DAY, who)
  await other.say('checkout was down yesterday 14:00-14:40')

  expect((await other.say('/slo review cause')).text).toMatch(/^(?!.*leaked key).+/s)
  expect((await thread('live').say('what did it cost?')).text).toContain('14:02 to 14:27')
  expect(await spent()).toBeGreaterThanOrEqual(25)
})

test("another subject's outage is only named in other threads", async () => {
  const { thread, verdict } = await open()
  const doubts = JSON.stringify([{ service: 'github' }])
  await thread('live', LIVE).call(sloCall('facts', { start: '10:00', end: '12:00', share: '100%', doubts }))
  expect((await verdict()).text).toMatch(/^That depends.*I don't know if github hit checkout/)

  await thread('live', LIVE).call(sloCall('facts', { settled: 'yes' }))
  expect((await verdict()).text).toContain('77 minutes over budget')
})

test('a drill stays in its thread, whether that is said above its timeline or afterwards', async () => {
  const { thread, spent } = await open()
  const drill = await thread('drill', LIVE).say('this is a drill\n10:02 checkout is down\n10:10 paged\n10:59 recovered')
  expect(drill.text).toMatch(/57 minutes.*won't count it outside this thread/s)
  await thread('test', LIVE).say(REPORT)
  await thread('test', LIVE).press(await thread('test', LIVE).say('it was just a test'), "Don't count it")
  expect(await spent()).toBe(0)

  await thread('drill', LIVE).press(drill, 'Count it')
  expect(await spent()).toBe(57)
})

test.each([
  'this is a real incident',
  'that was a real one',
  'this was not a drill',
  'that was not just a test',
  'no, it was a real outage',
  'no it was real',
  'not a drill but a real outage',
  "it wasn't staging it was prod",
  'no real impact numbers yet',
  'this is no false alarm',
  'this is not a false alarm',
  'hardly a false alarm',
  'nobody thinks this was a test',
  "we didn't notice the real outage",
  'I doubt this was a drill',
  'no doubt it was a real outage',
  "I don't doubt it was a real outage",
  'we did not see the real impact at first',
])('%j takes nothing back, above a timeline or afterwards', async (words) => {
  const { thread, spent } = await open()
  await thread('real', LIVE).say(`${words}\n10:02 checkout is down\n10:10 paged\n10:59 recovered`)
  const { text } = await thread('real', LIVE).say(words)

  expect(await spent()).toBe(57)
  expect(text).not.toMatch(/leave this outage out|remove the outage/)
})

test.each([
  'no it was a drill',
  'there was no outage',
  'not prod just staging',
  'no worries it was only a drill',
  'no doubt it was a false alarm',
  "we haven't seen any real impact",
])('%j takes the outage back', async (words) => {
  const { thread } = await open()
  await thread('drill', LIVE).say(REPORT)

  expect((await thread('drill', LIVE).say(words)).text).toContain('leave this outage out')
})

test('a review that tells of no outage leaves the verdict alone', async () => {
  const { thread, verdict } = await open()
  await thread('retro').call(sloCall('facts', { name: 'checkout' }))

  expect((await verdict()).text).toMatch(/^Yes(?!.*unlogged)/s)
})

test('an end in another thread ends the outage that is running', async () => {
  const { thread, spent } = await open()
  await thread('alert', '10T14:05').say('checkout has been failing for everybody since 14:02')
  const ended = await thread('live', '10T14:30').say('checkout has been working again since 14:27')

  expect(ended.text).toContain('after 25 minutes')
  expect(await spent()).toBe(25)
})

test('a review that is only announced is offered the latest incident', async () => {
  const { thread } = await open()
  await thread('live', LIVE).say(REPORT)
  await thread('live', LIVE).say('cause: a bad deploy')

  expect((await thread('retro').say("let's start the incident review")).text).toMatch(/^Is that about.*yesterday 14:02/)
  await thread('retro').say('yes')
  expect((await thread('retro').say('/slo review cause')).text).toContain('a bad deploy')
})

test('a second long paste is a timeline', async () => {
  const { thread } = await open()
  await thread('live', LIVE).say('13:00 checkout is down\n15:30 recovered')
  const lines = Array.from({ length: 40 }, (_, nth) => `14:${10 + nth} looked at node ${nth} and checked its disks`)
  await thread('live', LIVE).say(lines.join('\n'))

  expect((await thread('live', LIVE).say('/slo postmortem')).answer.markdown).toMatch(/150 minutes.*node 0 .*node 39 /s)
})

test('the budget is the same, however many threads tell of an outage, and in whatever order', async () => {
  const clock = (minutes: number) => `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`
  const outage = fc.record({ start: fc.integer({ min: 780, max: 1200 }), length: fc.integer({ min: 5, max: 90 }) })
  const ways = fc.shuffledSubarray(['sentence', 'paste', 'length', 'log', 'facts'] as const, {
    minLength: 1,
    maxLength: 3,
  })
  await fc.assert(
    fc.asyncProperty(outage, ways, async ({ start, length }, told) => {
      const { thread, spent } = await open()
      const [from, to] = [clock(start), clock(start + length)]
      const messages = {
        sentence: `checkout was down yesterday ${from}-${to}`,
        paste: `2026-12-10 UTC\n${from} checkout is down\n${clock(start + 2)} paged\n${to} recovered`,
        length: `checkout was down for ${length} minutes yesterday because the disk filled up`,
        log: `/slo log checkout yesterday ${from}-${to}`,
        facts: `yesterday's checkout incident: it went down at ${from} and was back at ${to}`,
      }
      for (const way of told) await thread(way).say(messages[way])
      expect(await spent()).toBe(length)
    }),
    { numRuns: 40 },
  )
})
