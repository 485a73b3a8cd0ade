// Later talk corrects the lines that a reading wrote, and what people wrote stays.

import { describe, expect, test } from 'vitest'
import { type FoundLine, finds } from '../support/readings.ts'
import { GUEST } from '../support/team.ts'
import { openTalkingTeam } from './talking.ts'

const CHARGED = 'customers say they were charged'
const NOT_CHARGED = 'nobody was charged'
const FIRST = [
  { kind: 'impact', text: CHARGED },
  { kind: 'guess', text: 'maybe scrapers' },
  { kind: 'tried', text: 'rolled back' },
]

async function openOutage() {
  const team = await openTalkingTeam('questions')
  team.model.reads(finds({ outages: ['14:00-14:10 100%'], lines: FIRST }))
  await team.talk(`checkout was down 14:00-14:10. ${CHARGED}. maybe scrapers. rolled back`)
  await team.askThere('how bad was that?')
  async function read(words: string, lines: FoundLine[], { place = 'team', person = 'ben' } = {}) {
    team.model.reads(finds({ lines }))
    await team.talk(words, { place, person })
    return team.askThere('and checkout now?', team.inThread('T', place))
  }
  const lines = async (): Promise<string[]> =>
    ((await team.say('/slo review 1')).answer.lines as FoundLine[]).map(({ kind, text }) => `${kind}: ${text}`)
  return { ...team, read, lines }
}

describe("a thread's reading", () => {
  test('rewords a line and changes its kind, with Undo', async () => {
    const team = await openOutage()
    const before = await team.lines()
    const asked = await team.read(`${NOT_CHARGED}. it's not scrapers. the rollback did it`, [
      { kind: 'impact', was: CHARGED, text: NOT_CHARGED },
      { kind: 'ruled-out', was: 'scrapers', text: 'not scrapers' },
      { kind: 'fix', was: 'rolled back', text: '' },
    ])
    expect((await team.lines()).join('\n')).not.toMatch(/customers say|guess|tried/)
    expect(await team.lines()).toEqual(expect.arrayContaining([`impact: ${NOT_CHARGED}`, 'fix: rolled back']))

    await team.press(asked, 'Undo the changes to the review')
    expect(await team.lines()).toEqual(before)
  })

  test("replaces another channel's line, so the new words go when their own channel closes", async () => {
    const team = await openOutage()
    await team.read(NOT_CHARGED, [{ kind: 'impact', was: CHARGED, text: NOT_CHARGED }], { place: 'reviews' })
    expect((await team.lines()).filter((line) => line.includes('charged'))).toEqual([`impact: ${NOT_CHARGED}`])

    await team.say('/slo share off', { place: 'reviews' })
    expect((await team.lines()).join()).not.toContain(NOT_CHARGED)
  })

  test("changes nothing on a guest's word", async () => {
    const team = await openOutage()
    await team.read(NOT_CHARGED, [{ kind: 'impact', was: CHARGED, text: NOT_CHARGED }], { person: GUEST.person })

    expect(await team.lines()).toContain(`impact: ${CHARGED}`)
  })

  test("keeps a person's guess, and adds that it's ruled out", async () => {
    const team = await openOutage()
    await team.say('/slo note kind=guess text="the CDN" incident=1')
    await team.read('not the CDN', [{ kind: 'ruled-out', was: 'the CDN', text: 'not the CDN' }])

    expect(await team.lines()).toEqual(expect.arrayContaining(['guess: the CDN', 'ruled-out: not the CDN']))
  })

  test('keeps a recovery once, and takes its message if the wording fails', async () => {
    const team = await openOutage()
    const time = '2027-05-06 14:10'
    await team.read('checkout is back', [{ kind: 'timeline', text: 'Checkout recovered', time }])
    expect(team.model.readings).toHaveLength(1)
    await team.read('yes checkout was back', [{ kind: 'timeline', text: 'Checkout was back', time }])

    expect((await team.lines()).filter((line) => line.startsWith('timeline'))).toEqual(['timeline: checkout is back'])
  })

  test("takes no message in a wording's place if that has more than plain words", async () => {
    const team = await openOutage()
    const line = { kind: 'timeline', text: 'Errors rose sharply', time: '2027-05-06 14:05' }
    await team.read('lol look at this [image: graph.png]', [line])

    expect((await team.lines()).join()).not.toMatch(/graph|sharply/)
  })

  test('gives an action to a team, by the end of next week', async () => {
    const team = await openOutage()
    const action = { kind: 'action', text: 'call the customers', owner: 'the desks', due: 'next week' }
    await team.read('desks will call the customers next week', [action])

    expect((await team.say('/slo review actions incident=1')).text).toMatch(/the desks.*14 May/)
  })

  test("doesn't take an excluded outage for planned work", async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    await team.say('/slo exclude 1 a load test', team.inThread())
    await team.talk('well then')
    await team.askThere('and now?')

    expect(team.model.readings.at(-1)?.at(-1)).toContain('"state":"excluded')
  })

  test('keeps the time of a page from a pasted alert', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(finds({ outages: [{ phases: '09:00-09:30 100%', detected: '2027-05-06 09:04' }] }))
    await team.askThere('checkout was down 09:00-09:30, from the pager:\n```\npaged 09:04\n```')

    expect(team.model.readings[0]?.[0]).not.toContain('"lines"')
    expect((await team.say('/slo review 1')).text).toContain('09:04')
  })
})

describe("a question in an outage's thread", () => {
  const QUESTIONS = [
    ['500s or 503s?', 0],
    ['did v2.3 cause it?', 0],
    ['is it down again?', 1],
    ['why are we throwing 500s again?', 1],
    ["didn't it start at 13:50?", 1],
  ] as const

  test.each(QUESTIONS)('to Nines, “%s”, takes %i readings', async (question, count) => {
    const team = await openOutage()
    team.model.reads(finds({}))
    await team.askThere(question)

    expect(team.model.readings).toHaveLength(count)
  })

  test.each(QUESTIONS)('to the others, “%s”, takes %i readings', async (question, count) => {
    const team = await openOutage()
    team.model.reads(finds({}))
    await team.talk(question)
    await team.askThere('what else?')

    expect(team.model.readings).toHaveLength(count)
  })
})
