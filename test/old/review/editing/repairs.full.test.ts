// What people add to a review later changes all that it should, and nothing is left out of a figure in silence.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const SAVED = '/slo set shop 99.9 30d'
const TOLD = `${SAVED} || we had an outage yesterday || errors started 14:00, recovered by 14:30 || about half of requests were failing`
const COST = 'what did that cost us'

test('a share from after the end stays with the cost as a doubt', async () => {
  const { chat } = await played(TOLD)
  await chat.send({ call: { command: 'slo', form: 'facts', raw: { since: '15:10', share: '25%' } } })
  const asked = await chat.say(COST)
  expect(asked.answer).toMatchObject({ spentSeconds: 900, doubts: [{ seconds: 1500 }] })

  await chat.press(asked.tokenOf(asked.labels.find((label) => label.includes('15:10')) ?? ''))
  const { answer } = await chat.say(COST)
  expect([answer.spentSeconds, answer.doubts]).toEqual([1500, undefined])
})

test.each([
  'it was a real outage',
  'this was a real outage',
  'it was a real outage, not a false alarm',
  "no that's a real outage",
])('%j leaves the share as it is', async (words) => {
  const told = await played(`${TOLD} || ${words} || ${COST}`)
  const doubted = await played(
    `/slo set checkout 99.9 30d || checkout only worked for 60% of requests from 08:02 to 08:59 today || ${words}`,
  )

  expect([told.reply.answer.spentSeconds, told.reply.answer.doubts]).toEqual([900, undefined])
  expect((await doubted.chat.say(COST)).text).toMatch(/^(?!.*at 100%).*40% of requests/s)
})

test.each([
  'the outage hit most users',
  'the outage hit more users than we thought',
  'the outage hit more people than that',
  'the outage was bigger than that',
  'the outage was smaller than that',
  'the outage was longer than that',
  'it was longer than we thought',
  'it was bigger than that',
  'the outage was bigger than that tbh',
  'actually it was shorter than I said',
  'it hit fewer people than we thought',
])('%j puts the cost in doubt', async (words) => {
  const { reply } = await played(`${TOLD} || ${words} || ${COST}`)

  expect(reply.answer).toMatchObject({ spentSeconds: 900, doubts: [expect.anything()] })
})

test.each([
  'the queue was bigger than usual',
  'the outage last year was bigger than this one',
  'we need more people than that',
  'it lasted no longer than that',
  'was the outage bigger than that?',
])('%j raises no doubt', async (words) => {
  const { reply } = await played(`${TOLD} || ${words} || ${COST}`)

  expect([reply.answer.spentSeconds, reply.answer.doubts]).toEqual([900, undefined])
})

test('"no more users" is not everybody', async () => {
  const { reply } = await played(`${TOLD} || the outage hit no more users than that || ${COST}`)

  expect(reply.answer.spentSeconds).toBe(900)
})

test.each(['it started at 13:30', 'it ended at 15:00'])('%j settles that it was longer', async (words) => {
  const { reply } = await played(`${TOLD} || it was longer than that || ${words} || ${COST}`)

  expect([reply.answer.spentSeconds, reply.answer.doubts]).toEqual([1800, undefined])
})

test('a step that was tried has its time once', async () => {
  const { reply } = await played(`${TOLD} || 14:20 tried to restart the cache, didn't work || show the timeline`)

  expect(reply.text).toMatch(/14:20: [^\d\n]*tried to restart the cache/)
})

test('"it was a full outage" replaces the share', async () => {
  expect((await played(`${TOLD} || actually it was a full outage || ${COST}`)).reply.answer.spentSeconds).toBe(1800)
})

test('a further range that hit everybody has its own share', async () => {
  const { reply } = await played(
    `${TOLD} || then we took it fully offline from 14:30 to 14:40 to demote one node and resync || ${COST}`,
  )

  expect(reply.answer).toMatchObject({ spentSeconds: 1500 })
})

test('a bare denial rules out the cause that was just named', async () => {
  const { lines } = await played(
    `${TOLD} || cause: the driver update || no it wasn't, that only went to staging. new model takes 4 min to load and the probe kills the pod`,
  )

  expect(await lines('ruled-out')).toMatchObject([{ text: 'the driver update' }])
  expect(JSON.stringify(await lines('cause'))).not.toContain('driver')
})

test("a corrected detection moves the alert's line", async () => {
  const { lines } = await played(`${TOLD} || the lag alert fired at 14:10 || sorry, the alert was at 14:05, not 14:10`)

  expect(await lines('timeline')).toMatchObject([{ at: '2026-11-19T13:05:00Z' }])
})

test("a step on the writer's clock has the same time in the timeline as in its slot", async () => {
  const { lines } = await played(
    `${SAVED} || shop outage this morning, 03:10 to 03:42 UTC according to the logs || airport ops called us at 04:18 local time, that is how we found out`,
  )

  expect(await lines('timeline')).toMatchObject([{ at: '2026-11-20T03:18:00Z' }])
})

test.each([
  ['note: the new model takes 4 min to load', 'remind me how long the new one takes to load', '4 min'],
  ['note: we disabled the plugin', 'is the plugin still on?', 'disabled'],
  ['impact: 14 trucks went out late', 'Did any trucks get held up? Transport are asking', '14 trucks'],
])('after %j, %j quotes it', async (line, question, quote) => {
  expect((await played(`${TOLD} || ${line} || ${question}`)).reply.text).toContain(quote)
})

test('a share for the first minutes and another after them make two phases', async () => {
  const { reply } = await played(
    `${SAVED} || Last Friday shop started failing at 14:00. It was 60% errors for the first ten minutes, then we shed some load and it sat at 10% until 14:30. || ${COST}`,
  )

  expect(reply.answer).toMatchObject({ spentSeconds: 480 })
})

test.each([
  ['Quorum? In plain English, please.', /^Quorum/],
  [
    'backlog was 900k, with 150/s coming in and 400/s going out after the patch. how long should that take to clear',
    /1 hour|60 minutes/,
  ],
])('%j is no question about the outage', async (question, answer) => {
  expect((await played(`${TOLD} || ${question}`)).reply.text).toMatch(answer)
})
