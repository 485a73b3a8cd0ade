// The record as the writer gets it: a row for each SLO, incident, open action and decision, with each figure once.

import { afterAll, describe, expect, test } from 'vitest'
import { budgetsWithin } from '../../../src/old/llm/write/costs.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'

const model = await serveModel()
afterAll(model.close)
const { bot } = await openModelBot(model.env)
const LAST_YEAR = { now: FRIDAY.now.subtract({ hours: 24 * 365 }) }

async function openTeam(...typed: string[]) {
  const chat = openChat({}, bot)
  let threads = 0
  const elsewhere = (line: string, more = {}) => chat.say(line, { conversation: { id: `X${threads++}` }, ...more })
  await elsewhere('/slo set api 99.9 30d', LAST_YEAR)
  for (const line of typed) await elsewhere(line)
  async function materialFor(translated = 'slo ask', question = 'where do we stand?', answer = 'Fine.') {
    model.says(calls(translated), wrote(answer))
    const { text } = await chat.say(question)
    return { text, material: model.requests.at(-1)?.[1]?.split('\nINPUT\n')[1] ?? '' }
  }
  const resultsFor = async (translated: string, question?: string) =>
    (await materialFor(`${translated}; slo ask`, question)).material.split('WHAT NINES REPLIED')[1] ?? ''
  return { ...chat, elsewhere, materialFor, resultsFor }
}

const times = (text: string, part: string): number => text.split(part).length - 1

test('a budget stands there once, and the hold before the answer has the same figure', async () => {
  const team = await openTeam('/slo log api 3 Nov 10:00-10:22', '/slo log api 5 Nov 09:00-09:31 13%')
  await team.say('/slo tell name=api when=14:00-14:20')
  const { text, material } = await team.materialFor('slo deploy name=api; slo measure what=recovery', 'can api ship?')
  const [record = ''] = material.split('THE THREAD SO FAR')

  expect(['43.2', '46 minutes', '2.8'].map((figure) => times(record, figure))).toEqual([1, 1, 1])
  expect(material.split('WHAT NINES REPLIED')[1]).not.toMatch(/\d minutes|\d spent/)
  expect(text).toMatch(/^Hold releases: api is over budget by 2\.8 minutes, counting this outage\./)
})

test("the hold calls another thread's outage unconfirmed", async () => {
  const team = await openTeam('/slo tell name=api when=14:00-15:00')

  expect((await team.materialFor('slo deploy name=api', 'can api ship?')).text).toContain(
    'counting one unconfirmed outage',
  )
})

