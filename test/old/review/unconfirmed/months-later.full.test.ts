// A report keeps its doubts however late it's asked for, until somebody settles them.

import { describe, expect, test } from 'vitest'
import { direct } from '../../../support/stores.ts'
import { firstLine, HOUR, openTeam, type Team } from './team.ts'

const REPORT = '/slo report period=2026-11'
const SHORT = '14:12 Ana checkout was down for everybody from 14:00 to 14:10'

const DOUBTS: Record<string, (team: Team) => Promise<unknown>> = {
  'a guess': (team) => team.thread(HOUR).plain.count(),
  'a guess in #inc-checkout': (team) => team.thread(HOUR, 'inc-checkout').plain.count(),
  async 'a guess whose end was told'(team) {
    const { plain } = team.thread('14:02 Ana checkout is down for everybody since 14:00')
    await plain.count()
    await plain.say('it was back at 15:00')
  },
  async 'trouble in a thread that was read in part'(team) {
    const thread = team.thread(HOUR)
    thread.talk.missing = 'part'
    await thread.plain.count()
  },
  async 'a relapse of a logged outage'(team) {
    const thread = team.thread(SHORT)
    await thread.plain.log(await thread.plain.count())
    thread.add('14:30 Raj checkout is down again')
    await thread.plain.count()
  },
}

describe.each(Object.entries(DOUBTS))('%s', (_, raise) => {
  test("is in its month's report 100 days later, which can dismiss it", async () => {
    const team = await openTeam()
    await raise(team)
    await team.wait(100 * 24)
    const thread = team.thread().plain
    let report = await thread.say(REPORT)
    expect([firstLine(report), await team.gate()]).toEqual([expect.stringContaining('missed its target'), 'enough'])
    expect(await team.dump()).not.toMatch(/okapi|zebra|down again/)
    // A thread that was read in part has a guess too.
    for (let presses = 0; presses < 2 && firstLine(report).includes('missed its target'); presses++) {
      await thread.press(report, "Don't count")
      report = await thread.say(REPORT)
    }
    await team.wait(100 * 24)
    expect(firstLine(await thread.say(REPORT))).toContain('met its target')
  })
})

test('logging an old guess settles it', async () => {
  const team = await openTeam()
  await team.thread(HOUR).plain.count()
  await team.wait(100 * 24)
  await team.aside('/slo log checkout 2026-11-20 14:00-14:20')
  expect(firstLine(await team.aside(REPORT))).toContain('met its target')
})

test.each([true, false])('an excluded outage stays in the history, with a model: %s', async (hasModel) => {
  const team = await openTeam({ hasModel })
  await team.thread(HOUR).count()
  await team.wait(20 * 24)
  const thread = team.thread()
  await thread.press(await thread.say('/slo deploy'), "Don't count")
  await team.wait(29 * 24)
  expect(await direct(team.config, 'select kind from outages')).toHaveLength(1)
  await team.wait(2 * 24)
  expect(await direct(team.config, 'select kind from outages')).toHaveLength(1)
})

test.each(['it was down 16:00 to 16:20 just now', 'checkout is down again since 16:30'])(
  "in an old thread, “%s” is today's outage, and the old one still counts",
  async (said) => {
    const team = await openTeam({ hasModel: false })
    const thread = team.thread(HOUR)
    await team.wait(72)
    await thread.count()
    expect((await thread.say(said)).text).toMatch(/23 Nov|today/)
    expect(await team.gate()).not.toBe('enough')
    expect((await team.aside('/slo incidents')).text).toContain('20 Nov')
  },
)

test('a whole sum beside a logged incident can still be counted as a second outage', async () => {
  const thread = (await openTeam({ hasModel: false })).thread()
  await thread.say('checkout was down from 14:00 to 15:00 for everybody')
  await thread.say('log it')
  expect((await thread.say('we were down 47 minutes, our SLO is 99.9% over 30 days')).text).toContain('107 spent')
})

test('a guess is deleted once its own button has logged it', async () => {
  const team = await openTeam({ hasModel: false })
  const thread = team.thread(HOUR)
  await thread.log(await thread.count())
  await team.wait(32 * 24)
  expect(await direct(team.config, 'select kind from outages')).toEqual([])
})

test('a guess that a command has logged stays, and counts again if that incident is removed', async () => {
  const team = await openTeam({ hasModel: false })
  await team.thread(HOUR).count()
  await team.aside('/slo log checkout 14:00-14:20')
  await team.wait(100 * 24)
  await team.aside('/slo remove checkout 1')
  expect(firstLine(await team.aside(REPORT))).toContain('may have missed its target')
})
