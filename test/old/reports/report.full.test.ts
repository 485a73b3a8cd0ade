// A report on vague outages: its first line, table, picture and questions, and drafts from it. May's budget is 44.6 minutes.

import { describe, expect, test } from 'vitest'
import { chartPng } from '../../../src/core/pictures/chart-png.ts'
import type { Overview } from '../../../src/core/pictures/overview.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { BlockOf } from '../../../src/core/reply.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { openCompany } from '../review/teams/company.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { labelsOf, openTeam } from '../watching/team.ts'

type Team = Awaited<ReturnType<typeof openTeam>>

const MAY = '/slo report May'
const SMALL = '08:00-09:40 2%..50%'
const LARGE = '08:00-09:40 30%..96%'

/** One outage a day from 3 May on, and then it's June. */
async function withOutages(...all: string[]): Promise<Team> {
  const team = await openTeam()
  for (const [at, phases] of all.entries()) {
    const day = `05-0${3 + at}`
    await team.say(`${day} 10:00`, 'some uploads were stuck', { thread: `t${at}` })
    team.model.reads(finds({ outages: [{ phases, title: 'Stuck uploads' }] }), '{}')
    await team.tickAt(`${day} 10:16`, `${day} 10:31`)
  }
  team.setClock('06-02 10:00')
  return team
}

const pageOf = ({ blocks }: Reply): string => blocks.find((each) => each.kind === 'file')?.text ?? ''
const pictureOf = ({ blocks }: Reply) => blocks.find(({ kind }) => kind === 'picture') as BlockOf<'picture'>

test.each([
  ['08:00-09:40 5%..25%', 'met its target', 'Met | about 99.97%', 'about 15 (5 to 25)'],
  [SMALL, 'probably met its target', 'Probably met | about 99.94%', 'about 26 (2 to 50)'],
  ['08:00-09:40 10%..60%', 'is too close to call', 'Too close to call | about 99.92%', 'about 35 (10 to 60)'],
  ['08:00-09:40 20%..90%', 'is too close to call', 'Too close to call | about 99.88%', 'about 55 (20 to 90)'],
  [LARGE, 'probably missed its target', 'Probably missed | about 99.86%', 'about 63 (30 to 96)'],
  ['08:00-09:40 ?', 'may have missed its target', "Can't tell | at least 99.77%", '0 to 100'],
])('after %s, checkout %s', async (phases, result, cells, used) => {
  const reply = await (await withOutages(phases)).send(MAY)

  expect(plainReply(reply)).toMatch(new RegExp(`^checkout ${result} in May 2027\\.`))
  expect(pageOf(reply)).toContain(`| checkout | ${cells} | 99.9% | ${used} | 44.6 |`)
  expect(pictureOf(reply).alt).toContain(`${used} of 44.6 minutes. 1 day with an outage: 3 May.`)
})

test.each([
  [SMALL, 'may have missed'],
  [LARGE, 'probably missed'],
])('with %s and an outage without an estimate, it %s', async (phases, result) => {
  expect(await (await withOutages(phases, '08:00-09:40 ?')).ask(MAY)).toContain(`checkout ${result}`)
})

test('the first line owns up to an exclusion that changes an estimated result', async () => {
  const team = await withOutages(SMALL, LARGE)
  await team.send('/slo exclude U2 our contract')

  expect(await team.ask(MAY)).toMatch(/^checkout probably met .* only gets that result without U2 .*our contract/)
})

