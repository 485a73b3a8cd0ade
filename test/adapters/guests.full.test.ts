// A guest's change that could let deploys through waits for a member's Yes. Both go through the platform's SDK here.

import { describe, expect, test } from 'vitest'
import { openWorkspace } from './channels.ts'
import type { Seen } from './contract.ts'
import type { Json } from './discord/check.ts'
import * as people from './discord/people.ts'
import type { running } from './discord/run-bot.ts'
import type { run } from './slack/run-bot.ts'
import { textOf } from './watched-team.ts'

const LOGGED = '/slo log name:checkout when:yesterday 09:00-11:00'

async function heldTeam(platform: 'Slack' | 'Discord') {
  const team = await openWorkspace(platform)
  await team.command('/nines zone UTC')
  await team.command('/slo set name:checkout target:99.9 window:30d')
  const logged = await team.command(LOGGED)
  const readGate = await team.openGate()
  return { ...team, logged, readGate, isOpen: async () => (await readGate()) === 200 }
}

const withButton = (seen: readonly Seen[], label: string): Seen =>
  seen.find(({ buttons }) => buttons.some((each) => each.label === label)) as Seen

describe('on Slack', () => {
  async function teamWithGuest() {
    const team = await heldTeam('Slack')
    const program = team.standIn as Awaited<ReturnType<typeof run>>
    const { api } = program.slack
    // A profile is only looked up once, and the member's has been by now.
    api.next('users.info', { body: { ok: true, user: { name: 'bob', tz: 'UTC', is_restricted: true } } })
    const pressAsGuest = (seen: readonly Seen[], label: string) =>
      program.press(withButton(seen, label), label, api.people.bob)
    return { ...team, pressAsGuest }
  }
  type Team = Awaited<ReturnType<typeof teamWithGuest>>

  const says = (words: string) => (team: Team) => team.askAsWriter('team', words)

  test.each([
    ['/slo remove 1', says('/slo remove 1')],
    ['/slo edit 1 20m', says('/slo edit 1 20m')],
    ['/slo edit 1 planned=yes', says('/slo edit 1 planned=yes')],
    ['/slo set checkout 99', says('/slo set checkout 99')],
    ['Undo', (team: Team) => team.pressAsGuest(team.logged, 'Undo')],
  ])("a guest's “%s” only opens the gate with a member's Yes", async (_, act) => {
    await using team = await teamWithGuest()
    const asked = await act(team)
    expect(textOf(asked)).toContain("needs a member's Yes")
    expect(await team.isOpen()).toBe(false)

    expect(textOf(await team.pressAsGuest(asked, 'Yes'))).toContain('Only a member')
    expect(await team.isOpen()).toBe(false)

    await team.press(withButton(asked, 'Yes'), 'Yes')
    expect(await team.isOpen()).toBe(true)
  })

  test.each(['/slo policy default', '/slo policy min=1', '/slo policy Below 1% left, only fixes ship'])(
    "the gate refuses a policy that only has words until a member agrees to a guest's “%s”",
    async (change) => {
      await using team = await teamWithGuest()
      for (const line of ['/slo remove 1', '/slo policy Ask the release manager first']) await team.command(line)

      const asked = await team.askAsWriter('team', change)
      await team.pressAsGuest(asked, 'Yes')
      expect(await team.readGate()).toBe(400)

      await team.press(withButton(asked, 'Yes'), 'Yes')
      expect(await team.readGate()).toBe(200)
    },
  )
})

test("Discord has no guests, and somebody who may only read gets no Yes for a member's press", async () => {
  await using team = await heldTeam('Discord')
  const { discord, adapter } = team.standIn as Awaited<ReturnType<typeof running>>
  const typed = people.command('/slo remove incident:1')
  const asReader = { ...typed, member: { ...(typed.member as Json), permissions: '1024' } }
  const seen = await team.after(async () => {
    await discord.deliver('INTERACTION_CREATE', asReader)
    await discord.probe()
    await adapter.idle()
  })
  expect(textOf(seen)).toContain('not allowed to write here')
  expect(seen.flatMap(({ buttons }) => buttons)).toEqual([])
  expect(await team.isOpen()).toBe(false)
})
