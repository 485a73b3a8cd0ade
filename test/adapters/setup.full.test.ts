// The setup's buttons and forms, through Slack's and Discord's SDKs.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Db } from '../../src/store/table.ts'
import { officeOnDiscord } from './discord/office.ts'
import { GUILD } from './discord/world.ts'
import { type Office, pressLabel, type Shown, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'
import { startModel } from './whole-bot.ts'

const TEAM: Spot = { place: 'team', who: 'ada' }
const OTHER: Spot = { place: 'other', who: 'ada' }

const textOf = (shown: readonly Shown[]): string => shown.map(({ text }) => text).join('\n')
const formIn = (shown: readonly Shown[]): Shown => shown.find(({ how }) => how === 'form') as Shown
const toldOf = (words: string, shown: readonly Shown[]): string[] =>
  shown
    .filter(({ to, text }) => to === 'place' && text.includes(words))
    .map(({ spot }) => spot.place)
    .sort()

/** Resolves to the address of a Prometheus that has Sloth's rules for one SLO, and no samples. */
async function serveRules(): Promise<string> {
  const queries = {
    'slo:sli_error:ratio_rate5m': 'sum(rate(errors_total[5m])) / sum(rate(requests_total[5m]))',
    'slo:objective:ratio': 'vector(0.999)',
    'slo:time_period:days': 'vector(30)',
  }
  const rules = Object.entries(queries).map(([name, query]) => ({ name, query, labels: { sloth_id: 'basket' } }))
  const server = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ status: 'success', data: { groups: [{ rules }], result: [] } }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Saves two SLOs in #team by the form, and resolves to the checklist in #other. */
async function withSlos(office: Office): Promise<Shown[]> {
  const first = await pressLabel(office, await office.say(TEAM, 'help'), 'Set up')
  const form = formIn(await pressLabel(office, first, 'Add SLOs here'))
  const saved = await office.fill(form, { slos: 'checkout 99.9\nrefunds 99.5 calendar month' })
  expect(textOf(await pressLabel(office, saved, 'Continue setup'))).toContain('checkout and refunds in this channel')
  return office.say(OTHER, '/nines setup')
}

describe.each([
  ['Slack', officeOnSlack],
  ['Discord', officeOnDiscord],
])('on %s', (_, openOffice) => {
  async function openWatching(): Promise<Office> {
    return openOffice({ ...(await startModel()).env, NINES_READ_THREADS: 'watch' })
  }

  test('each step has a button, whose reply has the next', { tags: 'guessing' }, async () => {
    const office = await openWatching()
    await office.say(TEAM, '/nines zone UTC')
    const watching = await pressLabel(office, await withSlos(office), 'Watch them')
    expect(toldOf('watch this channel', watching)).toContain('team')

    const posting = await pressLabel(office, watching, 'Start the posts')
    expect(toldOf('has asked me to post here', posting)).toEqual(['other', 'team'])
    expect(toldOf('quiz question', await pressLabel(office, posting, 'Start the quiz'))).toEqual(['other'])

    const policy = await pressLabel(office, await office.say(TEAM, '/nines setup'), 'Require 25%')
    expect(textOf(policy)).toContain("You're set up.")
    expect(textOf(await pressLabel(office, policy, 'Undo'))).toMatch(/no policy/)
    expect(toldOf('Error budgets this week', await office.tick('05-10T09:01'))).toEqual(['team'])
  })

  test('after the upgrade, an admin opens the channels and goes on to the policy and Prometheus', {
    tags: 'guessing',
  }, async () => {
    const office = await openOffice({ PROMETHEUS_URL: await serveRules(), PROMETHEUS_WORKSPACES: `T0001,${GUILD}` })
    await withSlos(office)
    const { workspace, place } = office.idsOf(TEAM)
    const row = { workspace, place, state: 'upgraded', answersGuests: 0 } as const
    const migration = (db: Db) => ({ run: () => db.insertInto('sharing').values(row).execute() })
    await (await office.parts.store()).use(migration).run()
    const asMember = await office.say(TEAM, '/nines setup')
    expect(textOf(await pressLabel(office, asMember, 'Open this channel'))).toContain('Should I open')

    office.makeAdmin()
    const shown = await pressLabel(office, await office.say(TEAM, '/nines'), 'Set up')
    const opened = await pressLabel(office, await pressLabel(office, shown, 'Open them'), 'Yes')
    const policy = await pressLabel(office, await pressLabel(office, opened, 'Continue setup'), 'Require 25%')
    expect(textOf(policy)).toContain('below 25% of a budget left, for all teams')
    const whole = await pressLabel(office, policy, 'Show everything')
    expect(textOf(await pressLabel(office, whole, 'Connect an SLO'))).toMatch(/I found 1 SLO.*basket.*99\.9%/s)
  })

  test('an admin names approvers', { tags: 'guessing' }, async () => {
    const office = await openOffice({})
    await withSlos(office)
    office.makeAdmin()
    const shown = await pressLabel(office, await office.say(TEAM, '/nines'), 'Set up')
    const asked = await pressLabel(office, shown, 'Name approvers')
    await pressLabel(office, asked, 'me')

    expect(textOf(await office.say(TEAM, '/nines setup'))).toContain('A change that gives budget back waits for')
  })

  test('one press takes all steps, after a form if the time zone is unknown', { tags: 'guessing' }, async () => {
    const office = await openWatching()
    if ('slack' in office) {
      const { api } = (office as Awaited<ReturnType<typeof officeOnSlack>>).slack
      api.setUser(api.people.ada, { tz: undefined })
    }
    const form = formIn(await pressLabel(office, await withSlos(office), 'Do all'))
    expect(textOf(await office.fill(form, { zone: 'Mars' }))).toContain("I don't know the time zone")

    const done = await office.fill(form, { zone: 'Europe/Berlin' })
    expect(textOf(done)).toMatch(/I now watch .*#team.*At 09:00 Berlin time, I'll post.*I'll ask a quiz question/s)
    expect(toldOf('Error budgets this week', await office.tick('05-10T07:01'))).toEqual(['team'])
  })
})

test("on Discord, nobody starts posts in a channel where they can't post", { tags: 'guessing' }, async () => {
  const office = await officeOnDiscord()
  await office.say(TEAM, '/nines zone UTC')
  const shown = await withSlos(office)
  await office.forbidPosting?.('team')
  const refused = await pressLabel(office, shown, 'Start the posts')

  expect(textOf(refused)).toContain("I've changed nothing")
  expect(toldOf('has asked me to post here', await pressLabel(office, refused, 'Start the posts'))).toEqual(['other'])
})

test('on Slack, a form is saved in its workspace if Enterprise Grid only names the organisation', async () => {
  const office = await officeOnSlack()
  office.installForOrganisation()
  const first = await pressLabel(office, await office.say(TEAM, 'help'), 'Set up')
  const form = formIn(await pressLabel(office, first, 'Add SLOs here'))
  const saved = await office.fill(form, { slos: 'checkout 99.9' })

  expect(textOf(await pressLabel(office, saved, 'Continue setup'))).toContain('checkout in this channel')
  expect(textOf(await office.say(TEAM, '/slo'))).toContain('43 minutes')
})