test('three questions stand in the message, and the page has none, and no empty section', async () => {
  const reply = await (await withOutages(SMALL, SMALL, SMALL, SMALL)).send(MAY)

  expect(plainReply(reply).match(/what share/g)).toHaveLength(3)
  expect(pageOf(reply)).not.toMatch(/\?|found none|overdue/)
  expect(pageOf(reply).match(/^## .*/gm)).toEqual(['## Outages'])
})

test('the picture takes any name, and keeps the worst of many SLOs', async () => {
  const names = ['r&d', '決済', ...Array.from({ length: 10 }, (_, at) => `app-${at}`)]
  const team = await openTeam({ orders: [...names.map((name) => `/slo set ${name} 99.9`), '/slo set zone 99.999'] })
  team.setClock('05-05 10:00')
  for (const name of ['zone', 'r&d', '決済']) await team.send(`/slo log ${name} 2027-05-02 23:50-00:10`)
  const reply = await team.send(MAY)
  const overview = pictureOf(reply).overview as Overview

  expect(overview.rows).toHaveLength(12)
  expect(overview.rows[0]).toMatchObject({ name: 'zone', result: 'Missed' })
  expect(
    overview.days
      .slice(0, 6)
      .map(({ state }) => state)
      .join(),
  ).toBe('quiet,outage,outage,quiet,quiet,unknown')
  expect(plainReply(reply)).toMatch(/worst 12 of 13.*In the picture, SLO \d is 決済/s)
  expect((await chartPng(overview)).toString('latin1', 1, 4)).toBe('PNG')
})

describe('a draft on a period', () => {
  const THREAD = { thread: 't9' }
  const ORDER = 'Write up May for our investor'

  async function withLaterOutage() {
    const team = await withOutages(LARGE)
    await team.send('/slo log checkout yesterday 09:00-09:20 a quagga')
    async function draft(message: string, call: string) {
      team.model.says(...(call ? [calls(call)] : []), wrote('We used about 63 minutes.'))
      const reply = await team.send(message, THREAD)
      return { reply, material: team.model.requests.at(-1)?.[1] ?? '' }
    }
    return { ...team, draft }
  }

  test.each([
    [ORDER, 'slo write for=investor period=May'],
    [ORDER, 'slo write for="our investor"'],
    [ORDER, 'slo write for=investor incident=last'],
    [ORDER, 'slo report period=May; slo write for=investor'],
    ['/slo write investor period=May', ''],
  ])('gets its report and no later outage, after “%s” as “%s”', async (message, call) => {
    const { reply, material } = await (await withLaterOutage()).draft(message, call)

    expect(material).toMatch(/probably missed its target in May.*Stuck uploads/s)
    expect(material).not.toContain('quagga')
    expect(plainReply(reply)).not.toMatch(/check\b/)
    expect(reply.private).toBe(true)
    expect(labelsOf(reply)).toEqual(expect.arrayContaining(['Share', 'Shorter']))
  })

  test('stays on it when it is redone', async () => {
    const team = await withLaterOutage()
    await team.draft(ORDER, 'slo write for=investor')
    const { reply, material } = await team.draft('a bit warmer please', 'slo write wish=warmer')
    team.model.says(wrote('Short.'))
    await team.press(reply, 'Shorter', THREAD)

    expect(material).toMatch(/Wish: warmer.*Stuck uploads/s)
    expect(team.model.requests.at(-1)?.[1]).toMatch(/Wish: warmer.*Wish: shorter.*Stuck uploads/s)
  })

  test.each(['tell customers that we rotate keys in May', 'tell customers about the June outage'])(
    "isn't what “%s” asks for",
    async (message) => {
      const { material } = await (await withLaterOutage()).draft(message, 'slo write for=customers')

      expect(material).not.toContain('THE REPORT')
    },
  )

  test('is the report if the model fails', async () => {
    const team = await withLaterOutage()
    team.model.says(calls('slo write for=investor'), 400)

    expect(await team.ask(ORDER, THREAD)).toMatch(/^checkout probably missed.*couldn't get a draft/s)
  })
})

describe('a report on several months', () => {
  async function firstLine(window: string, log: string, period = 'Q2'): Promise<string> {
    const company = await openCompany({ slos: [] })
    await company.say('red', `/slo set api 99.9 ${window}`)
    company.team.setClock('06-20 10:00')
    await company.say('red/1', log)
    company.team.setClock('07-02 10:00')
    const reply = await company.say('red', `/slo report ${period}`)
    const [line = ''] = plainReply(reply).split('\n')
    expect(pageOf(reply)).toContain(line.split(' That')[0])
    return line
  }

  test.each([
    ['calendar month', '60m', 'In Q2 2027, api missed its target in June 2027.'],
    ['calendar month', '3h', 'In Q2 2027, api missed its target in June 2027.'],
    ['30d', '60m', 'api met its target in Q2 2027. Month by month, api missed its target in June 2027.'],
  ])('names a month that was missed, if the window is %s and it was down for %s', async (window, length, line) => {
    expect(await firstLine(window, `/slo log api ${length}`)).toBe(line)
  })

  test('counts an unconfirmed outage, and does so for a year too', async () => {
    expect(await firstLine('calendar month', 'api was down today 08:00-09:00', '2027')).toContain(
      'So far in 2027, api missed its target in June 2027.',
    )
  })

  test.each([
    ['every month was met', 'calendar month', '40m'],
    ['the whole period was missed', '30d', '3h'],
    ['the window is longer than a month', 'calendar quarter', '60m'],
  ])('names none if %s', async (_, window, length) => {
    expect(await firstLine(window, `/slo log api ${length}`)).toMatch(/^api \w+ its target in Q2 2027\.$/)
  })
})
