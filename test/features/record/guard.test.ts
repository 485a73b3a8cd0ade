// A change only alters what it names, and asks before it makes an outage cheaper by anything else.

import { describe, expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

const A = { thread: 'a' }
const BOB = { thread: 'a', person: 'bob', name: 'Bob' }

async function withCheckout(more = ''): Promise<Team> {
  const team = await openTeam()
  await team.say(`/slo set name=checkout target=99.9 window=30d ${more}`)
  return team
}

const verdict = async (team: Team): Promise<string> => (await team.say('/slo deploy checkout')).answer.verdict
const incidents = async (team: Team) => (await team.say('/slo incidents')).answer.incidents

describe('two corrections of one incident', () => {
  async function corrected() {
    const team = await withCheckout()
    await team.say('/slo log checkout 10:00-10:30 share=10%', A)
    const share = await team.send({ say: 'actually all users were affected' }, A)
    const end = await team.send({ say: 'actually it lasted until 12:00' }, BOB)
    return { team, share, end }
  }

  test('count together', { tags: 'guessing' }, async () => {
    const { team } = await corrected()

    expect(await team.gate()).toMatchObject({
      verdict: 'depends',
      unconfirmed: { worstRemainingSeconds: 2592 - 7200 },
    })
  })

  test('both stay with a Yes to the second', { tags: 'guessing' }, async () => {
    const { team, end } = await corrected()

    expect((await team.press(end, 'Yes')).answer).toMatchObject({ seconds: 7200, share: 1 })
    expect(await team.gate()).not.toHaveProperty('unconfirmed')
  })

  test('the second still counts after a Yes to the first', { tags: 'guessing' }, async () => {
    const { team, share } = await corrected()

    expect((await team.press(share, 'Yes')).answer).toMatchObject({ seconds: 1800, share: 1 })
    expect(await verdict(team)).toBe('depends')
  })

  test('one **Keep it** answers both', { tags: 'guessing' }, async () => {
    const { team, end } = await corrected()
    await team.press(end, 'Keep it')

    expect(await team.gate()).not.toHaveProperty('unconfirmed')
  })

  test('a Yes asks again once the figures have changed', { tags: 'guessing' }, async () => {
    const { team, end } = await corrected()
    await team.say('/slo edit 1 end=11:00')
    const again = await team.press(end, 'Yes')

    expect(again.text).toMatch(
      /^That has changed since I asked\. Should I change #1 on checkout from 1 hour.* to 2 hours/,
    )
    expect((await team.press(again, 'Yes')).answer).toMatchObject({ seconds: 7200, share: 1 })
  })

  test("a Yes doesn't end a later relapse unasked", { tags: 'guessing' }, async () => {
    const { team, end } = await corrected()
    await team.say('/slo edit 1 phase="since 16:30"')

    expect((await team.press(end, 'Yes')).text).toContain('has changed since')
    expect(await verdict(team)).toBe('no')
  })

  test.for(['remove 1', 'exclude 1 the CDN'])(
    '/slo %s asks before they go along',
    { tags: 'guessing' },
    async (line) => {
      const { team } = await corrected()
      const asked = await team.say(`/slo ${line}`)

      expect(asked.text).toContain('somebody has reported')
      expect(await verdict(team)).toBe('depends')
      await team.press(asked, 'Yes')
      expect(await verdict(team)).toBe('yes')
    },
  )
})

describe('logging over an unconfirmed outage', () => {
  test('asks with both figures if that is cheaper, and can keep them apart', async () => {
    const team = await withCheckout()
    await team.say('/slo tell name=checkout when="yesterday 60m"', A)
    const asked = await team.say('/slo log checkout yesterday 20:00-22:00 2%', { thread: 'b' })

    expect(asked.text).toMatch(/unconfirmed #1 on checkout \(1 hour, yesterday\)\? Yes logs it as 2 hours.*2%/)
    expect(await verdict(team)).toBe('depends')
    await team.press(asked, 'No, log a second one')
    expect((await team.say('/slo checkout')).answer.spentSeconds).toBe(144)
    expect((await team.say('/slo deploy checkout')).text).not.toContain('somebody says')
  })

  test('counts the longer times while that question is open', async () => {
    const team = await withCheckout()
    await team.say('/slo tell name=checkout when=10:00-10:10', A)
    const asked = await team.say('/slo log checkout 10:05-12:00', A)

    expect(await verdict(team)).toBe('depends')
    expect((await team.press(asked, 'Yes')).answer).toMatchObject({ id: 1, seconds: 6900 })
  })

  test("doesn't drop its count", async () => {
    const team = await withCheckout('traffic="2M a day"')
    await team.say('/slo tell name=checkout when=10:00-10:10 failed=100000', A)

    expect((await team.say('/slo log checkout 10:00-10:10', A)).text).toContain('100,000 failed events')
    expect(await verdict(team)).toBe('depends')
  })

  test("doesn't ask if nothing gets cheaper", async () => {
    const team = await withCheckout()
    await team.say('/slo tell name=checkout when=10:00-10:10 share=50%', A)

    expect((await team.say('/slo log checkout 09:55-10:15')).answer).toMatchObject({ id: 1, logged: 'new' })
  })
})

test('marking a part as planned asks, and the rest goes on counting', async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 08:00-09:30')
  const asked = await team.say('/slo edit 1 phase=08:00-08:20 planned=yes')

  expect(asked.text).toMatch(/from 90 minutes, .* to 70 minutes, .* add 20 minutes, .* planned/)
  await team.press(asked, 'Yes')
  expect((await team.say('/slo checkout')).answer.spentSeconds).toBe(4200)
  expect(await incidents(team)).toContainEqual(expect.objectContaining({ seconds: 1200, planned: true }))
})

test('the gate names an outage that was marked as planned while it was logged', async () => {
  const team = await withCheckout()
  await team.say('/slo tell name=checkout when=10:00-12:00', A)
  await team.press(await team.say('/slo log planned=yes', A), 'Yes')

  expect((await team.say('/slo deploy checkout')).text).toContain('marked as planned afterwards')
})

test('starting over asks before it removes an outage, and can keep it', async () => {
  const team = await withCheckout()
  await team.say('/slo tell name=checkout when="since 16:00"', A)
  const asked = await team.send({ say: 'start over' }, BOB)

  expect(asked.text).toContain('Should I remove #1 on checkout (down since')
  await team.press(asked, 'Keep it, and move on')
  expect(await verdict(team)).toBe('depends')
})

test("a late **Don't count it** asks if the outage has grown", async () => {
  const team = await withCheckout()
  await team.say('/slo tell name=checkout when=10:00-11:00', A)
  const held = await team.say('/slo deploy checkout')
  await team.say('/slo edit 1 end=11:30')
  const asked = await team.press(held, "Don't count it")

  expect(asked.text).toContain('90 minutes')
  expect(await verdict(team)).toBe('depends')
})

test("a late reading of a message asks before it undoes a colleague's correction", { tags: 'guessing' }, async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 16:00-16:10', A)
  const doubt = await team.send({ say: 'I meant 15:50' }, A)
  await team.say('/slo edit 1 start=15:00', BOB)

  expect((await team.press(doubt, 'Start 16:00 → 15:50')).text).toContain('from 70 minutes')
  expect(await verdict(team)).toBe('no')
})

