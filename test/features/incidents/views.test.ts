// A review's card, postmortem and searches, and who sees which lines in them.

import { expect, test } from 'vitest'
import { openCompany } from '../../support/company.ts'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

const THREAD = { thread: 't1' }

async function reviewed(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d open')
  await team.say('/slo log checkout 2027-05-05 14:05-14:41 50%', THREAD)
  await team.say('/slo note cause: the TLS certificate expired', THREAD)
  await team.say('/slo note action: automate renewal', THREAD)
  return team
}

test('the card has the cost, the cause and what is missing', async () => {
  const team = await reviewed()
  const { text } = await team.say('/slo review 1')
  expect(text).toContain('ended · 36 minutes')
  expect(text).toContain('It took 42% of the budget (18 of 43 minutes), with 25 minutes left after it.')
  expect(text).toContain('Cause: the TLS certificate expired.')
  expect(text).toContain('Still missing: when it was detected and the fix.')
})

test('an overlap is charged to the earlier incident', async () => {
  const team = await reviewed()
  await team.say('/slo log checkout 2027-05-05 14:31-14:51 100%', { thread: 't2' })
  const { answer } = await team.say('/slo postmortem 2')
  expect(answer.markdown).toContain('That allows 43.2 minutes, and this outage spent 15.')
  expect(answer.costs).toMatchObject([
    { spentSeconds: 900, remainingAtStartSeconds: 1812, remainingAtEndSeconds: 612 },
  ])
})

test("people's words stay text in the postmortem", async () => {
  const team = await reviewed()
  await team.say('/slo note lesson: # <img src=x> ![a](b) | **c**', THREAD)
  const { markdown } = (await team.say('/slo postmortem', THREAD)).answer
  expect(markdown).toContain('- \\# \\<img src=x> !\\[a\\](b) \\| \\*\\*c\\*\\*')
})

test('a postmortem without a service has no capital inside a sentence', async () => {
  const { say } = await openTeam()
  await say('/slo tell target=99.9 when=14:00-14:30', THREAD)
  expect((await say('/slo postmortem', THREAD)).answer.markdown).toContain('Share of the service that failed')
})

test('a text for customers has no line and no budget', async () => {
  const team = await reviewed()
  const { text } = await team.say('/slo write customers', THREAD)
  expect(text).toContain('for some requests. That lasted 36 minutes')
  expect(text).not.toMatch(/certificate|renewal|budget/)
})

test("another channel gets a closed channel's figures, and is told that it lacks the lines", async () => {
  const team = await reviewed()
  await team.say('/slo share off')
  for (const line of [
    '/slo review 1',
    '/slo postmortem 1',
    '/slo review part=cause incident=1',
    '/slo similar TLS',
  ]) {
    const { text, answer } = await team.say(line, { place: 'leads' })
    expect(JSON.stringify([text, answer])).not.toMatch(/certificate|renewal|Still missing/)
    expect(text).toMatch(/can't (show|search)/)
  }
})

test("a cause in the SLO's private channel isn't called missing, although the review began in an open one", async () => {
  const team = await openCompany()
  const security = { place: 'x-security' }
  await team.say('/slo set vault 99.9 30d open', security)
  await team.say('/slo log vault 2027-05-05 14:05-14:41', { place: 'incidents' })
  const read = async () => (await team.say('/slo review 1', { place: 'leads' })).text
  expect(await read()).toContain('Still missing')

  await team.say('/slo note #1 cause: a leaked key', security)
  expect(await read()).toContain("can't show")
  expect(await read()).not.toMatch(/Still missing|leaked|security/)
})

test("a search finds an open channel's cause from anywhere, but no closed one's note", async () => {
  const team = await reviewed()
  await team.say('/slo share off', { place: 'security' })
  await team.say('/slo log checkout 2027-05-04 10:00-10:10 note="a walrus leak"', { place: 'security' })
  const found = async (words: string, who = {}) =>
    (await team.say(`/slo similar ${words}`, { place: 'leads', ...who })).answer.incidents.length
  expect([await found('TLS certificate'), await found('walrus leak')]).toEqual([1, 0])
  expect([await found('TLS certificate', GUEST), await found('walrus leak', { place: 'security' })]).toEqual([0, 1])
})

const SPELLINGS = ['OutOfMemoryError', 'java.lang.OutOfMemoryError', 'outofmemory']

test.each(SPELLINGS)('a cause with %s is found by each of its spellings, and not by its package', async (cause) => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say(`/slo log checkout 2027-05-04 10:00-10:10 note="${cause} in the worker"`)
  const found = async (words: string) => (await team.say(`/slo similar ${words}`)).answer.incidents

  for (const words of SPELLINGS) expect(await found(words)).toMatchObject([{ close: true }])
  expect(await found('java.lang.NullPointerException')).toEqual([])
})
