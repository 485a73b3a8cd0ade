// What's typed in a closed place only reaches other readers after a Yes that says so.

import { describe, expect, test } from 'vitest'
import { GUEST, openTeam, type Team, type Who } from '../support/team.ts'

const SECRET: Who = { place: 'secret', thread: 'talk' }
const THREAD: Who = { place: 'hidden', channel: 'team', isPrivateThread: true, thread: 'hidden' }
const DIRECT: Who = { place: 'direct', direct: true }
const CLOSED = [
  ['a private channel', SECRET],
  ['a private thread', THREAD],
  ['a direct message', DIRECT],
] as const

async function openWithOutage(): Promise<Team> {
  const describe = async (_: string, id: string) => ({ id, name: id, isPrivate: !['team', 'incidents'].includes(id) })
  const team = await openTeam({}, { channels: { describe } })
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log checkout 10:00-10:20 investigating', { thread: 'outage' })
  await team.say('/slo note #1 action: grow the pool')
  return team
}

/** All that the team's channel has been sent, or can ask for. */
async function seenByTeam(team: Team): Promise<string> {
  await team.wait(1)
  const lines = ['/slo teams=all', '/slo review 1', '/slo incidents', '/slo policy', '/slo tracker', '/concept TITAN']
  const posts = [...team.posts, ...team.edits].filter(({ place, thread }) => place === 'team' && thread !== 'hidden')
  for (const line of lines) posts.push({ ...(await team.say(line)), place: 'team', thread: '' })
  return posts.map(({ text }) => text).join('\n')
}

describe.each(CLOSED)('from %s', (_, who) => {
  test.each([
    '/slo edit 1 note=zebra has deleted the keys',
    '/slo edit 1 lead=zebra',
    '/slo edit 1 severity=zebra',
    '/slo log checkout 12:00-12:05 lead=zebra',
    '/slo line line="action 1" text="ask zebra" incident=1',
    '/slo line line="action 1" owner=zebra incident=1',
    'TITAN means our plan to buy zebra',
    '/concept add TITAN = our plan to buy zebra',
  ])('%s waits for a Yes that names its readers', async (line) => {
    const team = await openWithOutage()

    const asked = await team.send(line.startsWith('/') ? { command: line } : { say: line }, who)

    expect(asked.text).toMatch(/(?:Other channels|outside this thread|this workspace) could then read “[^”]*zebra/i)
    expect(await seenByTeam(team)).not.toMatch(/zebra/i)
    await team.press(asked, 'Yes')
    expect((await seenByTeam(team)) + (await team.say('/slo review 2')).text).toMatch(/zebra/i)
  })

  test.each([
    '/slo edit 1 share=40%',
    '/slo edit 1 end=10:30',
    '/slo edit 1 severity=SEV1',
    '/slo log checkout 12:00-12:05 zebra did it',
    '/slo note #1 cause: zebra did it',
    '/slo action done 1 incident=1',
  ])('%s needs no Yes', async (line) => {
    const team = await openWithOutage()

    expect((await team.say(line, who)).buttons.map(({ label }) => label)).toContain('Undo')
    expect(await seenByTeam(team)).not.toMatch(/zebra/i)
  })
})

test.each([
  [['/slo log checkout 12:00-13:00 lead=zebra']],
  [['/slo edit 1 end=11:00 severity=zebra']],
  [['/slo tell name=checkout when=12:00-13:00 share=100%', '/slo edit 2 lead=zebra', '/slo confirm 2']],
])('an outage can count without the words that came with it: %j', async (lines) => {
  const team = await openWithOutage()
  for (const line of lines.slice(0, -1)) await team.say(line, SECRET)
  const asked = await team.say(lines.at(-1) ?? '', SECRET)
  expect(asked.text).toMatch(/“zebra” as the (?:lead|severity)/i)

  await team.press(asked, 'Leave those words out')

  expect((await team.gate()).allowed).toBe(false)
  expect((await team.press(asked, 'Yes')).text).toContain('changed nothing')
  expect((await seenByTeam(team)) + (await team.say('/slo review 2')).text).not.toMatch(/zebra/i)
})

test('a change that only has words offers no answer without them', async () => {
  const team = await openWithOutage()

  expect((await team.say('/slo edit 1 lead=zebra', SECRET)).buttons.map(({ label }) => label)).toEqual(['Yes'])
})

