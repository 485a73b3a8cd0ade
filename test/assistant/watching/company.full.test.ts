// A watch belongs to its channel: who may order and stop it, whose deploys its unread talk holds, and who reads what it finds.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { storedPlaces } from '../../../src/store/deletion/channel.ts'
import { finds } from '../../support/readings.ts'
import { direct } from '../../support/stores.ts'
import { labelsOf, openWatchingTeam, textOf } from './team.ts'

const MARKER = 'zebrafish'
const DOWN = 'checkout was down 13:00-14:30'
const THERE = { place: 'incidents', thread: 't1' }
const SLOS = [
  ['checkout', 'team'],
  ['search', 'find'],
  ['index', 'quiet'],
] as const

/** #team and #find have an SLO that follows their public channel, and #quiet a private one. */
async function withThreeTeams(env = {}) {
  const team = await openWatchingTeam({ orders: [], env })
  Object.assign(team.facts, { find: {}, quiet: {}, secret: { isPrivate: true }, 'inc-secret': { isPrivate: true } })
  for (const [slo, place] of SLOS)
    await team.send(`/slo set ${slo} 99.9 30d${slo === 'index' ? ' private' : ''}`, { place })
  async function held(): Promise<string[]> {
    const names: string[] = []
    for (const [slo, place] of SLOS)
      if (!(await team.ask('/slo deploy', { place })).startsWith('Yes')) names.push(slo)
    return names
  }
  return { ...team, held }
}
type Company = Awaited<ReturnType<typeof withThreeTeams>>

async function withUnreadTalk(place: string, orderedIn = place): Promise<Company> {
  const team = await withThreeTeams()
  await team.send(orderedIn === place ? '/slo watch on' : `/slo watch #${place}`, { place: orderedIn })
  team.model.reads(400)
  await team.say('05-03 14:31', 'hm', { place })
  return team
}

const withAction = (text = 'add a pool alert') =>
  finds({
    outages: [{ slo: 'checkout', phases: '2027-05-03 13:00-14:30 100%', from: DOWN }],
    lines: [{ kind: 'action', text, from: DOWN }],
  })

