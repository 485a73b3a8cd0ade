// What members tell of a vague outage's length and times holds. checkout's budget is 43.2 minutes.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam, spent, textOf } from './team.ts'

/** Seen for 27 minutes. */
const VAGUE = '..09:10-09:22..09:37 100%'
/** Seen for 71 minutes. */
const LONG = '..08:26-09:22..09:37 100%'
const TALK = { thread: 't1' }

async function withOutage(phases = VAGUE) {
  const team = await openWatchingTeam()
  const words = 'checkout is completely down, seen at 08:26, 09:10 and 09:22, and fine at 09:37'
  await team.say('05-03 09:38', words, TALK)
  team.model.reads(finds({ outages: [{ phases, title: 'Stuck orders' }] }), '{}')
  const [card] = await team.tickAt('05-03 09:54', '05-03 10:10')
  return { ...team, card, costs: () => spent(team) }
}

describe('a length or times settle it', () => {
  test.each([
    ['35m', [35, 35]],
    ['length=27m', [27, 27]],
    ['90m', [90, 90]],
    ['09:10-09:37', [27, 27]],
    ['start=09:10 end=09:40', [30, 30]],
    ['start=08:58 end=09:37', [39, 39]],
    ['start=09:10', [27, 27]],
    ['end=09:37', [27, 27]],
    ['share=50%', [13.5, 13.5]],
  ])('/slo edit 1 %s', async (values, costs) => {
    const team = await withOutage()
    const reply = await team.ask(`/slo edit 1 ${values}`)

    expect(await team.costs()).toEqual(costs)
    expect(reply).not.toContain('nothing changed')
  })

  test.each([
    ['09:10-09:22..? 100%', '35m'],
    ['09:10-09:22..? 100%', '09:10-09:45'],
    ['..09:10-09:22..? 100%', '35m'],
    ['..09:10-09:22..? 100%', 'start=09:10 end=09:45'],
    ['..09:10-09:22..running 100%', '35m'],
    ['-09:37 100%', '35m'],
  ])('%s, which lacks an edge, takes %s', async (phases, values) => {
    const team = await withOutage(phases)
    await team.send(`/slo edit 1 ${values}`)

    expect(await team.costs()).toEqual([35, 35])
  })

  test('the share stays open, and times still count after it was given', async () => {
    const team = await withOutage('..09:10-09:22..09:37 ?')
    await team.send('/slo edit 1 30m')
    expect(await team.costs()).toEqual([0, 30])

    const other = await withOutage('..09:10-09:22..09:37 ?')
    for (const values of ['share=50%', '09:10-09:37']) await other.send(`/slo edit 1 ${values}`)
    expect(await other.costs()).toEqual([13.5, 13.5])
  })

  test('a length makes up no start and no end, and Undo brings its times back', async () => {
    const team = await withOutage()
    const reply = await team.send('/slo edit 1 35m')

    expect(textOf(team.card)).not.toMatch(/\d\d:\d\d/)
    await team.press(reply, 'Undo')
    expect(await team.costs()).toEqual([27, 27])
  })

  test("a command in the outage's thread is for that outage, and not for a later one", async () => {
    const team = await withOutage()
    await team.send('/slo tell when=09:50-09:51 share=100%', { thread: 't2' })
    await team.send('/slo edit 35m', TALK)

    expect((await team.costs())[1]).toBe(36)
  })
})

describe('less than the messages showed', () => {
  test('is asked about, and counts after a yes', async () => {
    const team = await withOutage(LONG)
    const asked = await team.send('/slo edit 1 30m')

    expect(plainReply(asked)).toMatch(/trouble for 71 minutes.*30 minutes/)
    expect(await team.costs()).toEqual([71, 71])
    await team.press(asked, 'Yes')
    expect(await team.ask('/slo checkout')).toMatch(/^13 minutes left/)
  })
})

test.each([
  'start="2027-05-02 20:00" end=07:40',
  'start="2027-05-02 20:00"',
  'start=23:00',
  'when="2027-05-02 20:00 to 2027-05-03 07:40"',
])('an overnight %s leaves the detection on its day', async (values) => {
  const team = await withOutage('..09:10-09:22..09:37 100%')
  for (const each of ['detected=07:30', values]) await team.send(`/slo edit 1 ${each}`)
  const { answer } = await team.send('/slo review part:summary incident:1')

  expect(answer).toMatchObject({ incidents: [{ from: expect.stringContaining('2027-05-02') }] })
  expect(JSON.stringify(answer)).toContain('2027-05-03T07:30')
})
