// What other channels get of a team's reviews, with and without sharing.

import { StatementSync } from 'node:sqlite'
import { describe, expect, test, vi } from 'vitest'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { ENGINES } from '../../../support/stores.ts'
import { GUEST, textOf } from '../../watching/team.ts'
import { type Company, HOMES, openCompany } from './company.ts'

const REVIEWS = {
  checkout: ['08', 'heron', 'numbat'],
  search: ['10', 'plover', 'quokka'],
  login: ['12', 'toucan', 'wombat'],
}
const READS = ['/slo actions', '/slo similar certificate expired', '/slo report this month', '/slo postmortem search 1']
const OF_SEARCH = /plover|quokka/

async function write(company: Company, thread: string, cause?: string, action?: string): Promise<void> {
  await company.say(thread, `/slo note cause: the ${cause} certificate expired`)
  if (action) await company.say(thread, `/slo note action: replace the ${action} proxy, <@U1>, by 13 May`)
}

/** Each team has a #1 with a cause and an overdue action. */
async function withReviews(options: Parameters<typeof openCompany>[0] = {}, hasActions = true) {
  const company = await openCompany(options)
  for (const [slo, [hour, cause, action]] of Object.entries(REVIEWS)) {
    const thread = `${HOMES[slo as keyof typeof HOMES]}/1`
    await company.say(thread, `/slo log ${slo} today ${hour}:00-${hour}:20`)
    await write(company, thread, cause, hasActions ? action : undefined)
  }
  company.team.setClock('05-20 17:00')
  return company
}

async function readAll(company: Company, place: string, by?: string): Promise<string[]> {
  const replies = []
  for (const words of READS) replies.push(JSON.stringify(await company.say(place, words, by)))
  return replies
}

test('a list across teams takes no query for each team', async () => {
  async function queriesWith(teams: number): Promise<number[]> {
    const places = Array.from({ length: teams }, (_, at) => `team${at}`)
    const company = await openCompany({ slos: places.map((place) => [`${place}-api`, place] as const) })
    for (const place of places) {
      company.team.facts[place] = {}
      await company.say(`${place}/1`, '/slo log today 10:00-10:05')
      await write(company, `${place}/1`, 'plover', 'quokka')
      await company.say(`${place}/2`, `${place}-api was down today 12:00-12:05`)
      await write(company, `${place}/2`, 'heron', 'numbat')
    }
    await company.share(...places)
    const counts = []
    for (const words of ['/slo actions', '/slo incidents', '/slo similar certificate expired']) {
      const reads = vi.spyOn(StatementSync.prototype, 'all')
      expect(await company.ask('leads', words)).toContain('on team')
      counts.push(reads.mock.calls.length)
      reads.mockRestore()
    }
    return counts
  }

  // Work that an earlier turn has left running may add a query. One for each team would add five.
  const [few, many] = [await queriesWith(4), await queriesWith(9)]
  expect(Math.max(...many.map((count, at) => count - (few[at] ?? 0)))).toBeLessThan(3)
})

