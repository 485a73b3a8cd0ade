// The first words of a budget's answer are true of the question, whichever call the model picks.

import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { reviewsWithModel } from '../support/model-review.ts'

const { openReview } = await reviewsWithModel()
const SLO = '/slo set shop 99.9 30d'
const told = (when: string) => `/slo tell name=shop when="${when}" share=100%`

test.each([
  [
    'I need shop offline for 15 minutes tomorrow, does that fit?',
    'slo what-if name=shop another=15m on=tomorrow',
    /^Over budget by 7/,
  ],
  ['room for how many 5 minute wobbles?', 'slo measure what=fits length=5m', /^1 more outage/],
  ['wibble shop minus #1?', 'slo show name=shop without=1', /^Without #1.* 13 minutes left/],
  ['where were we at beforehand?', 'slo measure what=before', /^13 minutes left before/],
])('“%s” leads with the figure that counts an unlogged review', async (message, written, lead) => {
  const chat = await openReview(SLO, told('yesterday 09:00-09:30'), '^/slo log shop 10:00-10:05')
  const { text } = await chat.tell(message, written)

  expect(text).toMatch(lead)
  expect(text).toMatch(/(That counts an|counting one) unconfirmed outage/)
})

test.each([
  ['09:50', 'hm, are we over', 'met', /^Yes, you breached/],
  ['09:50', 'so are we toast?', 'met', /^You breached/],
  ['09:10', 'should we hold it?', 'deploy', /^There's budget/],
  ['09:50', 'should we wait?', 'deploy', /^Hold releases/],
  ['09:10', 'should we hold it?', 'freeze', /^No, there's budget/],
])('down until %s, “%s” as %s', async (end, message, what, lead) => {
  const chat = await openReview(SLO, told(`09:00-${end}`))

  expect((await chat.tell(message, `slo measure what=${what}`)).text).toMatch(lead)
})

test('so is a verdict among several calls', async () => {
  const chat = await openReview(SLO, told('09:00-09:10'))
  const { text } = await chat.tell(
    'it ran til 09:12. should we hold it?',
    'slo facts end=09:12; slo measure what=deploy',
  )

  expect(text).toContain("There's budget to deploy")
})

test('without a model, a question that is turned around gets no yes', async () => {
  expect((await openChat().say(`${SLO} || any reason not to deploy?`)).text).toMatch(/^There's budget/)
})
