// Nobody outside a team can turn its gate to yes without its knowing.

import { describe, expect, test } from 'vitest'
import { openCompany } from '../support/company.ts'
import { GUEST } from '../support/team.ts'

const PAY = { place: 'pay' }
const INCIDENT = { place: 'inc-42', thread: 'i' }
const labelsOf = ({ buttons }: { buttons: readonly { label: string }[] }) => buttons.map(({ label }) => label)

async function withCheckout() {
  const team = await openCompany({ teams: { pay: ['checkout 99.9 30d'] } })
  return { ...team, verdict: async (): Promise<string> => (await team.gate('checkout', PAY)).verdict }
}

describe("a guest's new SLO", () => {
  test.each(['vendors', 'x-vendors'])("can't take the reports on another team's, in #%s", async (place) => {
    const team = await withCheckout()
    await team.say('/slo set checkout 99 30d', { place, ...GUEST })
    await team.send({ say: 'checkout is down' }, { place, thread: 't' })
    expect(await team.verdict()).toBe('no')
  })

  test('waits for a member whatever its name, so that the reply gives no other SLO away', async () => {
    const team = await withCheckout()
    const asked = await team.say('/slo set portal 99 30d', { place: 'vendors', ...GUEST })
    expect(asked.text).toContain("needs a member's Yes")
    expect((await team.press(asked, 'Yes')).text).toContain('portal is 99%')
  })

  test('is saved at once in their direct chat', async () => {
    const team = await withCheckout()
    expect((await team.say('/slo set checkout 99 30d', { place: 'D1', direct: true, ...GUEST })).text).toMatch(
      /^Saved/,
    )
  })
})

describe('an override', () => {
  test.each([
    ['inc-42', '/slo tell when=09:00-11:00'],
    ['x-security', '/slo tell name=checkout when=09:00-11:00'],
  ])("isn't offered for another team's SLO, in #%s", async (place, line) => {
    const team = await withCheckout()
    await team.say(line, { place, thread: 't' })
    const asked = await team.say('/slo deploy checkout', { place, thread: 't' })
    expect(asked.answer.verdict).toBe('depends')
    expect(labelsOf(asked)).not.toContain('Override…')
  })

  test('only opens the gate of the team that makes it, if its outage holds others too', {
    tags: 'guessing',
  }, async () => {
    const team = await withCheckout()
    const find = { place: 'search-outages', thread: 't' }
    for (const name of ['search', 'index']) await team.say(`/slo set ${name} 99.9 30d`, find)
    await team.send({ say: 'we were completely down from 14:00 to 16:00 today' }, find)
    await team.say('/slo override search 2h the fix', find)
    expect((await team.gate('search', find)).verdict).toBe('yes')
    expect(await team.verdict()).toBe('depends')
  })
})

test("an incident channel's outage goes on holding if somebody elsewhere names a service that has no SLO", {
  tags: 'guessing',
}, async () => {
  const team = await withCheckout()
  await team.send({ say: 'we were completely down from 14:00 to 16:00 today' }, INCIDENT)
  expect((await team.say('/slo edit 1 service=website', { place: 'leads' })).text).toContain('#1 on website')
  expect(await team.verdict()).toBe('depends')
})

test.each(['we', 'checkout and search'])(
  'a guest lets no team go by giving a target to “%s were down”',
  { tags: 'guessing' },
  async (what) => {
    const team = await withCheckout()
    const guest = { ...INCIDENT, ...GUEST }
    await team.send({ say: `${what} were completely down from 14:00 to 16:00 today` }, guest)
    expect((await team.say('/slo edit 1 target=99', guest)).text).toContain('99%')
    expect(await team.verdict()).toBe('depends')
  },
)

test('an outage counts if it is told again in a closed channel once its SLO is open', {
  tags: 'guessing',
}, async () => {
  const team = await withCheckout()
  const say = 'checkout was completely down from 14:00 to 16:00 today'
  await team.say('/slo set checkout shared=yes', PAY)
  await team.say('/slo share off', INCIDENT)
  await team.send({ say }, INCIDENT)
  await team.say('/slo set checkout shared=open', PAY)
  expect(await team.verdict()).toBe('yes')

  await team.send({ say }, { ...INCIDENT, thread: 'later' })
  expect(await team.verdict()).toBe('depends')
})

describe('a report that only counts because its channel or its SLO opened later', () => {
  const SECURITY = { place: 'x-security' }
  const TELL = '/slo tell name=checkout when=14:00-16:00 share=100'

  async function openLater() {
    const team = await withCheckout()
    await team.say(TELL, SECURITY)
    expect(await team.verdict()).toBe('yes')
    await team.press(await team.say('/slo share reviews', SECURITY), 'Yes')
    expect(await team.verdict()).toBe('depends')
    return team
  }

  test.each([
    ['/slo share off', SECURITY],
    ['/slo set checkout shared=no', PAY],
  ])('goes on counting after %s, and a later one stays in its channel', async (command, where) => {
    const team = await openLater()
    await team.say(command, where)
    expect(await team.verdict()).toBe('depends')
    await team.say('/slo tell name=checkout when=10:00-11:00 share=100', { ...SECURITY, thread: 'later' })
    expect((await team.say('/slo incidents', PAY)).text).not.toContain('#2')
  })

  test('goes on counting if its channel turns public, and then private again', async () => {
    const team = await withCheckout()
    await team.say(TELL, SECURITY)
    await team.turn(SECURITY.place, 'public')
    await team.turn(SECURITY.place, 'private')
    expect(await team.verdict()).toBe('depends')
  })

  test('goes on counting if its channel is deleted', async () => {
    const team = await openLater()
    await (await team.parts.store()).places.remove('acme', SECURITY.place)
    expect(await team.verdict()).toBe('depends')
  })
})

describe('an outage without an SLO that was first told in #random', () => {
  const SAY = 'we were completely down from 14:00 to 16:00 today'

  async function takeUp(where = INCIDENT) {
    const team = await withCheckout()
    await team.say('/slo tell when=14:00-16:00', { place: 'random', thread: 'r' })
    await team.say('/slo review 1', where)
    expect(await team.verdict()).toBe('yes')
    return team
  }

  test.each([SAY, '/slo tell when=14:00-16:00', '/slo edit 1 end=16:30', 'cause: a bad deploy'])(
    'holds the teams after “%s” in an incident channel',
    { tags: 'guessing' },
    async (say) => {
      const team = await takeUp()
      await team.send({ say }, INCIDENT)
      expect(await team.verdict()).toBe('depends')
      await team.say('/slo edit 1 service=website', { place: 'random' })
      expect(await team.verdict()).toBe('depends')
    },
  )

  test('says that a correction holds them, and lets them go with Undo', { tags: 'guessing' }, async () => {
    const team = await takeUp()
    const added = await team.say('/slo edit 1 end=16:30', INCIDENT)
    expect(added.text).toContain("other teams'")
    await team.press(added, 'Undo')
    expect(await team.verdict()).toBe('yes')
  })

  test.each(['leads', 'x-incidents'])('holds nobody if it goes on in #%s', async (place) => {
    const team = await takeUp({ place, thread: 't' })
    await team.say('/slo edit 1 end=16:30', { place, thread: 't' })
    expect(await team.verdict()).toBe('yes')
  })
})
