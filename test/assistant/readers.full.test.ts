// The three rules for the model: what it gets beside guests and other companies, and what it may change from a closed place.

import { describe, expect, test } from 'vitest'
import { beginReview } from '../support/review.ts'
import { running } from '../support/scripted-model.ts'
import { GUEST, type Who } from '../support/team.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const WITH_GUESTS = { hasGuests: async () => true }
const WITH_COMPANY = { hasOutsiders: async () => true }
const BOOKS = { place: 'books', thread: 'B' }
const SHIP = [{ text: 'Go for it.', advice: 'ship' }]

/** The channel books has the SLO ledger, whose #1 has spent its budget. */
async function withLedger() {
  const team = await openTalkingTeam('questions')
  await team.say('/slo set ledger 99.9 30d', BOOKS)
  const notes = ['/slo note cause: the wombat job', '/slo note action: retire the wombat']
  return beginReview(team, ['/slo log ledger 09:00-10:17', ...notes], BOOKS)
}

describe.each([
  ['guests', WITH_GUESTS],
  ['another company', WITH_COMPANY],
])('beside %s', (_, readers) => {
  const here: Who = { thread: 'T', ...readers }

  test("the model only gets the channel's own, is told that there's more, and answers for everybody", async () => {
    const team = await withLedger()
    const lookups = ['/slo', '/slo actions teams=all', '/slo incidents teams=all', '/slo similar job']
    const got = await team.ask('how are we doing?', [{ commands: lookups }, { text: 'Fine.' }], here)
    expect(got.sent).not.toMatch(/ledger|wombat|books/)
    expect(got.sent).toContain('never say that there are none')
    expect(got.to).toBe('place')
    expect(got.text).not.toMatch(/ledger|wombat|books/)
  })

  test("a member gets another team's lookup alone, and the model and a guest don't get it", async () => {
    const team = await withLedger()
    const rounds = [{ commands: ['/slo review incident=1'] }, { text: 'See below.' }]
    const got = await team.ask('what was #1?', rounds, here)
    expect(got).toMatchObject({ to: 'asker', text: expect.stringContaining('wombat') })
    expect(got.sent).not.toMatch(/wombat|no incident/)
    expect(got.labels.includes('Share')).toBe(readers === WITH_GUESTS)

    const guests = await team.ask('what was #1?', rounds, { ...here, ...GUEST })
    expect(guests.text + guests.sent).not.toMatch(/wombat|ledger/)
  })

  test("a change to another team's incident waits for the member's Yes", async () => {
    const team = await withLedger()
    const got = await team.ask('#1 was a sev1', running('/slo edit 1 severity=SEV1'), here)
    expect(got.to).toBe('asker')
    expect(got.sent).not.toContain('ledger')
    expect((await team.press(got, 'Yes')).to).toBe('asker')
    expect((await team.say('/slo review 1', BOOKS)).text).toContain('SEV1')
  })

  test("the model can't clear a deploy of an SLO that it doesn't see", async () => {
    const team = await withLedger()
    const got = await team.ask('can we deploy ledger?', SHIP, here)
    expect(got).toMatchObject({ to: 'asker', text: expect.stringMatching(/^No/) })
    expect(await team.ask('can we deploy?', SHIP, here)).toMatchObject({ to: 'place', answer: { verdict: 'yes' } })
    const guests = await team.ask('can we deploy ledger?', SHIP, { ...here, place: 'random', ...GUEST })
    expect(guests.text).toContain("I haven't checked a deploy gate")
  })

  test("a draft of another team's review is in Nines' own words, for the member alone", async () => {
    const team = await withLedger()
    const typed = await team.ask('/slo write for=managers incident=1', [{ text: 'It broke.' }], here)
    expect(team.model.requests).toEqual([])
    const asked = await team.ask('write up #1 for Gwen', [{ commands: ['/slo write for=managers incident=1'] }], here)
    for (const got of [typed, asked])
      expect(got).toMatchObject({ to: 'asker', text: expect.stringContaining('wombat') })
    expect(asked.sent).not.toContain('wombat')
  })

  test.each([{}, GUEST])(
    "a reading counts on an open SLO, and stores only the channel's own words: %o",
    async (who) => {
      const team = await withLedger()
      const there = { ...team.inThread('T', 'incidents'), ...readers }
      const worded = { kind: 'cause', text: 'checkout is down like ledger' }
      team.model.reads(
        finding('down', { id: 'o9', phases: [phase('16:00', '16:58..running')], title: worded.text }, worded),
      )
      await team.talk('checkout is down since 16:00', { place: 'incidents' })
      const got = await team.askThere('what now?', { ...there, ...who })

      expect(await team.isOpen()).toBe(false)
      expect(team.model.readings.join()).not.toContain('wombat')
      expect(got.sent).not.toMatch(/ledger|99\.9%/)
      if (got.to === 'place') expect(got.text + got.labels).not.toMatch(/#2|budget/)
      expect((await team.say('/slo review 2')).text).not.toContain('ledger')
    },
  )
})

test('Always answer here gives the model the workspace beside guests, but not beside another company', async () => {
  const team = await withLedger()
  await team.say('/slo share guests', WITH_GUESTS)
  const ask = (readers: Who) => team.ask('and ledger?', [{ text: 'It was the wombat.' }], { thread: 'T', ...readers })
  expect(await ask(WITH_GUESTS)).toMatchObject({ to: 'place', sent: expect.stringContaining('the wombat job') })
  expect((await ask(WITH_COMPANY)).sent).not.toContain('wombat')
})

test("a deploy of two teams' SLOs gets the worse verdict", async () => {
  const team = await withLedger()
  for (const names of ['checkout and ledger', 'ledger and checkout'])
    expect((await team.ask(`can we deploy ${names}?`, SHIP)).answer.verdict).toBe('no')
})

test("the model gets the workspace's policy", async () => {
  const team = await withLedger()
  await team.say('/slo policy min=25 teams=all', { place: 'leads', manager: true })
  expect((await team.ask('so?', SHIP)).sent).toContain("The workspace's policy: a deploy needs 25%")
})

test.each([
  { change: '/slo set search 99.9 30d', place: 'finders', isUsed: true },
  { change: '/slo share off', place: 'books', isUsed: false },
  { change: '/slo set ledger 99.9 30d private', place: 'books', isUsed: false },
])('a kept answer outlives a new channel, but not what it may rest on: %o', async ({ change, place, isUsed }) => {
  const team = await withLedger()
  await team.ask('what broke over there?', [{ text: 'The numbat did it.' }])
  await team.say(change, { place })
  expect((await team.ask('why?', [{ text: 'Because.' }])).sent.includes('numbat')).toBe(isUsed)
})

describe('from a closed place', () => {
  const SECRET = { place: 'secret', thread: 'S' }

  test("a model's change to one of the workspace's rows waits for Yes, and a new line doesn't", async () => {
    const team = await withLedger()
    await team.say('/slo share off', SECRET)
    const reword = running('/slo line incident=1 line="cause 1" text="the merger"')
    const asked = await team.ask('cause 1 is the merger', reword, SECRET)
    expect(asked.labels).toContain('Yes')
    expect(asked.text).toContain('Other channels could then read “the merger”')
    const added = await team.ask(
      'add the merger',
      running('/slo note incident=1 kind=lesson text="the merger"'),
      SECRET,
    )
    expect(added.labels).toContain('Undo')
    expect((await team.say('/slo review 1', BOOKS)).text).not.toContain('merger')
  })

  test.each([true, false])("a reading only closes the workspace's action from an open one: %o", async (isOpen) => {
    const team = await withLedger()
    if (!isOpen) await team.say('/slo share off', SECRET)
    team.model.reads((request) => {
      const id = /"id":"(l\d+)","kind":"action"/.exec(request)?.[1]
      return { lines: [{ id, kind: 'action', state: 'done', from: [1] }] }
    })
    await team.talk('the wombat of ledger is retired', SECRET)
    await team.askThere('so?', team.inThread('S', 'secret'))
    expect((await team.say('/slo actions', BOOKS)).text.includes('retire the wombat')).toBe(!isOpen)
  })

  test.each([true, false])('a reading only gives an outage its lead in an open one: %o', async (isOpen) => {
    const team = await withLedger()
    if (!isOpen) await team.say('/slo share off', SECRET)
    team.model.reads(finding('down', { phases: [phase('14:00', '15:00')], severity: 'sev2', lead: '@1' }))

    await team.ask("checkout was down 14:00-15:00. sev2, i'm on point", [{ text: 'Noted.' }], SECRET)

    const { text } = await team.say('/slo review 2', BOOKS)
    expect(text).toMatch(/SEV2.*60 minutes/s)
    expect(text.includes('led by')).toBe(isOpen)
  })

  test("nothing gets into a draft that's kept in an open one", async () => {
    const team = await withLedger()
    await team.say('/slo share off', SECRET)
    await team.say('/slo note incident=1 kind=cause text="the merger"', SECRET)
    await team.ask('/slo write for=postmortem incident=1', [{ text: '# Ledger\n\nIt was the merger.' }], SECRET)
    const got = await team.ask('/slo write for=postmortem incident=1', [{ text: '# Ledger\n\nIt broke.' }], BOOKS)
    expect(got.sent).toContain('wombat')
    expect(got.sent + got.text).not.toContain('merger')
  })
})

test("logging an outage that a reading has left between two teams' SLOs asks which", async () => {
  const team = await openTalkingTeam('questions')
  for (const place of ['billing', 'search']) await team.say('/slo set api 99.9 30d', { place })
  const there = team.inThread('T', 'incidents')
  team.model.reads(finding('api', { slo: '?', phases: [phase('14:00', '15:00')] }))
  await team.talk('api was down 14:00-15:00', { place: 'incidents' })
  await team.askThere('so?', there)
  const logged = await team.press(await team.say('/slo confirm 1', there), 'api (#search)')
  expect(logged.text).toContain('Logged #1')
  expect(await team.isOpen('api', { place: 'billing' })).toBe(true)
  expect(await team.isOpen('api', { place: 'search' })).toBe(false)
})

test("a guest's report on an SLO that they can't see is stored once, and acknowledged", async () => {
  const team = await openTalkingTeam('questions')
  team.model.reads(finding('down', { phases: [phase('10:00', '12:00')] }))
  const got = await team.ask('checkout was down 10:00-12:00', [{}], { ...team.inThread('T', 'random'), ...GUEST })
  expect(got.text).toBe("I've noted that outage.")
  expect((await team.say('/slo review 2')).answer.type).toBe('refusal')
  expect(await team.isOpen()).toBe(false)
})
