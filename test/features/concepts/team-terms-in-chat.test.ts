// A team defines, changes and removes its own terms on Slack and Discord, through the real SDKs.

import { expect, onTestFinished, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import type { Json } from '../../adapters/discord/check.ts'
import { drive as driveDiscord } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { after, running } from '../../adapters/discord/run-bot.ts'
import { textOf } from '../../adapters/discord/seen.ts'
import { CHANNEL, EVE } from '../../adapters/discord/world.ts'
import { drive as driveSlack } from '../../adapters/slack/driver.ts'
import { mentioned, run } from '../../adapters/slack/run-bot.ts'
import type { Handle } from '../../adapters/slack/seen.ts'

const first = async (seen: Promise<Seen[]>): Promise<Seen> => (await seen)[0] as Seen

test.each([
  ['Slack', () => driveSlack('socket')],
  ['Discord', driveDiscord],
])('on %s a term is defined, changed and removed by its author only', { tags: 'guessing' }, async (_, drive) => {
  const chat = await drive()
  onTestFinished(chat.stop)
  const ask = () => first(chat.mention('what is FOO?'))

  const form = await first(chat.press(await ask(), 'Define it'))
  expect(form.text).toContain('What does FOO mean?')
  await chat.fill(form, { meaning: 'our order service' })
  const card = await ask()
  expect(card.text).toMatch(/^FOO: our order service\nDefined by ada/i)

  for (const label of ['Change', 'Remove'])
    expect(await chat.press(card, label, 'another')).toMatchObject([
      { to: 'asker', text: expect.stringContaining('only they or an admin') },
    ])
  // This bot doesn't know that its channel is public.
  for (const name of ['**FOO**', '_FOO_']) {
    const asked = await first(chat.mention(`${name} means our shop`))
    expect((await chat.press(asked, 'Yes')).map(({ text }) => text).join('\n')).toMatch(/^Saved. FOO: our shop/m)
  }

  const again = await first(chat.press(card, 'Remove'))
  expect(again.text).toContain('Should I remove FOO, “our shop”?')
  const removed = await first(chat.press(again, 'Yes'))
  expect((await ask()).text).toContain("don't know")
  await chat.press(removed, 'Undo')
  expect((await ask()).text).toContain('our shop')
})

test('on Slack a definition stays text, loses no mention unannounced, and stays in its workspace', async () => {
  const slack = await run('socket')
  onTestFinished(slack.stop)
  const say = (text: string, outer = {}) =>
    first(slack.event('app-mention', { text: mentioned('') + text, channel: slack.slack.api.channel }, outer))

  for (const markup of ['<@U123>', '<#C123|>', '<#C123>'])
    expect((await say(`FOO means our shop, ask ${markup}`)).text).toContain("I haven't saved FOO")
  expect((await say('BAR means our bar, see <https://example.org/bar|the wiki>')).text).toContain(
    'the wiki (https://example.org/bar)',
  )
  const saved = await say('FOO means our shop* <!channel> <#C123|shop> <http://example.org|example.org>')
  expect(JSON.stringify((saved.handle as Handle).blocks)).toContain(
    'could then read “our shop* @channel #shop example.org',
  )
  expect((await say('what is FOO?', { team_id: 'T2', context_team_id: 'T2' })).text).toContain("don't know")
})

test('on Discord a definition stays text, loses no mention unannounced, and stays on its server', async () => {
  await using program = await running()
  const send = async (message: Json) => (await after(program, 'MESSAGE_CREATE', message))[0]?.data ?? {}

  for (const markup of [`<@${EVE.id}>`, `<#${CHANNEL}>`])
    expect(textOf(await send(people.mention(`FOO means our shop, ask ${markup}`)))).toContain("I haven't saved FOO")
  const saved = await send(people.mention('FOO means our shop* @everyone'))
  expect(JSON.stringify(saved)).toContain(String.raw`our shop\\* \\@everyone`)
  expect(textOf(await send(people.direct('what is FOO?')))).toContain("don't know")
  expect(textOf(await send(people.direct('FOO means our mixer')))).toContain('Only you can look it up')
})
