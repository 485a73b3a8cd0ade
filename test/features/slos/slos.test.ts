// The team's SLOs and incidents, as people say them in a channel.

import { beforeAll, describe, expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { asker, openBot, withWorking } from '../../support/world.ts'

let bot: Bot
beforeAll(async () => {
  bot = await openBot()
})
let channels = 0

/** Says one message after another in a channel of its own. "T2: ..." is said in another thread. */
async function talk(says: readonly string[], more: Partial<Asker> = {}) {
  const place = `C-slo-${++channels}`
  const replies = []
  for (const each of says) {
    const [, thread = 'T1', say = each] = /^(T\d+): (.*)$/.exec(each) ?? []
    const who = asker({ place, conversation: { id: thread }, zone: async () => 'Europe/Berlin', ...more })
    replies.push((await bot.answer({ say }, who)).reply)
  }
  return replies
}
const last = async (says: readonly string[], more: Partial<Asker> = {}) => (await talk(says, more)).at(-1)?.answer

const SAVED = 'remember: checkout is 99.9 over 30 days'
const LOGGED = 'log 20 minutes on checkout, yesterday 14:02: bad deploy'

describe('an SLO', () => {
  test.each([
    ['remember: checkout is 99.9 over 30 days', { name: 'checkout', target: 0.999, windowSeconds: 2_592_000 }],
    ['remember: order tracking is 99.5 over 28 days', { name: 'order tracking', target: 0.995 }],
    ['set the SLO for api-v2 to three nines per month', { name: 'api-v2', target: 0.999, windowKind: 'rolling' }],
    ['remember: search is 99.95 per calendar month', { name: 'search', target: 0.9995, windowKind: 'calendar' }],
    ['/slo set order service 99.9 28d shared', { name: 'order service', target: 0.999, shared: true }],
    ['/slo set name:checkout target:99.9 window:30d', { name: 'checkout', target: 0.999 }],
  ])('is saved at once: %s', async (say, expected) => {
    expect(await last([say], { workspace: 'W4' })).toMatchObject({ type: 'slo', saved: 'new', ...expected })
  })

  test('inside a question is used and not saved', { tags: 'guessing' }, async () => {
    expect(await last(['we were down 47 minutes, slo 99.9 over 30 days, what is left?'])).toMatchObject({
      type: 'error-budget',
      spentSeconds: 2820,
    })
    expect(await last(['/slo'])).toMatchObject({ type: 'refusal', code: 'no-slo' })
  })

  test.each(['/slo set 99.9 30d', '/slo set api 120'])(
    'that can not be is refused and changes nothing: %s',
    async (line) => {
      expect((await talk([line, '/slo'])).map(({ answer }) => answer.type)).toEqual(['refusal', 'refusal'])
    },
  )
})

describe('an incident', () => {
  test.each([
    [LOGGED, { seconds: 1200, from: '2026-11-21T13:02:00Z', share: 1 }],
    ['log checkout today 08:10-08:31: cache stampede', { seconds: 1260, from: '2026-11-22T07:10:00Z' }],
    ['log 12 minutes on checkout, 30% of users', { seconds: 720, share: 0.3 }],
    ['/slo log 14:02-14:49 EST a third of users disk 95% full', { seconds: 2820, share: 1 / 3 }],
    [
      '/slo log checkout 2026-11-03 02:00-04:00 planned',
      { seconds: 7200, planned: true, budget: { spentSeconds: 0 } },
    ],
  ])('is logged: %s', async (say, expected) => {
    const answer = await last([SAVED, say])
    expect(answer).toMatchObject({ type: 'incident', name: 'checkout', logged: 'new', ...expected })
  })

  test('keeps its note as text, with the numbers in it', async () => {
    expect(await last([SAVED, '/slo log 08:00-08:10 disk 95% full', '/slo incidents'])).toMatchObject({
      incidents: [{ note: 'disk 95% full', share: 1, seconds: 600 }],
    })
  })

  test('that is running counts up until it ends', { tags: 'guessing' }, async () => {
    const says = [SAVED, 'checkout went down at 09:40', 'it is back since 09:50', 'what is left?']
    const answers = (await talk(says)).map(({ answer }) => answer)
    expect(answers.slice(1)).toMatchObject([
      { running: true, seconds: 1200 },
      { to: '2026-11-22T08:50:00Z', seconds: 600 },
      { spentSeconds: 600 },
    ])
  })

  test.each([
    ['no, that was 27 minutes', { seconds: 1620 }],
    ['it was 40% of users', { share: 0.4, seconds: 1200 }],
    ['that one was planned', { planned: true }],
    ['it began at 13:55', { from: '2026-11-21T12:55:00Z', to: '2026-11-21T13:22:00Z' }],
    ['delete the last one', { logged: 'removed' }],
    ['undo that', { logged: 'removed' }],
  ])('is corrected in its thread: %s', async (say, expected) => {
    expect(await last([SAVED, LOGGED, say])).toMatchObject({ type: 'incident', ...expected })
  })

  test('is not changed by a thread that is about something else', async () => {
    const says = [SAVED, `T2: ${LOGGED}`, 'T3: no, it was 57 minutes', 'T4: /slo incidents']
    expect(await last(says)).toMatchObject({ totalSeconds: 1200 })
  })

  test('can be undone until somebody changes it', async () => {
    const [, reply] = await talk([SAVED, LOGGED])
    const undo = reply?.blocks
      .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
      .find(({ label }) => label === 'Undo')
    const place = `C-slo-${channels}`
    const press = async (person: string) =>
      (await bot.answer({ press: undo?.token ?? '', on: 'public' }, asker({ place, person }))).reply.answer
    expect(await press('U2')).toMatchObject({ type: 'incident', logged: 'removed' })
    expect(await press('U3')).toMatchObject({ type: 'refusal', code: 'changed-since' })
  })

  test.each(['/slo log checkout 2027-01-01 10:00-11:00', '/slo log checkout 14:02-14:49 for 10m'])(
    'that can not be is refused and changes nothing: %s',
    async (line) => {
      expect((await talk([SAVED, line])).at(-1)?.answer.type).toBe('refusal')
    },
  )
})

describe('a question', () => {
  test.each([
    ['what is left for checkout?', { type: 'error-budget', name: 'checkout', spentSeconds: 1200 }],
    ['what is left for chekcout?', { type: 'error-budget', name: 'checkout' }],
    ['can we deploy?', { type: 'error-budget', met: true }],
    ['is this the second time this month?', { type: 'incident-list', count: 1 }],
    ["what's our MTTR this quarter?", { type: 'incident-list', meanSeconds: 1200 }],
    ['down another 12 minutes, what is left?', { type: 'error-budget', name: 'checkout', spentSeconds: 1920 }],
    ['what is left for billing?', { type: 'refusal', asks: ['name'] }],
    ['would 5% errors for 20 minutes page us?', { type: 'paged', target: 0.999 }],
  ])('is answered from what is stored: %s', { tags: 'guessing' }, async (say, expected) => {
    expect(await last([SAVED, LOGGED, `T2: ${say}`])).toMatchObject(expected)
  })
})

describe('nothing of a channel or workspace', () => {
  test('is found from another', async () => {
    await talk(['remember: secret-shop is 99.9 over 30 days', 'log 20 minutes on secret-shop yesterday'])
    const place = `C-slo-${channels}`
    const elsewhere: Partial<Asker>[] = [{ place: 'C-other' }, { workspace: 'W2', place }]
    for (const more of elsewhere)
      for (const say of [
        '/slo secret-shop',
        '/slo incidents secret-shop',
        '/slo edit 1 5m',
        '/slo postmortem 1',
        '/slo',
      ])
        expect([say, (await bot.answer({ say }, asker(more))).reply.answer.type]).toEqual([say, 'refusal'])
  })

  test('is shared but by its channel, and written by nobody else', async () => {
    await talk(['/slo set wide 99.9 30d shared'], { workspace: 'W3' })
    const who = asker({ workspace: 'W3', place: 'C-reader' })
    const say = async (text: string) => (await bot.answer({ say: text }, who)).reply.answer
    expect(await say('/slo wide')).toMatchObject({ type: 'error-budget', name: 'wide' })
    expect(await say('/slo log wide 5m')).toMatchObject({ type: 'refusal', code: 'not-here' })
    expect(await say('/slo forget wide')).toMatchObject({ type: 'refusal', code: 'not-here' })
  })
})

test('the chart steps down to what is left, and an overlap only by what it adds', async () => {
  const more = { place: 'C-chart', zone: async () => 'Europe/Berlin' }
  const reply = (await talk([SAVED, LOGGED, '/slo log yesterday 14:12-14:52', '/slo checkout'], more)).at(-1)
  const working = reply && (await withWorking(bot, reply, asker(more)))
  const chart = working?.blocks.find((block) => block.kind === 'chart')?.chart
  expect(chart?.stepped?.steps.map(({ label }) => label)).toEqual(['21 Nov −20 min', '21 Nov −30 min'])
  expect(chart?.series[0]?.values.at(-1)).toBe(-6.8)
})

const SPENT = [
  '/slo log 2026-11-02 10:00-10:05',
  '/slo log 2026-11-05 10:00-10:30',
  '/slo log 2026-11-10 10:00-10:20',
]
test.each([
  [[...SPENT, 'when does it recover'], 'back within the SLO on 5 Dec'],
  [[...SPENT, 'when are we back within the SLO?'], 'back within the SLO on 5 Dec'],
  [[...SPENT, 'when can we deploy again?'], 'back within the SLO on 5 Dec'],
  [[...SPENT, "how long until checkout's budget resets"], 'whole budget back on 10 Dec'],
  [[...SPENT.slice(2), 'when do we get the budget back?'], 'You get 20 minutes back on 10 Dec'],
  [[...SPENT, 'when will checkout be back up?'], "can't predict"],
  [[...SPENT, 'when is checkout back?'], "can't predict"],
  [[...SPENT, 'when will it come back online?'], "can't predict"],
  [[...SPENT, 'when will the budget be back up?'], 'whole budget back on 10 Dec'],
])('the day that a budget recovers: %j', { tags: 'guessing' }, async (says, answer) => {
  const reply = (await talk([SAVED, ...says], { zone: async () => 'Europe/Berlin' })).at(-1)
  expect(reply && plainReply(reply)).toContain(answer)
})
