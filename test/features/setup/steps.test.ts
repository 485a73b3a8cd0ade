// The buttons of /nines setup do what's named above them, and each reply leads to the next step.

import { describe, expect, test } from 'vitest'
import { GUEST } from '../../support/team.ts'
import { ADMIN, labelsOf, openForSetup, TEAMS } from './company.ts'

const PLACES = Object.keys(TEAMS).sort()

test('four teams are set up in ten messages and presses, by following the replies', async () => {
  const company = await openForSetup({ teams: {}, names: PLACES })
  const greeting = await company.send({ call: { command: 'nines', form: 'greeting', raw: {} } }, ADMIN)
  const replies = [await company.press(greeting, 'Set up')]
  const [command] = /\/nines \w+(?= checkout)/.exec(replies[0]?.text ?? '') ?? []
  for (const [place, slos] of Object.entries(TEAMS)) {
    replies.push(await company.say(`${command} ${slos}`, { place }))
    expect(labelsOf(replies.at(-1) as never)).toContain('Continue setup')
  }
  let last = await company.setup()
  for (replies.push(last); last.answer.left.length > 0 && replies.length < 20; replies.push(last))
    last = await company.press(last, labelsOf(last)[0] as string)

  expect(replies.length).toBeLessThanOrEqual(10)
  expect(last.text).toContain("You're set up.")
  expect(last.answer.teams.flatMap(({ slos }: { slos: string[] }) => slos)).toHaveLength(6)
  expect(company.told('watch-notice')).toEqual([...PLACES, 'incidents', 'reviews'].sort())
  await company.say('/slo log checkout today 14:00-14:35', { place: 'pay' })
  expect((await company.gate('checkout', { place: 'pay' })).allowed).toBe(false)

  // To Monday 10 May at 09:05, and then to 1 June.
  await company.wait(3 * 1440 + 965)
  expect(company.told('slo-review')).toEqual(PLACES)
  expect(company.told('quiz-question')).toEqual(['leads'])
  await company.wait(22 * 1440)
  expect(company.told('slo-report')).toEqual([...PLACES, 'leads'].sort())
})

test('one press takes all steps, and a second one changes nothing', async () => {
  const company = await openForSetup()
  const shown = await company.setup()
  const done = await company.press(shown, 'Do all 4 steps')
  const posted = company.posts.length

  expect(done.answer).toMatchObject({ left: [], policy: { minRatio: 0.25 }, quiz: ['leads'] })
  expect((await company.press(shown, 'Do all 4 steps')).text).toContain("I've changed nothing")
  expect(company.posts).toHaveLength(posted)
})

test("after a step, it only shows the result and what's left to do", async () => {
  const company = await openForSetup()
  const first = await company.press(await company.setup(), 'Start the quiz')
  const second = await company.press(first, 'Start the posts')

  expect(second.text.split('\n').filter((line) => line.startsWith('- '))).toEqual([
    expect.stringContaining('Watching (to do)'),
    expect.stringContaining('Policy (to do)'),
  ])
  expect((await company.press(second, 'Do both steps')).text).toContain("You're set up.")
  expect((await company.press(second, 'Show everything')).text).toContain('SLOs: ')
})

test("a list's other buttons stay good after one is pressed", async () => {
  const company = await openForSetup()
  const shown = await company.setup()
  for (const label of ['Start the quiz', 'Start the posts', 'Require 25%', 'Watch them'])
    await company.press(shown, label)

  expect((await company.setup()).answer.left).toEqual([])
})

test('a guest, a private thread and somebody who may not write take no step', async () => {
  const company = await openForSetup()
  const shown = await company.setup()
  for (const who of [
    GUEST,
    { isPrivateThread: true, channel: 'leads', place: 'T' },
    { readOnly: 'You may not write.' },
  ])
    expect((await company.press(shown, 'Do all 4 steps', who)).answer.type).toBe('refusal')

  expect(company.posts).toEqual([])
})

