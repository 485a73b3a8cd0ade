// Drafts through the real SDKs: one that takes longer than a platform waits, and one for customers.

import { setTimeout } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { Seen } from './contract.ts'
import { onSlack, PLATFORMS, type Team } from './team.ts'
import { type Model, startModel } from './whole-bot.ts'

let model: Model

const withButton = (seen: readonly Seen[], label: string): Seen | undefined =>
  seen.findLast(({ buttons }) => buttons.some((button) => button.label === label))

async function reviewing<T extends Team>(open: (env: NodeJS.ProcessEnv) => Promise<T>): Promise<T> {
  model = await startModel()
  const team = await open(model.env)
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9', '/slo log checkout yesterday 14:02-14:49'])
    await team.say(line)
  return team
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('a slow draft shows that it is on its way, and arrives after the three seconds', async () => {
    await using team = await reviewing<Team>(open)
    const before = team.signs()
    model.says(() => setTimeout(3200, { text: 'Payments failed for 47 minutes.' }))
    const seen = await team.say('/slo write for=postmortem')

    expect(team.signs()).toBeGreaterThan(before)
    expect(seen.map(({ text }) => text).join()).toContain('language model')
    expect(await team.file()).toContain('Payments failed for 47 minutes.')
  })

  test('nobody else sees a draft for customers before it is shared', async () => {
    await using team = await reviewing<Team>(open)
    model.says({ commands: ['/slo write for=customers'] }, { text: 'You could not pay for 47 minutes.' })
    const asked = await team.say('what do we tell the customers?')
    const offer = withButton(asked, 'Show me the draft')
    const draft = withButton(offer ? await team.press(offer, 'Show me the draft') : asked, 'Share')
    const screen = (): string =>
      team
        .screen()
        .map(({ text }) => text)
        .join('\n')

    expect([draft?.to, draft?.text]).toEqual(['asker', expect.stringContaining('could not pay for 47 minutes')])
    expect(screen()).not.toContain('could not pay')
    await team.press(draft, 'Share')
    expect(screen()).toMatch(/could not pay for 47 minutes.*A language model wrote this/s)
  })
})

test('outside a thread, Slack tells only the asker that a slow draft is on its way', async () => {
  await using team = await reviewing(onSlack)
  const told = (): unknown[] =>
    team.running.slack.calls('chat.postEphemeral').filter((call) => JSON.stringify(call).includes('Working on it'))
  const written = Promise.withResolvers<{ text: string }>()
  model.says(() => written.promise)
  const answered = team.command('/slo write managers')
  await expect.poll(told, { timeout: 15_000 }).toHaveLength(1)
  written.resolve({ text: 'Payments failed for 47 minutes.' })

  expect(withButton(await answered, 'Share')?.text).toContain('Payments failed for 47 minutes.')
  expect(
    team
      .screen()
      .map(({ text }) => text)
      .join(),
  ).not.toMatch(/Working on it|Payments failed/)
})
