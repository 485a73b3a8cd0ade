// A team's own policy may stop releases while there's still budget, so no verdict says yes beside it.

import { expect, test } from 'vitest'
import { openChat } from '../support/chat.ts'

const POLICY = '/slo policy Below 25% left, only fixes ship.'
const SPENT = '/slo set api 99.9 30d || /slo log api yesterday 38m'

test.each(['/slo deploy', 'can we deploy?', 'do we have to freeze?', 'when can we deploy again?'])(
  '"%s" gets the share that is left and the policy',
  async (question) => {
    const { text } = await openChat().say(`${SPENT} || ${POLICY} || ^${question}`)

    expect(text).toMatch(/^12% of the budget is left\..*Your policy: Below 25% left, only fixes ship\./s)
    expect(text).not.toMatch(/\b(?:Yes|No|Now)[,.]/)
  },
)

test('several SLOs get the least share', async () => {
  const { text } = await openChat().say(`${SPENT} || /slo set web 99 30d || ${POLICY} || ^/slo deploy`)

  expect(text).toMatch(/^12% of api's budget is left, which is the least\./)
})

test("a target that isn't saved gets no yes either", async () => {
  const told = 'we were down today 14:00-14:38, SLO 99.9 || cause: dns'
  const { text } = await openChat().say(`${POLICY} || ^${told} || can we deploy?`)

  expect(text).toMatch(/^12% of the budget is left\..*Your policy/s)
})

test('without a policy the verdict is a yes, and over budget it is a no with or without one', async () => {
  const chat = openChat()

  expect((await chat.say(`${SPENT} || ^can we deploy?`)).text).toMatch(/^Yes, there's budget/)
  expect((await chat.say(`/slo log api today 20m || ${POLICY} || ^can we deploy?`)).text).toMatch(/^No, hold/)
})