describe('watching', () => {
  test('takes a pattern for numbered channels, and no channel that only sounds alike', async () => {
    const names = [
      'inc-41',
      'inc-42',
      'inc-orders',
      'code-reviews',
      'include',
      'post-mortems',
      'db-outages',
      'x-incidents',
    ]
    const company = await openForSetup({ names, teams: { pay: 'checkout 99.9' } })
    const shown = await company.setup()

    expect(shown.text).toContain('I can watch #db-outages, #incidents, #post-mortems, #reviews, inc-* and #pay,')
    const { answer } = await company.press(shown, 'Watch them')
    expect(answer).toMatchObject({ watching: expect.arrayContaining(['inc-*', 'pay']), unwatched: [] })
  })

  test('never begins in a channel that was not named before the press', async () => {
    const company = await openForSetup()
    const shown = await company.setup()
    await company.say('/nines track payroll 99.9', { place: 'hr' })

    expect((await company.press(shown, 'Watch them')).text).toMatch(/I've changed nothing.*I can watch .*#hr/s)
    expect(company.posts).toEqual([])
  })

  test("says which channels it couldn't watch and why, and watches the others", async () => {
    const company = await openForSetup()
    company.shared.add('reviews')
    const { post } = company.poster
    company.poster.post = async (...given) =>
      given[1] === 'pay' ? { outcome: 'refused', reason: 'no' } : post(...given)
    const { text, answer } = await company.press(await company.setup(), 'Watch them')

    expect(text).toMatch(/I don't watch #reviews\. .*another company can read along/)
    expect(text).toMatch(/I don't watch #pay\. I couldn't post my notice there/)
    expect(answer.watching).toEqual(['auth', 'find', 'incidents', 'infra'])
  })

  test("isn't offered where a member has stopped it, or has closed the channel", async () => {
    const company = await openForSetup()
    await company.say('/slo watch on', { place: 'pay' })
    await company.say('/slo watch off', { place: 'pay' })
    await company.say('/slo share off', { place: 'reviews' })
    const { text, answer } = await company.setup()

    expect(answer.unwatched).toEqual(['incidents', 'auth', 'find', 'infra'])
    expect(text).toContain('Somebody has stopped watching in #pay.')
  })

  test("begins what's beyond a platform's limit at the next tick, with one notice each", async () => {
    const company = await openForSetup({ source: { noticesAMinute: 2 } })
    const { text, answer } = await company.press(await company.setup(), 'Watch them')

    expect(answer.watching).toEqual(['incidents', 'reviews'])
    expect(text).toContain("I'll begin in #auth, #find, #infra and #pay within minutes")
    await company.wait(1)
    await company.wait(1)
    expect(company.told('watch-notice')).toEqual([...PLACES, 'incidents', 'reviews'].sort())
    expect((await company.setup()).answer.watching).toHaveLength(6)
  })
})

describe('the policy', () => {
  test("is the workspace's only for an admin, and its post has an Undo", async () => {
    const company = await openForSetup()
    const shown = await company.setup()
    expect(labelsOf(await company.setup({ place: 'leads' }))).not.toContain('Require 25%')
    expect((await company.press(shown, 'Require 25%', { manager: false })).answer.policy).toBeNull()

    await company.press(shown, 'Require 25%')
    await company.press(company.posts[0] as never, 'Undo', ADMIN)
    expect((await company.setup()).answer.policy).toBeNull()
  })

  test("is a member's own team's, and no other's", async () => {
    const company = await openForSetup()
    const { answer } = await company.press(await company.setup({ place: 'pay' }), 'Require 25%')

    expect(answer.policy).toBeNull()
    expect(answer.teams.map(({ policy }: { policy: unknown }) => policy)).toEqual([
      null,
      null,
      null,
      { minRatio: 0.25 },
    ])
  })
})

describe('the posts', () => {
  test("only begin in a member's own channels, and each is told once how to stop them", async () => {
    const company = await openForSetup()
    const shown = await company.setup({ place: 'leads', ownChannels: async () => new Set(['leads', 'pay']) })
    const { answer, text } = await company.press(shown, 'Start the posts')

    expect(answer).toMatchObject({ weekly: ['pay'], monthly: expect.arrayContaining(['leads', 'pay']) })
    expect(company.told('setup-notice')).toEqual(['leads', 'pay'])
    expect(company.posts.find(({ place }) => place === 'pay')?.text).toMatch(
      /has asked me.*\/slo weekly off and \/slo monthly off/,
    )
    expect(text).toContain('For #auth, #find and #infra, a member has to run the setup there')
  })

  test("don't begin where even an admin may not post, or if the platform doesn't say", async () => {
    const company = await openForSetup()
    for (const mayPostIn of [() => Promise.reject(new Error('down')), async () => new Set<string>()])
      expect((await company.setup({ ...ADMIN, mayPostIn })).text).not.toContain('on Mondays')
  })

  test("leave a team's own schedule as it is, also a paused one", async () => {
    const company = await openForSetup()
    await company.say('/slo weekly fri 15:00', { place: 'pay' })
    await company.say('/slo weekly pause', { place: 'pay' })
    const { text } = await company.press(await company.setup(), 'Start the posts')

    expect(text).toContain('on Mondays in #auth, #find and #infra,')
    expect((await company.setup()).text).toContain('The weekly post is paused in #pay.')
    expect((await company.say('/slo weekly', { place: 'pay' })).answer).toMatchObject({ day: 'fri', next: null })
  })

  test("aren't scheduled where another company reads along, or where the notice fails", async () => {
    const company = await openForSetup()
    company.shared.add('find')
    const { post } = company.poster
    company.poster.post = async (...given) =>
      given[1] === 'pay' ? { outcome: 'refused', reason: 'no' } : post(...given)
    const { text, answer } = await company.press(await company.setup(), 'Start the posts')

    expect(answer.weekly.sort()).toEqual(['auth', 'infra'])
    expect(text).toMatch(/nothing in #find\. Another company.*nothing in #pay\. I couldn't post there/s)
  })
})
