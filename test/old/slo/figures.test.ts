// Commands whose figures or words once left something out.

import { expect, test } from 'vitest'
import { openChat, played } from '../../support/channel.ts'

const SET = '/slo set api 99.9 30d'
const inZone = (zone: string) => ({ zone: async () => zone })

test("a report reads a calendar SLO in that SLO's zone", async () => {
  const chat = openChat()
  await chat.say('/slo set api 99.9 calendar month || /slo set web 99.9 || /slo log api 2026-11-01 01:00-02:00')
  const { text, answer } = await chat.say('^/slo report', inZone('America/Los_Angeles'))

  expect(text).toContain('api has missed its target')
  expect(answer.markdown).toContain('api by Berlin time')
})

test('a join names the incident that stays, also if the other lay inside it', async () => {
  const { chat, reply, press } = await played(
    `${SET} || /slo log 06:00-06:50 || /slo log 06:05-06:10 10% || /slo join 1, 2`,
  )

  expect(reply.text).toMatch(/^Joined as #1 on api: 50 minutes/)
  await press('Undo')
  expect((await chat.say('/slo incidents')).answer.count).toBe(2)
})

test.each([
  ['end=10:43:25', 'End 10:43:00 → 10:43:25, so 43 → 43.4 minutes.'],
  ['share=30.01%', 'Share 30% → 30.01%.'],
  ['detected=10:10:30', 'Detected 10:10:00 → 10:10:30'],
])('a change that rounding hides is named: %s', async (values, said) => {
  const { reply } = await played(
    `${SET} || /slo log 10:00-10:43 30% || /slo edit 1 detected=10:10 || /slo edit 1 ${values}`,
  )

  expect(reply.text).toContain(said)
})

test("a channel hears that its own SLO hides another's", async () => {
  const chat = openChat()
  await chat.send({ call: { command: 'slo', form: 'set', raw: { name: 'api', target: '99.9', shared: 'yes' } } })
  const [elsewhere, hint] = [{ place: 'C2' }, 'Another channel shares an SLO called api']

  expect((await chat.say('/slo set api 99', elsewhere)).text).toContain(hint)
  expect((await chat.say('/slo api', elsewhere)).text).toContain(hint)
  expect((await chat.say('/slo api', { ...elsewhere, isOutsider: true })).text).not.toContain(hint)
  expect((await chat.say('/slo api')).text).not.toContain(hint)
})

test("a time that happened twice by the writer's clock isn't read by the review's without a question", async () => {
  const chat = openChat()
  await chat.say(`${SET} || /slo log 2026-10-25 00:10-03:00 UTC || /slo edit 1 zone=UTC`)
  const asked = await chat.say('/slo edit 1 end=02:30')

  expect(asked.labels).toEqual(['UTC', 'Berlin time'])
  expect((await chat.press(asked.tokenOf('Berlin time'))).text).toContain('happened twice')
})

test.each([
  '/slo set api 99.9 12 months',
  `${SET} || /slo api 12 months`,
  `${SET} || how much budget is left over the last 12 months?`,
])('twelve months are a year: %s', async (messages) => {
  expect((await played(messages)).reply.answer.windowSeconds).toBe(365 * 86_400)
})

test('a number too small for a float keeps its digits', async () => {
  expect((await played('/availability app 99.9 x120 need 2')).reply.text).toContain('100% minus 1.2 × 10^-353%')
})

test.each([
  ['when=08:00-09:00', '08:10'],
  ['when=12:00-12:30', '12:10'],
  ['when="yesterday 08:00-09:00"', '08:10'],
  ['when=10:58-11:58', '11:10'],
  ['start=10:00', '11:10'],
])('the detection at 11:10 after %s is at %s', async (values, time) => {
  const { chat } = await played(`${SET} || /slo log 11:00-12:00 || /slo edit 1 detected=11:10 || /slo edit 1 ${values}`)

  expect((await chat.say('/slo review card')).text).toContain(`${time} detected`)
})

test.each(['phase=06:00-06:50', 'phase=1'])("one phase can't make a whole incident planned: %s", async (phase) => {
  const { chat, reply, press } = await played(
    `${SET} || /slo log phases="06:00-07:00; 07:00-07:20 50%" || /slo edit 1 ${phase} planned=yes`,
  )

  expect(reply.answer.type).toBe('refusal')
  expect(await chat.spent('api')).toBe(70)
  await press('Make all of it planned')
  expect(await chat.spent('api')).toBe(0)
})

test('a phase that begins in the repeated hour is asked about, and the answer takes its place', async () => {
  const chat = openChat()
  await chat.say(`${SET} || /slo log 2026-10-25 01:49-02:29 UTC`, inZone('America/Los_Angeles'))
  const zones = await chat.say('/slo edit 1 phase="2026-10-25 02:53 - 2026-10-25 03:29" share=50%')
  const hours = await chat.press(zones.tokenOf('Berlin time'))
  await chat.press(hours.tokenOf(hours.labels[1] ?? ''))

  expect(await chat.spent('api')).toBe(4 + 18)
})

test.each(['1, 2', '2, 1'])('a join of overlapping incidents keeps the first detection: %s', async (numbers) => {
  const { reply } = await played(
    `${SET} || /slo log 10:05-14:00 || /slo edit 1 detected=10:07 || ^/slo log 10:26-12:00 || /slo edit 2 detected=10:35 || ^/slo join ${numbers} || /slo review card`,
  )

  expect(reply.text).toContain('10:07 detected')
})

test('a long incident in phases imports again without a question', async () => {
  const { reply } = await played(
    `${SET} || /slo log phases="2026-10-05 11:00-11:10 UTC; 2026-10-05 11:10 to 2026-10-30 23:29 UTC 10%" || /slo export csv`,
  )
  const { chat } = await played(SET)
  const call = { command: 'slo', form: 'import', raw: { text: String(reply.answer.text) } }

  expect((await chat.send({ call })).answer.added).toBe(1)
})
