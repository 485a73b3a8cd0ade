// A reading's outage counts by what people saw, and by no figure that a model has made up. checkout's budget is 43.2 minutes.

import { describe, expect, test } from 'vitest'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { GUEST, labelsOf, openWatchingTeam, spent, textOf } from './team.ts'

const HOME = { thread: 't1' }
const TOO_LONG = [0, Infinity]

/** @param talk the messages of 3 May, by their times */
async function told(phases: string, talk: Record<string, string>, more: FoundOutage = {}) {
  const team = await openWatchingTeam()
  for (const [time, words] of Object.entries(talk)) await team.say(`05-03 ${time}`, words, HOME)
  team.model.reads(finds({ day: '2027-05-03', outages: [{ phases, ...more }] }))
  const [card] = await team.tickAt('05-03 22:00', '05-03 22:31')
  let day = 3
  /** Somebody writes this on the next day. Resolves to the new posts. */
  async function reread(words: string, changed: string | FoundOutage, where = {}) {
    const outage = typeof changed === 'string' ? { phases: changed } : changed
    await team.say(`05-0${++day} 09:00`, words, { ...HOME, ...where })
    team.model.reads(finds({ day: '2027-05-03', outages: [{ id: 'o1', ...outage }] }))
    return team.tickAt(`05-0${day} 09:16`, `05-0${day} 09:31`)
  }
  return { ...team, card, reread }
}

const LIVE = {
  '14:04': 'carts are getting lost',
  '14:30': 'still losing them, restarting',
  '14:54': 'all clean again',
}

test.each<[string, string, Record<string, string>, number[]]>([
  ['from its first report to a prompt all-clear', '..14:04-14:30..14:54 ?', LIVE, [0, 50]],
  ['to its last sign if nobody says that it is over', '..14:04-14:30..? ?', LIVE, [0, 26]],
  [
    'to its last sign if the all-clear comes hours later',
    '..08:00-08:20..21:00 40%',
    { '08:00': '40% of requests fail', '08:20': 'still failing', '21:00': 'that is fine now btw' },
    [8, 8],
  ],
  [
    'to a stated end, however long after its last sign',
    '08:00-08:00..12:00 10%',
    { '13:00': '10% failed 08:00-12:00' },
    [24, 24],
  ],
  ['without an all-clear at a time when nobody wrote', '..14:04-14:30..14:40 ?', LIVE, [0, 26]],
  [
    'up to the message that says it goes on',
    '06:00-running 100%',
    { '10:00': 'still down, since 06:00' },
    [240, 240],
  ],
  ['by a stated length, whenever it began', '09:02..09:10-20m 100%', { '09:40': 'down for 20 minutes' }, [20, 20]],
  ['at the high end of a share', '08:00-09:00 30%..50%', { '10:00': '30-50% failed 08:00-09:00' }, [30, 30]],
  ['at the high end of a length', '-20m..30m 100%', { '10:00': 'down for 20 to 30 minutes' }, [30, 30]],
  [
    'from the earlier of two stated starts',
    '08:00..08:10-08:30 100%',
    { '10:00': 'down from 08:00 or 08:10 until 08:30' },
    [30, 30],
  ],
  [
    'by both lengths of one day',
    '-20m 100%; -25m 100%',
    { '10:00': 'down twice, 20 minutes and 25 minutes' },
    [45, 45],
  ],
  [
    'by times and amounts in other words',
    '16:00-16:30 20%',
    { '18:00': '1 of 5 failed from around 4 until half past 4' },
    [6, 6],
  ],
  ['at 100% if the model has made up its share', '14:04-14:54 5%', LIVE, [0, 50]],
  ['with an unknown impact if only the model calls errors 100%', '14:04-14:54 100%', LIVE, [0, 50]],
  ['as too long if only its day is known', '-? ?', { '10:00': 'checkout had a blip in the night' }, TOO_LONG],
  ['as too long if the model has made up a length', '-1m..15m ?', { '10:00': 'checkout had a blip' }, TOO_LONG],
  ['as too long if the model has made up its start', '14:50-14:54 ?', LIVE, TOO_LONG],
  ['as too long if the model has made up its last sign', '..14:04-14:10..? ?', LIVE, TOO_LONG],
  ['as too long if one of its phases is made up', '13:00-13:05 ?; 14:04-14:30 ?', LIVE, TOO_LONG],
])('an outage counts %s', async (_, phases, talk, minutes) => {
  const team = await told(phases, talk)

  expect(await spent(team)).toEqual(minutes)
  expect((await team.gate()).verdict).toBe(Number(minutes[1]) < 43.2 ? 'yes' : 'depends')
})

test('the model is asked once more for a time that no message has', async () => {
  const team = await openWatchingTeam()
  for (const [time, words] of Object.entries(LIVE)) await team.say(`05-03 ${time}`, words, HOME)
  team.model.reads(finds({ outages: ['13:55-14:54 ?'] }), finds({ outages: ['..14:04-14:30..14:54 ?'] }))

  expect(await spent(team)).toEqual([0, 50])
  expect(team.model.readings[1]?.at(-1)).toContain('13:55')
})

test('a made-up figure is in no reply, and in no request', async () => {
  const team = await told('12:30..14:10-15:30..16:05 20%..80%', {
    '14:35': 'checkout has been stalling since after lunch',
    '16:20': 'it has been fine for a bit',
  })
  const texts = [textOf(team.card)]
  for (const line of ['/slo postmortem 1', '/slo incidents', '/slo deploy', '/slo report'])
    texts.push(await team.ask(line, { thread: 'other' }))
  team.model.says({ text: 'It had trouble.' })
  await team.send('and how badly did that hurt us', HOME)
  const material = team.model.requests.at(-1)?.[1]

  expect(material).toContain('its cost is unknown')
  expect([...texts, material].join('\n')).not.toMatch(/12:30|14:10|15:30|16:05|\b[28]0%|worst case/)
})

