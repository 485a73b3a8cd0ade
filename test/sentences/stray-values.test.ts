// Without a model, a remark that happens to have a value or an "it" changes no outage's figures by itself.
// @module-tag guessing

import { describe, expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** wallet has 43 minutes. It's 17:00 UTC on Thursday 6 May 2027. */
async function openThread(...messages: string[]) {
  const team = await openTeam()
  await team.say('/slo set wallet 99.9 30d')
  const tell = (say: string, thread = 't') => team.send({ say }, { thread })
  for (const message of messages) await tell(message)
  const record = async () => (await team.say('/slo incidents')).text
  const verdict = async () => (await team.say('/slo deploy wallet')).answer.verdict
  return { ...team, tell, record, verdict }
}

const ASKED = {
  share: ['wallet has been down since 15:00', "it's back"],
  end: ['wallet went down yesterday at 14:00'],
  day: ['wallet was down for 2 hours'],
}

describe("a review's open question", () => {
  test.for([
    ['share', '+1'],
    ['share', 'refund them 10%'],
    ['share', '5% of revenue is gone'],
    ['share', "I'm 10% sure"],
    ['end', '+1'],
    ['end', '1 sec'],
    ['end', 'just a minute'],
    ['end', '20 min, checking'],
    ['day', "I'm off on Friday"],
  ] as const)('for the %s takes no figure from “%s”', async ([topic, remark]) => {
    const team = await openThread(...ASKED[topic])
    const before = await team.record()
    await team.tell(remark)

    expect(await team.record()).toBe(before)
  })

  test.for([
    ['share', 'about a third'],
    ['share', "10% of users couldn't pay"],
    ['end', '20 minutes'],
    ['end', 'it lasted 2 minutes'],
    ['day', 'yesterday'],
  ] as const)('for the %s takes “%s” at once', async ([topic, answer]) => {
    const team = await openThread(...ASKED[topic])

    expect((await team.tell(answer)).text).toContain('Updated #1')
  })

  test('takes an unsure figure after a Yes, and goes on', async () => {
    const team = await openThread(...ASKED.share)
    const asked = await team.tell('the dashboard says 10%')
    expect(await team.verdict()).toBe('no')

    expect((await team.press(asked, 'Yes')).text).toContain('What caused it?')
    expect(await team.verdict()).toBe('yes')
  })

  test('stays open after “all good”', async () => {
    const team = await openThread(...ASKED.share, 'all good')

    expect((await team.tell('10%')).text).toContain('10% affected')
  })

  test.for([
    ['not search', false],
    ['search was fine', false],
    ['ask the search team', false],
    ['it was search', true],
  ] as const)('for the service takes “%s”: %s', async ([words, isTaken]) => {
    const team = await openThread('/slo set search 99.9 30d')
    const tell = (say: string) => team.send({ say }, { place: 'incidents', thread: 'i' })
    expect((await tell('the site was down from 14:00 to 16:00')).text).toContain('Which service was it?')
    await tell(words)

    expect((await team.say('/slo deploy search')).text.includes('about 120')).toBe(isTaken)
  })
})

describe('a plain form without a name', () => {
  test.for([
    ['14:00-16:00', 'the rollback took 10 minutes', 'sorry, 5 minutes'],
    ['14:00-16:00', 'cause: the db migration', 'it was planned'],
    ['since 16:50', 'the status page is down too', "it's back"],
    ['since 16:50', "we're off to lunch", "we're back"],
  ] as const)('asks before it makes %s cheaper after “%s”', async ([when, remark, form]) => {
    const team = await openThread(`/slo log wallet ${when}`, remark)
    const asked = await team.tell(form)
    expect(await team.verdict()).toBe('no')

    await team.press(asked, 'Yes')
    expect(await team.verdict()).toBe('yes')
  })

  test.for([
    ['cause: a race in the retry code', "it's not fixed yet"],
    ['the backfill took 1 hour', 'sorry, 90 minutes'],
    ['staging is broken', "it's down again"],
  ] as const)('is only bad news after “%s”', async ([remark, form]) => {
    const team = await openThread('/slo log wallet 14:00-14:10', remark)
    const asked = await team.tell(form)
    expect(await team.verdict()).toBe('depends')

    await team.press(asked, 'Keep it')
    expect(await team.verdict()).toBe('yes')
  })

  test.for([
    ['/slo deploy', "it's back"],
    ['the status page is down too', 'wallet is back'],
  ] as const)('acts at once after “%s” as “%s”', async ([before, form]) => {
    const team = await openThread('/slo log wallet since 16:50', before)

    expect((await team.tell(form)).text).toContain('Ended #1')
  })
})

test('a late all-clear asks when an unconfirmed outage was over', async () => {
  const team = await openThread('wallet has been throwing errors since 16:50')
  await team.wait(90)

  expect((await team.tell("it's back")).text).toContain('When was it back?')
  expect((await team.tell('17:10')).text).toContain('20 minutes')
})

test.for(['t', 'other'])('“wallet is down” in thread %s counts beyond a plan for 10%', async (thread) => {
  const team = await openThread('/slo log wallet since 16:00 planned=yes share=10%')
  await team.tell('wallet is down', thread)

  expect(await team.verdict()).toBe('no')
})