describe('without sharing', () => {
  test("lists and reports count an open SLO's unconfirmed outage, as its budget does, and have none of its words", async () => {
    const company = await openCompany()
    await company.say('green/1', 'search was down today 10:00-11:00')
    await write(company, 'green/1', 'plover', 'quokka')

    for (const words of ['/slo incidents', '/slo incidents search', '/slo report this month']) {
      const reply = await company.say('leads', words)
      expect(plainReply(reply), words).toMatch(/(One|1) incident/)
      expect(JSON.stringify(reply), words).not.toMatch(OF_SEARCH)
    }
    expect(await company.ask('red', '/slo incidents')).toMatch(/^No incidents[^\n]*$/)
  })

  test.each([
    ['private', 0],
    ['shared', 1],
  ])('a saved SLO can be set to %s without its target', async (word, visible) => {
    const company = await openCompany({ slos: [['search', 'green']] })
    await company.press(await company.say('green', `/slo set search ${word}`), /^Yes/)

    expect((await company.ask('leads', '/slo search')).match(/45 minutes left|44\S* minutes left/g) ?? []).toHaveLength(
      visible,
    )
  })

  test.each(['leads', 'dm'])("%s is told whose actions it can't see, whether or not they have any", async (place) => {
    const [busy, idle] = [await withReviews(), await withReviews({}, false)]
    for (const words of ['/slo actions overdue', '/slo actions', 'any overdue actions?', '/slo actions about=quokka']) {
      const reply = await busy.ask(place, words)
      expect(reply).toMatch(/I can't see the actions of checkout, login and search from here.*share reviews/s)
      expect(reply).not.toMatch(/No actions are/)
      expect(await idle.ask(place, words)).toBe(reply)
    }
  })

  test('reports, searches and postmortems say so too', async () => {
    for (const reply of await readAll(await withReviews(), 'leads')) {
      expect(reply).toMatch(/I can't see the [a-z ]+ of [a-z, ]*search from here/)
      expect(reply).not.toMatch(OF_SEARCH)
    }
  })

  test("a team's own list doesn't mention the others", async () => {
    expect(await (await withReviews()).ask('red', '/slo actions overdue')).not.toMatch(/can't see/)
  })

  test("a direct chat and another channel's weekly post count an open SLO's unconfirmed outage", async () => {
    const company = await openCompany()
    await company.say('leads', '/slo weekly mon 09:00')
    await company.say('green', 'search was down today 14:00-15:00')

    expect(await company.ask('dm', '/slo deploy search')).toMatch(/^No/)
    const [post] = (await company.team.tickAt('05-10 09:01')).filter(({ place }) => place === 'leads')
    expect(textOf(post)).toMatch(/search.*over budget.*can't see the actions/s)
  })

  test("but not a private team's", async () => {
    const company = await openCompany()
    company.team.facts.green = { isPrivate: true }
    await company.say('green', 'search was down today 14:00-15:00')

    expect(await company.ask('dm', '/slo search')).not.toMatch(/14:00|60|hour/)
  })
})

describe('/slo share reviews', () => {
  test('waits for a member’s Yes, and the channel and the audit log hear of it', async () => {
    const company = await withReviews()
    const question = await company.say('green', '/slo share reviews')
    expect(plainReply(question)).toMatch(/reviews of search.*causes.*actions.*guests can read what members post/s)
    await company.press(question, /^Yes/, GUEST)
    expect(await company.ask('review', '/slo actions')).not.toMatch(OF_SEARCH)

    expect((await company.press(question, /^Yes/)).private).toBeFalsy()
    expect(await company.ask('review', '/slo actions')).toMatch(OF_SEARCH)
    await company.press(question, /^Yes/)
    expect((await company.ask('green', '/slo audit')).match(/shared this channel's reviews/g)).toHaveLength(1)
  })

  test.each([{ isPrivate: true }, { isShared: true }, undefined])('is refused in a channel like %o', async (facts) => {
    const company = await withReviews()
    const question = await company.say('green', '/slo share reviews')
    company.team.facts.green = facts as never

    expect(plainReply(await company.press(question, /^Yes/))).toMatch(/^I can't share these reviews/)
    company.team.facts.green = {}
    expect(await company.ask('review', '/slo actions')).not.toMatch(OF_SEARCH)
  })

  test("offers to share the SLOs that aren't, and leaves out their reviews otherwise", async () => {
    const company = await withReviews()
    await company.save('green', 'index', 'no')
    await company.say('green/2', '/slo log index today 09:00-09:10')
    await write(company, 'green/2', 'puffin', 'badger')
    await company.say('green/3', 'index was down today 11:00-11:10')
    await write(company, 'green/3', 'petrel', 'marten')
    const question = await company.say('green', '/slo share reviews')
    await company.press(question, /^Yes/)
    expect((await readAll(company, 'review')).join()).not.toMatch(/puffin|badger|petrel|marten|index/)

    await company.press(question, /^Share all/)
    expect(await company.ask('review', '/slo actions')).toMatch(/badger.*marten/s)
  })
})

describe.each(ENGINES)('shared reviews on $name', ({ fresh }) => {
  test('are read in a review channel and a direct chat, until sharing ends', async () => {
    const company = await withReviews({ store: await fresh() })
    await company.share('green')
    for (const place of ['review/r', 'dm'])
      for (const reply of await readAll(company, place)) {
        expect(reply).toMatch(OF_SEARCH)
        expect(reply).not.toMatch(/heron|numbat|toucan|wombat/)
      }

    await company.say('green', '/slo share off')
    for (const place of ['review/r', 'dm']) expect((await readAll(company, place)).join()).not.toMatch(OF_SEARCH)
  })

  test('include unconfirmed ones, of an SLO that is only shared', async () => {
    const company = await openCompany({ store: await fresh() })
    await company.save('green', 'search', 'yes')
    await company.say('green/1', 'search was down today 10:00-10:20')
    await write(company, 'green/1', 'plover', 'quokka')
    await company.share('green')

    for (const words of [...READS.slice(0, 3), '/slo incidents', '/slo postmortem search U1', '/slo postmortem search'])
      expect(JSON.stringify(await company.say('review', words)), words).toMatch(OF_SEARCH)
    const list = await company.say('review', '/slo incidents')
    expect(
      buttonsOf(list)
        .map(({ label }) => label)
        .join(),
    ).not.toMatch(/Log|count/)
    expect(plainReply(await company.press(list, /^Summary/))).toMatch(/plover/)
  })
})

describe('shared reviews', () => {
  test.each([
    ['the team turns private', 'green', { isPrivate: true }],
    ['another company joins the team', 'green', { isShared: true }],
    ["the platform doesn't know the team", 'green', undefined],
    ['another company reads along', 'review', { isShared: true }],
  ])('pause while %s', async (_, place, facts) => {
    const company = await withReviews()
    await company.share('green')
    company.team.facts[place] = facts as never
    expect((await readAll(company, 'review')).join()).not.toMatch(OF_SEARCH)

    company.team.facts[place] = {}
    expect(await company.ask('review', '/slo actions')).toMatch(OF_SEARCH)
  })

  test("aren't shown to a guest, not even through a member's button", async () => {
    const company = await withReviews()
    await company.share('green')
    const list = await company.say('review', '/slo actions')

    expect((await readAll(company, 'review', GUEST)).join()).not.toMatch(OF_SEARCH)
    expect(JSON.stringify(await company.press(list, /^CSV/, GUEST))).not.toMatch(OF_SEARCH)
  })

  test('are only in a team’s list if it asks for them, and always in its searches', async () => {
    const company = await withReviews()
    await company.share('red', 'green', 'blue')
    const mammals = async (words: string) => (await company.ask('red', words)).match(/numbat|quokka|wombat/g)

    expect(new Set(await mammals('/slo actions'))).toEqual(new Set(['numbat']))
    expect(new Set(await mammals('/slo actions search'))).toEqual(new Set(['quokka']))
    expect(new Set(await mammals('/slo actions teams=all')).size).toBe(3)
    expect((await company.say('red', '/slo incidents teams=all')).answer).toMatchObject({ count: 3 })
    expect(JSON.stringify(await company.say('red', '/slo similar certificate expired'))).toMatch(/plover/)
  })

  test('name their SLO, and a number that fits several gets a question', async () => {
    const company = await withReviews()
    await company.share('red', 'green', 'blue')

    expect(await company.ask('review', '/slo actions')).toMatch(/#1 on search, action 1: replace the quokka/i)
    const question = await company.say('review', '/slo postmortem 1')
    expect(JSON.stringify((await company.press(question, /search/)).answer)).toMatch(/plover/)
  })

  test("are named by their SLO on a search's buttons", async () => {
    const company = await withReviews()
    await company.share('red', 'green')

    const labels = buttonsOf(await company.say('leads', '/slo similar certificate expired')).map(({ label }) => label)

    expect(labels.toSorted()).toEqual(['Summary of #1 on checkout', 'Summary of #1 on search'])
  })

  test("can't be changed from elsewhere, and stay off its cards", async () => {
    const company = await withReviews()
    await company.share('green')
    const atHome = async () => JSON.stringify((await company.say('green', '/slo postmortem 1')).answer)
    const before = await atHome()
    await company.say('review/r', '/slo postmortem search 1', 'U2')
    for (const words of [
      '/slo line action 1 done',
      '/slo line cause drop',
      '/slo action done quokka',
      '/slo review card',
    ])
      expect(await company.ask('review/r', words, 'U2')).not.toMatch(/plover|proxy/)

    expect(await atHome()).toBe(before)
    expect(
      company.team.posts
        .filter(({ place }) => place === 'review')
        .map(textOf)
        .join(),
    ).not.toMatch(OF_SEARCH)
  })

  test("leave out what another channel has shared with the team's", async () => {
    const company = await withReviews()
    await company.say('dm/d', '/slo log search today 09:00-09:05')
    await write(company, 'dm/d', 'puffin', 'badger')
    const offer = await company.press(await company.say('dm/d', '/slo review card'), /^Share lines/)
    await company.press(offer, /^(Show|Share|Yes)/)
    await company.share('green')

    expect(await company.ask('green', '/slo actions')).toMatch(/badger/)
    expect(
      [...(await readAll(company, 'review')), await company.ask('review', '/slo postmortem search 2')].join(),
    ).not.toMatch(/puffin|badger/)
  })

  test('are in the weekly post of a channel without SLOs', async () => {
    const company = await withReviews()
    await company.share('green')
    await company.say('leads', '/slo weekly mon 09:00')
    const [post] = (await company.team.tickAt('05-24 09:01')).filter(({ place }) => place === 'leads')

    expect(textOf(post)).toMatch(/1 is overdue.*quokka.*can't see the actions of checkout and login/s)
  })
})

describe('an SLO', () => {
  test.each(['/slo move search #red', 'can I move an slo to another channel?'])("can't be moved: %s", async (words) => {
    expect(await (await withReviews()).ask('green', words)).toMatch(/can't move an SLO.*open/s)
  })

  test('that is forgotten names its open actions', async () => {
    expect(await (await withReviews()).ask('green', '/slo forget search')).toMatch(/1 open action.*quokka/)
  })
})

test.each(['/slo review search', '/slo postmortem search', '/slo postmortem search today', '/slo review search last'])(
  "%s names another team's unconfirmed outage, whose review it can't read",
  async (words) => {
    const company = await openCompany()
    await company.say('green/1', 'search was down today 10:00-10:30')
    await write(company, 'green/1', 'plover')

    const text = await company.ask('red', words)

    expect(text).toContain(
      "is unconfirmed (U1, search, 30 minutes, today 10:00 UTC). I can't see the reviews of search",
    )
    expect(text).not.toMatch(OF_SEARCH)
  },
)

test.each(['review 1 search', 'review #1 on search', 'postmortem 1 search', 'postmortem U1 login'])(
  'an incident may come before its SLO, as in /slo %s',
  async (words) => {
    const company = await withReviews()
    await company.say('blue/2', 'login was down today 10:00-10:30')
    await write(company, 'blue/2', 'plover')
    await company.share('red', 'green', 'blue')

    expect(JSON.stringify(await company.say('leads', `/slo ${words}`))).toContain('plover')
  },
)

test('sharing an open SLO says that others can no longer log on it', async () => {
  const company = await openCompany()

  const text = await company.ask('red', '/slo share checkout')

  expect(text).toContain("Other channels will still see it, but they can't log on it any more.")
  expect(text).not.toContain('That replaces')
})

test.each([
  ['red', 'green', 'how long since the last search incident?'],
  ['leads', 'green', 'days since the last incident?'],
  ['green', 'third', 'days since the last incident?'],
])('in %s, the days since the last incident count an outage that was told in %s', async (place, toldIn, words) => {
  const company = await withReviews()
  await company.say(`${toldIn}/2`, 'search was down today 10:00-10:30')
  await write(company, `${toldIn}/2`, 'plover')

  const reply = await company.say(place, words)

  expect(plainReply(reply)).toMatch(/^Less than a day since the last incident\./)
  expect(JSON.stringify(reply)).not.toMatch(OF_SEARCH)
})

test("a typed command still means another team's logged incident, beside an unconfirmed one", async () => {
  const company = await withReviews()
  await company.say('green/2', 'search was down today 10:00-10:30')

  expect(await company.ask('red', '/slo review search')).toContain('On 6 May 2027')
})

test("a search without words or an outage doesn't ask for a cause, which would begin a review", async () => {
  const company = await withReviews()

  const text = await company.ask('leads', 'has this happened before?')

  expect(text).toMatch(/^What should I look for\?.*\/slo similar/)
  expect(text).not.toContain('cause: ')
})
