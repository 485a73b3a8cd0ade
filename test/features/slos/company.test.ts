import { describe, expect, test } from 'vitest'
import { type CompanyPlan, openCompany } from '../../support/company.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const PAY = { place: 'pay' }
const FIND = { place: 'find' }
const RANDOM = { place: 'random', thread: 'r' }
const INCIDENT = { place: 'inc-42', thread: 'i' }
const UNPLACED = 'we were completely down from 14:00 to 16:00 today'
const TOLD = '/slo tell name=checkout when=09:00-11:00 share=100%'

const TWO_TEAMS: CompanyPlan = { teams: { pay: ['checkout 99.9 30d'], find: ['search 99.9 30d'] } }

/** Tells an outage, and agrees if Nines asks whether it was one. */
async function report(team: Team, words: string, who: Who): Promise<void> {
  const told = await team.say(words, who)
  const yes = told.buttons.find(({ label }) => label.startsWith('Yes'))
  if (yes) await team.press(told, yes.label)
}

/** Checks that the team, its gate and another public channel all get the same one. */
async function verdictOf(team: Team, name: string, home: Who, elsewhere: Who = { place: 'random' }): Promise<string> {
  const { verdict } = await team.gate(name, home)
  for (const who of [home, elsewhere, { ...home, ...GUEST }])
    expect((await team.say(`/slo deploy ${name}`, who)).answer.verdict).toBe(verdict)
  return verdict
}

describe('an outage that fits no SLO', () => {
  test.each([UNPLACED, 'we are down', 'the printer has been down since 9', "we were down 47 minutes, what's left?"])(
    'holds nobody from an ordinary channel: %s',
    async (words) => {
      const team = await openCompany(TWO_TEAMS)
      expect((await team.say(words, RANDOM)).text).not.toContain('Deploys wait')
      expect(await verdictOf(team, 'checkout', PAY)).toBe('yes')
    },
  )

  test('is named beside a yes in the channel where it was told', { tags: 'guessing' }, async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo tell when=14:00-16:00', RANDOM)
    expect((await team.say('/slo deploy checkout', RANDOM)).text).toContain("I haven't counted #1")
  })

  test("doesn't go to the only SLO in sight", async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo forget search', FIND)
    for (const words of [UNPLACED, 'we went down at 14:02', '/slo tell when=09:00-11:00 share=100%'])
      await team.say(words, { place: 'random', thread: words })
    expect(await verdictOf(team, 'checkout', PAY)).toBe('yes')
  })

  test('holds the SLO that its team picks for everybody, and no others', async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo set refunds 99.9 30d', PAY)
    const asked = await team.say(UNPLACED, { ...PAY, thread: 'p' })
    await team.press(await team.press(asked, 'Yes, 2 hours, today 14:00 UTC'), 'checkout')
    expect(await verdictOf(team, 'checkout', PAY)).not.toBe('yes')
    expect(await verdictOf(team, 'search', FIND, PAY)).toBe('yes')
  })

  test.each([UNPLACED, 'we are down since 16:00'])(
    'holds all open SLOs from an incident channel, for a day: %s',
    async (words) => {
      const team = await openCompany(TWO_TEAMS)
      await team.say('/slo set vault 99.9 30d', { place: 'x-vault' })
      await team.say('/slo share off', INCIDENT)
      expect((await team.say(words, INCIDENT)).text).toContain('for a day')
      expect(await verdictOf(team, 'search', FIND)).toBe('depends')
      expect((await team.gate('vault', { place: 'x-vault' })).verdict).toBe('yes')
      await team.wait(25 * 60)
      expect(await verdictOf(team, 'search', FIND)).toBe('yes')
    },
  )

  test("holds them for an unknown service once somebody says that it's ours", { tags: 'guessing' }, async () => {
    const team = await openCompany(TWO_TEAMS)
    const asked = await team.say('the payment gateway was down today 14:00-16:00', { ...INCIDENT, thread: 'g' })
    expect(await verdictOf(team, 'search', FIND)).toBe('yes')
    await team.press(asked, 'Yes, 2 hours, today 14:00 UTC')
    expect(await verdictOf(team, 'search', FIND)).toBe('depends')
  })

  test('only holds there if that channel is private', { tags: 'guessing' }, async () => {
    const team = await openCompany(TWO_TEAMS)
    const secret = { place: 'x-incidents', thread: 's' }
    await team.say(UNPLACED, secret)
    expect(await verdictOf(team, 'search', FIND)).toBe('yes')
    expect((await team.say('/slo deploy search', secret)).answer.verdict).toBe('depends')
  })

  test('lets the others go once somebody says which it was, also in a closed channel', {
    tags: 'guessing',
  }, async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo share off', INCIDENT)
    await team.say(UNPLACED, INCIDENT)
    await team.say('/slo tell name=search', INCIDENT)
    expect(await verdictOf(team, 'search', FIND)).toBe('depends')
    expect(await verdictOf(team, 'checkout', PAY)).toBe('yes')
  })

  test('lets them go once it has a target of its own', async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo tell service=vpn when=14:00-16:00 share=100%', INCIDENT)
    expect(await verdictOf(team, 'search', FIND)).toBe('depends')
    await team.say('/slo tell target=99', INCIDENT)
    expect(await verdictOf(team, 'search', FIND)).toBe('yes')
  })

  test('goes on counting if the SLO closes', async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say(UNPLACED, INCIDENT)
    await team.say('/slo set search shared=no', FIND)
    expect((await team.gate('search', FIND)).verdict).toBe('depends')
  })

  test('holds them while it runs', async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('we are down', INCIDENT)
    expect(await verdictOf(team, 'search', FIND)).toBe('depends')
  })
})

