// What a review can't place stays as a doubt, and what only looks like a fact doesn't become one.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const SLO = '/slo set checkout 99.9 30d'
const TIMES = `${SLO} || let's review yesterday's checkout incident || errors started 14:05, recovered by 14:41`
const HALF = `${TIMES} || about half of requests were failing`
const COST = 'what did that cost us?'

test.each([
  [`${TIMES} || 99.9%`, 36],
  [`${SLO} || checkout quit working for 30% of users from 09:12 to 09:52 today`, 12],
  [`${SLO} || checkout returned errors instead of OK for 30% of requests from 09:12 to 09:52 today`, 12],
  [`${SLO} || from 09:12 to 09:52 today checkout was up for everyone except 5% of users`, 2],
  [`${SLO} || checkout was failing for 30% of requests from 09:12 to 09:52 today`, 12],
  [`${SLO} || checkout was down from 09:12 to 09:52 today || no errors apart from 3% of requests`, 1.2],
  [`${SLO} || checkout failed for 40% of requests from 09:12 to 09:52 today`, 16],
  [`${HALF} || our slo is 99.9% of requests`, 18],
  [`${HALF} || actually it was fully down`, 36],
  [`${HALF} || it didn't actually end at 14:55`, 18],
  [`${HALF} || by 14:25 most were fine but 10% still failed`, 11.6],
  [`${HALF} || customers started seeing errors around 14:01 || yes`, 20],
  [`${HALF} || customers started seeing errors around 14:01 || no`, 18],
  [`${SLO} || checkout is down || it's working again, it was down since 14:20`, 160],
  [`${SLO} || it's working again, it was down since 14:20`, 160],
  [`${SLO} || checkout went down at 16:40, all sorted now`, 20],
  [
    `${SLO} || checkout went down at 16:10 yesterday || by 17:10 most were fine but 10% still failed, the last at 18:20`,
    67,
  ],
])('%j counts %d minutes', async (said, minutes) => {
  expect((await played(`${said} || ${COST}`)).reply.answer.spentSeconds).toBeCloseTo(60 * minutes)
})

test('a share in vague words is a doubt until it gets a number', async () => {
  const { chat, reply } = await played(`${HALF} || most users were affected || ${COST}`)
  expect(reply.answer.doubts).toMatchObject([{ slot: 'share' }])

  const settled = await chat.say(`80% || ${COST}`)
  expect([settled.answer.spentSeconds, settled.answer.doubts]).toEqual([1728, undefined])
})

test.each([
  ['checkout failed for all but 10% of requests from 09:12 to 09:52 today', 90],
  ['checkout was down from 09:12 to 09:52 today for everyone except about 20% of users', 80],
  ['checkout had an outage from 09:12 to 09:52 today, it spared 70% of users', 30],
  ['checkout only worked for 30% of users from 09:12 to 09:52 today', 70],
  ['checkout worked for only about 70% of users from 09:12 to 09:52 today', 30],
  ['checkout was down from 09:12 to 09:52 today, 20% of users were spared', 80],
  ['checkout was down for all users but 10% from 09:12 to 09:52 today', 90],
  ['checkout was down for everyone apart from 10% of users from 09:12 to 09:52 today', 90],
])('%j names the side that was fine, so %d percent is offered', async (report, percent) => {
  const { chat, reply } = await played(`${SLO} || ${report}`)
  expect(reply.text).toContain(`Was it ${percent}% of`)

  expect((await chat.say(`yes || ${COST}`)).answer.spentSeconds).toBeCloseTo(24 * percent)
})

test('a share that is in doubt has been said', async () => {
  const { chat } = await played(`${SLO} || checkout failed for all but 10% of requests from 09:12 to 09:52 today`)

  for (const question of [COST, 'write the postmortem'])
    expect((await chat.say(question)).text).toMatch(/^(?!.*nobody has said).*Was it 90% of requests\?/is)
  expect((await chat.say('how many requests failed?')).text).toContain("It isn't confirmed yet how many")
})

test("a timeline doesn't say that a service went down while its share is open", async () => {
  const { reply } = await played(`${SLO} || checkout threw errors from 09:00 to 09:10 today || write the postmortem`)

  expect(reply.text).toContain('09:00: the incident began')
})

test('the time to a step that was only tried counts from the start', async () => {
  const { reply } = await played(
    `${HALF} || at 14:30 we restarted the indexer, that didn't help || how long did it take to restart the indexer?`,
  )

  expect(reply.text).toMatch(/^25 minutes, from .* to “at 14:30 we restarted the indexer/)
})

