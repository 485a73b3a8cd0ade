// A receipt says what changed, and leaves out what nobody has asked for.

import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

async function openThread() {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  return { ...team, tell: (say: string) => team.send({ say }, { thread: 'T' }) }
}

test('a later figure only brings the balance again if it changes the verdict', async () => {
  const { tell } = await openThread()
  expect((await tell('/slo log checkout 14:00-15:00 30%')).text).toContain('25 minutes left')

  const harmless = await tell('/slo edit share=50%')

  expect(harmless.text).not.toContain('left')
  expect(harmless.answer.budget).toMatchObject({ spentSeconds: 1800 })
  expect((await tell('/slo edit share=90%')).text).toContain('Over budget by 11 minutes')
  expect((await tell('/slo edit share=80%')).text).not.toContain('budget')
  expect((await tell('/slo edit share=10%')).text).toContain('37 minutes left')
})

test.each([
  ['checkout had errors yesterday 14:00-14:20', 'unknown'],
  ['checkout was down yesterday 14:00-14:20', 'assumed'],
])('after “%s”, the %s impact is filled in and not corrected', { tags: 'guessing' }, async (report) => {
  const { tell } = await openThread()
  await tell(report)

  expect((await tell('30%')).text).toMatch(
    /^Updated #1 on checkout: 20 minutes, yesterday 14:00 UTC, 30% affected.\nWhat caused/,
  )
  expect((await tell('/slo edit share=20%')).text).toMatch(/^Corrected #1.*It was .*30%/)
})

test("It's over keeps the outage as unconfirmed, and asks for its times", { tags: 'guessing' }, async () => {
  const { tell, press } = await openThread()

  const over = await press(await tell("checkout's broken, customers can't pay"), "It's over")

  expect(over.text).toMatch(/^#1 on checkout is unconfirmed: an unknown length.*From when to when was it\?/s)
  expect((await tell('16:10 to 16:40')).text).toContain('30 minutes, today 16:10 UTC')
})

test('a reply asks one thing', { tags: 'guessing' }, async () => {
  const { tell, say } = await openThread()
  await say('/slo set search 99.9 30d')

  expect((await tell('everything is failing, can we deploy?')).text.match(/\?/g)).toHaveLength(1)
})
