// What other channels get of a team's reviews, while its channel is open and once it's closed.

import { StatementSync } from 'node:sqlite'
import { describe, expect, test, vi } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { type Company, HOMES, openThreadedCompany } from './company.ts'

const REVIEWS = {
  checkout: ['08', 'heron', 'numbat'],
  search: ['10', 'plover', 'quokka'],
  login: ['12', 'toucan', 'wombat'],
}
const READS = [
  '/slo actions',
  '/slo similar certificate expired',
  '/slo report this month',
  '/slo postmortem search 2',
]
const OF_SEARCH = /plover|quokka/

async function write(company: Company, thread: string, cause?: string, action?: string): Promise<void> {
  await company.say(thread, `/slo note cause: the ${cause} certificate expired`)
  if (action) await company.say(thread, `/slo note action: replace the ${action} proxy, <@U1>, by 13 May`)
}

/** Each team has an incident with a cause and an overdue action. */
async function withReviews(options: Parameters<typeof openThreadedCompany>[0] = {}, hasActions = true) {
  const company = await openThreadedCompany(options)
  for (const [slo, [hour, cause, action]] of Object.entries(REVIEWS)) {
    const thread = `${HOMES[slo as keyof typeof HOMES]}/1`
    await company.say(thread, `/slo log ${slo} today ${hour}:00-${hour}:20`)
    await write(company, thread, cause, hasActions ? action : undefined)
  }
  await company.team.wait(14 * 24 * 60)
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
    const company = await openThreadedCompany({ slos: places.map((place) => [`${place}-api`, place] as const) })
    for (const place of places) {
      await company.say(`${place}/1`, '/slo log today 10:00-10:05')
      await write(company, `${place}/1`, 'plover', 'quokka')
      await company.say(`${place}/2`, `${place}-api was down today 12:00-12:05`)
      await write(company, `${place}/2`, 'heron', 'numbat')
    }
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

describe('of a closed team', () => {
  test.each([
    ['private', 0],
    ['shared', 1],
  ])('a saved SLO can be set to %s without its target', async (word, visible) => {
    const company = await openThreadedCompany({ slos: [['search', 'green']] })
    await company.say('green', `/slo set search ${word}`)

    expect(
      (await company.ask('leads', '/slo search')).match(/45 minutes left|44\S* minutes left/g) ?? [],
    ).toHaveLength(visible)
  })

  test.each(['leads', 'dm'])("%s is told whose actions it can't see, whether or not they have any", async (place) => {
    const [busy, idle] = [await withReviews(), await withReviews({}, false)]
    for (const company of [busy, idle]) await company.close(...Object.values(HOMES))
    for (const words of [
      '/slo actions overdue',
      '/slo actions',
      'any overdue actions?',
      '/slo actions about=quokka',
    ]) {
      const reply = await busy.ask(place, words)
      expect(reply).toMatch(/I can't show the actions of checkout, login and search here.*share reviews/s)
      expect(reply).not.toMatch(/No actions are/)
      expect(await idle.ask(place, words)).toBe(reply)
    }
  })

  test("a team's own list doesn't mention the others", async () => {
    expect(await (await withReviews()).ask('red', '/slo actions overdue')).not.toMatch(/can't see/)
  })
})

describe("an open team's reviews", () => {
  test.each([
    ['the team turns private', { isPrivate: true }],
    ["the platform doesn't know the team", undefined],
  ])('are hidden while %s', async (_, facts) => {
    const company = await withReviews()
    await company.alter('green', facts)
    expect((await readAll(company, 'review')).join()).not.toMatch(OF_SEARCH)

    await company.alter('green', {})
    expect(await company.ask('review', '/slo actions')).toMatch(OF_SEARCH)
  })

  test('are only in a team’s list if it asks for them, and always in its searches', async () => {
    const company = await withReviews()
    const mammals = async (words: string) => (await company.ask('red', words)).match(/numbat|quokka|wombat/g)

    expect(new Set(await mammals('/slo actions'))).toEqual(new Set(['numbat']))
    expect(new Set(await mammals('/slo actions search'))).toEqual(new Set(['quokka']))
    expect(new Set(await mammals('/slo actions teams=all')).size).toBe(3)
    expect((await company.say('red', '/slo incidents teams=all')).answer).toMatchObject({ count: 3 })
    expect(JSON.stringify(await company.say('red', '/slo similar certificate expired'))).toMatch(/plover/)
  })

  test('name their SLO elsewhere', async () => {
    expect(await (await withReviews()).ask('review', '/slo actions')).toMatch(
      /#2 on search, action 1: replace the quokka/i,
    )
  })
})

describe('an SLO', () => {
  test.each(['/slo move search #red', 'can I move an slo to another channel?'])(
    "can't be moved: %s",
    { tags: 'guessing' },
    async (words) => {
      expect(await (await withReviews()).ask('green', words)).toMatch(/can't move an SLO.*open/s)
    },
  )

  test('that is forgotten leaves its open actions', async () => {
    const company = await withReviews()
    expect(await company.ask('green', '/slo forget search')).toContain('Forgotten')
    expect(await company.ask('green', '/slo actions all')).toContain('quokka')
  })
})

test.each(['postmortem 2 search'])('an incident may come before its SLO, as in /slo %s', async (words) => {
  const company = await withReviews()

  expect(JSON.stringify(await company.say('leads', `/slo ${words}`))).toContain('plover')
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

  expect(plainReply(reply)).toMatch(/^Less than a day since the last reported incident\./)
  expect(JSON.stringify(reply)).not.toMatch(OF_SEARCH)
})