const STEPS = [
  `${SLO} || checkout failed for 30% of requests from 09:12 to 09:52 today || we got paged at 09:19`,
  "at 09:30 we restarted the indexer, that didn't help || timeline: 09:40 failed over to the standby",
  'Kim fixed it by rolling back the deploy at 09:50',
].join(' || ')

test.each([
  ['how long did it take to roll back?', 38],
  ['how long did it take to roll back the deploy?', 38],
  ['how long did it take to roll back from the page?', 31],
  ['how long did it take to roll back after the page?', 31],
  ['when we got paged, how long did it take to restart the indexer?', 11],
  ['how long after the page did it take to restart the indexer?', 11],
  ['since the alert, how long did it take to fail over?', 21],
  ['how long did it take to fail over following the alert?', 21],
  ['how long did it take from the page to the restart?', 11],
])('%j is %d minutes', async (question, minutes) => {
  expect((await played(`${STEPS} || ${question}`)).reply.text).toMatch(new RegExp(`^${minutes} minutes`))
})

test('a doubt is the only question of its reply', async () => {
  const { reply } = await played(`${TIMES} || customers started seeing errors around 14:01`)

  expect(reply.text).toBe('Did it start at 14:01? That would count 40 minutes instead of 36 minutes.')
})

test('a first report only asks whether to log it, and counts without an answer', async () => {
  const { chat, reply } = await played(`${SLO} || checkout threw errors from 09:00 to 09:10 today`)
  expect(reply.text.split('?')).toHaveLength(2)
  expect(reply.text).toContain('Should I log this on checkout, as a full outage?')

  const cost = await chat.say(COST)
  expect(cost.answer).toMatchObject({ spentSeconds: 600, without: { spentSeconds: 0 } })
  expect(cost.text).not.toContain('confirmed')
})

test("another service's outage can be taken off the only SLO", async () => {
  const { chat, reply, press } = await played(`${SLO} || billing was down from 10:00 to 10:30 yesterday`)
  expect(reply.text).toContain("There's no SLO called “billing”. Is it a part of checkout?")

  await press("It isn't checkout")
  expect((await chat.say('/slo review')).text).toContain('billing was down')
  expect((await chat.say("what's left on checkout?")).answer.spentSeconds).toBe(0)
})

test.each([
  ["let's review the checkout outage (07.11.)", 'Sat 7 Nov. When did it start'],
  ["let's review yesterday's checkout incident || it was down 6:45 to 7:20", '06:45 to 07:20'],
  ["let's review yesterday's checkout incident || it was down 5:45 to 6:20", '17:45 to 18:20'],
  ["let's review yesterday's checkout incident", 'checkout, Thu 19 Nov'],
])('%j is read as %j', async (said, receipt) => {
  expect((await played(said)).reply.text).toContain(receipt)
})

test.each([
  ['Tom thinks it lasted 20 minutes', 'no, 36 minutes is right'],
  ['Tom thinks it lasted 20 minutes', '36 minutes is correct'],
  ['errors started at 14:01', 'no, 14:05 is right'],
  ['Tom says 80% failed', 'no, half is right'],
])('after %j, %j settles the doubt', async (doubt, answer) => {
  const { chat } = await played(`${HALF} || ${doubt}`)
  expect((await chat.say(COST)).answer.doubts).toHaveLength(1)

  await chat.say(answer)
  const { answer: cost, text } = await chat.say(COST)
  expect(cost.spentSeconds).toBe(18 * 60)
  expect(text).not.toMatch(/would count|confirmed/)
})

test('calling one value right leaves the doubt about another', async () => {
  const { chat } = await played(`${HALF} || Tom says 80% failed || 14:41 is right`)

  expect((await chat.say(COST)).text).toContain('80%')
})

test('asking if a value is right settles nothing', async () => {
  const { chat } = await played(`${HALF} || Tom thinks it lasted 20 minutes || was 36 minutes correct`)

  expect((await chat.say(COST)).text).toContain('Was it 20 minutes in all?')
})

test('a changed share that may be the part that worked is asked about, though its time is sure', async () => {
  const { chat, reply } = await played(`${HALF} || from 14:20 it worked for 90% of users`)

  expect(reply.text).toMatch(/10%.*\?/)
  expect((await chat.say(COST)).answer).toMatchObject({ spentSeconds: 18 * 60, doubts: [{ slot: 'share' }] })
})
