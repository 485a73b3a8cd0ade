// Slack can't drop a repeated post, so one that may have gone out isn't sent again. The log has to tell of it.

import { expect, onTestFinished, test } from 'vitest'
import { asker } from '../../support/world.ts'
import { openWholeBot } from '../whole-bot.ts'
import { makeAdapter } from './run-bot.ts'
import { startSlack } from './server.ts'

const at = (time: string) => Temporal.Instant.from(`2027-05-${time}Z`)

test.each([
  ['HTTP 500', { status: 500, body: {} }, 1, /^warn: .*reminder.* may not have arrived .*500/],
  ['a refusal', { body: { ok: false, error: 'is_archived' } }, 1, /^warn: .*reminder.* was refused .*is_archived/],
  ['HTTP 429', { status: 429, headers: { 'retry-after': '1' }, body: {} }, 2, /^$/],
])('after %s, a reminder is posted at most once, and its loss is logged', async (_, answer, requests, warning) => {
  const slack = await startSlack()
  onTestFinished(() => slack.close())
  const logged: string[] = []
  const { routes, bot, parts } = await openWholeBot(
    {},
    { log: (level, message) => logged.push(`${level}: ${message}`) },
  )
  routes.slack = makeAdapter(slack, 'http', bot)
  const who = asker({
    workspace: 'slack:T0001',
    place: slack.api.channel,
    now: at('03T15:00'),
    zone: async () => 'UTC',
  })
  for (const say of [
    '/slo set checkout 99.9 30d',
    '/slo log 10m',
    '/slo note incident=1 kind=action text="feed the zebrafish" owner=Yuki due=2027-05-05',
  ])
    await bot.answer({ say }, who)
  // This posts the card.
  await parts.tick(at('03T15:01'))
  const cards = slack.calls('chat.postMessage').length
  slack.api.next('chat.postMessage', answer)
  for (const time of ['05T10:00', '05T10:05', '05T11:00']) await parts.tick(at(time))

  expect(slack.calls('chat.postMessage')).toHaveLength(cards + requests)
  expect(logged.join('\n')).toMatch(warning)
  expect(logged.join('\n')).not.toContain('zebrafish')
})
