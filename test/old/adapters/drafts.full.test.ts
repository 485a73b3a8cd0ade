// Drafts through the real SDKs: one that takes longer than a platform waits, and one for customers.

import { setTimeout } from 'node:timers/promises'
import { afterAll, describe, expect, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { commands } from '../../../src/features.ts'
import type { WithModel } from '../../../src/old/declarations/model.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import type { Seen } from '../../adapters/contract.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { onSlack, PLATFORMS, type Team } from '../../adapters/team.ts'

const model = await serveModel()
afterAll(model.close)

const withButton = (seen: readonly Seen[], label: string): Seen | undefined =>
  seen.findLast(({ buttons }) => buttons.some((button) => button.label === label))

async function reviewing<T extends Team>(
  open: (readsThreads: boolean, withModel: WithModel) => Promise<T>,
): Promise<T> {
  const { store } = remembering()
  await store()
  const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
  const team = await open(true, await openModel({ config, commands, store }))
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9', '/slo log checkout yesterday 14:02-14:49'])
    await team.say(line)
  return team
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('a slow draft shows that it is on its way, and arrives after the three seconds', async () => {
    await using team = await reviewing<Team>(open)
    const own = withButton(await team.say('/slo postmortem'), 'Draft it')
    const before = team.signs()
    model.says(() => setTimeout(3200, wrote('Payments failed for 47 minutes.')))
    const seen = await team.press(own, 'Draft it')

    expect(team.signs()).toBeGreaterThan(before)
    expect(withButton(seen, 'In our own words')?.text).toContain('A language model wrote this')
    expect(await team.file()).toContain('Payments failed for 47 minutes.')
  })

  test.each(['Yes', 'No'])('%s to a question keeps what the rest of its message did', async (answer) => {
    await using team = await reviewing<Team>(open)
    model.says(calls('slo note kind=action text="add fencing"; slo remove incident=1'))
    const asked = withButton(await team.say('we should add fencing, and oh, #1 was never real so get rid of it'), 'Yes')
    await (answer === 'Yes' ? team.press(asked, answer) : team.say('no'))
    const [kept] = team.screen().filter(({ text }) => /^Action 1: /.test(text))
    expect(kept).toMatchObject({ buttons: [] })
  })

  test('Try again reads a message that the model has failed on', async () => {
    await using team = await reviewing<Team>(open)
    model.says(529)
    const failed = withButton(await team.say('actions: add fencing, drill it'), 'Try again')
    model.says(calls('slo note kind=action text="add fencing"'))
    await team.press(failed, 'Try again')

    expect(team.screen().filter(({ text }) => /^Action 1: /.test(text))).toHaveLength(1)
    expect(withButton(team.screen(), 'Try again')).toBeUndefined()
  })

  test('nobody else sees a draft for customers before it is shared', async () => {
    await using team = await reviewing<Team>(open)
    model.says(calls('slo write for=customers'), wrote('You could not pay for 47 minutes.'))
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
  const written = Promise.withResolvers<string>()
  model.says(() => written.promise)
  const answered = team.command('/slo write managers')
  await expect.poll(told, { timeout: 15_000 }).toHaveLength(1)
  written.resolve(wrote('Payments failed for 47 minutes.'))

  expect(withButton(await answered, 'Share')?.text).toContain('Payments failed for 47 minutes.')
  expect(
    team
      .screen()
      .map(({ text }) => text)
      .join(),
  ).not.toMatch(/Working on it|Payments failed/)
})
