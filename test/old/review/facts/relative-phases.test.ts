// A relapse or a change of the share, told relative to the outage: "for ten more minutes", "after 20 minutes", "the next day".

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const TOLD = 'api threw 500s for about a third of requests on tuesday 16:10-16:55'
const receiptFor = async (said: string) => (await played(`${TOLD} || ${said}`)).reply.text

test.each([
  'it failed again at 17:30 for 10 more minutes',
  'it failed again at 17:30 for another 10 minutes',
  'it failed again at 17:30, for about 10 minutes more',
  'at 17:30 it went down again for a further 10 minutes',
  'it broke again at 17:30 and that took another 10 minutes',
  'down again at 17:30 || for another 10 minutes',
  'then it came back for 10 more minutes at 17:30',
])('%j', async (said) => {
  expect(await receiptFor(said)).toContain('Down again 17:30 to 17:40')
})

test('a relapse that only has a length gets a question for its time', async () => {
  expect(await receiptFor('later it failed again for another 10 minutes')).toContain('When did it fail again?')
})

test.each(['after another 10 minutes it failed again', '10 minutes later it failed again'])(
  '%j counts from the recovery',
  async (said) => {
    expect(await receiptFor(said)).toContain('Down again at 17:05')
  },
)

test("the time to notice a relapse isn't its length", async () => {
  expect(await receiptFor('it failed again at 17:30 and it took another 10 minutes to notice')).toContain(
    'at 17:30. When did the relapse end?',
  )
})

test("a few minutes more aren't taken for a rounding of the known length", async () => {
  expect(await receiptFor('it went on for 5 more minutes')).toContain('50 minutes')
})

test.each([
  ['for the last 15 minutes only a tenth of requests failed', '10% from 16:40'],
  ['after 20 minutes it dropped to 10%', '10% from 16:30'],
  ['the next day it happened again 9:00-9:20', 'Wed 18 Nov 09:00 to 09:20'],
  ['on wednesday it happened again 9:00-9:20', 'Wed 18 Nov 09:00 to 09:20'],
  ['yesterday it failed again from 9:00 to 9:20 || SLO 99.9 || what did it cost?', 'and Thu 19 Nov 09:00 to 09:20'],
])('%j is placed by the outage', async (said, placed) => {
  expect(await receiptFor(said)).toContain(placed)
})

test.each([
  ['it was also down for 12 minutes || SLO 99.9', "isn't counted yet"],
  ['SLO 99.9 || it was also down for 12 minutes', "isn't counted yet"],
  ['SLO 99.9 || it was also down for 12 minutes || 18:00 || 18:12', '18:00 to 18:12'],
  ['SLO 99.9 || it was also down yesterday for 12 minutes', "isn't counted yet"],
  ['SLO 99.9 || plus another outage yesterday 10:00-10:20', '10:00 to 10:20'],
])("without a saved SLO, the cost doesn't lose %j", async (said, shown) => {
  expect(await receiptFor(`${said} || what did it cost?`)).toContain(shown)
})