describe('an order', () => {
  test('works from a direct chat, which is never watched itself', async () => {
    const team = await withThreeTeams()
    const ask = async (say: string) =>
      plainReply((await team.main.bot.answer({ say }, { ...team.askerIn({ place: 'D1' }), direct: true })).reply)

    expect(await ask('/slo watch on')).toContain('never watch direct chats')
    expect(await ask('/slo watch #incidents')).toContain('I watch #incidents')
    expect(await direct(team.config, 'select place, ordered_in from watches')).toEqual([
      { place: 'incidents', ordered_in: '' },
    ])
  })

  test("can't reach a channel that has said off before, by its name or a pattern", async () => {
    const team = await withThreeTeams()
    await team.send('/slo watch off', THERE)
    await team.say('05-03 14:00', MARKER, THERE)

    expect(await team.ask('/slo watch #incidents')).toContain('Somebody there has stopped')
    await team.send('/slo watch inc*')
    await team.tickAt('05-03 15:00')
    expect(team.posts.filter(({ place }) => place === 'incidents')).toEqual([])
    await team.send('/slo watch on', THERE)
    await team.say('05-03 15:01', 'quokka', THERE)
    await team.tickAt('05-03 15:30')
    expect(team.sent()).toContain('quokka')
    expect(team.sent()).not.toContain(MARKER)
  })

  test("says which of the team's SLOs it won't count on, and offers to open them", async () => {
    const team = await withThreeTeams()
    const reply = await team.send('/slo watch #incidents', { place: 'quiet' })

    expect(plainReply(reply)).toMatch(/not on index.*I watch #incidents/)
    expect(plainReply(await team.press(reply, 'Open it', { place: 'quiet' }))).toContain('index is now open')
  })

  test('asks to open the only SLO, since the watch would have nothing to count on', async () => {
    const team = await openWatchingTeam({ orders: ['/slo set checkout 99.9 30d private'] })
    const reply = await team.press(await team.send('/slo watch #incidents'), 'Open and watch')

    expect(plainReply(reply)).toMatch(/checkout is now open.*I watch #incidents/s)
  })

  test("says so if another team's channel won't hold the asker's deploys", async () => {
    expect(await (await withThreeTeams()).ask('/slo watch #find')).toContain('only block deploys for those')
  })

  test("to stop a team's watches says how that goes now", async () => {
    const team = await openWatchingTeam()

    expect(await team.ask('/slo watch off')).toMatch(/stopped watching this channel.*still watch #incidents.*name it/)
  })

  test("neither stops a private channel's watch from outside, nor tells of it", async () => {
    const team = await withThreeTeams()
    await team.send('/slo watch on', { place: 'secret' })

    expect(await team.ask('/slo watch off #secret')).toContain("it's private")
    expect(await team.ask('/slo watch #secret')).toContain("it's private")
    expect(JSON.stringify(await team.send('/slo watch on'))).not.toContain('secret')
    expect(team.main.watcher.isWatched('W1', 'secret')).toBe(true)
  })

  test('to stop one pattern leaves a channel to another that fits', async () => {
    const team = await withThreeTeams()
    for (const line of ['/slo watch inc-*', '/slo watch inc*']) await team.send(line)
    team.facts['inc-1'] = {}
    await team.tickAt('05-03 14:00')
    await team.send('/slo watch off inc-*')
    expect(team.main.watcher.isWatched('W1', 'inc-1')).toBe(true)

    await team.send('/slo watch off inc*')
    expect(team.main.watcher.isWatched('W1', 'inc-1')).toBe(false)
  })
})

describe('unread talk', () => {
  test.each([
    ['incidents', 'team', ['checkout', 'search']],
    ['random', 'random', ['checkout', 'search']],
    ['find', 'team', ['search']],
    ['quiet', 'quiet', ['index']],
    ['secret', 'secret', []],
    ['inc-secret', 'inc-secret', []],
  ])('in #%s, ordered in #%s, holds %j for a day', async (place, orderedIn, held) => {
    const team = await withUnreadTalk(place, orderedIn)
    expect(await team.held()).toEqual(held)

    await team.tickAt('05-04 14:40')
    expect(await team.held()).toEqual([])
  })

  test("holds all open SLOs once a team's channel is renamed for incidents", async () => {
    const team = await withUnreadTalk('find')
    team.facts.find = { name: 'search-outages' }
    await team.tickAt('05-03 15:00')

    expect(await team.held()).toEqual(['checkout', 'search'])
  })

  test('is only passed for the team that goes ahead', async () => {
    const team = await withUnreadTalk('incidents')
    expect(labelsOf(await team.send('/slo deploy checkout', THERE))).not.toContain("Don't count it")
    await team.press(await team.send('/slo deploy'), "Don't count it")

    expect(await team.held()).toEqual(['search'])
  })

  test.each<[string, (team: Company) => unknown, string[]]>([
    ['one team stops the watch', (team) => team.send('/slo watch off #incidents'), ['search']],
    ['the channel says off', (team) => team.send('/slo watch off', THERE), []],
    [
      'it turns private',
      ({ facts }) => Object.assign(facts, { incidents: { isPrivate: true } }),
      ['checkout', 'search'],
    ],
  ])('after %s, still holds', async (_, happen, held) => {
    const team = await withUnreadTalk('incidents')
    await happen(team)
    await team.tickAt('05-03 15:00')

    expect(team.main.watcher.isWatched('W1', 'incidents')).toBe(false)
    expect(await team.held()).toEqual(held)
  })

  test('holds through the deletion of its incident channel, before the next tick and after it', async () => {
    const team = await withUnreadTalk('incidents', 'team')
    delete team.facts.incidents
    await team.main.store.use(storedPlaces).remove('W1', 'incidents')

    expect(await team.held()).toEqual(['checkout', 'search'])
    await team.tickAt('05-03 15:00')
    expect(await team.held()).toEqual(['checkout', 'search'])
    expect(textOf(team.posts.at(-1))).toMatch(/stopped watching a deleted channel.*I never read/)
  })
})

describe('a finding', () => {
  async function found(place: string, before: readonly string[] = []): Promise<Company> {
    const team = await withThreeTeams()
    for (const line of [...before, '/slo watch on']) await team.send(line, { place })
    await team.say('05-03 14:31', `${DOWN}, I will add a pool alert`, { place, thread: 't1' })
    team.model.reads(withAction())
    await team.tickAt('05-03 15:00', '05-03 15:30')
    return team
  }
  const cardIn = (team: Company, place: string): string => textOf(team.cards().find((card) => card.place === place))

  test('in an open channel reaches the team that was hit, which never ordered the watch', async () => {
    const team = await found('incidents')

    expect(await team.held()).toEqual(['checkout'])
    expect(
      team
        .cards()
        .map(({ place }) => place)
        .sort(),
    ).toEqual(['incidents', 'team'])
    expect(cardIn(team, 'team')).toContain('pool alert')
  })

  test('in a closed public channel counts, and keeps its lines', async () => {
    const team = await found('incidents', ['/slo share off'])

    expect(await team.held()).toEqual(['checkout'])
    expect(cardIn(team, 'team')).toContain('90 minutes')
    expect(cardIn(team, 'team') + (await team.ask('/slo actions'))).not.toContain('pool alert')
  })

  test("in a private channel only counts there, and gets no card in the team's", async () => {
    const team = await found('secret')

    expect(await team.held()).toEqual([])
    expect(await team.ask('/slo deploy checkout', { place: 'secret' })).toMatch(/^That depends/)
    expect(team.cards().map(({ place }) => place)).toEqual(['secret'])
  })

  test('counts although a private channel has told of the same outage before', async () => {
    const team = await withThreeTeams()
    await team.send('/slo watch #incidents')
    team.setClock('05-03 14:31')
    await team.send('/slo tell name=checkout when=12:55-14:30', { place: 'secret', thread: 't0' })
    expect(await team.held()).toEqual([])
    await team.say('05-03 14:32', DOWN, THERE)
    team.model.reads(withAction())

    expect(await team.ask('/slo deploy')).toMatch(/^That depends.*90 spent/)
  })

  test.each([
    ['team', false],
    ['secret', true],
  ])("in #%s closes another channel's action, and needs a Yes: %s", async (place, needsYes) => {
    const team = await found('incidents')
    await team.send('/slo watch on', { place })
    await team.say('05-04 10:00', `the pool alert is done, ${MARKER}`, { place })
    const done = {
      kind: 'action',
      was: 'pool alert',
      text: `add a pool alert, ${MARKER}`,
      state: 'done',
      from: 'is done',
    }
    team.model.reads(finds({ lines: [done] }))
    const posts = await team.tickAt('05-04 10:30')
    expect((await team.ask('/slo actions')).includes('pool alert')).toBe(needsYes)

    if (needsYes) await team.press(posts.at(-1)?.reply, 'Yes', { place })
    expect(await team.ask('/slo actions')).not.toContain('pool alert')
    expect(await team.kept()).not.toContain(MARKER)
  })
})

describe('beside guests', () => {
  test.each(['team', 'incidents'])(
    'an order in #%s offers Always answer here in the watched channel',
    async (place) => {
      const team = await withThreeTeams()
      team.facts.incidents = { hasGuests: true }
      const reply = await team.send('/slo watch #incidents', { place })
      const offers = [place === 'incidents' ? reply : undefined, team.posts[0]?.reply].flatMap(labelsOf)

      expect(offers).toEqual(['Always answer here'])
    },
  )

  test("an outage counts, while the model and the channel get no other channel's words", async () => {
    const team = await withThreeTeams()
    team.facts.incidents = { hasGuests: true }
    await team.send('/slo watch #incidents')
    await team.send('/slo log search 2027-05-01 08:00-08:05', { place: 'find', thread: 't0' })
    await team.send(`cause: ${MARKER}`, { place: 'find', thread: 't0' })
    await team.say('05-03 14:31', DOWN, THERE)
    team.model.reads(withAction())
    await team.tickAt('05-03 15:00', '05-03 15:30')

    expect(await team.kept()).toContain(MARKER)
    expect(await team.held()).toEqual(['checkout'])
    expect(team.sent()).not.toContain(MARKER)
    expect(
      team
        .cards()
        .filter(({ place }) => place === 'incidents')
        .map(textOf)
        .join(),
    ).not.toMatch(/99\.9|allowed/)
  })

  test.each([true, false])(
    "the model only words a line with another team's SLO among members: %o",
    async (hasGuests) => {
      const team = await withThreeTeams()
      team.facts.incidents = { hasGuests }
      await team.send('/slo watch #incidents')
      await team.say('05-03 14:31', `${DOWN}. It needs an alert`, THERE)
      team.model.reads(withAction('alert on checkout as search does'))
      await team.tickAt('05-03 15:00', '05-03 15:30')

      expect((await team.ask('/slo actions')).includes('as search does')).toBe(!hasGuests)
    },
  )
})

describe("a channel's past", () => {
  async function withPast() {
    const team = await withThreeTeams({ NINES_READ_PAST_DAYS: '90' })
    team.write('05-03 14:31', `${DOWN}, I will add a pool alert`, THERE)
    team.setClock('05-10 09:00')
    await team.send('/slo watch #incidents')
    team.model.reads(withAction())
    async function read(place: string): Promise<void> {
      await team.press(await team.send('/slo watch since=30d', { place }), /^Read/, { place })
      await team.tickAt('05-10 09:10', '05-10 09:20')
    }
    return { ...team, read }
  }

  test('is read once, whichever teams ask', async () => {
    const team = await withPast()
    await team.read('find')

    expect(await team.ask('/slo watch since=30d')).toContain('already')
    expect(await team.held()).toEqual(['checkout'])
  })

  test('adds no outage that a team has already, and no action that it has closed in private', async () => {
    const team = await withPast()
    const review = { thread: 't9' }
    for (const line of ['/slo share off', '/slo set name=checkout shared=open']) await team.send(line)
    for (const line of [
      '/slo log checkout 2027-05-03 13:00-14:30',
      'action: alert on the pool',
      '/slo line action 1 done',
    ])
      await team.send(line, review)
    await team.read('find')

    expect(team.sent()).toContain(DOWN)
    expect(await direct(team.config, 'select 1 from review_incidents')).toHaveLength(1)
    expect(await direct(team.config, "select is_done from lines where kind = 'action'")).toEqual([{ is_done: 1 }])
  })
})
