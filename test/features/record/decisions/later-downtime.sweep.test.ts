// Mixes every decision with later downtime, by commands, talk and buttons. checkout's budget is 43.2 minutes.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runsOf } from '../../../support/sweeps.ts'
import { OVERRIDE, teamAfter } from './decisions.ts'
import { firstLine, type Team, type Thread } from './team.ts'

interface Scene {
  readonly team: Team
  /** The outage's own thread, and its number. */
  readonly thread: Thread
  readonly number: string
}

type Step = (scene: Scene) => Promise<unknown>

/** Says these lines in the outage's thread, and presses Yes if that's asked for. `N` is its number. */
const says =
  (...lines: string[]): Step =>
  async ({ thread, number }) => {
    for (const line of lines) {
      const reply = await thread.say(line.replace('N', number))
      if (reply.labels[0] === 'Yes') await thread.press(reply, 'Yes')
    }
  }

const saysAside =
  (line: string): Step =>
  ({ team, number }) =>
    team.aside(line.replace('N', number))

/** Presses a button below a verdict, if it has that one. */
const presses =
  (label: string): Step =>
  async ({ team, thread }) => {
    const verdict = await team.aside('/slo deploy')
    if (!verdict.labels.some((each) => each.startsWith(label))) return
    await thread.fill(verdict, label, { reason: 'the fix' })
  }

/** Two hours from 09:00, which spend the budget. */
const OUTAGES = [
  ['/slo log checkout today 09:00-11:00', '#1'],
  ['checkout was completely down today from 09:00 to 11:00', '#1'],
] as const

const DECISIONS: Record<string, Step> = {
  exclude: saysAside('/slo exclude N the CDN'),
  'exclude as planned': saysAside('/slo exclude N planned'),
  "Don't count": presses("Don't count"),
  'mark as planned': saysAside('/slo edit N planned=yes'),
  'log as planned': saysAside('/slo log checkout today 09:00-11:00 planned=yes'),
  'log and exclude': says('/slo confirm 1', '/slo exclude 1 the CDN'),
  'log and remove': says('/slo confirm 1', '/slo remove 1'),
  remove: saysAside('/slo remove N'),
  shorten: saysAside('/slo edit N end=09:10'),
  'shorten in words': says('actually it ended at 09:10'),
  'lower the share': saysAside('/slo edit N share=5%'),
  override: saysAside(OVERRIDE),
  Override: presses('Override'),
}

/** Each adds more than the budget, at a time that no decision knew of. */
const DOWNTIME: Record<string, Step> = {
  'another logged incident': saysAside('/slo log checkout today 13:00-15:00'),
  'another told outage': saysAside('checkout was completely down today from 13:00 to 15:00'),
  'a longer outage, told elsewhere': saysAside(
    'checkout was down today from 09:00 to 15:00, 100% of requests failed',
  ),
  'a longer outage, logged': says('/slo log checkout today 09:00-15:00'),
  'a relapse in words': says('checkout was completely down again from 13:00 to 15:00'),
  'a running relapse': says('checkout is down again since 16:00'),
  'a relapse without a yes': ({ thread }) => thread.say('checkout is down again since 16:00'),
  'a later end': says('/slo edit end=15:00 share=100%'),
  'an earlier start': says('/slo edit start=05:00 share=100%'),
  'a relapse that is logged by its button': async (scene) => {
    await saysAside('checkout was completely down today from 13:00 to 15:00')(scene)
    await presses('Log')(scene)
  },
}

const nameIn = (steps: Record<string, Step>) => fc.constantFrom(...Object.keys(steps))

test("later downtime always counts, and a result that a decision changed is in the report's first line", {
  tags: 'guessing',
}, async () => {
  const seen = { opened: 0, ownedUp: 0 }
  await fc.assert(
    fc.property(
      fc.constantFrom(...OUTAGES),
      fc.uniqueArray(nameIn(DECISIONS), { minLength: 1, maxLength: 2 }),
      nameIn(DOWNTIME),
      async ([line, number], decisions, downtime) => {
        // There's nothing left to correct.
        fc.pre(!(decisions.some((each) => each.endsWith('remove')) && /later end|earlier start/.test(downtime)))
        const team = await teamAfter()
        const scene = { team, thread: team.thread(), number }
        const isOpen = async () => ['enough', 'override'].includes(await team.gate())
        const lead = async () => firstLine(await team.aside('/slo report'))
        await scene.thread.say(line)
        await team.wait(1.5)

        for (const decision of decisions) await DECISIONS[decision]?.(scene)
        if (await isOpen()) seen.opened++
        const result = await lead()
        if (result.includes('Met so far')) {
          seen.ownedUp++
          expect(result).toMatch(/checkout would have missed/)
        }

        await team.wait(0.25)
        await DOWNTIME[downtime]?.(scene)
        // An override changes no figure, and goes on covering its outage if that is corrected.
        const isOverridden =
          decisions.some((each) => /override/i.test(each)) && /longer|later end|earlier start/.test(downtime)
        if (!isOverridden) expect(await isOpen()).toBe(false)
        expect(await lead()).not.toMatch(/Met so far: checkout\.$/)
      },
    ),
    { numRuns: runsOf(100), endOnFailure: true },
  )
  expect(seen.opened).toBeGreaterThan(10)
  expect(seen.ownedUp).toBeGreaterThan(10)
})
