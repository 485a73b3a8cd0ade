// A review takes its facts in any order through one call, and each call can be undone.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { openChat, played } from '../../../support/channel.ts'

function openReview() {
  const chat = openChat()
  const record = async () => {
    const { incidents = [], facts } = (await chat.send({ command: '/slo review' })).answer
    return { incidents, facts }
  }
  const set = (raw: Record<string, string>) => chat.send({ call: { command: 'slo', form: 'facts', raw } })
  return { chat, record, set }
}

async function after(...calls: Record<string, string>[]) {
  const { set, record } = openReview()
  for (const raw of calls) await set(raw)
  return record()
}

const clock = (minutes: number) => new Date(minutes * 60_000).toISOString().slice(11, 16)

const outages = fc
  .record({
    day: fc.integer({ min: 2, max: 18 }),
    start: fc.integer({ min: 0, max: 1439 }),
    length: fc.integer({ min: 5, max: 300 }),
    percent: fc.integer({ min: 1, max: 100 }),
    unsaid: fc.constantFrom('start', 'end', 'length', 'nothing'),
  })
  // With only its end and its length, the day of an outage across midnight may be either.
  .filter(({ start, length, unsaid }) => unsaid !== 'start' || start + length < 1440)
  .chain(({ day, start, length, percent, unsaid }) => {
    const time = (minutes: number) => `${clock(minutes)}${minutes % 1440 < 720 ? 'am' : 'pm'}`
    const slots = {
      day: `${day} Nov`,
      start: time(start),
      end: time(start + length),
      length: `${length} minutes`,
      share: `${percent}%`,
      detected: time(start + 3),
    }
    const calls = Object.entries(slots).flatMap(([slot, text]) => (slot === unsaid ? [] : [{ [slot]: text }]))
    const at = (minutes: number) => `${Temporal.Instant.fromEpochMilliseconds(Date.UTC(2026, 10, day, -1, minutes))}`
    const incident = { from: at(start), to: at(start + length), detected: at(start + 3), share: percent / 100 }
    return fc.record({
      calls: fc.shuffledSubarray(calls, { minLength: calls.length }),
      incident: fc.constant(incident),
    })
  })

test('the same facts give the same review in any order', () =>
  fc.assert(
    fc.asyncProperty(outages, async ({ calls, incident }) => {
      const { set, record } = openReview()
      const refused = []
      for (const raw of calls) if ((await set(raw)).answer.type === 'refusal') refused.push(raw)
      // Until it has its day, a start within the hour before 17:00 is live. A time in the future is refused then, and has to be told again.
      if (refused[0]) expect(incident.from).toMatch(/T(?:15:|16:0)/)
      for (const raw of refused) await set(raw)
      const apart = await record()

      expect(apart.incidents).toMatchObject([incident])
      expect(apart).toEqual(await after(Object.assign({}, ...calls)))
    }),
    { numRuns: 40 },
  ))

test('Undo restores the review before, step by step and after questions', () =>
  fc.assert(
    fc.asyncProperty(outages, async ({ calls }) => {
      const { chat, set, record } = openReview()
      const steps = []
      for (const raw of calls) steps.push({ before: await record(), reply: await set(raw) })
      for (const { before, reply } of steps.reverse()) {
        if (reply.labels.includes('Undo')) await chat.press(reply.tokenOf('Undo'))
        expect(await record()).toEqual(before)
      }
    }),
    { numRuns: 15 },
  ))

test("an unknown end isn't still down", async () => {
  expect(await after({ day: 'last night', start: '9:40' })).toMatchObject({
    incidents: [],
    facts: { from: '2026-11-19T20:40:00Z', missing: ['end', 'share'] },
  })
  expect((await after({ start: '16:40' })).incidents).toMatchObject([{ running: true }])
})

test.each([
  ['the part of the day', [{ start: '4:10', end: '4:35' }, { day: 'yesterday morning' }], '2026-11-19T03:10:00Z'],
  ['the other times', [{ day: 'yesterday', start: '9:10' }, { end: '21:35' }], '2026-11-19T20:10:00Z'],
  ['office hours', [{ day: 'yesterday', start: '4:10', end: '4:35' }], '2026-11-19T15:10:00Z'],
])('a time without am or pm goes by %s', async (_, calls, from) => {
  expect((await after(...calls)).incidents).toMatchObject([{ from, seconds: 1500 }])
})

test.each([
  ['a derived end moves with the start', { start: '14:00', length: '30m' }, { start: '14:10' }, 1800],
  ['a new time moves the length', { start: '14:00', end: '14:30', length: '30m' }, { start: '14:10' }, 1200],
  ['a new length moves the end', { start: '14:00', end: '14:30' }, { length: '40m' }, 2400],
  ['a guess only fills a gap', { start: '14:00', end: '14:30' }, { end: '14:20', assumed: 'end' }, 1800],
  ['a relapse adds its time', { start: '14:00', end: '14:30' }, { relapse: '15:00', end: '15:05' }, 2100],
  ['an end before the start changes nothing', { start: '14:00', end: '14:30' }, { end: '13:50' }, 1800],
])('%s', async (_, first, second, seconds) => {
  expect((await after(first, second)).incidents).toMatchObject([{ seconds }])
})

test('facts that people send at the same time are all kept', async () => {
  const { set, record } = openReview()
  await set({ day: 'yesterday' })
  await Promise.all([set({ start: '14:00' }), set({ end: '14:30' }), set({ share: '20%' })])

  expect((await record()).incidents).toMatchObject([{ seconds: 1800, share: 0.2 }])
})

test('a summary has the start of an outage that has no end yet', async () => {
  const { reply } = await played('we had an outage yesterday, started at 14:00 || summary')

  expect(reply.text).toContain('started at 14:00. When did it end?')
})
