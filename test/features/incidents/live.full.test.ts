// A review while its incident runs, and what a team says around it: updates, relapses, zones, tickets and offers that wait.

import { describe, expect, test } from 'vitest'
import { mention } from '../../../src/lib/format/mentions.ts'
import { played } from '../../support/channel.ts'

const SET = '/slo set api 99.9 30d'
const PASTE = '14:02 errors start\n14:10 paged\n14:49 recovered'

const slo = (form: string, raw: Record<string, string>) => ({ call: { command: 'slo', form, raw } })

describe("a bare time from somebody whose zone isn't the review's", () => {
  const london = { person: 'U2', zone: async () => 'Europe/London' }

  test.each([['London time', '11:30']])('is asked about if both fit, and then taken as %s', async (zone, utc) => {
    const { chat, record } = await played(`${SET} || /slo log api 10:00-14:00`)
    for (const said of ['timeline: 11:30 rolled back', '/slo edit detected=11:35'])
      await chat.press((await chat.say(said, london)).tokenOf(zone), london)

    expect(await record()).toMatchObject({
      zone: 'Europe/Berlin',
      incidents: [{ detected: `2026-11-20T${utc.replace(':30', ':35')}:00Z` }],
      lines: [{ text: 'rolled back', at: `2026-11-20T${utc}:00Z` }],
    })
  })
})

test.each(['link action 1 to OPS-412'])('%j sets the ticket and keeps the owner', async (said) => {
  const { chat, lines } = await played(`${SET} || ${PASTE} || action: add fencing, Mia, by Friday || ${said}`)

  expect(await lines('action')).toMatchObject([{ text: 'add fencing', owner: 'Mia', ticket: 'OPS-412' }])
  expect((await chat.say('/slo actions csv')).text).toMatch(/,link,ticket,first_due,moves\n.*,OPS-412/)
})

test('a second owner is never dropped', async () => {
  const { chat, lines } = await played(`${SET} || ${PASTE} || action: add fencing || assign action 1 to Mia and Raj`)

  expect(await lines('action')).toMatchObject([{ owners: ['Mia', 'Raj'] }])
  await chat.say(`assign action 1 to ${mention('U7')} and Raj`)
  expect(await lines('action')).toMatchObject([{ owners: ['somebody', 'Raj'] }])
})

test("a what-if that names its end isn't lengthened by a later detection as well", async () => {
  const { chat } = await played(`${SET} || ${PASTE}`)
  const { answer } = await chat.send(slo('what-if', { detected: '14:40', end: '15:02' }))

  expect(answer.spentSeconds).toBe(3600)
})

test.each([
  // The hour's window needs 51.84 seconds of errors: 30 in the first phase, and the rest at 10%.
  ['14:00-14:10 5%; 14:10-14:30 10%', 600 + 218.4],
  // The worst phase is too short, and has left the short window when the second one starts.
  ['12:00-12:02 30%; 14:00-15:00 2%', 7200 + 2592],
  // Each is too short, and they're too far apart to add up.
  ['09:00-09:02 30%; 16:00-16:02 30%', undefined],
])('an alert sees the phases %j together', async (phases, seconds) => {
  const { chat } = await played(`${SET} || /slo log api phases: ${phases}`)

  expect((await chat.send(slo('measure', { what: 'paged' }))).answer.seconds).toBe(seconds)
})

describe('an incident with a relapse', () => {
  const RELAPSE = `${SET} || /slo log api phases: 10:00-10:20; 11:00-11:10`

  test.each([
    ['2', 20],
    ['10:05-11:05', 10],
    ['all', 0],
  ])('is imagined without its phase %s', async (phase, minutes) => {
    const { chat } = await played(RELAPSE)

    expect((await chat.send(slo('what-if', { phase, times: '0' }))).answer.spentSeconds).toBe(minutes * 60)
  })

  test.each([[{ when: '10:00-10:20' }, 30]])('stays one if it is told again as %j', async (again, minutes) => {
    const { chat } = await played(RELAPSE)
    await chat.send(slo('tell', again))

    expect(await chat.spent('api')).toBe(minutes)
    expect((await chat.say('/slo review')).answer.incidents).toHaveLength(1)
  })

  test('is held against a limit from its first start to its last end', async () => {
    const { chat } = await played(RELAPSE)

    expect((await chat.send(slo('measure', { what: 'within', length: '1h' }))).answer).toMatchObject({ met: false })
  })

  test('asks before a new end cuts the relapse off', async () => {
    const { chat, reply } = await played(`${RELAPSE} || it ended at 10:25`)

    expect(reply.labels).toContain('The whole outage')
    expect(await chat.spent('api')).toBe(30)
  })

  test.each(['10:50', '15m'])("that is running isn't cut short by /slo end %s", async (words) => {
    const { chat } = await played(`${SET} || /slo log api phases: 10:00-10:20; since 11:00`)

    expect((await chat.say(`/slo end ${words}`)).text).toContain('At what time was it back')
    expect(await chat.spent('api')).toBe(20 + 360)
  })
})

test.each([
  ['17:40', 70],
  ['00:30', 480],
  ['16:50', 20],
])('a running outage is imagined to end at %s', async (end, minutes) => {
  const { chat } = await played(`${SET} || api went down at 16:30`)

  expect((await chat.send(slo('what-if', { end }))).answer.spentSeconds).toBe(minutes * 60)
})

test.each([
  ['api went down at 16:30', { phase: '17:00-18:00 50%' }, 60],
  ['/slo log api 16:20-16:55', { end: '17:30' }, 70],
  ['/slo log api 16:20-16:55', { length: '30m longer' }, 65],
])('after %j the what-if %j counts the time to come', async (opening, raw, minutes) => {
  const { chat } = await played(`${SET} || ${opening}`)

  expect((await chat.send(slo('what-if', raw))).answer.spentSeconds).toBe(minutes * 60)
})
