// Three teams watch one channel, and each gets its own review of one outage there.

import { describe, expect, test } from 'vitest'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { calls, wrote } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { ENGINES } from '../../../support/stores.ts'
import { textOf } from '../../watching/team.ts'
import { type Company, HOMES, openCompany } from './company.ts'

const TEAMS = Object.values(HOMES)
const ENDS: Record<string, string> = { checkout: '14:41', search: '14:33', login: '14:17' }
const THERE = { place: 'incidents', thread: 'db', by: 'U1' }
const count = (text: string, word: string): number => text.split(word).length - 1

interface Options {
  readonly store?: Parameters<typeof openCompany>[0]
  readonly isLogged?: boolean
  /** How login's reading words the second action. */
  readonly wording?: string
  readonly titleOf?: (slo: string) => string
}

async function withCopies({
  store,
  isLogged = true,
  wording = 'Test the wombat failover.',
  titleOf = () => 'The database failed',
}: Options = {}) {
  const company = await openCompany(store)
  const { team } = company
  for (const place of TEAMS) await company.say(place, '/slo watch #incidents')
  team.model.reads((turns) => {
    const slo = /SLOs: (\w+)/.exec(turns[1] ?? '')?.[1] ?? ''
    const action = (text: string) => ({ kind: 'action', text, owner: '@2', due: '2027-05-13', from: "I'll" })
    return finds({
      outages: [
        {
          phases: `14:00-${ENDS[slo]} 100%`,
          title: titleOf(slo),
          detected: '2027-05-06 14:04',
          from: 'database failed',
        },
      ],
      lines: [action('resize the quokka disk'), action(slo === 'login' ? wording : 'test the wombat failover')],
    })(turns)
  })
  await team.say(
    '05-06 17:10',
    'The database failed: checkout was down 14:00-14:41, search 14:00-14:33, login 14:00-14:17. Paged at 14:04',
    THERE,
  )
  await team.say(
    '05-06 17:11',
    "I'll resize the quokka disk by 13 May, and I'll test the wombat failover by 13 May",
    THERE,
  )
  const cards = (await team.tickAt('05-06 17:30', '05-06 18:10')).filter((post) => textOf(post).includes('quokka'))
  expect(cards).toHaveLength(3)
  for (const { reply, place } of isLogged ? cards : []) await company.press(reply, /^Log\b/, 'U1', place)
  return company
}

const reminders = async ({ team }: Company): Promise<string> =>
  (await team.tickAt('05-13 09:01', '05-13 09:30', '05-13 12:00')).map(textOf).join('\n')

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test.each([true, false])('copies are one incident with a cost for each SLO (logged: %s)', async (isLogged) => {
    const company = await withCopies({ store: { store: await fresh() }, isLogged })
    await company.share(...TEAMS)
    // It overlaps them, but no message ties it to them.
    await company.say('blue', '/slo log login today 14:30-14:35 note="unrelated"')

    expect(await company.ask('review', '/slo incidents')).toMatch(/^Two incidents/)
    expect(await company.ask('review', '/slo report this month')).toMatch(/\b2 incidents/)
    const { answer } = await company.say('review', `/slo postmortem search ${isLogged ? '1' : 'U1'}`)
    const { markdown } = answer as unknown as { markdown: string }
    for (const part of ['checkout', 'login', '41 minutes', '33 minutes', '17 minutes']) expect(markdown).toContain(part)
    expect(count(markdown, 'quokka')).toBe(1)
    expect(JSON.stringify((await company.say('red', '/slo postmortem search')).answer)).not.toContain('17 minutes')
  })

  test("an owner's Done holds for each copy, and so does its Undo", async () => {
    const company = await withCopies({ store: { store: await fresh() } })
    const done = await company.press(await company.say('red', '/slo actions'), /^Done/)
    for (const place of TEAMS)
      expect((await company.ask(place, '/slo actions')).match(/quokka|wombat/g)).not.toContain('quokka')
    expect(await company.ask('blue', '/slo actions')).toContain('wombat')

    await company.press(done, /^Undo/)
    for (const place of TEAMS) expect(await company.ask(place, '/slo actions')).toContain('quokka')
  })
})