test("an outage without an end is running for two hours after its last sign, or until It's back", async () => {
  const talk = { '21:50': '10% of requests fail', '21:58': 'killed the migration' }
  const quiet = await told('..21:50-21:58..? 10%', talk)
  expect((await quiet.gate()).verdict).toBe('depends')
  quiet.setClock('05-03 23:59')
  expect((await quiet.gate()).verdict).toBe('yes')

  const back = await told('..21:50-21:58..? 10%', talk)
  await back.press(await back.send('/slo deploy'), "It's back")
  expect((await back.gate()).verdict).toBe('yes')
})

test('the model gets an outage back as it wrote it, with a third rounded, and repeating it changes nothing', async () => {
  const talk = { '14:04': 'one in three of the requests fail', '19:04': 'restarting' }
  const team = await told('..14:04-19:04..? 33.3%', talk)

  expect(await team.reread('that was a long day', '..14:04-19:04..? 33.33%')).toEqual([])
  expect(team.sent()).toContain('{"start":"?..2027-05-03 14:04","end":"2027-05-03 19:04..?","share":"33.33%"}')
  expect((await team.gate()).unconfirmed?.remainingSeconds).toBe(2592 - 6000)
})

describe("lower figures for a reading's outage", () => {
  test("are taken from a member's own words, and the audit log has that as the bot's change", async () => {
    const team = await told('..14:04-14:30..14:54 ?', LIVE)
    await team.reread('only 10% failed', '..14:04-14:54 10%')

    expect(await spent(team)).toEqual([5, 5])
    expect(await team.ask('/slo audit')).toMatch(/I changed #1.*I reported #1/s)
  })

  test.each([
    ['an app', 'only 10% failed', { isApp: true }],
    ['a guest', 'only 10% failed', { by: GUEST }],
    ['a paste', 'look: `only 10% failed`', {}],
    ['nobody', 'thanks all, lunch?', {}],
  ])('change nothing if they come from %s', async (_, words, who) => {
    const team = await told('..14:04-14:30..14:54 ?', LIVE)
    await team.reread(words, '..14:04-14:54 10%', who)

    expect(await spent(team)).toEqual([0, 50])
  })

  test("that the model has made up leave people's figures alone", async () => {
    const team = await told('14:00-14:30 50%', { '15:00': '50% failed 14:00-14:30' })
    await team.reread('it felt smaller than that', '14:10-14:20 20%')

    expect(await spent(team)).toEqual([15, 15])
  })
})

describe('a logged incident', () => {
  async function logged(end: string) {
    const team = await told(`14:00-${end} 50%`, { '16:30': `50% failed 14:00-${end}` })
    await team.send('/slo confirm 1')
    return team
  }

  test('gets good news as one question, which a Yes takes', async () => {
    const team = await logged('16:00')
    const [question, ...others] = await team.reread('it ended at 14:20', '14:00-14:20 50%')
    expect([textOf(question), question?.thread, others]).toEqual([expect.stringContaining('16:00 → 14:20'), 't1', []])
    expect((await team.gate()).verdict).toBe('no')
    expect(await team.reread('as I said, 14:20', '14:00-14:20 50%')).toEqual([])

    await team.press(question?.reply, 'Yes', HOME)
    expect((await team.gate()).verdict).toBe('yes')
  })

  test.each([
    [false, ['team']],
    [true, []],
  ])("asks its own channel about another's good news, unless that one is private: %s", async (isPrivate, places) => {
    const team = await logged('16:00')
    team.facts.random = { isPrivate }
    await team.send('/slo watch', { place: 'random' })
    const posts = await team.reread('checkout was back at 14:20', '14:00-14:20 50%', { place: 'random' })

    expect(team.sent()).toContain('back at 14:20')
    expect(posts.filter(({ reply }) => labelsOf(reply).includes('Yes')).map(({ place }) => place)).toEqual(places)
  })

  test('is shown to the model with its bad news, which more bad news builds on', async () => {
    const team = await logged('14:20')
    await team.reread('it went on until 15:00', '14:00-15:00 50%')
    expect((await team.gate()).verdict).toBe('yes')
    await team.reread('and 80% failed', '14:00-15:00 80%')

    expect(team.sent()).toContain('"end":"2027-05-03 15:00"')
    expect([await spent(team), (await team.gate()).verdict]).toEqual([[10, 48], 'depends'])
  })

  test("blocks deploys if it was longer, and the model's end fails its check", async () => {
    const team = await logged('14:20')
    await team.reread('it went on until teatime', '14:00-16:00 50%')

    expect((await team.gate()).verdict).toBe('depends')
  })

  test('gets no question for talk that is only vaguer', async () => {
    const team = await logged('14:20')

    expect(await team.reread('we saw errors at 14:05 and 14:10', '..14:05-14:10..? ?')).toEqual([])
    expect(await spent(team)).toEqual([0, 0])
  })
})

test.each([
  ['still failing', '09:55-10:50..? 100%'],
  ['checkout was back at 10:50', '09:55-10:50 100%'],
])("“%s” lengthens a member's running report, which still counts once it's quiet", async (words, phases) => {
  const team = await openWatchingTeam()
  team.setClock('05-03 10:00')
  await team.send('/slo tell name=checkout when="since 09:55" share=100%')
  await team.say('05-03 10:50', words, HOME)
  team.model.reads(finds({ outages: [{ id: 'o1', phases }] }))
  await team.tickAt('05-03 11:06', '05-03 15:00')

  expect([(await spent(team))[1], (await team.gate()).verdict]).toEqual([55, 'depends'])
})