test('a late Yes for "the last incident" asks again if that is another one by now', async () => {
  const team = await withCheckout()
  await team.say('/slo log checkout 10:00-10:05')
  const asked = await team.say('/slo cancel checkout')
  await team.say('/slo log checkout 12:00-14:00')

  expect((await team.press(asked, 'Yes')).text).toContain('Should I remove #2 on checkout (2 hours')
  expect(await verdict(team)).toBe('no')
})

test("an Undo doesn't remove an outage that another has been joined with", async () => {
  const team = await withCheckout()
  const logged = await team.say('/slo log checkout 10:00-12:00', A)
  await team.say('/slo log checkout 10:10-11:30', { thread: 'b' })
  await team.say('/slo join 1, 2')

  expect((await team.press(logged, 'Undo')).text).toContain('has changed since')
  expect(await verdict(team)).toBe('no')
})

describe.for(['a', 'b'])('after a report in thread %s that an outage goes on', (thread) => {
  async function goesOn(team: Team): Promise<void> {
    await team.wait(5)
    await team.send({ say: 'checkout is still down' }, { ...BOB, thread })
  }

  test("an Undo doesn't remove it", async () => {
    const team = await withCheckout()
    const logged = await team.say('/slo log checkout since 16:50', A)
    await goesOn(team)

    expect((await team.press(logged, 'Undo')).text).toContain('has changed since')
    expect(await verdict(team)).toBe('no')
  })

  test('an earlier Yes to its end asks again', { tags: 'guessing' }, async () => {
    const team = await withCheckout()
    await team.say('/slo log checkout since 16:50', A)
    const asked = await team.send({ say: 'I think it ended at 16:55' }, A)
    await goesOn(team)

    expect((await team.press(asked, 'Yes')).text).toContain('has changed since')
    expect(await verdict(team)).toBe('no')
  })
})

