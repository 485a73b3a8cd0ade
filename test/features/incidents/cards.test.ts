// The card in a review's thread, through each platform's SDK.

import { describe, expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { chatOnDiscord } from '../../adapters/discord/chat.ts'
import { chatOnSlack } from '../../adapters/slack/chat.ts'
import { type Chat, only } from '../../support/chat.ts'
import { openTeam } from '../../support/team.ts'

const tick = (chat: Chat) => chat.tick(Temporal.Now.instant().add({ seconds: 1 }))

/** The card follows the receipt. */
const cardIn = (seen: readonly Seen[]): Seen => only(seen.slice(1).slice(-1))

describe.each([
  ['Slack', chatOnSlack],
  ['Discord', chatOnDiscord],
])('on %s', (_, open) => {
  test('a card is posted once, follows its review and its SLO, and is emptied with the review', async () => {
    const chat = await open()
    await chat.mention('/slo set checkout 99.9 30d')
    const card = cardIn(await chat.mention('/slo log checkout 20m'))

    expect(card).toMatchObject({ to: 'place', how: 'posted', text: expect.stringContaining('20 minutes') })
    expect(await tick(chat)).toEqual([])

    const form = only(await chat.press(card, 'Change'))
    const changed = cardIn(await chat.fill(form, { name: 'checkout', when: '25m', outage: 'When: 25m' }))
    expect(changed).toMatchObject({ how: 'replaced', text: expect.stringContaining('25 minutes') })
    expect(cardIn(await chat.mention('/slo rename checkout shop')).text).toContain('shop')
    expect(cardIn(await chat.mention('/slo remove 1')).text).toContain('This review was removed')
  })

  test('asking for the review posts its card again, and the old one says so', async () => {
    const chat = await open()
    await chat.mention('/slo set checkout 99.9 30d')
    await chat.mention('/slo log checkout 20m')

    const seen = await chat.mention('/slo review card')

    expect(seen.map(({ how, text }) => ({ how, text })).sort((a, b) => a.how.localeCompare(b.how))).toEqual([
      { how: 'posted', text: expect.stringContaining('20 minutes') },
      { how: 'replaced', text: expect.stringContaining('I posted this card again') },
    ])
  })
})

test("a card on another channel's SLO is emptied once another company reads along", async () => {
  const chat = await chatOnSlack()
  await chat.mention('/slo set zebra 99.73 30d shared=open', { channel: 'C0OTHER' })
  expect(cardIn(await chat.mention('/slo log zebra 20m')).text).toContain('zebra')

  const shared = { body: { ok: true, channel: { is_ext_shared: true } } }
  for (let asked = 0; asked < 5; asked++) chat.slack.api.next('conversations.info', shared)

  const seen = await chat.mention('/slo set zebra 99.5 30d', { channel: 'C0OTHER' })

  expect(seen.find(({ how }) => how === 'replaced')?.text).toContain("I don't show this card any more")
})

test("a reply under an older card changes that card's incident", async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout 10:00-10:20')
  await team.wait(1)
  await team.say('/slo log checkout 12:00-12:20')
  const underFirstCard = { ...team.askerOf({ thread: '1' }), thread: '1' }

  const { reply } = await team.bot.answer({ command: '/slo edit length=5m' }, underFirstCard)

  expect(reply.answer).toMatchObject({ id: 1, seconds: 300 })
})

test("a card stops naming an earlier outage's action once that is closed", async () => {
  const chat = await chatOnSlack()
  await chat.mention('/slo set checkout 99.9 30d')
  await chat.mention('/slo log checkout yesterday 10m note="expired TLS certificate on the gateway"')
  await chat.mention('/slo note action: automate the renewal incident=1')
  await chat.mention('/slo log checkout 5m')
  const second = await chat.mention('/slo edit 2 repeats=1')
  expect(second.at(-1)?.text).toContain('automate the renewal')

  const redrawn = (await chat.mention('/slo line "action 1" done incident=1')).filter(({ how }) => how === 'replaced')

  expect(redrawn.find(({ text }) => text.includes('It repeats'))?.text).not.toContain('automate')
  expect(redrawn).toHaveLength(2)
})
