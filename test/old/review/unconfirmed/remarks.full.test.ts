// Without a model, a short remark beside an outage never leads to a wrong figure or a wrong yes.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

const SAVED = '/slo set checkout 99.9'
const ENDED = `${SAVED} || checkout was down today 16:20 to 16:50`

describe('an outage that goes on', () => {
  test.each([
    "it's still going",
    'it is still going',
    'its still going',
    'it is still ongoing',
    'it is still happening',
    "it hasn't recovered",
    'it has not recovered',
  ])('“%s” holds the deploy', async (remark) => {
    const chat = openChat()
    expect((await chat.say(`${ENDED} || ${remark}`)).text).toContain('Is it still going on?')
    expect((await chat.say('^/slo deploy checkout')).text).not.toMatch(/^Yes/)
  })

  test.each(["it hasn't recovered", 'it has not come back yet'])("“%s” doesn't end it", async (remark) => {
    const chat = openChat()
    expect((await chat.say(`${ENDED} || it is still down || ${remark}`)).text).not.toMatch(/minutes|over\?/)
    expect((await chat.say('^/slo deploy checkout')).text).toMatch(/^No/)
  })
})

test('a no to logging says that the outage still counts, and offers to leave it out', async () => {
  const chat = openChat()
  expect((await chat.say(`${SAVED} || checkout had errors 08:00-14:00`)).text).toContain('Should I log this')
  expect((await chat.say('no')).text).toMatch(/haven't logged it.*still counts.*Don't count it/s)
})

describe('a remark on the budget', () => {
  test.each(['we have 13 min of budget left', 'we have 31% of the budget left'])(
    "“%s” doesn't count the outage twice",
    async (remark) => {
      const chat = openChat()
      expect((await chat.say(`${ENDED} || ${remark}`)).text).toContain('already include this outage?')
      expect((await chat.say('yes')).text).toContain('13 minutes left')
    },
  )

  test.each(['we missed the SLO', 'we missed our target'])('“%s” gets the figures', async (remark) => {
    expect((await openChat().say(`${ENDED} || ${remark}`)).text).toContain('30 spent, 43 allowed')
  })
})
