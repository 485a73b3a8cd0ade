// An exclusion takes one outage out of the budget, and covers no other trouble.

import { describe, expect, test } from 'vitest'
import { actsOf, LATER_FIGURES, LOGGED, TOLD, teamAfter, WITHOUT_SIZE } from './decisions.ts'

describe('an exclusion', () => {
  test("doesn't cover later times that wait for a Yes", { tags: 'guessing' }, async () => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const words of [LOGGED, '/slo exclude 1 the CDN', 'it was down again 15:00 to 15:50'])
      await thread.say(words)
    expect((await team.readGate()).allowed).toBe(false)
  })

  test('ends if its incident gains time', async () => {
    const team = await teamAfter(LOGGED, '/slo exclude 1 the CDN', '/slo edit 1 end=11:10')
    expect(await team.logged()).toBe(130)
  })

  test.each([TOLD, 'checkout was down for 50 minutes today'])(
    "of “%s” doesn't cover its thread's next outage",
    async (line) => {
      const team = await teamAfter()
      const thread = team.thread()
      await thread.say(line)
      await team.aside('/slo exclude 1 planned')
      await thread.say('/slo tell when="Monday 60 minutes"')
      expect(await team.gate()).toBe('unconfirmed')
    },
  )

  test.each(['nothing failed', 'planned'])('of a running incident (%s) hides no later outage', async (reason) => {
    const team = await teamAfter('/slo log checkout since 16:50', `/slo exclude 1 ${reason}`)
    await team.wait(72)
    await team.aside(TOLD)
    expect(await team.gate()).not.toBe('enough')
  })

  describe.each([
    ['/slo log checkout since 16:50', true],
    ['checkout fell over at 16:50', false],
    ['checkout fell over at 16:00', false],
    ['checkout fell over at 16:50 || it is still down', true],
  ])('after “%s”', { tags: 'guessing' }, (lines, isRunning) => {
    async function excludedAs(reason: string) {
      const team = await teamAfter('/slo set search 99 30d')
      const thread = team.thread()
      for (const line of lines.split(' || ')) await thread.say(line)
      await team.aside(`/slo exclude 1 ${reason}`)
      expect(await actsOf(team)).toContain('exclude')
      await team.wait(0.25)
      return { team, thread }
    }

    test('hides no report from another thread', async () => {
      const { team } = await excludedAs('nothing failed')
      await team.aside('checkout is down')
      expect(await team.gate()).not.toBe('enough')
    })

    test('as “planned” only outlasts “checkout is still down” if the work was running', async () => {
      const { team, thread } = await excludedAs('planned')
      await thread.say('checkout is still down')
      expect((await actsOf(team)).includes('include')).toBe(!isRunning)
    })

    test.each([
      ['nothing failed', 'search is still down'],
      ['nothing failed', 'is checkout still down?'],
      ['nothing failed', 'it ended at 16:55'],
    ])('as “%s” outlasts “%s”', async (reason, words) => {
      const { team, thread } = await excludedAs(reason)
      await thread.say(words)
      expect(await actsOf(team)).not.toContain('include')
    })

    test("outlasts a guest's words", async () => {
      const { team, thread } = await excludedAs('nothing failed')
      await thread.guest.say('checkout is still down')
      expect(await actsOf(team)).not.toContain('include')
    })
  })

  test.each(LATER_FIGURES)(
    'of an outage without a size covers “%s”: %s',
    { tags: 'guessing' },
    async (words, isCovered) => {
      const team = await teamAfter()
      const thread = team.thread()
      for (const line of [WITHOUT_SIZE, '/slo exclude 1 the CDN', words]) await thread.say(line)
      expect((await team.gate()) === 'enough').toBe(isCovered)
    },
  )

  test('ends if a bare length grows', async () => {
    const team = await teamAfter('checkout was down for 5 minutes today', '/slo exclude 1 tiny', '/slo edit 1 3h')
    expect(await team.gate()).not.toBe('enough')
  })

  test('leaves no time behind once a correction is undone', { tags: 'guessing' }, async () => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const words of [TOLD, '/slo exclude 1 tiny', '/slo edit end=16:00']) await thread.say(words)
    expect(await team.gate()).not.toBe('enough')
    await thread.say('undo')
    expect(await team.gate()).toBe('enough')
  })

  test.each(['search #1 is beta'])('“%s” leaves out nothing', async (rest) => {
    const team = await teamAfter('/slo set search 99 30d', LOGGED, TOLD, `/slo exclude ${rest}`)
    expect(await actsOf(team)).not.toContain('exclude')
  })

  test("leaves a review's other outage in the budget", async () => {
    const team = await teamAfter()
    const thread = team.thread()
    for (const day of ['Monday', 'Tuesday']) await thread.say(`/slo tell name=checkout when="${day} 09:00-10:00"`)
    await team.aside('/slo exclude 1 planned')
    expect((await team.readGate()).unconfirmed?.remainingSeconds).toBe(2592 - 3600)
  })
})
