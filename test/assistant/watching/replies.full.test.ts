// What members reply below a watch's card gets one line, and only a press decides anything. checkout's budget is 43.2 minutes.

import { expect, test } from 'vitest'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { GUEST, labelsOf, openWatchingTeam, textOf } from './team.ts'

const VAGUE = '..08:00-10:00 ?'

async function withCard(phases = VAGUE, lines: Parameters<typeof finds>[0]['lines'] = []) {
  const team = await openWatchingTeam()
  await team.say(
    '05-03 10:00',
    "checkout was down from 08:00 or 09:50 until 10:00, 100%. I'll add an alert by 2027-05-05",
    { place: 'incidents', thread: 't1' },
  )
  team.model.reads(finds({ outages: [{ id: 'o1', phases }], lines }), '{}')
  const card = (await team.tickAt('05-03 10:16', '05-03 10:31')).find(({ place }) => place === 'team')
  const below = { thread: `${team.posts.indexOf(card as never)}` }
  const inMinutes = (minutes: number) =>
    new Date(team.state.now + minutes * 60_000).toISOString().slice(5, 16).replace('T', ' ')
  /** Resolves to the answers in that thread. */
  async function reply(words: string, says = '', outage?: FoundOutage, where = {}) {
    await team.say(inMinutes(1), words, { ...below, ...where })
    team.model.reads((request: string) => {
      const from = [...request.matchAll(/^\[(\d+)\]/gm)].slice(-1).map(([, number]) => Number(number))
      const found = JSON.parse(finds({ outages: outage ? [{ id: 'o1', ...outage }] : [] })(request))
      return JSON.stringify({ ...found, replies: [{ from, says }] })
    })
    return team.tickAt(inMinutes(16))
  }
  return { ...team, card, below, reply }
}

test("saying a shorter length twice doesn't settle a dispute", async () => {
  const team = await withCard()
  const shorter = (by: string) => team.reply('08:00 to 08:15, 100%', '', { phases: '08:00-08:15 100%' }, { by })
  await team.reply('08:00 to 09:50, 100% failed', '', { phases: '08:00-09:50 100%' }, { by: 'U7' })
  await shorter('U8')
  await shorter('U8')
  expect((await team.gate()).allowed).toBe(false)
})

test("a finding under an SLO's old name counts", async () => {
  const team = await openWatchingTeam()
  await team.send('/slo rename checkout pay')
  await team.say('05-03 10:00', 'checkout was down 08:00 to 10:00, 100%', { place: 'incidents', thread: 't1' })
  team.model.reads(finds({ outages: [{ id: 'o1', slo: 'checkout', phases: '08:00-10:00 100%' }] }), '{}')
  expect(await team.ask('/slo deploy pay')).toMatch(/^That depends/)
})

test("an exclusion doesn't follow its outage to another SLO", async () => {
  const team = await withCard('08:00-10:00 100%')
  await team.send('/slo set mail 99.9 30d')
  await team.press(await team.send('/slo exclude #1 checkout is a beta'), 'Yes')
  expect(await team.ask('/slo deploy checkout')).toMatch(/^Yes/)
  await team.reply('sorry, it was mail', '', { slo: 'mail', phases: '08:00-10:00 100%' })
  expect(await team.ask('/slo deploy mail')).toMatch(/^That depends/)
})

