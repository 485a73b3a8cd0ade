// The quiz and the asker's time zone in plain words: nothing that is named gets lost, and nothing else changes.

import { expect, test } from 'vitest'
import { asker } from '../../support/world.ts'
import { at, labelsOf, openQuizWorld } from './world.ts'

const world = await openQuizWorld()
let places = 0
const SET = { time: '09:00', zone: 'America/New_York', days: 'mon,wed', topics: ['availability'], paused: false }

/** A thread in a new channel that has a daily quiz. */
async function thread() {
  const id = `C${++places}`
  const who = { place: id, person: id, conversation: { id }, zone: async () => 'Europe/Berlin' }
  const say = (text: string) => world.say(text, who)
  await say('/quiz daily 09:00 America/New_York mon,wed availability')
  return { who, say, shown: async () => (await say('/quiz')).reply.answer }
}

test.each([
  [['move the quiz to 10:30'], { time: '10:30' }],
  [
    ['post a quiz question every weekday at 9:30 in Berlin', 'yes'],
    { time: '09:30', zone: 'Europe/Berlin', days: 'weekdays' },
  ],
  [['/quiz pause', 'move the quiz to 10:30'], { time: '10:30', paused: true }],
  [['move the quiz from 9:00 to 10:30', 'yes'], { time: '10:30' }],
  [['make the quiz weekdays only', 'yes'], { days: 'weekdays' }],
  [['change the quiz time zone to Asia/Tokyo', 'yes please'], { zone: 'Asia/Tokyo' }],
  [['make the daily quiz about security', 'ok'], { topics: ['security'] }],
  [
    ['post a daily quiz at 8am about security and durability', 'yes'],
    { time: '08:00', topics: ['security', 'durability'] },
  ],
  [['move the quiz to another time', '10:30'], { time: '10:30' }],
  [['give us a quiz question every morning', '8am'], { time: '08:00' }],
  [['move the quiz to 3'], {}],
  [['move the quiz to 3', 'yes'], {}],
  [['move the quiz to 3', '3pm'], { time: '15:00' }],
  [['move the quiz to 03:00'], { time: '03:00' }],
  [['move the quiz to 10:00 UTC+2', 'Europe/Athens'], { time: '10:00', zone: 'Europe/Athens' }],
  [['change the quiz time zone to UTC+2', 'athens'], { zone: 'Europe/Athens' }],
  [['move the quiz to 10:00 UTC+2', 'not Athens'], {}],
  [['move the quiz to 10:00 UTC+2', 'what is cap?', 'Europe/Athens'], {}],
  [['make the daily quiz about penguins', 'yes'], {}],
  [['make the quiz weekdays only', 'no', 'yes'], {}],
  [['make the quiz weekdays only', 'what is cap?', 'yes'], {}],
])('%j changes only %j', { tags: 'guessing' }, async (says, changed) => {
  const { say, shown } = await thread()
  for (const each of says) await say(each)
  expect(await shown()).toMatchObject({ schedule: { ...SET, ...changed } })
})

test('a yes after the button does nothing more', { tags: 'guessing' }, async () => {
  const { who, say } = await thread()
  const { reply } = await say('make the quiz weekdays only')
  expect((await world.press(reply, 'Yes', who)).text).toContain('weekdays')
  expect((await say('yes')).writes).toBeUndefined()
})

test.each([
  ['quiz me on security', 'Quiz: Security'],
  ['let me practice durability', 'Quiz: Durability'],
  ['quiz me on penguins', 'topic called “penguins”'],
  ['let me practice penguins', 'topic called “penguins”'],
  ['give me a practice question', 'Quiz: '],
  ['let me practice some more', 'Quiz: '],
  ['can I practice on my own', 'Quiz: '],
  ['set my time zone to Tokyo', 'is now Asia/Tokyo'],
  ['my timezone is new york', 'is now America/New_York'],
  ['set my zone to Narnia', "don't know the time zone “Narnia”"],
  ["don't set my time zone to Tokyo", 'is Europe/Berlin'],
])('%s', { tags: 'guessing' }, async (text, answer) => {
  expect((await (await thread()).say(text)).text).toContain(answer)
})

test.each(['give us a question about security', 'ask us a security question'])(
  '%s',
  { tags: 'guessing' },
  async (text) => {
    const { who, say } = await thread()
    await say(text)
    expect(JSON.stringify(world.posts.filter(({ place }) => place === who.place))).toContain('Security')
  },
)

test('an offset gets its zones to choose from', async () => {
  const { say } = await thread()
  expect(labelsOf((await say('set my zone to UTC+2')).reply).join()).toContain('Europe/Athens')
  expect((await say('Europe/Helsinki')).text).toContain('is now Europe/Helsinki')
})

test.each(['no questions from me', 'no questions, thanks', 'no questions here'])(
  '%s is not about the quiz',
  { tags: 'guessing' },
  async (text) => {
    expect((await (await thread()).say(text)).reply.answer.type).toBe('quiet')
  },
)

test.each([
  ['can you stop posting the quiz?', 'ok'],
  ['move the quiz to another time', 'sorry, 17'],
])(
  'after "%s", "%s" only counts from the asker and for ten minutes',
  { tags: 'guessing' },
  async (question, answer) => {
    const changes = async (minutes: number, other = {}) => {
      const { who, say } = await thread()
      await say(question)
      const { reply } = await world.say(answer, {
        ...who,
        now: asker().now.add({ minutes }),
        manages: async () => true,
        ...other,
      })
      return reply.answer.type === 'quiz-schedule'
    }
    expect([await changes(9), await changes(11), await changes(0, { person: 'other' })]).toEqual([true, false, false])
  },
)

test("deleting a person's data takes their id out of a change that waits for them", {
  tags: 'guessing',
}, async () => {
  const { who } = await thread()
  const { workspace, now } = asker()
  const store = await world.parts.store()
  const kept = () => store.threads.find({ workspace, place: who.place, thread: who.place }, now.epochMilliseconds)
  await world.say('change the quiz time', { ...who, person: 'U77' })
  await store.removePerson(workspace, 'U7')
  await store.removePerson('elsewhere', 'U77')
  expect(await kept()).toContain('U77')
  await store.removePerson(workspace, 'U77')
  expect(await kept()).not.toContain('U77')
})

// The quiz comes on Monday 23, Wednesday 25 and Monday 30 November. The times are New York's.
test.each([
  ['22T12:00', ['no quiz tomorrow', 'no quiz tomorrow', 'skip the quiz tomorrow'], [25, 30]],
  ['22T22:00', ["skip tomorrow's quiz", 'yes'], [25, 30]],
  ['21T12:00', ['no quiz tomorrow'], [23, 25]],
  ['23T12:00', ["can we skip today's quiz?", 'yes'], [25, 30]],
  ['23T08:00', ["can we skip today's quiz?", 'yes'], [25, 30]],
  ['23T08:00', ['can you skip the quiz this monday?', 'yes'], [25, 30]],
  ['23T08:00', ['can you skip the quiz this wednesday?', 'yes'], [23, 30]],
])('at %s, %j skips no other day', { tags: 'guessing' }, async (time, says, days) => {
  const who = { ...(await thread()).who, now: at(`2026-11-${time}-05:00`) }
  for (const each of says) await world.say(each, who)
  const next = [...days.map((day) => `2026-11-${day}T14:00:00Z`), expect.any(String)]
  expect((await world.say('/quiz', who)).reply.answer).toMatchObject({ next })
})
