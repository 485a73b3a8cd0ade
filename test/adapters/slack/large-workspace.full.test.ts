// How many calls answers take in a workspace of 25,000 people, whose list is longer than a minute's rate limit.

import { expect, onTestFinished, test, vi } from 'vitest'
import { createSlackAdapter } from '../../../adapters/slack/app.ts'
import { commandIn, mentionIn, startLargeSlack } from '../../../bench/large-slack.ts'
import { createSender, SECRET } from '../../../bench/signed.ts'
import { startBot } from '../../support/chat.ts'
import { skipAhead } from '../../support/skip-ahead.ts'

async function open() {
  const slack = await startLargeSlack(() => 0, 1)
  onTestFinished(slack.close)
  const config = { apiUrl: slack.apiUrl, botToken: 'xoxb-1', mode: { kind: 'http', signingSecret: SECRET } } as const
  const { adapter } = await startBot('slack', {}, (options) =>
    createSlackAdapter({ ...options, config, host: '127.0.0.1', port: 0, preloadsPeople: true }),
  )
  const sender = createSender()
  onTestFinished(sender.close)
  const waitFor = (isSo: () => boolean) => vi.waitUntil(isSo, { timeout: 60_000 })
  await waitFor(() => slack.calls.some(({ isLimited }) => isLimited))
  await sender.send(adapter.port(), commandIn('C100', '/slo set checkout 99.9 30d', slack.apiUrl))
  await adapter.idle()
  return {
    slack,
    async finishListing() {
      slack.resetLimits()
      await waitFor(() => slack.hasListed('users.list'))
    },
    /** Asks in 25 channels that are new to the bot, and resolves to the calls by their method. */
    async burst(wordsOf = (_nth: number) => '/slo checkout') {
      const before = slack.calls.length
      for (let nth = 1; nth <= 25; nth++) {
        await sender.send(adapter.port(), mentionIn(`C${nth}`, `${before}.${nth}`, wordsOf(nth)), 'application/json')
        await adapter.idle()
      }
      return Object.groupBy(slack.calls.slice(before), ({ method }) => method)
    },
  }
}

test('25 mentions stay within the rate limits and are all posted, also after an idle hour', async () => {
  const { burst, finishListing, slack } = await open()
  await finishListing()
  for (const idleMs of [0, 60 * 60_000]) {
    skipAhead(idleMs)
    slack.resetLimits()
    const calls = await burst()

    expect(calls['chat.postMessage']).toHaveLength(25)
    expect(calls['conversations.info']?.length).toBeLessThan(30)
    expect(calls['users.info']).toHaveLength(25)
    expect(calls['conversations.members']?.length).toBeLessThan(40)
  }
})

test('the cards that outages redraw in other channels leave conversations.info to those who ask', async () => {
  const { burst, finishListing } = await open()
  await finishListing()
  const calls = await burst((nth) =>
    nth % 2 ? '/slo checkout' : `/slo log checkout yesterday ${24 - nth}:00-${24 - nth}:02`,
  )

  expect(calls['chat.update']?.length).toBeGreaterThan(25)
  expect(calls['conversations.info']?.length).toBeLessThan(42)
  expect(calls['users.conversations']?.length).toBeLessThan(25)
})

test('they are also posted once conversations.info is used up', async () => {
  const { burst, finishListing, slack } = await open()
  await finishListing()
  for (let nth = 0; nth < 50; nth++) await fetch(`${slack.apiUrl}conversations.info`, { method: 'POST' })
  const calls = await burst()

  expect(calls['conversations.info']?.[0]?.isLimited).toBe(true)
  expect(calls['chat.postMessage']).toHaveLength(25)
})

test('while the people are being listed, each asker is still looked up, and is told if their channel could not be', async () => {
  const calls = await (await open()).burst()
  const { 'chat.postMessage': posted = [], 'chat.postEphemeral': whispered = [] } = calls

  expect(calls['users.info']?.filter(({ isLimited }) => isLimited)).toEqual([])
  expect([posted.length > 0, whispered.length > 0, posted.length + whispered.length]).toEqual([true, true, 25])
  for (const { fields } of whispered) expect(fields.blocks).toContain("I couldn't check who is here")
})
