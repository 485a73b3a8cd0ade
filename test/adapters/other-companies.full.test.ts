// What a channel's readers get to see once it has another company or has turned private, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { READERS_KEPT_MS } from '../../adapters/slack/lookups/channels.ts'
import { finds } from '../support/readings.ts'
import { skipAhead } from '../support/skip-ahead.ts'
import { openWorkspace, PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { startModel } from './whole-bot.ts'

const NOW = Temporal.Now.zonedDateTimeISO('UTC')
const DAY = NOW.toPlainDate().subtract({ days: 1 })
const yesterday = (time: string): number => NOW.subtract({ days: 1 }).withPlainTime(time).epochMilliseconds

const textOf = (seen: readonly Seen[]): string =>
  seen.flatMap(({ text, buttons }) => [text, ...buttons.map(({ label }) => label)]).join('\n')
const inPublic = (seen: readonly Seen[]): string => textOf(seen.filter(({ to }) => to === 'place'))
const inPrivate = (seen: readonly Seen[]): string => textOf(seen.filter(({ to }) => to === 'asker'))
const withButton = (seen: readonly Seen[], label: string) =>
  seen.find(({ buttons }) => buttons.some((each) => each.label === label))

describe('in a Slack Connect channel', () => {
  /** The other channel's SLO, its target, a note, the minutes that it has spent and allows, and a term. A clock's minutes are none of those. */
  const SECRET = /payroll|99\.7|zebra|(?<!\d:)\b(?:37|47|129|92|82)\b|okapi/i

  /** The team's channel has another company, and a private channel has opened its SLO to all. */
  async function openConnect({ hasOwnSlo = false, env = {} } = {}) {
    const team = await openWorkspace('Slack', { name: 'finance', isPrivate: true, env })
    await team.ask('incident', '/nines zone UTC')
    await team.ask('incident', '/slo set payroll 99.7 30d shared=open')
    await team.ask('incident', `/slo log payroll ${DAY} 03:00-03:37 zebra key leaked`)
    await team.ask('incident', '/concept add blorp: the okapi service')
    if (hasOwnSlo) await team.ask('team', '/slo set portal 99.9 30d')
    await team.turn('team', 'shared')
    const newThread = () => team.write('team', Date.now() - 60_000, 'hello')
    // The SLO's own channel is told of each change.
    const here = async (acting: Promise<Seen[]>) => (await acting).filter((each) => team.whereIs(each) !== 'incident')
    const ask: typeof team.ask = (...given) => here(team.ask(...given))
    const press: typeof team.press = (...given) => here(team.press(...given))
    const fill: typeof team.fill = (...given) => here(team.fill(...given))
    return { ...team, newThread, ask, press, fill }
  }

  const NAMED = [
    'how much budget is left on payroll?',
    'can we deploy payroll?',
    '/slo payroll',
    '/slo incidents payroll',
    '/slo report payroll',
    '/slo review incident=1 name=payroll',
    '/slo postmortem payroll',
    '/slo similar zebra key',
    '/slo export csv name=payroll',
    '/slo export name=payroll',
    '/availability payroll',
    '/budget payroll 10m',
    '/budget burn payroll 2%',
    '/budget alerts payroll',
    '/availability payroll > db 99.9',
    'what if payroll is down for 10 more minutes?',
    `/slo log payroll ${DAY} 05:00-05:10`,
    'what is a blorp?',
  ]
  const UNNAMED = ['/slo', 'can we deploy?', 'how much budget is left?', '/slo incidents', '/slo export']

  test.each([
    ['has an SLO of its own', true, NAMED],
    ['has none', false, [...UNNAMED, ...NAMED]],
  ])("that %s, an answer with another channel's data goes to the member alone", async (_, hasOwnSlo, questions) => {
    await using team = await openConnect({ hasOwnSlo })
    for (const question of questions) {
      const seen = await team.ask('team', question, await team.newThread())
      expect.soft(inPublic(seen), question).toBe('')
      expect.soft(inPrivate(seen), question).not.toBe('')
    }
    expect(inPrivate(await team.ask('team', '/slo payroll'))).toMatch(/47 spent.*payroll.*another company/s)
  })

  test("answers about the channel's own SLO, terms and sums stay public, and so does its card", {
    tags: 'guessing',
  }, async () => {
    await using team = await openConnect({ hasOwnSlo: true })
    const thread = await team.newThread()
    const review = [`${DAY} UTC\n14:02 portal is down\n14:12 portal recovered`, 'cause: the disk filled up', 'log it']
    const own = [
      'what did it cost?',
      '/slo postmortem',
      'can we deploy?',
      '/slo portal',
      '/slo incidents',
      '/slo report',
    ]
    const all: Seen[] = []
    for (const text of [...review, ...own, 'what is the cap theorem?', '/availability 99.95']) {
      const seen = await team.ask('team', text, thread)
      expect.soft(inPrivate(seen), text).toBe('')
      all.push(...seen)
    }
    expect(inPublic(all)).not.toMatch(SECRET)
    expect(withButton(all, 'Postmortem')?.to).toBe('place')

    // Now the other channel's incident is a similar one.
    await team.ask('team', '/slo line cause 1: a key leaked', thread)
    const postmortem = await team.ask('team', '/slo postmortem', thread)
    expect(JSON.stringify(inPublic(postmortem))).not.toMatch(SECRET)
  })

  test.each(['invited', 'unknown'] as const)('the same holds if the other company is %s', async (state) => {
    await using team = await openConnect()
    await team.turn('team', state)
    expect(await team.ask('team', '/slo payroll')).toMatchObject([{ to: 'asker' }])
  })

  test('no button, form or follow-up brings it into the channel', async () => {
    await using team = await openConnect({ hasOwnSlo: true })
    const thread = await team.newThread()
    const all: Seen[] = []
    const followUps = ['and at 99.99?', 'why?', 'how much downtime is that?', 'and last month?']
    for (const text of ['how much budget is left on payroll?', ...followUps, `/slo log payroll ${DAY} 05:00-05:10`]) {
      const seen = await team.ask('team', text, thread)
      all.push(...seen)
      for (const on of seen)
        for (const { label } of on.buttons.filter((each) => each.label !== 'Undo')) {
          const pressed = await team.press(on, label)
          const shareable = withButton(pressed, 'Share')
          all.push(...pressed, ...(shareable ? await team.press(shareable, 'Share') : []))
        }
    }
    const card = await team.ask('team', '/slo review card', thread)
    const [form] = await team.press(withButton(card, 'Change'), 'Change')
    all.push(...card, ...(await team.fill(form, { when: `${DAY} 05:00-05:20` })))

    // The help has an example with 47 minutes.
    expect(inPublic(all).replaceAll('we were down 47 minutes', '')).not.toMatch(SECRET)
    expect(inPrivate(await team.ask('team', '/slo payroll'))).toContain('57 spent')
  })

  test("a command's answer can't be shared", async () => {
    await using team = await openConnect()
    const [answer] = await team.command('/slo payroll')
    expect(answer?.text).toContain('37 spent')
    expect(answer?.buttons.map(({ label }) => label).join()).not.toMatch(/Share|Always/)
  })

  test("a sum with another channel's target can't be shared, even if the other company came after it", async () => {
    await using team = await openWorkspace('Slack', { name: 'finance', isPrivate: true })
    await team.ask('incident', '/slo set payroll 99.7 30d shared=open')
    const [borrowed] = await team.command('/budget burn payroll 2%')
    const [typed] = await team.command('/budget burn 99.7 2%')
    await team.turn('team', 'shared')
    const [working] = await team.press(borrowed, 'Show the working')

    expect(working).toMatchObject({ to: 'asker', buttons: [] })
    expect(await team.press(borrowed, 'Share')).toMatchObject([{ to: 'asker' }])
    expect(inPublic(await team.press(typed, 'Share'))).toContain('99.7')
  })

  test("the answer to a question back doesn't bring another channel's target in", async () => {
    await using team = await openConnect({ hasOwnSlo: true })
    for (const text of ['/budget burn payroll', "what's the burn rate of payroll?", '/budget runway payroll']) {
      const thread = await team.newThread()
      const seen = [...(await team.ask('team', text, thread)), ...(await team.ask('team', '2%', thread))]
      expect.soft(inPublic(seen), text).not.toMatch(SECRET)
    }
  })

  test('a card from before the other company came shows no new figures', async () => {
    await using team = await openWorkspace('Slack', { name: 'finance' })
    await team.ask('incident', '/slo set payroll 99.7 30d shared=open')
    const thread = await team.write('team', Date.now() - 60_000, 'hello')
    await team.ask('team', `/slo log payroll ${DAY} 05:00-05:10`, thread)
    expect(inPublic(await team.ask('team', 'cause: the disk filled up', thread))).toContain('payroll')
    await team.turn('team', 'shared')

    const seen = await team.ask('incident', `/slo log payroll ${DAY} 03:00-03:37`)
    const edits = seen.filter(({ how }) => how === 'replaced')
    expect(textOf(edits)).toContain('another company')
    expect(textOf(edits)).not.toMatch(SECRET)
  })

  test("the weekly post and the reminders say nothing of another channel's SLO", async () => {
    await using team = await openConnect()
    await team.ask('team', '/slo weekly mon 09:00 UTC')
    await team.ask('team', `${DAY} UTC\n14:02 payroll is down\n14:12 payroll recovered`)
    const posts: Seen[] = []
    for (let days = 1; days <= 8; days++)
      posts.push(...(await team.tick(NOW.add({ days }).withPlainTime('09:05').toInstant())))
    expect(textOf(posts)).not.toMatch(SECRET)
    expect(textOf(await team.ask('team', '/slo weekly'))).toContain('another company')
  })

  test("the monthly report says nothing of another channel's SLO", async () => {
    await using team = await openConnect()
    await team.ask('team', '/slo monthly on')
    expect(textOf(await team.tick(NOW.add({ months: 1 }).with({ day: 3 }).toInstant()))).not.toMatch(SECRET)
    expect(textOf(await team.ask('team', '/slo monthly show'))).toContain('another company')
  })

  test("the model gets nothing of another channel's SLO", async () => {
    const model = await startModel()
    await using team = await openConnect({ env: model.env })
    const thread = await team.newThread()

    model.says({ commands: ['/slo deploy name=payroll'] }, { text: 'No idea.' })
    const seen = await team.ask('team', 'would you be comfortable shipping payroll this afternoon?', thread)
    expect(inPublic(seen)).not.toMatch(/99\.7|37|^Yes/)
    expect(model.requests.flat().join('\n')).not.toMatch(/99\.7\b|zebra|37 spent/)

    model.says({ text: 'No idea.' })
    expect(textOf(await team.ask('team', 'so what do you make of all that?', thread))).toContain('No idea.')
    expect(model.requests.flat().join('\n')).not.toMatch(/99\.7\b|zebra|37 spent|37 min|2220/)
  })
})

describe('a review in a public incident channel', () => {
  async function openReviewed(platform: (typeof PLATFORMS)[number]) {
    const model = await startModel()
    const team = await openWorkspace(platform, { env: model.env })
    await team.ask('team', '/nines zone UTC')
    await team.ask('team', '/slo set checkout 99.9 30d shared=open')
    await team.write('incident', yesterday('14:10'), 'checkout 5xx since 14:03, about 40% of requests failing')
    await team.write('incident', yesterday('14:22'), 'cause: the okapi pool was too small')
    await team.write('incident', yesterday('14:33'), 'error rate back to normal as of 14:31')
    const lines = [{ kind: 'cause', text: 'the okapi pool was too small', from: 'okapi' }]
    model.reads(finds({ outages: [`${DAY} 14:03-14:31 40%`], lines }))
    model.says({ text: 'I have counted it.' })
    const cost = (await team.ask('incident', 'what did this cost?')).find(({ text }) => text.includes('counted it'))
    await team.press(cost, cost?.buttons.find(({ label }) => label.startsWith('Log'))?.label ?? 'Log')
    return { ...team, summary: () => team.ask('team', '/slo review 1') }
  }

  test.each(PLATFORMS)("on %s, is the team's to read until the channel turns private", async (platform) => {
    await using team = await openReviewed(platform)
    expect(inPublic(await team.summary())).toContain('okapi')
    await team.turn('incident', 'private')
    await team.tick(Temporal.Now.instant().add({ minutes: 5 }))
    const seen = textOf(await team.summary())

    expect(seen).toContain('14:03')
    expect(seen).not.toContain('okapi')
  })

  test.each(['shared', 'invited', 'unknown'] as const)(
    "isn't posted in a team's channel that is %s",
    async (state) => {
      await using team = await openReviewed('Slack')
      await team.turn('team', state)
      // Until then, what Slack last said would stand.
      if (state === 'unknown') skipAhead(READERS_KEPT_MS)
      const seen = [...(await team.ask('incident', 'action: feed the okapi')), ...(await team.summary())]

      expect(inPublic(seen.filter((each) => team.whereIs(each) === 'team'))).not.toContain('okapi')
      expect(inPrivate(seen)).toContain('okapi')
    },
  )
})

test.each(PLATFORMS)(
  "on %s, a channel that has just turned private keeps a new outage's figures",
  { tags: 'guessing' },
  async (platform) => {
    await using team = await openWorkspace(platform)
    await team.ask('team', '/slo set checkout 99.9 30d shared=open')
    await team.ask('incident', '/nines zone UTC')
    await team.turn('incident', 'private')
    await team.ask('incident', `${DAY} UTC\n14:02 checkout is down\n15:12 checkout recovered`)
    expect(textOf(await team.ask('team', 'can we deploy?'))).toMatch(/^Yes/)
  },
)
