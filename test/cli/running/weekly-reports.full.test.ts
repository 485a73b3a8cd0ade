// Reported mistakes reach a channel of their own workspace, once a week.

import { afterEach, beforeEach, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { reportText, storedReports } from '../../../src/features/help/report.ts'
import { at, openQuizWorld, type QuizWorld } from '../../features/quiz/world.ts'
import { hasPostgres } from '../../support/postgres.ts'
import { freshPostgres, freshSqlite } from '../../support/stores.ts'

let world: QuizWorld
const ADMIN = { manager: true, place: 'C-docs' }
beforeEach(async () => {
  world = await openQuizWorld(await (hasPostgres ? freshPostgres() : freshSqlite()))
  await world.say('/nines reports mon 09:00 UTC', ADMIN)
})
afterEach(() => world.parts.close())

const REPORT = { workspace: 'W1', place: 'C1', person: 'U7', about: 'cap', suggestion: '' }
const report = async (text: string, day = '11-22', more = {}) =>
  (await world.parts.store())
    .use(storedReports)
    .add({ ...REPORT, text, at: Date.parse(`2026-${day}T12:00Z`), ...more })
const tick = (time: string) => world.parts.tick(at(`2026-${time}Z`))
const posted = () => world.posts.map(({ reply }) => plainReply(reply))

test('a report is posted once, in its own workspace and without its author, and a quiet week has no post', async () => {
  await report('pick two', '11-22', { suggestion: 'pick one' })
  await report('foreign', '11-22', { workspace: 'W2' })
  await Promise.all([tick('11-23T09:00'), tick('11-23T09:00')])
  await tick('11-30T09:00')
  await report('later', '12-01')
  await tick('12-07T09:00')

  expect(world.posts.map(({ place }) => place)).toEqual(['C-docs', 'C-docs'])
  expect(posted()[0]).toContain('cap: "pick two" Suggested: "pick one"')
  expect(posted()[1]).toMatch(/a mistake.*later/s)
  expect(posted().join()).not.toMatch(/foreign|U7/)
})

test('the reports of a week whose post was refused come the week after', async () => {
  await report('pick two')
  world.answers.push({ outcome: 'refused', reason: 'not_in_channel' })
  await tick('11-23T09:00')
  expect((await world.say('/nines reports', ADMIN)).text).toContain('not_in_channel')
  await tick('11-30T09:00')
  expect(posted()).toEqual([expect.stringContaining('pick two')])
})

test('many long reports fit one message and are counted', async () => {
  for (let n = 0; n < 25; n++) await report('x'.repeat(2000), '11-22', { suggestion: 'y'.repeat(2000) })
  await tick('11-23T09:00')
  expect(posted()[0]).toContain('25 mistakes')
  expect(posted()[0]?.length).toBeLessThan(3000)
})

test('only an admin can change the schedule', async () => {
  for (const when of ['off', 'fri 10:00'])
    expect((await world.say(`/nines reports ${when}`, { place: 'C-docs' })).reply.answer).toMatchObject({
      code: 'not-yours',
    })
  await world.say('/nines reports off', { place: 'C-docs', manages: async () => true })
  await report('pick two')
  await tick('11-23T09:00')
  expect(posted()).toEqual([])
})

test.each(['fri 25:00', 'fri 09:00 Europe/Berlinn', 'tue,fri 09:00', 'weekdays', '10:00'])(
  '"%s" is asked back and changes nothing',
  async (when) => {
    expect((await world.say(`/nines reports ${when}`, ADMIN)).reply.answer.type).toBe('refusal')
    expect((await world.say('/nines reports', ADMIN)).reply.answer).toMatchObject({ day: 'mon', time: '09:00' })
  },
)

test('the schedule can be given in words', async () => {
  const { reply } = await world.say('/nines reports every Friday at 3 pm Berlin time', ADMIN)
  expect(reply.answer).toMatchObject({ day: 'fri', time: '15:00', zone: 'Europe/Berlin' })
})

test('a clock that jumps ahead skips no post, and one that jumps back repeats none', async () => {
  await report('pick two')
  for (const time of ['12-20T12:00', '11-22T13:00', '11-23T09:00']) await tick(time)
  expect(posted()).toHaveLength(1)
  for (const time of ['11-01T12:00', '11-23T09:05']) await tick(time)
  expect(posted()).toHaveLength(1)
})

test("no control character reaches the operator's terminal", () => {
  const text = reportText({ ...REPORT, id: '1', at: 0, person: '\x1b[31mU7', text: '\x1b[2J' })
  expect(text).toContain('U7')
  expect(text).not.toContain('\x1b')
})
