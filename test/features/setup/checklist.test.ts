// /nines setup says what's there and what's missing, as far as its reader may see.

import { describe, expect, test } from 'vitest'
import type { Db } from '../../../src/store/table.ts'
import { CLOSED } from '../../support/closed-port.ts'
import { running } from '../../support/scripted-model.ts'
import { GUEST } from '../../support/team.ts'
import { ADMIN, labelsOf, openForSetup } from './company.ts'

test("without a model or Prometheus, it names the operator's settings and offers no watch", async () => {
  const shown = await (await openForSetup({ hasModel: false })).setup()

  expect(shown.text).toMatch(/checkout and refunds in #pay.*NINES_MODEL.*NINES_READ_THREADS=watch.*PROMETHEUS_URL/s)
  expect(shown.answer).toMatchObject({ left: ['policy', 'posts', 'quiz'], model: null, prometheus: false })
  expect(labelsOf(shown)).not.toContain('Watch them')
})

test("with Prometheus, it offers to connect an SLO in a team's channel", async () => {
  const env = { PROMETHEUS_URL: `http://${CLOSED}`, PROMETHEUS_WORKSPACES: 'acme' }
  const company = await openForSetup({ env })

  expect(labelsOf(await company.setup({ place: 'pay' }))).toContain('Connect an SLO')
  expect((await company.setup()).text).toMatch(/It measures 0 of 6 SLOs.*\/slo discover in its team's channel/s)
})

test('only an admin gets the button for approvers, and a guest nothing of them', async () => {
  const company = await openForSetup({ hasModel: false })
  const asMember = await company.setup({ place: 'pay' })

  expect(labelsOf(await company.setup(ADMIN))).toContain('Name approvers')
  expect(asMember.text).toContain('An admin names them with /slo policy approvers=')
  expect(labelsOf(asMember)).not.toContain('Name approvers')
  expect((await company.setup({ ...GUEST, place: 'pay' })).text).not.toContain('Approvers')
})

test('it says what a company would otherwise only learn later', async () => {
  const company = await openForSetup({ hasModel: false, names: ['mobile'] })
  company.outside.add('incidents').add('pay')
  await company.say('/slo reminders off', { place: 'find' })
  const { text } = await company.setup({ ...ADMIN, zone: async () => undefined })

  for (const words of [
    'Add me to #pay and #incidents',
    '#mobile',
    'reminders are off in #find',
    '/slo tracker',
    '/nines token',
    '/nines zone',
  ])
    expect(text).toContain(words)
  expect(text).toContain('on Mondays in #auth, #find and #infra,')
})

test('after the upgrade it leads with the closed channels, and opening them leads back', async () => {
  const company = await openForSetup()
  await company.say('/slo watch #incidents', { place: 'pay' })
  const places = ['auth', 'find', 'incidents', 'infra', 'pay']
  const rows = places.map((place) => ({ workspace: 'acme', place, state: 'upgraded', answersGuests: 0 }) as const)
  const migration = (db: Db) => ({ run: () => db.insertInto('sharing').values(rows).execute() })
  await (await company.parts.store()).use(migration).run()
  const shown = await company.setup()

  expect(shown.text).toMatch(/^Open your public channels first\.\n.*: #incidents, #auth.*\/slo share all/s)
  expect(shown.answer.left).not.toContain('slos')
  expect(labelsOf(await company.setup({ place: 'pay' }))[0]).toBe('Open this channel')
  const opened = await company.press(await company.press(shown, 'Open them'), 'Yes')
  expect((await company.press(opened, 'Continue setup')).answer).toMatchObject({
    closedByUpgrade: [],
    teams: { length: 4 },
  })
})

test('60 SLOs in 20 teams take little more room than four teams, and one press watches them all', async () => {
  const many = Array.from({ length: 20 }, (_, n) => [`team${n}`, `web${n} 99.9, api${n} 99.9, db${n} 99.9`])
  const company = await openForSetup({ teams: Object.fromEntries(many) })
  const shown = await company.setup()

  expect(shown.text).toContain('60 SLOs in 20 teams')
  expect(shown.text.length).toBeLessThan((await (await openForSetup()).setup()).text.length + 400)
  expect((await company.press(shown, 'Watch them')).answer.watching).toHaveLength(22)
})

test("if the platform doesn't list its channels, it says so", async () => {
  const company = await openForSetup({ source: { find: () => Promise.reject(new Error('ratelimited')) } })

  expect((await company.setup()).text).toMatch(/I can watch #auth.*I couldn't list your channels/s)
})

describe('a reader only gets what they may see', () => {
  async function withSecrets() {
    const company = await openForSetup({
      teams: { pay: 'checkout 99.9', 'x-zebra': 'okapi 99.9, vault 99.9 shared=yes' },
    })
    for (const line of ['/slo watch on', '/slo policy min=77', '/slo weekly fri 15:00', '/quiz daily 10:00'])
      await company.say(line, { place: 'x-zebra' })
    return company
  }

  test("a private channel is only in its own list, and isn't reported to lack anything", async () => {
    const company = await withSecrets()
    const elsewhere = await company.setup()

    expect(JSON.stringify(elsewhere.reply)).not.toMatch(/zebra|okapi|77%|0\.77/)
    expect(elsewhere.text).toMatch(/Other channels share vault\..*This leaves out other channels that are private/s)
    expect(elsewhere.answer).toMatchObject({ teams: [{ name: 'pay' }], quiz: [], weekly: [], watching: [] })
    expect((await company.setup({ place: 'x-zebra' })).text).toMatch(
      /this channel \(77%\).*okapi and vault in this channel/s,
    )
  })

  test('a closed public channel is named, but not its SLOs or its settings', async () => {
    const company = await openForSetup()
    for (const line of ['/slo policy min=77', '/slo share off']) await company.say(line, { place: 'pay' })
    const { text } = await company.setup()

    expect(text).toContain('Members have closed #pay')
    expect(text.split('#pay')).toHaveLength(2)
    expect(text).not.toMatch(/77%|refunds in/)
  })

  test.each([GUEST, { isOutsider: true }])('%j gets nothing of other channels, and no step', async (who) => {
    const company = await openForSetup({ names: ['inc-1'] })
    await company.press(await company.setup(), 'Do all 4 steps')
    const shown = await company.setup({ ...who, place: 'pay' })

    expect(JSON.stringify(shown.reply)).not.toMatch(/leads|incidents|inc-|find|search|auth|infra/)
    expect(shown.answer).toMatchObject({ covers: 'channel', teams: [{ slos: ['checkout', 'refunds'] }] })
    expect(labelsOf(shown).filter((label) => label !== 'Share')).toEqual([])
  })

  test('beside guests, only the member gets it', async () => {
    const company = await openForSetup()
    const who = { ...ADMIN, hasGuests: async () => true }

    expect((await company.send({ say: '/nines setup' }, who)).to).toBe('asker')
    expect((await company.send({ say: '/nines setup' }, ADMIN)).to).toBe('place')
  })
})

test.each([true, false])('a greeting leads there (with a model: %s)', { tags: 'guessing' }, async (hasModel) => {
  const company = await openForSetup({ hasModel })
  for (const input of [{ say: 'hi' }, { say: 'Hello there!' }, { command: '/nines' }])
    expect((await company.press(await company.send(input, ADMIN), 'Set up')).answer.type).toBe('setup')

  expect(company.model.requests).toEqual([])
})

test('the model can look it up', async () => {
  const company = await openForSetup()
  company.model.says(...running('/nines setup'))
  await company.send({ say: 'is there anything we still lack for this to be useful?' }, { ...ADMIN, thread: 'T' })

  expect(company.model.requests.flat().join()).toContain('I can watch #incidents, #reviews')
})

describe('/nines track', () => {
  const names = async (company: Awaited<ReturnType<typeof openForSetup>>) =>
    (await company.setup({ place: 'pay' })).answer.teams.flatMap(({ slos }: { slos: string[] }) => slos)

  test.each([
    ['a 99.9, b 99,5', ['a', 'b']],
    ['a 99.9% 28d; b 99.5 calendar month, c 99', ['a', 'b', 'c']],
    ['a 99.9\nb 99.5,\n', ['a', 'b']],
    ['search and browse 99.9, and b 99.5', ['b', 'search and browse']],
  ])('saves %j, and one Undo takes all back', async (slos, saved) => {
    const company = await openForSetup({ teams: {} })
    const receipt = await company.say(`/nines track ${slos}`, { place: 'pay' })

    expect(await names(company)).toEqual(saved)
    await company.press(receipt, 'Undo')
    expect(await names(company)).toEqual([])
  })

  test.each([
    'a 99.9, b',
    'a 99.9 and b',
    'a 99.9, b 100',
    'a 99.9, 30d',
    'a 99.9, A 99.5',
    'a 99.9, b 99 9000d',
    ', ,',
  ])('saves nothing of %j', async (slos) => {
    const company = await openForSetup({ teams: {} })

    expect((await company.say(`/nines track ${slos}`, { place: 'pay' })).text).toContain("I haven't saved any")
    expect(await names(company)).toEqual([])
  })

  test('takes a member', async () => {
    const company = await openForSetup({ teams: {} })

    expect((await company.say('/nines track a 99.9', GUEST)).answer.code).toBe('not-yours')
  })

  test.each(['/nines track checkout 99.9 and refunds 99.5', '/slo track checkout 99.9, refunds 99.5'])(
    'takes %s',
    async (line) => {
      const company = await openForSetup({ teams: {} })

      expect((await company.say(line, { place: 'pay' })).text).toMatch(/Saved: checkout is 99.9%.*Saved: refunds/s)
    },
  )

  test('/slo setup shows the checklist', async () => {
    const company = await openForSetup()

    expect((await company.say('/slo setup', { place: 'pay' })).answer.type).toBe('setup')
  })

  test('is offered for a list after /slo set, which never becomes one name', async () => {
    const company = await openForSetup({ teams: {} })
    const asked = await company.say('/slo set checkout 99.9, refunds 99.5', { place: 'pay' })

    expect(await names(company)).toEqual([])
    await company.press(asked, 'Yes')
    expect(await names(company)).toEqual(['checkout', 'refunds'])
  })
})