test('copies are joined by the message with their cause, if their titles rest on different ones', async () => {
  const company = await openCompany()
  const { team } = company
  for (const place of ['red', 'green']) await company.say(place, '/slo watch #incidents')
  team.model.reads((turns) => {
    const title = /SLOs: checkout/.test(turns[1] ?? '') ? 'Checkout dead' : 'Search timeouts'
    const lines = [{ kind: 'cause', text: 'Redis ran out of memory', from: 'Redis' }]
    return finds({ outages: [{ phases: '14:00-14:20 100%', title, from: 'Redis' }], lines })(turns)
  })
  const talk = [
    'checkout dead since 14:00',
    'search timeouts since 14:00',
    'Redis ran out of memory, all back at 14:20',
  ]
  for (const [at, words] of talk.entries()) await team.say(`05-06 17:1${at}`, words, THERE)
  await team.tickAt('05-06 17:30', '05-06 18:10')
  await company.share('red', 'green')

  const list = await company.ask('review', '/slo incidents')
  expect(list).toMatch(/^One incident/)
  expect(list).toMatch(/on checkout.*on search|on search.*on checkout/s)
})

describe('copies of an action', () => {
  test('are listed once and reminded once, even without sharing', async () => {
    const company = await withCopies()
    const rowsOf = async (place: string, words: string) =>
      ((await company.say(place, words)).answer as unknown as { actions: [] }).actions

    expect(await rowsOf('incidents', '/slo actions')).toHaveLength(2)
    expect(await rowsOf('dm', 'my actions')).toHaveLength(2)
    const posted = await reminders(company)
    expect([count(posted, 'quokka'), count(posted, 'wombat')]).toEqual([1, 1])
    await company.share(...TEAMS)
    expect(await rowsOf('leads', '/slo actions')).toHaveLength(2)
  })

  test('still get their reminder if one team has turned those off', async () => {
    const company = await withCopies()
    for (const place of ['red', 'blue']) await company.say(place, '/slo reminders off')

    expect(count(await reminders(company), 'quokka')).toBe(1)
  })

  test.each([
    ['Rehearse a wombat failover', 1],
    ['Find out why the wombat is slow', 2],
  ])('are known by the words that they take from the message: %s', async (wording, times) => {
    const company = await withCopies({ wording })

    expect(count(await reminders(company), 'wombat')).toBe(times)
  })

  test("follow their owner's new day, but nobody else's change unless the team shares", async () => {
    const company = await withCopies()
    await company.say('red', '/slo action due quokka 20 May')
    await company.say('red', '/slo action done wombat', 'U2')

    expect(await company.ask('green', '/slo actions')).toMatch(/quokka.*20 May/)
    expect(await company.ask('green', '/slo actions')).toContain('wombat')
    expect(await company.ask('red', '/slo actions')).not.toContain('wombat')
  })

  test('follow any member of a team that shares, except in their words, tickets and dropping', async () => {
    const company = await withCopies()
    await company.share('red')
    for (const words of ['assign quokka to me', 'link quokka to HUSH-7', 'done wombat'])
      await company.say('red', `/slo action ${words}`, 'U2')
    await company.press(await company.say('red', '/slo action drop quokka', 'U2'), /^(Yes|Undo)/, 'U2')

    const list = await company.say('green', '/slo actions')
    expect(plainReply(await company.say('green', '/slo actions mine', 'U2'))).toContain('quokka')
    expect(plainReply(list)).not.toMatch(/wombat|HUSH/)
  })

  test("are all reopened if a teammate undoes the owner's Done", async () => {
    const company = await withCopies()
    await company.press(await company.say('red', '/slo action done quokka'), /^Undo/, 'U2')

    for (const place of TEAMS) expect(await company.ask(place, '/slo actions')).toContain('quokka')
  })

  test("follow what a watch reads in one team's channel, if the owner wrote it", async () => {
    const company = await withCopies()
    const { team } = company
    await company.say('green', '/slo watch')
    const lines = ['resize the quokka disk', 'test the wombat failover'].map((text) => ({
      kind: 'action',
      was: text,
      text,
      due: '2027-05-13',
      state: 'done',
      from: `${text.split(' ')[2]} is done`,
    }))
    team.model.reads((turns) => {
      const owner = /"owner":"(@\d+)"/.exec(turns[1] ?? '')?.[1]
      return finds({ about: 'o1', lines: lines.map((line) => ({ ...line, owner })) })(turns)
    })
    await team.say('05-06 19:00', 'quokka is done', { place: 'green', thread: 'a', by: 'U1' })
    await team.say('05-06 19:01', 'wombat is done', { place: 'green', thread: 'a', by: 'U2' })
    await team.tickAt('05-06 19:30', '05-06 20:10')

    expect(await company.ask('green', '/slo actions')).not.toMatch(/quokka|wombat/)
    expect((await company.ask('red', '/slo actions')).match(/quokka|wombat/g)).toEqual(['wombat'])
  })

  test.each(['review', 'dm', 'incidents'])('can be closed by their owner alone in %s', async (place) => {
    const company = await withCopies({ isLogged: place === 'dm' })
    await company.say(place, '/slo action done wombat', 'U2')
    const done = await company.say(place, '/slo action done quokka')

    if (place === 'review') expect(done.private).toBe(true)
    for (const team of TEAMS)
      expect((await company.ask(team, '/slo actions')).match(/quokka|wombat/g)).toEqual(['wombat'])
  })
})

