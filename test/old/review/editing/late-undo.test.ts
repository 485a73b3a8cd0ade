// An Undo that is pressed late asks first, and never throws later work away without a word.

import { expect, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'

const LATER = { now: FRIDAY.now.add({ hours: 72 }) }
const SOON = { now: FRIDAY.now.add({ hours: 23 }) }
const SLO = '/slo set checkout 99.9'
const LOG = `${SLO} || /slo log checkout 14:02-14:49`
const TOLD = '2026-11-20\n14:02 checkout goes down\n14:10 on-call paged\n14:49 checkout recovered'
const IMPORT = '/slo import service,start,minutes,cause\ncheckout,2026-11-10T10:00:00Z,5,a full disk'

test.each([
  [SLO, 'That change is from 20 Nov. checkout would be forgotten.', 'Forgotten'],
  [`${SLO} || /slo set checkout 99.5`, 'checkout would be 99.9% over 30 days.', 'Restored'],
  [LOG, '#1 would be removed.', 'Removed #1'],
  [`${LOG} || it ended at 14:55`, '#1 would go back to 47 minutes', 'Restored #1'],
  [`${LOG} || action: add fencing`, 'That change is from 20 Nov.', 'I removed action 1'],
  [`${TOLD} || it ended at 14:55`, 'That change is from 20 Nov.', '47 minutes'],
])('after a day it asks: %s', async (said, question, done) => {
  const [late, soon] = [openChat(), openChat()]
  const undo = (await late.say(said)).tokenOf('Undo')
  const asked = await late.press(undo, LATER)
  expect([asked.to, asked.text]).toEqual(['asker', expect.stringContaining(question)])
  expect((await late.press(asked.tokenOf('Yes'), LATER)).text).toContain(done)
  expect((await late.press(asked.tokenOf('Yes'), LATER)).answer.type).toBe('refusal')

  expect((await soon.press((await soon.say(said)).tokenOf('Undo'), SOON)).text).toContain(done)
})

test.each([
  [LOG, 'cause: a bad push', 'remove #1, which has a review'],
  [SLO, '/slo log checkout 14:02-14:49', 'forget checkout, which has incidents'],
])('it asks before it takes later work along: %s', async (said, later, question) => {
  const chat = openChat()
  const undo = (await chat.say(said)).tokenOf('Undo')
  await chat.say(later)
  expect((await chat.press(undo)).text).toContain(question)
  expect(await chat.spent('checkout')).toBe(47)
})

test('an import asks once it has been reviewed, but not for the lines that it brought', async () => {
  for (const isReviewed of [false, true]) {
    const chat = openChat()
    const preview = await chat.say(`${SLO} || ${IMPORT}`)
    const undo = (await chat.press(preview.tokenOf('Import'))).tokenOf('Undo')
    if (isReviewed) await chat.say('/slo note #1 action: add a disk alert')
    const asked = await chat.press(undo)
    expect(asked.text).toContain(isReviewed ? '#1, which has a review' : "I've undone the import")
    if (isReviewed) await chat.press(asked.tokenOf('Yes'))
    expect(await chat.spent('checkout')).toBe(0)
  }
})

test('one Yes stands for all parts of a late Undo', async () => {
  const chat = openChat()
  await chat.send({ call: sloCall('tell', { when: '14:02-14:49', target: '99.9', service: 'checkout' }) })
  const undo = (await chat.agree('log it')).tokenOf('Undo')
  const asked = await chat.press(undo, LATER)
  expect((await chat.press(asked.tokenOf('Yes'), LATER)).text).toMatch(/Removed #1.*Forgotten/s)
})

test('taking a correction back keeps a target that was told since', async () => {
  const chat = openChat()
  const undo = (await chat.say(`${TOLD} || /slo edit target=99.9 || it ended at 14:55`)).tokenOf('Undo')
  await chat.say('/slo edit target=99.5')
  expect((await chat.press(undo)).text).toMatch(/47 minutes.*99\.5%/)
})

test("an earlier Undo doesn't overwrite a later value of the same field", async () => {
  const chat = openChat()
  const undo = (await chat.say(`${TOLD} || /slo edit target=99.5`)).tokenOf('Undo')
  await chat.say('/slo edit target=99')
  expect((await chat.press(undo)).answer.code).toBe('changed-since')
})

test("taking logging back leaves the review's actions open", async () => {
  const chat = openChat()
  const logged = await chat.say(`${SLO} || ${TOLD} || action: add fencing || log it`)
  expect((await chat.press(logged.tokenOf('Undo'))).text).toContain('unconfirmed again')
  expect((await chat.say('^/slo actions')).text).toContain('add fencing')
})