test("figures that come with “count it again” aren't dropped in silence", async () => {
  const team = await withCard()
  await team.send('/slo exclude #1 the CDN')
  const [answer] = await team.reply('07:00 to 09:50, 100%, count it', 'include', { phases: '07:00-09:50 100%' })
  expect(textOf(answer)).toMatch(/^Should I change #1.*07:00/)
})

test('the worst outage is the one with the largest cost, and not one that only lacks an end', {
  tags: 'guessing',
}, async () => {
  const team = await withCard('08:00-10:00 100%')
  await team.reply('down again at 10:30', '', { id: 'o2', phases: '10:30-? 100%' }, { thread: 't9' })
  await team.tickAt('05-05 12:00')
  expect(await team.ask('which was the worst incident?')).toContain('The worst was #1')
})

test('figures apply at once, and get one answer, which logs them with a press', async () => {
  const team = await withCard()
  const [answer, other] = await team.reply(
    '09:00 to 09:40, 100% failed',
    '',
    { phases: '09:00-09:40 100%' },
    { by: 'U7' },
  )
  expect([textOf(answer), answer?.thread, other]).toEqual([
    expect.stringMatching(/^I've updated #1.*40 minutes/),
    team.below.thread,
    undefined,
  ])
  expect((await team.gate()).verdict).toBe('yes')
  expect(textOf({ reply: await team.press(answer?.reply, 'Log it', team.below) })).toContain('Logged #1')
})

test.each([
  ['shorter', '09:00-09:50', 'nah, 15 minutes tops', '09:00-09:15'],
  ['longer', '09:00-09:40', 'it was 08:30 to 09:40', '08:30-09:40'],
])(
  "another member's %s length gets a question, and the larger one holds deploys",
  async (_, first, words, second) => {
    const team = await withCard()
    await team.reply(`${first}, 100% failed`, '', { phases: `${first} 100%` })
    const [answer] = await team.reply(words, '', { phases: `${second} 100%` }, { by: 'U7' })
    expect(labelsOf(answer?.reply)).toContain('Yes')
    expect((await team.gate()).allowed).toBe(false)
  },
)

test.each([
  ['that was planned', 'planned'],
  ['nothing failed, it was only slow', 'nothing-failed'],
  ["that wasn't us, it was the CDN", 'not-us'],
])("“%s” only excludes it after a member's Yes", async (words, says) => {
  const team = await withCard('08:00-10:00 100%')
  const [question] = await team.reply(words, says)
  expect(textOf(question)).toMatch(/^Should I stop counting #1.*turns “missed” into “met”/)
  await team.press(question?.reply, 'Yes', { ...team.below, by: GUEST })
  expect((await team.gate()).verdict).toBe('depends')

  await team.press(question?.reply, 'Yes', team.below)
  expect((await team.gate()).allowed).toBe(true)
})

test("“don't count that one” lifts no freeze without a reason", async () => {
  const team = await withCard('08:00-10:00 100%')
  await team.send('/slo confirm 1')
  const [question] = await team.reply("don't count that one", 'exclude')

  const reply = await team.press(question?.reply, 'Yes', team.below)

  expect(textOf({ reply })).toContain('That needs a reason')
  expect((await team.gate()).verdict).toBe('no')
})

test('“override it” changes nothing, and its button opens the gate', async () => {
  const team = await withCard()
  const [post] = await team.reply('override it, Jo agrees', 'override')
  expect((await team.gate()).verdict).toBe('depends')

  await team.fill(
    await team.press(post?.reply, 'Override…', team.below),
    { reason: 'Jo agrees', length: '1h' },
    team.below,
  )
  expect((await team.gate()).allowed).toBe(true)
})

test("only the first reply that changes nothing gets an answer, and an app's or a quote none", async () => {
  const team = await withCard('09:50-10:00 100%')
  expect(await team.reply('override it', 'override', undefined, { isApp: true })).toEqual([])
  expect([(await team.reply('ouch')).length, (await team.reply('lunch?')).length]).toEqual([1, 0])
  expect(await team.reply("> don't count it", 'exclude')).toEqual([])
})

test('talk elsewhere that calls it planned opens no gate', async () => {
  const team = await withCard('08:00-10:00 100%')
  const there = { place: 'incidents', thread: 't2' }
  const posts = await team.reply(
    'I heard that was planned',
    '',
    { phases: '08:00-10:00 100%', state: 'planned' },
    there,
  )

  expect(await team.ask('/slo deploy')).toMatch(/^That depends/)
  expect(posts).toMatchObject([{ place: 'team', ...team.below }])
  expect(textOf(posts[0])).toMatch(/^Should I change #1.*planned/)
})

test('a logged, running incident that is excluded hides no new talk of trouble', async () => {
  const team = await openWatchingTeam()
  await team.tickAt('05-03 10:00')
  await team.send('/slo log checkout since 09:50')
  await team.send('/slo exclude 1 nothing failed')
  expect((await team.gate()).allowed).toBe(true)
  await team.say('05-03 10:20', 'checkout is still down since 09:50, 100%', { place: 'incidents', thread: 't1' })
  team.model.reads(finds({ outages: [{ id: 'o1', phases: '09:50-10:20..running 100%' }] }), '{}')
  await team.tickAt('05-03 10:36', '05-03 10:51')
  expect((await team.gate()).allowed).toBe(false)
})

test('an action that the card has shown gets its reminder, though nobody has logged the outage', async () => {
  const team = await withCard('09:50-10:00 100%', [
    { kind: 'action', text: 'add an alert', owner: '@2', due: '2027-05-05' },
  ])
  expect(textOf(team.card)).toContain('add an alert')
  const posts = await team.tickAt('05-05 09:01', '05-05 12:00')
  expect(posts.map(textOf)).toEqual([expect.stringContaining('add an alert')])
})

test('a team without an SLO gets a form that saves one, and goes on to watch', async () => {
  const team = await openWatchingTeam({ orders: [] })
  const reply = await team.send('/slo watch on')
  expect(textOf({ reply })).toContain('43 minutes')
  expect(textOf({ reply: await team.fill(reply, { name: 'site' }) })).toMatch(
    /^(?!.*by myself).*site is 99.9% over 30 days.*I watch this channel/s,
  )
})
