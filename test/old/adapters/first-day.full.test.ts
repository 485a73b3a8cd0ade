// A new team follows the manual from its first SLO to the summary of its past, through Bolt and discord.js.

import { expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { APRIL, FEBRUARY, findsBoth } from '../watching/past-team.ts'
import { at } from '../watching/team.ts'
import { PLATFORMS } from '../../adapters/channels.ts'
import { openWatchedTeam, postsOf, textOf } from '../../adapters/watched-team.ts'

const withButton = (seen: readonly Seen[], label: string): Seen | undefined =>
  seen.findLast(({ buttons }) => buttons.some((each) => each.label === label))

test.each(PLATFORMS)('on %s, a new team gets its last three months despite a 429', async (platform) => {
  await using team = await openWatchedTeam(platform, 90)
  const press = (seen: readonly Seen[], label: string) => team.press(withButton(seen, label), label)
  await team.create('inc-certificate')
  await team.write('new', at('02-10 14:31'), FEBRUARY)
  const thread = await team.write('team', at('04-20 10:05'), 'is anything wrong?')
  await team.write('team', at('04-20 10:21'), APRIL, thread)
  team.model.reads(findsBoth)

  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo watch on']) await team.ask('team', line)
  const offer = await press(await team.ask('team', '/slo watch inc-*'), 'Open and watch')
  expect(textOf(offer)).toMatch(/inc-certificate.*can hold deploys/)
  await team.tickAt('05-01 09:05')
  expect(team.read()).toBe('')
  await press(
    await team.command(platform === 'Slack' ? '/slo watch since=90d' : '/slo watch since:90d'),
    'Read the last 90 days',
  )
  team.fail('rate limit', 'team', thread)
  const seen: Seen[] = []
  for (const time of ['05-01 09:06', '05-01 09:08', '05-01 11:00']) seen.push(...(await team.tickAt(time)))

  expect(postsOf(seen).map(team.whereIs)).toEqual(['team', 'team', 'new'])
  expect(seen.at(-1)?.text).toMatch(/found 2 outages in 3 messages.*23 minutes left.*2 times.*renewal/s)
  expect(team.model.readings).toHaveLength(1)
  expect(textOf(await press(seen, 'All outages'))).toMatch(/10 Feb/)
  expect(textOf(await press(seen, 'Close 1 action older than 30 days'))).toContain('closed 1 action')
  expect(textOf(await team.tickAt('05-01 11:01'))).toMatch(/^(?!.*renewal).*found 2 outages/s)
  expect(textOf(await team.ask('team', '/slo similar certificate expired'))).toContain('10 Feb')
})