test('the shares that are spent and left add up', async () => {
  const team = await openTeam('/slo log api 3 Nov 10:00-10:36 45%')

  expect((await team.materialFor()).material).toMatch(/spent \(38% of the budget\), 27 minutes left \(62%/)
})

test('each incident has one row, with its cost, the day when it stops counting and its open actions', async () => {
  const team = await openTeam(
    '/slo log api 3 Nov 10:00-10:22 || /slo note cause: a leak || /slo note action: cap the pool',
    '/slo tell name=api when="2026-11-10 08:00-08:10" share=50%',
  )
  const { material } = await team.materialFor()

  expect(/OTHER INCIDENTS\n(.*?)\n\n/s.exec(material)?.[1]?.split('\n')).toEqual([
    'api U1 (unconfirmed): 2026-11-10 08:00 to 08:10, 50% affected, lasted 10m, cost 5 minutes, counts until 10 Dec',
    'api #1: 2026-11-03 10:00 to 10:22, lasted 22m, cost 22 minutes, counts until 3 Dec',
    '  cause 1: a leak',
    '  action 1: cap the pool [open]',
  ])
})

test('rows that have no room for their lines say so, and so does the list if rows are missing', async () => {
  const days = Array.from({ length: 18 }, (_, at) => `/slo log api ${at + 1} Nov 10:00-10:01 note=marker`)
  const { material } = await (await openTeam(...days)).materialFor()
  const shown = times(material, '\napi #')

  expect(shown).toBeGreaterThan(3)
  expect(material).toContain(`(${18 - shown} more incidents left out.`)
})

test('decisions come without names or reasons', async () => {
  const team = await openTeam(
    '/slo log api 3 Nov 10:00-10:50',
    '/slo log api 4 Nov 10:00-10:50',
    '/slo exclude 1 reason="the quokka vendor"',
    '/slo override api 6h reason="the wombat launch"',
  )
  const { material } = await team.materialFor()
  const [record = ''] = material.split('THE NEW MESSAGE')

  expect(record).toMatch(/Decided: An override lets api deploy until .*\nDecided: #1 is excluded from api\./)
  expect(record).not.toMatch(/quokka|wombat|@\d/)
})

test("it says whether the policy is the team's own", async () => {
  const team = await openTeam()
  expect((await team.materialFor()).material).not.toContain('olicy')

  await team.elsewhere('/slo log api 3 Nov 10:00-11:00')
  expect((await team.materialFor()).material).toContain('The team has saved no policy')

  await team.elsewhere('/slo policy Below 25% left, only fixes ship.')
  expect((await team.materialFor()).material).toContain(
    `The team's own policy: "Below 25% left, only fixes ship.", a deploy needs 25% of a budget left`,
  )
})

test('with many SLOs, the worst come first, and those that are left out are counted', async () => {
  const names = Array.from({ length: 20 }, (_, at) => `svc${String.fromCodePoint(97 + at)}`)
  const team = await openTeam(...names.map((name) => `/slo set ${name} 99.9 30d`), '/slo log svct 3 Nov 10:00-11:00')
  const { material } = await team.materialFor()

  expect(material).toMatch(/BUDGETS TODAY\nsvct, .*16\.8 minutes over/)
  expect(material).toContain(`(${21 - times(material, 'minutes allowed')} more SLOs left out.`)
})

test("a what-if on a young record has no uptime, and doesn't say that it's met", async () => {
  const team = await openTeam('/slo set shop 99.9 30d')
  await team.say('/slo log shop 14:00-14:10')
  const { material } = await team.materialFor('slo what-if length=20m<20m>; slo ask', 'and with 20m?')
  const result = material.split('WHAT NINES REPLIED')[1] ?? ''

  expect(result).toMatch(/23\.2 minutes left.*record only begins on 20 Nov/)
  expect(result).not.toMatch(/met true|uptime \d|availability \d/)
})

test('an earlier answer that is cut keeps its end', async () => {
  const team = await openTeam()
  const long = `It was the cache. ${'Then more went wrong. '.repeat(40)}Next, restart the quokka.`
  for (const answer of [long, 'Yes.', 'No.']) await team.materialFor('slo ask', 'and why is that?', answer)
  const { material } = await team.materialFor()

  expect(material).toMatch(
    /Nines: It was the cache\.( Then more went wrong\.){5,15} …( Then more went wrong\.){5,15} Next, restart the quokka\./,
  )
})

describe('a result', () => {
  test('keeps what stands beside its balance', async () => {
    const team = await openTeam('/slo log api 3 Nov 10:00-10:22')
    await team.say('/slo log api 14:00-14:10')

    expect(await team.resultsFor('slo show name=api without=1<1>', 'and without 1?')).toMatch(
      /33\.2 minutes left.*\nWithout #1 \(22 minutes.* instead of 99\.9259%\.\nThat's a what-if/,
    )
    expect(await team.resultsFor('slo measure what=again', 'how many more of these can we afford?')).toMatch(
      /You can afford 1 more\. 11\.2 minutes left/,
    )
  })

  test.each([
    ['a period before the record', 'slo show name=shop period=January<January>'],
    ['a share of a young budget', 'slo show name=shop figure=used'],
    ['an overview', 'slo show figure=used'],
    ['a what-if on a deploy', 'slo what-if length=20m<20m> deploy=yes'],
  ])("on %s has no fields that say it's met", async (_, translated) => {
    const team = await openTeam('/slo set shop 99.9 30d')
    await team.say('/slo log shop 14:00-14:10')
    const results = await team.resultsFor(translated, 'how is shop in January, or with 20m?')

    expect(results).toContain('> slo')
    expect(results).not.toMatch(/met true|Exactly.*name shop/)
  })

  test('is dropped if it only asks people to pick or to tell more', async () => {
    const team = await openTeam()
    await team.say('/slo log api 14:00-14:10')
    const { material } = await team.materialFor('slo prevent; slo ask', 'how do we prevent this?')

    expect(material).toContain('THE NEW MESSAGE')
    expect(material).not.toContain('WHAT NINES REPLIED')
  })
})

describe("the incidents' rows add up to the budget", () => {
  test('if an outage was told twice', async () => {
    const told = '/slo tell name=api when="2026-11-15 10:00-10:20"'
    const { material } = await (await openTeam(told, told)).materialFor()

    expect(material).toContain('20 minutes spent')
    expect([times(material, 'counts until'), times(material, "not in the budget's figures")]).toEqual([1, 1])
  })

  test('if only a part of one is in the window', async () => {
    const team = await openTeam('/slo log name=api when="2026-10-21 16:30-18:30"')

    expect((await team.materialFor()).material).toMatch(
      /30 minutes spent.*cost 120 minutes, of which 30 minutes in today/s,
    )
  })

  test('if one is running, or outside the service hours', async () => {
    const team = await openTeam()
    await team.elsewhere('/slo set name=desk target=99 window=30d hours="Mon-Fri 9-17"', LAST_YEAR)
    await team.elsewhere('/slo log name=desk when="2026-11-14 10:00-11:00"')
    await team.elsewhere('/slo log name=api when="since 16:50"')
    const { material } = await team.materialFor()

    expect(material).toMatch(/\n {2}api is still down\..*still running, cost 10 minutes so far\n.*cost 0 minutes\n/s)
  })
})

test("another channel's SLO has that channel's minimum, and not the default policy", async () => {
  const team = await openTeam('/slo set name=api shared=yes', '/slo policy Below 25% left, only quokka fixes ship.')
  model.says(calls('slo ask'), wrote('Fine.'))
  await team.say('^where do we stand?', { place: 'other' })
  const material = model.requests.at(-1)?.[1] ?? ''

  expect(material).toContain("api is another team's, whose policy wants 25% of the budget left for a deploy.")
  expect(material).not.toMatch(/saved no policy|quokka/)
})

test("a review of two services has each one's cost, and no doubt about the other's times", async () => {
  const team = await openTeam('/slo set search 99.9 30d')
  model.says(400)
  await team.say('api was down 14:00-14:30 and search 14:00-14:10')
  const { material } = await team.materialFor()

  expect(material).toMatch(/\napi, .*30 minutes spent.*\nsearch, .*10 minutes spent/)
  expect(material).not.toContain('may be over budget')
})

test('a budget whose notes have no room says so', () => {
  const rows = ['api: over', '  It only counts by day.', `  ${'A long note. '.repeat(40)}`, 'web: met']

  expect(budgetsWithin(rows, 80).join('\n')).toMatch(/by day\.\n {2}\(More notes.*\n\(1 more SLO left out/)
})