describe('a channel without SLOs', () => {
  test.each([true, false])("gets a day's one postmortem without a question (logged: %s)", async (isLogged) => {
    const company = await withCopies({ isLogged })
    await company.share(...TEAMS)
    const { markdown } = (await company.say('review', '/slo postmortem today')).answer as unknown as {
      markdown: string
    }

    for (const part of ['41 minutes', '33 minutes', '17 minutes']) expect(markdown).toContain(part)
    expect([count(markdown, 'Detected at 14:04'), count(markdown, '14:04: it was detected')]).toEqual([1, 1])
    await company.say('blue', '/slo log login today 09:00-09:05')
    expect(await company.ask('review', '/slo postmortem today')).toMatch(
      isLogged ? /^Which/ : /^Postmortem for #1 on login\./,
    )
  })

  test("gets each team's own title in a report, and only hears of the reviews that aren't shared", async () => {
    const company = await withCopies({ titleOf: (slo) => `Trouble on ${slo}` })
    await company.share('red', 'green')
    const report = await company.ask('leads', '/slo report this month')

    expect([count(report, '#1 Trouble on checkout'), count(report, '#1 Trouble on search')]).toEqual([1, 1])
    expect(await company.ask('leads', '/slo incidents missing=lessons')).toContain(
      "can't read all reviews of login from here",
    )
  })

  test('is told whose number each is', async () => {
    const company = await withCopies()
    await company.share(...TEAMS)
    await company.say('blue', '/slo log login today 09:00-09:05')

    expect(await company.ask('leads', '/slo incidents missing=lessons')).toMatch(/They're #2 on login, #1 on /)
  })

  test("is told whose reviews a search couldn't read, even if it found something", async () => {
    const company = await withCopies()
    await company.share('green')

    expect(await company.ask('leads', '/slo similar database failed')).toMatch(
      /^Yes.*can't see the reviews of checkout and login/s,
    )
  })

  test.each(['audit search', 'audit', 'rename search discovery', 'forget search'])(
    'is sent to a channel by its name, unless that is private or another company reads along: %s',
    async (words) => {
      const company = await openCompany()
      expect(await company.ask('leads', `/slo ${words}`)).toContain('#green')

      company.team.facts.third = { isShared: true }
      expect(await company.ask('third', `/slo ${words}`)).not.toContain('#green')
      company.team.facts.green = { isPrivate: true }
      expect(await company.ask('leads', `/slo ${words}`)).not.toContain('#green')
    },
  )

  test('is told where to close a shared action', async () => {
    const company = await withCopies()
    expect(await company.ask('review', '/slo action done quokka', 'U2')).toMatch(/can't find/)
    await company.share('green')

    expect(await company.ask('review', '/slo action done quokka', 'U2')).toMatch(/changed nothing.*in #green/)
    expect(await company.ask('green', '/slo actions')).toContain('quokka')
  })
})

test('a line after an unconfirmed review never goes to another incident unasked', async () => {
  const company = await withCopies({ isLogged: false })
  await company.share('green')
  await company.say('green', '/slo log search yesterday 09:00-09:05')
  const addLesson = async (place: string): Promise<string> => {
    await company.say(place, '/slo review search U1')
    const asked = await company.say(place, '/slo note lesson: disks need an owner')
    expect(plainReply(asked)).toMatch(/^Which incident do you mean/)
    return plainReply(await company.press(asked, /^The one above/))
  }

  expect(await addLesson('review/T')).toMatch(/changed nothing.*in #green/)
  expect(await addLesson('green/T')).toMatch(/Lesson: disks need an owner.*for the unconfirmed outage/s)
})

test("an owner who isn't in the team's channel gets their shared actions, and can close them", async () => {
  const company = await withCopies()
  const { team } = company
  const asker = { ...team.askerIn({ place: 'dm', thread: 'D', by: 'U1' }), direct: true, isIn: async () => false }
  const mine = async () => (await team.main.bot.answer({ say: 'my actions' }, asker)).reply
  expect(plainReply(await mine())).toBe("You have no open actions in the channels that you're in.")
  await company.share('red', 'green')

  const reply = await mine()
  expect(plainReply(reply)).toMatch(/^You have 2 open actions.*quokka/s)
  await team.main.bot.answer({ press: buttonsOf(reply)[0]?.token ?? '', on: 'private' }, asker)
  for (const place of TEAMS) expect(await company.ask(place, '/slo actions')).not.toContain('quokka')
})

test('the worst incident goes by the time in service hours', async () => {
  const company = await openCompany({ slos: [] })
  await company.say('red', '/slo set checkout 99.5 30d hours="Mon-Fri 9-17"')
  await company.say('red', '/slo log checkout 2027-05-01 10:00-13:00')
  await company.say('red', '/slo log checkout 2027-05-04 16:30-18:00')

  expect(await company.ask('red', '/slo incidents figure=worst')).toMatch(/^The worst was #2/)
})

describe('a watched channel', () => {
  test('gets a notice before its lines are shared, and a later watch says so in its own', async () => {
    const company = await withCopies()
    const { posts } = company.team
    await company.share('green')
    expect(textOf(posts.findLast(({ place }) => place === 'incidents'))).toMatch(/reviews of #green.*whole workspace/)

    await company.say('green', '/slo watch #random')
    expect(textOf(posts.findLast(({ place }) => place === 'random'))).toMatch(/whole workspace can read it/)
  })

  test.each([{ isPrivate: true }, { isShared: true }, undefined])(
    'keeps its lines once it is like %o',
    async (facts) => {
      const company = await withCopies()
      await company.share('green')
      company.team.facts.incidents = facts as never

      for (const words of ['/slo actions', '/slo postmortem search 1', '/slo similar database failed', '/slo report'])
        expect(JSON.stringify(await company.say('review', words)), words).not.toMatch(/quokka|The database failed/)
      expect(await company.ask('review', '/slo actions')).toMatch(/may not see all actions of search/)
    },
  )

  test("keeps them if its notice can't be posted", async () => {
    const company = await withCopies()
    company.team.state.mayPost = false
    const shared = await company.press(await company.say('green', '/slo share reviews'), /^Yes/)

    expect(plainReply(shared)).toMatch(/leaves out the lines from 1 watched channel/)
    expect(await company.ask('review', '/slo actions')).not.toContain('quokka')
    company.team.state.mayPost = true
    await company.share('green')
    expect(await company.ask('review', '/slo actions')).toContain('quokka')
  })

  test('that another team watches already is said to get a review in each', async () => {
    const company = await openCompany()

    expect(await company.ask('red', '/slo watch #incidents')).not.toMatch(/own review/)
    expect(await company.ask('green', '/slo watch #incidents')).toMatch(/each team gets its own review.*teams\.md/)
  })
})

test("a model's call to share gets one question, which says what that shows", async () => {
  const company = await openCompany()
  company.team.model.says(calls('slo share what=reviews'))
  const asked = await company.say('green', 'fine, let the other teams see our reviews')
  expect(plainReply(asked)).toMatch(/titles, causes, timelines and actions/)

  expect((await company.press(asked, /^Yes/)).answer).toEqual({ type: 'sharing', on: true })
})

test("the writing model gets shared reviews, and is told whose it doesn't get", async () => {
  const company = await withCopies()
  await company.share('green')
  const { model } = company.team
  model.says(wrote('Search has two open actions.'))
  await company.say('leads', '/slo ask question="what is still open?"')

  const sent = model.requests.flat().join('\n')
  expect(sent).toContain('quokka')
  expect(sent).toMatch(/can't see the reviews and actions of checkout and login/)
})
