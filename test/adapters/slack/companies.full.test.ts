// A watch keeps out of Slack Connect's channels, and leaves out another company's words after the sharing has ended.

import { expect, test } from 'vitest'
import { textOf } from '../watched-team.ts'
import { mentioned } from './run-bot.ts'
import { openSlackTeam, RATE_LIMITED, type SlackTeam } from './watching-team.ts'
import type { Fields } from './web-api.ts'

const PROFILES: Record<string, Fields> = {
  UVENDOR: { team_id: 'T9' },
  USIBLING: { team_id: 'T2', enterprise_user: { enterprise_id: 'E1' } },
}
const APP = { user: undefined, subtype: 'bot_message', bot_id: 'B1' }

async function open(): Promise<SlackTeam> {
  const team = await openSlackTeam()
  team.alter('users.info', (usual, { user = '' }) =>
    PROFILES[user] ? { body: { ok: true, user: PROFILES[user] } } : usual,
  )
  return team
}

test("the past of a channel that's no longer shared is read without the other company's messages", async () => {
  await using team = await open()
  await team.say('team', 'their file', undefined, { user: 'UVENDOR', subtype: 'file_share' })
  const thread = await team.say('team', 'our message')
  await team.say('team', 'their reply', thread, { user: 'UVENDOR', team: 'T0001', user_team: 'T9' })
  await team.say('team', 'their message', undefined, { user: 'UVENDOR', team: 'T9' })
  await team.say('team', 'their alert', undefined, { ...APP, bot_id: 'B9', bot_profile: { team_id: 'T9' } })
  await team.say('team', 'our alert', undefined, APP)
  team.setClock('05-03 09:00')
  await team.ask('team', '/slo watch')
  await team.orderPast(30)
  await team.tickAt('05-03 09:05')

  expect(
    team
      .read()
      .match(/(?<=: )(?:our|their) \w+/g)
      ?.sort(),
  ).toEqual(['our alert', 'our message'])
})

test("an organisation's other workspace is no other company, even if its profile fails at first", async () => {
  await using team = await open()
  team.alter('auth.test', ({ body }) => ({ body: { ...body, enterprise_id: 'E1' } }))
  await team.say('team', 'ours', undefined, { user: 'USIBLING', team: 'T2' })
  await team.say('team', 'theirs', undefined, { user: 'UVENDOR', team: 'T9' })
  let isLimited = true
  team.alter('users.info', (usual) => (isLimited ? RATE_LIMITED : usual))
  const read = () => team.source.read(team.id, team.ids.team, '', 0)

  await expect(read()).rejects.toThrow(/rate/i)
  isLimited = false
  expect((await read()).messages).toMatchObject([{ isOutsider: false }, { isOutsider: true }])
})

test("another company changes nothing by a mention that doesn't name their workspace", async () => {
  await using team = await open()
  const { ada, bob } = team.api.people
  team.alter('users.info', (usual, { user }) =>
    user === bob ? { body: { ok: true, user: PROFILES.UVENDOR } } : usual,
  )
  const event = { text: mentioned('/slo log checkout 12m'), channel: team.ids.team, team: undefined }
  const send = (user: string) => team.event('app-mention', { ...event, user }, { is_ext_shared_channel: true })

  expect(textOf(await send(bob))).toContain('Only people from')
  expect(textOf(await send(ada))).toContain('31 minutes')
})

test.each(['shared', 'invited'] as const)("no order, pattern or past joins a channel that's %s", async (state) => {
  await using team = await open()
  await team.create('vendor')
  await team.turn('new', state)
  const refusal = await team.ask('team', '/slo watch #vendor')
  for (const line of ['/slo watch', '/slo watch inc-*']) await team.ask('team', line)
  await team.create('inc-vendor')
  await team.orderPast(30)
  const summary = []
  for (const minute of [5, 6, 7, 8]) summary.push(...(await team.tickAt(`05-01 09:0${minute}`)))

  expect(team.calls('conversations.join')).toEqual([])
  expect(textOf(refusal)).toContain('another company can read along')
  expect(textOf(summary)).toContain('#inc-vendor (another company can read along)')
})