describe('a name that two teams use', () => {
  async function withNamesakes(): Promise<Team> {
    const team = await openCompany(TWO_TEAMS)
    for (const who of [PAY, FIND]) await team.say('/slo set api 99.9 30d', who)
    return team
  }

  test.each([
    'api is down',
    'api was completely down today 09:00-11:00',
    '/slo tell name=api when=09:00-11:00 share=100%',
  ])('holds neither until somebody says which: %s', { tags: 'guessing' }, async (words) => {
    const team = await withNamesakes()
    const asked = await team.say(words, RANDOM)
    expect(asked.text.match(/Several teams/g)).toHaveLength(1)
    expect((await team.gate('api', PAY)).verdict).toBe('yes')
    await team.press(asked, 'api (#pay)')
    expect((await team.gate('api', PAY)).allowed).toBe(false)
    expect((await team.gate('api', FIND)).verdict).toBe('yes')
  })

  test('holds just those two from an incident channel', { tags: 'guessing' }, async () => {
    const team = await withNamesakes()
    await team.say('api was completely down today 09:00-11:00', INCIDENT)
    for (const who of [PAY, FIND]) expect((await team.gate('api', who)).verdict).toBe('depends')
    expect(await verdictOf(team, 'search', FIND)).toBe('yes')
  })

  test.each(['api (#pay)', 'api #pay', 'api/2'])('can be typed as %s', async (name) => {
    const team = await withNamesakes()
    await team.say(`/slo log ${name} 09:00-11:00`, FIND)
    expect((await team.gate('api', PAY)).verdict).toBe('no')
    expect((await team.gate('api', FIND)).verdict).toBe('yes')
  })

  test('keeps its number in JSON', async () => {
    const { text, answer } = await (await withNamesakes()).say('/slo teams=all', FIND)
    expect(text).toContain('api (#pay)')
    expect(answer.slos.map(({ name }: { name: string }) => name)).toContain('api/2')
  })

  test('never names a private channel', async () => {
    const team = await withNamesakes()
    await team.say('/slo set api 99.9 30d open', { place: 'x-vault' })
    const { text } = await team.say('/slo deploy api', RANDOM)
    expect(text).toContain('api (#find), api (#pay) or api/3')
  })

  test('is pointed out to the second team', async () => {
    const team = await openCompany(TWO_TEAMS)
    expect((await team.say('/slo set search 99.5 30d', PAY)).text).toContain("elsewhere it's search (#pay)")
  })
})

