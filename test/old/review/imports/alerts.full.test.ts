// Alerts: "Log as incident" on firing and resolved ones, an alerts channel, and the question about an incident that keeps running.

import { describe, expect, test } from 'vitest'
import type { Poster } from '../../../../src/core/platform/adapter.ts'
import { logAsIncident } from '../../../../src/core/platform/message-menu.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

/** A channel with the SLO checkout. */
async function channel() {
  const chat = openChat()
  await chat.say('/slo set checkout 99.9')
  async function draft(text: string, minutesAgo = 0, more?: Partial<Asker>) {
    const reply = await chat.send(logAsIncident(text, FRIDAY.now.epochMilliseconds - minutesAgo * 60_000), more)
    const values = Object.fromEntries(reply.form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
    return { ...reply, values, submit: () => chat.send({ fill: reply.form?.submit ?? '', values }, more) }
  }
  return { ...chat, draft }
}

const SINCE_SENT = 'since 2026-11-20 17:00'

test.each([
  [
    '[FIRING:1] error rate > 5% for 10m\nError rate: 12%\nStarted: 2026-11-20 13:02:11.5 +0000 UTC',
    'since 2026-11-20 14:02',
    '12%',
  ],
  [
    '[RESOLVED] HighErrorRate\nstartsAt: 2026-11-20T13:02:00Z\nendsAt: 2026-11-20T13:49:00.000Z',
    '2026-11-20 14:02 for 47m',
    '',
  ],
  ['Monitor is UP again. It was down for 12 minutes.', '2026-11-20 16:48 for 12m', ''],
  ['Resolved at 15:30 after 20 min', '2026-11-20 15:10 for 20m', ''],
  ['Monitor is UP again. It was down for 8h.', '2026-11-20 09:00 for 8h', ''],
  ['Resolved at 15:30 after 6h30', '2026-11-20 09:00 for 6h30m', ''],
  ['yesterday we were down 14:02-14:49 for half of the users', '2026-11-19 14:02 for 47m', 'half of the users'],
  ['disk 95% full on db-3, p99 latency 2s over the last 5m', 'since 2026-11-20 17:00', ''],
  ['Recovered', '', ''],
  ...[
    '[FIRING:1] ErrorBudgetBurn (1h page checkout)',
    'Triggered: 5xx too high\nsum(last_10m):sum:errors{service:checkout} > 50',
    '[checkout] [🔴 Down] timeout of 48000ms exceeded',
    'Your service checkout went down.\nTime (UTC)\n2026-11-20 15:58:12',
    'ALARM: "checkout-5xx"\nThreshold Crossed: 1 datapoint [12.0 (20/11/26 15:55:00)] was greater than the threshold',
    'Investigating - Elevated errors. Next update in 30 minutes.',
    '[FIRING:1] checkout\n2% of the error budget consumed in 1h',
    'The checkout certificate expires in 7 days',
  ].map((text) => [text, SINCE_SENT, '']),
  ...[
    'Your service checkout is up!',
    '** RECOVERY Service Alert: checkout/HTTP is OK **',
    'checkout is healthy again',
  ].map((text) => [text, '', '']),
  ['Resolved - Between 15:10 and 15:42 UTC, 20% of checkout requests failed.', '2026-11-20 16:10 for 32m', '20%'],
])('the form is filled from %j, as of when it was sent', async (text, when, share) => {
  const { draft } = await channel()
  expect((await draft(text)).values).toMatchObject({ name: 'checkout', when, share })
})

test.each([
  '**Firing**\n\nValue: B=7.2\nLabels:\n - alertname = High error rate',
  '[FIRING:2, RESOLVED:1] High error rate',
  'Resolved - High error rate',
])('the note of %j is its title', async (text) => {
  const { draft } = await channel()
  expect((await draft(text)).values.note).toBe('High error rate')
})

test.each([
  '[FIRING:1] HighErrorRate billing',
  'billing is down',
  '[billing] [🔴 Down] timeout',
  'Monitor is DOWN: billing',
])("%j isn't filled in as the channel's only SLO", async (text) => {
  const { draft } = await channel()
  expect((await draft(text)).values.name).toBe('')
})

test('an alert that fires twice and resolves is one incident', async () => {
  const { draft, spent } = await channel()
  await (await draft('[FIRING:1] HighErrorRate checkout', 60)).submit()
  await (await draft('[FIRING:1] HighErrorRate checkout', 50)).submit()
  const resolved = await draft('[RESOLVED] HighErrorRate checkout', 13)

  expect((await resolved.submit()).text).toContain('Ended #1 on checkout. Back at 16:47, after 47 minutes')
  expect(await spent('checkout')).toBe(47)
})

test('the lengths that are offered for an end alone count back from it', async () => {
  const { say, press } = await channel()
  const { labels, tokenOf } = await say('/slo log name=checkout when="until 11:47"')
  expect((await press(tokenOf(labels[0] ?? ''))).text).toContain('5 minutes, today 11:42')
})

test("an alerts channel logs on another channel's SLO once that is allowed", async () => {
  const { say, draft, spent } = await channel()
  const alerts = { place: 'ALERTS' }
  const firing = () => draft('[FIRING:1] HighErrorRate checkout', 60, alerts)
  expect((await firing()).text).toContain('“let other channels log on checkout”')
  await say('/slo set billing 99.9', alerts)
  await say('/slo set checkout 99.9 30d shared')
  expect((await firing()).text).toContain('“let other channels log on checkout”')

  await say('let other channels log on checkout')
  await (await firing()).submit()
  await (await draft('[RESOLVED] HighErrorRate checkout', 55, alerts)).submit()
  expect(await spent('checkout')).toBe(5)
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('two replicas ask once whether it is still down, and the weekly post has the week', async () => {
    const posts: string[] = []
    const poster: Poster = {
      async post(_, place, reply, key) {
        posts.push(plainReply(reply))
        return { outcome: 'posted', reference: `${place}/${key}` }
      },
      edit: async (_, reference) => ({ outcome: 'posted', reference }),
    }
    const store = await fresh()
    const replicas = [remembering({ store, poster }), remembering({ store, poster })]
    for (const each of replicas) await each.store()
    const { say } = openChat({}, await openBot(replicas[0]))
    async function postsAfter(hours: number): Promise<string[]> {
      await Promise.all(replicas.map((each) => each.tick(FRIDAY.now.add({ hours }))))
      return posts.splice(0)
    }
    await say('/slo set checkout 99.9 || /slo weekly mon 09:00 || /slo log since 16:50 bad deploy')
    await say('action item: add a canary')

    expect(await postsAfter(3)).toEqual([])
    expect(await postsAfter(5)).toEqual([expect.stringMatching(/^Is checkout still down\? #1/)])
    expect(await postsAfter(9)).toEqual([])
    await say('/slo end 17:02', { now: FRIDAY.now.add({ hours: 1 }) })
    expect(await postsAfter(64)).toEqual([
      expect.stringMatching(/12 minutes on Friday \(bad deploy\).*1 action from reviews is still open/s),
    ])
    for (const each of replicas) await each.close()
  })
})
