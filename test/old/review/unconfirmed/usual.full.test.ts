// A team that never presses Log still gets the likely figures first, and a history with its outages and their causes.

import { describe, expect, test } from 'vitest'
import { direct } from '../../../support/stores.ts'
import { firstLine, HOUR, openTeam, type Team } from './team.ts'

const open = (options = {}) => openTeam({ hasModel: false, ...options })

async function tell(team: Team, when: string, cause = 'the okapi disk filled up', place?: string) {
  const thread = team.thread('', place)
  await thread.say(`/slo tell name=checkout when="${when}" share=100%`)
  await thread.say(`cause: ${cause}`)
  await thread.say('action: add a zebra alert')
  return thread
}

describe('the first figure', () => {
  test.each(['/slo', '/slo checkout', '/slo deploy', '/slo list'])('of %s is the likely one', async (line) => {
    const team = await open()
    await tell(team, 'yesterday 09:00-09:30')
    const { text } = await team.aside(line)

    expect(text).toMatch(/^\D*13 (of 43 )?minutes left.*one (unconfirmed outage|outage that I read in chat)/)
  })

  test("of a receipt is too, while its JSON and a typed command's have the logged one", async () => {
    const team = await open()
    await tell(team, 'yesterday 09:00-09:30')
    const receipt = await team.aside('/slo log checkout 10:00-10:05')
    const { answer } = await team.aside('/slo checkout')

    expect(firstLine(receipt)).toContain('8 minutes left')
    expect(receipt.answer).toMatchObject({ budget: { spentSeconds: 300 } })
    expect(answer).toMatchObject({ spentSeconds: 300, unconfirmed: { count: 1, remainingSeconds: 492 } })
    expect(answer).not.toHaveProperty('without')
    expect(await team.logged()).toBe(5)
  })
})

test('an overview says once that it counts an unconfirmed outage', async () => {
  const team = await open()
  await team.aside('/slo set search 99.5 30d')
  await tell(team, 'yesterday 09:00-09:30')

  expect((await team.aside('/slo')).text.match(/unconfirmed/g)).toHaveLength(1)
})

describe('the history', () => {
  test('has an unconfirmed outage in its place, and in the figures of the text alone', async () => {
    const team = await open()
    await team.aside('/slo log checkout 2026-11-10 10:00-10:05')
    await tell(team, '2026-11-12 09:00-09:30')
    await team.aside('/slo log checkout 2026-11-14 10:00-10:05')
    await team.aside('/slo log checkout 2026-11-15 10:00-10:05')
    const { text, answer } = await team.aside('/slo incidents')

    expect(text).toMatch(/^4 incidents .*counting one unconfirmed outage, 45 minutes down/)
    expect(text).toMatch(/^(?!.*The worst).*- #1.*- U1 on checkout: .* · the okapi disk filled up\n- #2/s)
    expect(answer).toMatchObject({ count: 3, totalSeconds: 900 })
  })

  test('lists a dismissed outage and a guess without counting them', async () => {
    const team = await open()
    await tell(team, 'yesterday 09:00-09:30')
    const asker = team.thread()
    await asker.press(await asker.say('/slo deploy'), "Don't count")
    await team.thread(HOUR).count()

    expect((await team.aside('/slo incidents')).text).toMatch(
      /^No incidents.*\nU1 on checkout.* · not counted.*\nU2 on checkout.*can't count 1/s,
    )
  })

  test('keeps the causes and actions for a report and a comparison five weeks later', async () => {
    const team = await open()
    await tell(team, '2026-11-12 09:00-09:10')
    await tell(team, '2026-11-19 09:00-09:10')
    await team.wait(5 * 7 * 24)
    const report = await team.aside('/slo report November')

    expect(report.text).toMatch(/2 unconfirmed.*2 incidents.*1 cause came back \(“the okapi disk filled up”\)/s)
    expect(report.answer).toMatchObject({ count: 0, recurring: [], slos: [{ spentSeconds: 0, met: true }] })
    expect((await team.aside('/slo incidents period="this month" compare=yes')).text).toMatch(
      /against 2 \(20 minutes down\) in November 2026, counting 2 unconfirmed/,
    )
    for (const line of ['/slo actions', '/slo actions name=checkout'])
      expect((await team.aside(line)).answer.actions).toHaveLength(2)
  })

  test('answers whether it has happened before with the cause', async () => {
    const team = await open()
    await (await tell(team, 'yesterday 09:00-09:30')).say('fix: we restarted the walrus proxy')

    expect((await team.aside('/slo similar walrus proxy')).text).toMatch(/^Yes, .*U1, unconfirmed.*walrus.*okapi/)
  })

  test("has another channel's lines only once they're shared", async () => {
    const team = await open({ isOpen: true })
    await tell(team, 'yesterday 09:00-09:30', undefined, 'inc-7')
    const lines = [
      '/slo incidents',
      '/slo report',
      '/slo similar okapi disk',
      '/slo actions',
      '/slo actions name=checkout',
    ]
    const haveWords = async () =>
      Promise.all(lines.map(async (each) => /okapi|zebra/.test((await team.aside(each)).text)))

    expect(await haveWords()).not.toContain(true)
    await direct(team.config, "update review_lines set shared_with = 'shop' where kind <> 'facts'")
    expect(await haveWords()).not.toContain(false)
  })
})

describe('a “that depends”', () => {
  const DOUBTS: Record<string, (team: Team) => Promise<unknown>> = {
    'a guess': (team) => team.thread(HOUR).count(),
    "a guess in an incident's channel": (team) => team.thread(HOUR, 'inc-checkout').count(),
    async 'an outage with no end'(team) {
      await tell(team, 'since 14:00')
      await team.wait(48)
    },
    async 'one of two outages'(team) {
      await tell(team, '2026-11-18 09:00-09:25')
      await tell(team, '14:00-14:25')
    },
  }

  test.each(Object.entries(DOUBTS))('links to %s, and its first button logs it', async (_, raise) => {
    const team = await open()
    await raise(team)
    const asker = team.thread()
    const verdict = await asker.say('/slo deploy')

    expect(verdict.text).toMatch(/^(?:No|That depends).*https:\/\/chat.example\/T/s)
    expect(verdict.labels.find((label) => label !== 'Override…')).toBe('Log…')
    await asker.fill(verdict, 'Log…', { when: '2026-11-20 14:00-14:10' })
    expect([await team.logged(), await team.gate()]).toEqual([10, 'enough'])
  })

  test("doesn't log a guess's rough times if its form is sent as it is, or anything twice", async () => {
    const team = await open()
    await team.thread(HOUR).count()
    const asker = team.thread()
    const verdict = await asker.say('/slo deploy')
    await asker.fill(verdict, 'Log…')
    expect(await team.logged()).toBe(0)
    for (const _ of [1, 2]) await asker.fill(verdict, 'Log…', { when: '14:00-14:10' })
    expect(await team.logged()).toBe(10)
  })

  test("lets no guest change a member's outage", async () => {
    const team = await open()
    await DOUBTS['an outage with no end']?.(team)
    const asker = team.thread()
    await asker.guest.fill(await asker.say('/slo deploy'), 'Log…', { when: '2026-11-20 14:00-14:01' })

    expect([await team.logged(), await team.gate()]).toEqual([0, 'unconfirmed'])
  })
})
