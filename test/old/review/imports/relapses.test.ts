// A timeline whose outage comes back, or begins as planned work, has that reading as its first button.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const FIRST = '09:00 api down\n09:10 back up'

test.each([
  [`${FIRST}\n10:00 it fell over a second time\n10:05 back up`, 15],
  [`${FIRST}\n10:00 OOM killed\n10:05 back up`, 15],
  [`${FIRST}\n10:00 relapse\n10:05 fixed`, 15],
  [`${FIRST}\n10:00 the old config is redeployed, same errors\n10:05 reverted, resolved`, 15],
  [`${FIRST}\n10:00 it fell over\n10:05 back up\n11:00 it fell over\n11:07 back up`, 22],
  ['10:00 planned maintenance starts, api down\n10:30 window ends, api still down\n10:55 api back up', 25],
])('%j', async (timeline, minutes) => {
  expect((await played(timeline)).reply.labels[0]).toContain(`(${minutes} minutes)`)
})

test('what people do after the recovery is no relapse', async () => {
  const { reply } = await played(`${FIRST}\n09:30 Mia writes to the customers\n10:00 resolved`)

  expect(reply.text).toMatch(/^Down 09:00 to 09:10/)
})

test('a partial outage is not headed "Down"', async () => {
  expect((await played('09:00 some users get timeouts\n09:30 recovered')).reply.text).toMatch(/^Disrupted 09:00/)
})

test('nor do its buttons say "Down"', async () => {
  const { reply } = await played('09:00 some users get timeouts\n09:10 recovered\n10:00 relapse\n10:05 fixed')

  expect(reply.labels[0]).toBe('09:00 to 09:10 and 10:00 to 10:05 (15 minutes)')
})

test('a relapse in a sentence needs no unit of its own', async () => {
  const { reply } = await played('/slo set api 99.9 || api was down 20 minutes, up for 10, then down again for 15')

  expect(reply.answer.spentSeconds).toBe(35 * 60)
})
