// A schedule never drops a word: what limits it is done, or named as what can't be done. Today is Monday, 16 November 2026.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { zoneLabel } from '../../../src/lib/format/time-names.ts'
import { timeOfDayText } from '../../../src/values/clock-time.ts'
import { readPeriod } from '../../../src/values/dates.ts'
import { DAYS } from '../../../src/values/day.ts'
import { zoneNames } from '../../../src/values/time-zones.ts'
import { library } from '../../support/library.ts'
import { at, openQuizWorld } from './world.ts'

const world = await openQuizWorld()
let places = 0

async function channel(first = '/quiz daily 09:00 weekdays') {
  const id = `C${++places}`
  const now = at('2026-11-16T12:00Z')
  const who = { place: id, person: id, conversation: { id }, zone: async () => 'Europe/Berlin', now }
  const say = (text: string) => world.say(text, who)
  await say(first)
  return { id, say, shown: async () => (await say('/quiz')).reply.answer }
}

const paused = (from: string, until: string) => ({
  paused: false,
  pausedFrom: `${from}T23:00:00Z`,
  pausedUntil: `${until}T23:00:00Z`,
})

test.each([
  ['post the quiz every weekday at 11:00 except Friday', { time: '11:00', days: 'mon-thu' }],
  ['/quiz daily 11:00 weekdays except friday', { time: '11:00', days: 'mon-thu' }],
  ['drop Fridays from the quiz', { days: 'mon-thu' }],
  ['stop the quiz on Fridays', { days: 'mon-thu' }],
  ["don't post the quiz on Mondays", { days: 'tue-fri' }],
  ['post the quiz every day but not Sunday', { days: 'mon-sat' }],
  ['post the quiz on Saturdays too', { days: 'mon-sat' }],
  ['run the quiz on Saturday instead of Monday', { days: 'tue-sat' }],
  ['daily quiz at 9am Sunday to Thursday', { days: 'mon,tue,wed,thu,sun' }],
  ['pause the quiz from Dec 23 to Jan 2', paused('2026-12-22', '2027-01-02')],
  ['/quiz pause from 23 Dec until 4 Jan', paused('2026-12-22', '2027-01-03')],
  ['pause the quiz for two weeks from Dec 21', paused('2026-12-20', '2027-01-03')],
  ["we're at an offsite 2-4 December, no quiz then", paused('2026-12-01', '2026-12-04')],
  ['take Mondays out of the quiz schedule', { days: 'tue-fri' }],
  ['post the quiz on all days other than Saturday', { days: 'mon,tue,wed,thu,fri,sun' }],
  ['no quiz next week', paused('2026-11-22', '2026-11-29')],
  ['stop the quiz until January 4', { paused: true, pausedUntil: '2027-01-03T23:00:00Z' }],
  ['set up a daily quiz at 9am new york time', { zone: 'America/New_York' }],
  ['/quiz daily 9am tokyo time weekdays', { zone: 'Asia/Tokyo', topics: [] }],
  ['/quiz daily 10:00 skip weekends', { time: '10:00' }],
  ['/quiz daily 10:00 Sundays off', { time: '10:00', days: 'mon-sat' }],
  ['/quiz daily 9 in the evening', { time: '21:00', days: 'daily' }],
  ['post the quiz at 0815', { time: '08:15' }],
  ['one quiz a week, on Tuesday at 9am', { days: 'tue' }],
  ['quiz at 10 but not on Monday or Friday', { time: '10:00', days: 'tue-thu' }],
  ['push the quiz back an hour', { time: '10:00' }],
  ['post the quiz a bit later || 10:30', { time: '10:30' }],
  ['daily quiz at 9 in the evening', { time: '21:00' }],
  ['quiz us every morning at 6', { time: '06:00', days: 'daily' }],
  ['can you post the quiz at half past ten, UK time?', { time: '10:30', zone: 'Europe/London' }],
  ['post the quiz an hour later', { time: '10:00' }],
  ['move the quiz 30 minutes earlier', { time: '08:30' }],
  ['quiz us mon, wed and fri at 4pm', { time: '16:00', days: 'mon,wed,fri' }],
  ['daily quiz at 8:00 Europe/Paris, skip weekends', { time: '08:00', zone: 'Europe/Paris' }],
  ['quiz every day at 10 PST, Sundays off', { time: '10:00', zone: 'America/Los_Angeles', days: 'mon-sat' }],
  ['move the quiz from Monday to Saturday', { days: 'tue-sat' }],
  ['post the quiz at 11 instead of 9', { time: '11:00' }],
  ['make the quiz harder', { level: 'harder' }],
  ['the quiz is too easy', { level: 'harder' }],
  ['can we get easier questions?', { level: 'easier' }],
])('%s', { tags: 'guessing' }, async (text, changed) => {
  const { say, shown } = await channel()
  for (const each of text.split(' || ')) expect((await say(each)).text).not.toMatch(/can't|leaves out/)
  await say('yes')
  expect(await shown()).toMatchObject({ schedule: { time: '09:00', days: 'weekdays', paused: false, ...changed } })
})

test.each([
  ['post the quiz every other Tuesday at 10:00', 'every other Tuesday'],
  ['/quiz daily 10:00 every 2 weeks', 'every 2 weeks'],
  ['post a quiz question every other day', 'every other day'],
  ['post the quiz twice a day', 'twice a day'],
  ['post the quiz at 9:00 and 15:00', 'and 15:00'],
  ['post the quiz at 10 starting next Monday', 'starting next Monday'],
  ['post the quiz every weekday but not on holidays', 'but not on holidays'],
  ['post the quiz at 9 on Mondays and at 14:00 on Fridays', 'and at 14:00'],
  ['post the quiz leaderboard every Sunday at 18:00', 'leaderboard'],
  ['post the quiz at 9 Gondor time', 'Gondor'],
  ['pause the quiz over Christmas', 'over Christmas'],
  ['post the quiz daily at 9 UTC+5:30', 'UTC+5:30'],
  ['/quiz pause from 5 Jan to 2 Jan', 'from 5 Jan to 2 Jan'],
])('%s changes nothing, and names the words', { tags: 'guessing' }, async (text, words) => {
  const { say, shown } = await channel()
  const before = await shown()
  expect((await say(text)).text).toContain(`“${words}”`)
  expect(await shown()).toEqual(before)
})

test.each([
  ['post our SLOs on the first Monday of every month at 9:00', 'first Monday of every month'],
  ['/slo weekly every other tue 10:00', 'every other tue'],
  ['post our SLOs every Monday at 9 until Christmas', 'until Christmas'],
  ['pause the weekly post until January', 'pause until January'],
])('%s sets no weekly post', { tags: 'guessing' }, async (text, words) => {
  const { say } = await channel('/slo set api 99.9')
  expect((await say(text)).text).toContain(`“${words}”`)
  expect((await say('/slo weekly')).reply.answer).toMatchObject({ day: null })
})

test('the question before a change shows the next three dates, and changes nothing', {
  tags: 'guessing',
}, async () => {
  const { say, shown } = await channel()
  const before = await shown()
  expect((await say('take Wednesdays out of the quiz')).text).toContain('Tue 17 Nov, Thu 19 Nov and Fri 20 Nov')
  expect((await say('can we skip the quiz on Thursday?')).text).toContain('Tue 17 Nov, Wed 18 Nov and Fri 20 Nov')
  expect(await shown()).toEqual(before)
})

test('a planned pause leaves out only its days, and outlives other changes', async () => {
  const { id, say } = await channel()
  await say('/quiz pause 18 to 20 Nov')
  await say('/quiz level harder')
  await say('/quiz daily 09:00 daily')
  for (let day = 17; day <= 22; day++) await world.tick(`2026-11-${day}T08:00:01Z`)
  const posted = world.posts.filter(({ place }) => place === id)
  expect(posted.map(({ key }) => key)).toEqual(['2026-11-17', '2026-11-21', '2026-11-22'])
})

test('a pause that replaces a planned one says so', async () => {
  const { say } = await channel()
  await say('/quiz pause next week')
  expect((await say('/quiz pause in December')).text).toContain('cancels the pause')
})

test.each([
  ['23 Dec to 2 Jan', '2026-12-23', '2027-01-03'],
  ['between 28 December and 1 January', '2026-12-28', '2027-01-02'],
  ['Dec 28-30', '2026-12-28', '2026-12-31'],
  ['2027-02-01 to 2027-02-01', '2027-02-01', '2027-02-02'],
  ['from Monday for two weeks', '2026-12-28', '2027-01-11'],
  ['mon-wed', '2026-12-28', '2026-12-31'],
  ['this week', '2026-12-26', '2026-12-28'],
  ['in August', '2027-08-01', '2027-09-01'],
  ['from 4 Jan', '2027-01-04', undefined],
  ['4 Jan to 31 Feb', undefined, undefined],
  ['4 Jan to 8 Jan except Wednesday', undefined, undefined],
])('on 26 December, %s', (text, from, until) => {
  const found = readPeriod(text, Temporal.PlainDate.from('2026-12-26'))
  expect([found?.from.toString(), found?.until?.toString()]).toEqual([from, until])
})

test.each([
  'move the quiz to 10 for a day',
  'move the quiz to 10 on Friday',
  'on Fridays post the quiz an hour later',
  'post another quiz at 3pm',
])('%s is an exception, and no new schedule', { tags: 'guessing' }, async (text) => {
  expect((await (await channel()).say(text)).text).toContain("I can't fit")
})

test('the next quiz has its date', { tags: 'guessing' }, async () => {
  expect((await (await channel()).say('when is the next quiz?')).text).toContain('Tue 17 Nov')
})

test('a schedule that is printed reads back as the same one', { tags: 'guessing' }, async () => {
  const schedules = fc.record({
    time: fc.nat(1439).map(timeOfDayText),
    zone: fc.constantFrom(...zoneNames()),
    days: fc.subarray([...DAYS], { minLength: 1 }),
    topics: fc.subarray(library.topics.map(({ id }) => id)),
    level: fc.constantFrom('easier', 'mixed', 'harder'),
  })
  const printed = ({ text }: { text: string }) => /One .*?, from [^.]+\./s.exec(text)?.[0] ?? text
  await fc.assert(
    fc.property(schedules, async ({ time, zone, days, topics, level }) => {
      const first = await channel(
        `/quiz daily time=${time} zone=${zone} days=${days} topics=${topics.join() || 'all'}`,
      )
      const sentence = printed(await first.say(`/quiz level ${level}`))
      expect(sentence).toContain(`at ${time}`)
      const second = await channel('/quiz daily 07:07 Asia/Tokyo tue security')
      await second.say(`set the quiz to: ${sentence}`)
      await second.say('yes')
      expect(printed(await second.say('/quiz'))).toBe(sentence)
    }),
  )
})

test('a zone whose printed name has several words reads back', { tags: 'guessing' }, async () => {
  const { say } = await channel()
  const misread = []
  const labels = zoneNames().map(zoneLabel)
  for (const label of labels.filter((each) => /[ -].* time/.test(each))) {
    const { text } = await say(`set the quiz to: One question at 08:15 ${label}, daily, from all topics.`)
    if (!text.startsWith(`One question at 08:15 ${label},`)) misread.push(`${label}: ${text.slice(0, 60)}`)
  }
  expect(misread).toEqual([])
})
