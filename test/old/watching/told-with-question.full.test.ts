// An outage counts at once, whatever else the message that tells it asks for.

import { describe, expect, test } from 'vitest'
import { calls, wrote } from '../../support/model-server.ts'
import { GUEST, openTeam } from './team.ts'

describe.each(['team', 'incidents'])('an outage that is told along with the question, in #%s', (place) => {
  test.each([
    ['was down 09:00-09:50', 'slo tell name=checkout when=09:00-09:50'],
    ['has been down since 09:55', 'slo tell name=checkout when="since 09:55"'],
    ['went down at 03:00', 'slo tell name=checkout when=03:00'],
    ['was down for 50 minutes', 'slo tell name=checkout when=50m'],
  ])('gets no bare yes from the model: %s', async (words, told) => {
    const team = await openTeam()
    team.setClock('05-03 10:00')
    team.model.says(calls(`${told}; slo deploy`), wrote('Go for it.'))
    const reply = await team.ask(`checkout ${words} today, so can we still deploy?`, { place, thread: 't2' })

    expect(reply).toMatch(/^(Hold releases|That depends)/)
    expect(team.sent()).not.toContain("Yes, there's budget")
    expect(await team.ask('/slo deploy checkout')).not.toMatch(/^Yes/)
  })
})

test.each([
  'slo note kind=cause text=DNS',
  'slo ask',
  'slo actions',
  'nines privacy',
  'concept answer query=DNS',
  'slo write for=managers',
  'slo write for=customers',
])('a told outage holds other threads, if its message goes on with %s', async (next) => {
  const team = await openTeam()
  team.setClock('05-03 10:00')
  team.model.says(calls(`slo tell name=checkout when=09:00-09:50; ${next}`), wrote('Here it is.'))
  await team.send('checkout was down 09:00-09:50 today because of DNS, what do we tell managers and customers?', {
    thread: 't2',
  })

  expect(await team.ask('/slo deploy checkout')).toMatch(/^No\./)
})

const TOLD = 'slo tell name=checkout when=09:00-09:50'
const WORDS = 'checkout was down 09:00-09:50 today'
const NO_WRITING = { NINES_MODEL_WRITING: '0' }

async function openThread(env: Record<string, string> = {}) {
  const team = await openTeam({ env })
  team.setClock('05-03 10:00')
  function ask(words: string, meant: string, by = 'U1'): Promise<string> {
    team.model.says(calls(meant), wrote('Go for it.'))
    return team.ask(words, { thread: 't2', by })
  }
  return { team, ask }
}

test.each([
  ['actually it ended at 08:55', 'slo edit end=08:55'],
  ['it also went down at 03:00', 'slo tell when=03:00'],
])('a change that gets a question back holds its own reply: %s', async (words, meant) => {
  const { ask } = await openThread()
  await ask('checkout was down 08:00-08:05 today', 'slo tell name=checkout when=08:00-08:05')

  expect(await ask(`${words}, so can we still deploy?`, `${meant}; slo deploy`)).toMatch(/^That depends/)
})

test("a guest's outage holds its own reply", async () => {
  const { ask } = await openThread()

  expect(await ask(`${WORDS}, so can we still deploy?`, `${TOLD}; slo deploy`, GUEST)).toMatch(/^That depends/)
})

test('an outage that may have hit either service holds its own reply', async () => {
  const { team, ask } = await openThread(NO_WRITING)
  await team.send('/slo set search 99.9 30d')
  const meant = 'slo tell when=09:00-09:50; slo deploy name=checkout'

  expect(await ask('we were down 09:00-09:50, can we deploy checkout?', meant)).toMatch(/^That depends/)
})

test.each([`${TOLD}; slo deploy`, `slo deploy; ${TOLD}`])('the verdict is that of other threads: %s', async (meant) => {
  const { ask } = await openThread(NO_WRITING)

  expect(await ask(`can we deploy? ${WORDS}`, meant)).toContain('checkout is 7 minutes over budget')
})

test('an outage counts though its message turns to another review', async () => {
  const { team, ask } = await openThread(NO_WRITING)
  await team.send('/slo log checkout 01:00-01:01')
  await ask(`${WORDS}, and show me incident 1`, `${TOLD}; slo review incident=1`)

  expect((await team.gate()).verdict).toBe('no')
})

test('an outage counts while the model writes, and after it has failed', async () => {
  const { team } = await openThread()
  let meanwhile = ''
  team.model.says(calls(`${TOLD}; slo write for=customers`), async () => {
    meanwhile = (await team.gate()).verdict
    return 400
  })
  await team.send(`${WORDS}, what do we tell customers?`, { thread: 't2' })

  expect([meanwhile, (await team.gate()).verdict]).toEqual(['no', 'no'])
})

test('an outage that another thread has told of still counts once', async () => {
  const { team, ask } = await openThread(NO_WRITING)
  const told = 'slo tell name=checkout when=09:00-09:30'
  team.model.says(calls(told))
  await team.send('checkout was down 09:00-09:30 today', { thread: 't1' })
  const reply = await ask('checkout was down 09:00-09:30 today, can we deploy?', `${told}; slo deploy`)

  expect(reply).toContain('counts once')
  expect(reply).not.toMatch(/depends|over budget/i)
  expect(await team.ask('/slo checkout')).toMatch(/^13 minutes left, counting (1|an|one) unconfirmed outage/)
})

test.each([
  [50, /^That depends/],
  [5, /^Yes/],
])('a length of %i minutes without its service is weighed in its own reply', async (minutes, verdict) => {
  const { team, ask } = await openThread(NO_WRITING)
  await team.send('/slo set search 99.9 30d')
  const meant = `slo tell when=${minutes}m; slo deploy name=checkout`

  expect(await ask(`we were down for ${minutes} minutes today, can we deploy checkout?`, meant)).toMatch(verdict)
})

test('an outage in another language holds the gate while Nines asks how long it was', async () => {
  const { team, ask } = await openThread()
  await ask('checkout ist um 03:00 ausgefallen', 'slo tell name=checkout when=03:00')

  expect((await team.gate()).verdict).toBe('depends')
})

test.each([
  ['it was search', 'slo tell name=search'],
  ['it was the wiki', 'slo tell service=wiki'],
])('a length without its service holds the gate until somebody says that %s', async (words, meant) => {
  const { team, ask } = await openThread(NO_WRITING)
  await team.send('/slo set search 99.9 30d')
  await ask('we were down for 50 minutes today', 'slo tell when=50m')
  expect((await team.gate()).verdict).toBe('depends')

  await ask(words, meant)
  expect((await team.gate()).verdict).toBe('yes')
})

test.each([
  ['incident 1 was really 08:00-08:55', 'slo edit incident=1 when=08:00-08:55'],
  ['incident 1 was really 08:00-08:55, can we deploy?', 'slo edit incident=1 when=08:00-08:55; slo deploy'],
  ['#1 dauerte bis 08:55', 'slo edit incident=1 end=08:55'],
])('a correction holds the gate while it waits for a yes: %s', async (words, meant) => {
  const { team, ask } = await openThread(NO_WRITING)
  await team.send('/slo log checkout 08:00-08:05')
  await ask(words, meant)

  expect((await team.gate()).verdict).not.toBe('yes')
})