test('a join of two public notes needs no Yes', async () => {
  const team = await openWithOutage()
  await team.say('/slo log checkout 10:25-10:30 relapse', { thread: 'again' })

  expect((await team.say('/slo join 1, 2', DIRECT)).text).toContain('Joined #2')
})

test.each([
  ['/slo policy Only zebra fixes ship.', /Only zebra fixes ship/],
  ['/slo set checkout 99', /checkout is 99%/],
  ['/slo tracker https://github.com/acme/zebra', /acme\/zebra/],
  ['/slo forget checkout', /Forgotten: checkout/],
])('a private thread asks before %s, and its channel then hears of it', async (line, news) => {
  const team = await openWithOutage()

  const asked = await team.say(line, THREAD)

  expect(asked.text).toContain("That's for the whole channel")
  expect(await seenByTeam(team)).not.toMatch(news)
  await team.press(asked, 'Yes')
  await team.wait(1)
  const [notice, other] = team.posts.filter(({ text }) => text.includes('from a private thread'))
  expect([notice?.place, other]).toEqual(['team', undefined])
  expect(notice?.text).toMatch(news)
  await team.press(notice ?? asked, 'Undo')
  expect((await team.say('/slo')).text + (await team.say('/slo policy')).text).toMatch(/99\.9%(?!.*zebra)/s)
})

test("a private channel's open SLO is only renamed after a Yes, and its private one at once", async () => {
  const team = await openWithOutage()
  await team.say('/slo set payroll 99 open', SECRET)
  await team.say('/slo set bonus 99', SECRET)

  expect((await team.say('/slo rename payroll layoffs', SECRET)).text).toContain('could then read “layoffs”')
  expect((await team.say('/slo rename bonus raises', SECRET)).text).toContain('has renamed')
})

test('logging a private report asks first if it has a lead', async () => {
  const team = await openWithOutage()
  await team.say('/slo tell name=checkout when=12:00-12:05', SECRET)
  await team.say('/slo edit 2 lead=zebra', SECRET)

  expect((await team.say('/slo confirm 2', SECRET)).text).toMatch(/could then read “zebra”/i)
})

test("the question for a guest's change says who would read it", async () => {
  const team = await openWithOutage()
  await team.say('/slo set payroll 99 open', SECRET)
  await team.say('/slo log payroll 12:00-12:20', SECRET)

  const asked = await team.say('/slo edit 2 end=12:10 lead=zebra', { ...SECRET, ...GUEST })

  expect(asked.text).toMatch(/needs a member's Yes.*could then read “zebra”/i)
})

test("an outage in a closed incident channel counts for the teams, without its service's name", async () => {
  const team = await openWithOutage()
  await team.say('/slo share off', { place: 'incidents' })

  const told = await team.say('/slo tell service=zebra when="since 16:00"', { place: 'incidents', thread: 'down' })

  expect(told.text).toContain('#2 on zebra')
  expect((await team.gate()).allowed).toBe(false)
  const seen = [await seenByTeam(team), (await team.say('/slo review 2')).text, (await team.say('/slo audit')).text]
  expect(seen.join()).toContain('#2 on another service')
  expect(seen.join()).not.toContain('zebra')
})

test("a team can change a review that has an outage whose service it can't read", async () => {
  const team = await openWithOutage()
  const room = { place: 'incidents', thread: 'down' }
  await team.say('/slo share off', room)
  await team.say('/slo tell service=zebra when="since 10:05"', room)
  await team.say('/slo join 1, 2', room)

  expect((await team.say('/slo edit 1 severity=SEV1')).text).toContain('SEV1')
  expect((await team.say('/slo review 2', room)).text).toContain('zebra')
})

test('an answer to "What caused it?" is never a term', { tags: 'guessing' }, async () => {
  const team = await openWithOutage()
  const who = { thread: 'review' }
  let got = await team.send({ say: 'checkout was down today from 12:00 to 12:10 for everybody' }, who)
  for (let skips = 0; skips < 5 && !got.text.includes('What caused it?'); skips++) got = await team.press(got, 'Skip')

  const answered = await team.send({ say: 'TITAN means our plan to buy Acme' }, who)

  expect(answered.text).toContain('cause')
  expect((await team.say('/concept our terms')).answer.names).toEqual([])
})

test("two terms in one /concept don't become one", async () => {
  const team = await openWithOutage()

  const asked = await team.say('/concept FOO means our shop, BAR means our till', SECRET)

  expect(asked.buttons.map(({ label }) => label)).toEqual(['FOO', 'BAR'])
})