describe("a guest's report", () => {
  const VENDORS = { place: 'vendors', thread: 'v', ...GUEST }
  const REPORTS = ['checkout is down since 16:00', 'checkout was down today 09:00-11:00', TOLD]

  test.each(REPORTS)('holds the SLO of that name: %s', { tags: 'guessing' }, async (words) => {
    const team = await openCompany(TWO_TEAMS)
    await team.say(words, VENDORS)
    expect(await verdictOf(team, 'checkout', PAY)).toBe('depends')
    expect(await verdictOf(team, 'search', FIND)).toBe('yes')
  })

  test.each(REPORTS)('gets the same reply as if there were no such SLO: %s', async (words) => {
    const [real, none] = [await openCompany(TWO_TEAMS), await openTeam()]
    for (const _ of [PAY, FIND]) await none.say('/concept cap')
    expect((await real.say(words, VENDORS)).text).toBe((await none.say(words, VENDORS)).text)
  })

  test.each(['is checkout down?', 'thanks for the checkout demo'])('is no question or remark: %s', async (words) => {
    const team = await openCompany(TWO_TEAMS)
    await team.say(words, VENDORS)
    expect(await verdictOf(team, 'checkout', PAY)).toBe('yes')
  })

  test("doesn't swallow a member's", async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say(TOLD, { ...PAY, thread: 'g', ...GUEST })
    expect(await verdictOf(team, 'checkout', PAY)).toBe('depends')
    await team.say(TOLD, RANDOM)
    expect((await team.gate('checkout', PAY)).unconfirmed).toMatchObject({ remainingSeconds: 2592 - 7200 })
  })

  test('stays in a private channel', async () => {
    const team = await openCompany(TWO_TEAMS)
    for (const words of REPORTS) await team.say(words, { ...VENDORS, place: 'x-vendors', thread: words })
    expect(await verdictOf(team, 'checkout', PAY)).toBe('yes')
  })
})

