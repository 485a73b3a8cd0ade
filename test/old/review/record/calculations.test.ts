// What is only calculated in a review's thread doesn't become a part of its record.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const WITHOUT_OUTAGE = '/slo review card || cause: a bad deploy'
const ON_SAVED_SLO = '/slo set api 99.9 || /slo tell when="yesterday 14:00-15:00" name=api'

async function reviewed(messages: string) {
  const chat = openChat()
  await chat.say(messages)
  const lengths = async () =>
    ((await chat.say('/slo review')).answer.incidents as { seconds: number }[]).map(({ seconds }) => seconds)
  return { chat, lengths }
}

test.each([
  'what if we were down 2 hours at 99.9?',
  'what if it had been 30 minutes? || our slo is 99.5',
  'what if another 20 minutes? || 99.9',
  '/budget 99.9 30d 20m',
  '/availability down 20m in 30d',
])("a review that has no outage yet doesn't get one from: %s", async (messages) => {
  const { chat, lengths } = await reviewed(WITHOUT_OUTAGE)

  expect((await chat.say(messages)).answer.type).not.toBe('refusal')
  expect(await lengths()).toEqual([])
})

test("a what-if isn't stored when a button gives its target", async () => {
  const { chat, lengths } = await reviewed(WITHOUT_OUTAGE)
  const asked = await chat.say('what if another 20 minutes?')

  expect((await chat.press(asked.tokenOf(asked.row[0] ?? ''))).answer.spentSeconds).toBe(1200)
  expect(await lengths()).toEqual([])
})

test('an outage that is stated as a fact is still the first of its review', async () => {
  const { chat, lengths } = await reviewed(WITHOUT_OUTAGE)
  await chat.say('down 20 minutes, slo 99.9')

  expect(await lengths()).toEqual([1200])
})

test.each([
  [WITHOUT_OUTAGE, 'down 20 minutes, slo 99.9', []],
  [ON_SAVED_SLO, 'down another 20 minutes', [3600]],
  [ON_SAVED_SLO, 'down 20 minutes, what is left?', [3600]],
])('somebody who may not write gets an answer and changes nothing: %s || %s', async (start, messages, expected) => {
  const { chat, lengths } = await reviewed(start)

  expect((await chat.say(messages, { readOnly: 'You are a guest.' })).answer.type).toBe('error-budget')
  expect(await lengths()).toEqual(expected)
})

describe("an outage in place of the review's own", () => {
  const INSTEAD = 'down 20 minutes, what is left?'

  test('is announced and can be undone', async () => {
    const { chat, lengths } = await reviewed(`${ON_SAVED_SLO} severity=SEV2`)
    const counted = await chat.press((await chat.say(INSTEAD)).tokenOf('Count it'))

    expect(counted.text).toContain('60 → 20 minutes')
    expect(counted.answer.spentSeconds).toBe(1200)
    expect((await chat.say('/slo review')).answer.incidents).toMatchObject([{ seconds: 1200, severity: 'SEV2' }])
    await chat.press(counted.tokenOf('Undo'))
    expect(await lengths()).toEqual([3600])
  })

  test("isn't offered for the same outage, once its SLO is saved", async () => {
    const { chat } = await reviewed('down 47 minutes, slo 99.9 || cause: a bad deploy || /slo set api 99.9')

    const { text, row } = await chat.say("what's left for api?")
    expect(text).toContain('47 spent, 43 allowed')
    expect(row).not.toContain('Change the review')
  })

  test('is refused to somebody who may not write', async () => {
    const { chat, lengths } = await reviewed(ON_SAVED_SLO)

    expect((await chat.say(`${INSTEAD} || count it`, { readOnly: 'You are a guest.' })).answer.code).toBe('not-yours')
    expect(await lengths()).toEqual([3600])
  })

  test("is refused if the review's outages have changed since the question", async () => {
    const { chat, lengths } = await reviewed(ON_SAVED_SLO)
    const asked = await chat.say(INSTEAD)
    await chat.say('/slo edit length=40m')

    expect((await chat.press(asked.tokenOf('Count it'))).answer.code).toBe('changed-since')
    expect(await lengths()).toEqual([2400])
  })

  test('is only offered by a calculation, such as a button of an earlier release', async () => {
    const { chat, lengths } = await reviewed(ON_SAVED_SLO)
    const calculated = await chat.send({
      call: { command: 'slo', form: 'would', raw: { name: 'api', outages: '20m' } },
    })

    expect(calculated.answer.spentSeconds).toBe(1200)
    expect(calculated.text).toContain("I haven't changed the review.")
    expect(await lengths()).toEqual([3600])
    expect((await chat.press(calculated.tokenOf('Change the review'))).row).toContain('Undo')
    expect(await lengths()).toEqual([1200])
  })
})

test('a length that was only imagined becomes real when somebody states it', async () => {
  const chat = openChat()
  await chat.say('down 47 minutes, slo 99.9 || what if it had been 20 minutes? || it was 20 minutes')

  expect((await chat.say("what's left?")).answer.spentSeconds).toBe(1200)
})