describe('a count of failed events', () => {
  const spent = async (team: Team): Promise<number> => (await team.say('/slo checkout')).answer.spentSeconds
  async function counted(when: string): Promise<Team> {
    const team = await withCheckout('traffic="864000 a day"')
    await team.say(`/slo log checkout ${when} failed=100`, A)
    return team
  }

  test('stays for a corrected time', async () => {
    const team = await counted('10:00-10:30')
    await team.say('/slo edit 1 end=10:45')

    expect(await spent(team)).toBe(10)
  })

  test.for(['phase=12:00-13:00', 'end=11:30:01'])("doesn't cover %s, until somebody counts again", async (more) => {
    const team = await counted('10:00-10:30')
    const { text } = await team.say(`/slo edit 1 ${more}`)

    expect(text).toContain('100 failed events until 10:30 and the rest estimated')
    expect(await spent(team)).toBeGreaterThanOrEqual(3610)
    await team.say('/slo edit 1 failed=100')
    expect(await spent(team)).toBe(10)
  })

  test("doesn't cover a far larger share, until somebody counts again", async () => {
    const team = await counted('10:00-12:00 10%')
    await team.say('/slo edit 1 share=20%')
    expect(await spent(team)).toBe(10)

    expect((await team.say('/slo edit 1 share=100%')).text).toContain('100 failed events and the rest estimated')
    expect(await verdict(team)).toBe('no')
    await team.say('/slo edit 1 failed=100')
    expect(await spent(team)).toBe(10)
  })

  test("doesn't cover what fails after it was taken", async () => {
    const team = await counted('since 16:55')
    await team.wait(120)
    await team.say('/slo end checkout')

    expect(await verdict(team)).toBe('no')
  })
})

describe("a typed log's note swallows", () => {
  test.for(['20m ongoing', '20m so far', '16:50-16:55, still down'])('no word that it goes on: %s', async (when) => {
    const team = await withCheckout()
    await team.press(await team.say(`/slo log checkout ${when}`), 'Yes')

    expect((await team.say('/slo deploy checkout')).text).toContain('still down')
  })

  test.for([' and search 10:00-14:00', ', search since 10:00'])('no second SLO: %s', async (rest) => {
    const team = await withCheckout()
    await team.say('/slo set search 99.9 30d')
    const asked = await team.say(`/slo log checkout${rest}`)
    await team.press(asked, 'Log it on checkout')
    await team.press(asked, 'Log it on search')

    expect(await verdict(team)).toBe('no')
    expect((await team.gate('search')).allowed).toBe(false)
  })
})

test("a least length isn't logged as the length", async () => {
  const team = await withCheckout()

  expect((await team.say('/slo log checkout at least 20m')).text).toContain("I haven't logged that")
  expect(await incidents(team)).toEqual([])
})

test("an outage of days without a time of day counts in the month that it can't have ended before", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 calendar month')
  await team.say('/slo log name=checkout when="2027-04-30 48h"')

  expect((await team.say('/slo deploy checkout')).answer).toMatchObject({ verdict: 'no', spentSeconds: 86_400 })
})