describe("while the platform doesn't say whether a channel is public", () => {
  const cases = [
    ['fresh', TOLD, 'depends'],
    ['x-fresh', TOLD, 'yes'],
    ['fresh', 'checkout has been throwing errors since 16:00', 'depends'],
    ['x-fresh', 'checkout has been throwing errors since 16:00', 'yes'],
    ['inc-7', '/slo tell when=14:00-16:00', 'depends'],
    ['fresh', '/slo tell when=14:00-16:00', 'yes'],
  ]

  test.each(cases)(
    'a report in #%s waits, with no word on why: %s',
    { tags: 'guessing' },
    async (place, words, settled) => {
      const team = await openCompany({ ...TWO_TEAMS, visibility: { [place]: 'silent' } })
      await team.say(words, { place, thread: 't' })
      expect(await verdictOf(team, 'checkout', PAY)).toBe('depends')
      const { text } = await team.say('/slo deploy', PAY)
      expect(text + (await team.say('/slo audit', PAY)).text).not.toMatch(/#1|outage|trouble/)
      team.states.clear()
      await team.wait(5)
      expect(await verdictOf(team, 'checkout', PAY)).toBe(settled)
    },
  )

  test('a correction waits too', { tags: 'guessing' }, async () => {
    const team = await openCompany({ ...TWO_TEAMS, visibility: { fresh: 'silent' } })
    await team.say('/slo log checkout 14:00-14:10', PAY)
    await team.say('/slo review 1', { place: 'fresh', thread: 't' })
    await team.say('it actually lasted until 16:00', { place: 'fresh', thread: 't' })
    expect((await team.gate('checkout', PAY)).verdict).not.toBe('yes')
  })

  test("somebody whom it can't tell about either still holds the team", { tags: 'guessing' }, async () => {
    const team = await openCompany({ ...TWO_TEAMS, visibility: { fresh: 'silent' } })
    const isRestricted = () => Promise.reject(new Error('No answer'))
    await team.say('checkout was down today 09:00-11:00', { place: 'fresh', thread: 't', isRestricted })
    expect(await verdictOf(team, 'checkout', PAY)).toBe('depends')
    team.states.clear()
    await team.wait(23 * 60)
    expect(await verdictOf(team, 'checkout', PAY)).toBe('depends')
  })
})

describe('a channel without SLOs', () => {
  async function withManyTeams(): Promise<Team> {
    const team = await openCompany(TWO_TEAMS)
    for (const name of ['carts', 'orders', 'login', 'mail'])
      await team.say(`/slo set ${name} 99.9 30d`, { place: name })
    return team
  }

  test.each(["we were down 47 minutes, what's left?", '/budget 47m', '2% errors, how fast do we burn?'])(
    'keeps a sum a sum: %s',
    { tags: 'guessing' },
    async (words) => {
      const team = await openCompany(TWO_TEAMS)
      await team.say('/slo forget search', FIND)
      expect((await team.say(words, RANDOM)).text).toContain("What's your SLO?")
    },
  )

  test('gets those in trouble and a count', { tags: 'guessing' }, async () => {
    const team = await withManyTeams()
    await team.say('/slo log checkout 09:00-11:00', PAY)
    await team.say('orders is down since 16:00', { place: 'orders', thread: 'o' })
    const digest = await team.say('/slo', RANDOM)
    expect(digest.text).toMatch(/^2 of 6 SLOs are in trouble\.\n.*checkout.*\n.*orders/)
    expect(digest.text).not.toContain('login')
    expect((await team.press(digest, 'Show all')).text).toContain('login')
  })

  test('is asked which may deploy, unless there are only a few', async () => {
    expect((await (await withManyTeams()).say('/slo deploy', RANDOM)).answer.code).toBe('which-slo')
    expect((await (await openCompany(TWO_TEAMS)).say('/slo deploy', RANDOM)).answer.verdict).toBe('yes')
  })

  test("doesn't take another word for a slip in a team's name", { tags: 'guessing' }, async () => {
    const team = await withManyTeams()
    for (const name of ['cards', 'borders', 'logic', 'serach'])
      await team.say(`${name} was completely down today 09:00-11:00`, { place: 'random', thread: name })
    for (const name of ['carts', 'orders', 'login'])
      expect((await team.gate(name, { place: name })).verdict).toBe('yes')
    expect((await team.gate('search', FIND)).verdict).toBe('depends')
  })
})

describe("another team's name that is an everyday word", () => {
  async function withNouns(): Promise<Team> {
    const team = await openCompany(TWO_TEAMS)
    for (const name of ['queue', 'build']) await team.say(`/slo set ${name} 99.9 30d`, { place: name })
    return team
  }
  const isHeld = async (team: Team, place: string): Promise<boolean> =>
    !(await team.gate(undefined, { place })).allowed

  test.each([
    ['the queue was full and we were down today 14:00-16:00', 'pay'],
    ['we were down today 14:00-16:00 because of a bad build', 'pay'],
    ['outage today 14:00-16:00, the queue filled up', 'pay'],
    ['we are down since 16:00, the queue is full of errors', 'pay'],
    ['we were down today 14:00-16:00 because the queue was down', 'pay queue'],
    ['the queue was down today 14:00-16:00', 'queue'],
    ['queue 500s since 14:00, customers are complaining', 'queue'],
    ['we had a queue outage today 14:00-16:00', 'queue'],
  ])("in a team's channel, %s holds %s", async (words, held) => {
    const team = await withNouns()
    await report(team, words, { ...PAY, thread: 'p' })
    for (const place of ['pay', 'queue', 'build'])
      expect([place, await isHeld(team, place)]).toEqual([place, held.includes(place)])
  })

  test.each(['my build is broken', 'I had a slow build this morning'])(
    'holds nobody in small talk: %s',
    async (words) => {
      const team = await withNouns()
      await team.say(words, RANDOM)
      expect(await isHeld(team, 'build')).toBe(false)
    },
  )
})

test('an SLO follows its channel until somebody says otherwise, and can go back to that', async () => {
  const team = await openCompany(TWO_TEAMS)
  const set = (words: string, who: Who = PAY) => team.say(`/slo set ${words}`, who)
  expect(await set('refunds 99.9')).toMatchObject({
    text: expect.stringContaining("It's open, like this channel"),
    answer: { shared: true },
  })
  expect((await set('vault 99.9', { place: 'x-vault' })).answer.shared).toBeUndefined()
  await set('refunds shared=no')
  expect((await team.say('/slo deploy refunds', FIND)).answer.code).toBe('which-slo')
  await set('refunds shared=default')
  expect((await team.say('/slo deploy refunds', FIND)).answer.verdict).toBe('yes')
})

test.each([
  ['war-room', 'depends'],
  ['payments_war_room_2', 'depends'],
  ['star-wars-room', 'yes'],
])('after an outage without an SLO in #%s, the verdict is “%s”', async (place, verdict) => {
  const team = await openCompany(TWO_TEAMS)
  await team.say('we are down since 14:00', { place, thread: 't' })

  expect(await verdictOf(team, 'checkout', PAY)).toBe(verdict)
})

describe("setting another team's SLO from elsewhere", () => {
  const LEADS = { place: 'leads' }

  test('says that it has made a new one, and changed nothing of theirs', async () => {
    const team = await openCompany(TWO_TEAMS)

    expect((await team.say('/slo set search 99.99', LEADS)).text).toContain("hasn't changed. This is a new one.")
    expect((await team.say('/slo search', FIND)).answer.target).toBe(0.999)
  })

  test('by the name that it has beside a namesake is refused', async () => {
    const team = await openCompany(TWO_TEAMS)
    await team.say('/slo set search 99.5', PAY)
    const { text } = await team.say('/slo set name="search (#find)" target=99.99', LEADS)

    expect(text).toContain('belongs to another channel')
    expect((await team.say('/slo teams=all', LEADS)).text).not.toContain('99.99')
  })
})
