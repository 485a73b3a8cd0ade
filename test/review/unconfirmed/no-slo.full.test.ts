// An incident's channel that has no SLO is told so, and gets the way to one.

import { describe, expect, test } from 'vitest'
import { calls, wrote } from '../../support/model.ts'
import { HOUR, openTeam, type Thread } from './team.ts'

const WARNING = "isn't on an SLO"
const QUESTIONS = {
  counted: (thread: Thread) => thread.count(),
  'answered by a model without a count': (thread: Thread) =>
    thread.say('are we ok?', calls('slo ask'), wrote('Maybe.')),
  guessed: (thread: Thread) => thread.plain.say('how long was it down?'),
}

describe.each(Object.entries(QUESTIONS))('an outage that was %s', (_, ask) => {
  test('in #inc-basket is said to be on no SLO, until somebody picks one', async () => {
    const team = await openTeam()
    const thread = team.thread(HOUR, 'inc-basket')
    const answer = await ask(thread)
    expect(answer.text).toContain(WARNING)
    await thread.press(await thread.press(answer, "Use my team's SLO"), 'checkout')
    expect(await team.gate()).toBe('unconfirmed')
    expect((await ask(thread)).text).not.toContain(WARNING)
  })

  test("gets the same answer if the channel is named after a private channel's SLO", async () => {
    const team = await openTeam({ home: 'private-shop' })
    const named = await ask(team.thread(HOUR, 'inc-checkout'))
    const other = await ask(team.thread(HOUR, 'inc-basket'))
    expect([named.text, named.labels]).toEqual([other.text, other.labels])
  })
})
